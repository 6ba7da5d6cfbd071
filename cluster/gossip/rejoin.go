package gossip

import (
	"maps"
	"math/rand/v2"
	"net"
	"slices"
	"time"

	"go.uber.org/zap"

	"hivemesh/cluster/trust"
)

const (
	// rejoinEvery is how often a missing peer is tried. memberlist never heals a partition that lasts longer than its
	// GossipToTheDeadTime; joining one address then merges both sides within seconds.
	rejoinEvery = 10 * time.Second
	// rejoinJitter spreads the attempts of stations that lost each other at the same moment.
	rejoinJitter = 4 * time.Second
	// aloneEvery is the same for a station that reaches no other: an attempt may hang for 10 s, and the partition may
	// end meanwhile.
	aloneEvery = 2 * time.Second
	// maxJoins bounds concurrent attempts.
	maxJoins = 5
	// secondJoinAfter is after how long a station that has just joined does so again. If many start at the same moment,
	// for example after a power failure, memberlist repeats its announcements too few times to reach them all.
	secondJoinAfter = 2 * time.Second
	// recentChange is how long after a change of members a station keeps exchanging member lists. Two stations that
	// joined while they could not reach each other may not learn of one another otherwise: gossip repeats news only a
	// few times, and digests are compared once a minute on mixed links.
	recentChange = time.Minute
	// smallPool is up to how many members that is done: their lists take a few KB. In bigger pools more stations repeat
	// the news.
	smallPool = 32
	// joinersPerPeer is how many stations of a big pool try the same peer first.
	joinersPerPeer = 8
)

// rejoin joins the pool, then keeps trying missing peers and saving the known ones.
func (g *Gossip) rejoin() {
	g.joinFirst()
	compare, try := g.inTurn(), g.inTurn()
	for g.sleep(g.pause()) {
		if err := g.members.save(g.peersFile, saveMovesEvery); err != nil {
			g.log.Warn("could not save the known peers", zap.Error(err))
		}
		compare(g.peersToCompare())
		try(g.missingPeers())
	}
}

// inTurn returns a function that joins one of the given peers, each time the next: a random choice could miss the one that
// matters for long. An empty list takes no turn, or a list that is due at fixed times would keep returning to the same peer.
func (g *Gossip) inTurn() func(addrs []string) {
	turn := rand.N(smallPool)
	return func(addrs []string) {
		if len(addrs) > 0 {
			g.start(addrs[turn%len(addrs)])
			turn++
		}
	}
}

// pause returns how long to wait before the next attempt.
func (g *Gossip) pause() time.Duration {
	if g.isAlone() {
		return aloneEvery/2 + rand.N(aloneEvery)
	}
	return rejoinEvery - rejoinJitter/2 + rand.N(rejoinJitter)
}

func (g *Gossip) isAlone() bool {
	for _, m := range g.members.list() {
		if m.isPresent() && m.Station != g.self {
			return false
		}
	}
	return true
}

// joinFirst joins the first peer that answers, and once more soon after. If one does not answer soon, it tries the next
// one concurrently.
func (g *Gossip) joinFirst() {
	for _, addr := range g.firstPeers() {
		select {
		case ok := <-g.start(addr):
			if !ok {
				continue
			}
			if g.sleep(secondJoinAfter) {
				g.join(addr)
			}
			return // the others are known through it
		case <-time.After(aloneEvery):
		case <-g.ctx.Done():
			return
		}
	}
}

// firstPeers is missingPeers, in a big pool beginning with this station's parent in a tree over the ids. After a power
// failure the station with the lowest id would otherwise have to answer all.
func (g *Gossip) firstPeers() []string {
	addrs, rank := g.missingPeers(), 0
	if len(addrs) <= smallPool {
		return addrs
	}
	for _, m := range g.members.list() {
		if m.Station < g.self {
			rank++
		}
	}
	parent := rank / joinersPerPeer
	return slices.Concat(addrs[min(parent, len(addrs)):], addrs[:min(parent, len(addrs))])
}

