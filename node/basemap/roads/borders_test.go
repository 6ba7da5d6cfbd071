package roads

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/basemap"
	"hivemesh/node/basemap/tiles"
)

func TestBordersInEachSchema(t *testing.T) {
	type tags = map[string]any
	for _, c := range []struct {
		layer string
		kind  tiles.Kind
		tags  tags
		want  *Border
	}{
		{"roads", tiles.Line, tags{"kind": "major_road"}, &Border{Size: Main}},
		{"transportation", tiles.Line, tags{"class": "minor"}, &Border{Size: Lane}},
		{"streets", tiles.Line, tags{"kind": "track"}, &Border{Size: Minor}},
		{"water", tiles.Polygon, tags{"kind": "water"}, &Border{Size: Main, Water: true}},
		{"waterway", tiles.Line, tags{"class": "ditch"}, &Border{Size: Minor, Water: true}},
		{"water_lines", tiles.Line, tags{"kind": "river"}, &Border{Size: Main, Water: true}},
		{"waterway", tiles.Line, tags{"class": "river", "brunnel": "tunnel"}, nil},
		{"transportation", tiles.Line, tags{"class": "ferry"}, nil},
		{"water", tiles.Point, tags{"kind": "lake"}, nil},
		{"boundaries", tiles.Line, tags{"kind": "county"}, nil},
	} {
		got, ok := classifyBorder(c.layer, tiles.Feature{Kind: c.kind, Tags: c.tags})
		if ok != (c.want != nil) || ok && (got.Size != c.want.Size || got.Water != c.want.Water) {
			t.Errorf("%s %v: %+v, %v", c.layer, c.tags, got, ok)
		}
	}
}

// The datum moves the road by more than the distance that is read, and into another tile.
func TestBordersOfAMapInGCJ02(t *testing.T) {
	const road = `{"type":"FeatureCollection","features":[{"type":"Feature","properties":{"highway":"primary"},
		"geometry":{"type":"LineString","coordinates":[[116.5005,39.32],[116.501,39.32]]}}]}`
	a := imported(t, alerts.WGS84, basemap.Source{Name: "roads.geojson", From: strings.NewReader(road)})
	end := alerts.GCJ02.ToWGS84(alerts.Point{Lon: 116.501, Lat: 39.32})
	found, err := Borders(t.Context(), a, alerts.GCJ02, end, 100)
	if err != nil || len(found) != 1 || !slices.ContainsFunc(found[0].Points, func(p alerts.Point) bool { return p.Distance(end) < 2 }) {
		t.Errorf("%v, %v; want a road that ends at %v", found, err, end)
	}
	if _, err := Borders(t.Context(), a, alerts.WGS84, end, 100_000); !errors.Is(err, ErrTooMany) {
		t.Errorf("a whole province: %v", err)
	}
	a.Header.MaxZoom = leastZoom - 1
	if _, err := Borders(t.Context(), a, alerts.WGS84, end, 100); !errors.Is(err, ErrNoRoads) {
		t.Errorf("a coarse map: %v", err)
	}
}
