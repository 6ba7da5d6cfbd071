package alerts

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
)

// A territory is stored and sent as GeoJSON (RFC 7946): a FeatureCollection of areas and landmarks. Coordinates are
// WGS-84, longitude first.

// ErrTerritory says that GeoJSON is not a valid territory.
var ErrTerritory = Mistakef("辖区有误", "invalid territory")

// maxErrors limits the errors in one message: more usually have a single cause.
const maxErrors = 20

type geoCollection struct {
	Type     string       `json:"type"`
	Version  *uint64      `json:"version,omitempty"`
	Note     string       `json:"note,omitempty"`
	CRS      *geoCRS      `json:"crs,omitempty"`
	Features []geoFeature `json:"features"`
}

// geoCRS is the coordinate system written by older tools; RFC 7946 allows WGS-84 only.
type geoCRS struct {
	Properties struct {
		Name string `json:"name"`
	} `json:"properties"`
}

// degrees reports whether the coordinates are WGS-84 degrees, or CGCS2000 (EPSG:4490), which differs by centimetres.
func (c *geoCRS) degrees() bool {
	name := strings.ToUpper(c.Properties.Name)
	return name == "" || strings.Contains(name, "CRS84") || strings.HasSuffix(name, "4326") || strings.HasSuffix(name, "4490") || name == "CGCS2000"
}

type geoFeature struct {
	Type       string                     `json:"type"`
	ID         json.RawMessage            `json:"id,omitempty"`
	Properties map[string]json.RawMessage `json:"properties"`
	Geometry   *geoGeometry               `json:"geometry"`
}

// geoProperties are the properties that are used; others are ignored.
type geoProperties struct {
	ID     string     `json:"id,omitempty"`
	Name   string     `json:"name"`
	Kind   string     `json:"kind"` // an AreaKind, or "landmark"
	Parent string     `json:"parent,omitempty"`
	Radius float64    `json:"radius,omitempty"` // in metres, for an area given by its centre
	People []PersonID `json:"people,omitempty"`
	Type   string     `json:"type,omitempty"` // of a landmark: school, road, bridge …
}

type geoGeometry struct {
	Type        string          `json:"type"`
	Coordinates json.RawMessage `json:"coordinates"`
}

const kindLandmark = "landmark"

// ParseTerritory reads a territory strictly. Every error names the feature by number and name, the ring, and how to
// fix it. Errors wrap ErrTerritory.
func ParseTerritory(text []byte) (*Territory, error) { return parseTerritory(text, nil) }

func parseTerritory(text []byte, as *Reading) (*Territory, error) {
	var in geoCollection
	if err := json.Unmarshal(text, &in); err != nil {
		return nil, fmt.Errorf("%w: %s", ErrTerritory, jsonFault(text, err))
	}
	p := territoryReader{as: as}
	p.bad(in.Type != "FeatureCollection", "type is %.40q: save it as a GeoJSON FeatureCollection", in.Type)
	if in.CRS != nil && !in.CRS.degrees() {
		p.bad(true, "crs is %.60q: export in WGS-84 (EPSG:4326)", in.CRS.Properties.Name)
	}
	t := &Territory{Note: in.Note}
	if in.Version != nil {
		t.Version, t.Numbered = *in.Version, *in.Version == 0
	}
	for k, f := range in.Features {
		t.addFeature(&p, k+1, f)
	}
	if len(p.problems) == 0 {
		as.complete(t)
		t = t.Indexed()
		t.check(&p.problems)
	}
	if found := p.problems; len(found) > maxErrors {
		p.problems = append(found[:maxErrors:maxErrors], Mistakef("另有 %d 处", "and %d more", len(found)-maxErrors))
	}
	if len(p.problems) > 0 {
		return nil, fmt.Errorf("%w: %w", ErrTerritory, errors.Join(p.problems...))
	}
	return t, nil
}

