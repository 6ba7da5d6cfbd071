package promises

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/node/api"
	"hivemesh/node/internal/county/people"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/harness/roomtest/lower"
)

const (
	volunteer alerts.PersonID = "vol-lin" // of roomtest.Box
	cadre     alerts.PersonID = "cadre-tian"
)

// givenAddress is one of the volunteer's push addresses, and whether the story so far lets it ring.
type givenAddress struct {
	alerts.PushAddress
	rings bool
}

// rightsStory plays changes of a cadre who makes push addresses against a post's registers.
type rightsStory struct {
	*roomtest.Cluster
	t        *testing.T
	registry *people.Registry

	addresses []*givenAddress
	home      alerts.StationID // the cadre's
	entitled  bool             // he has his role for her village
	phones    map[alerts.PersonID]int
	signer    alerts.StationID // of new cards
	told      []string
}

func (s *rightsStory) GovernAfter(_ context.Context, by alerts.Subject, _ string, b alerts.Body, _ ...alerts.Hash) (api.Submitted, error) {
	return api.Submitted{Event: s.Record(roomtest.Post, by.Person, alerts.DirectoryID, b).ID}, nil
}

func (*rightsStory) AwaitRecord(context.Context, func() bool) bool { return false }

func (s *rightsStory) failf(format string, args ...any) {
	s.t.Helper()
	s.t.Fatalf("%s, after: %s", fmt.Sprintf(format, args...), strings.Join(s.told, "; "))
}

func (s *rightsStory) change(home alerts.StationID, c api.PersonChange) {
	if _, err := s.registry.Change(s.t.Context(), s, s.Subject("admin-yu"), "", home, []api.PersonChange{c}); err != nil {
		s.failf("%v", err)
	}
	time.Sleep(time.Second)
}

func (s *rightsStory) phoneOf(who alerts.PersonID) string { return fmt.Sprint(who, s.phones[who]) }

func (s *rightsStory) ringing() []*givenAddress {
	return slices.DeleteFunc(slices.Clone(s.addresses), func(a *givenAddress) bool { return !a.rings })
}

// ends notes which addresses a change will end, and checks that the admin is told so beforehand.
func (s *rightsStory) ends(change people.Prospect, ended func(*givenAddress) bool) {
	lost := slices.ContainsFunc(s.ringing(), ended)
	if said := s.registry.Unrung(change); lost != (len(said) == 1) {
		s.failf("a change says what it takes away: an address ends: %t, but the preview has %v", lost, said)
	}
	for _, a := range s.addresses {
		a.rings = a.rings && !ended(a)
	}
}

func (s *rightsStory) revoke(e alerts.AccessEnded, ended func(*givenAddress) bool) {
	s.ends(people.Prospect{End: &e}, ended)
	s.Record(roomtest.Post, "admin-yu", alerts.DirectoryID, &e)
}

func unconfirmed(a *givenAddress) bool { return a.Maker != "" }

func (s *rightsStory) appoint(home alerts.StationID, g alerts.Grant, entitled bool) {
	c := api.PersonChange{ID: cadre, Name: new("田守业"), Grants: &[]alerts.Grant{g}}
	s.ends(people.Prospect{Changes: map[alerts.StationID][]api.PersonChange{home: {c}}}, func(a *givenAddress) bool { return !entitled && unconfirmed(a) })
	s.change(home, c)
	if home != s.home {
		s.change(s.home, api.PersonChange{ID: cadre, Remove: true})
	}
	s.home, s.entitled = home, entitled
}

// add stores a new address; without a maker, as an older program did.
func (s *rightsStory) add(maker alerts.PersonID) {
	if len(s.ringing()) == alerts.MaxPushAddresses {
		return
	}
	n := len(s.addresses) + 1
	a := alerts.PushAddress{Hash: alerts.Hash{byte(n)}, Device: fmt.Sprint(api.PushDevicePrefix, n), Since: time.Now()}
	if maker != "" {
		a.Maker, a.Through, a.Signer = maker, s.phoneOf(maker), s.signer
	}
	s.addresses = append(s.addresses, &givenAddress{a, true})
	s.change(roomtest.Box, api.PersonChange{ID: volunteer, AddPush: &[]alerts.PushAddress{a}})
}

func (s *rightsStory) confirm() {
	if k := slices.IndexFunc(s.ringing(), unconfirmed); k >= 0 {
		a := s.ringing()[k]
		a.Maker, a.Through, a.Signer = "", s.phoneOf(volunteer), s.signer
		s.change(roomtest.Box, api.PersonChange{ID: volunteer, AddPush: &[]alerts.PushAddress{a.PushAddress}})
	}
}

