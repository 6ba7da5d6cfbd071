package basemap

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/text/encoding/simplifiedchinese"

	"hivemesh/alerts"
	"hivemesh/node/basemap/pmtiles"
	"hivemesh/node/basemap/tiles"
)

// open opens a map that was just written.
func open(t testing.TB, f *os.File) *pmtiles.Archive {
	t.Helper()
	info, err := f.Stat()
	if err != nil {
		t.Fatal(err)
	}
	a, err := pmtiles.Open(f, info.Size())
	if err != nil {
		t.Fatal(err)
	}
	return a
}

func newFile(t testing.TB) *os.File {
	t.Helper()
	f, err := os.Create(filepath.Join(t.TempDir(), "map.pmtiles"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { f.Close() })
	return f
}

// kept renames the test files: not every file system accepts the names that land bureaus use.
var kept = strings.NewReplacer("道路", "roads", "房屋", "houses")

// sources are fictitious files: one with OpenStreetMap properties, two as from a land bureau, one of them in GB18030.
func sources(t testing.TB, names ...string) (out []Source) {
	t.Helper()
	for _, name := range names {
		b, err := os.ReadFile(filepath.Join("testdata", kept.Replace(name)))
		if err != nil {
			t.Fatal(err)
		}
		out = append(out, Source{name, bytes.NewReader(b)})
	}
	return out
}

// shown counts the features of one zoom by layer, kind and detail, and collects their names.
func shown(t *testing.T, a *pmtiles.Archive, zoom uint8) (count map[string]int, names map[string]bool) {
	t.Helper()
	count, names = map[string]int{}, map[string]bool{}
	for c, err := range a.Tiles() {
		if err != nil {
			t.Fatal(err)
		}
		if c.Z != zoom {
			continue
		}
		b, err := a.Tile(c.Z, c.X, c.Y)
		if err != nil {
			t.Fatal(err)
		}
		visibleAt, err := tiles.Decode(b)
		if err != nil {
			t.Fatal(err)
		}
		for _, l := range visibleAt {
			for _, f := range l.Features {
				count[fmt.Sprint(l.Name, " ", f.Tags["kind"], " ", f.Tags["kind_detail"])]++
				if name, ok := f.Tags["name"].(string); ok {
					names[name] = true
				}
				for _, p := range f.Parts {
					for _, q := range p {
						if q.X < -margin || q.X > 1<<tileBits+margin || q.Y < -margin || q.Y > 1<<tileBits+margin {
							t.Fatalf("%v: %s: a point at %v", c, l.Name, q)
						}
					}
				}
			}
		}
	}
	return count, names
}

func TestImport(t *testing.T) {
	f := newFile(t)
	got, err := Import(f, sources(t, "osm.geojson", "道路.geojson", "房屋.geojson"), alerts.WGS84, "青石镇", "© OpenStreetMap contributors")
	if err != nil {
		t.Fatal(err)
	}
	want := Imported{Features: 74, Plain: 1, LeftOut: 1, Layers: map[string]int{"roads": 9, "water": 2, "landuse": 1, "places": 2, "buildings": 60}}
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("imported (-want +got)\n%s", d)
	}
	a := open(t, f)
	if b := a.Header.Bounds; math.Abs(b.West-111) > 0.01 || math.Abs(b.South-30.45) > 0.01 || math.Abs(b.East-111.2) > 0.01 || math.Abs(b.North-30.56) > 0.01 {
		t.Errorf("bounds: %+v", b)
	}
	near, names := shown(t, a, MaxZoom)
	for _, what := range []string{"roads major_road primary", "roads major_road tertiary", "roads minor_road residential", "roads minor_road unclassified",
		"roads path path", "roads path track", "roads rail rail", "roads other <nil>", "water river river", "water water <nil>",
		"landuse forest <nil>", "buildings building <nil>", "places locality town", "places locality village"} {
		if near[what] == 0 {
			t.Errorf("zoom %d shows no %q: %v", MaxZoom, what, near)
		}
	}
	for _, name := range []string{"青石大道", "白石路", "茶山小路", "青石水库", "白石村"} {
		if !names[name] {
			t.Errorf("zoom %d does not name %s", MaxZoom, name)
		}
	}
	far, _ := shown(t, a, MinZoom)
	if far["roads major_road primary"] == 0 || far["buildings building <nil>"]+far["roads path track"] > 0 {
		t.Errorf("zoom %d shows %v", MinZoom, far)
	}
	if m, err := a.Metadata(); err != nil || m.Attribution != "© OpenStreetMap contributors" || m.Name != "青石镇" || len(m.Layers) != 5 {
		t.Errorf("metadata: %+v, %v", m, err)
	}
}

