package geofile

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"hivemesh/alerts"
)

// projection converts a file's coordinates to degrees.
type projection func(position) (position, error)

// The ellipsoid of CGCS2000. That of WGS-84 differs by a tenth of a millimetre.
const (
	equatorRadius = 6378137.0
	flattening    = 1 / 298.257222101
	degree        = math.Pi / 180
)

var (
	wktName      = regexp.MustCompile(`"([^"]{0,80})`)
	wktParameter = regexp.MustCompile(`parameter\[\s*"([^"]+)"\s*,\s*([-+.\de]+)`)
	wktUnit      = regexp.MustCompile(`unit\[\s*"[^"]*"\s*,\s*([-+.\de]+)`)
)

// projectionOf reads a .prj file in lower case, which may be empty. It converts what Chinese offices use today: Gauss-Krüger, UTM
// and Web Mercator on CGCS2000 or WGS-84. Beijing 1954 and Xi'an 1980 lie up to 120 m off, by parameters that are not published.
func projectionOf(wkt string) (projection, error) {
	has := func(words ...string) bool {
		return slices.ContainsFunc(words, func(w string) bool { return strings.Contains(wkt, w) })
	}
	if !has("geogcs[", "geogcrs[") {
		return unprojected, nil
	}
	p := map[string]float64{"scale_factor": 1}
	for _, m := range wktParameter.FindAllStringSubmatch(wkt, -1) {
		p[m[1]], _ = strconv.ParseFloat(m[2], 64)
	}
	unit := 0.0
	for _, m := range wktUnit.FindAllStringSubmatch(wkt, -1) {
		unit, _ = strconv.ParseFloat(m[1], 64) // the last one is that of the coordinates
	}
	switch {
	case has("beijing", "xian", "xi'an", "krasovsky", "krassowsky"):
		return nil, alerts.Mistakef("它用的是北京 54 或西安 80 坐标系，与卫星定位相差可达一百多米。请向自然资源部门要 CGCS2000（2000 国家大地坐标系）的数据",
			"it is in Beijing 1954 or Xi'an 1980, which lie up to 120 m from satellite positions: ask the land bureau for it in CGCS2000")
	case !has("6378137"):
	case !has("projcs[", "projcrs["):
		return unprojected, nil
	case unit != 1:
	case has("mercator_auxiliary_sphere", "pseudo-mercator", "pseudo_mercator"):
		return checked(func(at position) position {
			return position{at[0] / equatorRadius / degree, math.Atan(math.Sinh(at[1]/equatorRadius)) / degree}
		}), nil
	case has(`projection["gauss_kruger"`, `projection["transverse_mercator"`) && p["latitude_of_origin"] == 0:
		return checked(func(at position) position {
			return fromTransverseMercator((at[0]-p["false_easting"])/p["scale_factor"], (at[1]-p["false_northing"])/p["scale_factor"], p["central_meridian"])
		}), nil
	}
	name := ""
	if m := wktName.FindStringSubmatch(wkt); m != nil {
		name = m[1]
	}
	return nil, alerts.Mistakef("它的坐标系（%q）这里不能换算。请按 CGCS2000 经纬度（EPSG:4490）重新导出，或运行：ogr2ogr -t_srs EPSG:4326 新文件.geojson 原文件.shp",
		"its coordinate system (%q) is not converted here. Export it in longitude and latitude (EPSG:4490), or run: ogr2ogr -t_srs EPSG:4326 NEW.geojson OLD.shp", name)
}

func unprojected(at position) (position, error) {
	if !at.onEarth() {
		return at, alerts.Mistakef("它的坐标（如 %.1f, %.1f）不是经纬度，又没有说明投影的 .prj 文件。请把正确的 .prj 一起压缩，或按经纬度（EPSG:4490）重新导出",
			"its coordinates, such as %.1f, %.1f, are not degrees, and no .prj file names their projection: zip the right .prj with it, or export it in EPSG:4490", at[0], at[1])
	}
	return at, nil
}

// checked refuses coordinates that cannot be in the projection, as when they have a zone's number before them and the .prj does
// not, or are degrees already.
func checked(convert func(position) position) projection {
	return func(at position) (position, error) {
		if p := convert(at); p.onEarth() && !at.onEarth() {
			return p, nil
		}
		return at, alerts.Mistakef("它的坐标（如 %.1f, %.1f）与 .prj 文件写的投影对不上，常见原因是带号不一致。请让制图单位按经纬度（EPSG:4490）重新导出",
			"its coordinates, such as %.1f, %.1f, do not fit the projection in its .prj file, often for a zone's number: have it exported in EPSG:4490", at[0], at[1])
	}
}

// fromTransverseMercator converts metres east of a meridian and north of the equator by Krüger's series (Karney 2011), to within a
// millimetre. Far outside a zone it returns NaN.
func fromTransverseMercator(east, north, meridian float64) position {
	const (
		n         = flattening / (2 - flattening)
		radius    = equatorRadius / (1 + n) * (1 + n*n/4 + n*n*n*n/64)
		zoneReach = 1_000_000
	)
	if math.Abs(east) > zoneReach || math.Abs(north) > radius*math.Pi/2 {
		return position{math.NaN(), math.NaN()}
	}
	xi0, eta0 := north/radius, east/radius
	xi, eta := xi0, eta0
	for k, beta := range [...]float64{n/2 - 2*n*n/3 + 37*n*n*n/96, n*n/48 + n*n*n/15, 17 * n * n * n / 480} {
		j := 2 * float64(k+1)
		xi -= beta * math.Sin(j*xi0) * math.Cosh(j*eta0)
		eta -= beta * math.Cos(j*xi0) * math.Sinh(j*eta0)
	}
	chi := math.Asin(math.Sin(xi) / math.Cosh(eta))
	lat := chi
	for k, delta := range [...]float64{2*n - 2*n*n/3 - 2*n*n*n, 7*n*n/3 - 8*n*n*n/5, 56 * n * n * n / 15} {
		lat += delta * math.Sin(2*float64(k+1)*chi)
	}
	return position{meridian + math.Atan2(math.Sinh(eta), math.Cos(xi))/degree, lat / degree}
}
