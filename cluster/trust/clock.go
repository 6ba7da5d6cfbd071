package trust

import (
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/internal/clock"
)

func newClock(nw Network, id *Identity, ring *Keyring) *clock.Clock {
	cfg := clock.Config{
		Dir: ring.dir, Wall: WallOf(nw), Synchronised: func() bool { return false }, Issued: id.Cert.NotBefore, Post: id.Kind.Trusted(), Alone: true,
	}
	if machine, ok := nw.(interface{ Synchronised() bool }); ok {
		cfg.Synchronised = machine.Synchronised
	}
	for _, s := range ring.Stations() {
		cfg.HasPost = cfg.HasPost || s.Kind.Trusted()
		cfg.Alone = cfg.Alone && s.Station == id.Station
	}
	return clock.New(cfg)
}

// Clock returns the station's agreed time, for the packages of the cluster.
func (p *Port) Clock() *clock.Clock { return p.clock }

// Now returns the time for checking dates and for stamps: the agreed time, or the best guess while none is known.
func (p *Port) Now() time.Time { return p.clock.Status().Now }

// AgreedTime returns Now, and whether things may be deleted by it: false while it is a guess or in dispute, and for 30 days of
// running after an admin has moved it by more than a day.
func (p *Port) AgreedTime() (time.Time, bool) {
	s := p.clock.Status()
	return s.Now, s.Agreed && s.Pause == 0
}

// Skew returns how far this machine's clock is ahead of Now.
func (p *Port) Skew() time.Duration { return p.clock.Status().Skew }

// ObserveClock notes the time of a peer's machine.
func (p *Port) ObserveClock(peer alerts.StationID, t time.Time) {
	kind, _ := p.keyring.Kind(peer)
	p.clock.HearWall(peer, kind.Trusted(), t)
}

// Wall returns the time of this machine's wall clock.
func (p *Port) Wall() time.Time { return WallOf(p.nw)() }
