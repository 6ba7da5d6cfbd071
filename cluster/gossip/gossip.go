package gossip

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/memberlist"
	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
)

const (
	// MaxPacket is the maximum length in bytes of a packet for Send. With the headers of memberlist and the cipher it
	// fits the smallest usual MTU of a mobile link.
	MaxPacket = 1100
	// updateTimeout bounds the wait until changed hints are sent. They are queued all the same, and a station that
	// stops must not wait longer.
	updateTimeout = 200 * time.Millisecond
)

// Errors of Send.
var (
	ErrUnknownStation = errors.New("station is not known to gossip")
	ErrTooLong        = fmt.Errorf("packet is longer than %d bytes", MaxPacket)
)

// Config configures Gossip.
type Config struct {
	Port       *trust.Port
	Self       alerts.StationID
	Hints      Hints // Mesh may be empty, a host name or unspecified: it is replaced by an ip:port that others can reach
	GossipKeys *trust.GossipKeys
	PeersFile  string   // empty: peers are not stored
	Seeds      []string // mesh addresses (host:port) to join first
	WAN        bool     // longer timeouts and less traffic, for mixed links
	// SyncRevocations is called with a missing station's trust.NamedAddr, or a seed, before gossip joins it. It exchanges revocations and
	// gossip keys, without which the two may not be able to decrypt each other's gossip. The roll call takes its success for an answer.
	// May be nil.
	SyncRevocations func(ctx context.Context, addr string) error
	Revoked         func(alerts.StationID) bool // reports whether a station was revoked; may be nil
	// Relay sends a packet through relays; false: none reaches the station, and UDP is used. May be nil.
	Relay func(to alerts.StationID, packet []byte) bool
	// Linked reports whether a relay says that it hears a station. The roll call then asks that one rarely. May be nil.
	Linked func(alerts.StationID) bool
	Log    *zap.Logger
}

// Gossip is this station's membership in the county's gossip pool.
type Gossip struct {
	self            alerts.StationID
	seeds           []string
	peersFile       string
	log             *zap.Logger
	list            *memberlist.Memberlist
	members         *members
	probes          *probes
	transport       *transport
	keyRotation     *keyRotation
	keysChanged     chan struct{} // the gossip key may have changed
	syncRevocations func(ctx context.Context, addr string) error
	packet          atomic.Pointer[func(alerts.StationID, []byte)]

	joins atomic.Int32 // running attempts
	left  atomic.Bool  // Leave was called

	mu           sync.Mutex
	wantedHints  Hints // as configured; hints may be shortened
	hints        Hints
	joined       map[string]bool // addresses that answered
	hintsChanged chan struct{}   // signals that hints changed

	ctx    context.Context
	cancel context.CancelFunc
	wg     sync.WaitGroup
	once   sync.Once
}

// Open joins the pool. It does not wait for others: a station that is alone is a pool of one.
func Open(c Config) (*Gossip, error) {
	var err error
	if c.Hints.Mesh, err = Address(c.Port, c.Hints.Mesh); err != nil { // resolved once, so that no packet waits for DNS
		return nil, err
	}
	members := newMembers(c.Self, c.Revoked)
	members.roll.Linked = c.Linked
	t := newTransport(c, members.find)
	g := &Gossip{
		self: c.Self, seeds: slices.Clone(c.Seeds), peersFile: c.PeersFile, log: c.Log, transport: t,
		members: members, wantedHints: c.Hints, hints: c.Hints, hintsChanged: make(chan struct{}, 1), keysChanged: make(chan struct{}, 1), syncRevocations: c.SyncRevocations, joined: map[string]bool{},
	}
	g.probes = &probes{g: g, metered: c.WAN, comparedAt: time.Now()}
	g.hints.KeyGen, _, _ = c.GossipKeys.Latest()
	g.ctx, g.cancel = context.WithCancel(context.Background())
	if err := g.create(c, t); err != nil {
		g.cancel()
		return nil, errors.Join(err, t.Shutdown())
	}
	g.wg.Go(func() { g.members.run(g.ctx.Done()) })
	g.wg.Go(g.rejoin)
	g.wg.Go(g.callRoll)
	g.wg.Go(g.sendHints)
	g.wg.Go(g.rotateKeys)
	return g, nil
}

