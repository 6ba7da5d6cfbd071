package scheduler

import (
	"fmt"
	"slices"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/incident/presence"
)

// escalate calls more people by name and raises the level of alarms that too few responders accept, and releases those who went
// to another.
func (s *Scheduler) escalate() {
	now, rules, cells, open := time.Now(), s.county.Rules(), s.records.Cells(), s.open()
	pool := sync.OnceValue(func() *presence.CandidatePool { return s.presence.NewCandidatePool(open) }) // in a disaster hundreds need it
	candidates := func(i *alerts.Incident) []alerts.Candidate { return pool().Shortlist(rules, i) }
	awake, gone := s.escalationNaps.awake(open, now, rules, fmt.Sprint(cells))
	s.release(awake, gone)
	for _, in := range gone {
		s.timers.stopAll(in, callSeen, callDue, levelSeen, escalationDue)
	}
	for _, i := range awake {
		quiet := longestNap
		if rules.Escalates(i) && slices.Contains(cells, i.Cell) { // of other cells this station only has the open-alarm digest, without responders
			quiet = min(s.callByName(rules, i, candidates, now), s.raiseLevel(rules, i, now))
		} else {
			s.timers.stopAll(i.ID, callSeen, callDue, levelSeen, escalationDue)
		}
		s.escalationNaps.take(i, now.Add(quiet))
	}
}

// callByName makes the call that is due, and returns for how long none can be.
func (s *Scheduler) callByName(rules *alerts.Rules, i *alerts.Incident, candidates func(*alerts.Incident) []alerts.Candidate, now time.Time) time.Duration {
	asked := i.LatestCall()
	age := s.knownFor(callSeen, i, asked, now)
	if w, ok := rules.DueCall(i, age, func() []alerts.Candidate { return candidates(i) }); ok {
		s.decideWhenDue(callDue, i, asked, w, now)
	}
	return quietFor(func(later time.Duration) (due bool) {
		depends := needsPeople(func(from func() []alerts.Candidate) { _, due = rules.DueCall(i, age+later, from) })
		return due || depends
	})
}

// raiseLevel makes the escalation that is due, and returns for how long none can be.
func (s *Scheduler) raiseLevel(rules *alerts.Rules, i *alerts.Incident, now time.Time) time.Duration {
	latest := i.Waves[0].Event
	if k := len(i.Escalations); k > 0 {
		latest = i.Escalations[k-1].Ref.Event
	}
	age := s.knownFor(levelSeen, i, latest, now)
	if e, ok := rules.DueEscalation(i, age); ok && s.self.Kind.Trusted() && s.leaderEscalates(i) {
		s.decideWhenDue(escalationDue, i, latest, e, now)
	}
	return quietFor(func(later time.Duration) bool {
		_, due := rules.DueEscalation(i, age+later)
		return due
	})
}

// knownFor returns how long this station has known an event of i. For events found at the start, the recorded time counts.
func (s *Scheduler) knownFor(p purpose, i *alerts.Incident, event alerts.Hash, now time.Time) time.Duration {
	return s.timers.ageUpon(p, subject{incident: i.ID}, event, s.firstSeen(i, event, now), now)
}

// firstSeen is SeenSince for an event of i.
func (s *Scheduler) firstSeen(i *alerts.Incident, event alerts.Hash, now time.Time) time.Time {
	if l := i.Line(event); l != nil {
		return s.SeenSince(l.At, now)
	}
	return now
}

// decideWhenDue makes the event if it is still due after the fallback delay.
func (s *Scheduler) decideWhenDue(p purpose, i *alerts.Incident, upon alerts.Hash, b alerts.Body, now time.Time) {
	if s.timers.ageUpon(p, subject{incident: i.ID}, upon, now, now) >= s.fallbackDelay(i) {
		s.decide(i, b)
	}
}
