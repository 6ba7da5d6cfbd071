package web

import (
	"cmp"
	"context"
	"crypto/sha256"
	"slices"
	"time"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// fakeRegistry has the county's registers, at all stations at once.
type fakeRegistry struct {
	contacts map[alerts.PersonID]alerts.Contact
	secrets  map[alerts.PersonID]alerts.Secret
	grants   map[alerts.PersonID][]alerts.Grant
	endings  []alerts.Ending
	older    []alerts.StationID // stations with an older version
	versions int                // how many changes were made
}

func (r *fakeRegistry) change(people []alerts.Person, home alerts.StationID, changes []api.PersonChange) []alerts.Person {
	if r.contacts == nil {
		r.contacts, r.secrets, r.grants = map[alerts.PersonID]alerts.Contact{}, map[alerts.PersonID]alerts.Secret{}, map[alerts.PersonID][]alerts.Grant{}
	}
	people = slices.Clone(people)
	r.versions++
	for _, c := range changes {
		if c.Remove {
			people = slices.DeleteFunc(people, func(p alerts.Person) bool { return p.ID == c.ID && p.Home == home })
			continue
		}
		k := slices.IndexFunc(people, func(p alerts.Person) bool { return p.ID == c.ID })
		if k < 0 {
			k = len(people)
			people = append(people, alerts.Person{ID: c.ID})
		}
		contact, secret := r.contacts[c.ID], r.secrets[c.ID]
		if people[k].Home != home {
			contact.Bell = nil // the new register has only what the change brings
		}
		people[k].Home, contact.Bell = home, fakeBellChange(bellOf(contact), c)
		contact.ID, secret.ID = c.ID, c.ID
		if c.Name != nil {
			contact.Name, people[k].Name = *c.Name, *c.Name
		}
		if c.Phone != nil {
			contact.Phone = *c.Phone
		}
		if c.Login != nil {
			secret.Login = *c.Login
		}
		if c.Password != nil {
			secret.Password = *c.Password
		}
		if c.Keys != nil {
			secret.Keys = *c.Keys
		}
		if c.Skills != nil {
			people[k].Skills = *c.Skills
		}
		if c.Grants != nil {
			r.grants[c.ID], people[k].Roles = *c.Grants, nil
			for _, g := range *c.Grants {
				people[k].Roles = append(people[k].Roles, g.Role)
			}
			people[k].Bounds = alerts.BoundsOf(*c.Grants, testTerritory())
		}
		r.contacts[c.ID], r.secrets[c.ID] = contact, secret
	}
	return people
}

func fakeBellChange(b alerts.Bell, c api.PersonChange) *alerts.Bell {
	b.Rest, b.Lifeline = *cmp.Or(c.Rest, &b.Rest), *cmp.Or(c.Lifeline, &b.Lifeline)
	for _, a := range *cmp.Or(c.AddPush, new([]alerts.PushAddress)) {
		b.Push = append(slices.DeleteFunc(slices.Clone(b.Push), func(old alerts.PushAddress) bool { return old.Device == a.Device }), a)
	}
	return &b
}

func (s *fakeStation) Contact(id alerts.PersonID) (alerts.Contact, bool) {
	s.county.mu.Lock()
	defer s.county.mu.Unlock()
	c, ok := s.county.registry.contacts[id]
	return c, ok
}

func (s *fakeStation) Grants(id alerts.PersonID) []alerts.Grant {
	s.county.mu.Lock()
	defer s.county.mu.Unlock()
	return s.county.registry.grants[id]
}

func (s *fakeStation) Credentials(login string) (alerts.Secret, bool) {
	s.county.mu.Lock()
	defer s.county.mu.Unlock()
	for _, secret := range s.county.registry.secrets {
		if login != "" && s.info.Kind.Trusted() && secret.Login == login {
			return secret, true
		}
	}
	return alerts.Secret{}, false
}

func (s *fakeStation) CredentialsOf(id alerts.PersonID) (alerts.Secret, bool) {
	s.county.mu.Lock()
	defer s.county.mu.Unlock()
	secret, ok := s.county.registry.secrets[id]
	return secret, ok && s.info.Kind.Trusted()
}

func (s *fakeStation) ChangePeople(_ context.Context, by alerts.Subject, _ string, home alerts.StationID, changes []api.PersonChange, passOver ...alerts.StationID) (api.Submitted, error) {
	by.Kind = s.info.Kind
	if err := s.Rules().May(by, alerts.Action(alerts.KindRegisterSet), nil); err != nil {
		return api.Submitted{}, &api.Refusal{Code: alerts.Forbidden, Reason: err.Error()}
	}
	s.county.mu.Lock()
	defer s.county.mu.Unlock()
	if older := s.county.registry.older; slices.ContainsFunc(older, func(o alerts.StationID) bool { return !slices.Contains(passOver, o) }) {
		return api.Submitted{}, &api.OlderStationsError{Stations: older}
	}
	s.county.people = s.county.registry.change(s.county.people, home, changes)
	return api.Submitted{Incident: alerts.DirectoryID, Kept: api.Kept{Here: true, Recorded: true, Index: 1}}, nil
}

func (*fakeStation) UsePeople() {} // changes apply at once

func (s *fakeStation) EndAccess(_ context.Context, by alerts.Subject, _ string, e alerts.AccessEnded, _ ...alerts.StationID) (api.Submitted, error) {
	own := by.Person == e.Person && len(e.Roles) == 0 && !e.Whole()
	by.Kind = s.info.Kind
	if err := s.Rules().May(by, alerts.Action(alerts.KindAccessEnded), nil); err != nil && !own {
		return api.Submitted{}, &api.Refusal{Code: alerts.Forbidden, Reason: err.Error()}
	}
	s.county.mu.Lock()
	defer s.county.mu.Unlock()
	s.county.registry.endings = append(s.county.registry.endings, alerts.Ending{AccessEnded: e, At: time.Now(), Ref: alerts.Ref{By: by.Person, Event: alerts.Hash(sha256.Sum256([]byte(uuid.NewString())))}})
	s.county.people = slices.Clone(s.county.people)
	for k := range s.county.people {
		if p := &s.county.people[k]; p.ID == e.Person {
			p.Roles = slices.DeleteFunc(slices.Clone(p.Roles), func(r alerts.Role) bool { return e.Whole() || slices.Contains(e.Roles, r) })
		}
	}
	return api.Submitted{Incident: alerts.DirectoryID, Kept: api.Kept{Here: true}}, nil
}

func (s *fakeStation) Admits(who alerts.PersonID, device string, issued time.Time) bool {
	s.county.mu.Lock()
	defer s.county.mu.Unlock()
	return !slices.ContainsFunc(s.county.registry.endings, func(e alerts.Ending) bool {
		return e.Person == who && (e.Device != "" && e.Device == device || e.SignedOut && !issued.After(e.At))
	})
}
