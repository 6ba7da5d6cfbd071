package territoryfile

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

var guessed = api.TerritoryChoices{}

// A file of two villages once took away both townships, all landmarks and the grids' own workers.
func TestVillagesAreAddedWithoutLosingTheRest(t *testing.T) {
	c := yongqing(t)
	file := fileOf(surveyed("辛屯村委会", "131023101201", xintun), surveyed("西庄村", 131023101209.0, newVillage))
	p := previewOf(t, c, file, guessed)
	next := saved(t, p)
	if len(p.Warnings) > 0 || len(next.Areas) != len(c.Territory.Areas)+1 || len(next.Landmarks) != len(c.Territory.Landmarks) || len(next.Area("xinzhuang").People) != 2 {
		t.Errorf("warnings %v, changes %v", p.Warnings, p.Changes)
	}
	notes(t, p, "新增 1 个区域：西庄村")
	lies(t, next, newVillage, "永清县 韩村镇 西庄村")
	lies(t, next, point{Lon: 116.5039, Lat: 39.3239}, "永清县 韩村镇 辛屯村 辛屯村") // a corner that only the new outline has
	c.Territory = next
	if again := previewOf(t, c, file, guessed); len(again.Changes)+len(again.Warnings)+len(again.Mistakes) > 0 {
		t.Errorf("the same file again: %v %v %v", again.Changes, again.Warnings, again.Mistakes)
	}
}

func TestADeletedGridWorkerStopsNoUpload(t *testing.T) {
	c := yongqing(t)
	c.Person = func(id alerts.PersonID) bool { return id != "grid-zhou" }
	p := previewOf(t, c, fileOf(surveyed("西庄村", "131023101209", newVillage)), guessed)
	if got := saved(t, p).Area("xinzhuang").People; !slices.Equal(got, []alerts.PersonID{"leader-zhang"}) {
		t.Errorf("辛屯村 has %v", got)
	}
	notes(t, p, "1 个区域的负责人有变：辛屯村")
}

func TestWhatWouldVanishIsNamed(t *testing.T) {
	file := fileOf(surveyed("辛屯村", "131023101201", xintun), surveyed("张永村", "131023101202", zhangyong))
	p := previewOf(t, yongqing(t), file, api.TerritoryChoices{Mode: api.TerritoryReplace})
	says(t, p.Warnings, "会被删除：曹家务乡、韩村村")
	says(t, p.Warnings, "6 个地标不在文件里")
	next := saved(t, p)
	lies(t, next, zhangyong, "永清县 韩村镇 张永村 张永村")
	if len(next.Area("zhangyong").People) != 1 {
		t.Error("张永村 has lost its grid worker")
	}
}

func TestShiftedOutlinesAreRefusedUntilTheirDatumIsChosen(t *testing.T) {
	for datum, ending := range map[alerts.Datum]string{alerts.GCJ02: "委会", alerts.BD09: ""} {
		file := fileOf(surveyed("辛屯村"+ending, "131023101201", shifted(xintun, datum)), surveyed("张永村"+ending, "131023101202", shifted(zhangyong, datum)))
		p := previewOf(t, yongqing(t), file, guessed)
		says(t, p.Warnings, "辛屯村站 lies outside 辛屯村")
		if p.Fits != datum || p.Text != "" || !p.Stations[0].Outside {
			t.Errorf("%s: fits %q, mistakes %v", datum, p.Fits, p.Mistakes)
		}
		p = previewOf(t, yongqing(t), file, api.TerritoryChoices{Datum: datum})
		if off := saved(t, p).Area("xinzhuang").Centre.Distance(xintun); off > 20 || len(p.Warnings) > 0 {
			t.Errorf("%s: %.0f m off, %v", datum, off, p.Warnings)
		}
	}
}

func TestAStationOutsideItsVillageIsNamedWhateverTheShift(t *testing.T) {
	p := previewOf(t, yongqing(t), fileOf(surveyed("辛屯村", "131023101201", point{Lon: 116.5, Lat: 39.305}), surveyed("张永村", "131023101202", zhangyong)), guessed)
	says(t, p.Warnings, "辛屯村站不在辛屯村之内")
	if saved(t, p); p.Stations[1].Outside {
		t.Error("张永村站 is in its village")
	}
}

