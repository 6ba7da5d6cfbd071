package node

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
)

// addInput adds an input at the post, and returns the path of its URL.
func (m *mesh) addInput(admin, station, category string) string {
	m.t.Helper()
	in := m.must(http.StatusCreated, post, "/v1/inputs", admin, map[string]any{"name": "按钮 " + station, "station": station, "category": category})
	link, err := url.Parse(fmt.Sprint(in["url"]))
	if err != nil {
		m.t.Fatal(err)
	}
	return link.Path
}

// An admin at the post gives a village behind NAT a button, and tests it. It still works when the box is cut off and has
// restarted, and stops working when it is revoked.
func TestAButtonOfAVillageBehindNAT(t *testing.T) {
	withPublicPost(t, func(m *mesh, admin string) {
		added := m.must(http.StatusCreated, post, "/v1/inputs", admin, map[string]any{"name": "村委会按钮", "station": xinzhuang, "category": "fire"})
		link, err := url.Parse(fmt.Sprint(added["url"]))
		if state, _ := added["state"].(map[string]any); err != nil || state["current"] != true {
			m.t.Fatalf("added: %v, %v", added, err)
		}
		change := func(do string) {
			m.must(http.StatusOK, post, fmt.Sprint("/v1/inputs/", added["id"]), admin, map[string]any{"do": do})
		}
		m.must(http.StatusMisdirectedRequest, post, link.Path, "", nil)

		change("test")
		if drill := m.must(http.StatusAccepted, xinzhuang, link.Path, "", nil); drill["drill"] != true {
			m.t.Errorf("during the test: %v", drill)
		}
		if _, list := m.call(post, http.MethodGet, "/v1/inputs", admin, nil); !strings.Contains(fmt.Sprint(list), "was_drill:true") ||
			strings.Contains(fmt.Sprint(list), link.Path) {
			m.t.Errorf("the admin sees %v", list)
		}
		change("resume")

		m.net.Isolate(xinzhuang)
		m.stop(xinzhuang)
		m.start(xinzhuang)
		id := ""
		for _, want := range []string{"raised", "repeated"} {
			out := m.must(http.StatusAccepted, xinzhuang, link.Path, "", nil)
			if kept, _ := out["kept"].(map[string]any); out["result"] != want || kept["here"] != true {
				m.t.Errorf("want %s and kept here, got %v", want, out)
			}
			id = fmt.Sprint(out["incident"])
		}
		m.net.Heal()
		m.eventually(3*time.Minute, "the post has the alarm on its record", func() bool {
			return slices.ContainsFunc(m.nodes[post].view.Open(), func(i *alerts.Incident) bool {
				return string(i.ID) == id && !i.Provisional() && i.AlarmOpen() && !i.Raised.Drill && strings.Contains(i.Raised.Note, "村委会按钮")
			})
		})

		m.eventually(time.Minute, "every station follows a leader", m.settled)
		change("revoke")
		m.must(http.StatusNotFound, xinzhuang, link.Path, "", nil)
	})
}

// Each box in a village's place takes the inputs of all boxes before it, whoever added them.
func TestAnInputOutlastsItsAdminAndItsBox(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		admin := m.signIn(post, map[string]any{"person": "admin-yu"})
		leaver := m.add(admin, post, "齐管理", alerts.Admin)
		paths := []string{m.addInput(m.signIn(post, map[string]any{"person": leaver}), xinzhuang, "fire")}
		m.must(http.StatusAccepted, post, "/v1/people/"+leaver, admin, map[string]any{"remove": true})

		box := xinzhuang
		for range 2 {
			box = string(m.replace(box, xinzhuang))
			m.eventually(2*time.Minute, "the successor has everything", func() bool { return m.settled() && m.agreed() })
			paths = append(paths, m.addInput(admin, box, "fire"))
			for k, path := range paths {
				if status, out := m.call(box, http.MethodPost, path, "", nil); status != http.StatusAccepted {
					t.Errorf("at %s, the input of box %d: %d %v", box, k+1, status, out)
				}
			}
		}
		m.stop(box)
	})
}

// A device's alarm has no reporter, and still goes the whole loop: the site is called instead.
func TestADevicesAlarmIsArchived(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		admin := m.signIn(post, map[string]any{"person": "admin-yu"})
		id := fmt.Sprint(m.must(http.StatusAccepted, xinzhuang, m.addInput(admin, xinzhuang, "panic"), "", nil)["incident"])
		m.known(post, id)
		act := func(by string, action map[string]any) {
			if status, out := m.do(post, by, id, action); status != http.StatusAccepted {
				t.Fatalf("%v by %s: %d %v", action, by, status, out)
			}
			m.eventually(30*time.Second, "it is recorded", m.agreed)
		}
		act("disp-li", map[string]any{"kind": "resolved", "code": "unfounded", "words": "门卫误碰"})
		act("disp-zhao", map[string]any{"kind": "verified", "passed": true})
		act("caller-bai", map[string]any{"kind": "followed_up", "reached": true})
		act("caller-bai", map[string]any{"kind": "rated", "party": "reporter", "satisfaction": "satisfied"})
		act("caller-bai", map[string]any{"kind": "judged"})
		act("disp-li", map[string]any{"kind": "archived"})
		m.eventually(time.Minute, "it is archived", func() bool { _, is := m.nodes[post].view.Archived(incidentID(id)); return is })
	})
}
