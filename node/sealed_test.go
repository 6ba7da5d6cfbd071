package node

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/configs"
)

// The rules drop a seal while a box is cut off, and change once more. What was reported before, and at that box meanwhile, stays
// closed to the admin and off the boxes, also after a restart. What is reported afterwards follows the new rules.
func TestNewRulesUnsealNothing(t *testing.T) {
	inSmallCounty(t, votersAndBox, func(m *mesh) {
		report := func(at, note string) string {
			alert := scene("domestic_violence", xinzhuang, "")
			delete(alert, "id")
			alert["note"], alert["caller"] = note, map[string]any{"name": note}
			id, _, _ := m.raise(at, alert)
			return id
		}
		before := report(xinzhuang, "龘之前")
		m.known(post, before)
		m.eventually(10*time.Second, "recorded", m.agreed)
		m.net.Isolate(zhangyong)
		text := edited(t, configs.Rules, "    sealed: true\n", "")
		for version := uint64(3); version <= 4; version++ {
			if status, out := m.setRules(post, "admin-yu", text); status != http.StatusAccepted {
				t.Fatalf("%d %v", status, out)
			}
			m.eventually(10*time.Second, "in force", func() bool { return m.nodes[post].Rules().Version == version })
			text, _ = m.nodes[post].ConfigText(alerts.KindRulesSet)
		}
		cutOff := report(zhangyong, "龘断线")
		m.net.Heal(zhangyong)
		m.eventually(2*time.Minute, "recorded", func() bool { return m.recorded(post, cutOff) })
		after := report(post, "龘之后")
		m.known(post, after)
		m.stop(post)
		m.start(post)
		for id, want := range map[string]int{before: http.StatusNotFound, cutOff: http.StatusNotFound, after: http.StatusOK} {
			m.known(post, id)
			if status, _ := m.call(post, "GET", "/v1/incidents/"+id, m.signIn(post, map[string]any{"person": "admin-yu"}), nil); status != want {
				t.Errorf("the admin gets %d, want %d", status, want)
			}
		}
		m.keptBy("龘之前", post, caojiawu)
		m.keptBy("龘断线", post, caojiawu)
	})
}

// A quarrel is on its village's box only while the village may know of it, wherever it was told.
func TestAQuarrelThatIsNotForTheVillageIsNotOnItsBox(t *testing.T) {
	inSmallCounty(t, votersAndBox, func(m *mesh) {
		report := func(at, note, blows string) string {
			id, _, _ := m.raise(at, map[string]any{
				"category": "dispute", "place": map[string]any{"grid": xinzhuang}, "note": note, "answers": map[string]string{"blows": blows, "first": "village"},
			})
			return id
		}
		report(post, "龘在派出所", "home")
		report(xinzhuang, "龘在村里", "home")
		plain := report(post, "龘邻里", "no")
		m.keptBy("龘邻里", post, xinzhuang, caojiawu)
		m.keptBy("龘在派出所", post, caojiawu)
		m.keptBy("龘在村里", post, caojiawu)
		m.decide(plain, map[string]any{"kind": "asked", "answers": map[string]string{"blows": "home"}})
		m.keptBy("龘邻里", post, caojiawu)
	})
}

// Whoever stands at the kiosk next may be the one who was reported.
func TestAKioskIsShownASealedReportOnlyDuringTheVisit(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		hers := m.newVisit()
		sealed := m.must(http.StatusAccepted, xinzhuang, "/v1/alerts", hers, map[string]any{"category": "domestic_violence"})["incident"].(string)
		lamp := m.must(http.StatusAccepted, xinzhuang, "/v1/alerts", hers, map[string]any{"category": "public_facility"})["incident"].(string)
		time.Sleep(time.Second)
		lists := func(token, id string) bool {
			_, out := m.call(xinzhuang, "GET", "/v1/incidents", token, nil)
			return strings.Contains(fmt.Sprint(out), id)
		}
		next := m.newVisit()
		if !lists(hers, sealed) || lists(next, sealed) || lists(next, lamp) {
			t.Errorf("her session lists it: %v; the next: %v, and the lamp: %v", lists(hers, sealed), lists(next, sealed), lists(next, lamp))
		}
		_, reloaded := m.call(xinzhuang, "POST", "/v1/session", hers, map[string]any{"kiosk": true})
		if !lists(reloaded["token"].(string), sealed) {
			t.Error("her receipt does not survive a reload")
		}
		time.Sleep(61 * time.Minute)
		if lists(hers, sealed) || !lists(hers, lamp) {
			t.Errorf("after an hour the same session lists it: %v, and the lamp: %v", lists(hers, sealed), lists(hers, lamp))
		}
	})
}
