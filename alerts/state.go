package alerts

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
)

// State is the fold of one cell's record: the state after all its entries. It is not safe for concurrent use, but the
// incidents it returns are never changed.
type State struct {
	Cell  CellID
	Epoch uint64
	Index uint64 // of the last applied entry
	Chain Hash

	parent         *State // set in a fork, which reads through to it
	incidents      map[IncidentID]*Incident
	order          []IncidentID                // by first entry; in a fork only its own
	busy           map[PersonID][]IncidentID   // open incidents to which a person is assigned; lists are replaced, never changed
	merged         map[IncidentID][]IncidentID // incidents merged into each one; lists are replaced, never changed; see mergedIDs
	archived       map[IncidentID]*archivedIncident
	compacted      map[IncidentID]*compactedIncident
	recentlyClosed []closedEntry // closed incidents that are not compacted yet, latest last
	compaction     Compaction
	unattached     map[Hash]uint64     // events without an incident, and their indices: refused reports and duplicates of migrated events
	open           map[IncidentID]bool // open incidents; in a fork only those that changed there
	alarms         map[IncidentID]bool // open alarms of this cell
	migrating      map[IncidentID]bool // transferred, but the new cell has not confirmed everything
	directory      *Directory          // nil if this record has no directory events; the value is never changed
	ended          *recordEnd          // nil while the record is open
}

// NewState returns the fold of an empty record.
func NewState(cell CellID) *State {
	return &State{
		Cell: cell, incidents: map[IncidentID]*Incident{}, busy: map[PersonID][]IncidentID{}, unattached: map[Hash]uint64{}, archived: map[IncidentID]*archivedIncident{},
		merged: map[IncidentID][]IncidentID{}, compacted: map[IncidentID]*compactedIncident{},
		open: map[IncidentID]bool{}, alarms: map[IncidentID]bool{}, migrating: map[IncidentID]bool{},
	}
}

// Fork returns a copy for judging a batch of events. Changes to it never affect s.
func (s *State) Fork() *State {
	f := NewState(s.Cell)
	f.Epoch, f.Index, f.Chain, f.parent = s.Epoch, s.Index, s.Chain, s
	f.directory, f.ended = s.directory.branch(), s.ended
	maps.Copy(f.busy, s.busy)
	return f
}

// Snapshot returns a copy that later entries do not change, for long reads that must not block the owner of s.
func (s *State) Snapshot() *State {
	c := *s
	c.incidents, c.compacted, c.archived, c.merged = maps.Clone(s.incidents), maps.Clone(s.compacted), maps.Clone(s.archived), maps.Clone(s.merged)
	c.busy, c.unattached = maps.Clone(s.busy), maps.Clone(s.unattached)
	c.open, c.alarms, c.migrating = maps.Clone(s.open), maps.Clone(s.alarms), maps.Clone(s.migrating)
	c.directory = s.directory.branch()
	c.order, c.recentlyClosed = slices.Clone(s.order), slices.Clone(s.recentlyClosed)
	return &c
}

// Incident returns an incident, or false if it is unknown or archived; see Archived.
func (s *State) Incident(id IncidentID) (*Incident, bool) {
	if s.archived[id] != nil {
		return nil, false
	}
	if i, ok := s.incidents[id]; ok {
		return i, true
	}
	if r := s.compacted[id]; r != nil {
		return s.expand(r), true
	}
	if s.parent != nil {
		return s.parent.Incident(id)
	}
	return nil, false
}

// Incidents yields all incidents that are not archived, by their first entries. Compacted ones are expanded one at a
// time, since all together would not fit into a small station's memory.
func (s *State) Incidents(yield func(*Incident) bool) {
	for _, id := range s.IDs() {
		if i, ok := s.Incident(id); ok && !yield(i) {
			return
		}
	}
}

// IDs returns the ids in the same order, without expanding anything. The slice is valid until the next entry.
func (s *State) IDs() []IncidentID {
	if s.parent == nil {
		return s.order
	}
	return slices.Concat(s.parent.IDs(), s.order)
}

// EntriesBetween returns the entries in a range of indices that are in memory, in order. Entries of archived incidents
// and of no incident are missing.
func (s *State) EntriesBetween(from, upto uint64) (out []Entry) {
	add := func(log []Line) {
		for _, l := range log {
			if from <= l.Index && l.Index <= upto {
				out = append(out, l.Entry)
			}
		}
	}
	if s.directory != nil {
		add(s.directory.Log)
	}
	for _, id := range s.IDs() {
		if r := s.compacted[id]; r != nil && (r.packed == nil || r.entries[len(r.entries)-1].index < from || upto < r.entries[0].index) {
			continue
		}
		if i, ok := s.Incident(id); ok {
			add(i.Log)
		}
	}
	slices.SortFunc(out, func(a, b Entry) int { return cmp.Compare(a.Index, b.Index) })
	return out
}

