package disclose

import (
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// twoVillages is a county in which neither village has a box.
type twoVillages struct {
	Station
	territory *alerts.Territory
}

func (twoVillages) Stations() []api.StationInfo    { return nil }
func (c twoVillages) Territory() *alerts.Territory { return c.territory }

func (c twoVillages) PlaceOf(id alerts.StationID) *alerts.Point {
	return c.territory.Area(string(id)).Centre
}

// What lies in no known area is every dispatcher's, so a village must have its area before it has a box.
func TestPeopleOfAVillageWithoutABoxBelongToItsArea(t *testing.T) {
	territory := alerts.Territory{Areas: []alerts.Area{
		{ID: "nanshi", Kind: alerts.AreaGrid, Centre: &alerts.Point{Lon: 116.51, Lat: 39.33}, Radius: 400},
		{ID: "dongying", Kind: alerts.AreaGrid, Centre: &alerts.Point{Lon: 116.6, Lat: 39.33}, Radius: 400},
	}}.Indexed()
	bounds := alerts.BoundsOf([]alerts.Grant{{Role: alerts.Dispatcher, Area: "nanshi"}}, territory)
	o := New(twoVillages{territory: territory}).OutlookOf(alerts.Subject{Roles: []alerts.Role{alerts.Dispatcher}, Bounds: bounds})
	if own, other := o.Among("nanshi").Dispatches(), o.Among("dongying").Dispatches(); !own || other {
		t.Errorf("he dispatches the people of his village: %v, of the other: %v", own, other)
	}
}
