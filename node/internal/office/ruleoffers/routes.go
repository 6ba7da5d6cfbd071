package ruleoffers

import (
	"cmp"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/internal/formats/yamledit"
)

// Ids in the shipped rules.
const (
	facility = "public_facility"
	broken   = "about" // its question
)

// shippedBroken returns the question what is broken, and its position.
func shippedBroken() (alerts.Question, int) {
	c := shipped().Categories[facility]
	k := questionIn(c, broken)
	return c.Asks[k], k
}

func lacksBroken(r *alerts.Rules) bool {
	c, has := r.Categories[facility]
	want, _ := shippedBroken()
	return has && !slices.ContainsFunc(c.Asks, func(q alerts.Question) bool { return q.ID == broken || q.Name.Zh == want.Name.Zh })
}

func askBroken(d draft) {
	_, k := shippedBroken()
	d.Set(shipped().At(categories, facility, "asks", k), categories, facility, "asks", len(d.rules.Categories[facility].Asks))
}

// route sends one answer to the question what is broken to a department. The shipped rules cannot contain it: the release
// before could not read them.
type route struct {
	answer       string
	to           alerts.Role
	instructions string
}

func (o route) offer(id string, title alerts.Text) offer {
	return offer{id: id, title: title, format: alerts.FormatAffairs, lacks: o.lacks, does: o.does, write: o.write, needs: o.department}
}

// department returns the county's row for the department, or the shipped one that is to be added.
func (o route) department(r *alerts.Rules) (alerts.Role, alerts.Text) {
	name := shipped().RoleName(o.to)
	if _, has := r.Roles[o.to]; has {
		return o.to, r.RoleName(o.to)
	}
	return cmp.Or(roleNamed(r, name), o.to), name
}

func (o route) lacks(r *alerts.Rules) bool {
	c := r.Categories[facility]
	to, _ := o.department(r)
	if _, known := r.ShippedRole(to); known && !r.IsDepartment(to) || !smallMatter(c) {
		return false
	}
	if k := questionIn(c, broken); k >= 0 {
		routed := func(row alerts.Route) bool {
			return row.Question == "" || row.Question == broken && row.Answer == o.answer
		}
		return choiceIn(c.Asks[k], o.answer) >= 0 && !slices.Contains(c.Asks[k].Post, o.answer) && !slices.ContainsFunc(c.Refers, routed)
	}
	return lacksBroken(r) && !slices.ContainsFunc(c.Refers, func(row alerts.Route) bool { return row.Question == "" })
}

func (o route) does(r *alerts.Rules) []alerts.Text {
	c := r.Categories[facility]
	q, _ := shippedBroken()
	if k := questionIn(c, broken); k >= 0 {
		q = c.Asks[k]
	}
	to, name := o.department(r)
	out := []alerts.Text{alerts.Textf("上报“%s”时选了“%s”的，不再等村里或调度台，直接转给“%s”。部门答复办好后自动结束。",
		"A report of “%s” with the answer “%s” goes straight to “%s”, without waiting for the village or a desk. The department's outcome closes it.",
		c.Name, q.Choices[choiceIn(q, o.answer)].Name, name)}
	if lacksBroken(r) {
		out = append(out, alerts.Textf("同时加上问题“%s”。", "Also adds the question “%s”.", q.Name))
	}
	if !r.IsDepartment(to) {
		out = append(out, alerts.Textf("同时新增部门“%s”。", "Also adds the department “%s”.", name))
	}
	if o.lacksDeadline(r) {
		out = append(out, say("同时给这个类别定下部门答复时限。", "Also gives the category a time within which a department answers."))
	}
	return out
}

func (route) lacksDeadline(r *alerts.Rules) bool {
	c := r.Categories[facility]
	return cmp.Or(c.Clocks.Department, r.Clocked[c.Grade].Department) == 0
}

func (o route) write(d draft) {
	c := d.rules.Categories[facility]
	to, _ := o.department(d.rules)
	if !d.rules.IsDepartment(to) {
		d.addRole(to)
	}
	if lacksBroken(d.rules) {
		askBroken(d)
	}
	if o.lacksDeadline(d.rules) {
		d.Set(hours(shipped().Clocked[c.Grade].Department), categories, facility, "clocks", "department")
	}
	row := yamledit.Pairs{{Key: "question", Value: broken}, {Key: "answer", Value: o.answer}, {Key: "to", Value: string(to)}, {Key: "instructions", Value: o.instructions}}
	d.Set(row, categories, facility, "refers", len(c.Refers))
}
