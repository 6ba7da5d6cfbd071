package record

import (
	"errors"
	"fmt"

	"hivemesh/alerts"
)

// Epoch returns the record's current epoch.
func (f *fold) Epoch() epoch {
	f.mu.RLock()
	defer f.mu.RUnlock()
	return f.epoch
}

// ReachedEpochBase reports whether this copy has all entries up to the start of its epoch. Before that it may hold
// entries that the new epoch dropped, so this station neither votes nor serves followers.
func (f *fold) ReachedEpochBase() bool {
	f.mu.RLock()
	defer f.mu.RUnlock()
	return f.head.Index >= f.epoch.Base.Index
}

// AdoptEpoch changes to a newer epoch. Entries beyond its base, or of another chain, are dropped; their events and
// those in unconfirmed are requeued as pending. tail are entries that follow the head here and that the new epoch keeps.
func (f *fold) AdoptEpoch(to epoch, tail [][]byte, unconfirmed []alerts.Event) error {
	f.appendMu.Lock()
	defer f.appendMu.Unlock()
	if !to.newer(f.Epoch()) {
		return nil
	}
	if err := f.Err(); err != nil && !errors.Is(err, ErrDiverged) {
		return err // a store that fails does so in any epoch; a diverged copy is repaired by dropping what differs
	}
	if len(tail) > 0 {
		return f.enterEpoch(to, tail, unconfirmed)
	}
	keep := f.Head().Index
	if keep >= to.Base.Index {
		keep = to.Base.Index
		if chain, _, err := f.store.Chain(keep); err != nil {
			return err
		} else if chain != to.Base.Chain && keep > 0 {
			keep-- // the copies part at or before this entry; appendEntries finds where
		}
	}
	if keep == f.Head().Index {
		return f.enterEpoch(to, nil, unconfirmed)
	}
	return f.truncateInto(to, keep, unconfirmed)
}

// storeEpoch changes the store to an epoch. If the file may have changed although that failed, the record stops here
// until the station starts again: entries of the old epoch must not be appended to a file of the new one.
func (f *fold) storeEpoch(to epoch, keep uint64, add []Raw, unconfirmed []alerts.Event) error {
	err := f.store.AdoptEpoch(to.raw, keep, add, unconfirmed)
	if errors.Is(err, errChangeInDoubt) {
		return f.Stop(fmt.Errorf("%w; check the disk and restart the station", err))
	}
	return err
}

// enterEpoch adopts an epoch without dropping anything and appends tail.
func (f *fold) enterEpoch(to epoch, tail [][]byte, unconfirmed []alerts.Event) error {
	entries, err := f.decode(tail)
	if err != nil {
		return err
	}
	if err := f.storeEpoch(to, f.Head().Index, toRaw(entries, tail), unconfirmed); err != nil {
		return err
	}
	f.mu.Lock()
	f.epoch, f.requeueDue, f.err = to, true, nil
	f.head = to.withEpoch(f.head)
	f.state.Epoch = f.head.Epoch
	f.mu.Unlock()
	err = f.applyAndNotify(entries)
	f.RequeueDropped() // an error is retried and logged by superviseReplica
	return err
}

// truncateInto drops the entries beyond keep and rebuilds the state in epoch to. The dropped events are pending again
// before the state lacks them, so no screen misses them for a moment.
func (f *fold) truncateInto(to epoch, keep uint64, unconfirmed []alerts.Event) error {
	if err := f.storeEpoch(to, keep, nil, unconfirmed); err != nil {
		return fmt.Errorf("truncate the record to %d: %w", keep, err)
	}
	if back, err := f.store.DroppedEvents(); err == nil && f.requeue != nil && len(back) > 0 {
		f.requeue(back)
	}
	return f.rebuild(to)
}

// rebuild folds the stored entries again, in epoch to. The caller holds appendMu.
func (f *fold) rebuild(to epoch) error {
	fresh := &fold{cell: f.cell, store: f.store, closed: closedReader{store: f.store}, changed: make(chan struct{}), epoch: to}
	err := fresh.load()
	f.mu.Lock()
	f.epoch, f.state, f.head, f.err, f.requeueDue = to, fresh.state, fresh.head, err, true
	f.notifyChangedLocked()
	resets := f.resets
	f.mu.Unlock()
	f.RequeueDropped() // again: until now the pending set could discard an event because the old state had it
	for _, r := range resets {
		r()
	}
	return err
}

// RequeueDropped returns the events of dropped entries to the pending set.
func (f *fold) RequeueDropped() error {
	f.mu.RLock()
	owes := f.requeueDue
	f.mu.RUnlock()
	if !owes || f.requeue == nil {
		return nil
	}
	all, err := f.store.DroppedEvents()
	if err != nil {
		return err
	}
	var lacking []alerts.Event
	f.mu.RLock()
	for _, e := range all {
		if !f.state.Has(e.Incident, e.ID) {
			lacking = append(lacking, e)
		}
	}
	f.mu.RUnlock()
	if len(lacking) > 0 {
		if err := f.requeue(lacking); err != nil {
			return fmt.Errorf("requeue %d events to the pending set: %w", len(lacking), err)
		}
	}
	if len(all) > 0 {
		if err := f.store.ForgetDropped(all); err != nil {
			return err
		}
	}
	f.mu.Lock()
	f.requeueDue = false
	f.mu.Unlock()
	return nil
}

// OnReset calls r after entries were dropped and the state was rebuilt. r must not block.
func (f *fold) OnReset(r func()) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.resets = append(f.resets[:len(f.resets):len(f.resets)], r)
}

func toRaw(entries []alerts.Entry, list [][]byte) []Raw {
	out := make([]Raw, len(entries))
	for i, e := range entries {
		out[i] = Raw{Index: e.Index, Bytes: list[i], Chain: e.Chain}
	}
	return out
}
