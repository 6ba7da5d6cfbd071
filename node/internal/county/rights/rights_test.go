package rights

import (
	"testing"

	"hivemesh/alerts"
)

func TestWhomAnAreaLetsInvite(t *testing.T) {
	territory, err := alerts.ParseTerritory([]byte(`{"type":"FeatureCollection","features":[
{"type":"Feature","properties":{"id":"county","name":"县","kind":"county"},"geometry":null},
{"type":"Feature","properties":{"id":"near","name":"近镇","kind":"township","parent":"county"},"geometry":null},
{"type":"Feature","properties":{"id":"far","name":"远乡","kind":"township","parent":"county"},"geometry":null},
{"type":"Feature","properties":{"id":"east","name":"东","kind":"grid","parent":"near","radius":400},"geometry":{"type":"Point","coordinates":[116.5,39.3]}},
{"type":"Feature","properties":{"id":"west","name":"西","kind":"grid","parent":"near","radius":400},"geometry":{"type":"Point","coordinates":[116.48,39.3]}},
{"type":"Feature","properties":{"id":"hill","name":"山","kind":"grid","parent":"far","radius":400},"geometry":{"type":"Point","coordinates":[116.7,39.3]}}]}`))
	if err != nil {
		t.Fatal(err)
	}
	county := County{Territory: territory, PlaceOf: func(s alerts.StationID) *alerts.Point { return territory.Area(string(s)).Centre }}
	for _, c := range []struct {
		role  alerts.Role
		area  string
		home  alerts.StationID
		grids []string // of the person, whose home is east
		want  bool
	}{
		{alerts.Dispatcher, "", "hill", nil, true},
		{alerts.Dispatcher, "near", "hill", nil, true},
		{alerts.Dispatcher, "near", "east", []string{"east", "hill"}, false},
		{alerts.Dispatcher, "far", "hill", nil, false},
		{alerts.Dispatcher, "far", "hill", []string{"hill"}, false},
		{alerts.Dispatcher, "far", "east", nil, false},
		{alerts.Dispatcher, "far", "east", []string{"hill"}, true},
		{alerts.GridLeader, "west", "east", nil, true},
		{alerts.GridLeader, "west", "east", []string{"east"}, false},
		{alerts.GridLeader, "hill", "east", nil, false},
		{alerts.VillageCadre, "near", "west", nil, false},
	} {
		who := alerts.Subject{Roles: []alerts.Role{c.role}, Home: c.home, Bounds: alerts.BoundsOf([]alerts.Grant{{Role: c.role, Area: c.area}}, territory)}
		if got := county.MayInvite(who, alerts.Person{Roles: []alerts.Role{alerts.GridWorker}, Home: "east", Grids: c.grids}); got != c.want {
			t.Errorf("%+v: %t", c, got)
		}
	}
}
