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
	"hivemesh/node/api"
)

// A township gets its statistical code as id. Its dispatcher would no longer see its incidents, so the import names him and
// waits to be confirmed. An export from before is stale afterwards, although it was of the county file and has version 0.
func TestATerritoryThatTakesAnAreaAwayWaitsToBeConfirmed(t *testing.T) {
	inSmallCounty(t, postAlone, func(m *mesh) {
		name, grants := "界某", []alerts.Grant{{Role: alerts.Dispatcher, Area: "韩村镇"}}
		m.change(post, alerts.StationID(post), api.PersonChange{ID: "disp-jie", Name: &name, Grants: &grants})
		m.everywhere("he is known", "disp-jie", func(_ alerts.Person, known bool) bool { return known })
		exported, _ := m.nodes[post].ConfigText(alerts.KindTerritorySet)
		text := strings.NewReplacer(`"id":"韩村镇"`, `"id":"131023901"`, `"parent":"韩村镇"`, `"parent":"131023901"`).Replace(string(exported))
		admin := m.signIn(post, map[string]any{"person": "admin-yu"})

		checked := m.must(http.StatusOK, post, "/v1/territory/check", admin, map[string]any{"text": text})
		for _, form := range []map[string]any{{"text": text}, {"text": text, "confirm": "yes"}} {
			out := m.must(http.StatusConflict, post, "/v1/territory", admin, form)
			detail := fmt.Sprint(out["detail"])
			if !strings.Contains(detail, "界某 (disp-jie)") || !strings.Contains(detail, "keep the id 韩村镇") || out["confirm"] != checked["confirm"] {
				t.Errorf("refused with %v, checked as %v", out, checked)
			}
		}
		time.Sleep(5 * time.Second)
		if v := m.nodes[post].Territory().Version; v != 0 {
			t.Fatalf("version %d is in force unconfirmed", v)
		}
		m.must(http.StatusAccepted, post, "/v1/territory", admin, map[string]any{"text": text, "confirm": checked["confirm"]})
		m.eventually(10*time.Second, "in force", func() bool { return m.nodes[post].Territory().Version == 1 })
		if out := m.must(http.StatusConflict, post, "/v1/territory", admin, map[string]any{"text": string(exported)}); out["code"] != "stale" {
			t.Errorf("the export from before: %v", out)
		}
	})
}

// The categories and the grid of three incidents get other ids; one of them is raised at a station that is cut off meanwhile. A desk
// still takes all to their end, and screens get the old names, also after a restart.
func TestIncidentsOutliveTheirCategoryAndArea(t *testing.T) {
	inSmallCounty(t, postAndBoxes, func(m *mesh) {
		rename := func(text []byte, old, now string) []byte { return bytes.ReplaceAll(text, []byte(old), []byte(now)) }
		inForce := func(rules, territory uint64) {
			m.eventually(30*time.Second, "in force", func() bool {
				return m.nodes[post].Rules().Version == rules && m.nodes[post].Territory().Version == territory
			})
		}
		early, _, _ := m.raise(xinzhuang, scene("public_facility", "nanshi", "early"))
		sealed, _, _ := m.raise(xinzhuang, scene("domestic_violence", "nanshi", "sealed"))
		m.eventually(10*time.Second, "recorded", m.agreed)
		m.net.Isolate(zhangyong)
		late, _, _ := m.raise(zhangyong, scene("public_facility", "nanshi", "late"))

		exported, _ := m.nodes[post].ConfigText(alerts.KindTerritorySet)
		admin := m.signIn(post, map[string]any{"person": "admin-yu"})
		for path, text := range map[string][]byte{
			"/v1/rules": rename(configs.Rules, "public_facility", "facility"), "/v1/territory": rename(exported, `"nanshi"`, `"0107"`),
		} {
			detail := fmt.Sprint(m.must(http.StatusConflict, post, path, admin, map[string]any{"text": string(text)})["detail"])
			if !strings.Contains(detail, alerts.Number(incidentID(early))) || strings.Contains(detail, alerts.Number(incidentID(sealed))) {
				t.Errorf("%s: %s", path, detail)
			}
		}
		m.setRules(post, "admin-yu", rename(configs.Rules, "public_facility", "facility"))
		m.setConfig(post, "admin-yu", "/v1/territory", rename(exported, `"nanshi"`, `"0107"`))
		inForce(3, 1)
		third, _ := m.nodes[post].ConfigText(alerts.KindRulesSet)
		m.setRules(post, "admin-yu", rename(rename(third, "facility", "works"), "domestic_violence", "family"))
		inForce(4, 1)
		m.net.Heal()
		m.stop(post)
		m.start(post)
		m.eventually(2*time.Minute, "one record", func() bool {
			i, ok := m.nodes[post].Incident(incidentID(late))
			return ok && !i.Provisional() && m.agreed()
		})

		desk := m.signIn(post, map[string]any{"person": "disp-li"})
		for path, want := range map[string]string{
			"/v1/rules": "[map[id:domestic_violence name:map[en:Domestic violence zh:家庭暴力]] map[id:facility name:map[en:Public facility zh:公共设施]] map[id:public_facility name:map[en:Public facility zh:公共设施]]]",
			"/v1/grids": "[map[id:nanshi name:map[en:南石村 zh:南石村]]]",
		} {
			_, out := m.call(post, "GET", path, desk, nil)
			if got := fmt.Sprint(out["former"]); got != want {
				t.Errorf("%s: the former names are %s", path, got)
			}
		}
		for _, id := range []string{early, late, sealed} {
			m.decide(id, map[string]any{"kind": "assigned", "person": "officer-wang"})
			m.decide(id, map[string]any{"kind": "resolved", "code": "repaired", "words": "已修好"})
			m.do(post, "auditor-jin", id, map[string]any{"kind": "verified", "passed": true})
			m.eventually(20*time.Second, "recorded", m.agreed)
			if status, out := m.call(post, "GET", "/v1/incidents/"+id, desk, nil); status != http.StatusOK || out["status"] != "verified" || (out["sealed"] == true) != (id == sealed) {
				t.Errorf("at the desk: %d %v, sealed %v", status, out["status"], out["sealed"])
			}
		}
	})
}
