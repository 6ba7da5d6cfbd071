package monthly

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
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
	Lacks     []string       `json:"lacks" enum:"people,grids,way" doc:"people: a grid worker, grid leader, informant or cadre; grids: one, with or without a border; way: a box, or a report code that phones can open"`
	Unheard   bool           `json:"unheard,omitempty" doc:"now, whatever the month: by /v1/silence for the kiosk's first alarm, the first wave is not heard in all of it"`
}

// County is the county as it is today.
type County struct {
	Rules     *alerts.Rules
	Territory *alerts.Territory // the whole tree
	Boxes     []api.StationInfo
	People    []alerts.Person
	HasCode   func(alerts.StationID) bool // phones can open its report code
	Heard     []alerts.ListenerCount
	Mute      []alerts.SilentStation
}

// Villages returns the villages of a span that lie wholly in the reader's area, by township. count is asked for each township,
// since villages of two may share a name.
func (c County) Villages(span alerts.Span, count func(alerts.Span) (alerts.Report, error)) ([]VillageMonth, error) {
	out, counted := []VillageMonth{}, map[string]map[string]alerts.Figures{}
	lacks, heard := c.lacks(), c.heardIn()
	for _, v := range c.Territory.Villages() {
		township := c.Territory.TownshipOf(v)
		if span.Township != "" && township != span.Township || span.Scope != nil && !slices.Contains(span.Scope.Areas, v.ID) {
			continue
		}
		if counted[township] == nil {
			one := span
			one.Township = township
			r, err := count(one)
			if err != nil {
				return nil, err
			}
			counted[township] = groups(r, alerts.ByVillage)
		}
		f := counted[township][v.Name]
		out = append(out, VillageMonth{v.Name, township, f.Incidents, f.Unvisited, f.Tallies, lacks[v], !heard[v]})
	}
	slices.SortStableFunc(out, func(a, b VillageMonth) int { return cmp.Compare(a.Township, b.Township) })
	return out, nil
}

// lacks returns what each village still needs to be set up. A post's box counts only for the village within whose border it stands.
func (c County) lacks() map[*alerts.Area][]string {
	t := c.Territory
	staffed, boxed := map[*alerts.Area]bool{}, map[*alerts.Area]bool{}
	for _, box := range c.Boxes {
		if box.Kind == alerts.Village {
			boxed[t.VillageAround(t.AreaOfStation(box.ID, box.Place))] = true
		} else if box.Place != nil {
			boxed[t.VillageAround(t.AreaAt(*box.Place))] = true
		}
	}
	homes := map[alerts.StationID]bool{}
	for _, p := range c.People {
		if p.Has(alerts.GridWorker, alerts.GridLeader, alerts.Informant, alerts.VillageCadre) {
			homes[p.Home] = true
			for _, id := range p.Grids {
				staffed[t.VillageAround(t.Area(id))] = true
			}
		}
	}
	out := map[*alerts.Area][]string{}
	for _, v := range t.Villages() {
		stations := t.StationsOf(v)
		has := map[string]bool{
			needPeople: staffed[v] || slices.ContainsFunc(stations, func(id alerts.StationID) bool { return homes[id] }),
			needGrids:  v.Kind == alerts.AreaGrid || len(t.GridsIn(v)) > 0,
			needWay:    boxed[v] || slices.ContainsFunc(stations, c.HasCode),
		}
		out[v] = slices.DeleteFunc([]string{needPeople, needGrids, needWay}, func(need string) bool { return has[need] })
	}
	return out
}

// heardIn returns the villages all of whose spots on the map of silence hear the first wave. One without a position has none.
func (c County) heardIn() map[*alerts.Area]bool {
	t, heard := c.Territory, map[*alerts.Area]bool{}
	for _, x := range firstAlarm(c.Rules).ReachOf(t.Spots(), c.Heard, c.Mute) {
		v := t.VillageAround(t.Area(x.Area))
		others, seen := heard[v]
		heard[v] = x.Reach == alerts.ReachNear && (others || !seen)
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
