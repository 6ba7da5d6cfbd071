package alerts

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
)

// newTierStory has a leak that is asked of the grid worker for an hour, of the grid leader for another, and then of the cadre.
func newTierStory(t *testing.T) *story {
	s := newVillageStory(t)
	c := s.rules.Categories["leak"]
	c.Village = []VillageTier{{Tell: []Role{GridWorker}, Within: time.Hour}, {Tell: []Role{GridLeader}, Within: time.Hour}, {Tell: []Role{VillageCadre}}}
	s.rules.Categories["leak"] = c
	if err := s.rules.Check(); err != nil {
		t.Fatal(err)
	}
	return s
}

// turns checks whose turns there are, each with the hours since the report; * marks the first of a period.
func (s *story) turns(want ...string) {
	s.t.Helper()
	var got []string
	for _, turn := range s.rules.VillageTurns(s.now()) {
		mark := ""
		if turn.First {
			mark = "*"
		}
		got = append(got, fmt.Sprintf("%s%s %.0f", mark, join(turn.Roles), turn.At.Sub(s.log[0].At).Hours()))
	}
	if strings.Join(got, ", ") != strings.Join(want, ", ") {
		s.t.Errorf("turns %q, want %q", got, want)
	}
}

func (s *story) later(d time.Duration) { s.clock = s.clock.Add(d) }

func TestAVillageIsAskedTierByTier(t *testing.T) {
	s := newTierStory(t)
	s.turns() // nobody knows yet whether there were blows
	s.later(3 * time.Hour)
	s.tell(Accepted, "village", "kiosk:village", &Asked{Answers: map[string]string{"blows": "no"}})
	s.turns("*grid_worker 3", "grid_leader 4", "village_cadre 5")
	leader := Subject{Person: "lead", Roles: []Role{GridLeader}, Home: "village", Kind: Village}
	s.offers(leader, true) // from the start
	if shown, _ := s.rules.Redact(leader, s.now()); len(shown.Turns) != 3 {
		t.Errorf("the village is shown the turns %v", shown.Turns)
	}
	s.dueAfter(2*time.Hour, nil) // the village has its time from when it was told

	// A mistake that is undone changes nothing, whoever really takes it ends the turns.
	s.later(90 * time.Minute)
	s.tell(Accepted, "village", "grid", &Responded{Step: KindAccepted})
	s.turns("*grid_worker 3", "grid_leader 4")
	s.tell(Accepted, "village", "grid", &Responded{Step: KindReleased})
	s.turns("*grid_worker 3", "grid_leader 4", "village_cadre 5")
	s.later(time.Hour)
	s.dueAfter(4*time.Hour, &LevelChanged{})
	s.turns("*grid_worker 3", "grid_leader 4", "village_cadre 5")
	s.later(time.Hour)
	s.tell(Accepted, "post", "li", &LevelChanged{Level: LevelVillage, Reason: "请村里再看"}) // all are asked again
	s.turns("*grid_worker 3", "grid_leader 4", "village_cadre 5", "*grid_worker 7", "grid_leader 8", "village_cadre 9")
}

// Who sees at once that it is not for the village need not take it first.
func TestAVillageHandsUpWhatItHasNotTaken(t *testing.T) {
	s := newTierStory(t)
	s.tell(Accepted, "village", "kiosk:village", &Asked{Answers: map[string]string{"blows": "no"}})
	for _, who := range []Subject{gridWorker, elsewhere} {
		if may := slices.Contains(s.rules.Next(who, s.now()).May, KindReturned); may != (who.Person == "grid") {
			t.Errorf("%s may hand it up: %v", who.Person, may)
		}
	}
	s.tell(Accepted, "village", "grid", &Returned{Reason: "beyond"})
	s.turns("*grid_worker 0")
	s.dueAfter(time.Minute, &LevelChanged{})
	if b, ok := s.log[len(s.log)-1].Event.Body.(*LevelChanged); !ok || b.Reason != ReasonReturned {
		t.Errorf("passed on with %+v", b)
	}

	s = newTierStory(t)
	s.tell(Accepted, "village", "kiosk:village", &Asked{Answers: map[string]string{"blows": "no"}})
	s.tell(Accepted, "village", "grid", &Responded{Step: KindAccepted})
	s.tell(Accepted, "village", "vol2", &Returned{Reason: "beyond"})
	s.dueAfter(5*time.Hour, nil) // somebody else works on it
}

