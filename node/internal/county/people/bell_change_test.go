package people

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
)

// try changes a person of a station's register, and does not wait until the change is in use.
func (p post) try(home alerts.StationID, c api.PersonChange, passOver ...alerts.StationID) error {
	_, err := p.Change(p.t.Context(), p, p.cluster.Subject(admin), "", home, []api.PersonChange{c}, passOver...)
	return err
}

func (p post) end(e alerts.AccessEnded) {
	p.cluster.Record(roomtest.Post, admin, alerts.DirectoryID, &e)
	p.UsePeople()
	time.Sleep(time.Second)
}

// pushTo is the change that gives a device of vol-lin an address.
func pushTo(device string, secret byte) api.PersonChange {
	return api.PersonChange{ID: "vol-lin", AddPush: &[]alerts.PushAddress{{Hash: alerts.Hash{secret}, Device: device, Since: time.Now().Add(-time.Millisecond)}}}
}

func addressesIn(c alerts.Contact) string {
	var list []string
	if c.Bell != nil {
		for _, a := range c.Bell.Push {
			list = append(list, fmt.Sprint(a.Device, a.Hash[0]))
		}
	}
	return strings.Join(list, " ")
}

// wantAddresses checks vol-lin's addresses: those that count, and those that the register has.
func (p post) wantAddresses(live, stored string) {
	p.t.Helper()
	c, _ := p.Contact("vol-lin")
	if got, has := addressesIn(c), addressesIn(p.registerOf("vol-lin").contact("vol-lin")); got != live || has != stored {
		p.t.Errorf("%q count and %q are stored, want %q and %q", got, has, live, stored)
	}
}

// The second change came before the first was in use, and was made on the version before.
func TestTwoChangesOfABellLoseNothing(t *testing.T) {
	atPost(t, func(p post) {
		p.change(pushTo("a", 1))
		before := p.registerOf("vol-lin").contact("vol-lin")
		for _, c := range []api.PersonChange{
			pushTo("b", 2), {ID: "vol-lin", Rest: &alerts.Rest{QuietFrom: 1320, QuietUntil: 360}}, pushTo("a", 3), {ID: "vol-lin", Name: new("林小")},
		} {
			if err := p.try(roomtest.Box, c); err != nil {
				p.t.Fatal(err)
			}
		}
		p.UsePeople()
		p.wantAddresses("b2 a3", "b2 a3")
		if c, _ := p.Contact("vol-lin"); c.Bell.Rest.QuietFrom != 1320 || c.Name != "林小" {
			p.t.Errorf("%+v with %+v", c, c.Bell)
		}
		if addressesIn(before) != "a1" || before.Bell.Rest.QuietFrom != 0 {
			p.t.Errorf("the bell of an earlier snapshot was changed: %+v", before.Bell)
		}
	})
}

func TestAnAddressEndsWithItsDevice(t *testing.T) {
	atPost(t, func(p post) {
		for k, device := range []string{"a", "b", "c", "d"} {
			p.change(pushTo(device, byte(k)))
		}
		if err := p.try(roomtest.Box, pushTo("e", 4)); !errors.As(err, new(*api.RegisterError)) {
			p.t.Errorf("a fifth address: %v", err)
		}
		p.end(alerts.AccessEnded{Person: "vol-lin", Device: "b"})
		p.wantAddresses("a0 c2 d3", "a0 b1 c2 d3")
		p.change(pushTo("e", 4))
		p.wantAddresses("a0 c2 d3 e4", "a0 c2 d3 e4")
		p.end(alerts.AccessEnded{Person: "vol-lin", SignedOut: true})
		p.change(pushTo("f", 5))
		p.wantAddresses("f5", "f5")
	})
}

func TestARoleDoesNotBringAnAddressBack(t *testing.T) {
	atPost(t, func(p post) {
		p.change(pushTo("a", 1))
		ahead := pushTo("b", 2) // made at a post whose clock is ahead
		(*ahead.AddPush)[0].Since = time.Now().Add(time.Minute)
		p.change(ahead)
		p.end(alerts.AccessEnded{Person: "vol-lin"})
		p.wantAddresses("", "a1 b2")
		p.change(api.PersonChange{ID: "vol-lin", Grants: granting(alerts.Volunteer)})
		p.wantAddresses("", "")
		p.change(pushTo("c", 3))
		p.wantAddresses("c3", "c3")
	})
}

func TestABellDoesNotBringARemovedPersonBack(t *testing.T) {
	atPost(t, func(p post) {
		p.change(pushTo("a", 1))
		p.change(api.PersonChange{ID: "vol-lin", Remove: true})
		if err := p.try(roomtest.Box, pushTo("b", 2)); !errors.Is(err, api.ErrPersonChanged) || p.hasBells() {
			p.t.Errorf("%v; a bell is left: %v", err, p.hasBells())
		}
	})
}

