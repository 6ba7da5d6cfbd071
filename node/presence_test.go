package node

import (
	"encoding/json"
	"net/http"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/web"
)

// Coverage can be requested without an open dispatcher's screen: the stations are asked then.
func TestCoverageIsCollectedOnRequest(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		m.screen("vol-lin", xinzhuang, nil)
		var b web.SilenceMap
		status, text := m.ask(post, "auditor-jin", "/v1/silence?category=fire")
		if err := json.Unmarshal([]byte(text), &b); err != nil || status != http.StatusOK || len(b.Mute) > 0 {
			t.Fatalf("%d %v %s", status, err, text)
		}
		hearing := map[string]alerts.Reach{}
		for _, s := range b.Spots {
			hearing[s.Name] = s.Hearing
		}
		if hearing["辛屯村"] != alerts.ReachNear || hearing["仙人桥村"] != alerts.ReachWider {
			t.Errorf("%v", hearing)
		}
	})
}
