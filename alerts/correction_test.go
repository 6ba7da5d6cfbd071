package alerts

import (
	"slices"
	"testing"
	"time"
)

// correct records a dispatcher's correction, completed as a station does.
func (s *story) correct(code Code, b Corrected) {
	s.t.Helper()
	s.rules.CompleteCorrected(&b, s.now())
	s.tell(code, "post", "li", &b)
}

func (s *story) wantHeard(who Listener, waves ...int) {
	s.t.Helper()
	if got := s.hears(s.now(), who, 0); !slices.Equal(got, waves) {
		s.t.Errorf("%s hears the waves %v, want %v", who.Person, got, waves)
	}
}

func TestACorrectedAlarmCallsItsOwnFirstRing(t *testing.T) {
	s := newStory(t)
	first := s.raise("panic")
	s.tell(Accepted, "post", "li", &WaveCalled{Number: 2, Ring: CountyRing})
	s.wantHeard(at("vol", 300, Volunteer))
	s.correct(Accepted, Corrected{Category: "abduction"})
	s.wantHeard(at("vol", 300, Volunteer), 3)
	s.wantHeard(at("vol2", 5000, Volunteer)) // inside the rings that called the police
	if i := s.now(); i.Raised.Wanted != 2 || i.Raised.Category != "abduction" {
		t.Errorf("%d are wanted for %s", i.Raised.Wanted, i.Raised.Category)
	}
	if next, due := s.rules.DueWave(s.now(), WidenAfter); !due || next.Ring != 3000 {
		t.Errorf("the next wave is %+v, want the second ring", next)
	}
	if got := s.hears(s.now(), at("officer", 300, Officer), 1); got != nil {
		t.Errorf("a device that has heard it sounds again: %v", got)
	}
	s.tell(Same, "village", "kiosk:village", first.Body) // the kiosk's outbox sends its report again
}

func TestTheRingsFollowACorrectedPlace(t *testing.T) {
	s := newStory(t)
	s.raise("abduction")
	there := at("vol2", 6000, Volunteer)
	s.wantHeard(there)
	s.correct(Accepted, Corrected{Place: &Place{Point: there.At, Words: "集市"}})
	s.wantHeard(there, 1)
	s.wantHeard(at("vol", 0, Volunteer))
	if shown, _ := s.rules.Redact(there.Subject, s.now()); shown.Place.Words != "集市" || shown.CorrectedAt == nil {
		t.Errorf("the card has %+v, corrected at %v", shown.Place, shown.CorrectedAt)
	}
}

func TestACorrectionSealsForGood(t *testing.T) {
	s := newStory(t)
	s.raise("abduction")
	s.tell(Accepted, "village", "vol", &Responded{Step: KindAccepted})
	volunteer, kiosk := at("vol", 100, Volunteer), Subject{Person: "kiosk:village", Roles: []Role{KioskRole}}
	staff := Staff{Roles: func(PersonID) ([]Role, bool) { return volunteer.Roles, true }}
	for _, category := range []string{"domestic", "abduction"} {
		s.correct(Accepted, Corrected{Category: category, Place: &Place{Point: &scene, Words: "李家"}})
		i := s.now()
		if !s.rules.Sealed(i) || s.rules.ClassOf(volunteer.Subject, i) != "" || s.rules.HoldersOf(i, HeldEverywhere) != HeldByPosts {
			t.Errorf("as %s it is open to the public side", category)
		}
		s.wantHeard(at("vol2", 100, Volunteer))
		s.wantHeard(at("officer", 5000, Officer), i.NextWave()-1)
		if s.rules.suits(i, volunteer.Roles) && category == "abduction" || len(s.rules.Reliefs(i, staff, s.clock)) != 1 {
			t.Errorf("as %s a volunteer may be sent, or stays on his way", category)
		}
		if shown, _ := s.rules.Redact(kiosk, i); shown.Category != "abduction" || shown.Place.Words != "" || shown.CorrectedAt != nil || shown.Correction != nil {
			t.Errorf("the reporter learns that it is %s at %q", shown.Category, shown.Place.Words)
		}
	}
}

func TestAnAlarmForThePoliceIsTakenFromThoseWhoAnswered(t *testing.T) {
	s := newStory(t)
	s.raise("abduction")
	s.tell(Accepted, "post", "li", &WaveCalled{Number: 2, Ring: 3000, Wide: true})
	s.tell(Accepted, "post", "li", &Assigned{Person: "vol"})
	s.correct(Accepted, Corrected{Category: "panic"})
	s.tell(Accepted, "village", "vol2", &Responded{Step: KindAccepted}) // he was cut off meanwhile
	for _, who := range []PersonID{"vol", "vol2"} {
		if class := s.rules.ClassOf(at(who, 0, Volunteer).Subject, s.now()); class != "" {
			t.Errorf("%s still has it as %s", who, class)
		}
	}
	s.tell(Accepted, "post", "li", &Assigned{Person: "vol"})
	if s.rules.ClassOf(at("vol", 0, Volunteer).Subject, s.now()) == "" {
		t.Error("somebody whom the desk has sent since does not see it")
	}
}

