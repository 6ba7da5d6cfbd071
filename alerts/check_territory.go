package alerts

import (
	"fmt"
	"math"
)

// Limits of a territory.
const (
	// MaxAreas limits the areas: a large county has 400 villages and 2,000 grids.
	MaxAreas = 5000
	// MaxVertices limits the points of one ring. Every station checks it, so it cannot be raised; a longer border is
	// recorded as several polygons.
	MaxVertices = 1000
	// MaxRings limits the rings of one polygon: the outline and its holes.
	MaxRings = 20

	maxAreaPeople = 50
	maxAreaRadius = 100_000 // metres
	// borderSlack is how far an area may extend beyond its parent, in metres: two maps never have exactly the same
	// border.
	borderSlack = 60
)

// inArea adds a mistake in an area. Clerks know an area by its name alone.
func (p *problems) inArea(wrong bool, a *Area, zh, en string, args ...any) {
	if wrong {
		*p = append(*p, Mistakef("“%[3]s”：%[4]s", "feature %q (%s %s): %s", a.ID, a.Kind, a.Name, Textf(zh, en, args...)))
	}
}

func (p *problems) point(where string, at Point) {
	err := at.Check()
	if err != nil && at.Lat > 90 && at.Lon >= -90 && at.Lon <= 90 {
		err = fmt.Errorf("latitude %v: longitude comes first in GeoJSON; the two look swapped", at.Lat)
	}
	if err != nil {
		*p = append(*p, fmt.Errorf("%s: %w", where, err))
	}
}

// ring checks that a ring is closed, has an area and does not cross itself.
func (p *problems) ring(where string, ring []Point) {
	before := len(*p)
	p.bad(len(ring) < 4, "%s: %d points: a ring has at least 4, the last being the first again", where, len(ring))
	p.bad(len(ring) > MaxVertices, "%s: %d points, at most %d are taken: simplify it", where, len(ring), MaxVertices)
	if len(*p) > before {
		return
	}
	for k, at := range ring {
		p.point(fmt.Sprintf("%s, point %d", where, k+1), at)
		if len(*p) > before {
			return
		}
	}
	p.bad(ring[0] != ring[len(ring)-1], "%s: not closed: repeat its first point at its end", where)
	if i, j, cross := Crossing(ring); cross {
		p.bad(true, "%s: it crosses itself: the line after point %d and the line after point %d; draw it anew there", where, i+1, j+1)
	}
}

// Crossing returns the first points of two edges of a closed ring that cross.
func Crossing(ring []Point) (i, j int, found bool) {
	const run = 32 // edges that are passed over at once if their box is elsewhere
	var boxes []box
	for k := 0; k+1 < len(ring); k += run {
		boxes = append(boxes, boxOf([][][]Point{{ring[k:min(k+run+1, len(ring))]}}))
	}
	for i := 0; i+1 < len(ring); i++ {
		for j := i + 2; j+1 < len(ring); j++ {
			if j%run == 0 && !boxes[j/run].meets(boxes[i/run]) {
				j += run - 1
				continue
			}
			if i == 0 && j+2 == len(ring) {
				continue // the first and the last edge share a point
			}
			if cross(ring[i], ring[i+1], ring[j], ring[j+1]) {
				return i, j, true
			}
		}
	}
	return 0, 0, false
}

// cross reports whether the segments ab and cd cross between their end points.
func cross(a, b, c, d Point) bool {
	return side(a, b, c)*side(a, b, d) < 0 && side(c, d, a)*side(c, d, b) < 0
}

// side is positive or negative depending on which side of the line ab the point c lies.
func side(a, b, c Point) float64 {
	return float64((b.Lon-a.Lon)*(c.Lat-a.Lat)) - float64((b.Lat-a.Lat)*(c.Lon-a.Lon))
}

