package reach

import (
	"context"
	"math/rand/v2"
	"net"
	"net/netip"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"hivemesh/cluster/gossip"
	"hivemesh/cluster/retry"
	"hivemesh/cluster/trust"
)

const (
	// lookEvery is how often the machine's address is read, and whether a check is due.
	lookEvery = 2 * time.Second
	// lookupEvery is how often an advertised name is resolved: a post on home broadband has a changing address.
	lookupEvery   = 30 * time.Second
	lookupTimeout = 5 * time.Second
	// Stations that start together keep each other busy for rushPerStation each, and for longestRush at most.
	rushPerStation = time.Second
	longestRush    = 2 * time.Minute
)

var (
	// recheck is the time between checks, which starts anew after each change of the verdict. A check costs some 20 KB.
	recheck = retry.Backoff{First: 30 * time.Second, Longest: 30 * time.Minute}
	// recheckBox takes over at a box that three checks in a row have not reached. Its relays serve it well.
	recheckBox = retry.Backoff{First: recheck.Longest, Longest: 4 * time.Hour}
	// askAgain is the pause after a check that nobody answered.
	askAgain = retry.Backoff{First: lookEvery, Longest: time.Minute}
)

// Config configures a Checker. Its functions must not block.
type Config struct {
	Port      *trust.Port
	Own       func() string          // the machine's ip:port for the mesh
	Advertise string                 // host:port; empty: found out
	File      string                 // where the findings are kept
	Others    func() []gossip.Member // the other stations, the nearest first
	Announce  func(addr string, r gossip.Reach)
	Log       *zap.Logger
}

// State is what a station knows about how it is reached.
type State struct {
	Addr       string // ip:port
	Reach      gossip.Reach
	Tried      []string // where it could not be dialled, if the latest check says so
	Unresolved bool     // Advertise is a name that has had no address since the start
	Confirmed  bool     // a check has given Reach since the start; until then it is that of the last run
}

// Checker keeps a station's State up to date.
type Checker struct {
	cfg    Config
	post   bool // this station is a post or centre
	served chan struct{}
	wake   chan struct{}
	ctx    context.Context
	cancel context.CancelFunc
	wg     sync.WaitGroup

	// Used by run alone:
	saved      []byte   // the file
	advertised []string // ip:port of Advertise
	lookedUp   time.Time
	pause      time.Duration // after the last check
	rushEnds   time.Time     // see awaitRush

	mu         sync.Mutex
	mem        memory
	reach      gossip.Reach
	tried      []string
	unresolved bool
	confirmed  bool
	checked    time.Time
	due        time.Time
	dialled    time.Time // when another station last asked at one of this station's addresses
}

// New returns a Checker with the findings of the station's last run, as far as they still apply.
func New(cfg Config) *Checker {
	c := &Checker{
		cfg: cfg, post: cfg.Port.Identity().Kind.Trusted(), served: make(chan struct{}, maxServed), wake: make(chan struct{}, 1),
		mem: load(cfg.File), reach: gossip.ReachUnknown,
	}
	c.ctx, c.cancel = context.WithCancel(context.Background())
	if own := cfg.Own(); c.mem.Own != own || c.mem.Advertise != cfg.Advertise {
		c.mem.Own, c.mem.Advertise, c.mem.Addr, c.mem.Direct = own, cfg.Advertise, own, false
	}
	if at, err := netip.ParseAddrPort(cfg.Advertise); err == nil {
		c.mem.Addr = at.String()
	}
	if c.mem.Relayed {
		c.reach = gossip.ReachRelayed
	} else if c.mem.Direct {
		c.reach = gossip.ReachDirect
	}
	return c
}

// Start answers other stations and checks this one.
func (c *Checker) Start() {
	c.cfg.Port.Handle(trust.ProtoReach, c.serve)
	c.wg.Go(c.run)
}

// Close stops checking. Closing the port ends the answers.
func (c *Checker) Close() error {
	c.cancel()
	c.wg.Wait()
	return nil
}

// State returns what is known now.
func (c *Checker) State() State {
	c.mu.Lock()
	defer c.mu.Unlock()
	return State{c.mem.Addr, c.reach, c.tried, c.unresolved, c.confirmed}
}

