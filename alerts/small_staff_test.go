package alerts

import (
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

// A worker's time and the resident's wish were two things: his receipt showed both, and her deadline came before either.
func TestAReportHasOneAppointment(t *testing.T) {
	s := newConversationStory(t)
	stands := func(agreed, wish time.Time) {
		t.Helper()
		his, hers := s.sees(resident, true).Mine, s.sees(gridWorker, true).ShownCourse
		for k, got := range []*ShownAppointment{his.Appointment, his.Wish, hers.Appointment, hers.Wish} {
			if want := []time.Time{agreed, wish}[k%2]; (got == nil) != want.IsZero() || got != nil && !time.Time(got.At).Equal(want) {
				t.Fatalf("time %d is %+v, want %v", k, got, want)
			}
		}
	}
	var none time.Time
	day, later := s.clock.AddDate(0, 0, 10), s.clock.AddDate(0, 0, 12)
	until := day.Add(time.Hour)
	s.tell(Accepted, "village", resident.Person, &Wished{At: day, Until: &until})
	stands(none, day)
	s.due(TaskClose, TaskWish)

	s.tell(Accepted, "village", "grid", &Messaged{Visit: &day})
	stands(day, none)
	s.due(TaskVisit, TaskClose)
	if got := s.sees(resident, true).Mine.Appointment; got.Until == nil {
		t.Error("confirming has shortened his afternoon to its first minute")
	}
	if late := s.rules.Overdue(s.now(), until); late != nil {
		t.Errorf("she is late before she has gone: %+v", late)
	}

	s.tell(Accepted, "post", "li", &Appointed{At: later})
	stands(later, none)
	s.due(TaskAppointment, TaskClose)
	s.tell(Accepted, "village", "grid", &Messaged{NoVisit: true})
	stands(none, none)
	if s.rules.Overdue(s.now(), until) == nil {
		t.Error("the deadline stays moved without an appointment")
	}

	s.tell(Accepted, "post", "li", &Appointed{At: day})
	s.tell(Accepted, "post", "li", &Resolved{Code: "agreed", Words: "说好了"})
	s.tell(Accepted, "post", "zhao", &Reopened{Reason: "又漏了"})
	stands(none, none)
}

func TestWhoRedoesAMatterReadsWhyAndNoComplaint(t *testing.T) {
	s := newConversationStory(t)
	reads := func(want *ShownRedo) {
		t.Helper()
		if diff := cmp.Diff(want, s.sees(gridWorker, true).Redo); diff != "" {
			t.Error(diff)
		}
	}
	end := func() { s.tell(Accepted, "post", "li", &Resolved{Code: "agreed", Words: "说好了"}) }
	reads(nil)
	end()
	s.tell(Accepted, "post", "zhao", &Verified{Words: "还在漏"})
	reads(&ShownRedo{KindVerified, "还在漏"})

	end()
	s.tell(Accepted, "post", "zhao", &Reopened{Reason: "反映人说她态度差"})
	reads(&ShownRedo{After: KindReopened})
	s.tell(Accepted, "post", "li", &Note{Words: "别的事"})
	s.tell(Accepted, "post", "zhao", &Note{Words: "水管没有换"})
	s.tell(Accepted, "post", "zhao", &Note{Words: "后来的话"})
	reads(&ShownRedo{KindReopened, "水管没有换"})

	end()
	s.tell(Accepted, "post", "officer", &Verified{Passed: true})
	s.tell(Accepted, "post", "caller", &FollowedUp{Reached: true, Words: "她态度差"})
	s.tell(Accepted, "post", "caller", &Rated{Party: ReporterParty, Satisfaction: Unsatisfied, Words: "她态度差"})
	s.tell(Accepted, "post", "caller", &Judged{})
	reads(&ShownRedo{After: KindJudged})
}

func TestWhoIsSentReadsHerOwnInstructions(t *testing.T) {
	s := newConversationStory(t)
	reads := func(want string) {
		t.Helper()
		if got := s.sees(gridWorker, true).Mine.Instructions; got != want {
			t.Errorf("she reads %q, want %q", got, want)
		}
	}
	s.tell(Accepted, "post", "li", &Assigned{Person: "officer", Words: "他家有案底"})
	reads("")
	s.tell(Accepted, "post", "li", &Assigned{Person: gridWorker.Person, Words: "带上卷尺"})
	reads("带上卷尺")
	s.tell(Accepted, "post", "li", &Resolved{Code: "agreed", Words: "说好了"})
	s.tell(Accepted, "post", "zhao", &Verified{Words: "还在漏"})
	reads("")
	s.tell(Accepted, "post", "li", &Assigned{Person: gridWorker.Person, Words: "看看水管"})
	reads("看看水管")

	// Whoever is called to an alarm sees the clue card only, and the words may name its victim.
	s = newStory(t)
	s.raise("abduction")
	s.tell(Accepted, "post", "li", &Assigned{Person: gridWorker.Person, Words: "她叫小芳"})
	reads("")
}

func TestADeliveryNeedsNoCheckUnlessSomebodyIsDissatisfied(t *testing.T) {
	desk := Subject{Person: "zhao", Roles: []Role{Dispatcher}, Kind: PolicePost}
	delivered := func(by PersonID) *story {
		s := newStory(t)
		s.rules.Categories["assistance"] = s.rules.Categories["dispute"]
		s.rules.Moves[KindRaised] = Move{By: []Role{DepartmentDesk, GridWorker}}
		s.tell(Accepted, "post", by, &Raised{Category: "assistance", Grade: Grade4, Place: Place{Point: &scene}, Source: FromPatrol})
		s.tell(Accepted, "post", "li", &Resolved{Code: "delivered", Words: "送到了"})
		return s
	}
	s := delivered("fang")
	s.due()
	if got := s.rules.Next(desk, s.now()).Waiting; got != "" {
		t.Errorf("it waits for %s", got)
	}
	s.dueAfter(s.rules.Archive+time.Hour, &Archived{})
	s.status(StatusArchived)

	s = delivered("fang")
	s.tell(Accepted, "post", "fang", &Rated{Party: ReporterParty, Satisfaction: Unsatisfied})
	s.due(TaskVerify)
	delivered("grid").due(TaskVerify)
}

func TestAnAuxiliaryOfficerSeesTheVillageWhileTheRoundIsHis(t *testing.T) {
	s := newVillageStory(t)
	land := &Territory{Areas: []Area{{ID: "e", Name: "east", Kind: AreaGrid}, {ID: "w", Name: "west", Kind: AreaGrid}}}
	in := func(village string, i Incident) *Incident {
		i.Raised.Place = Place{Grid: village}
		return &i
	}
	unanswered := in("east", *s.now())
	s.tell(Accepted, "village", "kiosk:village", &Asked{Answers: map[string]string{"blows": "no"}})
	small, next, silent := in("east", *s.now()), in("west", *s.now()), in("east", *s.now())
	silent.Raised.Silent = true
	s.tell(Accepted, "village", "kiosk:village", &Asked{Answers: map[string]string{"blows": "yes"}})
	open := slices.Values([]*Incident{unanswered, small, next, silent, in("east", *s.now()), in("east", Incident{Raised: Raised{Category: "domestic"}})})

	chen := Subject{Person: "chen", Roles: []Role{AuxiliaryPolice}}
	round := Incident{Raised: Raised{Category: "hazard", Source: FromRound}, Status: StatusDispatched, Assigned: []Assignment{{Person: "chen"}}}
	if got := OpenOnRound(s.rules, land, chen, in("east", round), open); len(got) != 1 || got[0].Mine.Note != small.Raised.Note || got[0].ShownCourse != nil {
		t.Fatalf("he sees %+v", got)
	}
	for name, change := range map[string]func(*Incident, *Subject){
		"it has ended":     func(i *Incident, _ *Subject) { i.Status = StatusResolved },
		"he has declined":  func(i *Incident, _ *Subject) { i.Answers = map[PersonID]Answer{"chen": {Step: KindDeclined}} },
		"it is no round":   func(i *Incident, _ *Subject) { i.Raised.Source = FromPhone },
		"it is not his":    func(_ *Incident, who *Subject) { who.Person = "liu" },
		"he is no officer": func(_ *Incident, who *Subject) { who.Roles = []Role{Guard} },
	} {
		i, who := in("east", round), chen
		change(i, &who)
		if got := OpenOnRound(s.rules, land, who, i, open); got != nil {
			t.Errorf("%s, and he sees %+v", name, got)
		}
	}
}
