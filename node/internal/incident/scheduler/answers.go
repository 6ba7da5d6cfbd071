package scheduler

import (
	"slices"
	"time"

	"hivemesh/alerts"
)

// followAnswers signs the grade, category or place that answers call for. Only posts and centres do, and only once every station
// can fold it; until then the desk is asked.
func (s *Scheduler) followAnswers() {
	if !s.self.Kind.Trusted() {
		return
	}
	defer s.timers.endRound(correctionDue)
	rules, cells := s.county.Rules(), s.records.Cells()
	for _, i := range s.view.Open() {
		e, due := alerts.DueCorrection(rules, i)
		if !due || !slices.Contains(cells, i.Cell) || !s.county.Understands(alerts.FormatFacts) {
			continue
		}
		what := subject{i.ID, e.Client}
		if s.timers.age(correctionDue, what, time.Now()) >= s.fallbackDelay(i) || s.isOurTurn(correctionDue, i.Cell, what) {
			s.put(e, "answer not followed")
		}
	}
}
