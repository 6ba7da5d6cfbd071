package alerts

import (
	"testing"
	"time"
)

// river is a map on which people east of a longitude must take the bridge.
type river struct {
	lon float64
	by  []Travel // the ways of travelling that were asked for
}

func (r *river) Metres(by Travel, from, to Point) (float64, bool) {
	r.by = append(r.by, by)
	if from.Lon > r.lon {
		return 9000, true
	}
	return from.Distance(to) + 100, true
}

// Of two volunteers the one beyond the river is nearer but arrives later. Automatic calls use the distance at every
// station, with or without a map.
func TestWhoIsThereFirstByRoad(t *testing.T) {
	to := Point{Lon: 116.5, Lat: 39.32}
	volunteer := func(id PersonID, lon float64) Candidate {
		return Candidate{Online: true, Listener: Listener{Subject: Subject{Person: id, Roles: []Role{Volunteer}}, At: &Point{Lon: lon, Lat: 39.32}}}
	}
	people := []Candidate{volunteer("beyond", 116.503), volunteer("this-side", 116.49), {Online: true, Listener: Listener{Subject: Subject{Person: "nowhere", Roles: []Role{Volunteer}}}}}
	r := &Rules{Categories: map[string]Category{"fire": {Wakes: []Role{Volunteer}}}}
	i := &Incident{Raised: Raised{Category: "fire", Place: Place{Point: &to}}}

	by := &river{lon: 116.501}
	best, _ := r.RankCandidates(i, people, by)
	if best[0].Person != "this-side" || !best[0].ByRoad || best[1].Metres != 9000 || best[2].ByRoad {
		t.Errorf("by road the first is %+v, then %+v, %+v", best[0], best[1], best[2])
	}
	if want := time.Duration(9000 / ByETrike.usual() * float64(time.Second)); best[1].Travel != want || by.by[0] != ByETrike {
		t.Errorf("round by the bridge it takes %v by %v, want %v", best[1].Travel, by.by, want)
	}
	if best, _ := r.RankCandidates(i, people, nil); best[0].Person != "beyond" || best[0].ByRoad {
		t.Errorf("by distance the first is %+v", best[0])
	}
	if next, _ := r.nextToCall(i, people); next != "beyond" {
		t.Errorf("called by name is %s", next)
	}

	i.Answers = map[PersonID]Answer{"beyond": {Step: KindEnRoute, At: time.Unix(0, 0)}}
	due := func(on Roads) time.Duration {
		of := func(PersonID) ResponderInfo {
			return ResponderInfo{Roles: []Role{Volunteer}, At: people[0].At, Seen: time.Unix(0, 0)}
		}
		return time.Time(*r.responders(i, teamWork{}, true, of, on, func(PersonID) bool { return true })[0].Due).Sub(time.Unix(0, 0))
	}
	if due(nil) > 5*time.Minute || due(by) < 100*time.Minute {
		t.Errorf("he is due in %v by distance, in %v by road", due(nil), due(by))
	}
}
