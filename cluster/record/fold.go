package record

import (
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/wire"
)

// ErrDiverged says that two copies of one record differ. A voter halts its copy until an operator has looked.
var ErrDiverged = errors.New("this copy of the record differs from the cell's")

// errGap says that entries before those offered are missing here. It is harmless: they are sent again.
var errGap = errors.New("earlier entries are missing")

// errInvalidEntries says that entries cannot follow the record's head.
var errInvalidEntries = errors.New("entries do not continue this record")

// loadPage is the number of entries read at once from the store.
const loadPage = 1024

// fold is the state of the record at this station. Entries are appended by index from several sources; those already
// present are skipped.
type fold struct {
	cell     alerts.CellID
	store    *store
	closed   closedReader
	stalled  atomic.Bool // entries in the store wait for a closed incident that the disk did not give
	appendMu sync.Mutex  // serializes appends, so that watchers get entries in order

	// requeue puts the events of dropped entries back into the pending set and returns when they are on disk.
	requeue func([]alerts.Event) error

	pendingEvent wire.Decoded // may be nil

	onDirectory func(*alerts.Directory) // called under mu with the directory in state whenever that may have changed

	mu         sync.RWMutex // guards the rest; never held during disk access or while a watcher runs
	epoch      epoch
	state      *alerts.State
	head       Head
	err        error         // why the record is halted
	changed    chan struct{} // closed at the next change
	watchers   []func(alerts.Change)
	resets     []func()  // called after the state was rebuilt
	requeueDue bool      // events of dropped entries may wait to be requeued
	suspect    time.Time // since when a voter has contradicted this copy; zero: none does
}

// newState returns an empty state that leaves the entries of closed incidents in the store: a month of a busy county
// would not fit into a small station's memory otherwise.
func newState(cell alerts.CellID) *alerts.State {
	return alerts.NewState(cell).CompactWith(alerts.Compaction{Load: loadedEntries(nil).load, Recent: wire.Packing.Recent})
}

// newFold folds all entries in the store.
func newFold(cell alerts.CellID, s *store) (*fold, error) {
	f, err := emptyFold(cell, s)
	if err != nil {
		return f, err
	}
	return f, f.load()
}

// emptyFold returns a fold in the store's epoch without any entries.
func emptyFold(cell alerts.CellID, s *store) (*fold, error) {
	f := &fold{cell: cell, store: s, closed: closedReader{store: s}, changed: make(chan struct{}), requeueDue: true, epoch: initialEpoch()}
	f.state, f.head = newState(cell), f.epoch.emptyHead()
	raw, err := s.Epoch()
	if err != nil {
		return f, err
	}
	if f.epoch, err = readEpoch(cell, raw); err != nil {
		return f, fmt.Errorf("record store: %w", err)
	}
	return f, nil
}

// load folds the stored entries from the first on.
func (f *fold) load() error {
	f.state, f.head = newState(f.cell), f.epoch.emptyHead()
	f.state.Epoch = f.head.Epoch
	return f.loadRest()
}

// loadRest folds the stored entries after the head. Nobody else has f yet, so a slow disk is waited for: an error here
// halts the record.
func (f *fold) loadRest() error {
	f.closed.patient = true
	defer func() { f.closed.patient = false }()
	for {
		page, err := f.store.Read(f.head.Index+1, loadPage, wire.MaxFrame)
		if err != nil || len(page) == 0 {
			return err
		}
		bytes := make([][]byte, len(page))
		for i, r := range page {
			bytes[i] = r.Bytes
		}
		entries, err := f.decode(bytes)
		if err != nil {
			return fmt.Errorf("record store: %w", err)
		}
		if last := page[len(page)-1]; entries[len(entries)-1].Chain != last.Chain || last.Index != f.head.Index+uint64(len(page)) {
			return fmt.Errorf("record store: the running hash at entry %d does not match the stored entries", last.Index)
		}
		if _, err := f.apply(entries); err != nil {
			return err
		}
	}
}

