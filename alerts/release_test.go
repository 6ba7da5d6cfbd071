package alerts

import (
	"slices"
	"testing"
	"time"
)

// let records the releases that are due.
func (s *story) let(want Code, list ...Release) {
	s.t.Helper()
	for _, one := range list {
		e := s.event("village", one.Person, one.Body())
		i, _ := s.state.Incident(one.In.ID)
		e.Incident, e.Prev, e.Client = i.ID, i.Heads, one.Client
		if v := s.record(e); v.Code != want {
			s.t.Fatalf("%s is let go (%s): %s, want %s", one.Person, one.Reason, v.Code, want)
		}
	}
}

func (s *story) open() []*Incident { return s.state.Open() }

// An officer accepts one alarm and then goes to another: the first no longer counts them and calls others. If they
// turn back, it is the other way round.
func TestNobodyComesToTwoAlarms(t *testing.T) {
	s := newStory(t)
	s.raise("panic")
	s.second(inc2, "panic", 3000, time.Second, "villager")
	s.tell(Accepted, "village", "officer", &Responded{Step: KindAccepted})
	coming := func(first, second int) {
		t.Helper()
		other, _ := s.state.Incident(inc2)
		if s.now().Coming() != first || other.Coming() != second || s.now().Short() != (first == 0) {
			t.Fatalf("coming: %d and %d, want %d and %d; short %v", s.now().Coming(), other.Coming(), first, second, s.now().Short())
		}
	}
	coming(1, 0)
	step := func(in IncidentID, k Kind) {
		t.Helper()
		s.in(in, Accepted, "village", "officer", &Responded{Step: k})
		to, _ := s.state.Incident(in)
		s.let(Accepted, ReleasesElsewhere(to, "officer", to.Answers["officer"].Event, s.open())...)
	}
	for _, k := range []Kind{KindAccepted, KindEnRoute, KindOnScene} {
		step(inc2, k)
		coming(0, 1)
	}
	if _, due := s.rules.DueWave(s.now(), WidenAfter); !due {
		t.Error("nobody comes to the first, and it does not widen")
	}
	officer := Candidate{Listener: at("officer", 900, Officer), Busy: true}
	call := func() (*WaveCalled, bool) {
		return s.rules.DueCall(s.now(), CallAfter, func() []Candidate { return []Candidate{officer} })
	}
	if w, due := call(); due {
		t.Errorf("he is at the other, and is called: %+v", w)
	}
	s.in(inc2, Accepted, "post", "li", &Resolved{Code: "x"})
	coming(0, 1) // no answer to the first since then
	officer.Busy = false
	w, due := call()
	if !due || !slices.Equal(w.To, []PersonID{"officer"}) {
		t.Fatalf("free again, he is not called: %+v", w)
	}
	if got := s.hears(s.now(), officer.Listener, 1); got != nil {
		t.Errorf("before that he hears %v", got)
	}
	if n := s.now().CalledByName("officer"); n != 0 {
		t.Errorf("not called yet, and he is owed wave %d", n)
	}
	s.tell(Accepted, "village", "", w)
	if n := s.now().CalledByName("officer"); n != w.Number {
		t.Errorf("he is owed wave %d", n)
	}
	if got := s.hears(s.now(), officer.Listener, 1); !slices.Equal(got, []int{2}) {
		t.Errorf("called by name he hears %v", got)
	}
	step(inc, KindAccepted)
	coming(1, 1) // the second is closed and keeps its state
}

// A person answered two alarms on both sides of a split. Afterwards the latest answer counts, and a drill takes
// nobody away from a real alarm.
func TestWhoCameToTwoSidesOfASplit(t *testing.T) {
	for _, c := range []struct {
		name         string
		drill        bool
		first, other Kind
		left         IncidentID
	}{
		{"he went to the second", false, KindAccepted, KindOnScene, inc},
		{"the second is a drill", true, KindAccepted, KindOnScene, ""},
	} {
		s := newStory(t)
		s.raise("panic")
		s.second(inc2, "panic", 3000, time.Second, "villager")
		s.tell(Accepted, "village", "officer", &Responded{Step: c.first})
		s.in(inc2, Accepted, "village", "officer", &Responded{Step: c.other})
		open := s.open()
		if c.drill {
			drill := *open[1]
			drill.Raised.Drill = true
			open[1] = &drill
		}
		due := ConflictingResponses(open)
		if c.left == "" {
			if len(due) > 0 {
				t.Errorf("%s: %+v", c.name, due)
			}
			continue
		}
		if len(due) != 1 || due[0].In.ID != c.left {
			t.Fatalf("%s: %+v", c.name, due)
		}
		s.let(Accepted, due...)
		s.let(Same, due...) // a second station noticed as well
		if again := ConflictingResponses(s.open()); len(again) > 0 {
			t.Errorf("%s: once more %+v", c.name, again)
		}
	}
}

