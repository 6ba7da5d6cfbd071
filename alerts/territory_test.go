package alerts

import (
	"bytes"
	"encoding/json"
	"errors"
	"math"
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func shippedGround(t *testing.T) *Territory {
	t.Helper()
	text, err := os.ReadFile("../configs/territory.geojson")
	if err != nil {
		t.Fatal(err)
	}
	territory, err := ParseTerritory(text)
	if err != nil {
		t.Fatal(err)
	}
	return territory
}

// "村西头" in a grid, without coordinates, has a responsible grid worker, township and level. So has a point in the
// grid's outline, and one between two villages.
func TestWhoseAPlaceIs(t *testing.T) {
	territory := shippedGround(t)
	inside, between, far := Point{116.5003, 39.3205}, Point{116.5052, 39.3285}, Point{117.5, 40.5}
	own := []PersonID{"leader-zhang", "grid-zhou"}
	path := []string{"永清县", "韩村镇", "辛屯村", "辛屯村"}
	for _, c := range []struct {
		name  string
		place Place
		level Level
		want  Jurisdiction
	}{
		{"words in a grid", Place{Grid: "xinzhuang", Words: "村西头"}, LevelVillage, Jurisdiction{Grid: "xinzhuang", Path: path, Township: "韩村镇", Level: LevelVillage, Handles: "辛屯村", People: own}},
		{"the grid by its name", Place{Grid: "张永村"}, LevelTownship, Jurisdiction{Grid: "zhangyong", Path: []string{"永清县", "韩村镇", "张永村", "张永村"}, Township: "韩村镇", Level: LevelTownship, Handles: "韩村镇", People: []PersonID{"grid-wu"}}},
		{"a street of it", Place{Grid: "xinzhuang-west-street"}, LevelCounty, Jurisdiction{Grid: "xinzhuang-west-street", Path: append(path[:4:4], "辛屯村西街"), Township: "韩村镇", Level: LevelCounty, Handles: "永清县", People: own}},
		{"a point in it", Place{Point: &inside}, LevelVillage, Jurisdiction{Grid: "xinzhuang", Path: path, Township: "韩村镇", Level: LevelVillage, Handles: "辛屯村", People: own}},
		{"a point between villages", Place{Point: &between}, LevelVillage, Jurisdiction{Path: path[:2], Township: "韩村镇", Level: LevelVillage, Handles: "韩村镇"}},
		{"a point outside all", Place{Point: &far}, LevelTownship, Jurisdiction{Path: []string{"永清县", "韩村镇", "南石村"}, Township: "韩村镇", Level: LevelTownship, Handles: "韩村镇"}},
		{"nothing known", Place{Words: "somewhere"}, LevelTownship, Jurisdiction{Level: LevelTownship}},
	} {
		if diff := cmp.Diff(c.want, territory.Jurisdiction(c.place, c.level)); diff != "" {
			t.Errorf("%s: %s", c.name, diff)
		}
	}
}

// Without villages on the map, each grid counts as one, whose committee handles small disputes.
func TestAGridThatIsItsVillage(t *testing.T) {
	territory := Territory{Areas: []Area{{ID: "town", Name: "韩村镇", Kind: AreaTownship}, {ID: "xz", Name: "辛屯村", Kind: AreaGrid, Parent: "town"}}}.Indexed()
	for level, want := range map[Level]string{LevelVillage: "辛屯村", LevelTownship: "韩村镇"} {
		if got := territory.Jurisdiction(Place{Grid: "xz"}, level).Handles; got != want {
			t.Errorf("%s: %q handles it, want %q", level, got, want)
		}
	}
}

// People responsible for a grid hear the first wave of its alarms wherever they are.
func TestTheGridsOwnPeopleHear(t *testing.T) {
	s := newStory(t)
	at := scene
	s.tell(Accepted, "village", "villager", &Raised{Category: "abduction", Grade: Grade1, Place: Place{Point: &at, Grid: "xinzhuang"}, Ring: 1000, Wanted: 2, Card: Card{What: "x"}})
	away := Point{Lon: scene.Lon + 0.2, Lat: scene.Lat}
	who := Listener{Subject: Subject{Person: "grid", Roles: []Role{GridWorker}}, At: &away, Duty: true}
	if got := s.hears(s.now(), who, 0); got != nil {
		t.Errorf("a grid worker 17 km away hears %v", got)
	}
	who.Grids = []string{"zhangyong", "xinzhuang"}
	if got := s.hears(s.now(), who, 0); !cmp.Equal(got, []int{1}) {
		t.Errorf("the grid's own worker hears %v", got)
	}
}

// Errors name the feature, the ring, and how to fix it.
func TestWrongGround(t *testing.T) {
	const square = `[[116.4,39.3],[116.6,39.3],[116.6,39.4],[116.4,39.4],[116.4,39.3]]`
	file := func(features ...string) string {
		return `{"type":"FeatureCollection","features":[` + strings.Join(features, ",\n") + `]}`
	}
	feature := func(id, kind, parent, geometry string) string {
		return `{"type":"Feature","properties":{"id":"` + id + `","name":"N` + id + `","kind":"` + kind + `","parent":"` + parent + `"},"geometry":` + geometry + `}`
	}
	polygon := func(ring string) string { return `{"type":"Polygon","coordinates":[` + ring + `]}` }
	town := feature("t", "township", "", polygon(square))
	grid := feature("g", "grid", "t", polygon(`[[116.45,39.32],[116.5,39.32],[116.5,39.35],[116.45,39.32]]`))
	if _, err := ParseTerritory([]byte(file(town, grid))); err != nil {
		t.Fatalf("a sound map: %v", err)
	}
	// A village at the eastern border as in a GCJ-02 map: about 500 m too far east.
	corner := []Point{{116.594, 39.32}, {116.599, 39.32}, {116.599, 39.33}, {116.594, 39.32}}
	var ring [][2]float64
	for _, p := range corner {
		q := toGCJ(p)
		ring = append(ring, [2]float64{q.Lon, q.Lat})
	}
	raw, err := json.Marshal(ring)
	if err != nil {
		t.Fatal(err)
	}
	shifted := string(raw)
	for name, c := range map[string]struct{ text, want string }{
		"not JSON":        {"{\n\"type\": \"FeatureCollection\",\n\"features\": [,]}", "line 3"},
		"one feature":     {`{"type":"Feature"}`, "FeatureCollection"},
		"another datum":   {`{"type":"FeatureCollection","crs":{"properties":{"name":"EPSG:2436"}},"features":[]}`, "EPSG:4326"},
		"not closed":      {file(town, feature("g", "grid", "t", polygon(`[[116.45,39.32],[116.5,39.32],[116.5,39.35],[116.45,39.35]]`))), `feature 2 (grid "Ng"), ring 1: not closed`},
		"crosses itself":  {file(town, feature("g", "grid", "t", polygon(`[[116.45,39.32],[116.5,39.35],[116.5,39.32],[116.45,39.35],[116.45,39.32]]`))), "crosses itself: the line after point 1 and the line after point 3"},
		"unknown parent":  {file(town, feature("g", "grid", "nowhere", polygon(square))), `there is no area "nowhere"`},
		"no parent":       {file(town, feature("g", "grid", "", polygon(square))), "name the area that it lies in"},
		"upside down":     {file(feature("t", "township", "g", polygon(square)), grid), "which lies in no township"},
		"outside":         {file(town, feature("g", "grid", "t", polygon(`[[116.45,39.32],[116.5,39.32],[116.5,39.45],[116.45,39.32]]`))), `outside its parent "t" at 116.50000, 39.45000`},
		"another datum's": {file(town, feature("g", "grid", "t", polygon(shifted))), "GCJ-02"},
		"swapped":         {file(town, feature("g", "grid", "t", `{"type":"Point","coordinates":[39.3,116.5]}`)), "longitude comes first"},
		"no radius":       {file(town, feature("g", "grid", "t", `{"type":"Point","coordinates":[116.5,39.32]}`)), "needs a radius"},
		"a line":          {file(town, feature("g", "grid", "t", `{"type":"LineString","coordinates":[[116.5,39.32],[116.6,39.32]]}`)), "no area"},
		"twice":           {file(town, grid, grid), "given twice"},
		"no grid":         {file(town), "there is no grid"},
		"bad kind":        {file(town, grid, feature("x", "hamlet", "t", polygon(square))), "none of county"},
	} {
		if _, err := ParseTerritory([]byte(c.text)); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: %v, want %q in it", name, err, c.want)
		}
	}
}

