package alerts

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

func TestOnlyWhoSaidSoComesToACallForSupport(t *testing.T) {
	type step struct {
		body Body
		call int // which call it names; 0: none
	}
	accepts, goes, sent := &Responded{Step: KindAccepted}, &Responded{Step: KindEnRoute, Reason: reasonSupport}, &Assigned{Person: "officer"}
	for name, c := range map[string]struct {
		steps []step
		want  [2]int
	}{
		"on his way to the incident": {[]step{{accepts, 0}, {&Responded{Step: KindEnRoute}, 0}}, [2]int{}},
		"answers one and arrives":    {[]step{{goes, 1}, {&Responded{Step: KindOnScene}, 0}}, [2]int{1, 0}},
		"answers on an older page":   {[]step{{goes, 0}}, [2]int{0, 1}},
		"undoes his answer":          {[]step{{goes, 1}, {accepts, 0}}, [2]int{}},
		"needs help himself":         {[]step{{goes, 1}, {&SupportRequested{}, 0}}, [2]int{}},
		"is sent":                    {[]step{{sent, 1}}, [2]int{}},
		"is sent and accepts":        {[]step{{sent, 1}, {accepts, 0}}, [2]int{1, 0}},
		"is sent to the incident":    {[]step{{sent, 0}, {accepts, 0}}, [2]int{}},
		"declines and joins later":   {[]step{{sent, 1}, {&Responded{Step: KindDeclined}, 0}, {accepts, 0}}, [2]int{}},
	} {
		s := newStory(t)
		s.raise("abduction")
		calls := []Event{s.tell(Accepted, "village", "vol", &SupportRequested{}), s.tell(Accepted, "village", "grid", &SupportRequested{})}
		for k, st := range c.steps {
			by := PersonID("officer")
			if st.body == sent {
				by = "li"
			}
			e := s.event("post", by, st.body)
			if st.call > 0 {
				e.Client = fmt.Sprint(k, forCall, calls[st.call-1].ID.String()[:callDigits])
			}
			s.record(e)
		}
		shown, _ := s.rules.Show(deskMan, s.now(), func(PersonID) ResponderInfo { return ResponderInfo{} }, nil)
		if got := [2]int{len(shown.Support[0].Responders), len(shown.Support[1].Responders)}; got != c.want {
			t.Errorf("%s: %v come to the two calls, want %v", name, got, c.want)
		}
	}
}

func TestACallForSupportReachesTheLeaderAndNoOtherVillager(t *testing.T) {
	calls := func(s *story, p PersonID) { s.tell(Accepted, "village", p, &SupportRequested{}) }
	merged := func(s *story) {
		s.rules.Categories["followed"] = s.rules.Categories["abduction"]
		s.report(inc2, "villager", Raised{Category: "followed"}, "")
		s.in(inc2, Accepted, "post", "officer", &SupportRequested{})
		s.merge(inc2, inc)
	}
	for name, c := range map[string]struct {
		then    func(*story)
		reached bool
	}{
		"a searcher calls":   {func(s *story) { calls(s, "vol") }, true},
		"he calls himself":   {func(s *story) { calls(s, "zhang") }, false},
		"he has handed over": {func(s *story) { calls(s, "vol"); s.tell(Accepted, "village", "zhang", &Led{Person: "officer"}) }, false},
		"he has gone home":   {func(s *story) { calls(s, "vol"); s.tell(Accepted, "village", "zhang", &Responded{Step: KindReleased}) }, false},
		"he is handed the lead": {func(s *story) {
			s.tell(Accepted, "village", "zhang", &Led{Person: "officer"})
			calls(s, "vol")
			s.tell(Accepted, "post", "li", &Led{Person: "zhang"})
		}, true},
		"in a merged report":                      {merged, true},
		"in a merged report that is sealed since": {func(s *story) { merged(s); s.rules.Categories["followed"] = s.rules.Categories["domestic"] }, false},
	} {
		s := ledSearch(t)
		s.rules.Moves[KindSupportRequested] = s.rules.Moves[KindAccepted]
		c.then(s)
		i := s.withMerged()
		for p, want := range map[PersonID]bool{"zhang": c.reached, "vol2": false} {
			who := Listener{Subject: storySubject(p), Duty: true} // nobody knows where he is
			sounds := slices.ContainsFunc(s.rules.AlarmsFor(i, who, Heard{}), func(a Alarm) bool { return a.Support != nil })
			summons, _ := s.rules.SummonsFor(i, who, s.clock)
			shown, text := s.teamScreen(p, i)
			if sounds != want || summons.Support != want || (shown.ShownFull != nil) != want {
				t.Errorf("%s: %s's page sounds: %v, his telephone rings: %v, and he is shown %s", name, p, sounds, summons.Support, text)
			} else if want && (shown.Support[0].Name == "" || strings.Contains(text, "timeline")) {
				t.Errorf("%s: the leader is shown %s", name, text)
			}
		}
	}
}

func TestACallKeepsItsHelperAndItsEndThroughAMerge(t *testing.T) {
	s := newStory(t)
	s.raise("abduction")
	s.report(inc2, "villager", Raised{Category: "abduction"}, "")
	s.in(inc2, Accepted, "village", "vol", &SupportRequested{})
	s.in(inc2, Accepted, "village", "officer", &Responded{Step: KindAccepted, Reason: reasonSupport})
	s.tell(Accepted, "village", "officer", &Responded{Step: KindReleased, Reason: ReasonElsewhere})
	s.merge(inc2, inc)
	i := s.withMerged()
	call, in := i.SupportCall(i.Support[0].Event)
	if !i.partIn(call, "officer").comes {
		t.Error("the merge has lost her helper")
	}
	s.in(in, Accepted, "village", "vol", &SupportSettled{Call: call.Event})
	settled := s.withMerged().SupportOver()
	s.split(inc2)
	if own, _ := s.state.Incident(inc2); !settled || !own.SupportOver() {
		t.Errorf("settled while merged: %v; afterwards: %+v", settled, own.Support)
	}
}

func TestTheCallerOrTheDeskSettlesACall(t *testing.T) {
	for _, who := range []Subject{loneVolunteer, deskMan, {Person: "officer", Roles: []Role{Officer}}} {
		for _, callIsLate := range []bool{false, true} {
			s := newStory(t)
			s.raise("abduction")
			may := who.Person != "officer"
			offered := func() bool { return slices.Contains(s.rules.Next(who, s.now()).May, KindSupportSettled) }
			call := s.event("village", loneVolunteer.Person, &SupportRequested{})
			if !callIsLate {
				s.record(call)
				if offered() != may {
					t.Errorf("offered to %s: %v", who.Person, !may)
				}
			}
			s.record(s.event("post", who.Person, &SupportSettled{Call: call.ID}))
			if callIsLate {
				s.record(call)
			}
			i := s.now()
			rings, holdsBack := i.SupportDue(&i.Support[0], call.At), i.RecentSupportCall(loneVolunteer, i.Support[0].At) != nil
			if rings == may || holdsBack == may || offered() {
				t.Errorf("by %s, late %v: rings %v, holds her next call back %v, offered %v", who.Person, callIsLate, rings, holdsBack, offered())
			}
			if said := i.AllSaidFine() != nil; said != (who.Person == loneVolunteer.Person) {
				t.Errorf("by %s: she said that she is fine: %v", who.Person, said)
			}
		}
	}
}
