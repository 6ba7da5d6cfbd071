package node

import (
	"encoding/json"
	"net/http"
	"testing"
	"time"

	"hivemesh/node/web"
)

// TestWaysFollowTheMap: routes use roads at every station that has the map, and straight-line distance without one.
func TestWaysFollowTheMap(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		way := func(at string) (found web.Route) {
			status, _, b := m.fetch(at, http.MethodGet, "/v1/way?from=116.5,39.32&to=116.52323,39.32811&by=drive", m.signIn(at, map[string]any{"person": "officer-wang"}), nil)
			if err := json.Unmarshal(b, &found); err != nil || status != http.StatusOK {
				t.Fatalf("%s: %d %s", at, status, b)
			}
			return found
		}
		before := way(post)
		if before.Road {
			t.Fatalf("without a map there is a road: %+v", before)
		}
		if status, out := m.bringMap(post, "admin-yu", map[string]string{"credit": "演示"}, "../../../configs/basemap/roads.geojson"); status != http.StatusAccepted {
			t.Fatalf("%d %s", status, out)
		}
		for _, at := range []string{post, xinzhuang} {
			m.eventually(time.Minute, "ways go by road at "+at, func() bool { return way(at).Road })
			if now := way(at); now.Metres <= before.Metres || now.Metres > 2*before.Metres || len(now.Line) < 10 {
				t.Errorf("%s: by road %+v, the straight line is %d m", at, now, before.Metres)
			}
		}
		if status, out := m.call(post, http.MethodDelete, "/v1/map", m.signIn(post, map[string]any{"person": "admin-yu"}), nil); status != http.StatusAccepted {
			t.Fatalf("%d %v", status, out)
		}
		m.eventually(time.Minute, "ways go by distance again", func() bool { return !way(xinzhuang).Road })
	})
}
