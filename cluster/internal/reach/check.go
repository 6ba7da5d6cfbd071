package reach

import (
	"context"
	"errors"
	"maps"
	"net"
	"net/netip"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"hivemesh/cluster/gossip"
	"hivemesh/cluster/trust"
)

const (
	// witnesses is how many posts are asked to dial back. A post also asks as many other stations: it may be the only
	// post.
	witnesses = 2
	// impatience is how long a new box waits to be dialled back before it counts as relayed. If the answer proves that
	// wrong, it has had two links for a minute.
	impatience = 2 * time.Second
)

// report is what one station says after dialling back.
type report struct {
	post    bool
	reached []string
}

// checkIfDue asks others to dial back, if it is time and there is somebody to ask.
func (c *Checker) checkIfDue() {
	c.mu.Lock()
	due := !time.Now().Before(c.due)
	c.mu.Unlock()
	if !due {
		return
	}
	asked := c.witnesses()
	if len(asked) == 0 {
		return
	}
	c.mu.Lock()
	c.checked, c.due = time.Now(), time.Now().Add(recheckBox.Longest)
	c.mu.Unlock()
	wait := c.check(asked)
	c.mu.Lock()
	c.checkSoonLocked(time.Since(c.checked) + wait)
	c.mu.Unlock()
	c.save()
}

// check asks, decides, and returns after how long to do so again.
func (c *Checker) check(asked []gossip.Member) time.Duration {
	before, req := c.State(), c.request()
	reports := c.askAll(asked, req, before.Reach == gossip.ReachUnknown && !c.post)
	if len(reports) == 0 || c.ctx.Err() != nil {
		c.pause = askAgain.Next(c.pause)
		return c.pause
	}
	addr, reach, tried := verdict(reports, c.post, before.Addr), gossip.ReachDirect, []string(nil)
	if addr == "" && !slices.Equal(req.Try, c.request().Try) {
		return 0 // somebody has named another address meanwhile
	}
	if addr == "" {
		addr, reach, tried = c.cfg.Own(), gossip.ReachRelayed, appendNew(req.Try, req.Name)
		if c.cfg.Advertise != "" {
			addr = before.Addr
		}
	}
	if left := c.staysDirectFor(); left > 0 && reach == gossip.ReachRelayed && before.Reach == gossip.ReachDirect {
		return left
	}
	c.mu.Lock()
	c.tried, c.confirmed = tried, true
	c.mu.Unlock()
	if reach == gossip.ReachRelayed && before.Reach == gossip.ReachDirect && before.Tried == nil {
		return 0 // a link may have failed during the check: it takes two in a row
	}
	c.set(addr, reach)
	switch {
	case reach == before.Reach && addr == before.Addr && reach == gossip.ReachRelayed:
		c.pause = c.longerPause()
	case reach == gossip.ReachRelayed:
		c.cfg.Log.Info("this station cannot be dialled; it is reached through relays", zap.Strings("tried", tried))
		c.pause = recheck.First
	default:
		if reach != before.Reach || addr != before.Addr {
			c.cfg.Log.Info("this station can be dialled", zap.String("at", addr))
		}
		c.pause = 0
		return recheck.Longest
	}
	return c.pause
}

// longerPause returns the pause after a check that has confirmed that this station is relayed.
func (c *Checker) longerPause() time.Duration {
	if c.post || c.pause <= recheck.First {
		return recheck.Next(c.pause)
	}
	return recheckBox.Next(c.pause)
}

// staysDirectFor returns for how long a failed check says more about the load than about the router: in the rush after a
// start, and while others dial this station. A relay is busiest when the other one has just died.
func (c *Checker) staysDirectFor() time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	return max(time.Until(c.rushEnds), time.Until(c.dialled.Add(recheck.First)))
}

// witnesses returns whom to ask: the nearest posts that may be dialled and, at a post, the nearest other stations. Posts
// that nobody has dialled yet come last: they may be behind a router too, and a station without a link hears of that late.
func (c *Checker) witnesses() []gossip.Member {
	var posts, unproven, others []gossip.Member
	for _, m := range c.cfg.Others() {
		if !m.Alive || m.Reach == gossip.ReachUntold {
			continue
		}
		if !c.isDialledPost(m) {
			if c.post {
				others = append(others, m)
			}
		} else if _, met := c.AddrsOf(m.Station, m.Mesh); met || m.Reach == gossip.ReachDirect {
			posts = append(posts, m)
		} else {
			unproven = append(unproven, m)
		}
	}
	posts = append(posts, unproven...)
	return slices.Concat(posts[:min(len(posts), witnesses)], others[:min(len(others), witnesses)])
}

