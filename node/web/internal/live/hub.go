package live

import (
	"runtime/debug"
	"slices"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/agreedtime"
	"hivemesh/node/web/internal/disclose"
	"hivemesh/node/web/internal/session"
)

const (
	// Heartbeat is how often each socket is pinged, and DeadAfter how long a silent one is kept: one missed ping
	// does not close it.
	Heartbeat = 10 * time.Second
	DeadAfter = 25 * time.Second
	// Tick is the interval of pings, positions and session checks.
	Tick = time.Second
	// stuckAfter is how long a write may block before the socket is closed.
	stuckAfter = 10 * time.Second
	// TallyEvery is how often receipts are passed on, many devices at a time.
	TallyEvery = 100 * time.Millisecond
	// freeMemoryAfter is after how many handshakes their garbage is returned to the operating system, once no more
	// arrive. It is about as much memory as the sockets themselves need.
	freeMemoryAfter = 500
	// maxSockets bounds the websockets of one station. The design goal is 10,000.
	maxSockets = 20_000
	// fewSockets is up to how many a change is sent by the goroutine that reports it: half a millisecond of work at most.
	fewSockets = 50
)

// Hub holds the websockets of a station. Its goroutine (run) applies the station's changes; with few sockets whoever
// reports a change may do it (onChange). Socket readers and HTTP handlers call in. mu guards everything except the
// sockets' queues. Methods that need it held have names that end in Locked.
type Hub struct {
	incidents   Incidents
	county      County
	presence    Presence
	colleagues  Colleagues
	views       *disclose.Views
	now         func() time.Time
	knownTime   func() (time.Time, bool)
	clock       *agreedtime.Clock // converts the times of positions and stations, which are this machine's
	badInput    func(code string)
	gave        func(alerts.PersonID, []uint64)
	sessions    *session.Store
	rateLimits  *session.Limits // requests and frames used by each session
	metrics     *metrics
	inbox       *inbox
	closed      *closedIncidents
	done        chan struct{}
	receiptsDue chan struct{} // some receipt counts have changed
	historyDue  chan struct{} // some client waits for its history
	writers     *writers
	direct      *directWriter  // writes from the hub's goroutine, under mu
	wg          sync.WaitGroup // run, and the sockets' readers

	devicesOf func(alerts.PersonID) []access.Device // those that this station has seen

	mu             sync.Mutex
	closing        bool
	awaitingHello  map[*socket]struct{} // connected, but no hello yet
	sockets        []*socket
	places         placeIndex // the sockets by where their people are
	devices        map[deviceKey]*device
	freeNumbers    []int // of devices that were dropped
	people         map[alerts.PersonID][]*socket
	watchers       int // number of sockets of dispatchers
	watching       bool
	watchUntil     time.Time // a request needs presence and positions until then
	lastPos        map[alerts.PersonID]positionKey
	sharers        map[alerts.PersonID]bool // whose positions were shared at this station, and whether on duty
	crowds         map[alerts.IncidentID]*crowd
	board          board
	stations       stationList                            // as it was sent last
	openIncidents  map[alerts.IncidentID]*alerts.Incident // latest view of every open incident
	shown          shownTo
	held           heldBy
	frames         map[alerts.IncidentID]*encoded
	tallies        map[waveKey]*tally
	changedTallies []*tally // since the last report
	makers         eventMakers
	fanOut         fanOut
	withheld       withheld
	historyQueue   []*socket // sockets that wait for their history, in order of their hellos
	time           toldTime
	ticks          int
	handshakes     int // since memory was last freed
	lastHandshakes int // value of handshakes at the previous tick
}

// deviceKey is one person on one device. Two people who share a device are called separately.
type deviceKey struct {
	person alerts.PersonID
	device string
}

// device counts receipts for one person on one device.
type device struct {
	person  alerts.PersonID
	sockets []*socket // oldest first
	number  int       // small, and that of no other device: a tally has one byte for each
	moved   movement  // outlasts a reload
}

// New returns a running hub. Close it.
func New(cfg Config) *Hub {
	h := newStillHub(cfg)
	stop := h.incidents.Watch(h.onChange) // before the open incidents are loaded, so that no change is missed
	h.mu.Lock()
	for _, i := range h.incidents.Open() {
		h.trackLocked(i)
	}
	h.mu.Unlock()
	h.wg.Add(1)
	go h.run(stop)
	return h
}

