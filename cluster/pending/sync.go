package pending

import (
	"bufio"
	"context"
	"math/rand/v2"
	"net"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/cluster/wire"
)

const (
	// syncEvery is how often a random peer's set is compared with this one.
	syncEvery = 2 * time.Second
	// relayedEvery: a station that has relays compares only every so many-th time.
	relayedEvery = 4
	// quietEvery: a quiet station compares ever more rarely, down to every so many-th time, and with quietPartners peers in turn.
	// Each has its turn within idleTimeout.
	quietEvery    = 60
	quietPartners = 2
	// exchangeTimeout bounds one exchange: a full batch over a slow link.
	exchangeTimeout = 30 * time.Second
	// idleTimeout is how long a connection is kept for the next exchange. With maxIdle peers each has its turn once a
	// minute on average, so this closes one connection in a hundred too early.
	idleTimeout = 5 * time.Minute
	// maxIdle bounds the connections that are kept open. In a big county they go to connected peers; most others are
	// compared with once a day.
	maxIdle = 32
	// strangerEvery: every so many-th comparison is with any peer instead of a connected one. It costs a handshake of 4
	// KB.
	strangerEvery = 15
	// maxTurns bounds the messages of one exchange; the usual maximum is six.
	maxTurns = 12
)

// Head is how far this station's copy of a cell's record goes.
type Head struct {
	Cell  alerts.CellID
	Epoch uint64
	Mark  alerts.Hash // identifies the epoch: of two epochs with the same number the higher mark wins
	Index uint64
	Chain alerts.Hash // the running hash at Index
}

// SyncConfig configures Sync. The functions are called from several goroutines and must not block.
type SyncConfig struct {
	Port          *trust.Port
	Keyring       *trust.Keyring
	Set           *Set
	Peers         func() []Peer              // all other stations
	Connected     func() []Peer              // the peers that most comparisons are with; nil: all equally
	Relays        func() []Peer              // replaces Connected, and slows the comparisons, unless it returns none; may be nil
	Quiet         func() bool                // reports that comparisons are paid for, and unlikely to find anything; nil: never
	Heads         func() []Head              // of the cells that this station follows
	AlarmDigests  func() []AlarmDigest       // of every cell with an alarm that is known to be open here; nil: none
	AlarmSource   AlarmSource                // nil where AlarmDigests is
	UnknownAlarms func() []alerts.IncidentID // alarms that a device here sounded for, and of which nothing else is known; nil: none
	MissingCerts  func() []alerts.StationID  // stations whose events are in a record here and whose certificates are missing; may be nil
	Recorded      func(cell alerts.CellID, incident alerts.IncidentID, id alerts.Hash) bool
	OnPeerAhead   func(cell alerts.CellID, peer alerts.StationID, index uint64) // a peer's record goes further; may be nil
	OnNewerEpoch  func(cell alerts.CellID, peer alerts.StationID)               // a peer's record is in a newer epoch; may be nil
	OnEvent       func(e alerts.Event, from alerts.StationID)                   // a new event was received; may be nil
	OnKept        func(event alerts.Hash, by alerts.StationID)                  // a peer has the event on disk; may be nil
	OnEqual       func(cell alerts.CellID, with alerts.StationID)               // both stations have the same pending events; may be nil
	OnExpelled    func(from alerts.StationID)                                   // see LinksConfig
	AwaitReady    func()                                                        // see LinksConfig
	Log           *zap.Logger
}

// Sync makes the pending sets of all stations equal, two stations at a time: it compares sums, then ids, and exchanges
// missing events. It finds whatever was lost on the way.
type Sync struct {
	cfg    SyncConfig
	intake *intake
	ctx    context.Context
	cancel context.CancelFunc
	poke   chan alerts.StationID
	wg     sync.WaitGroup

	mu     sync.Mutex
	closed bool
	busy   map[alerts.StationID]bool // true: compare once more after the running exchange
	idle   map[alerts.StationID]*syncConn
	in     map[net.Conn]struct{}
}

// syncConn is a connection for exchanges.
type syncConn struct {
	c net.Conn
	r *bufio.Reader
}

