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

// loseTexts leaves a station that is cut off as a crash may: with its events on disk, and without their texts.
func (m *mesh) loseTexts(at, incident string) {
	m.t.Helper()
	store := m.nodes[at].peer.Attachments()
	stored, err := store.Of(incident)
	if err != nil || len(stored) == 0 {
		m.t.Fatalf("%d texts on disk, %v", len(stored), err)
	}
	for h := range stored {
		if err := store.Delete(incident, h); err != nil {
			m.t.Fatal(err)
		}
	}
	m.stop(at)
	m.start(at)
}

// A box dies between writing events and writing their words, and before it answers. The kiosk and a volunteer send them again.
func TestWordsThatWereLostComeWithTheSecondAttempt(t *testing.T) {
	inSmallCounty(t, threeVoters, func(m *mesh) {
		const words, seen = "柴房着火，屋里有老人", "火已经到了正房"
		desk := m.screen("disp-li", post, nil)
		alert := scene("fire", "xinzhuang", "lost")
		alert["note"] = words
		var id, event string
		send := func() {
			m.t.Helper()
			id, event, _ = m.raise(xinzhuang, alert)
			clue := map[string]any{"kind": "clue", "id": "clue", "seen": true, "place": place("xinzhuang"), "words": seen}
			if status, out := m.do(xinzhuang, "vol-lin", id, clue); status != http.StatusAccepted {
				m.t.Fatalf("clue: %d %v", status, out)
			}
		}
		shown := func() (i *alerts.Incident, clue string) {
			i, _ = m.nodes[post].Incident(incidentID(id))
			for _, l := range i.Log {
				if b, is := l.Event.Body.(*alerts.Clue); is && l.Verdict.Accepted() {
					clue += b.Words
				}
			}
			return i, clue
		}

		m.net.Isolate(xinzhuang)
		time.Sleep(time.Minute) // its streams have ended, and deliver nothing later
		send()
		first := event
		m.loseTexts(xinzhuang, id)
		m.net.Heal(xinzhuang)
		m.eventually(time.Minute, "one record everywhere", func() bool { return m.settled() && m.agreed() })
		if i, clue := shown(); i.Raised.Note == words || clue == seen {
			m.t.Fatalf("the words are not lost: %q, %q", i.Raised.Note, clue)
		}

		send()
		send()
		if event != first {
			m.t.Errorf("the kiosk is answered with event %s, want the first", event)
		}
		m.eventually(10*time.Second, "the post has the words", func() bool {
			i, clue := shown()
			return i.Raised.Note == words && clue == seen && m.agreed()
		})
		repetitions := func() (n int) {
			i, _ := shown()
			for _, l := range i.Log {
				if l.Verdict.Code == alerts.Same {
					n++
				}
			}
			return n
		}
		if n := repetitions(); n != 2 {
			m.t.Errorf("%d repetitions, want one of each event", n)
		}
		desk.onceAWave(id)
		desk.mu.Lock()
		if frames := fmt.Sprint(desk.frames); strings.Contains(frames, "type:refused") {
			m.t.Error("the desk is told of a refusal")
		}
		desk.mu.Unlock()

		m.decide(id, map[string]any{"kind": "cancelled", "reason": "误报"})
		if status, out := m.erase(id); status != http.StatusAccepted {
			m.t.Fatalf("erase: %d %v", status, out)
		}
		m.keptBy(words)
		send()
		time.Sleep(10 * time.Second)
		m.keptBy(words)
		if n := repetitions(); n != 2 {
			m.t.Errorf("%d repetitions after the erasure, want no more", n)
		}
	})
}

// A box gives up the words of a sealed report once a post has them, so it cannot tell whether they are lost.
func TestABoxRepeatsASealedReportOnlySoOften(t *testing.T) {
	inSmallCounty(t, threeVoters, func(m *mesh) {
		report := scene("domestic_violence", "xinzhuang", "again")
		report["note"] = secretNote
		var id string
		for range 5 {
			id, _, _ = m.raise(xinzhuang, report)
			m.keptBy(secretNote, post, caojiawu)
		}
		i, _ := m.nodes[xinzhuang].Incident(incidentID(id))
		repeated := slices.DeleteFunc(slices.Clone(i.Log), func(l alerts.Line) bool {
			return l.Verdict.Code != alerts.Same || l.Event.Station != alerts.StationID(xinzhuang)
		})
		if len(repeated) != 2 {
			m.t.Errorf("%d repetitions, want 2", len(repeated))
		}
	})
}
