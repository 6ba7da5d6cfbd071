package view

import (
	"cmp"
	"slices"
	"time"

	"github.com/google/btree"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// incidentIndex holds the view's incidents. Most of them are over: whoever looks for the open, changed or due ones
// finds them here without walking over the others. Only put, remove and reorder change it, so no index can be
// forgotten.
type incidentIndex struct {
	entries map[alerts.IncidentID]*incidentEntry
	inOrder *entryTree // all, in order of first sight
	open    *entryTree // those that are not closed, in the same order
	unsure  *entryTree // those with events that are not recorded, in the same order
	changed *entryTree // all, by cell and last recorded entry
	due     *entryTree // those with an agenda, by its first task
	checks  *entryTree // those with deadlines, by the next one
	linked  *entryTree // those found during another one or merged into it, in order of first sight
	last    uint64     // sight of the latest incident
	kinds   map[entryKind]*entryKind
}

type entryTree = btree.BTreeG[*incidentEntry]

// entriesPerNode is a trade between memory and speed: a node fills one or two cache pages.
const entriesPerNode = 64

func newIncidentIndex() *incidentIndex {
	tree := func(key func(a, b *incidentEntry) int) *entryTree {
		return btree.NewG(entriesPerNode, func(a, b *incidentEntry) bool { return cmp.Or(key(a, b), cmp.Compare(a.sight, b.sight)) < 0 })
	}
	bySight := func(_, _ *incidentEntry) int { return 0 }
	return &incidentIndex{
		entries: map[alerts.IncidentID]*incidentEntry{}, kinds: map[entryKind]*entryKind{},
		inOrder: tree(bySight), open: tree(bySight), unsure: tree(bySight), linked: tree(bySight),
		changed: tree(func(a, b *incidentEntry) int {
			return cmp.Or(cmp.Compare(a.Cell, b.Cell), cmp.Compare(a.LastEpoch, b.LastEpoch), cmp.Compare(a.lastIndex, b.lastIndex))
		}),
		due:    tree(func(a, b *incidentEntry) int { return cmp.Compare(a.due, b.due) }),
		checks: tree(func(a, b *incidentEntry) int { return cmp.Compare(a.nextCheck, b.nextCheck) }),
	}
}

// put adds an incident, or replaces what was known of it. Its place in the order of first sight stays.
func (x *incidentIndex) put(e *incidentEntry) {
	if was := x.entries[e.id]; was != nil {
		e.sight = was.sight
		x.unlink(was)
	} else {
		x.last++
		e.sight = x.last
	}
	x.entries[e.id] = e
	x.link(e)
}

func (x *incidentIndex) remove(in alerts.IncidentID) {
	if was := x.entries[in]; was != nil {
		x.unlink(was)
		delete(x.entries, in)
	}
}

// treesOf returns the trees that an entry belongs to.
func (x *incidentIndex) treesOf(e *incidentEntry) []*entryTree {
	trees := append(make([]*entryTree, 0, 7), x.inOrder, x.changed)
	if !e.Status.Closed() {
		trees = append(trees, x.open)
	}
	if e.Provisional {
		trees = append(trees, x.unsure)
	}
	if e.FoundDuring != "" || e.MergedInto != "" {
		trees = append(trees, x.linked)
	}
	if e.due != noMoment {
		trees = append(trees, x.due)
	}
	if e.nextCheck != noMoment {
		trees = append(trees, x.checks)
	}
	return trees
}

func (x *incidentIndex) link(e *incidentEntry) {
	for _, t := range x.treesOf(e) {
		t.ReplaceOrInsert(e)
	}
}

func (x *incidentIndex) unlink(e *incidentEntry) {
	for _, t := range x.treesOf(e) {
		t.Delete(e)
	}
}

// reorder replaces the order of first sight. order must hold every incident once.
func (x *incidentIndex) reorder(order []*incidentEntry) {
	if slices.IsSortedFunc(order, func(a, b *incidentEntry) int { return cmp.Compare(a.sight, b.sight) }) {
		return
	}
	for _, t := range []*entryTree{x.inOrder, x.changed, x.open, x.unsure, x.linked, x.due, x.checks} {
		t.Clear(false)
	}
	x.last = 0
	for _, e := range order {
		x.last++
		e.sight = x.last
		x.link(e)
	}
}

// all returns the entries in order of first sight.
func (x *incidentIndex) all() []*incidentEntry { return entriesOf(x.inOrder) }

func entriesOf(t *entryTree) []*incidentEntry {
	out := make([]*incidentEntry, 0, t.Len())
	t.Ascend(func(e *incidentEntry) bool { out = append(out, e); return true })
	return out
}

// until returns the entries of a tree that is ordered by time, up to a time.
func until(t *entryTree, at time.Time, timeOf func(*incidentEntry) moment) (out []*incidentEntry) {
	t.Ascend(func(e *incidentEntry) bool {
		if timeOf(e) > momentOf(at) {
			return false
		}
		out = append(out, e)
		return true
	})
	return out
}

// changedAfter returns a cell's entries whose last recorded entry is after a cursor, in the order of the record.
func (x *incidentIndex) changedAfter(cell alerts.CellID, c api.Cursor) []*incidentEntry {
	return x.changedFrom(cell, alerts.EntryPosition{Epoch: c.Epoch, Index: c.Index + 1})
}

// ofCell returns the entries that a cell holds.
func (x *incidentIndex) ofCell(cell alerts.CellID) []*incidentEntry {
	return x.changedFrom(cell, alerts.EntryPosition{})
}

func (x *incidentIndex) changedFrom(cell alerts.CellID, at alerts.EntryPosition) (out []*incidentEntry) {
	from := &incidentEntry{entryKind: &entryKind{Cell: cell, LastEpoch: at.Epoch}, lastIndex: at.Index}
	x.changed.AscendGreaterOrEqual(from, func(e *incidentEntry) bool {
		if e.Cell != cell {
			return false
		}
		out = append(out, e)
		return true
	})
	return out
}
