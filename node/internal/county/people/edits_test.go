package people

import (
	"fmt"
	"reflect"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
)

func TestARegisterSaysWhatEachVersionChanged(t *testing.T) {
	atPost(t, func(p post) {
		const lin = "vol-lin"
		for _, step := range []struct {
			change api.PersonChange
			want   *alerts.PersonEdit
		}{
			{api.PersonChange{ID: lin, Name: new("林小"), Phone: new("13800000001")}, &alerts.PersonEdit{ID: lin, Name: true, Phone: true}},
			{api.PersonChange{ID: lin, Grants: granting(alerts.Officer)}, &alerts.PersonEdit{ID: lin, Gained: []alerts.Role{alerts.Officer}, Lost: []alerts.Role{alerts.Volunteer}}},
			{api.PersonChange{ID: lin, Grants: &[]alerts.Grant{{Role: alerts.Officer, Area: "xinzhuang"}}}, &alerts.PersonEdit{ID: lin, Bounds: true}},
			{api.PersonChange{ID: lin, Rest: &alerts.Rest{QuietFrom: 1320, QuietUntil: 360}}, nil},
			{api.PersonChange{ID: lin, Name: new("林小")}, nil},
		} {
			edit, noted := p.Edit(roomtest.Box, p.change(step.change).Version)
			if noted != (step.want != nil) || noted && (edit.Changed != 1 || !reflect.DeepEqual(edit.People, []alerts.PersonEdit{*step.want})) {
				t.Errorf("%+v is noted as %+v, want %+v", step.change, edit, step.want)
			}
		}
	})
}

func TestALongListNamesItsPoliceAndCountsTheRest(t *testing.T) {
	atPost(t, func(p post) {
		var list []api.PersonChange
		for k := range 2 * namedInEdit {
			list = append(list, api.PersonChange{ID: alerts.PersonID(fmt.Sprint("new-", k)), Name: new("某"), Grants: granting(alerts.Volunteer)})
		}
		list = append(list, api.PersonChange{ID: "new-officer", Name: new("某"), Grants: granting(alerts.Officer)})
		if _, err := p.Change(p.t.Context(), p, p.cluster.Subject(admin), "", roomtest.Box, list); err != nil {
			t.Fatal(err)
		}
		p.UsePeople()
		edit, _ := p.Edit(roomtest.Box, p.cluster.Directory().Registers[roomtest.Box].Version)
		if edit.Added != len(list) || len(edit.People) != namedInEdit || edit.People[0].ID != "new-officer" {
			t.Errorf("%+v", edit)
		}
	})
}

func TestOnlyTheLatestEditsAreKept(t *testing.T) {
	atPost(t, func(p post) {
		var versions []uint64
		for k := range KeptEdits + 1 {
			versions = append(versions, p.change(api.PersonChange{ID: "vol-lin", Name: new(fmt.Sprint("林", k))}).Version)
		}
		_, first := p.Edit(roomtest.Box, versions[0])
		_, second := p.Edit(roomtest.Box, versions[1])
		if first || !second {
			t.Errorf("the first is kept: %v, the second: %v", first, second)
		}
	})
}
