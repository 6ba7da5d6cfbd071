package node

import (
	"net/http"
	"syscall"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/wire"
)

const lostWords = "柴房着火，屋里有老人"

// raiseCutOff raises an alert with words at a box whose streams have ended.
func (m *mesh) raiseCutOff(category string) (id string, alert map[string]any) {
	m.t.Helper()
	m.net.Isolate(xinzhuang)
	time.Sleep(time.Minute)
	alert = scene(category, "xinzhuang", "lost")
	alert["note"] = lostWords
	id, _, _ = m.raise(xinzhuang, alert)
	return id, alert
}

// asksAgain reports whether the kiosk's own screen asks the reporter to repeat himself.
func (m *mesh) asksAgain(kiosk, id string) bool {
	_, out := m.call(xinzhuang, "GET", "/v1/incidents/"+id, kiosk, nil)
	mine, _ := out["mine"].(map[string]any)
	return mine["say_again"] == true
}

func (m *mesh) deskCallsBack(id string) bool {
	_, out := m.call(post, "GET", "/v1/incidents/"+id, m.signIn(post, map[string]any{"person": "disp-li"}), nil)
	return out["words_lost"] == true
}

// A box has written an event and not its words, and nobody sends it again. Posts once said for ever that the words would come.
func TestWordsThatNoStationHasAreCalledLost(t *testing.T) {
	longTier(t)
	for _, category := range []string{"fire", "domestic_violence"} {
		t.Run(category, func(t *testing.T) {
			inSmallCounty(t, threeVoters, func(m *mesh) {
				kiosk := m.signIn(xinzhuang, asKiosk)
				id, alert := m.raiseCutOff(category)
				m.loseTexts(xinzhuang, id)
				m.net.Isolate(caojiawu)
				m.net.Heal(xinzhuang)
				time.Sleep(90 * time.Second)
				if note := m.noteAt(post, id); note != alerts.TextAwaited || m.deskCallsBack(id) || m.asksAgain(kiosk, id) {
					m.t.Fatalf("%s: while a post that may have them is cut off, the other shows %q", category, note)
				}

				m.net.Heal(caojiawu)
				m.eventually(5*time.Minute, "the words are called lost", func() bool {
					return m.noteAt(post, id) == alerts.TextLost && m.noteAt(caojiawu, id) == alerts.TextLost && m.noteAt(xinzhuang, id) == alerts.TextLost
				})
				if !m.deskCallsBack(id) || !m.asksAgain(kiosk, id) {
					m.t.Errorf("%s: the desk is told: %v, the reporter is asked: %v", category, m.deskCallsBack(id), m.asksAgain(kiosk, id))
				}

				want := lostWords
				if category == "fire" {
					m.raise(xinzhuang, alert) // the page sends it again after all
				} else {
					want = alerts.TextLost
					note := map[string]any{"kind": "note", "id": "again", "words": lostWords}
					if status, out := m.call(xinzhuang, "POST", "/v1/incidents/"+id+"/events", kiosk, note); status != http.StatusAccepted {
						m.t.Fatalf("note: %d %v", status, out)
					}
				}
				m.eventually(10*time.Second, "nobody is asked any more", func() bool {
					return m.noteAt(post, id) == want && !m.deskCallsBack(id) && !m.asksAgain(kiosk, id)
				})
			})
		})
	}
}

// The event got out and its words did not. They are lost only when the box will never answer again.
func TestWordsOfAStationThatIsDownAreLostOnlyWhenItIsExpelled(t *testing.T) {
	inSmallCounty(t, threeVoters, func(m *mesh) {
		id, _ := m.raiseCutOff("fire")
		i, _ := m.nodes[xinzhuang].Incident(incidentID(id))
		e, err := wire.DecodeEvent(i.Line(i.First).Event.Raw)
		if err != nil {
			m.t.Fatal(err)
		}
		m.nodes[post].peer.Put(e)
		time.Sleep(90 * time.Second)
		if note := m.noteAt(post, id); note != alerts.TextAwaited {
			m.t.Fatalf("while the box is cut off, the post shows %q", note)
		}
		m.stop(xinzhuang)
		m.expel(xinzhuang)
		m.eventually(5*time.Minute, "the words are called lost", func() bool { return m.noteAt(post, id) == alerts.TextLost })
	})
}

// The answer to a second attempt once said "kept" of the first event, while the words were on no disk.
func TestASecondAttemptIsKeptOnlyWithItsWords(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		id, alert := m.raiseCutOff("fire")
		m.loseTexts(xinzhuang, id)
		m.bad[xinzhuang].Fail(syscall.EIO, disk.WritesTo("attachments"))
		for range 2 {
			_, _, out := m.raise(xinzhuang, alert)
			if kept := out["kept"].(map[string]any); kept["here"] == true || kept["texts_here_only"] != true {
				m.t.Errorf("answered with %v", kept)
			}
		}
		m.bad[xinzhuang].Heal()
		i, _ := m.nodes[xinzhuang].Incident(incidentID(id))
		m.eventually(2*time.Minute, "it is kept", func() bool { kept, _ := m.nodes[xinzhuang].Kept(i.First); return kept.Safe() })
	})
}
