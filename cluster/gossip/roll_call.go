package gossip

import (
	"time"

	"github.com/hashicorp/memberlist"
	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip/internal/rollcall"
)

// callRoll runs the roll call until Close.
func (g *Gossip) callRoll() {
	tick := time.NewTicker(time.Second)
	defer tick.Stop()
	for {
		var due []rollcall.Message
		select {
		case <-g.ctx.Done():
			return
		case id := <-g.members.askers:
			due = []rollcall.Message{{Kind: rollcall.Here, Peer: id}}
		case <-g.members.askNow:
			due = g.members.due(false)
		case <-tick.C:
			due = g.members.due(true)
		}
		for _, m := range due {
			g.sendRollCall(m)
		}
	}
}

// sendRollCall sends one message, unless this station has left. Failures are what the roll call is there to find.
func (g *Gossip) sendRollCall(m rollcall.Message) {
	if g.left.Load() {
		return
	}
	b := append([]byte{byte(m.Kind)}, pack(g.self, []byte(m.End))...)
	to := &memberlist.Node{Name: string(m.Peer), Addr: stableIP(m.Peer), Port: stablePort}
	if !m.Stream {
		if err := g.list.SendToAddress(to.FullAddress(), b); err != nil {
			g.log.Debug("roll call was not sent", zap.String("peer", to.Name), zap.Error(err))
		}
		return
	}
	g.wg.Go(func() {
		if g.list.SendReliable(to, b) == nil && g.answers(m.Peer) {
			g.members.receive(rollcall.Message{Kind: rollcall.Dialled, Peer: m.Peer})
			if m.Kind == rollcall.Dialled {
				g.probes.noteMute(m.Peer)
			}
		}
	})
}

// answers reports whether a station answers on a stream. That one could be written to proves too little: an expelled station
// is refused only after the handshake.
func (g *Gossip) answers(id alerts.StationID) bool {
	m, _ := g.Member(id)
	return g.syncRevocations == nil || g.syncRevocations(g.ctx, string(id)+"/"+m.Mesh) == nil
}

// unpackRollCall decodes a message of the roll call: its kind, then the sender and the end of a gap as by pack. Programs
// without a roll call take the kind for the length of an id, find the packet too short, and drop it.
func unpackRollCall(b []byte) (m rollcall.Message, ok bool) {
	if len(b) == 0 || rollcall.Kind(b[0]) < rollcall.Ask {
		return m, false
	}
	from, end, ok := unpack(b[1:])
	return rollcall.Message{Kind: rollcall.Kind(b[0]), Peer: from, End: alerts.StationID(end)}, ok
}

// receive hands a message to the roll call, and queues the answer. It does not block.
func (m *members) receive(msg rollcall.Message) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if _, known := m.all[msg.Peer]; !known {
		return // there is no address to answer to; it will dial
	}
	m.roll.Receive(msg)
	if msg.Kind == rollcall.Ask {
		select {
		case m.askers <- msg.Peer:
		default: // it asks again
		}
	}
}

// due returns what the roll call has to send; tick: a second has passed.
func (m *members) due(tick bool) []rollcall.Message {
	m.mu.Lock()
	defer m.mu.Unlock()
	if tick {
		m.roll.Tick()
	}
	return m.roll.Due()
}

// isUpLocked tells the roll call what memberlist believes of a member, and returns whether the member is up.
func (m *members) isUpLocked(x Member) (up bool) {
	switch {
	case x.Station == m.self || x.Reach == ReachUntold:
		m.roll.Remove(x.Station)
		return x.listed
	case x.listed:
		up = m.roll.Listed(x.Station)
	default:
		up = m.roll.Unlisted(x.Station, x.Relayed() || m.all[m.self].Relayed())
	}
	if up != x.listed {
		select {
		case m.askNow <- struct{}{}:
		default:
		}
	}
	return up
}

// setAliveLocked takes a verdict of the roll call.
func (m *members) setAliveLocked(id alerts.StationID, alive bool) {
	x := m.all[id]
	x.Alive, x.Since = alive, time.Now()
	m.all[id], m.sorted = x, nil
	m.queue(id)
}
