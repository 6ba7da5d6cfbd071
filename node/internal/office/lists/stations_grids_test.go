package lists

import (
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
)

func (o *office) stations() Stations {
	s := Stations{County: o.County, Registry: o.People, Office: o, Door: o.Door}
	o.kinds["stations"] = s.Kind()
	return s
}

// bringTable previews a list of stations and applies it.
func (o *office) bringTable(file string) *api.ListPreview {
	o.t.Helper()
	o.stations()
	c := api.ListChoices{Datum: "wgs84", SkipWrong: true}
	p, err := o.CheckList(o.t.Context(), o.clerk, "stations", []byte(file), c)
	if err != nil {
		o.t.Fatal(err)
	}
	c.Confirm = p.Confirm
	var last api.ListProgress
	if err := o.ApplyList(o.t.Context(), o.clerk, "stations", []byte(file), c, func(p api.ListProgress) { last = p }); err != nil || !last.Finished {
		o.t.Fatalf("%v, %+v", err, last)
	}
	return p
}

// borderless checks the areas without a border, each after those that it lies in.
func (o *office) borderless(want string) {
	o.t.Helper()
	tree, paths := o.County.Territory(), []string{}
	for k := range tree.Areas {
		if a := &tree.Areas[k]; a.Unbordered() {
			path := ""
			for _, up := range tree.Enclosing(a) {
				if up.Kind != alerts.AreaCounty {
					path = "/" + up.Name + path
				}
			}
			paths = append(paths, path[1:])
		}
	}
	wanted := strings.Fields(want)
	if len(without(paths, wanted))+len(without(wanted, paths)) > 0 || len(paths) != len(wanted) {
		o.t.Errorf("the tree has %q, want %q", paths, wanted)
	}
}

const gridTable = `乡镇,村,网格,街巷,经度,纬度
柳河镇,柳林村,第一网格,东街、西街,116.6,39.3
,,,后街,,
,,第二网格,,,
,杏园村,1、2,,,
韩村镇,辛屯村委会,河西片,,,
,,河东片,,,
`

const gridTree = `柳河镇/柳林村 柳河镇/柳林村/第一网格 柳河镇/柳林村/第一网格/东街 柳河镇/柳林村/第一网格/西街 柳河镇/柳林村/第一网格/后街 柳河镇/柳林村/第二网格
	柳河镇/杏园村 柳河镇/杏园村/第1网格 柳河镇/杏园村/第2网格 韩村镇/辛屯村/河西片 韩村镇/辛屯村/河东片`

// gridWorkbook is gridTable under a title, with merged cells.
func gridWorkbook(t *testing.T) string {
	f := excelize.NewFile()
	for k, line := range strings.Split("全县网格划分表\n"+gridTable, "\n") {
		cell, _ := excelize.CoordinatesToCellName(1, k+1)
		if err := f.SetSheetRow("Sheet1", cell, new(strings.Split(line, ","))); err != nil {
			t.Fatal(err)
		}
	}
	for cells := range strings.FieldsSeq("A1:F1 A3:A6 B3:B5 C3:C4 E3:E5 F3:F5 A7:A8 B7:B8") {
		from, to, _ := strings.Cut(cells, ":")
		if err := f.MergeCell("Sheet1", from, to); err != nil {
			t.Fatal(err)
		}
	}
	file, err := f.WriteToBuffer()
	if err != nil {
		t.Fatal(err)
	}
	return file.String()
}

func TestATableOfGridsMakesTheTreeWithoutBorders(t *testing.T) {
	for _, file := range []string{gridTable, gridWorkbook(t)} {
		inOffice(t, func(o *office) {
			p := o.bringTable(file)
			o.counts(p, api.ListCounts{Added: 6, Warned: 1})
			o.says(p, "杏园村 added !没有位置", "+添加网格“第二网格”", "+添加街巷“后街”")
			o.borderless(gridTree)
			if a := o.County.Territory().Area("xinzhuang"); a.Kind != alerts.AreaVillage || !a.Bordered() {
				o.t.Errorf("the village that was kept as a grid is %+v", a)
			}
			recorded := len(o.cluster.Directory().Log)
			o.counts(o.bringTable(file), api.ListCounts{Same: 6})
			o.counts(o.bringTable("村名,网格名称\n柳林村,柳林村1号网格\n柳林村,网格二\n"), api.ListCounts{Same: 2})
			if len(o.cluster.Directory().Log) != recorded {
				o.t.Error("the same table again was recorded")
			}
		})
	}
}

