package alerts

import (
	"maps"
	"testing"
	"time"
)

// changeRules puts a next version of the rules in force.
func (s *story) changeRules(change func(categories map[string]Category)) {
	before, next := s.rules, *s.rules
	next.Version, next.Categories = before.Version+1, maps.Clone(before.Categories)
	change(next.Categories)
	s.rules = next.After(func() *Rules { return before })
}

func unseal(categories map[string]Category) {
	c := categories["domestic"]
	c.Sealed, c.Wakes = false, categories["abduction"].Wakes
	categories["domestic"] = c
}

func (s *story) wantSealed(i *Incident, want bool) {
	s.t.Helper()
	admin := s.rules.ClassOf(Subject{Person: "chief", Roles: []Role{Admin}}, i)
	public := s.rules.ClassOf(neighbour, i)
	heard := s.hears(i, at("vol", 100, Volunteer), 0)
	if s.rules.Sealed(i) != want || (admin == classHidden) != want || (public == classHidden) != want || (len(heard) == 0) != want ||
		(s.rules.HoldersOf(i, HeldEverywhere) == HeldByPosts) != want {
		s.t.Errorf("sealed: %v, want %v; the admin has %q, a volunteer has %q and hears %v", s.rules.Sealed(i), want, admin, public, heard)
	}
	if len(s.hears(i, at("officer", 100, Officer), 0)) == 0 {
		s.t.Error("the police do not hear it")
	}
}

func TestNoChangeOfRulesUnseals(t *testing.T) {
	for name, change := range map[string]func(map[string]Category){
		"unsealed": unseal,
		"renamed":  func(c map[string]Category) { c["family"] = c["domestic"]; delete(c, "domestic") },
	} {
		t.Run(name, func(t *testing.T) {
			s := newStory(t)
			s.raise("domestic")
			s.changeRules(change)
			s.changeRules(func(map[string]Category) {})
			s.wantSealed(s.now(), true)
		})
	}
}

func TestASealThatCameLaterStays(t *testing.T) {
	s := newStory(t)
	s.raise("abduction")
	open := s.rules.Categories["abduction"]
	s.wantSealed(s.now(), false)
	s.changeRules(func(c map[string]Category) { c["abduction"] = c["domestic"] })
	s.changeRules(func(c map[string]Category) { c["abduction"] = open })
	s.wantSealed(s.now(), true)
}

// A category that was sealed by mistake must call the public again once that is corrected. A report that a cut-off station took
// under the old rules is recorded under the new ones, and stays sealed.
func TestNewRulesCountForWhatIsReportedUnderThem(t *testing.T) {
	for _, cutOff := range []bool{false, true} {
		s := newStory(t)
		madeUnder := s.rules
		s.changeRules(unseal)
		if !cutOff {
			madeUnder = s.rules
		}
		e := s.event("village", "kiosk:village", &Raised{Category: "domestic", Grade: Grade2, Place: Place{Point: &scene}, Ring: 8000})
		madeUnder.MarkSealed(&e)
		by := standingOf(e)
		by.Version = s.rules.Version
		s.apply(Entry{Epoch: 1, Index: 1, Event: e, Verdict: Verdict{Code: Accepted}, By: by})
		s.wantSealed(s.now(), cutOff)
	}
}

// A station's own file has no earlier versions, and a station may hear of an incident before it has the rules.
func TestAnUnknownCategoryIsSealed(t *testing.T) {
	s := newStory(t)
	s.raise("abduction")
	delete(s.rules.Categories, "abduction")
	s.wantSealed(s.now(), true)
}

func TestTheVillageHoldsOnlyWhatItMayKnow(t *testing.T) {
	s := newVillageStory(t)
	blows := &s.rules.Categories["leak"].Asks[0]
	blows.Choices, blows.Post = append(blows.Choices, Coded{ID: answerUnknown}), []string{"yes", answerUnknown}
	for k, step := range []struct {
		answer string
		held   Holders
	}{{"", HeldByPosts}, {answerUnknown, HeldByPosts}, {"no", HeldByVillage}, {"yes", HeldByPosts}, {"no", HeldByPosts}} {
		if step.answer != "" {
			s.tell(Accepted, "village", "kiosk:village", &Asked{Answers: map[string]string{"blows": step.answer}})
		}
		if got := s.rules.HoldersOf(s.now(), HeldByVillage); got != step.held {
			t.Errorf("after answer %d, %q: held by %s, want %s", k, step.answer, got, step.held)
		}
		s.offers(gridWorker, step.held == HeldByVillage)
	}
}

func TestNewRulesTellTheVillageNothingOld(t *testing.T) {
	s := newVillageStory(t)
	s.tell(Accepted, "village", "kiosk:village", &Asked{Answers: map[string]string{"blows": "yes"}})
	s.changeRules(func(c map[string]Category) {
		leak := c["leak"]
		leak.Asks = nil
		c["leak"] = leak
	})
	s.offers(gridWorker, false)
}

// Older programs merged a sealed report into a search.
func TestASearchStaysPublicWithASealedReportInIt(t *testing.T) {
	s := newStory(t)
	s.raise("abduction")
	s.second(inc2, "domestic", 20, time.Minute, "villager")
	sealed, _ := s.state.Incident(inc2)
	i := s.now().WithMerged([]*Incident{sealed})
	if len(s.hears(i, at("vol", 100, Volunteer), 0)) == 0 || s.rules.ClassOf(neighbour, i) != classCard || s.rules.HoldersOf(i, HeldEverywhere) != HeldEverywhere {
		t.Error("volunteers have lost the search")
	}
	if s.rules.ClassOf(Subject{Person: "chief", Roles: []Role{Admin}}, i) != classHidden || s.rules.HoldersOf(i, HeldByVillage) != HeldByPosts {
		t.Error("the words are not sealed")
	}
}

func TestAPublicAlarmDoesNotVanishInASealedIncident(t *testing.T) {
	s := newStory(t)
	s.raise("abduction")
	s.second(inc2, "domestic", 20, time.Minute, "villager")
	s.tell(Lacking, "post", "li", &Merged{Into: inc2})
	s.tell(Accepted, "post", "li", &StoodDown{})
	s.tell(Accepted, "post", "li", &Merged{Into: inc2})
}

// A visit for yesterday's quarrel is no answer to today's alarm.
func TestASmallMatterStopsNoClockOfAnAlarm(t *testing.T) {
	s := newStory(t)
	s.raise("dispute")
	s.tell(Accepted, "village", "grid", &Responded{Step: KindOnScene})
	s.second(inc2, "panic", 20, 24*time.Hour, "villager")
	s.tell(Accepted, "post", "li", &Merged{Into: inc2})
	alarm, _ := s.state.Incident(inc2)
	for _, c := range s.rules.Clocks(s.state.combined(alarm)) {
		if c.Name == ClockDispatch && c.Stopped == nil {
			return
		}
	}
	t.Error("nobody was sent to the alarm, and no clock says so")
}
