package ruleoffers

import (
	"slices"

	"hivemesh/alerts"
)

// Ids in the shipped rules.
const (
	assistance             = "assistance"
	court      alerts.Role = "court"
	liaison                = alerts.CourtLiaison
)

// lacksLiaison is false where the county has no court or no liaisons, or its rules send incidents to them as a department.
func lacksLiaison(r *alerts.Rules) bool {
	for _, c := range r.Categories {
		if slices.ContainsFunc(c.Refers, func(row alerts.Route) bool { return row.To == liaison }) {
			return false
		}
	}
	c := r.Categories[assistance]
	unasked := len(c.Village) > 0 && !slices.Contains(c.Villagers(), liaison)
	return unasked && r.IsDepartment(court) && r.IsDepartment(liaison)
}

func liaisonDoes(r *alerts.Rules) []alerts.Text {
	return []alerts.Text{
		alerts.Textf("法院请村里送达文书等，先问本村的“%s”，没接再问网格员等人；没有联络员的村不用等。联络员的答复给法院和调度台看，村里看不到。",
			"A court's request goes to the village's “%s” first, then to its other workers; a village without one does not wait. The court and the desk read his answer, and the village does not.", r.RoleName(liaison)),
		say("联络员今后算村里的人，不再算部门：不能再把事转交给这个角色，也不能用它请村里送达。法院的工作人员请改用角色“法院”。",
			"A liaison will count as one of his village, not as a department: nothing can be referred to him, and he cannot ask for a delivery. Give the court's own staff the role Court."),
	}
}

func askLiaison(d draft) {
	c := d.rules.Categories[assistance]
	d.Set(string(shipped().Roles[liaison].As), "roles", string(liaison), "as")
	d.allowAsShipped(liaison)
	if len(c.Handles) > 0 && !slices.Contains(c.Handles, liaison) {
		d.Set(string(liaison), categories, assistance, "handles", len(c.Handles))
	}
	c.Village = slices.Concat(shipped().Categories[assistance].Village[:1], c.Village)
	d.Set(written(c.Village), categories, assistance, "village")
	d.leaveVillageTime(assistance, c)
}
