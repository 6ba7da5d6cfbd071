package live

import (
	"cmp"
	"math"
	"slices"

	"hivemesh/alerts"
)

const (
	// squareDegrees is the side of a square of the index: 220 m from north to south, a few dozen houses.
	squareDegrees = 0.002
	// maxRings bounds a search to 3 km from north to south. Who is further away is not first on the scene.
	maxRings = 14
)

// square is a square of longitude and latitude, by the number of its sides from zero.
type square struct{ x, y int32 }

func squareOf(p alerts.Point) square {
	return square{int32(math.Floor(p.Lon / squareDegrees)), int32(math.Floor(p.Lat / squareDegrees))}
}

// placeIndex finds the sockets whose people are nearest to a place, without looking at the others. It decides only who
// is written first, never who hears an alarm.
type placeIndex map[square][]placed

// placed is a socket with a copy of its place, so that a search need not touch the socket.
type placed struct {
	s  *socket
	at alerts.Point
}

// update files a socket under its last known place.
func (x placeIndex) update(s *socket) {
	x.remove(s)
	if at := s.lastPlace(); at != nil {
		s.square = squareOf(*at)
		x[s.square] = append(x[s.square], placed{s, *at})
		s.squareSlot = len(x[s.square])
	}
}

func (x placeIndex) remove(s *socket) {
	if s.squareSlot == 0 {
		return
	}
	list := x[s.square]
	last := len(list) - 1
	list[last].s.squareSlot = s.squareSlot
	list[s.squareSlot-1], list[last] = list[last], placed{}
	s.squareSlot = 0
	if x[s.square] = list[:last]; last == 0 {
		delete(x, s.square)
	}
}

// nearest returns the n sockets nearest to p, the nearest first; fewer if maxRings around it do not have so many.
func (x placeIndex) nearest(p alerts.Point, n int) []*socket {
	type candidate struct {
		s       *socket
		squared float64 // distance in degrees of latitude; over some kilometres the earth is flat
	}
	var found []candidate
	centre, narrowing := squareOf(p), math.Cos(p.Lat*math.Pi/180)
	for ring, certain := int32(0), 0; ring <= maxRings && certain < n; ring++ {
		for dy := -ring; dy <= ring; dy++ {
			step := 2 * ring // the two sides
			if dy == -ring || dy == ring {
				step = 1
			}
			for dx := -ring; dx <= ring; dx += step {
				for _, o := range x[square{centre.x + dx, centre.y + dy}] {
					east, north := (o.at.Lon-p.Lon)*narrowing, o.at.Lat-p.Lat
					found = append(found, candidate{o.s, east*east + north*north})
				}
			}
		}
		covered := float64(ring) * squareDegrees * narrowing // nobody in a later ring is nearer than this
		certain = 0
		for _, c := range found {
			if c.squared <= covered*covered {
				certain++
			}
		}
	}
	slices.SortFunc(found, func(a, b candidate) int { return cmp.Compare(a.squared, b.squared) })
	out := make([]*socket, min(n, len(found)))
	for k := range out {
		out[k] = found[k].s
	}
	return out
}
