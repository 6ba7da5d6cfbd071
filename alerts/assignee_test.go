package alerts

import (
	"testing"
	"time"
)

// sentOnVisit returns a story in which the desk has sent an officer, who is none of the village's people.
func sentOnVisit(t *testing.T, village []VillageTier, before func(*story)) *story {
	s := newStory(t)
	s.rules.Categories["visit"] = Category{Name: Text{"走访", "visit"}, Grade: Grade4, Template: Template{
		Level: LevelVillage, Village: village, Codes: []Outcome{{Coded: Coded{"visited", Text{"已走访", "visited"}}}}, Evidence: []EvidenceKind{EvidenceWords},
	}}
	s.raise("visit")
	before(s)
	s.tell(Accepted, "post", "li", &Assigned{Person: "officer"})
	return s
}

var (
	visited         = &Feedback{Words: "老人都好", Done: "visited", Evidence: []Evidence{words}}
	gridWorkersOnly = []VillageTier{{Tell: []Role{GridWorker}}}
)

func TestWhoeverIsSentClosesASmallMatter(t *testing.T) {
	for name, s := range map[string]*story{
		"the village is asked":   sentOnVisit(t, gridWorkersOnly, func(*story) {}),
		"older rules ask nobody": sentOnVisit(t, nil, func(*story) {}),
		"nobody there took it":   sentOnVisit(t, gridWorkersOnly, func(s *story) { s.dueAfter(5*time.Hour, &LevelChanged{}) }),
	} {
		if !s.rules.course(s.now(), true).AssigneeCloses {
			t.Errorf("%s: his phone does not offer to close it", name)
		}
		s.tell(Accepted, "post", "officer", visited)
		s.dueAfter(time.Minute, &Resolved{})
		s.status(StatusResolved)
	}
}

// A round that was finished without 我去 counted as answered when the desk checked it.
func TestAnOutcomeIsAnAnswer(t *testing.T) {
	s := newVillageStory(t)
	s.tell(Accepted, "village", "grid", &Feedback{Words: "说和了", Done: "agreed"})
	if s.now().Milestones().Answered.IsZero() {
		t.Error("nobody has answered")
	}
}

func TestWhatAnAssigneeLeavesToTheDesk(t *testing.T) {
	then := func(by PersonID, b Body) func(*story) {
		return func(s *story) {
			s.tell(Accepted, "post", "officer", visited)
			s.tell(Accepted, "post", by, b)
		}
	}
	for name, play := range map[string]func(*story){
		"somebody else said it":        func(s *story) { s.tell(Accepted, "village", "grid", visited) },
		"another village's box signed": func(s *story) { s.tell(Accepted, "village2", "officer", visited) },
		"it lacks its words":           func(s *story) { s.tell(Accepted, "post", "officer", &Feedback{Words: "x", Done: "visited"}) },
		"he took it back":              then("officer", &Feedback{Words: "还要再去"}),
		"he gave it back":              then("officer", &Returned{Reason: "x"}),
		"he calls for support":         then("officer", &SupportRequested{}),
		"the desk moved it up":         then("li", &LevelChanged{Level: LevelTownship, Reason: "x"}),
		"it got an alarm":              then("li", &WaveCalled{Number: 1, Ring: 1000}),
	} {
		t.Run(name, func(t *testing.T) {
			s := sentOnVisit(t, nil, func(*story) {})
			play(s)
			s.dueAfter(time.Minute, nil)
			s.tell(Forbidden, "post", "", &Resolved{Code: "visited", Evidence: []Evidence{words}})
		})
	}
}
