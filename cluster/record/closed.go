package record

import (
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/wire"
)

// The fold does not hold the entries of incidents that were closed some time ago: the store has them. Who needs such an
// incident gives up (alerts.Try), its entries are read without any lock, and then all is tried again.

// closedReadTimeout is how long the entries of one closed incident are waited for. Whoever waits may hold up an alarm,
// which must be answered within half a second.
const closedReadTimeout = 200 * time.Millisecond

// loadedEntries are entries that were read for one attempt after another.
type loadedEntries map[uint64]alerts.Entry

func (l loadedEntries) add(entries []alerts.Entry) {
	for _, e := range entries {
		l[e.Index] = e
	}
}

// missingEntries is the error of an attempt that needs entries which are not loaded.
type missingEntries struct{ at []uint64 }

func (missingEntries) Error() string { return "entries of a closed incident are not loaded" }

// load implements alerts.Compaction.Load.
func (l loadedEntries) load(at []uint64, packed []byte) ([]alerts.Entry, error) {
	if packed != nil { // a record that is only checked has no store
		return wire.Packing.Load(at, packed)
	}
	out := make([]alerts.Entry, len(at))
	for k, index := range at {
		e, ok := l[index]
		if !ok {
			return nil, missingEntries{at}
		}
		out[k] = e
	}
	return out, nil
}

// Read calls do with the state under the reader's lock. do must not keep the state, nor call Read. It is abandoned and
// called again where it needs a closed incident, so it sets what it returns and adds to nothing. An error says that the
// disk did not give such an incident: do was abandoned.
func (f *fold) Read(do func(*alerts.State)) error {
	return f.closed.retry(func(l loadedEntries) error {
		f.mu.RLock()
		defer f.mu.RUnlock()
		return alerts.Try(func() { do(f.state.LoadWith(l.load)) })
	})
}

// loadFor loads the closed incidents of events. Where many events come together, each missing one would start the
// judging of all again. What cannot be read is left out.
func (f *fold) loadFor(events []alerts.Event) loadedEntries {
	missing := map[alerts.IncidentID][]uint64{}
	f.mu.RLock()
	s := f.state.LoadWith(loadedEntries(nil).load)
	for _, e := range events {
		if m, ok := errors.AsType[missingEntries](alerts.Try(func() { s.Incident(e.Incident) })); ok {
			missing[e.Incident] = m.at
		}
	}
	f.mu.RUnlock()
	loaded := loadedEntries{}
	for _, at := range missing {
		if f.closed.read(at, loaded) != nil {
			break // whoever needs it meets the error, too
		}
	}
	return loaded
}

// closedReader reads entries of closed incidents from a store.
type closedReader struct {
	store   *store
	patient bool         // no alarm waits: the record is being loaded
	late    atomic.Int32 // reads that the disk has not answered in time
}

// retry repeats an attempt until it has all the entries that it needs.
func (c *closedReader) retry(attempt func(loadedEntries) error) error {
	return c.retryWith(loadedEntries{}, attempt)
}

// retryWith is retry for an attempt whose entries are loaded already, as far as is known.
func (c *closedReader) retryWith(loaded loadedEntries, attempt func(loadedEntries) error) error {
	for {
		err := attempt(loaded)
		var missing missingEntries
		if !errors.As(err, &missing) {
			return err
		}
		if err := c.read(missing.at, loaded); err != nil {
			return err
		}
	}
}

// read adds entries to loaded. While the disk owes an answer, nobody else waits for it.
func (c *closedReader) read(at []uint64, loaded loadedEntries) error {
	if c.patient {
		entries, err := c.store.entriesAt(at)
		loaded.add(entries)
		return err
	}
	if c.late.Load() > 0 {
		return fmt.Errorf("read a closed incident: %w", disk.ErrHangs)
	}
	type result struct {
		entries []alerts.Entry
		err     error
	}
	done := make(chan result, 1)
	go func() {
		entries, err := c.store.entriesAt(at)
		done <- result{entries, err}
	}()
	timer := time.NewTimer(closedReadTimeout)
	defer timer.Stop()
	select {
	case r := <-done:
		loaded.add(r.entries)
		return r.err
	case <-timer.C:
		c.late.Add(1)
		go func() {
			<-done
			c.late.Add(-1)
		}()
		return fmt.Errorf("read a closed incident: %w", disk.ErrHangs)
	}
}

// entriesAt returns the entries with these ascending indices, each verified by the running hash.
func (s *store) entriesAt(list []uint64) ([]alerts.Entry, error) {
	out := make([]alerts.Entry, 0, len(list))
	for len(out) < len(list) {
		first, run := list[len(out)], 1
		for k := len(out) + 1; k < len(list) && list[k] == first+uint64(run); k++ {
			run++
		}
		raws, err := s.Read(first, run, wire.MaxFrame)
		if err == nil && (len(raws) == 0 || raws[0].Index != first) {
			err = errEntriesLost
		}
		if err != nil {
			return nil, fmt.Errorf("entry %d: %w", first, err)
		}
		for _, raw := range raws {
			e, err := wire.DecodeStored(raw.Bytes, raw.Chain)
			if err != nil {
				return nil, fmt.Errorf("entry %d: %w", raw.Index, err)
			}
			out = append(out, e)
		}
	}
	return out, nil
}
