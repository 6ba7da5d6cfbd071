package presence

import (
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// A restarted station counts from zero. Its recorded and reported counts stay valid everywhere: no screen shows a
// decrease, and no lower count is recorded.
func TestReceiptsNeverGoDown(t *testing.T) {
	k := waveKey{"0b9d3f0e-5c0f-5b5e-9b43-8f7f5d1f2a11", 1}
	i := &alerts.Incident{Receipts: map[alerts.StationID]map[int]alerts.Receipts{
		"xinzhuang": {1: {Wave: 1, Sent: 9, Reached: 8, Opened: 5}}, "post": {1: {Wave: 1, Sent: 2}},
	}}
	r := newReceipts("xinzhuang") // restarted: only the record has the old counts
	if got, news := r.update(k, "xinzhuang", api.Counts{Sent: 1, Opened: 6}, i); !news || got != (api.Counts{Sent: 11, Reached: 8, Opened: 6}) {
		t.Errorf("after the restart: %+v, %t", got, news)
	}
	if got, news := r.update(k, "xinzhuang", api.Counts{Sent: 2, Opened: 6}, i); news || got.Sent != 11 {
		t.Errorf("fewer than the record has: %+v, %t", got, news)
	}
	r.update(k, "post", api.Counts{Sent: 7, Reached: 7}, i)
	if got, _ := r.update(k, "post", api.Counts{Sent: 1}, i); got != (api.Counts{Sent: 16, Reached: 15, Opened: 6}) { // post restarted
		t.Errorf("after the other's restart: %+v", got)
	}
	if got := r.total(k, nil); got != (api.Counts{Sent: 16, Reached: 15, Opened: 6}) {
		t.Errorf("before the record is read: %+v", got)
	}
	due := r.dueForRecord(func(alerts.IncidentID) bool { return true })
	if len(due) != 1 || due[0].n != (api.Counts{Sent: 9, Reached: 8, Opened: 6}) {
		t.Errorf("for the record: %+v", due)
	}
	if due := r.dueForRecord(func(alerts.IncidentID) bool { return true }); due != nil {
		t.Errorf("the same once more: %+v", due)
	}
}

// The counts of an archived incident are dropped, those of one that has not arrived yet are not. Those of a closed
// incident are dropped when the record has them.
func TestReceiptsOfWhatIsGoneAreForgotten(t *testing.T) {
	r := newReceipts("post")
	gone, here := waveKey{"gone", 1}, waveKey{"here", 1}
	r.update(gone, "post", api.Counts{Sent: 1}, nil)
	r.update(here, "post", api.Counts{Sent: 1}, nil)
	over, short := waveKey{"over", 1}, waveKey{"short", 1}
	r.update(over, "post", api.Counts{Sent: 3, Reached: 2}, nil)
	r.update(short, "post", api.Counts{Sent: 3, Reached: 3}, nil)
	has := &alerts.Incident{Receipts: map[alerts.StationID]map[int]alerts.Receipts{"post": {1: {Wave: 1, Sent: 3, Reached: 2}}}}
	known := func(id alerts.IncidentID) (bool, *alerts.Incident) {
		if id == "over" || id == "short" {
			return true, has
		}
		return id == "here", nil
	}
	r.forget(known)
	if r.total(gone, nil).Sent != 1 {
		t.Error("forgotten at once")
	}
	r.forget(known)
	if len(r.counts) != 2 || len(r.first) != 2 || r.total(here, nil).Sent != 1 || r.total(short, has).Reached != 3 || r.total(over, has).Reached != 2 {
		t.Errorf("left are %v", r.counts)
	}
}
