package web

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
)

// Tables are for office use: headers in Chinese and English, names instead of ids, durations in seconds.

// Names are the display names of groups in tables.
type Names struct {
	Rules    *alerts.Rules
	Stations map[alerts.StationID]string

	former   []alerts.Coded // categories that Rules no longer has
	wordings map[string][]api.FormerWording
	areas    map[string]string        // by id
	cells    map[alerts.CellID]string // a cell has no name: screens call it by its townships
	members  Members                  // knows which box replaced another; may be nil
}

// displayNames are the names in force, and those that earlier rules had.
func displayNames(h homes, county County, changes ConfigChanges) Names {
	n := Names{Rules: county.Rules(), Stations: map[alerts.StationID]string{}, former: changes.FormerNames(alerts.KindRulesSet), wordings: changes.FormerWordings()}
	n.members, n.areas, n.cells = h.members, map[string]string{}, map[alerts.CellID]string{}
	for _, c := range county.CellViews() {
		n.cells[c.Cell] = strings.Join(c.Townships, "、")
		if c.Home && len(c.Townships) == 0 {
			n.cells[c.Cell] = "县本级片区"
		}
	}
	for _, gone := range changes.FormerNames(alerts.KindStationsSet) {
		n.Stations[alerts.StationID(gone.ID)] = gone.Name.Zh
	}
	for _, i := range h.all() {
		n.Stations[i.ID] = i.Name
	}
	for _, g := range county.Territory().Areas {
		n.areas[g.ID] = g.Name
	}
	return n
}

var dimensionNames = map[alerts.Dimension]string{
	alerts.ByCategory: "类别", alerts.ByGrade: "等级", alerts.ByLevel: "层级", alerts.ByStatus: "状态", alerts.ByTownship: "乡镇", alerts.ByVillage: "村", alerts.ByStation: "站点",
}

var levelNames = map[string]string{"village": "村", "township": "乡镇", "county": "县"}

var gradeNames = map[string]string{"1": "Ⅰ 特别重大", "2": "Ⅱ 重大", "3": "Ⅲ 较大", "4": "Ⅳ 一般"}

var statusNames = map[alerts.Status]string{
	alerts.StatusReported: "上报", alerts.StatusRegistered: "已受理", alerts.StatusGraded: "已研判", alerts.StatusReturned: "已退回", alerts.StatusReopened: "重办",
	alerts.StatusDispatched: "已派遣", alerts.StatusHandling: "处置中", alerts.StatusResolved: "已办结", alerts.StatusVoid: "不予受理", alerts.StatusCancelled: "已撤销",
	alerts.StatusMerged: "已并案", alerts.StatusVerified: "已核查", alerts.StatusFollowedUp: "已回访", alerts.StatusJudged: "已评判", alerts.StatusArchived: "已归档",
}

// StatusInChinese returns the name that exported tables give a status; "" if it has none.
func StatusInChinese(s alerts.Status) string { return statusNames[s] }

// name is the display name of a group; its key if it has none.
func (n Names) name(by alerts.Dimension, key string) string {
	name := key
	switch by {
	case alerts.ByCategory:
		name = n.Rules.Categories[key].Name.Zh
		if k := slices.IndexFunc(n.former, func(c alerts.Coded) bool { return c.ID == key }); k >= 0 {
			name = n.former[k].Name.Zh
		}
	case alerts.ByGrade:
		name = gradeNames[key]
	case alerts.ByLevel:
		name = levelNames[key]
	case alerts.ByStatus:
		name = statusNames[alerts.Status(key)]
	case alerts.ByStation:
		name = n.stationName(alerts.StationID(key))
	}
	switch {
	case name != "":
		return name
	case key != "":
		return key
	}
	return "未定位"
}

// stationName is the name of a station, or of the one that replaced it.
func (n Names) stationName(id alerts.StationID) string {
	if name := n.Stations[id]; name != "" || n.members == nil {
		return name
	}
	now, _ := n.members.Issuer(id)
	return cmp.Or(n.Stations[now.Station], "已撤销的站点")
}

// codeName is the name that a resolution code had at some time; the code itself if the category never had it.
func (n Names) codeName(category, code string, at time.Time) string {
	var then, before []alerts.Outcome
	for _, w := range n.wordings[category] {
		if time.Time(w.Until).After(at) {
			then = append(then, w.Codes...)
		} else {
			before = slices.Concat(w.Codes, before) // it was chosen just as the rules changed
		}
	}
	for _, row := range slices.Concat(then, n.Rules.Categories[category].Codes, before) {
		if row.ID == code {
			return row.Name.Zh
		}
	}
	return code
}

