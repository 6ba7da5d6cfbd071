package cluster

import (
	"bufio"
	"cmp"
	"context"
	"crypto/x509"
	"fmt"
	"hash/crc32"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"
	"golang.org/x/sync/errgroup"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/internal/clock"
	"hivemesh/cluster/record"
	"hivemesh/cluster/trust"
	"hivemesh/cluster/wire"
)

const (
	// Stations below timeFormat do not speak clock.Proto. They only send their machine's time, with each sync.
	timeFormat = 15

	timeTimeout   = 10 * time.Second
	maxTimeFrame  = 1 << 10 // bytes
	timeLookEvery = 10 * time.Second
	// A station asks for the time every askTimeEvery. While its time is not settled, or in dispute, it asks after
	// askTimeSoon, and then ever more rarely up to askTimeInTrouble. Each question costs a handshake.
	askTimeEvery     = time.Hour
	askTimeSoon      = 35 * time.Second
	askTimeInTrouble = 5 * time.Minute

	postsAsked     = 2 // by a box; a post asks all
	witnessesAsked = 3 // boxes, by a station that has started and may find no post that kept the time
	timeExchanges  = 8 // at once
)

// timekeeping tracks the exchanges of the time with other stations.
type timekeeping struct {
	running   sync.WaitGroup
	urgent    atomic.Bool // look at once
	confirmed atomic.Bool // an admin has confirmed a time here: tell every station
	saving    atomic.Bool

	// Only the reconcile loop uses these.
	looked   time.Time
	calm     time.Time // when the time was last settled and undisputed
	disputed bool
	asked    map[alerts.StationID]time.Time
}

// Now returns the time for stamps and for checking dates: the agreed time, or the best guess while none is known. It steps
// when the time becomes known, and when an admin confirms another.
func (c *Peer) Now() time.Time { return c.port.Now() }

// KnownTime returns Now, and whether ages and deadlines may go by it: false while it is a guess. A dispute does not stop it.
func (c *Peer) KnownTime() (time.Time, bool) {
	s := c.port.Clock().Status()
	return s.Now, s.Known
}

// AgreedTime returns Now, and whether things may be deleted by it: false while it is a guess or in dispute, and during ExpiryPause.
// Whatever is deleted for good because of its date must ask here.
func (c *Peer) AgreedTime() (time.Time, bool) { return c.port.AgreedTime() }

// ExpiryPause returns for how much longer this station must run before it deletes by age again, because an admin has moved the
// time by more than a day. It is 0 if there is no pause.
func (c *Peer) ExpiryPause() time.Duration { return c.port.Clock().Status().Pause }

// TimeWasConfirmed reports whether an admin has ever confirmed a time. If so, a later entry may have an earlier time.
func (c *Peer) TimeWasConfirmed() bool { return c.port.Clock().Status().Confirmed }

// PostClocks returns how far the machine's clock of each post or centre in reach is ahead of Now, this station's included.
func (c *Peer) PostClocks() map[alerts.StationID]time.Duration {
	skew, ahead := c.Skew(), c.port.Clock().Posts()
	if c.cfg.Identity.Kind.Trusted() {
		ahead[c.cfg.Identity.Station] = skew
	}
	return ahead
}

// TimeDispute returns the time that the posts' clocks or the record give, if that contradicts Now.
func (c *Peer) TimeDispute() (other time.Time, disputed bool) {
	s := c.port.Clock().Status()
	return s.Dispute, s.Disputed()
}

// Wall returns the time of this machine's clock.
func (c *Peer) Wall() time.Time { return c.port.Wall() }

// Skew returns how far this machine's clock is ahead of Now.
func (c *Peer) Skew() time.Duration { return c.port.Skew() }

// filesOlderThan returns the date before which a file is that old by both now, the machine's clock that dated it, and the agreed
// time. While there is none, no file is old. No confirmation makes a file older, so ExpiryPause does not apply.
func (c *Peer) filesOlderThan(age time.Duration, now time.Time) time.Time {
	s := c.port.Clock().Status()
	if !s.Agreed {
		return time.Time{}
	}
	return now.Add(-age - max(0, s.Skew))
}