// decode decodes entries that follow the head and sets their running hashes.
func (f *fold) decode(list [][]byte) ([]alerts.Entry, error) {
	head, ep := f.Head(), f.Epoch()
	out := make([]alerts.Entry, len(list))
	for i, b := range list {
		e, err := wire.DecodeEntryOf(b, f.pendingEvent)
		if err != nil {
			return nil, err
		}
		if !ep.accepts(e, head) {
			return nil, fmt.Errorf("entry %d of epoch %d cannot follow entry %d of epoch %d", e.Index, e.Epoch, head.Index, head.Epoch)
		}
		head = ep.withEpoch(Head{Epoch: e.Epoch, Index: e.Index, Chain: wire.Chain(head.Chain, b)})
		if head.Index == ep.Base.Index && head.Chain != ep.Base.Chain {
			return nil, fmt.Errorf("%w: epoch %d starts after a different entry %d", ErrDiverged, ep.Number, head.Index)
		}
		e.Chain = head.Chain
		out[i] = e
	}
	return out, nil
}

// Append appends entries that follow the head (prevIndex, prevChain) in the epoch epochID; those already here are
// skipped. It returns errGap when earlier entries are missing, errWriteBacklog while the disk takes no writes and too
// much waits for it, and ErrStaleEpoch when the epoch was replaced. Any other error halts the record.
func (f *fold) Append(epochID alerts.Hash, prevIndex uint64, prevChain alerts.Hash, entries [][]byte) error {
	return f.appendEntries(epochID, prevIndex, prevChain, entries, f.Stop)
}

// AppendUntrusted is Append for entries from a station that does not vote: invalid entries, or those of another
// record, return errInvalidEntries and do not halt the record.
func (f *fold) AppendUntrusted(epochID alerts.Hash, prevIndex uint64, prevChain alerts.Hash, entries [][]byte) error {
	return f.appendEntries(epochID, prevIndex, prevChain, entries, func(err error) error { return fmt.Errorf("%w: %w", errInvalidEntries, err) })
}

func (f *fold) appendEntries(epochID alerts.Hash, prevIndex uint64, prevChain alerts.Hash, list [][]byte, onInvalid func(error) error) error {
	f.appendMu.Lock()
	defer f.appendMu.Unlock()
	head, err := f.Head(), f.Err()
	switch {
	case err != nil:
		return err
	case epochID != f.Epoch().id:
		return ErrStaleEpoch
	case prevIndex > head.Index:
		return fmt.Errorf("%w: they follow entry %d, this station has %d", errGap, prevIndex, head.Index)
	}
	if prevIndex, prevChain, list, err = f.skipKnown(prevIndex, prevChain, list); err != nil {
		return f.readFailed(err)
	}
	head = f.Head()
	switch {
	case len(list) == 0:
		return nil
	case prevChain != head.Chain:
		return onInvalid(fmt.Errorf("%w: at entry %d", ErrDiverged, prevIndex))
	}
	entries, err := f.decode(list)
	if err != nil {
		return onInvalid(fmt.Errorf("decode the entries after %d: %w", head.Index, err))
	}
	if err := f.persist(entries, list); errors.Is(err, errWriteBacklog) {
		return err
	} else if err != nil {
		return f.Stop(fmt.Errorf("store the entries: %w", err))
	}
	return f.applyAndNotify(entries)
}

// applyAndNotify applies entries that are in the store. Where it needs a closed incident that the disk does not give, it
// returns errWriteBacklog; superviseDisk goes on from the store later.
func (f *fold) applyAndNotify(entries []alerts.Entry) error {
	changes, err := f.apply(entries)
	f.notifyWatchers(changes)
	f.stalled.Store(err != nil)
	if err != nil {
		return fmt.Errorf("%w: %w", errWriteBacklog, err)
	}
	return nil
}

// skipKnown skips the entries that the fold already has. A copy that is suspect, or has not reached its epoch's base,
// may hold entries that do not count: it is truncated at the first that differs.
func (f *fold) skipKnown(prevIndex uint64, prevChain alerts.Hash, list [][]byte) (uint64, alerts.Hash, [][]byte, error) {
	unsure := !f.ReachedEpochBase() || !f.suspectSince().IsZero()
	for ; prevIndex < f.Head().Index && len(list) > 0; prevIndex++ {
		next := wire.Chain(prevChain, list[0])
		if unsure {
			ours, _, err := f.store.Chain(prevIndex + 1)
			if err != nil {
				return prevIndex, prevChain, list, err
			}
			if ours != next {
				return prevIndex, prevChain, list, f.truncateInto(f.Epoch(), prevIndex, nil)
			}
		}
		prevChain, list = next, list[1:]
	}
	return prevIndex, prevChain, list, nil
}

