package config

import (
	"slices"
	"testing"

	"hivemesh/alerts"
)

// A township is often named after its main village. With one id for both, the search for enclosing areas never ended.
func TestAGridMayHaveTheNameOfItsTownshipOrCounty(t *testing.T) {
	c, err := ParseCounty([]byte(`
name: yongqing
cells: [north]
grids:
  - {id: hancun, name: 韩村, township: hancun, place: {lon: 116.5, lat: 39.32}, radius: 600}
  - {id: yongqing, name: 永清, township: hancun, place: {lon: 116.6, lat: 39.32}, radius: 600}
`))
	if err != nil {
		t.Fatal(err)
	}
	territory := c.Territory()
	for _, g := range c.Grids {
		township := territory.Area(territory.Area(g.ID).Parent)
		if township.Kind != alerts.AreaTownship || territory.Area(township.Parent).Kind != alerts.AreaCounty {
			t.Fatalf("%s lies in the %s %s", g.ID, township.Kind, township.ID)
		}
		j := territory.Jurisdiction(alerts.Place{Grid: g.ID}, alerts.LevelVillage)
		if j.Grid != g.ID || j.Township != "hancun" || !slices.Equal(j.Path, []string{"yongqing", "hancun", g.Name}) {
			t.Errorf("%s: %+v", g.ID, j)
		}
	}
}
