package alerts

import (
	"cmp"
	"math"
	"slices"
)

// AreaKind is the type of an area. Each area lies in one of a wider kind.
type AreaKind string

// The kinds of area, widest first.
const (
	AreaCounty   AreaKind = "county"
	AreaTownship AreaKind = "township"
	AreaVillage  AreaKind = "village"
	AreaGrid     AreaKind = "grid"
	AreaStreet   AreaKind = "street"
)

// depth returns the position in that order; 0 is no area.
func (k AreaKind) depth() int {
	return slices.Index([]AreaKind{"", AreaCounty, AreaTownship, AreaVillage, AreaGrid, AreaStreet}, k)
}

// Area is an area of the county. It has an outline, a centre with a radius, or only a name: see Bordered.
type Area struct {
	ID      string
	Name    string
	Kind    AreaKind
	Parent  string      // id of the area in which it lies; empty for the widest
	Outline [][][]Point // polygons with an outer ring and holes; the last point of a ring equals the first
	Centre  *Point
	Radius  float64    // metres
	People  []PersonID // the grid workers and leaders responsible for it

	box     box
	derived bool // from the list of stations
}

// Territory is the map of the county's areas and landmarks. It is never changed while in use; Indexed prepares it for
// queries.
type Territory struct {
	Version   uint64
	Numbered  bool   `json:"-"` // Version 0 is meant: the county file's grids. Otherwise 0 means that the text names no version
	Note      string // says so if positions are schematic
	Areas     []Area
	Landmarks []Landmark

	byID     map[string]int
	own      map[PersonID][]string
	grids    map[string][]int // by the id of their parent
	villages []int            // those with a position, and grounds

	// What WithStations found, by the ids of stations and of areas.
	stations map[StationID]string
	homes    map[string][]ListedStation
	grounds  map[string]bool
}

// Indexed returns a copy with everything that queries need: bounding boxes, centres, and areas by id.
func (t Territory) Indexed() *Territory {
	t.Areas = slices.Clone(t.Areas)
	for k := range t.Areas {
		a := &t.Areas[k]
		if len(a.Outline) > 0 {
			a.box = boxOf(a.Outline)
			centre, radius := a.box.middle(), 0.0
			for _, p := range a.Outline[0][0] {
				radius = max(radius, centre.Distance(p))
			}
			a.Centre, a.Radius = &centre, radius
		}
	}
	t.index()
	return &t
}

func (t *Territory) index() {
	t.byID, t.own, t.grids, t.villages = map[string]int{}, map[PersonID][]string{}, map[string][]int{}, nil
	for k := range t.Areas {
		t.byID[t.Areas[k].ID] = k
	}
	for k := range t.Areas {
		a := &t.Areas[k]
		for _, p := range a.People {
			t.own[p] = append(t.own[p], a.ID)
		}
		if a.Kind == AreaGrid {
			t.grids[a.Parent] = append(t.grids[a.Parent], k)
		}
		if a.Centre != nil && (isVillage(a) || a.Kind == AreaGrid && !isVillage(&t.Areas[t.byID[a.Parent]])) {
			t.villages = append(t.villages, k)
		}
	}
}

// Area returns an area by id, or a grid by name, or nil.
func (t *Territory) Area(id string) *Area {
	if k, ok := t.byID[id]; ok {
		return &t.Areas[k]
	}
	for k := range t.Areas {
		if a := &t.Areas[k]; a.Kind == AreaGrid && a.Name == id && id != "" {
			return a
		}
	}
	return nil
}

// Grids returns all grids.
func (t *Territory) Grids() []*Area {
	var out []*Area
	for k := range t.Areas {
		if t.Areas[k].Kind == AreaGrid {
			out = append(out, &t.Areas[k])
		}
	}
	return out
}

// Contains reports whether the point lies in the area.
func (a *Area) Contains(p Point) bool {
	switch {
	case len(a.Outline) > 0:
		return a.box.has(p) && slices.ContainsFunc(a.Outline, func(rings [][]Point) bool { return inRings(rings, p) })
	case a.Centre != nil && a.Radius > 0:
		return a.Centre.Distance(p) <= a.Radius
	}
	return false
}

