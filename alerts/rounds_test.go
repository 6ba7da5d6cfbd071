package alerts

import (
	"strings"
	"testing"
	"time"
)

// A round is due at its time of day in the county's time zone, and becomes one incident whichever station raises it.
func TestRoundsComeByThemselves(t *testing.T) {
	s := newStory(t)
	s.rules.Rounds = []Round{{ID: "lanes", Category: "hazard", Grid: "xinzhuang", Words: "查看通道", Every: 2, At: 8 * time.Hour}}
	if err := s.rules.Check(); err != nil {
		t.Fatal(err)
	}
	names := map[string]bool{}
	eve := time.Date(2026, 2, 28, 16, 0, 0, 0, time.UTC) // midnight in the county
	for hour := range 4 * 24 {
		for _, d := range s.rules.RoundsDue(eve.Add(time.Duration(hour) * time.Hour)) {
			if hour%24 < 8 {
				t.Fatalf("%s at %d o'clock", d.Name, hour%24)
			}
			names[d.Name] = true
		}
	}
	if len(names) != 2 {
		t.Errorf("in four days came %v, every other one was wanted", names)
	}

	due := s.rules.RoundsDue(time.Date(2026, 3, 2, 1, 0, 0, 0, time.UTC))
	if len(due) == 0 {
		due = s.rules.RoundsDue(time.Date(2026, 3, 3, 1, 0, 0, 0, time.UTC))
	}
	at := scene
	body := due[0].Raised(s.rules, Place{Point: &at, Radius: 450})
	s.tell(Forbidden, "village", "", body) // village stations raise nothing automatically
	s.tell(Accepted, "post", "", body)
	s.tell(Same, "post", "", body) // the other post was as quick
	invented := *body
	invented.Round = "gossip/2026-03-01"
	e := s.event("post", "", &invented)
	e.Incident = inc2
	if v := s.record(e); v.Code != Forbidden {
		t.Errorf("a round that the tables do not have: %s", v.Code)
	}
	alarm := *body
	alarm.Ring = 1000
	e = s.event("post", "", &alarm)
	e.Incident = inc2
	if v := s.record(e); v.Code != Forbidden {
		t.Errorf("a station alarms people by itself: %s", v.Code)
	}

	// It is handled like others and ends with its check, since there is no reporter to call.
	s.rectified()
	s.tell(Accepted, "post", "zhao", &Verified{Passed: true})
	s.due()
	if b, ok := s.rules.DueCourseEvent(s.now(), s.clock.Add(31*24*time.Hour)); !ok || b.Kind() != KindArchived {
		t.Errorf("not put away: %v", b)
	}
	s.tell(Accepted, "post", "li", &Archived{})
}

func TestARoundThatCannotBe(t *testing.T) {
	r := testRules()
	r.Rounds = []Round{{ID: "a", Category: "abduction", Grid: "g", Words: "x", Every: 0, At: 25 * time.Hour}}
	said := r.Check().Error()
	for _, want := range []string{"sounds an alarm", "every: 0 is not", "at: 25h0m0s is not"} {
		if !strings.Contains(said, want) {
			t.Errorf("%q does not say %q", said, want)
		}
	}
}

func TestARoundHasOnePlaceOrOneTownship(t *testing.T) {
	for want, d := range map[string]Round{
		"grid: is missing": {}, "not both": {Grid: "g", Township: "t"}, "per_grid: needs township": {Grid: "g", PerGrid: true},
		"once for each village": {Township: "t", Category: "test"},
	} {
		r := testRules()
		r.Rounds, r.Categories["test"] = []Round{d}, Category{Test: true}
		if said := r.Check().Error(); !strings.Contains(said, want) {
			t.Errorf("%q does not say %q", said, want)
		}
	}
}