// jsonFault adds the line number to a JSON error.
func jsonFault(text []byte, err error) string {
	at := int64(-1)
	var syntax *json.SyntaxError
	var kind *json.UnmarshalTypeError
	switch {
	case errors.As(err, &syntax):
		at = syntax.Offset
	case errors.As(err, &kind):
		at = kind.Offset
	}
	if at < 0 || at > int64(len(text)) {
		return err.Error()
	}
	return fmt.Sprintf("line %d: %v", 1+bytes.Count(text[:at], []byte("\n")), NameJSONLimit(err))
}

// maxJSONDepth is the nesting at which encoding/json gives up.
const maxJSONDepth = 10_000

// NameJSONLimit rewords the error of encoding/json for text that nests too deeply, and returns any other as it is.
func NameJSONLimit(err error) error {
	if strings.HasSuffix(err.Error(), "exceeded max depth") {
		return fmt.Errorf("nested more than %d levels deep: check the brackets", maxJSONDepth)
	}
	return err
}

// addFeature adds an area or a landmark.
func (t *Territory) addFeature(p *territoryReader, number int, f geoFeature) {
	said := p.properties(number, f)
	where := fmt.Sprintf("feature %d (%s %q)", number, said.Kind, said.Name)
	if said.Kind == kindLandmark {
		var at [2]float64
		if f.Geometry == nil || f.Geometry.Type != "Point" || decodePoint(f.Geometry.Coordinates, &at) != nil {
			p.bad(true, "%s: a landmark is a Point", where)
			return
		}
		mark := Landmark{Name: said.Name, Kind: said.Type, Point: Point{Lon: at[0], Lat: at[1]}}
		p.bad(mark.Name == "", "%s: name is empty", where)
		p.point(where, mark.Point)
		t.Landmarks = append(t.Landmarks, mark)
		return
	}
	a := Area{ID: said.ID, Name: said.Name, Kind: AreaKind(said.Kind), Parent: said.Parent, Radius: said.Radius, People: said.People}
	p.bad(a.ID == "", "%s: id is empty: give each area one in its properties%s", where, p.hint("--id", f))
	p.bad(a.Name == "", "%s: name is empty%s", where, p.hint("--name", f))
	p.text(where+": id", a.ID, maxID)
	p.text(where+": name", a.Name, maxLine)
	p.bad(a.Kind.depth() < 1, "%s: kind is none of county, township, village, grid, street, landmark%s", where, p.hint("--kind", f))
	p.inArea(len(a.People) > maxAreaPeople, &a, "有 %d 位负责人，最多只能有 %d 位", "%d people, at most %d are taken", len(a.People), maxAreaPeople)
	if f.Geometry != nil {
		p.geometry(where, f.Geometry, &a)
	} else {
		a.Radius = 0
	}
	t.Areas = append(t.Areas, a)
}

func decodePoint(raw json.RawMessage, at *[2]float64) error {
	var list []float64 // a third number is the altitude
	if err := json.Unmarshal(raw, &list); err != nil || len(list) < 2 {
		return ErrTerritory
	}
	at[0], at[1] = list[0], list[1]
	return nil
}

func (p *territoryReader) geometry(where string, g *geoGeometry, a *Area) {
	switch g.Type {
	case "Point":
		var at [2]float64
		if decodePoint(g.Coordinates, &at) != nil {
			p.bad(true, "%s: its Point is not [longitude, latitude]", where)
			return
		}
		a.Centre = &Point{Lon: at[0], Lat: at[1]}
		p.point(where, *a.Centre)
		p.inArea(!within(a.Radius, 1, maxAreaRadius), a, "只有中心点的区域要写半径，1 到 %v 米",
			"an area by its centre needs a radius of 1 to %v metres in its properties", float64(maxAreaRadius))
	case "Polygon", "MultiPolygon":
		var many [][][][]float64
		var err error
		if g.Type == "Polygon" {
			many = make([][][][]float64, 1)
			err = json.Unmarshal(g.Coordinates, &many[0])
		} else {
			err = json.Unmarshal(g.Coordinates, &many)
		}
		if err != nil || len(many) == 0 {
			p.bad(true, "%s: the coordinates are not those of a %s", where, g.Type)
			return
		}
		for _, rings := range many {
			a.Outline = append(a.Outline, p.rings(where, rings))
		}
	default:
		p.bad(true, "%s: a %.40s is no area: give a Polygon, or a Point and a radius", where, g.Type)
	}
}

