package scheduler

import (
	"fmt"
	"slices"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/incident/presence"
)

// runCardEvery is how often an alarm that has not changed is looked at for its run card: people move, and become free.
const runCardEvery = 5 * time.Second

// callRunCards calls by name those whom the run cards of alarms lack.
func (s *Scheduler) callRunCards() {
	now, rules, cells, open := time.Now(), s.county.Rules(), s.records.Cells(), s.open()
	pool := sync.OnceValue(func() *presence.CandidatePool { return s.presence.NewCandidatePool(open) })
	callsAs := sync.OnceValue(s.callsAs)
	awake, gone := s.runCardNaps.awake(open, now, rules, fmt.Sprint(cells))
	for _, in := range gone {
		s.timers.stopAll(in, askSeen)
	}
	defer s.timers.endRound(runCardDue)
	for _, i := range awake {
		if !i.AlarmOpen() || !slices.Contains(cells, i.Cell) { // of other cells this station does not know who is coming
			s.runCardNaps.take(i, now.Add(longestNap))
			continue
		}
		age := func(event alerts.Hash) time.Duration {
			return s.timers.ageUpon(askSeen, subject{i.ID, event}, event, s.firstSeen(i, event, now), now)
		}
		w, due := rules.DueRunCardCall(i, callsAs(), age, func() []alerts.Candidate { return pool().RunCard(rules, i) })
		if !due {
			s.runCardNaps.take(i, now.Add(runCardEvery-interval/2)) // a tick may come a little early
		} else if s.isOurCall(i, w, now) {
			s.decide(i, w)
		}
	}
}

// callsAs returns the kind of station whose limits on calls hold here. An older leader allows every station what a box may do.
func (s *Scheduler) callsAs() alerts.StationKind {
	if !s.county.Understands(alerts.FormatRunCard) {
		return alerts.Village
	}
	return s.self.Kind
}

// isOurCall reports whether this station has waited long enough to make a call. Posts go before a box, even one that leads: it
// does not know who is on duty, or where.
func (s *Scheduler) isOurCall(i *alerts.Incident, w *alerts.WaveCalled, now time.Time) bool {
	if s.timers.age(runCardDue, subject{i.ID, w.Number}, now) >= max(raiserDelay, s.fallbackDelay(i)) {
		return true
	}
	leader := s.county.Leader(i.Cell)
	wait := 2 * interval // the leader's own waves take their numbers first
	switch leader {
	case s.self.Station:
		wait = interval // the ring's receipts tell who can be reached
	case "":
		wait = raiserDelay + rankDelay // after a power cut, each post takes itself for the first
	}
	turn := subject{i.ID, [2]any{w.Number, leader}}
	return s.self.Kind.Trusted() && s.timers.age(runCardDue, turn, now) >= wait-interval/2 && s.isOurTurn(runCardDue, i.Cell, turn)
}
