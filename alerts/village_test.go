package alerts

import (
	"slices"
	"testing"
	"time"
)

// newVillageStory has a category that villages settle themselves: "leak".
func newVillageStory(t *testing.T) *story {
	s := newStory(t)
	choices := func(ids ...string) (list []Coded) {
		for _, id := range ids {
			list = append(list, Coded{id, Text{id, id}})
		}
		return list
	}
	s.rules.Categories["leak"] = Category{Name: Text{"漏水", "leak"}, Grade: Grade4, Template: Template{
		Level: LevelVillage, Village: []VillageTier{{Tell: []Role{GridWorker}}},
		Asks:     []Question{{ID: "blows", Name: Text{"动手", "blows"}, Choices: choices("yes", "no"), Post: []string{"yes"}}, {ID: "where", Name: Text{"在哪", "where"}}},
		Codes:    []Outcome{{Coded: choices("agreed")[0]}},
		Evidence: []EvidenceKind{EvidenceWords},
	}}
	if err := s.rules.Check(); err != nil {
		t.Fatal(err)
	}
	s.raise("leak")
	return s
}

var (
	gridWorker = Subject{Person: "grid", Roles: []Role{GridWorker}, Home: "village", Kind: Village}
	elsewhere  = Subject{Person: "grid2", Roles: []Role{GridWorker}, Home: "village2", Kind: Village}
	neighbour  = Subject{Person: "vol", Roles: []Role{Volunteer}, Home: "village", Kind: Village}
)

func (s *story) offers(who Subject, want bool) {
	s.t.Helper()
	shown, ok := s.rules.Redact(who, s.now())
	if shown.Offered != want || want && (!ok || shown.Mine == nil || shown.Mine.Note == "") {
		s.t.Fatalf("%s: offered %v (known: %v, mine: %+v), want %v", who.Person, shown.Offered, ok, shown.Mine, want)
	}
}

// dueAfter records the event that a post's station makes by itself, if one is due.
func (s *story) dueAfter(d time.Duration, want Body) {
	s.t.Helper()
	i := s.now()
	got, ok := s.rules.DueCourseEvent(i, s.clock.Add(d))
	if next := s.rules.Header(i).NextCourseCheck; ok && next.After(s.clock.Add(d)) {
		s.t.Errorf("due before the next check at %v", next)
	}
	if ok != (want != nil) || ok && got.Kind() != want.Kind() {
		s.t.Fatalf("due: %v, want %v", got, want)
	}
	if ok {
		s.tell(Accepted, "post", "", got)
	}
}

func TestAVillageSettlesItsOwn(t *testing.T) {
	s := newVillageStory(t)
	s.offers(gridWorker, false) // nobody knows yet whether there were blows
	s.tell(Accepted, "village", "kiosk:village", &Asked{Answers: map[string]string{"blows": "no"}})
	s.offers(gridWorker, true)
	if shown, _ := s.rules.Redact(Subject{Person: "li", Roles: []Role{Dispatcher}, Kind: PolicePost}, s.now()); !shown.InVillage {
		t.Error("the desk does not see that the village settles it")
	}
	for _, who := range []Subject{elsewhere, neighbour} {
		if _, ok := s.rules.Redact(who, s.now()); ok {
			t.Errorf("%s knows of it", who.Person)
		}
	}
	s.dueAfter(time.Hour, nil)
	s.tell(Accepted, "village", "grid", &Responded{Step: KindAccepted})
	s.offers(gridWorker, true)
	s.tell(Accepted, "village", "grid", &Feedback{Words: "换了阀门", Done: "agreed"})
	s.dueAfter(time.Minute, nil) // the category requires words
	s.tell(Forbidden, "post", "", &Resolved{Code: "agreed", Evidence: []Evidence{words}})
	s = newVillageStory(t)
	s.tell(Accepted, "village", "kiosk:village", &Asked{Answers: map[string]string{"blows": "no"}})
	s.tell(Accepted, "village", "grid", &Feedback{Words: "换了阀门", Done: "agreed", Evidence: []Evidence{words}})
	s.tell(Forbidden, "village", "", &Resolved{Code: "agreed"}) // a village's station signs no decisions
	s.dueAfter(time.Minute, nil)                                // refused once: a desk decides
	s = newVillageStory(t)
	s.tell(Accepted, "village", "kiosk:village", &Asked{Answers: map[string]string{"blows": "no"}})
	s.tell(Accepted, "village", "grid", &Feedback{Words: "换了阀门", Done: "agreed", Evidence: []Evidence{words}})
	s.dueAfter(time.Minute, &Resolved{})
	s.status(StatusResolved)
	s.offers(gridWorker, false)
}