// Two roads that meet in the file have a common point in the tiles of the last zoom, also where one of them is straight
// there: routing depends on it.
func TestRoadsMeet(t *testing.T) {
	const text = `{"type":"Feature","properties":{"highway":"primary"},"geometry":{"type":"LineString","coordinates":[[111.1,30.5],[111.101,30.5],[111.102,30.5]]}}
{"type":"Feature","properties":{"highway":"track"},"geometry":{"type":"LineString","coordinates":[[111.101,30.5],[111.101,30.501]]}}`
	f := newFile(t)
	if _, err := Import(f, []Source{{"ways.geojsonl", strings.NewReader(text)}}, alerts.WGS84, "", ""); err != nil {
		t.Fatal(err)
	}
	a, met := open(t, f), false
	for c := range a.Tiles() {
		if c.Z != MaxZoom {
			continue
		}
		b, _ := a.Tile(c.Z, c.X, c.Y)
		layers, err := tiles.Decode(b)
		if err != nil || len(layers) != 1 || len(layers[0].Features) != 2 {
			t.Fatalf("%v: %+v, %v", c, layers, err)
		}
		through, side := layers[0].Features[0].Parts[0], layers[0].Features[1].Parts[0]
		met = len(through) == 3 && through[1] == side[0]
	}
	if !met {
		t.Error("the roads do not meet")
	}
}

// A road in GCJ-02 is drawn some 500 m from its nominal coordinates.
func TestDatumsAreBroughtHome(t *testing.T) {
	bounds := map[alerts.Datum]pmtiles.Bounds{}
	for _, d := range []alerts.Datum{alerts.WGS84, alerts.GCJ02} {
		f := newFile(t)
		if _, err := Import(f, sources(t, "osm.geojson"), d, "", ""); err != nil {
			t.Fatal(err)
		}
		bounds[d] = open(t, f).Header.Bounds
	}
	if east := bounds[alerts.WGS84].East - bounds[alerts.GCJ02].East; east < 0.003 || east > 0.008 {
		t.Errorf("shifted by %.5f degrees", east)
	}
}

func TestWrongFilesAreExplained(t *testing.T) {
	line := func(coordinates string) string {
		return `{"type":"FeatureCollection","features":[{"type":"Feature","properties":{},"geometry":{"type":"LineString","coordinates":` + coordinates + `}}]}`
	}
	for name, c := range map[string]struct{ text, says string }{
		"metres":        {line("[[37512345.6,3376543.2],[37512399,3376599]]"), "EPSG:4326"},
		"latitude":      {line("[[30.5,111.1],[30.6,111.2]]"), "latitude first"},
		"cut short":     {line("[[111.1,30.5],[111.2,30.6]]")[:120], "ends in the middle"},
		"no geojson":    {`{"type":"Topology","objects":{}}`, "FeatureCollection"},
		"a list":        {`[1,2]`, "FeatureCollection"},
		"empty":         {"", "empty"},
		"nothing drawn": {line("[[0,0],[0,0]]"), "nothing in the files"},
		"workbook":      {"PK\x03\x04\x14\x00\x06\x00", "ogr2ogr"},
		"text":          {"hello, world", "near character"},
	} {
		_, err := Import(newFile(t), []Source{{"a.geojson", strings.NewReader(c.text)}}, alerts.WGS84, "", "")
		if err == nil || !strings.Contains(err.Error(), c.says) {
			t.Errorf("%s: %v, want something about %q", name, err, c.says)
		}
	}
}

// A long file in GB18030 is decoded in pieces without splitting characters.
func TestPiecesKeepCharacters(t *testing.T) {
	want := strings.Repeat("青石镇,白石村村道;", 90_000) // 2 MB
	for name, b := range map[string][]byte{"GB18030": gb18030(t, want), "UTF-8": []byte(want)} {
		got, err := io.ReadAll(newUTF8Reader(bytes.NewReader(b)))
		if err != nil || string(got) != want {
			t.Errorf("%s: %d characters of %d, %v", name, len(got), len(want), err)
		}
	}
	if _, err := io.ReadAll(newUTF8Reader(strings.NewReader(strings.Repeat("x", 3<<20)))); err == nil || errors.Is(err, io.EOF) {
		t.Errorf("no comma anywhere: %v", err)
	}
}

func FuzzImport(f *testing.F) {
	for _, s := range sources(f, "osm.geojson", "道路.geojson") {
		b, _ := io.ReadAll(s.From)
		f.Add(b)
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		c := newCollection("")
		_ = c.add("a.geojson", "a", bytes.NewReader(b))
		_ = visibleAt(c.features, MinZoom)
	})
}

func gb18030(t *testing.T, text string) []byte {
	t.Helper()
	b, err := simplifiedchinese.GB18030.NewEncoder().Bytes([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return b
}
