package monthly

import (
	"cmp"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/county/villages"
)

// What a village needs to be set up.
const (
	needPeople = "people"
	needGrids  = "grids"
	needWay    = "way"
)

// VillageMonth is what a village recorded in a month, and what it lacks today.
type VillageMonth struct {
	Name      string         `json:"name"`
	Township  string         `json:"township"`
	Incidents int            `json:"matters"`
	Tallies   map[string]int `json:"tallies,omitempty" doc:"as in the figures"`
	Lacks     []string       `json:"lacks" enum:"people,grids,way" doc:"people: a grid worker, grid leader, informant or cadre; grids: one in the territory; way: a box, or a report code that phones can open"`
	Unheard   bool           `json:"unheard,omitempty" doc:"an alarm's first wave would find no box and nobody at home there"`
}

// County is the county as it is today.
type County struct {
	Rules          *alerts.Rules
	Territory      *alerts.Territory
	Boxes, Planned []api.StationInfo
	People         []alerts.Person
	HasCode        func(alerts.StationID) bool // phones can open its report code
}

// Villages returns the villages of a span that lie wholly in the reader's area, by township. count is asked for each township,
// since villages of two may share a name.
func (c County) Villages(span alerts.Span, count func(alerts.Span) (alerts.Report, error)) ([]VillageMonth, error) {
	s, out := c.survey(), []VillageMonth{}
	counted := map[string]map[string]alerts.Figures{}
	for _, v := range s.list.All {
		if span.Township != "" && v.Township != span.Township || !c.inScope(v, span.Scope) {
			continue
		}
		if counted[v.Township] == nil {
			one := span
			one.Township = v.Township
			r, err := count(one)
			if err != nil {
				return nil, err
			}
			counted[v.Township] = groups(r, alerts.ByVillage)
		}
		f := counted[v.Township][v.Name]
		out = append(out, VillageMonth{v.Name, v.Township, f.Incidents, f.Tallies, s.lacks(v), !s.hears(v)})
	}
	slices.SortStableFunc(out, func(a, b VillageMonth) int { return cmp.Compare(a.Township, b.Township) })
	return out, nil
}

// HasTownship reports whether the territory or a station names a township.
func (c County) HasTownship(name string) bool {
	return c.township(name) != nil || slices.ContainsFunc(slices.Concat(c.Boxes, c.Planned), func(s api.StationInfo) bool { return s.Township == name })
}

func (c County) township(name string) *alerts.Area {
	for k := range c.Territory.Areas {
		if a := &c.Territory.Areas[k]; a.Kind == alerts.AreaTownship && a.Name == name {
			return a
		}
	}
	return nil
}

func (c County) inScope(v *villages.Village, scope *alerts.Scope) bool {
	if scope == nil {
		return true
	}
	a := cmp.Or(v.Area, c.township(v.Township))
	return a != nil && slices.Contains(scope.Areas, a.ID)
}

// survey says what each village has.
type survey struct {
	list                  *villages.List
	staffed, boxed, woken map[*villages.Village]bool
	hasCode               func(alerts.StationID) bool
	listeners             []alerts.Point // boxes, and the homes of people whom an alarm calls
	ring                  float64        // metres
}

func (c County) survey() survey {
	var listed []alerts.ListedStation
	for _, st := range slices.Concat(c.Boxes, c.Planned) {
		listed = append(listed, alerts.ListedStation{ID: st.ID, Name: st.Name, Kind: st.Kind, Township: st.Township, Place: st.Place})
	}
	type set = map[*villages.Village]bool
	ring, wakes := firstWave(c.Rules)
	s := survey{list: villages.New(c.Territory, listed), staffed: set{}, boxed: set{}, woken: set{}, hasCode: c.HasCode, ring: ring}
	listens := map[alerts.StationID]bool{}
	for _, box := range c.Boxes {
		listens[box.ID] = true
		s.boxed[cmp.Or(s.list.OfStation(box.ID), s.list.At(box.Place))] = true
	}
	for _, p := range c.People {
		staff, called := p.Has(alerts.GridWorker, alerts.GridLeader, alerts.Informant, alerts.VillageCadre), p.Has(wakes...)
		listens[p.Home] = listens[p.Home] || called
		own := []*villages.Village{s.list.OfStation(p.Home)}
		for _, area := range p.Grids {
			own = append(own, s.list.OfArea(area))
		}
		for _, v := range own {
			s.staffed[v], s.woken[v] = s.staffed[v] || staff, s.woken[v] || called
		}
	}
	for _, st := range listed {
		if listens[st.ID] && st.Place != nil {
			s.listeners = append(s.listeners, *st.Place)
		}
	}
	return s
}

// firstWave returns the smallest first ring of the alarms that call the public, and the roles that these call.
func firstWave(r *alerts.Rules) (metres float64, wakes []alerts.Role) {
	for _, c := range r.Categories {
		switch {
		case len(c.Rings) == 0 || c.PoliceOnly():
		case metres == 0 || c.Rings[0] < metres:
			metres, wakes = c.Rings[0], c.Wakes
		case c.Rings[0] == metres:
			wakes = slices.Concat(wakes, c.Wakes)
		}
	}
	return metres, wakes
}

func (s survey) lacks(v *villages.Village) []string {
	out := []string{}
	if !s.staffed[v] {
		out = append(out, needPeople)
	}
	if v.Grids == 0 {
		out = append(out, needGrids)
	}
	if !s.boxed[v] && !slices.ContainsFunc(v.Stations, s.hasCode) {
		out = append(out, needWay)
	}
	return out
}

func (s survey) hears(v *villages.Village) bool {
	reach := s.ring
	if v.Area != nil {
		reach += v.Area.Radius
	}
	near := func(p alerts.Point) bool { return v.Place != nil && p.Distance(*v.Place) <= reach }
	return s.boxed[v] || s.woken[v] || slices.ContainsFunc(s.listeners, near)
}

func among(list []VillageMonth, is func(VillageMonth) bool) share {
	s := share{of: len(list)}
	for _, v := range list {
		if is(v) {
			s.n++
		}
	}
	return s
}

func (v VillageMonth) setUp() bool      { return len(v.Lacks) == 0 }
func (v VillageMonth) unrecorded() bool { return v.Incidents == 0 }

// without counts the villages that have no incident with a result, of those that recorded anything.
func without(list []VillageMonth, tally string) share {
	recorded := slices.DeleteFunc(slices.Clone(list), VillageMonth.unrecorded)
	return among(recorded, func(v VillageMonth) bool { return v.Tallies[tally] == 0 })
}