func TestMistakesAreNamedAndNothingCanBeSaved(t *testing.T) {
	bowTie := square(newVillage, 0.004)
	bowTie[1], bowTie[2] = bowTie[2], bowTie[1]
	for want, features := range map[string][]any{
		"GBK read as Latin-1": {surveyed("ÐÁÍÍ´å", "131023101201", xintun)},
		"应当是“辛屯村”":            {surveyed("è¾\u009bå±¯æ\u009d\u0091", "131023101201", xintun)},
		"UTF-8 read as GBK":   {surveyed("寮犳案", "131023101203", newVillage)},
		"有字丢了":                {surveyed("刘?村", "131023101201", newVillage)},
		"像是别处的地图":             {surveyed("辛屯村", "510104101201", point{Lon: 104.06, Lat: 30.67})},
		"经纬度写反了":              {surveyed("辛屯村", "131023101201", point{Lon: 39.32, Lat: 116.5})},
		"平面坐标":                {surveyed("辛屯村", "131023101201", point{Lon: 39456890, Lat: 4354210})},
		"的代码都是 131023101201":  {surveyed("辛屯村", "131023101201", xintun), surveyed("张永村", "131023101201", zhangyong), surveyed("西庄村", "131023101209", newVillage)},
		"与自己交叉":               {shape(properties{"名称": "西庄村"}, bowTie)},
		"看不出哪个字段是区域的名称":       {shape(properties{"FID": 1}, square(newVillage, 0.004))},
	} {
		p := previewOf(t, yongqing(t), fileOf(features...), guessed)
		if says(t, p.Mistakes, want); p.Text != "" {
			t.Errorf("%s: it can be saved", want)
		}
	}
}

// A name that only looks misread must pass: nobody could mend it.
func TestRealNamesAreNotTakenForGarbled(t *testing.T) {
	for _, name := range []string{"辛屯村", "毛庄", "小营", "鲁庄", "石庄村", "前店", "Xīntún", "芦台", "涿州", "濮阳", "漯河", "浠水", "鄂尔多斯"} {
		if how, is := garbled(name); is {
			t.Errorf("%s: %s", name, how.Zh)
		}
	}
}

func TestAnExclaveBelongsToItsVillage(t *testing.T) {
	exclave := point{Lon: 116.51, Lat: 39.33}
	p := previewOf(t, County{}, fileOf(surveyed("辛屯村", "131023101201", xintun), surveyed("张永村", "131023101202", zhangyong),
		shape(properties{"XZQMC": "辛屯村", "XZQDM": "131023101201"}, square(exclave, 0.001))), guessed)
	lies(t, saved(t, p), exclave, "全县 辛屯村")
	notes(t, p, "飞地")
}

func TestANumericCodeIsAWholeNumber(t *testing.T) {
	for _, code := range []string{"131023101201.0", "1.31023101201E+11", `"131023101201.000000"`} {
		file := strings.Replace(string(fileOf(surveyed("辛屯村", "CODE", xintun))), `"CODE"`, code, 1)
		if saved(t, previewOf(t, County{}, []byte(file), guessed)).Area("131023101201") == nil {
			t.Errorf("%s is another id", code)
		}
	}
}

func TestCoordinatesMayBeText(t *testing.T) {
	file := regexp.MustCompile(`\d+\.\d+`).ReplaceAll(fileOf(surveyed("辛屯村", "131023101201", xintun)), []byte(`"$0"`))
	lies(t, saved(t, previewOf(t, County{}, file, guessed)), xintun, "全县 辛屯村")
	file = regexp.MustCompile(`"116[.\d]+"`).ReplaceAll(file, []byte(`"无"`))
	says(t, previewOf(t, County{}, file, guessed).Mistakes, "“辛屯村”：它的坐标不是")
}

func TestNamesakesInTwoTownshipsStayTwoVillages(t *testing.T) {
	east := point{Lon: 116.59, Lat: 39.32}
	next := saved(t, previewOf(t, yongqing(t), fileOf(shape(properties{"村名": "西庄村"}, square(newVillage, 0.003)), shape(properties{"村名": "西庄村"}, square(east, 0.003))), guessed))
	lies(t, next, newVillage, "永清县 韩村镇 西庄村")
	lies(t, next, east, "永清县 曹家务乡 西庄村")
}

func TestACountysOutlineFromDataV(t *testing.T) {
	middle := point{Lon: 116.53, Lat: 39.31}
	file := fileOf(shape(properties{"adcode": 131023, "name": "永清县", "level": "district", "parent": properties{"adcode": 131000}}, square(shifted(middle, alerts.GCJ02), 0.2)))
	p := previewOf(t, yongqing(t), file, guessed)
	if off := saved(t, p).Area("yongqing").Centre.Distance(middle); off > 100 {
		t.Errorf("%.0f m off", off)
	}
	notes(t, p, "已按高德的坐标换算")
}

