package rulesform

import (
	"fmt"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// Audience is everybody who could hear an alarm now.
type Audience struct {
	InForce *alerts.Rules // by which the people have their roles
	People  []alerts.Candidate
	// Pages are the open pages. Stations report those of the public side by square and roles only.
	Pages []alerts.ListenerCount
}

// group are the people who cannot be told apart among the open pages.
type group struct {
	at    alerts.Point
	roles string
}

func groupOf(at *alerts.Point, roles []alerts.Role) group {
	g := group{roles: fmt.Sprint(slices.Sorted(slices.Values(roles)))}
	if at != nil {
		g.at = alerts.Square(*at)
	}
	return g
}

// Hearing counts who would hear an alarm of a category under rules r. It asks the functions that decide real alarms.
func (a Audience) Hearing(r *alerts.Rules, category string, at alerts.Place) api.Hearing {
	c, known := r.Categories[category]
	out := api.Hearing{Known: known, Rings: []api.RingHearing{}}
	pages := map[group]int{}
	for _, p := range a.Pages {
		pages[groupOf(&p.At, p.Roles)] += p.N
	}
	people := a.under(r)
	for k, ring := range c.Rings[:min(len(c.Rings), maxRings)] {
		i := &alerts.Incident{Raised: alerts.Raised{Category: category, Grade: c.Grade, Place: at, Ring: ring}, Waves: []alerts.Wave{{Number: 1, Ring: ring}}}
		hears := func(who alerts.Listener) bool {
			return len(r.AlarmsFor(i, who, alerts.Heard{})) > 0 && r.ClassOf(who.Subject, i) != ""
		}
		desks, byRole := tally{}, map[alerts.Role]tally{}
		for _, p := range people {
			switch {
			case !hears(p.Listener):
			case p.Dispatches():
				desks.add(p)
			default:
				role := p.Roles[max(0, slices.IndexFunc(p.Roles, func(role alerts.Role) bool { return slices.Contains(c.Wakes, role) }))]
				if byRole[role] == nil {
					byRole[role] = tally{}
				}
				byRole[role].add(p)
			}
		}
		h := ringHearing(r, byRole, pages)
		_, width := ringIn(ring)
		h.Ring, h.Name, h.Screens = ring, alerts.Textf("%s %s", "%s, %s", ringName(k), width), a.screens(hears)
		out.Rings, out.Desks = append(out.Rings, h), desks.sum(pages)
	}
	return out
}

// person has the roles that some rules would give, and the group of today.
type person struct {
	alerts.Candidate
	group group
}

func (a Audience) under(r *alerts.Rules) []person {
	out := make([]person, 0, len(a.People))
	for _, c := range a.People {
		p := person{c, groupOf(c.At, c.Roles)}
		if alerts.NeedFormatRoles(c.Roles) {
			var grants []alerts.Grant
			for _, role := range a.InForce.Held(c.Roles) {
				grants = append(grants, alerts.Grant{Role: role})
			}
			p.Roles = nil
			for _, g := range r.Effective(grants) {
				p.Roles = append(p.Roles, g.Role)
			}
		}
		if len(p.Roles) > 0 {
			out = append(out, p)
		}
	}
	return out
}

func (a Audience) screens(hears func(alerts.Listener) bool) (n int) {
	for _, p := range a.Pages {
		if slices.Contains(p.Roles, alerts.KioskRole) && hears(alerts.Listener{Subject: alerts.Subject{Roles: p.Roles}, At: &p.At, Duty: true}) {
			n += p.N
		}
	}
	return n
}

func ringHearing(r *alerts.Rules, byRole map[alerts.Role]tally, pages map[group]int) api.RingHearing {
	h := api.RingHearing{Roles: []api.RoleHearers{}}
	for _, role := range allRoles(r) {
		if t := byRole[alerts.Role(role.ID)]; t != nil {
			n := t.sum(pages)
			h.Roles, h.All = append(h.Roles, api.RoleHearers{Role: role, Hearers: n}), plus(h.All, n)
		}
	}
	return h
}

// tally counts those who are called, and what is known of them by name.
type tally map[group]api.Hearers

func (t tally) add(p person) {
	count := func(yes bool) int {
		if yes {
			return 1
		}
		return 0
	}
	t[p.group] = plus(t[p.group], api.Hearers{Registered: 1, Open: count(p.Online), Rung: count(p.Bell), Reached: count(p.Online || p.Bell)})
}

// sum adds the open pages that have no name. They may belong to those who can be rung, so the two are not added up.
func (t tally) sum(pages map[group]int) (all api.Hearers) {
	for g, n := range t {
		n.Open = max(n.Open, min(pages[g], n.Registered))
		n.Reached = max(n.Reached, n.Open)
		all = plus(all, n)
	}
	return all
}

func plus(a, b api.Hearers) api.Hearers {
	return api.Hearers{Registered: a.Registered + b.Registered, Open: a.Open + b.Open, Rung: a.Rung + b.Rung, Reached: a.Reached + b.Reached}
}