func TestATablesGridsWaitForOlderStations(t *testing.T) {
	inOffice(t, func(o *office) {
		o.cluster.beforeNames = []alerts.StationID{roomtest.Box}
		o.says(o.bringTable(gridTable), "不添加网格“第二网格”", "旧版程序")
		o.borderless("柳河镇/柳林村 柳河镇/杏园村")
		o.cluster.beforeNames = nil
		o.bringTable(gridTable)
		o.borderless(gridTree)
	})
}

func TestAVillageWithoutABorderTakesItsGridsAlong(t *testing.T) {
	inOffice(t, func(o *office) {
		o.bringTable("编号,乡镇,村,网格,街巷\nliulin,柳河镇,柳林村,柳林村第一网格,东街\n")
		grid := o.County.Territory().Area("柳林村第一网格").ID
		change := func(c api.ChangeStationRequest) {
			c.Station = "liulin"
			if _, err := o.stations().ChangeStation(o.t.Context(), o.clerk, c); err != nil {
				o.t.Fatal(err)
			}
		}
		change(api.ChangeStationRequest{Do: api.CorrectStation, Name: "新柳村", Township: new("韩村镇")})
		o.borderless("韩村镇/新柳村 韩村镇/新柳村/新柳村第一网格 韩村镇/新柳村/新柳村第一网格/东街")
		change(api.ChangeStationRequest{Do: api.RemoveStation})
		o.borderless("")
		change(api.ChangeStationRequest{Do: api.AddStation, Name: "新柳村"})
		if a := o.County.Territory().Area(grid); a == nil || a.Parent != "v:liulin" {
			o.t.Errorf("after the removal was taken back, the grid is %+v", a)
		}
	})
}

func TestOneGridOrStreetIsChanged(t *testing.T) {
	inOffice(t, func(o *office) {
		o.bringTable("编号,乡镇,村,网格,街巷\nliulin,柳河镇,柳林村,第一网格,东街\n")
		grid := o.County.Territory().Area("第一网格").ID
		change := func(c api.ChangeAreaRequest) error {
			text, err := o.stations().ChangeArea(o.County.Territory(), c)
			if err == nil {
				o.settle(o.SetConfig(o.t.Context(), o.clerk, c.Name+c.Area, alerts.KindTerritorySet, text))
			}
			return err
		}
		for why, c := range map[string]api.ChangeAreaRequest{
			"已经有":    {Parent: "v:liulin", Kind: alerts.AreaGrid, Name: "柳林村1号网格"},
			"只能添加在村": {Parent: "柳河镇", Kind: alerts.AreaGrid, Name: "第二网格"},
			"不像":     {Parent: grid, Kind: alerts.AreaStreet, Name: " "},
			"只能更改":   {Area: "v:liulin", Remove: true},
			"请说明":    {Parent: grid, Name: "西街"},
		} {
			if err := change(c); err == nil || !strings.Contains(alerts.TextOf(err).Zh, why) {
				o.t.Errorf("want %s, got %v", why, err)
			}
		}
		for _, c := range []api.ChangeAreaRequest{{Parent: "v:liulin", Kind: alerts.AreaGrid, Name: "第二网格"}, {Area: grid, Name: "河西片"}, {Area: grid, Remove: true}} {
			if err := change(c); err != nil {
				o.t.Fatal(err)
			}
		}
		o.borderless("柳河镇/柳林村 柳河镇/柳林村/第二网格 柳河镇/柳林村/东街")
	})
}

func TestAnOldTableWithAFormerNameIsMarked(t *testing.T) {
	inOffice(t, func(o *office) {
		o.bringTable("乡镇,村,经度,纬度\n柳河镇,西苑社区,116.6,39.3\n")
		p := o.bringTable("乡镇,村,经度,纬度\n柳河镇,西村,116.6,39.3\n柳河镇,北村,116.6,39.31\n")
		for _, row := range p.Rows {
			if marked := len(row.Warnings) == 1 && strings.Contains(row.Warnings[0].Zh, "西苑社区"); marked != (row.Name == "西村") {
				t.Errorf("%s: %v", row.Name, row.Warnings)
			}
		}
		if len(p.Rows) != 2 {
			t.Errorf("%d rows", len(p.Rows))
		}
	})
}
