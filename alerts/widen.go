package alerts

import (
	"slices"
	"time"
)

// automaticRings is the number of a category's rings that an alarm reaches automatically. Wider rings are up to the
// dispatcher, if one has acted.
const automaticRings = 2

// NextWave returns the number of the next wave.
func (i *Incident) NextWave() int {
	if len(i.Waves) == 0 {
		return 1
	}
	return i.Waves[len(i.Waves)-1].Number + 1
}

// DueWave returns the next wave if one is due. sinceWave is the time since the deciding station first saw the latest
// wave that called a ring, by its own monotonic clock.
//
// If an end of the alarm was refused after devices may have stopped sounding, a wave saying "search continues" is due
// at once. A grade 1 alarm with too few responders reaches the next ring after WidenAfter: the second ring
// automatically, wider ones only while no dispatcher has acted. After a dispatcher acknowledged the shortage, no wave
// is sent automatically.
func (r *Rules) DueWave(i *Incident, sinceWave time.Duration) (*WaveCalled, bool) {
	if !i.AlarmOpen() || i.Migrated != nil {
		return nil, false
	}
	last := i.Waves[len(i.Waves)-1]
	if last.Number >= maxWave {
		return nil, false
	}
	next := &WaveCalled{Number: last.Number + 1, Ring: i.calledRing(), Wide: last.Wide}
	if len(i.Refused) > 0 {
		next.Continues, next.Reason = true, "an end was refused"
		return next, true
	}
	if i.Grade != Grade1 || !i.Short() || sinceWave < WidenAfter {
		return nil, false
	}
	rings := r.CategoryOf(i).Rings
	wider := slices.IndexFunc(rings, func(m float64) bool { return m > i.placeRing() })
	if wider < 0 || wider >= automaticRings && i.dispatcherActed() {
		return nil, false
	}
	next.Ring = rings[wider]
	return next, true
}

// dispatcherActed reports whether a dispatcher has acted on the incident, other than by raising it.
func (i *Incident) dispatcherActed() bool {
	return i.HasLine(func(l *Line) bool {
		return l.Event.Kind != KindRaised && l.Event.Actor != "" && l.Verdict.Accepted() && hasAnyRole(l.By.Roles, dispatchRoles) && !informational(l.Event.Kind)
	})
}
