package trust

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/internal/busy"
	"hivemesh/cluster/internal/clock"
)

// Protocols of the mesh port, negotiated by ALPN.
const (
	ProtoRecord      = "hive-record/1"
	ProtoMesh        = "hive-mesh/1"
	ProtoSync        = "hive-sync/1"
	ProtoGossip      = "hive-gossip/1"
	ProtoLeave       = "hive-leave/1"
	ProtoMedia       = "hive-media/1"
	ProtoPeople      = "hive-people/1"
	ProtoAttachments = "hive-words/1"
	ProtoMap         = "hive-map/1"
	ProtoPhrases     = "hive-phrases/1"
	ProtoJoin        = "hive-join/1" // has no client certificate, like ProtoBox
	ProtoPackages    = "hive-packages/1"
	ProtoRelayedJoin = "hive-relayed-join/1"
	ProtoReach       = "hive-reach/1"
	ProtoRelay       = "hive-relay/1"
	ProtoRelayOnce   = "hive-relay-once/1"
	ProtoRetired     = "hive-retired/1" // is open to revoked stations
)

const (
	// handshakeTimeout bounds a handshake, and Dial as a whole. Links with seconds of delay need it that long.
	handshakeTimeout = 10 * time.Second
	// maxHandshakes bounds the connections that have not authenticated yet; further ones are closed at once.
	maxHandshakes = 256
	// maxJoins bounds the concurrent connections of joining stations, which are not authenticated.
	maxJoins = 16
	// portTries is how often a port is chosen when the system may choose: its number has to be free for UDP, too.
	portTries = 10
)

// ErrPortClosed says that this station's mesh port has been closed.
var ErrPortClosed = errors.New("mesh port is closed")

// Port is a station's mesh port: TLS 1.3 over TCP, and packets over UDP with the same port number.
type Port struct {
	nw         Network
	id         *Identity
	keyring    *Keyring
	log        *zap.Logger
	clock      *clock.Clock
	ln         net.Listener
	pc         net.PacketConn
	handshakes chan struct{}         // one element for each running handshake
	relayed    chan struct{}         // the same for connections through relays, which strangers cannot crowd out
	answering  busy.Slots            // see answerInTurn
	lanes      map[string]busy.Slots // see newLanes
	opened     time.Time
	joins      chan struct{} // one element for each joining station
	wg         sync.WaitGroup
	ctx        context.Context // ends handshakes and dials at Close
	cancel     context.CancelFunc
	router     atomic.Pointer[Router]
	metered    atomic.Pointer[func(alerts.StationID) bool]

	mu        sync.Mutex
	closed    bool
	handlers  map[string]func(alerts.StationID, net.Conn)
	join      JoinHandler
	boxes     func(net.Conn)
	conns     map[*trackedConn]struct{}
	relayLost time.Time // when a link to a relay last ended; at first, opened

	meter *meter
}

// OpenPort listens at addr (host:port; port 0: any that is free for TCP and UDP) with the identity id. Peers
// authenticate with a certificate of the county, which is added to keyring.
func OpenPort(nw Network, addr string, id *Identity, ring *Keyring, log *zap.Logger) (*Port, error) {
	ln, pc, err := listenBoth(nw, addr)
	if err != nil {
		return nil, err
	}
	if _, err := ring.Add(id.Cert.Raw); err != nil && !errors.Is(err, ErrNotKept) {
		return nil, errors.Join(err, ln.Close(), pc.Close())
	}
	p := &Port{
		nw: nw, id: id, keyring: ring, log: log, clock: newClock(nw, id, ring), ln: ln, pc: pc, handshakes: make(chan struct{}, maxHandshakes), relayed: make(chan struct{}, maxHandshakes), joins: make(chan struct{}, maxJoins),
		answering: make(busy.Slots, 1), lanes: newLanes(), opened: time.Now(), relayLost: time.Now(), handlers: make(map[string]func(alerts.StationID, net.Conn)), conns: make(map[*trackedConn]struct{}),
	}
	p.meter = newMeter()
	p.pc = countedPackets{pc, p.meter.of(TrafficPackets)}
	p.ctx, p.cancel = context.WithCancel(context.Background())
	p.wg.Go(p.accept)
	p.wg.Go(p.sampleTraffic)
	ring.OnRevocation(func(n Revocation) { p.closeConns(n.Station) })
	return p, nil
}

