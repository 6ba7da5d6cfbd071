package scheduler

import (
	"time"

	"hivemesh/alerts"
)

const (
	// conflictAfter is how long this station waits before it releases a person who accepted two alarms from the first
	// one: the station where he accepted the second does it at once.
	conflictAfter = 3 * time.Second
	// surplusAfter is how long more people than wanted must be coming before some are released: an acceptance by
	// mistake is corrected within seconds.
	surplusAfter = 10 * time.Second
)

// release releases those who went to another alarm, and those who are no longer needed. Only the cell's leader releases surplus
// people: while a village is cut off, too many come rather than too few.
func (s *Scheduler) release(open []*alerts.Incident, candidates func(*alerts.Incident) []alerts.Candidate) {
	defer s.timers.endRound(releaseDue)
	for _, one := range alerts.ConflictingResponses(open) {
		s.releaseWhenDue(one, conflictAfter+s.fallbackDelay(one.In))
	}
	for _, i := range open {
		if i.Coming() <= i.Raised.Wanted || !s.county.Leads(i.Cell) {
			continue
		}
		for _, one := range s.county.Rules().Surplus(i, func() []alerts.Candidate { return candidates(i) }) {
			s.releaseWhenDue(one, surplusAfter)
		}
	}
}

// releaseWhenDue makes a release that has been due for the time after.
func (s *Scheduler) releaseWhenDue(one alerts.Release, after time.Duration) {
	if s.timers.age(releaseDue, subject{one.In.ID, one.Client}, time.Now()) >= after {
		s.door.Release(one)
	}
}
