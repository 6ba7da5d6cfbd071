package node

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/configs"
)

// shownWith waits until the incident that a session is shown at a station contains a text.
func (m *mesh) shownWith(at, token, incident, text string) {
	m.t.Helper()
	m.eventually(2*time.Minute, text+" is shown at "+at, func() bool {
		_, out := m.call(at, http.MethodGet, "/v1/incidents/"+incident, token, nil)
		shown, _ := json.Marshal(out)
		return strings.Contains(string(shown), text)
	})
}

// The resident's phone is at the post, and the grid worker at her village's box. His number reaches that box only while he agrees
// to be rung, and her message reaches him also after his report was merged into another.
func TestAResidentAtThePostTalksToTheWorkerInTheVillage(t *testing.T) {
	inSmallCounty(t, votersAndBox, func(m *mesh) {
		const number = "13912345678"
		worker := m.signIn(xinzhuang, map[string]any{"person": "grid-zhou"})
		report := func(secret string) (token, id string) {
			token = m.signIn(post, map[string]any{"resident": strings.Repeat(secret, 32)})
			quarrel := map[string]any{"category": "dispute", "station": xinzhuang, "answers": map[string]string{"blows": "no", "first": "village"}}
			id = m.must(http.StatusAccepted, post, "/v1/alerts", token, quarrel)["incident"].(string)
			m.shownWith(xinzhuang, worker, id, `"offered":true`)
			return token, id
		}
		add := func(want int, at, token, id string, event map[string]any) {
			m.t.Helper()
			m.must(want, at, "/v1/incidents/"+id+"/events", token, event)
		}
		_, first := report("a")
		resident, id := report("b")
		add(http.StatusAccepted, post, resident, id, map[string]any{"kind": "caller_given", "number": number})
		add(http.StatusForbidden, xinzhuang, worker, first, map[string]any{"kind": "messaged", "words": "还没接"})
		add(http.StatusAccepted, xinzhuang, worker, first, map[string]any{"kind": "accepted"})
		m.does(post, "disp-li", id, map[string]any{"kind": "merged", "into": first})
		m.shownWith(post, resident, id, `"with":[{"name":"周敏"`)
		m.keptBy(number, post, caojiawu)

		add(http.StatusAccepted, post, resident, id, map[string]any{"kind": "messaged", "address": "东三排五号", "may_ring": true})
		m.shownWith(xinzhuang, worker, first, "东三排五号")
		m.shownWith(xinzhuang, worker, first, number)
		for range 2 { // as after a lost answer
			add(http.StatusAccepted, xinzhuang, worker, first, map[string]any{"kind": "messaged", "id": "one", "to": id, "words": "今晚七点上门"})
		}
		m.shownWith(post, resident, id, "今晚七点上门")

		add(http.StatusAccepted, post, resident, id, map[string]any{"kind": "messaged", "may_ring": false})
		m.keptBy(number, post, caojiawu)

		add(http.StatusAccepted, xinzhuang, worker, first, map[string]any{"kind": "stepped", "step": "hear"})
		add(http.StatusAccepted, xinzhuang, worker, first, map[string]any{"kind": "feedback", "words": "说和了", "done": "agreed"})
		m.shownWith(post, resident, id, `"outcome":"agreed"`)
		add(http.StatusConflict, post, resident, id, map[string]any{"kind": "messaged", "words": "晚了"})
	})
}

// Both posts could refer a lamp by the rules. One does, and the department's answer closes it without anybody at a desk.
func TestALampGoesToThePowerCompanyByItself(t *testing.T) {
	inSmallCounty(t, threeVoters, func(m *mesh) {
		rules := edited(m.t, configs.Rules, "    order: 15\n", "    order: 15\n    refers: [{question: about, answer: lamp, to: power, instructions: 请今天派人}]\n")
		if status, out := m.setRules(post, "admin-yu", rules); status != http.StatusAccepted {
			m.t.Fatalf("%d %v", status, out)
		}
		time.Sleep(10 * time.Second)
		lamp := scene("public_facility", xinzhuang, "lamp")
		lamp["answers"] = map[string]string{"about": "lamp"}
		id, _, _ := m.raise(xinzhuang, lamp)
		department := m.signIn(post, map[string]any{"person": "power-shi"})
		m.shownWith(post, department, id, "请今天派人")
		time.Sleep(2 * time.Minute)
		m.does(post, "power-shi", id, map[string]any{
			"kind": "replied", "department": "power", "step": "answered", "words": "灯亮了", "done": "repaired", "evidence": []map[string]string{{"kind": "words", "words": "试亮"}},
		})
		m.shownWith(post, department, id, `"status":"resolved"`)
		i, _ := m.nodes[post].Incident(incidentID(id))
		referred := 0
		for _, l := range i.Log {
			if l.Event.Kind == alerts.KindReferred {
				referred++
			}
		}
		if referred != 1 {
			m.t.Errorf("referred %d times", referred)
		}
	})
}
