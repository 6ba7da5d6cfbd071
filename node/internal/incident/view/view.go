package view

import (
	"maps"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/monitor"
)

// Records is what the view is built from; see cluster.Peer.
type Records interface {
	Cells() []alerts.CellID
	KnownCells() []alerts.CellID
	Follows(alerts.StationID, alerts.CellID) bool
	Read(alerts.CellID, func(*alerts.State)) bool
	Entries(cell alerts.CellID, from uint64, most int) ([]alerts.Entry, error)
	Pending(alerts.CellID, alerts.IncidentID) []alerts.Event
	PendingOf(alerts.CellID) []alerts.Event
	Confirmed(event alerts.Hash) bool
	RecordedAt(event alerts.Hash) uint64
	AskAboutAlarms([]alerts.IncidentID)
}

// Attachments has what people wrote of incidents, which the record only names.
type Attachments interface {
	// Fill returns an incident with its texts in the place of their references.
	Fill(*alerts.Incident) *alerts.Incident
	// InMemory reports whether the attachments of a closed incident need not be read from disk.
	InMemory(*alerts.Incident) bool
	// Check fetches those that are missing, for an incident that is not published.
	Check(*alerts.Incident)
}

// Config is what a View is made of.
type Config struct {
	Self         alerts.StationID
	Dir          string // the station's directory
	Records      Records
	Rules        func() *alerts.Rules
	RulesText    func() []byte
	ActorContext func(alerts.Event) alerts.ActorContext
	Now          func() time.Time // the time that the stations agree on
	Places       alerts.Places
	// Foresees reports whether this station shows the corrections that are due as if a post had signed them; nil: never.
	Foresees func() bool
	Monitor  *monitor.Monitor
}

// View is one station's incidents.
type View struct {
	self         alerts.StationID
	dir          string
	from         Records
	rules        func() *alerts.Rules
	rulesText    func() []byte
	actorContext func(alerts.Event) alerts.ActorContext
	now          func() time.Time
	places       alerts.Places
	foresees     func() bool
	log          *zap.Logger
	attachments  Attachments // nil: incidents are shown as they are recorded

	mu         sync.RWMutex
	incidents  *incidentIndex
	archived   map[alerts.IncidentID]*alerts.Incident    // last state of incidents archived a moment ago, to be published once
	vanished   map[alerts.IncidentID]bool                // shown incidents that left the record before their last state arrived
	cellsOf    map[alerts.IncidentID][]alerts.CellID     // cells that know an incident, where that is not the one that it shows; see cellsOfLocked
	mergedFrom map[alerts.IncidentID][]alerts.IncidentID // incidents merged into one
	cursors    map[alerts.CellID]api.Cursor
	shownTo    map[alerts.CellID]api.Cursor // latest entry contained in a rebuilt incident
	unsaved    int                          // closed incidents that were built since headersFile was written
	restored   []alerts.IncidentID          // were not built when the view was filled; see visitRestored
	filledBy   *alerts.Rules                // in force when the view was filled; set before it runs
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
	caughtUp     chan struct{}                // closed when all of these are published; nil: nobody waits
	wake         chan struct{}
	idle         chan struct{} // holds a token while the view runs and nobody refreshes it. A mutex would stop virtual time while the disk hangs
	stop         chan struct{}
	workers      sync.WaitGroup
}

type incidentKey struct {
	cell alerts.CellID
	in   alerts.IncidentID
}

