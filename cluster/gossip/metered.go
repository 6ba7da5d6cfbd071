package gossip

import (
	"bytes"
	"crypto/sha256"
	"crypto/subtle"
	"slices"
	"sync/atomic"
	"time"

	"github.com/hashicorp/memberlist"

	"hivemesh/alerts"
)

// On mixed links memberlist probes rarely, since the roll call finds the dead. It also exchanges no lists of members at fixed
// times, which in a county of 400 would be most of a box's traffic. Instead the answer to each probe has a digest of the list.
const (
	meteredProbeEvery = time.Minute
	digestLength      = 8 // bytes
	// differencesInBigPool is how many answers in a row have to differ before lists are exchanged there. One may only mean that
	// news is on its way, or that the other station has missed some.
	differencesInBigPool = 2
)

// spareTraffic changes memberlist's configuration for mixed links, unless a known station has no roll call.
func (g *Gossip) spareTraffic(conf *memberlist.Config) {
	if slices.ContainsFunc(append(g.members.list(), Member{Hints: g.hints}), func(m Member) bool { return m.Reach == ReachUntold }) {
		return
	}
	conf.ProbeInterval, conf.PushPullInterval = meteredProbeEvery, 0
	conf.SuspicionMult, conf.AwarenessMaxMultiplier = 1, 1 // both count in probes
	g.digests.compared = true
}

// digests implements memberlist.PingDelegate.
type digests struct {
	members     *members
	compared    bool                  // memberlist exchanges no lists by itself
	differences atomic.Int32          // answers in a row that had another digest
	differing   chan alerts.StationID // a station to exchange lists with
}

// AckPayload implements memberlist.PingDelegate.
func (d *digests) AckPayload() []byte {
	digest := make([]byte, digestLength)
	for _, m := range d.members.list() {
		if m.listed {
			subtle.XORBytes(digest, digest, m.digest[:])
		}
	}
	return digest
}

// NotifyPingComplete implements memberlist.PingDelegate. Stations of format 14 or below send no digest, and exchange lists by
// themselves.
func (d *digests) NotifyPingComplete(other *memberlist.Node, _ time.Duration, theirs []byte) {
	if !d.compared || len(theirs) == 0 {
		return
	}
	if bytes.Equal(theirs, d.AckPayload()) {
		d.differences.Store(0)
		return
	}
	if len(d.members.list()) > smallPool && d.differences.Add(1) < differencesInBigPool {
		return
	}
	d.differences.Store(0)
	select {
	case d.differing <- alerts.StationID(other.Name):
	default:
	}
}

// digestOf returns a member's part of the digest.
func digestOf(n *memberlist.Node) [digestLength]byte {
	sum := sha256.Sum256(append([]byte(n.Name), n.Meta...))
	return [digestLength]byte(sum[:])
}
