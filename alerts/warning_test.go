package alerts

import (
	"fmt"
	"slices"
	"testing"
	"time"
)

func warningID(n int) string { return fmt.Sprintf("6f0ac9f5-4a5e-5f3a-9e0f-%012d", n) }

func (s *story) warningSet(n int, version uint64, ended bool) *WarningSet {
	return &WarningSet{Warning: warningID(n), Version: version, Asked: 1, Round: 1, Ended: ended, Terms: WarningTerms{
		Hazard: "flood", Level: "red", Issuer: "县防指", Advice: "转移", Until: s.clock.Add(time.Hour).Unix(), Villages: []string{"a"},
	}}
}

func (s *story) ofWarning(code Code, station StationID, actor PersonID, b Body) {
	s.t.Helper()
	e := s.event(station, actor, b)
	e.Incident = DirectoryID
	if err := e.Check(); err != nil {
		s.t.Fatal(err)
	}
	if v := s.record(e); v.Code != code {
		s.t.Errorf("%s by %s at %s: verdict %s, want %s", e.Kind, actor, station, v.Code, code)
	}
}

func TestDesksDecideAWarningAndPeopleAnswerIt(t *testing.T) {
	s := newStory(t)
	answer := func(what string) Body {
		return &WarningAnswered{Warning: warningID(1), Version: 1, Villages: []string{"a"}, Answer: what, Way: "page"}
	}
	s.ofWarning(Forbidden, "village", "qi", s.warningSet(1, 1, false))
	s.ofWarning(Forbidden, "post", "chief", s.warningSet(1, 1, false))
	s.ofWarning(Forbidden, "post", "", s.warningSet(1, 1, false)) // never by itself
	s.ofWarning(Accepted, "post", "qi", s.warningSet(1, 1, false))
	s.ofWarning(Accepted, "post", "li", s.warningSet(1, 2, false))
	s.ofWarning(Stale, "post", "qi", s.warningSet(1, 2, true))
	s.ofWarning(Accepted, "post", "qi", s.warningSet(1, 3, true))
	s.ofWarning(Ended, "post", "li", s.warningSet(1, 4, false))

	s.ofWarning(Accepted, "village", "zhang", answer("got_it")) // from a box that was cut off
	s.ofWarning(Forbidden, "village", "kiosk:village", answer("got_it"))
	s.ofWarning(Forbidden, "village", "resident:ren", answer("got_it"))
	s.ofWarning(Forbidden, "village", "li", answer("reached"))
	s.ofWarning(Forbidden, "post", "zhang", answer("reached"))
	s.ofWarning(Accepted, "post", "li", answer("reached"))
	s.ofWarning(Forbidden, "village", "kiosk:village", &WarningCounted{Warning: warningID(1), Village: "a", ToMove: 1, Order: 1})
}

func TestTheDirectoryForgetsWarningsThatAreLongOver(t *testing.T) {
	s := newStory(t)
	kept := func(want int) {
		t.Helper()
		var ids []string
		for _, l := range s.state.Directory().Log {
			ids = append(ids, WarningOf(l.Event.Body))
		}
		if ids = slices.Compact(ids); len(ids) != want {
			t.Errorf("%d warnings are kept, want %d", len(ids), want)
		}
		checkpoint, resumed := s.state.Checkpoint(), NewState(cell).CompactWith(shelf())
		resumed.Resume(checkpoint, slices.DeleteFunc(slices.Clone(s.log), func(e Entry) bool { return !slices.Contains(checkpoint.Replay, e.Index) }))
		if resumed.Hash() != s.state.Hash() {
			t.Error("a station that resumes from a checkpoint has another state")
		}
	}
	for n := range maxWarningsOver + 5 {
		s.clock = s.clock.Add(2 * time.Hour)
		s.ofWarning(Accepted, "post", "qi", s.warningSet(n, 1, false))
		s.ofWarning(Accepted, "village", "zhang", &WarningCounted{Warning: warningID(n), Village: "a", ToMove: 1, Order: 1})
	}
	kept(maxWarningsOver + 1)
	s.clock = s.clock.Add(WarningKeptFor + 2*time.Hour)
	s.ofWarning(Accepted, "post", "qi", s.warningSet(99, 1, false))
	kept(1)
}

// The directory's log grows in place. A leader judges on a fork, whose lines must not appear in the record's.
func TestAForkOfTheDirectorySharesNoLines(t *testing.T) {
	s := newStory(t)
	for n := range 3 {
		s.ofWarning(Accepted, "post", "qi", s.warningSet(n, 1, false))
	}
	fork := s.state.Fork()
	s.ofWarning(Accepted, "post", "qi", s.warningSet(3, 1, false))
	e := s.event("post", "qi", s.warningSet(4, 1, false))
	e.Incident = DirectoryID
	fork.Apply(Entry{Index: 4, Event: e, Verdict: Verdict{Code: Accepted}, At: s.clock})
	if s.state.Hash() != s.again().Hash() {
		t.Error("the fork has changed the record's directory")
	}
}
