package trust

import (
	"net"
	"sync"
	"sync/atomic"
	"time"
)

// Flow counts the bytes of one protocol at the mesh port, TLS included. The headers of all protocols are a flow of their own.
type Flow struct {
	In, Out uint64  // since the port was opened
	Rate    float64 // bytes per second in both directions, over the last minute or since the start
}

// Names of traffic that belongs to no protocol.
const (
	TrafficHandshakes = "handshakes"     // until both ends have authenticated
	TrafficPackets    = "gossip-packets" // by UDP or over links
)

const (
	trafficEvery = 10 * time.Second
	trafficKept  = 6 // samples: the last minute
)

// meter counts bytes by protocol.
type meter struct {
	mu      sync.Mutex
	flows   map[string]*flow
	headers *flow
}

type flow struct {
	in, out atomic.Uint64
	relayed *flow    // further bytes of this purpose, which are also in the flow of the links
	headers *flow    // the meter's
	samples []sample // guarded by the meter's lock
}

type sample struct {
	at    time.Time
	bytes uint64
}

func newMeter() *meter {
	m := &meter{flows: map[string]*flow{}}
	m.headers = m.of(trafficHeaders)
	return m
}

func (m *meter) of(purpose string) *flow {
	m.mu.Lock()
	defer m.mu.Unlock()
	f := m.flows[purpose]
	if f == nil {
		f = &flow{relayed: new(flow), headers: m.headers, samples: []sample{{at: time.Now()}}}
		m.flows[purpose] = f
	}
	return f
}

// sample records the counters, for the rate.
func (m *meter) sample(now time.Time) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for purpose, x := range m.countLocked() {
		f := m.flows[purpose]
		f.samples = append(f.samples, sample{now, x.In + x.Out})
		f.samples = f.samples[max(0, len(f.samples)-trafficKept):]
	}
}

func (m *meter) read(now time.Time) map[string]Flow {
	m.mu.Lock()
	defer m.mu.Unlock()
	out := m.countLocked()
	for purpose, x := range out {
		since := m.flows[purpose].samples[0]
		if d := now.Sub(since.at).Seconds(); d > 0 {
			x.Rate = max(0, float64(x.In+x.Out)-float64(since.bytes)) / d
		}
		out[purpose] = x
	}
	return out
}

// countLocked returns the bytes of each purpose. What this station's own streams and packets take of its links counts for
// their purposes, and not for the links.
func (m *meter) countLocked() map[string]Flow {
	out, relayed := map[string]Flow{}, Flow{}
	for purpose, f := range m.flows {
		in, sent := f.relayed.in.Load(), f.relayed.out.Load()
		relayed.In, relayed.Out = relayed.In+in, relayed.Out+sent
		out[purpose] = Flow{In: f.in.Load() + in, Out: f.out.Load() + sent}
	}
	if links, linked := out[ProtoRelay]; linked {
		out[ProtoRelay] = Flow{In: links.In - min(links.In, relayed.In), Out: links.Out - min(links.Out, relayed.Out)}
	}
	return out
}

// CountRelayedPackets counts bytes of gossip's packets that this station has received and sent over its links.
func (p *Port) CountRelayedPackets(in, out int) {
	f := p.meter.of(TrafficPackets).relayed
	f.in.Add(uint64(in))
	f.out.Add(uint64(out))
}

// Traffic returns the port's traffic by protocol.
func (p *Port) Traffic() map[string]Flow { return p.meter.read(time.Now()) }

func (p *Port) sampleTraffic() {
	tick := time.NewTicker(trafficEvery)
	defer tick.Stop()
	for {
		select {
		case now := <-tick.C:
			p.countHeaders()
			p.meter.sample(now)
			p.spareKeepAlives()
		case <-p.ctx.Done():
			return
		}
	}
}

// countAs counts the connection's further bytes under a name.
func (t *trackedConn) countAs(name string) {
	f := t.p.meter.of(name)
	if isRelayed(t.Conn) {
		f = f.relayed
	}
	t.flow.Store(f)
}

// Read implements net.Conn.
func (t *trackedConn) Read(b []byte) (int, error) {
	n, err := t.Conn.Read(b)
	t.flow.Load().in.Add(uint64(n))
	return n, err
}

// Write implements net.Conn.
func (t *trackedConn) Write(b []byte) (int, error) {
	if t.endTurn != nil {
		t.endTurn()
	}
	n, err := t.Conn.Write(b)
	t.flow.Load().out.Add(uint64(n))
	return n, err
}

// countedPackets counts the bytes of gossip's packets.
type countedPackets struct {
	net.PacketConn
	flow *flow
}

func (c countedPackets) ReadFrom(b []byte) (int, net.Addr, error) {
	n, from, err := c.PacketConn.ReadFrom(b)
	c.flow.in.Add(uint64(n))
	if err == nil {
		c.flow.headers.in.Add(ipHeader(from) + udpHeader)
	}
	return n, from, err
}

func (c countedPackets) WriteTo(b []byte, to net.Addr) (int, error) {
	n, err := c.PacketConn.WriteTo(b, to)
	c.flow.out.Add(uint64(n))
	if err == nil {
		c.flow.headers.out.Add(ipHeader(to) + udpHeader)
	}
	return n, err
}
