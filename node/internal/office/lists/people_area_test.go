package lists

import (
	"strings"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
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
			"!东村还没有网格":    "三网格 3 一二网格 二十网格",
			"!辛屯村还没有网格":   "辛屯村二网格",
		} {
			for cell := range strings.FieldsSeq(cells) {
				o.says(o.preview("姓名,村,职务,所属网格\n蒋文秀,东村,网格员,"+cell), want)
			}
		}
		o.says(o.preview("姓名,村,职务,所属网格\n蒋文秀,辛屯,网格员,第十二网格"), "!辛屯村还没有网格")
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

func TestAnUnknownGridIsOfferedAndWidensNoRole(t *testing.T) {
	const head = "姓名,村,职务,所属网格,街巷\n"
	const file = head + "蒋文秀,远方村,网格员,远方村第一网格,\n沈国栋,远方村,信息员,1,东街\n"
	inOffice(t, func(o *office) {
		o.addEastVillage()
		p := o.bring(file)
		o.counts(p, api.ListCounts{Added: 2, Warned: 2})
		o.has("蒋文秀", "yuanfang grid_worker/v:yuanfang")
		if got := strings.Join(p.NewGrids, "、"); got != "远方村 远方村第一网格" || len(o.County.Territory().GridsIn(&alerts.Area{ID: "v:yuanfang"})) > 0 {
			o.t.Errorf("offered %s, or added it unasked", got)
		}

		o.bring(file, api.ListChoices{AddStreets: true})
		tree := o.County.Territory()
		grid := tree.GridsIn(tree.Area("v:yuanfang"))[0]
		if street := tree.StreetCalled(grid, "东街"); street == nil || street.Parent != grid.ID {
			o.t.Errorf("the street is %+v", street)
		}
		o.counts(o.preview(file), api.ListCounts{Same: 2})
		o.bring(head + "蒋文秀,远方村,网格员,第九网格,\n")
		o.has("蒋文秀", "yuanfang grid_worker/"+grid.ID)

		o.bring(head + "韩小满,辛屯,辅警,东村、远方村,\n")
		o.has("韩小满", "xinzhuang auxiliary_police/dong auxiliary_police/v:yuanfang")
		o.bring("姓名,村,职务,范围\n赵春梅,东村,网格员,河西片\n", api.ListChoices{Words: []api.ListWord{{Word: "河西片", Means: api.NoMeaning}}})
		o.has("赵春梅", "dongcun grid_worker/dong")
		o.says(o.preview(head+"钱大海,"+string(roomtest.Post)+",辅警,第三网格,\n"), "钱大海 wrong #不知道“第三网格”在哪个村")

		o.cluster.beforeNames = []alerts.StationID{roomtest.Box}
		o.says(o.preview(head+"钱大海,远方村,网格员,第三网格,\n孙立军,东村,网格员,第三网格,\n"), "钱大海 wrong #“远方村”还没有边界", "孙立军 added !没有网格“第三网格”，也不能添加")
	})
}