// Both sides of a split called people. Those who would arrive last are released, but never too many, and only those
// who are not needed.
func TestWhomNobodyNeedsIsLetGo(t *testing.T) {
	accept := func(s *story, step Kind, who ...PersonID) {
		for _, p := range who {
			s.tell(Accepted, "village", p, &Responded{Step: step})
		}
	}
	people := []Candidate{
		{Listener: at("vol", 500, Volunteer)}, {Listener: at("vol2", 4000, Volunteer)}, {Listener: at("grid", 2000, GridWorker)}, {Listener: at("officer", 9000, Officer)},
	}
	everybody := []PersonID{"vol", "vol2", "grid", "officer"}
	for _, c := range []struct {
		name string
		do   func(s *story)
		want []PersonID // two are wanted
	}{
		{"enough, and no more", func(s *story) { accept(s, KindAccepted, "vol", "vol2") }, nil},
		{"the two that would come last, but not the only officer", func(s *story) { accept(s, KindAccepted, everybody...) }, []PersonID{"vol2", "grid"}},
		{"who is there stays", func(s *story) { accept(s, KindOnScene, "officer"); accept(s, KindAccepted, "vol", "vol2", "grid") }, []PersonID{"vol2", "grid"}},
		{"all are there", func(s *story) { accept(s, KindOnScene, everybody...) }, nil},
		{"a dispatcher sent him", func(s *story) {
			s.tell(Accepted, "post", "li", &Assigned{Person: "officer"})
			accept(s, KindAccepted, everybody...)
		}, []PersonID{"vol2", "grid"}},
		{"somebody there calls for support", func(s *story) {
			accept(s, KindAccepted, everybody...)
			s.tell(Accepted, "village", "vol", &SupportRequested{})
		}, nil},
		{"a dispatcher called more", func(s *story) {
			s.tell(Accepted, "post", "li", &WaveCalled{Number: 2, Ring: 8000})
			accept(s, KindAccepted, everybody...)
		}, nil},
		{"it is over", func(s *story) { accept(s, KindAccepted, everybody...); s.tell(Accepted, "post", "li", &StoodDown{}) }, nil},
	} {
		s := newStory(t)
		s.raise("abduction")
		c.do(s)
		due := s.rules.Surplus(s.now(), func() []Candidate { return people })
		var got []PersonID
		for _, one := range due {
			got = append(got, one.Person)
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: let go are %v, want %v", c.name, got, c.want)
			continue
		}
		if len(due) > 0 {
			s.let(Accepted, due...)
			if s.now().Short() || len(s.rules.Surplus(s.now(), func() []Candidate { return people })) > 0 {
				t.Errorf("%s: then %d are coming", c.name, s.now().Coming())
			}
		}
	}

	s := newStory(t) // arrives at the moment of the release
	s.raise("abduction")
	accept(s, KindAccepted, everybody...)
	due := s.rules.Surplus(s.now(), func() []Candidate { return people })
	accept(s, KindOnScene, "grid")
	s.let(NotOpen, due[1])
	s.let(Accepted, due[0])
	s.tell(Accepted, "village", "vol", &Responded{Step: KindReleased}) // somebody else withdraws
	if s.now().Coming() != 2 {
		t.Errorf("%d are coming", s.now().Coming())
	}
}