// isDialledPost reports whether a member is a post or centre that this station can expect to dial.
func (c *Checker) isDialledPost(m gossip.Member) bool {
	if kind, known := c.cfg.Port.Keyring().Kind(m.Station); !m.Kind.Trusted() || known && !kind.Trusted() {
		return false
	}
	_, met := c.AddrsOf(m.Station, m.Mesh)
	return met || !m.Relayed()
}

// request lists where this station may be dialled. Only a post tries addresses that are not its machine's own: a box's
// public address does not last.
func (c *Checker) request() (req request) {
	c.mu.Lock()
	addr, own, named := c.mem.Addr, c.mem.Own, slices.Clone(c.mem.Named)
	c.mu.Unlock()
	switch {
	case c.cfg.Advertise != "":
		req.Try, req.Name = slices.Clone(c.advertised), c.cfg.Advertise
	case c.post:
		req.Try = appendNew(nil, addr, own)
		for _, at := range named {
			req.Try = appendNew(req.Try, c.resolve(at)...)
		}
		at, _ := netip.ParseAddrPort(own)
		req.SeenPort = at.Port()
	default:
		req.Try = []string{own}
	}
	req.Try = req.Try[:min(len(req.Try), maxAddrs)]
	return req
}

// askAll returns the reports of those who answer. If impatient, the station counts as relayed while it waits for long.
func (c *Checker) askAll(asked []gossip.Member, req request, impatient bool) (reports []report) {
	results, connected := make(chan *report), make(chan struct{})
	var once sync.Once
	for _, m := range asked {
		go func() {
			conn, at, err := c.connect(m)
			if err != nil {
				results <- nil
				return
			}
			once.Do(func() { close(connected) })
			req := req
			req.At = at
			reached, err := c.talk(conn, req)
			if err != nil {
				results <- nil
				return
			}
			kind, _ := c.cfg.Port.Keyring().Kind(m.Station)
			results <- &report{post: at != "" && kind.Trusted(), reached: reached}
		}()
	}
	var late <-chan time.Time
	for left, first := len(asked), connected; left > 0; {
		select {
		case r := <-results:
			if left--; r != nil {
				reports = append(reports, *r)
			}
		case <-first:
			first, late = nil, time.After(impatience)
		case <-late:
			if impatient && verdict(reports, false, "") == "" {
				c.set(c.State().Addr, gossip.ReachRelayed)
			}
		}
	}
	return reports
}

// connect reaches a witness: a post at one of its addresses, which is returned; any other in whatever way.
func (c *Checker) connect(m gossip.Member) (_ net.Conn, at string, err error) {
	if !c.isDialledPost(m) {
		conn, err := c.cfg.Port.Dial(c.ctx, trust.ProtoReach, m.Mesh, m.Station)
		return conn, "", err
	}
	addrs, _ := c.AddrsOf(m.Station, m.Mesh)
	for _, addr := range addrs {
		ctx, cancel := context.WithTimeout(c.ctx, dialBackTimeout)
		conn, failed := c.cfg.Port.DialDirect(ctx, trust.ProtoReach, addr, m.Station)
		cancel()
		if failed == nil {
			return conn, addr, nil
		}
		err = errors.Join(err, failed)
	}
	return nil, "", err
}

// verdict returns the address to announce; none if the station cannot be dialled.
//
// A box must be reached by every post that was asked: the one in its own building proves nothing. A post announces the
// address that most have reached, and needs only one of them, since a relay that gives up takes its villages along. But
// where a post has failed, a box that reached a private address is taken for a neighbour in the building, too.
func verdict(reports []report, post bool, current string) string {
	const byPost, byOther, public, kept = 8, 4, 2, 1 // in this order of weight
	postAsked := slices.ContainsFunc(reports, func(r report) bool { return r.post })
	score := map[string]int{}
	for _, r := range reports {
		if !post && len(r.reached) == 0 {
			return ""
		}
		for _, addr := range r.reached {
			if r.post {
				score[addr] += byPost
			} else if !postAsked || isPublic(addr) {
				score[addr] += byOther
			}
		}
	}
	best := ""
	for _, addr := range slices.Sorted(maps.Keys(score)) {
		if isPublic(addr) {
			score[addr] += public
		}
		if addr == current {
			score[addr] += kept
		}
		if score[addr] > score[best] {
			best = addr
		}
	}
	return best
}

func isPublic(addr string) bool {
	at, err := netip.ParseAddrPort(addr)
	return err == nil && at.Addr().IsGlobalUnicast() && !at.Addr().IsPrivate() && !carrierNAT.Contains(at.Addr())
}

// carrierNAT is the range that mobile networks and some VPNs use (RFC 6598).
var carrierNAT = netip.MustParsePrefix("100.64.0.0/10")
