package territoryfile

import (
	"fmt"
	"io"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
)

func pin(p properties, at point) any {
	return properties{"type": "Feature", "properties": p, "geometry": properties{"type": "Point", "coordinates": [2]float64{at.Lon, at.Lat}}}
}

func upload(t *testing.T, c County, name, file string, choices api.TerritoryChoices) *api.TerritoryPreview {
	t.Helper()
	p, err := Preview(c, name, []byte(file), choices)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// added returns the landmarks that are new, and checks that the county has lost nothing.
func added(t *testing.T, c County, p *api.TerritoryPreview) string {
	t.Helper()
	next, had := saved(t, p), len(c.Territory.Landmarks)
	if !reflect.DeepEqual(next.Areas, c.Territory.Areas) || len(next.Landmarks) < had || !slices.Equal(next.Landmarks[:had], c.Territory.Landmarks) {
		t.Fatalf("the rest has changed: %v", p.Changes)
	}
	var all []string
	for _, l := range next.Landmarks[had:] {
		all = append(all, fmt.Sprintf("%s %s %.4f,%.4f", l.Kind, l.Name, l.Point.Lon, l.Point.Lat))
	}
	return strings.Join(all, "; ")
}

func TestHydrantsPondsAndDefibrillatorsComeAsOfficesHaveThem(t *testing.T) {
	a, b := point{Lon: 116.51, Lat: 39.31}, point{Lon: 116.52, Lat: 39.31}
	for _, c := range []struct{ name, file, want string }{
		{"消火栓.geojson", string(fileOf(pin(properties{"FID": 1}, a), pin(nil, b))), "hydrant 消火栓 116.5100,39.3100; hydrant 消火栓 116.5200,39.3100"},
		{"点.geojson", string(fileOf(pin(properties{"NAME": "水塘边消防栓"}, a), pin(properties{"NAME": "卫生院ＡＥＤ"}, b), pin(properties{"NAME": "水塘村小学"}, xintun))),
			"hydrant 水塘边消防栓 116.5100,39.3100; aed 卫生院ＡＥＤ 116.5200,39.3100"},
		{"DLTB.geojson", string(fileOf(shape(properties{"DLMC": "坑塘水面", "ZLDWMC": "辛屯村"}, square(a, 0.0003)))), "pond 水塘 116.5100,39.3100"},
		{"奥维.kml", `<kml><Folder><name>消防水池</name><Placemark><name>村东</name><Point><coordinates>116.51,39.31</coordinates></Point></Placemark></Folder></kml>`,
			"pond 村东 116.5100,39.3100"},
		{"export.json", `{"elements":[{"type":"node","id":1,"lon":116.51,"lat":39.31,"tags":{"emergency":"fire_hydrant","ref":"H7"}},
			{"type":"node","id":2,"lon":116.52,"lat":39.31,"tags":{"emergency":"defibrillator","defibrillator:location":"门卫室"}},
			{"type":"node","id":3,"lon":116.52,"lat":39.32,"tags":{"emergency":"phone"}},
			{"type":"way","id":5,"tags":{"amenity":"school","name":"小学"},"geometry":[{"lon":116.4,"lat":39.3},{"lon":116.402,"lat":39.3},{"lon":116.401,"lat":39.302},{"lon":116.4,"lat":39.3}]},
			{"type":"way","id":4,"tags":{"natural":"water","water":"pond"},"geometry":[{"lon":116.5,"lat":39.3},{"lon":116.502,"lat":39.3},{"lon":116.501,"lat":39.302},{"lon":116.5,"lat":39.3}]}]}`,
			"pond 水塘 116.5010,39.3010; hydrant H7 116.5100,39.3100; aed 门卫室 116.5200,39.3100"},
		{"台账.csv", "韩村镇消防水源台账\n序号,类型,安装位置,经度,纬度,状态\n1,地上消火栓,粮库门口,116.51,39.31,完好\n2,消防水池,,116°31′12″,39°18′36″,无损坏\n3,灭火器,村委会,116.5,39.3,\n4,消火栓,桥头,116.53,39.31,已损坏\n",
			"hydrant 粮库门口 116.5100,39.3100; pond 消防水池 116.5200,39.3100"},
		{"设备.csv", "设备名称,放置地点,经度,纬度\n自动体外除颤器（AED）,幸福院一楼,116.51,39.31\n室外消火栓,,116.52,39.31\n", "aed 幸福院一楼 116.5100,39.3100; hydrant 消火栓 116.5200,39.3100"},
		{"点位.csv", "设备名称,点位名称,设置地点,经度,纬度\nAED,中学,门卫室,116.51,39.31\n,卫生院AED,,116.52,39.31\n", "aed 中学 门卫室 116.5100,39.3100; aed 卫生院AED 116.5200,39.3100"},
		{"导出.xls", "<h1>消火栓台账</h1><table><tr><th>位置<th>经度<th>纬度<tr><td>桥头<td>116.51<td>39.31</table>", "hydrant 桥头 116.5100,39.3100"},
		{"AED名单.csv", "名称,经纬度\n中学,\"39.31,116.51\"\n中学,\"39.31,116.51\"\n", "aed 中学 116.5100,39.3100"},
	} {
		t.Run(c.name, func(t *testing.T) {
			county := yongqing(t)
			p := upload(t, county, c.name, c.file, guessed)
			if got := added(t, county, p); got != c.want {
				t.Errorf("got  %s\nwant %s", got, c.want)
			}
			county.Territory = saved(t, p)
			if again := upload(t, county, c.name, c.file, guessed); len(again.Changes) > 0 {
				t.Errorf("the same file again: %v", again.Changes)
			}
		})
	}
}

func TestTheSheetsOfAWorkbookSayWhatTheyList(t *testing.T) {
	head := []string{"编号", "高德经度", "高德纬度"}
	at := shifted(point{Lon: 116.51, Lat: 39.31}, alerts.GCJ02)
	file, err := sheet.Bytes(func(w io.Writer) error {
		return sheet.Workbook(w, sheet.Table{Name: "消火栓", Headers: head, Rows: [][]any{{"X-1", at.Lon, at.Lat}}}, sheet.Table{Name: "除颤仪", Headers: head, Rows: [][]any{{"A-1", at.Lon, at.Lat}}})
	})
	if err != nil {
		t.Fatal(err)
	}
	c := yongqing(t)
	p := upload(t, c, "新建.xlsx", string(file), guessed)
	if got := added(t, c, p); got != "hydrant X-1 116.5100,39.3100; aed A-1 116.5100,39.3100" || len(p.Warnings) > 0 {
		t.Errorf("%s %v", got, p.Warnings)
	}
}

func TestEachSheetHasItsOwnHeadersOrAWarning(t *testing.T) {
	file, err := sheet.Bytes(func(w io.Writer) error {
		return sheet.Workbook(w,
			sheet.Table{Name: "消火栓", Headers: []string{"位置", "GPS经度", "GPS纬度"}, Rows: [][]any{{"桥头", 116.51, 39.31}, {"", 116.53, 39.31}}},
			sheet.Table{Name: "AED", Headers: []string{"序号", "设备名称", "放置地点", "经纬度", "开放时间"}, Rows: [][]any{{1, "自动体外除颤器", "幸福院一楼", "116.52,39.31", "全天"}}},
			sheet.Table{Name: "水池", Headers: []string{"名称", "地址"}, Rows: [][]any{{"消防水池", "村东"}}})
	})
	if err != nil {
		t.Fatal(err)
	}
	c := yongqing(t)
	p := upload(t, c, "台账.xlsx", string(file), guessed)
	if got := added(t, c, p); got != "hydrant 桥头 116.5100,39.3100; hydrant 消火栓 116.5300,39.3100; aed 幸福院一楼 116.5200,39.3100" {
		t.Error(got)
	}
	says(t, p.Warnings, "工作表“水池”缺少“经度”一列，未读取。要导入这张表")
	says(t, p.Warnings, "坐标来源不一样")
	notes(t, p, "这样显示：消火栓 · 桥头；除颤仪 · 幸福院一楼")
	notes(t, p, "有 1 个没写在哪里")
}

func TestWhatAListLeavesOpenIsAsked(t *testing.T) {
	c, file := yongqing(t), "位置,经度,纬度\n桥头,116.51,39.31\n路口,,\n粮库,118.52,39.31\n"
	says(t, upload(t, c, "表1.csv", file, guessed).Mistakes, "看不出文件里的是消火栓")
	c.Older = []string{"张永村站"}
	p := upload(t, c, "表1.csv", file, api.TerritoryChoices{Nearby: "hydrant"})
	for _, warning := range []string{"没写坐标是从哪里来的", "这样），不会导入。行号或序号：3", "请核对经纬度。行号或序号：4", "先升级：张永村站"} {
		says(t, p.Warnings, warning)
	}
	if got := added(t, c, p); got != "hydrant 桥头 116.5100,39.3100" {
		t.Error(got)
	}
	if _, err := Preview(c, "村.csv", []byte("村名,人口\n辛屯村,900\n"), guessed); err == nil || !strings.Contains(err.Error(), "longitude and latitude") {
		t.Errorf("a list without coordinates: %v", err)
	}
}

func TestAVillageCalledAfterAPondStaysAVillage(t *testing.T) {
	c := yongqing(t)
	file := string(fileOf(shape(properties{"名称": "清水塘"}, square(newVillage, 0.004)), shape(properties{"名称": "辛屯村"}, square(xintun, 0.004))))
	p := upload(t, c, "清水塘_村界.geojson", file, guessed)
	notes(t, p, "新增 1 个区域：清水塘")
	notes(t, p, "还有 1 个像是")
	if got := added(t, c, upload(t, c, "a.geojson", file, api.TerritoryChoices{Nearby: api.AnyNearby})); got != "pond 清水塘 116.4750,39.3250" {
		t.Error(got)
	}
}

func TestANewListRemovesOnlyWhatItSpeaksOf(t *testing.T) {
	c := yongqing(t)
	file := "位置,经度,纬度,状态\n西街,116.4972,39.32041,报废\n桥头,116.51,39.31,\n"
	for mode, want := range map[api.TerritoryMode]string{api.TerritoryAdd: "删除 1 个消火栓", api.TerritoryReplace: "删除 6 个消火栓"} {
		p := upload(t, c, "消火栓.csv", file, api.TerritoryChoices{Mode: mode, Datum: alerts.WGS84})
		if got := inChinese(p.Changes); !slices.Equal(got, []string{"新增 1 个消火栓", want}) {
			t.Errorf("%s: %v", mode, got)
		}
		says(t, p.Warnings, "现有的消火栓会被删除")
	}
	borders := previewOf(t, c, fileOf(surveyed("辛屯村", "131023101201", xintun)), api.TerritoryChoices{Mode: api.TerritoryReplace})
	if got := saved(t, borders).Landmarks; !slices.Equal(got, nearbyOnly(c.Territory.Landmarks)) {
		t.Errorf("new borders leave %v", got)
	}
}

func TestTheHydrantsOfACountyFitTheRecord(t *testing.T) {
	c, random := yongqing(t), rand.New(rand.NewPCG(1, 2))
	list := func(n int) string {
		var b strings.Builder
		b.WriteString("编号,位置,经度,纬度\n")
		for k := range n {
			fmt.Fprintf(&b, "YQ-%05d,第%d街%d号门口,%f,%f\n", k, random.IntN(90), random.IntN(300), 116.4+random.Float64()/4, 39.2+random.Float64()/4)
		}
		return b.String()
	}
	notes(t, upload(t, c, "消火栓.csv", list(15_000), api.TerritoryChoices{Mode: api.TerritoryReplace}), "新增 15000 个消火栓")
	says(t, upload(t, c, "消火栓.csv", list(maxNearby+1), guessed).Mistakes, "存不下")
}
