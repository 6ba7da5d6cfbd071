package node

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
)

// withHistory is inSmallCounty with posts that keep a history. prepare may be nil, or change the mesh before the stations start.
func withHistory(t *testing.T, stations []string, prepare, f func(m *mesh)) {
	inVirtualTime(t, func(t *testing.T) {
		m := newMesh(t)
		m.history = true
		m.found(LinksMixed)
		if prepare != nil {
			prepare(m)
		}
		defer m.end()
		m.startCounty(stations)
		f(m)
	})
}

// hire registers a person with these grants, and waits until every station knows.
func (m *mesh) hire(home, name string, grants ...alerts.Grant) string {
	m.t.Helper()
	admin := m.signIn(post, map[string]any{"person": "admin-yu"})
	id := m.must(http.StatusAccepted, post, "/v1/people", admin, map[string]any{"home": home, "name": name, "grants": grants})["person"].(string)
	m.everywhere(name+" is known", alerts.PersonID(id), func(p alerts.Person, known bool) bool { return known && len(p.Roles) > 0 })
	return id
}

// sent returns the frames of a type that the screen got, as JSON.
func (s *screen) sent(kind string) (out []string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, f := range s.frames {
		if b, err := json.Marshal(f); err == nil && (kind == "" || f["type"] == kind) {
			out = append(out, string(b))
		}
	}
	return out
}

// A dispatcher of 曹家务乡 once got the history, figures, hand-over notes, positions and unit board of the whole county, and
// could not take over his own desk, since another township's incidents were not acknowledged.
func TestAnAreaLimitsEveryOutlet(t *testing.T) {
	withHistory(t, []string{post, xinzhuang, caojiawu, works}, nil, func(m *mesh) {
		t := m.t
		const township = "曹家务乡"
		his := m.hire(caojiawu, "曹调度", alerts.Grant{Role: alerts.Dispatcher, Area: township})
		auditor := m.hire(caojiawu, "曹督察", alerts.Grant{Role: alerts.Auditor, Area: township})
		also := m.hire(caojiawu, "曹管理", alerts.Grant{Role: alerts.Dispatcher, Area: township}, alerts.Grant{Role: alerts.Admin})
		raise := func(at, category, grid string) string {
			id, _, _ := m.raise(at, scene(category, grid, category+grid))
			m.known(post, id)
			m.known(caojiawu, id)
			return id
		}
		own, ownSealed := raise(works, "dispute", "beicaojiawu"), raise(works, "domestic_violence", "beicaojiawu")
		other, otherSealed := raise(xinzhuang, "dispute", "xinzhuang"), raise(xinzhuang, "domestic_violence", "xinzhuang")
		m.ask(post, "disp-li", "/v1/incidents/"+ownSealed)
		m.ask(post, "disp-li", "/v1/incidents/"+otherSealed)
		time.Sleep(5 * time.Second)

		names := func(person, path string, want ...string) {
			t.Helper()
			_, text := m.ask(caojiawu, person, path)
			for _, id := range []string{own, ownSealed, other, otherSealed} {
				if strings.Contains(text, id) != slices.Contains(want, id) {
					t.Errorf("%s at %s: %s is listed: %v", person, path, id, !slices.Contains(want, id))
				}
			}
		}
		for _, path := range []string{"/v1/history", "/v1/history.csv", "/v1/desks/hancun-post/handover"} {
			names(his, path, own, ownSealed)
			names("disp-li", path, own, ownSealed, other, otherSealed)
		}
		names(also, "/v1/history", own, ownSealed, other)
		names(his, "/v1/history/"+own, own)
		names(his, "/v1/history/"+other)
		names(also, "/v1/history/"+otherSealed)
		names(auditor, "/v1/reads", ownSealed)
		names("auditor-jin", "/v1/reads", ownSealed, otherSealed)
		m.hire(works, "曹志愿", alerts.Grant{Role: alerts.Volunteer})
		m.endAccess(alerts.PersonID(m.hire(xinzhuang, "韩志愿", alerts.Grant{Role: alerts.Volunteer})))
		for person, all := range map[string]bool{auditor: false, also: true, "auditor-jin": true} {
			if _, text := m.ask(post, person, "/v1/changes"); !strings.Contains(text, "曹志愿") || strings.Contains(text, "韩志愿") != all {
				t.Errorf("the changes that %s reads: %s", person, text)
			}
		}
		if r := m.figures(caojiawu, his, ""); r.All.Incidents != 2 || len(r.Coverage) != 1 || r.Coverage[0].Township != township || len(r.Few) != 0 {
			t.Errorf("his figures: %+v", r)
		}
		if r := m.figures(caojiawu, also, ""); r.All.Incidents != 3 || len(r.Few) == 0 {
			t.Errorf("the figures of who is the county's admin as well: %+v", r)
		}

		desk := m.screen(his, caojiawu, nil)
		m.screen("officer-ma", caojiawu, []float64{116.572, 39.296})
		m.screen("officer-wang", post, []float64{116.55, 39.31})
		m.eventually(10*time.Second, "both positions are here", func() bool { return len(m.nodes[caojiawu].Positions()) == 2 })
		follows := func(person string, want bool) {
			t.Helper()
			time.Sleep(3 * time.Second)
			for _, kind := range []string{"positions", "board"} {
				if got := strings.Contains(strings.Join(desk.sent(kind), ""), `"`+person+`"`); got != want {
					t.Errorf("%s is in his %s: %v", person, kind, got)
				}
			}
		}
		follows("officer-ma", true)
		follows("officer-wang", false)
		if _, text := m.ask(caojiawu, his, "/v1/incidents/"+ownSealed+"/candidates"); !strings.Contains(text, "officer-wang") || strings.Count(text, `"seen"`) != 1 {
			t.Errorf("he may send an officer of the next township, without learning where he is: %s", text)
		}
		m.must(http.StatusAccepted, caojiawu, "/v1/incidents/"+ownSealed+"/events", m.signIn(caojiawu, map[string]any{"person": his}), map[string]any{"kind": "assigned", "person": "officer-wang"})
		follows("officer-wang", true)

		takeOver := func(person, at, words string, incidents ...string) {
			t.Helper()
			token := m.signIn(at, map[string]any{"person": person})
			taking := m.must(http.StatusAccepted, at, "/v1/desks/"+at+"/ask", token, map[string]any{})["event"]
			for _, id := range incidents {
				m.must(http.StatusAccepted, at, "/v1/incidents/"+id+"/events", token, map[string]any{"kind": "taken_on", "taking": taking})
			}
			m.eventually(5*time.Second, "one record everywhere", m.agreed)
			m.must(http.StatusAccepted, at, "/v1/desks/"+at+"/take", token, map[string]any{"taking": taking, "words": words})
			m.eventually(time.Minute, "the desk is taken", func() bool { return m.nodes[caojiawu].Desks()[alerts.StationID(at)].Words == words })
		}
		takeOver(his, caojiawu, "曹家务夜里平静", own, ownSealed)
		takeOver("disp-li", post, "韩村夜里有事", own, ownSealed, other, otherSealed)
		time.Sleep(3 * time.Second)
		_, desks := m.ask(caojiawu, his, "/v1/desks")
		for where, text := range map[string]string{"the list of desks": desks, "the board": strings.Join(desk.sent("board"), "")} {
			if !strings.Contains(text, "曹家务夜里平静") || strings.Contains(text, "韩村夜里有事") {
				t.Errorf("%s: %.2000s", where, text)
			}
		}
		m.must(http.StatusForbidden, caojiawu, "/v1/desks/hancun-post/ask", m.signIn(caojiawu, map[string]any{"person": his}), map[string]any{})
	})
}

