package clock

import (
	"sync"
	"time"

	"hivemesh/alerts"
)

const (
	// MaxStep is how far two clocks may be apart and still agree, and so the largest step that a settled time takes by itself.
	MaxStep = 10 * time.Minute
	// maxOutage is how far after the last time that has certainly passed one clock alone is believed.
	maxOutage = 31 * 24 * time.Hour
	// settleTime is how long a post may still change its mind after its start: it meets the other posts one by one.
	settleTime = time.Minute
	// witnessWait is how long a station that has started waits for another one's time before it goes by its own clock.
	witnessWait = 15 * time.Second
	// closeEnough is how near the machine's clock must be to be used as it is: the others' readings are late by their way here.
	closeEnough = 10 * time.Second
	// slack is the smallest step that the time takes, and how long a decision holds without news.
	slack = time.Second
	// maxBoxes is how many readings of stations that are no posts are remembered.
	maxBoxes = 16
)

// Config is what a Clock is made of.
type Config struct {
	Dir          string           // where the time is saved; empty: nowhere
	Wall         func() time.Time // the machine's clock
	Synchronised func() bool      // whether a time server steers the machine's clock
	Issued       time.Time        // when the station's certificate was issued
	Post         bool             // this station is a post or centre
	HasPost      bool             // it knows of one in the county
	Alone        bool             // it knows of no other station
}

// Status is the time at a station, and what it is good for.
type Status struct {
	Now     time.Time
	Known   bool          // Now comes from the posts: good for ages and deadlines. Otherwise it is a guess
	Agreed  bool          // known, and the posts stand by it
	Settled bool          // it no longer jumps
	Dispute time.Time     // what the posts' clocks or the record say instead; zero: there is no dispute
	Skew    time.Duration // how far the machine's clock is ahead of Now

	Confirmed bool          // an admin has confirmed a time at some point, so stamps may be out of order
	Pause     time.Duration // for how much longer nothing expires, because a confirmation made the time leap
}

// Disputed reports whether the posts' clocks or the record contradict Now.
func (s Status) Disputed() bool { return !s.Dispute.IsZero() }

// Clock is the agreed time at one station. Its methods do not block, except Save.
//
// Every running time in it is kept as it was at start, so that times heard at different moments can be compared.
type Clock struct {
	cfg   Config
	start time.Time

	mu      sync.Mutex
	saved   saved
	heads   map[alerts.CellID]time.Time
	heard   map[alerts.StationID]heard
	decided time.Time // when the fields below were last decided; zero: they are out of date
	wall    time.Time
	time    time.Time
	counted time.Time // on from the last time that had certainly passed: never ahead of the true time
	known   bool
	backed  bool // a post offers a time now
	settled bool
	calm    time.Time // since when the time that has not settled is unchanged and undisputed
	dispute time.Time
	holding bool // an admin has overruled this post's own clock

	pauseEnd time.Duration // after start
}

// New returns the clock of a station that is starting.
func New(cfg Config) *Clock {
	s := load(cfg.Dir)
	return &Clock{
		cfg: cfg, start: time.Now(), saved: s, pauseEnd: s.pause, heads: map[alerts.CellID]time.Time{}, heard: map[alerts.StationID]heard{},
	}
}

// Status returns the time now.
func (c *Clock) Status() Status {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.statusLocked()
}

func (c *Clock) statusLocked() Status {
	if c.decided.IsZero() || time.Since(c.decided) >= slack {
		c.decideLocked()
	}
	up := time.Since(c.start)
	s := Status{Now: c.time.Add(up), Known: c.known, Settled: c.settled, Skew: c.wall.Sub(c.time)}
	s.Confirmed, s.Pause = c.saved.confirmations > 0, c.pauseLocked()
	if !c.dispute.IsZero() {
		s.Dispute = c.dispute.Add(up)
	}
	s.Agreed = c.known && !s.Disputed() && (c.settled || c.backed)
	if s.Skew.Abs() <= closeEnough {
		s.Skew = 0
	}
	return s
}

// Waiting reports whether a station that has just started should not record yet: its clock is far ahead of its record,
// and another station may soon tell it which of them is right.
func (c *Clock) Waiting() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	s := c.statusLocked()
	return !s.Known && time.Since(c.start) < witnessWait && s.Now.Sub(c.earliestLocked()) > MaxStep
}

// Stamp returns the time for a new entry of the record. A guess that only the machine's clock vouches for is not recorded:
// no station takes a time before the last entry, so one box that is ahead would overrule the posts when they return.
func (c *Clock) Stamp() time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.stampLocked()
}

func (c *Clock) stampLocked() time.Time {
	s := c.statusLocked()
	if s.Known || agree(c.time, c.counted) || c.cfg.Synchronised() {
		return s.Now
	}
	return c.counted.Add(time.Since(c.start))
}

// NoteHead notes the time of the last entry of a cell's record.
func (c *Clock) NoteHead(cell alerts.CellID, at time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.heads[cell] = at
	if !c.known {
		c.decided = time.Time{}
	}
}

// ForgetHead forgets a record that is no longer followed.
func (c *Clock) ForgetHead(cell alerts.CellID) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.heads, cell)
}

// earliestLocked returns the latest time that has certainly passed. What was stamped by a time that an admin has overruled
// proves nothing.
func (c *Clock) earliestLocked() time.Time {
	earliest := c.saved.time
	count := func(t time.Time) {
		if t.After(earliest) && t.After(c.saved.overruled) {
			earliest = t
		}
	}
	count(c.cfg.Issued)
	for _, head := range c.heads {
		count(head)
	}
	return earliest
}

// Confirm makes t the time, on an admin's word. Other stations take it from this post's next Reading.
func (c *Clock) Confirm(t time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.overruleLocked(confirmation{number: c.saved.confirmations + 1, time: c.atStart(t), wall: c.atStart(c.cfg.Wall())})
}

// overruleLocked takes the time of an admin's confirmation.
func (c *Clock) overruleLocked(w confirmation) {
	if c.leapsLocked(w) {
		c.pauseEnd = time.Since(c.start) + expiryPause
	}
	former, now, overruled := c.stampLocked(), w.time.Add(time.Since(c.start)), w.overruled
	// Leaders stamp by the former time until they hear of the confirmation.
	if wrong := later(former, c.earliestLocked()); wrong.Sub(now) > MaxStep {
		overruled = later(overruled, wrong.Add(saveEvery))
	}
	c.saved = saved{time: now, confirmations: w.number, overruled: later(overruled, c.saved.overruled), pause: c.pauseLocked(), unwritten: true}
	c.time, c.known, c.settled, c.holding, c.decided = w.time, true, true, c.cfg.Post, time.Time{}
	clear(c.heard) // each of them is from before
}

// atStart converts a time of this moment.
func (c *Clock) atStart(t time.Time) time.Time { return t.Round(0).Add(-time.Since(c.start)) }

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

func agree(a, b time.Time) bool { return a.Sub(b).Abs() <= MaxStep }
