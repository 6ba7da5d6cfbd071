package clock

import "time"

const (
	// maxLeap is how far a confirmation may move the time without pausing expiry.
	maxLeap = 24 * time.Hour
	// expiryPause is for how long a station must run after a larger leap before it deletes by age again: time enough to notice
	// a wrong date and take it back. Dates cannot measure it, since they are what is in doubt.
	expiryPause = 30 * 24 * time.Hour
)

// confirmation is an admin's word on the time, given here or heard from a post.
type confirmation struct {
	number    uint64
	time      time.Time // as it was at start
	wall      time.Time // the clock of the post that gives it, likewise
	overruled time.Time // see Reading
}

// leapsLocked reports whether taking a confirmation pauses expiry. Each station sees that for itself, in what posts of any format send.
func (c *Clock) leapsLocked(w confirmation) bool {
	up := time.Since(c.start)
	moves := w.time.Add(up).Sub(c.stampLocked()).Abs() > maxLeap
	crept := w.time.Sub(w.wall) > maxLeap // in many small steps
	// The time was ahead and came back while this station was cut off.
	missed := w.overruled.After(c.saved.overruled) && w.overruled.Sub(w.time.Add(up)) > maxLeap
	return moves || crept || missed
}

// pauseLocked returns what is left of the pause of expiry.
func (c *Clock) pauseLocked() time.Duration { return max(0, c.pauseEnd-time.Since(c.start)) }
