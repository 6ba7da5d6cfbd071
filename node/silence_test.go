package node

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/incident/outage"
)

// Two boxes lose their power. Each village is asked to look at the plug, and the matter ends by itself when the box is back,
// unless a resident's report has been merged into it.
func TestASilentStationIsAMatterOfItsVillage(t *testing.T) {
	inCounty(t, LinksMixed, func(m *mesh) {
		for _, s := range []string{xinzhuang, works} {
			m.stop(s)
			m.eventually(5*time.Minute, "the others have a leader", m.settled)
			time.Sleep(time.Minute)
		}
		about := map[string]alerts.IncidentID{}
		shown := func(s string) *alerts.Incident {
			i, _ := m.nodes[post].view.Shown(about[s])
			return i
		}
		time.Sleep(outage.After - 5*time.Minute)
		if n := m.nodes[post].view.Count(); n != 0 {
			m.t.Fatalf("%d incidents before the time", n)
		}
		m.eventually(10*time.Minute, "both are on the record", func() bool {
			for _, i := range m.nodes[post].view.Open() {
				if !i.Provisional() {
					about[string(i.Home())] = i.ID
				}
			}
			return len(about) == 2
		})
		if i := shown(xinzhuang); i.AlarmOpen() || i.Raised.Place.Grid != xinzhuang {
			m.t.Errorf("raised as %+v", i.Raised)
		}
		id := string(about[xinzhuang])
		status, out := m.call(post, http.MethodGet, "/v1/incidents/"+id, m.signIn(post, map[string]any{"person": "grid-zhou"}), nil)
		if status != http.StatusOK || !strings.Contains(fmt.Sprint(out["mine"]), "辛屯村站联系不上") {
			m.t.Errorf("the village's grid worker reads: %d %v", status, out)
		}
		if status, out := m.do(post, "grid-zhou", id, map[string]any{"kind": "accepted"}); status != http.StatusAccepted {
			m.t.Errorf("she takes it: %d %v", status, out)
		}
		report, _, _ := m.raise(post, scene("public_facility", xinzhuang, "power-cut"))
		m.eventually(5*time.Second, "the report is on the record", m.agreed)
		if status, out := m.do(post, "disp-li", report, map[string]any{"kind": "merged", "into": about[works]}); status >= http.StatusBadRequest {
			m.t.Fatalf("merge: %d %v", status, out)
		}

		m.start(xinzhuang)
		m.start(works)
		m.eventually(8*time.Minute, "the matter is cancelled", func() bool {
			return shown(xinzhuang).Status == alerts.StatusCancelled && !shown(xinzhuang).Provisional()
		})
		time.Sleep(2 * time.Minute)
		if i := shown(works); i.Status.Closed() || m.nodes[post].view.Count() != 3 {
			m.t.Errorf("with the resident's report in it: %s, and %d incidents", i.Status, m.nodes[post].view.Count())
		}
	})
}