func TestACorrectionStartsAndEndsAnAlarm(t *testing.T) {
	s := newStory(t)
	s.raise("hazard")
	s.tell(Accepted, "village", "kiosk:village", &Asked{Answers: map[string]string{"where": "in"}})
	s.clock = s.clock.Add(3 * time.Hour)
	s.correct(Accepted, Corrected{Category: "abduction"})
	s.wantHeard(at("vol", 100, Volunteer), 1)
	if i := s.now(); i.Grade != Grade1 || len(i.GuidedAnswers) > 0 || s.rules.Overdue(i, s.clock.Add(30*time.Second)) != nil || s.rules.Overdue(i, s.clock.Add(2*time.Minute)) == nil {
		t.Errorf("grade %d, answers %v, clocks %+v: want those of an alarm that began with the correction", i.Grade, i.GuidedAnswers, s.rules.Clocks(i))
	}
	s.correct(Accepted, Corrected{Category: "dispute"})
	if s.now().AlarmOpen() {
		t.Error("a quarrel has an alarm")
	}
	s.correct(Accepted, Corrected{Category: "abduction"})
	if got := s.hears(s.now(), at("vol", 100, Volunteer), 1); !slices.Equal(got, []int{2}) {
		t.Errorf("somebody who was told to go home hears %v", got)
	}
	s.tell(Accepted, "post", "li", &StoodDown{})
	s.correct(Accepted, Corrected{Category: "panic"})
	if s.now().AlarmOpen() {
		t.Error("the correction restarted an alarm that the desk had stood down")
	}
}

func TestWhoMayCorrectWhat(t *testing.T) {
	s := newStory(t)
	s.raise("panic")
	b := &Corrected{Category: "abduction"}
	s.rules.CompleteCorrected(b, s.now())
	s.tell(Forbidden, "post", "officer", b)
	s.tell(Forbidden, "village", "li", b)
	s.tell(Lacking, "post", "li", &Corrected{Category: "ufo", Grade: Grade1, Card: &Card{}})
	other := s.event("post", "zhao", b)
	s.correct(Accepted, Corrected{Category: "domestic"})
	if v := s.record(other); v.Code != Stale {
		t.Errorf("the second of two desks gets %s", v.Code)
	}
	s.tell(Accepted, "post", "li", &Cancelled{Reason: "x"})
	s.correct(Ended, Corrected{Category: "panic"})
}

func TestAReopenedMatterCanBecomeAnAlarm(t *testing.T) {
	s := newStory(t)
	s.raise("dispute")
	s.tell(Accepted, "post", "li", &Resolved{Code: "settled"})
	s.tell(Accepted, "post", "li", &Reopened{Reason: "x"})
	s.correct(Accepted, Corrected{Category: "abduction"})
	s.wantHeard(at("vol", 100, Volunteer), 1)
	if i := s.now(); !i.AlarmOpen() || i.Waves[0].Continues {
		t.Errorf("the waves are %+v, want a first alarm", i.Waves)
	}
}

func TestACorrectionThatIsTakenBackCallsThoseWhoWereSentHome(t *testing.T) {
	s := newStory(t)
	s.raise("abduction")
	s.tell(Accepted, "village", "officer", &Responded{Step: KindAccepted})
	s.correct(Accepted, Corrected{Category: "panic"})
	s.correct(Accepted, Corrected{Category: "abduction"})
	if got := s.hears(s.now(), at("vol", 100, Volunteer), 1); !slices.Equal(got, []int{3}) {
		t.Errorf("a villager who was told not to go hears %v", got)
	}
	if s.now().Coming() != 1 {
		t.Error("the officer is no longer coming")
	}
}

func TestARestartedAlarmDoesNotCallTheRingsOfItsFormerCategory(t *testing.T) {
	s := newStory(t)
	s.raise("panic")
	s.tell(Accepted, "post", "li", &StoodDown{})
	s.correct(Accepted, Corrected{Category: "abduction"})
	s.tell(Accepted, "post", "li", &WaveCalled{Number: 2, Ring: 1000, Continues: true})
	s.wantHeard(at("vol", 100, Volunteer), 2)
	s.wantHeard(at("vol2", 5000, Volunteer))
}

// Whoever is owed a wave gets a text message with the clue card and the village.
func TestASealedAlarmThatGoesOnIsNotOwedToAVillagerWhoWasSent(t *testing.T) {
	s := newStory(t)
	s.raise("abduction")
	s.tell(Accepted, "post", "li", &Assigned{Person: "vol"})
	s.correct(Accepted, Corrected{Category: "dispute"})
	s.correct(Accepted, Corrected{Category: "domestic"})
	if wave := s.rules.OwedWave(s.now(), at("vol", 100, Volunteer)); wave != 0 {
		t.Errorf("he is owed wave %d", wave)
	}
}

func TestOnlyASealedIncidentHidesItsCorrection(t *testing.T) {
	s := newStory(t)
	c := s.rules.Categories["abduction"]
	c.Chase = "foot"
	s.rules.Categories["abduction"] = c
	s.raise("abduction")
	s.correct(Accepted, Corrected{Place: &Place{Point: &scene, Words: "集市"}})
	sealed := &Incident{ID: inc2, Raised: Raised{Category: "domestic"}, Status: StatusMerged}
	merged := *s.now()
	merged.MergedIncidents = []*Incident{sealed} // as after new rules
	if at := s.rules.KnownAs(at("vol", 100, Volunteer).Subject, &merged).Place; at.Words != "集市" {
		t.Errorf("those who search are sent to %q", at.Words)
	}
	s.correct(Accepted, Corrected{Category: "domestic"})
	s.correct(Accepted, Corrected{Category: "abduction"})
	if shown, _ := s.rules.Redact(Subject{Person: "kiosk:village", Roles: []Role{KioskRole}}, s.now()); shown.Chase != nil {
		t.Errorf("the reporter finds the corrected place in %+v", shown.Chase)
	}
}
