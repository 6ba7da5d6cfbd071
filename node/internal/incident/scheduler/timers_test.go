package scheduler

import (
	"testing"
	"time"

	"hivemesh/alerts"
)

var noon = time.Date(2026, 5, 1, 12, 0, 0, 0, time.UTC)

// A patrol round may be a communication test. The wait to send somebody on it and the wait to record its results once had
// the same key, so that the second began with the first.
func TestTimersOfDifferentPurposesShareNothing(t *testing.T) {
	var table timers
	round := subject{incident: "round"}
	for p := range purposes {
		if age := table.age(p, round, noon.Add(time.Duration(p)*time.Second)); age != 0 {
			t.Errorf("timer %d starts at %v", p, age)
		}
	}
	table.stop(roundDue, round)
	table.keepOnly(nil, waveDue)
	table.endRound(sendingDue)
	table.endRound(sendingDue)
	for p := range purposes {
		want := time.Minute - time.Duration(p)*time.Second
		if p == roundDue || p == waveDue || p == sendingDue {
			want = 0
		}
		if age := table.age(p, round, noon.Add(time.Minute)); age != want {
			t.Errorf("timer %d has run for %v, want %v", p, age, want)
		}
	}
}

func TestATimerStartsAnewUponAnotherEvent(t *testing.T) {
	var table timers
	fire, first, second := subject{incident: "fire"}, alerts.Hash{1}, alerts.Hash{2}
	for _, step := range []struct {
		upon     alerts.Hash
		at, want time.Duration
	}{{first, 0, 0}, {first, time.Minute, time.Minute}, {second, 2 * time.Minute, 0}, {second, 5 * time.Minute, 3 * time.Minute}} {
		now := noon.Add(step.at)
		if age := table.ageUpon(callSeen, fire, step.upon, now, now); age != step.want {
			t.Errorf("after %v the latest call is %v old, want %v", step.at, age, step.want)
		}
	}
}

// Two responders are too many; one of them is needed again for a moment. His wait begins anew, the other's goes on.
func TestARoundForgetsWhatIsNoLongerDue(t *testing.T) {
	var table timers
	gao, xu := subject{"fire", "vol-gao"}, subject{"fire", "vol-xu"}
	for second, surplus := range [][]subject{{gao, xu}, {gao}} {
		for _, who := range surplus {
			table.age(releaseDue, who, noon.Add(time.Duration(second)*time.Second))
		}
		table.endRound(releaseDue)
	}
	now := noon.Add(2 * time.Second)
	if ofGao, ofXu := table.age(releaseDue, gao, now), table.age(releaseDue, xu, now); ofGao != 2*time.Second || ofXu != 0 {
		t.Errorf("vol-gao has been surplus for %v and vol-xu for %v, want 2s and 0s", ofGao, ofXu)
	}
}
