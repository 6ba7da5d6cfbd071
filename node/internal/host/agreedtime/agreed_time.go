// Package agreedtime converts between this machine's time and the time that the stations agree on. It never decides what that time is.
//
// The rule not to break: the agreed time may step by years, so a moment whose age matters is kept in memory as time.Now gave it, and
// is converted when it is shown, sent or received.
package agreedtime

import (
	"sync"
	"time"
)

// minStep is how far the agreed time must move against the monotonic clock before conversions follow it. Until then one moment always
// converts to the same time, so that nothing is sent again for a rounding error.
const minStep = time.Second

// Clock converts moments. It is safe for concurrent use.
type Clock struct {
	now func() time.Time

	mu            sync.Mutex
	local, agreed time.Time // the same moment by both clocks
}

// New returns a clock for the agreed time that now gives. It does not call now yet.
func New(now func() time.Time) *Clock { return &Clock{now: now} }

// At returns the agreed time of a moment of this machine's clock. Zero stays zero.
func (c *Clock) At(moment time.Time) time.Time {
	if moment.IsZero() {
		return moment
	}
	local, agreed := c.anchor()
	return agreed.Add(moment.Sub(local))
}

// Local is the reverse of At. The result has a monotonic reading.
func (c *Clock) Local(at time.Time) time.Time {
	local, agreed := c.anchor()
	return local.Add(at.Sub(agreed))
}

func (c *Clock) anchor() (local, agreed time.Time) {
	agreed, local = c.now().Round(0).UTC(), time.Now()
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.local.IsZero() || agreed.Sub(c.agreed.Add(local.Sub(c.local))).Abs() >= minStep {
		c.local, c.agreed = local, agreed
	}
	return c.local, c.agreed
}