// A written territory is read back unchanged, and a point in a hole is outside.
func TestGroundIsReadBack(t *testing.T) {
	territory := shippedGround(t)
	territory.Version = 7
	text, err := territory.GeoJSON()
	if err != nil {
		t.Fatal(err)
	}
	again, err := ParseTerritory(text)
	if err != nil {
		t.Fatal(err)
	}
	twice, err := again.GeoJSON()
	if err != nil || !bytes.Equal(text, twice) || again.Version != 7 {
		t.Errorf("read back as another: version %d, %v", again.Version, err)
	}
	ring := func(half float64) []Point {
		return []Point{{-half, -half}, {half, -half}, {half, half}, {-half, half}, {-half, -half}}
	}
	holed := Territory{Areas: []Area{{ID: "a", Kind: AreaGrid, Outline: [][][]Point{{ring(2), ring(1)}}}}}.Indexed()
	if holed.AreaAt(Point{0, 0}) != nil || holed.AreaAt(Point{1.5, 0}) == nil || holed.AreaAt(Point{2.5, 0}) != nil {
		t.Error("a hole is inside, or what is around it outside")
	}
}

// The same vectors as in the screens (ui/src/lib/geo/datum.test.ts), made with gcoord 1.0.7.
func TestDatumShift(t *testing.T) {
	for _, v := range [][4]float64{{116.5, 39.32, 116.5059345562, 39.3210823683}, {87.6168, 43.8256, 87.6196499495, 43.8268053931}} {
		got := toGCJ(Point{v[0], v[1]})
		if math.Abs(got.Lon-v[2]) > 1e-9 || math.Abs(got.Lat-v[3]) > 1e-9 {
			t.Errorf("%v is shifted to %v", v[:2], got)
		}
		if back := fromGCJ(got); back.Distance(Point{v[0], v[1]}) > 0.01 {
			t.Errorf("and back to %v", back)
		}
	}
}

