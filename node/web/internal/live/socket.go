package live

import (
	"bytes"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/gorilla/websocket"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/session"
)

const (
	// MaxQueue bounds the frames waiting for a socket. A client that is too slow is disconnected and resumes, because
	// incidents must not be skipped.
	MaxQueue = 1024
	// writeChunk bounds one write, so that long histories need no large buffer.
	writeChunk = 64 << 10
	// CloseGrace is how long a peer may take to read the close frame.
	CloseGrace = time.Second
	// keepQueue is the capacity that an idle socket's queue may keep, in frames of 24 bytes.
	keepQueue = 4
	// keepBuffer is the largest read buffer that is reused. All frames except hellos fit.
	keepBuffer = 4 << 10
)

// socket is one websocket. Hub.mu guards its state, except the queue, which has its own lock; methods whose names end
// in Locked need the latter held. One goroutine reads; the hub's writers write.
type socket struct {
	hub  *Hub
	ws   *websocket.Conn // for reading only
	conn net.Conn        // for writing only
	raw  syscall.RawConn // for writes that do not block; nil if unsupported, as in memory

	joins           bool // speaks joinedSubprotocol or a later one
	patches         bool // speaks patchSubprotocol or a later one
	patchesStations bool // speaks stationsSubprotocol

	// Set at hello, under Hub.mu.
	slot            int // index in Hub.sockets; -1 before hello and after detach
	who             *session.Principal
	deviceName      string        // the device's id, from hello
	device          *device       // shared by all sockets of one person on one device
	position        *alerts.Point // last known position; nil: use home
	fix             fix           // the report of position
	home            *alerts.Point
	square          square // where Hub.places has it
	squareSlot      int    // index there, plus 1; 0: it is not in the index
	duty            bool
	shared          bool // other stations know the position
	heard           alerts.Heard
	standDownSent   map[alerts.IncidentID]bool        // incidents whose end was sent
	releaseSent     map[alerts.IncidentID]alerts.Hash // by incident, the release that was sent
	pendingHistory  *pendingHistory                   // history to be sent; nil: none
	stationBehind   map[alerts.CellID]api.Cursor      // the client's cursors of cells where it knows more than this station
	initialCursors  map[alerts.CellID]api.Cursor      // with stationBehind: the client's cursors of all other cells
	seesFull        bool                              // may see some incidents in full; otherwise ClassOf need not be asked
	watches         bool                              // is sent positions and the unit board
	missedPositions bool                              // the next positions frame must be complete
	needsBoard      bool                              // the unit board has not been sent
	hasStations     bool                              // was sent Hub.stations, which the next patch builds on
	limited         *limitedWatch                     // set while an area limits what it is sent of positions and the unit board
	colleagues      map[alerts.PersonID]sentPosition  // whom its map shows, unless it watches
	frameBucket     session.Bucket                    // this and the next four belong to the reader
	pingBucket      session.Bucket
	mistakes        int
	dutyAt          time.Time            // when duty was last applied
	positionTakenAt time.Time            // when a position was last applied
	delayedPosition atomic.Pointer[fix]  // a position that came too soon; nil: none
	delayedDuty     atomic.Pointer[bool] // the same for duty

	pingTick     uint8        // the tick at which this socket is pinged
	lastRead     atomic.Int64 // Unix milliseconds
	writingSince atomic.Int64 // when the current write started to block; 0: it does not

	mu        sync.Mutex
	queue     []item  // by priority, then oldest first
	extraRoom int     // frames allowed beyond MaxQueue until the queue is empty
	inQueue   [2]bool // which queues of the writers contain the socket
	writing   bool    // a writer is active; there is only one at a time
	closing   bool    // the close frame is queued or written; nothing else follows
}

// push queues frames and schedules writing them.
func (s *socket) push(items ...item) {
	if at, ok := s.enqueue(items...); ok {
		s.hub.writers.add(at, s)
	}
}

