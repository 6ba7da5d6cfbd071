package presence

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/pending"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/host/agreedtime"
)

// leaderAtTheBox returns a box whose leader has asked the post, and a function by which the post offers him n searchers.
func leaderAtTheBox(t *testing.T) (box, post *station, offer func(n int)) {
	box, post = atTheFire(t, roomtest.Box), atTheFire(t, roomtest.Post)
	box.to, post.to = post, box
	on := []alerts.IncidentID{box.fire}
	box.Colleagues().Offer(api.ColleagueOffer{Viewers: []api.Participant{{Person: "leader", Alarms: on}}, Wide: true})
	box.run(time.Second)
	return box, post, func(n int) {
		var people []api.Colleague
		for k := range n {
			p := alerts.PersonID(fmt.Sprintf("%064d", k))
			people = append(people, api.Colleague{
				Participant: api.Participant{Person: p, Alarms: on}, Name: "欧阳小明",
				Position: api.Position{Person: p, Point: alerts.Point{Lon: 116.5, Lat: 39.32}, At: time.Now(), Step: alerts.KindEnRoute},
			})
		}
		for _, b := range encodeAnswer(agreedtime.New(time.Now), people, nil) {
			if len(b) > pending.MaxCast {
				t.Errorf("a message of %d bytes would not be sent", len(b))
			}
		}
		post.Colleagues().Offer(api.ColleagueOffer{Holds: n > 0, To: map[alerts.StationID][]api.Colleague{roomtest.Box: people}})
		post.run(time.Second)
	}
}

func (s *station) has(t *testing.T, when string, n int) {
	t.Helper()
	if _, told := s.Colleagues().Others(); len(told) != n {
		t.Errorf("%s: %d positions, want %d", when, len(told), n)
	}
}

func TestNobodyStaysOnAMapBecauseAMessageWasLost(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		box, post, offer := leaderAtTheBox(t)
		offer(500)
		box.has(t, "at first", 500)
		offer(150)
		box.has(t, "a second after some have left", 150)
		post.to = nil
		offer(0)
		post.to = box
		post.run(repeatEvery)
		box.has(t, "after the last have left, and that was lost", 0)
	})
}

func TestPositionsFromASilentStationAgeAndGo(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		box, post, offer := leaderAtTheBox(t)
		offer(3)
		box.to, post.to = nil, nil
		box.run(forgetPositionAfter - time.Minute)
		box.has(t, "while they can be shown as stale", 3)
		if asks, _ := post.Colleagues().Others(); len(asks) > 0 {
			t.Error("the post still answers a box that has stopped asking")
		}
		box.run(2 * time.Minute)
		box.has(t, "later", 0)
	})
}
