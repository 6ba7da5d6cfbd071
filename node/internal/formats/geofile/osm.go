package geofile

import (
	"cmp"
	"math"
	"slices"

	"hivemesh/alerts"
)

// The layers that OpenStreetMap is sorted into. Features have its tags as properties.
const (
	OSMRoads      = "roads" // with railways, and with what is planned or abandoned
	OSMWater      = "water"
	OSMBuildings  = "buildings"
	OSMLanduse    = "landuse"
	OSMPlaces     = "places"
	OSMBoundaries = "boundaries" // administrative areas that are whole in the extract, with name and admin_level
	OSMEmergency  = "emergency"  // what has that tag, such as hydrants, and ponds that are mapped as a point; only from Layers
)

const (
	// MaxNodes bounds the points of an extract within the box. Each takes 16 bytes; a county has a few hundred thousand.
	MaxNodes = 6_000_000
	// maxMembers bounds the points of ways and the members of relations that are kept.
	maxMembers = 2 * MaxNodes
)

// osmLayers says which key puts an element into which layer; the first that it has counts.
var osmLayers = []struct{ key, layer string }{
	{"highway", OSMRoads}, {"railway", OSMRoads}, {"building", OSMBuildings}, {"waterway", OSMWater}, {"water", OSMWater},
	{"boundary", OSMBoundaries}, {"natural", OSMLanduse}, {"landuse", OSMLanduse}, {"leisure", OSMLanduse}, {"amenity", OSMLanduse},
}

// osmTags are the tags that are kept.
var osmTags = []string{"highway", "railway", "building", "waterway", "water", "boundary", "natural", "landuse", "leisure", "amenity", "place",
	"name", "name:zh", "ref", "admin_level", "type", "area", "abandoned", "disused", "emergency", "defibrillator:location"}

// spot is a position in units of 1e-7 degrees, as OpenStreetMap has it. The zero spot is a node that is not in the extract.
type spot struct{ lon, lat int32 }

func spotAt(lon, lat float64) spot {
	if !(position{lon, lat}).onEarth() {
		return spot{}
	}
	return spot{int32(math.Round(lon * 1e7)), int32(math.Round(lat * 1e7))}
}

func (s spot) position() position { return position{float64(s.lon) / 1e7, float64(s.lat) / 1e7} }

type tags map[string]any

// with returns the tags with one more, if it is of those that are kept.
func (t tags) with(key, value string) tags {
	if !slices.Contains(osmTags, key) {
		return t
	}
	if t == nil {
		t = tags{}
	}
	t[key] = value
	return t
}

func (t tags) layer() string {
	for _, l := range osmLayers {
		switch v := t[l.key]; {
		case v == nil, v == "no", l.key == "boundary" && v != "administrative":
		case l.key == "natural" && v == "water":
			return OSMWater
		default:
			return l.layer
		}
	}
	return ""
}

// way has the ids of its nodes, or their spots where Overpass was asked for geometry.
type way struct {
	id    int64
	tags  tags
	nodes []int64
	spots []spot
}

// member is a way in a relation.
type member struct {
	way
	inner bool
}

type relation struct {
	tags    tags
	members []member
}

// scanner reads a file into e. It is called twice, for nodes and then for the rest: Overpass writes ways before their nodes.
type scanner func(e *extract, nodes bool) error

type node struct {
	id int64
	at spot
}

// extract gathers what is within the box.
type extract struct {
	*reader
	nodes     []node
	ways      map[int64][]spot
	relations []relation
	members   int
	layers    map[string]*collection
}

func (r *reader) osm(scan scanner) error {
	r.found.OpenStreetMap = true
	names := []string{OSMRoads, OSMWater, OSMBuildings, OSMLanduse, OSMPlaces, OSMBoundaries, OSMEmergency}
	e := &extract{reader: r, ways: map[int64][]spot{}, layers: map[string]*collection{}}
	for _, name := range names {
		e.layers[name] = new(collection)
	}
	before := r.left
	if err := scan(e, true); err != nil {
		return damaged(err)
	}
	slices.SortFunc(e.nodes, func(a, b node) int { return cmp.Compare(a.id, b.id) })
	if err := scan(e, false); err != nil {
		return damaged(err)
	}
	for _, rel := range e.relations {
		if err := e.area(rel); err != nil {
			return err
		}
	}
	if r.left == before && !r.found.Cut {
		return alerts.Mistakef("这份 OpenStreetMap 数据里没有带坐标的道路、水系、房屋、地名或边界。用 Overpass 查询时请以 out geom 结尾",
			"this extract of OpenStreetMap has no roads, water, buildings, places or boundaries with coordinates; end an Overpass query with: out geom")
	}
	e.nodes, e.ways, e.relations = nil, nil, nil
	for _, name := range names {
		if err := r.deliver(name, e.layers[name]); err != nil {
			return err
		}
		delete(e.layers, name)
	}
	return nil
}

// keeps reports whether a spot is within the box.
func (e *extract) keeps(at spot) bool {
	p := at.position()
	in := e.within.meets(Box{p[0], p[1], p[0], p[1]})
	e.found.Cut = e.found.Cut || !in && at != spot{}
	return in && at != spot{}
}

