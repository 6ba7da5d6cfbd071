package alerts

import (
	"slices"
	"time"
)

// An alarm may be ended by mistake. So its descriptions are only put aside at the end: posts and centres keep them for desks, and
// they count again if the alarm sounds again in time. All of this is read from the history, so an ending that no longer counts as
// accepted has put nothing aside.
//
// In this file, report is the incident whose events name the descriptions, and target is the one whose alarm they serve: report
// itself, or the incident that it was merged into.

// keepDescriptions is how long posts and centres keep the descriptions of an alarm that has ended.
const keepDescriptions = 24 * time.Hour

// pause is a time in which an alarm that had ended did not sound.
type pause struct {
	from, to time.Time
	over     bool // it sounds again since to
}

// pausesOf returns the pauses of an incident's own alarm, in order. Only the last one may still last.
func pausesOf(i *Incident) (out []pause) {
	var end *Line
	for k := range i.Log {
		switch l := &i.Log[k]; {
		case end == nil && beginsPause(i, l):
			end = l
		case end != nil && l.Verdict.Accepted() && resumes(i, l, end):
			out, end = append(out, pause{end.At, l.madeAt(), true}), nil
		}
	}
	if end != nil && !i.AlarmOpen() {
		out = append(out, pause{from: end.At})
	}
	return out
}

func endsSearch(b Body) bool {
	switch b := b.(type) {
	case *Registered:
		return b.Void
	case *Corrected:
		return b.endsAlarm()
	case *StoodDown, *Resolved, *Cancelled:
		return true
	}
	return false
}

// beginsPause reports whether l is an ending that took effect. ViewRemote calls one stale that a later wave has overtaken.
func beginsPause(i *Incident, l *Line) bool {
	if _, corrects := l.Event.Body.(*Corrected); !endsSearch(l.Event.Body) || corrects && len(i.Waves) == 0 {
		return false
	}
	return l.Verdict.Accepted() || l.Verdict.Code == Stale && i.Log[0].Provisional
}

// resumes reports whether l makes the alarm sound again after end.
func resumes(i *Incident, l, end *Line) bool {
	switch b := l.Event.Body.(type) {
	case *WaveCalled:
		return b.Continues && (l.Event.Actor != "" || !end.Verdict.Accepted())
	case *Corrected:
		return slices.ContainsFunc(i.Waves, func(w Wave) bool { return w.Event == l.Event.ID })
	}
	return false
}

// pausesFor returns the pauses that concern the descriptions of a report: its own until it was merged, and then those of target.
func pausesFor(report, target *Incident) []pause {
	own := pausesOf(report)
	merge, merged := report.mergedAt()
	if !merged || report.ID == target.ID {
		return own
	}
	later := slices.DeleteFunc(pausesOf(target), func(p pause) bool { return p.over && !p.to.After(merge.At) })
	pausedAtMerge := len(later) > 0 && !later[0].from.After(merge.At)
	if pausedAtMerge {
		later[0].from = merge.At
	}
	if n := len(own) - 1; n >= 0 && !own[n].over {
		switch {
		case pausedAtMerge:
			later[0].from, own = own[n].from, own[:n]
		case len(target.Waves) == 0:
			return own
		default:
			own[n].to, own[n].over = merge.At, true
		}
	}
	return append(own, later...)
}

// lasting returns the pause that still lasts.
func lasting(pauses []pause) (pause, bool) {
	if n := len(pauses) - 1; n >= 0 && !pauses[n].over {
		return pauses[n], true
	}
	return pause{}, false
}

// lapsedIn reports whether l is a description, and the alarm sounded again too late for it.
func lapsedIn(pauses []pause, l *Line) bool {
	return l.Event.Kind == KindDescribed && slices.ContainsFunc(pauses, func(p pause) bool {
		until := p.from.Add(keepDescriptions)
		return p.over && p.to.After(until) && l.At.Before(until)
	})
}

// DescriptionsKeptUntil returns when posts and centres delete the descriptions of a report; false: no end has put them aside.
func DescriptionsKeptUntil(report, target *Incident) (time.Time, bool) {
	p, paused := lasting(pausesFor(report, target))
	return p.from.Add(keepDescriptions), paused
}

// DescriptionLapsed reports whether the alarm sounded again too late for the description with this hash.
func DescriptionLapsed(report, target *Incident, h Hash) bool {
	pauses := pausesFor(report, target)
	return len(pauses) > 0 && report.HasLine(func(l *Line) bool { return describes(l, h) && lapsedIn(pauses, l) })
}

// DescribedBeforeEnd reports whether stations may have deleted the description with this hash, because an end came after it. An
// ending that was taken back counts too, and so does the end of a merge: the other incident's history is not known any more.
func DescribedBeforeEnd(report, target *Incident, h Hash) bool {
	found := false
	ended := report.HasLine(func(l *Line) bool {
		found = found || describes(l, h)
		return found && (endsSearch(l.Event.Body) || l.Event.Kind == KindUnmerged)
	})
	return ended || found && report.ID != target.ID && target.HasLine(func(l *Line) bool { return endsSearch(l.Event.Body) })
}

func describes(l *Line, h Hash) bool {
	b, attached := l.Event.Body.(*Attached)
	return attached && b.AttachedKind == KindDescribed && b.SHA256 == h
}

// keptDescription returns what an end has put aside, for those who dispatch the incident; nil for all others.
func keptDescription(r *Rules, who Subject, i *Incident) *Description {
	if i.Facts.kept == nil || i.Status == StatusArchived {
		return nil
	}
	if !hasAnyRole(who.Bounds.Within(who.Roles, i.Raised.Place), dispatchRoles) || !Full(r.ClassOf(who, i)) {
		return nil
	}
	return i.Facts.kept
}
