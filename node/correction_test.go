package node

import (
	"net/http"
	"slices"
	"testing"
	"time"

	"hivemesh/node/api"
)

func TestTheDeskSendsAFirstAiderOnceItHasCorrectedACallForHelp(t *testing.T) {
	inSmallCounty(t, postAndBoxes, func(m *mesh) {
		lin := m.screen("vol-lin", xinzhuang, []float64{116.5, 39.32})
		id, _, _ := m.raise(xinzhuang, scene("panic", xinzhuang, "red"))
		m.known(post, id)
		send := map[string]any{"kind": "assigned", "person": "vol-lin"}
		if status, out := m.do(post, "disp-li", id, send); status == http.StatusAccepted {
			t.Fatalf("a villager is sent to a call for help: %v", out)
		}
		lin.silent(id)
		correct := map[string]any{"kind": "corrected", "id": "once", "category": "emergency", "place": map[string]any{"grid": xinzhuang, "words": "龘小卖部"}}
		m.decide(id, correct)
		m.decide(id, correct) // the desk's outbox sends it again
		lin.hears(id, 5*time.Second)
		m.decide(id, send)
		m.keptBy("龘小卖部", m.stations...)
		for _, wrong := range []map[string]any{{"category": "ufo"}, {"place": map[string]any{"words": "不知何处"}}, {"place": map[string]any{"lon": 0, "lat": 0}}, {}} {
			wrong["kind"] = "corrected"
			if status, out := m.do(post, "disp-li", id, wrong); status != http.StatusUnprocessableEntity {
				t.Errorf("%v: %d %v", wrong, status, out)
			}
		}
	})
}

// One box is cut off while the desk finds that a fire is violence at home.
func TestACorrectionIntoASealedCategoryLeavesTheBoxes(t *testing.T) {
	inSmallCounty(t, votersAndBox, func(m *mesh) {
		id, _, _ := m.raise(xinzhuang, map[string]any{"category": "fire", "place": map[string]any{"grid": xinzhuang, "words": "龘李家"}, "note": "龘哭喊"})
		m.keptBy("龘李家", m.stations...)
		m.do(xinzhuang, "vol-lin", id, map[string]any{"kind": "accepted"})
		m.coming(post, id, 10*time.Second, "vol-lin")
		m.net.Isolate(zhangyong)
		if status, out := m.do(post, "disp-li", id, map[string]any{"kind": "corrected", "category": "domestic_violence"}); status != http.StatusAccepted {
			t.Fatalf("%d %v", status, out)
		}
		m.coming(post, id, time.Minute)
		late := map[string]any{"kind": "described", "answers": map[string]string{"inside": "yes", "burning": "龘被褥"}}
		if status, out := m.do(post, "disp-li", id, late); status != http.StatusAccepted {
			t.Errorf("answers to the questions about a fire are lost: %d %v", status, out)
		}
		m.net.Heal(zhangyong)
		m.eventually(2*time.Minute, "agreed", m.agreed)
		m.stop(xinzhuang)
		m.start(xinzhuang)
		m.keptBy("龘李家", post, caojiawu)
		m.keptBy("龘哭喊", post, caojiawu)
		m.keptBy("里面有没有人：有；什么着火：龘被褥", post, caojiawu)
		for _, who := range []string{"vol-lin", "admin-yu"} {
			if status, _ := m.call(post, "GET", "/v1/incidents/"+id, m.signIn(post, map[string]any{"person": who}), nil); status != http.StatusNotFound {
				t.Errorf("%s gets %d", who, status)
			}
		}
		held, err := m.nodes[post].HeldOf(m.t.Context(), "vol-lin")
		if err != nil || !slices.ContainsFunc(held, func(h api.HeldIncident) bool { return h.Sealed }) {
			t.Errorf("what is held of the volunteer is not marked as sealed: %v %v", held, err)
		}
	})
}
