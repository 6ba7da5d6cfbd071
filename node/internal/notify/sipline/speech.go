package sipline

import (
	"cmp"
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
	// Whole is how many samples at the start of Say must be heard. A key does not stop them, and counts only once they have been
	// played. If they last longer than longWhole, only the rest of Say is repeated.
	Whole int
	// OnKey is told of the first key 1 (going) or 2. last is said before hanging up.
	OnKey func(going bool) (last []int16)
	// OnState is told of Ringing and PickedUp as they happen.
	OnState func(State)
	// OnStop is called if the context ends while somebody listens. last is said before hanging up.
	OnStop func() (last []int16)
}

const (
	sayings = 3
	// longWhole is 15 seconds, in samples. Saying more than that again would keep the line from the next person.
	longWhole = int(15*time.Second/frameTime) * frameSamples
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
	keyCounts := func() bool { return c.key.Load() != 0 && (s.Whole == 0 || state == HeardOut) }
	interrupted := func() bool { return keyCounts() || ctx.Err() != nil }
	c.play(talking, silence(margin), interrupted)
	whole, rest := s.Say[:cmp.Or(s.Whole, len(s.Say))], s.Say[cmp.Or(s.Whole, len(s.Say)):]
	for range sayings {
		if !c.play(talking, whole, interrupted) {
			break
		}
		state = HeardOut
		c.play(talking, slices.Concat(rest, silence(c.line.wait.pause)), interrupted)
		if s.Whole > longWhole {
			whole = nil
		}
	}
	var last []int16
	switch {
	case keyCounts():
		state = KeyPressed
		if s.OnKey != nil {
			last = s.OnKey(c.key.Load() == 1)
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