// closeConns closes all connections with a revoked station, except those by which it learns that.
func (p *Port) closeConns(s alerts.StationID) {
	p.mu.Lock()
	var with []*trackedConn
	for t := range p.conns {
		if t.peer == s && t.proto != ProtoRevocations {
			with = append(with, t)
		}
	}
	p.mu.Unlock()
	for _, t := range with {
		t.Conn.Close()
	}
}

func listenBoth(nw Network, addr string) (net.Listener, net.PacketConn, error) {
	host, port, err := net.SplitHostPort(addr)
	if err != nil {
		return nil, nil, alerts.Mistakef("站间网络地址“%s”有误：%v", "mesh address %q: %v", addr, err)
	}
	for try := 1; ; try++ {
		ln, err := nw.Listen(addr)
		if err != nil {
			return nil, nil, alerts.Mistakef("站间网络的端口打不开：%v", "open mesh port: %v", err)
		}
		number := ln.Addr().(*net.TCPAddr).Port
		pc, err := nw.ListenPacket(net.JoinHostPort(host, strconv.Itoa(number)))
		if err == nil {
			return ln, pc, nil
		}
		ln.Close()
		if port != "0" || try == portTries {
			return nil, nil, alerts.Mistakef("站间网络的 UDP 端口打不开：%v", "open mesh port for packets: %v", err)
		}
	}
}

// Addr returns the address that the port listens at, host:port.
func (p *Port) Addr() string { return p.ln.Addr().String() }

// PacketConn returns the UDP side. Port.Close closes it.
func (p *Port) PacketConn() net.PacketConn { return p.pc }

// Identity returns the identity that the port uses.
func (p *Port) Identity() *Identity { return p.id }

// Keyring returns the keyring with the certificates of all peers seen.
func (p *Port) Keyring() *Keyring { return p.keyring }

// Handle calls h for each connection of a protocol, in a goroutine of its own. h has to close c, now or later.
// Connections for a protocol without a handler fail in the handshake. Port.Close closes open connections and waits for
// h.
func (p *Port) Handle(proto string, h func(peer alerts.StationID, c net.Conn)) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.handlers[proto] = h
}

// JoinHandler answers a joining station, which is not authenticated, and closes c.
type JoinHandler func(c net.Conn)

// HandleJoin calls h for each connection of a joining station.
func (p *Port) HandleJoin(h JoinHandler) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.join = h
}

// Dial connects to addr for a protocol and checks that the station want answers; if want is empty, any station of the
// county. The handshake is complete when it returns.
func (p *Port) Dial(ctx context.Context, proto, addr string, want alerts.StationID) (net.Conn, error) {
	c, _, err := p.dial(ctx, proto, addr, want, p.router.Load(), nil)
	return c, err
}

// DialPeer connects to whichever station of the county is at addr, or to the one that a NamedAddr names, and returns
// its id.
func (p *Port) DialPeer(ctx context.Context, proto, addr string) (net.Conn, alerts.StationID, error) {
	want, addr := SplitAddr(addr)
	return p.dial(ctx, proto, addr, want, p.router.Load(), nil)
}

