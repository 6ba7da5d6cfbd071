package alerts

import (
	"testing"
	"time"
)

// drivenOff returns an abduction that was witnessed, and to which enough people are coming.
func drivenOff(t *testing.T, unconfirmed bool) *story {
	s := newStory(t)
	c := s.rules.Categories["abduction"]
	c.Chase, c.Witnessed = ByETrike, true
	s.rules.Categories["abduction"], s.rules.Ahead = c, 10*time.Minute
	s.tell(Accepted, "village", "villager", &Raised{
		Category: "abduction", Grade: Grade1, Place: Place{Point: &scene}, Ring: 1000, Wanted: 1, Card: Card{What: "x"}, Unconfirmed: unconfirmed,
	})
	s.tell(Accepted, "village", "officer", &Responded{Step: KindAccepted})
	return s
}

// warns makes the wave that is due, and reports whether a volunteer 2.5 km north and one 5 km south hear the alarm.
func (s *story) warns() (heard [2]bool) {
	s.t.Helper()
	if w, due := s.rules.DueChaseWave(s.now(), s.clock); due {
		s.tell(Accepted, "village", "", w)
	}
	if w, due := s.rules.DueChaseWave(s.now(), s.clock); due {
		s.t.Errorf("another wave is due: %+v", w)
	}
	for k, at := range []Point{offFrom(scene, 2500, 0), offFrom(scene, 5000, 190)} {
		var who Listener
		who.Person, who.Roles, who.At, who.Duty = "vol", []Role{Volunteer}, &at, true
		heard[k] = len(s.rules.AlarmsFor(s.now(), who, Heard{})) > 0
	}
	return heard
}

func TestAVehicleWarnsTheVillagesAhead(t *testing.T) {
	nobody, around, ahead := [2]bool{}, [2]bool{true, false}, [2]bool{false, true}
	for name, c := range map[string]struct {
		way   *WayGiven
		after time.Duration
		want  [2]bool
	}{
		"southwards":   {&WayGiven{ByCar, "s"}, 0, ahead},
		"no direction": {&WayGiven{Travel: ByETrike}, 0, around},
		"on foot":      {&WayGiven{OnFoot, "s"}, time.Hour, nobody},
		"no answer":    {nil, time.Hour, nobody},
	} {
		s := drivenOff(t, false)
		if c.way != nil {
			s.tell(Accepted, "village", "villager", c.way)
		}
		s.clock = s.clock.Add(c.after)
		if got := s.warns(); got != c.want {
			t.Errorf("%s: north and south hear %v, want %v", name, got, c.want)
		}
	}
}

// Each wave counts towards the two after which an unconfirmed alarm is public, so a reporter's answers must cause none.
func TestAnUnconfirmedReporterWarnsNoVillage(t *testing.T) {
	s := drivenOff(t, true)
	for _, heading := range []string{"n", "e", "s"} {
		s.tell(Accepted, "village", "villager", &WayGiven{ByCar, heading})
		if s.warns() != [2]bool{} {
			t.Fatal("the public hears it")
		}
	}
	s.tell(Accepted, "post", "li", &Confirmed{})
	if !s.warns()[1] {
		t.Error("the south is not warned after the confirmation")
	}
}

func TestTheWayHoldsWhileSightingsAgree(t *testing.T) {
	s := drivenOff(t, false)
	s.tell(Forbidden, "village", "vol", &WayGiven{OnFoot, "n"})
	s.tell(Accepted, "village", "villager", &WayGiven{ByCar, "s"})
	s.clock = s.clock.Add(2 * time.Minute)
	s.tell(Accepted, "village", "villager", &LastSeen{At: s.clock})
	shown, _ := s.rules.Redact(storySubject("vol"), s.now())
	if reported := Stamp(s.now().Log[0].At); shown.Chase.Heading != "s" || shown.Chase.At != reported || shown.LastSeen.At != reported {
		t.Errorf("seen just now, said two minutes after the report: %+v and %+v", shown.Chase, shown.LastSeen)
	}
	far := offFrom(scene, 9000, 170) // too far for a tricycle
	s.saw(true, far, 0)
	if c := s.chase(); c.From.At != far || c.From.Heading != "s" || c.Travel != ByCar {
		t.Errorf("seen further south: %+v", c)
	}
	s.tell(Accepted, "village", "vol", &Responded{Step: KindAccepted})
	if shown, _ := s.rules.Redact(storySubject("vol"), s.now()); shown.Chase.Heading != "s" || shown.Chase.Sightings != nil {
		t.Errorf("a searcher is shown %+v, want the direction and no clues", shown.Chase)
	}
	s.saw(true, offFrom(far, 500, 0), 0)
	if from := s.chase().From; from.Heading != "" {
		t.Errorf("they have turned: %+v", from)
	}
}

func TestAMistakenSightingIsStruckOut(t *testing.T) {
	s := ledSearch(t)
	s.clock = s.clock.Add(time.Hour)
	gate, stranger := offFrom(scene, 300, 90), offFrom(scene, 900, 270)
	s.saw(true, gate, 30*time.Minute)
	s.saw(true, stranger, 0)
	clue := s.chase().From.Event
	for p, want := range map[PersonID]bool{"vol": true, "zhang": true, "li": true, "vol2": false, "officer": false} {
		who := storySubject(p)
		if err := s.rules.MayInTeam(who, &StruckOut{Clue: clue}, s.now()); (err == nil) != want || s.rules.offeredInTeam(who, KindStruckOut, s.now()) != want {
			t.Errorf("%s: %v, want allowed and offered: %v", p, err, want)
		}
	}
	for _, step := range []struct {
		by   PersonID
		undo bool
		want Point
	}{{"vol2", false, stranger}, {"vol", false, gate}, {"vol", true, stranger}, {"li", false, gate}} {
		s.tell(Accepted, "village", step.by, &StruckOut{Clue: clue, Undo: step.undo})
		if got := s.chase().From.At; got != step.want {
			t.Errorf("after %+v the ring is around %v", step, got)
		}
	}
}
