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

// setRules uploads rules as an admin, who accepts whatever they take away.
func (m *mesh) setRules(at, admin string, text []byte) (status int, out map[string]any) {
	m.t.Helper()
	return m.setConfig(at, admin, "/v1/rules", text)
}

// setConfig is setRules for either route.
func (m *mesh) setConfig(at, admin, path string, text []byte) (status int, out map[string]any) {
	m.t.Helper()
	token := m.signIn(at, map[string]any{"person": admin})
	status, out = m.call(at, "POST", path, token, map[string]any{"text": string(text)})
	if out["code"] == "takes_away" {
		return m.call(at, "POST", path, token, map[string]any{"text": string(text), "confirm": out["confirm"]})
	}
	return status, out
}

func edited(t *testing.T, text []byte, old, now string) []byte {
	t.Helper()
	if bytes.Count(text, []byte(old)) == 0 {
		t.Fatalf("the tables have no %q", old)
	}
	return bytes.Replace(text, []byte(old), []byte(now), 1)
}

// An admin changes a question at one post: every station asks the new one without a restart, and new entries are
// stamped with the new version. A station that was off applies it on its return, and rules based on the old version
// are refused with the name of who was first.
func TestRulesAreChangedAtRuntime(t *testing.T) {
	inCounty(t, LinksMixed, func(m *mesh) {
		m.stop(zhangyong)
		before, _, _ := m.raise(xinzhuang, scene("dispute", xinzhuang, "before"))
		m.known(post, before)
		m.eventually(10*time.Second, "recorded", m.agreed)
		text := edited(t, configs.Rules, "    name: {zh: 火情, en: Fire}\n    grade: 1\n", "    name: {zh: 火情, en: Fire}\n    grade: 2\n")
		if status, out := m.setRules(post, "disp-li", text); status != http.StatusForbidden {
			t.Errorf("a dispatcher changes the tables: %d %v", status, out)
		}
		if status, out := m.setRules(xinzhuang, "admin-yu", text); status != http.StatusForbidden {
			t.Errorf("a village box changes the tables: %d %v", status, out)
		}
		wrong := edited(t, text, "    wanted: 5\n", "    wantd: 5\n")
		if status, out := m.setRules(post, "admin-yu", wrong); status != http.StatusUnprocessableEntity || !strings.Contains(fmt.Sprint(out["detail"]), "wantd") || !strings.Contains(fmt.Sprint(out["detail"]), "^") {
			t.Errorf("a misspelt key: %d %v", status, out)
		}
		if status, out := m.setRules(post, "admin-yu", text); status != http.StatusAccepted {
			t.Fatalf("%d %v", status, out)
		}
		inForce := func(s string) bool {
			r := m.nodes[s].Rules()
			return r.Version == 3 && r.Categories["fire"].Grade == alerts.Grade2
		}
		for _, s := range []string{post, xinzhuang, caojiawu, works} {
			m.eventually(5*time.Second, "in force at "+s, func() bool { return inForce(s) })
		}
		m.start(zhangyong)
		m.eventually(30*time.Second, "in force at the one that was off", func() bool { return inForce(zhangyong) })
		after, _, _ := m.raise(xinzhuang, scene("fire", xinzhuang, "after"))
		m.eventually(10*time.Second, "recorded", m.agreed)
		for id, version := range map[string]uint64{before: 2, after: 3} {
			i, _ := m.nodes[works].view.Shown(alerts.IncidentID(id))
			if got := i.Log[0].By.Version; got != version {
				t.Errorf("judged on version %d, want %d", got, version)
			}
		}
		status, out := m.setRules(caojiawu, "admin-yu", text)
		if lost, _ := out["lost"].(map[string]any); status != http.StatusConflict || lost["by"] != "admin-yu" {
			t.Errorf("tables made from an old version: %d %v", status, out)
		}
	})
}

// Two admins set different rules at two posts during a partition: one version wins everywhere, and the other admin is
// told.
func TestTwoAdminsChangeTheRulesAtOnce(t *testing.T) {
	inSmallCounty(t, threeVoters, func(m *mesh) {
		m.eventually(30*time.Second, "settled", m.settled)
		for _, s := range m.stations { // both posts are isolated
			for _, p := range []string{post, caojiawu} {
				if s != p {
					m.net.Cut(p, s)
				}
			}
		}
		first := edited(t, configs.Rules, "calls: 3", "calls: 4")
		second := edited(t, configs.Rules, "calls: 3", "calls: 5")
		for at, text := range map[string][]byte{post: first, caojiawu: second} {
			if status, out := m.setRules(at, "admin-yu", text); status != http.StatusAccepted {
				t.Fatalf("%s: %d %v", at, status, out)
			}
		}
		m.net.Heal()
		won := 0
		m.eventually(60*time.Second, "one version everywhere", func() bool {
			won = m.nodes[post].Rules().Calls
			for _, s := range m.stations {
				if r := m.nodes[s].Rules(); r.Version != 3 || r.Calls != won {
					return false
				}
			}
			return won == 4 || won == 5
		})
		m.eventually(10*time.Second, "recorded", m.agreed)
		refused := 0
		for _, l := range m.nodes[xinzhuang].peer.Directory().Log {
			if l.Event.Kind == alerts.KindRulesSet && !l.Verdict.Accepted() {
				refused++
				if l.Verdict.Code != alerts.Stale || l.Verdict.Lost == nil {
					t.Errorf("refused as %+v", l.Verdict)
				}
			}
		}
		if refused != 1 {
			t.Errorf("%d were refused", refused)
		}
	})
}
