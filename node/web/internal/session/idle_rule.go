package session

import (
	"maps"
	"time"

	"hivemesh/alerts"
)

// IdleRule is the county's own limit for unused desks' sessions; 0: it has none, and IdleLimit applies.
func (s *Store) IdleRule() time.Duration {
	return time.Duration(s.station.Rules().SignIn.Value().IdleMinutes) * time.Minute
}

// NoteOnDuty says that the session has a live connection on duty. Under the county's rule that counts as use, also for a
// session that was idle here: a desk may come back after a long cut, or from another post.
func (s *Store) NoteOnDuty(w *Principal, now time.Time) {
	if w.Method.AtDesk() && s.IdleRule() > 0 && canBeOnDuty(s.station.Rules(), w.Subject) {
		s.noteUse(w, now)
	}
}

// lockedByRule reports whether the county's rule refuses a session. An open alarm suspends it only for those who may have to act.
func (s *Store) lockedByRule(w *Principal, now time.Time) bool {
	if !s.isIdle(w, now) || s.IdleRule() == 0 {
		return false
	}
	return !canBeOnDuty(s.station.Rules(), w.Subject) || !s.hasOpenAlarm(w)
}

// canBeOnDuty reports whether somebody dispatches or is woken by alarms. Others cannot escape the rule for idleness by leaving a
// live page open.
func canBeOnDuty(r *alerts.Rules, who alerts.Subject) bool {
	if who.Dispatches() {
		return true
	}
	for _, c := range r.Categories {
		if who.Has(c.Wakes...) {
			return true
		}
	}
	return false
}

// NewlyLocked returns the person of a token that was refused as locked, once for each session.
func (s *Store) NewlyLocked(token string, now time.Time) (alerts.PersonID, bool) {
	w, p := s.IdentifyForAlarms(token, now)
	if p != nil {
		return "", false
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if _, known := s.locked[w.Key]; known {
		return "", false
	}
	maps.DeleteFunc(s.locked, func(_ Key, until time.Time) bool { return until.Before(now) })
	s.locked[w.Key] = w.alarmsUntil()
	return w.Person, true
}
