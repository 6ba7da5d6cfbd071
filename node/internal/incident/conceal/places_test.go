package conceal

import (
	"reflect"
	"testing"

	"hivemesh/alerts"
)

func at(lon, lat float64) *alerts.Point { return &alerts.Point{Lon: lon, Lat: lat} }

// The east village has two grids, and no centre of its own.
var territory = alerts.Territory{Areas: []alerts.Area{
	{ID: "town", Name: "镇", Kind: alerts.AreaTownship},
	{ID: "east", Kind: alerts.AreaVillage, Parent: "town"},
	{ID: "east-1", Kind: alerts.AreaGrid, Parent: "east", Centre: at(116.5, 39.3), Radius: 200},
	{ID: "east-2", Kind: alerts.AreaGrid, Parent: "east", Centre: at(116.504, 39.3), Radius: 200},
	{ID: "west", Kind: alerts.AreaGrid, Parent: "town", Centre: at(116.4, 39.3), Radius: 400},
}}.Indexed()

func TestNeighboursHaveTheSamePlace(t *testing.T) {
	for name, c := range map[string]struct {
		in         *alerts.Territory
		one, other alerts.Place
		area       string
	}{
		"in two grids":   {territory, alerts.Place{Point: at(116.4995, 39.3), Grid: "east-1"}, alerts.Place{Point: at(116.505, 39.301), Grid: "east-2", Radius: 9}, "east"},
		"in one grid":    {territory, alerts.Place{Point: at(116.401, 39.3), Grid: "west"}, alerts.Place{Point: at(116.4, 39.302), Grid: "west"}, "west"},
		"in the fields":  {territory, alerts.Place{Point: at(116.412, 39.3)}, alerts.Place{Point: at(116.4, 39.31)}, ""},
		"without a grid": {alerts.Territory{}.Indexed(), alerts.Place{Point: at(116.401, 39.3)}, alerts.Place{Point: at(116.405, 39.307)}, ""},
	} {
		one, other := inVillage(c.in, c.one), inVillage(c.in, c.other)
		if area, _ := one.Coarse(); area != c.area || !reflect.DeepEqual(alerts.WithoutTexts(one), alerts.WithoutTexts(other)) {
			t.Errorf("%s: %+v and %+v, want one place in %q", name, one, other, c.area)
		}
		if other.Point.Distance(*c.other.Point) > other.Radius {
			t.Errorf("%s: the real place is outside %+v", name, other)
		}
		if got, want := c.in.Township(other), c.in.Township(c.other); got != want {
			t.Errorf("%s: in township %q, want %q", name, got, want)
		}
		if owns := (alerts.Subject{Grids: []string{"west"}}).Owns(other); owns != (c.area == "west") {
			t.Errorf("%s: it concerns the officer of the west grid: %v", name, owns)
		}
		// The judge has the village alone, and must accept what a screen with the real place has offered.
		for _, area := range []string{"east-2", "west"} {
			bounds, roles := alerts.BoundsOf([]alerts.Grant{{Role: alerts.Officer, Area: area}}, c.in), []alerts.Role{alerts.Officer}
			if got, want := bounds.Within(roles, other), bounds.Within(roles, c.other); len(got) != len(want) {
				t.Errorf("%s: the officer of %s counts as %v, want %v", name, area, got, want)
			}
		}
	}
}

// Places looks only at a body's own fields.
func TestNoEventHasAPointThatIsPassedOver(t *testing.T) {
	var hasPoint func(of reflect.Type, own bool) bool
	hasPoint = func(of reflect.Type, own bool) bool {
		for of.Kind() == reflect.Pointer || of.Kind() == reflect.Slice {
			of = of.Elem()
		}
		if of.Kind() != reflect.Struct {
			return false
		}
		for f := range of.Fields() {
			isPlace := f.Type == reflect.TypeFor[alerts.Place]() || f.Type == reflect.TypeFor[*alerts.Place]()
			if f.IsExported() && !(own && isPlace) && hasPoint(f.Type, false) {
				return true
			}
		}
		return of == reflect.TypeFor[alerts.Point]()
	}
	for _, k := range alerts.Kinds() {
		b, _ := alerts.NewBody(k)
		if !alerts.InDirectory(k) && hasPoint(reflect.TypeOf(b), true) != (k == alerts.KindWave) {
			t.Errorf("events of kind %s have a point that stays exact in a sealed incident", k)
		}
	}
}
