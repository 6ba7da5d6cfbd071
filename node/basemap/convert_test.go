package basemap

import (
	"archive/zip"
	"bytes"
	"io"
	"math"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
	"hivemesh/node/basemap/pmtiles"
)

func file(name, content string) File {
	return File{name, strings.NewReader(content), int64(len(content))}
}

func road(properties string) string {
	return `{"type":"Feature","properties":{` + properties + `},"geometry":{"type":"LineString","coordinates":[[116.49,39.31],[116.53,39.33]]}}`
}

func TestThePlaceInAFilesNameDoesNotSayWhatItHolds(t *testing.T) {
	for as, names := range map[geometry]map[string]class{
		line: {
			"三河市道路": minorRoad, "衡水道路": minorRoad, "道路_三河": minorRoad, "浙江路网": minorRoad, "衡水高速公路": motorway, "高速铁路": rail,
			"铁路镇水系": stream, "三河市河流": river, "衡水县界": countyBorder, "三河市": plainLine, "gis_osm_roads_free_1": minorRoad, "broadway": plainLine,
		},
		area: {"桂林水系": openWater, "桂林住宅": land("residential"), "三河市房屋": building, "水田": land("farmland"), "三河市": plainArea},
	} {
		for name, want := range names {
			if got, _ := classify(nil, []string{name}, as); got != want {
				t.Errorf("%s: %v, want %v", name, got, want)
			}
		}
	}
}

func TestRoadsThatAreNotBuiltAreNoRoads(t *testing.T) {
	for _, c := range []struct {
		file, properties string
		unbuilt          int
	}{
		{"道路", `"类型":"规划道路"`, 1},
		{"道路", `"类型":"县道","建设状态":"在建"`, 1},
		{"道路", `"名称":"京德高速（在建）"`, 1},
		{"道路", `"highway":"proposed"`, 1},
		{"道路", `"highway":"construction","construction":"primary"`, 1},
		{"道路", `"highway":"primary","abandoned":"yes"`, 1},
		{"规划道路", `"类型":"县道"`, 1},
		{"planned_roads", ``, 1},
		{"规划道路", `"状态":"已建成"`, 0},
		{"道路", `"名称":"规划一路"`, 0},
		{"永清县自然资源和规划局道路", ``, 0},
		{"国土空间规划现状道路", ``, 0},
	} {
		got, err := Convert(newFile(t), []File{file("a.geojson", road(`"highway":"track"`)), file(c.file+".geojson", road(c.properties))}, Options{})
		if err != nil || got.Unbuilt != c.unbuilt || got.Layers[layerRoads] != 2-c.unbuilt {
			t.Errorf("%s %s: %+v, %v", c.file, c.properties, got, err)
		}
	}
}

const (
	osmRoad = `<osm version="0.6"><node id="1" lat="39.31" lon="116.49"/><node id="2" lat="39.33" lon="116.53"/><way id="3"><nd ref="1"/><nd ref="2"/><tag k="highway" v="tertiary"/></way></osm>`
	kmlLine = `<kml><Folder><name>河流</name><Placemark><OvCoordType>CGCS2000</OvCoordType><LineString><coordinates>116.49,39.31,0 116.53,39.33,0</coordinates></LineString></Placemark></Folder></kml>`
)

func TestFilesOfSeveralFormatsMakeOneMap(t *testing.T) {
	var packed bytes.Buffer
	z := zip.NewWriter(&packed)
	w, _ := z.Create("Export_Output.geojson") // only the zip's name says what it is
	_, _ = io.WriteString(w, road(""))
	if err := z.Close(); err != nil {
		t.Fatal(err)
	}
	f := newFile(t)
	got, err := Convert(f, []File{file("map.osm", osmRoad), file("我的收藏.kml", kmlLine), file("道路.zip", packed.String())}, Options{Credit: "县水利局"})
	if d := cmp.Diff(Imported{Features: 3, Layers: map[string]int{"roads": 2, "water": 1}}, got); err != nil || d != "" {
		t.Fatalf("%v (-want +got)\n%s", err, d)
	}
	if m, _ := open(t, f).Metadata(); m.Attribution != "县水利局 © OpenStreetMap contributors" {
		t.Errorf("credit: %q", m.Attribution)
	}
}

func TestAFileThatGivesItsDatumAwayIsConverted(t *testing.T) {
	const dataV = `{"type":"FeatureCollection","features":[{"type":"Feature","properties":{"adcode":131024,"name":"香河县","childrenNum":0,"parent":{"adcode":131000}},
		"geometry":{"type":"MultiPolygon","coordinates":[[[[116.49,39.31],[116.53,39.31],[116.53,39.33],[116.49,39.31]]]]}}]}`
	shifted := alerts.GCJ02.ToWGS84(alerts.Point{Lon: 116.49, Lat: 39.31}).Lon
	for _, c := range []struct {
		file  File
		datum alerts.Datum
		west  float64
		says  string
	}{
		{file("香河.json", dataV), "", shifted, "已按此换算"},
		{file("香河.json", dataV), alerts.WGS84, 116.49, "可能偏几百米"},
		{file("道路.kml", strings.NewReplacer("CGCS2000", "GCJ02", "河流", "道路").Replace(kmlLine)), "", shifted, "已按此换算"},
	} {
		f := newFile(t)
		got, err := Convert(f, []File{c.file}, Options{Datum: c.datum})
		if err != nil || len(got.Warnings) != 1 || !strings.Contains(got.Warnings[0].Zh, c.says) || !strings.Contains(got.Warnings[0].En, "GCJ-02") || got.Layers[layerWater] > 0 {
			t.Fatalf("%s as %q: %+v, %v", c.file.Name, c.datum, got, err)
		}
		if west := open(t, f).Header.Bounds.West; math.Abs(west-c.west) > 1e-4 {
			t.Errorf("%s as %q begins at %v, want %v", c.file.Name, c.datum, west, c.west)
		}
	}
}

func TestMistakesAreSaidInChinese(t *testing.T) {
	for _, c := range []struct {
		content string
		as      Options
		says    string
	}{
		{road(`"name":"º«ÐÁÂ·"`), Options{}, `本应是 "韩辛路"`},
		{road(`"Ãû³Æ":"º«ÐÁÂ·"`), Options{}, `本应是 "名称"`},
		{road(`"name":"???"`), Options{}, "字已经丢了"},
		{road(`"类型":"规划道路"`), Options{}, "1 条路还没有建成"},
		{road("")[:60], Options{}, "a：文件不完整"},
		{strings.Replace(road(""), "116.49,39.31", "39456000,4353000", 1), Options{}, "是米"},
		{osmRoad, Options{Datum: alerts.GCJ02}, "总是 GPS 坐标"},
		{osmRoad, Options{Within: pmtiles.Bounds{West: 106, South: 29, East: 107, North: 30}}, "别处的地图"},
	} {
		if _, err := Convert(newFile(t), []File{file("a", c.content)}, c.as); err == nil || !strings.Contains(alerts.TextOf(err).Zh, c.says) {
			t.Errorf("%s: %v, want %q", c.content, err, c.says)
		}
	}
	got, err := Convert(newFile(t), []File{file("道路", strings.Repeat(road(`"name":"韩辛路"`), 20)+road(`"name":"韩??路"`))}, Options{})
	if err != nil || len(got.Warnings) != 1 || !strings.Contains(got.Warnings[0].Zh, "1 个名称是乱码") {
		t.Errorf("one bad name among many: %+v, %v", got, err)
	}
}
