package basemap

import (
	"errors"
	"fmt"
	"html"
	"io"
	"regexp"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/basemap/mercator"
	"hivemesh/node/basemap/pmtiles"
	"hivemesh/node/basemap/tiles"
)

// sampledTiles is how many tiles are decoded before a file is accepted: damage from copying is rarely in a single place.
const sampledTiles = 64

// Check validates a PMTiles file of size bytes and returns its description for the county's record, without hashes and
// datum. Errors say what to do.
func Check(r io.ReaderAt, size int64) (m alerts.MapSet, err error) {
	if size > alerts.MaxMap {
		return m, alerts.Mistakef("%v：它有 %d MB，站点最多存 %d MB。请裁剪到本县（pmtiles extract --bbox=西,南,东,北）",
			"%v: it has %d MB, and stations keep at most %d; cut it to the county (pmtiles extract --bbox=WEST,SOUTH,EAST,NORTH), or to fewer zooms (--maxzoom)",
			ErrTooLarge, size>>20, alerts.MaxMap>>20)
	}
	a, err := pmtiles.Open(r, size)
	if err != nil {
		return m, err
	}
	m = alerts.MapSet{Bytes: size, Type: alerts.VectorMap, MinZoom: int(a.Header.MinZoom), MaxZoom: int(a.Header.MaxZoom)}
	switch a.Header.Type {
	case pmtiles.MVT:
	case pmtiles.PNG, pmtiles.JPEG, pmtiles.WebP, pmtiles.AVIF:
		m.Type = alerts.RasterMap
	default:
		return m, fmt.Errorf("%w: its tiles are neither vector tiles nor pictures that a browser shows", pmtiles.ErrFormat)
	}
	text, err := a.Metadata()
	if err != nil {
		return m, err
	}
	m.Title, m.Credit = stripHTML(text.Name), stripHTML(text.Attribution)
	within, err := scanTiles(a)
	if err != nil {
		return m, err
	}
	if b := a.Header.Bounds; b.West < b.East && b.South < b.North && b.West >= -180 && b.East <= 180 && b.South >= -90 && b.North <= 90 {
		within = b
	}
	m.Bounds = [4]float64{within.West, within.South, within.East, within.North}
	return m, nil
}

// scanTiles iterates over all tiles, decodes a sample, and returns the bounds of the last zoom.
func scanTiles(a *pmtiles.Archive) (all pmtiles.Bounds, err error) {
	all = pmtiles.Bounds{West: 180, South: 90, East: -180, North: -90}
	every := max(int(a.Header.Addressed)/sampledTiles, 1)
	n := 0
	for c, err := range a.Tiles() {
		if err != nil {
			return all, err
		}
		if n%every == 0 {
			b, err := a.Tile(c.Z, c.X, c.Y)
			if err == nil && a.Header.Type == pmtiles.MVT {
				_, err = tiles.Decode(b)
			}
			if err != nil {
				return all, fmt.Errorf("tile %d/%d/%d: %w", c.Z, c.X, c.Y, err)
			}
		}
		if n++; c.Z == a.Header.MaxZoom {
			b := boundsOf(c)
			all = pmtiles.Bounds{West: min(all.West, b.West), South: min(all.South, b.South), East: max(all.East, b.East), North: max(all.North, b.North)}
		}
	}
	if all.West > all.East {
		return all, errors.New("there is no tile of the map's last zoom in it")
	}
	return all, nil
}

// boundsOf returns the bounds of a tile.
func boundsOf(c pmtiles.Coord) pmtiles.Bounds {
	wide := mercator.Bits - int(c.Z)
	a, b := mercator.Place(int32(c.X<<wide), int32(c.Y<<wide)), mercator.Place(int32((c.X+1)<<wide), int32((c.Y+1)<<wide))
	return pmtiles.Bounds{West: a.Lon, North: a.Lat, East: b.Lon, South: b.Lat}
}

// tag matches an HTML tag: attributions often contain links.
var tag = regexp.MustCompile(`<[^<>]*>`)

// stripHTML returns text without HTML tags and entities.
func stripHTML(text string) string {
	return strings.Join(strings.Fields(html.UnescapeString(tag.ReplaceAllString(text, ""))), " ")
}
