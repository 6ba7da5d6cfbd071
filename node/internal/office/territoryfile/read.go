package territoryfile

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/formats/geofile"
)

// maxName limits a name and a code, in characters: a name may become an id.
const maxName = 80

// layer is a FeatureCollection. Only the station's own format has a version and a note.
type layer struct {
	Version  *uint64
	Note     string
	CRS      struct{ Properties struct{ Name string } }
	Features []feature
	name     string
}

type feature struct {
	ID         json.RawMessage
	Properties map[string]json.RawMessage
	Geometry   *struct {
		Type        string
		Coordinates json.RawMessage
	}
}

func (f *feature) isPolygon() bool {
	return f.Geometry != nil && strings.HasSuffix(f.Geometry.Type, "Polygon")
}

// nullCoordinate matches a null anywhere but in the place of an altitude. It would be decoded as 0.
var nullCoordinate = regexp.MustCompile(`(?:\[|\[[^\[\],]*,|\]\s*,)\s*null`)

// coordinates decodes the geometry's numbers, which map services give as text.
func (f *feature) coordinates(into any) error {
	numbers := bytes.ReplaceAll(f.Geometry.Coordinates, []byte(`"`), nil)
	if bytes.Contains(numbers, []byte("null")) && nullCoordinate.Match(numbers) {
		return errors.New("a coordinate is null")
	}
	return json.Unmarshal(numbers, into)
}

// entry is an area as the file has it: ID is its code, if any, and Parent a code or a name.
type entry struct {
	alerts.Area
	staffed bool // the file says who its own people are, if only that there are none
}

// source is what a file holds.
type source struct {
	entries   []entry
	landmarks []alerts.Landmark
	own       bool // it is in the station's own format
	version   *uint64
	note      string
}

// layersOf returns the layers of a file.
func layersOf(name string, file []byte) ([]layer, error) {
	all, err := geofile.Layers(name, bytes.NewReader(file), int64(len(file)))
	if err != nil {
		return nil, err
	}
	// An extract of OpenStreetMap has far more houses and roads than boundaries.
	if slices.ContainsFunc(all, func(l geofile.Layer) bool {
		return l.Name == geofile.OSMBoundaries && bytes.Contains(l.GeoJSON, []byte(`"admin_level"`))
	}) {
		all = slices.DeleteFunc(all, func(l geofile.Layer) bool {
			return !slices.Contains([]string{geofile.OSMBoundaries, geofile.OSMWater, geofile.OSMEmergency}, l.Name)
		})
	}
	layers := make([]layer, len(all))
	for k := range all {
		if err := json.Unmarshal(all[k].GeoJSON, &layers[k]); err != nil {
			return nil, damaged(all[k].GeoJSON, err)
		}
		layers[k].name = all[k].Name
		if crs := layers[k].CRS.Properties.Name; crs != "" && !endsIn(strings.ToUpper(crs), "CRS84", "4326", "4490", "CGCS2000") {
			return nil, alerts.Mistakef("文件用的坐标系是 %.60s。请让提供文件的单位改用国家 2000 的经纬度导出", "crs is %.60q: export in WGS-84 (EPSG:4326)", crs)
		}
	}
	return layers, nil
}

// areaLayers returns the layers that have areas, without their other features.
func (p *preview) areaLayers(layers []layer) ([]layer, error) {
	// Of OpenStreetMap, and of GeoJSON that was made of it, only boundaries count.
	isBoundary := func(f feature) bool { return f.isPolygon() && f.text("boundary") == "administrative" }
	boundaries := slices.ContainsFunc(layers, func(l layer) bool { return slices.ContainsFunc(l.Features, isBoundary) })
	others := 0
	for k := range layers {
		l := &layers[k]
		others += len(l.Features)
		l.Features = slices.DeleteFunc(l.Features, func(f feature) bool { return boundaries && !isBoundary(f) || !mayBeArea(&f) })
		others -= len(l.Features)
	}
	if layers = slices.DeleteFunc(layers, func(l layer) bool { return len(l.Features) == 0 }); len(layers) == 0 {
		return nil, alerts.Mistakef("文件里没有区域的边界。辖区要用画成“面”的村界、乡镇界；道路、河流和房屋请在“底图”里上传",
			"the file has no outlines of areas: a territory needs polygons; roads, rivers and houses belong to the base map")
	}
	if others > 0 {
		p.note("文件里另有 %d 个点、线或其他图形，不是区域，没有采用", "left out: %d points, lines and other shapes that are no areas", others)
	}
	return layers, nil
}

