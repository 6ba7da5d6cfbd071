package rulesform

import (
	"slices"

	"hivemesh/alerts"
)

// Township is a township with the departments that have somebody for all of it.
type Township struct {
	Name        string
	Departments []alerts.Role
}

// Townships returns who serves each township. The areas of a department's people decide that, not the rules.
func Townships(t *alerts.Territory, people []alerts.Person) (out []Township) {
	people = alerts.OfDepartments(people)
	for _, a := range t.Areas {
		if a.Kind != alerts.AreaTownship {
			continue
		}
		one := Township{Name: a.Name}
		for _, p := range people {
			one.Departments = append(one.Departments, p.Bounds.Within(p.Roles, alerts.Place{Grid: a.ID})...)
		}
		out = append(out, one)
	}
	return out
}

// servedBy says which townships a department serves, and how to change that.
func (p Places) servedBy(department alerts.Role) (out []alerts.Text) {
	var served, unserved []alerts.Text
	for _, t := range p.Served {
		if slices.Contains(t.Departments, department) {
			served = append(served, say(t.Name, t.Name))
		} else {
			unserved = append(unserved, say(t.Name, t.Name))
		}
	}
	if len(served) > 0 {
		out = append(out, alerts.Textf("有人负责的乡镇：%s。", "Townships that it serves: %s.", joined(served)))
	}
	if len(unserved) > 0 {
		out = append(out, alerts.Textf("没有人负责全乡镇的：%s。没人管的地方不能转给这个部门。",
			"Nobody serves the whole of: %s. Nothing can be referred to it from a place that nobody serves.", joined(unserved)))
	}
	return append(out, say("在“人员”里把这个角色给经办人，并在“范围”里选其负责的乡镇。", "Under People, give its staff this role, with their townships as the area."))
}
