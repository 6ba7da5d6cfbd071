package gossip

import (
	"bytes"
	"crypto/sha256"
	"crypto/subtle"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/memberlist"

	"hivemesh/alerts"
)

// On mixed links memberlist rests between its probes while the roll call misses nobody. It also exchanges no lists of members at
// fixed times, which in a county of 400 would be most of a box's traffic. Instead the answer to a probe has a digest of the list.
const (
	probeRest    = time.Minute
	digestLength = 8 // bytes
	// differencesInBigPool is how many digests in a row have to differ before lists are exchanged there. One may only mean that
	// news is on its way, or that the other station has missed some.
	differencesInBigPool = 2
	// A network that passes no packets brings neither digests nor news. Lists are then exchanged this often.
	blindExchangeEvery, blindExchangeInBigPool = probeRest + 15*time.Second, 5 * time.Minute
)

// probes implements memberlist.PingDelegate.
type probes struct {
	g       *Gossip
	metered bool

	mu          sync.Mutex
	comparedAt  time.Time
	differences int              // in a row
	differing   alerts.StationID // whose digest differed last
	answeredAt  time.Time        // when a probe was last answered by a packet
	mute        alerts.StationID // answers on streams only, and is due for an exchange
	muteAt      time.Time        // when such a station was last noted
}

// AckPayload implements memberlist.PingDelegate.
func (p *probes) AckPayload() []byte {
	digest := make([]byte, digestLength)
	for _, m := range p.g.members.list() {
		if m.listed {
			subtle.XORBytes(digest, digest, m.digest[:])
		}
	}
	return digest
}

// NotifyPingComplete implements memberlist.PingDelegate. memberlist holds no lock, and sends its next probe only after it.
func (p *probes) NotifyPingComplete(other *memberlist.Node, _ time.Duration, digest []byte) {
	if !p.metered {
		return
	}
	// Stations of format 14 or below send no digest, and exchange lists by themselves.
	if len(digest) > 0 {
		p.compare(alerts.StationID(other.Name), digest)
	}
	for until := time.Now().Add(probeRest); time.Now().Before(until) && !p.g.members.needProbes(); {
		if !p.g.sleep(time.Second) {
			return
		}
	}
}

// compare looks at one digest in each probeRest. While stations die, probes are frequent and lists differ anyway.
func (p *probes) compare(with alerts.StationID, digest []byte) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.answeredAt = time.Now()
	if time.Since(p.comparedAt) < probeRest {
		return
	}
	p.comparedAt, p.differences, p.differing = time.Now(), p.differences+1, with
	if bytes.Equal(digest, p.AckPayload()) {
		p.differences = 0
	}
}

// exchangeRule returns after how many differing digests lists are exchanged, and after how long without any digest.
func (p *probes) exchangeRule() (differences int, blind time.Duration) {
	if len(p.g.members.list()) > smallPool {
		return differencesInBigPool, blindExchangeInBigPool
	}
	return 1, blindExchangeEvery
}

// noteMute notes a station that had to be dialled although others answer packets. It may have lost its list of members, and with it
// the address to answer to. It then sends no digest either.
func (p *probes) noteMute(s alerts.StationID) {
	_, blind := p.exchangeRule()
	p.mu.Lock()
	defer p.mu.Unlock()
	if time.Since(p.answeredAt) < blind && time.Since(p.muteAt) >= blind {
		p.mute, p.muteAt = s, time.Now()
	}
}

// listsDue reports whether lists have to be exchanged now, and with whom; empty: with anybody.
func (p *probes) listsDue() (with alerts.StationID, due bool) {
	differences, blind := p.exchangeRule()
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case p.mute != "":
		with, p.mute = p.mute, ""
		return with, true
	case p.differences >= differences:
		p.differences = 0
		return p.differing, true
	case p.metered && time.Since(p.comparedAt) >= blind:
		p.comparedAt = time.Now()
		return "", true
	}
	return "", false
}

// needProbes reports whether memberlist lists a station that is silent, or that has no roll call.
func (m *members) needProbes() bool {
	if slices.ContainsFunc(m.list(), func(x Member) bool { return x.listed && x.Reach == ReachUntold }) {
		return true
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.roll.MissesListed()
}

// digestOf returns a member's part of the digest.
func digestOf(n *memberlist.Node) [digestLength]byte {
	sum := sha256.Sum256(append([]byte(n.Name), n.Meta...))
	return [digestLength]byte(sum[:])
}
