package submit

import (
	"context"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// AwaitInForce waits, at most for wait, until a submitted event is recorded and this station's rules, people and view include it,
// so that the next read sees it. It returns how the event is stored by then; running out of time is no error. If the record
// refused an event that was made here, the error is a *api.Refusal.
func (d *Door) AwaitInForce(ctx context.Context, t api.Submitted, wait time.Duration) (api.Kept, error) {
	ctx, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	kept := t.Kept
	recorded := func() bool {
		if now, known := d.Kept(t.Event); known {
			kept = now
		}
		return kept.Recorded
	}
	if !d.AwaitRecord(ctx, recorded) && !recorded() {
		return kept, nil
	}
	if t.Incident == alerts.DirectoryID {
		d.county.CatchUp() // first: roles are bound to areas of the territory
		d.people.CatchUp()
	}
	d.view.CatchUp(ctx)
	if refusal := d.durability.Refusal(t.Event); refusal != nil {
		return kept, refusal
	}
	return kept, nil
}

// AwaitShown waits until the view includes every event that was submitted before, recorded or not, or until ctx ends.
func (d *Door) AwaitShown(ctx context.Context) { d.view.CatchUp(ctx) }

// AwaitRecord calls done now and whenever a record has new entries, until it returns true. It returns false if ctx ends first.
func (d *Door) AwaitRecord(ctx context.Context, done func() bool) bool {
	for ctx.Err() == nil {
		next := *d.nextEntry.Load() // before done looks, so that no entry is missed
		if done() {
			return true
		}
		select {
		case <-next:
		case <-ctx.Done():
		}
	}
	return false
}

// Recorded notes that an event is in a record, tells its maker if that was here, and wakes those who wait for the record. The
// view must have been told of the entry before.
func (d *Door) Recorded(e alerts.Entry) {
	d.durability.SetRecorded(e.Event.ID, e.Index, d.refusalFor(e))
	close(*d.nextEntry.Swap(new(make(chan struct{}))))
}
