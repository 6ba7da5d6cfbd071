package monthly

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/sheet"
)

// figure is one line of the summary. base names its denominator.
type figure struct {
	name, unit, base string
	share
}

func (f figure) cells() []any { return []any{f.name, f.unit, f.n, f.base, f.of, f.percent()} }

func (r *Report) summary() sheet.Form {
	f := r.form(r.say("汇总", "Summary"), 25, 6, 8, 25, 8, 8)
	if r.English {
		f.Widths = []int{28, 10, 8, 28, 8}
	}
	f.Headers = r.headers("指标|单位|本月|基数是什么|基数|占比(%)|上月|上月占比(%)", "Figure|Unit|This month|Out of what|Out of|Share (%)|Before|Before (%)")
	now, was := r.Now.All, r.Before.All
	f.Total = []any{r.say("事项合计", "All incidents"), r.say("件", "incidents"), now.Incidents, nil, nil, nil, was.Incidents, nil}
	before := r.figures(r.Before)
	for k, line := range r.figures(r.Now) {
		f.Rows = append(f.Rows, append(line.cells(), before[k].n, before[k].percent()))
	}
	f.Rows = append(f.Rows, []any{
		r.say("应答用时（一半不超过）", "Time to answer (median)"), r.say("秒", "seconds"), median(now.Answer),
		r.say("有人应答的事项", "answered incidents"), now.Answer.N, nil, median(was.Answer), nil,
	})
	for _, line := range r.villageFigures() {
		f.Rows = append(f.Rows, append(line.cells(), nil, nil))
	}
	f.Notes = slices.Concat(f.Notes, []string{
		fmt.Sprintf(r.say("事项按上报日期归入各月，办理情况计至制表时。演练 %d 件、已并案的重复上报 %d 件未计入。",
			"An incident counts in the month of its report, as it stands now. %d drills and %d merged reports are not counted."), r.Now.Drills, r.Now.Duplicates),
		fmt.Sprintf(r.say("群众满意含基本满意。评价一经给出就计入，重办前的也算。未表态的 %d 份不计入基数。",
			"Satisfied includes partly satisfied. Every verdict counts, also one before a reopening. %d without an opinion are left out."), now.Verdicts.NoOpinion),
		r.say("在村里办完不含法院、部门或调度台办结的。以类别为基数时不含不予受理和已撤销的。应答不含定期任务和自报自办的事项。",
			"What a court, department or desk finished is not settled in the village. A category's base has nothing void or cancelled. Answers leave out rounds and own entries."),
	}, r.villageNotes(), []string{"", r.say("填表人：＿＿＿＿＿＿　　审核人：＿＿＿＿＿＿　　单位（盖章）：", "Made by: ____________   Checked by: ____________   Seal:")})
	return f
}

// figures returns the same lines for any month.
func (r *Report) figures(of alerts.Report) []figure {
	a, categories := of.All, groups(of, alerts.ByCategory)
	cases, all := r.say("件", "incidents"), r.say("全部事项", "all incidents")
	out := []figure{
		{r.say("已办结", "Resolved"), cases, all, share{a.Resolved, a.Incidents}},
		{r.say("还在办", "Still open"), cases, all, share{a.Open, a.Incidents}},
		{r.say("不予受理", "Void"), cases, all, share{a.Void, a.Incidents}},
		{r.say("已撤销", "Cancelled"), cases, all, share{a.Cancelled, a.Incidents}},
		{r.say("重办过", "Reopened"), cases, all, share{a.Reopened, a.Incidents}},
		{r.say("没有应答记录", "No answer recorded"), cases, all, share{a.Unanswered, a.Incidents}},
		{r.say("在村里办完", "Settled in the village"), cases, r.say("已办结的事项", "resolved incidents"), share{a.InVillage, a.Resolved}},
		{r.say("矛盾纠纷办结", "Disputes resolved"), cases, r.say("矛盾纠纷", "disputes"), share{categories["dispute"].Resolved, valid(categories["dispute"])}},
	}
	for _, t := range r.Tallies {
		s, names := share{n: a.Tallies[t.ID]}, []string{}
		if len(t.Categories) == 0 {
			s.of = a.Incidents
		}
		for _, id := range t.Categories {
			s.of, names = s.of+valid(categories[id]), append(names, r.text(r.Categories[id]))
		}
		out = append(out, figure{r.text(t.Name), cases, cmp.Or(strings.Join(names, r.say("、", ", ")), all), s})
	}
	verdicts, given, content := r.say("份", "verdicts"), r.say("全部评价", "all verdicts"), satisfied(a.Verdicts)
	return append(out,
		figure{r.say("群众满意", "Satisfied"), verdicts, given, content},
		figure{r.say("其中基本满意", "Of these, partly"), verdicts, given, share{a.Verdicts.Partly, content.of}},
		figure{r.say("不满意", "Not satisfied"), verdicts, given, share{a.Verdicts.Unsatisfied, content.of}},
	)
}

func (r *Report) villageFigures() (out []figure) {
	unit, all := r.say("个", "villages"), r.say("全部村街", "all villages")
	for _, t := range r.villageTallies() {
		out = append(out, figure{r.text(t.None), unit, r.say("本月有记录的村街", "villages with records"), without(r.Villages, t.ID)})
	}
	return append(out,
		figure{r.say("本月没有记录的村街", "Villages without records"), unit, all, among(r.Villages, VillageMonth.unrecorded)},
		figure{r.say("建成村街（建设率）", "Villages set up"), unit, all, among(r.Villages, VillageMonth.setUp)},
	)
}
