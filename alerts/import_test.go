package alerts

import (
	"fmt"
	"math"
	"strings"
	"testing"
)

func aMap(features ...string) []byte {
	return []byte(`{"type":"FeatureCollection","features":[` + strings.Join(features, ",") + `]}`)
}

const (
	aCounty = `{"type":"Feature","properties":{"id":"xian","name":"联合县","kind":"county"},"geometry":null}`
	aSquare = `{"type":"Polygon","coordinates":[[[116.4,39.3],[116.5,39.3],[116.5,39.4],[116.4,39.4],[116.4,39.3]]]}`
)

func aGrid(properties, geometry string) string {
	return `{"type":"Feature","id":"dongcun","properties":{` + properties + `},"geometry":` + geometry + `}`
}

// Additional properties written by other tools are ignored.
func TestFieldsOfOtherTools(t *testing.T) {
	for name, c := range map[string]struct{ properties, id, name string }{
		"NAME beside name":      {`"id":"g","name":"东村","NAME":"DONGCUN","ID":"X","kind":"grid","parent":"xian"`, "g", "东村"},
		"NAME alone":            {`"ID":"g","NAME":"东村","kind":"grid","parent":"xian"`, "g", "东村"},
		"Id of a shapefile":     {`"Id":0,"name":"东村","kind":"grid","parent":"xian"`, "dongcun", "东村"},
		"ids of digits":         {`"id":131023104208,"name":"东村","kind":"grid","parent":"xian"`, "131023104208", "东村"},
		"the feature's own id":  {`"name":"东村","kind":"grid","parent":"xian"`, "dongcun", "东村"},
		"nothing but its names": {`"id":null,"name":"东村","kind":"grid","parent":"xian","level":3,"centroid":[1,2]`, "dongcun", "东村"},
	} {
		got, err := ParseTerritory(aMap(aCounty, aGrid(c.properties, aSquare)))
		if err != nil {
			t.Errorf("%s: %v", name, err)
		} else if a := got.Areas[1]; a.ID != c.id || a.Name != c.name {
			t.Errorf("%s: %s %s, want %s %s", name, a.ID, a.Name, c.id, c.name)
		}
	}
	_, err := ParseTerritory(aMap(`{"type":"Feature","properties":{"adcode":999999,"name":"联合县","kind":"county","parent":{"adcode":999900}},"geometry":` + aSquare + `}`))
	if err == nil || !strings.Contains(err.Error(), `feature 1: parent is {"adcode":999900}`) || !strings.Contains(err.Error(), "GCJ-02") {
		t.Errorf("a parent that is an object: %v", err)
	}
	if _, err := ParseTerritory([]byte(strings.Replace(string(aMap(aCounty, aGrid(`"id":"g","name":"东村","kind":"grid","parent":"xian"`, aSquare))), `"features"`, `"crs":{"properties":{"name":"urn:ogc:def:crs:EPSG::4490"}},"features"`, 1))); err != nil {
		t.Errorf("CGCS2000: %v", err)
	}
}

// A map of villages becomes a territory once the property with the names is given.
func TestFieldsAreNamed(t *testing.T) {
	village := aMap(`{"type":"Feature","properties":{"XZQDM":"999999100201","XZQMC":"东村"},"geometry":` + aSquare + `}`)
	if _, err := ReadTerritory(village, Reading{}); err == nil || !strings.Contains(err.Error(), "say with --name which field it is: XZQDM, XZQMC") {
		t.Errorf("nothing said: %v", err)
	}
	for id, as := range map[string]Reading{"东村": {Name: "XZQMC", Kind: AreaVillage}, "999999100201": {Name: "XZQMC", ID: "XZQDM", Kind: AreaGrid}} {
		got, err := ReadTerritory(village, as)
		if err != nil {
			t.Errorf("%+v: %v", as, err)
			continue
		}
		if g := got.Grids(); len(g) != 1 || g[0].Name != "东村" || g[0].ID != id || len(got.Enclosing(g[0])) != 2 {
			t.Errorf("%+v: %+v", as, got.Areas)
		}
	}
}

