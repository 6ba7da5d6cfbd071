package alerts

import (
	"cmp"
	"math"
	"slices"
)

// squares is the number of squares per degree in which listeners are counted: 278 m from south to north, less from
// east to west. Smaller squares would reveal where a person is; larger ones would distort a ring of 1 km.
const squares = 400

// Square returns the centre of the square that contains p.
func Square(p Point) Point {
	mid := func(deg float64) float64 { return (math.Floor(deg*squares) + 0.5) / squares }
	return Point{Lon: mid(p.Lon), Lat: min(90, mid(p.Lat))}
}

// ListenerCount is the number of people with the same roles in one square who could hear an alarm now. It identifies
// nobody.
type ListenerCount struct {
	At    Point // centre of the square
	Roles []Role
	N     int
}

// Spot is a place in the territory with a radius in metres.
type Spot struct {
	Name   string
	Kind   string // grid, landmark or station
	At     Point
	Radius float64
	Area   string // its id, if it is one of Territory.Spots
}

// Spots returns the Undivided areas that have a position. A village without a border is the point of its station.
func (t *Territory) Spots() (out []Spot) {
	for k := range t.Areas {
		switch a := &t.Areas[k]; {
		case a.Centre == nil || !t.Undivided(a):
		case a.Bordered():
			out = append(out, Spot{Name: a.Name, Kind: "grid", At: *a.Centre, Radius: a.Radius, Area: a.ID})
		default:
			out = append(out, Spot{Name: a.Name, Kind: "station", At: *a.Centre, Area: a.ID})
		}
	}
	return out
}

// Reach says whether an alert raised at a spot now would reach somebody.
type Reach string

// The values of Reach.
const (
	ReachNear    Reach = "heard"   // the first wave reaches somebody
	ReachWider   Reach = "later"   // only a wider wave does; see SpotReach.Ring
	ReachNone    Reach = "silent"  // no wave reaches anybody except dispatchers
	ReachUnknown Reach = "unknown" // a station nearby has not reported its listeners
)

// SpotReach is the reach of an alert raised at one spot.
type SpotReach struct {
	Spot
	Reach Reach
	Ring  float64 // ReachWider: the narrowest ring that reaches somebody, in metres
}

// SilentStation is a station that has not reported who is connected to it.
type SilentStation struct {
	Station StationID
	At      *Point // nil: unknown position
}

// ReachOf returns the reach of an alert of this category at each spot, the worst first. Dispatchers hear every alarm
// and are not counted, since the question is who is near enough to come. Somebody outside a spot must be in reach of its
// middle, not only of its edge. If a station that has not reported could reach the spot, the result is unknown.
func (c Category) ReachOf(spots []Spot, heard []ListenerCount, mute []SilentStation) []SpotReach {
	rings := c.Rings
	if len(rings) == 0 {
		return nil // without an alarm nobody is called
	}
	near := slices.DeleteFunc(slices.Clone(heard), func(l ListenerCount) bool {
		return l.N <= 0 || hasAnyRole(l.Roles, dispatchRoles) || !c.calls(l.Roles, false)
	})
	out := make([]SpotReach, 0, len(spots))
	for _, spot := range spots {
		s := SpotReach{Spot: spot, Reach: ReachNone}
		best := math.Inf(1)
		for _, l := range near {
			if float64(radians(math.Abs(l.At.Lat-spot.At.Lat))*earthRadius)-spot.Radius < best { // far cheaper, and never more than the distance
				if d := l.At.Distance(spot.At); d > spot.Radius {
					best = min(best, d)
				} else {
					best = 0
				}
			}
		}
		unsure := slices.ContainsFunc(mute, func(m SilentStation) bool {
			return m.At == nil || m.At.Distance(spot.At) <= rings[0]+spot.Radius
		})
		switch ring := slices.IndexFunc(rings, func(m float64) bool { return m >= CountyRing && !math.IsInf(best, 1) || best <= m }); {
		case ring == 0:
			s.Reach = ReachNear
		case unsure:
			s.Reach = ReachUnknown
		case ring > 0 && rings[ring] < CountyRing:
			s.Reach, s.Ring = ReachWider, rings[ring]
		}
		out = append(out, s)
	}
	slices.SortStableFunc(out, func(a, b SpotReach) int {
		return cmp.Or(cmp.Compare(b.Reach.rank(), a.Reach.rank()), cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Name, b.Name))
	})
	return out
}

// rank sorts from the best to the worst result.
func (h Reach) rank() int {
	return slices.Index([]Reach{ReachNear, ReachWider, ReachUnknown, ReachNone}, h)
}
