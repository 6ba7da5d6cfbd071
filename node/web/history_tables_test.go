package web

import (
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
)

// Reports have Chinese and English headers, names instead of ids, empty cells where nothing was measured, and only a
// rough count of sealed incidents.
func TestReportsAreTablesForPeople(t *testing.T) {
	five := 5
	names := Names{
		Rules: &alerts.Rules{Tallies: []alerts.Tally{{ID: "mediated", Name: alerts.Text{Zh: "调解成功", En: "Mediated"}}}, Categories: map[string]alerts.Category{
			"dispute":  {Name: alerts.Text{Zh: "矛盾纠纷"}, Template: alerts.Template{Codes: []alerts.Outcome{{Coded: alerts.Coded{ID: "agreed", Name: alerts.Text{Zh: "调解成功"}}}}}},
			"domestic": {Name: alerts.Text{Zh: "家庭暴力"}}, "panic": {Name: alerts.Text{Zh: "紧急求助"}},
		}},
		Stations: map[alerts.StationID]string{"post": "韩村镇派出所"}, areas: map[string]string{"xinzhuang": "第一网格"}, cells: map[alerts.CellID]string{"yongqing": "韩村镇"},
	}
	f := alerts.Figures{Incidents: 2, Open: 1, Resolved: 1, Verdicts: alerts.Verdicts{Partly: 1}, FirstVerdicts: alerts.Verdicts{Unsatisfied: 1}, LastVerdicts: alerts.Verdicts{Partly: 1}, Tallies: map[string]int{"mediated": 1}, Answer: alerts.Spread{N: 2, P50: 12.5, P90: 60}}
	report := alerts.Report{
		All: f, Few: []alerts.Few{{Category: "domestic"}, {Category: "panic", Incidents: &five}}, Coverage: []alerts.Cover{{Township: "韩村镇", Stations: 3, Raised: 2, Reached: 1}},
		Groupings: []alerts.Grouping{
			{By: alerts.ByCategory, Groups: []alerts.Group{{Key: "dispute", Figures: f}}}, {By: alerts.ByVillage, Groups: []alerts.Group{{Figures: f}}},
			{By: alerts.ByStation, Groups: []alerts.Group{{Key: "post", Figures: f}, {Key: "gone", Figures: f}}},
		},
	}
	const figures = "2,1,1,0,0,0,0,0,0,0,1,0,0,2,12.5,60,0,,,0,,,0,,,1,0,0,1,0,0,1,0,0"
	csvIs(t, FigureTable(report, names), strings.Join(figureHeads, ",")+",调解成功 Mediated,"+strings.Join(verdictHeads, ","),
		"合计,全部,,"+figures, "类别,矛盾纠纷,dispute,"+figures, "村,未定位,,"+figures, "站点,韩村镇派出所,post,"+figures, "站点,gone,gone,"+figures,
		"类别（涉密，未计入）,家庭暴力,domestic,<5", "类别（涉密，未计入）,紧急求助,panic,5")
	csvIs(t, CoverTable(report), "乡镇 Township,站点数 Stations,有上报的站点 Raised,告警送达设备的站点 Reached", "韩村镇,3,2,1")

	m := alerts.IncidentSummary{
		Cell: "yongqing", ID: "6f0ac9f5-4a5e-5f3a-9e0f-6d1f3f7f2a11", Entry: 7, Category: "dispute", Grade: alerts.Grade4, Level: alerts.LevelVillage,
		Status: alerts.StatusHandling, Station: "post", Locality: alerts.Locality{Grid: "xinzhuang", Village: "辛屯村", Township: "韩村镇"}, Place: "=村西头", Drill: true,
	}
	m.Code = "agreed"
	m.Raised = time.Date(2026, 3, 1, 16, 0, 0, 0, time.UTC) // midnight in China
	csvIs(t, IncidentTable([]alerts.IncidentSummary{m}, names), strings.Join(historyHeads, ","),
		"6297 8037,yongqing,7,矛盾纠纷,Ⅳ 一般,村,处置中,韩村镇派出所,韩村镇,辛屯村,第一网格,辛屯村 =村西头,,演练,0,2026-03-02 00:00:00,,,,,,,,,,0,0,0,0,6f0ac9f5-4a5e-5f3a-9e0f-6d1f3f7f2a11,调解成功,xinzhuang,0,0,0,0,0,0,0,0,韩村镇")
}

func TestAnOutcomeIsNamedAsItWasWhenItWasChosen(t *testing.T) {
	day := func(n int) time.Time { return time.Date(2026, 3, n, 0, 0, 0, 0, time.UTC) }
	until := func(n int, name string) api.FormerWording {
		return api.FormerWording{Until: alerts.Stamp(day(n)), Codes: []alerts.Outcome{{Coded: alerts.Coded{ID: "out", Name: alerts.Text{Zh: name}}}}}
	}
	names := Names{Rules: &alerts.Rules{}, wordings: map[string][]api.FormerWording{"fire": {until(10, "处置完毕"), until(20, "火已扑灭")}}}
	for n, want := range map[int]string{5: "处置完毕", 15: "火已扑灭", 25: "火已扑灭"} {
		if got := names.codeName("fire", "out", day(n)); got != want {
			t.Errorf("resolved on day %d: %s, want %s", n, got, want)
		}
	}
}

func csvIs(t *testing.T, table sheet.Table, lines ...string) {
	t.Helper()
	var b strings.Builder
	if err := sheet.CSV(&b, table); err != nil {
		t.Fatal(err)
	}
	if want := "\uFEFF" + strings.Join(lines, "\r\n") + "\r\n"; b.String() != want {
		t.Errorf("%s is\n%s\nwant\n%s", table.Name, b.String(), want)
	}
}

// An incomplete table says so in its last row.
func TestACutTableSaysSo(t *testing.T) {
	list := []alerts.FoundIncident{{IncidentSummary: alerts.IncidentSummary{ID: "6f0ac9f5-4a5e-5f3a-9e0f-6d1f3f7f2a11"}}}
	names := Names{Rules: &alerts.Rules{}}
	if whole := foundTable(list, false, names); whole.Cut || len(whole.Rows) != 1 {
		t.Errorf("all that there is: %+v", whole)
	}
	cut := foundTable(list, true, names)
	if last := cut.Rows[len(cut.Rows)-1]; !cut.Cut || len(cut.Rows) != 2 || !strings.Contains(last[0].(string), "只含最新的 1 件") || !strings.Contains(last[0].(string), "newest 1;") {
		t.Errorf("the newest of more: %+v", cut)
	}
}

// Days are those of China, and the last one is included.
func TestDaysAreTheCountys(t *testing.T) {
	for text, want := range map[string]string{"2026-03-01": "2026-02-28T16:00:00Z", "2026-03-01T08:00:00+08:00": "2026-03-01T00:00:00Z"} {
		if at, err := ParseDayOrTime(text, 0); err != nil || at.UTC().Format(time.RFC3339) != want {
			t.Errorf("%s is %v, %v", text, at, err)
		}
	}
	if at, err := ParseDayOrTime("2026-03-31", 1); err != nil || at.UTC().Format(time.RFC3339) != "2026-03-31T16:00:00Z" {
		t.Errorf("up to the end of March: %v, %v", at, err)
	}
	if _, err := ParseDayOrTime("gestern", 0); err == nil {
		t.Error("any word is a day")
	}
	if at, err := ParseDayOrTime("", 1); err != nil || !at.IsZero() {
		t.Errorf("nothing is %v, %v", at, err)
	}
}
