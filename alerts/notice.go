package alerts

import "time"

// A notice is an incident only so that it travels, is recorded and is deleted like one. It is closed from its first event, no
// class of reader sees it, and it takes no events but Published and Archived. Its raising event is empty, so that a station
// with an older program can still read the record.

// NoticeCategory is the category of notices. It has no row in the rules.
const NoticeCategory = "village:notice"

// Limits of notices.
const (
	MaxNoticeWords = 300                 // characters: what is read in passing
	MaxNoticeTime  = 90 * 24 * time.Hour // from posting to its end
	MaxNotices     = 10                  // that stand in one village at a time
)

// noticeRoles post notices in their own village.
var noticeRoles = []Role{VillageCadre, GridLeader}

// NewNotice returns the first event of a notice in the village at a place.
func NewNotice(at Place) Raised {
	return Raised{Category: NoticeCategory, Grade: Grade4, Place: Place{Point: at.Point, Grid: at.Grid}, Source: FromPatrol}
}

// IsNotice reports whether b begins a notice.
func (b *Raised) IsNotice() bool { return b.Category == NoticeCategory }

// IsNotice reports whether the incident is a notice, and no work for anybody.
func (i *Incident) IsNotice() bool { return i.Raised.IsNotice() && i.Original == nil }

// postsNotices reports whether somebody with these roles posts notices in some village, at a station of that kind.
func postsNotices(roles []Role, at StationKind) bool {
	return hasAnyRole(roles, noticeRoles) || at.Trusted() && hasAnyRole(roles, dispatchRoles)
}

// MayPostNotices reports whether who, at his station, may post notices in the village whose station is at a place: its cadres and
// grid leaders at its own box or at a post, and the desk of its area.
func MayPostNotices(who Subject, village StationID, at Place) bool {
	if who.Station != village && !who.Kind.Trusted() {
		return false
	}
	return who.Has(noticeRoles...) && (who.Home == village || who.Owns(at)) || who.Kind.Trusted() && who.Within(at).Dispatches()
}

func judgeNotice(b *Raised, by ActorContext) Verdict {
	if !postsNotices(by.Roles, by.Kind) || b.Ring != 0 {
		return Verdict{Code: Forbidden}
	}
	return Verdict{Code: Accepted}
}

// takes reports whether the incident takes such an event at all. Only a station archives a notice, once it has ended.
func (i *Incident) takes(e Event) bool {
	return !i.IsNotice() || e.Kind == KindPublished || e.Kind == KindArchived && e.Actor == ""
}

// noticeEnd returns when a notice ends or was withdrawn. One whose text never followed has ended from the start.
func (i *Incident) noticeEnd() time.Time {
	p := i.publication()
	switch {
	case p == nil || p.Until == nil:
		return i.Log[0].At
	case p.withdrawal != nil:
		return p.withdrawal.At
	}
	return first(*p.Until, p.line.At.Add(MaxNoticeTime))
}
