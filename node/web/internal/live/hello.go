package live

import (
	"errors"
	"fmt"
	"maps"
	"math"
	"net/http"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/gorilla/websocket"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/session"
	"hivemesh/node/web/internal/strict"
)

const (
	// Subprotocol is what every client speaks.
	Subprotocol = "hive.v1"
	// joinedSubprotocol differs in one thing: an alarm frame may contain the frame of its incident.
	joinedSubprotocol = "hive.v2"
	// patchSubprotocol adds to that: an incident's changes come as patches, and its long lists in pages.
	patchSubprotocol = "hive.v3"
	// stationsSubprotocol adds to that: changes of the list of stations come as patches.
	stationsSubprotocol = "hive.v4"
	// helloWait is how long a websocket may stay open without a hello.
	helloWait = 5 * time.Second
	// maxHello is the size limit of a hello: a thousand heard waves of about 80 bytes, and a reserve.
	maxHello = 128 << 10
	// maxFrame is the size limit of all later frames of a client.
	maxFrame = 4 << 10
	// maxHeard bounds the heard waves in a hello. There are never that many open alarms.
	maxHeard = 1000
	// maxShows bounds the incidents that a hello says are shown.
	maxShows = 500
	// maxHistory bounds the incidents sent after a hello. Older ones are available at GET /v1/incidents.
	maxHistory = 2000
	// readBuffer fits the header of a frame, and most frames. It is small because 10,000 sockets are idle.
	readBuffer = 256
	// writeBuffer is gorilla's; it is used for the handshake and then returned to the pool.
	writeBuffer = 512
)

// Upgrade makes a request a websocket. token is the session of the request, which the hello may replace. The caller has
// checked the origin.
func (h *Hub) Upgrade(w http.ResponseWriter, r *http.Request, token string) {
	known := []string{stationsSubprotocol, patchSubprotocol, joinedSubprotocol, Subprotocol} // the preferred one first
	if asked := websocket.Subprotocols(r); len(asked) > 0 && !slices.ContainsFunc(asked, func(p string) bool { return slices.Contains(known, p) }) {
		p := api.NewProblem(http.StatusBadRequest, "subprotocol", "none of the offered subprotocols is supported", "offer hive.v1").At("header.Sec-WebSocket-Protocol")
		p.Known = known
		p.Write(w)
		return
	}
	up := websocket.Upgrader{
		ReadBufferSize: readBuffer, WriteBufferSize: writeBuffer, WriteBufferPool: handshakeBuffers,
		Subprotocols: known, HandshakeTimeout: helloWait,
		CheckOrigin: func(*http.Request) bool { return true }, // the caller has checked it
		Error: func(w http.ResponseWriter, _ *http.Request, status int, reason error) {
			h.badInput("upgrade")
			api.NewProblem(status, "upgrade", strings.TrimPrefix(reason.Error(), "websocket: "), "connect with a websocket client; see /asyncapi.json").Write(w)
		},
	}
	ws, err := up.Upgrade(w, r, nil)
	if err != nil {
		return
	}
	h.open(ws, token)
}

// open starts the reader of a new socket. The request's goroutine, whose stack and buffers are large, ends after it.
func (h *Hub) open(ws *websocket.Conn, token string) {
	s := &socket{hub: h, ws: ws, conn: ws.NetConn(), patchesStations: ws.Subprotocol() == stationsSubprotocol, slot: -1}
	s.patches = s.patchesStations || ws.Subprotocol() == patchSubprotocol
	s.joins = s.patches || ws.Subprotocol() == joinedSubprotocol
	if c, ok := s.conn.(syscall.Conn); ok {
		s.raw, _ = c.SyscallConn()
	}
	s.lastRead.Store(time.Now().UnixMilli())
	ws.SetReadLimit(maxHello)
	ws.SetPingHandler(func(data string) error {
		s.lastRead.Store(time.Now().UnixMilli())
		s.push(item{f: &frame{op: opPong, priority: alerts.PriorityDecision, kind: "pong", topic: "pong", body: []byte(data)}})
		return nil
	})
	ws.SetPongHandler(func(string) error {
		s.lastRead.Store(time.Now().UnixMilli())
		return nil
	})
	ws.SetCloseHandler(func(int, string) error { return nil }) // the read loop ends, and detaches the socket
	h.mu.Lock()
	if h.closing {
		h.mu.Unlock()
		s.kill()
		return
	}
	full := len(h.sockets)+len(h.awaitingHello) >= maxSockets
	h.awaitingHello[s] = struct{}{}
	h.wg.Add(1)
	h.mu.Unlock()
	if full {
		s.close(CloseMany)
	}
	go s.readLoop(token)
}