// Dispatchers and officers of another township once had the category and the address of every sealed alarm on its card.
func TestASealedAlarmGivesOtherAreasItsAddressOnlyIfTheyGo(t *testing.T) {
	inSmallCounty(t, threeVoters, func(m *mesh) {
		t := m.t
		hire := func(name string, role alerts.Role) string {
			return m.hire(caojiawu, name, alerts.Grant{Role: role, Area: "曹家务乡"})
		}
		desk, near, sent, named := hire("曹调度", alerts.Dispatcher), hire("曹一", alerts.Officer), hire("曹二", alerts.Officer), hire("曹三", alerts.Officer)
		const lon, lat = 116.50123, 39.32123
		screens := []*screen{m.screen(desk, caojiawu, nil), m.screen(near, caojiawu, []float64{lon, lat})}
		id, _, _ := m.raise(post, map[string]any{"category": "domestic_violence", "note": secretNote, "place": map[string]any{"lon": lon, "lat": lat, "words": "东街3号"}})
		tells := func(what, text string, want bool) {
			t.Helper()
			for _, secret := range []string{"domestic_violence", "东街3号", "116.50123"} {
				if strings.Contains(text, secret) != want {
					t.Errorf("%s has %s: %v\n%s", what, secret, !want, text)
				}
			}
		}
		knows := func(person string, want bool) {
			t.Helper()
			time.Sleep(2 * time.Second)
			_, text := m.ask(caojiawu, person, "/v1/incidents/"+id)
			tells("his card", text, want)
		}
		for _, s := range screens {
			s.hears(id, 5*time.Second)
			alarm := strings.Join(s.sent("alarm"), "")
			tells("a frame", alarm+strings.Join(s.sent("incident"), ""), false)
			if !strings.Contains(alarm, "辛屯") || strings.Contains(alarm, `"distance":0`) || !strings.Contains(alarm, `"distance":`) {
				t.Errorf("the alarm must lead to the village, not to the house: %s", alarm)
			}
		}
		for _, step := range []struct {
			person, by string
			form       map[string]any
		}{
			{near, near, map[string]any{"kind": "accepted"}},
			{sent, "disp-li", map[string]any{"kind": "assigned", "person": sent}},
			{named, "disp-li", map[string]any{"kind": "wave", "ring": 8000, "to": []string{named}}},
		} {
			knows(step.person, false)
			m.must(http.StatusAccepted, post, "/v1/incidents/"+id+"/events", m.signIn(post, map[string]any{"person": step.by}), step.form)
			knows(step.person, true)
		}
		knows(desk, false)
		if _, text := m.ask(caojiawu, near, "/v1/incidents/"+id); !strings.Contains(text, `"mine":`) || strings.Contains(text, secretNote) {
			t.Errorf("who goes has his own step, and not the report: %s", text)
		}
		tells("the phone of who goes", strings.Join(screens[1].sent("incident"), ""), true)

		// The desk and an auditor once shared one frame, with the number of whoever calls for support.
		const number = "13900139777"
		m.must(http.StatusAccepted, post, "/v1/people/"+sent, m.signIn(post, map[string]any{"person": "admin-yu"}), map[string]any{"phone": number})
		watching := map[*screen]bool{m.screen("disp-li", post, nil): true, m.screen("officer-wang", post, nil): true, m.screen("auditor-jin", post, nil): false}
		time.Sleep(2 * time.Second)
		m.do(post, sent, id, map[string]any{"kind": "support_requested"})
		time.Sleep(2 * time.Second)
		for s, want := range watching {
			if text := strings.Join(s.sent("incident"), ""); !strings.Contains(text, "support_requested") || strings.Contains(text, number) != want {
				t.Errorf("the caller's number is to be shown: %v\n%s", want, text)
			}
		}
	})
}