// A volunteer and an officer are coming. The public sees the names of officials and only the role of others. People
// with full access, and whoever called for support, see when help arrives, without those who were there before the
// call.
func TestWhoIsComingIsShown(t *testing.T) {
	s := newStory(t)
	s.raise("abduction")
	home, near := at("", 6000).At, at("", 1700).At
	people := map[PersonID]ResponderInfo{
		"officer": {Name: "王强", Roles: []Role{Officer}, At: home}, "vol": {Name: "林晓", Roles: []Role{Volunteer}, At: near, Seen: s.clock.Add(time.Hour)},
		"grid": {Name: "周敏", Roles: []Role{GridWorker}},
	}
	s.tell(Accepted, "village", "grid", &Responded{Step: KindOnScene})
	accepted := s.tell(Accepted, "village", "officer", &Responded{Step: KindEnRoute, At: &Place{Point: near}})
	call := s.tell(Accepted, "village", "grid", &SupportRequested{})
	s.tell(Accepted, "village", "vol", &Responded{Step: KindEnRoute})
	show := func(who PersonID, roles ...Role) Shown {
		shown, ok := s.rules.Show(Subject{Person: who, Roles: roles}, s.now(), func(p PersonID) ResponderInfo { return people[p] }, nil)
		if !ok || len(shown.Responders) != shown.Coming {
			t.Fatalf("%s is shown %+v, of %d", who, shown.Responders, shown.Coming)
		}
		return shown
	}
	for _, r := range show("kiosk:village", KioskRole).Responders {
		if r.Person != "" || (r.Name != "") != (r.Role != Volunteer) {
			t.Errorf("the public side is shown %+v", r)
		}
	}
	desk := show("li", Dispatcher)
	if r := desk.Responders; r[0].Person != "grid" || r[0].Due != nil || r[2].Person != "vol" || r[2].Name != "林晓" {
		t.Errorf("the desk is shown %+v", r)
	}
	officer := desk.Responders[1]
	if need := time.Time(*officer.Due).Sub(accepted.At); need < 2*time.Minute || need > 3*time.Minute { // 1.7 km by car
		t.Errorf("the officer needs %v", need)
	}
	if due := time.Time(*desk.Responders[2].Due); !due.After(people["vol"].Seen) {
		t.Errorf("she was seen later, and is to be there at %v", due)
	}
	for who, calls := range map[string][]ShownSupport{"desk": desk.Support, "caller": show("grid", GridWorker).Mine.Support} {
		if len(calls) != 1 || calls[0].Event != call.ID || len(calls[0].Responders) != 0 { // they are on their way to the incident
			t.Errorf("the %s is shown who helps: %+v", who, calls)
		}
	}
}

// After a release because enough people were coming, another responder withdraws. The released person is called
// again, by name or by any later ring.
func TestWhoWasNotNeededIsCalledWhenHeIs(t *testing.T) {
	s := newStory(t)
	s.raise("abduction")
	s.tell(Accepted, "village", "", &WaveCalled{Number: 2, Ring: s.now().Waves[0].Ring, To: []PersonID{"vol2"}})
	for _, p := range []PersonID{"vol", "vol2", "officer"} {
		s.tell(Accepted, "village", p, &Responded{Step: KindAccepted})
	}
	people := func() []Candidate {
		return []Candidate{{Listener: at("vol", 500, Volunteer)}, {Listener: at("vol2", 600, Volunteer)}, {Listener: at("officer", 900, Officer)}}
	}
	due := s.rules.Surplus(s.now(), people)
	if len(due) != 1 {
		t.Fatalf("%d are let go", len(due))
	}
	spare := due[0].Person
	s.let(Accepted, due...)
	who := people()[slices.IndexFunc(people(), func(c Candidate) bool { return c.Person == spare })].Listener
	if got := s.hears(s.now(), who, 2); got != nil {
		t.Errorf("not needed, he hears %v", got)
	}
	for _, p := range []PersonID{"vol", "vol2"} {
		if p != spare {
			s.tell(Accepted, "village", p, &Responded{Step: KindReleased})
			break
		}
	}
	if n := s.rules.CalledAgainWave(s.now(), who); n != 0 {
		t.Errorf("nobody called him since, and wave %d does", n)
	}
	if w, due := s.rules.DueCall(s.now(), CallAfter, people); !due || !slices.Equal(w.To, []PersonID{spare}) {
		t.Errorf("one is missing, and who is called is %+v, not %s", w, spare)
	}
	s.tell(Accepted, "post", "li", &WaveCalled{Number: 3, Ring: 8000})
	got := s.rules.AlarmsFor(s.now(), who, Heard{Waves: map[IncidentID]int{inc: 2}})
	if len(got) != 1 || got[0].Wave != 3 || !got[0].CalledAgain {
		t.Errorf("a dispatcher calls more, and he hears %+v", got)
	}
	if n := s.rules.CalledAgainWave(s.now(), who); n != 3 { // people who are not connected are notified by text message
		t.Errorf("a dispatcher calls more, and wave %d is for him", n)
	}
}

// At a large fire more people than wanted are on scene for hours. The expensive list of all people must not be
// computed each time.
func TestWhoIsThereIsNotCountedAnew(t *testing.T) {
	s := newStory(t)
	s.raise("abduction")
	for _, p := range []PersonID{"vol", "vol2", "grid"} {
		s.tell(Accepted, "village", p, &Responded{Step: KindOnScene})
	}
	s.rules.Surplus(s.now(), func() []Candidate {
		t.Error("all the county's people are looked at")
		return nil
	})
}