// ConfirmTime makes t the county's time, on an admin's word. Other stations take it only from a post or centre. The error wraps
// trust.ErrExpired for a time at which no station would talk to this one, so that nobody could take it back.
func (c *Peer) ConfirmTime(t time.Time) error {
	own := c.cfg.Identity.Cert
	if der, ok := c.cfg.Keyring.Cert(c.cfg.Identity.Station); ok { // it may have been renewed
		if renewed, err := x509.ParseCertificate(der); err == nil {
			own = renewed
		}
	}
	if t.After(own.NotAfter) {
		return fmt.Errorf("%w by then: this station's ends on %s", trust.ErrExpired, own.NotAfter.Format(time.DateOnly))
	}
	c.log.Warn("an admin confirmed the time", zap.Time("was", c.Now()), zap.Time("is", t))
	c.port.Clock().Confirm(t)
	c.timekeeping.confirmed.Store(true)
	c.lookAtTimeSoon()
	return nil
}

func (c *Peer) openTime() {
	k := &c.timekeeping
	k.asked, k.calm = map[alerts.StationID]time.Time{}, time.Now()
	c.port.Handle(clock.Proto, func(peer alerts.StationID, conn net.Conn) {
		defer conn.Close()
		conn.SetDeadline(time.Now().Add(timeTimeout))
		if c.hearTime(peer, conn) == nil {
			_ = wire.WriteFrame(conn, c.port.Clock().Reading()) // if it is lost, the peer asks again
		}
	})
	c.onClose(func() error { k.running.Wait(); return nil }) // the reconcile loop has ended by then
}

// watchHead keeps the clock told of the last entry of a record.
func (c *Peer) watchHead(cell alerts.CellID, r *record.Cell) {
	if last, err := r.Entries(max(1, r.Status().Index), 1); err == nil && len(last) == 1 {
		if e, err := wire.DecodeStored(last[0].Bytes, last[0].Chain); err == nil {
			c.port.Clock().NoteHead(cell, e.At)
		}
	}
	r.Watch(func(ch alerts.Change) { c.port.Clock().NoteHead(cell, ch.Entry.At) })
}

// noteForTime is called when a station has come, gone or changed.
func (c *Peer) noteForTime(m gossip.Member) {
	if !m.Alive {
		c.port.Clock().Forget(func(s alerts.StationID, _ time.Duration) bool { return s == m.Station })
	}
	if m.Kind.Trusted() {
		c.lookAtTimeSoon()
	} else if _, known := c.KnownTime(); !known {
		c.timekeeping.urgent.Store(true)
	}
}

func (c *Peer) lookAtTimeSoon() {
	c.timekeeping.urgent.Store(true)
	c.wakeReconcile()
}

// keepTime asks other stations for the time, and saves it, when that is due. It does not wait for either.
func (c *Peer) keepTime() {
	k, now := &c.timekeeping, c.port.Clock().Status()
	if !k.urgent.Swap(false) && time.Since(k.looked) < timeLookEvery {
		return
	}
	k.looked = time.Now()
	c.logDispute(now)
	every := min(max(time.Since(k.calm)/2, askTimeSoon), askTimeInTrouble)
	if now.Settled && !now.Disputed() {
		k.calm, every = time.Now(), askTimeEvery
	}
	all := slices.DeleteFunc(slices.Clone(c.Members()), func(m gossip.Member) bool { return !m.Alive || m.Station == c.cfg.Identity.Station })
	c.port.Clock().Forget(func(s alerts.StationID, age time.Duration) bool {
		absent := !slices.ContainsFunc(all, func(m gossip.Member) bool { return m.Station == s })
		return age > 2*askTimeEvery || absent && age > timeLookEvery // a station may be heard before gossip lists it
	})
	if !k.confirmed.Swap(false) {
		all = slices.DeleteFunc(c.timeSources(all, now), func(m gossip.Member) bool { return !c.isTimeDue(m, every) })
	}
	for _, m := range all {
		k.asked[m.Station] = time.Now()
	}
	k.running.Go(func() { c.exchangeTimes(all) })
	k.running.Go(c.saveTime)
}

