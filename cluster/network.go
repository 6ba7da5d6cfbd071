package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"net/netip"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/internal/reach"
	"hivemesh/cluster/internal/relay"
	"hivemesh/cluster/pending"
	"hivemesh/cluster/trust"
)

const (
	// reachFile is where a station keeps what it has found out about addresses.
	reachFile = "reach.json"
	// keptRelays is to how many relays a station keeps a link.
	keptRelays = 2
	// unreachedAfter is how long a relayed station is without a link before it warns.
	unreachedAfter = 20 * time.Second
)

// network is how this station reaches the others, and they it.
type network struct {
	reach  *reach.Checker
	relays *relay.Mesh

	mu     sync.Mutex
	linked time.Time // when this station last had a link to a relay, or needed none
}

// newNetwork prepares the check of this station's address and its links. Both start with startNetwork.
func (c *Peer) newNetwork() error {
	own, err := c.ownAddress()
	if err != nil {
		return err
	}
	n := &c.network
	n.linked = time.Now()
	n.reach = reach.New(reach.Config{
		Port: c.port, Own: own, Advertise: c.cfg.Advertise, File: filepath.Join(c.cfg.Dir, reachFile), Log: c.log.Named("reach"),
		Others: func() []gossip.Member { return othersByDistance(c.cfg.Identity.Station, c.Members()) },
		Announce: func(addr string, r gossip.Reach) {
			c.gossip.Load().SetReach(addr, r)
			n.relays.Wake()
		},
	})
	n.relays = relay.New(relay.Config{
		Port: c.port, Name: c.cfg.Advertise, Relayed: c.isRelayed, Relays: c.relayChoice, Log: c.log.Named("relay"),
		Own: func() string { return n.reach.State().Addr },
		OnLink: func(s alerts.StationID, addr, name string) {
			n.reach.Met(s, addr, name)
			c.pendingSync.Poke(s) // for what was missed without a link
		},
		OnLost: n.reach.Doubt,
		OnRoutes: func(found []alerts.StationID) {
			if slices.ContainsFunc(found, c.keepsStreamTo) {
				c.links.Wake()
			}
		},
		OnPacket: func(b []byte) { c.gossip.Load().Receive(b) },
	})
	return nil
}

// startNetwork needs gossip. The links close first, so that nothing waits for a stalled one when the station stops.
func (c *Peer) startNetwork() {
	c.network.reach.Start()
	c.onClose(c.network.reach.Close)
	c.network.relays.Start()
	c.onClose(c.network.relays.Close)
}

// ownAddress returns a function that gives this machine's address for the mesh. Where the configured one leaves the
// host open, that may change, and there may be none: a box starts, and its kiosk works, before its modem has dialled.
func (c *Peer) ownAddress() (func() string, error) {
	fixed, err := gossip.Address(c.port, c.cfg.Hints.Mesh)
	if err != nil && !errors.Is(err, gossip.ErrNoAddress) {
		return nil, err
	}
	bound, _ := netip.ParseAddrPort(c.port.Addr())
	if err == nil && !bound.Addr().IsUnspecified() {
		return func() string { return fixed }, nil
	}
	return func() string {
		addr, _ := gossip.Address(c.port, c.cfg.Hints.Mesh)
		return cmp.Or(addr, fmt.Sprintf("127.0.0.1:%d", bound.Port()))
	}, nil
}

// isRelayed reports whether a station is known not to be dialable.
func (c *Peer) isRelayed(s alerts.StationID) bool {
	if s == c.cfg.Identity.Station {
		return c.network.reach.State().Reach == gossip.ReachRelayed
	}
	g := c.gossip.Load()
	if g == nil {
		return false
	}
	m, _ := g.Member(s)
	return m.Relayed()
}

// relayChoice returns the posts and centres that this station may link to, the nearest first, and how many links it
// wants: none where every station can be dialled, one to each at a relay, else keptRelays. A station without a link
// also tries posts that believe that they cannot be dialled: they may be wrong.
func (c *Peer) relayChoice() (relays []relay.Relay, wanted int) {
	self, members := c.cfg.Identity.Station, c.Members()
	hidden := c.isRelayed(self)
	linked := len(c.network.relays.Via(self)) > 0
	if linked || !hidden {
		c.network.mu.Lock()
		c.network.linked = time.Now()
		c.network.mu.Unlock()
	}
	if !hidden && !slices.ContainsFunc(members, gossip.Member.Relayed) {
		return nil, 0
	}
	posts := slices.DeleteFunc(slices.Clone(members), func(m gossip.Member) bool {
		return m.Station != self && (!m.Kind.Trusted() || m.Reach == gossip.ReachUntold)
	})
	var doubtful []relay.Relay
	for _, m := range othersByDistance(self, posts) {
		addrs, met := c.network.reach.AddrsOf(m.Station, m.Mesh)
		if r := (relay.Relay{Station: m.Station, Addrs: addrs}); !m.Relayed() {
			relays = append(relays, r)
		} else if met || !linked {
			doubtful = append(doubtful, r)
		}
	}
	if !hidden && c.cfg.Identity.Kind.Trusted() {
		return relays, len(relays)
	}
	return append(relays, doubtful...), keptRelays
}

// Via returns the relays through which a station is reached from here; for this station, those that it is linked to.
func (c *Peer) Via(s alerts.StationID) []alerts.StationID { return c.network.relays.Via(s) }

// relaysOf is Via for a station that cannot be dialled, and none for any other.
func (c *Peer) relaysOf(s alerts.StationID) []alerts.StationID {
	if !c.isRelayed(s) {
		return nil
	}
	return c.Via(s)
}