// newStillHub returns a hub that does not watch the station yet.
func newStillHub(cfg Config) *Hub {
	h := &Hub{
		incidents: cfg.Incidents, county: cfg.County, presence: cfg.Presence, colleagues: cfg.Colleagues, views: cfg.Views, gave: cfg.Gave,
		sessions: cfg.Sessions, rateLimits: cfg.Limits, devicesOf: cfg.DevicesOf, now: cfg.Now, knownTime: cfg.KnownTime, clock: agreedtime.New(cfg.Now), badInput: cfg.BadInput,
		inbox: newInbox(), closed: &closedIncidents{source: cfg.Incidents},
		done: make(chan struct{}), receiptsDue: make(chan struct{}, 1), historyDue: make(chan struct{}, 1),
		writers: newWriters(), direct: newDirectWriter(), fanOut: fanOut{frames: map[string]int{}}, places: placeIndex{}, withheld: newWithheld(),
		awaitingHello: map[*socket]struct{}{}, devices: map[deviceKey]*device{}, people: map[alerts.PersonID][]*socket{},
		openIncidents: map[alerts.IncidentID]*alerts.Incident{}, shown: shownTo{}, held: heldBy{}, frames: map[alerts.IncidentID]*encoded{},
		sharers: map[alerts.PersonID]bool{}, crowds: map[alerts.IncidentID]*crowd{},
		tallies: map[waveKey]*tally{}, makers: newEventMakers(),
	}
	h.metrics, h.time = newMetrics(cfg.Registry, h.Clients), h.newToldTime()
	return h
}

// trackLocked keeps the latest view of an open incident.
func (h *Hub) trackLocked(i *alerts.Incident) {
	if i.Status.Closed() {
		delete(h.openIncidents, i.ID)
		return
	}
	h.openIncidents[i.ID] = i
}

// run applies changes and sends what is due, until the hub closes.
func (h *Hub) run(stop func()) {
	defer h.wg.Done()
	defer stop()
	beat := time.NewTicker(Tick)
	defer beat.Stop()
	var due <-chan time.Time // when receipt counts are reported; nil: none changed
	for {
		select {
		case <-h.done:
			return
		case <-h.inbox.wake:
			h.applyChanges()
		case <-h.withheld.timer.C:
			h.applyChanges()
		case <-h.historyDue:
			h.applyChanges() // before histories, which would otherwise repeat these changes
			h.sendHistories()
		case <-h.receiptsDue:
			if due == nil {
				due = time.After(TallyEvery)
			}
		case <-due:
			due = nil
			h.reportReceipts()
		case now := <-beat.C:
			h.onTick(now)
		}
	}
}

// onChange is the callback of Incidents.Watch. Where there is little to do it does not wake the hub's goroutine, which would
// take as long as the work.
func (h *Hub) onChange(c api.Change) {
	h.closed.changed(c)
	h.inbox.put(c)
	if c.Alone && h.mu.TryLock() {
		defer h.mu.Unlock()
		if !h.closing && len(h.sockets) <= fewSockets {
			h.applyChangesLocked()
			return
		}
	}
	h.inbox.signal()
}

// applyChanges sends one batch of changes to the sockets.
func (h *Hub) applyChanges() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.applyChangesLocked()
}

// applyChangesLocked keeps the lock while a fan-out starts over: under load it would take longer to get it again than to
// finish.
func (h *Hub) applyChangesLocked() {
	b, others := batch{began: time.Now()}, []change(nil)
	for sent := false; !sent; {
		incidents, early, rest, more := h.inbox.take()
		b.add(h.withholdLocked(incidents, early))
		h.loadCurrentLocked(b.changes, b.early)
		sent, others = h.fanOutLocked(&b), append(others, rest...)
		if more {
			h.inbox.signal()
		}
	}
	h.shareChangedLocked(b.changes)
	for _, c := range others {
		h.handleChangeLocked(c)
	}
}

// loadCurrentLocked replaces incidents by their current view. A client that has just connected may have seen it
// already, and must not be sent an earlier one.
func (h *Hub) loadCurrentLocked(changes []api.Change, early []*alerts.Incident) {
	for k := range changes {
		c := &changes[k]
		if now, ok := h.incidents.Incident(c.Incident.ID); ok { // otherwise it was archived, and this is its last view
			c.Incident, c.Cursor = now, c.Cursor.WithSeen(api.IncidentCursor(now))
		}
	}
	for k, i := range early {
		if now, ok := h.incidents.Incident(i.ID); ok {
			early[k] = now
		}
	}
}

// handleChangeLocked sends changes that are not about an incident's state.
func (h *Hub) handleChangeLocked(c change) {
	switch {
	case c.Refused != nil:
		h.sendRefusedLocked(c.Refused)
	case c.madeBy != "":
		h.trackEventLocked(c)
	case !c.Event.IsZero():
		h.sendKeptLocked(c.Event, c.Kept)
	case c.ReceiptsOf != "":
		h.sendReceiptsLocked(c.ReceiptsOf, c.Wave, c.Counts)
	case c.DeliveryOf != "":
		h.sendDeliveryLocked(c.DeliveryOf, c.Delivery)
	case c.Warnings, c.Replies:
		h.sendWarningsLocked(!c.Warnings)
	case c.ConfigChanged:
		h.sendConfigLocked()
	case c.Stations:
		if c.Retired {
			h.stations = stationList{}
		}
		h.resolveHomesLocked()
		h.sendStationsLocked()
	}
}

