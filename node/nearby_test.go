package node

import (
	"bytes"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"hivemesh/configs"
)

// nearby returns the kinds and names that a person is shown with an incident.
func (m *mesh) nearby(at, person, id string) string {
	m.t.Helper()
	status, out := m.call(at, "GET", "/v1/incidents/"+id+"/nearby", m.signIn(at, map[string]any{"person": person}), nil)
	if status != http.StatusOK {
		m.t.Fatalf("%d %v", status, out)
	}
	var all []string
	for _, l := range out["landmarks"].([]any) {
		name, _ := l.(map[string]any)["name"].(string)
		all = append(all, fmt.Sprint(l.(map[string]any)["kind"], name))
	}
	return strings.Join(all, ", ")
}

func TestWhatIsNearAFireIsKnownWhenCutOffAndFollowsTheRules(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		m.net.Isolate(xinzhuang)
		id, _, _ := m.raise(xinzhuang, map[string]any{"category": "fire", "place": map[string]any{"lon": 116.5, "lat": 39.32}})
		if got := m.nearby(xinzhuang, "vol-lin", id); got != "hydrant村委会门口, hydrant小学北门, hydrant西街 1 号, pond" {
			t.Errorf("a volunteer is shown %s", got)
		}
		if _, grids := m.call(xinzhuang, "GET", "/v1/grids", "", nil); len(grids["landmarks"].([]any)) != 6 || fmt.Sprint(grids["nearby"]) != "map[aed:3 hydrant:6 pond:9]" {
			t.Errorf("every page loads %v and %v", grids["landmarks"], grids["nearby"])
		}
		m.net.Heal(xinzhuang)
		m.eventually(2*time.Minute, "agreed", m.agreed)
		rules := bytes.Replace(configs.Rules, []byte("\n  fire:\n"), []byte("\n  fire:\n    nearby: [aed]\n"), 1)
		if status, out := m.setConfig(post, "admin-yu", "/v1/rules", rules); status != http.StatusAccepted {
			t.Fatalf("%d %v", status, out)
		}
		m.eventually(30*time.Second, "the new rules count", func() bool { return m.nearby(xinzhuang, "vol-lin", id) == "aed卫生室门口" })
	})
}
