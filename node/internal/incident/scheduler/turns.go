package scheduler

import (
	"slices"
	"time"

	"hivemesh/alerts"
)

const (
	// The leader decides on an incident when that is due, the raising station raiserDelay later, and each further station
	// another rankDelay later: long enough to hear of the earlier decision.
	raiserDelay = 5 * time.Second
	rankDelay   = 5 * time.Second
	// turnDelay is how much later than the record's leader another station acts, and turnRankDelay how much later
	// each further one. Acting twice costs only an extra entry in the record.
	turnDelay     = 30 * time.Second
	turnRankDelay = 10 * time.Second
)

// fallbackDelay is how long this station waits for others to make a due decision on an incident: the leader not at all, the
// raising station raiserDelay, all others by rank.
func (s *Scheduler) fallbackDelay(i *alerts.Incident) time.Duration {
	switch {
	case s.county.Leads(i.Cell):
		return 0
	case i.Station == s.self.Station:
		return raiserDelay
	}
	var rank time.Duration
	others := s.peer.AliveStations(i.Cell)
	slices.Sort(others)
	for _, other := range others {
		if other == s.self.Station {
			break
		}
		if other != i.Station {
			rank++
		}
	}
	return raiserDelay + (rank+1)*rankDelay
}

// isOurTurn reports whether this station is to act now on something that only posts and centres may do: the record's leader
// first, the others later by rank.
func (s *Scheduler) isOurTurn(p purpose, cell alerts.CellID, what subject) bool {
	age, leader := s.timers.age(p, what, time.Now()), s.county.Leader(cell)
	if leader == s.self.Station {
		return true
	}
	wait := turnDelay
	if kind, _ := s.keyring.Kind(leader); !kind.Trusted() {
		wait = 0 // the leader is a village station, which may not sign this
	}
	return age >= wait+time.Duration(s.rank(cell))*turnRankDelay
}

// rank returns how many live posts and centres come before this station, voters first.
func (s *Scheduler) rank(cell alerts.CellID) int {
	status, _ := s.records.Status(cell)
	self := s.self.Station
	order := func(id alerts.StationID) string {
		if slices.Contains(status.Voters, id) {
			return "0" + string(id)
		}
		return "1" + string(id)
	}
	before := 0
	for _, m := range s.peer.Members() {
		kind, _ := s.keyring.Kind(m.Station)
		if m.Alive && kind.Trusted() && m.Station != self && order(m.Station) < order(self) &&
			(slices.Contains(status.Voters, m.Station) || s.records.Follows(m.Station, cell)) {
			before++
		}
	}
	return before
}