func (p *Port) dial(ctx context.Context, proto, addr string, want alerts.StationID, router *Router, hurry <-chan struct{}) (_ net.Conn, _ alerts.StationID, err error) {
	turn := p.awaitTurn(ctx, proto, want, hurry)
	defer turn.end()
	if ctx.Err() != nil {
		return nil, "", ctx.Err()
	}
	ctx, cancel := context.WithTimeout(ctx, handshakeTimeout)
	defer cancel()
	stop := context.AfterFunc(p.ctx, cancel)
	defer stop()
	var raw net.Conn
	routed := router != nil && want != ""
	if routed {
		raw, err = (*router).Dial(ctx, want, addr)
	} else {
		raw, err = p.nw.Dial(ctx, addr)
	}
	if err != nil {
		return nil, "", err
	}
	t, err := p.track(raw)
	if err != nil {
		return nil, "", err
	}
	turn.answered()
	c := tls.Client(t, p.config([]string{proto}))
	if err := c.HandshakeContext(ctx); err != nil {
		t.Close()
		if isRefusal(err) {
			err = busy.Err
		} else if !isRelayed(raw) { // a relay also closes a stream to a station that is gone
			err = busy.Mark(err)
		}
		return nil, "", alerts.Mistakef("连不上 %s（%s）：%v", "connect to %s for %s: %v", addr, proto, err)
	}
	peer, err := p.peer(c, t)
	if err == nil && want != "" && peer != want {
		err = alerts.Mistakef("%s 是站点 %s，不是 %s", "%s is %s, not %s", addr, peer, want)
	}
	if err != nil {
		t.Close()
		return nil, "", err
	}
	if routed && !isRelayed(raw) {
		p.mu.Lock()
		t.directSince = time.Now()
		p.mu.Unlock()
	}
	return c, peer, nil
}

func (p *Port) accept() {
	for {
		raw, err := p.ln.Accept()
		if err != nil {
			if errors.Is(err, net.ErrClosed) || p.ctx.Err() != nil {
				return
			}
			// Probably out of file descriptors: retry.
			p.log.Warn("could not accept a connection", zap.Error(err))
			select {
			case <-p.ctx.Done():
				return
			case <-time.After(100 * time.Millisecond):
			}
			continue
		}
		p.admit(raw, p.handshakes)
	}
}

// admit serves a new connection, or closes it if there are too many handshakes or the port is closed.
func (p *Port) admit(raw net.Conn, handshakes chan struct{}) {
	select {
	case handshakes <- struct{}{}:
	default:
		raw.Close()
		return
	}
	t, err := p.track(raw)
	p.mu.Lock()
	defer p.mu.Unlock()
	if err == nil && !p.closed { // else Close has closed it, and may be waiting for wg
		p.wg.Go(func() { p.serve(t, handshakes) })
	}
}

func (p *Port) serve(t *trackedConn, handshakes <-chan struct{}) {
	c := tls.Server(t, p.serverConfig(t))
	ctx, cancel := context.WithTimeout(p.ctx, handshakeTimeout)
	err := c.HandshakeContext(ctx)
	cancel()
	if t.endTurn != nil {
		t.endTurn()
	}
	<-handshakes
	if err != nil {
		p.log.Debug("connection refused at the mesh port", zap.Stringer("from", t.RemoteAddr()), zap.Error(err))
		t.Close()
		return
	}
	proto := c.ConnectionState().NegotiatedProtocol
	p.mu.Lock()
	h, join, boxes := p.handlers[proto], p.join, p.boxes
	p.mu.Unlock()
	if proto == ProtoJoin && join != nil {
		p.serveJoin(c, join)
		return
	}
	if proto == ProtoBox && boxes != nil {
		boxes(c)
		return
	}
	peer, err := p.peer(c, t)
	if err != nil || h == nil {
		p.log.Debug("connection refused at the mesh port", zap.Stringer("from", t.RemoteAddr()), zap.String("proto", proto), zap.Error(err))
		t.Close()
		return
	}
	if proto == ProtoMesh {
		p.Doubt(peer) // it has restarted, or lost its stream
	}
	h(peer, c)
}

func (p *Port) serveJoin(c net.Conn, join JoinHandler) {
	select {
	case p.joins <- struct{}{}:
		defer func() { <-p.joins }()
		join(c)
	default:
		c.Close()
	}
}

// peer returns the station at the other end and adds its certificate to the keyring. It checks for a revocation after c
// is registered for closeConns, so that a revocation at this moment is not missed.
func (p *Port) peer(c *tls.Conn, t *trackedConn) (alerts.StationID, error) {
	s, err := p.keyring.Add(c.ConnectionState().PeerCertificates[0].Raw)
	if errors.Is(err, ErrNotKept) {
		p.log.Warn("a peer's certificate is not saved yet, and may be lost at a restart", zap.Error(err))
		err = nil
	}
	if err != nil {
		return "", err
	}
	p.mu.Lock()
	t.peer, t.proto = s, c.ConnectionState().NegotiatedProtocol
	p.mu.Unlock()
	t.countAs(t.proto)
	return s, p.checkAdmitted(s, t.proto)
}

