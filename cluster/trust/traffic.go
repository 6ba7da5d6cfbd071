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
	TrafficPackets    = "gossip-packets" // UDP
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
	headers *flow    // the meter's
	samples []sample // guarded by the meter's lock
}

type sample struct {
	at    time.Time
	bytes uint64
}

func (f *flow) total() uint64 { return f.in.Load() + f.out.Load() }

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
		f = &flow{headers: m.headers, samples: []sample{{at: time.Now()}}}
		m.flows[purpose] = f
	}
	return f
}

// sample records the counters, for the rate.
func (m *meter) sample(now time.Time) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, f := range m.flows {
		f.samples = append(f.samples, sample{now, f.total()})
		f.samples = f.samples[max(0, len(f.samples)-trafficKept):]
	}
}

func (m *meter) read(now time.Time) map[string]Flow {
	m.mu.Lock()
	defer m.mu.Unlock()
	out := map[string]Flow{}
	for purpose, f := range m.flows {
		x := Flow{In: f.in.Load(), Out: f.out.Load()}
		since := f.samples[0]
		if d := now.Sub(since.at).Seconds(); d > 0 {
			x.Rate = float64(x.In+x.Out-since.bytes) / d
		}
		out[purpose] = x
	}
	return out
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

// countAs counts the connection's further bytes under a name. Those of a relayed one are in its link's count already.
func (t *trackedConn) countAs(name string) {
	if isRelayed(t.Conn) {
		t.flow.Store(new(flow))
		return
	}
	t.flow.Store(t.p.meter.of(name))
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
