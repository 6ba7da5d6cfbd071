package alerts

import (
	"math"
	"testing"
	"time"
)

func TestTheRingStartsWhereSheWasLastSeen(t *testing.T) {
	for _, witnessed := range []bool{false, true} {
		s, r := chased(t)
		c := r.Categories["abduction"]
		c.Witnessed = witnessed
		r.Categories["abduction"] = c
		bridge, morning := offFrom(scene, 700, 180), s.clock.Add(-5*time.Hour)
		s.tell(Forbidden, "village", "vol", &LastSeen{At: morning})
		s.tell(Accepted, "village", "villager", &LastSeen{At: morning, Place: &Place{Point: &bridge, Words: "南桥"}})
		chase := s.chase()
		if got, want := chase.Radius(s.clock), 1.4*(5*time.Hour+goneBeforeReport).Seconds(); chase.From.At != bridge || math.Abs(got-want) > 10 {
			t.Errorf("the ring has %.0f m around %v, want %.0f around the bridge", got, chase.From.At, want)
		}
		shown, _ := r.Redact(storySubject("vol"), s.now())
		if l := shown.LastSeen; l == nil || l.Place.Words != "南桥" || l.Event != shown.Chase.Event || shown.Chase.Raise {
			t.Errorf("a volunteer is shown %+v and %+v", l, shown.Chase)
		}
		wave, due := r.DueChaseWave(s.now(), s.clock)
		if !due || *wave.Around != bridge || wave.Ring != 3000 {
			t.Fatalf("the second ring around the bridge is not called: %+v", wave)
		}
		s.tell(Accepted, "post", "", wave)

		s.tell(Accepted, "post", "li", &LastSeen{At: s.clock.Add(time.Hour), Place: &Place{Words: "说不清"}})
		if from := s.chase().From; from.At != scene || from.Time.After(s.clock) {
			t.Errorf("corrected without a point, by a clock that is fast: %+v", from)
		}
		s.clock = s.clock.Add(10 * time.Minute)
		gate := offFrom(scene, 500, 90)
		s.saw(true, gate, 0)
		if from := s.chase().From; from.At != gate {
			t.Errorf("a later sighting does not move the ring: %+v", from)
		}
	}
}
