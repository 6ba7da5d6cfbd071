package sectors

import (
	"cmp"
	"math"
	"slices"
)

const (
	// costStray is added for each cell of a seam that runs at the limit of its leeway, and less nearer to the even cut.
	costStray = 24
	// costLength is added for each cell of a seam when the two directions are compared: shorter cuts leave rounder pieces.
	costLength = 60
)

// seam is a cut across the raster that never turns back. With axis 0 it runs from north to south, and at has the first column
// east of it for each row. With axis 1 rows and columns change places.
type seam struct {
	axis int
	at   []int
	cost int
}

// split returns a cell's position across and along seams of an axis.
func (g *ground) split(cell int32, axis int) (across, along int) {
	row := uint32(cell) / uint32(g.n)
	column := uint32(cell) - row*uint32(g.n)
	if axis == 0 {
		return int(column), int(row)
	}
	return int(row), int(column)
}

func (g *ground) straight(axis, at int) seam {
	return seam{axis: axis, at: slices.Repeat([]int{at}, g.n)}
}

// profile is the effort of a piece in each column or row.
type profile struct {
	effort      []int
	first, last int // that have any
}

func (g *ground) profiles(p *piece) (out [2]profile) {
	out[0].effort, out[1].effort = make([]int, g.n), make([]int, g.n)
	for _, cell := range p.cells {
		x, y := g.split(cell, 0)
		out[0].effort[x] += int(g.effort[cell])
		out[1].effort[y] += int(g.effort[cell])
	}
	for axis := range out {
		f := &out[axis]
		f.first = slices.IndexFunc(f.effort, func(e int) bool { return e > 0 })
		for f.last = g.n - 1; f.effort[f.last] == 0; f.last-- {
		}
	}
	return out
}

func (f profile) width() int { return f.last - f.first + 1 }

// after returns the position of the straight cut that has so much effort before it.
func (f profile) after(effort int) int {
	at := f.first
	for ; at < f.last && effort > f.effort[at]/2; at++ {
		effort -= f.effort[at]
	}
	return at
}

// seams returns cuts that leave share percent of a piece on one side, give or take leeway: the best first, and straight ones last.
// A long piece is cut lengthwise only if lengthwise is set.
func (g *ground) seams(p *piece, share, leeway int, lengthwise bool) []seam {
	var best, straight []seam
	profiles := g.profiles(p)
	for axis, across := range profiles {
		along, even := profiles[1-axis], across.after(p.effort*share/100)
		s := g.straight(axis, even)
		s.cost = along.width()
		straight = append(straight, s)
		if lengthwise || 2*along.width() <= 3*across.width() {
			from, to := across.after(p.effort*(share-leeway)/100), across.after(p.effort*(share+leeway)/100)
			best = append(best, g.cheapest(p, axis, band{from, even, to, along.first, along.last}))
		}
	}
	byCost := func(a, b seam) int { return cmp.Compare(a.cost, b.cost) }
	slices.SortStableFunc(best, byCost)
	slices.SortStableFunc(straight, byCost)
	return append(best, straight...)
}

// band is where a seam may run: across between from and to, best at even, and along from first to last.
type band struct{ from, even, to, first, last int }

// cheapest finds the cheapest seam in a band, row by row. Edges that do not part two cells of the piece cost next to nothing.
func (g *ground) cheapest(p *piece, axis int, b band) seam {
	across, along := 1, g.n
	if axis == 1 {
		across, along = along, across
	}
	cost := func(axis, corner, other int) int {
		if g.label[corner] != p.label || g.label[corner-other] != p.label {
			return 1
		}
		return int(g.cost[axis][corner])
	}
	wide := b.to - b.from + 1
	total, stray := make([]int, wide), make([]int, wide)
	for k := range stray {
		stray[k] = 2 * costStray * max(b.from+k-b.even, b.even-b.from-k) / wide
	}
	came := make([]int16, wide*(b.last-b.first+1)) // where the seam was in the row before
	for row := b.first; row <= b.last; row++ {
		start, from := row*along+b.from*across, came[(row-b.first)*wide:]
		for k := range wide {
			from[k] = int16(k)
		}
		for k := 1; k < wide; k++ {
			if c := total[k-1] + cost(1-axis, start+(k-1)*across, along); c < total[k] {
				total[k], from[k] = c, from[k-1]
			}
		}
		for k := wide - 2; k >= 0; k-- {
			if c := total[k+1] + cost(1-axis, start+k*across, along); c < total[k] {
				total[k], from[k] = c, from[k+1]
			}
		}
		for k := range wide {
			total[k] += cost(axis, start+k*across, across) + stray[k]
		}
	}
	return g.traceBack(axis, b, total, came)
}

// traceBack returns the seam that ends where total is least.
func (g *ground) traceBack(axis int, b band, total []int, came []int16) seam {
	s, end := seam{axis: axis, at: make([]int, g.n), cost: math.MaxInt}, 0
	for k, c := range total {
		if c < s.cost || c == s.cost && b.from+k <= b.even {
			s.cost, end = c, k
		}
	}
	for row := b.last; row >= b.first; row-- {
		s.at[row] = b.from + end
		end = int(came[(row-b.first)*len(total)+end])
	}
	s.cost += costLength * (b.last - b.first + 1)
	return s
}
