package alerts

import (
	"slices"
	"testing"
)

// nearBy is somebody at the scene, on duty, who has heard nothing yet.
func nearBy(person PersonID, role Role) Listener {
	at := scene
	return Listener{Subject: Subject{Person: person, Roles: []Role{role}, Kind: PolicePost}, At: &at, Duty: true}
}

// raisedByPhone records a report from a resident's phone.
func (s *story) raisedByPhone(category string, silent bool) *Incident {
	s.t.Helper()
	c := s.rules.Categories[category]
	b := &Raised{Category: category, Grade: c.Grade, Place: Place{Point: &scene}, Card: Card{What: "x"}, Source: FromResident, Unconfirmed: true, Silent: silent}
	s.rules.CompleteRaised(b, Subject{})
	e := s.event("village", ResidentPerson("7a"), b)
	by := ActorContext{Roles: []Role{KioskRole}, Kind: Village, Version: 1} // as stations judge it
	s.apply(Entry{Epoch: 1, Index: s.state.Index + 1, Event: e, Verdict: s.rules.Judge(s.state, e, by, s.clock), At: s.clock, By: by})
	return s.now()
}

func (s *story) rings(i *Incident, who Listener, want bool) {
	s.t.Helper()
	_, seen := s.rules.Redact(who.Subject, i)
	if heard := len(s.rules.AlarmsFor(i, who, Heard{})) > 0; heard != want || seen != want {
		s.t.Errorf("%s hears it: %v, sees it: %v, want %v", who.Roles[0], heard, seen, want)
	}
}

// The public side hears a report from a resident's phone when somebody in charge confirms it, or a dispatcher calls them.
func TestAnUnconfirmedAlarm(t *testing.T) {
	first := []Listener{nearBy("officer", Officer), nearBy("aux", AuxiliaryPolice), nearBy("li", Dispatcher), nearBy("leader", GridLeader)}
	later := []Listener{nearBy("vol", Volunteer), nearBy("grid", GridWorker), nearBy("kiosk:next", KioskRole)}
	for name, c := range map[string]struct {
		event Body
		by    PersonID
		rings bool
	}{
		"nothing happened":   {nil, "", false},
		"confirmed":          {&Confirmed{}, "officer", true},
		"widened":            {&WaveCalled{Number: 2, Ring: 3000}, "li", true},
		"widened by itself":  {&WaveCalled{Number: 2, Ring: 3000}, "", false},
		"another was called": {&WaveCalled{Number: 2, Ring: 3000, To: []PersonID{"vol2"}}, "li", false},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStory(t)
			cat := s.rules.Categories["abduction"]
			cat.Wakes = append(cat.Wakes, GridLeader)
			s.rules.Categories["abduction"] = cat
			i := s.raisedByPhone("abduction", false)
			if shown, _ := s.rules.Redact(first[0].Subject, i); !shown.Unconfirmed {
				t.Error("the officer does not see that it is unconfirmed")
			}
			if c.event != nil {
				s.tell(Accepted, "post", c.by, c.event)
			}
			i = s.now()
			for _, who := range first {
				s.rings(i, who, true)
			}
			for _, who := range later {
				s.rings(i, who, c.rings)
			}
			if shown, _ := s.rules.Redact(first[0].Subject, i); shown.Unconfirmed == c.rings {
				t.Errorf("marked as unconfirmed: %v", shown.Unconfirmed)
			}
		})
	}
	s := newStory(t)
	away := Point{Lon: scene.Lon, Lat: scene.Lat + 0.02} // 2.2 km
	far := nearBy("officer", Officer)
	far.At = &away
	s.rings(s.raisedByPhone("abduction", false), far, true) // in the second ring
	s.tell(Forbidden, "village", "vol", &Confirmed{})
	s.tell(Accepted, "post", "li", &WaveCalled{Number: 2, Ring: 3000, To: []PersonID{"vol"}})
	s.rings(s.now(), nearBy("vol", Volunteer), true)

	s = newStory(t)
	s.raisedByPhone("abduction", false)
	s.tell(Accepted, "post", "", &WaveCalled{Number: 2, Ring: 3000, To: []PersonID{"officer"}}) // calling by name is no wider ring
	s.tell(Accepted, "post", "", &WaveCalled{Number: 3, Ring: 3000})
	s.rings(s.now(), nearBy("vol", Volunteer), false)
	s.tell(Accepted, "post", "", &WaveCalled{Number: 4, Ring: 8000}) // for two minutes nobody in charge answered
	s.rings(s.now(), nearBy("vol", Volunteer), true)
	if shown, _ := s.rules.Redact(nearBy("vol", Volunteer).Subject, s.now()); !shown.Unconfirmed {
		t.Error("the volunteer is not told that it is unconfirmed")
	}
}

