package roomtest

import (
	"bytes"
	"context"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/pending"
	"hivemesh/cluster/record"
	"hivemesh/cluster/wire"
)

// recordInMemory compacts closed incidents as a record on disk does.
type recordInMemory struct {
	mu         sync.RWMutex
	state      *alerts.State
	entries    []alerts.Entry
	directory  atomic.Pointer[alerts.Directory]
	unreadable atomic.Bool
	reads      atomic.Int64
}

func (r *recordInMemory) open() {
	r.state = alerts.NewState(Cell).CompactWith(alerts.Compaction{Load: r.load, Recent: wire.Packing.Recent})
}

func (r *recordInMemory) load(at []uint64, _ []byte) (out []alerts.Entry, _ error) {
	r.reads.Add(1)
	if r.unreadable.Load() {
		return nil, syscall.EIO
	}
	for _, index := range at {
		out = append(out, r.entries[index-1])
	}
	return out, nil
}

// FailReads makes the compacted incidents of the record unreadable, or readable again.
func (c *Cluster) FailReads(yes bool) { c.record.unreadable.Store(yes) }

// Reads returns how often a compacted incident was read from the record.
func (c *Cluster) Reads() int64 { return c.record.reads.Load() }

// Event returns what a person does at a station, signed there. It follows all recorded events of the incident.
func (c *Cluster) Event(at alerts.StationID, by alerts.PersonID, in alerts.IncidentID, b alerts.Body) alerts.Event {
	c.t.Helper()
	e := alerts.Event{Station: at, Cell: Cell, Incident: in, Actor: by, Kind: b.Kind(), At: time.Now().UTC(), Body: b}
	c.Read(Cell, func(s *alerts.State) {
		e.Client = strconv.FormatUint(s.Index, 10)
		if alerts.InDirectory(e.Kind) {
			e.Saw = s.Directory().LastDecision(alerts.FieldIn(b))
		} else if i, known := s.Incident(in); known {
			e.Prev, e.Saw = i.Heads, i.Latest[alerts.FieldOf(e.Kind)].Event
		}
	})
	c.Rules.MarkSealed(&e)
	e, err := c.identities[at].Sign(e)
	c.must(err)
	return e
}

// Record records an Event, and fails the test unless the rules accept it.
func (c *Cluster) Record(at alerts.StationID, by alerts.PersonID, in alerts.IncidentID, b alerts.Body) alerts.Event {
	c.t.Helper()
	e := c.Event(at, by, in, b)
	if v := c.Judge(e); !v.Accepted() {
		c.t.Fatalf("%s by %s is not accepted: %s", e.Kind, by, v.Code)
	}
	return e
}

// Commit judges the pending events in the order of their arrival. Those that are parked stay pending.
func (c *Cluster) Commit() {
	for _, e := range c.PendingOf(Cell) {
		c.Judge(e)
	}
}

// Judge records an event with its verdict, as a leader does.
func (c *Cluster) Judge(e alerts.Event) alerts.Verdict {
	r, by := &c.record, c.ActorContext(e)
	r.mu.Lock()
	v := c.Rules.Judge(r.state, e, by, time.Now())
	if v.Code == alerts.Duplicate || v.Code == alerts.Parked {
		r.mu.Unlock()
		return v
	}
	entry := alerts.Entry{Epoch: 1, Index: r.state.Index + 1, Event: e, Verdict: v, At: time.Now().UTC(), By: by, Chain: e.ID}
	r.entries = append(r.entries, entry)
	change := r.state.Apply(entry)
	r.directory.Store(r.state.Directory())
	r.mu.Unlock()

	c.mu.Lock()
	c.pending = slices.DeleteFunc(c.pending, func(p alerts.Event) bool { return p.ID == e.ID })
	c.mu.Unlock()
	c.OnRecorded(Cell, change)
	return v
}

// Put makes an event pending until Commit or Judge.
func (c *Cluster) Put(e alerts.Event, _ ...pending.Message) (kept <-chan error, sent int) {
	c.mu.Lock()
	c.pending = append(c.pending, e)
	c.mu.Unlock()
	c.OnPending(e)
	synced := make(chan error, 1)
	synced <- nil
	return synced, len(c.Stations) - 1
}

// The rest is as cluster.Peer describes it. This station leads.

func (c *Cluster) Directory() *alerts.Directory { return c.record.directory.Load() }

func (c *Cluster) Read(cell alerts.CellID, f func(*alerts.State)) bool {
	if cell != Cell {
		return false
	}
	c.record.mu.RLock()
	defer c.record.mu.RUnlock()
	_ = alerts.Try(func() { f(c.record.state) }) // after FailReads, f is abandoned
	return true
}

func (c *Cluster) Entries(cell alerts.CellID, from uint64, most int) (out []alerts.Entry, _ error) {
	c.Read(cell, func(s *alerts.State) {
		rest := c.record.entries[min(max(from, 1)-1, s.Index):]
		out = slices.Clone(rest[:min(most, len(rest))])
	})
	return out, nil
}

func (c *Cluster) EntriesNaming(_ context.Context, cell alerts.CellID, id string, f func(alerts.Entry)) error {
	var all []alerts.Entry
	c.Read(cell, func(*alerts.State) { all = c.record.entries })
	for _, e := range all {
		if bytes.Contains(e.Event.Raw, []byte(id)) {
			f(e)
		}
	}
	return nil
}

func (c *Cluster) Status(cell alerts.CellID) (s record.Status, pending int) {
	self := c.Identity.Station
	c.Read(cell, func(at *alerts.State) {
		s = record.Status{Role: record.Leader, Leader: self, Voters: []alerts.StationID{self}, Epoch: 1, Index: at.Index, Chain: at.Chain}
	})
	return s, len(c.PendingOf(cell))
}

func (c *Cluster) PendingOf(cell alerts.CellID) []alerts.Event {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(c.pending), func(e alerts.Event) bool { return e.Cell != cell })
}

func (c *Cluster) Pending(cell alerts.CellID, in alerts.IncidentID) []alerts.Event {
	return slices.DeleteFunc(c.PendingOf(cell), func(e alerts.Event) bool { return e.Incident != in })
}

func (c *Cluster) Holds(event alerts.Hash) (held, fsynced bool) {
	held = slices.ContainsFunc(c.PendingOf(Cell), func(e alerts.Event) bool { return e.ID == event })
	return held, held
}
