package alerts

import (
	"math"
	"slices"
	"testing"
	"time"
)

var (
	loneVolunteer = Subject{Person: "vol", Roles: []Role{Volunteer}}
	nearOfficer   = at("officer", 100, Officer)
)

// newTimerStory has an alarm that a volunteer has accepted, with a timer of 30 minutes.
func newTimerStory(t *testing.T) *story {
	s := newStory(t)
	s.raise("abduction")
	s.tell(Accepted, "village", "vol", &Responded{Step: KindAccepted})
	s.checkIn("vol", 1, 30)
	return s
}

func (s *story) checkIn(who PersonID, number int, minutes float64) {
	s.t.Helper()
	s.tell(Accepted, "village", who, &CheckedIn{Number: number, Minutes: minutes})
}

// made records an event that the rules have prepared for a station.
func (s *story) made(code Code, station StationID, e Event) Event {
	s.t.Helper()
	signed := s.event(station, e.Actor, e.Body)
	signed.Incident, signed.Prev, signed.Client = e.Incident, e.Prev, e.Client
	if v := s.record(signed); v.Code != code {
		s.t.Fatalf("%s at %s: verdict %s, want %s", e.Kind, station, v.Code, code)
	}
	return signed
}

// dueCall returns the call for the only timer that runs.
func (s *story) dueCall() Event {
	s.t.Helper()
	i := s.withMerged()
	if n := len(i.Timers()); n != 1 {
		s.t.Fatalf("%d timers run, want one", n)
	}
	return i.MissedCall(i.Timers()[0])
}

// ringsForSupport reports whether an officer's page begins to sound for a call for support.
func (s *story) ringsForSupport(heard ...Hash) bool {
	h, i := Heard{Support: map[Hash]bool{}}, s.withMerged()
	for _, e := range heard {
		h.Support[e] = true
	}
	return slices.ContainsFunc(s.rules.AlarmsFor(i, nearOfficer, h), func(a Alarm) bool { return a.Support != nil && i.SupportDue(a.Support, s.clock) })
}

func TestWhatEndsACheckInTimer(t *testing.T) {
	resolve := func(s *story) { s.tell(Accepted, "post", "li", &Resolved{Code: "found"}) }
	for name, c := range map[string]struct {
		then func(s *story)
		runs time.Duration
	}{
		"renewed":    {func(s *story) { s.checkIn("vol", 2, 15) }, 15 * time.Minute},
		"ended":      {func(s *story) { s.checkIn("vol", 2, 0) }, 0},
		"by another": {func(s *story) { s.checkIn("vol2", 2, 0) }, 30 * time.Minute},
		"a renewal that is recorded after the end":  {func(s *story) { s.checkIn("vol", 3, 0); s.checkIn("vol", 2, 60) }, 0},
		"an end that is recorded after a new timer": {func(s *story) { s.checkIn("vol", 3, 60); s.checkIn("vol", 2, 0) }, time.Hour},
		"an end with the same number":               {func(s *story) { s.checkIn("vol", 1, 0) }, 30 * time.Minute},
		"stood down":                                {func(s *story) { s.tell(Accepted, "post", "li", &StoodDown{Reason: "x"}) }, 30 * time.Minute},
		"released by a rule": {func(s *story) {
			s.tell(Accepted, "post", "vol", &Responded{Step: KindReleased, Reason: ReasonEnough})
		}, 30 * time.Minute},
		"he withdraws":    {func(s *story) { s.made(Accepted, "village", s.now().TimerEnds("vol")[0]) }, 0},
		"closed":          {resolve, 0},
		"reopened":        {func(s *story) { resolve(s); s.tell(Accepted, "post", "li", &Reopened{Reason: "x"}) }, 0},
		"a post stops it": {func(s *story) { s.tell(Accepted, "post", "", &CheckedIn{Person: "vol", Number: 1}) }, 0},
		"a post stops an earlier one": {func(s *story) {
			s.checkIn("vol", 2, 15)
			s.tell(Accepted, "post", "", &CheckedIn{Person: "vol", Number: 1})
		}, 15 * time.Minute},
		"a box would stop it":    {func(s *story) { s.tell(Forbidden, "village", "", &CheckedIn{Person: "vol", Number: 1}) }, 30 * time.Minute},
		"a person would stop it": {func(s *story) { s.tell(Forbidden, "post", "li", &CheckedIn{Person: "vol", Number: 1}) }, 30 * time.Minute},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTimerStory(t)
			c.then(s)
			var runs, shown time.Duration
			for _, timer := range s.now().Timers() {
				runs += timer.Length
			}
			for _, own := range s.shownTo(loneVolunteer).CheckIns {
				shown += time.Duration(own.Minutes) * time.Minute
			}
			if runs != c.runs || shown != c.runs {
				t.Errorf("a timer of %v runs and he is shown %v, want %v", runs, shown, c.runs)
			}
		})
	}
}

