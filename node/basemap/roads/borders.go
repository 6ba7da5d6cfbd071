package roads

import (
	"context"
	"fmt"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/basemap/mercator"
	"hivemesh/node/basemap/pmtiles"
	"hivemesh/node/basemap/tiles"
)

const (
	// borderZoom has all lanes in every schema. Higher zooms add only houses.
	borderZoom = 14
	// maxBorderTiles bounds the tiles that are read at once; a wider area is read at a lower zoom.
	maxBorderTiles = 64
	// maxBorderPoints bounds the result, to 5 MB.
	maxBorderPoints = 300_000
)

// Size says how hard a border is to overlook.
type Size uint8

// The sizes.
const (
	Minor Size = iota // a path, a field track or a ditch
	Lane              // a village street
	Main              // a main road, a river or a bank
)

// Border is a line that people recognise on the ground: a road, a waterway or a bank.
type Border struct {
	Size   Size
	Water  bool
	Points []alerts.Point // WGS-84
}

// waterLayers are the layers with waterways and open water in Protomaps, OpenMapTiles and Shortbread.
var waterLayers = []string{"water", "waterway", "water_lines", "water_polygons"}

// Borders reads the roads and waterways within so many metres north, south, east and west of a place, and some beyond. It returns
// ErrNoRoads or ErrTooMany for maps that are no good for this.
func Borders(ctx context.Context, a *pmtiles.Archive, datum alerts.Datum, middle alerts.Point, metres float64) ([]Border, error) {
	if a.Header.Type != pmtiles.MVT || a.Header.MaxZoom < leastZoom {
		return nil, ErrNoRoads
	}
	moved := datum.ToWGS84(middle) // the map's datum moves all places nearby alike
	at := project(alerts.Point{Lon: 2*middle.Lon - moved.Lon, Lat: 2*middle.Lat - moved.Lat})
	reach := int32(min(metres/unitAt(at), 1<<(mercator.Bits-2)))
	from := point{max(at.x-reach, 0), max(at.y-reach, 0)}
	to := point{min(at.x+reach, 1<<mercator.Bits-1), min(at.y+reach, 1<<mercator.Bits-1)}
	for z := min(a.Header.MaxZoom, max(borderZoom, a.Header.MinZoom), mercator.Bits-12); z >= leastZoom; z-- {
		wide := mercator.Bits - int(z)
		if int64(to.y>>wide-from.y>>wide+1)*int64(to.x>>wide-from.x>>wide+1) <= maxBorderTiles {
			r := borderReader{datum: datum, wide: wide}
			return r.read(ctx, a, point{from.x >> wide, from.y >> wide}, point{to.x >> wide, to.y >> wide})
		}
	}
	return nil, ErrTooMany
}

// borderReader collects the borders of tiles that are 1<<wide units wide.
type borderReader struct {
	datum   alerts.Datum
	wide    int
	borders []Border
	count   int
}

func (r *borderReader) read(ctx context.Context, a *pmtiles.Archive, first, last point) ([]Border, error) {
	z := uint8(mercator.Bits - r.wide)
	for y := first.y; y <= last.y; y++ {
		for x := first.x; x <= last.x; x++ {
			if err := ctx.Err(); err != nil {
				return nil, err
			}
			b, err := a.Tile(z, uint32(x), uint32(y))
			if err == nil {
				err = r.tile(b, point{x << r.wide, y << r.wide})
			}
			if err != nil {
				return nil, fmt.Errorf("tile %d/%d/%d: %w", z, x, y, err)
			}
		}
	}
	return r.borders, nil
}

func (r *borderReader) tile(b []byte, corner point) error {
	if len(b) == 0 {
		return nil
	}
	layers, err := tiles.Decode(b)
	if err != nil {
		return err
	}
	for _, l := range layers {
		for _, f := range l.Features {
			is, ok := classifyBorder(l.Name, f)
			if !ok {
				continue
			}
			for _, part := range f.Parts {
				if f.Kind == tiles.Polygon && len(part) > 0 {
					part = append(slices.Clip(part), part[0])
				}
				if r.add(is, part, corner, float64(l.Extent)); r.count > maxBorderPoints {
					return ErrTooMany
				}
			}
		}
	}
	return nil
}

// add adds what lies within the tile of a line.
func (r *borderReader) add(is Border, part []tiles.XY, corner point, extent float64) {
	unit := float64(int(1)<<r.wide) / extent
	for _, run := range clipToTile(part, extent) {
		is.Points = make([]alerts.Point, len(run))
		for k, p := range run {
			is.Points[k] = r.datum.ToWGS84(point{corner.x + int32(p.x*unit), corner.y + int32(p.y*unit)}.place())
		}
		r.borders, r.count = append(r.borders, is), r.count+len(run)
	}
}

// classifyBorder returns the border that a feature of a layer stands for, without points; false: none.
func classifyBorder(layer string, f tiles.Feature) (Border, bool) {
	if f.Tags["tunnel"] == true || f.Tags["is_tunnel"] == true || f.Tags["brunnel"] == "tunnel" {
		return Border{}, false
	}
	if key, ok := kindKeys[layer]; ok {
		r, ok := classify(key, f)
		switch {
		case r.access&narrow != 0:
			return Border{Size: Lane}, ok
		case r.access&drive != 0:
			return Border{Size: Main}, ok
		}
		return Border{Size: Minor}, ok
	}
	if !slices.Contains(waterLayers, layer) || f.Kind != tiles.Line && f.Kind != tiles.Polygon {
		return Border{}, false
	}
	for _, kind := range []string{"stream", "ditch", "drain"} {
		if f.Tags["kind"] == kind || f.Tags["class"] == kind {
			return Border{Size: Minor, Water: true}, true
		}
	}
	return Border{Size: Main, Water: true}, true
}
