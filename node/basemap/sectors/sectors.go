package sectors

import (
	"cmp"
	"math"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/basemap/roads"
)

const (
	// walkSide is the side of a sector in open country, in metres: half an hour's walk of 2 km covers it, looking 25 m to each
	// side. Somebody who rides or drives is looked for along the roads, and from further away.
	walkSide, rideSide, driveSide = 320, 640, 960
	// sideCells is the side of such a sector in cells, and rasterCells that of the raster, which holds about 200 sectors.
	sideCells, rasterCells = 32, 14 * sideCells
	// maxScale is how many times wider cells become when the nearer ground has sectors already. The raster then holds more than
	// alerts.MaxSectors.
	maxScale = 3
	// firstSides is the radius that is divided even while the ring is smaller, in sides of a sector.
	firstSides = 2
	// headingPull makes ground in the reported heading as likely as ground behind at half the distance.
	headingPull = 1.0 / 3
	// behindSides puts ground behind the reported heading so many sides of a sector further away: after some two dozen sectors ahead.
	// It is not left out, since people turn.
	behindSides = 3
	// splitCells is the width in cells of a sector that is split, and leastSplit the least width in metres.
	splitCells, leastSplit = 120, 60
)

// Map returns the roads and waterways within so many metres north, south, east and west of a place. It may return more, or none.
type Map func(middle alerts.Point, metres float64) []roads.Border

// Search says what to divide.
type Search struct {
	Around  alerts.Point
	Ring    float64 // metres; no sector lies wholly outside, unless the ring is very small
	Travel  alerts.Travel
	Heading string           // as in a clue; empty: unknown
	Count   int              // the most sectors wanted
	Kept    []alerts.Outline // ground to leave out
}

// Division is a set of new sectors that fits into one event.
type Division struct {
	Outlines []alerts.Outline // the likeliest first
	ByMap    bool             // some of the new borders follow the map
	Radius   float64          // metres within which all ground now has a sector; 0 after a split
}

// Divide returns the likeliest sectors on the ground that is not kept. Sectors are smaller where there are many lanes.
func Divide(s Search, m Map) Division {
	side := sideFor(s.Travel)
	ring := side * max(firstSides, math.Ceil(s.Ring/side))
	count := max(0, min(s.Count, alerts.MaxSectorsDrawn))
	for scale := 1; ; scale++ {
		g := newGround(s.Around, rasterCells, side*float64(scale)/sideCells)
		g.drawMap(m, scale)
		for _, o := range s.Kept {
			g.drawOutline(o, func(cell int) { g.label[cell] = outside })
		}
		pieces := g.divide(sectorEffort)
		reach := min(ring, g.halfWidth()-side) // pieces at the raster's edge end at no road
		all := g.rank(pieces, s.Around, s.Heading)
		within := slices.DeleteFunc(slices.Clone(all), func(r ranked) bool { return r.metres >= reach })
		if len(within) < count && reach < ring && scale < maxScale {
			continue
		}
		d := g.division(pieces, within[:min(count, len(within))])
		d.Radius = reach
		for _, left := range within[len(d.Outlines):] {
			d.Radius = min(d.Radius, left.metres)
		}
		return d
	}
}

// Split cuts a sector in two, of which the one that is likelier for s comes first. It returns no outlines for a sector that is
// too small or too thin.
func Split(sector alerts.Outline, s Search, m Map) Division {
	corners := sector.Corners()
	if len(corners) < 3 {
		return Division{}
	}
	middle, width := extent(corners)
	if width < leastSplit {
		return Division{}
	}
	g := newGround(middle, splitCells+8, width/splitCells)
	g.drawMap(m, 1)
	free := slices.Clone(g.label)
	clear(g.label)
	g.drawOutline(sector, func(cell int) { g.label[cell] = free[cell] })
	whole := g.freePieces()
	if len(whole) != 1 {
		return Division{}
	}
	halves := g.halve(whole[0])
	if len(halves) != 2 || slices.ContainsFunc(halves, func(p *piece) bool { return g.holeIn(p) >= 0 }) {
		return Division{}
	}
	if d := g.division(halves, g.rank(halves, s.Around, s.Heading)); len(d.Outlines) == 2 {
		return d
	}
	return Division{}
}

func sideFor(t alerts.Travel) float64 {
	switch t {
	case alerts.ByBicycle, alerts.ByETrike:
		return rideSide
	case alerts.ByCar:
		return driveSide
	}
	return walkSide
}

// extent returns the middle of the rectangle around corners, and its longer side in metres.
func extent(corners []alerts.Point) (middle alerts.Point, width float64) {
	lo, hi := corners[0], corners[0]
	for _, p := range corners {
		lo, hi = alerts.Point{Lon: min(lo.Lon, p.Lon), Lat: min(lo.Lat, p.Lat)}, alerts.Point{Lon: max(hi.Lon, p.Lon), Lat: max(hi.Lat, p.Lat)}
	}
	middle = alerts.Point{Lon: (lo.Lon + hi.Lon) / 2, Lat: (lo.Lat + hi.Lat) / 2}
	return middle, max(lo.Distance(alerts.Point{Lon: hi.Lon, Lat: lo.Lat}), lo.Distance(alerts.Point{Lon: lo.Lon, Lat: hi.Lat}))
}

// ranked is a piece with the distance of its nearest cell from the sighting.
type ranked struct {
	*piece
	metres   float64
	unlikely int // the distance of its likeliest cell, less in the heading and more against it
}

// rank orders pieces by their likeliest cell, so that any number of the first ones leaves no gaps. Those behind come late.
func (g *ground) rank(pieces []*piece, from alerts.Point, heading string) []ranked {
	var east, south float64
	if k := slices.Index([]string{"n", "ne", "e", "se", "s", "sw", "w", "nw"}, heading); k >= 0 {
		east, south = headingPull*math.Sin(float64(k)*math.Pi/4), -headingPull*math.Cos(float64(k)*math.Pi/4)
	}
	at := g.locate(from)
	out := make([]ranked, len(pieces))
	for k, p := range pieces {
		nearest, likeliest := math.Inf(1), math.Inf(1)
		var sumAhead, mostAhead float64
		for _, cell := range p.cells {
			c := g.corner(int(cell))
			x, y := float64(c.x+fine/2-at.x), float64(c.y+fine/2-at.y)
			far := math.Sqrt(x*x + y*y)
			nearest, likeliest = min(nearest, far), min(likeliest, far-x*east-y*south)
			ahead := (x*east + y*south) / headingPull
			sumAhead, mostAhead = sumAhead+ahead, max(mostAhead, ahead)
		}
		crossed := nearest <= fine && mostAhead > fine // the way begins in it
		behind := sumAhead/float64(len(p.cells)) < -fine && !crossed
		if behind {
			likeliest += behindSides * sideCells * fine
		}
		out[k] = ranked{p, math.Round(nearest / fine * g.metres), int(math.Round(likeliest))}
	}
	slices.SortStableFunc(out, func(a, b ranked) int { return cmp.Compare(a.unlikely, b.unlikely) })
	return out
}

// division returns the outlines of the chosen pieces, as many as fit into an event.
func (g *ground) division(all []*piece, chosen []ranked) (d Division) {
	outlines, size := g.outlines(all), 0
	for _, p := range chosen {
		o := outlines[p.label]
		if size += len(o); size > alerts.MaxOutlineBytes {
			break
		}
		d.Outlines, d.ByMap = append(d.Outlines, o), d.ByMap || g.followsMap(p.piece)
	}
	return d
}