func TestTiersThatCannotBe(t *testing.T) {
	for want, tiers := range map[string][]VillageTier{
		"take 4h0m0s, but what nobody takes goes to the township after 4h0m0s": {{Tell: []Role{GridWorker}, Within: 4 * time.Hour}, {Tell: []Role{GridLeader}}},
		"0.within: 0s leaves nobody time":                                      {{Tell: []Role{GridWorker}}, {Tell: []Role{GridLeader}}},
		"1.within: the last tier has until the clock answer":                   {{Tell: []Role{GridWorker}, Within: time.Hour}, {Tell: []Role{GridLeader}, Within: time.Hour}},
		"1.tell: grid_worker is there twice":                                   {{Tell: []Role{GridWorker}, Within: time.Hour}, {Tell: []Role{GridWorker}}},
		"0.tell: name the roles":                                               {{}},
		`there is no role "grid"`:                                              {{Tell: []Role{"grid"}}},
		"0.tell: volunteer is not in handles":                                  {{Tell: []Role{Volunteer}}},
	} {
		r := testRules()
		c := r.Categories["hazard"]
		c.Village = tiers
		r.Categories["hazard"] = c
		if err := r.Check(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v does not say %q", err, want)
		}
	}
}

func TestAMediatorWhomTheReporterTrustsIsAskedFirst(t *testing.T) {
	s := newTierStory(t)
	c := s.rules.Categories["leak"]
	c.Village = []VillageTier{{Tell: []Role{GridWorker}, Within: time.Hour}, {Tell: []Role{Mediator}}}
	c.Asks = append(c.Asks, Question{ID: "whom", Name: Text{"请谁", "whom"}, Chooses: Mediator})
	s.rules.Categories["leak"] = c
	if err := s.rules.Check(); err != nil {
		t.Fatal(err)
	}
	trusted := Subject{Person: "song", Roles: []Role{Mediator}, Home: "post", Kind: PolicePost}
	other := trusted
	other.Person = "zhang"
	s.tell(Accepted, "village", "kiosk:village", &Asked{Answers: map[string]string{"blows": "no", "whom": "song"}})
	s.offers(trusted, true)
	s.offers(gridWorker, true)
	if _, ok := s.rules.Redact(other, s.now()); ok {
		t.Error("another mediator of the post knows of it")
	}
	s.turns("*mediator 0", "grid_worker 1", "mediator 2")
	if turns := s.rules.VillageTurns(s.now()); turns[0].Person != "song" || turns[2].Person != "" {
		t.Errorf("turns: %+v", turns)
	}
	body, err := s.rules.Detach("leak", &Asked{Answers: map[string]string{"whom": "song"}}, nil)
	if err != nil || body.(*Asked).Answers["whom"] != "song" {
		t.Errorf("the record does not hold whom the reporter chose: %v, %v", body, err)
	}
}

func TestMediatorsOfAVillage(t *testing.T) {
	people := []Person{
		{ID: "a", Name: "甲", Home: "post", Roles: []Role{Mediator}}, {ID: "b", Name: "乙", Home: "village", Roles: []Role{Mediator}},
		{ID: "c", Name: "丙", Home: "village", Roles: []Role{GridWorker}}, {ID: "d", Home: "village", Roles: []Role{Mediator}},
		{ID: "e", Name: "戊", Home: "village2", Roles: []Role{Mediator}}, {ID: "f", Name: "己", Home: "village2", Grids: []string{"east"}, Roles: []Role{Mediator}},
	}
	var got string
	for _, p := range MediatorsAt("village", "east", people, func(s StationID) bool { return s == "post" }) {
		got += string(p.ID)
	}
	if got != "baf" {
		t.Errorf("%s may be chosen, want b, a and f", got)
	}
}
