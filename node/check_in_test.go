package node

import (
	"net/http"
	"slices"
	"testing"
	"time"

	"hivemesh/alerts"
)

// lone is somebody on a task, at one station.
type lone struct {
	m             *mesh
	at, who, task string
}

// takes has a person accept an incident.
func (m *mesh) takes(at, who, id string) lone {
	m.t.Helper()
	m.known(at, id)
	l := lone{m, at, who, id}
	l.does(http.StatusAccepted, map[string]any{"kind": "accepted"})
	time.Sleep(time.Second)
	return l
}

func (l lone) does(want int, action map[string]any) {
	l.m.t.Helper()
	if status, out := l.m.do(l.at, l.who, l.task, action); status != want {
		l.m.t.Fatalf("%s: %v: %d %v", l.who, action, status, out)
	}
}

// checksIn sets a timer, and returns when it runs out.
func (l lone) checksIn(minutes float64) time.Time {
	l.m.t.Helper()
	until := time.Now().Add(time.Duration(minutes * float64(time.Minute)))
	l.does(http.StatusAccepted, map[string]any{"kind": "checked_in", "minutes": minutes})
	time.Sleep(time.Second)
	return until
}

// missed returns the missed check-ins that a station shows in an incident.
func (m *mesh) missed(at, id string) []alerts.Support {
	i, ok := m.nodes[at].Incident(incidentID(id))
	if !ok {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(i.Support), func(s alerts.Support) bool { return s.Missed == 0 })
}

// callsAt fails unless a station shows no call before a timer runs out, and one soon after.
func (m *mesh) callsAt(until time.Time, within time.Duration, at, id string) {
	m.t.Helper()
	time.Sleep(time.Until(until) - 2*time.Second)
	if calls := m.missed(at, id); len(calls) > 0 {
		m.t.Fatalf("%s calls %v early", at, time.Until(until))
	}
	m.eventually(time.Until(until)+within, at+" calls for support", func() bool { return len(m.missed(at, id)) == 1 })
}

// missedCalls counts the missed check-ins that the screen has sounded for.
func (s *screen) missedCalls() (n int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, f := range s.frames {
		if f["type"] == "alarm" && f["missed"] == true {
			n++
		}
	}
	return n
}

func (m *mesh) fire(at string) string {
	m.t.Helper()
	id, _, _ := m.raise(at, map[string]any{"category": "fire", "place": map[string]any{"grid": at}})
	return id
}

func TestAMissedCheckInCallsForSupportThoughTheBoxIsDead(t *testing.T) {
	inSmallCounty(t, votersAndBox, func(m *mesh) {
		desk, id := m.screen("disp-li", post, nil), m.fire(xinzhuang)
		lone{m, xinzhuang, "vol-lin", id}.does(http.StatusForbidden, map[string]any{"kind": "checked_in", "minutes": 1})
		lin := m.takes(xinzhuang, "vol-lin", id)
		lin.does(http.StatusUnprocessableEntity, map[string]any{"kind": "checked_in", "minutes": 721})
		lin.does(http.StatusUnprocessableEntity, map[string]any{"kind": "support_requested", "id": "check-in:2"})
		lin.checksIn(1)
		time.Sleep(40 * time.Second)
		until := lin.checksIn(1)
		m.decide(id, map[string]any{"kind": "stood_down", "reason": "火已灭"})
		lin.does(http.StatusAccepted, map[string]any{"kind": "support_requested"}) // must not hold back the station's call
		time.Sleep(time.Second)
		m.stop(xinzhuang)
		m.callsAt(until, 3*time.Second, post, id)
		time.Sleep(time.Minute)
		m.whole(id, home, map[alerts.Kind]int{alerts.KindSupportRequested: 2})
		if n := desk.missedCalls(); n != 1 {
			m.t.Errorf("the desk has sounded %d times", n)
		}
		lin.at = post
		lin.checksIn(0)
		if calls := m.missed(zhangyong, id); calls[0].Fine == nil || calls[0].By != "vol-lin" {
			m.t.Errorf("after he said that he is fine: %+v", calls)
		}
	})
}

func TestBothSidesOfASplitCallOnceForAMissedCheckIn(t *testing.T) {
	inSmallCounty(t, votersAndBox, func(m *mesh) {
		here, there, id := m.screen("officer-wang", zhangyong, nil), m.screen("disp-li", post, nil), m.fire(xinzhuang)
		until := m.takes(zhangyong, "vol-lin", id).checksIn(1)
		m.net.Isolate(zhangyong)
		m.callsAt(until, 8*time.Second, zhangyong, id)
		m.net.Heal()
		m.eventually(time.Minute, "one record", m.agreed)
		time.Sleep(5 * time.Second)
		m.whole(id, home, map[alerts.Kind]int{alerts.KindSupportRequested: 1})
		if a, b := here.missedCalls(), there.missedCalls(); a != 1 || b != 1 {
			m.t.Errorf("the two sides have sounded %d and %d times", a, b)
		}
	})
}