// onTick runs once a second: it pings sockets, closes dead and stuck ones and those of ended sessions, and refreshes
// roles.
func (h *Hub) onTick(now time.Time) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.ticks++
	turn := uint8(h.ticks % int(Heartbeat/Tick))
	dead := now.Add(-DeadAfter).UnixMilli()
	date := h.now()
	stuck := now.Add(-stuckAfter).UnixMilli()
	self := h.county.Self()
	for s := range h.awaitingHello {
		if s.lastRead.Load() < now.Add(-helloWait).UnixMilli() {
			s.close(closeHello)
		}
	}
	for _, s := range h.sockets {
		since := s.writingSince.Load()
		switch {
		case s.lastRead.Load() < dead:
			h.metrics.dead()
			s.kill()
		case since != 0 && since < stuck:
			h.metrics.closed(closeSlow)
			s.kill()
		default:
			h.refreshSessionLocked(s, self)
			h.applyDelayedLocked(s)
			if s.duty {
				h.sessions.NoteOnDuty(s.who, date)
			}
		}
	}
	h.followTimeLocked()
	h.reportWatchingLocked()
	h.sendPositionsLocked()
	h.sendBoardLocked()
	h.sendArrivalsLocked()
	h.sendColleaguesLocked()
	for _, s := range h.sockets { // last, because positions are only sent while nothing else waits
		if s.pingTick == turn {
			s.push(pingItem)
		}
	}
	h.forgetClosedLocked(now)
	if h.ticks%closedTicks == 0 {
		h.closed.age()
	}
	h.freeMemoryLocked()
}

// freeMemoryLocked returns memory to the operating system after many handshakes. An idle heap would keep it for long,
// and village stations have little.
func (h *Hub) freeMemoryLocked() {
	if calm := h.handshakes == h.lastHandshakes; calm && h.handshakes >= freeMemoryAfter && !h.closing {
		h.handshakes = 0
		h.wg.Go(debug.FreeOSMemory)
	}
	h.lastHandshakes = h.handshakes
}

// pingItem is the protocol's own ping, which every client answers without a script.
var pingItem = item{f: &frame{op: opPing, priority: alerts.PriorityDecision, kind: "ping", topic: "ping"}}

// refreshSessionLocked applies the current roles of the session's person.
func (h *Hub) refreshSessionLocked(s *socket, self api.StationInfo) {
	fresh := *s.who
	if !h.sessions.Refresh(&fresh, self) {
		s.close(CloseEnded)
		return
	}
	if slices.Equal(fresh.Roles, s.who.Roles) && fresh.Bounds == s.who.Bounds && fresh.Kind == s.who.Kind && fresh.Home == s.who.Home && slices.Equal(fresh.Grids, s.who.Grids) && slices.Equal(fresh.Skills, s.who.Skills) {
		return
	}
	changed := fresh // fresh itself stays on the stack: this runs for every socket every second
	s.who = &changed
	h.updateWatchingLocked(s)
	h.withdrawHiddenLocked(s)
	h.offerAlarmsLocked(s)
}

// attachLocked adds a socket after its hello.
func (h *Hub) attachLocked(s *socket) {
	delete(h.awaitingHello, s)
	h.handshakes++
	s.slot = len(h.sockets)
	s.pingTick = uint8(s.slot % int(Heartbeat/Tick))
	h.sockets = append(h.sockets, s)
	h.places.update(s)
	s.device = h.deviceLocked(deviceKey{s.who.Person, s.deviceName})
	s.device.sockets = append(s.device.sockets, s)
	h.people[s.who.Person] = append(h.people[s.who.Person], s)
	h.updateWatchingLocked(s)
}

// detach removes a socket. Alarms that it did not sound are offered to the device's other sockets.
func (h *Hub) detach(s *socket) {
	s.discardQueue()
	s.kill()
	h.mu.Lock()
	defer h.mu.Unlock()
	delete(h.awaitingHello, s)
	if s.slot < 0 {
		return
	}
	last := h.sockets[len(h.sockets)-1]
	h.shown.detach(s.slot, last.slot)
	h.held.detach(s.slot, last.slot)
	h.sockets[s.slot], last.slot = last, s.slot
	h.sockets[len(h.sockets)-1] = nil
	h.sockets = h.sockets[:len(h.sockets)-1]
	s.slot = -1
	h.places.remove(s)
	if s.watches {
		s.watches = false
		h.watchers--
		h.reportWatchingLocked()
	}
	s.device.sockets = without(s.device.sockets, s)
	if rest := without(h.people[s.who.Person], s); len(rest) > 0 {
		h.people[s.who.Person] = rest
	} else {
		delete(h.people, s.who.Person)
	}
	if rest := s.device.sockets; len(rest) > 0 {
		h.offerAlarmsLocked(rest[len(rest)-1])
	}
}

// without returns list without s. It copies, since others may be reading list.
func without(list []*socket, s *socket) []*socket {
	var rest []*socket
	for _, other := range list {
		if other != s {
			rest = append(rest, other)
		}
	}
	return rest
}
