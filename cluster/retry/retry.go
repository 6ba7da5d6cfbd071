// Package retry says how long to wait before something that has failed is tried again. It never waits itself and keeps no state.
// The rule not to break: it imports nothing of this module, because every layer above alerts uses it.
package retry

import "time"

// Backoff is a wait that starts at First and doubles with each failure, up to Longest. Callers that many stations run at the
// same moment add their own jitter.
type Backoff struct {
	First, Longest time.Duration
}

// Next returns the wait that follows the wait last. Zero stands for no wait so far, and gives First.
func (b Backoff) Next(last time.Duration) time.Duration {
	return min(max(2*last, b.First), b.Longest)
}

// After returns the wait after so many failures in a row, and zero after none.
func (b Backoff) After(failures int) time.Duration {
	var wait time.Duration
	for ; failures > 0 && wait < b.Longest; failures-- {
		wait = b.Next(wait)
	}
	return wait
}