// Wake starts a check that is due: there may be somebody to ask now.
func (c *Checker) Wake() {
	select {
	case c.wake <- struct{}{}:
	default:
	}
}

// Doubt has the verdict checked soon, since something has changed in the network.
func (c *Checker) Doubt() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.checkSoonLocked(recheck.First)
}

// checkSoonLocked makes a check due at most gap after the last one began.
func (c *Checker) checkSoonLocked(gap time.Duration) {
	if at := c.checked.Add(max(gap, lookEvery)); at.Before(c.due) {
		c.due = at
	}
}

func (c *Checker) run() {
	tick := time.NewTicker(lookEvery)
	defer tick.Stop()
	c.awaitRush()
	for c.lookAround(); c.ctx.Err() == nil; {
		c.checkIfDue()
		select {
		case <-c.ctx.Done():
		case <-c.wake:
		case <-tick.C:
			c.lookAround()
			c.save()
		}
	}
}

// awaitRush makes a station that remembers its verdict patient. After a power failure every box of the county would ask the
// same posts at once, and all would take late answers for a router. A post checks at once: its address may be new.
func (c *Checker) awaitRush() {
	rush := min(time.Duration(len(c.cfg.Others()))*rushPerStation, longestRush)
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.reach == gossip.ReachUnknown {
		return
	}
	if c.rushEnds = time.Now().Add(rush); !c.post {
		c.due = time.Now().Add(rush/2 + rand.N(rush/2+1))
	}
}

// lookAround notices that the machine's address, or that of the advertised name, has changed.
func (c *Checker) lookAround() {
	renamed := false
	if c.cfg.Advertise != "" && (len(c.advertised) == 0 || time.Since(c.lookedUp) >= lookupEvery) {
		if addrs := c.resolve(c.cfg.Advertise); len(addrs) > 0 {
			renamed = !slices.ContainsFunc(addrs, func(a string) bool { return slices.Contains(c.advertised, a) })
			c.advertised, c.lookedUp = addrs, time.Now()
		}
	}
	own := c.cfg.Own()
	c.mu.Lock()
	c.unresolved = c.cfg.Advertise != "" && len(c.advertised) == 0
	before, moved := c.mem.Addr, own != c.mem.Own
	addr, reach := before, c.reach
	switch {
	case renamed && !slices.Contains(c.advertised, addr) && (isPublic(c.advertised[0]) || !isPublic(addr)):
		addr = c.advertised[0] // but a private one may be the answer of the post's own router only
	case addr == c.mem.Own && len(c.advertised) == 0:
		addr = own
	}
	if c.mem.Own = own; moved || renamed || addr != before {
		c.checkSoonLocked(0)
	}
	c.mu.Unlock()
	c.set(addr, reach)
}

// resolve returns the ip:port that a host:port stands for, IPv4 first: every box has that.
func (c *Checker) resolve(addr string) (out []string) {
	if at, err := netip.ParseAddrPort(addr); err == nil {
		return []string{at.String()}
	}
	host, port, err := net.SplitHostPort(addr)
	if err != nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(c.ctx, lookupTimeout)
	defer cancel()
	ips, err := trust.LookupHost(ctx, c.cfg.Port.Network(), host)
	if err != nil {
		c.cfg.Log.Debug("could not resolve an address of this station", zap.Error(err))
	}
	for _, v4 := range []bool{true, false} {
		for _, text := range ips {
			if ip, err := netip.ParseAddr(text); err == nil && ip.Is4() == v4 {
				out = append(out, net.JoinHostPort(text, port))
			}
		}
	}
	return out
}

// set changes and announces the state.
func (c *Checker) set(addr string, r gossip.Reach) {
	c.mu.Lock()
	same := c.mem.Addr == addr && c.reach == r
	c.mem.Addr, c.mem.Relayed, c.mem.Direct, c.reach = addr, r == gossip.ReachRelayed, r == gossip.ReachDirect, r
	c.mu.Unlock()
	if !same {
		c.cfg.Announce(addr, r)
	}
}
