// Package villages lists a county's villages for its monthly report.
package villages

import "hivemesh/alerts"

// Village is one village or neighbourhood.
type Village struct {
	Name, Township string
	Area           *alerts.Area
	Place          *alerts.Point
	Grids          int
	Stations       []alerts.StationID // with or without a box
}

// List is the villages of a county.
type List struct {
	All []*Village

	territory *alerts.Territory
	byArea    map[*alerts.Area]*Village
}

// New returns the villages of the county's tree.
func New(t *alerts.Territory, stations []alerts.ListedStation) *List {
	t = t.WithStations(stations)
	l := &List{territory: t, byArea: map[*alerts.Area]*Village{}}
	for _, a := range t.Villages() {
		v := &Village{Name: a.Name, Township: t.TownshipOf(a), Area: a, Place: a.Centre, Grids: len(t.GridsIn(a)), Stations: t.StationsOf(a)}
		if a.Kind == alerts.AreaGrid {
			v.Grids = 1
		}
		l.byArea[a], l.All = v, append(l.All, v)
	}
	return l
}

// OfStation returns the village of a station, or nil.
func (l *List) OfStation(id alerts.StationID) *Village {
	return l.byArea[l.territory.VillageAround(l.territory.AreaOfStation(id, nil))]
}

// OfArea returns the village that an area is or lies in, or nil.
func (l *List) OfArea(id string) *Village {
	return l.byArea[l.territory.VillageAround(l.territory.Area(id))]
}

// At returns the village to which a point belongs, or nil.
func (l *List) At(p *alerts.Point) *Village {
	return l.byArea[l.territory.VillageAround(l.territory.AreaOf(alerts.Place{Point: p}))]
}
