package alerts

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
)

func streetGround() *Territory {
	west, far := Point{116.497, 39.32}, Point{116.6, 39.32}
	named := func(id, name, parent string) Area {
		return Area{ID: id, Name: name, Kind: AreaStreet, Parent: parent, Centre: &scene, Radius: namedRadius}
	}
	return Territory{Areas: []Area{
		{ID: "v", Name: "后街村", Kind: AreaVillage, Centre: &scene, Radius: 900},
		{ID: "g1", Name: "一网格", Kind: AreaGrid, Parent: "v", Centre: &scene, Radius: 900},
		{ID: "g2", Name: "二网格", Kind: AreaGrid, Parent: "v", Centre: &west, Radius: 100},
		{ID: "other", Name: "张永村", Kind: AreaGrid, Centre: &far, Radius: 400},
		{ID: "west", Name: "后街村西街", Kind: AreaStreet, Parent: "g2", Centre: &west, Radius: 80, People: []PersonID{"listed"}},
		named("east", "东街", "g1"), named("lane", "小东街", "g1"), named("back", "后街", "g1"),
		named("mid1", "中街", "g1"), named("mid2", "中街", "g2"), named("theirs", "东街", "other"),
	}}.Indexed()
}

func TestWhichStreetAPlaceIsIn(t *testing.T) {
	ground, west := streetGround(), &Point{116.497, 39.32}
	for name, c := range map[string]struct {
		at   Place
		want string
	}{
		"by its words":                  {Place{Grid: "g1", Words: "东街 12 号"}, "east"},
		"in another grid of it":         {Place{Grid: "g1", Words: "西街口"}, "west"},
		"in another village":            {Place{Grid: "other", Words: "东街"}, "theirs"},
		"the longer name":               {Place{Grid: "g1", Words: "小东街"}, "lane"},
		"the village is no street":      {Place{Grid: "g1", Words: "后街村站"}, ""},
		"two streets":                   {Place{Grid: "g1", Words: "东街和西街之间"}, ""},
		"a name that two streets have":  {Place{Grid: "g1", Words: "中街"}, ""},
		"by its point":                  {Place{Point: west, Radius: 10}, "west"},
		"words before the point":        {Place{Point: west, Words: "东街"}, "east"},
		"the middle of a grid":          {Place{Grid: "g2", Point: west, Radius: 100}, ""},
		"a name alone has no position":  {Place{Grid: "other", Point: &scene}, ""},
		"outside all villages, by name": {Place{Point: &Point{117, 40}, Words: "东街"}, ""},
	} {
		got := ""
		if s := ground.StreetOf(c.at); s != nil {
			got = s.ID
		}
		if got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

func newStreetStory(t *testing.T) *story {
	s := newTierStory(t)
	c := s.rules.Categories["leak"]
	c.Village[0].Tell = []Role{Informant, GridWorker}
	c.Village[2].Tell = []Role{Mediator}
	c.Asks = append(c.Asks, Question{ID: "who", Name: Text{"请谁", "who"}, Chooses: Mediator})
	s.rules.Categories["leak"] = c
	s.tell(Accepted, "village", "", &StreetFound{Street: "east", Name: "东街", People: []PersonID{"inf-east"}})
	return s
}

func TestWhoBelongsToAStreet(t *testing.T) {
	s, ground := newStreetStory(t), streetGround()
	of := func(id PersonID, role Role, area string) Person {
		return Person{ID: id, Roles: []Role{role}, Bounds: BoundsOf([]Grant{{Role: role, Area: area}}, ground)}
	}
	people := func() []Person {
		return []Person{of("a", Informant, "west"), of("b", Informant, "east"), of("c", Informant, ""), of("d", Volunteer, "west"), of("reporter", Informant, "west"), {ID: "listed"}}
	}
	at := Place{Grid: "g1", Words: "西街"}
	if b := s.rules.FindStreet(ground, "leak", at, "reporter", people); b == nil || b.Name != "西街" || !slices.Equal(b.People, []PersonID{"a"}) {
		t.Errorf("found %+v", b)
	}
	if b := s.rules.FindStreet(ground, "abduction", at, "reporter", people); b != nil {
		t.Errorf("an alarm has the street %+v", b)
	}
}

func (s *story) streetTurns(want string) {
	s.t.Helper()
	var got []string
	for _, turn := range s.rules.VillageTurns(s.now()) {
		street := ""
		if turn.Street != nil {
			street = turn.Street.Name + " "
		}
		got = append(got, fmt.Sprintf("%s%s %.0f", street, join(turn.Roles), turn.At.Sub(s.log[0].At).Minutes()))
	}
	if strings.Join(got, "; ") != want {
		s.t.Errorf("turns %q, want %q", got, want)
	}
}

var eastInformant = Subject{Person: "inf-east", Roles: []Role{Informant}, Home: "village2", Kind: Village}

func TestAStreetsInformantIsAskedFirst(t *testing.T) {
	s := newStreetStory(t)
	s.tell(Accepted, "village", "kiosk:village", &Asked{Answers: map[string]string{"blows": "no"}})
	s.streetTurns("东街 informant 0; 东街 informant, grid_worker 15; grid_leader 60; mediator 120")
	s.offers(gridWorker, true)
	s.offers(eastInformant, true) // although his home is another station
	s.offers(Subject{Person: "inf-east", Roles: []Role{Reporter}, Home: "village"}, false)

	other := Subject{Person: "inf-west", Roles: []Role{Informant}, Home: "village", Kind: Village}
	reporter := Subject{Person: "kiosk:village", Roles: []Role{KioskRole}, Station: "village", Kind: Village}
	for _, who := range []Subject{eastInformant, other, gridWorker, reporter} {
		shown, _ := s.rules.Redact(who, s.now())
		if text, _ := json.Marshal(shown); strings.Contains(string(text), "inf-east") || shown.Mine.Street != (who.Person == "inf-east") {
			t.Errorf("%s is shown %s", who.Person, text)
		}
	}
	if s.rules.ClassOf(eastInformant, s.now()) == s.rules.ClassOf(other, s.now()) {
		t.Error("informants of two streets share what they are shown")
	}
	if shown, _ := s.rules.Redact(Subject{Person: "li", Roles: []Role{Dispatcher}, Kind: PolicePost}, s.now()); len(shown.Turns[0].Informants) != 1 {
		t.Errorf("the desk is shown %+v", shown.Turns)
	}

	s.tell(Forbidden, "village2", "", &StreetFound{Street: "west", Name: "西街", People: []PersonID{"inf-west"}})
	s.tell(Forbidden, "village", "grid", &StreetFound{Street: "west", Name: "西街", People: []PersonID{"inf-west"}})
	s.tell(Accepted, "post", "li", &Corrected{Place: &Place{Point: &scene}})
	s.streetTurns("informant, grid_worker 0; grid_leader 60; mediator 120")
	s.offers(eastInformant, false)
	s.tell(Accepted, "post", "", &StreetFound{Street: "back", Name: "后街"})
	s.streetTurns("informant, grid_worker 0; grid_leader 60; mediator 120")
}

func TestAChosenMediatorGoesBeforeTheStreet(t *testing.T) {
	s := newStreetStory(t)
	s.tell(Accepted, "village", "kiosk:village", &Asked{Answers: map[string]string{"blows": "no", "who": "song"}})
	s.streetTurns("mediator 0; 东街 informant 60; 东街 informant, grid_worker 75; grid_leader 120; mediator 180")
}

func TestWhatIsKeptFromTheVillageIsKeptFromTheStreet(t *testing.T) {
	s := newStreetStory(t)
	for _, answer := range []string{"", "yes"} {
		if answer != "" {
			s.tell(Accepted, "village", "kiosk:village", &Asked{Answers: map[string]string{"blows": answer}})
		}
		if _, sees := s.rules.Redact(eastInformant, s.now()); sees {
			t.Errorf("he sees it with the answer %q", answer)
		}
		s.streetTurns("")
	}
}

func TestTheStreetLeavesAnOnlyTierMostOfAShortClock(t *testing.T) {
	tiers := withStreetTier([]VillageTier{{Tell: []Role{Informant, GridWorker}}}, 20*time.Minute)
	if tiers[0].Within != 5*time.Minute || tiers[1].Within != 0 {
		t.Errorf("tiers %v", tiers)
	}
}
