package places

import (
	"testing"

	"hivemesh/alerts"
)

type county struct {
	territory *alerts.Territory
	listed    []alerts.ListedStation
}

func (c county) Territory() *alerts.Territory   { return c.territory }
func (c county) Listed() []alerts.ListedStation { return c.listed }

func at(lon, lat float64) *alerts.Point { return &alerts.Point{Lon: lon, Lat: lat} }

func TestWordsNameAPlaceOnlyIfTheyBeginWithOneKnownName(t *testing.T) {
	kiosk := alerts.Place{Point: at(116.5, 39.32), Grid: "xintun", Words: "辛屯村站", Radius: 450}
	c := Of(county{
		alerts.Territory{
			Areas: []alerts.Area{
				{ID: "han", Name: "韩村镇", Kind: alerts.AreaTownship},
				{ID: "cao", Name: "曹家务乡", Kind: alerts.AreaTownship},
				{ID: "xintun", Name: "辛屯村", Kind: alerts.AreaGrid, Parent: "han", Centre: kiosk.Point, Radius: 450},
				{ID: "nanshi", Name: "南石村", Kind: alerts.AreaGrid, Parent: "han", Centre: at(116.51, 39.337), Radius: 400},
				{ID: "east-1", Name: "东营村", Kind: alerts.AreaGrid, Parent: "han", Centre: at(116.536, 39.315), Radius: 400},
				{ID: "east-2", Name: "东营村", Kind: alerts.AreaGrid, Parent: "cao", Centre: at(116.6, 39.29), Radius: 400},
			},
			Landmarks: []alerts.Landmark{
				{Name: "辛屯小学", Kind: "school", Point: *at(116.503, 39.321)},
				{Name: "南石村口", Kind: "road", Point: *at(116.508, 39.333)},
				{Name: "村委会门口", Kind: "hydrant", Point: *at(116.5007, 39.3204)},
			},
		}.Indexed(),
		[]alerts.ListedStation{
			{Name: "辛屯村站", Kind: alerts.Village, Township: "韩村镇", Place: kiosk.Point},
			{Name: "南石村站", Kind: alerts.Village, Township: "韩村镇", Place: at(116.511, 39.338)},
			{Name: "河口村", Kind: alerts.Village, Township: "韩村镇", Place: at(116.45, 39.3)}, // it has no border, and no box
			{Name: "沙窝村", Kind: alerts.Village, Township: "韩村镇"},
		},
	})
	for words, want := range map[string]*alerts.Point{
		"南石村后街第三家":   at(116.51, 39.337),
		"就在 南石村":     at(116.51, 39.337),
		"不是东营村，是南石村": at(116.51, 39.337),
		"不是南石村":      nil,
		"南石3组":       at(116.51, 39.337),
		"韩村镇南石村":     at(116.51, 39.337),
		"南石村口往北":     at(116.508, 39.333),
		"曹家务乡东营村":    at(116.6, 39.29),
		"河口村大桥":      at(116.45, 39.3),
		"小学门口":       at(116.503, 39.321),
		"辛屯村老王家":     kiosk.Point,
		"东营村":        nil,
		"南石家门口":      nil,
		"离南石村不远":     nil,
		"南石村往河口村的路上": nil,
		"沙窝村":        nil,
		"村委会门口":      nil,
		"老王家":        nil,
	} {
		got, known := c.Find(words, kiosk)
		if known != (want != nil) || known && *got.Point != *want || !known && got != kiosk {
			t.Errorf("%s: %v %+v, want %v", words, known, got, want)
		}
	}
	if got, _ := c.Find("南石村后街第三家", kiosk); got.Words != "南石村" || got.Grid != "nanshi" {
		t.Errorf("the place keeps the address, which is to be deleted with the alarm, or lacks its grid: %+v", got)
	}
	if !c.AtStation(kiosk) || c.AtStation(alerts.Place{Point: at(116.501, 39.32)}) {
		t.Error("a phone's own position is taken for the station's, or the reverse")
	}
}
