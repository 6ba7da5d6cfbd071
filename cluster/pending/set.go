package pending

import (
	"cmp"
	"maps"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
)

// Set holds the pending events of all cells. It is safe for concurrent use.
type Set struct {
	log    *zap.Logger
	disk   *disk.Disk
	path   string
	decode func([]byte) (alerts.Event, error)

	// Used only by the writer:
	db        *disk.DB // nil: cannot be opened now
	journal   *disk.Journal
	unsettled changes // are in the journal and not in db
	failing   bool    // the last write failed
	ioErrors  int     // writes in a row that failed with an input/output error
	scrubbed  alerts.Hash
	closeErr  error

	closing sync.WaitGroup // waits for damaged files to be closed

	mu          sync.RWMutex
	watches     []func(alerts.Event, Change)
	keptWatches []func(alerts.Hash, bool)
	onReload    func()
	closed      bool
	writeErr    error // why the last write failed
	seq         uint64
	items       map[alerts.Hash]*item
	cells       map[alerts.CellID]*cell
	dirty       map[alerts.Hash]struct{} // events that may differ between memory and disk

	wake    chan struct{} // signals the writer that dirty has grown
	flashed chan struct{} // the same for another station's event, which can wait a little
	removed chan struct{} // the same for a removal, which can wait longer
	stop    chan struct{}
	done    chan struct{}
}

type item struct {
	e          alerts.Event
	seq        uint64
	kept       bool
	receivedAt time.Time // zero: loaded from disk at the start
	waiters    []chan error
}

// cell is the part of the set that belongs to one cell.
type cell struct {
	sum       alerts.Hash
	items     map[alerts.Hash]*item
	incidents map[alerts.IncidentID]map[alerts.Hash]*item
}

// Change is what happened to an event.
type Change int

// The changes.
const (
	Added   Change = iota
	Flashed        // added by the reader of a peer's stream, which holds no lock and has nothing else to read
	Removed
)

// Watch calls f for every event that entered or left the set, before the fsync. Several goroutines call it, so of an
// event that leaves at once f may hear in either order: the set says what is in it. f must not change the set, and must
// return at once, except that it may do the work for a Flashed event itself. Call it before the set is in use.
func (s *Set) Watch(f func(alerts.Event, Change)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.watches = append(s.watches, f)
}

// WatchKept calls f when an event is on disk (kept), also after failed attempts, and when a damaged disk has lost it
// again. It does so before Put's channel delivers. f must not block and must not change the set. Call it before the set
// is in use.
func (s *Set) WatchKept(f func(id alerts.Hash, kept bool)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.keptWatches = append(s.keptWatches, f)
}

// WatchReload calls f when a file that could not be read at the start was read later: some of its events may be
// recorded by then. f may change the set. Call it before the set is in use.
func (s *Set) WatchReload(f func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.onReload = f
}

// Put adds a checked event. It is visible when Put returns. kept delivers once: nil after the fsync, or why this
// attempt failed; the set keeps retrying. added is false if the event was there already.
func (s *Set) Put(e alerts.Event) (kept <-chan error, added bool) {
	return s.PutAndSend(e, func() {})
}

// PutAndSend is Put for an event that others wait for: send is called when the event is visible, before watchers and
// the disk are woken, which compete for the processor.
func (s *Set) PutAndSend(e alerts.Event, send func()) (kept <-chan error, added bool) {
	defer s.poke()
	return s.put(e, send, Added)
}

// putCopy is PutAndSend for an event that a peer has just sent. It is written within copyWithin.
func (s *Set) putCopy(e alerts.Event, send func(), c Change) (kept <-chan error, added bool) {
	defer signal(s.flashed)
	return s.put(e, send, c)
}

// put adds an event and tells watchers of it as c. It does not wake the writer.
func (s *Set) put(e alerts.Event, send func(), c Change) (kept <-chan error, added bool) {
	wait := make(chan error, 1)
	s.mu.Lock()
	if s.closed {
		s.mu.Unlock()
		wait <- ErrClosed
		return wait, false
	}
	it, known := s.items[e.ID]
	if !known {
		it = s.insertLocked(e)
		it.receivedAt = time.Now()
	}
	if it.kept {
		wait <- nil
	} else {
		it.waiters = append(it.waiters, wait)
		s.dirty[e.ID] = struct{}{}
	}
	s.mu.Unlock()
	send()
	if !known {
		s.notify(e, c)
	}
	return wait, !known
}

// Remove removes events that their cell's record has. Unknown ones are ignored.
func (s *Set) Remove(c alerts.CellID, ids []alerts.Hash) {
	var gone []alerts.Event
	s.mu.Lock()
	for _, id := range ids {
		it, ok := s.items[id]
		if !ok || it.e.Cell != c || s.closed {
			continue
		}
		s.removeLocked(it)
		for _, w := range it.waiters {
			w <- nil // the record has it, which is more than kept here
		}
		it.waiters = nil
		gone = append(gone, it.e)
		s.markRemovedLocked(id)
	}
	s.mu.Unlock()
	for _, e := range gone {
		s.notify(e, Removed)
	}
}