// syncPartners returns this station's relays if it is relayed, else nil. Its line is paid by the gigabyte, so it
// compares its pending set less often, and mostly with them.
func (c *Peer) syncPartners() (out []pending.Peer) {
	for _, s := range c.relaysOf(c.cfg.Identity.Station) {
		if addr, known := c.meshAddr(s); known {
			out = append(out, pending.Peer{Station: s, Addr: addr})
		}
	}
	return out
}

// syncWaitingCells makes a relayed station compare with a follower of each cell whose events wait here. Its relays may
// follow other cells only: then they neither take these events nor know when they are recorded. A post does so for the
// cells that it does not follow: its desk would show their alarms as provisional until it met a follower by chance.
func (c *Peer) syncWaitingCells() {
	relays := c.relaysOf(c.cfg.Identity.Station)
	isPost := func(s alerts.StationID) bool { kind, _ := c.cfg.Keyring.Kind(s); return kind.Trusted() }
	for _, cell := range c.set.Cells() {
		asks := len(relays) > 0 || c.cfg.Identity.Kind.Trusted() && c.followedRecord(cell) == nil
		if !asks || len(c.unconfirmed(cell)) == 0 {
			continue
		}
		followers := slices.DeleteFunc(c.aliveOthers(), func(s alerts.StationID) bool { return !c.Follows(s, cell) })
		followers = preferring(preferring(followers, isPost), func(s alerts.StationID) bool { return slices.Contains(relays, s) })
		if len(followers) > 0 {
			c.pendingSync.Poke(followers[rand.IntN(len(followers))])
		}
	}
}

// preferring returns the better stations, or all if none is.
func preferring(all []alerts.StationID, better func(alerts.StationID) bool) []alerts.StationID {
	if !slices.ContainsFunc(all, better) {
		return all
	}
	return slices.DeleteFunc(all, func(s alerts.StationID) bool { return !better(s) })
}

// networkWarnings says if this station is not reached as it should be, and what to do.
func (c *Peer) networkWarnings() (out []alerts.Text) {
	s := c.network.reach.State()
	_, port, _ := net.SplitHostPort(c.port.Addr())
	remedy := alerts.Textf("请在路由器上把该 TCP 端口映射到本机的 %s 端口并在防火墙上放行，或改正 station.yaml 里的 advertise",
		"Forward that TCP port on the router to port %s of this machine and open it in the firewall, or correct advertise in station.yaml", port)
	switch others := c.Members()[1:]; {
	case c.cfg.Advertise == "" || s.Reach == gossip.ReachDirect && s.Confirmed:
	case s.Unresolved:
		out = append(out, alerts.Textf("advertise：%s 的域名解析不出地址。请检查 station.yaml 里的拼写、域名解析记录和本机的 DNS 服务器",
			"advertise: the name in %s has no address. Check its spelling in station.yaml, its DNS record, and this machine's DNS server", c.cfg.Advertise))
	case s.Reach == gossip.ReachRelayed && s.Tried != nil:
		out = append(out, alerts.Textf("advertise：其他站点连不上本站的 %s，所以本站不能做中转，自己也要经中转。%s",
			"advertise: other stations cannot dial this one at %s, so it is no relay and needs one itself. %s", c.cfg.Advertise, remedy))
	case len(others) > 0 && len(c.aliveOthers()) == 0 && time.Since(c.startedAt) >= unreachedAfter:
		out = append(out, alerts.Textf("advertise：本站启动以来，还没有站点通过 %s 连上它。如果其他站点都开着：%s",
			"advertise: no station has reached this one at %s since it started. If the others run: %s", c.cfg.Advertise, remedy))
	}
	if s.Reach != gossip.ReachRelayed {
		return out
	}
	c.network.mu.Lock()
	alone := time.Since(c.network.linked)
	c.network.mu.Unlock()
	if alone < unreachedAfter {
		return out
	}
	var posts []alerts.Text
	relays, _ := c.relayChoice()
	for _, r := range relays[:min(len(relays), 2*keptRelays)] {
		posts = append(posts, alerts.Textf("%s，地址 %s", "%s at %s", r.Station, r.Addrs[0]))
	}
	why := alerts.Text{Zh: "本县也没有别的派出所或中心能为它中转", En: "the county has no other post or centre that could be its relay"}
	if len(posts) > 0 {
		why = alerts.Textf("中转站点也都没有应答（%s）", "no relay answers (%s)", joinTexts(posts, ", "))
	}
	return append(out, alerts.Textf("其他站点都连不上本站：本站不能直连，%s。请检查本站能否上网。如果能，请在派出所或中心的路由器上映射站间网络的 TCP 端口，"+
		"并把那个站点 station.yaml 里的 advertise 设为路由器的公网地址",
		"nobody can reach this station: it cannot be dialled, and %s. Check its uplink. If that works, "+
			"forward the TCP mesh port on the router of a post or centre, and set advertise in its station.yaml to the router's public address", why))
}

// syncRevocations exchanges revocations with the station at addr, which may be a trust.NamedAddr. A plain address is a
// seed: a post that answers there is found there again, whatever address it announces.
func (c *Peer) syncRevocations(ctx context.Context, addr string) error {
	peer, err := c.revocations.SyncWith(ctx, addr)
	named, _ := trust.SplitAddr(addr)
	if kind, _ := c.cfg.Keyring.Kind(peer); err == nil && named == "" && kind.Trusted() {
		c.network.reach.Met(peer, addr, "")
	}
	return err
}
