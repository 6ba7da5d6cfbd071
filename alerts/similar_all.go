package alerts

import (
	"math"
	"slices"
	"time"
)

const (
	// similarReach is the greatest distance between two duplicates, in metres.
	similarReach = similarMetres + widestVillage
	// maxCompared bounds the work for one incident in AllSimilar. Without it, a flood of reports from one place in different
	// words would have every pair compared.
	maxCompared = 500
)

// AllSimilar returns what Similar returns for each of the incidents that has possible duplicates among them, in time that grows
// with their number. Where more than maxCompared of alike categories lie within a few kilometres, each is compared with those
// reported nearest in time.
func (r *Rules) AllSimilar(all []*Incident) map[IncidentID][]Similar {
	out, search := map[IncidentID][]Similar{}, r.newSimilarSearch()
	for _, here := range r.neighbourhoods(all) {
		for _, n := range here {
			for _, i := range n.own {
				search.begin(i)
				search.compareNearest(n.around, n.searched)
				if found := search.found(); found != nil {
					out[i.ID] = found
				}
			}
		}
	}
	return out
}

// neighbourhood is the incidents of one kind in one cube, and those that may duplicate them in it and the cubes around it.
type neighbourhood struct {
	own    []*report
	around []*report // oldest first

	searched bool // an open search is among them
}

func (r *Rules) neighbourhoods(all []*Incident) map[cube][]*neighbourhood {
	byCube := map[cube][]*neighbourhood{}
	var reports []*report
	for _, i := range all {
		if i.Status.Closed() || i.Raised.Place.Point == nil {
			continue
		}
		at := cubeOf(*i.Raised.Place.Point)
		k := slices.IndexFunc(byCube[at], func(n *neighbourhood) bool {
			return n.own[0].Raised.Category == i.Raised.Category && n.own[0].Raised.Drill == i.Raised.Drill
		})
		if k < 0 {
			k, byCube[at] = len(byCube[at]), append(byCube[at], &neighbourhood{})
		}
		one := newReport(i)
		reports, byCube[at][k].own = append(reports, one), append(byCube[at][k].own, one)
	}
	slices.SortStableFunc(reports, byReportTime)
	for _, o := range reports {
		for _, near := range cubeOf(*o.Raised.Place.Point).around() {
			for _, n := range byCube[near] {
				if r.mayDuplicate(n.own[0].Incident, o.Incident) {
					n.around = append(n.around, o)
					n.searched = n.searched || o.AlarmOpen() && r.searches(o.Incident)
				}
			}
		}
	}
	return byCube
}

func byReportTime(a, b *report) int { return a.at.Compare(b.at) }

// compareNearest goes through a list that is ordered by time, from the incident's own time outwards, until time alone rules
// out the rest. It never rules out an open search.
func (s *similarSearch) compareNearest(list []*report, searched bool) {
	at, longest := s.of.at, s.rules.similarWithin(s.of.Incident, s.of.Incident)
	apart := func(k int) time.Duration {
		if k < 0 || k >= len(list) {
			return math.MaxInt64
		}
		return list[k].at.Sub(at).Abs()
	}
	later, _ := slices.BinarySearchFunc(list, s.of, byReportTime)
	earlier := later - 1
	for range min(len(list), maxCompared+1) { // the incident itself is in the list
		before, after := apart(earlier), apart(later)
		if nearest := min(before, after); nearest > longest && !searched || !s.admits(min(1, float64(nearest)/float64(longest))) {
			return
		}
		if before < after {
			s.compare(list[earlier])
			earlier--
		} else {
			s.compare(list[later])
			later++
		}
	}
}

// cube is a part of space with sides of similarReach. Unlike squares of latitude and longitude, cubes have one size everywhere.
type cube [3]int

func cubeOf(p Point) cube {
	sinLat, cosLat := sincos(radians(p.Lat))
	sinLon, cosLon := sincos(radians(p.Lon))
	step := func(v float64) int { return int(math.Floor(v * earthRadius / similarReach)) }
	return cube{step(cosLat * cosLon), step(cosLat * sinLon), step(sinLat)}
}

// around returns the cube and those that touch it.
func (c cube) around() (out [27]cube) {
	for k := range out {
		out[k] = cube{c[0] + k%3 - 1, c[1] + k/3%3 - 1, c[2] + k/9 - 1}
	}
	return out
}
