package monthly

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/sheet"
)

// Forms returns the report's sheets. Places stand in a fixed order, never by their figures.
func (r *Report) Forms() []sheet.Form {
	forms := []sheet.Form{r.summary(), r.places(), r.categories()}
	if r.Span.Township == "" {
		forms = append(forms, r.townships())
	}
	return append(forms, r.villages())
}

// form returns an empty sheet. Each says what it leaves out, since it may be handed on alone.
func (r *Report) form(name string, widths ...int) sheet.Form {
	unit := cmp.Or(strings.TrimSpace(r.County+r.say("", " ")+r.Span.Township), r.say("全县", "The county"))
	last, made := r.Span.To.AddDate(0, 0, -1).Format(time.DateOnly), r.Made.In(alerts.ChinaTime).Format(time.DateOnly)
	if r.Made.Before(r.Span.To) {
		last = made + r.say("（本月未完）", " (the month is not over)")
	}
	f := sheet.Form{
		Table: sheet.Table{Name: name}, Widths: widths,
		Title:    fmt.Sprintf(r.say("%s%s平安建设月报（%s）", "%s, %s: monthly report (%s)"), unit, r.Span.From.Format(r.say("2006年1月", "January 2006")), name),
		Subtitle: fmt.Sprintf(r.say("填报单位：%s　统计期间：%s 至 %s　制表日期：%s", "From: %s. Period: %s to %s. Made on %s."), unit, r.Span.From.Format(time.DateOnly), last, made),
	}
	if r.Span.Scope != nil {
		f.Notes = append(f.Notes, r.say("只统计制表人辖区内的事项和村街。", "Only the area of whoever made this report is counted."))
	}
	sealed := fmt.Sprintf(r.say("少于 %d 件", "fewer than %d"), alerts.FewSealed)
	if n := r.Now.Sealed; n > 0 {
		sealed = fmt.Sprintf(r.say("%d 至 %d 件", "%d to %d"), n, n+alerts.FewSealed-1)
	}
	f.Notes = append(f.Notes, fmt.Sprintf(r.say("保密警情不计入任何数字。本月保密警情：%s。", "Sealed incidents are in none of the figures. This month had %s."), sealed))
	if r.Partial {
		f.Notes = append(f.Notes, r.say("本站没有部分片区的记录，那里的事项未计入。完整的月报请在县中心导出。", "This station lacks the records of some cells. Export the complete report at the county centre."))
	}
	return f
}

// headers splits a list of headers at its bars.
func (r *Report) headers(zh, en string) []string { return strings.Split(r.say(zh, en), "|") }

func (r *Report) placeName(name string) string { return cmp.Or(name, r.say("未定位", "No place")) }

func (r *Report) places() sheet.Form {
	by, name, head := alerts.ByVillage, r.say("各村街", "Villages"), r.say("村街", "Village")
	if r.Span.Township == "" {
		by, name, head = alerts.ByTownship, r.say("各乡镇", "Townships"), r.say("乡镇", "Township")
	}
	var keys []string
	for _, v := range r.Villages {
		keys = append(keys, by.Key(&alerts.IncidentSummary{Locality: alerts.Locality{Village: v.Name, Township: v.Township}}))
	}
	return r.grouped(name, head, by, keys, r.placeName)
}

func (r *Report) categories() sheet.Form {
	return r.grouped(r.say("各类别", "Categories"), r.say("类别", "Category"), alerts.ByCategory, nil, func(id string) string {
		return cmp.Or(r.text(r.Categories[id]), r.say("已停用的类别", "A former category"))
	})
}

// grouped has a row for each key, and for every other group of both months, so that the rows add up to the total.
func (r *Report) grouped(name, head string, by alerts.Dimension, keys []string, nameOf func(string) string) sheet.Form {
	f := r.form(name, 16, 7)
	if r.English {
		f.Widths = []int{20, 11}
	}
	f.Landscape = true
	f.Headers = r.headers(
		head+"|本月事项(件)|上月事项(件)|本月办结(件)|上月办结(件)|本月应答用时(秒)|上月应答用时(秒)|本月满意率(%)|上月满意率(%)",
		head+"|Incidents|Incidents before|Resolved|Resolved before|Time to answer (s)|Time before (s)|Satisfied (%)|Satisfied before (%)")
	for _, t := range r.Tallies {
		f.Headers = append(f.Headers, r.text(t.Name)+r.say("(件)", ""))
	}
	f.Headers = append(f.Headers, r.headers("有人应答(件)|群众评价(份)|其中满意(份)|其中不满意(份)", "Answered|Verdicts|Satisfied|Not satisfied")...)
	f.Total = r.groupRow(r.say("合计", "Total"), r.Now.All, r.Before.All)
	now, before, listed := groups(r.Now, by), groups(r.Before, by), map[string]bool{}
	for _, key := range slices.Concat(keys, slices.Sorted(maps.Keys(now)), slices.Sorted(maps.Keys(before))) {
		if !listed[key] {
			listed[key] = true
			f.Rows = append(f.Rows, r.groupRow(nameOf(key), now[key], before[key]))
		}
	}
	f.Notes = append(f.Notes, r.say("应答用时：有人应答的事项里，一半不超过这个时间。满意率＝满意（含基本满意）÷群众评价。空格表示没有可统计的。排列不分先后。",
		"Time to answer is the median of the answered. Satisfied (%) is of the verdicts, and includes partly satisfied. An empty cell had nothing to count. The order is no ranking."))
	return f
}