// check checks the areas together: unique ids, existing parents, and that each area lies in its parent.
func (t *Territory) check(p *problems) {
	if len(t.Areas) > MaxAreas {
		*p = append(*p, Mistakef("共有 %d 个区域，最多只能有 %d 个", "%d areas, at most %d are taken", len(t.Areas), MaxAreas))
	}
	if len(t.Grids()) == 0 {
		*p = append(*p, Mistakef("辖区里至少要有一个村或网格，否则说不出事情发生在哪里", "there is no grid: without one no place can be given in words"))
	}
	for k := range t.Areas {
		a := &t.Areas[k]
		p.inArea(t.byID[a.ID] != k, a, "代码与另一个区域的相同", "the id is given twice")
		if a.Parent == "" {
			p.inArea(a.Kind.depth() > AreaTownship.depth(), a, "没有写它属于哪个区域", "it has no parent: name the area that it lies in")
			continue
		}
		at, known := t.byID[a.Parent]
		if !known {
			p.inArea(true, a, "找不到它的上级“%s”，请改正，或把上级区域也加入文件", "there is no area %q that it could lie in: correct parent, or add that area", a.Parent)
			continue
		}
		up := &t.Areas[at]
		if up.Kind.depth() >= a.Kind.depth() {
			p.inArea(true, a, "它的上级“%[4]s”级别不比它高，请改正级别或上级", "its parent %[1]q is a %[2]s, which lies in no %[3]s", a.Parent, up.Kind, a.Kind, up.Name)
			continue
		}
		t.inside(p, a, up)
	}
}

// inside checks that an area lies in its parent. If it does so only after a shift from GCJ-02, the error says so.
func (t *Territory) inside(p *problems, a, up *Area) {
	outside, n := a.outside(up, func(q Point) Point { return q })
	if n == 0 {
		return
	}
	if _, shifted := a.outside(up, fromGCJ); shifted == 0 {
		p.inArea(true, a, "偏出上级“%[2]s”约 500 米，像是高德地图的坐标，请先换算",
			"it lies outside its parent %[1]q, by about 500 m, as GCJ-02 coordinates do: convert them to WGS-84", up.ID, up.Name)
		return
	}
	p.inArea(true, a, "在东经 %.5[2]f、北纬 %.5[3]f 处超出了上级“%[4]s”，请改正边界或上级",
		"it lies outside its parent %[1]q at %.5[2]f, %.5[3]f: correct its outline, or its parent", up.ID, outside.Lon, outside.Lat, up.Name)
}

// outside counts the points of a that lie outside up. For an area given by centre and radius only the centre counts,
// since the radius is an uncertainty.
func (a *Area) outside(up *Area, moved func(Point) Point) (first Point, n int) {
	if !up.Bordered() {
		return first, 0
	}
	look := func(q Point) {
		q = moved(q)
		if up.Reaches(q) {
			return
		}
		if n == 0 {
			first = q
		}
		n++
	}
	if len(a.Outline) == 0 {
		if a.Bordered() {
			look(*a.Centre)
		}
		return first, n
	}
	for _, rings := range a.Outline {
		for _, q := range rings[0] {
			look(q)
		}
	}
	return first, n
}

// Reaches reports whether a point lies in the area, or as near to it as an area within it may extend.
func (a *Area) Reaches(p Point) bool { return a.Contains(p) || a.borders(p) }

// borders reports whether a point is within borderSlack of the area's outline.
func (a *Area) borders(p Point) bool {
	if len(a.Outline) == 0 {
		return a.Centre != nil && a.Centre.Distance(p) <= a.Radius+borderSlack
	}
	const slack = borderSlack / 100_000.0 // in degrees of latitude, rounded up: most edges need no closer look
	for _, rings := range a.Outline {
		for _, ring := range rings {
			for k := 1; k < len(ring); k++ {
				from, to := ring[k-1], ring[k]
				if min(from.Lat, to.Lat)-slack <= p.Lat && p.Lat <= max(from.Lat, to.Lat)+slack && fromLine(p, from, to) <= borderSlack {
					return true
				}
			}
		}
	}
	return false
}

// fromLine returns the distance from p to the segment ab in metres, on a plane.
func fromLine(p, a, b Point) float64 {
	east, north := earthRadius*radians(1)*cos(radians(p.Lat)), earthRadius*radians(1)
	ax, ay := float64((a.Lon-p.Lon)*east), float64((a.Lat-p.Lat)*north)
	bx, by := float64((b.Lon-p.Lon)*east), float64((b.Lat-p.Lat)*north)
	dx, dy := bx-ax, by-ay
	along := 0.0
	if length := float64(dx*dx) + float64(dy*dy); length > 0 {
		along = math.Max(0, math.Min(1, -(float64(ax*dx)+float64(ay*dy))/length))
	}
	return hypot(ax+float64(along*dx), ay+float64(along*dy))
}
