package relay

import (
	"context"
	"errors"
	"net"
	"slices"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/retry"
	"hivemesh/cluster/trust"
)

const (
	// keepEvery is how often the links are compared with those that are wanted.
	keepEvery = time.Second
	// slowDial is after how long a relay that has not answered is joined by a dial to the next one.
	slowDial = 2 * time.Second
	// otherAddrTimeout bounds a dial of any but a relay's likeliest address.
	otherAddrTimeout = 2 * time.Second
	// directFor is how long a connection stays that was dialled before the links stood: a short exchange ends by itself.
	directFor = 3 * time.Second
	// spareFor is how long a link stays that is no longer wanted: closing it breaks its streams.
	spareFor = time.Minute
)

// The pause before a relay is dialled again, for a station that has a link and for one that has none.
var (
	redial      = retry.Backoff{First: 500 * time.Millisecond, Longest: 5 * time.Second}
	redialAlone = retry.Backoff{First: 500 * time.Millisecond, Longest: 2 * time.Second}
)

var (
	errNotWanted   = errors.New("it is no longer wanted")
	errAddressGone = errors.New("this machine no longer has the link's address")
)

// Relay is a post or centre, and the addresses at which it may answer.
type Relay struct {
	Station alerts.StationID
	Addrs   []string // the likeliest first; at least one
}

// uplink is this station's dealings with one relay. Only keep uses it.
type uplink struct {
	link     *link     // nil: none stands
	running  bool      // it is being dialled, or stands
	since    time.Time // when the dial began, or when the last one or its link ended
	wanted   time.Time // when the link was last wanted
	failures int       // in a row
}

// outcome is what became of a dial: link stands, or, if that is nil, the dial or its link has ended.
type outcome struct {
	of   *uplink
	link *link
}

// Wake has the list of relays read at once.
func (m *Mesh) Wake() { signal(m.wake) }

// keep keeps the wanted links until Close.
func (m *Mesh) keep() {
	uplinks, outcomes := map[alerts.StationID]*uplink{}, make(chan outcome)
	tick := time.NewTicker(keepEvery)
	defer tick.Stop()
	turn := time.NewTimer(routerEvery)
	defer turn.Stop()
	for {
		m.reconcile(uplinks, outcomes)
		select {
		case <-m.ctx.Done():
			return
		case <-m.wake:
		case <-turn.C:
			turn.Reset(m.beatInTurn())
		case <-tick.C:
			m.endOrphans()
			m.cfg.Port.CloseDirect(directFor, func(s alerts.StationID) bool { return m.Reaches(s) && m.prefersLinks(s) })
		case o := <-outcomes:
			o.of.note(o.link)
		}
	}
}

func (u *uplink) note(l *link) {
	switch {
	case l != nil:
	case u.link != nil && time.Since(u.since) > deadAfter:
		u.failures = 0
	default:
		u.failures++
	}
	u.link, u.running, u.since = l, l != nil, time.Now()
}

// reconcile dials the best relays that may answer, until enough are linked or being dialled, and ends spare links.
func (m *Mesh) reconcile(uplinks map[alerts.StationID]*uplink, outcomes chan<- outcome) {
	relays, missing := m.cfg.Relays()
	pause := redialAlone
	for _, u := range uplinks {
		if u.link != nil {
			pause = redial
		}
	}
	now := time.Now()
	for _, r := range relays {
		if missing == 0 {
			break
		}
		u := uplinks[r.Station]
		if u == nil {
			u = &uplink{}
			uplinks[r.Station] = u
		}
		if !u.running && now.Sub(u.since) >= pause.After(u.failures) {
			u.running, u.since = true, now
			addr, within := u.nextAddr(r.Addrs)
			m.wg.Go(func() { m.dial(r.Station, addr, within, u, outcomes) })
		}
		// One that has failed before does not count until it stands: the link that replaces it stays wanted.
		if u.wanted = now; u.link != nil || u.running && u.failures == 0 && now.Sub(u.since) < slowDial {
			missing--
		}
	}
	for _, u := range uplinks {
		if u.link != nil && now.Sub(u.wanted) > spareFor {
			u.link.pipe.end(errNotWanted)
		}
	}
}

// nextAddr returns the address to dial, and for how long: every other time the likeliest, so that a relay that restarts
// is not waited for at addresses that lead nowhere.
func (u *uplink) nextAddr(addrs []string) (string, time.Duration) {
	if others := addrs[1:]; len(others) > 0 && u.failures%2 == 1 {
		return others[u.failures/2%len(others)], otherAddrTimeout
	}
	return addrs[0], deadAfter
}

// dial makes a link and runs it until it ends.
func (m *Mesh) dial(relay alerts.StationID, addr string, within time.Duration, u *uplink, outcomes chan<- outcome) {
	report := func(l *link) {
		select {
		case outcomes <- outcome{u, l}:
		case <-m.ctx.Done():
		}
	}
	defer report(nil)
	log, stood := m.cfg.Log.With(zap.String("relay", string(relay)), zap.String("at", addr)), false
	ctx, cancel := context.WithTimeout(m.ctx, within)
	c, err := m.cfg.Port.DialDirect(ctx, trust.ProtoRelay, addr, relay)
	cancel()
	if err == nil {
		err = m.run(relay, c, true, func(l *link, name string) {
			stood = true
			log.Info("linked to a relay")
			report(l)
			m.cfg.OnLink(relay, addr, name)
		})
	}
	switch {
	case !stood:
		log.Debug("relay does not answer", zap.Error(err))
	case m.ctx.Err() == nil && !errors.Is(err, errNotWanted):
		log.Info("link to a relay lost", zap.Error(err))
		m.beatAll()
		m.cfg.OnLost()
	}
}

// endOrphans ends links whose local address this machine has lost. The kernel would keep them, mute.
func (m *Mesh) endOrphans() {
	m.mu.Lock()
	links := slices.Clone(m.toRelays)
	m.mu.Unlock()
	if len(links) == 0 {
		return
	}
	own, known := trust.InterfaceAddrs(m.cfg.Port.Network())
	for _, l := range links {
		local, isTCP := l.pipe.LocalAddr().(*net.TCPAddr)
		if known && isTCP && !local.IP.IsLoopback() && !slices.ContainsFunc(own, func(a net.Addr) bool {
			n, ok := a.(*net.IPNet)
			return ok && n.IP.Equal(local.IP)
		}) {
			l.pipe.end(errAddressGone)
		}
	}
}