// mayBeArea is true of polygons, and of what the station's own format gives without one.
func mayBeArea(f *feature) bool {
	if f.isPolygon() {
		return f.text("building")+f.text("landuse")+f.text("natural") == ""
	}
	return levelOf(ownFields.level, cmp.Or(f.text("kind"), f.text("KIND"))) != "" || f.text("radius") != ""
}

func damaged(text []byte, err error) error {
	var at int64
	if syntax := (*json.SyntaxError)(nil); errors.As(err, &syntax) {
		at = syntax.Offset
	} else if kind := (*json.UnmarshalTypeError)(nil); errors.As(err, &kind) {
		at = kind.Offset
	}
	line := 1 + bytes.Count(text[:min(at, int64(len(text)))], []byte("\n"))
	return alerts.Mistakef("文件第 %[1]d 行的格式不对，或文件不完整。请重新导出", "line %d: %v", line, alerts.NameJSONLimit(err))
}

// read returns the file's areas in WGS-84, and fills in the choices and fields of the preview.
func (p *preview) read(layers []layer) *source {
	var every []feature
	for _, l := range layers {
		every = append(every, l.Features...)
	}
	p.Fields = fieldsOf(every)
	chosen := p.Choices
	if !p.hasChosenFields() {
		return nil
	}
	if p.Choices.Datum == "" {
		p.Choices.Datum = p.guessDatum(every)
	}
	s, largest := &source{own: true, version: layers[0].Version, note: layers[0].Note}, 0
	for _, l := range layers {
		by := guessFields(l.Features, chosen)
		s.own = s.own && strings.EqualFold(by.name, ownFields.name) && strings.EqualFold(by.level, ownFields.level)
		if len(l.Features) > largest {
			largest = len(l.Features)
			c := &p.Choices
			c.Name, c.Code, c.Level, c.Parent = by.name, cmp.Or(by.code, api.NoField), cmp.Or(by.level, api.NoField), cmp.Or(by.parent, api.NoField)
		}
		if by.name == "" {
			p.mistake("fields", "看不出哪个字段是区域的名称。请指定；文件里没有名称的，请补上再导出", "no field seems to hold the areas' names: say which one does")
			return nil
		}
		for k := range l.Features {
			p.add(s, k+1, &l.Features[k], by)
		}
	}
	return s
}

// guessDatum returns the datum that the file gives away, or else WGS-84.
func (p *preview) guessDatum(every []feature) alerts.Datum {
	if fieldNamed(p.Fields, "adcode") != "" {
		p.note("文件看来出自高德地图或 DataV，已按高德的坐标换算", "a file with adcode comes from 高德 or DataV, so it was converted from GCJ-02")
		return alerts.GCJ02
	}
	datum := cmp.Or(geofile.DatumOf(every[0].text(geofile.DatumProperty)), alerts.WGS84)
	if datum != alerts.WGS84 {
		p.note("文件写明用的是%s的坐标，已按此换算", "the file says that it is in %s, from which it was converted", datumNames[datum])
	}
	return datum
}

func (p *preview) hasChosenFields() bool {
	var all []string
	for _, f := range p.Fields {
		all = append(all, f.Name)
	}
	for _, name := range []string{p.Choices.Name, p.Choices.Code, p.Choices.Level, p.Choices.Parent} {
		if name != "" && name != api.NoField && fieldNamed(p.Fields, name) == "" {
			p.mistake("fields", "文件里没有字段“%s”，或它是空的。有这些：%s", "the file has no field %q with values; it has %s", clipped(name), strings.Join(all, ", "))
		}
	}
	return len(p.Mistakes) == 0
}

// add reads one feature.
func (p *preview) add(s *source, number int, f *feature, by fields) {
	e := entry{Area: alerts.Area{ID: f.text(by.code), Name: f.text(by.name), Parent: f.text(by.parent)}}
	e.Kind = cmp.Or(p.Choices.Kind, levelOf(by.level, f.text(by.level)))
	if s.own && (e.ID == "" || e.ID == "0") { // shapefiles often have a field Id that is always zero
		e.ID = (&feature{Properties: map[string]json.RawMessage{"": f.ID}}).text("")
	}
	switch {
	case e.Kind == tooWide:
		p.leftOut = append(p.leftOut, clipped(e.Name))
		return
	case e.Name == "":
		p.mistake("fields", "第 %d 个区域没有名称（字段“%s”是空的）", "feature %d: name is empty (the field %s)", number, by.name)
		return
	case max(utf8.RuneCountInString(e.Name), utf8.RuneCountInString(e.ID), utf8.RuneCountInString(e.Parent)) > maxName:
		p.mistake("fields", "“%s”的名称、代码或上级超过 %d 个字，是不是选错了字段？", "%s: its name, code or parent has more than %d characters: is it the right field?", clipped(e.Name), maxName)
		return
	case e.Kind == "" && s.own:
		p.mistake("fields", "“%s”的级别“%s”不认识，应当是县、乡镇、村、网格、街巷或地标",
			"%s: kind %q is none of county, township, village, grid, street, landmark", e.Name, clipped(f.text(by.level)))
		return
	}
	e.Kind = cmp.Or(e.Kind, guessLevel(e.Name, e.ID))
	if err := errors.Join(e.readOwn(f), e.readShape(f, p.Choices.Datum)); err != nil {
		p.mistake("shape", "“%s”：%s", "%s: %s", e.Name, err)
	} else if e.Kind == landmark {
		s.landmarks = append(s.landmarks, alerts.Landmark{Name: e.Name, Kind: landmarkType(f.text("type")), Point: *e.Centre})
	} else {
		s.entries = append(s.entries, e)
	}
}

