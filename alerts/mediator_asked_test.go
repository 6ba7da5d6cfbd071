package alerts

import (
	"testing"
	"time"
)

var townshipMediator = Subject{Person: "song", Roles: []Role{Mediator}, Home: "post", Kind: PolicePost}

// newMediationStory has a quarrel in which the grid worker has asked for a mediator.
func newMediationStory(t *testing.T) *story {
	s := newConversationStory(t)
	ask := &MediatorAsked{People: []PersonID{"song"}}
	s.tell(Forbidden, "village", "grid", ask) // the category has nothing for a mediator yet
	s.changeRules(func(categories map[string]Category) {
		c := categories["leak"]
		c.Village = []VillageTier{{Tell: []Role{GridWorker, Mediator}}}
		c.Steps = []StepRow{{ID: "agreement", Name: Text{"协议", "agreement"}, By: []Role{Mediator}}}
		categories["leak"] = c
	})
	s.sees(townshipMediator, false)
	s.tell(Forbidden, "village", "vol", ask)
	s.tell(Accepted, "village", "grid", ask)
	s.tell(Stands, "village", "grid", ask)
	return s
}

func TestAMediatorWhoIsAskedJoins(t *testing.T) {
	s := newMediationStory(t)
	if shown := s.sees(townshipMediator, true); !shown.Offered || shown.MediatorAsked == nil {
		t.Errorf("the mediator is shown %+v", shown)
	}
	s.letters(townshipMediator, s.now())
	s.tell(Accepted, "post", "song", &Responded{Step: KindAccepted})
	if s.shownTo(gridWorker).MediatorAsked != nil {
		t.Error("a mediator is still asked for")
	}
	s.dueAfter(5*time.Hour, nil)
	s.tell(Accepted, "post", "song", &Stepped{Step: "agreement"})
}

func TestWithoutAMediatorItGoesToTheTownship(t *testing.T) {
	s := newMediationStory(t)
	s.dueAfter(3*time.Hour, nil)
	s.dueAfter(4*time.Hour, &LevelChanged{})
	if b := s.now().Log[len(s.now().Log)-1].Event.Body.(*LevelChanged); b.Reason != ReasonNoMediator {
		t.Errorf("passed on as %q", b.Reason)
	}
	s.dueAfter(5*time.Hour, nil)
}

func TestSheMayStillSettleItAfterAskingForAMediator(t *testing.T) {
	s := newMediationStory(t)
	s.tell(Accepted, "village", "grid", &Feedback{Words: "说和了", Done: "agreed", Evidence: []Evidence{{Kind: EvidenceWords, Words: "说和了"}}})
	s.dueAfter(0, &Resolved{})
}

func TestBlowsKeepAQuarrelFromTheMediatorWhoWasAsked(t *testing.T) {
	s := newMediationStory(t)
	s.tell(Accepted, "village", resident.Person, &Asked{Answers: map[string]string{"blows": "yes"}})
	s.sees(townshipMediator, false)
}

func TestTheReporterLearnsThatItWentUpEndedInWritingAndWasReopened(t *testing.T) {
	s := newMediationStory(t)
	told := func(township, written, reopened bool) {
		t.Helper()
		i := s.now()
		if p := s.rules.ProgressFor(i, i, workerInfo); p.Township != township || p.Written != written || p.Reopened != reopened {
			t.Errorf("told %+v", p)
		}
	}
	signed := []Evidence{{Kind: EvidenceAgreement, Words: "退回一垄"}, words}
	told(false, false, false)
	s.tell(Accepted, "post", "song", &Responded{Step: KindAccepted})
	s.tell(Accepted, "post", "song", &Stepped{Step: "agreement", Evidence: signed})
	s.tell(Accepted, "post", "li", &LevelChanged{Level: LevelTownship, Reason: "x"})
	told(true, false, false)
	s.tell(Accepted, "post", "li", &Resolved{Code: "agreed"})
	told(true, true, false)
	s.tell(Accepted, "post", "li", &Reopened{Reason: "x"})
	told(true, false, true)
}

func TestACorrectionEndsTheRequestForAMediator(t *testing.T) {
	s := newMediationStory(t)
	s.rules.Categories["pipe"] = s.rules.Categories["leak"]
	s.correct(Accepted, Corrected{Category: "pipe"})
	if due := s.rules.mediatorDue(s.now()); !due.IsZero() {
		t.Errorf("it goes to the township at %v for want of a mediator", due)
	}
}
