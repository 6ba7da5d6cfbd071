package scheduler

import (
	"fmt"
	"slices"
	"time"

	"hivemesh/alerts"
)

// reliefInterval is how often open incidents are checked for people who have left. A relief must be due twice in a row: a
// person who moves is in neither register for a moment at a station that learns of the two changes out of order.
const reliefInterval = 5 * time.Second

// relief is what the latest check for people who have left has found.
type relief struct {
	checked time.Time
	staff   alerts.Staff
	// While a station is below alerts.FormatRelief: the incidents whose record still counts somebody who has left.
	unrelieved map[alerts.IncidentID]bool
}

// relieve frees open incidents of people and departments that can no longer deal with them. Only posts and centres do so,
// the record's leader first.
func (s *Scheduler) relieve() {
	if !s.self.Kind.Trusted() || time.Since(s.relief.checked) < reliefInterval {
		return
	}
	defer s.timers.endRound(reliefSeen, reliefDue)
	s.relief = relief{checked: time.Now(), unrelieved: map[alerts.IncidentID]bool{}}
	now, known := s.peer.KnownTime() // one wrong clock must not end everybody's roles
	if !known {
		return
	}
	s.relief.staff = s.people.Staff(now)
	cells, understood := s.records.Cells(), s.county.Understands(alerts.FormatRelief)
	for _, i := range s.view.Open() {
		if !slices.Contains(cells, i.Cell) {
			continue
		}
		for _, e := range s.reliefsIn(i, understood, now) {
			what := subject{e.Incident, fmt.Sprint(e.Client, e.Body)}
			if s.timers.age(reliefSeen, what, s.relief.checked) > 0 && s.isOurTurn(reliefDue, e.Cell, what) {
				s.put(e, "incident not freed of somebody who has left")
			}
		}
	}
}

func (s *Scheduler) reliefsIn(i *alerts.Incident, understood bool, now time.Time) []alerts.Event {
	if understood {
		return s.county.Rules().Reliefs(i, s.relief.staff, now)
	}
	rest, tell := s.county.Rules().ReliefForOlder(i, s.relief.staff)
	if rest != i {
		s.relief.unrelieved[i.ID] = true
	}
	if tell == nil {
		return nil
	}
	return []alerts.Event{*tell}
}

// open returns the open incidents without those who have left, also where the record cannot say so yet: whom to call next is
// decided on them.
func (s *Scheduler) open() []*alerts.Incident {
	open := s.view.Open()
	if len(s.relief.unrelieved) == 0 {
		return open
	}
	for k, i := range open {
		if s.relief.unrelieved[i.ID] {
			open[k], _ = s.county.Rules().ReliefForOlder(i, s.relief.staff)
		}
	}
	return open
}

// leaderEscalates reports whether an older leader, too, would accept the escalation of an alarm as open shows it.
func (s *Scheduler) leaderEscalates(i *alerts.Incident) bool {
	if s.county.Understands(alerts.FormatFacts) {
		return true
	}
	recorded, ok := s.view.Latest(i.ID)
	if !ok {
		return false
	}
	recorded = recorded.WithMerged(i.MergedIncidents)
	listsPolice := func(n alerts.Need) bool { return slices.Contains(n.Roles, alerts.Officer) }
	listed := slices.ContainsFunc(s.county.Rules().Categories[i.Raised.Category].Needs[i.Grade], listsPolice)
	return recorded.Short() || listed && recorded.Acked == nil && s.county.Understands(alerts.FormatRunCard)
}
