package losses

import (
	"slices"
	"testing"

	"hivemesh/alerts"
)

func TestAVillageWithoutABorderSaysWhatItTakesAway(t *testing.T) {
	before := []alerts.ListedStation{{ID: "ding", Name: "丁村", Kind: alerts.Village, Township: "东镇"}}
	c, matter := testCounty(), incident(3, "lamp", "a")
	matter.Raised.Place.Grid = "ding-1"
	c.Territory = c.Territory.WithStations(before)
	c.Territory.Areas = append(c.Territory.Areas, alerts.Area{ID: "ding-1", Name: "第一网格", Kind: alerts.AreaGrid, Parent: "v:ding"})
	c.Territory, c.Incidents = c.Territory.WithStations(before), []*alerts.Incident{matter}
	c.People = append(c.People, Person{ID: "hers", Grants: []alerts.Grant{{Role: alerts.GridWorker, Area: "ding-1"}}})
	c.Rules.Rounds[0].Grid = "v:ding"
	renamed, moved := slices.Clone(before), slices.Clone(before)
	renamed[0].Name, moved[0].Township = "戊村", "西镇"
	for _, change := range []struct {
		after []alerts.ListedStation
		want  []string
	}{
		{renamed, nil},
		{moved, []string{"bounds east @desk @next-week", "orphaned #3"}},
		{nil, []string{"station ding", "area ding-1 @hers #3", "round lanes"}},
	} {
		if got := summary(t, OfStations(c, before, change.after, c.Territory.WithStations(change.after))); !slices.Equal(got, change.want) {
			t.Errorf("%v: %q, want %q", change.after, got, change.want)
		}
	}
}
