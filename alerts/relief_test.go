package alerts

import (
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

// staffWith is the stories' people, some with other roles than they had. A department that is named has nobody.
func staffWith(changed map[PersonID][]Role, empty ...Role) Staff {
	return Staff{
		Roles: func(p PersonID) ([]Role, bool) {
			if roles, ok := changed[p]; ok {
				return roles, true
			}
			return standingOf(Event{Actor: p}).Roles, true
		},
		Serves: func(d Role, _ Place) bool { return !slices.Contains(empty, d) },
	}
}

func staffWithout(p PersonID) Staff { return staffWith(map[PersonID][]Role{p: nil}) }

func (s *story) whole() *Incident { return s.now().WithMerged(s.state.mergedInto(s.now())) }

// relieves records what is due, which must be as wanted and leave nothing due.
func (s *story) relieves(staff Staff, want ...Relieved) {
	s.t.Helper()
	var got []Relieved
	for _, due := range s.rules.Reliefs(s.whole(), staff, s.clock) {
		got = append(got, *due.Body.(*Relieved))
		e := s.event("post", "", due.Body)
		e.Incident, e.Prev = due.Incident, due.Prev
		if v := s.record(e); !v.Accepted() {
			s.t.Fatalf("%+v: %s", due.Body, v.Code)
		}
	}
	if diff := cmp.Diff(want, got); diff != "" {
		s.t.Fatalf("reliefs (-want +got):\n%s", diff)
	}
	if again := s.rules.Reliefs(s.whole(), staff, s.clock.Add(time.Hour)); len(again) > 0 {
		s.t.Fatalf("still due: %+v", again[0].Body)
	}
}

func (s *story) unattended(want string) {
	s.t.Helper()
	if shown, _ := s.rules.Redact(deskMan, s.whole()); shown.Unattended != want {
		s.t.Fatalf("the desk is told %q, want %q", shown.Unattended, want)
	}
}

func TestWavesGoOnWhenAResponderHasLeft(t *testing.T) {
	s := newStory(t)
	s.raise("panic")
	s.tell(Accepted, "post", "officer", &Responded{Step: KindAccepted})
	s.relieves(staffWith(nil))
	s.relieves(Staff{Roles: func(PersonID) ([]Role, bool) { return nil, false }}) // his register has not arrived
	s.relieves(staffWith(map[PersonID][]Role{"officer": {AuxiliaryPolice}}))
	s.tell(Forbidden, "village", "", &Relieved{Person: "officer"})
	s.tell(Forbidden, "post", "li", &Relieved{Person: "officer"})
	s.clock = s.clock.Add(time.Hour)
	s.relieves(staffWith(map[PersonID][]Role{"officer": {Volunteer}}), Relieved{Person: "officer"}) // it is for the police
	if _, due := s.rules.DueWave(s.now(), WidenAfter); !due || s.now().Coming() != 0 {
		t.Errorf("next wave due: %v, coming: %d", due, s.now().Coming())
	}
	s.unattended(ReasonLeft)
	s.tell(NotOpen, "post", "", &Relieved{Person: "officer"}) // by a second post
}

func TestWhatALeaverWasAssignedIsBackWithTheDesk(t *testing.T) {
	s := newStory(t)
	s.raise("hazard")
	s.tell(Accepted, "post", "li", &Assigned{Person: "grid"})
	s.tell(Accepted, "post", "li", &Assigned{Person: "officer"})
	s.relieves(staffWithout("grid"), Relieved{Person: "grid"})
	s.status(StatusDispatched)
	s.unattended("")
	s.relieves(staffWithout("officer"), Relieved{Person: "officer"})
	s.status(StatusReturned)
	s.unattended(ReasonLeft)
	s.tell(Accepted, "post", "li", &Assigned{Person: "grid"}) // he is back
	s.unattended("")
	s.relieves(staffWithout("grid"), Relieved{Person: "grid"})
}

func TestALeaderThatKnowsBetterRefusesARelief(t *testing.T) {
	s := newStory(t)
	s.raise("abduction")
	s.tell(Accepted, "village", "vol", &Responded{Step: KindAccepted})
	e, by := s.event("post", "", &Relieved{Person: "vol"}), ActorContext{Kind: PolicePost, AssigneeRoles: []Role{Volunteer}}
	v := s.rules.Judge(s.state, e, by, s.clock)
	if v.Code != NotOpen {
		t.Fatalf("verdict %s", v.Code)
	}
	s.apply(Entry{Epoch: 1, Index: s.state.Index + 1, Event: e, Verdict: v, At: s.clock, By: by})
	if due := s.rules.Reliefs(s.now(), staffWithout("vol"), s.clock.Add(time.Second)); len(due) > 0 {
		t.Error("tried again at once")
	}
	s.clock = s.clock.Add(time.Minute)
	s.relieves(staffWithout("vol"), Relieved{Person: "vol"})
}

// newTieredStory has a leak of which the grid workers are asked first, and the cadres an hour later.
func newTieredStory(t *testing.T) *story {
	s := newReferralStory(t)
	c := s.rules.Categories["leak"]
	c.Village = []VillageTier{{Tell: []Role{GridWorker}, Within: time.Hour}, {Tell: []Role{VillageCadre, Mediator}}}
	c.Asks = append(c.Asks, Question{ID: "trusted", Name: Text{"调解员", "mediator"}, Chooses: Mediator})
	s.rules.Categories["leak"] = c
	return s
}

func TestAVillageIsAskedAgainWhenWhoeverTookItHasLeft(t *testing.T) {
	s := newTieredStory(t)
	s.tell(Accepted, "village", "grid", &Responded{Step: KindAccepted})
	if turns := s.rules.VillageTurns(s.now()); len(turns) != 1 {
		t.Fatalf("turns while he has it: %+v", turns)
	}
	s.relieves(staffWith(map[PersonID][]Role{"grid": {Volunteer}}), Relieved{Person: "grid"})
	if turns := s.rules.VillageTurns(s.now()); len(turns) != 2 {
		t.Fatalf("the next tier is not asked: %+v", turns)
	}
	s.dueAfter(time.Minute, nil)
	s.dueAfter(4*time.Hour, &LevelChanged{})
	s.unattended(ReasonLeft)
}

func TestWhatALeaverLeftHalfDoneGoesToTheTownship(t *testing.T) {
	s := newTieredStory(t)
	s.tell(Accepted, "village", "grid", &Feedback{Words: "去看过了"}) // without taking it first
	s.dueAfter(5*time.Hour, nil)
	s.relieves(staffWithout("grid"), Relieved{Person: "grid"})
	s.dueAfter(0, &LevelChanged{})
	if b := s.log[len(s.log)-1].Event.Body.(*LevelChanged); b.Level != LevelTownship || b.Reason != ReasonLeft {
		t.Errorf("passed on: %+v", b)
	}
}

func TestAChosenMediatorWhoHasLeftIsNotWaitedFor(t *testing.T) {
	s := newTieredStory(t)
	s.tell(Accepted, "village", "kiosk:village", &Asked{Answers: map[string]string{"trusted": "jie"}})
	s.relieves(staffWith(map[PersonID][]Role{"jie": {Mediator}}))
	s.clock = s.clock.Add(10 * time.Minute)
	s.relieves(staffWith(map[PersonID][]Role{"jie": {Volunteer}}), Relieved{Person: "jie", Question: "trusted"})
	if turn := s.rules.VillageTurns(s.now())[0]; turn.Person != "" || !turn.At.Equal(s.clock) {
		t.Errorf("the first turn is %+v, want the grid workers' from now", turn)
	}
	s.sees(Subject{Person: "jie", Roles: []Role{Volunteer}}, false)
	s.unattended("")
}

func TestADepartmentWithNobodyHandsBack(t *testing.T) {
	s := newReferralStory(t)
	s.tell(Accepted, "post", "li", &Referred{Department: "power", Reason: "x"})
	s.tell(Accepted, "post", "li", &Referred{Department: "water", Reason: "x"})
	s.relieves(staffWith(nil, "power"), Relieved{Department: "power"})
	if d := s.sees(deskMan, true).Departments; !d[0].Unstaffed || d[0].Step != ReplyReturned || !d[1].Leads || d[1].Unstaffed {
		t.Errorf("departments: %+v", d)
	}
	s.unattended("")
	s.relieves(staffWith(nil, "power", "water"), Relieved{Department: "water"})
	s.status(StatusReturned)
	s.unattended(ReasonUnstaffed)
}

// mergeSecond merges a second report of the same, which two people and the power company have, into the story's.
func (s *story) mergeSecond() {
	raised := s.now().Raised
	for _, step := range []struct {
		by   PersonID
		body Body
	}{{"villager", &raised}, {"li", &Assigned{Person: "officer"}}, {"grid", &Responded{Step: KindAccepted}}, {"li", &Referred{Department: "power", Reason: "x"}}, {"li", &Merged{Into: inc}}} {
		e := s.event("post", step.by, step.body)
		e.Incident, e.Prev, e.Saw = inc2, nil, Hash{}
		if v := s.record(e); !v.Accepted() {
			s.t.Fatalf("%s: %+v", e.Kind, v)
		}
	}
}

func TestADepartmentThatHasAnsweredForBothIncidentsIsNotRelieved(t *testing.T) {
	s := newReferralStory(t)
	s.tell(Accepted, "post", "li", &Referred{Department: "power", Reason: "x"})
	s.mergeSecond()
	s.tell(Accepted, "post", "shi", &Replied{Department: "power", Step: ReplyAnswered, Words: "修好了"})
	s.relieves(staffWith(nil, "power"))
}

func TestLeaversOfAMergedIncidentAreRelieved(t *testing.T) {
	s := newReferralStory(t)
	s.mergeSecond()
	s.relieves(staffWith(map[PersonID][]Role{"grid": nil, "officer": nil}, "power"), Relieved{Person: "grid"}, Relieved{Person: "officer"}, Relieved{Department: "power"})
	if i := s.whole(); i.attended() || i.Unattended() == "" {
		t.Errorf("attended: %v, reason: %q", i.attended(), i.Unattended())
	}
}

func TestWithAnOlderStationTheDeskIsToldOnceAndWavesGoOn(t *testing.T) {
	s := newStory(t)
	s.raise("panic")
	s.tell(Accepted, "post", "officer", &Responded{Step: KindAccepted})
	rest, tell := s.rules.ReliefForOlder(s.now(), staffWithout("officer"))
	if _, due := s.rules.DueWave(rest, WidenAfter); !due || tell == nil || s.now().Coming() != 1 {
		t.Fatalf("wave due: %v, event: %v, coming in the record: %d", due, tell, s.now().Coming())
	}
	e := s.event("post", "", tell.Body)
	e.Client = tell.Client
	if v := s.record(e); !v.Accepted() || s.now().Supervision.Reason != supervisedLeft {
		t.Fatalf("verdict %s", v.Code)
	}
	s.tell(Accepted, "post", "qi", &Supervised{Lifted: true, Reason: "已改派"})
	if _, tell := s.rules.ReliefForOlder(s.now(), staffWithout("officer")); tell != nil {
		t.Error("the desk is told again")
	}
}

func TestAShiftCountsWhileItsPersonHasTheRole(t *testing.T) {
	hour := func(h int) time.Time { return time.Date(2026, 3, 1, h, 0, 0, 0, time.UTC) }
	d := &Directory{Rosters: map[StationID][]Slot{"post": {{Person: "li", Duty: DutyDispatcher, From: hour(8), Until: hour(20)}}}}
	gap := func(from, until int) []Flaw {
		return []Flaw{{What: Unmanned, Post: "post", From: hour(from), Until: hour(until)}}
	}
	for name, c := range map[string]struct {
		held   []Grant
		unsure bool
		want   []Flaw
	}{
		"stays":               {held: []Grant{{Role: Dispatcher}}},
		"left":                {want: gap(8, 20)},
		"register not here":   {unsure: true},
		"another role":        {held: []Grant{{Role: Officer}}, want: gap(8, 20)},
		"ends in the shift":   {held: []Grant{{Role: Dispatcher, Until: hour(12)}}, want: gap(12, 20)},
		"begins in the shift": {held: []Grant{{Role: Dispatcher, From: hour(12)}}, want: gap(8, 12)},
		"two in a row":        {held: []Grant{{Role: CountyCentre, From: hour(12)}, {Role: Dispatcher, Until: hour(12)}}},
	} {
		staffed := d.Staffed(hour(9), func(PersonID) ([]Grant, bool) { return c.held, !c.unsure })
		if diff := cmp.Diff(c.want, staffed.Flaws("post", hour(8), hour(20))); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
	if past := d.Staffed(hour(20), func(PersonID) ([]Grant, bool) { return nil, true }); len(past.Rosters["post"]) != 1 {
		t.Error("a shift that he worked before he left is gone")
	}
}

// Otherwise he sets out for a quarrel, and nothing tells him that it has come to blows.
func TestAVillagesPersonIsRelievedOfWhatTheVillageMayNoLongerKnow(t *testing.T) {
	s := newVillageStory(t)
	s.tell(Accepted, "village", "kiosk:village", &Asked{Answers: map[string]string{"blows": "no"}})
	s.tell(Accepted, "village", "grid", &Responded{Step: KindAccepted})
	staff := Staff{Roles: func(PersonID) ([]Role, bool) { return []Role{GridWorker}, true }}
	if due := s.rules.Reliefs(s.now(), staff, s.clock); len(due) != 0 {
		t.Fatalf("relieved of a small matter: %v", due)
	}
	s.tell(Accepted, "post", "li", &Asked{Answers: map[string]string{"blows": "yes"}})
	if due := s.rules.Reliefs(s.now(), staff, s.clock); len(due) != 1 {
		t.Errorf("reliefs: %v", due)
	}
}

// His telephone tells him not to go. The desk must not count on him, nor be asked to tell him the place.
func TestAVolunteerIsRelievedOfAnAlarmThatNewRulesSeal(t *testing.T) {
	s := newStory(t)
	s.raise("abduction")
	s.tell(Accepted, "village", "grid", &Responded{Step: KindAccepted})
	s.tell(Accepted, "post", "officer", &Responded{Step: KindAccepted})
	s.relieves(staffWith(nil))
	c := s.rules.Categories["abduction"]
	c.Sealed, c.Wakes, c.Handles = true, []Role{Officer, Dispatcher}, nil
	s.rules.Categories["abduction"] = c
	s.relieves(staffWith(nil), Relieved{Person: "grid"})
}