// readOwn reads the properties that only the station's own format has.
func (e *entry) readOwn(f *feature) error {
	if raw := f.Properties["radius"]; raw != nil && !f.isPolygon() && json.Unmarshal(raw, &e.Radius) != nil {
		return alerts.Mistakef("半径要写成米数，现在是 %.40s", "radius is %.40s: write a number of metres", string(raw))
	}
	raw := f.Properties["people"]
	if e.staffed = raw != nil && json.Unmarshal(raw, &e.People) == nil; raw != nil && !e.staffed && !isDigits(f.text("people")) { // a number is the population
		return alerts.Mistakef("负责人 %.40s 不是人员编号的列表", `people is %.40s: write a list of ids, as ["grid-zhou"]`, string(raw))
	}
	return nil
}

func (e *entry) readShape(f *feature, datum alerts.Datum) (err error) {
	if e.Kind == landmark && (f.Geometry == nil || f.Geometry.Type != "Point") {
		return alerts.Mistakef("地标应当是一个点", "a landmark is a Point")
	}
	if f.Geometry == nil {
		return nil
	}
	polygons := [][][][]float64{{{nil}}}
	into, known := map[string]any{"Point": &polygons[0][0][0], "Polygon": &polygons[0], "MultiPolygon": &polygons}[f.Geometry.Type]
	if !known {
		return alerts.Mistakef("它的图形不是一个面，请重画", "its geometry is no area: give a Polygon, or a Point and a radius")
	}
	if f.coordinates(into) != nil {
		return alerts.Mistakef("它的坐标不是成对的经纬度数字，请重新导出", "its coordinates are not pairs of numbers, [longitude, latitude]; export it again")
	}
	for _, rings := range polygons {
		polygon := make([][]alerts.Point, len(rings))
		for k := range rings {
			if polygon[k], err = pointsOf(rings[k], datum); err != nil {
				return err
			}
		}
		if len(polygon) > 0 && len(polygon[0]) > 0 {
			e.Outline = append(e.Outline, polygon)
		}
	}
	if len(e.Outline) == 0 {
		return alerts.Mistakef("它的边界是空的，请重画", "its outline is empty")
	}
	if f.Geometry.Type == "Point" {
		e.Centre, e.Outline = &e.Outline[0][0][0], nil
	}
	return nil
}

func pointsOf(positions [][]float64, datum alerts.Datum) ([]alerts.Point, error) {
	out := make([]alerts.Point, 0, len(positions)+1)
	for _, c := range positions {
		if len(c) < 2 {
			return nil, alerts.Mistakef("有一个点缺少经度或纬度", "a point is not [longitude, latitude]")
		}
		at := alerts.Point{Lon: c[0], Lat: c[1]}
		if at.Check() != nil && (alerts.Point{Lon: c[1], Lat: c[0]}).Check() == nil {
			return nil, alerts.Mistakef("纬度是 %v，看来经纬度写反了，经度要写在前面", "latitude %v: longitude comes first in GeoJSON; the two look swapped", at.Lat)
		} else if at.Check() != nil {
			return nil, alerts.Mistakef("坐标 %.0f, %.0f 不是经纬度，像是以米计的平面坐标。请让提供文件的单位改用国家 2000 的经纬度导出",
				"%.0f, %.0f are not degrees, but perhaps metres of a projection: export in WGS-84 (EPSG:4326)", at.Lon, at.Lat)
		}
		out = append(out, datum.ToWGS84(at))
	}
	if len(out) > 1 && out[0] != out[len(out)-1] {
		out = append(out, out[0])
	}
	return out, nil
}
