package web

import (
	"net/http"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

func (s *peopleServer) workOf(asker alerts.Subject, p alerts.Person) *api.PersonWork {
	w, rules, now := &api.PersonWork{}, s.county.Rules(), s.now()
	for _, i := range s.incidents.Open() {
		if rules.WaitsFor(i, p.ID) && rules.ClassOf(asker, i) != "" {
			w.Incidents++
		}
	}
	if d := s.county.Directory(); d != nil {
		for _, slots := range d.Rosters {
			for _, slot := range slots {
				if slot.Person == p.ID && slot.Until.After(now) {
					w.Shifts++
				}
			}
		}
	}
	for _, role := range p.Roles {
		if rules.IsDepartment(role) && servesAlone(s.county, p, role) {
			w.Departments = append(w.Departments, role)
		}
	}
	return w
}

// servesAlone reports whether p is the only one of a department, in the county or for some grid.
func servesAlone(county County, p alerts.Person, department alerts.Role) bool {
	others := slices.DeleteFunc(alerts.OfDepartments(county.People()), func(o alerts.Person) bool { return o.ID == p.ID || !o.Has(department) })
	return len(others) == 0 || slices.ContainsFunc(county.Territory().Grids(), func(g *alerts.Area) bool {
		serves := func(o alerts.Person) bool { return o.Serves(department, alerts.Place{Grid: g.ID}) }
		return serves(p) && !slices.ContainsFunc(others, serves)
	})
}

// unstaffedFor returns the departments that have nobody for an incident's place.
func unstaffedFor(county County, i *alerts.Incident) (out []alerts.Role) {
	rules, people := county.Rules(), alerts.OfDepartments(county.People())
	for _, role := range sortedKeys(rules.Roles) {
		if rules.IsDepartment(role) && !slices.ContainsFunc(people, func(p alerts.Person) bool { return p.Serves(role, i.Raised.Place) }) {
			out = append(out, role)
		}
	}
	return out
}

// checkStaffed refuses a referral that nobody would read.
func (s *actionServer) checkStaffed(i *alerts.Incident, department alerts.Role) error {
	if !slices.Contains(unstaffedFor(s.county, i), department) {
		return nil
	}
	return api.NewProblem(http.StatusConflict, "unstaffed", "the department "+string(department)+" has nobody in the register for this place",
		"telephone it, or have an admin give somebody its role").At("body.department")
}

func hasLeft(where string) *api.Problem {
	return api.NewProblem(http.StatusUnprocessableEntity, "has_left", "this person has left, or has no role at that time", "choose somebody else").At(where)
}
