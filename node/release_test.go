package node

import (
	"fmt"
	"net/http"
	"slices"
	"testing"
	"time"

	"hivemesh/alerts"
)

// step has a person report his progress with an incident.
func (m *mesh) step(at, person, incident string, kinds ...alerts.Kind) {
	m.t.Helper()
	for _, k := range kinds {
		if status, out := m.do(at, person, incident, map[string]any{"kind": k}); status != http.StatusAccepted {
			m.t.Fatalf("%s: %s: %d %v", person, k, status, out)
		}
	}
}

// coming waits until a station counts exactly these people as coming.
func (m *mesh) coming(at, incident string, within time.Duration, want ...alerts.PersonID) {
	m.t.Helper()
	slices.Sort(want)
	var got []alerts.PersonID
	defer func() {
		if m.t.Failed() {
			m.t.Logf("%s counts %v as coming, want %v", at, got, want)
		}
	}()
	m.eventually(within, at+" counts who is coming", func() bool {
		got = nil
		i, ok := m.nodes[at].Incident(incidentID(incident))
		if !ok {
			return false
		}
		for who, a := range i.Answers {
			if a.Coming() {
				got = append(got, who)
			}
		}
		slices.Sort(got)
		return slices.Equal(got, want)
	})
}

// An officer accepts one alarm, then another: every station stops counting him for the first, which calls others. If
// he turns back, the second does.
func TestWhoGoesToAnotherAlarm(t *testing.T) {
	inSmallCounty(t, postAndBoxes, func(m *mesh) {
		one, _, _ := m.raise(xinzhuang, scene("violence", "xinzhuang", "one"))
		other, _, _ := m.raise(xinzhuang, scene("fire", "beicaojiawu", "other"))
		m.known(post, one)
		m.known(post, other)
		m.step(post, "officer-wang", one, alerts.KindAccepted)
		m.coming(zhangyong, one, 2*time.Second, "officer-wang")
		m.step(post, "officer-wang", other, alerts.KindAccepted)
		m.coming(post, one, 100*time.Millisecond)
		m.step(post, "officer-wang", other, alerts.KindEnRoute, alerts.KindOnScene)
		for _, at := range []string{zhangyong, xinzhuang} {
			m.coming(at, one, 2*time.Second)
			m.coming(at, other, 2*time.Second, "officer-wang")
		}
		m.eventually(3*alerts.WidenAfter, "nobody comes, and it widens", func() bool {
			i, _ := m.nodes[zhangyong].Incident(incidentID(one))
			return i.LatestRingWave() > 1
		})
		m.step(post, "officer-wang", one, alerts.KindEnRoute)
		m.coming(zhangyong, one, 2*time.Second, "officer-wang")
		m.coming(zhangyong, other, 2*time.Second)
	})
}

