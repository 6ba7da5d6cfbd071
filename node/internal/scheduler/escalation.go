package scheduler

import (
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/presence"
)

// escalate calls more people by name and raises the level of alarms that too few responders accept, and releases those who are
// not needed.
func (s *Scheduler) escalate() {
	now, cells, open := time.Now(), s.records.Cells(), s.open()
	var pool *presence.CandidatePool // built on demand, once for all incidents: in a disaster hundreds are open
	candidates := func(i *alerts.Incident) []alerts.Candidate {
		if pool == nil {
			pool = s.presence.NewCandidatePool(open)
		}
		return pool.For(i)
	}
	s.release(open, candidates)
	short := slices.DeleteFunc(slices.Clone(open), func(i *alerts.Incident) bool {
		return !i.Short() || !slices.Contains(cells, i.Cell) // of other cells this station only has the open-alarm digest, without responders
	})
	s.timers.keepOnly(openAlarms(short), callSeen, callDue, levelSeen, escalationDue)
	for _, i := range short {
		asked := i.LatestCall()
		from := func() []alerts.Candidate { return candidates(i) }
		if w, ok := s.county.Rules().DueCall(i, s.knownFor(callSeen, i, asked, now), from); ok {
			s.decideWhenDue(callDue, i, asked, w, now)
		}
		latest := i.Waves[0].Event
		if k := len(i.Escalations); k > 0 {
			latest = i.Escalations[k-1].Ref.Event
		}
		if e, ok := s.county.Rules().DueEscalation(i, s.knownFor(levelSeen, i, latest, now)); ok && s.self.Kind.Trusted() && s.recordedShort(i.ID) {
			s.decideWhenDue(escalationDue, i, latest, e, now)
		}
	}
}

// knownFor returns how long this station has known an event of i. For events found at the start, the recorded time counts.
func (s *Scheduler) knownFor(p purpose, i *alerts.Incident, event alerts.Hash, now time.Time) time.Duration {
	start := now
	if l := i.Line(event); l != nil {
		start = s.SeenSince(l.At, now)
	}
	return s.timers.ageUpon(p, subject{incident: i.ID}, event, start, now)
}

// decideWhenDue makes the event if it is still due after the fallback delay.
func (s *Scheduler) decideWhenDue(p purpose, i *alerts.Incident, upon alerts.Hash, b alerts.Body, now time.Time) {
	if s.timers.ageUpon(p, subject{incident: i.ID}, upon, now, now) >= s.fallbackDelay(i) {
		s.decide(i, b)
	}
}
