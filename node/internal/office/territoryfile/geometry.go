package territoryfile

import (
	"cmp"
	"math"
	"slices"

	"hivemesh/alerts"
)

// Degrees are treated as a plane here, as the territory's own queries do.

type (
	point   = alerts.Point
	ring    = []point // closed: the last point is the first
	polygon = []ring  // the outer ring, then holes
)

// metresPerDegree is the length of a degree of latitude.
const metresPerDegree = 111_195

// size returns the area within a ring in square metres.
func size(r ring) float64 {
	twice := 0.0
	for k := 2; k < len(r); k++ {
		twice += turn(r[0], r[k-1], r[k])
	}
	if twice == 0 {
		return 0
	}
	return math.Abs(twice) / 2 * metresPerDegree * metresPerDegree * math.Cos(r[0].Lat*math.Pi/180)
}

// turn is positive if c lies to the left of the line from a to b.
func turn(a, b, c point) float64 { return (b.Lon-a.Lon)*(c.Lat-a.Lat) - (b.Lat-a.Lat)*(c.Lon-a.Lon) }

// meet returns where the segments ab and cd cross or touch.
func meet(a, b, c, d point) (point, bool) {
	fromA, fromB := turn(c, d, a), turn(c, d, b)
	if fromA == fromB || fromA*fromB > 0 || turn(a, b, c)*turn(a, b, d) > 0 {
		return point{}, false
	}
	share := fromA / (fromA - fromB)
	return point{Lon: a.Lon + share*(b.Lon-a.Lon), Lat: a.Lat + share*(b.Lat-a.Lat)}, true
}

// borders returns the longitudes at which a parallel enters and leaves a polygon, from west to east.
func borders(p polygon, lat float64) (out []float64) {
	for _, r := range p {
		for k := 1; k < len(r); k++ {
			if a, b := r[k-1], r[k]; (a.Lat > lat) != (b.Lat > lat) {
				out = append(out, a.Lon+(lat-a.Lat)/(b.Lat-a.Lat)*(b.Lon-a.Lon))
			}
		}
	}
	slices.Sort(out)
	return out
}

func inside(p polygon, at point) bool {
	k, _ := slices.BinarySearch(borders(p, at.Lat), at.Lon)
	return k%2 == 1
}

// inner returns a point well inside an area, which the middle of a crescent is not.
func inner(a *alerts.Area) (at point, placed bool) {
	if len(a.Outline) == 0 {
		if a.Centre == nil {
			return at, false
		}
		return *a.Centre, true
	}
	main := slices.MaxFunc(a.Outline, func(p, q polygon) int { return cmp.Compare(size(p[0]), size(q[0])) })
	byLat := func(p, q point) int { return cmp.Compare(p.Lat, q.Lat) }
	at = point{Lon: main[0][0].Lon, Lat: (slices.MinFunc(main[0], byLat).Lat + slices.MaxFunc(main[0], byLat).Lat) / 2}
	widest := 0.0
	for k, lons := 1, borders(main, at.Lat); k < len(lons); k += 2 {
		if w := lons[k] - lons[k-1]; w > widest {
			widest, at.Lon = w, lons[k]-w/2
		}
	}
	return at, true
}

// hull returns the smallest convex ring around points (Andrew's monotone chain).
func hull(points []point) (out ring) {
	points = slices.SortedFunc(slices.Values(points), func(p, q point) int { return cmp.Or(cmp.Compare(p.Lon, q.Lon), cmp.Compare(p.Lat, q.Lat)) })
	for range 2 {
		from := len(out)
		for _, p := range points {
			for len(out) >= from+2 && turn(out[len(out)-2], out[len(out)-1], p) <= 0 {
				out = out[:len(out)-1]
			}
			out = append(out, p)
		}
		out = out[:len(out)-1]
		slices.Reverse(points)
	}
	return append(out, out[0])
}

// cut divides a polygon along straight lines between its points, until no outer ring has more points than a station
// reads. Together the pieces cover exactly what it did. It returns nil if it finds no such line.
func cut(p polygon) []polygon {
	if len(p[0]) <= alerts.MaxVertices {
		return []polygon{p}
	}
	const tries = 64
	n := len(p[0]) - 1
	twice := slices.Concat(p[0][:n], p[0])
	for span := n / 2; span > n/16; span -= n / tries {
		for from := 0; from < n; from += n / tries {
			if !seesAcross(p, twice[from], twice[from+span]) {
				continue
			}
			one := polygon{slices.Concat(twice[from:from+span+1], twice[from:from+1])}
			other := polygon{slices.Concat(twice[from+span:from+n+1], twice[from+span:from+span+1])}
			for _, hole := range p[1:] {
				if inside(one[:1], hole[0]) {
					one = append(one, hole)
				} else {
					other = append(other, hole)
				}
			}
			if a, b := cut(one), cut(other); a != nil && b != nil {
				return append(a, b...)
			}
			return nil
		}
	}
	return nil
}

// seesAcross reports whether the line between two points of a polygon runs inside it.
func seesAcross(p polygon, a, b point) bool {
	for _, r := range p {
		for k := 1; k < len(r); k++ {
			c, d := r[k-1], r[k]
			if _, met := meet(a, b, c, d); met && c != a && c != b && d != a && d != b {
				return false
			}
		}
	}
	return a != b && inside(p, point{Lon: (a.Lon + b.Lon) / 2, Lat: (a.Lat + b.Lat) / 2})
}

// Border returns the rings of an area for drawing: without the lines along which a long outline was cut.
func Border(a *alerts.Area) (out [][]alerts.Point) {
	if len(a.Outline) == 1 {
		return a.Outline[0]
	}
	// Each point is linked to its neighbours. Where two rings run along one edge in opposite directions, they are spliced.
	var points []point
	var next, previous []int
	for _, r := range slices.Concat(a.Outline...) {
		first, n := len(points), len(r)-1
		for k := range n {
			points, next, previous = append(points, r[k]), append(next, first+(k+1)%n), append(previous, first+(k+n-1)%n)
		}
	}
	edges, gone := map[[2]point]int{}, make([]bool, len(points))
	for k, end := range slices.Clone(next) {
		back := [2]point{points[end], points[k]}
		j, found := edges[back]
		if !found {
			edges[[2]point{points[k], points[end]}] = k
			continue
		}
		delete(edges, back)
		gone[k], gone[j] = true, true
		next[previous[k]], previous[next[j]] = next[j], previous[k]
		next[previous[j]], previous[next[k]] = next[k], previous[j]
	}
	for first := range points {
		var r ring
		for k := first; !gone[k]; k = next[k] {
			r, gone[k] = append(r, points[k]), true
		}
		if len(r) > 0 {
			out = append(out, append(r, r[0]))
		}
	}
	return out
}
