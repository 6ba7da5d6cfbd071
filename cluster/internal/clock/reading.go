package clock

import (
	"maps"
	"time"

	"hivemesh/alerts"
)

// Reading is what one station tells another of its time. Times are Unix milliseconds.
type Reading struct {
	Wall          int64  `cbor:"1,keyasint"`           // its machine's clock
	Synchronised  bool   `cbor:"2,keyasint,omitempty"` // a time server steers that
	Time          int64  `cbor:"3,keyasint,omitempty"` // the time that it counts on; 0: it knows none, or only the boxes' clocks
	Settled       bool   `cbor:"4,keyasint,omitempty"`
	Dispute       int64  `cbor:"5,keyasint,omitempty"` // see Status
	Holding       bool   `cbor:"6,keyasint,omitempty"` // an admin has overruled Wall: Time stands for it
	Confirmations uint64 `cbor:"7,keyasint,omitempty"` // the number of the last confirmation that it has taken
	Overruled     int64  `cbor:"8,keyasint,omitempty"` // entries up to this time may have been stamped by a wrong one
}

// heard is a Reading with its times as they were at this clock's start.
type heard struct {
	at                             time.Time
	post, whole                    bool // whole: more than its machine's clock is known
	wall, time, dispute            time.Time
	synchronised, settled, holding bool
}

// Reading returns what to tell another station now.
func (c *Clock) Reading() Reading {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.decided = time.Time{}
	s := c.statusLocked()
	r := Reading{
		Wall: millis(c.cfg.Wall()), Synchronised: c.cfg.Synchronised(), Settled: s.Settled, Dispute: millis(s.Dispute),
		Holding: c.holding, Confirmations: c.saved.confirmations, Overruled: millis(c.saved.overruled),
	}
	if s.Known && (c.cfg.HasPost || s.Settled) {
		r.Time = millis(s.Now)
	}
	return r
}

// Hear takes the Reading that a station has just sent. post says whether its certificate is a post's or centre's.
func (c *Clock) Hear(from alerts.StationID, post bool, r Reading) {
	h := heard{post: post, whole: true, wall: c.convert(r.Wall), synchronised: r.Synchronised}
	c.mu.Lock()
	defer c.mu.Unlock()
	if post && r.Confirmations > c.saved.confirmations && r.Time != 0 {
		c.overruleLocked(confirmation{number: r.Confirmations, time: c.convert(r.Time), wall: h.wall, overruled: fromMillis(r.Overruled)})
	}
	if r.Confirmations >= c.saved.confirmations {
		h.time, h.dispute, h.settled, h.holding = c.convert(r.Time), c.convert(r.Dispute), r.Settled, r.Holding
	} else if post {
		delete(c.heard, from) // it takes the confirmation from our answer, and is asked again
		return
	}
	c.keepLocked(from, h)
}

// HearWall takes the time of a station's machine alone. Every sync carries that, and older stations send nothing else.
func (c *Clock) HearWall(from alerts.StationID, post bool, wall time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	h, wall := c.heard[from], c.atStart(wall)
	if h.wall.Sub(wall).Abs() > closeEnough {
		h = heard{} // its clock was set, so the rest is out of date
	}
	h.post, h.wall = post, wall
	c.keepLocked(from, h)
}

func (c *Clock) keepLocked(from alerts.StationID, h heard) {
	h.at = time.Now()
	c.heard[from] = h
	if h.post && !c.cfg.HasPost && !c.settled { // the boxes' clocks counted only for want of a post
		c.time, c.known = c.counted, false
	}
	c.cfg.HasPost, c.cfg.Alone, c.decided = c.cfg.HasPost || h.post, false, time.Time{}
	boxes, oldest := 0, from
	for s, o := range c.heard {
		if o.post {
			continue
		}
		if boxes++; boxes == 1 || o.at.Before(c.heard[oldest].at) {
			oldest = s
		}
	}
	if boxes > maxBoxes {
		delete(c.heard, oldest)
	}
}

// Posts returns how far the machine's clock of each other post or centre that was heard is ahead of the time.
func (c *Clock) Posts() map[alerts.StationID]time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	ahead := map[alerts.StationID]time.Duration{}
	for s, h := range c.heard {
		if h.post {
			ahead[s] = h.wall.Sub(c.time)
		}
	}
	return ahead
}

// Lacks reports whether a station's Reading is missing or out of date.
func (c *Clock) Lacks(s alerts.StationID) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return !c.heard[s].whole
}

// Forget drops the readings that gone selects, by their station and age: absent stations do not count.
func (c *Clock) Forget(gone func(s alerts.StationID, age time.Duration) bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	maps.DeleteFunc(c.heard, func(s alerts.StationID, h heard) bool { return gone(s, time.Since(h.at)) })
}

func (c *Clock) convert(ms int64) time.Time {
	if ms == 0 {
		return time.Time{}
	}
	return c.atStart(time.UnixMilli(ms))
}

func millis(t time.Time) int64 {
	if t.IsZero() {
		return 0
	}
	return t.UnixMilli()
}

func fromMillis(ms int64) time.Time {
	if ms == 0 {
		return time.Time{}
	}
	return time.UnixMilli(ms)
}

// Proto is the protocol of the mesh port that exchanges one Reading each way.
const Proto = "hive-time/1"
