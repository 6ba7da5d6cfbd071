package node

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
)

// lockedReport is a report with what its reporter was told.
type lockedReport struct{ id, path, pin string }

func (m *mesh) reportLamp(at, token, clientID string) lockedReport {
	m.t.Helper()
	out := m.must(http.StatusAccepted, at, "/v1/alerts", token, map[string]any{
		"id": clientID, "category": "public_facility", "station": xinzhuang, "place": map[string]any{"grid": "xinzhuang", "words": "龘东街"},
	})
	time.Sleep(2 * time.Second)
	id := out["incident"].(string)
	pin, _ := out["pin"].(string)
	return lockedReport{id, "/v1/incidents/" + id, pin}
}

// newVisit opens a session of the village's kiosk as a client does that names no visit.
func (m *mesh) newVisit() string {
	m.t.Helper()
	return m.must(http.StatusOK, xinzhuang, "/v1/session", "", asKiosk)["token"].(string)
}

// unlock types a PIN in a new session of the village's kiosk, and returns the token that it gets.
func (m *mesh) unlock(status int, r lockedReport, pin string) string {
	m.t.Helper()
	token, _ := m.must(status, xinzhuang, r.path+"/unlock", m.newVisit(), map[string]any{"pin": pin})["token"].(string)
	return token
}

func (m *mesh) shownTo(at, token, path string) string {
	_, out := m.call(at, "GET", path, token, nil)
	return fmt.Sprint(out)
}

// A worker knows the number and the id of what he works on, and once rated his own work with them.
func TestOnlyTheReporterActsAtAKiosk(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		t, her := m.t, map[string]any{"resident": strings.Repeat("h", 32)}
		phone, worker := m.signIn(post, her), m.newVisit()
		r := m.reportLamp(post, phone, "lamp")
		if again := m.reportLamp(xinzhuang, m.signIn(xinzhuang, her), "lamp"); len(r.pin) != 4 || again != r {
			t.Fatalf("she is told %v, and after a retry elsewhere %v", r, again)
		}
		progress := m.shownTo(xinzhuang, worker, "/v1/incidents?number="+alerts.Number(incidentID(r.id)))
		if !strings.Contains(progress, "progress_only:true") || strings.Contains(progress, "龘") || strings.Contains(m.shownTo(xinzhuang, worker, "/v1/incidents"), r.id) {
			t.Errorf("the worker lists it, or its number shows him %s", progress)
		}
		wish := map[string]any{"kind": "wished", "at": time.Now().Add(time.Hour)}
		m.must(http.StatusNotFound, xinzhuang, r.path+"/events", worker, wish)
		kiosk := m.unlock(http.StatusOK, r, r.pin)
		m.must(http.StatusAccepted, xinzhuang, r.path+"/events", kiosk, wish)
		m.must(http.StatusAccepted, post, r.path+"/events", phone, wish)
		time.Sleep(2 * time.Second)
		m.must(http.StatusConflict, xinzhuang, r.path+"/events", kiosk, wish)

		m.stop(post) // the box checks a PIN by itself
		wrong := map[bool]string{true: "1111", false: "0000"}[r.pin == "0000"]
		for range 5 {
			m.unlock(http.StatusForbidden, r, wrong)
		}
		m.unlock(http.StatusTooManyRequests, r, r.pin)
		m.raise(xinzhuang, map[string]any{"category": "panic"})
		m.stop(xinzhuang)
		m.start(xinzhuang)
		m.known(xinzhuang, r.id)
		if shown := m.shownTo(xinzhuang, kiosk, r.path); !strings.Contains(shown, "raised:true") {
			t.Errorf("after a restart her visit is shown %s", shown)
		}
	})
}

