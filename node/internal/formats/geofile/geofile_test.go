package geofile

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/unicode"

	"hivemesh/alerts"
)

func sample(t testing.TB, name string) string {
	t.Helper()
	return string(must(os.ReadFile(filepath.Join("testdata", name))))
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func zipped(files map[string]string) string {
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		must(io.WriteString(must(w.Create(name)), files[name]))
	}
	must(0, w.Close())
	return b.String()
}

// repacked returns a sample zip after a change of its files.
func repacked(t *testing.T, name string, change func(files map[string]string)) string {
	text, files := sample(t, name), map[string]string{}
	for _, f := range must(zip.NewReader(strings.NewReader(text), int64(len(text)))).File {
		files[f.Name] = string(must(io.ReadAll(must(f.Open()))))
	}
	change(files)
	return zipped(files)
}

func gbk(text string) string { return must(simplifiedchinese.GBK.NewEncoder().String(text)) }

// features returns each feature of a file as a line: its layer, some properties, and its coordinates.
func features(t *testing.T, content string, within Box, properties ...string) (lines []string) {
	t.Helper()
	layers, err := Layers("upload", strings.NewReader(content), int64(len(content)))
	if within != (Box{}) {
		layers = nil
		_, err = Each("upload", strings.NewReader(content), int64(len(content)), within, func(name string, geoJSON io.Reader) error {
			layers = append(layers, Layer{name, must(io.ReadAll(geoJSON))})
			return nil
		})
	}
	if err != nil {
		t.Fatal(err)
	}
	for _, l := range layers {
		var all struct {
			Features []struct {
				Properties map[string]any
				Geometry   struct{ Coordinates json.RawMessage }
			}
		}
		d := json.NewDecoder(bytes.NewReader(l.GeoJSON))
		d.UseNumber()
		must(0, d.Decode(&all))
		for _, f := range all.Features {
			line := l.Name
			for _, key := range properties {
				line += fmt.Sprint(" ", f.Properties[key])
			}
			lines = append(lines, line+" "+string(f.Geometry.Coordinates))
		}
	}
	return lines
}

// One village has a hole and the other an exclave. Every file gives them back to the centimetre.
func TestVillagesAreTheSameInEveryFormat(t *testing.T) {
	villages := func(t *testing.T, content string) (lines []string) {
		for _, line := range features(t, content, Box{}, "XZQMC", "XZQDM") {
			_, rest, _ := strings.Cut(line, " ")
			lines = append(lines, rest)
		}
		return lines
	}
	kml := sample(t, "villages.kml")
	for name, content := range map[string]string{
		"UTF-8":                        sample(t, "utf8.zip"),
		"GBK without .cpg, zone 39":    sample(t, "gbk-zone39.zip"),
		"UTM":                          sample(t, "utm.zip"),
		"Web Mercator with heights":    sample(t, "mercator-3d.zip"),
		"GBK that is said to be UTF-8": repacked(t, "utm.zip", func(f map[string]string) { f["villages.cpg"] = "UTF-8" }),
		"degrees without .prj":         repacked(t, "utf8.zip", func(f map[string]string) { delete(f, "villages.prj") }),
		"in a folder, from Windows and macOS": repacked(t, "utf8.zip", func(f map[string]string) {
			for name, content := range maps.Clone(f) {
				delete(f, name)
				f[gbk(`数据\村界`)+strings.ToUpper(filepath.Ext(name))], f["__MACOSX/._"+name] = content, "junk"
			}
		}),
		"KML":                            kml,
		"KML in GBK":                     gbk(strings.Replace(kml, "utf-8", "GB2312", 1)),
		"KML in UTF-16":                  must(unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(kml)),
		"KMZ":                            zipped(map[string]string{"doc.kml": kml, "files/icon.png": "\x89PNG"}),
		"GeoJSON with a byte order mark": "\uFEFF" + sample(t, "villages.geojson"),
	} {
		t.Run(name, func(t *testing.T) {
			if d := cmp.Diff(villages(t, sample(t, "villages.geojson")), villages(t, content)); d != "" {
				t.Errorf("(-want +got)\n%s", d)
			}
		})
	}
}

// The road lacks a node in its middle, and the neighbouring county half of its outline: neither gap is bridged.
func TestOpenStreetMap(t *testing.T) {
	want := []string{
		"roads 韩辛路 [[[116.49,39.31],[116.5,39.32]],[[116.51,39.33],[116.51,39.31]]]",
		"water <nil> [[114.5,38.01],[114.5,38.02]]",
		"places 辛屯村 [116.5,39.32]",
		"boundaries 辛屯村 [[[116.49,39.31],[116.49,39.33],[116.51,39.33],[116.51,39.31],[116.49,39.31]]]",
	}
	for _, name := range []string{"village.osm", "village.osm.pbf"} {
		if d := cmp.Diff(want, features(t, sample(t, name), Box{}, "name")); d != "" {
			t.Errorf("%s (-want +got)\n%s", name, d)
		}
		if d := cmp.Diff(slices.Delete(slices.Clone(want), 1, 2), features(t, sample(t, name), Box{116, 39, 117, 40}, "name")); d != "" {
			t.Errorf("%s, cut to the county (-want +got)\n%s", name, d)
		}
	}
	for name, text := range map[string]string{
		"ways before their nodes": `{"version":0.6,"elements":[{"type":"way","id":3,"nodes":[1,2],"tags":{"highway":"track"}},
			{"type":"node","id":2,"lat":39.33,"lon":116.53},{"type":"node","id":1,"lat":39.31,"lon":116.49}]}`,
		"out geom": `{"elements":[{"type":"way","id":3,"nodes":[1,2],"geometry":[{"lat":39.31,"lon":116.49},{"lat":39.33,"lon":116.53}],"tags":{"highway":"track"}}]}`,
	} {
		if d := cmp.Diff([]string{"roads track [[116.49,39.31],[116.53,39.33]]"}, features(t, text, Box{}, "highway")); d != "" {
			t.Errorf("Overpass, %s (-want +got)\n%s", name, d)
		}
	}
}

