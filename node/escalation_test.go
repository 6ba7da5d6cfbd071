package node

import (
	"context"
	"maps"
	"net/http"
	"slices"
	"testing"
	"time"

	"hivemesh/alerts"
)

// Nobody answers a red alert: the next people are called by name, once although several stations decide, the
// dispatcher is informed once, and nothing more happens after he takes over.
func TestNobodyAnswersARedAlert(t *testing.T) {
	inSmallCounty(t, threeVoters, func(m *mesh) {
		lin := m.screen("vol-lin", xinzhuang, nil)
		id, _, _ := m.raise(xinzhuang, scene("abduction", xinzhuang, "silence"))
		lin.hears(id, 2*time.Second)
		now := func() *alerts.Incident {
			i, _ := m.nodes[caojiawu].view.Shown(alerts.IncidentID(id))
			return i
		}
		named := func() (to []alerts.PersonID) {
			for _, w := range now().Waves {
				to = append(to, w.To...)
			}
			return slices.DeleteFunc(to, func(id alerts.PersonID) bool { // the run card calls the police
				p, _ := m.nodes[post].Person(id)
				return p.Has(alerts.Officer, alerts.AuxiliaryPolice)
			})
		}
		time.Sleep(alerts.CallAfter - 5*time.Second)
		if got := named(); len(got) > 0 {
			t.Errorf("called before its time: %v", got)
		}
		m.eventually(15*time.Second, "the next person is called by name", func() bool { return len(named()) > 0 })
		if got := named(); !slices.Equal(got, []alerts.PersonID{"vol-lin"}) {
			t.Errorf("called are %v, want the one person in the ring who has a device on", got)
		}
		m.eventually(2*time.Second, "his device sounds for that", func() bool { return slices.Equal(lin.heard(id), []int{1, now().CalledByName("vol-lin")}) })
		m.eventually(time.Minute, "the dispatcher is told", func() bool { return len(now().Escalations) == 1 })
		if status, out := m.do(post, "disp-li", id, map[string]any{"kind": "acknowledged"}); status != http.StatusAccepted {
			t.Fatalf("%d %v", status, out)
		}
		m.eventually(5*time.Second, "it is in hand", func() bool { return now().Acked != nil && !now().Provisional() })
		before := len(now().Waves)
		time.Sleep(10 * time.Minute)
		if i := now(); len(i.Waves) != before || len(i.Escalations) != 1 {
			t.Errorf("in hand, and there are %d waves, %d before, and %d steps", len(i.Waves), before, len(i.Escalations))
		}
		for _, l := range now().Log {
			if !l.Verdict.Accepted() {
				t.Errorf("two decided at once: %s of %s is %s", l.Event.Kind, l.Event.Station, l.Verdict.Code)
			}
		}
	})
}

// After a power cut a wider ring and a call by name are due at the same time: each gets its own number.
func TestWavesDueTogetherGetDifferentNumbers(t *testing.T) {
	inSmallCounty(t, threeVoters, func(m *mesh) {
		id, _, _ := m.raise(xinzhuang, scene("abduction", xinzhuang, "dark"))
		m.known(caojiawu, id)
		all := slices.Sorted(maps.Keys(m.nodes))
		for _, s := range all {
			m.stop(s)
		}
		time.Sleep(2 * alerts.WidenAfter)
		for _, s := range all {
			m.start(s)
		}
		m.eventually(time.Minute, "a wider ring and one person by name are called", func() bool {
			i, ok := m.nodes[caojiawu].view.Shown(alerts.IncidentID(id))
			return ok && len(i.Waves) > 2 && !i.Provisional()
		})
		i, _ := m.nodes[caojiawu].view.Shown(alerts.IncidentID(id))
		for _, l := range i.Log {
			if !l.Verdict.Accepted() {
				t.Errorf("%s %+v is %s", l.Event.Kind, l.Event.Body, l.Verdict.Code)
			}
		}
	})
}

// A dispatcher widens an alarm at the moment in which a station calls people by rule: both count, because the number
// of a wave is assigned when it is made.
func TestConcurrentWavesAllCount(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		id, _, _ := m.raise(post, scene("abduction", xinzhuang, "moment"))
		by := alerts.Subject{Person: "disp-li", Roles: []alerts.Role{alerts.Dispatcher}}
		made := make(chan error, 3)
		for range cap(made) {
			go func() {
				_, err := m.nodes[post].Do(context.Background(), by, alerts.IncidentID(id), "", nil, &alerts.WaveCalled{Ring: 3000, Reason: "gone by cart"})
				made <- err
			}()
		}
		for range cap(made) {
			if err := <-made; err != nil {
				t.Error(err)
			}
		}
		m.eventually(2*time.Second, "all are on the record", func() bool {
			i, _ := m.nodes[xinzhuang].view.Shown(alerts.IncidentID(id))
			return len(i.Waves) == 1+cap(made) && !i.Provisional()
		})
	})
}
