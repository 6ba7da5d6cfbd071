package territoryfile

import (
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

var namedOnly = []alerts.ListedStation{
	{ID: "xintun", Name: "辛屯村站", Kind: alerts.Village, Township: "韩村镇", Place: &xintun},
	{ID: "131023101202", Name: "张勇村", Kind: alerts.Village, Township: "韩村镇"},
	{ID: "new", Name: "新村", Kind: alerts.Village, Township: "韩村镇"},
	{ID: "far", Name: "远村", Kind: alerts.Village, Township: "柳河镇", Place: &point{Lon: 116.6, Lat: 39.4}},
}

// withoutBorders is a county that has imported its table of grids: each village but 新村 has a 第一网格.
func withoutBorders() (c County) {
	t := alerts.Territory{Areas: []alerts.Area{{ID: "lianhe", Name: "联合县", Kind: alerts.AreaCounty}}}.Indexed().WithStations(namedOnly)
	for _, s := range namedOnly {
		c.Stations = append(c.Stations, Station{s.Name, s.Township, s.Place, s.Kind})
		if s.ID != "new" {
			t.Areas = append(t.Areas, alerts.Area{ID: string(s.ID) + "-1", Name: "第一网格", Kind: alerts.AreaGrid, Parent: "v:" + string(s.ID)})
		}
	}
	t.Areas = append(t.Areas, alerts.Area{ID: "east", Name: "东街", Kind: alerts.AreaStreet, Parent: "xintun-1"})
	c.Territory = t.WithStations(namedOnly)
	return c
}

func TestBordersThatComeLaterKeepEveryID(t *testing.T) {
	villages := fileOf(surveyed("辛屯村委会", "131023101201", xintun), surveyed("张永村", "131023101202", zhangyong), surveyed("新村", "131023101203", newVillage))
	grids := fileOf(shape(properties{"网格名称": "1号网格"}, square(zhangyong, 0.001)), shape(properties{"网格名称": "远村第1网格"}, square(*namedOnly[3].Place, 0.001)))
	for _, mode := range []api.TerritoryMode{api.TerritoryAdd, api.TerritoryReplace} {
		c := withoutBorders()
		before := c.Territory
		upload := func(file []byte, mode api.TerritoryMode, bordered map[string]bool) {
			t.Helper()
			p := previewOf(t, c, file, api.TerritoryChoices{Mode: mode})
			if c.Territory = saved(t, p).WithStations(namedOnly); len(p.Warnings) > 0 || len(c.Territory.Areas) != len(before.Areas) {
				t.Errorf("%s: warnings %v, changes %v", mode, p.Warnings, p.Changes)
			}
			for _, old := range before.Areas {
				if a := c.Territory.Area(old.ID); a == nil || a.Parent != old.Parent || a.Bordered() != bordered[old.ID] {
					t.Errorf("%s: %s is %+v", mode, old.ID, a)
				}
			}
		}
		bordered := map[string]bool{"v:xintun": true, "v:131023101202": true, "v:new": true}
		upload(villages, mode, bordered)
		upload(villages, mode, bordered)
		bordered["131023101202-1"], bordered["far-1"] = true, true
		upload(grids, api.TerritoryAdd, bordered)
	}
}
