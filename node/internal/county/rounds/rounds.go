// Package rounds says where a round of the rules goes, and who goes there. It keeps no state and raises nothing.
//
// The rule not to break: the scheduler and the admin's form both ask here, so that the form promises what will happen.
package rounds

import (
	"slices"
	"strings"

	"hivemesh/alerts"
)

// County is what rounds are planned from.
type County struct {
	Territory *alerts.Territory
	Stations  []alerts.ListedStation // with or without a box
	People    []alerts.Person
}

// Stop is a village or grid that gets an incident of its own on each day of a round.
type Stop struct {
	Area  *alerts.Area
	Name  string
	Place alerts.Place // without a point, nothing in the county has a position, and it gets no incident
}

// Stops returns the places of a round as the county is now.
func (c County) Stops(r alerts.Round) (out []Stop) {
	if r.Township == "" {
		if a := c.Territory.Area(r.Grid); a != nil {
			out = append(out, c.stopAt(a))
		}
		return out
	}
	for _, v := range c.Territory.Villages() {
		if c.Territory.TownshipOf(v) != r.Township {
			continue
		}
		areas := []*alerts.Area{v}
		if grids := c.Territory.GridsIn(v); r.PerGrid && len(grids) > 0 {
			areas = grids
		}
		for _, a := range areas {
			out = append(out, c.stopAt(a))
		}
	}
	return out
}

// Townships returns the names of those that the territory or the list of villages has.
func (c County) Townships() (names []string) {
	for _, a := range c.Territory.Areas {
		if a.Kind == alerts.AreaTownship {
			names = append(names, a.Name)
		}
	}
	for _, v := range c.Territory.Villages() {
		names = append(names, c.Territory.TownshipOf(v))
	}
	names = slices.DeleteFunc(names, func(name string) bool { return name == "" })
	slices.Sort(names)
	return slices.Compact(names)
}

func (c County) stopAt(a *alerts.Area) Stop {
	s := Stop{a, NameOf(c.Territory, a), c.Territory.Circle(a)}
	if a.Kind == alerts.AreaVillage || a.Centre == nil {
		s.Place.Words = s.Name // screens know only the grids on their map
	}
	if a.Kind == alerts.AreaStreet { // an incident counts for its grid
		s.Place.Grid, s.Place.Words = a.Parent, c.Territory.StreetName(a)
	}
	if a.Centre != nil {
		s.Place.Radius = a.Radius // as older stations raise it
	}
	return s
}

// NameOf returns an area's name, beginning with that of its village.
func NameOf(t *alerts.Territory, a *alerts.Area) string {
	if village := t.VillageAround(a); village != nil && !strings.HasPrefix(a.Name, village.Name) {
		return village.Name + " " + a.Name
	}
	return a.Name
}
