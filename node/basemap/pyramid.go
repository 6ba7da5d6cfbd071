package basemap

import (
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/basemap/mercator"
	"hivemesh/node/basemap/pmtiles"
	"hivemesh/node/basemap/tiles"
)

const (
	// MinZoom and MaxZoom are the zooms of imported maps: from a whole county on one screen to single houses. Screens
	// enlarge the last one.
	MinZoom, MaxZoom = 8, 14

	// tileBits is the resolution of a tile: 4,096 units.
	tileBits = 12
	// margin is how far shapes extend beyond a tile's edge, in units, so that no seam is visible.
	margin = 64
	// simplifyUnits is the tolerance, in units, for simplifying lines above the last zoom: half of a pixel.
	simplifyUnits = 4
	// maxTile bounds an unpacked tile, since a phone draws a dozen at once. The smallest features are left out of larger
	// ones.
	maxTile = 1 << 20
	// maxTiles ends an import that covers too much: a county of 100 km × 100 km has 3,000 tiles, a province 60,000.
	maxTiles = 100_000
)

// pyramid writes the tiles of all zooms.
type pyramid struct {
	out   *pmtiles.Writer
	count int
	tags  map[*class]map[string]any // of features without a name, cached by class
}

// piece is the part of a feature within a tile.
type piece struct {
	*mapFeature
	parts []part
	box   box
}

// unit returns the width of a tile's unit, as a power of two of the plane's.
func unit(z uint8) int { return mercator.Bits - tileBits - int(z) }

func (p *pyramid) write(things []mapFeature) error {
	for z := uint8(MinZoom); z <= MaxZoom; z++ {
		if err := p.split(pmtiles.Coord{}, z, visibleAt(things, z)); err != nil {
			return err
		}
	}
	return nil
}

// visibleAt returns the features that are drawn at a zoom, simplified for it. At the last zoom roads keep all points, since
// routing needs those in which roads meet.
func visibleAt(things []mapFeature, z uint8) []piece {
	var out []piece
	least := int32(simplifyUnits) << unit(z)
	within := least
	if z == MaxZoom {
		least, within = 0, 1<<unit(z)
	}
	for k := range things {
		t := &things[k]
		if t.class.from > z || t.as != point && t.box.max.x-t.box.min.x < least && t.box.max.y-t.box.min.y < least {
			continue
		}
		p := piece{mapFeature: t, parts: t.parts, box: t.box}
		if t.as != point && (z < MaxZoom || t.class.layer != layerRoads) {
			p.parts = make([]part, len(t.parts))
			for k, q := range t.parts {
				p.parts[k] = part{simplify(q.points, within), q.hole}
			}
		}
		out = append(out, p)
	}
	return out
}

// split divides tile c down to zoom z, in the order of tile ids.
func (p *pyramid) split(c pmtiles.Coord, z uint8, pieces []piece) error {
	if len(pieces) == 0 {
		return nil
	}
	if c.Z == z {
		return p.tile(c, pieces)
	}
	below := []pmtiles.Coord{{Z: c.Z + 1, X: 2 * c.X, Y: 2 * c.Y}, {Z: c.Z + 1, X: 2*c.X + 1, Y: 2 * c.Y},
		{Z: c.Z + 1, X: 2 * c.X, Y: 2*c.Y + 1}, {Z: c.Z + 1, X: 2*c.X + 1, Y: 2*c.Y + 1}}
	slices.SortFunc(below, func(a, b pmtiles.Coord) int { return int(int64(a.ID()) - int64(b.ID())) })
	for _, c := range below {
		if err := p.split(c, z, clipToTile(pieces, c, z)); err != nil {
			return err
		}
	}
	return nil
}

// clipToTile clips pieces to tile c with the margin of a tile of zoom z.
func clipToTile(pieces []piece, c pmtiles.Coord, z uint8) []piece {
	wide := int32(1) << (mercator.Bits - int(c.Z))
	more := int32(margin) << unit(z)
	corner := xy{int32(c.X) * wide, int32(c.Y) * wide}
	to := box{xy{corner.x - more, corner.y - more}, xy{corner.x + (wide - 1) + more, corner.y + (wide - 1) + more}}
	if c.Z == 0 {
		return pieces
	}
	var out []piece
	for _, q := range pieces {
		if !to.meets(q.box) {
			continue
		}
		if !to.holds(q.box) {
			if q.parts = clip(q.parts, q.as, to); len(q.parts) == 0 {
				continue
			}
			q.box = boxOf(q.parts)
		}
		out = append(out, q)
	}
	return out
}

