// Package rounds says where a round of the rules goes, and who goes there. It keeps no state and raises nothing.
//
// The rule not to break: the scheduler and the admin's form both ask here, so that the form promises what will happen.
package rounds

import (
	"cmp"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/internal/county/villages"
)

// County is what rounds are planned from.
type County struct {
	Territory *alerts.Territory
	Stations  []alerts.ListedStation // with or without a box
	People    []alerts.Person
}

// Stop is a village or grid that gets an incident of its own on each day of a round.
type Stop struct {
	ID    string // of its area, or of the station of a village that the territory lacks
	Name  string
	Place alerts.Place // without a point, its position is not known and it gets no incident
}

// Stops returns the places of a round as the county is now.
func (c County) Stops(r alerts.Round) (out []Stop) {
	if r.Township == "" {
		if a := c.Territory.Area(r.Grid); a != nil {
			out = append(out, c.stopAt(a))
		}
		return out
	}
	for _, v := range villages.New(c.Territory, c.Stations).All {
		if v.Township != r.Township {
			continue
		}
		if v.Area == nil {
			out = append(out, Stop{string(v.Stations[0]), v.Name, alerts.Place{Point: v.Place, Words: v.Name}})
			continue
		}
		areas := []*alerts.Area{v.Area}
		if grids := c.gridsOf(v.Area.ID); r.PerGrid && len(grids) > 0 {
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
	for _, s := range c.Stations {
		if s.Kind == alerts.Village && s.Township != "" {
			names = append(names, s.Township)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

func (c County) gridsOf(village string) (out []*alerts.Area) {
	for k := range c.Territory.Areas {
		if a := &c.Territory.Areas[k]; a.Parent == village && a.Kind == alerts.AreaGrid {
			out = append(out, a)
		}
	}
	return out
}

// stopAt returns the stop of an area. One that has only a name lies where its grids or its village do.
func (c County) stopAt(a *alerts.Area) Stop {
	s := Stop{a.ID, NameOf(c.Territory, a), alerts.Place{Grid: a.ID, Point: a.Centre, Radius: a.Radius}}
	if a.Kind == alerts.AreaVillage || a.Centre == nil {
		s.Place.Words = s.Name // screens know only the grids on their map
	}
	if a.Kind == alerts.AreaStreet { // an incident counts for its grid
		s.Place.Grid, s.Place.Words = a.Parent, c.Territory.StreetName(a)
	}
	if a.Centre != nil {
		return s
	}
	for _, near := range append(c.gridsOf(a.ID), cmp.Or(c.Territory.VillageAround(a), a)) {
		if near.Centre != nil {
			s.Place.Point, s.Place.Radius = near.Centre, near.Radius
			break
		}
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

// Homes returns the stations of a stop's village.
func (c County) Homes(s Stop) []alerts.StationID {
	if s.Place.Grid == "" { // only the list has it, and it may lie within another's border
		return []alerts.StationID{alerts.StationID(s.ID)}
	}
	return c.Territory.HomesOf(s.Place, c.Stations)
}