func TestHerPhoneReplacesTheVerdictOfAKiosk(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		t := m.t
		first, second := m.signIn(post, map[string]any{"resident": strings.Repeat("a", 32)}), m.signIn(post, map[string]any{"resident": strings.Repeat("b", 32)})
		r, merged := m.reportLamp(post, first, "lamp"), m.reportLamp(post, second, "lamp")
		do := func(status int, at, token string, in lockedReport, action map[string]any) {
			t.Helper()
			m.must(status, at, in.path+"/events", token, action)
			time.Sleep(2 * time.Second)
		}
		rated := func(party, how string) map[string]any {
			return map[string]any{"kind": "rated", "party": party, "satisfaction": how}
		}
		desk, checker, caller := m.signIn(post, asDesk), m.signIn(post, map[string]any{"person": "township-qi"}), m.signIn(post, map[string]any{"person": "caller-bai"})
		do(http.StatusAccepted, post, desk, merged, map[string]any{"kind": "merged", "into": r.id})
		do(http.StatusAccepted, post, desk, r, map[string]any{"kind": "resolved", "code": "repaired", "evidence": []map[string]any{{"kind": "words", "words": "已修好"}}})
		kiosk := m.unlock(http.StatusOK, r, r.pin)
		do(http.StatusForbidden, xinzhuang, kiosk, r, rated(alerts.MergedParty(incidentID(merged.id)), "satisfied"))
		do(http.StatusAccepted, xinzhuang, kiosk, r, rated("reporter", "satisfied"))
		do(http.StatusAccepted, xinzhuang, m.unlock(http.StatusOK, merged, merged.pin), merged, rated("reporter", "satisfied"))
		for phone, own := range map[string]lockedReport{first: r, second: merged} {
			if shown := m.shownTo(post, phone, own.path); strings.Contains(shown, "rated:true") || !strings.Contains(shown, "rated") {
				t.Errorf("her phone does not ask for her verdict: %s", shown)
			}
		}
		do(http.StatusAccepted, post, first, r, rated("reporter", "partly"))
		do(http.StatusConflict, post, first, r, rated("reporter", "satisfied"))
		do(http.StatusConflict, xinzhuang, kiosk, r, rated("reporter", "satisfied"))
		do(http.StatusAccepted, post, checker, r, map[string]any{"kind": "verified", "passed": true})
		do(http.StatusAccepted, post, caller, r, map[string]any{"kind": "followed_up", "reached": true})
		do(http.StatusAccepted, post, caller, r, map[string]any{"kind": "judged"})
		do(http.StatusAccepted, post, second, merged, rated("reporter", "unsatisfied"))
		i, _ := m.nodes[post].view.Shown(incidentID(r.id))
		if got := i.CountedVerdicts(); i.Status != alerts.StatusReopened || got != (alerts.Verdicts{Partly: 1, Unsatisfied: 1}) {
			t.Errorf("the incident is %s, with the verdicts %+v", i.Status, got)
		}
	})
}

func TestAReportBelongsToTheVisitThatMadeIt(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		t, visit := m.t, map[string]any{"kiosk": true, "visit": strings.Repeat("v", 32)}
		earlier, hers := m.newVisit(), m.signIn(xinzhuang, visit)
		r := m.reportLamp(xinzhuang, hers, "lamp")
		if own, other := m.reportLamp(xinzhuang, m.signIn(xinzhuang, visit), "lamp"), m.reportLamp(xinzhuang, earlier, "lamp"); own != r || other.pin != "" {
			t.Errorf("she is told %v, her retry %v, and whoever repeats its id %v", r, own, other)
		}
		silent := m.must(http.StatusAccepted, xinzhuang, "/v1/alerts", hers, map[string]any{"category": "fire", "silent": true})["incident"].(string)
		fire := m.must(http.StatusAccepted, xinzhuang, "/v1/alerts", hers, map[string]any{"category": "fire"})["incident"].(string)
		time.Sleep(2 * time.Second)
		next := m.must(http.StatusOK, xinzhuang, "/v1/kiosk/visit", hers, map[string]any{"visit": strings.Repeat("n", 32)})["token"].(string)
		for _, other := range []string{earlier, next} {
			if list := m.shownTo(xinzhuang, other, "/v1/incidents"); !strings.Contains(list, fire) || strings.Contains(list, silent) || strings.Contains(list, "mine:") {
				t.Errorf("another visit is not shown just the clue card of the fire: %s", list)
			}
			m.must(http.StatusForbidden, xinzhuang, "/v1/incidents/"+fire+"/events", other, map[string]any{"kind": "cancel_requested", "reason": "mistake"})
		}
		unlocked := m.unlock(http.StatusOK, r, r.pin)
		m.decide(r.id, map[string]any{"kind": "corrected", "category": "domestic_violence"})
		time.Sleep(2 * time.Second)
		m.unlock(http.StatusNotFound, r, r.pin)
		if strings.Contains(m.shownTo(xinzhuang, unlocked, "/v1/incidents"), r.id) {
			t.Error("its PIN still opens a report that was sealed since")
		}
	})
}
