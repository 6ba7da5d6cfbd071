package node

import (
	"slices"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// villagersAnswer lets as many accept as an abduction or a search wants.
func (m *mesh) villagersAnswer(in alerts.IncidentID) {
	m.t.Helper()
	for _, who := range []alerts.PersonID{"leader-zhang", "grid-zhou", "vol-gao"} {
		if _, err := m.nodes[xinzhuang].Do(m.t.Context(), alerts.Subject{Person: who}, in, "", nil, &alerts.Responded{Step: alerts.KindAccepted}); err != nil {
			m.t.Fatal(err)
		}
	}
}

// Three quick villagers once silenced an alarm, and the officer outside its ring was never rung.
func TestTheRunCardRingsALockedPhoneOutsideTheRing(t *testing.T) {
	longTier(t)
	for category, c := range map[string]struct {
		who  alerts.PersonID
		home string
	}{
		"abduction": {"officer-wang", post},
		"missing":   {"officer-ma", caojiawu}, // grade 2; he has a dog
	} {
		t.Run(category, func(t *testing.T) {
			inPockets(t, LinksLAN, Notifiers{}, func(p *pockets) {
				p.change(post, alerts.StationID(c.home), api.PersonChange{ID: c.who, Phone: new("13800000009")})
				phone := p.network.Phone("13800000009")
				time.Sleep(5 * time.Second)
				in := p.kioskRaises(category)
				p.villagersAnswer(in)
				p.eventually(20*time.Second, "he has a text", func() bool { return len(phone.Inbox()) == 1 })
				p.picksUp(phone, "辛屯")
				time.Sleep(6 * time.Minute)
				i, _ := p.nodes[post].Incident(in)
				if i.LatestRingWave() != 1 || len(i.Escalations) == 0 { // no police have answered
					t.Errorf("ring of wave %d, escalations %+v", i.LatestRingWave(), i.Escalations)
				}
				for number := 2; number <= 3; number++ { // as a program counts that knows nothing of those calls
					if _, err := p.nodes[post].Do(p.t.Context(), alerts.Subject{Person: "disp-li"}, in, "", nil, &alerts.WaveCalled{Number: number, Ring: 3000}); err != nil {
						t.Errorf("wave %d: %v", number, err)
					}
				}
			})
		})
	}
}

func TestTheRunCardKeepsToTheLimitsOfAnOlderStation(t *testing.T) {
	inOlderCounty(t, allStations, older{works: alerts.FormatRunCard - 1}, func(m *mesh) {
		search, _, _ := m.raise(xinzhuang, scene("missing", xinzhuang, "orange"))
		id, _, _ := m.raise(xinzhuang, scene("abduction", xinzhuang, "red"))
		m.villagersAnswer(alerts.IncidentID(id))
		now := func(id string) *alerts.Incident {
			i, _ := m.nodes[xinzhuang].Incident(alerts.IncidentID(id))
			return i
		}
		m.eventually(10*time.Second, "two officers are called", func() bool { return len(now(id).Waves) == 3 })
		time.Sleep(2 * time.Minute)
		several := slices.ContainsFunc(now(id).Waves, func(w alerts.Wave) bool { return len(w.To) > 1 })
		if several || len(now(id).Escalations) > 0 || len(now(search).Waves) > 1 {
			t.Errorf("an older leader would refuse some of %+v, %+v, %+v", now(id).Waves, now(id).Escalations, now(search).Waves)
		}
	})
}
