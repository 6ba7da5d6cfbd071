package alerts

import (
	"slices"
	"testing"
	"time"
)

var numberGiven = &Attached{AttachedKind: KindCallerGiven, SHA256: Hash{1}}

// checked resolves the story's dispute and checks it.
func (s *story) checked() {
	s.t.Helper()
	s.tell(Accepted, "post", "li", &Resolved{Code: "agreed"})
	s.tell(Accepted, "post", "zhao", &Verified{Passed: true})
}

func (s *story) callDue(want bool) {
	s.t.Helper()
	i := s.withMerged()
	listed := s.rules.Next(Subject{Person: "caller", Roles: []Role{FollowUpCaller}, Kind: PolicePost}, i).Waiting == WaitingFollowUp
	timed := slices.ContainsFunc(s.rules.Agenda(i), func(t Task) bool { return t.Name == TaskFollowUp })
	if listed != want || timed != want {
		s.t.Fatalf("in the caller's list: %v, with a time limit: %v, want %v", listed, timed, want)
	}
}

func (s *story) rate(verdict Satisfaction) {
	s.t.Helper()
	s.tell(Accepted, "village", "kiosk:village", &Rated{Party: ReporterParty, Satisfaction: verdict})
}

func TestFollowUpCallsAreDueOnlyWhereSomebodyCanBeAsked(t *testing.T) {
	const day = 24 * time.Hour
	for name, play := range map[string]func(s *story){
		"no number and no verdict": func(s *story) {
			s.tell(NotOpen, "post", "caller", &CallWaived{})
			s.checked()
			s.dueAfter(0, &CallWaived{})
			s.callDue(false)
			s.dueAfter(29*day, nil)
			s.dueAfter(30*day, &Archived{})
		},
		"his own verdict stands for the call": func(s *story) {
			s.tell(Accepted, "village", "kiosk:village", numberGiven)
			s.checked()
			s.callDue(true)
			s.tell(Forbidden, "post", "", &Judged{})
			s.tell(Forbidden, "post", "", &CallWaived{})
			s.rate(Satisfied)
			s.dueAfter(0, &CallWaived{})
			s.callDue(false)
			s.tell(Forbidden, "village", "", &Judged{})
			s.dueAfter(0, &Judged{})
			s.dueAfter(29*day, nil)
			s.dueAfter(30*day, &Archived{})
			if i := s.now(); i.CountedVerdicts().Satisfied != 1 || !i.Milestones().FollowedUp.IsZero() {
				s.t.Errorf("verdicts %+v, called at %v", i.CountedVerdicts(), i.Milestones().FollowedUp)
			}
		},
		"unsatisfied on the last day": func(s *story) {
			s.checked()
			s.dueAfter(0, &CallWaived{})
			s.clock = s.clock.Add(30 * day)
			s.rate(Unsatisfied)
			s.tell(Lacking, "post", "li", &Archived{})
			s.dueAfter(0, &Judged{})
			s.status(StatusReopened)
		},
		"unsatisfied after the caller gave up": func(s *story) {
			s.tell(Accepted, "village", "kiosk:village", numberGiven)
			s.checked()
			for _, b := range []Body{&FollowedUp{}, &FollowedUp{}, &FollowedUp{GivenUp: true}, &Judged{}} {
				s.tell(Accepted, "post", "caller", b)
			}
			s.rate(Unsatisfied)
			s.tell(Lacking, "post", "li", &Archived{})
			s.dueAfter(0, &Judged{})
			s.status(StatusReopened)
		},
		"a name without a number": func(s *story) {
			s.tell(Accepted, "village", "kiosk:village", numberGiven)
			s.checked()
			s.dueAfter(0, nil)
			s.tell(Accepted, "post", "caller", &CallWaived{})
			s.callDue(false)
			s.dueAfter(30*day, &Archived{})
		},
		"a neighbour is still to be asked": func(s *story) {
			s.checked()
			s.dueAfter(0, &CallWaived{})
			s.tell(Accepted, "post", "caller", &Affected{Party: "东邻"})
			s.rate(Satisfied)
			s.callDue(true)
			s.dueAfter(0, nil)
		},
		"only a merged reporter can be called": func(s *story) {
			const twin = "0b7e1c52-1111-5111-8111-111111111111"
			s.report(twin, "vol", Raised{Category: "dispute"}, "")
			s.merge(twin, inc)
			s.checked()
			s.callDue(true)
			s.tell(Accepted, "post", "caller", &FollowedUp{Reached: true})
			s.tell(Lacking, "post", "caller", &Judged{})
			s.tell(Accepted, "post", "caller", &Rated{Party: MergedParty(twin), Satisfaction: Satisfied})
			s.tell(Accepted, "post", "caller", &CallWaived{})
			s.tell(Accepted, "post", "caller", &Judged{})
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStory(t)
			s.raise("dispute")
			play(s)
		})
	}
}

func TestNoFollowUpCallAsksAWorkerAboutHerOwnWork(t *testing.T) {
	for _, handler := range []PersonID{"grid", "officer"} {
		s := newStory(t)
		s.report(inc, "grid", Raised{Category: "dispute"}, "")
		s.tell(Accepted, "post", handler, &Feedback{Words: "说和了", Done: "agreed"})
		s.checked()
		if _, waived := s.rules.DueCourseEvent(s.now(), s.clock); waived != (handler == "grid") {
			t.Errorf("handled by %s: waived %v", handler, waived)
		}
	}
}
