package record

import (
	"slices"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
)

// With the timeouts of the LAN profile, raft waits only tenths of a second. If links or stations are slower than
// configured, no leader lasts long enough to record anything. A voter that observes this restarts raft with the
// timeouts of the Mixed profile and keeps them until the station restarts.

// maxUnstableSeconds is how many seconds without a stable leader, minus the stable ones, are tolerated while a
// majority is alive.
const maxUnstableSeconds = 30

// profile returns the configured profile, or Mixed if the links turned out to be slow.
func (c *Cell) profile() Profile {
	if c.slowLinks.Load() {
		return Mixed
	}
	return c.cfg.Links
}

// detectSlowLinks watches for leadership changes until the replica ends or is restarted.
func (r *replica) detectSlowLinks() {
	tick := time.NewTicker(time.Second)
	defer tick.Stop()
	bad, last, term := 0, alerts.StationID(""), uint64(0)
	for r.profile() == LAN {
		select {
		case <-r.ctx.Done():
			return
		case <-tick.C:
		}
		leader, now := r.raftLeader(), r.raft.CurrentTerm()
		switch {
		case !r.isVoter() || !r.majorityAlive():
			bad = 0 // no timeout helps without a majority
		case leader != "" && leader == last && now == term:
			bad = max(0, bad-1)
		default:
			bad++
		}
		last, term = leader, now
		if bad >= maxUnstableSeconds {
			r.log.Warn("no stable leader although a majority is alive: links are slower than configured, restarting raft with longer timeouts",
				zap.Uint64("term", now))
			r.slowLinks.Store(true)
			r.restartReplica()
		}
	}
}

// majorityAlive reports whether gossip sees most of the voters.
func (r *replica) majorityAlive() bool {
	alive, voters, there := r.cfg.Alive(), r.raftVoters(), 0
	for _, v := range voters {
		if v == r.cfg.Self || slices.Contains(alive, v) {
			there++
		}
	}
	return there > len(voters)/2
}