// readLoop reads a hello and then all frames, until the connection ends.
func (s *socket) readLoop(token string) {
	defer s.hub.wg.Done()
	defer s.hub.detach(s)
	if !s.readMessage(func(b []byte) bool {
		// The hello runs on a goroutine of its own, so that this one's stack stays small while the socket is idle.
		done := make(chan struct{})
		go func() {
			defer close(done)
			s.handleHello(b, token)
		}()
		<-done
		return true
	}) {
		return
	}
	s.ws.SetReadLimit(maxFrame)
	for s.readMessage(s.receive) {
	}
}

// handleHello handles the first frame. After an invalid one the read loop continues, so that the peer can read the
// close frame.
func (s *socket) handleHello(b []byte, token string) {
	f, err := parseHello(b)
	if err != nil {
		s.sendError("bad_hello", err.Error())
		s.close(closeHello)
		return
	}
	if f.Token != "" {
		token = f.Token
	}
	w, p := s.hub.sessions.Identify(token, s.hub.now())
	if p == nil {
		p = s.hub.sessions.MayListen(w, s.hub.now())
	}
	if p != nil {
		s.sendError(p.Code, p.Detail+": "+p.Do)
		s.close(CloseEnded)
		return
	}
	if wait := s.hub.rateLimits.Hello(w.Key, time.Now()); wait > 0 {
		s.sendError("too_many", fmt.Sprintf("this session sends more than %.0f hellos a second; reconnect in %.0f s", session.HelloRate.PerSecond, math.Ceil(wait.Seconds())))
		s.close(CloseMany)
		return
	}
	if w.Resident && s.hub.residents() >= maxResidentSockets {
		s.sendError("too_many", "too many residents' phones are connected; reports are still taken")
		s.close(CloseMany)
		return
	}
	if w.Resident {
		f.After, f.Heard, f.Shows = nil, nil, nil // anybody can be one: no history is unpacked, and no station asked, for them
	}
	if f.Duty == nil || *f.Duty {
		s.hub.sessions.NoteOnDuty(w, s.hub.now()) // before the requests that follow the welcome
	}
	s.hub.welcome(s, w, f)
}

// parseHello reads and validates a hello.
func parseHello(b []byte) (*api.HelloFrame, error) {
	var f api.HelloFrame
	if err := strict.Decode(b, &f); err != nil {
		return nil, fmt.Errorf("the first frame must be a hello: %w", err)
	}
	switch {
	case f.Type != "hello":
		return nil, errors.New("the first frame must be a hello")
	case f.Device == "" || len(f.Device) > 64:
		return nil, errors.New("device must be a stable id of 1 to 64 bytes")
	case len(f.Heard) > maxHeard:
		return nil, fmt.Errorf("heard has more than %d entries", maxHeard)
	case len(f.Shows) > maxShows:
		return nil, fmt.Errorf("shows has more than %d entries", maxShows)
	}
	for _, w := range f.Heard {
		if w.Incident == "" || len(w.Incident) > 64 || w.Wave < 0 || w.Wave > 1000 {
			return nil, errors.New("heard has an entry without a valid incident and wave")
		}
	}
	for cell, cursor := range f.After {
		if _, err := api.ParseCursor(cursor); err != nil {
			return nil, fmt.Errorf("after %q: %w", string(cell), err)
		}
	}
	if f.Position != nil {
		if _, err := f.Position.Point(); err != nil {
			return nil, err
		}
	}
	return &f, nil
}

