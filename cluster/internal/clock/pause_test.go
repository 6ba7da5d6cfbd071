package clock

import (
	"testing"
	"time"
)

// pauses checks for how much longer nothing expires. A restart may add the hour since the last save.
func (c *county) pauses(when string, want time.Duration, stations ...*station) {
	c.t.Helper()
	for _, s := range stations {
		if got := s.Status().Pause; (got-want).Abs() > saveEvery || (got == 0) != (want == 0) {
			c.t.Errorf("%s: expiry at %s pauses for %v, want %v", when, s.name, got, want)
		}
	}
}

func TestExpiryPausesForThirtyDaysOfRunning(t *testing.T) {
	inCounty(t, "post post2 box late", func(c *county, s ...*station) {
		post, reached, late := s[0], s[:3], s[3]
		post.Confirm(time.Now().Add(2 * 365 * day))
		c.live(reached...)
		c.pauses("after the leap", 30*day, reached...)

		time.Sleep(10 * day)
		c.live(s...)
		c.pauses("ten days later", 20*day, reached...)
		c.pauses("after it was cut off", 30*day, late)

		post.Confirm(post.Status().Now.Add(-time.Hour))
		c.live(s...)
		c.pauses("after another confirmation that is far ahead of the clock", 30*day, s...)

		post.Confirm(time.Now())
		c.live(s...)
		time.Sleep(10 * day)
		post.Confirm(time.Now())
		c.live(s...)
		c.pauses("after a confirmation that changes nothing", 20*day, s...)

		time.Sleep(25 * day)
		c.restart(time.Time{}, s...)
		c.live(s...)
		c.pauses("after 25 days without power", 20*day, s...)

		time.Sleep(20 * day)
		c.live(s...)
		c.restart(time.Time{}, s...)
		c.pauses("in the end", 0, s...)
	})
}

func TestAStationThatMissedALeapAndItsReturnPausesToo(t *testing.T) {
	inCounty(t, "post box", func(c *county, s ...*station) {
		s[0].Confirm(time.Now().Add(tenYears))
		s[0].Confirm(time.Now())
		c.live(s...)
		c.pauses("back in reach", 30*day, s...)
	})
}

func TestSmallStepsPauseExpiryOnceTheyAddUp(t *testing.T) {
	inCounty(t, "post box", func(c *county, s ...*station) {
		s[0].Confirm(time.Now().Add(23 * time.Hour))
		c.live(s...)
		c.pauses("after one step", 0, s...)
		s[0].Confirm(time.Now().Add(46 * time.Hour))
		c.live(s...)
		c.pauses("after two", 30*day, s...)
	})
}

func TestALeapPausesExpiryAlsoIfTheClocksWentAlong(t *testing.T) {
	for _, off := range []time.Duration{-2 * day, 2 * day} {
		inCounty(t, "post box", func(c *county, s ...*station) {
			s[0].off, s[1].off = off, off
			s[0].Confirm(time.Now().Add(off))
			c.live(s...)
			c.pauses(off.String(), 30*day, s...)
		})
	}
}