func TestWhatIsNotReadIsNamed(t *testing.T) {
	pbf := sample(t, "village.osm.pbf")
	without := func(name string) string {
		return repacked(t, "gbk-zone39.zip", func(f map[string]string) { delete(f, name) })
	}
	for _, c := range []struct{ name, content, zh, en string }{
		{"roads.mbtiles", "SQLite format 3\x00", "MBTiles", "pmtiles convert"},
		{"村界.gpkg", "SQLite format 3\x00\x00GPKG", "GeoPackage", "ogr2ogr"},
		{"村界.shp", "\x00\x00\x27\x0A", "一起压缩", "one zip"},
		{"村界.dwg", "AC1032", "CAD", "CAD"},
		{"村界.rar", "Rar!", "先解压", "unpack"},
		{"村界.zip", zipped(map[string]string{"a.gdb/a00000001.gdbtable": "x"}), "地理数据库", "geodatabase"},
		{"名单.xlsx", zipped(map[string]string{"[Content_Types].xml": "<a/>"}), "表格", "spreadsheet"},
		{"套.zip", zipped(map[string]string{"a.zip": sample(t, "utf8.zip")}), "套着", "within a zip"},
		{"map.osm.pbf", "<!DOCTYPE html>", "网页", "web page"},
		{"村界.json", `{"type":"Topology"}`, "TopoJSON", "ogr2ogr"},
		{"村界.json", `{"geometryType":"esriGeometryPolygon"}`, "ArcGIS", "Esri JSON"},
		{"空.kml", "", "空的", "empty"},
		{"link.kml", "<kml><NetworkLink/></kml>", "网络链接", "links"},
		{"cut.kml", sample(t, "villages.kml")[:900], "不完整", "incomplete"},
		{"cut.pbf", pbf[:len(pbf)-9], "不完整", "incomplete"},
		{"cut.osm", sample(t, "village.osm")[:600], "不完整", "incomplete"},
		{"cut.zip", sample(t, "utf8.zip")[:500], "不完整", "incomplete"},
		{"export.json", `{"elements":[],"remark":"runtime error: Query timed out"}`, "超时", "timed out"},
		{"xian80.zip", sample(t, "xian80.zip"), "西安 80", "Xi'an 1980"},
		{"no-prj.zip", without("villages.prj"), "不是经纬度", "not degrees"},
		{"no-dbf.zip", without("villages.dbf"), "缺少同名的 .dbf", "is missing"},
		{"zone.zip", repacked(t, "gbk-zone39.zip", func(f map[string]string) {
			f["villages.prj"] = strings.Replace(f["villages.prj"], "39500000", "500000", 1)
		}), "带号", "zone"},
		{"row-deleted-in-excel.zip", repacked(t, "utf8.zip", func(f map[string]string) {
			f["villages.dbf"] = f["villages.dbf"][:4] + "\x01" + f["villages.dbf"][5:]
		}), "错位", "wrong shapes"},
		{"bomb.zip", zipped(map[string]string{"a.kml": "<kml>" + strings.Repeat(" ", 4<<20)}), "太多", "too much"},
	} {
		_, err := Layers(c.name, strings.NewReader(c.content), int64(len(c.content)))
		if err == nil {
			t.Errorf("%s is read", c.name)
		} else if said := alerts.TextOf(err); !strings.HasPrefix(said.Zh, c.name) || !strings.Contains(said.Zh, c.zh) || !strings.Contains(said.En, c.en) {
			t.Errorf("%s: %+v, want %q and %q", c.name, said, c.zh, c.en)
		}
	}
}

func TestGarbled(t *testing.T) {
	for name, want := range map[string]string{
		"ÐÁÍÍ´å": "辛屯村 true", "è¾\u009bå±¯æ\u009d\u0091": "辛屯村 true", "锟斤拷村": " true", "???": " true", "辛屯村": " false", "Müllerstraße": " false",
	} {
		if meant, is := Garbled(name); fmt.Sprint(meant, " ", is) != want {
			t.Errorf("%q: %q, %v", name, meant, is)
		}
	}
}

// Whatever is damaged, the answer is GeoJSON or a mistake in both languages. The parts of a shapefile are zipped afterwards,
// since a zip's checksums would hide the damage from their reader.
func FuzzLayers(f *testing.F) {
	text := sample(f, "gbk-zone39.zip")
	z := must(zip.NewReader(strings.NewReader(text), int64(len(text))))
	part := func(name string) string { return string(must(io.ReadAll(must(z.Open(name))))) }
	f.Add(part("villages.shp"), part("villages.dbf"), part("villages.prj"))
	for _, name := range []string{"village.osm", "village.osm.pbf", "villages.kml"} {
		f.Add(sample(f, name), "", "")
	}
	f.Fuzz(func(t *testing.T, content, dbf, prj string) {
		if dbf != "" {
			content = zipped(map[string]string{"a.shp": content, "a.dbf": dbf, "a.prj": prj})
		}
		layers, err := Layers("a", strings.NewReader(content), int64(len(content)))
		if said := (*alerts.Mistake)(nil); err != nil && !errors.As(err, &said) {
			t.Error(err)
		}
		if dbf != "" && len(layers) > 0 && !json.Valid(layers[0].GeoJSON) {
			t.Errorf("%s", layers[0].GeoJSON)
		}
	})
}
