package view

import (
	"cmp"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// Shown returns an incident as it was last published. Loading a closed one takes some tenths of a millisecond.
func (v *View) Shown(id alerts.IncidentID) (*alerts.Incident, bool) {
	v.mu.RLock()
	s, cellsOf := v.incidents.entries[id], v.cellsOfLocked(id)
	var late *alerts.Incident // held back: not published yet, but available on request
	for t, l := range v.heldBack {
		if t.in == id {
			late = l.incident
		}
	}
	v.mu.RUnlock()
	switch {
	case s == nil:
		return late, late != nil
	case s.incident != nil:
		return s.incident, true
	}
	if i := s.released.Value(); i != nil && (v.attachments == nil || v.attachments.InMemory(i)) {
		return i, true
	}
	i := v.assemble(cellsOf, id)
	if i == nil {
		return nil, false
	}
	// Events may have arrived since the entry was built. Store the newer state: the next reader must not see an older
	// one.
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.incidents.entries[id] == s {
		now := v.incidents.newEntry(v.rules(), i)
		v.linkMergesLocked(s, now)
		v.incidents.put(now)
	}
	return i, true
}

// assemble builds an incident from the records and pending events of its cells; nil if nothing is known.
func (v *View) assemble(cells []alerts.CellID, in alerts.IncidentID) *alerts.Incident {
	h := incidentCopies{follows: v.follows}
	v.mu.RLock()
	if s := v.incidents.entries[in]; s != nil {
		h.shownCell = s.Cell
	}
	v.mu.RUnlock()
	for _, cell := range cells {
		if i, ok := v.Build(cell, in); ok {
			h.copies = append(h.copies, i)
		}
	}
	i := v.markedRecorded(h.current())
	if i != nil {
		i = i.WithMerged(v.allMergedInto(in)).WithHold()
	}
	return v.filled(i)
}

// markedRecorded marks an incident as recorded if followers of its cell confirm all its events: this station does not
// follow the cell, or is behind.
func (v *View) markedRecorded(i *alerts.Incident) *alerts.Incident {
	if i == nil || !i.Provisional() {
		return i
	}
	unsure := func(l *alerts.Line) bool {
		return l.Provisional && !v.from.Confirmed(l.Event.ID) && (l.Origin == nil || !v.from.Confirmed(l.Origin.Event))
	}
	if i.HasLine(unsure) {
		return i
	}
	out := *i
	out.KnownRecorded = true
	return &out
}

// MaxMergeDepth limits how far merges are followed: pending merges may form a cycle until one is refused.
const MaxMergeDepth = 16

// allMergedInto returns the incidents that were merged into one, directly or through others.
func (v *View) allMergedInto(in alerts.IncidentID) (out []*alerts.Incident) {
	v.mu.RLock()
	ids := []alerts.IncidentID{in}
	cellsOf := map[alerts.IncidentID][]alerts.CellID{}
	for k := 0; k < len(ids); k++ {
		for _, id := range v.mergedFrom[ids[k]] {
			if !slices.Contains(ids, id) {
				ids = append(ids, id)
				cellsOf[id] = v.cellsOfLocked(id)
			}
		}
	}
	v.mu.RUnlock()
	for _, id := range ids[1:] {
		for _, cell := range cellsOf[id] {
			if i, ok := v.Build(cell, id); ok && i.Migrated == nil {
				out = append(out, i)
				break
			}
		}
	}
	return out
}

// linkMergesLocked updates which incident was merged into which and marks the targets dirty: they show the clues of
// merged incidents. The caller holds mu.
func (v *View) linkMergesLocked(before, now *incidentEntry) {
	if before != nil && before.MergedInto != "" && (now == nil || before.MergedInto != now.MergedInto) {
		left := slices.DeleteFunc(slices.Clone(v.mergedFrom[before.MergedInto]), func(id alerts.IncidentID) bool { return id == before.id })
		if v.mergedFrom[before.MergedInto] = left; len(left) == 0 {
			delete(v.mergedFrom, before.MergedInto)
		}
		v.markTargetsDirtyLocked(before)
	}
	if now == nil || now.MergedInto == "" || before != nil && before.MergedInto == now.MergedInto && before.last() == now.last() && before.Provisional == now.Provisional {
		return
	}
	if !slices.Contains(v.mergedFrom[now.MergedInto], now.id) {
		v.mergedFrom[now.MergedInto] = append(slices.Clone(v.mergedFrom[now.MergedInto]), now.id)
	}
	v.markTargetsDirtyLocked(now)
}

// markTargetsDirtyLocked marks the incident that e was merged into, and those that this one was. The caller holds mu.
func (v *View) markTargetsDirtyLocked(e *incidentEntry) {
	for n, at := 0, e; n < MaxMergeDepth && at != nil && at.MergedInto != ""; n, at = n+1, v.incidents.entries[at.MergedInto] {
		v.MarkDirty(e.Cell, at.MergedInto, alerts.PriorityDecision)
	}
}

// Header returns an incident's header without building the incident.
func (v *View) Header(id alerts.IncidentID) (alerts.IncidentHeader, bool) {
	v.mu.RLock()
	defer v.mu.RUnlock()
	if s := v.incidents.entries[id]; s != nil {
		return s.header(), true
	}
	return alerts.IncidentHeader{}, false
}

// Headers returns the headers of all incidents, in the order in which this station first saw them.
func (v *View) Headers() []alerts.IncidentHeader {
	return v.HeadersWhere(func(*alerts.IncidentHeader) bool { return true })
}

// HeadersWhere returns the headers that want accepts, in the same order. want runs under the view's lock.
func (v *View) HeadersWhere(want func(*alerts.IncidentHeader) bool) (out []alerts.IncidentHeader) {
	v.mu.RLock()
	defer v.mu.RUnlock()
	v.incidents.inOrder.Ascend(func(e *incidentEntry) bool {
		if h := e.header(); want(&h) {
			out = append(out, h)
		}
		return true
	})
	return out
}

// HeadersBefore returns one page of up to limit headers, the latest first. The page begins with the incident that this station saw
// just before the incident in, or with the latest one if in is empty. If open is true, it leaves out closed incidents.
func (v *View) HeadersBefore(in alerts.IncidentID, open bool, limit int) (out []alerts.IncidentHeader) {
	v.mu.RLock()
	defer v.mu.RUnlock()
	tree := v.incidents.inOrder
	if open {
		tree = v.incidents.open
	}
	take := func(e *incidentEntry) bool {
		if e.id != in {
			out = append(out, e.header())
		}
		return len(out) < limit
	}
	if from := v.incidents.entries[in]; from != nil {
		tree.DescendLessOrEqual(from, take)
	} else if in == "" {
		tree.Descend(take)
	}
	return out
}

// ChangedSince returns the headers of the incidents that changed after the cursors of their cells. Where a cell has no
// cursor, those that are not closed count.
func (v *View) ChangedSince(after map[alerts.CellID]api.Cursor) (out []alerts.IncidentHeader) {
	v.mu.RLock()
	defer v.mu.RUnlock()
	for cell, c := range after {
		for _, e := range v.incidents.changedAfter(cell, c) {
			if !e.Provisional {
				out = append(out, e.header())
			}
		}
	}
	v.incidents.unsure.Ascend(func(e *incidentEntry) bool {
		if _, asked := after[e.Cell]; asked {
			out = append(out, e.header())
		}
		return true
	})
	v.incidents.open.Ascend(func(e *incidentEntry) bool {
		if _, asked := after[e.Cell]; !asked {
			out = append(out, e.header())
		}
		return true
	})
	return v.withMergeTargetsLocked(out)
}

// withMergeTargetsLocked adds to changed incidents those that they are or were merged into, which have changed with them but have
// no entry for it. The caller holds mu.
func (v *View) withMergeTargetsLocked(changed []alerts.IncidentHeader) []alerts.IncidentHeader {
	add := func(id alerts.IncidentID) {
		if e := v.incidents.entries[id]; e != nil && !slices.ContainsFunc(changed, func(h alerts.IncidentHeader) bool { return h.ID == id }) {
			changed = append(changed, e.header())
		}
	}
	for k := 0; k < len(changed); k++ {
		add(changed[k].MergedInto)
		if i := v.incidents.entries[changed[k].ID].incident; i != nil && i.Latest[alerts.FieldDuplicate].Kind == alerts.KindUnmerged {
			for _, l := range i.Log {
				if b, ok := l.Event.Body.(*alerts.Merged); ok {
					add(b.Into)
				}
			}
		}
	}
	return changed
}

// Linked returns the headers of the incidents that were found during another one or merged into it.
func (v *View) Linked() []alerts.IncidentHeader {
	v.mu.RLock()
	defer v.mu.RUnlock()
	return headersOf(entriesOf(v.incidents.linked))
}

// DueBefore returns the headers of the incidents whose agenda has a task until then, the earliest first.
func (v *View) DueBefore(at time.Time) []alerts.IncidentHeader {
	v.mu.RLock()
	defer v.mu.RUnlock()
	return headersOf(until(v.incidents.due, at, func(e *incidentEntry) moment { return e.due }))
}

// ChecksBefore returns the headers of the incidents with a deadline until then, the earliest first.
func (v *View) ChecksBefore(at time.Time) []alerts.IncidentHeader {
	v.mu.RLock()
	defer v.mu.RUnlock()
	return headersOf(until(v.incidents.checks, at, func(e *incidentEntry) moment { return e.nextCheck }))
}

// MergedIntoAbsent returns the headers of the incidents that were merged into one that is not shown here.
// An archived incident that came from another cell stays in the view, and counts as absent.
func (v *View) MergedIntoAbsent() (out []alerts.IncidentHeader) {
	v.mu.RLock()
	defer v.mu.RUnlock()
	for into, merged := range v.mergedFrom {
		if e := v.incidents.entries[into]; e != nil && e.header().Status != alerts.StatusArchived {
			continue
		}
		for _, id := range merged {
			if e := v.incidents.entries[id]; e != nil {
				out = append(out, e.header())
			}
		}
	}
	slices.SortFunc(out, func(a, b alerts.IncidentHeader) int { return cmp.Compare(a.ID, b.ID) })
	return out
}

func headersOf(list []*incidentEntry) []alerts.IncidentHeader {
	out := make([]alerts.IncidentHeader, len(list))
	for k, e := range list {
		out[k] = e.header()
	}
	return out
}

// Count returns how many incidents are shown.
func (v *View) Count() int {
	v.mu.RLock()
	defer v.mu.RUnlock()
	return v.incidents.inOrder.Len()
}

// CountOpen returns how many of them are not closed.
func (v *View) CountOpen() int {
	v.mu.RLock()
	defer v.mu.RUnlock()
	return v.incidents.open.Len()
}

// Open returns the incidents that are not closed, in the order in which this station first saw them.
func (v *View) Open() []*alerts.Incident {
	v.mu.RLock()
	defer v.mu.RUnlock()
	out := make([]*alerts.Incident, 0, v.incidents.open.Len())
	v.incidents.open.Ascend(func(e *incidentEntry) bool { out = append(out, e.incident); return true })
	return out
}