// Two stations with different versions of the territory make one incident of one report.
func TestOneAlertOnTwoGrounds(t *testing.T) {
	there, elsewhere := Point{116.5, 39.32}, Point{116.51, 39.32}
	a := Raised{Category: "dispute", Place: Place{Point: &there, Grid: "old"}}
	if b := (Raised{Category: "dispute", Place: Place{Point: &there, Grid: "new"}}); !a.Same(b) {
		t.Error("the same point in another grid is another alert")
	}
	if b := (Raised{Category: "dispute", Place: Place{Point: &elsewhere, Grid: "old", Radius: 300}}); !a.Same(b) {
		t.Error("the same grid with another middle is another alert")
	}
	if b := (Raised{Category: "dispute", Place: Place{Point: &elsewhere, Grid: "new"}}); a.Same(b) {
		t.Error("another point in another grid is the same alert")
	}
}

// "At the school" means the school of the speaker's village; elsewhere the full name is needed.
func TestALandmarkIsAPlace(t *testing.T) {
	territory := shippedGround(t)
	for _, c := range []struct {
		place      Place
		here, want string
		grid       string
	}{
		{Place{Grid: "xinzhuang", Words: "村西头"}, "", "辛屯村西头", "xinzhuang"},
		{Place{Grid: "xinzhuang", Words: "西头 老槐树下"}, "", "辛屯村西头", "xinzhuang"},
		{Place{Grid: "xinzhuang", Words: "小学门口"}, "", "辛屯小学", "xinzhuang"},
		{Place{Grid: "xinzhuang", Words: "韩村集市"}, "", "", "xinzhuang"}, // the grid that was meant
		{Place{Grid: "xinzhuang", Words: "卫生室"}, "", "", "xinzhuang"},
		{Place{Words: "村口"}, "zhangyong", "张永村口", "zhangyong"},
		{Place{Words: "韩村集市东门"}, "zhangyong", "韩村集市", "hancun"},
		{Place{Words: "小学"}, "zhangyong", "", ""}, // ambiguous
		{Place{Words: "小学"}, "", "", ""},
		{Place{}, "xinzhuang", "", ""},
	} {
		got, ok := territory.ResolveLandmark(c.place, c.here)
		if ok != (c.want != "") || got.Grid != c.grid || got.Words != c.place.Words {
			t.Errorf("%+v said in %q: %+v, %v", c.place, c.here, got, ok)
			continue
		}
		for _, l := range territory.Landmarks {
			if l.Name == c.want && (*got.Point != l.Point || got.Radius == 0) {
				t.Errorf("%q said in %q is at %+v, want %s", c.place.Words, c.here, got, l.Name)
			}
		}
	}
}

// FuzzTerritory: every accepted file is written so that it reads back the same.
func FuzzTerritory(f *testing.F) {
	f.Add([]byte(`{"type":"FeatureCollection","features":[
		{"type":"Feature","properties":{"id":"c","name":"县","kind":"county"},"geometry":{"type":"Polygon","coordinates":[[[116.1,39.1],[116.9,39.1],[116.9,39.7],[116.1,39.7],[116.1,39.1]]]}},
		{"type":"Feature","properties":{"id":"g","name":"网格","kind":"grid","parent":"c","radius":300,"people":["li"]},"geometry":{"type":"Point","coordinates":[116.5,39.3,12]}},
		{"type":"Feature","properties":{"name":"桥","kind":"landmark","type":"bridge"},"geometry":{"type":"Point","coordinates":[116.5,39.3]}}]}`))
	f.Add([]byte(`{"type":"FeatureCollection","features":[{"geometry":{"type":"MultiPolygon","coordinates":[[[[1]]]]}}]}`))
	f.Fuzz(func(t *testing.T, text []byte) {
		territory, err := ParseTerritory(text)
		if err != nil {
			if !errors.Is(err, ErrTerritory) {
				t.Fatal(err)
			}
			return
		}
		again, err := territory.GeoJSON()
		if err != nil {
			t.Fatal(err)
		}
		back, err := ParseTerritory(again)
		if err != nil {
			t.Fatalf("what was taken is refused: %v\n%s", err, again)
		}
		if once, err := back.GeoJSON(); err != nil || !bytes.Equal(once, again) {
			t.Fatalf("%s\nbecame\n%s", again, once)
		}
	})
}
