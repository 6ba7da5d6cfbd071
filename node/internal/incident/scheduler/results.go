package scheduler

import (
	"slices"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
)

// testSettleTime is how long after a test ends the last answers may still arrive.
const testSettleTime = 3 * time.Second

// recordTestResults records whom each finished communication test reached at this station. Every station records its own part,
// after a partition also late.
func (s *Scheduler) recordTestResults() {
	defer s.timers.endRound(testEnded)
	now := time.Now()
	for _, id := range s.presence.EndedTests() {
		heard := s.presence.OwnTestResults(id)
		if len(heard) == 0 {
			continue
		}
		i, ok := s.view.Shown(id)
		if !ok || i.Status == alerts.StatusArchived || i.Migrated != nil || s.testResultsRecorded(i) {
			continue
		}
		if s.timers.age(testEnded, subject{incident: id}, now) < testSettleTime {
			continue
		}
		s.timers.stop(testEnded, subject{incident: id})
		for _, b := range alerts.NewTestHeard(heard) {
			s.put(eventOf(i, b), "results of a communication test not recorded")
		}
	}
}

// testResultsRecorded reports whether this station has recorded its part.
func (s *Scheduler) testResultsRecorded(i *alerts.Incident) bool {
	return slices.ContainsFunc(i.Log, func(l alerts.Line) bool {
		return l.Event.Kind == alerts.KindTestHeard && l.Event.Station == s.self.Station
	})
}

// recordReceipts records how many devices each wave has reached at this station.
func (s *Scheduler) recordReceipts() {
	for id, counts := range s.presence.DueReceipts {
		if i, ok := s.view.Shown(id); ok {
			s.put(eventOf(i, counts), "receipts not recorded", zap.Int("wave", counts.Wave))
		}
	}
}
