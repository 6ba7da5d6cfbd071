package node

import (
	"cmp"
	"maps"
	"slices"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// sources is what the view is built from.
type sources interface {
	// read runs f on the state of a cell's record under its lock; false if this station does not follow the cell.
	read(cell alerts.CellID, f func(*alerts.State)) bool
	// follows reports whether this station should have the cell's record, which may still be arriving.
	follows(cell alerts.CellID) bool
	// pending returns the pending events of an incident.
	pending(cell alerts.CellID, in alerts.IncidentID) []alerts.Event
	// recordedByPeers reports whether stations that follow the event's cell say that it is recorded.
	recordedByPeers(event alerts.Hash) bool
	// recordedIndex returns the event's index in the record according to them; 0 if unknown.
	recordedIndex(event alerts.Hash) uint64
}

// view holds the incidents that this station shows: the fold of the record with the pending events on top. It
// rebuilds changed incidents and publishes them to its watchers.
type view struct {
	rules           func() *alerts.Rules
	from            sources
	actorContext    func(alerts.Event) alerts.ActorContext
	wall            func() time.Time                        // this machine's clock, which may be wrong
	withAttachments func(*alerts.Incident) *alerts.Incident // adds attachments to an incident; nil at the start
	hasAttachments  func(*alerts.Incident) bool             // whether those of a closed incident are still in memory; nil at the start

	mu         sync.RWMutex
	incidents  *incidentIndex
	archived   map[alerts.IncidentID]*alerts.Incident    // last state of incidents archived a moment ago, to be published once
	cellsOf    map[alerts.IncidentID][]alerts.CellID     // cells that know an incident, where that is not the one that it shows; see cellsOfLocked
	mergedFrom map[alerts.IncidentID][]alerts.IncidentID // incidents merged into one
	cursors    map[alerts.CellID]api.Cursor
	shownTo    map[alerts.CellID]api.Cursor // latest entry contained in a rebuilt incident
	unsaved    int                          // closed incidents that were built since headersFile was written
	restored   []alerts.IncidentID          // were not built when the view was filled; see visitRestored
	filledBy   *rulesVersion                // in force when the view was filled; set before it runs
	watchers   []*func(api.Change)          // replaced, never changed

	running  bool                         // run has started: new incidents may now be held back
	heldBack map[incidentKey]heldIncident // incidents held back after a partition

	dirtyMu      sync.Mutex
	dirty        []incidentKey // incidents to rebuild, in order
	dirtySet     map[incidentKey]bool
	urgent       []incidentKey // subset of dirty with alarm priority, rebuilt first
	urgentSet    map[incidentKey]bool
	recordedTo   map[alerts.CellID]api.Cursor // entries up to here are marked dirty
	otherChanges []api.Change                 // published after the incidents marked before them
	wake         chan struct{}
	idle         chan struct{} // holds a token while the view runs and nobody refreshes it. A mutex would stop virtual time while the disk hangs
	stop         chan struct{}
	done         chan struct{}
}

// endOfTime sorts pending incidents after all recorded ones.
var endOfTime = time.Unix(1<<40, 0)

type incidentKey struct {
	cell alerts.CellID
	in   alerts.IncidentID
}

func newView(rules func() *alerts.Rules, from sources, actorContext func(alerts.Event) alerts.ActorContext, wall func() time.Time) *view {
	return &view{
		rules: rules, from: from, actorContext: actorContext, wall: wall,
		incidents:  newIncidentIndex(),
		archived:   map[alerts.IncidentID]*alerts.Incident{},
		cellsOf:    map[alerts.IncidentID][]alerts.CellID{},
		mergedFrom: map[alerts.IncidentID][]alerts.IncidentID{},
		cursors:    map[alerts.CellID]api.Cursor{},
		shownTo:    map[alerts.CellID]api.Cursor{},
		heldBack:   map[incidentKey]heldIncident{},
		dirtySet:   map[incidentKey]bool{},
		urgentSet:  map[incidentKey]bool{},
		recordedTo: map[alerts.CellID]api.Cursor{},
		wake:       make(chan struct{}, 1), idle: make(chan struct{}, 1), stop: make(chan struct{}), done: make(chan struct{}),
	}
}

// run rebuilds and publishes dirty incidents until close.
func (v *view) run() {
	defer close(v.done)
	v.mu.Lock()
	v.running = true
	v.mu.Unlock()
	for {
		v.idle <- struct{}{}
		select {
		case <-v.stop:
			<-v.idle
			return
		case <-v.wake:
			<-v.idle
			v.refresh()
		}
	}
}

func (v *view) close() error {
	close(v.stop)
	<-v.done
	return nil
}

// urgentCheckEvery is after how many rebuilds new urgent incidents are looked for: every one or two milliseconds.
const urgentCheckEvery = 32

// refresh rebuilds and publishes dirty incidents, urgent ones first. Only the last change of each cell carries the
// new cursor: a client that stored it earlier and then connects to another station would miss the changes in between.
func (v *view) refresh() {
	v.dirtyMu.Lock()
	dirty, urgent, other, reached := v.dirty, v.urgent, v.otherChanges, maps.Clone(v.recordedTo)
	v.dirty, v.urgent, v.otherChanges = nil, nil, nil
	v.dirtySet = emptied(v.dirtySet)
	v.urgentSet = emptied(v.urgentSet)
	v.dirtyMu.Unlock()
	rings := map[incidentKey]bool{}
	for _, t := range urgent {
		rings[t] = true
	}
	slices.SortStableFunc(dirty, func(a, b incidentKey) int {
		switch {
		case rings[a] == rings[b]:
			return 0
		case rings[a]:
			return -1
		}
		return 1
	})
	last := map[alerts.CellID]api.Change{}
	for n, t := range dirty {
		if n%urgentCheckEvery == urgentCheckEvery-1 {
			v.showUrgent(last)
		}
		c, ok := v.rebuild(t)
		if !ok {
			continue
		}
		c.Urgent = rings[t]
		if before, waits := last[c.Incident.Cell]; waits {
			v.publish(before)
		}
		last[c.Incident.Cell] = c
	}
	v.advanceCursors(reached)
	alone := len(dirty)+len(other) == 1
	for _, cell := range slices.Sorted(maps.Keys(last)) {
		c := last[cell]
		c.Cursor, c.Alone = v.cursor(cell), alone
		v.publish(c)
	}
	for _, c := range other {
		c.Alone = alone
		v.publish(c)
	}
}

// showUrgent publishes urgent incidents that arrived during a refresh. They stay dirty and are rebuilt with their own
// batch, which advances the cursor. A change in waits must not be older than what is published here, so it is
// updated.
func (v *view) showUrgent(waits map[alerts.CellID]api.Change) {
	v.dirtyMu.Lock()
	urgent := v.urgent
	v.urgent = nil
	clear(v.urgentSet)
	v.dirtyMu.Unlock()
	for _, t := range urgent {
		c, ok := v.rebuild(t)
		if !ok {
			continue
		}
		c.Urgent = true
		v.publish(c)
		for cell, w := range waits {
			if w.Incident.ID == c.Incident.ID {
				w.Incident = c.Incident
				waits[cell] = w
			}
		}
	}
}

// advanceCursors sets how far everything is published. It waits while incidents are held back.
func (v *view) advanceCursors(reached map[alerts.CellID]api.Cursor) {
	v.mu.Lock()
	defer v.mu.Unlock()
	for cell, at := range reached {
		if len(v.heldBack) == 0 && v.cursors[cell].Before(at) {
			v.cursors[cell] = at
		}
	}
}

// rebuild builds an incident anew and returns the change to publish.
func (v *view) rebuild(t incidentKey) (api.Change, bool) {
	v.mu.Lock()
	cells, was := slices.Clone(v.cellsOfLocked(t.in)), v.incidents.entries[t.in]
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
		return v.removeIncident(t.in)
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
	delete(v.archived, t.in)
	if at := (api.Cursor{Epoch: s.LastEpoch, Index: s.lastIndex}); v.shownTo[i.Cell].Before(at) {
		v.shownTo[i.Cell] = at
	}
	return api.Change{Incident: i, Cursor: v.cursorLocked(i.Cell)}, true
}

// recorded reports whether the record of a cell has the incident, which the disk may not give at the moment.
func (v *view) recorded(cells []alerts.CellID, in alerts.IncidentID) (is bool) {
	for _, cell := range cells {
		v.from.read(cell, func(s *alerts.State) { is = is || s.Contains(in) })
	}
	return is
}

// unread reports whether an incident is on the record although it is not shown: the disk does not give it at the moment.
func (v *view) unread(in alerts.IncidentID) bool {
	v.mu.RLock()
	cells := slices.Clone(v.cellsOfLocked(in))
	v.mu.RUnlock()
	return v.recorded(cells, in)
}

// removeIncident drops an incident of which nothing is known any more and returns its last change: that it was
// archived or, if its events came from an expelled station, that its alarm has ended, so that devices stop sounding.
func (v *view) removeIncident(in alerts.IncidentID) (api.Change, bool) {
	v.mu.Lock()
	defer v.mu.Unlock()
	before, over := v.incidents.entries[in], v.archived[in]
	delete(v.archived, in)
	v.linkMergesLocked(before, nil)
	v.dropLocked(in) // also if only later events arrived, without the raising one
	switch {
	case before == nil:
		return api.Change{}, false
	case over == nil && (before.incident == nil || !before.incident.AlarmOpen()):
		return api.Change{}, false
	case over == nil:
		i := *before.incident
		i.Ended = &alerts.Ref{Kind: alerts.KindStoodDown, By: i.RaisedBy, At: time.Now()}
		over = &i
	}
	return api.Change{Incident: over, Cursor: v.cursorLocked(over.Cell)}, true
}

// dropLocked forgets an archived incident, or an ended alarm of a cell that is not followed. The caller holds mu.
func (v *view) dropLocked(in alerts.IncidentID) {
	for _, cell := range v.cellsOfLocked(in) {
		delete(v.heldBack, incidentKey{cell, in})
	}
	delete(v.cellsOf, in)
	v.incidents.remove(in)
}

// incidentsOf returns the incidents known in a cell.
func (v *view) incidentsOf(cell alerts.CellID) []alerts.IncidentID {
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
func (v *view) cellsOfLocked(in alerts.IncidentID) []alerts.CellID {
	if cells, listed := v.cellsOf[in]; listed {
		return cells
	}
	if e := v.incidents.entries[in]; e != nil {
		return []alerts.CellID{e.Cell}
	}
	return nil
}

func (v *view) publish(c api.Change) {
	v.mu.RLock()
	watchers := v.watchers
	v.mu.RUnlock()
	for _, f := range watchers {
		(*f)(c)
	}
}

func (v *view) watch(f func(api.Change)) (stop func()) {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.watchers = append(slices.Clip(v.watchers), &f)
	return func() {
		v.mu.Lock()
		defer v.mu.Unlock()
		v.watchers = slices.DeleteFunc(slices.Clone(v.watchers), func(other *func(api.Change)) bool { return other == &f })
	}
}

// sortByRecord puts the incidents known at the start into recorded order, pending ones last. While a long record is
// loaded, new events arrive in between and would otherwise appear among last week's incidents. Within a cell the
// index decides; the leaders' clocks only interleave cells.
func (v *view) sortByRecord() {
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

func (v *view) cursor(cell alerts.CellID) api.Cursor {
	v.mu.RLock()
	defer v.mu.RUnlock()
	return v.cursorLocked(cell)
}

// cursorLocked returns the cursor that a client may store after receiving everything published. The caller holds mu.
func (v *view) cursorLocked(cell alerts.CellID) api.Cursor {
	return v.cursors[cell].WithSeen(v.shownTo[cell])
}
