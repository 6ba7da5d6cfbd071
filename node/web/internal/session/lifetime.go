package session

import (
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
	if !w.Method.AtDesk() || s.idle(w, now) >= IdleLimit {
		return
	}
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

// idle is how long a desk's session was unused, as far as is known since this station started.
func (s *Store) idle(w *Principal, now time.Time) time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	last, ok := s.lastUsed[w.Key]
	if !ok {
		last = s.began
	}
	if w.began.After(last) {
		last = w.began
	}
	return now.Sub(last)
}

// expiredOrIdle is the problem for a session that may only receive and raise alarms. While an alarm is open that its
// person can see, the session stays usable without a password.
func (s *Store) expiredOrIdle(w *Principal, now time.Time) *api.Problem {
	var p *api.Problem
	switch {
	case !now.Before(w.Expires):
		p = sessionExpired(w, now)
	case w.Method.AtDesk() && s.idle(w, now) >= IdleLimit:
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
	if !w.Kiosk && len(p.Roles) == 0 || !s.station.Admits(w.Person, w.Device, w.ProvenAt) {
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
