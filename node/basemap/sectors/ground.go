package sectors

import (
	"math"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/basemap/mercator"
	"hivemesh/node/basemap/roads"
)

const (
	// fine is the number of steps in the side of a cell. Positions are whole steps, so that all processors get the same results.
	fine = 64
	// outside is the label of cells that are not divided, and unlabelled that of the others before the first cut.
	outside, unlabelled = 0, 1
	// laneEffort is the effort of searching along a road for the length of a cell, where that of an open cell is 1. It stands for
	// the yards on both sides, and makes sectors smaller among houses.
	laneEffort = 5
	// sectorEffort is that of a sector in open country with a road or two.
	sectorEffort = sideCells * sideCells * 5 / 4
	// maxSteps bounds the work of drawing lines. A town's streets need a tenth of it.
	maxSteps = 4_000_000
)

// What it costs to cut along one edge of a cell.
const (
	costMain  = 24  // a main road or a river
	costLane  = 40  // a lane
	costMinor = 56  // a path or a ditch
	costOpen  = 240 // nothing that can be seen
)

// xy is a position in steps from the raster's upper left corner.
type xy struct{ x, y int }

// pull moves a corner of the raster onto a line that passes within half a cell.
type pull struct {
	x, y int8
	rank uint8 // the higher one wins; 0: no line passes
}

// Ranks of pulls. The end of a segment has one more than its other points.
const rankMinor, rankMain, rankOutline = 1, 3, 5

// ground is a square raster. A cell and its upper left corner have the same index. The outermost cells are outside, so every
// other cell has eight neighbours.
type ground struct {
	n      int     // cells in a row
	origin xy      // in the plane of package mercator
	unit   int     // the side of a cell in that plane
	metres float64 // the same in metres
	middle alerts.Point

	label  []int32    // the piece of each cell
	labels int32      // the highest label so far
	effort []uint8    // of searching each cell
	cost   [2][]uint8 // of the edge from each corner to the south, and to the east
	pulls  []pull
	steps  int // drawn so far
}

func newGround(middle alerts.Point, n int, metres float64) *ground {
	const equator = 40_075_016.686 // metres
	perUnit := equator / (1 << mercator.Bits) * max(math.Cos(middle.Lat*math.Pi/180), 0.05)
	x, y := mercator.Project(middle)
	g := &ground{n: n, unit: max(1, int(math.Round(metres/perUnit))), middle: middle, labels: unlabelled}
	g.origin, g.metres = xy{int(x) - n/2*g.unit, int(y) - n/2*g.unit}, float64(g.unit)*perUnit
	g.label, g.effort, g.pulls = make([]int32, n*n), make([]uint8, n*n), make([]pull, n*n)
	g.cost = [2][]uint8{slices.Repeat([]uint8{costOpen}, n*n), slices.Repeat([]uint8{costOpen}, n*n)}
	for row := 1; row < n-1; row++ {
		for cell := row*n + 1; cell < (row+1)*n-1; cell++ {
			g.label[cell] = unlabelled
		}
	}
	return g
}

func (g *ground) halfWidth() float64 { return float64(g.n/2) * g.metres }

func (g *ground) corner(index int) xy { return xy{index % g.n * fine, index / g.n * fine} }

func (g *ground) locate(p alerts.Point) xy {
	x, y := mercator.Project(p)
	to := func(units int) int { // limited, so that products fit into 64 bits and positions into 32
		return int(min(max(math.Round(float64(units)*fine/float64(g.unit)), -1<<29), 1<<29))
	}
	return xy{to(int(x) - g.origin.x), to(int(y) - g.origin.y)}
}

func (g *ground) place(p xy) alerts.Point {
	to := func(origin, steps int) int32 {
		return int32(min(max(int64(origin)+int64(steps)*int64(g.unit)/fine, 0), 1<<mercator.Bits))
	}
	return mercator.Place(to(g.origin.x, p.x), to(g.origin.y, p.y))
}

