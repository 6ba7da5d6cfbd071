package retry

import (
	"math"
	"testing"
	"time"
)

func TestTheWaitDoublesUpToTheLongest(t *testing.T) {
	b := Backoff{First: time.Second, Longest: 5 * time.Second}
	var wait time.Duration
	for failures, seconds := range []time.Duration{0, 1, 2, 4, 5, 5} {
		want := seconds * time.Second
		if got := b.After(failures); got != want || wait != want {
			t.Errorf("%d failures: After gives %s and Next %s, want %s", failures, got, wait, want)
		}
		wait = b.Next(wait)
	}
	if got := b.After(math.MaxInt); got != b.Longest {
		t.Errorf("after countless failures: %s", got)
	}
}