func (e *extract) node(id int64, at spot, t tags) error {
	if !e.keeps(at) {
		return nil
	}
	if e.nodes = append(e.nodes, node{id, at}); len(e.nodes) > MaxNodes {
		return tooMuch()
	}
	if e.emergency && (t["emergency"] != nil || t["water"] != nil) {
		return e.add(e.layers[OSMEmergency], t, shape{points: []position{at.position()}})
	}
	if t["place"] == nil || t["name"] == nil && t["name:zh"] == nil {
		return nil
	}
	return e.add(e.layers[OSMPlaces], t, shape{points: []position{at.position()}})
}

func (e *extract) count(members int) error {
	if e.members += members; e.members > maxMembers {
		return tooMuch()
	}
	return nil
}

func (e *extract) way(w way) error {
	if w.spots == nil {
		w.spots = make([]spot, len(w.nodes))
		for k, id := range w.nodes {
			if at, ok := slices.BinarySearchFunc(e.nodes, id, func(n node, id int64) int { return cmp.Compare(n.id, id) }); ok {
				w.spots[k] = e.nodes[at].at
			}
		}
	}
	if !slices.ContainsFunc(w.spots, e.keeps) {
		return nil
	}
	e.ways[w.id] = w.spots
	if err := e.count(len(w.spots) + 4); err != nil { // a way itself takes as much as four of its points
		return err
	}
	layer, lines := w.tags.layer(), runs(w.spots)
	if is := w.tags["emergency"]; e.emergency && (is == "fire_water_pond" || is == "water_tank") {
		layer = OSMEmergency
	}
	linear := layer == OSMRoads && w.tags["area"] != "yes" || w.tags["waterway"] != nil && w.tags["waterway"] != "riverbank"
	switch {
	case layer == "", layer == OSMBoundaries && w.tags["name"] == nil: // a piece of a relation's outline
		return nil
	case linear:
		return e.add(e.layers[layer], w.tags, shape{lines: lines})
	case len(w.spots) > 3 && w.spots[0] == w.spots[len(w.spots)-1] && !slices.Contains(w.spots, spot{}):
		return e.add(e.layers[layer], w.tags, shape{polygons: [][][]position{lines}})
	}
	return nil
}

// runs returns the stretches of a way whose nodes are in the extract. A gap is never bridged: that would invent a road.
func runs(spots []spot) (lines [][]position) {
	var line []position
	for k, s := range spots {
		if s != (spot{}) {
			line = append(line, s.position())
		}
		if s == (spot{}) || k == len(spots)-1 {
			if len(line) > 1 {
				lines = append(lines, line)
			}
			line = nil
		}
	}
	return lines
}

func (e *extract) relation(r relation) error {
	if is := r.tags["type"]; is != "multipolygon" && is != "boundary" || r.tags.layer() == "" {
		return nil
	}
	e.relations = append(e.relations, r)
	return e.count(8 * (len(r.members) + 4))
}

// area adds a relation, if all of its outline is in the extract.
func (e *extract) area(r relation) error {
	pieces := map[bool][][]spot{}
	for _, m := range r.members {
		if m.spots == nil {
			m.spots = e.ways[m.id]
		}
		if len(m.spots) > 1 && !slices.Contains(m.spots, spot{}) {
			pieces[m.inner] = append(pieces[m.inner], m.spots)
		} else if !m.inner {
			return nil
		}
		if err := e.count(len(m.spots) / 4); err != nil { // many relations may share a long way
			return err
		}
	}
	outers, whole := join(pieces[false])
	if !whole || len(outers) == 0 {
		return nil
	}
	holes, _ := join(pieces[true])
	polygons, err := nest(outers, holes)
	if err != nil {
		return err
	}
	return e.add(e.layers[r.tags.layer()], r.tags, shape{polygons: polygons})
}

// join puts ways together, end to end, and returns the rings that close. whole: all of them do.
func join(pieces [][]spot) (rings [][]position, whole bool) {
	ends, used := map[spot][]int{}, make([]bool, len(pieces))
	for k, p := range pieces {
		ends[p[0]], ends[p[len(p)-1]] = append(ends[p[0]], k), append(ends[p[len(p)-1]], k)
	}
	whole = true
	for k, first := range pieces {
		if used[k] {
			continue
		}
		used[k] = true
		ring := slices.Clone(first)
		for end := ring[len(ring)-1]; end != ring[0] && len(ends[end]) > 0; end = ring[len(ring)-1] {
			next := ends[end][0]
			if ends[end] = ends[end][1:]; used[next] {
				continue
			}
			used[next] = true
			if ring = append(ring[:len(ring)-1], pieces[next]...); pieces[next][0] != end {
				slices.Reverse(ring[len(ring)-len(pieces[next]):])
			}
		}
		if len(ring) > 3 && ring[0] == ring[len(ring)-1] {
			rings = append(rings, runs(ring)...)
		} else {
			whole = false
		}
	}
	return rings, whole
}
