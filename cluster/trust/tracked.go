package trust

import (
	"net"
	"sync/atomic"
	"time"

	"hivemesh/alerts"
)

// trackedConn is a raw connection that the port can close.
type trackedConn struct {
	net.Conn
	p    *Port
	flow atomic.Pointer[flow] // counts its bytes
	// endTurn, if set, is called before each write. It is set before the connection is shared.
	endTurn func()
	// Set after authentication, guarded by p.mu:
	peer        alerts.StationID
	proto       string
	directSince time.Time // when the router chose to dial the peer's address for it; zero: it did not
	rare        bool      // it has rareKeepAlive
	doubted     time.Time // see Doubt

	counted segments // guarded by the meter's lock
}

func (p *Port) track(raw net.Conn) (*trackedConn, error) {
	t := &trackedConn{Conn: raw, p: p}
	t.countAs(TrafficHandshakes)
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closed {
		raw.Close()
		return nil, ErrPortClosed
	}
	p.conns[t] = struct{}{}
	return t, nil
}

func (t *trackedConn) Close() error {
	t.countHeaders()
	t.p.mu.Lock()
	delete(t.p.conns, t)
	if t.proto == ProtoRelay {
		t.p.relayLost = time.Now()
	}
	t.p.mu.Unlock()
	return t.Conn.Close()
}