func (r *Report) groupRow(name string, now, before alerts.Figures) []any {
	content := satisfied(now.Verdicts)
	row := []any{
		name, now.Incidents, before.Incidents, now.Resolved, before.Resolved, median(now.Answer), median(before.Answer),
		content.percent(), satisfied(before.Verdicts).percent(),
	}
	for _, t := range r.Tallies {
		row = append(row, now.Tallies[t.ID])
	}
	return append(row, now.Answer.N, content.of, content.n, now.Verdicts.Unsatisfied)
}

// villageTallies are the results for which the county counts the villages without any.
func (r *Report) villageTallies() []alerts.Tally {
	return slices.DeleteFunc(slices.Clone(r.Tallies), func(t alerts.Tally) bool { return t.None.Zh == "" })
}

func (r *Report) villageNotes() []string {
	notes := []string{r.say("建成：有人员（网格员、网格长、信息员或村干部）、有网格、有上报渠道（站点设备或手机能打开的上报码），按制表当天计。",
		"Set up: has people (a grid worker, grid leader, informant or cadre), a grid, and a way to report (a box, or a code that phones can open), on the day of this report.")}
	for _, t := range r.villageTallies() {
		notes = append(notes, fmt.Sprintf(r.say("%s：本月有记录、其中没有“%s”的村街。只依据本系统的记录；没有记录的村街另列，没人去的定期任务不算记录。",
			"%s: those with records this month, none of them “%s”. Only this system's records count; villages without any, or only with rounds that nobody went on, are set apart."), r.text(t.None), r.text(t.Name)))
	}
	return notes
}

func (r *Report) townships() sheet.Form {
	f := r.form(r.say("乡镇建设", "Set-up by township"), 18, 12)
	f.Headers = r.headers("乡镇|村街(个)|建成(个)|建设率(%)|没有记录的村街(个)|有记录的村街(个)", "Township|Villages|Set up|Set up (%)|Without records|With records")
	for _, t := range r.villageTallies() {
		f.Headers = append(f.Headers, r.text(t.None)+r.say("(个)", ""))
	}
	row := func(name string, list []VillageMonth) []any {
		built, silent := among(list, VillageMonth.setUp), among(list, VillageMonth.unrecorded).n
		cells := []any{name, built.of, built.n, built.percent(), silent, len(list) - silent}
		for _, t := range r.villageTallies() {
			cells = append(cells, without(list, t.ID).n)
		}
		return cells
	}
	byTownship := map[string][]VillageMonth{}
	for _, v := range r.Villages {
		byTownship[v.Township] = append(byTownship[v.Township], v)
	}
	for _, name := range slices.Sorted(maps.Keys(byTownship)) {
		f.Rows = append(f.Rows, row(r.placeName(name), byTownship[name]))
	}
	f.Total, f.Notes = row(r.say("合计", "Total"), r.Villages), append(f.Notes, r.villageNotes()...)
	return f
}

func (r *Report) villages() sheet.Form {
	f := r.form(r.say("村街建设", "Set-up by village"), 15, 17, 8, 23, 9, 13)
	f.Headers = r.headers("乡镇|村街|建成|还缺什么|报警附近有人听到|本月事项(件)", "Township|Village|Set up|Lacks|An alarm is heard|Incidents")
	yes := map[bool]string{true: r.say("是", "yes"), false: r.say("否", "no")}
	needs := map[string]string{needPeople: r.say("人员", "people"), needGrids: r.say("网格", "grids"), needWay: r.say("上报渠道", "a way to report")}
	incidents := 0
	for _, v := range r.Villages {
		var lacks []string
		for _, need := range v.Lacks {
			lacks = append(lacks, needs[need])
		}
		row := []any{v.Township, v.Name, yes[v.setUp()], strings.Join(lacks, r.say("、", ", ")), yes[!v.Unheard], v.Incidents}
		for _, t := range r.villageTallies() {
			cell := yes[v.Tallies[t.ID] == 0]
			if v.unrecorded() {
				cell = r.say("没有记录", "no records")
			}
			row = append(row, cell)
		}
		f.Rows = append(f.Rows, row)
		incidents += v.Incidents
	}
	count := func(n int) string { return fmt.Sprint(n, r.say(" 个", "")) }
	heard := among(r.Villages, func(v VillageMonth) bool { return !v.Unheard })
	f.Total = []any{r.say("合计", "Total"), count(len(r.Villages)), count(among(r.Villages, VillageMonth.setUp).n), nil, count(heard.n), incidents}
	for _, t := range r.villageTallies() {
		f.Headers = append(f.Headers, r.text(t.None))
		f.Total = append(f.Total, count(without(r.Villages, t.ID).n))
	}
	if rest := r.Now.All.Incidents - incidents; rest > 0 {
		f.Notes = append(f.Notes, fmt.Sprintf(r.say("另有 %d 件事项不在这些村街。", "%d more incidents lie in none of these villages."), rest))
	}
	f.Notes = append(append(f.Notes, r.villageNotes()...), r.say("报警附近有人听到：制表那一刻静默地图的结果，不是统计期间的情况。全村第一波都有在线的设备才算。",
		"An alarm is heard: by the map of silence when this report was made, not in its period. The first wave reaches a connected device in all of the village."))
	return f
}
