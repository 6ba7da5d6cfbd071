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

// divide cuts the free ground into pieces of about the given effort that have no holes.
func (g *ground) divide(effort int) (done []*piece) {
	for todo := g.freePieces(); len(todo) > 0; {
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
// longest border.
func (g *ground) mergeSlivers(parts []*piece, effort int) []*piece {
	for len(parts) > 1 {
		slices.SortStableFunc(parts, func(a, b *piece) int { return cmp.Compare(a.effort, b.effort) })
		k := slices.IndexFunc(parts, func(p *piece) bool { return p.effort < effort/3 || p.crumb() || p.effort < 2*effort && p.thin() })
		if k < 0 {
			break
		}
		sliver := parts[k]
		parts = slices.Delete(parts, k, k+1)
		shared, n := map[int32]int{}, int32(g.n)
		for _, cell := range sliver.cells {
			for _, next := range [...]int32{cell - 1, cell + 1, cell - n, cell + n} {
				if l := g.label[next]; l != sliver.label {
					shared[l]++
				}
			}
		}
		into := slices.MaxFunc(parts, func(a, b *piece) int { return cmp.Compare(shared[a.label], shared[b.label]) })
		g.relabel(sliver.cells, into.label)
		into.cells, into.effort = append(into.cells, sliver.cells...), into.effort+sliver.effort
		into.perimeter += sliver.perimeter - 2*shared[into.label]
	}
	return parts
}