func TestTheLengthOfATimerIsChecked(t *testing.T) {
	for minutes, valid := range map[float64]bool{0: true, 0.05: true, 720: true, 0.04: false, 721: false, -1: false, math.NaN(): false} {
		var p problems
		if (&CheckedIn{Number: 1, Minutes: minutes}).check(&p); (len(p) == 0) != valid {
			t.Errorf("%v minutes: %v", minutes, p)
		}
	}
	i := newTimerStory(t).now()
	for given, want := range map[int]int{0: 2, 1: 2, 7: 7, -3: 2, math.MaxInt32: 2} {
		if got := (CheckedIn{Number: given}).Numbered(i, "vol").Number; got != want {
			t.Errorf("number %d becomes %d, want %d", given, got, want)
		}
	}
}

func TestAMissedCheckInIsOneCallForSupport(t *testing.T) {
	s := newTimerStory(t)
	s.tell(Accepted, "post", "li", &StoodDown{Reason: "x"})
	call := s.dueCall()
	s.made(Accepted, "post", call)
	twin := s.made(Same, "village", call)
	if shown := s.shownTo(deskMan); len(shown.Support) != 1 || !shown.Support[0].Missed || !shown.CheckIns[0].Missed || len(s.now().Timers()) != 0 {
		t.Fatalf("the desk is shown %+v and %+v", shown.Support, shown.CheckIns)
	}
	if !s.ringsForSupport() || s.ringsForSupport(twin.ID) {
		t.Error("it must ring, but not on a device that has sounded for the other station's call")
	}
	if got, _ := s.rules.SummonsFor(s.now(), nearOfficer, s.clock); !got.Support || !got.Missed {
		t.Errorf("his telephone is told %+v", got)
	}
	if s.now().RecentSupportCall(loneVolunteer, s.clock) != nil {
		t.Error("it holds back his own button")
	}

	said := s.clock.Add(-time.Minute)
	s.tell(Accepted, "village", "vol", &CheckedIn{Number: 2, Minutes: 30, At: said})
	if fine := s.shownTo(deskMan).Support[0].Fine; fine == nil || !time.Time(*fine).Equal(said) {
		t.Errorf("fine at %v, want when he said it", fine)
	}
	if _, summoned := s.rules.SummonsFor(s.now(), nearOfficer, s.clock); summoned || s.ringsForSupport() {
		t.Error("it begins to ring although he is fine")
	}
	if s.made(Accepted, "post", s.dueCall()); !s.ringsForSupport() || s.now().AllSaidFine() != nil {
		t.Error("his next timer does not ring")
	}
}

// A box that was cut off did not hear of the renewal.
func TestALateCallForARenewedTimerRingsNowhere(t *testing.T) {
	s := newTimerStory(t)
	call := s.dueCall()
	s.checkIn("vol", 2, 30)
	if s.made(Accepted, "village", call); s.ringsForSupport() || len(s.now().Timers()) != 1 {
		t.Errorf("calls %+v, timers %+v", s.now().Support, s.now().Timers())
	}
}

func TestWhoIsOfferedAndShownATimer(t *testing.T) {
	s := newTimerStory(t)
	other, officer := Subject{Person: "vol2", Roles: []Role{Volunteer}}, nearOfficer.Subject
	offered := func(who Subject) bool { return slices.Contains(s.rules.Next(who, s.now()).May, KindCheckedIn) }
	if offered(other) || offered(officer) || s.rules.MayCheckIn(other, &CheckedIn{Minutes: 15}, s.now()) == nil {
		t.Error("offered to somebody who is not on the task")
	}
	s.tell(Accepted, "village", "vol2", &Responded{Step: KindAccepted})
	s.tell(Accepted, "post", "li", &Assigned{Person: "officer"})
	s.tell(Accepted, "post", "vol", &Responded{Step: KindReleased, Reason: ReasonEnough})
	if !offered(other) || !offered(officer) || !offered(loneVolunteer) {
		t.Error("not offered to who has accepted, was sent, or has a timer")
	}
	if len(s.shownTo(other).CheckIns) != 0 || len(s.shownTo(officer).CheckIns) != 1 {
		t.Error("the police see a volunteer's timer, and other volunteers do not")
	}
}