// drawMap makes the edges along the map's lines cheap to cut. Cells are scale times as wide as usual.
func (g *ground) drawMap(m Map, scale int) {
	for cell := range g.effort {
		g.effort[cell] = uint8(scale * scale)
	}
	for _, b := range m(g.middle, g.halfWidth()) {
		cost, rank := uint8(costMinor), uint8(rankMinor)
		switch b.Size {
		case roads.Main:
			cost, rank = costMain, rankMain
		case roads.Lane:
			cost = costLane
		}
		g.drawLine(b.Points, rank, func(axis, corner int) {
			g.cost[axis][corner] = min(g.cost[axis][corner], cost)
			if !b.Water {
				g.effort[corner] = uint8(scale * (scale + laneEffort))
			}
		})
	}
}

// drawOutline pulls corners onto an outline, and calls inside for each cell whose middle it encloses.
func (g *ground) drawOutline(o alerts.Outline, inside func(cell int)) {
	corners := o.Corners()
	if len(corners) < 3 {
		return
	}
	corners = append(corners, corners[0])
	g.drawLine(corners, rankOutline, func(int, int) {})
	crossings := map[int][]int{} // by row, the first cell to the right of each
	b := g.locate(corners[0])
	for _, p := range corners[1:] {
		a := b
		b = g.locate(p)
		for row := max(0, firstCell(min(a.y, b.y))); row < min(g.n, firstCell(max(a.y, b.y))); row++ {
			x := a.x + int(int64(b.x-a.x)*int64(row*fine+fine/2-a.y)/int64(b.y-a.y))
			crossings[row] = append(crossings[row], min(max(firstCell(x), 0), g.n))
		}
	}
	for row, at := range crossings {
		slices.Sort(at)
		for k := 1; k < len(at); k += 2 {
			for x := at[k-1]; x < at[k]; x++ {
				inside(row*g.n + x)
			}
		}
	}
}

// firstCell returns the first row or column whose middle lies beyond a position. It is also the nearest corner.
func firstCell(steps int) int { return int(math.Floor(float64(steps+fine/2) / fine)) }

// drawLine pulls the corners along a line onto it, and calls edge for the edges that join them.
func (g *ground) drawLine(line []alerts.Point, rank uint8, edge func(axis, corner int)) {
	var a xy
	for k, p := range line {
		b := g.locate(p)
		if k > 0 && max(a.x, b.x) >= 0 && max(a.y, b.y) >= 0 && min(a.x, b.x) <= g.n*fine && min(a.y, b.y) <= g.n*fine {
			g.drawSegment(a, b, rank, edge)
		}
		a = b
	}
}

func (g *ground) drawSegment(a, b xy, rank uint8, edge func(axis, corner int)) {
	steps := max(a.x-b.x, b.x-a.x, a.y-b.y, b.y-a.y)/(fine/4) + 1
	if g.steps+steps > maxSteps {
		return
	}
	g.steps += steps
	last := xy{-1, -1}
	for k := 0; k <= steps; k++ {
		p := xy{a.x + int(int64(b.x-a.x)*int64(k)/int64(steps)), a.y + int(int64(b.y-a.y)*int64(k)/int64(steps))}
		c := xy{firstCell(p.x), firstCell(p.y)}
		if min(c.x, c.y) < 0 || max(c.x, c.y) >= g.n {
			last = xy{-1, -1}
			continue
		}
		if k == 0 || k == steps {
			g.pullTo(c, p, rank+1)
		} else {
			g.pullTo(c, p, rank)
		}
		if last.x >= 0 && c.x != last.x && c.y != last.y { // through the middle of a cell: either way round is right
			g.pullTo(xy{c.x, last.y}, p, rank)
			g.pullTo(xy{last.x, c.y}, p, rank)
		}
		if last.x >= 0 && c.x != last.x {
			edge(1, last.y*g.n+min(c.x, last.x))
		}
		if last.x >= 0 && c.y != last.y {
			edge(0, min(c.y, last.y)*g.n+c.x)
		}
		last = c
	}
}

// pullTo moves the corner in column c.x and row c.y towards p, unless something more important or nearer has moved it.
func (g *ground) pullTo(c, p xy, rank uint8) {
	const most = fine/2 - 1 // two corners never meet
	x, y := min(max(p.x-c.x*fine, -most), most), min(max(p.y-c.y*fine, -most), most)
	was := &g.pulls[c.y*g.n+c.x]
	if rank > was.rank || rank == was.rank && x*x+y*y < int(was.x)*int(was.x)+int(was.y)*int(was.y) {
		*was = pull{int8(x), int8(y), rank}
	}
}
