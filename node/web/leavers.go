package web

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"net/http"
	"slices"

	"hivemesh/alerts"
)

// PersonVersion identifies what an admin's form shows of a person. It changes with any of that, also when a role is ended.
func PersonVersion(r PeopleRegistry, p alerts.Person) string {
	contact, _ := r.Contact(p.ID)
	text := fmt.Appendf(nil, "%q %q %q %q %q", p.ID, p.Home, contact.Name, contact.Phone, p.Skills)
	for _, g := range r.Grants(p.ID) {
		text = fmt.Appendf(text, " %q %q %d %d", g.Role, g.Area, g.From.Unix(), g.Until.Unix())
	}
	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:8])
}

// PersonWork is what others must take over if a person leaves.
type PersonWork struct {
	Incidents   int           `json:"incidents" doc:"open incidents that wait for the person, of those that this station has and the asker may see"`
	Shifts      int           `json:"shifts" doc:"planned shifts that are not over"`
	Departments []alerts.Role `json:"departments,omitempty" doc:"departments that have nobody else"`
}

func (s *Server) workOf(asker alerts.Subject, p alerts.Person) *PersonWork {
	w, rules, now := &PersonWork{}, s.station.Rules(), s.hub.sessions.now()
	for _, i := range s.station.Open() {
		if rules.WaitsFor(i, p.ID) && rules.ClassOf(asker, i) != "" {
			w.Incidents++
		}
	}
	if d := s.station.Directory(); d != nil {
		for _, slots := range d.Rosters {
			for _, slot := range slots {
				if slot.Person == p.ID && slot.Until.After(now) {
					w.Shifts++
				}
			}
		}
	}
	for _, role := range p.Roles {
		if rules.IsDepartment(role) && !slices.ContainsFunc(s.station.People(), func(o alerts.Person) bool { return o.ID != p.ID && o.Has(role) }) {
			w.Departments = append(w.Departments, role)
		}
	}
	return w
}

// unstaffed returns the departments that have nobody for an incident's place.
func (s *Server) unstaffed(i *alerts.Incident) (out []alerts.Role) {
	rules, people := s.station.Rules(), alerts.OfDepartments(s.station.People())
	for _, role := range sortedKeys(rules.Roles) {
		if rules.IsDepartment(role) && !slices.ContainsFunc(people, func(p alerts.Person) bool { return p.Serves(role, i.Raised.Place) }) {
			out = append(out, role)
		}
	}
	return out
}

// checkStaffed refuses a referral that nobody would read.
func (s *Server) checkStaffed(i *alerts.Incident, department alerts.Role) error {
	if !slices.Contains(s.unstaffed(i), department) {
		return nil
	}
	return problem(http.StatusConflict, "unstaffed", "the department "+string(department)+" has nobody in the register for this place",
		"telephone it, or have an admin give somebody its role").at("body.department")
}

func hasLeft(where string) *Problem {
	return problem(http.StatusUnprocessableEntity, "has_left", "this person has left, or has no role at that time", "choose somebody else").at(where)
}