// AreaAt returns the smallest area that contains a point, at most as small as a grid, or nil. If circles of the same
// kind overlap, it is the one with the nearest centre.
func (t *Territory) AreaAt(p Point) *Area { return t.areaAt(p, AreaGrid) }

func (t *Territory) areaAt(p Point, deepest AreaKind) *Area {
	var best *Area
	for k := range t.Areas {
		a := &t.Areas[k]
		if a.Kind.depth() > deepest.depth() || best != nil && a.Kind.depth() < best.Kind.depth() || !a.Contains(p) {
			continue
		}
		if best == nil || a.Kind.depth() > best.Kind.depth() || a.Centre.Distance(p) < best.Centre.Distance(p) {
			best = a
		}
	}
	return best
}

// AreaOf says where a place belongs: to the area that it names, else to the village or grid whose border holds its point, else to
// the nearest village if that has no border, else to the wider area around it. It may be nil.
func (t *Territory) AreaOf(p Place) *Area {
	id, coarse := p.Coarse()
	if a := t.Area(id); a != nil {
		return a
	}
	if p.Point == nil || coarse && id == "" { // that point is the centre of a village nearby
		return nil
	}
	in := t.AreaAt(*p.Point)
	near, metres := t.nearestVillage(*p.Point, farthestField, true)
	if near != nil && t.grounds[near.ID] && metres > 0 { // a post's circle is no border between villages
		near, metres = t.nearestVillage(*p.Point, villageReach, false)
	}
	switch {
	case !near.Unbordered():
	case metres == 0: // a neighbourhood may lie within another's border
		return near
	case in == nil, in.Kind == AreaCounty, in.ID == near.Parent, t.grounds[in.ID]:
		return near
	}
	return in
}

// nearestVillage returns the village within reach whose middle is nearest to p, or nil. If grounds is set, those of posts count.
func (t *Territory) nearestVillage(p Point, reach float64, grounds bool) (best *Area, metres float64) {
	const degree = 110_000 // metres of latitude, at least
	for _, k := range t.villages {
		a := &t.Areas[k]
		if math.Abs(a.Centre.Lat-p.Lat)*degree > reach {
			continue
		}
		if d := a.Centre.Distance(p); d < reach && (grounds || !t.grounds[a.ID]) {
			best, reach = a, d
		}
	}
	return best, reach
}

// Nearest returns the grid with the nearest centre: a place between two villages must belong to somebody.
func (t *Territory) Nearest(p Point) *Area {
	var best *Area
	for _, g := range t.Grids() {
		if g.Centre != nil && (best == nil || p.Distance(*g.Centre) < p.Distance(*best.Centre)) {
			best = g
		}
	}
	return best
}

// Enclosing returns the area and all areas that contain it, smallest first.
func (t *Territory) Enclosing(a *Area) []*Area {
	var out []*Area
	for a != nil {
		out = append(out, a)
		if a.Parent == "" {
			break
		}
		a = t.Area(a.Parent) // a parent is always of a wider kind, so there is no cycle
	}
	return out
}

// VillageAround returns the village in which an area lies, or its grid if that is in no village; nil: neither.
func (t *Territory) VillageAround(a *Area) (village *Area) {
	for _, up := range t.Enclosing(a) {
		if up.Kind == AreaVillage || up.Kind == AreaGrid {
			village = up
		}
	}
	return village
}

// VillageOf returns the id of the VillageAround a place; empty: there is none.
func (t *Territory) VillageOf(p Place) string {
	if village := t.VillageAround(t.AreaOf(p)); village != nil {
		return village.ID
	}
	return ""
}

// OwnGrids returns the ids of the areas for which a person is responsible.
func (t *Territory) OwnGrids(p PersonID) []string { return t.own[p] }