// start tries a peer in the background and reports whether it joined; false at once if maxJoins attempts are running.
func (g *Gossip) start(addr string) <-chan bool {
	went := make(chan bool, 1)
	if g.joins.Add(1) > maxJoins {
		g.joins.Add(-1)
		went <- false
		return went
	}
	g.wg.Go(func() {
		defer g.joins.Add(-1)
		went <- g.join(addr)
	})
	return went
}

// sleep waits; false: gossip was closed.
func (g *Gossip) sleep(d time.Duration) bool {
	select {
	case <-g.ctx.Done():
		return false
	case <-time.After(d):
		return true
	}
}

func (g *Gossip) join(addr string) bool {
	if g.syncRevocations != nil {
		if err := g.syncRevocations(g.ctx, addr); err != nil {
			g.log.Debug("missing peer does not answer", zap.String("peer", addr), zap.Error(err))
			return false
		}
	}
	addrs, err := g.resolveSeed(addr)
	if err == nil {
		_, err = g.list.Join(addrs)
	}
	if err != nil {
		g.log.Debug("missing peer does not answer", zap.String("peer", addr), zap.Error(err))
		return false
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	g.joined[addr] = true
	return true
}

// resolveSeed looks a seed's name up in the port's network. memberlist would ask the machine's resolver, also in a
// simulated network.
func (g *Gossip) resolveSeed(addr string) ([]string, error) {
	host, port, err := net.SplitHostPort(addr)
	if named, _ := trust.SplitAddr(addr); named != "" || err != nil || net.ParseIP(host) != nil {
		return []string{addr}, nil
	}
	ips, err := trust.LookupHost(g.ctx, g.transport.port.Network(), host)
	for k, ip := range ips {
		ips[k] = net.JoinHostPort(ip, port)
	}
	return ips, err
}

// missingPeers returns whom to try: known peers that are down or that memberlist does not list (as "station/ip:port") and
// seeds that have never answered, or all seeds if no other station is left.
func (g *Gossip) missingPeers() (addrs []string) {
	g.mu.Lock()
	joined := maps.Clone(g.joined)
	g.mu.Unlock()
	alone, alive := true, make(map[string]bool)
	for _, m := range g.members.list() {
		switch {
		case m.Station == g.self:
			alive[m.Mesh] = true
		case m.isPresent():
			alone = false
			alive[m.Mesh] = true
		case m.Mesh != "":
			addrs = append(addrs, string(m.Station)+"/"+m.Mesh)
		}
	}
	for _, seed := range g.seeds {
		if !alive[seed] && (alone || !joined[seed]) {
			addrs = append(addrs, seed)
		}
	}
	return addrs
}

// UnansweredSeeds returns this station's seeds as long as it has met no other station since it started. The county's
// first station has none, or only itself.
func (g *Gossip) UnansweredSeeds() (seeds []string) {
	own := make(map[string]bool)
	for _, m := range g.members.list() {
		switch {
		case m.Station == g.self:
			own[m.Mesh] = true
		case !m.Since.IsZero():
			return nil
		}
	}
	for _, seed := range g.seeds {
		if !own[seed] {
			seeds = append(seeds, seed)
		}
	}
	return seeds
}

// peersToCompare returns live peers to exchange member lists with, if the probes ask for that or members have changed lately.
func (g *Gossip) peersToCompare() (addrs []string) {
	all := g.members.list()
	with, due := g.probes.listsDue()
	for _, m := range all {
		if m.Station == g.self {
			continue
		}
		changed := !m.Since.IsZero() && time.Since(m.Since) < recentChange
		due = due || changed && len(all) <= smallPool
		if m.isPresent() && m.Mesh != "" && (with == "" || with == m.Station) {
			addrs = append(addrs, string(m.Station)+"/"+m.Mesh)
		}
	}
	if !due {
		return nil
	}
	return addrs
}
