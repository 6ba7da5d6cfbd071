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

// An event with two texts is on disk only with both, and a station that says twice that it has it is one copy.
func TestNoMoreIsClaimedThanWasTold(t *testing.T) {
	id, texts := alerts.Hash{1}, []alerts.Hash{{2}, {3}}
	k := New(func(api.Change) {})
	k.SetSynced(id, true)
	if kept, known := k.Kept(id); known {
		t.Errorf("an event that was not made here is kept as %+v", kept)
	}
	k.Track(alerts.Event{ID: id}, texts)
	for n, step := range []struct {
		tell func()
		want api.Kept
	}{
		{func() { k.SetSynced(id, true) }, api.Kept{TextsHereOnly: true}},
		{func() { k.AttachmentSynced(id, texts[0]) }, api.Kept{TextsHereOnly: true}},
		{func() { k.AttachmentSynced(id, texts[1]) }, api.Kept{Here: true, TextsHereOnly: true}},
		{func() { k.AddCopy(id, "post") }, api.Kept{Here: true, Near: 1, TextsHereOnly: true}},
		{func() { k.AddCopy(id, "post") }, api.Kept{Here: true, Near: 1, TextsHereOnly: true}},
		{func() { k.AttachmentCopied(id, texts[0], "post") }, api.Kept{Here: true, Near: 1, TextsHereOnly: true}},
		{func() { k.AttachmentCopied(id, texts[1], "post") }, api.Kept{Here: true, Near: 1}},
		{func() { k.SetSynced(id, false) }, api.Kept{Near: 1}},
	} {
		step.tell()
		if got, _ := k.Kept(id); got != step.want {
			t.Errorf("after step %d it is kept as %+v, want %+v", n, got, step.want)
		}
	}
}
