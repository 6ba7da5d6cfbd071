package alerts

import (
	"strings"
	"testing"
	"time"
)

func (s *story) route(rows ...Route) {
	s.changeRules(func(categories map[string]Category) {
		c := categories["leak"]
		c.Refers = rows
		categories["leak"] = c
	})
}

func repaired(department Role) *Replied {
	return &Replied{Department: department, Step: ReplyAnswered, Words: "修好了", Done: "agreed", Evidence: []Evidence{{Kind: EvidenceWords, Words: "修好了"}}}
}

func TestTheRulesSendAnAnswerToADepartment(t *testing.T) {
	s := newReferralStory(t)
	s.tell(Forbidden, "post", "", &Referred{Department: "power", Reason: "x"})
	s.route(Route{To: "power"})
	s.dueAfter(0, nil) // a refused attempt is not made again
	s.tell(Forbidden, "village", "", &Referred{Department: "power", Reason: "x"})

	s = newReferralStory(t)
	s.route(Route{To: "power", Question: "blows", Answer: "no", Instructions: "请派人检修"}, Route{To: "water"})
	s.dueAfter(0, &Referred{})
	d := s.sees(powerMan, true).Departments[0]
	if d.Reason != "请派人检修" || !d.ByRules || time.Time(*d.Due).Sub(time.Time(d.At)) != 48*time.Hour {
		t.Errorf("the department is shown %+v", d)
	}
	s.sees(waterMan, false)
	s.offers(gridWorker, false)
	s.dueAfter(0, nil)

	s.tell(Accepted, "village", "shi", repaired("power"))
	s.dueAfter(0, nil) // a village's box does not speak for a department
	s.tell(Accepted, "post", "shi", repaired("power"))
	s.dueAfter(0, &Resolved{})
	s.status(StatusResolved)
}

func TestTheRulesLeaveAloneWhatPeopleDealWith(t *testing.T) {
	for name, do := range map[string]func(*story){
		"taken": func(s *story) { s.tell(Accepted, "village", "grid", &Responded{Step: KindAccepted}) },
		"blows": func(s *story) {
			s.tell(Accepted, "village", kiosk.Person, &Asked{Answers: map[string]string{"blows": "yes"}})
		},
		"moved up": func(s *story) { s.tell(Accepted, "post", "li", &LevelChanged{Level: LevelTownship, Reason: "x"}) },
		"closed":   func(s *story) { s.tell(Accepted, "post", "li", &Cancelled{Reason: "x"}) },
		"handed back": func(s *story) {
			s.dueAfter(0, &Referred{})
			s.tell(Accepted, "post", "shi", &Replied{Department: "power", Step: ReplyReturned, Words: "不归我们"})
			s.offers(gridWorker, true)
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newReferralStory(t)
			s.route(Route{To: "power"})
			do(s)
			s.dueAfter(0, nil)
		})
	}
}

func TestWhoeverReferredItReadsTheAnswerAndClosesIt(t *testing.T) {
	s := newConversationStory(t)
	done := &Feedback{Words: "灯亮了", Done: "agreed"}
	s.tell(Accepted, "village", "grid", &Referred{Department: "power", Reason: "没电"})
	s.tell(Accepted, "village", "grid", done)
	s.tell(Accepted, "post", "shi", repaired("power"))
	s.dueAfter(0, nil) // she has not seen the answer
	if shown := s.shownTo(gridWorker); shown.Departments[0].Words != "修好了" || !shown.Mine.Closes {
		t.Errorf("she is shown %+v, %+v", shown.Departments, shown.Mine)
	}
	for _, who := range []Subject{colleague, resident} {
		if shown := s.shownTo(who); shown.Departments[0].Words != "" || shown.Mine != nil && shown.Mine.Closes {
			t.Errorf("%s is shown %+v", who.Person, shown.Departments)
		}
	}
	s.tell(Accepted, "village", "vol", done)
	s.dueAfter(0, nil)
	s.tell(Accepted, "village2", "grid", done)
	s.dueAfter(0, nil)
	s.tell(Accepted, "village", "grid", done)
	s.dueAfter(0, &Resolved{})
}

func TestRoutesThatCouldNotWorkAreRefused(t *testing.T) {
	for want, rows := range map[string][]Route{
		"no role that counts as department_desk": {{To: GridWorker}},
		`has no choice "perhaps"`:                {{To: "power", Question: "blows", Answer: "perhaps"}},
		`has no choice "yes"`:                    {{To: "power", Question: "blows", Answer: "yes"}},
		"an earlier row takes all":               {{To: "power"}, {To: "water", Question: "blows", Answer: "no"}},
	} {
		s := newReferralStory(t)
		c := s.rules.Categories["leak"]
		c.Refers = rows
		s.rules.Categories["leak"] = c
		if err := s.rules.Check(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("want %q, got %v", want, err)
		}
	}
}

// The power company kept what was no lamp after all, and its answer closed it.
func TestACorrectionTakesBackAReferralOfTheRules(t *testing.T) {
	staff := Staff{Serves: func(Role, Place) bool { return true }}
	referred := func(corrected ...Route) *story {
		s := newReferralStory(t)
		c := s.rules.Categories["leak"]
		c.Refers, c.Asks, c.Texts = []Route{{To: "power"}}, nil, ""
		s.rules.Categories["leak"] = c
		c.Refers = corrected
		s.rules.Categories["pipe"] = c
		s.dueAfter(0, &Referred{})
		s.correct(Accepted, Corrected{Category: "pipe"})
		return s
	}
	s := referred(Route{To: "water"})
	s.relieves(staff, Relieved{Department: "power"})
	s.dueAfter(0, &Referred{})
	s.sees(powerMan, false)
	s.sees(waterMan, true)
	s.relieves(staff)
	s.tell(Accepted, "post", "li", &Referred{Department: "court", Reason: "x"})
	s.correct(Accepted, Corrected{Category: "leak"})
	s.relieves(staff, Relieved{Department: "water"}) // what a person referred stays

	s = referred()
	s.relieves(staff, Relieved{Department: "power"})
	s.offers(gridWorker, true)
	if desk := s.sees(Subject{Person: "li", Roles: []Role{Dispatcher}}, true); desk.Unattended != "" || !desk.Departments[0].Withdrawn {
		t.Errorf("the desk is shown %q, %+v", desk.Unattended, desk.Departments)
	}

	referred(Route{To: "power"}).relieves(staff)

	s = referred(Route{To: "water"})
	s.tell(Accepted, "post", "shi", repaired("power")) // before a station took it back
	s.dueAfter(0, nil)
}
