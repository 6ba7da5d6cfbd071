package alerts

import (
	"errors"
	"fmt"
	"slices"
)

// Most incidents in a fold are closed but not archived yet, about a month of them, and are rarely read. Of each the
// fold keeps only which entries it has. When somebody needs more, its entries are loaded and folded again.

// Compaction says where the entries of closed incidents are meanwhile.
type Compaction struct {
	Pack func([]Entry) []byte // keeps them in memory; nil: Load has them from elsewhere

	// Load returns the entries with these indices, Chain included; packed is what Pack returned for them. If it fails,
	// whatever needs the incident is abandoned, see Try.
	Load func(at []uint64, packed []byte) ([]Entry, error)

	Recent int // number of recently closed incidents that stay whole, since receipts, the check and the follow-up call still come
}

// ErrOtherEntries says that the entries which were loaded for an incident are not its own: the record was cut off and
// continued differently since.
var ErrOtherEntries = errors.New("the record has other entries there now")

// notLoaded is the panic by which a State gives up when Compaction.Load fails. Only Try recovers it.
type notLoaded struct{ error }

// Try runs f, which reads a State or applies an entry to it, and returns the error where the entries of a closed
// incident could not be loaded. Then f was abandoned there, and the State is unchanged.
func Try(f func()) (err error) {
	defer func() {
		switch p := recover().(type) {
		case nil:
		case notLoaded:
			err = p.error
		default:
			panic(p)
		}
	}()
	f()
	return nil
}

// compactedIncident is what the fold keeps of a closed incident.
type compactedIncident struct {
	entries []entryRef // in their order
	packed  []byte     // see Compaction.Pack
}

// entryRef names an entry and its event. Half of the event's hash tells it from every other: nobody can make two events
// that share it.
type entryRef struct {
	index uint64
	event [16]byte
}

func refOfEntry(e *Entry) entryRef { return entryRef{e.Index, [16]byte(e.Event.ID[:16])} }

func (r *compactedIncident) has(event Hash) bool {
	return slices.ContainsFunc(r.entries, func(e entryRef) bool { return e.event == [16]byte(event[:16]) })
}

// closedEntry is an incident that was closed after the entry with this index.
type closedEntry struct {
	in    IncidentID
	index uint64
}

// CompactWith makes the fold keep closed incidents compacted. Apart from speed, and from what Try says, readers notice
// no difference.
func (s *State) CompactWith(p Compaction) *State {
	s.compaction = p
	return s
}

// LoadWith returns s for a reader who loads entries in a way of their own. It shares everything else with s.
func (s *State) LoadWith(load func(at []uint64, packed []byte) ([]Entry, error)) *State {
	c := *s
	c.compaction.Load = load
	return &c
}

// compactable reports whether the incident is only read by id from now on. One that migrated between cells is still
// read until the migration is complete, and one that was merged as long as the other is open.
func (s *State) compactable(i *Incident) bool {
	if !i.Status.Closed() || i.Migrated != nil || len(i.MigratedFrom) > 0 || i.MigrationAcked > 0 {
		return false
	}
	root := i
	for root != nil && root.MergedInto != "" { // judgeMerged prevents cycles
		root = s.incidents[root.MergedInto]
	}
	return root == nil || root.Status.Closed()
}

// compactOld compacts the incidents that have been closed for long enough; i is the one that changed last.
func (s *State) compactOld(i *Incident) {
	if s.compaction.Load == nil || !s.compactable(i) {
		return
	}
	s.noteClosed(i)
	for len(s.recentlyClosed) > s.compaction.Recent {
		q := s.recentlyClosed[0]
		s.recentlyClosed = s.recentlyClosed[1:]
		if i := s.incidents[q.in]; i != nil && s.compactable(i) && i.Log[len(i.Log)-1].Index == q.index {
			s.compact(i)
		}
	}
}

// noteClosed has an incident and those merged into it compacted later.
func (s *State) noteClosed(i *Incident) {
	s.recentlyClosed = append(s.recentlyClosed, closedEntry{i.ID, i.Log[len(i.Log)-1].Index})
	for _, id := range s.merged[i.ID] {
		if m := s.incidents[id]; m != nil {
			s.noteClosed(m)
		}
	}
}

func (s *State) compact(i *Incident) {
	r := &compactedIncident{entries: make([]entryRef, len(i.Log))}
	for k := range i.Log {
		r.entries[k] = refOfEntry(&i.Log[k].Entry)
	}
	if s.compaction.Pack != nil {
		entries := make([]Entry, len(i.Log))
		for k, l := range i.Log {
			entries[k] = l.Entry
		}
		r.packed = s.compaction.Pack(entries)
	}
	s.compacted[i.ID] = r
	delete(s.incidents, i.ID)
}

// expand folds a compacted incident again.
func (s *State) expand(r *compactedIncident) *Incident {
	at := make([]uint64, len(r.entries))
	for k, e := range r.entries {
		at[k] = e.index
	}
	entries, err := s.compaction.Load(at, r.packed)
	if err == nil && !slices.EqualFunc(entries, r.entries, func(e Entry, ref entryRef) bool { return refOfEntry(&e) == ref }) {
		err = ErrOtherEntries
	}
	if err != nil {
		panic(notLoaded{fmt.Errorf("load a closed incident: %w", err)})
	}
	return foldEntries(entries)
}

// compactedOf returns what is kept of an incident if it is compacted, or nil.
func (s *State) compactedOf(in IncidentID) *compactedIncident {
	for ; s != nil; s = s.parent {
		if r := s.compacted[in]; r != nil || s.incidents[in] != nil || s.archived[in] != nil {
			return r
		}
	}
	return nil
}

// Find returns the entry of an event that belongs to one of these incidents. Of a compacted one it is loaded only where
// it is found.
func (s *State) Find(event Hash, among []IncidentID) (Entry, bool) {
	for _, id := range among {
		if r := s.compacted[id]; r != nil && !r.has(event) {
			continue
		}
		if i, ok := s.Incident(id); ok {
			if l := i.Line(event); l != nil {
				return l.Entry, true
			}
		}
	}
	return Entry{}, false
}