// Imported outlines are rounded and simplified without moving.
func TestOutlinesAreMadeFit(t *testing.T) {
	const points = 5000
	var ring []string
	for k := range points {
		angle := 2 * math.Pi * float64(k) / points
		ring = append(ring, fmt.Sprintf("[%.14f,%.14f]", 116.45+0.04*math.Cos(angle), 39.35+0.04*math.Sin(angle)))
	}
	text := aMap(aCounty, aGrid(`"id":"g","name":"东村","kind":"grid","parent":"xian"`, `{"type":"Polygon","coordinates":[[`+strings.Join(append(ring, ring[0]), ",")+`]]}`))
	if _, err := ParseTerritory(text); err == nil || !strings.Contains(err.Error(), "simplify it") {
		t.Errorf("as the county keeps it: %v", err)
	}
	got, err := ReadTerritory(text, Reading{})
	if err != nil {
		t.Fatal(err)
	}
	if kept := got.Areas[1].Outline[0][0]; len(kept) > MaxVertices || len(kept) < 50 {
		t.Errorf("%d points are kept", len(kept))
	}
	written, err := got.GeoJSON()
	if err != nil || len(written) > len(text)/10 {
		t.Errorf("%d bytes became %d, %v", len(text), len(written), err)
	}
	if a := got.Areas[1]; !a.Contains(Point{116.4897, 39.35}) || a.Contains(Point{116.4903, 39.35}) {
		t.Error("its border has moved by more than a few metres")
	}
}

// Known places and people reveal a map with wrong coordinates or ids.
func TestAMapIsHeldAgainstTheCounty(t *testing.T) {
	grid := func(properties, geometry string) *Territory {
		t.Helper()
		got, err := ParseTerritory(aMap(aCounty, aGrid(`"id":"g","name":"东村","kind":"grid","parent":"xian"`+properties, geometry)))
		if err != nil {
			t.Fatal(err)
		}
		return got
	}
	ring := func(shift func(Point) Point) string {
		var out []string
		for _, p := range []Point{{116.495, 39.317}, {116.505, 39.317}, {116.505, 39.324}, {116.495, 39.324}, {116.495, 39.317}} {
			q := shift(p)
			out = append(out, fmt.Sprintf("[%f,%f]", q.Lon, q.Lat))
		}
		return `{"type":"Polygon","coordinates":[[` + strings.Join(out, ",") + `]]}`
	}
	known := &CountyReference{Places: []Landmark{{Name: "东村站", Point: Point{116.4965, 39.32}}}, Person: func(p PersonID) bool { return p == "wang" }}
	asItIs := func(p Point) Point { return p }
	if err := grid(`,"people":["wang"]`, ring(asItIs)).CheckPlausible(known); err != nil {
		t.Errorf("a sound map: %v", err)
	}
	for name, c := range map[string]struct {
		of   *Territory
		says string
	}{
		"GCJ-02":     {grid("", ring(toGCJ)), "东村站 lies outside 东村, by about 500 m"},
		"people":     {grid(`,"people":["周某"]`, ring(asItIs)), "周某 is not a person of the county"},
		"swapped":    {grid("", `{"type":"Polygon","coordinates":[[[29.3,88.4],[29.3,88.5],[29.4,88.5],[29.3,88.4]]]}`), "longitude comes first"},
		"no place":   {grid(`,"radius":300`, `{"type":"Point","coordinates":[0,0]}`), "Gulf of Guinea"},
		"kilometres": {grid(`,"radius":1`, `{"type":"Point","coordinates":[116.5,39.32]}`), "write 1000 for a kilometre"},
	} {
		if err := c.of.CheckPlausible(known); err == nil || !strings.Contains(err.Error(), c.says) {
			t.Errorf("%s: %v, want %q", name, err, c.says)
		}
	}
}
