package alerts

import "testing"

// eastOf returns the point so many metres east of the scene.
func eastOf(metres float64) Point {
	return Point{Lon: scene.Lon + metres/86_000, Lat: scene.Lat} // a degree is about 86 km at this latitude
}

func TestWhereAnAlertWouldReachNobody(t *testing.T) {
	c := Category{Rings: []float64{1000, 3000, CountyRing}, Wakes: []Role{Volunteer, Officer, Dispatcher}}
	spots := []Spot{
		{Name: "村", Kind: "grid", At: scene, Radius: 400},
		{Name: "桥", Kind: "landmark", At: eastOf(2500)},
		{Name: "厂", Kind: "station", At: eastOf(9000)},
	}
	of := func(heard []ListenerCount, mute []SilentStation) map[string]SpotReach {
		out := map[string]SpotReach{}
		for _, s := range c.ReachOf(spots, heard, mute) {
			out[s.Name] = s
		}
		return out
	}
	want := func(got map[string]SpotReach, village, bridge, works Reach) {
		t.Helper()
		if got["村"].Reach != village || got["桥"].Reach != bridge || got["厂"].Reach != works {
			t.Errorf("village %s, bridge %s, works %s; want %s, %s, %s", got["村"].Reach, got["桥"].Reach, got["厂"].Reach, village, bridge, works)
		}
	}
	volunteer := ListenerCount{At: scene, Roles: []Role{Volunteer}, N: 1}
	desk := ListenerCount{At: eastOf(9000), Roles: []Role{Dispatcher}, N: 2}
	mediator := ListenerCount{At: eastOf(9000), Roles: []Role{Mediator}, N: 5}

	want(of([]ListenerCount{desk, mediator}, nil), ReachNone, ReachNone, ReachNone) // the dispatcher hears it but is not near; mediators are not called
	got := of([]ListenerCount{volunteer, desk}, nil)
	want(got, ReachNear, ReachWider, ReachNone)
	if got["桥"].Ring != 3000 {
		t.Errorf("at the bridge the ring of %v m is the first to reach somebody", got["桥"].Ring)
	}
	// He is 900 m from the village's edge, but a fire in its middle would not ring him. In a large village he is one of its people.
	officer := []ListenerCount{{At: eastOf(1300), Roles: []Role{Officer}, N: 1}}
	want(of(officer, nil), ReachWider, ReachWider, ReachNone)
	spots[0].Radius = 1500
	want(of(officer, nil), ReachNear, ReachWider, ReachNone)
	works := eastOf(9000)
	want(of([]ListenerCount{volunteer}, []SilentStation{{Station: "works", At: &works}}), ReachNear, ReachWider, ReachUnknown)
	want(of(nil, []SilentStation{{Station: "lost"}}), ReachUnknown, ReachUnknown, ReachUnknown) // its position is unknown
	if first := c.ReachOf(spots, []ListenerCount{volunteer}, nil)[0]; first.Name != "厂" {
		t.Errorf("the worst comes first, not %s", first.Name)
	}
	if (Category{}).ReachOf(spots, nil, nil) != nil {
		t.Error("a matter without an alarm has no silence")
	}
}

func TestUnitsAreWhatTheyAreAboutNow(t *testing.T) {
	s := newStory(t)
	s.raise("abduction")
	people := []Person{
		{ID: "officer", Roles: []Role{Officer}, Home: "post"}, {ID: "idle", Roles: []Role{AuxiliaryPolice}, Home: "post"},
		{ID: "asleep", Roles: []Role{Officer}, Home: "post"}, {ID: "vol", Roles: []Role{Volunteer}, Home: "village"},
	}
	linked := map[PersonID]bool{"idle": true, "vol": true}
	states := func() map[PersonID]UnitState {
		out := map[PersonID]UnitState{}
		for _, u := range Units(people, []*Incident{s.now()}, linked) {
			out[u.Person] = u.State
		}
		return out
	}
	want := func(officer, vol UnitState) {
		t.Helper()
		if got := states(); got["officer"] != officer || got["vol"] != vol || got["idle"] != UnitFree || got["asleep"] != UnitOff {
			t.Errorf("the board says %v", got)
		}
	}
	want(UnitOff, "") // a free volunteer is not on the board
	s.tell(Accepted, "post", "li", &Assigned{Person: "officer"})
	want(UnitOut, "")
	s.tell(Accepted, "post", "officer", &Responded{Step: KindOnScene})
	s.tell(Accepted, "village", "vol", &Responded{Step: KindEnRoute})
	want(UnitOnScene, UnitOut)
	s.tell(Accepted, "post", "officer", &Responded{Step: KindReleased})
	s.tell(Accepted, "post", "li", &Resolved{Code: "found"})
	want(UnitOff, "")
}
