package basemap

import (
	"encoding/json"
	"errors"
	"math"
	"slices"
	"strconv"

	"hivemesh/alerts"
	"hivemesh/node/basemap/mercator"
)

// xy is a point in the plane of package mercator.
type xy struct{ x, y int32 }

func project(p alerts.Point) xy {
	x, y := mercator.Project(p)
	return xy{x, y}
}

// errNoPlace reports a point at 0, 0, which exports write for a missing position.
var errNoPlace = errors.New("no place")

// errShape reports coordinates that do not fit the geometry's type.
var errShape = errors.New("its coordinates are not those of its type")

// nesting is the depth of arrays around a position, by type of geometry.
var nesting = map[string]int{"Point": 1, "MultiPoint": 2, "LineString": 2, "MultiLineString": 3, "Polygon": 3, "MultiPolygon": 4}

// positions parses the coordinates of a geometry into its points, lines or rings.
func positions(of string, raw json.RawMessage, datum alerts.Datum) (parts []part, err error) {
	depth, rings := nesting[of], of == "Polygon" || of == "MultiPolygon"
	var at [2]float64
	var now []xy
	level, numbers, ring := 0, 0, 0
	for k := 0; k < len(raw); k++ {
		switch c := raw[k]; {
		case c == '[':
			if level++; level > depth {
				return nil, errShape
			}
			numbers = 0
		case c == ']' && level == depth:
			if numbers < 2 {
				return nil, errShape
			}
			p, err := projectPosition(at, datum)
			if err != nil {
				return nil, err
			}
			now = append(now, p)
			level--
		case c == ']':
			if level == depth-1 {
				if len(now) > 0 {
					parts = append(parts, part{points: slices.Clone(now), hole: rings && ring > 0}) // without spare capacity
				}
				now, ring = now[:0], ring+1
			} else if level == depth-2 {
				ring = 0
			}
			level--
		case c == '-' || c >= '0' && c <= '9':
			end := k + 1
			for end < len(raw) && raw[end] != ',' && raw[end] != ']' && raw[end] > ' ' {
				end++
			}
			v, err := strconv.ParseFloat(string(raw[k:end]), 64)
			if err != nil || level != depth {
				return nil, errShape
			}
			if numbers < len(at) { // a third number is the height
				at[numbers] = v
			}
			numbers, k = numbers+1, end-1
		case c == ',' || c <= ' ':
		default:
			return nil, errShape
		}
	}
	if len(now) > 0 { // a Point has no array around its position
		parts = append(parts, part{points: now})
	}
	return parts, nil
}

// projectPosition converts a position to plane coordinates. Errors other than errNoPlace concern the whole file.
func projectPosition(at [2]float64, datum alerts.Datum) (xy, error) {
	x, y := at[0], at[1]
	switch {
	case x == 0 && y == 0:
		return xy{}, errNoPlace
	case math.Abs(x) > 360 || math.Abs(y) > 360:
		return xy{}, alerts.Mistakef("它的坐标（如 %.1f, %.1f）是米，不是经纬度。请直接上传带 .prj 的 Shapefile 压缩包，或按经纬度（EPSG:4490）重新导出",
			"its coordinates, such as %.1f, %.1f, are metres, not degrees: it is in a projected system, as CGCS2000 / EPSG:4527 is. "+
				"Export it again in longitude and latitude (EPSG:4490 or EPSG:4326), or convert it: ogr2ogr -t_srs EPSG:4326 NEW.geojson OLD.geojson", x, y)
	case math.Abs(y) > 90 && math.Abs(x) <= 90:
		return xy{}, alerts.Mistakef("它的坐标（如 %v, %v）纬度在前，应当经度在前。请重新导出",
			"its coordinates, such as %v, %v, have the latitude first: GeoJSON has the longitude first. Export it again", x, y)
	case math.Abs(x) > 180 || math.Abs(y) > 90:
		return xy{}, alerts.Mistakef("坐标 %v, %v 不在地球上。请按经纬度重新导出", "%v, %v is no place on earth: longitudes are -180 to 180, latitudes -90 to 90", x, y)
	}
	return project(datum.ToWGS84(alerts.Point{Lon: x, Lat: y})), nil
}
