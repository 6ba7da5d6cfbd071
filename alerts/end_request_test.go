package alerts

import (
	"reflect"
	"slices"
	"testing"
	"time"
)

func (s *story) saysFound(want bool) {
	s.t.Helper()
	if shown := s.shownTo(storySubject("vol")); shown.FoundReported != want || !shown.Alarm.Open {
		s.t.Errorf("searchers read found %v, alarm %+v", shown.FoundReported, shown.Alarm)
	}
}

func TestAFindStandsUntilItsMakerOrTheDeskAnswers(t *testing.T) {
	s := ledSearch(t)
	offered := func(p PersonID, k Kind) bool { return slices.Contains(s.rules.Next(storySubject(p), s.now()).May, k) }
	first := []Hash{s.tell(Accepted, "village", "zhang", &FoundReported{}).ID}
	s.tell(Accepted, "village", "vol", &EndWithdrawn{first})
	s.tell(Accepted, "village", "villager", &EndWithdrawn{first})
	s.tell(Forbidden, "village", "vol", &EndDeclined{first})
	s.saysFound(true)
	if !offered("zhang", KindEndWithdrawn) || offered("vol", KindEndWithdrawn) || !offered("li", KindEndDeclined) {
		t.Error("the answers are not offered to the maker and the desk alone")
	}
	s.tell(Accepted, "village", "zhang", &EndWithdrawn{first})
	s.saysFound(false)

	wrong := s.tell(Accepted, "village", "villager", &CancelRequested{Reason: ReasonFound})
	right := s.tell(Accepted, "village", "officer", &FoundReported{})
	s.tell(Accepted, "post", "li", &EndDeclined{[]Hash{wrong.ID}})
	s.saysFound(true) // the desk had not seen the officer's
	if own := s.shownTo(storySubject("villager")); own.Mine.CancelReason != "" || len(own.EndRequests) != 1 || !own.EndRequests[0].Declined {
		t.Errorf("the reporter reads %+v", own.EndRequests)
	}

	late := s.event("village", "zhang", &FoundReported{})
	s.tell(Accepted, "post", "li", &EndDeclined{[]Hash{right.ID, late.ID}})
	s.record(late)
	s.saysFound(false)
	s.tell(Accepted, "post", "li", &StoodDown{Reason: "天黑了"})
	if s.now().Found() {
		t.Error("a declined find is announced at the end")
	}
}

// A leader was told to keep searching while a volunteer stood beside the person.
func TestTheLeaderLearnsWhoSaysFoundAndWhere(t *testing.T) {
	s := ledSearch(t)
	seen := func(by PersonID) Hash {
		return s.tell(Accepted, "village", by, &Clue{Seen: true, SeenAt: s.clock, Place: Place{Words: "桥下"}}).ID
	}
	seen("officer")
	s.clock = s.clock.Add(10 * time.Minute)
	clue := seen("vol")
	want := []ShownEndRequest{
		{Event: s.tell(Accepted, "village", "vol", &FoundReported{}).ID, By: "vol", Clue: &clue, Found: true, Field: true},
		{Event: s.tell(Accepted, "village", "officer", &FoundReported{}).ID, By: "officer", Found: true, Field: true},
	}
	for p, want := range map[PersonID][]ShownEndRequest{"zhang": want, "officer": want, "vol2": nil} {
		if got := s.shownTo(storySubject(p)).EndRequests; !reflect.DeepEqual(got, want) {
			t.Errorf("%s is shown %+v, want %+v", p, got, want)
		}
	}
	s.tell(Accepted, "village", "villager", &CancelRequested{Reason: ReasonFound})
	if got := s.shownTo(storySubject("zhang")).EndRequests; len(got) != len(want) {
		t.Errorf("a grid leader learns who the reporter is: %+v", got)
	}
}

func TestTheReporterOfAMergedAlarmSaysFoundAndIsAnswered(t *testing.T) {
	s := newStory(t)
	s.raise("abduction")
	s.second(inc2, "abduction", 0, time.Minute, "villager")
	s.merge(inc2, inc)
	merged, _ := s.state.Incident(inc2)
	if !slices.Contains(s.rules.Next(storySubject("villager"), merged).May, KindCancelRequested) {
		t.Error("she cannot say it")
	}
	s.in(inc2, Accepted, "village", "villager", &CancelRequested{Reason: ReasonFound})
	s.saysFound(true)
	s.tell(Accepted, "post", "li", &EndDeclined{[]Hash{s.shownTo(storySubject("li")).EndRequests[0].Event}})
	s.saysFound(false)
	if own := s.withMerged().EndRequestsOf(merged); len(own) != 1 || !own[0].Declined {
		t.Errorf("she reads %+v", own)
	}
}

func TestAReporterReadsOnlyAPublicOutcome(t *testing.T) {
	for code, want := range map[string]string{"found_safe": "found_safe", "found_hurt": "found", "hospital": "", "arrested": ""} {
		s := newStory(t)
		s.raise("abduction")
		s.tell(Accepted, "post", "li", &StoodDown{Reason: "x"})
		s.tell(Accepted, "post", "li", &Resolved{Code: code, Evidence: []Evidence{{Kind: EvidenceWords, Words: "x"}}})
		if got := s.shownTo(kiosk).Mine.Outcome; got != want {
			t.Errorf("%s: the kiosk shows %q", code, got)
		}
		silent := *s.now()
		silent.Raised.Silent = true
		if got := s.rules.OutcomeFor(&silent, s.now()); got != "" {
			t.Errorf("%s: a report merged into a silent one shows %q", code, got)
		}
	}
}

func TestAnOpenSearchIsProposedHoursLater(t *testing.T) {
	s := ledSearch(t)
	s.second(inc2, s.now().Raised.Category, 300, 3*time.Hour, "vol")
	if all := s.rules.AllSimilar(s.open()); len(all[inc]) != 1 || len(all[inc2]) != 1 {
		t.Errorf("proposed: %v", all)
	}
	s.tell(Accepted, "post", "li", &StoodDown{Reason: "x"})
	if all := s.rules.AllSimilar(s.open()); len(all) > 0 {
		t.Errorf("proposed after the search: %v", all)
	}
}
