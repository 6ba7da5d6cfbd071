package sectors

import (
	"math"
	"slices"

	"hivemesh/alerts"
)

// How far an outline may stray from the line that it follows, in steps. Next to a kept sector it strays less, since that
// sector's outline does not move with it.
const strayNew, strayKept = fine * 5 / 8, fine / 6

// edge is one edge of a piece's border, walked clockwise.
type edge struct {
	corner int   // where it starts
	beyond int32 // the label on its other side
	onMap  bool
}

// border returns the outer border of a piece. Where the piece touches itself at a corner, the border does not turn into the
// hole that this encloses.
func (g *ground) border(p *piece) (out []edge) {
	// By direction (east, south, west, north): the next corner, and the cell to the right of the edge.
	step, right := [4]int{1, g.n, -1, -g.n}, [4]int{0, -1, -g.n - 1, -g.n}
	first := int(slices.Min(p.cells))
	for corner, way := first, 0; len(out) == 0 || corner != first; {
		cost := g.cost[1-way%2][min(corner, corner+step[way])]
		out = append(out, edge{corner, g.label[corner+right[(way+3)%4]], cost < costOpen})
		corner += step[way]
		if left := (way + 3) % 4; g.label[corner+right[left]] == p.label {
			way = left
		} else if g.label[corner+right[way]] != p.label {
			way = (way + 1) % 4
		}
	}
	return out
}

// holeIn returns the upper left corner of a hole in a piece, or -1.
func (g *ground) holeIn(p *piece) int {
	border := g.border(p)
	if len(border) == p.perimeter {
		return -1
	}
	outer := map[int]bool{} // cells below the border's edges that run west
	for k, e := range border {
		if next := border[(k+1)%len(border)].corner; next == e.corner-1 {
			outer[next] = true
		}
	}
	hole := len(g.label)
	for _, cell := range p.cells {
		if below := int(cell) + g.n; g.label[below] != p.label && !outer[below] {
			hole = min(hole, below)
		}
	}
	return hole
}

// followsMap reports whether a piece has a new border along the map's lines that is longer than a crossing.
func (g *ground) followsMap(p *piece) bool {
	const crossing = 4 // edges
	return len(slices.DeleteFunc(g.border(p), func(e edge) bool { return !e.onMap || e.beyond == outside })) > crossing
}

// outlines returns the outline of each piece by its label. Neighbours have the same corners along their common border. An outline
// that would cross itself is drawn again with more corners, and at last along the raster, where it cannot.
func (g *ground) outlines(pieces []*piece) map[int32]alerts.Outline {
	const onRaster = 2
	borders := make([][]edge, len(pieces))
	for k, p := range pieces {
		borders[k] = g.border(p)
	}
	out, care := map[int32]alerts.Outline{}, map[int32]int{outside: 1}
	for again := true; again; {
		again = false
		for k, p := range pieces {
			o := g.outline(borders[k], func(beyond int32) int { return [...]int{strayNew, strayKept, 0}[max(care[p.label], care[beyond])] })
			if out[p.label] = o; care[p.label] == onRaster || simple(o.Corners()) {
				continue
			}
			again = true
			if care[p.label]++; care[p.label] == onRaster {
				for _, e := range borders[k] {
					g.pulls[e.corner] = pull{}
				}
			}
		}
	}
	return out
}

// outline simplifies each stretch of a border that has one neighbour, in the same way as that neighbour does.
func (g *ground) outline(border []edge, stray func(beyond int32) int) alerts.Outline {
	n := len(border)
	var ends []int
	for k, e := range border {
		if e.beyond != border[(k+n-1)%n].beyond {
			ends = append(ends, k)
		}
	}
	if len(ends) == 0 { // an island in ground that is not divided
		ends = []int{0, n / 2}
	}
	ends = append(ends, ends[0]+n)
	var corners []alerts.Point
	for k, from := range ends[:len(ends)-1] {
		var line []xy
		for at := from; at <= ends[k+1]; at++ {
			c := border[at%n].corner
			p := g.corner(c)
			line = append(line, xy{p.x + int(g.pulls[c].x), p.y + int(g.pulls[c].y)})
		}
		backwards := border[from].corner > border[ends[k+1]%n].corner
		if backwards {
			slices.Reverse(line)
		}
		line = append(simplify(nil, line, stray(border[from].beyond)), line[len(line)-1])
		if backwards {
			slices.Reverse(line)
		}
		for _, p := range line[:len(line)-1] {
			corners = append(corners, g.place(p))
		}
	}
	return alerts.NewOutline(slices.Compact(alerts.NewOutline(corners).Corners())) // corners within a metre are one
}

// simplify appends the points of a line that keep it within stray of its course, except the last (Douglas and Peucker).
func simplify(out, line []xy, stray int) []xy {
	a, b := line[0], line[len(line)-1]
	dx, dy := int64(b.x-a.x), int64(b.y-a.y)
	long := max(1, dx*dx+dy*dy)
	worst, most := 0, int64(stray*stray)*long
	for k := 1; k < len(line)-1; k++ {
		x, y := int64(line[k].x-a.x), int64(line[k].y-a.y)
		aside, ahead := x*dy-y*dx, x*dx+y*dy
		beyond := max(0, -ahead, ahead-long)
		if off := aside*aside + beyond*beyond; off > most {
			worst, most = k, off
		}
	}
	if worst == 0 {
		return append(out, a)
	}
	return simplify(simplify(out, line[:worst+1], stray), line[worst:], stray)
}

// simple reports whether corners go clockwise round an area, and no two sides cross or touch.
func simple(corners []alerts.Point) bool {
	n := len(corners)
	if n < 3 {
		return false
	}
	at := make([]xy, n)
	for k, p := range corners {
		at[k] = xy{int(math.Round(p.Lon * 1e5)), int(math.Round(p.Lat * 1e5))}
	}
	var area int64
	for k, a := range at {
		b := at[(k+1)%n]
		area += turn(at[0], a, b)
		for j := k + 2; j < n && (j+1)%n != k; j++ {
			if meet(a, b, at[j], at[(j+1)%n]) {
				return false
			}
		}
	}
	return area < 0
}

// turn is positive if c lies to the left of the line from a to b, with y pointing up.
func turn(a, b, c xy) int64 { return int64(b.x-a.x)*int64(c.y-a.y) - int64(b.y-a.y)*int64(c.x-a.x) }

// meet reports whether the segments ab and cd have a point in common.
func meet(a, b, c, d xy) bool {
	if max(a.x, b.x) < min(c.x, d.x) || max(c.x, d.x) < min(a.x, b.x) || max(a.y, b.y) < min(c.y, d.y) || max(c.y, d.y) < min(a.y, b.y) {
		return false
	}
	apart := func(s, t int64) bool { return s > 0 && t > 0 || s < 0 && t < 0 }
	return !apart(turn(a, b, c), turn(a, b, d)) && !apart(turn(c, d, a), turn(c, d, b))
}