func (p *territoryReader) rings(where string, rings [][][]float64) [][]Point {
	p.bad(len(rings) == 0, "%s: a polygon has no ring", where)
	p.bad(len(rings) > MaxRings, "%s: %d rings, at most %d are taken", where, len(rings), MaxRings)
	var out [][]Point
	for k, r := range rings {
		at := fmt.Sprintf("%s, ring %d", where, k+1)
		ring := make([]Point, 0, len(r))
		for n, c := range r {
			if len(c) < 2 {
				p.bad(true, "%s, point %d is not [longitude, latitude]", at, n+1)
				return nil
			}
			ring = append(ring, Point{Lon: c[0], Lat: c[1]})
		}
		ring = p.as.fitted(ring)
		p.ring(at, ring)
		out = append(out, ring)
	}
	return out
}

// writtenFeature is a feature for writing.
type writtenFeature struct {
	Type       string        `json:"type"`
	Properties geoProperties `json:"properties"`
	Geometry   *geoGeometry  `json:"geometry"`
}

// GeoJSON writes the territory so that ParseTerritory can read it. Each feature is one line, which makes changes easy
// to compare and takes a quarter of the space of indented JSON. It writes what is Stored.
func (t *Territory) GeoJSON() ([]byte, error) {
	var features []writtenFeature
	t = t.Stored()
	for k := range t.Areas {
		a := &t.Areas[k]
		f := writtenFeature{Type: "Feature", Properties: geoProperties{ID: a.ID, Name: a.Name, Kind: string(a.Kind), Parent: a.Parent, People: a.People}}
		switch {
		case len(a.Outline) > 0:
			f.Geometry = geometryOf("MultiPolygon", numbers(a.Outline))
			if len(a.Outline) == 1 {
				f.Geometry = geometryOf("Polygon", numbers(a.Outline)[0])
			}
		case a.Centre != nil:
			f.Properties.Radius = a.Radius
			f.Geometry = geometryOf("Point", [2]float64{a.Centre.Lon, a.Centre.Lat})
		}
		features = append(features, f)
	}
	for _, m := range t.Landmarks {
		features = append(features, writtenFeature{
			Type: "Feature", Properties: geoProperties{Name: m.Name, Kind: kindLandmark, Type: m.Kind},
			Geometry: geometryOf("Point", [2]float64{m.Point.Lon, m.Point.Lat}),
		})
	}
	all := geoCollection{Type: "FeatureCollection", Note: t.Note, Features: []geoFeature{}}
	if t.Version > 0 || t.Numbered {
		all.Version = &t.Version
	}
	head, err := json.Marshal(all)
	if err != nil {
		return nil, err
	}
	var b bytes.Buffer
	b.Write(bytes.TrimSuffix(head, []byte("]}")))
	for k, f := range features {
		line, err := json.Marshal(f)
		if err != nil {
			return nil, err
		}
		if k > 0 {
			b.WriteByte(',')
		}
		b.WriteByte('\n')
		b.Write(line)
	}
	b.WriteString("\n]}\n")
	return b.Bytes(), nil
}

func geometryOf(kind string, coordinates any) *geoGeometry {
	raw, err := json.Marshal(coordinates)
	if err != nil { // impossible: the numbers were checked when they were read
		panic("alerts: coordinates do not encode: " + err.Error())
	}
	return &geoGeometry{Type: kind, Coordinates: raw}
}

func numbers(polygons [][][]Point) [][][][2]float64 {
	out := make([][][][2]float64, len(polygons))
	for i, rings := range polygons {
		for _, ring := range rings {
			line := make([][2]float64, len(ring))
			for k, p := range ring {
				line[k] = [2]float64{p.Lon, p.Lat}
			}
			out[i] = append(out[i], line)
		}
	}
	return out
}
