package notify

import (
	"testing"
	"time"

	"hivemesh/alerts"
)

// Whoever hears a resident's report only once it is confirmed is notified then, however long it took. The others have their
// notification already.
func TestAConfirmedReportIsNotifiedOf(t *testing.T) {
	start := time.Now()
	c := &Notifier{seenSince: func(_, now time.Time) time.Time { return now }, seen: map[waveKey]time.Time{}}
	i := &alerts.Incident{ID: "i", Raised: alerts.Raised{Unconfirmed: true}, Waves: []alerts.Wave{{Number: 1, At: start}}}
	due := func(after time.Duration, want bool) {
		t.Helper()
		if got := c.isDue(i, 1, start.Add(after)); got != want {
			t.Errorf("due after %v: %v, want %v", after, got, want)
		}
	}
	due(0, false)
	due(notifyAfter, true)
	due(notifyWithin, false)
	i.Confirmed = &alerts.Ref{}
	due(notifyWithin, false)
	due(notifyWithin+notifyAfter, true)
	due(2*notifyWithin, false)
}
