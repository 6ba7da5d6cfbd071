package node

import (
	"fmt"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
)

// An admin imports the county's territory at one post: at every station places are in the right grid, and the grid's
// own worker is called from anywhere. A faulty map is refused with the name of the feature, and one based on an older
// version with the name of who was first.
func TestATerritoryIsImportedAtRuntime(t *testing.T) {
	text, err := os.ReadFile("../configs/territory.geojson")
	if err != nil {
		t.Fatal(err)
	}
	inSmallCounty(t, []string{post, caojiawu, works}, func(m *mesh) {
		set := func(at, admin, text string) (int, map[string]any) {
			return m.call(at, "POST", "/v1/territory", m.signIn(at, map[string]any{"person": admin}), map[string]any{"text": text})
		}
		broken := strings.Replace(string(text), `"parent": "xinzhuang-village"`, `"parent": "nowhere"`, 1)
		if status, out := set(post, "admin-yu", broken); status != http.StatusUnprocessableEntity || !strings.Contains(fmt.Sprint(out["detail"]), "nowhere") {
			t.Errorf("a map with an unknown parent: %d %v", status, out)
		}
		if status, out := set(post, "disp-li", string(text)); status != http.StatusForbidden {
			t.Errorf("a dispatcher draws the county: %d %v", status, out)
		}
		if status, out := set(post, "admin-yu", string(text)); status != http.StatusAccepted {
			t.Fatalf("%d %v", status, out)
		}
		for _, s := range m.stations {
			m.eventually(10*time.Second, "the outlines are known at "+s, func() bool { return m.nodes[s].Territory().Version == 1 })
		}
		at := map[string]any{"category": "abduction", "id": "by-point", "place": map[string]any{"lon": 116.4881, "lat": 39.3145}}
		id, _, _ := m.raise(works, at)
		m.known(caojiawu, id)
		if i, _ := m.nodes[caojiawu].Incident(alerts.IncidentID(id)); i.Raised.Place.Grid != "zhangyong" {
			t.Errorf("the point is in grid %q", i.Raised.Place.Grid)
		}
		away := []float64{116.60, 39.28} // at the other end of the county
		own, stranger := m.screen("grid-wu", caojiawu, away), m.screen("vol-xu", caojiawu, away)
		own.hears(id, 5*time.Second)
		stranger.silent(id)
		status, out := m.call(post, "GET", "/v1/incidents/"+id, m.signIn(post, map[string]any{"person": "disp-li"}), nil)
		whose, _ := out["jurisdiction"].(map[string]any)
		if status != http.StatusOK || fmt.Sprint(whose["path"]) != "[永清县 韩村镇 张永村 张永村]" || fmt.Sprint(whose["people"]) != "[grid-wu]" || whose["handles"] != "韩村镇" {
			t.Errorf("whose it is: %d %v", status, whose)
		}
		old := strings.Replace(string(text), `"type": "FeatureCollection",`, `"type": "FeatureCollection", "version": 9,`, 1)
		status, out = set(caojiawu, "admin-yu", old)
		if lost, _ := out["lost"].(map[string]any); status != http.StatusConflict || lost["by"] != "admin-yu" {
			t.Errorf("a map made from another version: %d %v", status, out)
		}
	})
}
