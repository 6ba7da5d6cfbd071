package sectors

import (
	"math"
	"math/rand/v2"
	"os"
	"path"
	"testing"

	"hivemesh/alerts"
	"hivemesh/configs"
	"hivemesh/node/basemap"
	"hivemesh/node/basemap/pmtiles"
	"hivemesh/node/basemap/roads"
)

// The tests measure outlines on their own, in metres east and north of the demo's first village.

var village = alerts.Point{Lon: 116.5, Lat: 39.32}

const degreeNorth, degreeEast = 111_195, 86_023 // metres

type spot struct{ x, y float64 }

func spotOf(p alerts.Point) spot {
	return spot{(p.Lon - village.Lon) * degreeEast, (p.Lat - village.Lat) * degreeNorth}
}

func (s spot) point() alerts.Point {
	return alerts.Point{Lon: village.Lon + s.x/degreeEast, Lat: village.Lat + s.y/degreeNorth}
}

func (s spot) to(o spot) float64 { return math.Hypot(s.x-o.x, s.y-o.y) }

// toSegment returns the distance from the segment ab.
func (s spot) toSegment(a, b spot) float64 {
	share := ((s.x-a.x)*(b.x-a.x) + (s.y-a.y)*(b.y-a.y)) / max(1e-9, a.to(b)*a.to(b))
	return s.to(a.towards(b, min(max(share, 0), 1)))
}

func (s spot) towards(o spot, share float64) spot {
	return spot{s.x + share*(o.x-s.x), s.y + share*(o.y-s.y)}
}

// shape is a polygon whose last corner repeats the first.
type shape []spot

func shapesOf(outlines ...alerts.Outline) (out []shape) {
	for _, o := range outlines {
		var s shape
		for _, p := range o.Corners() {
			s = append(s, spotOf(p))
		}
		out = append(out, append(s, s[0]))
	}
	return out
}

func (s shape) measure() (area, perimeter float64) {
	for k, b := range s[1:] {
		area, perimeter = area+(s[k].x*b.y-b.x*s[k].y)/2, perimeter+s[k].to(b)
	}
	return math.Abs(area), perimeter
}

func (s shape) has(p spot) (in bool) {
	for k, b := range s[1:] {
		if a := s[k]; a.y > p.y != (b.y > p.y) && p.x < a.x+(p.y-a.y)/(b.y-a.y)*(b.x-a.x) {
			in = !in
		}
	}
	return in
}

func (s shape) fromBorder(p spot) float64 {
	least := math.Inf(1)
	for k, b := range s[1:] {
		least = min(least, p.toSegment(s[k], b))
	}
	return least
}

func (s shape) crossesItself() bool {
	side := func(a, b, p spot) float64 { return (b.x-a.x)*(p.y-a.y) - (b.y-a.y)*(p.x-a.x) }
	for k := 1; k < len(s); k++ {
		for j := k + 2; j < len(s); j++ {
			if a, b, c, d := s[k-1], s[k], s[j-1], s[j]; side(a, b, c)*side(a, b, d) < 0 && side(c, d, a)*side(c, d, b) < 0 {
				return true
			}
		}
	}
	return false
}

// along returns the share of the shapes' borders that lies within so many metres of a line of the map.
func along(shapes []shape, lines []roads.Border, metres float64) float64 {
	var segments [][2]spot
	for _, l := range lines {
		for k, p := range l.Points[1:] {
			segments = append(segments, [2]spot{spotOf(l.Points[k]), spotOf(p)})
		}
	}
	var near, all float64
	for _, s := range shapes {
		for k, b := range s[1:] {
			for at := 0.1; at < 1; at += 0.2 {
				all += s[k].to(b)
				for _, l := range segments {
					if p := s[k].towards(b, at); math.Abs(p.x-l[0].x) <= math.Abs(l[1].x-l[0].x)+metres && p.toSegment(l[0], l[1]) <= metres {
						near += s[k].to(b)
						break
					}
				}
			}
		}
	}
	return near / all
}

func noMap(alerts.Point, float64) []roads.Border { return nil }

func mapOf(lines ...roads.Border) Map {
	return func(alerts.Point, float64) []roads.Border { return lines }
}

// randomMap has winding lines that cross, end anywhere and run close to each other.
func randomMap(r *rand.Rand) Map {
	lines := make([]roads.Border, r.IntN(300))
	for k := range lines {
		lines[k] = roads.Border{Size: roads.Size(r.IntN(3)), Water: r.IntN(5) == 0}
		at, way, step := spot{r.NormFloat64() * 1200, r.NormFloat64() * 1200}, r.Float64()*2*math.Pi, 5+r.Float64()*150
		for range 2 + r.IntN(30) {
			lines[k].Points = append(lines[k].Points, at.point())
			way += r.NormFloat64() / 3
			at = spot{at.x + step*math.Cos(way), at.y + step*math.Sin(way)}
		}
	}
	return mapOf(lines...)
}

// demoMap reads the demo's roads and waters from tiles.
func demoMap(t *testing.T, files ...string) Map {
	t.Helper()
	var from []basemap.Source
	for _, name := range append(files, "roads.geojson", "water.geojson") {
		f, err := configs.Basemap.Open("basemap/" + name)
		must(t, err)
		defer f.Close()
		from = append(from, basemap.Source{Name: name, From: f})
	}
	f, err := os.Create(path.Join(t.TempDir(), "map"))
	must(t, err)
	t.Cleanup(func() { f.Close() })
	_, err = basemap.Import(f, from, alerts.WGS84, "", "")
	must(t, err)
	info, err := f.Stat()
	must(t, err)
	a, err := pmtiles.Open(f, info.Size())
	must(t, err)
	return func(middle alerts.Point, metres float64) []roads.Border {
		found, err := roads.Borders(t.Context(), a, alerts.WGS84, middle, metres)
		must(t, err)
		return found
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
