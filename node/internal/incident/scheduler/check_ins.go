package scheduler

import (
	"slices"
	"time"

	"hivemesh/alerts"
)

const (
	// checkInMemory is how long a timer keeps its start at least while it is out of sight: behind a closing that is then refused,
	// or on its way to another cell.
	checkInMemory = 30 * time.Minute
	// catchUpTime is how long after its start a station takes a timer that it sees for the first time to be an earlier one.
	catchUpTime = 2 * time.Minute
	// agreementTime is how long after its start a station waits for the county's time before it goes by its own clock.
	agreementTime = 20 * time.Second
	// longestOutage is by how much a timer may be overdue after a restart. More is taken for a wrong clock.
	longestOutage = 24 * time.Hour
)

// checkInPart identifies a timer within its incident. Two stations may have taken the same check-in, as different events.
type checkInPart struct {
	person alerts.PersonID
	number int
}

// watchCheckIns calls for support for everybody whose check-in timer has run out. Every station that knows a timer watches it.
func (s *Scheduler) watchCheckIns() {
	now := time.Now()
	for _, i := range s.view.Open() {
		for _, c := range i.Timers() {
			what := subject{c.Incident, checkInPart{c.Person, c.Number}}
			if s.stopIfLapsed(i, c, what, now) || s.checkInAge(i, c, what, now) < c.Length || i.Held[c.Event] { // a held timer ages too
				continue
			}
			if s.timers.age(checkInDue, what, now) >= s.checkInDelay(i, c) {
				s.timers.stop(checkInDue, what) // if it fails, the next try waits its turn again
				s.put(i.MissedCall(c), "support not called for a missed check-in")
			}
		}
	}
	s.timers.endRound(checkInDue, lapseSeen, lapseDue)
	if now.Sub(s.checkInsSwept) >= checkInMemory {
		s.checkInsSwept = now
		s.timers.endRound(checkInSeen)
	}
}

// checkInAge returns how long a timer has run: since this station first saw it, or after a restart since its recorded time.
func (s *Scheduler) checkInAge(i *alerts.Incident, c alerts.CheckIn, what subject, now time.Time) time.Duration {
	seen, up := s.timers.age(checkInSeen, what, now), now.Sub(s.start)
	if up-seen > catchUpTime {
		return seen
	}
	if age := s.statedAge(i.CheckInLine(c), c, up); age > up && age < c.Length+longestOutage {
		return age
	}
	return seen
}

// statedAge returns the age of a timer by the times in its line l, or 0 if none can be believed: that of another station's clock
// cannot, until a leader has recorded it. up is how long this station has run.
func (s *Scheduler) statedAge(l *alerts.Line, c alerts.CheckIn, up time.Duration) time.Duration {
	own := c.Station == s.self.Station
	countyTime, known := s.peer.KnownTime()
	guess := s.began.Add(up) // as it was at the start: setting the clock later moves no timer
	switch {
	case l == nil, l.Provisional && !own, !known && up < agreementTime:
		return 0
	case known && own:
		return countyTime.Sub(c.Began)
	case known:
		return countyTime.Sub(l.At)
	case own:
		return guess.Sub(l.Event.At)
	}
	return guess.Sub(l.At)
}

// checkInDelay is how long this station waits for another one's call. The station that took the timer comes right after the
// leader, as it may be the only one that has it; stations of other cells come last, one after the other.
func (s *Scheduler) checkInDelay(i *alerts.Incident, c alerts.CheckIn) time.Duration {
	delay, cells := s.fallbackDelay(i), s.records.Cells()
	switch {
	case c.Station == s.self.Station:
		return min(delay, raiserDelay)
	case len(cells) == 0 || slices.Contains(cells, i.Cell):
		return delay
	}
	neighbours := s.peer.AliveStations(cells[0])
	slices.Sort(neighbours)
	return delay + time.Duration(1+slices.Index(neighbours, s.self.Station))*rankDelay
}

// stopIfLapsed stops a timer that its person can no longer see and end, and reports whether it has. Only posts and centres that
// follow the cell do so, and like a relief only if two checks in a row have found it.
func (s *Scheduler) stopIfLapsed(i *alerts.Incident, c alerts.CheckIn, what subject, now time.Time) bool {
	staff := s.relief.staff
	if staff.Roles == nil || staff.Behind || !s.records.Follows(s.self.Station, i.Cell) || i.Migrated != nil {
		return false
	}
	roles, sure := staff.Roles(c.Person)
	e, lapsed := s.county.Rules().Lapse(i, c, roles)
	if !sure || !lapsed || s.timers.age(lapseSeen, what, now) <= reliefInterval || !s.isOurTurn(lapseDue, i.Cell, what) {
		return false
	}
	s.timers.stop(lapseSeen, what)
	_, made := s.put(e, "check-in timer not stopped")
	return made
}