// With the number, the kiosk of the same station speaks for a resident's phone, except for what is sealed or silent.
func TestTheKioskSpeaksForAResidentsPhone(t *testing.T) {
	here := Subject{Person: "kiosk:village", Roles: []Role{KioskRole}, Station: "village", Kind: Village}
	next := Subject{Person: "kiosk:next", Roles: []Role{KioskRole}, Station: "next", Kind: Village}
	for _, c := range []struct {
		category string
		silent   bool
		want     bool
	}{{"dispute", false, true}, {"abduction", false, true}, {"abduction", true, false}, {"domestic", false, false}} {
		s := newStory(t)
		i := s.raisedByPhone(c.category, c.silent)
		shown, ok := s.rules.Redact(here, i)
		if found := ok && shown.Mine != nil && shown.Mine.Raised && s.rules.MayFindByNumber(here, i); found != c.want {
			t.Errorf("%s, silent %v: found %v", c.category, c.silent, found)
		}
		if err := s.rules.May(here, Action(KindNote), i); (err == nil) != c.want {
			t.Errorf("%s, silent %v: adding a note: %v", c.category, c.silent, err)
		}
		if _, ok := s.rules.Redact(next, i); ok {
			t.Errorf("%s: another station's kiosk knows of it", c.category)
		}
		phone := Subject{Person: ResidentPerson("7a"), Kind: Village}
		if shown, ok := s.rules.Redact(phone, i); !ok || !shown.Mine.Raised || shown.ShownFull != nil {
			t.Errorf("%s: the phone itself sees %+v", c.category, shown)
		}
		if _, ok := s.rules.Redact(Subject{Person: ResidentPerson("7b"), Kind: Village}, i); ok {
			t.Errorf("%s: another phone knows of it", c.category)
		}
	}
}

// Who does not hear an unconfirmed alarm is not called to it by name either: that would take the turn of those who do.
func TestAnUnconfirmedAlarmCallsByNameWhoHearsIt(t *testing.T) {
	s := newStory(t)
	s.raisedByPhone("abduction", false)
	people := []Candidate{{Listener: at("vol", 100, Volunteer)}, {Listener: at("officer", 5000, Officer)}}
	for _, want := range []PersonID{"officer", "vol"} {
		w, _ := s.rules.DueCall(s.now(), CallAfter, func() []Candidate { return people })
		if w == nil || !slices.Equal(w.To, []PersonID{want}) {
			t.Fatalf("called by name: %+v, want %s", w, want)
		}
		s.tell(Accepted, "post", "", w)
		s.tell(Accepted, "post", "officer", &Confirmed{})
	}
}

// A report that a post took for a village is the village's, not the post's.
func TestAReportForAnotherStation(t *testing.T) {
	forVillage := func(category string, silent bool) (*Rules, *Incident) {
		s := newStory(t)
		i := *s.raisedByPhone(category, silent)
		i.Log = slices.Clone(i.Log)
		i.Station, i.Log[0].Event.Station, i.Log[0].Event.Client = "post", "post", ClientForHome("village")
		i.Log[0].By.Kind = PolicePost
		return s.rules, &i
	}
	_, forged := forVillage("abduction", false)
	if forged.Log[0].By.Kind = Village; forged.Home() != forged.Station {
		t.Errorf("a box blames its report on %s", forged.Home())
	}
	for station, own := range map[StationID]bool{"village": true, "post": false} {
		kiosk := Subject{Person: PersonID("kiosk:" + station), Roles: []Role{KioskRole}, Station: station}
		if r, i := forVillage("abduction", false); r.MayFindByNumber(kiosk, i) != own {
			t.Errorf("the number works at the kiosk of %s: %v", station, !own)
		}
		if _, i := forVillage("abduction", true); i.SilentAt(kiosk) != own {
			t.Errorf("silent at the kiosk of %s: %v", station, !own)
		}
	}
}
