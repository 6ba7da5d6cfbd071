// Package villages lists a county's villages for its reports and rounds. A county names them twice, in its territory and in its
// list of stations, and either may lack some. The package never decides who is told of an incident.
//
// The rule not to break: history and the monthly report both use this list, so that a village's incidents stand in its row.
package villages

import (
	"cmp"
	"strings"

	"hivemesh/alerts"
)

// Village is one village or neighbourhood.
type Village struct {
	Name, Township string
	Area           *alerts.Area // nil: the territory lacks it
	Place          *alerts.Point
	Grids          int
	Stations       []alerts.StationID // with or without a box

	within *alerts.Area // of one without an Area: the village, or the grounds of a post, in which it lies
}

// List is the villages of a county: those of the territory in its order, then those that only a station stands for.
type List struct {
	All []*Village

	territory *alerts.Territory
	byArea    map[*alerts.Area]*Village
	byStation map[alerts.StationID]*Village
}

// namesakeMetres is how far outside a village's border a station of its name may stand, if their townships differ.
const namesakeMetres = 3_000

// New joins each village station to the area that it is named after, or else to the one in which it stands, unless that has a
// station already. Any other is a village of its own.
func New(t *alerts.Territory, stations []alerts.ListedStation) *List {
	l := &List{territory: t, byArea: map[*alerts.Area]*Village{}, byStation: map[alerts.StationID]*Village{}}
	for k := range t.Areas {
		if a := &t.Areas[k]; t.VillageAround(a) == a && !isGrounds(a, stations) {
			l.byArea[a] = &Village{Name: a.Name, Township: townshipOf(t, a), Area: a, Place: a.Centre}
			l.All = append(l.All, l.byArea[a])
		}
	}
	for _, g := range t.Grids() {
		if v := l.OfArea(g.ID); v != nil {
			v.Grids++
		}
	}
	var unnamed []alerts.ListedStation
	for _, s := range stations {
		if s.Kind != alerts.Village {
			continue
		}
		if v := l.namedIn(s); v != nil {
			l.join(v, s)
		} else {
			unnamed = append(unnamed, s)
		}
	}
	for _, s := range unnamed {
		around := l.around(s.Place)
		v := l.byArea[around]
		if v == nil || len(v.Stations) > 0 {
			v = &Village{Name: s.Name, within: around}
			l.All = append(l.All, v)
		}
		l.join(v, s)
	}
	return l
}

// isGrounds reports whether an area merely stands for a post, centre or enterprise, as the grid that hive init draws around one.
func isGrounds(a *alerts.Area, stations []alerts.ListedStation) (grounds bool) {
	if a.Kind != alerts.AreaGrid {
		return false
	}
	for _, s := range stations {
		centred := s.Place != nil && a.Centre != nil && *s.Place == *a.Centre
		if s.Name == a.Name || centred && string(s.ID) == a.ID { // the station may have been renamed
			if s.Kind == alerts.Village {
				return false
			}
			grounds = true
		}
	}
	return grounds
}

func townshipOf(t *alerts.Territory, a *alerts.Area) string {
	for _, up := range t.Enclosing(a) {
		if up.Kind == alerts.AreaTownship {
			return up.Name
		}
	}
	return ""
}

// namedIn returns the village with whose name a station's begins, the longest if there are several.
func (l *List) namedIn(s alerts.ListedStation) (best *Village) {
	for _, v := range l.All {
		if !strings.HasPrefix(strings.TrimPrefix(s.Name, s.Township), v.Name) {
			continue
		}
		near := s.Place != nil && v.Place != nil && s.Place.Distance(*v.Place) <= v.Area.Radius+namesakeMetres
		switch {
		case v.Township != s.Township && !near:
		case best == nil, len(v.Name) > len(best.Name), v.Name == best.Name && v.Township == s.Township:
			best = v
		}
	}
	return best
}

func (l *List) join(v *Village, s alerts.ListedStation) {
	v.Township, v.Place = cmp.Or(v.Township, s.Township), cmp.Or(v.Place, s.Place)
	v.Stations = append(v.Stations, s.ID)
	l.byStation[s.ID] = v
}

// Namesakes returns the names that villages of several townships share.
func (l *List) Namesakes() (names []string) {
	townships := map[string]string{}
	for _, v := range l.All {
		if other, seen := townships[v.Name]; seen && other != v.Township {
			names = append(names, v.Name)
		}
		townships[v.Name] = v.Township
	}
	return names
}

// OfStation returns the village that a station stands for, or nil.
func (l *List) OfStation(id alerts.StationID) *Village { return l.byStation[id] }

// OfArea returns the village that an area is or lies in, or nil.
func (l *List) OfArea(id string) *Village {
	return l.byArea[l.territory.VillageAround(l.territory.Area(id))]
}

// At returns the village in whose border a point lies, or nil.
func (l *List) At(p *alerts.Point) *Village { return l.byArea[l.around(p)] }

func (l *List) around(p *alerts.Point) *alerts.Area {
	if p == nil {
		return nil
	}
	return l.territory.VillageAround(l.territory.AreaAt(*p))
}

// Complete gives an incident the village of its home station where the territory cannot tell better. Any other on the grounds
// of a post keeps their name, and so has a row.
func (l *List) Complete(at alerts.Locality, home alerts.StationID) alerts.Locality {
	around := l.territory.VillageAround(l.territory.Area(at.Area))
	v, own := l.byArea[around], l.OfStation(home)
	if own != nil && (around == nil && own.Township == at.Township || around != nil && around == own.within) {
		v = own
	}
	if v != nil {
		at.Village, at.Township = v.Name, cmp.Or(v.Township, at.Township)
	}
	return at
}