// welcome adds the socket to the hub and sends what its device missed: alarms and stand-downs at once, history after
// everybody who connected at the same time has their alarms. No change in between is lost.
func (h *Hub) welcome(s *socket, w *session.Principal, f *api.HelloFrame) {
	if !h.admit(s, w, f) {
		return
	}
	at := h.loadChanged(s.pendingHistory.after)
	var devices []access.Device
	if w.Method == api.AuthCard {
		devices = h.devicesOf(w.Person)
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.tellOfNewDevicesLocked(s, devices)
	s.pendingHistory.loaded = at
	h.historyQueue = append(h.historyQueue, s)
	h.signalHistory()
}

// admit adds the socket and sends the urgent frames. It returns false if the hub is closing.
func (h *Hub) admit(s *socket, w *session.Principal, f *api.HelloFrame) bool {
	at := h.loadHeard(f)
	defer runtime.KeepAlive(at)
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.closing {
		return false
	}
	s.who, s.deviceName, s.duty = w, f.Device, (f.Duty == nil || *f.Duty) && !w.ShutOut
	s.home = h.homePlace(w)
	if f.Position != nil && !w.Kiosk && !w.Resident && !w.ShutOut {
		p, _ := f.Position.Point()
		h.locateLocked(s, &fix{point: *p, at: time.Now()})
	}
	for _, heard := range f.Heard {
		var support *alerts.Support
		if heard.Support != nil {
			support = &alerts.Support{Event: *heard.Support}
		}
		s.markHeard(heard.Incident, heard.Wave, support)
	}
	h.attachLocked(s)
	hello := api.WelcomeFrame{
		Type: "welcome", Station: h.county.Self().ID, Session: w.Info(), Kiosk: w.Kiosk, TimeUnknown: !h.timeKnown(),
		Cursors: map[alerts.CellID]string{}, Server: alerts.Stamp(h.now()), Spread: reconnectSpread(len(h.sockets)), Fixes: true,
	}
	after, errs := h.resumeCursorsLocked(s, f.After, hello.Cursors)
	s.push(newItem("welcome", hello))
	s.push(errs...)
	h.offerAlarmsLocked(s)
	h.sendMissedEndsLocked(s)
	s.pendingHistory = &pendingHistory{after: after}
	if s.position != nil {
		first := s.fix
		first.accuracy = s.device.moved.from.accuracy // a hello gives none
		s.device.moved.note(first)
		h.sharePositionLocked(s)
	}
	h.withdrawMissedLocked(s, at)
	return true
}

// loadHeard loads the incidents named in a hello before the hub is locked: a closed one takes some tenths of a
// millisecond to unpack. They stay in memory while the result is referenced.
func (h *Hub) loadHeard(f *api.HelloFrame) (at []*alerts.Incident) {
	named := slices.Clone(f.Shows)
	for _, heard := range f.Heard {
		named = append(named, heard.Incident)
	}
	slices.Sort(named)
	for _, id := range slices.Compact(named) {
		if i, ok := h.closed.incident(id); ok {
			at = append(at, i)
		}
	}
	return at
}

// loadChanged loads the incidents that changed since the client's cursors, for the same reason.
func (h *Hub) loadChanged(after map[alerts.CellID]api.Cursor) (at []*alerts.Incident) {
	for _, b := range slices.Backward(h.history(after).list) {
		if _, asked := after[b.Cell]; !asked {
			continue // open: in memory already
		}
		if i, ok := h.incidents.Incident(b.ID); ok {
			at = append(at, i)
		}
		if len(at) == maxHistory {
			break
		}
	}
	return at
}

// pendingHistory is the history that a client asked for and has not been sent.
type pendingHistory struct {
	after  map[alerts.CellID]api.Cursor
	loaded []*alerts.Incident // keeps the incidents of loadChanged in memory
}

const (
	// historiesPerTurn is how many histories are sent before other work gets a turn: everybody who connects at the same
	// time gets alarms before anybody gets history.
	historiesPerTurn = 8
	// A hello takes half a millisecond. The limits are those of the clients' own back-off.
	reconnectPerSocket                     = 500 * time.Microsecond
	minReconnectSpread, maxReconnectSpread = 500 * time.Millisecond, 15 * time.Second
)

// reconnectSpread is the time, in milliseconds, over which this many clients should reconnect.
func reconnectSpread(sockets int) int {
	return int(min(max(time.Duration(sockets)*reconnectPerSocket, minReconnectSpread), maxReconnectSpread).Milliseconds())
}

func (h *Hub) signalHistory() {
	select {
	case h.historyDue <- struct{}{}:
	default:
	}
}

// sendHistories sends some of the pending histories. They include every change until now: appendIncidentLocked skips
// these sockets.
func (h *Hub) sendHistories() {
	h.mu.Lock()
	defer h.mu.Unlock()
	n := min(len(h.historyQueue), historiesPerTurn)
	for _, s := range h.historyQueue[:n] {
		if s.slot >= 0 {
			o := s.pendingHistory
			s.pendingHistory = nil
			s.pushHistory(h.historySinceLocked(s, o.after))
			runtime.KeepAlive(o.loaded)
		}
	}
	clear(h.historyQueue[:n])
	if h.historyQueue = h.historyQueue[n:]; len(h.historyQueue) > 0 {
		h.signalHistory()
	} else {
		h.historyQueue = nil
	}
}

// homePlace is the place of the person's home station, used while the position is unknown.
func (h *Hub) homePlace(w *session.Principal) *alerts.Point { return h.county.PlaceOf(w.HomeStation) }

// resolveHomesLocked sets the home of people whose home station was unknown when they connected, or has been moved since,
// and sends the alarms that they missed.
func (h *Hub) resolveHomesLocked() {
	places := map[alerts.StationID]*alerts.Point{}
	for _, s := range h.sockets {
		at, known := places[s.who.HomeStation]
		if !known {
			at = h.homePlace(s.who)
			places[s.who.HomeStation] = at
		}
		if at == s.home || at != nil && s.home != nil && *at == *s.home {
			continue
		}
		if s.home = at; s.position == nil {
			h.places.update(s)
			h.offerAlarmsLocked(s)
		}
	}
}

// sendMissedEndsLocked sends stand-downs for heard alarms that have ended. Other stations are asked about unknown ones.
func (h *Hub) sendMissedEndsLocked(s *socket) {
	items := h.fanOut.items[:0]
	var unknown []alerts.IncidentID
	for _, id := range slices.Sorted(maps.Keys(s.heard.Waves)) {
		i, ok := h.closed.incident(id)
		if !ok {
			if _, archived := h.incidents.Archived(id); archived {
				items = append(items, newItem("stood_down", api.StoodDownFrame{Type: "stood_down", Incident: id}))
				continue
			}
		}
		switch {
		case !ok, i.Migrated != nil: // it moved to a cell that this station does not follow
			unknown = append(unknown, id)
		case hasEnded(i):
			items = h.appendStandDownLocked(s, i, items)
		}
	}
	if unknown != nil {
		h.incidents.QueryAlarms(unknown)
	}
	h.sendAllLocked(s, items)
}

// maxResidentSockets bounds the websockets of residents' phones, so that there is always room for those who are called.
const maxResidentSockets = maxSockets / 10

// residents counts the connected phones of residents.
func (h *Hub) residents() (n int) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, s := range h.sockets {
		if s.who.Resident {
			n++
		}
	}
	return n
}