// enqueue queues frames. If ok, the caller must add the socket to the writers' queue at.
func (s *socket) enqueue(items ...item) (at int, ok bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closing || len(items) == 0 {
		return 0, false
	}
	if len(s.queue)+len(items) > MaxQueue+s.extraRoom {
		s.coalesceLocked()
		if len(s.queue)+len(items) > MaxQueue+s.extraRoom {
			s.closeLocked(closeSlow)
			return s.writerQueueLocked()
		}
	}
	s.queue = slices.Grow(s.queue, len(items))
	for _, it := range items {
		n := len(s.queue)
		for n > 0 && s.queue[n-1].f.priority > it.f.priority {
			n--
		}
		s.queue = slices.Insert(s.queue, n, it)
	}
	return s.writerQueueLocked()
}

// writerQueueLocked returns the queue of the writers that the socket must be added to, if any.
func (s *socket) writerQueueLocked() (at int, ok bool) {
	if len(s.queue) == 0 || s.writing || s.inQueue[urgentQueue] {
		return 0, false
	}
	if at = otherQueue; s.queue[0].f.priority == alerts.PriorityAlarm {
		at = urgentQueue
	}
	if s.inQueue[at] {
		return 0, false
	}
	s.inQueue[at] = true
	return at, true
}

// pushHistory queues the history that the client asked for, regardless of MaxQueue.
func (s *socket) pushHistory(items []item) {
	s.reserve(len(items))
	s.push(items...)
}

// reserve allows more frames than MaxQueue until the queue is empty.
func (s *socket) reserve(frames int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.extraRoom += frames
}

// coalesceLocked drops frames that later ones in the queue replace. The later ones keep their place, so that no cursor
// overtakes the incidents before it. A patch that loses what it builds on becomes the whole incident or list.
func (s *socket) coalesceLocked() {
	last, replaces := map[string]int{}, map[string]bool{}
	for n, it := range s.queue {
		if it.f.topic != "" {
			_, replaces[it.f.topic] = last[it.f.topic]
			last[it.f.topic] = n
		}
	}
	keep := s.queue[:0]
	for n, it := range s.queue {
		if at, ok := last[it.f.topic]; !ok || at == n {
			if it.f.whole != nil && replaces[it.f.topic] {
				it.f = it.f.whole()
			}
			keep = append(keep, it)
		}
	}
	clear(s.queue[len(keep):])
	s.queue = keep
}

// hasQueued reports whether a frame of this type is waiting.
func (s *socket) hasQueued(kind string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, it := range s.queue {
		if it.f.kind == kind {
			return true
		}
	}
	return false
}

// closeLocked makes a close frame the last frame of the socket.
func (s *socket) closeLocked(c CloseCode) {
	if s.closing {
		return
	}
	s.closing = true
	if c == closeSlow {
		s.queue = s.queue[:0] // it would not be read in time
	}
	s.queue = append(s.queue, closeItem(c))
	s.hub.metrics.closed(c)
	// The current write has to finish in time; then the peer has as long again to answer.
	_ = s.conn.SetWriteDeadline(time.Now().Add(CloseGrace))
	_ = s.conn.SetReadDeadline(time.Now().Add(2 * CloseGrace))
}

func (s *socket) close(c CloseCode) {
	s.mu.Lock()
	s.closeLocked(c)
	at, ok := s.writerQueueLocked()
	s.mu.Unlock()
	if ok {
		s.hub.writers.add(at, s)
	}
}

// discardQueue drops all waiting frames and accepts no more.
func (s *socket) discardQueue() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.closing = true
	clear(s.queue)
	s.queue = s.queue[:0]
}

// kill closes the TCP connection. tls.Conn.Close would first wait up to five seconds to say goodbye.
func (s *socket) kill() {
	c := s.conn
	if t, ok := c.(*tls.Conn); ok {
		c = t.NetConn()
	}
	_ = c.Close()
}

// beginWrite makes the caller the socket's writer, unless it has one, and appends the next frames to b.
func (s *socket) beginWrite(at int, b []byte) (_ []byte, last bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.inQueue[at] = false
	if s.writing {
		return b, false
	}
	s.writing = true
	return s.gatherLocked(b)
}

