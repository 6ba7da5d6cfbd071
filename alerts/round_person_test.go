package alerts

import (
	"strings"
	"testing"
	"time"
)

func TestPeopleTakeTurnsOnARound(t *testing.T) {
	r := testRules()
	lanes := Round{ID: "lanes", Category: "hazard", Grid: "east", Words: "x", On: []Weekday{"mon", "thu"}, At: 8 * time.Hour, Turn: []Role{GridWorker}}
	r.Rounds = []Round{lanes}
	if err := r.Check(); err != nil {
		t.Fatal(err)
	}
	people := []Person{
		{ID: "a", Home: "village", Roles: []Role{GridWorker}}, {ID: "b", Home: "far", Grids: []string{"east"}, Roles: []Role{GridWorker}},
		{ID: "c", Home: "far", Roles: []Role{GridWorker}}, {ID: "d", Home: "village", Roles: []Role{Volunteer}},
	}
	gridOf := func(s StationID) string { return map[StationID]string{"village": "east"}[s] }
	went := func(d *Directory) (got string) {
		for day := range 14 {
			at := time.Date(2026, 3, 2+day, 1, 0, 0, 0, time.UTC) // from a Monday on, nine in the morning in the county
			for _, due := range r.RoundsDue(at) {
				got += strings.ToLower(at.Weekday().String()[:3]) + " " + string(r.WhoGoes(due, people, d, at, gridOf)) + ", "
			}
		}
		return got
	}
	if got := went(nil); got != "mon a, thu b, mon a, thu b, " && got != "mon b, thu a, mon b, thu a, " {
		t.Errorf("went: %s", got)
	}
	shift := func(p PersonID, day int, duty Duty) Slot {
		return Slot{p, duty, time.Date(2026, 3, day, 0, 0, 0, 0, time.UTC), time.Date(2026, 3, day, 12, 0, 0, 0, time.UTC)}
	}
	roster := &Directory{Rosters: map[StationID][]Slot{"village": {shift("a", 1, DutyPatrol), shift("x", 2, DutyPatrol)}}}
	if got := went(roster); !strings.HasPrefix(got, "mon b, ") {
		t.Errorf("a is off duty on the first Monday, and went: %s", got)
	}

	lanes.Turn, lanes.Roster = nil, "post"
	r.Rounds = []Round{lanes}
	people = []Person{{ID: "chen", Roles: []Role{Officer}}, {ID: "li", Roles: []Role{Dispatcher}}}
	roster = &Directory{Rosters: map[StationID][]Slot{"post": {shift("chen", 2, DutyPatrol), shift("li", 2, DutyDispatcher), shift("li", 5, DutyDispatcher)}}}
	if got := went(roster); got != "mon chen, thu , mon , thu , " {
		t.Errorf("went by the roster: %s", got)
	}
}

// A station sends somebody on a round once, and on nothing else.
func TestAStationAssignsRoundsOnly(t *testing.T) {
	s := newStory(t)
	s.rules.Rounds = []Round{{ID: "lanes", Category: "hazard", Grid: "east", Words: "x", Every: 1, Turn: []Role{GridWorker}}}
	at := scene
	s.tell(Accepted, "post", "", s.rules.RoundsDue(s.clock)[0].Raised(s.rules, Place{Point: &at, Radius: 450}))
	s.tell(Forbidden, "village", "", &Assigned{Person: "grid"})
	s.tell(Accepted, "post", "", &Assigned{Person: "grid"})
	s.tell(Forbidden, "post", "", &Assigned{Person: "vol"})
	if shown, ok := s.rules.Redact(gridWorker, s.now()); !ok || !shown.Mine.Assigned || s.now().AwaitsWhoGoes() {
		t.Error("it is not among the work of whoever was sent")
	}
	s = newStory(t)
	s.raise("hazard")
	s.tell(Forbidden, "post", "", &Assigned{Person: "grid"})
}

func TestRoundsForNobody(t *testing.T) {
	for want, d := range map[string]Round{
		`"monday" is no day; write mon, tue`:               {On: []Weekday{"monday"}},
		"give every (days between) or on":                  {On: []Weekday{"mon"}, Every: 2},
		"give roster (who is on duty there) or turn":       {Every: 1, Roster: "post", Turn: []Role{GridWorker}},
		"turn: volunteer may not handle hazard; there are": {Every: 1, Turn: []Role{Volunteer}},
		`turn: there is no role "grid"`:                    {Every: 1, Turn: []Role{"grid"}},
	} {
		d.ID, d.Category, d.Grid, d.Words = "a", "hazard", "east", "x"
		r := testRules()
		r.Rounds = []Round{d}
		if err := r.Check(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v does not say %q", err, want)
		}
	}
}
