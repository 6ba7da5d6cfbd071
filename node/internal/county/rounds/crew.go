package rounds

import (
	"slices"
	"time"

	"hivemesh/alerts"
)

// Crew is the people of some roles, by where they belong. One pass over the register serves all the stops of a round.
type Crew struct {
	county County
	roles  []alerts.Role
	byHome map[alerts.StationID][]alerts.Person
	byArea map[string][]alerts.Person
}

// Crew returns the people who have one of the roles.
func (c County) Crew(roles ...alerts.Role) *Crew {
	w := &Crew{c, roles, map[alerts.StationID][]alerts.Person{}, map[string][]alerts.Person{}}
	for _, p := range c.People {
		if !p.Has(roles...) {
			continue
		}
		w.byHome[p.Home] = append(w.byHome[p.Home], p)
		who := alerts.Subject{Roles: p.Roles, Grids: p.Grids, Bounds: p.Bounds}
		for _, area := range who.Grids {
			if who.Serves(alerts.Place{Grid: area}, roles) {
				w.byArea[area] = joined(w.byArea[area], p)
			}
		}
	}
	return w
}

// OfGrid returns those who are responsible for a stop that is one grid of a village.
func (w *Crew) OfGrid(s Stop) []alerts.Person {
	if w.county.Territory.VillageOf(s.Place) == s.Place.Grid {
		return nil
	}
	return w.byArea[s.Place.Grid]
}

// Turns returns who takes turns at a stop, and who does when all of those are off duty. In each role, a grid's own people come
// before the village's others.
func (w *Crew) Turns(s Stop) (first, others []alerts.Person) {
	own := w.OfGrid(s)
	unfilled := slices.DeleteFunc(slices.Clone(w.roles), func(r alerts.Role) bool {
		return slices.ContainsFunc(own, func(p alerts.Person) bool { return p.Has(r) })
	})
	first = slices.Clone(own)
	for _, p := range w.ofVillage(s) {
		if p.Has(unfilled...) {
			first = joined(first, p)
		} else {
			others = append(others, p)
		}
	}
	return first, others
}

// ofVillage returns those whose home is the stop's village or who are responsible for a part of the stop. Without any, it returns
// the people of an enterprise or post that stands there.
func (w *Crew) ofVillage(s Stop) []alerts.Person {
	out := slices.Clone(w.byArea[s.Area.ID])
	for _, home := range w.county.Territory.HomesOf(s.Place, w.county.Stations) {
		out = joined(out, w.byHome[home]...)
	}
	for _, grid := range w.county.Territory.GridsIn(s.Area) {
		out = joined(out, w.byArea[grid.ID]...)
	}
	area := w.county.Territory.Area(s.Place.Grid)
	if len(out) > 0 || area == nil {
		return out
	}
	for _, st := range w.county.Stations {
		if st.Kind != alerts.Village && st.Place != nil && area.Contains(*st.Place) {
			out = append(out, w.byHome[st.ID]...)
		}
	}
	return slices.DeleteFunc(out, func(p alerts.Person) bool {
		return !alerts.Person{Roles: p.Bounds.Within(p.Roles, s.Place)}.Has(w.roles...)
	})
}

// WhoGoes returns whose turn a due round of the crew's roles is at a stop; empty: nobody's, and a desk decides.
func (w *Crew) WhoGoes(r *alerts.Rules, d alerts.DueRound, s Stop, directory *alerts.Directory, now time.Time) alerts.PersonID {
	among := func(people []alerts.Person) alerts.PersonID {
		if len(people) == 0 {
			return ""
		}
		return r.WhoGoes(d, people, directory, now, func(alerts.StationID) string { return d.Grid }) // all of them belong there
	}
	if d.Roster != "" {
		return among(w.county.People)
	}
	first, others := w.Turns(s)
	if who := among(first); who != "" {
		return who
	}
	return among(others)
}

// joined appends those whom the list does not have yet.
func joined(list []alerts.Person, more ...alerts.Person) []alerts.Person {
	for _, p := range more {
		if !slices.ContainsFunc(list, func(o alerts.Person) bool { return o.ID == p.ID }) {
			list = append(list, p)
		}
	}
	return list
}
