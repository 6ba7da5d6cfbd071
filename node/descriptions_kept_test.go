package node

import (
	"fmt"
	"net"
	"net/http"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"hivemesh/alerts"
)

var soundAgain = map[string]any{"kind": "wave", "ring": 1000, "continues": true, "reason": "接着找"}

// keeps reports whether a device is shown the description of an alarm that has ended.
func (s *screen) keeps(id string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return strings.Contains(fmt.Sprint(s.shown[id]["kept_description"]), canary)
}

func (m *mesh) portraitAt(photo string, want ...string) {
	m.t.Helper()
	var hash alerts.Hash
	if err := hash.UnmarshalText([]byte(photo)); err != nil {
		m.t.Fatal(err)
	}
	m.photoAt(hash, want...)
}

// search raises a search at the box of 辛屯村, and waits until every station has its words and the post its photo.
func (m *mesh) search(words string) (id, photo string) {
	m.t.Helper()
	alert := scene("missing", "xinzhuang", "search")
	alert["answers"] = map[string]any{"person": words}
	id, _, _ = m.raise(xinzhuang, alert)
	kiosk := m.signIn(xinzhuang, map[string]any{"kiosk": true})
	photo = m.send(xinzhuang, kiosk, snapshot(m.t))
	m.must(http.StatusAccepted, xinzhuang, "/v1/incidents/"+id+"/events", kiosk, map[string]any{"kind": "described", "photo": photo})
	m.keptBy(words, m.stations...)
	m.portraitAt(photo, post, xinzhuang)
	return id, photo
}

// asksNoMore fails if a station goes on asking others for documents. Each question takes a new connection.
func (m *mesh) asksNoMore() {
	m.t.Helper()
	var mu sync.Mutex
	seen := map[string]bool{}
	m.net.Tap(func(from, to net.Addr, _ []byte) {
		mu.Lock()
		defer mu.Unlock()
		seen[from.String()+" "+to.String()] = true
	})
	defer m.net.Tap(nil)
	connections := func(after time.Duration) int {
		time.Sleep(after)
		mu.Lock()
		defer mu.Unlock()
		return len(seen)
	}
	before := connections(time.Minute)
	if n := connections(4*time.Minute) - before; n > 6 { // gossip makes a few
		m.t.Errorf("%d new connections in four minutes", n)
	}
}

// TestAPostDeletesADescriptionADayAfterTheEnd: nobody touches the incident, and the post restarts meanwhile.
// A backup of that day does not have the description.
func TestAPostDeletesADescriptionADayAfterTheEnd(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		id, photo := m.search(canary)
		m.decide(id, map[string]any{"kind": "cancelled", "reason": "误报"})
		ended := time.Now()
		m.keptBy(canary, post)
		r := m.setUpBackups(post)
		m.powerCut(time.Until(ended.Add(24*time.Hour - 3*time.Minute)))
		time.Sleep(time.Minute)
		m.keptBy(canary, post)
		m.portraitAt(photo, post)
		time.Sleep(2 * time.Minute)
		m.keptBy(canary)
		m.portraitAt(photo)

		m.decide(id, map[string]any{"kind": "reopened", "reason": "又不见了"})
		m.decide(id, soundAgain)
		m.asksNoMore()
		if i, _ := m.nodes[post].Incident(incidentID(id)); !i.AlarmOpen() || i.Description != nil || i.WordsLost != nil {
			t.Errorf("a day later: open %v, with %v, lost %v", i.AlarmOpen(), i.Description, i.WordsLost)
		}

		m.stop(post)
		m.restore(post, r)
		if found := append(m.holds(post, canary), must(filepath.Glob(filepath.Join(m.configs[post].Dir, "media", "*", photo+"*")))...); len(found) > 0 {
			t.Errorf("the restore has brought back %v", found)
		}
	})
}

// TestADescriptionReturnsWithACorrectionBack: the desk takes a search for a quarrel, and corrects that after 23 hours. The next
// end has 24 hours of its own.
func TestADescriptionReturnsWithACorrectionBack(t *testing.T) {
	inSmallCounty(t, postAndBoxes, func(m *mesh) {
		id, _ := m.search(canary)
		m.decide(id, map[string]any{"kind": "corrected", "category": "dispute"})
		m.keptBy(canary, post)
		m.powerCut(23 * time.Hour)
		m.decide(id, map[string]any{"kind": "corrected", "category": "missing"})
		m.keptBy(canary, m.stations...)
		if d := m.described(zhangyong, id); d == nil || d.Answers["person"] != canary || d.Photo == nil {
			t.Errorf("the next village is told %v", d)
		}
		m.decide(id, map[string]any{"kind": "stood_down"})
		m.powerCut(23 * time.Hour)
		time.Sleep(time.Minute)
		m.keptBy(canary, post)
		m.powerCut(2 * time.Hour)
		m.keptBy(canary)
	})
}

// TestBesideFormat15ADescriptionGoesAtTheEnd: the privacy notice of that program promises it. When the alarm sounds again, the
// stations find that nobody has the description, and stop asking.
func TestBesideFormat15ADescriptionGoesAtTheEnd(t *testing.T) {
	for role, s := range map[string]string{"leader": post, "box": xinzhuang} {
		t.Run(role, func(t *testing.T) {
			inOlderCounty(t, postAndBox, older{s: 15}, func(m *mesh) {
				id, photo := m.search(canary)
				m.decide(id, map[string]any{"kind": "stood_down"})
				m.keptBy(canary)
				m.portraitAt(photo)
				m.decide(id, soundAgain)
				m.asksNoMore()
				m.decide(id, map[string]any{"kind": "described", "answers": map[string]any{"person": "蓝布衫"}})
				m.keptBy("蓝布衫", m.stations...)
				if i, _ := m.nodes[post].Incident(incidentID(id)); i.WordsLost != nil {
					m.t.Errorf("what was deleted counts as lost by %v", i.WordsLost)
				}
			})
		})
	}
}
