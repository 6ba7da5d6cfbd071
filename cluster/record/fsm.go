package record

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"sync/atomic"

	"github.com/hashicorp/raft"

	"hivemesh/alerts"
	"hivemesh/cluster/wire"
)

// fsm applies raft's committed batches to the fold. It tracks its own head from raft's log alone: the fold may be
// ahead through the stream, even in the midst of a batch, and whether a batch counts must not depend on that.
type fsm struct {
	*fold
	epochID      alerts.Hash // of the replica's epoch
	applied      Head
	appliedIndex atomic.Uint64 // applied.Index, for other goroutines
	snapshotAt   atomic.Uint64 // applied.Index at the latest snapshot
	onlyVoter    func() bool   // whether no other station votes
}

// newFSM starts at the base of the replica's epoch.
func newFSM(r *replica) *fsm {
	return &fsm{fold: r.fold, epochID: r.epoch.id, applied: r.epoch.withEpoch(r.epoch.Base), onlyVoter: func() bool { return len(r.raftVoters()) == 1 }}
}

// upToDate reports whether the fold has all that raft has applied here. A station that lost entries, or whose disk
// takes none, gets them through the stream and must not lead until then.
func (m *fsm) upToDate() bool { return m.Head().Index >= m.appliedIndex.Load() }

// Apply implements raft.FSM. The response is an error, or nil: the batch was applied, or skipped at every station
// because it was logged twice or by a deposed leader.
func (m *fsm) Apply(l *raft.Log) any {
	b, err := decodeBatch(l.Data)
	if err != nil {
		return m.Stop(fmt.Errorf("raft log %d: %w", l.Index, err))
	}
	if b.PrevIndex != m.applied.Index || b.PrevChain != m.applied.Chain {
		return nil
	}
	err = m.Append(m.epochID, b.PrevIndex, b.PrevChain, b.Entries)
	if errors.Is(err, ErrStaleEpoch) {
		return err // this replica is about to be closed
	}
	if err != nil && !errors.Is(err, errGap) && !errors.Is(err, errWriteBacklog) {
		return m.Stop(fmt.Errorf("raft log %d: %w", l.Index, err))
	}
	for _, e := range b.Entries {
		m.applied = Head{Epoch: m.applied.Epoch, Index: m.applied.Index + 1, Chain: wire.Chain(m.applied.Chain, e)}
	}
	m.appliedIndex.Store(m.applied.Index)
	if err != nil {
		return err
	}
	return nil
}

// snapshotHeader is the content of a raft snapshot: a position in the record. The entries are in the record's own
// store, and a voter that lacks them gets them through the stream, like any follower. Only a single voter, which has
// nobody to ask, adds its entries to the snapshot as a second copy.
type snapshotHeader struct {
	Version uint64        `cbor:"1,keyasint"`
	Cell    alerts.CellID `cbor:"2,keyasint"`
	Epoch   uint64        `cbor:"3,keyasint"`
	Index   uint64        `cbor:"4,keyasint"`
	Chain   alerts.Hash   `cbor:"5,keyasint"`
}

const snapshotVersion = 1

// snapshot is the record up to a head.
type snapshot struct {
	fold        *fold
	head        Head
	withEntries bool // a single voter's second copy
}

// Snapshot implements raft.FSM.
func (m *fsm) Snapshot() (raft.FSMSnapshot, error) {
	if err := m.Err(); err != nil {
		return nil, err // raft would drop logs that a halted record has not applied
	}
	if !m.upToDate() {
		return nil, fmt.Errorf("%w: raft has applied entry %d", errGap, m.applied.Index)
	}
	m.snapshotAt.Store(m.applied.Index)
	return snapshot{m.fold, m.applied, m.onlyVoter()}, nil
}

// Persist implements raft.FSMSnapshot.
func (s snapshot) Persist(sink raft.SnapshotSink) error {
	if err := s.write(sink); err != nil {
		return errors.Join(err, sink.Cancel())
	}
	return sink.Close()
}

func (s snapshot) write(w io.Writer) error {
	if err := s.fold.store.Sync(); err != nil { // raft drops the logs that the snapshot covers
		return err
	}
	err := wire.WriteFrame(w, snapshotHeader{Version: snapshotVersion, Cell: s.fold.cell, Epoch: s.head.Epoch, Index: s.head.Index, Chain: s.head.Chain})
	if err != nil || !s.withEntries {
		return err
	}
	return s.fold.store.pages(s.head.Index, func(list [][]byte) error { return wire.WriteFrame(w, list) })
}

// Release implements raft.FSMSnapshot.
func (snapshot) Release() {}

// readSnapshotHeader reads the header and checks that it is of this cell.
func (f *fold) readSnapshotHeader(r *bufio.Reader) (Head, error) {
	var h snapshotHeader
	if err := wire.ReadFrame(r, &h); err != nil {
		return Head{}, fmt.Errorf("snapshot: %w", err)
	}
	if h.Version != snapshotVersion || h.Cell != f.cell {
		return Head{}, fmt.Errorf("snapshot of version %d, cell %q; want version %d, cell %q", h.Version, h.Cell, snapshotVersion, f.cell)
	}
	return Head{Epoch: h.Epoch, Index: h.Index, Chain: h.Chain}, nil
}

// Restore implements raft.FSM. The fold has the entries already, unless its file was damaged since; then those in the
// snapshot are used, if there are any. What is still missing comes through the stream, and this voter does not lead
// until then.
func (m *fsm) Restore(from io.ReadCloser) error {
	defer from.Close()
	if m.Err() != nil {
		return nil // the record is halted and Status reports it; an error here would keep the station from starting
	}
	r := bufio.NewReader(from)
	to, err := m.readSnapshotHeader(r)
	if err != nil {
		return err
	}
	var at uint64
	var chain alerts.Hash
	for m.Head().Index < to.Index {
		var list [][]byte
		if wire.ReadFrame(r, &list) != nil || len(list) == 0 || m.Append(m.epochID, at, chain, list) != nil {
			break
		}
		for _, b := range list {
			chain = wire.Chain(chain, b)
		}
		at += uint64(len(list))
	}
	m.applied = to
	m.appliedIndex.Store(to.Index)
	m.snapshotAt.Store(to.Index)
	return m.Verify(to)
}

// checkSnapshot reports whether all entries that a snapshot covers are on disk here. Until then a snapshot from the
// leader is refused, and sent again: once it is installed, the other voters count on this one for all of it.
func (f *fold) checkSnapshot(snapshot []byte) error {
	h, err := f.readSnapshotHeader(bufio.NewReader(bytes.NewReader(snapshot)))
	if err != nil {
		return err
	}
	if kept := f.store.DurableIndex(); kept < h.Index {
		return fmt.Errorf("%w: the snapshot covers %d entries, %d are on disk here", errGap, h.Index, kept)
	}
	return f.Verify(h)
}
