package alerts

import (
	"slices"
	"testing"
	"time"
)

// A visit that was announced to a reporter is a task of whoever has the incident in hand, until it is off or over.
func TestAnAnnouncedVisitIsDue(t *testing.T) {
	s := newConversationStory(t)
	visits := func(who Subject, want ...time.Time) {
		t.Helper()
		var got []time.Time
		for _, task := range s.rules.AgendaFor(who, s.withMerged()) {
			if task.Name == TaskVisit {
				got = append(got, task.At)
			}
		}
		if !slices.EqualFunc(got, want, time.Time.Equal) {
			t.Errorf("%s has visits at %v, want %v", who.Person, got, want)
		}
	}
	evening, morning := s.clock.Add(5*time.Hour), s.clock.Add(19*time.Hour)
	s.tell(Accepted, "village", "grid", &Messaged{Visit: &morning})
	s.tell(Accepted, "village", "grid", &Messaged{Visit: &evening})
	s.tell(Accepted, "village", "grid", &Messaged{Words: "请在家等"})
	visits(gridWorker, evening)
	visits(colleague)

	s.report("second", resident2.Person, Raised{}, "no")
	s.merge("second", inc)
	s.in("second", Accepted, "village", "grid", &Messaged{Visit: &morning})
	visits(gridWorker, evening, morning)
	s.in("second", Accepted, "village", "grid", &Messaged{NoVisit: true})
	visits(gridWorker, evening)

	s.clock = evening.Add(time.Hour)
	s.tell(Accepted, "village", resident.Person, &Messaged{Words: "怎么还没来"})
	visits(gridWorker, evening)
	s.tell(Accepted, "village", "grid", &Feedback{Words: "去过了"})
	visits(gridWorker)
}
