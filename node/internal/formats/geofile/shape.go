package geofile

import (
	"encoding/json"
	"math"
	"strconv"
)

// position is longitude and latitude in degrees.
type position [2]float64

func (p position) onEarth() bool { return math.Abs(p[0]) <= 180 && math.Abs(p[1]) <= 90 }

// shape is the geometry of a feature. Only KML has several kinds in one.
type shape struct {
	points   []position
	lines    [][]position
	polygons [][][]position // each an outer ring and its holes
}

// collection is the features of a FeatureCollection, each after a comma.
type collection struct{ text []byte }

// add appends a feature to c for each kind of geometry in s.
func (r *reader) add(c *collection, properties map[string]any, s shape) error {
	p, err := json.Marshal(properties)
	if err != nil {
		return damaged(err)
	}
	before := len(c.text)
	c.text = appendFeature(c.text, p, "Point", s.points, appendPosition)
	c.text = appendFeature(c.text, p, "LineString", s.lines, appendLine)
	c.text = appendFeature(c.text, p, "Polygon", s.polygons, func(b []byte, rings [][]position) []byte { return appendList(b, rings, appendLine) })
	if r.left -= len(c.text) - before; r.left < 0 {
		return tooMuch()
	}
	return nil
}

func appendFeature[T any](b, properties []byte, kind string, parts []T, one func([]byte, T) []byte) []byte {
	if len(parts) == 0 {
		return b
	}
	b = append(append(append(b, `,{"type":"Feature","properties":`...), properties...), `,"geometry":{"type":"`...)
	if len(parts) == 1 {
		b = one(append(b, kind+`","coordinates":`...), parts[0])
	} else {
		b = appendList(append(b, "Multi"+kind+`","coordinates":`...), parts, one)
	}
	return append(b, "}}\n"...)
}

func appendList[T any](b []byte, all []T, one func([]byte, T) []byte) []byte {
	b = append(b, '[')
	for k, v := range all {
		if k > 0 {
			b = append(b, ',')
		}
		b = one(b, v)
	}
	return append(b, ']')
}

func appendLine(b []byte, line []position) []byte { return appendList(b, line, appendPosition) }

// appendPosition rounds to seven decimals: a centimetre.
func appendPosition(b []byte, p position) []byte {
	return appendList(b, p[:], func(b []byte, v float64) []byte { return strconv.AppendFloat(b, math.Round(v*1e7)/1e7, 'f', -1, 64) })
}

func boxOf(points []position) Box {
	b := Box{West: math.Inf(1), South: math.Inf(1), East: math.Inf(-1), North: math.Inf(-1)}
	for _, p := range points {
		b = Box{West: min(b.West, p[0]), South: min(b.South, p[1]), East: max(b.East, p[0]), North: max(b.North, p[1])}
	}
	return b
}

func (b Box) holds(o Box) bool {
	return b.West <= o.West && o.East <= b.East && b.South <= o.South && o.North <= b.North
}

// maxNesting bounds the steps spent on finding the outer rings of one shape's holes: about a second.
const maxNesting = 200_000_000

// nest gives each hole to the innermost outer ring around it. A hole that lies in none was wound the wrong way, and is an outer
// ring itself.
func nest(outers, holes [][]position) (polygons [][][]position, err error) {
	boxes := make([]Box, len(outers))
	for k, ring := range outers {
		polygons, boxes[k] = append(polygons, [][]position{ring}), boxOf(ring)
	}
	steps := 0
	for _, hole := range holes {
		box, best := boxOf(hole), -1
		for k, ring := range outers {
			if steps++; !boxes[k].holds(box) || best >= 0 && !boxes[best].holds(boxes[k]) {
				continue
			}
			// A hole may touch its outer ring in one point.
			if steps += len(ring); inside(hole[0], ring) || inside(hole[len(hole)/2], ring) {
				best = k
			}
		}
		if steps > maxNesting {
			return nil, tooMuch()
		}
		if best < 0 {
			polygons = append(polygons, [][]position{hole})
		} else {
			polygons[best] = append(polygons[best], hole)
		}
	}
	return polygons, nil
}

// inside reports whether p lies within a ring, by the even-odd rule.
func inside(p position, ring []position) (in bool) {
	a := ring[len(ring)-1]
	for _, b := range ring {
		if a[1] > p[1] != (b[1] > p[1]) && p[0] < a[0]+(b[0]-a[0])*(p[1]-a[1])/(b[1]-a[1]) {
			in = !in
		}
		a = b
	}
	return in
}

func clockwise(ring []position) bool {
	sum, a := 0.0, ring[len(ring)-1]
	for _, b := range ring {
		sum, a = sum+(b[0]-a[0])*(b[1]+a[1]-2*ring[0][1]), b
	}
	return sum > 0
}

// closed returns a ring that ends where it starts.
func closed(ring []position) []position {
	if n := len(ring); n > 0 && ring[0] != ring[n-1] {
		return append(ring[:n:n], ring[0])
	}
	return ring
}
