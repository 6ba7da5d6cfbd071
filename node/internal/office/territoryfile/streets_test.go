package territoryfile

import (
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

func TestAStreetWithOnlyANameOutlastsNewBorders(t *testing.T) {
	for _, mode := range []api.TerritoryMode{api.TerritoryAdd, api.TerritoryReplace} {
		c := yongqing(t)
		beyond := &point{Lon: 116.5062, Lat: 39.32} // the new border
		c.Territory.Areas = append(c.Territory.Areas, alerts.Area{ID: "east", Name: "东街", Kind: alerts.AreaStreet, Parent: "xinzhuang", Centre: beyond, Radius: 50})
		c.Territory = c.Territory.Indexed()
		p := previewOf(t, c, fileOf(surveyed("辛屯村委会", "131023101201", xintun)), api.TerritoryChoices{Mode: mode})
		next := saved(t, p)
		s := next.Area("east")
		if s == nil || !s.OnlyNamed() || s.Parent != "xinzhuang" || len(next.Area("xinzhuang").Outline) != 1 {
			t.Errorf("%s: the street is %+v; notes %v", mode, s, p.Notes)
		}
	}
}
