package memnet

import (
	"io"
	"net"
	"os"
	"slices"
	"sync"
	"syscall"
	"time"
)

// stream is a connection of two ends. Guarded by the network's lock.
type stream struct {
	n         *Network
	ends      [2]*end
	err       error       // why it was closed; nil while it is open
	cutTimer  *time.Timer // runs while the link is cut
	cutAt     time.Time
	forgotten bool // by a router on its way: cut for good
}

// end is one end of a stream: a net.Conn.
type end struct {
	s      *stream
	peer   *end
	host   *Host
	addr   *net.TCPAddr
	public *net.TCPAddr // addr as the peer sees it
	cond   *sync.Cond   // signals any change
	in     []*chunk     // in flight to this end
	size   int          // bytes of in
	closed bool
	read   deadline
	write  deadline

	keepAlive time.Duration // after how long without data it sends a keep-alive
	heard     time.Time     // when it last got data, or a keep-alive was billed

	writeBuffer  int  // limit of unacked; 0 is none
	unacked      int  // bytes sent under that limit and not yet acknowledged
	resetOnWrite bool // the host's router answers the next write with a reset
	reset        bool // it has done so
}

// chunk is data in flight; an empty one is the end of the stream.
type chunk struct {
	b       []byte
	sent    time.Time
	arrived bool
}

func (n *Network) connect(from *Host, fromPort int, to *Host, toPort int) (client, server *end) {
	s := &stream{n: n}
	side := func(h *Host, port int) *end {
		addr := &net.TCPAddr{IP: h.ip, Port: port}
		return &end{s: s, host: h, addr: addr, public: addr, cond: sync.NewCond(&n.mu), keepAlive: StreamTimeout / 2, heard: time.Now()}
	}
	client, server = side(from, fromPort), side(to, toPort)
	if from.translated(to) {
		client.public = &net.TCPAddr{IP: from.publicIP(), Port: from.mapPort()}
	}
	if to.translated(from) {
		server.public = &net.TCPAddr{IP: to.publicIP(), Port: toPort}
	}
	client.peer, server.peer = server, client
	s.ends = [2]*end{client, server}
	n.streams[s] = struct{}{}
	return client, server
}

// linkChanged starts the timeout of a stream when its link is cut in either direction, since nothing works without
// acknowledgements, and stops it when the link is restored.
func (s *stream) linkChanged() {
	a, b := s.ends[0], s.ends[1]
	whole := s.whole()
	switch {
	case whole && s.cutTimer != nil:
		s.cutTimer.Stop()
		s.cutTimer = nil
	case !whole && s.cutTimer == nil:
		s.cutAt, s.cutTimer = time.Now(), time.AfterFunc(StreamTimeout, s.timeOut)
	}
	a.cond.Broadcast()
	b.cond.Broadcast()
}

func (s *stream) whole() bool { return s.ends[0].reachesPeer() && s.ends[1].reachesPeer() }

func (e *end) reachesPeer() bool { return !e.s.forgotten && e.s.n.open(e.host, e.peer.host) }

func (s *stream) timeOut() {
	s.n.mu.Lock()
	defer s.n.mu.Unlock()
	switch {
	case s.cutTimer == nil: // restored at this very moment
	case s.ends[0].noticesCut() || s.ends[1].noticesCut():
		s.end(syscall.ETIMEDOUT)
	default:
		s.cutTimer.Reset(time.Second)
	}
}

func (s *stream) touches(h *Host) bool { return s.ends[0].host == h || s.ends[1].host == h }

// dropInFlight discards data in flight.
func (s *stream) dropInFlight() {
	for _, e := range s.ends {
		e.in, e.size = nil, 0
	}
}

func (s *stream) end(err error) {
	if s.err == nil {
		s.err = err
	}
	delete(s.n.streams, s)
	if s.cutTimer != nil {
		s.cutTimer.Stop()
	}
	for _, e := range s.ends {
		e.cond.Broadcast()
	}
}

func (e *end) wake() {
	e.s.n.mu.Lock()
	defer e.s.n.mu.Unlock()
	e.cond.Broadcast()
}

func (e *end) fail(op string, err error) error {
	return &net.OpError{Op: op, Net: "tcp", Source: e.addr, Addr: e.peer.public, Err: err}
}

// Read implements net.Conn.
func (e *end) Read(b []byte) (int, error) {
	n := e.s.n
	n.mu.Lock()
	defer n.mu.Unlock()
	for {
		switch {
		case e.closed:
			return 0, e.fail("read", net.ErrClosed)
		case e.read.passed():
			return 0, e.fail("read", os.ErrDeadlineExceeded)
		case len(b) == 0:
			return 0, nil
		case e.reset:
			return 0, e.fail("read", syscall.ECONNRESET)
		case e.arrived():
			return e.readChunk(b)
		case e.s.err != nil:
			return 0, e.fail("read", e.s.err)
		}
		e.cond.Wait()
	}
}

func (e *end) arrived() bool {
	return len(e.in) > 0 && e.in[0].arrived && e.peer.reachesPeer()
}

func (e *end) readChunk(b []byte) (int, error) {
	first := e.in[0]
	if len(first.b) == 0 {
		return 0, io.EOF // stays in the queue: later reads return it again
	}
	k := copy(b, first.b)
	first.b = first.b[k:]
	e.size -= k
	if len(first.b) == 0 {
		e.in = e.in[1:]
	}
	e.peer.cond.Broadcast() // the peer may write again
	return k, nil
}

