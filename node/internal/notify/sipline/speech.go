package sipline

import (
	"context"
	"slices"
	"time"
)

// Speech is what a call says and whom it tells. Sound has 8,000 samples a
// second. Each function may be nil; they are called one at a time, without any
// lock of the line, and never after Call has returned.
type Speech struct {
	// Say is said up to three times, with a pause for a key after each.
	Say []int16
	// OnKey is told of the first key 1 (going) or 2. last is said before hanging up.
	OnKey func(going bool) (last []int16)
	// OnState is told of Ringing and PickedUp as they happen.
	OnState func(State)
	// OnStop is called if the context ends while somebody listens. last is said before hanging up.
	OnStop func() (last []int16)
}

const (
	sayings = 3
	// margin is the silence that keeps the first and last word from being cut off.
	margin = 200 * time.Millisecond
)

func (s Speech) report(state State) {
	if s.OnState != nil {
		s.OnState(state)
	}
}

// talk speaks to somebody who has picked up.
func (c *call) talk(ctx context.Context, s Speech) State {
	talking, cancel := context.WithTimeout(c.ctx, c.line.wait.talk)
	defer cancel()
	state := PickedUp
	s.report(state)
	interrupted := func() bool { return c.key.Load() != 0 || ctx.Err() != nil }
	c.play(talking, silence(margin), interrupted)
	for range sayings {
		if !c.play(talking, s.Say, interrupted) {
			break
		}
		state = HeardOut
		c.play(talking, silence(c.line.wait.pause), interrupted)
	}
	var last []int16
	switch key := c.key.Load(); {
	case key != 0:
		state = KeyPressed
		if s.OnKey != nil {
			last = s.OnKey(key == 1)
		}
	case ctx.Err() != nil && !c.hungUp() && s.OnStop != nil:
		last = s.OnStop()
	}
	if len(last) > 0 {
		c.play(talking, slices.Concat(last, silence(margin)), c.held.Load)
	}
	return state
}

func silence(d time.Duration) []int16 { return make([]int16, d/frameTime*frameSamples) }
