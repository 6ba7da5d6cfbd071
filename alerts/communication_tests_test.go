package alerts

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

func testStory(t *testing.T) *story {
	s := newStory(t)
	c := s.rules.Categories["abduction"]
	s.rules.Categories["test"] = Category{
		Name: Text{"通信测试", "Communication test"}, Test: true, Grade: Grade4, Rings: []float64{CountyRing}, Wakes: c.Wakes, Card: Card{What: "通信测试"},
		Template: Template{Codes: []Outcome{{Coded: Coded{ID: "tested", Name: Text{"测试结束", "Over"}}}}},
	}
	if err := s.rules.Check(); err != nil {
		t.Fatal(err)
	}
	return s
}

func calledTest(r *Rules, drill bool) *Raised {
	place, c := scene, r.Categories["test"]
	return &Raised{Category: "test", Grade: c.Grade, Place: Place{Point: &place}, Ring: c.Rings[0], Card: c.Card, Source: FromPatrol, Drill: drill}
}

// Only dispatchers start a test, and only as a drill. It ends by itself, is archived without a follow-up call, and
// its results list everybody called, by home station and name.
func TestACommunicationTestLeavesASheet(t *testing.T) {
	s := testStory(t)
	s.tell(Forbidden, "post", "vol", calledTest(s.rules, true))
	s.tell(Forbidden, "post", "li", calledTest(s.rules, false))
	s.tell(Accepted, "post", "li", calledTest(s.rules, true))
	if body, due := s.rules.DueCourseEvent(s.now(), s.clock.Add(TestDuration-time.Minute)); due {
		t.Fatalf("%v while people may still answer", body)
	}
	s.tell(Accepted, "village", "", &TestHeard{Reached: []PersonID{"zhou"}})
	s.clock = s.clock.Add(TestDuration)
	over, due := s.rules.DueCourseEvent(s.now(), s.clock)
	if !due {
		t.Fatal("it goes on for ever")
	}
	s.tell(Forbidden, "village", "", over) // a village station cannot end it
	s.tell(Accepted, "post", "", over)
	if i := s.now(); i.AlarmOpen() || !i.Status.Closed() {
		t.Fatalf("it is %s, its alarm open: %v", i.Status, i.AlarmOpen())
	}
	s.tell(Accepted, "village", "", &TestHeard{Answered: []PersonID{"zhou", "vol"}}) // answered after the end
	s.tell(Accepted, "post", "", &TestHeard{Reached: []PersonID{"vol"}})             // received on a second device there

	lives := func(home StationID, p PersonID, role Role) Listener {
		return Listener{Subject: Subject{Person: p, Roles: []Role{role}, Station: home}}
	}
	got := s.rules.TestSheet(s.now(), []Listener{
		lives("village", "zhou", GridWorker), lives("village", "vol", Volunteer), lives("village", "ren", Auditor), lives("post", "officer", Officer), lives("village", "gao", Volunteer),
	}, []TestReceipt{{Person: "gao"}})
	want := []TestRow{
		{"officer", "post", false, false}, {"gao", "village", true, false}, {"vol", "village", true, true}, {"zhou", "village", true, true},
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
	if b, ok := s.rules.DueCourseEvent(s.now(), s.clock.Add(s.rules.Archive)); !ok || b.Kind() != KindArchived {
		t.Errorf("not put away: %v", b)
	}
}

// Other incidents take no test results, and no station may end them.
func TestOnlyATestHasASheet(t *testing.T) {
	s := testStory(t)
	s.raise("abduction")
	s.tell(NotOpen, "village", "", &TestHeard{Reached: []PersonID{"vol"}})
	s.tell(Forbidden, "post", "", &Resolved{Code: "tested"})
}

// A scheduled test sounds, as a drill; other rounds have no alarm.
func TestATestComesByItself(t *testing.T) {
	s := testStory(t)
	s.rules.Rounds = []Round{{ID: "monthly", Category: "test", Grid: "xinzhuang", Words: "每月测试", Every: 1, At: 8 * time.Hour}}
	if err := s.rules.Check(); err != nil {
		t.Fatal(err)
	}
	place := scene
	body := s.rules.RoundsDue(time.Date(2026, 3, 2, 1, 0, 0, 0, time.UTC))[0].Raised(s.rules, Place{Point: &place})
	earnest := *body
	earnest.Drill = false
	s.tell(Forbidden, "post", "", &earnest)
	s.tell(Accepted, "post", "", body)
	if i := s.now(); !i.AlarmOpen() || !i.Raised.Drill || len(s.hears(i, at("vol", 9000, Volunteer), 0)) != 1 {
		t.Errorf("alarm %v, drill %v", i.AlarmOpen(), i.Raised.Drill)
	}
}

// Rules are refused if a test could not end by itself or would keep calling people.
func TestTablesOfATestAreChecked(t *testing.T) {
	for want, spoil := range map[string]func(*Category){
		"test.rings":    func(c *Category) { c.Rings = nil },
		"test.grade":    func(c *Category) { c.Grade = Grade1 },
		"test.codes":    func(c *Category) { c.Codes = nil },
		"no evidence":   func(c *Category) { c.Evidence = []EvidenceKind{EvidencePhoto} },
		"can need no s": func(c *Category) { c.Steps = []StepRow{{ID: "x", Name: Text{"x", "x"}, Needed: true}} },
	} {
		s := testStory(t)
		c := s.rules.Categories["test"]
		spoil(&c)
		s.rules.Categories["test"] = c
		if err := s.rules.Check(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", want, err)
		}
	}
}

// However many people a station has, each event fits an envelope and nobody is missing.
func TestASheetComesInParts(t *testing.T) {
	var heard []TestReceipt
	for n := range 250 {
		heard = append(heard, TestReceipt{Person: PersonID(fmt.Sprintf("p%d", n)), Answered: n%2 == 0})
	}
	n := 0
	for _, b := range NewTestHeard(heard) {
		var p problems
		b.check(&p)
		if len(p) > 0 {
			t.Error(p)
		}
		n += len(b.Reached) + len(b.Answered)
	}
	if n != len(heard) {
		t.Errorf("%d of %d", n, len(heard))
	}
}

// A person in a drill can be assigned to a real alarm.
func TestADrillBindsNobody(t *testing.T) {
	s := newStory(t)
	place := scene
	drill := &Raised{Category: "abduction", Grade: Grade1, Place: Place{Point: &place}, Ring: 1000, Wanted: 3, Card: s.rules.Categories["abduction"].Card, Source: FromPatrol, Drill: true}
	e := s.event("post", "li", drill)
	e.Incident = inc2
	s.record(e)
	sent := s.event("post", "li", &Assigned{Person: "officer"})
	sent.Incident, sent.Prev, sent.Saw = inc2, []Hash{e.ID}, Hash{}
	if v := s.record(sent); !v.Accepted() {
		t.Fatal(v)
	}
	s.raise("abduction")
	s.tell(Accepted, "post", "li", &Assigned{Person: "officer"})
	other, _ := s.state.Incident(inc2)
	if other.KeepsBusy("officer") {
		t.Error("he counts as busy")
	}
}
