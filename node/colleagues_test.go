package node

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
)

// onMap returns the people whom the screen's map shows now, with the names that came with them.
func (s *screen) onMap() map[string]string {
	s.mu.Lock()
	defer s.mu.Unlock()
	out := map[string]string{}
	for _, f := range s.frames {
		list, _ := f["positions"].([]any)
		for _, p := range list {
			p := p.(map[string]any)
			person := p["person"].(string)
			if name, named := p["name"].(string); named || out[person] == "" {
				out[person] = name
			}
			if p["gone"] == true {
				delete(out, person)
			}
		}
	}
	return out
}

// sees waits until the map shows these people and nobody else.
func (s *screen) sees(people ...string) {
	s.m.t.Helper()
	for began := time.Now(); ; time.Sleep(250 * time.Millisecond) {
		got := s.onMap()
		if len(got) == len(people) && !slices.ContainsFunc(people, func(p string) bool { _, shown := got[p]; return !shown }) {
			return
		}
		if time.Since(began) > 8*time.Second {
			s.m.t.Fatalf("%s sees %v, want %v", s.person, got, people)
		}
	}
}

// hasPosition reports whether other stations have sent a station the position of a person.
func (m *mesh) hasPosition(at, person string) bool {
	_, told := m.nodes[at].presence.Colleagues().Others()
	for _, c := range told {
		if string(c.Person) == person {
			return true
		}
	}
	return false
}

func (m *mesh) does(at, person, incident string, action map[string]any) {
	m.t.Helper()
	if status, out := m.do(at, person, incident, action); status != http.StatusAccepted {
		m.t.Fatalf("%s at %s: %v: %d %v", person, at, action, status, out)
	}
}

// leads hands the lead over at the desk.
func (m *mesh) leads(at, dispatcher, incident, leader string) {
	m.t.Helper()
	time.Sleep(2 * time.Second)
	i, _ := m.nodes[at].Incident(incidentID(incident))
	m.does(at, dispatcher, incident, map[string]any{"kind": "led", "person": leader, "saw": i.Latest[alerts.FieldLead].Event})
}

var somewhere = []float64{116.501, 39.321}

func TestPoliceOnDutySeeEachOther(t *testing.T) {
	inCounty(t, LinksLAN, func(m *mesh) {
		bounded := m.hire(caojiawu, "曹民警", alerts.Grant{Role: alerts.Officer, Area: "曹家务乡"})
		wang, sun := m.screen("officer-wang", zhangyong, somewhere), m.screen("officer-sun", xinzhuang, somewhere)
		cao, liu := m.screen(bounded, works, somewhere), m.screen("aux-liu", caojiawu, somewhere)
		wang.sees("officer-sun", "aux-liu", bounded)
		liu.sees("officer-sun", "officer-wang", bounded)
		cao.sees("aux-liu")
		if name := wang.onMap()["officer-sun"]; name != "孙磊" {
			m.t.Errorf("his colleague is called %q", name)
		}
		if m.hasPosition(works, "officer-wang") {
			m.t.Error("a box was sent a position that nobody there may see")
		}

		id, _, _ := m.raise(xinzhuang, scene("abduction", "xinzhuang", "both"))
		m.known(works, id)
		m.known(zhangyong, id)
		m.does(works, bounded, id, map[string]any{"kind": "accepted"})
		m.does(zhangyong, "officer-wang", id, map[string]any{"kind": "accepted"})
		cao.sees("aux-liu", "officer-wang")
		m.does(zhangyong, "officer-wang", id, map[string]any{"kind": "released"})
		cao.sees("aux-liu")

		// A phone without a link stays on the map. Where it connects next decides whether it is on duty.
		sun.leave()
		time.Sleep(40 * time.Second)
		wang.sees("officer-sun", "aux-liu", bounded)
		sun.connect(post)
		time.Sleep(5 * time.Second)
		sun.send(map[string]any{"type": "duty", "duty": false})
		wang.sees("aux-liu", bounded)
		sun.sees()
	})
}