// checkAdmitted returns an error for a revoked station. A replaced station may come back after it was believed lost: it
// may exchange revocations, and hand on its events. One that left may not know yet that the others know, so it may
// exchange revocations. Each may ask a post for its own revocation.
func (p *Port) checkAdmitted(s alerts.StationID, proto string) error {
	n, gone := p.keyring.Revocation(s)
	if !gone || proto == ProtoRetired {
		return nil
	}
	if n.Reason == Replaced && (proto == ProtoRevocations || proto == ProtoSync) || n.Reason == Left && proto == ProtoRevocations {
		return nil
	}
	return fmt.Errorf("%w: %s is %s", ErrRevoked, s, n.Reason)
}

// config returns the TLS configuration of connections between stations.
func (p *Port) config(protos []string) *tls.Config {
	own, ok := p.keyring.Cert(p.id.Station) // with a renewed certificate in it the identity's is out of date
	if !ok {
		own = p.id.Cert.Raw
	}
	return &tls.Config{
		MinVersion: tls.VersionTLS13, NextProtos: protos, SessionTicketsDisabled: true,
		Certificates: []tls.Certificate{{Certificate: [][]byte{own, p.id.Root.Raw}, PrivateKey: p.id.key}},
		// verifyPeer checks more than the standard verification: the county, and dates by a clock that may be behind.
		InsecureSkipVerify: true, ClientAuth: tls.RequireAnyClientCert,
		VerifyConnection: func(s tls.ConnectionState) error {
			if s.NegotiatedProtocol != protos[0] && len(protos) == 1 {
				return fmt.Errorf("the other end does not speak %s", protos[0])
			}
			return p.verifyPeer(s)
		},
	}
}

func (p *Port) verifyPeer(s tls.ConnectionState) error {
	chain := s.PeerCertificates
	if len(chain) == 0 {
		return ErrForeign
	}
	c, who, err := p.keyring.parse(chain[0].Raw)
	if err != nil {
		return err
	}
	// NotBefore is not checked: a certificate from the future only means that this clock is behind, since the authority
	// has signed it already.
	if p.Now().After(c.NotAfter) {
		return fmt.Errorf("%w: of %s, on %s", ErrExpired, who.Station, c.NotAfter.Format(time.DateOnly))
	}
	return p.checkAdmitted(who.Station, s.NegotiatedProtocol)
}

func (p *Port) serverConfig(t *trackedConn) *tls.Config {
	p.mu.Lock()
	var protos []string
	for proto := range p.handlers {
		protos = append(protos, proto)
	}
	forStrangers := map[string]bool{ProtoJoin: p.join != nil, ProtoBox: p.boxes != nil}
	p.mu.Unlock()
	c := p.config(protos)
	c.VerifyConnection = func(s tls.ConnectionState) error {
		if s.NegotiatedProtocol == "" {
			return errors.New("the other end requests no protocol")
		}
		return p.verifyPeer(s)
	}
	c.GetConfigForClient = func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
		if err := p.answerInTurn(t); err != nil || len(hello.SupportedProtos) != 1 || !forStrangers[hello.SupportedProtos[0]] {
			return nil, err
		}
		j := p.config(hello.SupportedProtos)
		j.ClientAuth, j.VerifyConnection = tls.NoClientCert, nil
		return j, nil
	}
	return c
}

// Close closes all connections and waits for their handlers.
func (p *Port) Close() error {
	p.mu.Lock()
	if p.closed {
		p.mu.Unlock()
		return nil
	}
	p.closed = true
	open := p.conns
	p.conns = nil
	p.mu.Unlock()
	p.cancel()
	err := errors.Join(p.ln.Close(), p.pc.Close())
	for t := range open {
		t.Conn.Close()
	}
	p.wg.Wait()
	return err
}
