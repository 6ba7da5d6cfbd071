package alerts

import (
	"errors"
	"slices"
	"testing"
	"time"
)

const inc3 = IncidentID("6f0ac9f5-4a5e-5f3a-9e0f-6d1f3f7f2a13")

// shown returns the story's incident with those merged into it.
func (s *story) shown(merged ...IncidentID) *Incident {
	s.t.Helper()
	var list []*Incident
	for _, id := range merged {
		i, _ := s.state.Incident(id)
		list = append(list, i)
	}
	i, _ := s.state.Incident(inc)
	return i.WithMerged(list)
}

// A person assigned to a merged incident counts as assigned to the other one: they can be assigned there but to no
// third one, and are free when it ends or they are released.
func TestWhoWasSentToAMergedMatterIsBusyInTheOther(t *testing.T) {
	for name, free := range map[string]func(s *story){
		"over":        func(s *story) { s.tell(Accepted, "post", "li", &Cancelled{Reason: "误报"}) },
		"let go":      func(s *story) { s.tell(Accepted, "post", "officer", &Responded{Step: KindReleased}) },
		"transferred": func(s *story) { s.tell(Accepted, "post", "", &Transferred{To: "bazhou"}) },
		"unmerged": func(s *story) {
			s.in(inc2, Accepted, "post", "li", &Unmerged{Reason: "两处"})
			s.in(inc2, Accepted, "post", "li", &Cancelled{})
		},
	} {
		s := newStory(t)
		s.raise("abduction")
		s.second(inc2, "abduction", 20, time.Minute, "villager")
		s.second(inc3, "abduction", 9000, time.Minute, "vol")
		s.in(inc2, Accepted, "post", "li", &Assigned{Person: "officer"})
		s.in(inc2, Accepted, "post", "li", &Merged{Into: inc})
		s.in(inc3, Busy, "post", "li", &Assigned{Person: "officer"})
		if v := s.rules.Judge(s.state, s.event("post", "li", &Assigned{Person: "officer"}), standingOf(Event{Actor: "li", Station: "post"}), s.clock); !v.Accepted() {
			t.Errorf("sent to where his matter went: %s", v.Code)
		}
		free(s)
		s.t.Log(name)
		s.in(inc3, Accepted, "post", "li", &Assigned{Person: "officer"})
	}
}

// Who was sent to a merged incident is sent to the next alarm long after the first has ended, while the disk does not give
// closed incidents.
func TestWhoWasSentToAMergedIncidentIsSentAgainWithoutTheDisk(t *testing.T) {
	s := newStory(t)
	s.raise("abduction")
	s.second(inc2, "abduction", 20, time.Minute, "villager")
	s.in(inc2, Accepted, "post", "li", &Assigned{Person: "officer"})
	s.in(inc2, Accepted, "post", "li", &Merged{Into: inc})
	s.tell(Accepted, "post", "li", &Cancelled{Reason: "误报"})
	s.second(inc3, "abduction", 9000, time.Minute, "vol")
	if _, _, is := s.state.Compacted(inc2); !is {
		t.Fatal("the merged incident is in memory")
	}
	broken := s.state.LoadWith(func([]uint64, []byte) ([]Entry, error) { return nil, errors.New("broken") })
	if err := Try(func() {
		if lost := broken.assignedElsewhere("officer", inc3); lost != nil {
			t.Errorf("busy with %v", lost)
		}
	}); err != nil {
		t.Error(err)
	}
}

// An answer given before the merge counts as coming to the combined incident; later answers replace it.
func TestAnswersOfMergedMattersCount(t *testing.T) {
	s := newStory(t)
	s.raise("abduction")
	s.second(inc2, "abduction", 20, time.Minute, "villager")
	s.in(inc2, Accepted, "village", "vol", &Responded{Step: KindAccepted})
	s.tell(Accepted, "village", "vol", &Responded{Step: KindDeclined}) // goes to the other one
	s.tell(Accepted, "village", "vol2", &Responded{Step: KindAccepted})
	s.in(inc2, Accepted, "village", "vol2", &Responded{Step: KindDeclined})
	s.in(inc2, Accepted, "post", "li", &Merged{Into: inc})
	if i := s.shown(inc2); i.Coming() != 2 || s.now().Coming() != 1 {
		t.Errorf("%d are coming, %d in the record", i.Coming(), s.now().Coming())
	}
	s.in(inc2, Accepted, "village", "vol", &Responded{Step: KindOnScene}) // the page still shows the old incident
	s.tell(Accepted, "village", "vol2", &Responded{Step: KindReleased})
	if i := s.shown(inc2); i.Coming() != 1 || i.OnScene() != 1 {
		t.Errorf("%d are coming, %d there", i.Coming(), i.OnScene())
	}
}

// A device that sounded for a merged incident sounds again only for later waves.
func TestWhoHeardAMergedMatterHeardTheOther(t *testing.T) {
	s := newStory(t)
	s.raise("abduction")
	s.second(inc2, "abduction", 20, time.Minute, "villager")
	s.tell(Accepted, "post", "li", &WaveCalled{Number: 2, Ring: 3000})
	s.in(inc2, Accepted, "post", "li", &Merged{Into: inc})
	near := Listener{Subject: Subject{Person: "vol", Roles: []Role{Volunteer}}, At: &scene, Duty: true}
	heard := Heard{Waves: map[IncidentID]int{inc2: 1}}
	if n := s.shown(inc2).LastHeardWave(heard); n != 2 {
		t.Errorf("heard up to %d, want 2", n)
	}
	if got := s.rules.AlarmsFor(s.shown(inc2), near, heard); len(got) > 0 {
		t.Errorf("sounds twice: %+v", got)
	}
	if got := s.rules.AlarmsFor(s.shown(inc2), near, Heard{}); len(got) != 1 {
		t.Errorf("who heard neither: %+v", got)
	}
	s.tell(Accepted, "post", "li", &WaveCalled{Number: 3, Ring: 3000, Continues: true})
	if got := s.rules.AlarmsFor(s.shown(inc2), near, heard); len(got) != 1 || got[0].Wave != 3 {
		t.Errorf("the search continues: %+v", got)
	}
	if class := s.rules.ClassOf(Subject{Person: "x", Roles: []Role{Reporter}}, s.shown(inc2)); class != classCard {
		t.Errorf("who searched sees %q", class)
	}
	if !slices.Contains(s.rules.Categories["abduction"].Wakes, Reporter) {
		t.Error("the tables call no reporters")
	}
}

// Reopening cleared the incident's own responders only, so that it waited for those of a merged one.
func TestReopeningFreesWhoWasSentToAMergedIncident(t *testing.T) {
	s := newStory(t)
	s.raise("abduction")
	s.second(inc2, "abduction", 20, time.Minute, "villager")
	s.in(inc2, Accepted, "post", "li", &Assigned{Person: "officer"})
	s.in(inc2, Accepted, "post", "li", &Merged{Into: inc})
	s.tell(Accepted, "post", "li", &Cancelled{Reason: "误报"})
	s.tell(Accepted, "post", "li", &Reopened{Reason: "又走了"})
	if s.shown(inc2).Expects("officer") {
		t.Error("it still waits for him")
	}
}
