package session

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
)

const (
	// IdleLimit is how long a desk's session may be unused. Nobody may have anything to decide for hours at night, but
	// an abandoned screen must not stay open for the next visitor.
	IdleLimit = 4 * time.Hour
	// alarmGrace is how long after Life a session still receives alarms when it reconnects: long enough for the
	// next shift to sign in. A desk's open websocket is never closed for its age.
	alarmGrace = 12 * time.Hour
	// maxLastUsed bounds the sessions whose last use is known.
	maxLastUsed = 4096
)

// alarmsUntil is when the session no longer receives alarms after reconnecting.
func (w *Principal) alarmsUntil() time.Time {
	if w.Method == "" {
		return w.Expires
	}
	return w.Expires.Add(alarmGrace)
}

// MustClose reports whether the session's open websockets must be closed. Those of desks stay open for alarms.
func (w *Principal) MustClose(now time.Time) bool {
	return !w.Method.AtDesk() && !now.Before(w.alarmsUntil())
}

// Touch notes that a desk's session is used. An idle session stays idle until the password is entered.
func (s *Store) Touch(w *Principal, now time.Time) {
	if !w.Method.AtDesk() || s.lockedByRule(w, now) {
		return
	}
	if s.IdleRule() > 0 || !s.isIdle(w, now) {
		s.noteUse(w, now)
	}
}

func (s *Store) noteUse(w *Principal, now time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for k, at := range s.lastUsed {
		if len(s.lastUsed) < maxLastUsed {
			break
		}
		if now.Sub(at) > IdleLimit {
			delete(s.lastUsed, k)
		}
	}
	s.lastUsed[w.Key] = now
}

// isIdle reports whether a desk's session was unused for too long at this station. The station's start counts as use, except
// under the county's own rule: a restart must not revive what that has signed out.
func (s *Store) isIdle(w *Principal, now time.Time) bool {
	if !w.Method.AtDesk() {
		return false
	}
	rule := s.IdleRule()
	s.mu.Lock()
	defer s.mu.Unlock()
	last, ok := s.lastUsed[w.Key]
	if !ok && rule == 0 {
		last = s.began
	}
	if w.began.After(last) {
		last = w.began
	}
	return now.Sub(last) >= cmp.Or(rule, IdleLimit)
}

// expiredOrIdle is the problem for a session that may only receive and raise alarms. While an alarm is open that its
// person can see, the session stays usable without a password.
func (s *Store) expiredOrIdle(w *Principal, now time.Time) *api.Problem {
	var p *api.Problem
	switch {
	case s.lockedByRule(w, now):
		return Unauthorized("locked", fmt.Sprintf("this session was unused for %.0f minutes, the county's limit; alarms still sound", s.IdleRule().Minutes()))
	case !now.Before(w.Expires):
		p = sessionExpired(w, now)
	case s.isIdle(w, now):
		p = Unauthorized("idle", fmt.Sprintf("this session was unused for %.0f hours; alarms still sound", IdleLimit.Hours()))
		p.Do = "enter the password again at POST /v1/session, with this token in Authorization, to continue"
	default:
		return nil
	}
	if w.Method != "" && s.hasOpenAlarm(w) {
		return nil
	}
	return p
}

func (s *Store) hasOpenAlarm(w *Principal) bool {
	rules := s.station.Rules()
	return slices.ContainsFunc(s.station.Open(), func(i *alerts.Incident) bool {
		return i.AlarmOpen() && rules.ClassOf(w.Subject, i) != ""
	})
}

// mayContinue decides whether a session is still valid here. It is asked every second, since access of the person, the
// device or the issuing station may have ended.
//
// A village station can be stolen. Outside the demo its signature therefore makes nobody police, dispatcher or admin at
// another station.
func (s *Store) mayContinue(w *Principal, p alerts.Person, self api.StationInfo) bool {
	if s.demo {
		return true
	}
	signer, known := s.station.Issuer(w.issuer)
	if !known || w.Method == "" || !signer.SessionValidAt(access.Issuer{Station: self.ID, Kind: self.Kind}) {
		return false
	}
	if w.issuer != self.ID && s.openedAfterRetirement(w) {
		return false
	}
	if !w.Kiosk && len(p.Roles) == 0 || !s.deviceStands(w) {
		return false
	}
	if s.ended(w) {
		return false
	}
	if w.Method != api.AuthCard {
		return true
	}
	carded, known := s.station.Issuer(w.cardIssuer)
	if w.Kiosk {
		return known && carded.MayIssueKioskCard(w.Station)
	}
	return known && carded.MayIssueCard(p)
}

// openedAfterRetirement reports whether the station that signed a token had been replaced by then. It goes by the token's end, so
// that a false date gains no more than Life.
func (s *Store) openedAfterRetirement(w *Principal) bool {
	station, ok := s.station.(interface {
		RetiredAt(alerts.StationID) (time.Time, bool)
	})
	if !ok {
		return false
	}
	at, retired := station.RetiredAt(w.issuer)
	return retired && w.Expires.After(at.Add(Life))
}
