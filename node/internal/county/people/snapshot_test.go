package people

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/host/config"
)

// A register may be newer than the rules of a station: the role counts for nothing there, and the station says so.
func TestAStationWithOlderRulesReadsARegisterWithANewRole(t *testing.T) {
	rules, err := config.LoadRules("")
	if err != nil {
		t.Fatal(err)
	}
	older := *rules
	older.Roles = nil
	reg := &register{complete: true, members: alerts.Register{Station: "post", People: []alerts.Member{
		{ID: "he", Grants: []alerts.Grant{{Role: "power"}}},
		{ID: "su", Grants: []alerts.Grant{{Role: "power"}, {Role: alerts.Volunteer}}},
	}}}
	for _, c := range []struct {
		rules  *alerts.Rules
		he, su int
		warns  bool
	}{{rules, 2, 3, false}, {&older, 0, 1, true}} {
		p := snapshot{registers: map[alerts.StationID]*register{"post": reg}}
		p.fill(time.Now(), nil, c.rules)
		he, _ := p.person("he")
		su, _ := p.person("su")
		if len(he.Roles) != c.he || len(su.Roles) != c.su {
			t.Errorf("the roles are %v and %v", he.Roles, su.Roles)
		}
		if c.he > 0 && !he.Has(alerts.DepartmentDesk) {
			t.Errorf("the power company counts as %v", he.Roles)
		}
		said := fmt.Sprint(p.unknownRoles())
		if strings.Contains(said, "2 people have the role power") != c.warns {
			t.Errorf("the station says %q", said)
		}
	}
}

func TestNobodyHasLeftWhileHisRegisterIsOnItsWay(t *testing.T) {
	d := &alerts.Directory{Registers: map[alerts.StationID]alerts.RegisterVersion{"village": {RegisterSet: alerts.RegisterSet{Version: 2}}}}
	for version, want := range map[uint64]bool{1: false, 2: true} {
		reg := &register{set: alerts.RegisterSet{Version: version}, members: alerts.Register{People: []alerts.Member{{ID: "p-old"}}}}
		people := &snapshot{registers: map[alerts.StationID]*register{"village": reg}}
		people.fill(time.Now(), nil, &alerts.Rules{})
		for _, id := range []alerts.PersonID{"p-old", "p-unknown"} {
			if _, sure := people.grantsOf(id, d, &alerts.Rules{}, people.hasAll(d)); sure != want {
				t.Errorf("with version %d of 2, sure of %s: %v", version, id, sure)
			}
		}
	}
}

// Each register counts its own versions. The version that had restored her was once compared with that of her new station.
func TestSomebodyWhoWasRestoredKeepsHerRoleWhenSheMoves(t *testing.T) {
	atPost(t, func(p post) {
		she := api.PersonChange{ID: "p-1", Name: new("林晓"), Grants: granting(alerts.Volunteer)}
		p.change(she)
		p.end(alerts.AccessEnded{Person: she.ID})
		p.change(she)
		time.Sleep(time.Second)
		if err := p.try(roomtest.OtherBox, she); err != nil {
			t.Fatal(err)
		}
		p.change(api.PersonChange{ID: she.ID, Remove: true})
		if now, _ := p.Person(she.ID); now.Home != roomtest.OtherBox || !now.Has(alerts.Volunteer) {
			t.Errorf("after the move she is %+v", now)
		}
	})
}
