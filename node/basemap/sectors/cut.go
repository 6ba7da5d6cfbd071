package sectors

import (
	"cmp"
	"slices"
)

const (
	// largest is the effort up to which a piece is one sector, in percent of the usual effort.
	largest = 140
	// leeway is how far a cut may stray from the even one to follow a road, in percent of the piece's effort. A split, which has no
	// further cuts to even it out, looks further.
	leeway, splitLeeway = 20, 30
	// thinnest is the highest ratio of a sector's perimeter, squared, to its area. A square has 16, a rectangle of 1 to 12 has 56.
	thinnest = 56
	// crumbCells is the size below which ground between kept sectors gets no sector: it is seen from both sides.
	crumbCells = 16
)

// piece is a set of cells that are joined by their edges.
type piece struct {
	label     int32
	cells     []int32
	effort    int
	perimeter int
}

func (p *piece) thin() bool { return p.perimeter*p.perimeter > thinnest*len(p.cells) }

// crumb reports whether a piece is too small or narrow to be drawn.
func (p *piece) crumb() bool { return len(p.cells) < crumbCells || len(p.cells) < p.perimeter }

// freePieces returns the ground that is to be divided.
func (g *ground) freePieces() []*piece {
	cells := make([]int32, 0, len(g.label))
	for cell, l := range g.label {
		if l == unlabelled {
			cells = append(cells, int32(cell))
		}
	}
	return g.withoutCrumbs(g.pieces(cells))
}

func (g *ground) withoutCrumbs(pieces []*piece) []*piece {
	return slices.DeleteFunc(pieces, func(p *piece) bool {
		if p.crumb() {
			g.relabel(p.cells, outside)
		}
		return p.crumb()
	})
}

func (g *ground) relabel(cells []int32, label int32) {
	for _, cell := range cells {
		g.label[cell] = label
	}
}

// pieces groups cells into pieces of equal label, and gives each a new label.
func (g *ground) pieces(cells []int32) (out []*piece) {
	old, n := g.labels, int32(g.n)
	found := make([]int32, 0, len(cells))
	for _, first := range cells {
		was := g.label[first]
		if was > old {
			continue
		}
		g.labels++
		p, from := &piece{label: g.labels}, len(found)
		g.label[first], found = p.label, append(found, first)
		for k := from; k < len(found); k++ {
			cell := found[k]
			p.effort += int(g.effort[cell])
			for _, next := range [...]int32{cell - 1, cell + 1, cell - n, cell + n} {
				if l := g.label[next]; l == was {
					g.label[next], found = p.label, append(found, next)
				} else if l != p.label {
					p.perimeter++
				}
			}
		}
		p.cells = slices.Clip(found[from:])
		out = append(out, p)
	}
	return out
}

// blocks cuts a piece along all main roads and rivers, so that a searcher seldom has to cross one.
func (g *ground) blocks(p *piece, effort int) []*piece {
	n := int32(g.n)
	var todo []int32
	for _, first := range p.cells {
		if g.label[first] != p.label {
			continue
		}
		g.labels++
		reach := func(cell int32, cost uint8) {
			if g.label[cell] == p.label && cost > costMain {
				g.label[cell], todo = g.labels, append(todo, cell)
			}
		}
		for reach(first, costOpen); len(todo) > 0; {
			cell := todo[len(todo)-1]
			todo = todo[:len(todo)-1]
			reach(cell-1, g.cost[0][cell])
			reach(cell+1, g.cost[0][cell+1])
			reach(cell-n, g.cost[1][cell])
			reach(cell+n, g.cost[1][cell+n])
		}
	}
	return g.mergeSlivers(g.pieces(p.cells), effort)
}

// divide cuts the free ground into pieces of about the given effort that have no holes.
func (g *ground) divide(effort int) (done []*piece) {
	var todo []*piece
	for _, p := range g.freePieces() {
		todo = append(todo, g.blocks(p, effort)...)
	}
	for len(todo) > 0 {
		p := todo[len(todo)-1]
		todo = todo[:len(todo)-1]
		var parts []*piece
		if p.effort*100 > effort*largest {
			sectors := max(2, (p.effort+effort/2)/effort)
			parts = g.cutBest(p, g.seams(p, 100*(sectors/2)/sectors, leeway, false), effort)
		}
		if parts == nil {
			hole := g.holeIn(p)
			if hole < 0 {
				done = append(done, p)
				continue
			}
			parts = g.cutThrough(p, hole, effort)
		}
		todo = append(todo, parts...)
	}
	return done
}

// halve cuts a piece once; nil: no cut leaves useful parts.
func (g *ground) halve(p *piece) []*piece {
	for _, s := range g.seams(p, 50, splitLeeway, true) {
		parts := g.mergeSlivers(g.cut(p, s), p.effort/2)
		if len(parts) == 2 {
			return parts
		}
		g.relabel(p.cells, p.label)
	}
	return nil
}

// cutBest cuts a piece along the first seam that leaves useful parts; nil: none does.
func (g *ground) cutBest(p *piece, seams []seam, effort int) []*piece {
	for _, s := range seams {
		if parts := g.mergeSlivers(g.cut(p, s), min(effort, p.effort/2)); len(parts) > 1 {
			return parts
		}
		g.relabel(p.cells, p.label)
	}
	return nil
}

// cutThrough opens a hole with a straight cut through one of its corners, even if that leaves slivers.
func (g *ground) cutThrough(p *piece, corner, effort int) []*piece {
	seams := []seam{g.straight(0, corner%g.n), g.straight(1, corner/g.n)}
	if parts := g.cutBest(p, seams, effort); parts != nil {
		return parts
	}
	return g.withoutCrumbs(g.cut(p, seams[0]))
}

// cut returns the parts into which a seam cuts a piece.
func (g *ground) cut(p *piece, s seam) []*piece {
	g.labels++
	for _, cell := range p.cells {
		if across, along := g.split(cell, s.axis); across < s.at[along] {
			g.label[cell] = g.labels
		}
	}
	return g.pieces(p.cells)
}

// mergeSlivers joins each part that is much smaller than a sector of the given effort, or thin, to the part with which it has the
// longest border. The smallest go first. Together the parts are one piece.
func (g *ground) mergeSlivers(parts []*piece, effort int) []*piece {
	slices.SortStableFunc(parts, func(a, b *piece) int { return cmp.Compare(a.effort, b.effort) })
	left := map[int32]*piece{}
	for _, p := range parts {
		left[p.label] = p
	}
	for _, p := range parts {
		if len(left) == 1 || p.effort >= effort/3 && !p.crumb() && (p.effort >= 2*effort || !p.thin()) {
			continue
		}
		delete(left, p.label)
		into, shared := g.longestNeighbour(p, left)
		g.relabel(p.cells, into.label)
		into.cells, into.effort = append(into.cells, p.cells...), into.effort+p.effort
		into.perimeter += p.perimeter - 2*shared
	}
	return slices.DeleteFunc(parts, func(p *piece) bool { return left[p.label] == nil })
}

// longestNeighbour returns which of others has the longest border with p, and its length.
func (g *ground) longestNeighbour(p *piece, others map[int32]*piece) (best *piece, length int) {
	shared, n := map[int32]int{}, int32(g.n)
	for _, cell := range p.cells {
		for _, next := range [...]int32{cell - 1, cell + 1, cell - n, cell + n} {
			if l := g.label[next]; l != p.label && others[l] != nil {
				if shared[l]++; shared[l] > length {
					best, length = others[l], shared[l]
				}
			}
		}
	}
	return best, length
}