func (p *pyramid) tile(c pmtiles.Coord, pieces []piece) error {
	if p.count++; p.count > maxTiles {
		return alerts.Mistakef("文件的范围比本县和邻县加起来还大（超过 %d 个图块）。请先裁剪到本县范围",
			"the files cover more than a county and its neighbours (over %d tiles): cut them to the county first", maxTiles)
	}
	for least := int32(0); ; least = max(2*least, simplifyUnits) {
		b, err := tiles.Encode(p.layers(c, pieces, least<<unit(c.Z)))
		switch {
		case err != nil:
			return err
		case len(b) == 0: // everything was smaller than a unit
			return nil
		case len(b) <= maxTile:
			return p.out.Add(c, b)
		case least > 1<<tileBits:
			return alerts.Mistakef("有一个图形的点太多，画不出来。请让制图单位先做简化", "a single shape has too many points for a tile: simplify it first")
		}
	}
}

// layers returns the layers of a tile, without lines and areas smaller than least.
func (p *pyramid) layers(c pmtiles.Coord, pieces []piece, least int32) []tiles.Layer {
	by := map[string][]tiles.Feature{}
	for _, q := range pieces {
		if q.as != point && q.box.max.x-q.box.min.x < least && q.box.max.y-q.box.min.y < least {
			continue
		}
		if parts := q.toTile(c); len(parts) > 0 {
			by[q.class.layer] = append(by[q.class.layer], tiles.Feature{Kind: kinds[q.as], Parts: parts, Tags: p.tagsOf(q.mapFeature)})
		}
	}
	var out []tiles.Layer
	for _, name := range layers {
		if len(by[name]) > 0 {
			out = append(out, tiles.Layer{Name: name, Extent: 1 << tileBits, Features: by[name]})
		}
	}
	return out
}

var kinds = map[geometry]tiles.Kind{point: tiles.Point, line: tiles.Line, area: tiles.Polygon}

func (p *pyramid) tagsOf(t *mapFeature) map[string]any {
	if tags, ok := p.tags[t.class]; ok && t.name == "" {
		return tags
	}
	tags := map[string]any{"kind": t.class.kind}
	if t.class.detail != "" {
		tags["kind_detail"] = t.class.detail
	}
	if t.name != "" {
		tags["name"] = t.name
		return tags
	}
	p.tags[t.class] = tags
	return tags
}

// toTile converts the parts to units of tile c. It leaves out those that become too small, and the holes of such rings.
func (q piece) toTile(c pmtiles.Coord) (out [][]tiles.XY) {
	by := unit(c.Z)
	least := map[geometry]int{point: 1, line: 2, area: 3}[q.as]
	gone := false
	for _, part := range q.parts {
		if part.hole && gone {
			continue
		}
		to := make([]tiles.XY, 0, len(part.points))
		for _, p := range part.points {
			at := tiles.XY{X: p.x>>by - int32(c.X)<<tileBits, Y: p.y>>by - int32(c.Y)<<tileBits}
			if len(to) == 0 || to[len(to)-1] != at {
				to = append(to, at)
			}
		}
		if q.as == area && len(to) > 1 && to[0] == to[len(to)-1] {
			to = to[:len(to)-1]
		}
		if small := len(to) < least || q.as == area && flat(to); !small {
			out = append(out, to)
			gone = gone && part.hole
		} else if !part.hole {
			gone = true
		}
	}
	return out
}

// flat reports whether a ring has no area.
func flat(ring []tiles.XY) bool {
	sum, last := int64(0), ring[len(ring)-1]
	for _, p := range ring {
		sum += int64(last.X)*int64(p.Y) - int64(p.X)*int64(last.Y)
		last = p
	}
	return sum == 0
}
