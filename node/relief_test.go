package node

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// employ adds a person and waits until every station knows him.
func (m *mesh) employ(id alerts.PersonID, home alerts.StationID, grants ...alerts.Grant) {
	m.t.Helper()
	m.change(post, home, api.PersonChange{ID: id, Name: new("离某"), Grants: &grants})
	m.everywhere("he is known", id, func(p alerts.Person, _ bool) bool { return len(p.Roles) > 0 })
}

func (m *mesh) dismiss(id alerts.PersonID, roles ...alerts.Role) {
	m.t.Helper()
	if _, err := m.nodes[post].EndAccess(m.t.Context(), m.admin(), uuid.NewString(), alerts.AccessEnded{Person: id, Roles: roles}); err != nil {
		m.t.Fatal(err)
	}
}

// asks returns what a person gets at the post.
func (m *mesh) asks(person, path string) map[string]any {
	m.t.Helper()
	status, out := m.call(post, "GET", path, m.signIn(post, map[string]any{"person": person}), nil)
	if status != http.StatusOK {
		m.t.Fatalf("%s: %d %v", path, status, out)
	}
	return out
}

// lamp reports a broken street lamp in a village.
func (m *mesh) lamp() string {
	m.t.Helper()
	id, _, _ := m.raise(xinzhuang, map[string]any{"category": "public_facility", "place": map[string]any{"grid": "xinzhuang"}})
	m.known(post, id)
	return id
}

func TestTheWorkOfSomebodyWhoLeavesIsFreed(t *testing.T) {
	for name, leave := range map[string]func(m *mesh){
		"ended":         func(m *mesh) { m.dismiss("p-new") },
		"removed":       func(m *mesh) { m.change(post, "xinzhuang", api.PersonChange{ID: "p-new", Remove: true}) },
		"last day over": func(*mesh) { time.Sleep(90 * time.Second) },
	} {
		t.Run(name, func(t *testing.T) {
			inSmallCounty(t, postAndBox, func(m *mesh) {
				m.employ("p-new", "xinzhuang", alerts.Grant{Role: alerts.GridWorker, Until: time.Now().Add(2 * time.Minute)})
				id := m.lamp()
				if status, out := m.do(post, "p-new", id, map[string]any{"kind": "accepted"}); status != http.StatusAccepted {
					m.t.Fatalf("accept: %d %v", status, out)
				}
				time.Sleep(30 * time.Second)
				if work := fmt.Sprint(m.asks("admin-yu", "/v1/people/p-new")["work"]); work != "map[incidents:1 shifts:0]" {
					m.t.Errorf("the admin is told %s", work)
				}
				leave(m)
				m.eventually(50*time.Second, "the desk is told", func() bool {
					i := m.asks("disp-li", "/v1/incidents/"+id)
					return i["unattended"] == "left" && i["coming"] == 0.0 && i["provisional"] == false
				})
				if status, out := m.do(post, "disp-li", id, map[string]any{"kind": "assigned", "person": "p-new"}); status != http.StatusUnprocessableEntity {
					m.t.Errorf("assigned again: %d %v", status, out)
				}
				// A role list that was null left the admin's page empty.
				for _, path := range []string{"/v1/people", "/v1/incidents/" + id, "/v1/incidents/" + id + "/candidates", "/v1/roster"} {
					out := fmt.Sprint(m.asks("disp-li", path))
					if strings.Contains(out, "<nil>") || strings.HasSuffix(path, "candidates") && strings.Contains(out, "p-new") {
						m.t.Errorf("%s has null, or offers him: %s", path, out)
					}
				}
			})
		})
	}
}

func TestNothingStaysWithADepartmentThatHasNobody(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		id := m.lamp()
		refer := map[string]any{"kind": "referred", "department": "water", "reason": "请处理"}
		if status, out := m.do(post, "disp-li", id, refer); out["code"] != "unstaffed" {
			m.t.Fatalf("referred to nobody: %d %v", status, out)
		}
		marked := func() bool {
			return slices.ContainsFunc(m.asks("disp-li", "/v1/rules?incident="+id)["roles"].([]any), func(r any) bool {
				return r.(map[string]any)["id"] == "water" && r.(map[string]any)["unstaffed"] == true
			})
		}
		before := marked()
		m.employ("p-new", "hancun-post", alerts.Grant{Role: "water"})
		if !before || marked() {
			m.t.Errorf("marked without people: %v, with one: %v", before, marked())
		}
		m.decide(id, refer)
		time.Sleep(30 * time.Second)
		if i := m.asks("disp-li", "/v1/incidents/"+id); i["status"] != "dispatched" {
			m.t.Fatalf("while it has somebody: %v", i["status"])
		}
		m.dismiss("p-new")
		m.eventually(time.Minute, "it is back with the desk", func() bool {
			i := m.asks("disp-li", "/v1/incidents/"+id)
			return i["unattended"] == "unstaffed" && i["status"] == "returned"
		})
	})
}

func TestTheShiftOfSomebodyWhoLeftIsAGap(t *testing.T) {
	inSmallCounty(t, postAlone, func(m *mesh) {
		m.employ("p-new", "hancun-post", alerts.Grant{Role: alerts.Dispatcher})
		from, until := time.Now().UTC().Add(time.Hour).Format(time.RFC3339), time.Now().UTC().Add(9*time.Hour).Format(time.RFC3339)
		plan := func() (int, map[string]any) {
			return m.call(post, "POST", "/v1/roster", m.signIn(post, map[string]any{"person": "disp-li"}), map[string]any{
				"post": post, "from": from, "until": until, "slots": []any{map[string]any{"person": "p-new", "duty": "dispatcher", "from": from, "until": until}},
			})
		}
		gaps := func() int {
			return len(m.asks("disp-li", "/v1/roster?post="+post+"&from="+from+"&until="+until)["flaws"].([]any))
		}
		plan()
		m.eventually(10*time.Second, "the shift is planned", func() bool { return gaps() == 0 })
		m.dismiss("p-new")
		m.eventually(10*time.Second, "it is a gap", func() bool { return gaps() == 1 })
		if status, out := plan(); out["code"] != "has_left" {
			m.t.Errorf("planned again: %d %v", status, out)
		}
	})
}

// A form sends all roles: one that was open while a role was ended gave it back.
func TestAnOutdatedFormIsRefused(t *testing.T) {
	inSmallCounty(t, postAlone, func(m *mesh) {
		both := []alerts.Grant{{Role: alerts.Officer}, {Role: alerts.Dispatcher}}
		m.employ("p-new", "hancun-post", both...)
		version := func() any { return m.asks("admin-yu", "/v1/people/p-new")["version"] }
		save := func(body map[string]any) any {
			defer time.Sleep(2 * time.Second)
			_, out := m.call(post, "POST", "/v1/people/p-new", m.signIn(post, map[string]any{"person": "admin-yu"}), body)
			return out["code"]
		}
		opened := version()
		m.dismiss("p-new", alerts.Dispatcher)
		if code := save(map[string]any{"version": opened, "grants": both}); code != "person_changed" {
			m.t.Errorf("an outdated form: %v", code)
		}
		if p, _ := m.nodes[post].Person("p-new"); p.Has(alerts.Dispatcher) {
			m.t.Error("the ended role is back")
		}
		fresh := map[string]any{"id": "once", "version": version(), "name": "韩梅"}
		for k, body := range []map[string]any{fresh, fresh, {"name": "韩雪"}} { // sent again; an older client
			if code := save(body); code != []any{nil, "same", nil}[k] {
				m.t.Errorf("request %d: %v", k, code)
			}
		}
	})
}
