package durability

import (
	"runtime"
	"sync"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// TestDurabilityIsPublishedInOrder: an event is recorded while another station's copy is being published; the last
// published state must be the final one.
func TestDurabilityIsPublishedInOrder(t *testing.T) {
	var (
		id       = alerts.Hash{1}
		k        *Tracker
		mu       sync.Mutex
		last     api.Kept
		recorded sync.WaitGroup
	)
	k = New(func(c api.Change) {
		if !c.Kept.Recorded {
			recorded.Go(func() { k.SetRecorded(id, 7, nil) })
			for range 10_000 { // gives the other goroutine every chance to interleave
				runtime.Gosched()
			}
		}
		mu.Lock()
		defer mu.Unlock()
		last = c.Kept
	})
	k.Track(alerts.Event{ID: id}, nil)
	k.AddCopy(id, "a")
	recorded.Wait()
	if want := (api.Kept{Near: 1, Recorded: true, Index: 7}); last != want {
		t.Fatalf("told last: %+v, and it is kept as %+v", last, want)
	}
}

// TestARefusalIsPublishedBeforeTheRecordedState: a request that waits for the record returns on the first of the two.
func TestARefusalIsPublishedBeforeTheRecordedState(t *testing.T) {
	id, why := alerts.Hash{1}, &api.Refusal{Code: alerts.Conflict}
	var told []api.Change
	k := New(func(c api.Change) { told = append(told, c) })
	k.Track(alerts.Event{ID: id}, nil)
	k.SetRecorded(id, 7, why)
	if len(told) != 2 || told[0].Refused != why || !told[1].Kept.Recorded {
		t.Errorf("told %+v", told)
	}
}