func TestALinemanIsCalledForThoughHeHasNoButton(t *testing.T) {
	s := newReferralStory(t)
	s.rules.Moves[KindFeedback] = Move{By: []Role{DepartmentDesk}}
	s.tell(Accepted, "post", "li", &Referred{Department: "power", Reason: "路灯不亮"})
	if !slices.Contains(s.rules.Next(powerMan, s.now()).May, KindCheckedIn) {
		t.Fatal("not offered")
	}
	s.checkIn("shi", 1, 60)
	s.tell(Accepted, "post", "shi", &Replied{Department: "power", Step: ReplyReturned, Words: "不归我们"})
	if len(s.sees(powerMan, true).CheckIns) != 1 {
		t.Error("his department has handed it back, and he cannot see his timer")
	}
	s.tell(Forbidden, "post", "shi", &SupportRequested{})
	if s.made(Accepted, "post", s.dueCall()); !s.ringsForSupport() {
		t.Error("it does not ring")
	}
	s.checkIn("shi", 2, 0)
	s.sees(powerMan, false)
}

func TestATimerStaysWithItsTaskThroughAMerge(t *testing.T) {
	s := newStory(t)
	s.raise("abduction")
	s.report(inc2, "villager", Raised{Category: "abduction"}, "")
	s.in(inc2, Accepted, "village", "vol", &Responded{Step: KindAccepted})
	s.merge(inc2, inc)
	if got := s.rules.CheckInTarget(loneVolunteer, s.withMerged()); got != inc2 {
		t.Fatalf("his check-in goes to %s", got)
	}
	s.in(inc2, Accepted, "village", "vol", &CheckedIn{Number: 1, Minutes: 30})
	if shown := s.shownTo(loneVolunteer).CheckIns; len(shown) != 1 || shown[0].Incident != inc2 {
		t.Errorf("he is shown %+v", shown)
	}
	if s.made(Accepted, "post", s.dueCall()); !s.ringsForSupport() || len(s.withMerged().Timers()) != 0 {
		t.Error("the call does not count in the remaining incident")
	}
	s.in(inc2, Accepted, "village", "vol", &CheckedIn{Number: 2, Minutes: 30})
	s.split(inc2)
	if own, _ := s.state.Incident(inc2); len(own.Timers()) != 1 || len(s.withMerged().Timers()) != 0 {
		t.Error("the timer has not gone back with his task")
	}
	s.merge(inc2, inc)
	s.tell(Accepted, "post", "li", &Resolved{Code: "found"})
	s.tell(Accepted, "post", "li", &Reopened{Reason: "x"})
	if len(s.withMerged().Timers()) != 0 {
		t.Error("reopening has brought back the timer of a merged incident")
	}
}

func TestATimerGoesOnWhileItsIncidentIsTransferred(t *testing.T) {
	s := newTimerStory(t)
	s.transfer("east")
	s.tell(Forwarded, "village", "vol", &CheckedIn{Number: 2, Minutes: 15})
	call := s.dueCall()
	s.made(Forwarded, "post", call)
	s.made(Forwarded, "village", call)
	next := s.other("east")
	for _, e := range next.carry(s) {
		next.record(e)
	}
	for _, in := range []*story{s, next} {
		if i := in.now(); len(i.Support) != 1 || i.Support[0].Missed != 2 || len(i.Timers()) != 0 || !in.ringsForSupport() {
			t.Errorf("%s has the calls %+v and the timers %+v", i.Cell, i.Support, i.Timers())
		}
	}
}

func TestATimerLapsesWhenItsPersonCannotSeeIt(t *testing.T) {
	s := newTimerStory(t)
	lapses := func(roles ...Role) bool { _, is := s.rules.Lapse(s.now(), s.now().Timers()[0], roles); return is }
	if lapses(Volunteer) || !lapses() {
		t.Error("it must lapse when he has left, and not before")
	}
	b := &Corrected{Category: "domestic", Reason: "x"}
	s.rules.CompleteCorrected(b, s.now())
	s.tell(Accepted, "post", "li", b)
	s.sees(loneVolunteer, false)
	e, lapsed := s.rules.Lapse(s.now(), s.now().Timers()[0], loneVolunteer.Roles)
	if !lapsed {
		t.Fatal("it runs in an incident that is now sealed")
	}
	if s.made(Accepted, "post", e); len(s.now().Timers()) != 0 || !s.shownTo(deskMan).CheckIns[0].Stopped {
		t.Errorf("afterwards: %+v", s.now().CheckIns)
	}
}