func (c *Peer) logDispute(now clock.Status) {
	switch k := &c.timekeeping; {
	case now.Disputed() && !k.disputed:
		c.log.Warn("the time is in dispute; nothing is deleted or issued by it", zap.Time("counted", now.Now), zap.Time("other", now.Dispute))
	case !now.Disputed() && k.disputed:
		c.log.Info("the dispute about the time is over")
	}
	c.timekeeping.disputed = now.Disputed()
}

// timeSources returns those of the live stations whose time this one needs. Each box has an order of its own, to spread the load.
func (c *Peer) timeSources(alive []gossip.Member, now clock.Status) []gossip.Member {
	var posts, boxes []gossip.Member
	for _, m := range alive {
		if m.Kind.Trusted() { // only a hint: the answer counts by the certificate
			posts = append(posts, m)
		} else if !now.Settled && m.Format >= timeFormat {
			boxes = append(boxes, m)
		}
	}
	order := func(m gossip.Member) uint32 { return crc32.ChecksumIEEE([]byte(m.Station + c.cfg.Identity.Station)) }
	if asked := c.timekeeping.asked; c.cfg.Identity.Kind.Trusted() || len(posts) == 0 {
		slices.SortFunc(boxes, func(a, b gossip.Member) int { // the same ones again, while more and more come up
			return cmp.Or(asked[b.Station].Compare(asked[a.Station]), cmp.Compare(order(a), order(b)))
		})
		return append(posts, boxes[:min(len(boxes), witnessesAsked)]...)
	}
	slices.SortFunc(posts, func(a, b gossip.Member) int {
		return cmp.Or(cmp.Compare(min(b.Format, timeFormat), min(a.Format, timeFormat)), cmp.Compare(order(a), order(b)))
	})
	return posts[:min(len(posts), postsAsked)]
}

func (c *Peer) exchangeTimes(with []gossip.Member) {
	var running errgroup.Group
	running.SetLimit(timeExchanges)
	for _, m := range with {
		if m.Format < timeFormat {
			c.pokeSync(m.Station)
			continue
		}
		running.Go(func() error {
			if err := c.exchangeTime(m); err != nil {
				c.log.Debug("could not exchange the time", zap.String("station", string(m.Station)), zap.Error(err))
			}
			return nil
		})
	}
	_ = running.Wait() // none fails
}

func (c *Peer) saveTime() {
	k := &c.timekeeping
	if k.saving.Swap(true) {
		return // the disk hangs
	}
	defer k.saving.Store(false)
	if err := c.port.Clock().Save(); err != nil {
		c.log.Warn("could not save the time", zap.Error(err))
	}
}

func (c *Peer) exchangeTime(m gossip.Member) error {
	conn, err := c.port.Dial(c.ctx, clock.Proto, m.Mesh, m.Station)
	if err != nil {
		return err
	}
	defer conn.Close()
	defer context.AfterFunc(c.ctx, func() { conn.Close() })()
	conn.SetDeadline(time.Now().Add(timeTimeout))
	if err := wire.WriteFrame(conn, c.port.Clock().Reading()); err != nil {
		return err
	}
	return c.hearTime(m.Station, conn)
}

func (c *Peer) hearTime(from alerts.StationID, conn net.Conn) error {
	var r clock.Reading
	if err := wire.ReadFrameMax(bufio.NewReader(conn), &r, maxTimeFrame); err != nil {
		return err
	}
	kind, _ := c.cfg.Keyring.Kind(from)
	c.port.Clock().Hear(from, kind.Trusted(), r)
	return nil
}

// isTimeDue reports whether a station has to be asked for its time.
func (c *Peer) isTimeDue(m gossip.Member, every time.Duration) bool {
	if m.Format >= timeFormat && c.port.Clock().Lacks(m.Station) {
		every = timeLookEvery
	}
	return time.Since(c.timekeeping.asked[m.Station]) >= every
}