func TestASearchersMapShowsTheLeaderAlone(t *testing.T) {
	inCounty(t, LinksLAN, func(m *mesh) {
		leader, officer := m.screen("leader-zhang", xinzhuang, somewhere), m.screen("officer-wang", post, somewhere)
		xu, guo, gao := m.screen("vol-xu", zhangyong, somewhere), m.screen("vol-guo", zhangyong, somewhere), m.screen("vol-gao", works, somewhere)
		idle, auditor := m.screen("vol-lin", xinzhuang, somewhere), m.screen("auditor-jin", post, nil)
		m.screen("officer-ma", caojiawu, somewhere)
		id, _, _ := m.raise(xinzhuang, scene("abduction", "xinzhuang", "led"))
		m.known(post, id)
		m.does(post, "disp-li", id, map[string]any{"kind": "acknowledged"}) // or those who are not needed would be released
		for _, s := range []*screen{leader, xu, guo, gao} {
			m.known(s.at, id)
			m.does(s.at, s.person, id, map[string]any{"kind": "accepted"})
		}
		officer.sees("officer-ma", "leader-zhang", "vol-xu", "vol-guo", "vol-gao")
		leader.sees()

		m.leads(post, "disp-li", id, "leader-zhang")
		leader.sees("vol-xu", "vol-guo", "vol-gao")
		xu.sees("leader-zhang")
		if name := leader.onMap()["vol-xu"]; name != "徐芳" {
			m.t.Errorf("a searcher of the next village is called %q", name)
		}
		if m.hasPosition(zhangyong, "vol-gao") || m.hasPosition(xinzhuang, "officer-ma") {
			m.t.Error("a box was sent a position that nobody there may see")
		}

		m.does(works, "vol-gao", id, map[string]any{"kind": "released"})
		leader.sees("vol-xu", "vol-guo")
		gao.sees()

		m.does(post, "officer-wang", id, map[string]any{"kind": "accepted"})
		m.leads(post, "disp-li", id, "officer-wang")
		leader.sees("officer-wang")
		xu.sees("officer-wang")
		m.eventually(3*time.Second, "the box of the former leader has no searchers", func() bool { return !m.hasPosition(xinzhuang, "vol-xu") })

		m.does(post, "disp-li", id, map[string]any{"kind": "corrected", "category": "domestic_violence"})
		xu.sees()
		officer.sees("officer-ma")
		if all := strings.Join(xu.sent(""), ""); strings.Contains(all, "vol-guo") || strings.Contains(all, "vol-gao") {
			m.t.Error("a searcher was told of another")
		}
		if len(idle.sent("positions"))+len(auditor.sent("positions")) > 0 {
			m.t.Error("somebody who has no part in it was sent positions")
		}
	})
}

// The stations of another cell know of the alarm and its leader, but not who has accepted it elsewhere.
func TestALeaderSeesSearchersInOtherCells(t *testing.T) {
	inThreeCells(t, func(m *mesh) {
		added := m.must(http.StatusAccepted, "n-post", "/v1/people", m.signIn("n-post", map[string]any{"person": "chief"}),
			map[string]any{"home": "e2", "name": "东网格长", "grants": []alerts.Grant{{Role: alerts.GridLeader}}})["person"].(string)
		m.everywhere("he is known", alerts.PersonID(added), func(p alerts.Person, known bool) bool { return known && len(p.Roles) > 0 })
		leader, here, across := m.screen(added, "e2", somewhere), m.screen("vol-w2", "w2", somewhere), m.screen("vol-n1", "n1", somewhere)
		id, _, _ := m.raise("w2", scene("abduction", "w2", "border"))
		for _, s := range []*screen{leader, here, across} {
			m.known(s.at, id)
			m.does(s.at, s.person, id, map[string]any{"kind": "accepted"})
		}
		m.leads("w-post", "disp-w-post", id, added)
		leader.sees("vol-w2", "vol-n1")
		here.sees(added)
		across.sees(added)

		m.does("n1", "vol-n1", id, map[string]any{"kind": "released"})
		leader.sees("vol-w2")
		across.sees()
		m.does("w-post", "disp-w-post", id, map[string]any{"kind": "stood_down", "reason": "找到"})
		leader.sees()
		here.sees()
	})
}
