package monthly

import (
	"cmp"
	"maps"
	"math"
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
	Unvisited int            `json:"unvisited,omitempty" doc:"as in the figures; a village with nothing else has no records"`
	Tallies   map[string]int `json:"tallies,omitempty" doc:"as in the figures"`
	Lacks     []string       `json:"lacks" enum:"people,grids,way" doc:"people: a grid worker, grid leader, informant or cadre; grids: one in the territory; way: a box, or a report code that phones can open"`
	Unheard   bool           `json:"unheard,omitempty" doc:"now, whatever the month: by /v1/silence for the kiosk's first alarm, the first wave is not heard in all of it"`
}

// County is the county as it is today.
type County struct {
	Rules          *alerts.Rules
	Territory      *alerts.Territory
	Boxes, Planned []api.StationInfo
	People         []alerts.Person
	HasCode        func(alerts.StationID) bool // phones can open its report code
	Heard          []alerts.ListenerCount
	Mute           []alerts.SilentStation
}

// Villages returns the villages of a span that lie wholly in the reader's area, by township. count is asked for each township,
// since villages of two may share a name.
func (c County) Villages(span alerts.Span, count func(alerts.Span) (alerts.Report, error)) ([]VillageMonth, error) {
	var listed []alerts.ListedStation
	for _, st := range slices.Concat(c.Boxes, c.Planned) {
		listed = append(listed, alerts.ListedStation{ID: st.ID, Name: st.Name, Kind: st.Kind, Township: st.Township, Place: st.Place})
	}
	list, out := villages.New(c.Territory, listed), []VillageMonth{}
	lacks, heard, counted := c.lacks(list), c.heardIn(list), map[string]map[string]alerts.Figures{}
	for _, v := range list.All {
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
		out = append(out, VillageMonth{v.Name, v.Township, f.Incidents, f.Unvisited, f.Tallies, lacks[v], !heard[v]})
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

// lacks returns what each village still needs to be set up.
func (c County) lacks(list *villages.List) map[*villages.Village][]string {
	staffed, boxed := map[*villages.Village]bool{}, map[*villages.Village]bool{}
	for _, box := range c.Boxes {
		boxed[cmp.Or(list.OfStation(box.ID), list.At(box.Place))] = true
	}
	for _, p := range c.People {
		if p.Has(alerts.GridWorker, alerts.GridLeader, alerts.Informant, alerts.VillageCadre) {
			staffed[list.OfStation(p.Home)] = true
			for _, area := range p.Grids {
				staffed[list.OfArea(area)] = true
			}
		}
	}
	out := map[*villages.Village][]string{}
	for _, v := range list.All {
		has := map[string]bool{needPeople: staffed[v], needGrids: v.Grids > 0, needWay: boxed[v] || slices.ContainsFunc(v.Stations, c.HasCode)}
		out[v] = slices.DeleteFunc([]string{needPeople, needGrids, needWay}, func(need string) bool { return has[need] })
	}
	return out
}

// heardIn asks the map of silence about the grids of each village, or else about its position. All must hear the first wave.
func (c County) heardIn(list *villages.List) map[*villages.Village]bool {
	of, heard := map[alerts.Spot]*villages.Village{}, map[*villages.Village]bool{}
	for _, g := range c.Territory.Grids() {
		if v := list.OfArea(g.ID); v != nil && g.Centre != nil {
			of[alerts.Spot{Name: g.ID, At: *g.Centre, Radius: g.Radius}], heard[v] = v, true
		}
	}
	for _, v := range list.All {
		if !heard[v] && v.Place != nil {
			of[alerts.Spot{Name: v.Township + v.Name, At: *v.Place}], heard[v] = v, true
		}
	}
	for _, x := range firstAlarm(c.Rules).ReachOf(slices.Collect(maps.Keys(of)), c.Heard, c.Mute) {
		heard[of[x.Spot]] = heard[of[x.Spot]] && x.Reach == alerts.ReachNear
	}
	return heard
}

// firstAlarm returns the category on which the map of silence opens, the first alarm among a kiosk's buttons; or one that calls nobody.
func firstAlarm(r *alerts.Rules) alerts.Category {
	first := alerts.Category{Rings: []float64{0}, Order: math.MaxInt}
	for _, id := range slices.Sorted(maps.Keys(r.Categories)) {
		c := r.Categories[id]
		if c.Order = cmp.Or(c.Order, math.MaxInt-1); len(c.Rings) > 0 && c.Order < first.Order {
			first = c
		}
	}
	return first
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
func (v VillageMonth) unrecorded() bool { return v.Incidents == v.Unvisited }

// without counts the villages that have no incident with a result, of those that recorded anything.
func without(list []VillageMonth, tally string) share {
	recorded := slices.DeleteFunc(slices.Clone(list), VillageMonth.unrecorded)
	return among(recorded, func(v VillageMonth) bool { return v.Tallies[tally] == 0 })
}