func TestAStationResolvesOnlyWhatTheVillageSaid(t *testing.T) {
	for name, settle := range map[string]func(*story){
		"an officer said it": func(s *story) {
			s.tell(Accepted, "post", "officer", &Feedback{Words: "x", Done: "agreed", Evidence: []Evidence{words}})
		},
		"another village said it": func(s *story) {
			s.tell(Accepted, "village2", "grid", &Feedback{Words: "x", Done: "agreed", Evidence: []Evidence{words}})
		},
		"the township took it": func(s *story) {
			s.settle()
			s.tell(Accepted, "post", "li", &LevelChanged{Level: LevelTownship, Reason: "x"})
		},
		"there were blows after all": func(s *story) {
			s.settle()
			s.tell(Accepted, "post", "li", &Asked{Answers: map[string]string{"blows": "yes"}})
		},
		"it was taken back": func(s *story) { s.settle(); s.tell(Accepted, "village", "grid", &Feedback{Words: "又漏了"}) },
		"it got an alarm":   func(s *story) { s.settle(); s.tell(Accepted, "post", "li", &WaveCalled{Number: 1, Ring: 1000}) },
	} {
		t.Run(name, func(t *testing.T) {
			s := newVillageStory(t)
			s.tell(Accepted, "village", "kiosk:village", &Asked{Answers: map[string]string{"blows": "no"}})
			settle(s)
			s.dueAfter(time.Minute, nil)
			s.tell(Forbidden, "post", "", &Resolved{Code: "agreed"})
		})
	}
	t.Run("another code", func(t *testing.T) {
		s := newVillageStory(t)
		c := s.rules.Categories["leak"]
		c.Codes = append(slices.Clone(c.Codes), Outcome{Coded: Coded{"court", Text{"法院", "court"}}})
		s.rules.Categories["leak"] = c
		s.tell(Accepted, "village", "kiosk:village", &Asked{Answers: map[string]string{"blows": "no"}})
		s.settle()
		s.tell(Forbidden, "post", "", &Resolved{Code: "court"})
	})
}

func (s *story) settle() {
	s.t.Helper()
	s.tell(Accepted, "village", "grid", &Feedback{Words: "换了阀门", Done: "agreed", Evidence: []Evidence{words}})
}

func TestWhatAVillageDoesNotSettleGoesUp(t *testing.T) {
	s := newVillageStory(t)
	s.tell(Accepted, "village", "kiosk:village", &Asked{Answers: map[string]string{"blows": "no"}})
	s.dueAfter(3*time.Hour, nil)
	s.dueAfter(5*time.Hour, &LevelChanged{})
	if got := s.rules.LevelOf(s.now()); got != LevelTownship {
		t.Fatalf("level %s", got)
	}
	s.offers(gridWorker, false)
	if shown, ok := s.rules.Redact(gridWorker, s.now()); !ok || shown.Mine != nil || shown.ShownCourse != nil {
		t.Errorf("the village has to learn that it is the township's, and no more: %v %+v", ok, shown.Mine)
	}
	s.tell(Accepted, "post", "li", &LevelChanged{Level: LevelVillage, Reason: "请村里先看"}) // and back
	s.offers(gridWorker, true)
	s.tell(Accepted, "village", "grid", &Responded{Step: KindAccepted})
	s.tell(Accepted, "village", "grid", &Returned{Reason: "要水务来"})
	s.dueAfter(0, &LevelChanged{})
	if got := s.rules.LevelOf(s.now()); got != LevelTownship {
		t.Fatalf("level %s", got)
	}
	s.tell(Accepted, "post", "li", &LevelChanged{Level: LevelVillage, Reason: "水务来过了"})
	s.dueAfter(3*time.Hour, nil) // the village has its time again
	s.dueAfter(5*time.Hour, &LevelChanged{})
}

// Whoever presses the button by mistake and undoes it has not taken the incident; a desk that registers it has not either.
func TestOnlyWorkKeepsAnIncidentInTheVillage(t *testing.T) {
	s := newVillageStory(t)
	s.tell(Accepted, "village", "kiosk:village", &Asked{Answers: map[string]string{"blows": "no"}})
	s.tell(Accepted, "post", "li", &Registered{})
	s.tell(Accepted, "village", "grid", &Responded{Step: KindAccepted})
	s.dueAfter(5*time.Hour, nil)
	s.tell(Accepted, "village", "grid", &Responded{Step: KindReleased})
	s.dueAfter(5*time.Hour, &LevelChanged{})
}

func TestWhoeverDoesNotWantTheVillageToKnow(t *testing.T) {
	s := newVillageStory(t)
	s.tell(Accepted, "village", "kiosk:village", &Asked{Answers: map[string]string{"blows": "yes"}})
	s.tell(Accepted, "post", "li", &LevelChanged{Level: LevelVillage, Reason: "x"}) // not even then
	if _, ok := s.rules.Redact(gridWorker, s.now()); ok {
		t.Error("the village knows of it")
	}
	s.dueAfter(5*time.Hour, nil)
}

func TestWhatTheDeskTakesForAVillageIsItsOwnUntilThePlaceMoves(t *testing.T) {
	s := newStory(t)
	s.rules.Categories["lamp"] = Category{Name: Text{"灯", "lamp"}, Grade: Grade4, Template: Template{Level: LevelVillage, Village: []VillageTier{{Tell: []Role{GridWorker}}}}}
	e := s.event("post", "li", &Raised{Category: "lamp", Grade: Grade4, Place: Place{Point: &scene, Grid: "east"}, Note: "灯不亮", Source: FromPatrol})
	e.Client = ClientForHome("village")
	if v := s.record(e); !v.Accepted() {
		t.Fatal(v.Code)
	}
	s.offers(gridWorker, true)
	s.offers(elsewhere, false)
	s.offers(Subject{Person: "grid4", Roles: []Role{GridWorker}, Home: "post", Kind: PolicePost}, true)
	if s.rules.reports("kiosk:village", s.now()) {
		t.Error("the village's kiosk speaks for the desk")
	}
	s.tell(Accepted, "post", "li", &Corrected{Place: &Place{Point: &scene, Grid: "east", Words: "村口"}})
	s.offers(gridWorker, true)
	s.tell(Accepted, "post", "li", &Corrected{Place: &Place{Point: &scene, Grid: "west"}})
	s.offers(gridWorker, false)
}
