package alerts

import (
	"slices"
	"testing"
	"time"
)

func TestALiaisonComesBeforeTheStreet(t *testing.T) {
	got := withStreetTier([]VillageTier{{[]Role{CourtLiaison}, time.Hour}, {Tell: []Role{Informant, GridWorker}}}, 4*time.Hour)
	if len(got) != 3 || got[0].Within != time.Hour || !slices.Equal(got[1].Tell, []Role{Informant}) {
		t.Errorf("the tiers are %v", got)
	}
}

// A delivery that was due in a week stood among today's tasks.
func TestADeadlineIsDueOnItsLastDay(t *testing.T) {
	s := newVillageStory(t)
	last := s.clock.AddDate(0, 0, 7)
	s.tell(Accepted, "post", "li", &Wished{At: s.clock, Until: &last})
	if got := s.now().appointments(s.now()); len(got) != 1 || !got[0].At.Equal(last) {
		t.Errorf("the tasks are %v", got)
	}
}

func TestWhoeverReferredAMatterLearnsThatItIsReopened(t *testing.T) {
	s := newReferralStory(t)
	s.rules.Moves[KindReferred] = Move{By: []Role{GridWorker}}
	s.tell(Accepted, "village", "grid", &Responded{Step: KindAccepted})
	s.tell(Accepted, "village", "grid", &Referred{Department: "power", Reason: "路灯不亮"})
	s.tell(Accepted, "post", "li", &Resolved{Code: "agreed", Words: "修好了"})
	s.tell(Accepted, "post", "zhao", &Reopened{Reason: "还不亮"})
	if s.sees(gridWorker, true).Mine == nil {
		t.Error("her phone does not list it")
	}
}