func TestALifelineNeedsANumberOfItsOwn(t *testing.T) {
	const home = "辛屯村西街12号"
	atPost(t, func(p post) {
		for _, step := range []struct {
			what    string
			at      alerts.StationID
			change  api.PersonChange
			refused bool
		}{
			{"without a number", roomtest.Box, api.PersonChange{ID: "p-1", Name: new("王奶奶"), Lifeline: new(home)}, true},
			{"too long", roomtest.Box, api.PersonChange{ID: "p-1", Name: new("王奶奶"), Phone: new("13800000001"), Lifeline: new(strings.Repeat("村", 61))}, true},
			{"with a number", roomtest.Box, api.PersonChange{ID: "p-1", Name: new("王奶奶"), Phone: new("13800000001"), Lifeline: new(home)}, false},
			{"the number taken away", roomtest.Box, api.PersonChange{ID: "p-1", Phone: new("")}, true},
			{"her son shares the number", roomtest.OtherBox, api.PersonChange{ID: "p-2", Name: new("王强"), Phone: new("+86 138 0000 0001")}, false},
			{"and wants a lifeline", roomtest.OtherBox, api.PersonChange{ID: "p-2", Lifeline: new("东村1号")}, true},
			{"she moves", roomtest.Post, api.PersonChange{ID: "p-1", Name: new("王奶奶"), Phone: new("13800000001"), Lifeline: new(home)}, false},
			{"and leaves the old register", roomtest.Box, api.PersonChange{ID: "p-1", Remove: true}, false},
			{"hers ends", roomtest.Post, api.PersonChange{ID: "p-1", Lifeline: new("")}, false},
			{"his begins", roomtest.OtherBox, api.PersonChange{ID: "p-2", Lifeline: new("东村1号")}, false},
		} {
			err := p.try(step.at, step.change)
			refused := errors.As(err, new(*api.RegisterError)) || errors.Is(err, api.ErrLifelineTaken) && strings.HasPrefix(err.Error(), "王奶奶")
			if refused != step.refused || err != nil && (!step.refused || strings.Contains(err.Error(), "0001")) {
				p.t.Errorf("%s: %v", step.what, err)
			}
			p.UsePeople()
		}
		if c, _ := p.Contact("p-1"); c.Bell != nil {
			p.t.Errorf("an empty bell is kept: %+v", c.Bell)
		}
	})
}

// An admin's open form stays valid while the person sets quiet hours, which it does not show.
func TestOnlyALifelineOutdatesAnAdminsForm(t *testing.T) {
	atPost(t, func(p post) {
		p.change(api.PersonChange{ID: "vol-lin", Phone: new("13800000002")})
		who, _ := p.Person("vol-lin")
		contact, _ := p.Contact("vol-lin")
		form := api.PersonChange{ID: "vol-lin", Version: api.PersonVersion(who, contact, p.Grants("vol-lin")), Login: new("lin")}
		p.change(pushTo("a", 1))
		p.change(api.PersonChange{ID: "vol-lin", Rest: &alerts.Rest{DaysOff: []time.Weekday{time.Sunday}}})
		p.change(form)
		p.change(api.PersonChange{ID: "vol-lin", Lifeline: new("辛屯村西街12号")})
		if err := p.try(roomtest.Box, form); !errors.Is(err, api.ErrPersonChanged) {
			p.t.Errorf("after a new lifeline: %v", err)
		}
	})
}

// beforeBells is a county in which OtherPost runs the program before FormatBell.
type beforeBells struct{ *roomtest.Cluster }

func (beforeBells) StationsBelowFormat(format uint64) []alerts.StationID {
	if format < alerts.FormatBell {
		return nil
	}
	return []alerts.StationID{roomtest.OtherPost}
}

func TestTheFirstBellWaitsForOlderStations(t *testing.T) {
	atPost(t, func(p post) {
		p.Registry = registryOf(p.t, p.cluster, beforeBells{p.cluster}, p.cluster)
		p.change(api.PersonChange{ID: "vol-lin", Phone: new("13800000002"), Lifeline: new("")}) // as an admin's form sends it
		for _, c := range []api.PersonChange{pushTo("a", 1), {ID: "vol-lin", Rest: &alerts.Rest{QuietUntil: 360}}, {ID: "vol-lin", Lifeline: new("西街")}} {
			var older *api.OlderStationsError
			if err := p.try(roomtest.Box, c); !errors.As(err, &older) || !slices.Contains(older.Stations, roomtest.OtherPost) {
				p.t.Errorf("%+v: %v", c, err)
			}
		}
		if err := p.try(roomtest.Box, pushTo("a", 1), roomtest.OtherPost); err != nil {
			p.t.Fatalf("passed over: %v", err)
		}
		p.UsePeople()
		p.change(pushTo("b", 2)) // a volunteer cannot pass over a station
	})
}
