package alerts

import (
	"fmt"
	"testing"
)

// asksFirst checks whether the first turn asks who, and that his screen is told the same.
func (s *story) asksFirst(who Subject, want bool) {
	s.t.Helper()
	i := s.now()
	shown, _ := s.rules.Redact(who, i)
	if got := s.rules.TurnAsks(s.rules.VillageTurns(i)[0], who, i); got != want || want != (shown.Offered && shown.Mine.PassedOver == nil) {
		s.t.Errorf("%s is asked: %v, want %v; he is shown %+v", who.Person, got, want, shown.Mine)
	}
}

func TestAGridsOwnWorkerIsAsked(t *testing.T) {
	s := newTierStory(t)
	s.tell(Accepted, "village", "kiosk:village", &Asked{Answers: map[string]string{"blows": "no"}})
	own := Subject{Person: "ma", Roles: []Role{GridWorker}, Home: "village", Kind: Village}
	neighbour := Subject{Person: "wu", Roles: []Role{GridWorker}, Home: "no-box", Kind: PolicePost}
	s.asksFirst(gridWorker, true)

	s.tell(Forbidden, "village2", "", &VillageFound{Name: "西村", Homes: []StationID{"village2"}})
	s.tell(Accepted, "village", "", &VillageFound{Name: "二网格", Workers: []PersonID{"ma"}})
	s.asksFirst(own, true)
	s.asksFirst(gridWorker, false)
	s.offers(gridWorker, true)
	s.offers(neighbour, false)

	s.tell(Accepted, "post", "li", &Corrected{Place: &Place{Point: &Point{116.6, 39.32}}})
	s.tell(Accepted, "post", "", &VillageFound{Name: "西村", Homes: []StationID{"no-box"}})
	s.asksFirst(neighbour, true)
}

func TestAVillageIsOnesOwnOnlyInTheRoleThatHasIt(t *testing.T) {
	grants := []Grant{{Role: AuxiliaryPolice, Area: "other"}, {Role: Mediator}}
	who := Subject{Roles: []Role{AuxiliaryPolice, Mediator}, Grids: []string{"other"}, Bounds: BoundsOf(grants, streetGround())}
	his, police := Place{Grid: "other"}, []Role{AuxiliaryPolice}
	if got := [3]bool{who.Serves(his, police), who.Serves(his, []Role{Mediator}), who.Serves(Place{Grid: "g1"}, police)}; got != [3]bool{true} {
		t.Errorf("his village, in another role, another village: %v", got)
	}
}

func TestTheStationsOfAPlacesVillage(t *testing.T) {
	at := func(lon float64) *Point { return &Point{lon, 39.32} }
	listed := []ListedStation{
		{ID: "east", Name: "后街村东站", Kind: Village, Place: at(116.505)}, {ID: "main", Name: "后街村", Kind: Village, Place: at(116.5)},
		{ID: "estate", Name: "鑫苑社区", Kind: Village, Place: at(116.496)}, {ID: "school", Name: "后街村小学", Kind: School, Place: at(116.501)},
		{ID: "hall", Name: "村委会", Kind: Village, Place: at(116.6)}, {ID: "far", Name: "远方村", Kind: Village, Place: at(116.7)},
	}
	for lon, want := range map[float64]string{116.497: "[main east]", 116.496: "[estate]", 116.601: "[hall]", 116.71: "[far]", 116.73: "[far]", 116.77: "[]"} {
		if got := fmt.Sprint(streetGround().HomesOf(Place{Point: at(lon)}, listed)); got != want {
			t.Errorf("at %v: %s, want %s", lon, got, want)
		}
	}
}
