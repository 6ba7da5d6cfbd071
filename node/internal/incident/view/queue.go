package view

import (
	"context"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// Whoever learns of a change marks the incident, and never waits for its turn: the view rebuilds what is marked when it
// gets to it.

// MarkDirty schedules the rebuild of an incident whose pending events changed. It never blocks.
func (v *View) MarkDirty(cell alerts.CellID, in alerts.IncidentID, priority alerts.Priority) {
	v.markRecorded(cell, in, priority, api.Cursor{})
}

// markRecorded schedules the rebuild of an incident after a recorded entry at a cursor. Entries must come in order.
func (v *View) markRecorded(cell alerts.CellID, in alerts.IncidentID, priority alerts.Priority, at api.Cursor) {
	v.mark(incidentKey{cell, in}, priority, at)
	v.wakeUp()
}

// ShowAlarm is MarkDirty for an alarm, but builds and publishes it on the caller's goroutine if the view has nothing else
// to do: waking another goroutine takes as long as the work. The caller must hold no lock.
func (v *View) ShowAlarm(cell alerts.CellID, in alerts.IncidentID) {
	closed := v.isClosed(in) // building it may have to wait for the disk
	if alone := v.mark(incidentKey{cell, in}, alerts.PriorityAlarm, api.Cursor{}); alone && !closed {
		select {
		case <-v.idle:
			v.refresh()
			v.idle <- struct{}{}
			return
		default:
		}
	}
	v.wakeUp()
}

func (v *View) isClosed(in alerts.IncidentID) bool {
	v.mu.RLock()
	defer v.mu.RUnlock()
	e := v.incidents.entries[in]
	return e != nil && e.incident == nil
}

// mark queues an incident, and reports whether no other one waits.
func (v *View) mark(t incidentKey, priority alerts.Priority, at api.Cursor) (alone bool) {
	v.dirtyMu.Lock()
	defer v.dirtyMu.Unlock()
	if priority == alerts.PriorityAlarm && !v.urgentSet[t] {
		v.urgentSet[t] = true
		v.urgent = append(v.urgent, t)
	}
	if !v.dirtySet[t] {
		v.dirtySet[t] = true
		v.dirty = append(v.dirty, t)
	}
	if v.recordedTo[t.cell].Before(at) {
		v.recordedTo[t.cell] = at
	}
	return len(v.dirty) == 1
}

// EntryRecorded handles a recorded entry. An archived incident leaves the record's state, so its last state is kept
// to be published once.
func (v *View) EntryRecorded(cell alerts.CellID, c alerts.Change) {
	e := c.Entry.Event
	if c.Incident != nil && c.Incident.Status == alerts.StatusArchived {
		v.mu.Lock()
		v.archived[e.Incident] = c.Incident
		v.mu.Unlock()
	}
	v.markRecorded(cell, e.Incident, e.Priority(), api.Cursor{Epoch: c.Entry.Epoch, Index: c.Entry.Index})
}

// AdvanceRecord advances the cursor after an entry that changes no incident.
func (v *View) AdvanceRecord(cell alerts.CellID, at api.Cursor) {
	v.dirtyMu.Lock()
	if v.recordedTo[cell].Before(at) {
		v.recordedTo[cell] = at
	}
	v.dirtyMu.Unlock()
	v.wakeUp()
}

// MarkCellDirty schedules the rebuild of all incidents of a cell whose record dropped entries. The dropped events are
// pending again.
func (v *View) MarkCellDirty(cell alerts.CellID) {
	for _, id := range v.incidentsOf(cell) {
		v.MarkDirty(cell, id, alerts.PriorityDecision)
	}
}

// QueueChange publishes another kind of change after the incidents marked before it.
func (v *View) QueueChange(c api.Change) {
	v.dirtyMu.Lock()
	v.otherChanges = append(v.otherChanges, c)
	v.dirtyMu.Unlock()
	v.wakeUp()
}

// CatchUp returns when all that was marked before the call is published, or when ctx ends.
func (v *View) CatchUp(ctx context.Context) {
	v.dirtyMu.Lock()
	if v.caughtUp == nil {
		v.caughtUp = make(chan struct{})
	}
	caughtUp := v.caughtUp
	v.dirtyMu.Unlock()
	v.wakeUp()
	select {
	case <-caughtUp:
	case <-ctx.Done():
	}
}

func (v *View) wakeUp() {
	select {
	case v.wake <- struct{}{}:
	default:
	}
}

// emptied returns an empty set: the same one, unless it once held so many that its memory is worth freeing.
func emptied(set map[incidentKey]bool) map[incidentKey]bool {
	if len(set) > 1024 {
		return map[incidentKey]bool{}
	}
	clear(set)
	return set
}

// ConfigChanged tells the watchers that other rules or another territory are in force, and has the open incidents built anew:
// audience, requirements and deadlines depend on them.
func (v *View) ConfigChanged() {
	v.QueueChange(api.Change{ConfigChanged: true})
	for _, i := range v.Open() {
		v.MarkDirty(i.Cell, i.ID, alerts.PriorityDecision)
	}
}