// notifyWatchers calls the watchers with changes. The caller holds appendMu.
func (f *fold) notifyWatchers(changes []alerts.Change) {
	f.mu.RLock()
	watchers := f.watchers
	f.mu.RUnlock()
	for _, c := range changes {
		for _, w := range watchers {
			w(c)
		}
	}
}

func (f *fold) persist(entries []alerts.Entry, list [][]byte) error {
	return f.store.Append(toRaw(entries, list))
}

// apply applies entries and returns the changes. An error says that it had to stop before an entry of a closed incident.
func (f *fold) apply(entries []alerts.Entry) (changes []alerts.Change, err error) {
	changes = make([]alerts.Change, 0, len(entries))
	err = f.closed.retry(func(l loadedEntries) error {
		f.mu.Lock()
		defer f.mu.Unlock()
		defer f.notifyChangedLocked()
		defer f.notifyDirectoryLocked()
		f.state = f.state.LoadWith(l.load)
		for _, e := range entries[len(changes):] {
			if err := alerts.Try(func() { changes = append(changes, f.state.Apply(e)) }); err != nil {
				return err
			}
			f.head = f.epoch.withEpoch(Head{Epoch: e.Epoch, Index: e.Index, Chain: e.Chain})
			f.state.Epoch = f.head.Epoch
		}
		return nil
	})
	return changes, err
}

// OnDirectory calls tell with the current directory, and with each later one.
func (f *fold) OnDirectory(tell func(*alerts.Directory)) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.onDirectory = tell
	f.notifyDirectoryLocked()
}

// notifyDirectoryLocked passes on the directory in state.
func (f *fold) notifyDirectoryLocked() {
	if f.onDirectory != nil {
		f.onDirectory(f.state.Directory())
	}
}

// notifyChangedLocked wakes all who wait for Changed.
func (f *fold) notifyChangedLocked() {
	close(f.changed)
	f.changed = make(chan struct{})
}

// Stop halts the record here. It keeps and returns the first reason given.
func (f *fold) Stop(err error) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.err == nil {
		f.err = err
		f.notifyChangedLocked()
	}
	return f.err
}

// Err returns why the record is halted here, or nil.
func (f *fold) Err() error {
	f.mu.RLock()
	defer f.mu.RUnlock()
	return f.err
}

// Head returns the position of the last entry.
func (f *fold) Head() Head {
	f.mu.RLock()
	defer f.mu.RUnlock()
	return f.head
}

// Changed returns a channel that is closed when the head moves or the record halts.
func (f *fold) Changed() <-chan struct{} {
	f.mu.RLock()
	defer f.mu.RUnlock()
	return f.changed
}

// Watch adds a listener for all later entries.
func (f *fold) Watch(w func(alerts.Change)) {
	f.appendMu.Lock()
	defer f.appendMu.Unlock()
	f.mu.Lock()
	defer f.mu.Unlock()
	f.watchers = append(f.watchers[:len(f.watchers):len(f.watchers)], w)
}

// readFailed handles an error met while stored entries were compared. A disk that does not answer is retried; a
// damaged or diverged copy halts the record.
func (f *fold) readFailed(err error) error {
	if why := f.store.Err(); why != nil && !errors.Is(err, ErrDiverged) {
		return fmt.Errorf("%w: %w", errWriteBacklog, err)
	}
	return f.Stop(err)
}

// Verify compares the record with a head of another station, and halts it when they differ. A head beyond ours proves
// nothing yet.
func (f *fold) Verify(h Head) error {
	_, err := f.hasHead(h)
	if errors.Is(err, ErrDiverged) {
		return f.Stop(err)
	}
	return err
}

// hasHead reports whether the entry at h is here with the same running hash; ErrDiverged: with another. errCorrupt: it
// cannot be compared until it was fetched again, which the store has asked for.
func (f *fold) hasHead(h Head) (bool, error) {
	if h.Index > f.Head().Index {
		return false, nil
	}
	chain, ok, err := f.store.Chain(h.Index)
	if errors.Is(err, errCorrupt) {
		return false, err
	}
	if err != nil {
		return false, f.readFailed(err)
	}
	if ok && chain != h.Chain {
		return false, fmt.Errorf("%w: at entry %d", ErrDiverged, h.Index)
	}
	return ok, nil
}