func (g *Gossip) create(c Config, t *transport) error {
	var err error
	if g.hints, err = g.hints.shorten(); err != nil {
		return err
	}
	if g.hints.Name != g.wantedHints.Name {
		g.log.Warn("hints shortened: this station's name, township and addresses are too long together",
			zap.String("name", g.hints.Name), zap.String("pages", g.hints.HTTP), zap.String("township", g.hints.Township))
	}
	if g.keyRotation, err = newKeyRotation(c.GossipKeys, c.Log); err != nil {
		return err
	}
	if err := g.members.load(c.PeersFile); err != nil {
		g.log.Warn("could not read the file of known peers; starting from the seeds", zap.Error(err))
	}
	conf := memberlist.DefaultLANConfig()
	if c.WAN {
		conf = memberlist.DefaultWANConfig()
		conf.PushPullInterval = 0 // see probes
	}
	conf.Ping = g.probes
	conf.EnableCompression = c.WAN // allocates tables of 70 KB for each packet, to save bandwidth that a LAN has
	conf.Name, conf.Transport, conf.Keyring, conf.Logger = string(c.Self), t, g.keyRotation.keyring, logger(c.Log)
	conf.BindPort, conf.AdvertisePort = stablePort, stablePort
	conf.Delegate, conf.Events, conf.Alive = delegate{g}, g.members, g.members
	conf.RequireNodeNames = false // seeds are addresses without a name
	if g.list, err = memberlist.Create(conf); err != nil {
		return fmt.Errorf("join the gossip pool: %w", err)
	}
	return nil
}

// Members returns every station ever seen, this one first, then sorted by id. The slice must not be changed.
func (g *Gossip) Members() []Member { return g.members.list() }

// Member returns what is known of one station.
func (g *Gossip) Member(s alerts.StationID) (Member, bool) { return g.members.find(s) }

// OnChange calls f for every known member now and after each change, in order, one call at a time. Several quick
// changes of a member may cause one call. f may call g.
func (g *Gossip) OnChange(f func(Member)) { g.members.onChange(f) }

// OnPacket sets the function that is called with every packet from another station's Send. f must not block. from is
// not authenticated.
func (g *Gossip) OnPacket(f func(from alerts.StationID, b []byte)) { g.packet.Store(&f) }

// Send sends one packet of at most MaxPacket bytes, also to a station that is believed dead. It may be lost. Errors:
// ErrUnknownStation, ErrTooLong, the network's.
func (g *Gossip) Send(to alerts.StationID, b []byte) error {
	if len(b) > MaxPacket {
		return fmt.Errorf("%w: %d", ErrTooLong, len(b))
	}
	m, ok := g.members.find(to)
	if !ok || m.Mesh == "" {
		return fmt.Errorf("%w: %s", ErrUnknownStation, to)
	}
	return g.list.SendToAddress(memberlist.Address{Addr: m.Mesh, Name: string(to)}, pack(g.self, b))
}

// SetWantsPositions announces whether a dispatcher at this station wants people's positions.
func (g *Gossip) SetWantsPositions(on bool) { g.change(func(h *Hints) { h.WantsPositions = on }) }

// SetMap announces which complete base map this station has, by the first bytes of its hash; 0: none.
func (g *Gossip) SetMap(m uint32) { g.change(func(h *Hints) { h.Map = m }) }

// SetFormat announces the latest format that this station may be sent.
func (g *Gossip) SetFormat(format uint64) { g.change(func(h *Hints) { h.Format = format }) }

// SetVoter announces this station's candidacy.
func (g *Gossip) SetVoter(c Candidacy) { g.change(func(h *Hints) { h.Voter = c }) }

// SetHTTP announces the address of this station's pages.
func (g *Gossip) SetHTTP(url string) { g.changeWanted(func(h *Hints) { h.HTTP = url }) }

// SetPlace announces this station's name, its township and where it stands.
func (g *Gossip) SetPlace(name, township string, at *alerts.Point) {
	g.changeWanted(func(h *Hints) {
		h.Name, h.Township = name, township
		if at == nil || h.Point == nil || *at != *h.Point { // change compares pointers
			h.Point = at
		}
	})
}

