package losses

import (
	"slices"
	"strings"
	"testing"

	"hivemesh/alerts"
)

func countyWithInputs() County {
	c := testCounty()
	c.Inputs = []alerts.InputSet{
		{ID: "i1", Settings: alerts.InputSettings{Name: "门卫按钮", Station: "works", Category: "spare"}},
		{ID: "i2", Settings: alerts.InputSettings{Name: "路灯监测", Station: "post", Category: "lamp"}},
	}
	return c
}

func TestRulesNameTheInputsThatLoseTheirCategory(t *testing.T) {
	c, next := countyWithInputs(), testRules()
	alarm := alerts.Category{Name: named("治安"), Rings: []float64{1000}}
	c.Rules.Categories["security"], next.Categories["security"] = alarm, alarm
	delete(next.Categories, "spare")
	list := OfRules(c, next)
	if got := summary(t, list); !slices.Equal(got, []string{"category spare.inputs.i1"}) {
		t.Fatalf("losses: %q", got)
	}
	if said := list[0].What.En; !strings.HasSuffix(said, "will raise 治安 instead: 门卫按钮") {
		t.Errorf("it says %q", said)
	}
	c.Admin.Roles = []alerts.Role{alerts.Dispatcher}
	if said := OfRules(c, next)[0].Describe(0); strings.Contains(said, "门卫按钮") || !strings.Contains(said, "i1") {
		t.Errorf("somebody who is no admin reads %q", said)
	}
}

func TestARemovedStationNamesItsInputs(t *testing.T) {
	before := []alerts.ListedStation{{ID: "post", Name: "派出所"}, {ID: "works", Name: "家具厂"}}
	list := OfStations(countyWithInputs(), before, before[:1], countyWithInputs().Territory)
	if got := summary(t, list); !slices.Equal(got, []string{"station works.inputs.i1", "station works"}) || !strings.HasSuffix(list[0].What.Zh, "：门卫按钮") {
		t.Errorf("losses: %+v", list)
	}
}
