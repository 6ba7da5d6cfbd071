package node

import (
	"net/http"
	"regexp"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/configs"
)

// A quarrel over a leak never leaves its village, which is cut off while it settles it. The post's station resolves it as
// soon as the link is back, without anybody at a desk. A broken lamp that nobody takes goes to the township, once.
func TestAVillageSettlesItsOwnWhileItIsCutOff(t *testing.T) {
	rules := configs.Rules
	for slow, quick := range map[string]string{`4: {answer: 4h`: "4: {answer: 4m", `within: [12]h}, {tell`: "within: 1m}, {tell"} {
		if !regexp.MustCompile(slow).Match(rules) {
			t.Fatalf("the shipped rules have no %q", slow)
		}
		rules = regexp.MustCompile(slow).ReplaceAll(rules, []byte(quick))
	}
	inVirtualTime(t, func(t *testing.T) {
		m := newMesh(t)
		m.foundOn(LinksMixed, Tables{County: configs.County, Rules: rules})
		defer m.end()
		m.startCounty(threeVoters)
		for _, s := range m.stations {
			if s != xinzhuang {
				m.net.Cut(xinzhuang, s)
			}
		}
		quarrel := scene("dispute", xinzhuang, "leak")
		quarrel["answers"] = map[string]string{"blows": "no", "first": "village", "mediator": "left-the-village"}
		id, _, _ := m.raise(xinzhuang, quarrel)
		m.eventually(5*time.Second, "the village is told", func() bool { // the answers follow the alert
			i, ok := m.nodes[xinzhuang].Incident(incidentID(id))
			return ok && i.GuidedAnswers["first"] == "village" && i.GuidedAnswers["mediator"] == ""
		})
		for _, deed := range []map[string]any{
			{"kind": "accepted"}, {"kind": "stepped", "step": "hear"}, {"kind": "feedback", "words": "两家商定合修水管", "done": "withdrawn"},
		} {
			if status, out := m.do(xinzhuang, "grid-zhou", id, deed); status != http.StatusAccepted {
				t.Fatalf("%v: %d %v", deed, status, out)
			}
		}
		if status, _ := m.do(xinzhuang, "vol-lin", id, map[string]any{"kind": "accepted"}); status != http.StatusNotFound {
			t.Errorf("a volunteer takes it: %d", status)
		}
		if status, out := m.do(xinzhuang, "disp-li", id, map[string]any{"kind": "asked", "answers": map[string]string{"mediator": "vol-lin"}}); status != http.StatusUnprocessableEntity {
			t.Errorf("a volunteer is chosen as mediator: %d %v", status, out)
		}
		lamp, _, _ := m.raise(xinzhuang, scene("public_facility", xinzhuang, "lamp"))
		time.Sleep(time.Minute)
		if i, _ := m.nodes[xinzhuang].view.Shown(incidentID(id)); i.Status != alerts.StatusHandling {
			t.Errorf("cut off: %s", i.Status)
		}
		m.net.Heal()
		m.eventually(5*time.Minute, "resolved everywhere", func() bool {
			for _, n := range m.nodes {
				if i, ok := n.view.Shown(incidentID(id)); !ok || i.Status != alerts.StatusResolved || i.Provisional() {
					return false
				}
			}
			return true
		})
		at := m.nodes[post]
		i, _ := at.view.Shown(incidentID(id))
		if by := i.Latest[alerts.FieldOutcome]; by.By != "" || i.Claimed != "withdrawn" {
			t.Errorf("resolved by %q, claimed %q", by.By, i.Claimed)
		}
		m.eventually(10*time.Minute, "the lamp is the township's", func() bool {
			i, ok := at.view.Shown(incidentID(lamp))
			return ok && i.Level == alerts.LevelTownship && !i.Provisional()
		})
		time.Sleep(3 * time.Minute)
		i, _ = at.view.Shown(incidentID(lamp))
		var passed int
		for _, l := range i.Log {
			if l.Event.Kind == alerts.KindLevelChanged {
				passed++
			}
		}
		if passed != 1 {
			t.Errorf("passed on %d times", passed)
		}
	})
}
