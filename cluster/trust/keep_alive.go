package trust

import (
	"net"
	"time"

	"hivemesh/alerts"
)

// A station keeps some 64 streams that are idle nearly all the time, and a SIM card is billed for each keep-alive. So those to
// or from a metered station get few, until something suggests that they may be dead.

// doubtLasts is how long streams keep their usual keep-alives after Doubt: long enough to end a dead one.
const doubtLasts = deadPeerTimeout

// rareKeepAlive comes often enough for a firewall that forgets a connection after five minutes. With a user timeout, Linux
// ends a connection when a single one is not answered within Interval.
var rareKeepAlive = net.KeepAliveConfig{Enable: true, Idle: 4 * time.Minute, Interval: deadPeerTimeout / 2, Count: keepAlive.Count}

// SetMetered tells the port whether this station or another pays for the traffic between them.
func (p *Port) SetMetered(with func(alerts.StationID) bool) { p.metered.Store(&with) }

// Doubt finds out within seconds whether the idle streams with a station are dead; with every station if s is empty.
func (p *Port) Doubt(s alerts.StationID) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for t := range p.conns {
		if s == "" || t.peer == s {
			t.doubted = time.Now()
			t.setRareLocked(false)
		}
	}
}

// spareKeepAlives gives rare keep-alives to the idle streams that are paid for and not in doubt.
func (p *Port) spareKeepAlives() {
	metered := p.metered.Load()
	if metered == nil {
		return
	}
	p.mu.Lock()
	lasting := map[*trackedConn]alerts.StationID{}
	for t := range p.conns {
		if !t.rare && (t.proto == ProtoMesh || t.proto == ProtoSync) {
			lasting[t] = t.peer
		}
	}
	p.mu.Unlock()
	for t, peer := range lasting {
		if (*metered)(peer) {
			p.mu.Lock()
			t.setRareLocked(time.Since(t.doubted) >= doubtLasts)
			p.mu.Unlock()
		}
	}
}

func (t *trackedConn) setRareLocked(rare bool) {
	c, isTCP := t.Conn.(interface {
		SetKeepAliveConfig(net.KeepAliveConfig) error
	})
	changed := t.rare != rare
	t.rare = rare
	if !changed || !isTCP {
		return
	}
	conf := keepAlive
	if rare {
		conf = rareKeepAlive
	}
	_ = c.SetKeepAliveConfig(conf) // it fails only on a connection that has ended
}