var figureHeads = []string{
	"分组 Group", "名称 Name", "编号 Key", "事项数 Matters", "在办 Open", "办结 Resolved", "不予受理 Void", "撤销 Cancelled", "重办 Reopened", "核查 Verified", "回访 Followed up", "评判 Judged",
	"满意 Satisfied", "基本满意 Partly", "不满意 Unsatisfied", "未表态 No opinion",
	"应答件数 Answered", "应答P50(秒) Answer P50 (s)", "应答P90(秒) Answer P90 (s)", "派遣件数 Dispatched", "派遣P50(秒) Dispatch P50 (s)", "派遣P90(秒) Dispatch P90 (s)",
	"到场件数 Arrived", "到场P50(秒) Arrival P50 (s)", "到场P90(秒) Arrival P90 (s)", "办结件数 Closed", "办结P50(秒) Closing P50 (s)", "办结P90(秒) Closing P90 (s)",
}

// verdictHeads follow the other columns of figures and of incidents.
var verdictHeads = []string{
	"首次满意 First satisfied", "首次基本满意 First partly", "首次不满意 First unsatisfied", "首次未表态 First no opinion",
	"最后满意 Last satisfied", "最后基本满意 Last partly", "最后不满意 Last unsatisfied", "最后未表态 Last no opinion",
}

func verdictCells(first, last alerts.Verdicts) []any {
	return []any{first.Satisfied, first.Partly, first.Unsatisfied, first.NoOpinion, last.Satisfied, last.Partly, last.Unsatisfied, last.NoOpinion}
}

// FigureTable is a report as one table: totals, the groups of each dimension, and counts of sealed categories.
func FigureTable(r alerts.Report, n Names) sheet.Table {
	tallies := n.Rules.Tallies
	t := sheet.Table{Name: "统计 Figures", Headers: slices.Clone(figureHeads), Rows: [][]any{figureRow("合计", "全部", "", r.All, tallies)}}
	for _, row := range tallies {
		t.Headers = append(t.Headers, row.Name.Zh+" "+row.Name.En)
	}
	t.Headers = append(t.Headers, verdictHeads...)
	for _, g := range r.Groupings {
		for _, row := range g.Groups {
			t.Rows = append(t.Rows, figureRow(dimensionNames[g.By], n.name(g.By, row.Key), row.Key, row.Figures, tallies))
		}
	}
	for _, f := range r.Few {
		row := []any{"类别（涉密，未计入）", n.name(alerts.ByCategory, f.Category), f.Category, "<5"}
		if f.Incidents != nil {
			row[3] = *f.Incidents
		}
		t.Rows = append(t.Rows, row)
	}
	if r.Drills+r.Duplicates > 0 {
		t.Rows = append(t.Rows, []any{"未计入", "演练", "", r.Drills}, []any{"未计入", "并案", "", r.Duplicates})
	}
	return t
}

func figureRow(by, name, key string, f alerts.Figures, tallies []alerts.Tally) []any {
	row := []any{
		by, name, key, f.Incidents, f.Open, f.Resolved, f.Void, f.Cancelled, f.Reopened, f.Verified, f.FollowedUp, f.Judged,
		f.Verdicts.Satisfied, f.Verdicts.Partly, f.Verdicts.Unsatisfied, f.Verdicts.NoOpinion,
	}
	for _, s := range []alerts.Spread{f.Answer, f.Dispatch, f.Arrival, f.Closing} {
		if s.N == 0 {
			row = append(row, 0, nil, nil) // no percentiles of nothing
			continue
		}
		row = append(row, s.N, s.P50, s.P90)
	}
	for _, t := range tallies {
		row = append(row, f.Tallies[t.ID])
	}
	return append(row, verdictCells(f.FirstVerdicts, f.LastVerdicts)...)
}

// CoverTable is the coverage of stations by township.
func CoverTable(r alerts.Report) sheet.Table {
	t := sheet.Table{Name: "站点覆盖 Coverage", Headers: []string{"乡镇 Township", "站点数 Stations", "有上报的站点 Raised", "告警送达设备的站点 Reached"}}
	for _, c := range r.Coverage {
		t.Rows = append(t.Rows, []any{c.Township, c.Stations, c.Raised, c.Reached})
	}
	return t
}

var historyHeads = slices.Concat([]string{
	"编号 Number", "片区 Cell", "记录序号 Entry", "类别 Category", "等级 Grade", "层级 Level", "状态 Status", "上报站点 Station", "乡镇 Township", "村 Village", "网格 Grid", "地点 Place", "内容 Said",
	"演练 Drill", "重办次数 Reopened", "上报 Raised", "应答 Answered", "研判 Graded", "派遣 Dispatched", "到场 Arrived", "办结 Resolved", "核查 Verified", "回访 Followed up", "评判 Judged",
	"结束 Closed", "满意 Satisfied", "基本满意 Partly", "不满意 Unsatisfied", "未表态 No opinion", "事件标识 ID", "结果 Outcome", "网格编号 Grid ID",
}, verdictHeads, []string{"片区名称 Cell name"})

