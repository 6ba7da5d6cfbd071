package scheduler

import (
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/internal/submit"
)

// raiseDueRounds raises the day's patrol rounds. Their incidents have the same id and content at every station, so
// that two stations raise one incident; the leader does it first.
func (s *Scheduler) raiseDueRounds(now, countyTime time.Time) {
	defer s.timers.endRound(roundDue, sendingDue)
	rules := s.county.Rules()
	for _, round := range rules.RoundsDue(countyTime) {
		id := alerts.IncidentID(submit.DerivedID("round|" + round.Name))
		at, err := s.county.Locate(alerts.Place{Grid: round.Grid})
		if err != nil {
			s.log.Warn("patrol round has no place", zap.String("round", round.ID), zap.Error(err))
			continue
		}
		s.raiseRound(id, s.county.CellOfPlace(at), round.Raised(rules, at), now)
		if i, there := s.view.Shown(id); there && round.NamesWhoGoes() && i.AwaitsWhoGoes() {
			s.sendOnRound(i, round, now, countyTime)
		}
	}
}

func (s *Scheduler) raiseRound(id alerts.IncidentID, cell alerts.CellID, b *alerts.Raised, now time.Time) {
	_, there := s.view.Header(id)
	_, gone := s.view.ArchivedIn(id, cell)
	if there || gone || !s.records.Follows(s.self.Station, cell) {
		return
	}
	if what := (subject{incident: id}); s.timers.age(roundDue, what, now) >= s.fallbackDelay(&alerts.Incident{ID: id, Cell: cell}) {
		s.timers.stop(roundDue, what)
		s.put(alerts.Event{Cell: cell, Incident: id, Kind: alerts.KindRaised, Body: b}, "patrol round not raised")
	}
}

// sendOnRound assigns a round to the person whose turn it is. Stations may know different people: the leader decides first, and
// one that comes later finds somebody assigned.
func (s *Scheduler) sendOnRound(i *alerts.Incident, round alerts.DueRound, now, countyTime time.Time) {
	age := s.timers.age(sendingDue, subject{incident: i.ID}, now)
	if !s.records.Follows(s.self.Station, i.Cell) || age < s.fallbackDelay(i) {
		return
	}
	grid := func(station alerts.StationID) string {
		at := s.county.PlaceOf(station)
		if at == nil {
			return ""
		}
		place, err := s.county.Locate(alerts.Place{Point: at})
		if err != nil {
			return ""
		}
		return place.Grid
	}
	who := s.county.Rules().WhoGoes(round, s.people.People(), s.people.Directory(), countyTime, grid)
	if who != "" {
		s.put(decisionOf(i, &alerts.Assigned{Person: who}), "nobody sent on a round")
	}
}
