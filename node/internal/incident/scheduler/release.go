package scheduler

import (
	"maps"
	"slices"
	"time"

	"hivemesh/alerts"
)

// conflictAfter is how long this station waits before it releases a person who accepted two alarms from the first one: the station
// where he accepted the second does it at once.
const conflictAfter = 3 * time.Second

// release releases those who went to another alarm.
func (s *Scheduler) release(awake []*alerts.Incident, gone []alerts.IncidentID) {
	defer s.timers.endRound(releaseDue)
	for _, one := range s.conflicts.update(awake, gone) {
		if s.timers.age(releaseDue, subject{one.In.ID, one.Client}, time.Now()) >= conflictAfter+s.fallbackDelay(one.In) {
			s.door.Release(one)
		}
	}
}

// conflicts knows who counts as coming to several alarms.
type conflicts struct {
	answered map[alerts.IncidentID]*alerts.Incident // the open alarms to which anybody is coming
	due      []alerts.Release
}

// update takes the incidents that may have changed and those that are no longer open, and returns the releases that are due.
func (c *conflicts) update(awake []*alerts.Incident, gone []alerts.IncidentID) []alerts.Release {
	if c.answered == nil {
		c.answered = map[alerts.IncidentID]*alerts.Incident{}
	}
	changed := false
	drop := func(in alerts.IncidentID) {
		changed = changed || c.answered[in] != nil
		delete(c.answered, in)
	}
	for _, in := range gone {
		drop(in)
	}
	for _, i := range awake {
		if !i.AlarmOpen() || i.Coming() == 0 {
			drop(i.ID)
		} else if c.answered[i.ID] != i {
			c.answered[i.ID], changed = i, true
		}
	}
	if changed {
		c.due = alerts.ConflictingResponses(slices.Collect(maps.Values(c.answered)))
	}
	return c.due
}
