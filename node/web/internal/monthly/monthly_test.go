package monthly

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
)

// march has a 东村 in each of two townships, of which one sent a dispute to court. Only that one has a box and a border.
// 南村 and its grid are only names. The post is nearest to 小庄, but not in it.
func march(t *testing.T) *Report {
	at := func(lon float64) *alerts.Point { return &alerts.Point{Lon: lon, Lat: 39} }
	village := func(id alerts.StationID, township, name string, place *alerts.Point) alerts.ListedStation {
		return alerts.ListedStation{ID: id, Name: name, Kind: alerts.Village, Township: township, Place: place}
	}
	rules := &alerts.Rules{
		Categories: map[string]alerts.Category{"fire": {Rings: []float64{1000}, Wakes: []alerts.Role{alerts.GridWorker}}},
		Tallies:    []alerts.Tally{{ID: "court", Name: alerts.Text{Zh: "引导诉讼"}, None: alerts.Text{Zh: "无诉讼村街"}, Categories: []string{"dispute"}, Codes: []string{"court"}}},
	}
	listed := []alerts.ListedStation{
		village("box", "甲镇", "东村", at(116)), village("west", "甲镇", "西村", at(116.1)), village("near", "甲镇", "小庄", at(116.105)),
		village("far", "乙乡", "东村", at(116.5)), village("lost", "乙乡", "南村", nil), {ID: "post", Name: "派出所", Kind: alerts.PolicePost, Township: "甲镇", Place: at(116.13)},
	}
	county := County{
		Rules: rules,
		Territory: alerts.Territory{Areas: []alerts.Area{
			{ID: "a", Name: "甲镇", Kind: alerts.AreaTownship}, {ID: "east", Name: "东村", Kind: alerts.AreaVillage, Parent: "a"},
			{ID: "east-1", Name: "第一网格", Kind: alerts.AreaGrid, Parent: "east", Centre: at(116), Radius: 300},
			{ID: "b", Name: "乙乡", Kind: alerts.AreaTownship}, {ID: "v:lost", Name: "南村", Kind: alerts.AreaVillage, Parent: "b"},
			{ID: "lost-1", Name: "第一网格", Kind: alerts.AreaGrid, Parent: "v:lost"},
		}}.Indexed().WithStations(listed),
		Boxes: []api.StationInfo{{ID: "box", Kind: alerts.Village, Place: at(116)}, {ID: "post", Kind: alerts.PolicePost, Place: at(116.13)}},
		People: []alerts.Person{
			{Home: "post", Grids: []string{"east-1"}, Roles: []alerts.Role{alerts.GridWorker}}, {Home: "west", Roles: []alerts.Role{alerts.GridWorker}},
			{Home: "post", Grids: []string{"lost-1"}, Roles: []alerts.Role{alerts.GridWorker}},
			{Home: "far"}, // has left
		},
		Heard:   []alerts.ListenerCount{{At: *at(116), Roles: []alerts.Role{alerts.GridWorker}, N: 1}, {At: *at(116.112), Roles: []alerts.Role{alerts.GridWorker}, N: 1}},
		HasCode: func(id alerts.StationID) bool { return id == "west" || id == "lost" },
	}
	first := time.Date(2026, 3, 1, 0, 0, 0, 0, alerts.ChinaTime)
	incident := func(category, township, village, code string) alerts.IncidentSummary {
		return alerts.IncidentSummary{
			Category: category, Status: alerts.StatusResolved, Locality: alerts.Locality{Township: township, Village: village},
			Milestones: alerts.Milestones{Raised: first, Resolved: first, Code: code},
		}
	}
	all := []alerts.IncidentSummary{incident("dispute", "甲镇", "东村", "court"), incident("dispute", "乙乡", "东村", "agreed"), incident("fire", "甲镇", "", "out")}
	r := &Report{
		County: "永清县", Span: alerts.Span{From: first, To: first.AddDate(0, 1, 0), Sealed: true}, Made: first.AddDate(0, 1, 2), Tallies: rules.Tallies,
		Categories: map[string]alerts.Text{"dispute": {Zh: "矛盾纠纷"}},
	}
	r.Now = rules.Count(all, r.Span, nil)
	var err error
	r.Villages, err = county.Villages(r.Span, func(s alerts.Span) (alerts.Report, error) { return rules.Count(all, s, nil), nil })
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestTheReportNamesItsDenominatorsAndWhatVillagesLack(t *testing.T) {
	var file strings.Builder
	if err := sheet.FormsCSV(&file, march(t).Forms()...); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		"永清县2026年3月平安建设月报", "2026-03-01 至 2026-03-31", "引导诉讼,件,1,矛盾纠纷,2,50,",
		"无诉讼村街,个,1,本月有记录的村街,2,50,", "本月没有记录的村街,个,3,全部村街,5,60,", "建成村街（建设率）,个,2,全部村街,5,40,", "甲镇,3,1,33.3,2,1,0",
		"乙乡,2,1,50,1,1,1", "乙乡,南村,是,,否,0,没有记录",
		"甲镇,东村,是,,是,1,否", "甲镇,西村,否,网格,否,0,没有记录", "甲镇,小庄,否,人员、网格、上报渠道,是,", "乙乡,东村,否,人员、网格、上报渠道,否,1,是", "另有 1 件事项不在这些村街",
	} {
		if !strings.Contains(file.String(), want) {
			t.Errorf("%s is missing in\n%s", want, file.String())
		}
	}
}