// OpenSync starts to compare and to answer. Close it before the port and the set.
func OpenSync(cfg SyncConfig) *Sync {
	s := &Sync{
		cfg: cfg, intake: newIntake(cfg.Keyring, cfg.Set, cfg.Recorded), poke: make(chan alerts.StationID, maxIdle),
		busy: map[alerts.StationID]bool{}, idle: map[alerts.StationID]*syncConn{}, in: map[net.Conn]struct{}{},
	}
	s.intake.onExpelled, s.intake.ready = cfg.OnExpelled, cfg.AwaitReady
	s.ctx, s.cancel = context.WithCancel(context.Background())
	cfg.Port.Handle(trust.ProtoSync, s.serve)
	s.wg.Go(s.run)
	return s
}

// Poke compares with a peer at once, for example when it returns. It never blocks, and may do nothing: the regular
// comparison follows anyway.
func (s *Sync) Poke(peer alerts.StationID) {
	select {
	case s.poke <- peer:
	default:
	}
}

// Stats returns the counters of what was received by exchanges.
func (s *Sync) Stats() Stats { return s.intake.stats() }

func (s *Sync) run() {
	tick := time.NewTicker(syncEvery)
	defer tick.Stop()
	for p := (pace{round: 1}); ; {
		select {
		case <-s.ctx.Done():
			return
		case <-tick.C:
			for _, peer := range s.due(&p) {
				s.begin(peer)
			}
		case peer := <-s.poke:
			for _, p := range s.cfg.Peers() {
				if p.Station == peer {
					s.begin(p)
				}
			}
		}
	}
}

// pace is the state of the regular comparisons, in ticks of syncEvery.
type pace struct {
	waited, pause int
	round         int
}

// due returns whom to compare with at this tick.
func (s *Sync) due(p *pace) (out []Peer) {
	usual, relayed := s.usualPeers()
	quiet, every := s.cfg.Quiet != nil && s.cfg.Quiet(), 1
	if relayed {
		every = relayedEvery
	}
	if !quiet {
		p.pause = every
	}
	p.waited++
	peers := s.cfg.Peers()
	if p.waited < p.pause || len(peers) == 0 {
		return nil
	}
	p.waited, p.pause, p.round = 0, min(2*max(p.pause, every), quietEvery), p.round+1
	if quiet {
		if !relayed {
			usual = peers[:min(len(peers), quietPartners)]
		}
		out = append(out, usual[p.round%len(usual)])
	}
	switch {
	case p.round%strangerEvery == 0 || len(usual) == 0:
		out = append(out, peers[rand.IntN(len(peers))])
	case !quiet:
		out = append(out, usual[rand.IntN(len(usual))])
	}
	return out
}

// usualPeers returns the peers that most comparisons are with; nil: all equally.
func (s *Sync) usualPeers() (peers []Peer, relays bool) {
	if s.cfg.Relays != nil {
		if peers = s.cfg.Relays(); len(peers) > 0 {
			return peers, true
		}
	}
	if s.cfg.Connected != nil {
		peers = s.cfg.Connected()
	}
	return peers, false
}

// begin compares with p in the background; if a comparison with p is running, once more after it.
func (s *Sync) begin(p Peer) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		return
	}
	if _, busy := s.busy[p.Station]; busy {
		s.busy[p.Station] = true
		return
	}
	s.busy[p.Station] = false
	s.wg.Go(func() {
		more, err := s.compare(p)
		if err != nil {
			s.cfg.Log.Debug("exchange of pending events failed", zap.String("with", string(p.Station)), zap.Error(err))
		}
		s.mu.Lock()
		again := s.busy[p.Station]
		delete(s.busy, p.Station)
		s.mu.Unlock()
		if again || more {
			s.Poke(p.Station)
		}
	})
}

// compare runs one exchange; more: another has to follow.
func (s *Sync) compare(p Peer) (more bool, err error) {
	t := s.takeIdle(p.Station)
	if t != nil {
		if more, err = s.exchange(t, p.Station); err == nil {
			s.hold(p.Station, t)
			return more, nil
		}
		t.c.Close() // the peer may have restarted meanwhile
	}
	c, err := s.cfg.Port.Dial(s.ctx, trust.ProtoSync, p.Addr, p.Station)
	if err != nil {
		return false, err
	}
	t = &syncConn{c, bufio.NewReader(c)}
	if more, err = s.exchange(t, p.Station); err != nil {
		c.Close()
		return false, err
	}
	s.hold(p.Station, t)
	return more, nil
}