// gatherLocked appends waiting frames to b, up to the size of one write. If there are none, the caller is no longer the
// writer.
func (s *socket) gatherLocked(b []byte) (_ []byte, last bool) {
	n := 0
	for size := len(b); n < len(s.queue) && (n == 0 || size+s.queue[n].size() < writeChunk); n++ {
		size += s.queue[n].size()
		last = s.queue[n].f.op == opClose
	}
	b = s.appendFrames(b, s.queue[:n])
	rest := copy(s.queue, s.queue[n:])
	clear(s.queue[rest:])
	s.queue = s.queue[:rest]
	if n == 0 {
		s.writing, s.extraRoom = false, 0
	}
	if rest == 0 && cap(s.queue) > keepQueue {
		s.queue = nil
	}
	return b, last
}

// appendFrames appends items in their order. Where the client takes it, an alarm and the frame of its incident become one,
// if no other frame of the incident's priority is overtaken by that: no cursor may pass the incidents before it.
func (s *socket) appendFrames(b []byte, items []item) []byte {
	urgent := 0
	for s.joins && urgent < len(items) && items[urgent].f.priority == alerts.PriorityAlarm {
		urgent++
	}
	rest := items[urgent:]
	for _, it := range items[:urgent] {
		if len(rest) > 0 && it.f.alarmOf != "" && it.f.alarmOf == rest[0].f.topic && rest[0].f.whole == nil {
			b, rest = appendJoined(b, it, rest[0]), rest[1:]
		} else {
			b = it.appendTo(b)
		}
	}
	for _, it := range rest {
		b = it.appendTo(b)
	}
	return b
}

// endWrite ends the caller's turn as writer, and reschedules the socket if frames are waiting.
func (s *socket) endWrite() {
	s.mu.Lock()
	s.writing = false
	if len(s.queue) == 0 {
		s.extraRoom = 0
	}
	at, ok := s.writerQueueLocked()
	s.mu.Unlock()
	if ok {
		s.hub.writers.add(at, s)
	}
}

var writeBuffers = sync.Pool{New: func() any { b := make([]byte, 0, writeChunk); return &b }}

// writeBlocking writes what the kernel did not accept at once, and all waiting frames, on a new goroutine. Only writers
// call it, so that writers.close waits for it.
func (s *socket) writeBlocking(b []byte, last bool) {
	buf := writeBuffers.Get().(*[]byte)
	*buf = append((*buf)[:0], b...)
	s.hub.writers.wg.Go(func() {
		defer writeBuffers.Put(buf)
		for b := *buf; len(b) > 0; {
			s.writingSince.Store(time.Now().UnixMilli())
			_, err := s.conn.Write(b)
			s.writingSince.Store(0)
			if err != nil {
				s.kill()
				s.discardQueue()
			} else if last {
				s.halfClose()
			}
			s.mu.Lock()
			b, last = s.gatherLocked((*buf)[:0])
			s.mu.Unlock()
			if cap(b) <= 2*writeChunk {
				*buf = b
			}
		}
	})
}

// halfClose gives the peer time to read the close frame. Closing at once, with unread input, would reset the
// connection.
func (s *socket) halfClose() {
	if c, ok := s.conn.(interface{ CloseWrite() error }); ok {
		_ = c.CloseWrite()
	}
	_ = s.conn.SetReadDeadline(time.Now().Add(CloseGrace))
}

var readBuffers = sync.Pool{New: func() any { return new(bytes.Buffer) }}

// errBinary refuses binary messages.
var errBinary = errors.New("frames must be text: one JSON object each")

// readMessage reads one message and passes it to f. The buffer is reused afterwards, so that idle sockets hold none.
func (s *socket) readMessage(f func([]byte) bool) bool {
	kind, r, err := s.ws.NextReader()
	if err != nil {
		return false
	}
	buf := readBuffers.Get().(*bytes.Buffer)
	defer func() {
		if buf.Cap() <= keepBuffer {
			buf.Reset()
			readBuffers.Put(buf)
		}
	}()
	if _, err := io.Copy(buf, r); err != nil {
		return false
	}
	s.lastRead.Store(time.Now().UnixMilli())
	if kind != websocket.TextMessage {
		s.sendError("not_text", errBinary.Error())
		return true
	}
	return f(buf.Bytes())
}

func (s *socket) sendError(code, message string) {
	s.hub.badInput("frame_" + code)
	s.push(newItem("error", api.ErrorFrame{Type: "error", Code: code, Message: message}))
}