// Has reports whether the record has event id of incident in.
func (s *State) Has(in IncidentID, id Hash) bool {
	if r := s.compactedOf(in); r != nil {
		return r.has(id) || s.isUnattached(id)
	}
	if i, ok := s.Incident(in); ok && i.Line(id) != nil {
		return true
	}
	if a := s.archivedOf(in); a != nil && a.Known.has(id) {
		return true
	}
	return in == DirectoryID && s.directory != nil && lineOf(s.directory.Log, id) != nil || s.isUnattached(id)
}

// Contains reports whether the incident is in the fold, without loading anything.
func (s *State) Contains(in IncidentID) bool {
	for t := s; t != nil; t = t.parent {
		if t.archived[in] != nil {
			return false
		}
		if t.incidents[in] != nil || t.compacted[in] != nil {
			return true
		}
	}
	return false
}

// Compacted returns the indices of the first and last entry of an incident if it is compacted.
func (s *State) Compacted(in IncidentID) (first, last uint64, is bool) {
	r := s.compacted[in]
	if r == nil {
		return 0, 0, false
	}
	return r.entries[0].index, r.entries[len(r.entries)-1].index, true
}

// Directory returns the directory in this record, or nil if there is none. It is never changed.
func (s *State) Directory() *Directory { return s.directory }

// SealedInto returns the successor cell if the record has ended.
func (s *State) SealedInto() (CellID, bool) {
	if s.ended == nil {
		return "", false
	}
	return s.ended.Into, true
}

// Open returns the open incidents, in the order of their first entries.
func (s *State) Open() (out []*Incident) {
	seen := map[IncidentID]bool{}
	for t := s; t != nil; t = t.parent {
		for id := range t.open {
			if i, ok := s.Incident(id); ok && !seen[id] && !i.Status.Closed() { // a fork may have closed it
				out = append(out, i)
			}
			seen[id] = true
		}
	}
	slices.SortFunc(out, func(a, b *Incident) int { return cmp.Compare(a.Log[0].Index, b.Log[0].Index) })
	return out
}

// OpenAlarms returns the incidents of this cell with an open alarm, in no order. Those that migrated are alarms of
// their new cell.
func (s *State) OpenAlarms() []*Incident {
	out := make([]*Incident, 0, len(s.alarms))
	for id := range s.alarms {
		out = append(out, s.incidents[id])
	}
	return out
}

// MigrationPending returns the transferred incidents that the new cell has not confirmed completely, in no order.
func (s *State) MigrationPending() []*Incident {
	out := make([]*Incident, 0, len(s.migrating))
	for id := range s.migrating {
		out = append(out, s.incidents[id])
	}
	return out
}

func setMember(set map[IncidentID]bool, id IncidentID, in bool) {
	if in {
		set[id] = true
	} else {
		delete(set, id)
	}
}

func (s *State) isUnattached(id Hash) bool {
	_, here := s.unattached[id]
	return here || s.parent != nil && s.parent.isUnattached(id)
}

// Change is the effect of one entry. Incident is the new version of the incident, if the entry belongs to one;
// Directory that of the directory, if it was changed. A duplicate returns the zero Change.
type Change struct {
	Incident  *Incident
	Directory *Directory
	Entry     Entry
}

// Apply applies one entry. It reads nothing but the entry, so that all stations reach the same state regardless of
// their rules, clocks or versions. A duplicate changes nothing.
func (s *State) Apply(e Entry) Change {
	if s.Has(e.Event.Incident, e.Event.ID) {
		return Change{}
	}
	old, known := s.Incident(e.Event.Incident) // before anything changes, see Try
	s.Epoch, s.Index, s.Chain = e.Epoch, e.Index, e.Chain
	if InDirectory(e.Event.Kind) {
		return s.applyDirectory(e)
	}
	migrated, isMigrated := e.Event.Body.(*Migrated)
	opens := e.Verdict.Accepted() && (e.Event.Kind == KindRaised || isMigrated && migrated.Event.Kind == KindRaised)
	switch {
	case isMigrated && (e.Verdict.Code == Same || !e.By.Kind.Trusted()):
		s.unattached[e.Event.ID] = e.Index
		if known && e.Verdict.Code == Same && migrated.Index > old.MigratedFrom[migrated.From] {
			n := *old // the same alert was raised here too: only the migration's progress changes
			n.MigratedFrom = cloned(old.MigratedFrom)
			n.MigratedFrom[migrated.From] = migrated.Index
			s.incidents[n.ID] = &n
			delete(s.compacted, n.ID)
		}
		return Change{Entry: e}
	case !known && (!opens || s.archivedOf(e.Event.Incident) != nil):
		s.unattached[e.Event.ID] = e.Index
		return Change{Entry: e}
	case !known:
		s.order = append(s.order, e.Event.Incident)
	case s.parent != nil:
		old = old.scratch()
	}
	i := old.advance(Line{Entry: e})
	s.incidents[i.ID] = i
	delete(s.compacted, i.ID)
	s.updateBusy(i)
	s.updateMerged(old, i)
	setMember(s.open, i.ID, !i.Status.Closed())
	setMember(s.alarms, i.ID, i.AlarmOpen() && i.Migrated == nil)
	setMember(s.migrating, i.ID, i.MigrationPending())
	if i.leavesFold() {
		s.archive(i)
	} else {
		s.compactOld(i)
	}
	return Change{Incident: i, Entry: e}
}

