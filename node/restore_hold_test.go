package node

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
)

// loseAll stops every station, and restores one from its backups a minute later: what was open is still recent enough to ring.
func (m *mesh) loseAll(at string, r Restore) []HeldIncident {
	m.t.Helper()
	for s := range m.nodes {
		m.stop(s)
	}
	time.Sleep(time.Minute)
	r.OthersGone = true
	return m.restore(at, r).Held
}

func (p *pockets) adds(who alerts.PersonID, in alerts.IncidentID, b alerts.Body) {
	p.t.Helper()
	if _, err := p.nodes[post].Do(p.t.Context(), alerts.Subject{Person: who}, in, "", nil, b); err != nil {
		p.t.Fatal(err)
	}
}

// rung counts what telephones have got, and the events in open incidents.
func (p *pockets) rung() (n int) {
	for _, i := range p.nodes[post].Open() {
		n += len(i.Log)
	}
	return n + len(p.lin.Inbox()) + len(p.gao.Inbox()) + len(p.zhang.Inbox()) + p.lin.Calls() + p.gao.Calls() + p.zhang.Calls()
}

func TestARestoredCountyRingsNoTelephoneForThePast(t *testing.T) {
	inPockets(t, LinksMixed, Notifiers{}, func(p *pockets) {
		t := p.t
		p.ren.Dial(modemNumbers[post])
		time.Sleep(20 * time.Second)
		over, visit, sealed := p.kioskRaises("missing"), p.kioskRaises("dispute"), p.kioskRaises("domestic_violence")
		time.Sleep(time.Second)
		p.standDown(post, over)
		p.adds("disp-li", visit, &alerts.Assigned{Person: "officer-wang"})
		p.adds("officer-wang", visit, &alerts.CheckedIn{Minutes: 3})
		fire := p.kioskRaises("fire")
		time.Sleep(time.Second)
		p.adds("disp-li", fire, &alerts.Assigned{Person: "vol-gao"})
		held := p.loseAll(post, p.setUpBackups(post))

		var list []string
		for _, h := range held {
			list = append(list, fmt.Sprint(h.Category, " ", h.Alarm, " ", h.Timers))
			if h.Incident == sealed && h.Category+h.Name != "" {
				t.Errorf("the sealed case is listed as %+v", h)
			}
		}
		if slices.Sort(list); !slices.Equal(list, []string{" true 0", "dispute false 1", "emergency true 0", "fire true 0"}) {
			t.Errorf("the restore lists %q", list)
		}
		p.start(post)
		before := p.rung()
		for range 2 {
			a := p.subscribe(post)
			time.Sleep(2 * time.Minute)
			a.stop()
			if slices.ContainsFunc(a.got, func(m pushed) bool { return m.Priority > 2 }) || p.rung() != before { // an end is repeated silently
				t.Fatalf("pushed %+v; texts, calls and events went from %d to %d", a.got, before, p.rung())
			}
			p.stop(post)
			p.start(post)
		}

		open := len(p.nodes[post].Open())
		time.Sleep(30 * time.Second)
		p.ren.Dial(modemNumbers[post])
		p.eventually(time.Minute, "her new call raises an alarm", func() bool { return len(p.nodes[post].Open()) == open+1 })

		time.Sleep(20 * time.Minute)
		a := p.subscribe(post)
		defer a.stop()
		p.adds("disp-li", fire, &alerts.Confirmed{})
		a.shows("火情")
		p.texted(p.lin, post, "火情", time.Minute)
		p.texted(p.gao, post, "派你前往", time.Minute)
		if len(p.missed(post, string(visit))) > 0 {
			t.Error("the timer of another incident went on")
		}
		p.adds("disp-li", visit, &alerts.Confirmed{})
		p.eventually(10*time.Second, "the timer calls for support", func() bool { return len(p.missed(post, string(visit))) == 1 })
	})
}

// sounded counts the alarms and calls for support of an incident that the screen has sounded for.
func (s *screen) sounded(id string) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.alarms[id])
}

// One alarm is only pending in the backup, and the button's box is replaced after the restore.
func TestAHeldAlarmIsSilentAtANewBoxAndItsButtonRaisesAnother(t *testing.T) {
	inSmallCounty(t, threeVoters, func(m *mesh) {
		button := m.addInput(m.signIn(post, map[string]any{"person": "admin-yu"}), xinzhuang, "fire")
		time.Sleep(5 * time.Second)
		m.stop(caojiawu)
		old := fmt.Sprint(m.must(http.StatusAccepted, xinzhuang, button, "", nil)["incident"])
		m.known(post, old)
		lost := m.nodes[xinzhuang].identity.Who
		m.stop(xinzhuang)
		time.Sleep(30 * time.Second)
		pending, _, _ := m.raise(post, scene("missing", xinzhuang, "unrecorded"))
		if m.recorded(post, pending) {
			m.t.Fatal("it was recorded without a majority")
		}
		m.loseAll(post, m.setUpBackups(post))
		m.start(post)
		desk := m.screen("disp-li", post, nil)
		m.eventually(time.Minute, "the post leads", m.settled)
		box := string(m.replaceStopped(lost, xinzhuang))
		m.eventually(time.Minute, "the new box has everything", func() bool { return m.settled() && m.agreed() })
		at := m.nodes[post].PlaceOf(lost.Station)
		phone := m.screen("officer-wang", box, []float64{at.Lon, at.Lat})
		time.Sleep(5 * time.Second)
		if n := desk.sounded(old) + desk.sounded(pending) + phone.sounded(old) + phone.sounded(pending); n > 0 {
			m.t.Fatalf("pages sounded %d times", n)
		}
		shown := m.asks("disp-li", "/v1/incidents/"+old)
		if !strings.HasPrefix(fmt.Sprint(shown["held"]), "map[alarm:true waves:[1") || !strings.Contains(fmt.Sprint(shown["may"]), "confirmed") {
			m.t.Errorf("the desk sees the hold %v, and may %v", shown["held"], shown["may"])
		}
		if may := m.asks("officer-wang", "/v1/incidents/"+old)["may"]; strings.Contains(fmt.Sprint(may), "confirmed") {
			m.t.Errorf("an officer is offered %v", may)
		}

		pressed := fmt.Sprint(m.must(http.StatusAccepted, box, button, "", nil)["incident"])
		m.eventually(5*time.Second, "the new press sounds", func() bool { return pressed != old && phone.sounded(pressed) > 0 })
		m.act(http.StatusAccepted, post, "disp-li", pending, map[string]any{"kind": "confirmed"})
		m.eventually(5*time.Second, "what goes on sounds", func() bool { return phone.sounded(pending) > 0 })
	})
}

// A station of another cell has only the countywide events of an alarm.
func TestAHoldReachesOtherCells(t *testing.T) {
	inThreeCells(t, func(m *mesh) {
		id, _, _ := m.raise("w1", scene("fire", "w1", "old"))
		time.Sleep(5 * time.Second)
		m.loseAll("centre", m.setUpBackups("centre"))
		m.start("centre")
		m.start("e1")
		held := func() bool { i, ok := m.nodes["e1"].Incident(incidentID(id)); return ok && i.AlarmHeld() }
		m.eventually(2*time.Minute, "it is held in the east", held)
		m.act(http.StatusAccepted, "centre", "disp-centre", id, map[string]any{"kind": "confirmed"})
		m.eventually(time.Minute, "it goes on in the east", func() bool { return !held() })
	})
}
