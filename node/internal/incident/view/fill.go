package view

import (
	"cmp"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// Fill builds the view from what this station has stored, before Start.
func (v *View) Fill() {
	v.filledBy = v.rules()
	saved := v.loadHeaders()
	for _, cell := range v.from.KnownCells() {
		v.fillFrom(cell, saved)
	}
	v.refresh()
	v.sortByRecord()
}

// CellOpened has all incidents of a cell built anew after this station began or ceased to follow its record.
func (v *View) CellOpened(cell alerts.CellID) { v.fillFrom(cell, nil) }

// fillFrom marks all known incidents of a cell to be built, except those that are in saved.
func (v *View) fillFrom(cell alerts.CellID, saved *savedHeaders) {
	known := v.incidentsOf(cell)
	var at api.Cursor
	v.from.Read(cell, func(s *alerts.State) {
		at = api.Cursor{Epoch: s.Epoch, Index: s.Index}
		if saved != nil {
			known = append(known, v.restore(saved, s)...)
		} else {
			known = append(known, s.IDs()...)
		}
	})
	for _, e := range v.from.PendingOf(cell) {
		if !alerts.InDirectory(e.Kind) {
			known = append(known, e.Incident)
		}
	}
	for _, id := range known {
		v.markRecorded(cell, id, alerts.PriorityDecision, at) // the same cursor for all
	}
	v.AdvanceRecord(cell, at) // publish a cursor for an empty record too, so that clients ahead of it are not sent stale state
}

// sortByRecord puts the incidents known at the start into recorded order, pending ones last. While a long record is
// loaded, new events arrive in between and would otherwise appear among last week's incidents. Within a cell the
// index decides; the leaders' clocks only interleave cells.
func (v *View) sortByRecord() {
	v.mu.Lock()
	defer v.mu.Unlock()
	order := v.incidents.all()
	slices.SortStableFunc(order, func(a, b *incidentEntry) int {
		x, y := a.first(), b.first()
		if recorded := x.Index > 0; recorded != (y.Index > 0) {
			if recorded {
				return -1
			}
			return 1
		}
		return cmp.Or(cmp.Compare(x.Epoch, y.Epoch), cmp.Compare(x.Index, y.Index))
	})
	latest, when := map[alerts.CellID]time.Time{}, make(map[*incidentEntry]time.Time, len(order))
	for _, e := range order {
		if e.firstIndex == 0 {
			when[e] = endOfTime
			continue
		}
		if at := e.firstAt.time(); at.After(latest[e.Cell]) { // a clock that was set back must not reorder entries
			latest[e.Cell] = at
		}
		when[e] = latest[e.Cell]
	}
	slices.SortStableFunc(order, func(a, b *incidentEntry) int { return when[a].Compare(when[b]) })
	v.incidents.reorder(order)
}

// endOfTime sorts pending incidents after all recorded ones.
var endOfTime = time.Unix(1<<40, 0)