func (s *rightsStory) losePhone(who alerts.PersonID) {
	s.revoke(alerts.AccessEnded{Person: who, Device: s.phoneOf(who)}, func(a *givenAddress) bool { return a.Through == s.phoneOf(who) })
	s.phones[who]++
}

type rightsStep struct {
	name string
	do   func()
}

func (s *rightsStory) steps() []rightsStep {
	dismiss := func(roles ...alerts.Role) {
		s.revoke(alerts.AccessEnded{Person: cadre, Roles: roles}, unconfirmed)
		s.entitled = false
	}
	return []rightsStep{
		{"she has an old address", func() { s.add("") }},
		{"she confirms", s.confirm},
		{"she confirms", s.confirm},
		{"she loses her phone", func() { s.losePhone(volunteer) }},
		{"he loses his phone", func() { s.losePhone(cadre) }},
		{"he is signed out", func() { s.revoke(alerts.AccessEnded{Person: cadre, SignedOut: true}, unconfirmed) }},
		{"his access ends", func() { dismiss() }},
		{"his role is revoked", func() { dismiss(alerts.VillageCadre, alerts.Dispatcher) }},
		{"he becomes a volunteer", func() { s.appoint(s.home, alerts.Grant{Role: alerts.Volunteer}, false) }},
		{"he moves", func() { s.appoint(roomtest.OtherBox, alerts.Grant{Role: alerts.VillageCadre}, false) }},
		{"he gets another area", func() { s.appoint(s.home, alerts.Grant{Role: alerts.VillageCadre, Area: "曹家务乡"}, false) }},
		{"he dispatches elsewhere", func() { s.appoint(s.home, alerts.Grant{Role: alerts.Dispatcher, Area: "曹家务乡"}, false) }},
		{"he dispatches for her township", func() { s.appoint(roomtest.Post, alerts.Grant{Role: alerts.Dispatcher, Area: "韩村镇"}, true) }},
		{"his role expires", func() {
			s.appoint(roomtest.Box, alerts.Grant{Role: alerts.VillageCadre, Until: time.Now().Add(time.Minute)}, false)
			time.Sleep(time.Minute)
		}},
		{"the box is replaced", func() { s.Revoke(roomtest.Box, trust.Replaced) }},
		{"the box is expelled", func() {
			s.ends(people.Prospect{Expel: roomtest.Box}, func(a *givenAddress) bool { return a.Signer == roomtest.Box })
			s.Revoke(roomtest.Box, trust.Expelled)
			s.signer = roomtest.Post
		}},
	}
}

func (s *rightsStory) play(step rightsStep) {
	s.told = append(s.told, step.name)
	step.do()
	time.Sleep(time.Second)
	s.registry.UsePeople()
	contact, _ := s.registry.Contact(volunteer)
	for _, a := range s.addresses {
		_, _, rings := s.registry.ByPushAddress(a.Hash)
		listed := contact.Bell != nil && slices.ContainsFunc(contact.Bell.Push, func(x alerts.PushAddress) bool { return x.Hash == a.Hash })
		if rings != a.rings || listed != a.rings {
			s.failf("a right ends with its source: %s rings: %t, is listed: %t, want %t", a.Device, rings, listed, a.rings)
		}
	}
}

func TestARightEndsWithItsSource(t *testing.T) {
	for seed := *firstSeed; seed <= *firstSeed+*seeds/20; seed++ { // fewer than of incidents: registers are written to disk
		synctest.Test(t, func(t *testing.T) {
			s := &rightsStory{Cluster: roomtest.New(t, roomtest.Post), t: t, home: roomtest.Box, signer: roomtest.Box, phones: map[alerts.PersonID]int{}}
			s.registry, s.told = lower.Open(t, s.Cluster, s.Cluster).People, []string{fmt.Sprint("-seeds 1 -seed ", seed)}
			rng, steps := rand.New(rand.NewPCG(seed, 0)), s.steps()
			for range 10 {
				if !s.entitled {
					s.play(rightsStep{"he is her cadre", func() { s.appoint(roomtest.Box, alerts.Grant{Role: alerts.VillageCadre}, true) }})
				}
				s.play(rightsStep{"he makes an address", func() { s.add(cadre) }})
				for range 1 + rng.IntN(2) {
					s.play(steps[rng.IntN(len(steps))])
				}
			}
		})
	}
}
