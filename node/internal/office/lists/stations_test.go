package lists

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
)

var xintunPlace = alerts.Point{Lon: 116.5, Lat: 39.32}

func twoVillages() []alerts.ListedStation {
	return []alerts.ListedStation{
		{ID: "xinzhuang", Name: "辛屯村站", Kind: alerts.Village, Township: "韩村镇", Place: &xintunPlace},
		{ID: "131023101202", Name: "虹光村", Kind: alerts.Village},
	}
}

// revising starts a revision of a county in which 辛屯村 has a box.
func revising(all []alerts.ListedStation) *revision {
	return newRevision(&alerts.StationList{Stations: slices.Clone(all)}, map[alerts.StationID]bool{"xinzhuang": true}, &alerts.Territory{})
}

func (r *revision) previewOf(file []byte, datum string) (*api.ListPreview, error) {
	kind := Kind{Columns: stationColumns(), Plan: func(ctx context.Context, in *Input) (*Plan, error) {
		plan, _, err := r.plan(ctx, in)
		return plan, err
	}}
	c, err := kind.check(context.Background(), new(reader), alerts.Subject{}, file, api.ListChoices{Datum: datum}, glossary{})
	if err != nil {
		return nil, err
	}
	return c.preview, nil
}

func TestAnOfficesListOfVillages(t *testing.T) {
	rows := []struct{ cells, outcome, says string }{
		{"1,韩村,辛屯村委会,,", api.RowSame, "就是已有的“辛屯村站”"},
		{"2,,董家务村,116.51,39.33", api.RowAdded, "按上一行算"},
		{"3,曹家务乡,董家务村,39.3,116.57", api.RowAdded, "写反了"},
		{"4,,东 营村,116°32′09.6″,39°18′55.8″", api.RowAdded, "116.53600, 39.31550"},
		{"5,,虹光社区,,", api.RowAdded, "还没有位置"},
		{"6,,虹光村,116.58,39.3", api.RowChanged, "划归曹家务乡"},
		{"7,,董家务村,116.59,39.3", api.RowWrong, "与第 4 行"},
		{"8,,虹光社区,,", api.RowSkipped, "与第 6 行重复"},
		{"9,,半边村,116.5,", api.RowWrong, "经度和纬度都要有"},
		{"10,,远方村,106.5,39.3", api.RowWrong, "公里"},
		{"11,,曹家务乡派出所,116.572,39.296", api.RowAdded, "类型是派出所"},
		{"12,,南营村,1.166133E+02,3.93125E+01", api.RowAdded, "116.61330, 39.31250"},
		{"13,,北营村,1.17E+02,3.93E+01", api.RowWrong, "不是一个位置"},
	}
	file := "编号,所属乡镇,村名,经度,纬度\n"
	for _, row := range rows {
		file += row.cells + "\n"
	}
	r := revising(twoVillages())
	p, err := r.previewOf([]byte(file), "wgs84")
	if err != nil || len(p.Rows) != len(rows) {
		t.Fatalf("%+v, %v", p, err)
	}
	for _, got := range p.Rows {
		want, said := rows[got.Line-2], joined(slices.Concat(got.Changes, got.Notes, got.Warnings)).Zh
		if got.Outcome != want.outcome || !strings.Contains(said, want.says) {
			t.Errorf("%s is %s: %s; want %s: %s", want.cells, got.Outcome, said, want.outcome, want.says)
		}
	}
	if s := r.next.Stations[2]; s.Township != "韩村镇" || s.Check() != nil || s.ID == "2" {
		t.Errorf("the first new village is %+v", s)
	}
	if again, err := revising(r.next.Stations).previewOf([]byte(file), "wgs84"); err != nil || again.Counts.Added+again.Counts.Changed > 0 {
		t.Errorf("the same list again: %+v, %v", again, err)
	}
}

func TestCoordinatesOfMapAppsAreConverted(t *testing.T) {
	file := []byte("村名,坐标\n天安门,\"116.403963，39.915119\"\n") // as Baidu shows it
	if _, err := revising(nil).previewOf(file, ""); !errors.Is(err, errNoDatum) {
		t.Errorf("nobody said where they came from: %v", err)
	}
	r := revising(nil)
	if _, err := r.previewOf(file, "bd09"); err != nil {
		t.Fatal(err)
	}
	if d := r.next.Stations[0].Place.Distance(alerts.Point{Lon: 116.3913, Lat: 39.9074}); d > 30 {
		t.Errorf("it is %.0f m from where GPS has it", d)
	}
}

