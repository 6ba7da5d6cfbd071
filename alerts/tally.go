package alerts

import (
	"fmt"
	"slices"
)

// maxTallies is how many results a report counts: more columns than these fit on no sheet of paper.
const maxTallies = 12

// Tally is a result that the county counts in its reports, for example disputes settled by mediation. With Codes it
// counts the incidents that are resolved with one of them; otherwise all of the categories but those that were void,
// cancelled, or resolved with one of Except.
type Tally struct {
	ID         string   `yaml:"id"`
	Name       Text     `yaml:"name"`
	Categories []string `yaml:"categories"` // empty: all
	Codes      []string `yaml:"codes"`
	Except     []string `yaml:"except"`
	None       Text     `yaml:"none"` // what villages without any are called; empty: they are not counted
}

// Includes reports whether the incident counts.
func (t *Tally) Includes(m *IncidentSummary) bool {
	if len(t.Categories) > 0 && !slices.Contains(t.Categories, m.Category) {
		return false
	}
	if len(t.Codes) > 0 {
		return slices.Contains(t.Codes, m.Code)
	}
	ended := m.Outcome()
	return ended != StatusVoid && ended != StatusCancelled && !slices.Contains(t.Except, m.Code)
}

func (p *problems) tallies(r *Rules) {
	p.refuse(len(r.Tallies) > maxTallies, fmt.Sprintf("报表里最多只能有 %d 个统计项目", maxTallies),
		"tallies: there are %d, at most %d fit into a report", len(r.Tallies), maxTallies)
	seen := map[string]bool{}
	for _, t := range r.Tallies {
		at, row := fmt.Sprintf("tallies.%.40s", t.ID), "统计项目"+called(t.ID, t.Name)
		p.required(at+".id", t.ID, maxID)
		p.refuse(seen[t.ID], row+"的编号与前面的一项相同，请换一个",
			"%s: is there twice", at)
		seen[t.ID] = true
		p.refuse(t.Name.Zh == "" || t.Name.En == "", "请填写"+row+"的中文和英文名称",
			"%s.name: give zh and en", at)
		p.refuse((t.None.Zh == "") != (t.None.En == ""), row+"为零时的叫法要同时有中文和英文",
			"%s.none: give zh and en", at)
		p.refuse(len(t.Codes) == 0 && len(t.Categories) == 0, row+"要写明统计哪些类别或办结结果，否则会把所有警情都算进去",
			"%s: name codes or categories, otherwise it counts everything", at)
		p.refuse(len(t.Codes) > 0 && len(t.Except) > 0, row+"已写明统计哪些办结结果，不能再写排除哪些",
			"%s.except: is for rows without codes", at)
		for _, id := range t.Categories {
			_, known := r.Categories[id]
			p.refuse(!known, row+"要用到的类别“"+id+"”不存在。请保留这个类别，或把它从统计项目里去掉",
				"%s.categories: there is no category %.40q", at, id)
		}
		for _, code := range slices.Concat(t.Codes, t.Except) {
			p.refuse(!r.hasCode(t.Categories, code), "统计项目要用到的办结结果已不属于任何类别。请保留有这个结果的类别",
				"%s: none of its categories can be resolved with %.40q", at, code)
		}
	}
}

// hasCode reports whether one of the categories, or any if there are none, can be resolved with the code.
func (r *Rules) hasCode(categories []string, code string) bool {
	for id, c := range r.Categories {
		if (len(categories) == 0 || slices.Contains(categories, id)) && slices.ContainsFunc(c.Codes, func(row Outcome) bool { return row.ID == code }) {
			return true
		}
	}
	return false
}