// List returns a cell's events in the order of arrival; those from before a restart come first.
func (s *Set) List(c alerts.CellID) []alerts.Event {
	s.mu.RLock()
	defer s.mu.RUnlock()
	if s.cells[c] == nil {
		return nil
	}
	return inOrder(s.cells[c].items)
}

// OfIncident returns an incident's events in the order of arrival.
func (s *Set) OfIncident(c alerts.CellID, incident alerts.IncidentID) []alerts.Event {
	s.mu.RLock()
	defer s.mu.RUnlock()
	if s.cells[c] == nil {
		return nil
	}
	return inOrder(s.cells[c].incidents[incident])
}

// Cells returns the cells with pending events, in no order.
func (s *Set) Cells() []alerts.CellID {
	s.mu.RLock()
	defer s.mu.RUnlock()
	var out []alerts.CellID
	for id, c := range s.cells {
		if len(c.items) > 0 {
			out = append(out, id)
		}
	}
	return out
}

// Incidents returns a cell's incidents with pending events, in no order.
func (s *Set) Incidents(c alerts.CellID) []alerts.IncidentID {
	s.mu.RLock()
	defer s.mu.RUnlock()
	if s.cells[c] == nil {
		return nil
	}
	return slices.Collect(maps.Keys(s.cells[c].incidents))
}

// Has reports whether the event is pending here.
func (s *Set) Has(id alerts.Hash) bool { _, ok := s.event(id); return ok }

// Kept reports whether the event is pending here and on disk.
func (s *Set) Kept(id alerts.Hash) bool {
	s.mu.RLock()
	defer s.mu.RUnlock()
	it, ok := s.items[id]
	return ok && it.kept
}

// Sum returns the exclusive or of the ids of a cell's events: equal sets have equal sums.
func (s *Set) Sum(c alerts.CellID) alerts.Hash {
	s.mu.RLock()
	defer s.mu.RUnlock()
	if s.cells[c] == nil {
		return alerts.Hash{}
	}
	return s.cells[c].sum
}

// Count returns the number of a cell's events.
func (s *Set) Count(c alerts.CellID) int {
	s.mu.RLock()
	defer s.mu.RUnlock()
	if s.cells[c] == nil {
		return 0
	}
	return len(s.cells[c].items)
}

// ReceivedAfter returns a station's events that arrived after a moment, in no order, without those loaded at the start.
func (s *Set) ReceivedAfter(maker alerts.StationID, moment time.Time) (out []alerts.Event) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	for _, it := range s.items {
		if it.e.Station == maker && !it.receivedAt.IsZero() && it.receivedAt.After(moment) {
			out = append(out, it.e)
		}
	}
	return out
}

// Event returns the event with this id.
func (s *Set) Event(id alerts.Hash) (alerts.Event, bool) { return s.event(id) }

func (s *Set) event(id alerts.Hash) (alerts.Event, bool) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	it, ok := s.items[id]
	if !ok {
		return alerts.Event{}, false
	}
	return it.e, true
}

func (s *Set) notify(e alerts.Event, c Change) {
	s.mu.RLock()
	watches := s.watches
	s.mu.RUnlock()
	for _, f := range watches {
		f(e, c)
	}
}

// insertLocked adds an event in memory only.
func (s *Set) insertLocked(e alerts.Event) *item {
	s.seq++
	it := &item{e: e, seq: s.seq}
	s.items[e.ID] = it
	c := s.cells[e.Cell]
	if c == nil {
		c = &cell{items: map[alerts.Hash]*item{}, incidents: map[alerts.IncidentID]map[alerts.Hash]*item{}}
		s.cells[e.Cell] = c
	}
	c.items[e.ID] = it
	if c.incidents[e.Incident] == nil {
		c.incidents[e.Incident] = map[alerts.Hash]*item{}
	}
	c.incidents[e.Incident][e.ID] = it
	c.toggle(e.ID)
	return it
}

func (s *Set) removeLocked(it *item) {
	e := it.e
	delete(s.items, e.ID)
	c := s.cells[e.Cell]
	delete(c.items, e.ID)
	delete(c.incidents[e.Incident], e.ID)
	if len(c.incidents[e.Incident]) == 0 {
		delete(c.incidents, e.Incident)
	}
	c.toggle(e.ID)
}

func (c *cell) toggle(id alerts.Hash) {
	for i := range c.sum {
		c.sum[i] ^= id[i]
	}
}

func inOrder(items map[alerts.Hash]*item) []alerts.Event {
	all := make([]*item, 0, len(items))
	for _, it := range items {
		all = append(all, it)
	}
	slices.SortFunc(all, func(a, b *item) int { return cmp.Compare(a.seq, b.seq) })
	out := make([]alerts.Event, len(all))
	for i, it := range all {
		out[i] = it.e
	}
	return out
}
