package geofile

import (
	"encoding/xml"
	"errors"
	"html"
	"io"
	"regexp"
	"strconv"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/textfile"
)

const (
	// maxKML bounds a KML document, which is decoded at once.
	maxKML = 64 << 20
	// maxDepth bounds how deep elements of XML are nested.
	maxDepth = 100
)

var errDeep = errors.New("its elements are nested too deeply")

type placemark struct {
	Name        string `xml:"name"`
	Description string `xml:"description"`
	Datum       string `xml:"OvCoordType"`
	Data        []struct {
		Name  string `xml:"name,attr"`
		Value string `xml:"value"`
	} `xml:"ExtendedData>Data"`
	Fields []struct {
		Name  string `xml:"name,attr"`
		Value string `xml:",chardata"`
	} `xml:"ExtendedData>SchemaData>SimpleData"`
	kmlGeometry
}

type kmlGeometry struct {
	Points   []string `xml:"Point>coordinates"`
	Lines    []string `xml:"LineString>coordinates"`
	Rings    []string `xml:"LinearRing>coordinates"`
	Polygons []struct {
		Outer string   `xml:"outerBoundaryIs>LinearRing>coordinates"`
		Holes []string `xml:"innerBoundaryIs>LinearRing>coordinates"`
	} `xml:"Polygon"`
	Tracks []struct {
		Points []string `xml:"coord"`
	} `xml:"Track"`
	Several []kmlGeometry `xml:"MultiGeometry"`
}

// kml reads a document as one layer. The property "folder" is the name of the folder that a placemark is in.
func (r *reader) kml(s source) error {
	b, err := s.head(maxKML + 1)
	if err != nil {
		return err
	}
	if len(b) > maxKML {
		return tooMuch()
	}
	text, err := textfile.Decode(b)
	if err != nil {
		return notText(err)
	}
	d := xml.NewDecoder(strings.NewReader(text))
	d.Strict = false                                                                     // names with a bare & are common
	d.CharsetReader = func(_ string, in io.Reader) (io.Reader, error) { return in, nil } // decoded already
	var c collection
	if err := r.placemarks(&c, d); err != nil {
		return damaged(err)
	}
	if len(c.text) == 0 {
		return alerts.Mistakef("这个 KML 里没有点、线或面，可能只有图片或网络链接。请把图形本身导出", "this KML has no points, lines or areas, perhaps only pictures or links: export the shapes themselves")
	}
	return r.deliver(s.stem(), &c)
}

func (r *reader) placemarks(c *collection, d *xml.Decoder) error {
	type element struct{ tag, folder string }
	for open := []element{{}}; len(open) <= maxDepth; {
		t, err := d.Token()
		if errors.Is(err, io.EOF) {
			return nil
		}
		switch t := t.(type) {
		case xml.EndElement:
			open = open[:max(len(open)-1, 1)]
		case xml.StartElement:
			switch around := &open[len(open)-1]; {
			case t.Name.Local == "Placemark":
				var p placemark
				var s shape
				if err = d.DecodeElement(&p, &t); err == nil {
					err = p.addTo(&s)
				}
				if err == nil {
					err = r.add(c, p.properties(around.folder), s)
				}
			case t.Name.Local == "name" && around.tag == "Folder":
				err = d.DecodeElement(&around.folder, &t)
			default:
				open = append(open, element{t.Name.Local, around.folder})
			}
		}
		if err != nil {
			return err
		}
	}
	return errDeep
}

// DatumProperty is the property in which KML of 奥维 says whether its coordinates are shifted.
const DatumProperty = "OvCoordType"

// DatumOf returns the datum that a value of DatumProperty stands for; empty for an empty one.
func DatumOf(said string) alerts.Datum {
	switch said = strings.ToUpper(said); {
	case strings.HasPrefix(said, "GCJ"):
		return alerts.GCJ02
	case strings.HasPrefix(said, "BD"):
		return alerts.BD09
	case said != "":
		return alerts.WGS84
	}
	return ""
}

// tableRow matches a field in the table that ArcGIS writes as a placemark's description.
var tableRow = regexp.MustCompile(`(?i)<t[dh][^<>]*>([^<>]+)</t[dh]>\s*<td[^<>]*>([^<>]*)</td>`)

func (p *placemark) properties(folder string) map[string]any {
	out := map[string]any{}
	set := func(key, value string) {
		if value = strings.TrimSpace(value); value != "" && value != "<Null>" && value != "<空>" {
			out[strings.TrimSpace(key)] = value
		}
	}
	for _, m := range tableRow.FindAllStringSubmatch(p.Description, -1) {
		set(html.UnescapeString(m[1]), html.UnescapeString(m[2]))
	}
	for _, d := range p.Data {
		set(d.Name, d.Value)
	}
	for _, f := range p.Fields {
		set(f.Name, f.Value)
	}
	set("name", p.Name)
	set("folder", folder)
	set(DatumProperty, p.Datum)
	return out
}

func (g *kmlGeometry) addTo(s *shape) (err error) {
	parse := func(text string) []position {
		points, bad := kmlPositions(text)
		if err == nil {
			err = bad
		}
		return points
	}
	for _, text := range g.Points {
		s.points = append(s.points, parse(text)...)
	}
	for _, t := range g.Tracks {
		for k, p := range t.Points {
			t.Points[k] = strings.Join(strings.Fields(p), ",")
		}
		g.Lines = append(g.Lines, strings.Join(t.Points, " "))
	}
	for _, text := range append(g.Lines, g.Rings...) {
		if line := parse(text); len(line) > 1 {
			s.lines = append(s.lines, line)
		}
	}
	for _, p := range g.Polygons {
		rings := [][]position{closed(parse(p.Outer))}
		for _, text := range p.Holes {
			if hole := closed(parse(text)); len(hole) > 3 {
				rings = append(rings, hole)
			}
		}
		if len(rings[0]) > 3 {
			s.polygons = append(s.polygons, rings)
		}
	}
	for k := 0; k < len(g.Several) && err == nil; k++ {
		err = g.Several[k].addTo(s)
	}
	return err
}

// kmlPositions parses "lon,lat,height lon,lat,height". Some programs write a blank after each comma.
func kmlPositions(text string) (points []position, err error) {
	for tuple := range strings.FieldsSeq(strings.ReplaceAll(text, ", ", ",")) {
		x, rest, _ := strings.Cut(tuple, ",")
		y, _, _ := strings.Cut(rest, ",")
		lon, errLon := strconv.ParseFloat(x, 64)
		lat, errLat := strconv.ParseFloat(y, 64)
		if errLon != nil || errLat != nil || !(position{lon, lat}).onEarth() {
			return nil, alerts.Mistakef("坐标 %.40q 不是“经度,纬度”。请按经纬度重新导出", "the coordinates %.40q are not longitude,latitude: export it again in degrees", tuple)
		}
		points = append(points, position{lon, lat})
	}
	return points, nil
}
