package intake

import (
	"testing"

	"hivemesh/alerts"
)

func TestWordsThatNameAVillage(t *testing.T) {
	grid := func(id, name string, lon float64) alerts.Area {
		return alerts.Area{ID: id, Name: name, Kind: alerts.AreaGrid, Parent: "town", Centre: &alerts.Point{Lon: lon, Lat: 39.3}, Radius: 400}
	}
	territory := alerts.Territory{
		Areas: []alerts.Area{
			{ID: "town", Name: "韩村镇", Kind: alerts.AreaTownship},
			grid("han", "韩村", 116.50), grid("far", "辛屯村", 116.70), grid("xin", "辛屯村", 116.52), grid("zhang", "张永村", 116.54),
		},
		Landmarks: []alerts.Landmark{{Name: "张永小学", Point: alerts.Point{Lon: 116.541, Lat: 39.3}}},
	}.Indexed()
	post := alerts.Place{Point: territory.Area("han").Centre, Grid: "han", Words: "张永村路派出所"}
	for words, lon := range map[string]float64{
		"辛屯村3组12号": 116.52, "韩村镇 辛屯村": 116.52, "辛屯3组": 116.52, "张永村往辛屯村的路上": 116.54, "张永村张永小学": 116.541,
		"张永家": 0, "韩村3组": 0, "老地方": 0, "": 0, post.Words: 0,
	} {
		at, ok := placeInVillage(territory, alerts.Place{Words: words}, post)
		if ok != (lon != 0) || ok && (at.Point.Lon != lon || at.Words != words) {
			t.Errorf("%q is at %+v, %v", words, at.Point, ok)
		}
	}
}
