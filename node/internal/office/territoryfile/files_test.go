package territoryfile

import (
	"encoding/json"
	"math"
	"slices"
	"strings"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

var xintun, zhangyong, newVillage = point{Lon: 116.5, Lat: 39.32}, point{Lon: 116.48722, Lat: 39.31369}, point{Lon: 116.475, Lat: 39.325}

// yongqing is the demo county with two of its stations.
func yongqing(t testing.TB) County {
	return County{Territory: shipped(t), Stations: []Station{{"辛屯村站", "韩村镇", &xintun, alerts.Village}, {"张永村站", "韩村镇", &zhangyong, alerts.Village}}}
}

type properties = map[string]any

// square is an outline that reaches so many degrees from its middle.
func square(middle point, reach float64) ring {
	w, e, s, n := middle.Lon-reach, middle.Lon+reach, middle.Lat-reach, middle.Lat+reach
	return ring{{Lon: w, Lat: s}, {Lon: e, Lat: s}, {Lon: e, Lat: n}, {Lon: w, Lat: n}, {Lon: w, Lat: s}}
}

// round is an outline of n points, whose distance in degrees from the middle is given for each.
func round(middle point, n int, reach func(k int) float64) (r ring) {
	for k := range n {
		sin, cos := math.Sincos(2 * math.Pi * float64(k) / float64(n))
		far := reach(k)
		r = append(r, point{Lon: middle.Lon + far*cos, Lat: middle.Lat + far*sin})
	}
	return append(r, r[0])
}

func shape(p properties, r ring) any {
	var line [][2]float64
	for _, at := range r {
		line = append(line, [2]float64{at.Lon, at.Lat})
	}
	return properties{"type": "Feature", "properties": p, "geometry": properties{"type": "Polygon", "coordinates": []any{line}}}
}

// surveyed is a village as the land bureau has it.
func surveyed(name string, code any, middle point) any {
	return shape(properties{"XZQMC": name, "XZQDM": code, "TYPE": " "}, square(middle, 0.004))
}

func fileOf(features ...any) []byte {
	b, _ := json.Marshal(properties{"type": "FeatureCollection", "features": features})
	return b
}

// shifted returns the coordinates that a datum gives a place.
func shifted(at point, d alerts.Datum) point {
	back := d.ToWGS84(at)
	return point{Lon: 2*at.Lon - back.Lon, Lat: 2*at.Lat - back.Lat}
}

func previewOf(t testing.TB, c County, file []byte, choices api.TerritoryChoices) *api.TerritoryPreview {
	t.Helper()
	p, err := Preview(c, "areas.geojson", file, choices)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// saved returns the territory as every station reads it.
func saved(t testing.TB, p *api.TerritoryPreview) *alerts.Territory {
	t.Helper()
	if len(p.Mistakes) > 0 {
		t.Fatalf("refused: %v", p.Mistakes)
	}
	if _, _, err := alerts.SplitConfig([]byte(p.Text)); err != nil {
		t.Fatal(err)
	}
	next, err := alerts.ParseTerritory([]byte(p.Text))
	if err != nil {
		t.Fatal(err)
	}
	return next
}

func says(t testing.TB, findings []api.TerritoryFinding, words string) {
	t.Helper()
	if !slices.ContainsFunc(findings, func(f api.TerritoryFinding) bool { return strings.Contains(f.Text.Zh+f.Text.En, words) }) {
		t.Errorf("%q is not among %v", words, findings)
	}
}

func notes(t testing.TB, p *api.TerritoryPreview, words string) {
	t.Helper()
	if !strings.Contains(strings.Join(inChinese(slices.Concat(p.Notes, p.Changes)), "\n"), words) {
		t.Errorf("%q is not among %v %v", words, p.Notes, p.Changes)
	}
}

// lies checks the areas in which a place lies, widest first.
func lies(t testing.TB, in *alerts.Territory, at point, path string) {
	t.Helper()
	if got := strings.Join(in.Jurisdiction(alerts.Place{Point: &at}, alerts.LevelVillage).Path, " "); got != path {
		t.Errorf("%v lies in %q, want %q", at, got, path)
	}
}
