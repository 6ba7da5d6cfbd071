package session

import (
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// A watch never goes deaf. However old its session is, a page hears for as long as its person, role and device stand, and while
// an alarm or a warning is open it reads and answers that.

// MayListen returns the problem of a session that is too old for a new live connection, or nil. Open ones never end by age.
func (s *Store) MayListen(w *Principal, now time.Time) *api.Problem {
	if now.Before(w.Expires) || s.KeepsWatch(w) {
		return nil
	}
	return expired(w, now)
}

// Ringing returns the incidents that w can see, and whose alarm or call for support is open.
func (s *Store) Ringing(w *Principal) (ids []alerts.IncidentID) {
	rules := s.station.Rules()
	for _, i := range s.station.Open() {
		open := i.AlarmOpen() || len(i.Support) > 0 && !i.SupportOver()
		if open && rules.ClassOf(w.Subject, i) != "" {
			ids = append(ids, i.ID)
		}
	}
	return ids
}

// MadeOfReply reports whether an incident is open, and a desk made it of a reply to a warning.
func (s *Store) MadeOfReply(in alerts.IncidentID) bool {
	return slices.ContainsFunc(s.station.Open(), func(i *alerts.Incident) bool {
		return i.ID == in && strings.HasPrefix(string(i.RaisedBy), string(alerts.MissedCaller(api.ReplyKey)))
	})
}

// KeepsWatch is false for those who read everybody's incidents and are rung for none: a forgotten token of theirs must not go
// on reading. Nor must a desk's token of an older program, which a new password would not end.
func (s *Store) KeepsWatch(w *Principal) bool {
	if w.Method.AtDesk() && !w.ownDevice() {
		return false
	}
	return !w.Has(alerts.Admin, alerts.Auditor, alerts.FollowUpCaller) || canBeOnDuty(s.station.Rules(), w.Subject)
}

// canBeOnDuty reports whether somebody dispatches, or is called by warnings or alarms.
func canBeOnDuty(r *alerts.Rules, who alerts.Subject) bool {
	if who.Dispatches() || who.Has(alerts.VillageCadre, alerts.GridLeader) {
		return true
	}
	for _, c := range r.Categories {
		if who.Has(c.Wakes...) {
			return true
		}
	}
	return false
}
