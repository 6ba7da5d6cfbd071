package territoryfile

import (
	"slices"
	"strings"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

var post = point{Lon: 116.52323, Lat: 39.32811}

// lianhe is a county as hive init makes it, after its first file of villages.
func lianhe(t *testing.T) County {
	c := County{Territory: alerts.Territory{Areas: []alerts.Area{
		{ID: "lianhe", Name: "联合县", Kind: alerts.AreaCounty},
		{ID: "韩村镇", Name: "韩村镇", Kind: alerts.AreaTownship, Parent: "lianhe"},
		{ID: "lianhe-post", Name: "联合派出所", Kind: alerts.AreaGrid, Parent: "韩村镇", Centre: &post, Radius: 500, People: []alerts.PersonID{"grid-zhou"}},
	}}.Indexed(), Stations: []Station{
		{"联合派出所", "韩村镇", &post, alerts.PolicePost}, {"辛屯村", "韩村镇", &xintun, alerts.Village}, {"张永村", "韩村镇", &zhangyong, alerts.Village},
	}}
	c.Territory = saved(t, previewOf(t, c, fileOf(surveyed("辛屯村", "131023101201", xintun), surveyed("张永村", "131023101202", zhangyong)), guessed))
	lies(t, c.Territory, post, "联合县 韩村镇 联合派出所")
	return c
}

func dongcun(middle point) []byte {
	return fileOf(shape(properties{"村名": "东村"}, square(middle, 0.005)))
}

func TestTheVillageOfThePostTakesOverItsCircle(t *testing.T) {
	c, file := lianhe(t), dongcun(point{Lon: 116.523, Lat: 39.329})
	p := previewOf(t, c, file, guessed)
	c.Territory = saved(t, p)
	notes(t, p, "现在由它所在的东村代替")
	for _, at := range []point{post, {Lon: 116.5275, Lat: 39.3335}} {
		j := c.Territory.Jurisdiction(alerts.Place{Point: &at}, alerts.LevelVillage)
		if strings.Join(j.Path, " ") != "联合县 韩村镇 东村" || j.Grid != "lianhe-post" || !slices.Equal(j.People, []alerts.PersonID{"grid-zhou"}) {
			t.Errorf("%v: %+v", at, j)
		}
	}
	if again := previewOf(t, c, file, guessed); len(p.Warnings)+len(again.Changes)+len(again.Notes) > 0 {
		t.Errorf("warnings %v; the same file again: %v %v", p.Warnings, again.Changes, again.Notes)
	}
}

func TestAVillageThatIsRedrawnAroundThePostStaysAVillage(t *testing.T) {
	c := lianhe(t)
	c.Territory = saved(t, previewOf(t, c, dongcun(point{Lon: 116.523, Lat: 39.334}), guessed))
	p := previewOf(t, c, dongcun(point{Lon: 116.523, Lat: 39.332}), guessed)
	lies(t, saved(t, p), post, "联合县 韩村镇 东村")
	says(t, p.Warnings, "会被删除：联合派出所")
}

func TestAHandwrittenTerritorySaysWhyItReplacesAndCanBeAdded(t *testing.T) {
	c := lianhe(t)
	file := fileOf(shape(properties{"id": "xian", "name": "联合县", "kind": "county"}, square(xintun, 0.2)),
		shape(properties{"id": "dongcun", "name": "东村", "kind": "grid", "parent": "xian"}, square(xintun, 0.001)))
	p := previewOf(t, c, file, guessed)
	says(t, p.Warnings, "被当作完整的辖区")
	says(t, p.Warnings, "会被删除：韩村镇、联合派出所、辛屯村、张永村")
	notes(t, p, "新增 1 个区域：东村")
	notes(t, p, "1 个区域换了代码：联合县")
	notes(t, p, "还有 2 个村没有边界：辛屯村、张永村") // though 辛屯村 would lie in 东村

	p = previewOf(t, c, file, api.TerritoryChoices{Mode: api.TerritoryAdd})
	next := saved(t, p)
	if len(p.Warnings) > 0 || len(next.Areas) != len(c.Territory.Areas)+1 || len(next.Area("lianhe").Outline) == 0 {
		t.Errorf("warnings %v, changes %v", p.Warnings, p.Changes)
	}
	lies(t, next, zhangyong, "联合县 韩村镇 张永村")
}
