package scheduler

import (
	"cmp"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/internal/county/rounds"
	"hivemesh/node/internal/incident/submit"
)

// stopsAtOnce is how many incidents of rounds are raised or assigned in one tick, so that an alarm never waits behind those of
// a whole county. The others follow after settledInterval.
const stopsAtOnce = 40

// roundsPass is one look at the day's rounds.
type roundsPass struct {
	rounds.County
	rules           *alerts.Rules
	now, countyTime time.Time
	gridWorkers     func() *rounds.Crew
	busy            int // stops for which this station has acted, or waits for another to
}

// raiseDueRounds raises the day's rounds, and sends people on them. Their incidents have the same id and content at every
// station, so that two stations raise one incident; the leader does it first.
func (s *Scheduler) raiseDueRounds(now, countyTime time.Time) {
	defer s.timers.endRound(roundDue, sendingDue)
	p := &roundsPass{rules: s.county.Rules(), now: now, countyTime: countyTime}
	due := p.rules.RoundsDue(countyTime)
	if len(due) > 0 {
		p.County = rounds.County{Territory: s.county.Territory(), Stations: s.county.Listed(), People: s.people.People()}
		p.gridWorkers = sync.OnceValue(func() *rounds.Crew { return p.Crew(alerts.GridWorker) })
	}
	for _, round := range due {
		s.checkRound(p, round)
	}
	s.roundsDone = nil
	if p.busy == 0 {
		s.roundsDone = p.rules
	}
}

func (s *Scheduler) checkRound(p *roundsPass, round alerts.DueRound) {
	stops := slices.DeleteFunc(p.Stops(round.Round), func(stop rounds.Stop) bool { return stop.Place.Point == nil })
	if len(stops) == 0 {
		s.log.Warn("patrol round has no place", zap.String("round", round.ID))
	}
	crew := sync.OnceValue(func() *rounds.Crew { return p.Crew(round.Turn...) })
	for _, stop := range stops {
		if p.busy >= stopsAtOnce {
			return
		}
		name := "round|" + round.Name
		if round.Township != "" {
			name += "|" + cmp.Or(string(stop.Area.ListedAs()), stop.Area.ID) // as older stations name it
		}
		id := alerts.IncidentID(submit.DerivedID(name))
		head, there := s.view.Header(id)
		switch {
		case !there:
			s.raiseRound(p, id, round, stop)
		case round.NamesWhoGoes() && !head.Status.Closed():
			if i, ok := s.view.Shown(id); ok && i.AwaitsWhoGoes() && s.records.Follows(s.self.Station, i.Cell) {
				s.sendOnRound(p, i, crew().WhoGoes(p.rules, round, stop, s.people.Directory(), p.countyTime))
			}
		}
		if round.Roster != "" {
			round.Nth++ // those on duty share the villages
		}
	}
}

func (s *Scheduler) raiseRound(p *roundsPass, id alerts.IncidentID, round alerts.DueRound, stop rounds.Stop) {
	cell := s.county.CellOfPlace(stop.Place)
	if round.Township != "" { // the territory may not know it
		own, _ := s.records.Directory().CellOfTownship(round.Township)
		cell = cmp.Or(own, s.records.HomeCell())
	}
	if _, gone := s.view.ArchivedIn(id, cell); gone || !s.records.Follows(s.self.Station, cell) {
		return
	}
	if s.timers.age(roundDue, subject{incident: id}, p.now) < s.fallbackDelay(&alerts.Incident{ID: id, Cell: cell}) {
		p.busy++
		return
	}
	e := alerts.Event{Cell: cell, Incident: id, Kind: alerts.KindRaised, Body: round.Raised(p.rules, stop.Place)}
	village := p.villageOf(round, stop)
	if len(village.Homes) > 0 {
		e.Client = alerts.ClientForHome(village.Homes[0])
	}
	raised, ok := s.put(e, "patrol round not raised")
	if !ok {
		return
	}
	p.busy++
	if (len(village.Homes) > 1 || len(village.Workers) > 0) && s.county.Understands(alerts.FormatGrids) {
		s.put(alerts.Event{Cell: cell, Incident: id, Prev: []alerts.Hash{raised}, Kind: village.Kind(), Body: village}, "village of a round not recorded")
	}
}

// villageOf says whose incident a stop's is. A communication test is no village's.
func (p *roundsPass) villageOf(round alerts.DueRound, stop rounds.Stop) *alerts.VillageFound {
	found := &alerts.VillageFound{Name: stop.Name}
	category := p.rules.Categories[round.Category]
	if !category.Test {
		found.Homes = p.Territory.HomesOf(stop.Place, p.Stations)
	}
	if len(category.Village) > 0 && !round.NamesWhoGoes() {
		for _, worker := range p.gridWorkers().OfGrid(stop) {
			found.Workers = append(found.Workers, worker.ID)
		}
	}
	return found
}

// sendOnRound assigns a round to the person whose turn it is. Stations may know different people: the leader decides first, and
// one that comes later finds somebody assigned.
func (s *Scheduler) sendOnRound(p *roundsPass, i *alerts.Incident, who alerts.PersonID) {
	if who == "" {
		return
	}
	if s.timers.age(sendingDue, subject{incident: i.ID}, p.now) < s.fallbackDelay(i) {
		p.busy++
	} else if _, ok := s.put(decisionOf(i, &alerts.Assigned{Person: who}), "nobody sent on a round"); ok {
		p.busy++
	}
}