// applyDirectory applies an entry of the directory, or one that ends the record.
func (s *State) applyDirectory(e Entry) Change {
	s.directory = s.directory.advance(Line{Entry: e})
	if b, ok := e.Event.Body.(*Sealed); ok && e.Verdict.Accepted() {
		s.ended = &recordEnd{Into: b.Into, Ref: Ref{Event: e.Event.ID, At: e.At, Kind: KindSealed}}
	}
	return Change{Entry: e, Directory: s.directory}
}

// updateBusy updates the index of assigned people. Incidents without an alarm do not count: a mediator handles
// several disputes, and leaves them for a fire.
func (s *State) updateBusy(i *Incident) {
	for _, a := range i.Assigned {
		in := s.busy[a.Person]
		switch bound, noted := len(i.Waves) > 0 && i.beforeMerge().keepsAssigned(a.Person), slices.Contains(in, i.ID); {
		case bound && !noted:
			s.busy[a.Person] = append(slices.Clone(in), i.ID)
		case !bound && noted:
			s.busy[a.Person] = slices.DeleteFunc(slices.Clone(in), func(id IncidentID) bool { return id == i.ID })
		}
	}
}

// assignedElsewhere returns the person's assignment to another open alarm, or nil.
func (s *State) assignedElsewhere(who PersonID, in IncidentID) *Ref {
	for _, id := range s.busy[who] {
		if id == in || s.compactedOf(id) != nil && !s.mergedIntoOpen(id) {
			continue // an open alarm must not wait for the disk to give a closed incident
		}
		i, _ := s.Incident(id)
		if root := s.mergeRoot(i); root != i {
			if root == nil {
				continue // archived, or migrated to another cell
			}
			a, answered := root.Answers[who]
			if root.ID == in || root.Status.Closed() || root.Migrated != nil || answered && !a.Coming() || bindingAssignment(s.combined(root), who) == nil {
				continue
			}
		}
		if lost := i.beforeMerge().ActiveAssignment(who); lost != nil {
			return lost
		}
	}
	return nil
}

// ActiveAssignment returns the assignment that keeps a person at an open alarm, or nil. Drills keep nobody.
func (i *Incident) ActiveAssignment(who PersonID) *Ref {
	a := bindingAssignment(i, who)
	if len(i.Waves) == 0 || i.Raised.Drill || a == nil {
		return nil
	}
	return &Ref{Event: a.Event, By: a.By, At: a.At, Kind: KindAssigned}
}

// Hash returns a hash of the whole state. It is equal at every station after the same entry.
func (s *State) Hash() Hash {
	h, _ := s.HashWhile(func() bool { return true })
	return h
}

// HashWhile is Hash that stops, and returns false, as soon as the hash is not wanted any more. Every closed incident is
// loaded, so a county's month takes many seconds.
func (s *State) HashWhile(wanted func() bool) (Hash, bool) {
	h := sha256.New()
	enc := json.NewEncoder(h)
	fmt.Fprintf(h, "%q %d %d %s\n", s.Cell, s.Epoch, s.Index, s.Chain)
	for i := range s.Incidents {
		if !wanted() {
			return Hash{}, false
		}
		// Event.Check guarantees finite numbers and years of four digits, so encoding always succeeds and is
		// deterministic.
		if err := enc.Encode(i); err != nil {
			panic("alerts: an incident does not encode: " + err.Error())
		}
	}
	if err := s.hashArchived(enc.Encode); err != nil {
		panic("alerts: an archived incident does not encode: " + err.Error())
	}
	if s.directory != nil {
		if err := enc.Encode(struct {
			*Directory
			*recordEnd
		}{s.directory, s.ended}); err != nil {
			panic("alerts: a directory does not encode: " + err.Error())
		}
	}
	return Hash(h.Sum(nil)), true
}
