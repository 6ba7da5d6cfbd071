package node

import (
	"bytes"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/configs"
)

// A dispute that nobody closes in time is marked as supervised once, whoever leads; after handling, check, follow-up
// call and verdict it is archived.
func TestOverdueIncidentsAreSupervisedAndClosedOnesArchived(t *testing.T) {
	rules := configs.Rules
	for old, short := range map[string]string{"clocks: {close: 168h}": "clocks: {close: 5m}", "archive: 720h": "archive: 10m"} {
		if !bytes.Contains(rules, []byte(old)) {
			t.Fatalf("the shipped rules have no %q", old)
		}
		rules = bytes.ReplaceAll(rules, []byte(old), []byte(short))
	}
	inVirtualTime(t, func(t *testing.T) {
		m := newMesh(t)
		m.foundOn(LinksMixed, Tables{County: configs.County, Rules: rules})
		defer m.end()
		m.startCounty(threeVoters)
		id, _, _ := m.raise(xinzhuang, scene("dispute", xinzhuang, "eaves"))
		m.known(post, id)
		act := func(person string, deed map[string]any) {
			t.Helper()
			if status, out := m.do(post, person, id, deed); status != http.StatusAccepted {
				t.Fatalf("%v: %d %v", deed, status, out)
			}
		}
		count := func(kind alerts.Kind) (n int) {
			at := m.nodes[caojiawu]
			for _, e := range m.entries(at, at.identity.Cell) {
				if string(e.Event.Incident) == id && e.Event.Kind == kind && e.Verdict.Accepted() {
					n++
				}
			}
			return n
		}
		act("disp-li", map[string]any{"kind": "registered"})
		time.Sleep(4 * time.Minute)
		if n := count(alerts.KindSupervised); n != 0 {
			t.Errorf("under supervision before its time, %d times", n)
		}
		m.eventually(4*time.Minute, "under supervision", func() bool { return count(alerts.KindSupervised) == 1 })
		act("disp-li", map[string]any{"kind": "assigned", "person": "med-song"})
		act("med-song", map[string]any{"kind": "stepped", "step": "hear"})
		act("disp-li", map[string]any{"kind": "resolved", "code": "withdrawn"})
		if status, out := m.do(post, "disp-li", id, map[string]any{"kind": "verified", "passed": true}); status != http.StatusConflict {
			t.Errorf("who resolved it checks it: %d %v", status, out)
		}
		act("officer-wang", map[string]any{"kind": "verified", "passed": true})
		act("township-qi", map[string]any{"kind": "followed_up", "reached": true})
		act("township-qi", map[string]any{"kind": "rated", "party": "reporter", "satisfaction": "satisfied"})
		act("township-qi", map[string]any{"kind": "judged"})
		m.eventually(15*time.Minute, "put away everywhere", func() bool { return count(alerts.KindArchived) == 1 })
		if n := count(alerts.KindSupervised); n != 1 {
			t.Errorf("under supervision %d times", n)
		}
		m.eventually(time.Minute, "shown no more anywhere", func() bool {
			for _, n := range m.nodes {
				if _, shown := n.view.Shown(incidentID(id)); shown {
					return false
				}
			}
			return true
		})
		if status, out := m.do(post, "disp-li", id, map[string]any{"kind": "note", "words": "one thing more"}); status != http.StatusGone || out["code"] != "archived" {
			t.Errorf("a note on an archived matter: %d %v", status, out)
		}
	})
}

// A station whose clock is ten years ahead, also as the leader, finds nothing overdue and stamps no wrong time.
func TestAWrongClockMakesNothingOverdue(t *testing.T) {
	inSmallCounty(t, votersAndBox, func(m *mesh) {
		time.Sleep(2 * time.Minute) // all stations have exchanged their clocks
		m.net.SetClockError(m.leader(), 10*365*24*time.Hour)
		id, _, _ := m.raise(xinzhuang, scene("dispute", xinzhuang, "eaves"))
		m.known(post, id)
		m.do(post, "disp-li", id, map[string]any{"kind": "registered"})
		time.Sleep(5 * time.Minute)
		i, _ := m.nodes[zhangyong].view.Shown(alerts.IncidentID(id))
		for _, l := range i.Log {
			if l.Event.Kind == alerts.KindSupervised || time.Until(l.At).Abs() > time.Hour {
				t.Errorf("%s by %s at %v", l.Event.Kind, l.Event.Station, l.At)
			}
		}
	})
}

// A volunteer cannot be assigned to mediate: the refusal names who could. The caller's answers are part of the alert.
func TestWhoIsSentMayHandleIt(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		form := scene("abduction", "hancun", "van")
		form["answers"] = map[string]string{"vehicle": "white van, towards the bridge", "no_such_question": "x"}
		id, _, _ := m.raise(post, form)
		m.eventually(10*time.Second, "the answer is known elsewhere", func() bool {
			i, ok := m.nodes[xinzhuang].view.Shown(alerts.IncidentID(id))
			return ok && i.Description != nil && i.Description.Answers["vehicle"] != "" && len(i.Description.Answers) == 1 && len(i.GuidedAnswers) == 0
		})
		id, _, _ = m.raise(xinzhuang, scene("dispute", xinzhuang, "eaves"))
		m.known(post, id)
		status, out := m.do(post, "disp-li", id, map[string]any{"kind": "assigned", "person": "vol-lin"})
		if status != http.StatusUnprocessableEntity || out["code"] != "unsuited" || !strings.Contains(fmt.Sprint(out["missing"]), "mediator") {
			t.Errorf("a volunteer sent to mediate: %d %v", status, out)
		}
		if status, out := m.do(post, "disp-li", id, map[string]any{"kind": "assigned", "person": "nobody"}); status != http.StatusUnprocessableEntity || out["code"] != "unknown_person" {
			t.Errorf("nobody sent: %d %v", status, out)
		}
		if status, out := m.do(post, "disp-li", id, map[string]any{"kind": "assigned", "person": "med-song"}); status != http.StatusAccepted {
			t.Errorf("a mediator sent: %d %v", status, out)
		}
	})
}
