package view

import (
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// rebuild builds an incident anew and returns the change to publish.
func (v *View) rebuild(t incidentKey) (api.Change, bool) {
	v.mu.Lock()
	cells, was := slices.Clone(v.cellsOfLocked(t.in)), v.incidents.entries[t.in]
	archived := v.archived[t.in]
	if !slices.Contains(cells, t.cell) {
		cells = append(cells, t.cell)
		v.cellsOf[t.in] = cells
	}
	v.mu.Unlock()
	i := v.assemble(cells, t.in)
	if i == nil && v.recorded(cells, t.in) {
		v.rebuildLater(t)
		return api.Change{}, false
	}
	if i == nil {
		c, changed := v.removeIncident(t.in)
		if changed && c.Incident.Status == alerts.StatusArchived { // as the record had it: without its texts and merged reports
			c.Incident = v.filled(c.Incident.WithMerged(v.allMergedInto(t.in)))
		}
		return c, changed
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	for v.incidents.entries[t.in] != was { // a reader has built it meanwhile, perhaps with newer events
		was = v.incidents.entries[t.in]
		v.mu.Unlock()
		i = v.assemble(cells, t.in)
		v.mu.Lock()
	}
	if i == nil {
		return api.Change{}, false // gone meanwhile, and marked dirty again
	}
	if v.holdBackLocked(t, i) {
		return api.Change{}, false // published later
	}
	s := v.incidents.newEntry(v.rules(), i)
	v.linkMergesLocked(was, s)
	v.incidents.put(s)
	if s.incident == nil {
		v.unsaved++
	}
	if len(cells) == 1 && cells[0] == s.Cell {
		delete(v.cellsOf, t.in)
	} else {
		v.cellsOf[t.in] = cells
	}
	if v.archived[t.in] == archived { // otherwise it was archived meanwhile, and the next rebuild publishes that
		delete(v.archived, t.in)
	}
	if at := (api.Cursor{Epoch: s.LastEpoch, Index: s.lastIndex}); v.shownTo[i.Cell].Before(at) {
		v.shownTo[i.Cell] = at
	}
	return api.Change{Incident: i, Cursor: v.cursorLocked(i.Cell)}, true
}

// recorded reports whether the record of a cell has the incident, which the disk may not give at the moment.
func (v *View) recorded(cells []alerts.CellID, in alerts.IncidentID) (is bool) {
	for _, cell := range cells {
		v.from.Read(cell, func(s *alerts.State) { is = is || s.Contains(in) })
	}
	return is
}

// Unread reports whether an incident is on the record although it is not shown: the disk does not give it at the moment.
func (v *View) Unread(in alerts.IncidentID) bool {
	v.mu.RLock()
	cells := slices.Clone(v.cellsOfLocked(in))
	v.mu.RUnlock()
	return v.recorded(cells, in)
}

// maxVanished bounds View.vanished. Most of its incidents went with a snapshot or an expelled station, and no last state follows.
const maxVanished = 1024

// removeIncident drops an incident of which nothing is known any more and returns its last change: that it was
// archived or, if its events came from an expelled station, that its alarm has ended, so that devices stop sounding.
func (v *View) removeIncident(in alerts.IncidentID) (api.Change, bool) {
	v.mu.Lock()
	defer v.mu.Unlock()
	before, over := v.incidents.entries[in], v.archived[in]
	delete(v.archived, in)
	v.linkMergesLocked(before, nil)
	v.dropLocked(in)                  // also if only later events arrived, without the raising one
	if before != nil && over == nil { // the record applies an entry a moment before it tells of it
		if len(v.vanished) >= maxVanished {
			clear(v.vanished)
		}
		v.vanished[in] = true
	}
	switch {
	case before == nil && (over == nil || !v.vanished[in]):
		return api.Change{}, false
	case over == nil && (before.incident == nil || !before.incident.AlarmOpen()):
		return api.Change{}, false
	case over == nil:
		i := *before.incident
		i.Ended = &alerts.Ref{Kind: alerts.KindStoodDown, By: i.RaisedBy, At: v.now()}
		over = &i
	}
	return api.Change{Incident: over, Cursor: v.cursorLocked(over.Cell)}, true
}

// dropLocked forgets an archived incident, or an ended alarm of a cell that is not followed. The caller holds mu.
func (v *View) dropLocked(in alerts.IncidentID) {
	for _, cell := range v.cellsOfLocked(in) {
		delete(v.heldBack, incidentKey{cell, in})
	}
	delete(v.cellsOf, in)
	v.incidents.remove(in)
}

// incidentsOf returns the incidents known in a cell.
func (v *View) incidentsOf(cell alerts.CellID) []alerts.IncidentID {
	v.mu.RLock()
	defer v.mu.RUnlock()
	var out []alerts.IncidentID
	for in, cells := range v.cellsOf {
		if slices.Contains(cells, cell) {
			out = append(out, in)
		}
	}
	for _, e := range v.incidents.ofCell(cell) {
		if _, listed := v.cellsOf[e.id]; !listed {
			out = append(out, e.id)
		}
	}
	return out
}

// cellsOfLocked returns the cells that know an incident. It must not be changed. The caller holds mu.
func (v *View) cellsOfLocked(in alerts.IncidentID) []alerts.CellID {
	if cells, listed := v.cellsOf[in]; listed {
		return cells
	}
	if e := v.incidents.entries[in]; e != nil {
		return []alerts.CellID{e.Cell}
	}
	return nil
}