func TestExportedStationsImportUnchanged(t *testing.T) {
	all := append(twoVillages(), alerts.ListedStation{ID: "7", Name: "=辛屯村站", Kind: alerts.CountyOffice, Township: "曹家务乡", Place: &alerts.Point{Lon: 116.1234567, Lat: 39.1}})
	workbook := func(w io.Writer, t sheet.Table) error { return sheet.Workbook(w, t) }
	for _, write := range []func(io.Writer, sheet.Table) error{sheet.CSV, workbook} {
		file, err := sheet.Bytes(func(w io.Writer) error { return write(w, stationTable(all)) })
		if err != nil {
			t.Fatal(err)
		}
		if p, err := revising(all).previewOf(file, "gcj02"); err != nil || p.Counts.Same != len(all) {
			t.Errorf("%+v, %v", p, err)
		}
	}
}

func TestAChangeOfOneStationIsRefused(t *testing.T) {
	outdated := twoVillages()[0]
	outdated.Name = "辛庄村站"
	for why, c := range map[string]api.ChangeStationRequest{
		"别人改动":    {Do: api.CorrectStation, Station: "xinzhuang", Name: "新屯村站", Was: &outdated},
		"不能在这里删除": {Do: api.RemoveStation, Station: "xinzhuang"},
		"类型只能是":   {Do: api.CorrectStation, Station: "xinzhuang", Kind: alerts.PolicePost},
		"已经有":     {Do: api.AddStation, Name: "辛屯村站", Township: new("韩村")},
		"没有名称":    {Do: api.AddStation},
		"不是一个位置":  {Do: api.AddStation, Name: "东营村", Place: "116°61′,39°18′", Datum: alerts.WGS84},
	} {
		if _, _, err := revising(twoVillages()).change(c); err == nil || !strings.Contains(alerts.TextOf(err).Zh, why) {
			t.Errorf("want %s, got %v", why, err)
		}
	}
}

// villageWorkbook has 400 villages on two sheets, as a civil affairs bureau keeps them: under a title and a head of two lines,
// with merged townships, codes as numbers, the same names in each township, and a total and a signature below.
func villageWorkbook(t *testing.T) []byte {
	f := excelize.NewFile()
	must := func(err error) {
		if err != nil {
			t.Fatal(err)
		}
	}
	for s, name := range []string{"Sheet1", "南片"} {
		_, err := f.NewSheet(name)
		must(err)
		rows := [][]any{{"全县行政村基本情况统计表"}, {"填报单位：民政局"}, {"序号", "乡镇（街道）", "村（社区）名称", "区划代码", "村委会坐标", nil, "户数"}, {nil, nil, nil, nil, "经度", "纬度"}}
		for k := range 200 {
			n := s*200 + k
			row := []any{k + 1, nil, fmt.Sprintf("新 %c村", '甲'+k%50), 131023100000 + n, 116.4 + float64(n%20)/80, fmt.Sprint(39.2+float64(n/20)/100, " "), 120}
			if k%50 == 0 {
				row[1] = fmt.Sprintf("%c河镇", []rune("东南西北金银清白")[n/50])
			}
			rows = append(rows, row)
		}
		rows = append(rows, []any{"合计", nil, "200个", nil, nil, nil, 24000}, []any{"填表人：孙立军", nil, "审核人：赵春梅"})
		for k, row := range rows {
			must(f.SetSheetRow(name, fmt.Sprint("A", k+1), &row))
		}
		for _, cells := range strings.Fields("A1:G1 A3:A4 B3:B4 C3:C4 D3:D4 E3:F3 G3:G4 B5:B54 B55:B104 B105:B154 B155:B204") {
			from, to, _ := strings.Cut(cells, ":")
			must(f.MergeCell(name, from, to))
		}
	}
	file, err := f.WriteToBuffer()
	must(err)
	return file.Bytes()
}

func TestAWorkbookOfFourHundredVillages(t *testing.T) {
	r := revising(nil)
	p, err := r.previewOf(villageWorkbook(t), "高德")
	if err != nil {
		t.Fatal(err)
	}
	if p.Counts.Added != 400 || len(r.next.Stations) != 400 || p.Counts.Wrong > 0 {
		t.Fatalf("%+v; columns %+v; the first row is %+v", p.Counts, p.Headers, p.Rows[:min(1, len(p.Rows))])
	}
	last := r.next.Stations[399]
	if shift := last.Place.Distance(alerts.Point{Lon: 116.6375, Lat: 39.39}); last.ID != "131023100399" || last.Township != "白河镇" || shift < 400 || shift > 700 {
		t.Errorf("the last is %+v, %.0f m from its coordinates on Amap", last, shift)
	}
	export, err := sheet.Bytes(func(w io.Writer) error { return sheet.Workbook(w, stationTable(r.next.Stations)) })
	if err != nil {
		t.Fatal(err)
	}
	if again, err := revising(r.next.Stations).previewOf(export, "高德"); err != nil || again.Counts.Same != 400 {
		t.Errorf("its export: %+v, %v", again, err)
	}
}