// During a partition people accept alarms on both sides, one of them two. Afterwards he counts where he went last,
// and the desk is told who is not needed. Once it sends them home, they read that on all their devices.
func TestASplitCalledMoreThanAreWanted(t *testing.T) {
	inCounty(t, LinksLAN, func(m *mesh) {
		xu, phone := m.screen("vol-xu", zhangyong, nil), m.screen("vol-gao", xinzhuang, nil)
		id, _, _ := m.raise(xinzhuang, scene("emergency", "xinzhuang", "split"))
		panicked, _, _ := m.raise(xinzhuang, scene("panic", "xinzhuang", "panic"))
		xu.hears(id, time.Second)
		m.known(post, id)
		m.known(post, panicked)
		m.eventually(5*time.Second, "one record everywhere", m.agreed)
		for _, village := range []string{xinzhuang, zhangyong} {
			for _, s := range []string{post, caojiawu, works} {
				m.net.Cut(village, s)
			}
		}
		m.step(xinzhuang, "aux-liu", panicked, alerts.KindAccepted)
		m.step(xinzhuang, "grid-zhou", id, alerts.KindAccepted, alerts.KindOnScene)
		m.step(xinzhuang, "vol-gao", id, alerts.KindAccepted)
		m.step(zhangyong, "vol-xu", id, alerts.KindAccepted)
		time.Sleep(time.Second)
		m.step(post, "vol-lin", id, alerts.KindAccepted) // the run card needs her first aid, and the police
		m.step(post, "aux-liu", id, alerts.KindAccepted)
		phone.leave()
		m.net.Heal()
		all := []alerts.PersonID{"grid-zhou", "vol-gao", "vol-xu", "vol-lin", "aux-liu"}
		m.coming(post, id, time.Minute, all...)
		time.Sleep(time.Minute)
		m.coming(post, id, time.Second, all...)
		desk := m.signIn(post, map[string]any{"person": "disp-li"})
		if _, out := m.call(post, "GET", "/v1/incidents/"+id, desk, nil); fmt.Sprint(out["surplus"]) != "[vol-xu vol-gao]" {
			t.Errorf("the desk is told of %v", out["surplus"])
		}
		m.must(http.StatusConflict, post, "/v1/incidents/"+id+"/surplus", desk, map[string]any{"people": []string{"aux-liu", "grid-zhou"}})
		m.must(http.StatusAccepted, post, "/v1/incidents/"+id+"/surplus", desk, map[string]any{"people": all})
		for _, at := range []string{xinzhuang, works} {
			m.coming(at, id, time.Minute, "grid-zhou", "vol-lin", "aux-liu")
			m.coming(at, panicked, 2*time.Second)
		}
		told := func(s *screen) bool {
			f := s.frame("stood_down")
			return f != nil && f["incident"] == id && f["kind"] == "released"
		}
		m.eventually(2*time.Second, "she is told that she need not go", func() bool { return told(xu) })
		phone.connect(post)
		m.eventually(2*time.Second, "so is he, at another station", func() bool { return told(phone) })
		time.Sleep(time.Minute)
		xu.mu.Lock()
		if n := xu.ended[id]; n != 1 {
			t.Errorf("she was told %d times", n)
		}
		xu.mu.Unlock()
		m.coming(works, id, time.Second, "grid-zhou", "vol-lin", "aux-liu")
	})
}

// A person assigned by name from far away never heard the alarm. Its end reaches all his devices, also one that was
// off.
func TestTheEndReachesWhomADispatcherSent(t *testing.T) {
	inCounty(t, LinksMixed, func(m *mesh) {
		guard := m.screen("guard-luo", works, nil)
		id, _, _ := m.raise(xinzhuang, scene("fire", "xinzhuang", "end"))
		m.known(post, id)
		if status, out := m.do(post, "disp-li", id, map[string]any{"kind": "assigned", "person": "guard-luo"}); status != http.StatusAccepted {
			t.Fatalf("%d %v", status, out)
		}
		m.eventually(5*time.Second, "one record everywhere", m.agreed)
		second := m.screen("guard-luo", caojiawu, nil)
		second.device = "another"
		m.eventually(time.Second, "his second device shows it", func() bool { shown, _ := second.provisional(id); return shown })
		second.hello["after"] = map[string]any{"yongqing": second.cursor()}
		second.leave()
		if status, out := m.do(post, "disp-li", id, map[string]any{"kind": "cancelled", "reason": "误报"}); status != http.StatusAccepted {
			t.Fatalf("%d %v", status, out)
		}
		m.eventually(2*time.Second, "he is told", func() bool { return guard.frame("stood_down") != nil })
		guard.silent(id)
		second.connect(works)
		m.eventually(2*time.Second, "on his second device, too", func() bool { return second.frame("stood_down") != nil })
	})
}

// cursor is that of the last incident frame.
func (s *screen) cursor() (at string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, f := range s.frames {
		if c, ok := f["cursor"].(string); ok {
			at = c
		}
	}
	return at
}
