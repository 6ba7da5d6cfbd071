package relay

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"io"
	"net"
	"sync"
	"time"

	"github.com/libp2p/go-yamux/v5"
	"golang.org/x/time/rate"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/cluster/wire"
)

const (
	// What a station that is no post or centre may ask of its relay. It keeps some 40 streams, and opens up to 128 more
	// for an alarm.
	boxStreams     = 512
	boxOpensASec   = 200
	boxBytesASec   = 2 << 20
	boxStreamsTo   = 32       // to one station: a stolen box must not take up its line, or its port's handshakes
	boxPacketsASec = 48 << 10 // bytes; twice the most that gossip sends

	postStreams    = 16384     // from a post or centre: a few for each station of the county
	streamWindow   = 256 << 10 // bytes that a stream may have unread; yamux's least
	maxPacket      = 2 << 10   // bytes; gossip's have at most 1,400
	packetBacklog  = 512 << 10 // bytes of packets that wait for a link; more are dropped
	maxMessage     = 512 << 10 // bytes; the routes to maxLinks stations
	acceptBacklog  = boxStreams
	rttMeasurement = time.Hour // yamux needs it only for windows that grow

	// boxUnsent bounds what a link has in flight, and so what can wait in a slow line's router ahead of an alarm: about
	// 150 ms at 1 Mbit/s. Between posts, whose lines are faster and carry more, it is postUnsent.
	boxUnsent  = 10 << 10
	postUnsent = 128 << 10
)

// message is the frame of a link's first stream, which carries all that is not a stream. An empty one is a heartbeat.
type message struct {
	To     alerts.StationID           `cbor:"1,keyasint,omitempty"` // of Packet
	Hops   uint8                      `cbor:"2,keyasint,omitempty"` // over how many further links it may go
	Packet []byte                     `cbor:"3,keyasint,omitempty"`
	Routes map[alerts.StationID]uint8 `cbor:"4,keyasint,omitempty"` // from a relay: changes in how many links away stations are; 0: gone
	Name   string                     `cbor:"5,keyasint,omitempty"` // in a relay's first message: its Config.Name
}

// link is a connection between a relay and another station.
type link struct {
	peer    alerts.StationID
	relays  bool // the peer is a post or centre
	dialled bool // by this station
	pipe    *pipe
	session *yamux.Session
	control *stream
	in      *bufio.Reader // of control
	wake    chan struct{} // packets or untold are not empty
	beat    chan struct{} // send a heartbeat now

	// Guarded by Mesh.mu:
	routes map[alerts.StationID]uint8    // how many links from the peer a station is
	untold map[alerts.StationID]struct{} // stations whose distance from here the peer has to be told

	mu      sync.Mutex
	packets bytes.Buffer             // frames that wait for control
	streams map[alerts.StationID]int // that a box has open, by where they lead
}

// newLink multiplexes a connection. The caller runs the pipe's flush, and closes the session.
func (m *Mesh) newLink(peer alerts.StationID, c net.Conn, dialled bool) (*link, error) {
	kind, _ := m.cfg.Port.Keyring().Kind(peer)
	l := &link{
		peer: peer, relays: kind.Trusted(), dialled: dialled, wake: make(chan struct{}, 1), beat: make(chan struct{}, 1),
		routes: map[alerts.StationID]uint8{}, untold: map[alerts.StationID]struct{}{}, streams: map[alerts.StationID]int{},
	}
	conf := yamux.DefaultConfig()
	conf.LogOutput, conf.EnableKeepAlive, conf.MeasureRTTInterval = io.Discard, false, rttMeasurement
	conf.AcceptBacklog, conf.MaxStreamWindowSize, conf.MaxIncomingStreams = acceptBacklog, streamWindow, postStreams
	var reads *rate.Limiter
	if !l.relays {
		conf.MaxIncomingStreams, reads = boxStreams, rate.NewLimiter(boxBytesASec, boxBytesASec)
	}
	unsent := boxUnsent
	if l.relays && m.relays {
		unsent = postUnsent
	}
	err := trust.LimitUnsent(c, unsent)
	if err != nil {
		return nil, err
	}
	l.pipe = newPipe(m.ctx, c, reads)
	if dialled {
		l.session, err = yamux.Client(l.pipe, conf, nil)
	} else {
		l.session, err = yamux.Server(l.pipe, conf, nil)
	}
	return l, err
}

// greet opens the first stream. The relay speaks first on it, so that a station does not count on a link that is
// refused. It returns the relay's name.
func (l *link) greet(name string) (string, error) {
	var first *yamux.Stream
	var err error
	if l.dialled {
		first, err = l.session.OpenStream(l.pipe.ctx)
	} else {
		first, err = l.session.AcceptStream()
	}
	if err != nil {
		return "", err
	}
	l.control = &stream{Stream: first, pipe: l.pipe}
	l.in = bufio.NewReader(l.control)
	if !l.dialled {
		return "", wire.WriteFrame(l.control, message{Name: name})
	}
	var hello message
	err = wire.ReadFrameMax(l.in, &hello, maxMessage)
	return hello.Name, err
}