// Write implements net.Conn.
func (e *end) Write(b []byte) (int, error) {
	n := e.s.n
	n.mu.Lock()
	defer n.mu.Unlock()
	done := 0
	for {
		switch {
		case e.closed:
			return done, e.fail("write", net.ErrClosed)
		case e.write.passed():
			return done, e.fail("write", os.ErrDeadlineExceeded)
		case e.s.err != nil:
			return done, e.fail("write", e.s.err)
		case e.resetOnWrite:
			e.reset = true
			e.cond.Broadcast()
			return done, e.fail("write", syscall.ECONNRESET)
		case e.peer.closed && e.s.whole():
			e.s.end(syscall.ECONNRESET)
			return done, e.fail("write", syscall.ECONNRESET)
		case done == len(b):
			return done, nil
		}
		// Like the kernel, wait until a good part of a small buffer is free: ever smaller segments would fill the line.
		if room := e.room(); room > 0 && room >= min(len(b)-done, e.writeBuffer/3) {
			k := min(room, len(b)-done)
			e.send(append([]byte(nil), b[done:done+k]...))
			done += k
			continue
		}
		e.cond.Wait()
	}
}

// room returns how many bytes may be sent now.
func (e *end) room() int {
	room := streamBuffer - e.peer.size
	switch {
	case e.writeBuffer <= 0:
		return room
	case !e.s.whole(): // nothing is acknowledged
		return min(room, e.writeBuffer-max(e.unacked, e.peer.size))
	}
	return min(room, e.writeBuffer-e.unacked)
}

// SetWriteBuffer bounds the bytes that are written and not yet acknowledged, which takes a round trip. Linux doubles
// the figure to allow for its own overhead; this does not.
func (e *end) SetWriteBuffer(bytes int) error {
	e.s.n.mu.Lock()
	defer e.s.n.mu.Unlock()
	if e.closed {
		return e.fail("set write buffer", net.ErrClosed)
	}
	e.writeBuffer = bytes
	e.cond.Broadcast()
	return nil
}

// Unsent returns how many bytes written here the other end has not read.
func (e *end) Unsent() int {
	e.s.n.mu.Lock()
	defer e.s.n.mu.Unlock()
	return e.peer.size
}

// send puts data in flight to the peer, in order.
func (e *end) send(b []byte) {
	n, p := e.s.n, e.peer
	if n.sent(e.host, p.host, e.public, p.public, b); e.host.off {
		return
	}
	wait := n.latency(e.host, p.host)
	if n.lost(e.host, p.host) {
		wait += resend
	}
	e.s.billKeepAlives()
	e.heard, p.heard = time.Now(), time.Now()
	count := segments(len(b))
	bill(e.host, p.host, len(b)+count*tcpHeader, (count+1)/2*tcpHeader, e.reachesPeer())
	if count == 1 || e.host.up.rate <= 0 && p.host.down.rate <= 0 {
		e.sendChunk(b, wait)
		return
	}
	for part := range slices.Chunk(b, segment) { // over a slow link a long write arrives bit by bit
		e.sendChunk(part, wait)
	}
}

func (e *end) sendChunk(b []byte, latency time.Duration) {
	n, p, c := e.s.n, e.peer, &chunk{b: b, sent: time.Now()}
	p.in = append(p.in, c)
	p.size += len(b)
	limited := e.writeBuffer > 0
	if limited {
		e.unacked += len(b)
	}
	if e.s.forgotten {
		return
	}
	n.carry(e.host, p.host, len(b)+tcpHeader, latency, func() {
		c.arrived = true
		p.cond.Broadcast()
		if limited {
			n.after(n.latency(p.host, e.host), func() {
				e.unacked -= len(b)
				e.cond.Broadcast()
			})
		}
	})
}

// Close implements net.Conn. Data written before is still delivered, as far as the link allows.
func (e *end) Close() error {
	n := e.s.n
	n.mu.Lock()
	defer n.mu.Unlock()
	if e.closed {
		return e.fail("close", net.ErrClosed)
	}
	e.closed = true
	e.read.set(time.Time{}, nil)
	e.write.set(time.Time{}, nil)
	e.send(nil)
	e.cond.Broadcast()
	e.peer.cond.Broadcast()
	if e.peer.closed {
		e.s.end(net.ErrClosed)
	}
	return nil
}

// LocalAddr implements net.Conn.
func (e *end) LocalAddr() net.Addr { return e.addr }

// RemoteAddr implements net.Conn.
func (e *end) RemoteAddr() net.Addr { return e.peer.public }

// SetDeadline implements net.Conn.
func (e *end) SetDeadline(t time.Time) error { return e.setDeadlines(t, &e.read, &e.write) }

// SetReadDeadline implements net.Conn.
func (e *end) SetReadDeadline(t time.Time) error { return e.setDeadlines(t, &e.read) }

// SetWriteDeadline implements net.Conn.
func (e *end) SetWriteDeadline(t time.Time) error { return e.setDeadlines(t, &e.write) }

func (e *end) setDeadlines(t time.Time, which ...*deadline) error {
	e.s.n.mu.Lock()
	defer e.s.n.mu.Unlock()
	if e.closed {
		return e.fail("set deadline", net.ErrClosed)
	}
	for _, d := range which {
		d.set(t, e.wake)
	}
	e.cond.Broadcast()
	return nil
}
