package alerts

import (
	"testing"
	"time"
)

// A volunteer who had only said yes was shown as arriving at any moment, counted from her home station.
func TestNoPositionNoMinutes(t *testing.T) {
	near := at("", 1700).At
	for _, c := range []struct {
		name string
		said Responded
		who  ResponderInfo
		seen bool // who.At was reported when she answered
		want bool
	}{
		{name: "only her home is known", said: Responded{Step: KindEnRoute}, who: ResponderInfo{At: near}},
		{name: "she has not set off", said: Responded{Step: KindAccepted, At: &Place{Point: near}}, who: ResponderInfo{At: near}, seen: true},
		{name: "she shares her position", said: Responded{Step: KindEnRoute}, who: ResponderInfo{At: near, Accuracy: 20}, seen: true, want: true},
		{name: "it is coarse", said: Responded{Step: KindEnRoute}, who: ResponderInfo{At: near, Accuracy: 2000}, seen: true},
		{name: "her phone fell silent", said: Responded{Step: KindEnRoute, At: &Place{Point: near}}, who: ResponderInfo{At: near, Stale: true}, seen: true},
		{name: "this station knows where she set off", said: Responded{Step: KindEnRoute, At: &Place{Point: near}}, want: true},
		{name: "but only roughly", said: Responded{Step: KindEnRoute, At: &Place{Point: near, Radius: 2000}}},
	} {
		s := newStory(t)
		s.raise("abduction")
		s.tell(Accepted, "village", "vol", &c.said)
		if c.seen {
			c.who.Seen = s.now().Answers["vol"].At.Add(-time.Second)
		}
		of := func(PersonID) ResponderInfo { return c.who }
		shown, _ := s.rules.Show(Subject{Person: "li", Roles: []Role{Dispatcher}}, s.now(), of, nil)
		if due := shown.Responders[0].Due; (due != nil) != c.want || (len(s.rules.ExpectedArrivals(s.now(), of)) > 0) != c.want {
			t.Errorf("%s: she is due at %v", c.name, due)
		}
	}
}

// The family was told that the searchers were late, and that the leader had not set off.
func TestWhoSearchesIsNotOnTheWay(t *testing.T) {
	s := ledSearch(t)
	s.tell(Accepted, "village", "vol", &Responded{Step: KindEnRoute, At: &Place{Point: at("", 1700).At}})
	want := func(searches, due int) {
		t.Helper()
		shown, _ := s.teamScreen("vol2", s.now())
		got := map[string]int{}
		for _, p := range shown.Responders {
			for what, is := range map[string]bool{"searches": p.Searches, "due": p.Due != nil, "leads": p.Leads} {
				if is {
					got[what]++
				}
			}
		}
		expected := s.rules.ExpectedArrivals(s.now(), func(PersonID) ResponderInfo { return ResponderInfo{} })
		if got["searches"] != searches || got["due"] != due || got["leads"] != 1 || len(expected) != due {
			t.Errorf("shown %v and expected %v, want %d searching, %d due and a leader", got, expected, searches, due)
		}
	}
	want(0, 1)
	s.mark("vol", 0, SectorTaken)
	want(1, 0)
	s.mark("vol", 0, SectorLeft)
	want(0, 1)
}

// Her phone said 11 minutes on foot while the desk and the family were promised 2.
func TestEverybodyReadsTheSameMinutes(t *testing.T) {
	s := newStory(t)
	s.raise("abduction")
	off := s.tell(Accepted, "village", "vol", &Responded{Step: KindEnRoute, At: &Place{Point: at("", 650).At}})
	want := func(by Travel, minutes time.Duration) {
		t.Helper()
		of := func(PersonID) ResponderInfo { return ResponderInfo{Roles: neighbour.Roles} }
		phone, _ := s.rules.Show(neighbour, s.now(), of, nil)
		desk, _ := s.rules.Show(Subject{Person: "li", Roles: []Role{Dispatcher}}, s.now(), of, nil)
		receipt, _ := s.rules.Show(Subject{Person: "kiosk:village", Roles: []Role{KioskRole}}, s.now(), of, nil)
		for screen, due := range map[string]*Stamp{"phone": phone.Mine.Due, "desk": desk.Responders[0].Due, "receipt": receipt.Responders[0].Due} {
			if needs := time.Time(*due).Sub(off.At).Round(time.Minute); needs != minutes*time.Minute || phone.Mine.Travel != by {
				t.Errorf("%s: %v by %s, want %d minutes by %s", screen, needs, phone.Mine.Travel, minutes, by)
			}
		}
	}
	want(OnFoot, 11)
	s.tell(Accepted, "village", "vol", &TravelChosen{ByETrike})
	want(ByETrike, 2)
	s.tell(Accepted, "village", "vol", &TravelChosen{OnFoot})
	want(OnFoot, 11)
}