// New returns an empty view. Changes may be marked at once; Fill and Start build them.
func New(cfg Config) *View {
	v := &View{
		self: cfg.Self, dir: cfg.Dir, from: cfg.Records, rules: cfg.Rules, rulesText: cfg.RulesText, actorContext: cfg.ActorContext, now: cfg.Now, log: cfg.Monitor.Log(),
		places: cfg.Places, foresees: cfg.Foresees,
		incidents:  newIncidentIndex(),
		archived:   map[alerts.IncidentID]*alerts.Incident{},
		vanished:   map[alerts.IncidentID]bool{},
		cellsOf:    map[alerts.IncidentID][]alerts.CellID{},
		mergedFrom: map[alerts.IncidentID][]alerts.IncidentID{},
		cursors:    map[alerts.CellID]api.Cursor{},
		shownTo:    map[alerts.CellID]api.Cursor{},
		heldBack:   map[incidentKey]heldIncident{},
		dirtySet:   map[incidentKey]bool{},
		urgentSet:  map[incidentKey]bool{},
		recordedTo: map[alerts.CellID]api.Cursor{},
		wake:       make(chan struct{}, 1), idle: make(chan struct{}, 1), stop: make(chan struct{}),
	}
	cfg.Monitor.Gauge("hive_matters", "Matters held here, archived ones not.", func() float64 { return float64(v.Count()) })
	cfg.Monitor.Gauge("hive_matters_open", "Of these, those whose work goes on.", func() float64 { return float64(v.CountOpen()) })
	return v
}

// Attach says, before the cluster opens, where the texts of incidents are.
func (v *View) Attach(a Attachments) { v.attachments = a }

// Start publishes changes until Close.
func (v *View) Start() {
	v.workers.Go(v.keepHeaders)
	v.workers.Go(v.visitRestored)
	v.workers.Go(v.run)
}

// run rebuilds and publishes dirty incidents until Close.
func (v *View) run() {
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

// Close ends what Start began, and saves what spares the next start some work.
func (v *View) Close() error {
	close(v.stop)
	v.workers.Wait()
	v.saveHeadersOrLog()
	return nil
}

// urgentCheckEvery is after how many rebuilds new urgent incidents are looked for: every one or two milliseconds.
const urgentCheckEvery = 32

// refresh rebuilds and publishes dirty incidents, urgent ones first. Only the last change of each cell carries the
// new cursor: a client that stored it earlier and then connects to another station would miss the changes in between.
func (v *View) refresh() {
	v.dirtyMu.Lock()
	dirty, urgent, other, reached := v.dirty, v.urgent, v.otherChanges, maps.Clone(v.recordedTo)
	if v.caughtUp != nil {
		defer close(v.caughtUp)
	}
	v.dirty, v.urgent, v.otherChanges, v.caughtUp = nil, nil, nil, nil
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
		c.Cursor, c.Alone = v.Cursor(cell), alone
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
func (v *View) showUrgent(waits map[alerts.CellID]api.Change) {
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
func (v *View) advanceCursors(reached map[alerts.CellID]api.Cursor) {
	v.mu.Lock()
	defer v.mu.Unlock()
	for cell, at := range reached {
		if len(v.heldBack) == 0 && v.cursors[cell].Before(at) {
			v.cursors[cell] = at
		}
	}
}

func (v *View) publish(c api.Change) {
	v.mu.RLock()
	watchers := v.watchers
	v.mu.RUnlock()
	for _, f := range watchers {
		(*f)(c)
	}
}

// Watch calls f for every change, in order, until stop is called. f must not block.
func (v *View) Watch(f func(api.Change)) (stop func()) {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.watchers = append(slices.Clip(v.watchers), &f)
	return func() {
		v.mu.Lock()
		defer v.mu.Unlock()
		v.watchers = slices.DeleteFunc(slices.Clone(v.watchers), func(other *func(api.Change)) bool { return other == &f })
	}
}

// Cursor returns the position in a cell's record up to which everything is published.
func (v *View) Cursor(cell alerts.CellID) api.Cursor {
	v.mu.RLock()
	defer v.mu.RUnlock()
	return v.cursorLocked(cell)
}

// cursorLocked returns the cursor that a client may store after receiving everything published. The caller holds mu.
func (v *View) cursorLocked(cell alerts.CellID) api.Cursor {
	return v.cursors[cell].WithSeen(v.shownTo[cell])
}