// Jurisdiction says who is responsible for a place.
type Jurisdiction struct {
	Grid     string     `json:"grid,omitempty" doc:"id of the grid that contains the place, if any"`
	Path     []string   `json:"path,omitempty" doc:"names of the enclosing areas, widest first"`
	Township string     `json:"township,omitempty" doc:"name of the township, which decides the cell"`
	Level    Level      `json:"level" enum:"village,township,county" doc:"who handles it"`
	Handles  string     `json:"handles,omitempty" doc:"the enclosing area of that level, or the next wider one"`
	People   []PersonID `json:"people,omitempty" doc:"grid workers and leaders responsible for the grid"`
}

// Jurisdiction returns who handles an incident of this level at a place. A point outside all areas belongs to the
// township of the nearest grid.
func (t *Territory) Jurisdiction(p Place, level Level) Jurisdiction {
	j := Jurisdiction{Level: level}
	a := t.AreaOf(p)
	if a == nil && p.Point != nil {
		if near := t.Nearest(*p.Point); near != nil {
			a = t.Area(near.Parent)
		}
	}
	handles := map[Level]AreaKind{LevelVillage: AreaVillage, LevelTownship: AreaTownship, LevelCounty: AreaCounty}[level]
	up := t.Enclosing(a)
	for _, x := range up {
		j.Path = append(j.Path, x.Name)
		if x.Kind == AreaTownship {
			j.Township = x.Name
		}
		if x.Kind == AreaGrid || x.Kind == AreaStreet {
			j.Grid = cmp.Or(j.Grid, x.ID)
			j.People = append(j.People, x.People...)
		}
		// A grid outside any village counts as a village.
		if whole := x.Kind == AreaGrid && !slices.ContainsFunc(up, isVillage); j.Handles == "" && (x.Kind.depth() <= handles.depth() || whole && handles == AreaVillage) {
			j.Handles = x.Name
		}
	}
	if j.Township == "" && p.Point != nil { // in the county's outline, but in no township's
		for _, x := range t.Enclosing(t.Nearest(*p.Point)) {
			if x.Kind == AreaTownship {
				j.Township = x.Name
			}
		}
	}
	slices.Reverse(j.Path)
	return j
}

func isVillage(a *Area) bool { return a.Kind == AreaVillage }

// Township returns the name of a place's township, or that of the nearest grid; empty if the territory has none.
func (t *Territory) Township(p Place) string { return t.Jurisdiction(p, LevelTownship).Township }

// box is a bounding box, which rules out most areas quickly.
type box struct{ west, south, east, north float64 }

func boxOf(polygons [][][]Point) box {
	first := polygons[0][0][0]
	b := box{first.Lon, first.Lat, first.Lon, first.Lat}
	for _, rings := range polygons {
		for _, p := range rings[0] {
			b.west, b.east = min(b.west, p.Lon), max(b.east, p.Lon)
			b.south, b.north = min(b.south, p.Lat), max(b.north, p.Lat)
		}
	}
	return b
}

func (b box) has(p Point) bool {
	return p.Lon >= b.west && p.Lon <= b.east && p.Lat >= b.south && p.Lat <= b.north
}

func (b box) meets(c box) bool {
	return b.west <= c.east && c.west <= b.east && b.south <= c.north && c.south <= b.north
}

func (b box) middle() Point { return Point{Lon: (b.west + b.east) / 2, Lat: (b.south + b.north) / 2} }

// inRings reports whether a point is inside the outer ring and outside all holes. It treats degrees as a plane, which
// is accurate enough for a county that does not cross the 180th meridian.
func inRings(rings [][]Point, p Point) bool {
	if len(rings) == 0 || !inRing(rings[0], p) {
		return false
	}
	return !slices.ContainsFunc(rings[1:], func(hole []Point) bool { return inRing(hole, p) })
}

// inRing uses the even-odd rule with a ray to the east.
func inRing(ring []Point, p Point) bool {
	in := false
	for k := 1; k < len(ring); k++ {
		a, b := ring[k-1], ring[k]
		if (a.Lat > p.Lat) != (b.Lat > p.Lat) && p.Lon < a.Lon+float64((p.Lat-a.Lat)/(b.Lat-a.Lat)*(b.Lon-a.Lon)) {
			in = !in
		}
	}
	return in
}