func (s *Sync) takeIdle(peer alerts.StationID) *syncConn {
	s.mu.Lock()
	defer s.mu.Unlock()
	t := s.idle[peer]
	delete(s.idle, peer)
	return t
}

// hold keeps a connection for the next exchange, but only to the usual peers.
func (s *Sync) hold(peer alerts.StationID, t *syncConn) {
	usual, _ := s.usualPeers() // nil: so few peers that all are kept
	stranger := func(id alerts.StationID) bool {
		return usual != nil && !slices.ContainsFunc(usual, func(p Peer) bool { return p.Station == id })
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for id, old := range s.idle {
		if stranger(id) {
			delete(s.idle, id)
			s.drop(old)
		}
	}
	if s.closed || stranger(peer) || len(s.idle) >= maxIdle {
		s.drop(t)
		return
	}
	s.idle[peer] = t
}

// drop closes a connection without waiting. The caller runs in wg itself, so wg.Go is safe during Close.
func (s *Sync) drop(t *syncConn) { s.wg.Go(func() { t.c.Close() }) }

// exchange sends the first message, and ends when neither side has more to send.
func (s *Sync) exchange(t *syncConn, peer alerts.StationID) (more bool, err error) {
	stop := context.AfterFunc(s.ctx, func() { t.c.Close() })
	defer stop()
	if err := t.c.SetDeadline(time.Now().Add(exchangeTimeout)); err != nil {
		return false, err
	}
	side := s.side(peer, true)
	out := message{Heads: s.heads(side, nil), Now: s.clock()}
	for range maxTurns {
		if err := wire.WriteFrame(t.c, out); err != nil {
			return false, err
		}
		var in message
		if err := wire.ReadFrame(t.r, &in); err != nil {
			return false, err
		}
		if out = side.step(in); out.empty() {
			break
		}
	}
	return side.more, nil
}

// serve answers a peer's exchanges on one connection until it ends.
func (s *Sync) serve(peer alerts.StationID, c net.Conn) {
	defer c.Close()
	s.mu.Lock()
	if s.closed {
		s.mu.Unlock()
		return
	}
	s.in[c] = struct{}{}
	s.wg.Add(1)
	s.mu.Unlock()
	defer func() {
		s.mu.Lock()
		delete(s.in, c)
		s.mu.Unlock()
		s.wg.Done()
	}()
	r := bufio.NewReader(c)
	side := s.side(peer, false)
	for {
		c.SetReadDeadline(time.Now().Add(idleTimeout))
		var in message
		if err := wire.ReadFrame(r, &in); err != nil {
			return
		}
		if in.Heads != nil {
			side = s.side(peer, false) // a new exchange starts
		}
		out := side.step(in)
		c.SetWriteDeadline(time.Now().Add(exchangeTimeout))
		if err := wire.WriteFrame(c, out); err != nil {
			return
		}
	}
}

// clock returns this machine's time in Unix milliseconds. Every exchange carries it: a station's clock may be corrected
// long after its first contact, and stations of older releases have no other way to tell.
func (s *Sync) clock() int64 {
	if s.cfg.Port == nil {
		return 0
	}
	return s.cfg.Port.Wall().UnixMilli()
}

func (s *Sync) observeClock(peer alerts.StationID, now int64) {
	if s.cfg.Port != nil && now != 0 {
		s.cfg.Port.ObserveClock(peer, time.UnixMilli(now))
	}
}

// Close ends all exchanges and waits.
func (s *Sync) Close() error {
	s.mu.Lock()
	if s.closed {
		s.mu.Unlock()
		return nil
	}
	s.closed = true
	for _, t := range s.idle {
		t.c.Close()
	}
	for c := range s.in {
		c.Close()
	}
	s.mu.Unlock()
	s.cancel()
	s.wg.Wait()
	return nil
}
