package session

import (
	"cmp"
	"fmt"
	"maps"
	"time"

	"hivemesh/node/api"
)

// These are all the lifetimes of a sign-in. None of them ends a session: past one, its person has to prove again who he is for
// anything but his watch, see watch.go. A page does that by itself with a card; at a desk it asks for the password.
const (
	// Life is how long a session stays young: one long shift.
	Life = 12 * time.Hour
	// IdleLimit is how long a desk's session stays young without use, unless the county sets its own minutes. An abandoned screen
	// must not stay open for the next visitor.
	IdleLimit = 4 * time.Hour
	// proofLife is how long a sign-in at a desk proves that its person is the one who sits there.
	proofLife = 10 * time.Minute
)

// maxLastUsed bounds the sessions whose last use is known.
const maxLastUsed = 4096

// Aged returns the problem of a session that is past a lifetime, or nil.
func (s *Store) Aged(w *Principal, now time.Time) *api.Problem {
	idle, rule := s.isIdle(w, now), s.IdleRule()
	switch {
	case idle && rule > 0:
		return Unauthorized("locked", fmt.Sprintf("this session was unused for %.0f minutes, the county's limit; alarms still sound", rule.Minutes()))
	case !now.Before(w.Expires):
		return expired(w, now)
	case idle:
		p := Unauthorized("idle", fmt.Sprintf("this session was unused for %.0f hours; alarms still sound", IdleLimit.Hours()))
		p.Do = "enter the password again at POST /v1/session, with this token in Authorization, to continue"
		return p
	}
	return nil
}

func expired(w *Principal, now time.Time) *api.Problem {
	return Unauthorized("expired", fmt.Sprintf("the session ended at %s; this station's clock says %s",
		w.Expires.UTC().Format(time.RFC3339), now.UTC().Format(time.RFC3339)))
}

// IdleRule is the county's own limit for unused desks' sessions; 0: it has none, and IdleLimit applies.
func (s *Store) IdleRule() time.Duration {
	return time.Duration(s.station.Rules().SignIn.Value().IdleMinutes) * time.Minute
}

// Touch notes that a desk's session is used. An idle session stays idle until the password is entered.
func (s *Store) Touch(w *Principal, now time.Time) {
	if w.Method.AtDesk() && !s.isIdle(w, now) {
		s.noteUse(w, now)
	}
}

// NoteOnDuty says that the session has a live connection on duty. Under the county's rule that counts as use, also for a
// session that was idle here: a desk may come back after a long cut, or from another post.
func (s *Store) NoteOnDuty(w *Principal, now time.Time) {
	if w.Method.AtDesk() && s.IdleRule() > 0 && canBeOnDuty(s.station.Rules(), w.Subject) {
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

// NewlyLocked reports whether a session is refused as locked for the first time.
func (s *Store) NewlyLocked(w *Principal) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.locked.add(w.Key)
}

// NoteProof says that the person of a desk's session has just signed in here. It goes by this machine's running time, because
// an admin's open page can set the county's time back.
func (s *Store) NoteProof(w *Principal) {
	if !w.Method.AtDesk() {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	maps.DeleteFunc(s.proven, func(_ Key, at time.Time) bool { return time.Since(at) >= proofLife })
	s.proven[w.Key] = time.Now()
}

func (s *Store) justProven(w *Principal) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	at, ok := s.proven[w.Key]
	return ok && time.Since(at) < proofLife
}