// wantWarnings checks the warnings of rows, given with their cells; "" stands for none.
func wantWarnings(t *testing.T, head, datum string, rows [][2]string) {
	t.Helper()
	for _, row := range rows {
		head += "\n" + row[0]
	}
	p, err := revising(twoVillages()).previewOf([]byte(head), datum)
	if err != nil || len(p.Rows) != len(rows) || p.Counts.Wrong > 0 {
		t.Fatalf("%+v, %v", p, err)
	}
	for _, got := range p.Rows {
		want, said := rows[got.Line-2], joined(got.Warnings)
		if !strings.Contains(said.Zh, want[1]) || want[1] == "" && said.Zh != "" || strings.Contains(said.Zh+said.En, "%!") {
			t.Errorf("%s: %v; want %q", want[0], said, want[1])
		}
	}
}

func TestAMistypedTownshipAddsNoTwinUnnoticed(t *testing.T) {
	wantWarnings(t, "乡镇,村名,经度,纬度", "wgs84", [][2]string{
		{"寒村镇,辛屯村,116.5,39.32", "已经有“韩村镇辛屯村站”，离这里只有 0 米"},
		{"韩村街道,南石村,,", "和“韩村镇”很像"},
		{"青河镇,东村,116.6,39.3", ""},
		{"清河镇,西村,116.61,39.3", "和“青河镇”很像"},
		{"白塔乡,东村,116.7,39.3", ""},
		{"曹家务乡,东村,116.601,39.3", "已经有“青河镇东村”"},
		{"曹务乡,北村,,", "和“曹家务乡”很像"},
	})
	form := api.ChangeStationRequest{Do: api.AddStation, Name: "南石村", Township: new("寒村镇")}
	if _, warnings, err := revising(twoVillages()).change(form); err != nil || len(warnings) != 1 {
		t.Errorf("by the form: %v, %v", warnings, err)
	}
}

// Coordinates from Amap were pasted into an export, whose rows all say GPS.
func TestARowsDatumThatOverrulesTheChoiceIsPointedOut(t *testing.T) {
	const head = "乡镇,村名,经度,纬度,坐标来源"
	wantWarnings(t, head, "gcj02", [][2]string{
		{"韩村镇,辛屯村站,116.5,39.32,GPS", ""},
		{"韩村镇,虹光村,116.52,39.32,GPS", "写的是“GPS”，位置就按它算了，没有按你选的“高德”"},
		{"韩村镇,东村,116.53,39.32,WGS-84", "改成“高德”"},
		{"韩村镇,西村,116.54,39.32,腾讯", ""},
		{"韩村镇,北村,116.55,39.32,", ""},
	})
	wantWarnings(t, head, "gcj02", [][2]string{{"韩村镇,辛屯村站,116.506,39.321,GPS", "改成“高德”"}})
	if word := stationTable(twoVillages()).Rows[0][6]; word != "GPS" {
		t.Errorf("the export says %v, which the screen does not offer", word)
	}
}

func TestOnlyVillagesBecomeVillages(t *testing.T) {
	for file, want := range map[string]struct{ added, says string }{
		"区划代码,名称\n139901000000,联合县\n139901103000,柳河镇\n139901104000,青河乡\n139901103201,柳林村\n139901104201,刘家镇\n139901105201,杏园村": {
			"柳河镇/柳林村 青河乡/刘家镇 /杏园村", "柳河镇 skipped #这是乡镇"},
		"名称\n柳河镇\n柳林村\n城关街道办事处\n杏园社区":                     {"柳河镇/柳林村 城关街道/杏园社区", "按上方的“柳河镇”算"},
		"乡镇,名称,类型\n柳河镇,柳河镇,乡镇中心\n柳河镇,刘家镇,":                {"柳河镇/柳河镇 柳河镇/刘家镇", ""},
		"乡镇,村名\n联合镇,柳林村、杏园村\n联合镇,前村 后村":                   {"", "不止一个村"},
		"区划代码,村名\n1.39901E+11,柳林村\n1.39901103202E+11,杏园村": {"/杏园村", "科学计数法"},
		"村名,经度,纬度,坐标\n柳林村,116.51,39.33,116.6 39.4":        {"/柳林村", "“116.6 39.4”没有采用"},
	} {
		r := revising(twoVillages())
		p, err := r.previewOf([]byte(file), "wgs84")
		if err != nil {
			t.Fatal(err)
		}
		var added []string
		for _, s := range r.next.Stations[len(r.before):] {
			added = append(added, s.Township+"/"+s.Name)
		}
		if strings.Join(added, " ") != want.added || !strings.Contains(told(p), want.says) {
			t.Errorf("added %q, want %+v\n%s", added, want, told(p))
		}
	}
}
