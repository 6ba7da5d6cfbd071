package losses

import (
	"fmt"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// routes adds what the rows that send a category to a department take away: the village's turn, and incidents that wait. It also
// adds a department that has nobody to take them.
func (x *comparison) routes(id string) {
	old, now := x.Rules.Categories[id], x.rules.Categories[id]
	var added []alerts.Role
	for _, row := range now.Refers {
		k := slices.IndexFunc(old.Refers, func(o alerts.Route) bool { return o.Question == row.Question && o.Answer == row.Answer })
		if k >= 0 && old.Refers[k].To == row.To {
			continue
		}
		if !slices.Contains(added, row.To) {
			added = append(added, row.To)
		}
		if routed := k >= 0 || slices.ContainsFunc(old.Refers, func(o alerts.Route) bool { return o.Question == "" }); !routed && len(old.Village) > 0 {
			x.add(api.Loss{
				Kind: "category", ID: fmt.Sprintf("%s.refers.%s.%s", id, row.Question, row.Answer),
				What: alerts.Textf("%s今后直接转给“%s”，不再先交给村里办", "%s will go straight to “%s”: the village no longer gets them first", sentBy(now, row), x.rules.RoleName(row.To)),
				Do:   alerts.Textf("不设这一条，由网格员接办后再转给部门", "if the village is to look first, leave the row out: whoever takes one can still refer it"),
			})
		}
	}
	for _, department := range added {
		x.department(id, department)
	}
}

func (x *comparison) department(category string, role alerts.Role) {
	name, of := x.rules.RoleName(role), x.rules.Categories[category].Name
	x.removals = true
	x.addIfFelt(api.Loss{
		Kind: "category", ID: fmt.Sprintf("%s.waiting.%s", category, role),
		What: alerts.Textf("“%s”里还没有人接办的这些警情，保存后马上转给“%s”", "these incidents of “%s”, which nobody has taken, will be sent to “%s” at once", of, name),
		Do:   alerts.Textf("不想转的，请先让人接办", "have somebody take those that are not to be sent"),
		Incidents: x.incidents(func(i *alerts.Incident) bool {
			due, _ := x.rules.DueCourseEvent(i, x.Now)
			referred, is := due.(*alerts.Referred)
			return is && i.Raised.Category == category && referred.Department == role
		}),
	})
	if len(x.holders(func(g alerts.Grant) bool { return g.Role == role && g.At(x.Now) })) == 0 {
		x.add(api.Loss{
			Kind: "orphaned", ID: fmt.Sprintf("%s.refers.%s", category, role),
			What: alerts.Textf("名册里没有人属于“%[1]s”：自动转给它的“%[2]s”没有人接", "nobody in the register belongs to “%s”: nobody will take what “%s” sends there", name, of),
			Do:   alerts.Textf("在“人员”里把这个角色给经办人", "give somebody that role"),
		})
	}
}

// sentBy names the incidents that a row sends.
func sentBy(c alerts.Category, row alerts.Route) alerts.Text {
	for _, q := range c.Asks {
		if k := slices.IndexFunc(q.Choices, func(o alerts.Coded) bool { return o.ID == row.Answer }); k >= 0 && q.ID == row.Question {
			return alerts.Textf("“%s”里选了“%s”的事，", "incidents of “%s” with the answer “%s”", c.Name, q.Choices[k].Name)
		}
	}
	return alerts.Textf("“%s”的事，", "incidents of “%s”", c.Name)
}