// SetReach announces this station's mesh address, ip:port, and whether it can be dialled there.
func (g *Gossip) SetReach(addr string, r Reach) {
	g.changeWanted(func(h *Hints) { h.Mesh, h.Reach = addr, r })
}

// changeWanted changes hints whose length decides how much the others are shortened.
func (g *Gossip) changeWanted(f func(*Hints)) {
	g.change(func(h *Hints) {
		f(&g.wantedHints)
		now, err := g.wantedHints.shorten()
		if err != nil {
			g.log.Warn("changed hints do not fit", zap.Error(err))
			return
		}
		h.Name, h.Township, h.Point, h.HTTP, h.Mesh, h.Reach = now.Name, now.Township, now.Point, now.HTTP, now.Mesh, now.Reach
	})
}

// change changes this station's hints, and has them sent if they differ.
func (g *Gossip) change(f func(*Hints)) {
	g.mu.Lock()
	defer g.mu.Unlock()
	before := g.hints
	if f(&g.hints); g.hints == before {
		return
	}
	select {
	case g.hintsChanged <- struct{}{}:
	default:
	}
}

// sendHints sends changed hints to the others.
func (g *Gossip) sendHints() {
	for {
		select {
		case <-g.ctx.Done():
			return
		case <-g.hintsChanged:
			if err := g.list.UpdateNode(updateTimeout); err != nil {
				g.log.Debug("changed hints were not sent yet", zap.Error(err))
			}
		}
	}
}

// Leave announces that this station leaves by its own decision, and waits for at most timeout until that is sent. After
// Close it does nothing.
func (g *Gossip) Leave(timeout time.Duration) error {
	if g.ctx.Err() != nil {
		return nil
	}
	g.left.Store(true)
	return g.list.Leave(timeout)
}

// Close stops gossip and saves the known peers. The port stays open. Some of memberlist's timers run for a few more
// seconds.
func (g *Gossip) Close() error {
	var err error
	g.once.Do(func() {
		g.cancel()
		err = g.list.Shutdown() // also aborts running joins
		g.wg.Wait()
		err = errors.Join(err, g.members.save(g.peersFile, 0))
	})
	return err
}

// delegate implements memberlist.Delegate.
type delegate struct{ g *Gossip }

// NodeMeta implements memberlist.Delegate.
func (d delegate) NodeMeta(limit int) []byte {
	d.g.mu.Lock()
	defer d.g.mu.Unlock()
	b, err := d.g.hints.encode()
	if err != nil || len(b) > limit {
		return nil // cannot happen: Open has checked that they fit
	}
	return b
}

// NotifyMsg implements memberlist.Delegate.
func (d delegate) NotifyMsg(b []byte) {
	if m, ok := unpackRollCall(b); ok {
		d.g.members.receive(m)
		return
	}
	f := d.g.packet.Load()
	if f == nil {
		return
	}
	if from, rest, ok := unpack(b); ok {
		(*f)(from, bytes.Clone(rest))
	}
}

// pack adds the sender's id in front of a packet; an id has at most 63 bytes.
func pack(from alerts.StationID, b []byte) []byte {
	return append(append([]byte{byte(len(from))}, from...), b...)
}

// unpack splits a packet into the sender's id, which is not authenticated, and the content.
func unpack(b []byte) (from alerts.StationID, rest []byte, ok bool) {
	if len(b) == 0 || len(b) < 1+int(b[0]) {
		return "", nil, false
	}
	n := 1 + int(b[0])
	return alerts.StationID(b[1:n]), b[n:], true
}

// GetBroadcasts implements memberlist.Delegate. Nothing is broadcast: that took 245 ms and sometimes seconds, while a
// packet to each of nine peers took 0.9 ms.
func (delegate) GetBroadcasts(int, int) [][]byte { return nil }

// LocalState implements memberlist.Delegate.
func (delegate) LocalState(bool) []byte { return nil }

// MergeRemoteState implements memberlist.Delegate.
func (delegate) MergeRemoteState([]byte, bool) {}
