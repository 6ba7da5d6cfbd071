package node

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
)

// square returns the nth of a row of sectors beside 辛屯村.
func square(n int) alerts.Outline {
	west := 116.5 + 0.002*float64(n)
	return alerts.NewOutline([]alerts.Point{{Lon: west, Lat: 39.32}, {Lon: west + 0.002, Lat: 39.32}, {Lon: west + 0.002, Lat: 39.322}, {Lon: west, Lat: 39.322}})
}

// act takes an action that must be answered with a status.
func (m *mesh) act(want int, at, person, incident string, action map[string]any) {
	m.t.Helper()
	if status, out := m.do(at, person, incident, action); status != want {
		m.t.Fatalf("%v by %s at %s: %d %v", action, person, at, status, out)
	}
}

// teamHas waits until the team that a person is shown at a station contains some texts.
func (m *mesh) teamHas(at, person, incident string, within time.Duration, texts ...string) {
	m.t.Helper()
	token := m.signIn(at, map[string]any{"person": person})
	for _, text := range texts {
		m.eventually(within, person+" is shown "+text+" at "+at, func() bool {
			_, out := m.call(at, "GET", "/v1/incidents/"+incident, token, nil)
			team, _ := json.Marshal(out["team"])
			return strings.Contains(string(team), text)
		})
	}
}

func marked(n int, step string) map[string]any {
	return map[string]any{"kind": "sector_marked", "sector": square(n).ID(), "step": step}
}

func TestBothHalvesOfASplitCountyHandOutSectors(t *testing.T) {
	inSmallCounty(t, threeVoters, func(m *mesh) {
		const ok = http.StatusAccepted
		id, _, _ := m.raise(xinzhuang, scene("missing", xinzhuang, "search"))
		m.known(post, id)
		for p, at := range map[string]string{"leader-zhang": xinzhuang, "vol-lin": xinzhuang, "vol-xu": post} {
			m.act(ok, at, p, id, map[string]any{"kind": "accepted"})
		}
		m.eventually(20*time.Second, "agreed", m.agreed)
		m.net.Isolate(xinzhuang)
		draw := func(n ...int) map[string]any {
			return map[string]any{"kind": "sectors_drawn", "id": "draw", "outlines": []alerts.Outline{square(n[0]), square(n[1])}}
		}
		m.act(http.StatusForbidden, xinzhuang, "leader-zhang", id, draw(0, 1)) // he does not lead yet
		for _, h := range []struct {
			at, leader, searcher string
			first                int
		}{{xinzhuang, "leader-zhang", "vol-lin", 0}, {post, "disp-li", "vol-xu", 2}} {
			m.act(ok, h.at, h.leader, id, map[string]any{"kind": "led", "person": h.leader, "saw": ""})
			m.teamHas(h.at, h.searcher, id, time.Second, h.leader)
			m.act(ok, h.at, h.leader, id, draw(h.first, h.first+1))
			m.teamHas(h.at, h.searcher, id, time.Second, `"free":2`)
			m.act(ok, h.at, h.leader, id, draw(h.first, h.first+1)) // the outbox sends it again
			_, offer := m.call(h.at, "GET", "/v1/incidents/"+id+"/offer?from=116.52,39.32", m.signIn(h.at, map[string]any{"person": h.searcher}), nil)
			if sector, _ := offer["sector"].(map[string]any); sector["id"] != string(square(h.first+1).ID()) {
				t.Errorf("%s is offered %v", h.searcher, offer)
			}
			for to, status := range map[string]int{h.searcher: ok, "officer-wang": http.StatusConflict} {
				m.act(status, h.at, h.leader, id, map[string]any{"kind": "sector_given", "sector": square(h.first).ID(), "person": to})
			}
			m.teamHas(h.at, h.searcher, id, time.Second, `"given":"1"`)
			m.act(ok, h.at, h.searcher, id, marked(h.first, "searched"))
			m.act(ok, h.at, h.searcher, id, marked(h.first+1, "taken"))
			m.act(ok, h.at, h.leader, id, map[string]any{"kind": "announced", "words": "龘" + h.at})
		}
		m.eventually(time.Minute, "the larger half has recorded its lead", func() bool {
			i, _ := m.nodes[post].Incident(incidentID(id))
			return !i.Provisional()
		})
		m.net.Heal(xinzhuang)
		m.eventually(2*time.Minute, "agreed", m.agreed)
		m.stop(xinzhuang)
		m.start(xinzhuang)
		for p, at := range map[string]string{"vol-lin": xinzhuang, "vol-xu": post} {
			m.teamHas(at, p, id, time.Minute, `"drawn":4`, `"searched":2`, `"searchers":["`+p+`"]`, `"leader":{"name":"李静"`, "龘"+xinzhuang, "龘"+post)
		}
		m.act(http.StatusForbidden, xinzhuang, "leader-zhang", id, map[string]any{"kind": "announced", "words": "x"})
		m.act(http.StatusConflict, post, "disp-li", id, map[string]any{"kind": "led", "person": "officer-wang"}) // he would not know of it
		far := alerts.NewOutline([]alerts.Point{{Lon: 1, Lat: 1}, {Lon: 2, Lat: 1}, {Lon: 2, Lat: 2}})
		for _, wrong := range []any{nil, []string{"村西头"}, []alerts.Outline{far}} {
			m.act(http.StatusUnprocessableEntity, post, "disp-li", id, map[string]any{"kind": "sectors_drawn", "outlines": wrong})
		}
	})
}

// The volunteer's station holds nothing of the incident's cell but its alarms.
func TestASearcherOfAnotherCellIsLed(t *testing.T) {
	inCounty(t, LinksMixed, func(m *mesh) {
		const ok = http.StatusAccepted
		admin := m.signIn(post, map[string]any{"person": "admin-yu"})
		m.must(ok, post, "/v1/cells", admin, map[string]any{"cell": "east", "townships": []string{"曹家务乡"}, "founders": []string{caojiawu}})
		time.Sleep(time.Minute)
		id, _, _ := m.raise(caojiawu, scene("missing", caojiawu, "search"))
		m.known(xinzhuang, id)
		m.act(ok, caojiawu, "disp-zhao", id, map[string]any{"kind": "led", "person": "disp-zhao"})
		m.act(ok, caojiawu, "disp-zhao", id, map[string]any{"kind": "sectors_drawn", "outlines": []alerts.Outline{square(0), square(1)}})
		m.act(ok, xinzhuang, "vol-lin", id, map[string]any{"kind": "accepted"})
		m.act(ok, caojiawu, "disp-zhao", id, map[string]any{"kind": "announced", "words": "龘往河边找"})
		m.teamHas(xinzhuang, "vol-lin", id, 10*time.Second, "disp-zhao", `"free":2`, "龘往河边找")
		m.act(ok, xinzhuang, "vol-lin", id, marked(1, "taken"))
		m.act(ok, xinzhuang, "vol-lin", id, map[string]any{"kind": "reported_back", "words": "龘河边没有"})
		m.teamHas(caojiawu, "disp-zhao", id, 10*time.Second, `"searchers":["vol-lin"]`, "龘河边没有")
		if m.nodes[xinzhuang].peer.Follows(alerts.StationID(xinzhuang), "east") {
			t.Error("the box follows the other cell, so that this test shows nothing")
		}
	})
}