// historyTable is the result of a search, up to maxExport incidents.
func (s *historyServer) historyTable(ctx context.Context, c *call, in *SearchInput) (sheet.Table, error) {
	t := sheet.Table{Name: "历史 History", Headers: historyHeads}
	search, err := s.search(c, in)
	if err != nil {
		return t, err
	}
	past, err := requireHistory(s.history)
	if err != nil {
		return t, err
	}
	search.Limit = maxExport
	list, more, err := past.Find(ctx, search)
	if err != nil {
		return t, err
	}
	list = s.withoutHiddenVerdicts(c.who, search.Figure, list)
	s.withoutSealedWords(c.who, list)
	if err := withoutSealedPlaces(ctx, past, list); err != nil {
		return t, err
	}
	return foundTable(list, more, s.names()), nil
}

// withoutSealedPlaces leaves only the village of a sealed incident, and of a report that was merged into one: it is about the same house.
func withoutSealedPlaces(ctx context.Context, past History, list []alerts.FoundIncident) error {
	known := map[alerts.IncidentID]*alerts.FoundIncident{}
	for k := range list {
		known[list[k].ID] = &list[k]
	}
	for k := range list {
		f, seen := &list[k], map[alerts.IncidentID]bool{}
		for !f.Sealed && f.MergedInto != "" && !seen[f.ID] {
			seen[f.ID] = true
			if known[f.MergedInto] == nil {
				into, _, _, err := past.Steps(ctx, f.MergedInto, true)
				if err != nil {
					return err
				}
				known[f.MergedInto] = &into
			}
			f = known[f.MergedInto]
		}
		if f.Sealed && !f.Drill {
			list[k].Grid, list[k].Place, list[k].Excerpt = "", "", ""
		}
	}
	return nil
}

// foundTable says in its last row if incidents are missing, for readers who count rows.
func foundTable(list []alerts.FoundIncident, more bool, names Names) sheet.Table {
	t := sheet.Table{Name: "历史 History", Headers: historyHeads, Cut: more}
	for k := range list {
		t.Rows = append(t.Rows, historyRow(&list[k], names))
	}
	if more {
		t.Rows = append(t.Rows, []any{fmt.Sprintf("只含最新的 %d 件，更早的不在此表：请按日期分段导出 Only the newest %[1]d; export older ones by their days", len(list))})
	}
	return t
}

// IncidentTable has the columns of a history export, without descriptions, ordered by cell and entry.
func IncidentTable(incidents []alerts.IncidentSummary, n Names) sheet.Table {
	t := sheet.Table{Name: "历史 History", Headers: historyHeads}
	incidents = slices.SortedFunc(slices.Values(incidents), func(a, b alerts.IncidentSummary) int {
		return cmp.Or(cmp.Compare(a.Cell, b.Cell), cmp.Compare(a.Entry, b.Entry))
	})
	for _, m := range incidents {
		t.Rows = append(t.Rows, historyRow(&alerts.FoundIncident{IncidentSummary: m}, n))
	}
	return t
}

func historyRow(f *alerts.FoundIncident, n Names) []any {
	number, place := alerts.Number(f.ID), f.Place
	if place != "" && !strings.HasPrefix(place, f.Village) {
		place = f.Village + " " + place
	}
	row := []any{
		number[:4] + " " + number[4:], string(f.Cell), int(f.Entry), n.name(alerts.ByCategory, f.Category), n.name(alerts.ByGrade, alerts.ByGrade.Key(&f.IncidentSummary)), n.name(alerts.ByLevel, string(f.Level)),
		n.name(alerts.ByStatus, string(f.Status)), n.name(alerts.ByStation, string(f.Station)), f.Township, f.Village, cmp.Or(n.areas[f.Grid], f.Grid), place, strings.Join(strings.Fields(f.Excerpt), " "),
		map[bool]string{true: "演练"}[f.Drill], f.Rounds,
	}
	for _, at := range []time.Time{f.Raised, f.Answered, f.Graded, f.Dispatched, f.Arrived, f.Resolved, f.Verified, f.FollowedUp, f.Judged, f.Closed} {
		if at.IsZero() {
			row = append(row, nil)
			continue
		}
		row = append(row, at.In(alerts.ChinaTime))
	}
	row = append(row, f.Satisfied, f.Partly, f.Unsatisfied, f.NoOpinion, string(f.ID), n.codeName(f.Category, f.Code, f.Resolved), sheet.Code(f.Grid))
	return slices.Concat(row, verdictCells(f.FirstVerdicts, f.LastVerdicts), []any{n.cells[f.Cell]})
}