func TestEveryCellHasItsHeaderInBothLanguages(t *testing.T) {
	r := march(t)
	for _, r.English = range []bool{false, true} {
		for _, f := range r.Forms() {
			for _, row := range append(f.Rows, f.Total) {
				if len(row) != len(f.Headers) {
					t.Errorf("%v stands under %v", row, f.Headers)
				}
			}
		}
	}
}

// Every grid of a village must hear the first wave, here among 400 villages and 5,000 phones that leave the north empty.
func TestALargeCountyIsHeardAsOnTheMapOfSilence(t *testing.T) {
	fire := alerts.Category{Rings: []float64{1000, 3000}, Wakes: []alerts.Role{alerts.Volunteer}, Order: 2}
	county := County{Rules: &alerts.Rules{Categories: map[string]alerts.Category{"fire": fire, "a": {Rings: []float64{8000}, Wakes: fire.Wakes}, "b": {Order: 1}}}}
	rng := rand.New(rand.NewPCG(1, 2))
	for range 5000 {
		county.Heard = append(county.Heard, alerts.ListenerCount{At: alerts.Point{Lon: 116 + rng.Float64()*0.4, Lat: 39 + rng.Float64()*0.2}, Roles: fire.Wakes, N: 1})
	}
	var areas []alerts.Area
	for k := range 400 {
		id := fmt.Sprint(k)
		areas = append(areas, alerts.Area{ID: id, Name: id, Kind: alerts.AreaVillage})
		for g := range 2 {
			at := &alerts.Point{Lon: 116 + float64(k%20)*0.02, Lat: 39 + float64(k/20+g)*0.02}
			areas = append(areas, alerts.Area{ID: fmt.Sprint(id, "-", g), Name: "网格", Kind: alerts.AreaGrid, Parent: id, Centre: at, Radius: 300})
		}
	}
	county.Territory = alerts.Territory{Areas: areas}.Indexed()
	list, err := county.Villages(alerts.Span{}, func(alerts.Span) (alerts.Report, error) { return alerts.Report{}, nil })
	if err != nil || len(list) != 400 {
		t.Fatal(len(list), err)
	}
	for k, v := range list {
		if v.Unheard != (k >= 200) {
			t.Errorf("village %s: unheard is %v", v.Name, v.Unheard)
		}
	}
}

func TestOneUnsatisfiedIsNeverRoundedAway(t *testing.T) {
	if got := (share{4999, 5000}).percent(); got != 99.9 {
		t.Errorf("%v %%", got)
	}
}
