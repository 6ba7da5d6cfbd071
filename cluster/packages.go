package cluster

import (
	"context"
	"math/rand/v2"
	"slices"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/mapfile"
)

func (c *Peer) openPackages() {
	log := c.log.Named("packages")
	c.packages = mapfile.OpenPackages(c.disk, c.cfg.Dir, log)
	c.packageExchange = mapfile.OpenExchange(c.port, c.packages, func() {
		if c.cfg.Events.PackageDamaged != nil {
			c.cfg.Events.PackageDamaged()
		}
	}, log)
}

// Packages returns the store of a release's packages on this station's disk.
func (c *Peer) Packages() *mapfile.Store { return c.packages }

// FetchPackage completes a package on this station's disk (see mapfile.Exchange.Fetch). It asks only posts and centres, since a
// village's line is paid by the gigabyte: its own relays first, whose line the bytes pass anyway.
func (c *Peer) FetchPackage(ctx context.Context, n mapfile.Name) error {
	self := c.cfg.Identity.Station
	posts := slices.DeleteFunc(slices.Clone(c.Members()), func(m gossip.Member) bool { return m.Station == self || !m.Alive || !m.Kind.Trusted() })
	rand.Shuffle(len(posts), func(i, j int) { posts[i], posts[j] = posts[j], posts[i] })
	relays := c.relaysOf(self)
	rank := func(m gossip.Member) int {
		switch {
		case slices.Contains(relays, m.Station):
			return 0
		case !m.Relayed():
			return 1
		}
		return 2
	}
	slices.SortStableFunc(posts, func(a, b gossip.Member) int { return rank(a) - rank(b) })
	var from []mapfile.Peer
	for _, m := range posts {
		from = append(from, mapfile.Peer{Station: m.Station, Addr: m.Mesh})
	}
	_, err := c.packageExchange.Fetch(ctx, n, from)
	return err
}

// AnnounceFormat announces a format in place of Config.Hints.Format.
func (c *Peer) AnnounceFormat(format uint64) {
	if g := c.gossip.Load(); g != nil {
		g.SetFormat(format)
	}
}

// IsPost reports whether a station's certificate makes it a post or centre. What it announces does not count.
func (c *Peer) IsPost(s alerts.StationID) bool {
	kind, _ := c.cfg.Keyring.Kind(s)
	return kind.Trusted()
}