func TestACheckInTimerKeepsItsTimeThroughRestarts(t *testing.T) {
	longTier(t)
	for name, cut := range map[string]bool{"of all stations": false, "of a box that alone has it": true} {
		t.Run(name, func(t *testing.T) {
			inSmallCounty(t, votersAndBox, func(m *mesh) {
				id, restarted := m.fire(xinzhuang), m.stations
				lin := m.takes(zhangyong, "vol-lin", id)
				if cut {
					m.net.Isolate(zhangyong)
					restarted = []string{zhangyong}
				}
				until := lin.checksIn(2)
				for _, s := range restarted {
					m.stop(s)
				}
				time.Sleep(time.Minute)
				for _, s := range restarted {
					m.start(s)
				}
				m.callsAt(until, 8*time.Second, zhangyong, id)
			})
		})
	}
}

func TestAWrongClockMovesNoCheckInTimer(t *testing.T) {
	inCounty(t, LinksMixed, func(m *mesh) {
		time.Sleep(2 * time.Minute) // all stations have exchanged their clocks
		id := m.fire(xinzhuang)
		m.net.SetClockError(zhangyong, -time.Hour)
		until := m.takes(zhangyong, "vol-lin", id).checksIn(2)
		m.stop(works)
		m.net.SetClockError(works, time.Hour)
		m.net.SetClockError(m.leader(), time.Hour/2)
		m.start(works)
		m.callsAt(until, 8*time.Second, post, id)
	})
}

func TestCheckInTimersThatHaveEndedCallNobody(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		ends := map[alerts.PersonID]func(l lone){
			"p-fine":     func(l lone) { l.checksIn(0) },
			"p-released": func(l lone) { l.does(http.StatusAccepted, map[string]any{"kind": "released"}) },
			"p-declined": func(l lone) { l.does(http.StatusAccepted, map[string]any{"kind": "declined"}) },
			"p-left":     func(lone) { m.dismiss("p-left") },
			"p-closed": func(l lone) {
				m.decide(l.task, map[string]any{"kind": "cancelled", "reason": "报错了"})
				l.does(http.StatusConflict, map[string]any{"kind": "checked_in", "minutes": 1})
			},
		}
		tasks := map[alerts.PersonID]string{}
		for who, end := range ends {
			m.employ(who, "xinzhuang", alerts.Grant{Role: alerts.GridWorker})
			l := m.takes(xinzhuang, string(who), m.lamp())
			l.checksIn(1.5)
			end(l)
			tasks[who] = l.task
		}
		time.Sleep(2 * time.Minute)
		for who, id := range tasks {
			if i, _ := m.nodes[post].Incident(incidentID(id)); len(i.Support)+len(i.Timers()) > 0 {
				m.t.Errorf("%s: calls %+v, timers %+v", who, i.Support, i.Timers())
			}
		}
	})
}

func TestACheckInTimerRunsThroughAMergeAndItsUndoing(t *testing.T) {
	inSmallCounty(t, threeVoters, func(m *mesh) {
		desk, kept, second := m.screen("disp-li", post, nil), m.fire(xinzhuang), m.fire(xinzhuang)
		lin := m.takes(xinzhuang, "vol-lin", second)
		until := lin.checksIn(1)
		time.Sleep(20 * time.Second)
		m.decide(second, map[string]any{"kind": "merged", "into": kept})
		m.callsAt(until, 3*time.Second, post, kept)
		lin.task = kept
		until = lin.checksIn(1)
		time.Sleep(20 * time.Second)
		m.decide(second, map[string]any{"kind": "unmerged", "reason": "两处火"})
		time.Sleep(time.Until(until) + 3*time.Second)
		if calls := m.missed(post, second); len(calls) != 2 || calls[0].Fine == nil || calls[1].Fine != nil || len(m.missed(post, kept)) != 0 || desk.missedCalls() != 2 {
			m.t.Errorf("his task has the calls %+v, and the desk has sounded %d times", calls, desk.missedCalls())
		}
	})
}

func TestCheckInTimersRunAcrossCells(t *testing.T) {
	inThreeCells(t, func(m *mesh) {
		moved := m.fire("w2")
		until := m.takes("w2", "vol-w2", moved).checksIn(1)
		time.Sleep(20 * time.Second)
		lone{m, "w-post", "disp-w-post", moved}.does(http.StatusAccepted, map[string]any{"kind": "transferred", "to": east, "reason": "已过界"})
		m.callsAt(until, 3*time.Second, "e-post", moved)

		// His station does not follow the cell, and would forget the alarm ten minutes after its end.
		id := m.fire("w2")
		across := m.takes("e2", "vol-e2", id)
		m.net.Isolate("e1")
		lone{m, "w-post", "disp-w-post", id}.does(http.StatusAccepted, map[string]any{"kind": "stood_down", "reason": "火已灭"})
		until = across.checksIn(12)
		time.Sleep(20 * time.Second)
		m.net.Heal()
		m.stopBystanders("n1", "n2", "w1")
		time.Sleep(time.Until(until) - time.Minute)
		for _, s := range []string{"e1", "e2"} {
			_, out := m.call(s, "GET", "/v1/incidents/"+id, m.signIn(s, map[string]any{"person": "vol-e2"}), nil)
			if may, _ := out["may"].([]any); out["check_ins"] == nil || !slices.Contains(may, any("checked_in")) {
				m.t.Errorf("at %s he cannot see and end his timer: %v", s, out)
			}
		}
		m.stop("e2")
		m.net.Split([]string{"e-post", "e1"}, []string{"centre", "n-post", "w-post", "w2"})
		m.callsAt(until, 3*time.Second, "w-post", id)
		m.eventually(30*time.Second, "the other side calls as well", func() bool { return len(m.missed("e-post", id)) == 1 })
	})
}
