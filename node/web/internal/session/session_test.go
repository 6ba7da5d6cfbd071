package session

import (
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
)

// stubStation is a police post with one person. Its tokens are their payloads.
type stubStation struct {
	roles    []alerts.Role
	password string
}

func (*stubStation) Self() api.StationInfo {
	return api.StationInfo{ID: "post", Kind: alerts.PolicePost}
}
func (*stubStation) Rules() *alerts.Rules                           { return &alerts.Rules{} }
func (*stubStation) Open() []*alerts.Incident                       { return nil }
func (*stubStation) Admits(alerts.PersonID, string, time.Time) bool { return true }
func (*stubStation) Sign(payload []byte) (string, error)            { return string(payload), nil }

func (*stubStation) Verify(token string) ([]byte, alerts.StationID, error) {
	return []byte(token), "post", nil
}

func (*stubStation) Issuer(id alerts.StationID) (access.Issuer, bool) {
	return access.Issuer{Station: id, Kind: alerts.PolicePost}, true
}

func (s *stubStation) Person(id alerts.PersonID) (alerts.Person, bool) {
	return alerts.Person{ID: id, Roles: s.roles}, true
}

func (s *stubStation) CredentialsOf(id alerts.PersonID) (alerts.Secret, bool) {
	return alerts.Secret{ID: id, Password: s.password}, true
}

func TestHowADesksSessionEnds(t *testing.T) {
	began := time.Unix(1_800_000_000, 0)
	for name, c := range map[string]struct {
		after            time.Duration
		then             func(*stubStation, *Store, *Principal)
		requests, alarms string // codes of the problems
	}{
		"in use":               {after: IdleLimit - time.Second},
		"unused":               {after: IdleLimit, requests: "idle"},
		"after a shift":        {after: Life, requests: "expired"},
		"after a year":         {after: 366 * 24 * time.Hour, requests: "expired"},
		"a dispatcher no more": {after: Life, then: func(st *stubStation, _ *Store, _ *Principal) { st.roles = []alerts.Role{alerts.Auditor} }, requests: "expired", alarms: "expired"},
		"signed out":           {then: func(_ *stubStation, s *Store, w *Principal) { s.SignOut(w) }, requests: "signed_out", alarms: "signed_out"},
		"a new password":       {then: func(st *stubStation, _ *Store, _ *Principal) { st.password = "new" }, requests: "access_ended", alarms: "access_ended"},
		"no role left":         {then: func(st *stubStation, _ *Store, _ *Principal) { st.roles = nil }, requests: "access_ended", alarms: "access_ended"},
	} {
		st := &stubStation{roles: []alerts.Role{alerts.Dispatcher}, password: "old"}
		s := NewStore(st, false, func() time.Time { return began })
		token, err := s.Open(DeskClaims(alerts.Secret{ID: "li", Password: "old"}, api.AuthPassword), began)
		w, p := s.Identify(token, began)
		if err != nil || p != nil {
			t.Fatal(err, p)
		}
		if c.then != nil {
			c.then(st, s, w)
		}
		now := began.Add(c.after)
		code := func(check func(*Principal, time.Time) *api.Problem) string {
			w, p := s.Identify(token, now)
			if p == nil {
				p = check(w, now)
			}
			if p == nil {
				return ""
			}
			return p.Code
		}
		if requests, alarms := code(s.Aged), code(s.MayListen); requests != c.requests || alarms != c.alarms {
			t.Errorf("%s: requests get %q and alarms %q, want %q and %q", name, requests, alarms, c.requests, c.alarms)
		}
	}
}

// Anybody can sign out as a resident, as often as he likes: that must not bring sessions back that people have ended.
func TestResidentsEndNobodysSignOut(t *testing.T) {
	s := NewStore(&stubStation{}, false, time.Now)
	officer := &Principal{Key: Key{1}}
	s.SignOut(officer)
	for k := range 3 {
		s.SignOut(&Principal{Key: Key{2, byte(k)}, Resident: true})
	}
	if !s.signedOut.has[officer.Key] || len(s.signedOut.has) != 1 {
		t.Errorf("%d sign-outs are remembered, want the officer's", len(s.signedOut.has))
	}
}

func TestAFullSetForgetsItsOldestKey(t *testing.T) {
	var ks keySet
	key := func(n int) Key { return Key{byte(n), byte(n >> 8)} }
	for n := range maxKeys + 1 {
		ks.add(key(n))
	}
	if ks.has[key(0)] || ks.add(key(1)) || len(ks.has) != maxKeys {
		t.Errorf("%d keys are kept, and not the latest", len(ks.has))
	}
}
