package phrases

import (
	"bytes"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/harness/roomtest"
)

var (
	redHail  = alerts.WarningTerms{Hazard: "hail", Level: "red"}
	blueMove = alerts.WarningTerms{Hazard: "flood", Level: "blue", Move: true}
	drilled  = alerts.WarningTerms{Hazard: "hail", Level: "red", Move: true, Drill: true}
	moving   = []alerts.WarningTerms{blueMove, redHail}
)

func noOrder() []byte  { return nil }
func theOrder() []byte { return hum(notes["order"]) }

// warns listens to a warning's call. In want, | marks the end of the order, and what follows / is said after a key.
func (s *station) warns(w Warning, want string) {
	s.t.Helper()
	sound, orderEnd, afterKey := s.SayWarning(w)
	got := s.hear(sound)
	if orderEnd > 0 {
		got = s.hear(sound[:orderEnd]) + " | " + s.hear(sound[orderEnd+callPause:])
	}
	if strings.Contains(want, "/") {
		got += " / " + s.hear(afterKey)
	}
	got = strings.TrimSpace(strings.ReplaceAll(got, "warning_", ""))
	if got != want || s.CanSayWarning(w) != (want != "") {
		s.t.Errorf("the call says %q (can: %v), want %q", got, s.CanSayWarning(w), want)
	}
}

func TestWhatACallSaysOfAWarning(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := start(t, roomtest.Post, false)
		s.warns(Warning{Terms: redHail, Order: noOrder}, "")
		s.warns(Warning{Terms: redHail, Order: func() []byte { return hum(0) }}, "")
		s.warns(Warning{Terms: redHail, Order: theOrder, Changed: true, Holds: moving}, "order |")

		// A county that has recorded only what an older program asked for.
		s.recordWords(WarningKeys, "warning_red", "warning_blue", "warning_flood", "warning_hail", WarningMove, WarningSilent, WarningNoted)
		s.warns(Warning{Terms: redHail, Order: noOrder, Changed: true, Holds: moving}, "hail red keys / noted")
		s.warns(Warning{Terms: redHail, Order: noOrder, Ended: true}, "")
		s.warns(Warning{Terms: drilled, Order: noOrder}, "")
		s.warns(Warning{Terms: drilled, Order: theOrder}, "order | keys") // its name would sound real

		s.recordWords(WarningChanged, WarningOver)
		s.warns(Warning{Terms: redHail, Order: noOrder, Ended: true}, "")
		s.recordWords(WarningHolds)
		s.warns(Warning{Terms: drilled, Order: noOrder, Ended: true}, "")
		s.warns(Warning{Terms: blueMove, Order: noOrder, Ended: true, Changed: true, ForTownship: true}, "flood blue over")
		s.warns(Warning{Terms: redHail, Order: noOrder, Ended: true, Holds: []alerts.WarningTerms{drilled}}, "hail red over holds")
		s.warns(Warning{Terms: blueMove, Order: theOrder, Answered: true}, "flood blue move order |")

		s.recordWords(Drill)
		s.warns(Warning{Terms: drilled, Order: noOrder, Ended: true, Holds: moving}, "drill hail red over holds flood blue move")
		s.warns(Warning{Terms: drilled, Order: theOrder, Changed: true, Holds: moving, ForTownship: true},
			"changed drill hail red move order | holds flood blue move silent keys / noted holds flood blue move")

		// Calls are dialled in turn, so an alarm's would wait behind this one.
		hangs := func() []byte { <-t.Context().Done(); return nil }
		began := time.Now()
		if s.warns(Warning{Terms: redHail, Order: hangs}, "hail red keys"); time.Since(began) > readTimeout {
			t.Errorf("the call waited %v for the disk", time.Since(began))
		}
	})
}

func TestWhatALoudspeakerSaysOfAWarning(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := start(t, roomtest.Box, true)
		says := func(w Warning, want string) {
			t.Helper()
			var got []string
			for _, wav := range s.ForWarning(w) {
				for name, hertz := range notes {
					if bytes.Equal(wav, hum(hertz)) {
						got = append(got, strings.TrimPrefix(name, "warning_"))
					}
				}
			}
			if strings.Join(got, " ") != want {
				t.Errorf("the loudspeaker says %q, want %q", got, want)
			}
		}
		record := func(words ...Word) {
			for _, w := range words {
				s.set(w.ID(), w.phrase().name, s.offer(hum(notes[string(w)])))
			}
		}
		says(Warning{Terms: redHail, Order: theOrder, Changed: true}, "order")
		record("warning_hail", "warning_flood", "warning_blue", WarningMove, WarningChanged, WarningKeys, WarningHolds)
		says(Warning{Terms: redHail, Order: noOrder}, "")
		record("warning_red")
		says(Warning{Terms: redHail, Order: noOrder, Changed: true}, "changed hail red")
		says(Warning{Terms: redHail, Order: theOrder, Changed: true, Holds: moving}, "flood blue move changed hail red order")
		if s.asked != 6 {
			t.Errorf("the box has fetched %d phrases, and says 6", s.asked)
		}
	})
}
