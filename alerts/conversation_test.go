package alerts

import (
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

var (
	resident  = Subject{Person: "resident:ren", Roles: []Role{Reporter}, Kind: Village}
	resident2 = Subject{Person: "resident:gao", Roles: []Role{Reporter}, Kind: Village}
	colleague = Subject{Person: "grid3", Roles: []Role{GridWorker}, Home: "village", Kind: Village}
)

// newConversationStory has a quarrel from a resident's phone, which the grid worker has taken.
func newConversationStory(t *testing.T) *story {
	s := newStory(t)
	s.rules = newReferralStory(t).rules
	s.rules.Moves[KindReferred] = Move{By: []Role{GridWorker, Dispatcher}}
	for _, k := range []Kind{KindAccepted, KindStepped} {
		s.rules.Moves[k] = Move{By: append([]Role{Mediator}, s.rules.Moves[k].By...)}
	}
	s.report(inc, resident.Person, Raised{Note: "楼上漏水"}, "no")
	s.tell(Accepted, "village", "grid", &Responded{Step: KindAccepted})
	return s
}

func workerInfo(p PersonID) ResponderInfo {
	return map[PersonID]ResponderInfo{"grid": {Name: "周敏", Roles: []Role{GridWorker}}, "vol": {Name: "林晓", Roles: []Role{Informant}}}[p]
}

// letters fails unless who is shown just these words in the conversations of i.
func (s *story) letters(who Subject, i *Incident, want ...string) {
	s.t.Helper()
	shown, _ := s.rules.Redact(who, i)
	var got []string
	for _, c := range shown.Conversations {
		for _, m := range c.Messages {
			got = append(got, m.Words)
		}
	}
	if !slices.Equal(got, want) {
		s.t.Errorf("%s reads %q, want %q", who.Person, got, want)
	}
}

// mayWrite fails unless screens offer a message exactly if the station takes it.
func (s *story) mayWrite(who Subject, want bool) {
	s.t.Helper()
	i := s.withMerged()
	_, err := s.rules.ConversationFor(who, &Messaged{}, i)
	if offered := slices.Contains(s.rules.Next(who, i).May, KindMessaged); offered != want || want && err != nil || !want && err == nil && !i.Status.Closed() {
		s.t.Errorf("%s: a message is offered: %v, refused: %v; want %v", who.Person, offered, err, want)
	}
}

func TestAConversationIsApartFromTheThread(t *testing.T) {
	s := newConversationStory(t)
	s.tell(Accepted, "village", "grid", &Note{Words: "这家不好说话"})
	s.tell(Accepted, "village", "grid", &Messaged{Words: "您几点在家"})
	s.tell(Accepted, "village", resident.Person, &Messaged{Words: "晚上都在"})
	for _, who := range []Subject{resident, gridWorker, deskMan} {
		s.letters(who, s.now(), "您几点在家", "晚上都在")
		s.mayWrite(who, true)
	}
	for _, who := range []Subject{colleague, kiosk, neighbour, powerMan} {
		s.letters(who, s.now())
		s.mayWrite(who, false)
	}
	s.reads(resident)
	s.reads(colleague, "这家不好说话")
	s.tell(Forbidden, "village", kiosk.Person, &Messaged{Words: "算了"})

	s.tell(Accepted, "village", "grid", &Referred{Department: "power", Reason: "电线也泡了"})
	s.letters(powerMan, s.now(), "您几点在家", "晚上都在")
	s.tell(Accepted, "post", "shi", &Replied{Department: "power", Step: ReplyReturned, Words: "不归我们"})
	s.letters(powerMan, s.now())
	s.tell(Accepted, "village", "grid", &Responded{Step: KindReleased})
	s.letters(gridWorker, s.now())
	s.mayWrite(gridWorker, false)
}

func TestTheReceiptSaysWhoHasItAndHowItCameOut(t *testing.T) {
	s := newConversationStory(t)
	s.tell(Accepted, "village", "vol", &Responded{Step: KindAccepted})
	progress := func() *ShownProgress {
		shown, _ := s.rules.Show(resident, s.now(), workerInfo, nil)
		return shown.Progress
	}
	want := &ShownProgress{Village: true, With: []ShownHandler{{Role: Informant, person: "vol"}, {Name: "周敏", Role: GridWorker, person: "grid"}}}
	if diff := cmp.Diff(want, progress(), cmp.AllowUnexported(ShownHandler{})); diff != "" {
		t.Error(diff)
	}
	s.tell(Accepted, "village", "grid", &Feedback{Words: "说和了", Done: "agreed", Evidence: []Evidence{{Kind: EvidenceWords, Words: "说和了"}}})
	s.dueAfter(0, &Resolved{})
	if got := progress().Outcome; got != "agreed" {
		t.Errorf("outcome %q", got)
	}
	s.mayWrite(resident, false)
	s.mayWrite(gridWorker, false)
}

func TestAVisitAsksForTheAddress(t *testing.T) {
	s := newConversationStory(t)
	of := func(who Subject) ShownConversation { return s.shownTo(who).Conversations[0] }
	seven := s.clock.Add(4 * time.Hour)
	if of(resident).AsksAddress {
		t.Error("the address is asked for without a visit")
	}
	s.tell(Forbidden, "village", resident.Person, &Messaged{Visit: &seven})
	s.tell(Accepted, "village", "grid", &Messaged{Visit: &seven})
	if c := of(resident); !c.AsksAddress || !time.Time(*c.Visit).Equal(seven) {
		t.Errorf("after a visit was announced: %+v", c)
	}
	s.tell(Forbidden, "village", "grid", &Messaged{Address: "别处"})
	s.tell(Accepted, "village", resident.Person, &Messaged{Address: "东三排 5 号"})
	if own, hers := of(resident), of(gridWorker); own.AsksAddress || own.Address != "" || hers.Address != "东三排 5 号" {
		t.Errorf("he is shown %+v, she %+v", own, hers)
	}
	s.tell(Accepted, "village", "grid", &Messaged{NoVisit: true})
	if of(resident).Visit != nil {
		t.Error("the visit stands after it was called off")
	}
	s.tell(Accepted, "village", "grid", &Messaged{Visit: &seven})
	s.tell(Accepted, "village", "grid", &Feedback{Words: "说和了", Done: "agreed", Evidence: []Evidence{{Kind: EvidenceWords, Words: "说和了"}}})
	s.dueAfter(0, &Resolved{})
	s.tell(Accepted, "post", "li", &Reopened{Reason: "x"})
	if of(resident).Visit != nil {
		t.Error("the visit of an earlier round stands after a reopening")
	}
}

func TestTheWorkerHasHisNumberOnlyWhileHeAgrees(t *testing.T) {
	s := newConversationStory(t)
	rings := func(who Subject, want bool) {
		t.Helper()
		i := *s.now()
		i.Caller = &Caller{Number: "13800000000"}
		if n := s.rules.Next(who, &i); (n.Numbers[inc].Number != "") != want || n.Caller != nil {
			t.Errorf("%s has %+v, want the number: %v", who.Person, n, want)
		}
	}
	rings(gridWorker, false)
	s.tell(Forbidden, "village", "grid", &Messaged{MayRing: new(true)})
	s.tell(Accepted, "village", resident.Person, &Messaged{MayRing: new(true)})
	rings(gridWorker, true)
	rings(colleague, false)
	s.tell(Accepted, "village", resident.Person, &Messaged{MayRing: new(false)})
	rings(gridWorker, false)
}

func TestEachReporterKeepsHisOwnConversationThroughAMerge(t *testing.T) {
	s := newConversationStory(t)
	s.report(inc2, resident2.Person, Raised{Note: "楼下天天砸门"}, "no")
	s.tell(Accepted, "village", resident.Person, &Messaged{Words: "楼下的话"})
	s.merge(inc2, inc)
	s.in(inc2, Accepted, "village", resident2.Person, &Messaged{Words: "楼上的话"})
	if m, err := s.rules.ConversationFor(gridWorker, &Messaged{To: inc2}, s.withMerged()); err != nil || m.ID != inc2 {
		t.Fatalf("to the second reporter: %v", err)
	}
	if _, err := s.rules.ConversationFor(resident, &Messaged{To: inc2}, s.withMerged()); err == nil {
		t.Error("one reporter writes to the other")
	}
	s.in(inc2, Accepted, "village", "grid", &Messaged{Words: "给楼上的"})
	second, _ := s.state.Incident(inc2)
	s.letters(resident, s.withMerged(), "楼下的话")
	s.letters(resident2, second, "楼上的话", "给楼上的")
	s.letters(gridWorker, s.withMerged(), "楼下的话", "楼上的话", "给楼上的")
	if !slices.Contains(s.rules.Next(resident2, second).May, KindMessaged) {
		t.Error("the second reporter can no longer write")
	}
	if p := s.rules.ProgressFor(s.withMerged(), second, workerInfo); p == nil || len(p.With) != 1 {
		t.Errorf("the second reporter is told %+v", p)
	}
	s.split(inc2)
	s.letters(gridWorker, s.withMerged(), "楼下的话")
}

func TestTheVillageLosesAConversationWithTheIncident(t *testing.T) {
	s := newConversationStory(t)
	s.tell(Accepted, "village", resident.Person, &Messaged{Words: "他昨天动手了", MayRing: new(true)})
	s.tell(Accepted, "village", resident.Person, &Asked{Answers: map[string]string{"blows": "yes"}})
	s.letters(gridWorker, s.now())
	s.mayWrite(gridWorker, false)
	s.mayWrite(deskMan, true)
	if shown, _ := s.rules.Show(kiosk, s.now(), workerInfo, nil); shown.Progress != nil {
		t.Errorf("the kiosk is told %+v", shown.Progress)
	}
	s.correct(Accepted, Corrected{Category: "domestic"})
	s.letters(resident, s.now())
	s.mayWrite(resident, false)
	s.mayWrite(deskMan, false)
}