// Townships may come after their villages, and grids after both.
func TestLevelsArriveInSeparateFiles(t *testing.T) {
	c := County{Territory: alerts.Territory{}.Indexed()}
	for _, file := range [][]byte{
		fileOf(surveyed("辛屯村", "131023101201", xintun), surveyed("张永村", "131023101202", zhangyong)),
		fileOf(shape(properties{"XZQMC": "韩村镇", "XZQDM": "131023101"}, square(xintun, 0.03))),
		fileOf(shape(properties{"网格名称": "第一网格"}, square(xintun, 0.002))),
	} {
		c.Territory = saved(t, previewOf(t, c, file, guessed))
	}
	lies(t, c.Territory, xintun, "全县 韩村镇 辛屯村 第一网格")
	lies(t, c.Territory, zhangyong, "全县 韩村镇 张永村")
}

func TestAVillageFromKML(t *testing.T) {
	var line []string
	for _, at := range square(newVillage, 0.003) {
		line = append(line, fmt.Sprintf("%f,%f,0", at.Lon, at.Lat))
	}
	p, err := Preview(yongqing(t), "村界.kml", []byte(`<?xml version="1.0" encoding="UTF-8"?><kml xmlns="http://www.opengis.net/kml/2.2"><Document>
<Placemark><name>西庄村</name><Polygon><outerBoundaryIs><LinearRing><coordinates>`+strings.Join(line, " ")+`</coordinates></LinearRing></outerBoundaryIs></Polygon></Placemark>
<Placemark><name>村委会</name><Point><coordinates>116.475,39.325</coordinates></Point></Placemark></Document></kml>`), guessed)
	if err != nil {
		t.Fatal(err)
	}
	lies(t, saved(t, p), newVillage, "永清县 韩村镇 西庄村")
	notes(t, p, "另有 1 个点")
}

// A village that was drawn in 奥维 on 高德's map once lay 500 m off, although its file says so and the base map's import read that.
func TestKMLThatNamesItsDatumIsConverted(t *testing.T) {
	var line []string
	for _, at := range square(shifted(newVillage, alerts.GCJ02), 0.003) {
		line = append(line, fmt.Sprintf("%f,%f,0", at.Lon, at.Lat))
	}
	p, err := Preview(yongqing(t), "村界.kml", []byte(`<kml><Placemark><name>西庄村</name><OvCoordType>GCJ02</OvCoordType>
<Polygon><outerBoundaryIs><LinearRing><coordinates>`+strings.Join(line, " ")+`</coordinates></LinearRing></outerBoundaryIs></Polygon></Placemark></kml>`), guessed)
	if err != nil {
		t.Fatal(err)
	}
	lies(t, saved(t, p), newVillage, "永清县 韩村镇 西庄村")
	notes(t, p, "高德")
}

func TestAnExportChangesNothingAndAnOlderOneIsNamed(t *testing.T) {
	c := yongqing(t)
	c.Territory.Version = 3
	export, err := c.Territory.GeoJSON()
	if err != nil {
		t.Fatal(err)
	}
	if p := previewOf(t, c, export, guessed); p.Text != string(export) || len(slices.Concat(p.Mistakes, p.Warnings))+len(p.Changes) > 0 {
		t.Errorf("%v %v %v", p.Mistakes, p.Warnings, p.Changes)
	}
	c.Territory.Version = 4
	p := previewOf(t, c, export, guessed)
	if says(t, p.Warnings, "从辖区的第 3 版导出"); saved(t, p).Version != 4 {
		t.Error("the text is not based on the version in force")
	}
}

// JSON's null was read as 0, which drew the border to the equator.
func TestOnlyAnAltitudeMayBeNull(t *testing.T) {
	with := func(point string) []byte {
		return []byte(`{"type":"FeatureCollection","features":[{"type":"Feature","properties":{"XZQMC":"柳林村"},"geometry":{"type":"Polygon",` +
			`"coordinates":[[[116.53,39.34],` + point + `,[116.535,39.345],[116.53,39.345],[116.53,39.34]]]}}]}`)
	}
	for _, point := range []string{"[null,39.34]", "[116.535, null]", "null"} {
		says(t, previewOf(t, County{}, with(point), guessed).Mistakes, "“柳林村”：它的坐标不是")
	}
	saved(t, previewOf(t, County{}, with("[116.535,39.34,null]"), guessed))
}
