package alerts

import (
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

// second raises another incident, so many metres east and some time after the last event.
func (s *story) second(id IncidentID, category string, metres float64, later time.Duration, by PersonID) *Incident {
	s.t.Helper()
	s.clock = s.clock.Add(later)
	c := s.rules.Categories[category]
	where := Point{Lon: scene.Lon + metres/86100, Lat: scene.Lat}
	b := &Raised{Category: category, Grade: c.Grade, Place: Place{Point: &where}, Wanted: c.Wanted, Card: c.Card, Source: FromPatrol}
	if len(c.Rings) > 0 {
		b.Ring = c.Rings[0]
	}
	e := s.event("village", by, b)
	e.Incident, e.Prev = id, nil
	if v := s.record(e); !v.Accepted() {
		s.t.Fatalf("second raise: %s", v.Code)
	}
	i, _ := s.state.Incident(id)
	return i
}

// in records an event in another incident.
func (s *story) in(id IncidentID, code Code, station StationID, actor PersonID, b Body) Verdict {
	s.t.Helper()
	e := s.event(station, actor, b)
	i, _ := s.state.Incident(id)
	e.Incident, e.Prev, e.Saw = id, i.Heads, i.Latest[FieldOf(e.Kind)].Event
	v := s.record(e)
	if v.Code != code {
		s.t.Fatalf("%s by %s in %s: %s %q, want %s", e.Kind, actor, id, v.Code, v.Missing, code)
	}
	return v
}

func TestWhatMayBeOneMatter(t *testing.T) {
	for _, c := range []struct {
		name, first, then string
		metres            float64
		later             time.Duration
		want              bool
	}{
		{"the same cart, seen by a neighbour", "abduction", "abduction", 400, 3 * time.Minute, true},
		{"one presses the panic button, the other tells of an abduction", "abduction", "panic", 400, 3 * time.Minute, true},
		{"another category, never taken for it", "abduction", "dispute", 10, time.Minute, false},
		{"the next village but one", "abduction", "abduction", 2000, 3 * time.Minute, false},
		{"at the edge: the first place is uncertain by 450 m", "abduction", "abduction", 900, 3 * time.Minute, true},
		{"an hour later", "abduction", "abduction", 10, time.Hour, false},
		{"a hazard near the kiosk at which another was reported", "hazard", "hazard", 30, 48 * time.Hour, false},
	} {
		s := newStory(t)
		s.rules.Alike = [][]string{{"abduction", "panic"}}
		s.raise(c.first)
		two := s.second(inc2, c.then, c.metres, c.later, "villager")
		for _, pair := range [][2]*Incident{{s.now(), two}, {two, s.now()}} { // similar in both directions
			got := s.rules.Similar(pair[0], []*Incident{s.now(), two})
			if (len(got) == 1 && got[0].Incident == pair[1]) != c.want {
				t.Errorf("%s: %v", c.name, got)
			}
		}
	}
	s := newStory(t)
	s.raise("abduction")
	far := s.second(inc2, "abduction", 600, time.Minute, "villager")
	near := s.second("6f0ac9f5-4a5e-5f3a-9e0f-6d1f3f7f2a13", "abduction", 100, time.Minute, "vol")
	got := s.rules.Similar(s.now(), []*Incident{far, near})
	if len(got) != 2 || got[0].Incident != near || got[0].Metres < 95 || got[0].Metres > 105 || got[0].Apart != 2*time.Minute+2*time.Second {
		t.Errorf("the likeliest first: %+v", got)
	}
	s.in(inc2, Accepted, "post", "li", &Cancelled{Reason: "误报"})
	far, _ = s.state.Incident(inc2)
	if got := s.rules.Similar(s.now(), []*Incident{far}); got != nil {
		t.Errorf("proposed although it is over: %v", got)
	}
}

// Reports that a cut-off box had held for long were proposed as one, "0 seconds apart", because they were recorded together.
func TestReportsAreApartByWhenTheyWereMade(t *testing.T) {
	r := testRules()
	for waited, want := range map[time.Duration][]time.Duration{
		3 * time.Minute:       {3 * time.Minute},
		100 * time.Hour:       nil,
		3650 * 24 * time.Hour: {0}, // a wrong clock
	} {
		held, fresh := reportAt(1, "hazard", "河边水进屋了", 0, 0, 0), reportAt(2, "hazard", "河边水进屋了", 0, 0, 0)
		held.RaisedAt = held.Log[0].At.Add(-waited)
		held.Log[0].Event.At = held.RaisedAt
		both := []*Incident{held, fresh}
		for _, found := range [][]Similar{r.Similar(held, both), r.AllSimilar(both)[fresh.ID]} {
			var got []time.Duration
			for _, s := range found {
				got = append(got, s.Apart)
			}
			if !slices.Equal(got, want) {
				t.Errorf("held for %v: %v apart, want %v", waited, got, want)
			}
		}
	}
}

// Two people report the same thing. Both can add information and give a verdict.
func TestWhoReportedAMergedMatterIsHeard(t *testing.T) {
	s := newStory(t)
	s.raise("hazard")
	s.second(inc2, "hazard", 20, time.Minute, "villager")
	s.in(inc2, Accepted, "village", "officer", &Feedback{Words: "路过看了一眼"})
	s.in(inc2, Accepted, "post", "li", &Merged{Into: inc})
	s.in(inc2, Accepted, "village", "villager", &Asked{Answers: map[string]string{"where": "in"}}) // a fact, as before
	s.rectified()
	s.tell(Involved, "post", "officer", &Verified{Passed: true}) // handled the duplicate
	s.tell(Accepted, "post", "zhao", &Verified{Passed: true})
	s.tell(Accepted, "post", "caller", &FollowedUp{Reached: true})
	s.tell(Accepted, "post", "caller", &Rated{Party: ReporterParty, Satisfaction: Satisfied})
	party := MergedParty(inc2)
	s.lacks("post", "caller", &Judged{}, "verdict: "+party)
	s.tell(Forbidden, "village", "vol", &Rated{Party: party, Satisfaction: Satisfied}) // only the reporter may
	s.tell(Forbidden, "village", "villager", &Rated{Party: ReporterParty, Satisfaction: Unsatisfied})
	s.tell(Accepted, "village", "villager", &Rated{Party: party, Satisfaction: Unsatisfied, Words: "还在原处"})
	s.tell(Stands, "post", "caller", &Rated{Party: party, Satisfaction: Satisfied})
	s.tell(Accepted, "post", "caller", &Judged{})
	s.status(StatusReopened)
	if j := s.now().Judgement; j.Satisfied != 1 || j.Unsatisfied != 1 {
		t.Errorf("counted %+v", j)
	}
}

// After undoing a merge, both continue separately; a fork judges like the record.
func TestUnmergedNobodyWaitsForTheOther(t *testing.T) {
	s := newStory(t)
	s.raise("hazard")
	s.second(inc2, "hazard", 20, time.Minute, "villager")
	s.in(inc2, Accepted, "post", "li", &Merged{Into: inc})
	if got := s.state.Fork().missingMergedVerdicts(s.rules, s.now()); !cmp.Equal(got, []string{"verdict: " + MergedParty(inc2)}) {
		t.Errorf("a fork waits for %q", got)
	}
	s.in(inc2, Accepted, "post", "li", &Unmerged{Reason: "两处"})
	if got := s.state.missingMergedVerdicts(s.rules, s.now()); got != nil {
		t.Errorf("still waiting for %q", got)
	}
	s.in(inc2, Accepted, "post", "li", &Cancelled{Reason: "误报"})
	s.lacks("post", "li", &Merged{Into: inc2}, "into: "+string(inc2)+" is over: open it again first")
}

func TestNumbers(t *testing.T) {
	for id, want := range map[IncidentID]string{inc: "62978037", "000000ff-0000-5000-8000-000000000000": "00000255", "": "00000000"} {
		if got := Number(id); got != want {
			t.Errorf("%s: %s, want %s", id, got, want)
		}
	}
}

// The question after the panic button raises a second alert at the same place. Merging the two would end one of the alarms, and
// an officer who accepts the second must not be taken off the first.
func TestTheTwoAlertsOfOnePressStandTogether(t *testing.T) {
	s := newStory(t)
	s.raise("abduction")
	s.tell(Accepted, "post", "officer", &Responded{Step: KindAccepted})
	two := *s.second(inc2, "abduction", 0, time.Second, "villager")
	both := []*Incident{s.now(), &two}
	count := func() (proposals, releases int) {
		return len(s.rules.Similar(both[0], both)) + len(s.rules.Similar(both[1], both)), len(ReleasesElsewhere(&two, "officer", Hash{}, both))
	}
	if p, r := count(); p != 2 || r != 1 {
		t.Fatalf("without the link: %d proposals and %d releases, want 2 and 1", p, r)
	}
	two.Raised.Source, two.Raised.FoundDuring = FromKiosk, s.now().ID
	if p, r := count(); p != 0 || r != 0 {
		t.Errorf("with the link: %d proposals and %d releases, want none", p, r)
	}
}
