package lists

import (
	"errors"
	"io"
	"slices"
	"strings"
	"testing"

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
	kind := Kind{Columns: stationColumns(), Plan: func(in *Input) (*Plan, error) {
		plan, _, err := r.plan(in)
		return plan, err
	}}
	c, err := kind.check(alerts.Subject{}, file, api.ListChoices{Datum: datum}, glossary{})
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
		if _, err := revising(twoVillages()).change(c); err == nil || !strings.Contains(alerts.TextOf(err).Zh, why) {
			t.Errorf("want %s, got %v", why, err)
		}
	}
}