// open opens a stream to a station at or beyond the peer. The peer does not confirm it: one that has no way there
// closes it, and the TLS handshake fails.
func (l *link) open(ctx context.Context, to alerts.StationID, hops uint8) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, openTimeout) // a peer that accepts no streams makes yamux wait
	defer cancel()
	raw, err := l.session.OpenStream(ctx)
	if err != nil {
		return nil, err
	}
	s := &stream{Stream: raw, pipe: l.pipe}
	if err := writeHeader(s, to, hops); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

// admit counts a stream from the peer until it is closed; false: it is a box, and has too many to that station.
func (l *link) admit(s *stream, to alerts.StationID) bool {
	if l.relays {
		return true
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.streams[to] >= boxStreamsTo {
		return false
	}
	l.streams[to]++
	s.onClose = func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		if l.streams[to]--; l.streams[to] == 0 {
			delete(l.streams, to)
		}
	}
	return true
}

// send queues a packet, or drops it.
func (l *link) send(to alerts.StationID, hops uint8, packet []byte) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(packet) <= maxPacket && l.packets.Len() < packetBacklog {
		wire.WriteFrame(&l.packets, message{To: to, Hops: hops, Packet: packet}) // cannot fail: a short frame, to memory
		signal(l.wake)
	}
}

// write sends packets, routes and heartbeats until the link ends.
func (m *Mesh) write(l *link) error {
	idle := time.NewTimer(l.idleLimit())
	defer idle.Stop()
	for {
		beat := false
		select {
		case <-l.pipe.ctx.Done():
			return nil
		case <-l.wake:
		case <-l.beat:
			beat = true
		case <-idle.C:
			left := l.idleLimit() - l.pipe.idleFor()
			if beat = left <= 0; beat {
				left = l.idleLimit()
			}
			idle.Reset(left)
		}
		l.mu.Lock()
		out := l.packets
		l.packets = bytes.Buffer{}
		l.mu.Unlock()
		if routes := m.takeUntold(l); beat || len(routes) > 0 {
			if err := wire.WriteFrame(&out, message{Routes: routes}); err != nil {
				return err
			}
		}
		if _, err := l.control.Write(out.Bytes()); err != nil {
			return err
		}
	}
}

// read takes packets and routes until the link ends.
func (m *Mesh) read(l *link) error {
	allowed := rate.NewLimiter(boxPacketsASec, packetBacklog/2) // the burst is a roll call of the whole county
	for {
		var in message
		if err := wire.ReadFrameMax(l.in, &in, maxMessage); err != nil {
			return err
		}
		if len(in.Routes) > 0 && l.relays {
			m.learn(l, in.Routes)
		}
		switch {
		case in.Packet == nil && in.Routes == nil && !l.dialled:
			signal(l.beat)
		case in.Packet == nil:
		case !l.relays && !allowed.AllowN(time.Now(), len(in.Packet)):
		case in.To == m.self:
			m.cfg.OnPacket(in.Packet)
		case m.relays:
			m.send(in.To, min(in.Hops, maxHops), in.Packet)
		}
	}
}

// accept takes the peer's streams until the link ends.
func (m *Mesh) accept(l *link) error {
	opens := rate.NewLimiter(boxOpensASec, boxStreams)
	var wg sync.WaitGroup
	defer wg.Wait()
	defer l.session.Close() // ends the streams
	for {
		if !l.relays {
			if err := opens.Wait(l.pipe.ctx); err != nil {
				return err
			}
		}
		raw, err := l.session.AcceptStream()
		if err != nil {
			return err
		}
		wg.Go(func() {
			s := &stream{Stream: raw, pipe: l.pipe}
			switch to, hops, err := awaitHeader(s); {
			case err != nil || to == l.peer || !l.admit(s, to):
				s.Close()
			case to == m.self:
				m.cfg.Port.ServeRelayed(s)
			case m.relays:
				m.passOn(l.pipe.ctx, s, to, hops)
			default:
				s.Close()
			}
		})
	}
}

// run serves a connection as a link until it ends, and returns why. up is called once it stands.
func (m *Mesh) run(peer alerts.StationID, c net.Conn, dialled bool, up func(l *link, name string)) error {
	defer trust.Abort(c)
	l, err := m.newLink(peer, c, dialled)
	if err != nil {
		return err
	}
	var wg sync.WaitGroup
	defer wg.Wait()
	defer l.session.Close()
	defer context.AfterFunc(m.ctx, func() { l.pipe.Close() })()
	wg.Go(l.pipe.flush)
	if dialled && !l.relays {
		return errors.New("it is no post or centre")
	}
	name, err := l.greet(m.cfg.Name)
	if err != nil {
		return err
	}
	if err := m.add(l); err != nil {
		return err
	}
	defer m.remove(l)
	up(l, name)
	for _, part := range []func(*link) error{m.write, m.read, m.accept} {
		wg.Go(func() { l.pipe.end(part(l)) })
	}
	<-l.pipe.ctx.Done()
	return context.Cause(l.pipe.ctx)
}
