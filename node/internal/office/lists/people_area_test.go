package lists

import (
	"strings"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// addEastVillage adds 东村 with three grids, and 远方村, which has no area. Neither has a box.
func (o *office) addEastVillage() {
	at := &alerts.Point{Lon: 116.45, Lat: 39.36}
	o.listVillages(
		alerts.ListedStation{ID: "dongcun", Name: "东村", Kind: alerts.Village, Township: "韩村镇", Place: at},
		alerts.ListedStation{ID: "yuanfang", Name: "远方村", Kind: alerts.Village, Township: "韩村镇", Place: &alerts.Point{Lon: 116.4, Lat: 39.4}})
	ground := o.County.Territory().Indexed()
	ground.Areas = append(ground.Areas,
		alerts.Area{ID: "dong", Name: "东村", Kind: alerts.AreaVillage, Parent: "韩村镇", Centre: at, Radius: 900},
		alerts.Area{ID: "dong-1", Name: "东村第一网格", Kind: alerts.AreaGrid, Parent: "dong", Centre: at, Radius: 100},
		alerts.Area{ID: "dong-2", Name: "东村第二网格", Kind: alerts.AreaGrid, Parent: "dong", Centre: &alerts.Point{Lon: 116.453, Lat: 39.36}, Radius: 100},
		alerts.Area{ID: "dong-12", Name: "第十二网格", Kind: alerts.AreaGrid, Parent: "dong", Centre: &alerts.Point{Lon: 116.447, Lat: 39.36}, Radius: 100})
	text, _ := ground.GeoJSON()
	o.settle(o.SetConfig(o.t.Context(), o.clerk, "east", alerts.KindTerritorySet, text))
}

func TestGridsAsOfficesNumberThem(t *testing.T) {
	inOffice(t, func(o *office) {
		o.addEastVillage()
		for want, cells := range map[string]string{
			"网格员（东村第二网格":  "二网格 第2网格 2号网格 网格02 网格二 2 东村二网格 第一、二网格",
			"网格员（东村第十二网格": "12网格 东村第十二网格",
			"辖区里没有网格":     "三网格 一二网格 二十网格 辛屯村二网格",
		} {
			for cell := range strings.FieldsSeq(cells) {
				o.says(o.preview("姓名,村,职务,所属网格\n蒋文秀,东村,网格员,"+cell), want)
			}
		}
		o.says(o.preview("姓名,村,职务,所属网格\n蒋文秀,辛屯,网格员,第十二网格"), "辖区里没有网格")
	})
}

func TestAListWithARowForEachGrid(t *testing.T) {
	inOffice(t, func(o *office) {
		o.addEastVillage()
		p := o.bring("网格名称,网格长,联系电话,网格员,联系电话\n东村第一网格,蒋文秀,13800138301,沈国栋,13800138302\n东村第二网格,蒋文秀,13800138301,空缺,\n")
		o.counts(p, api.ListCounts{Added: 2})
		o.has("蒋文秀", "dongcun 13800138301 grid_leader/dong-1 grid_leader/dong-2")
		o.has("沈国栋", "dongcun 13800138302 grid_worker/dong-1")
	})
}
