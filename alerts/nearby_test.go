package alerts

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

// east returns a landmark so many metres east of the scene.
func east(kind NearbyKind, name string, metres float64) Landmark {
	return Landmark{Name: name, Kind: string(kind), Point: *at("", metres).At}
}

func inWords(n ShownNearby) string {
	var all []string
	for _, l := range n.Landmarks {
		line := string(l.Kind) + l.Name
		if l.Metres != nil {
			line += fmt.Sprintf(" %v@%.0f", *l.Metres, *l.Bearing/90)
		}
		all = append(all, line)
	}
	return strings.Join(all, ", ")
}

func TestTheNearestOfEachKindAreAsExactAsThePlace(t *testing.T) {
	territory := Territory{Landmarks: []Landmark{
		east(Hydrant, "4", 430), east(Hydrant, "2", -123), east(Hydrant, "消火栓", 38), east(Hydrant, "3", 310),
		east(Pond, "近", 740), east(Pond, "远", 1620), east(Defibrillator, "", 20), east("school", "小学", 10),
	}}
	for unsure, want := range map[float64]string{
		10:               "pond近 740@1, hydrant 40@1, hydrant2 120@3, hydrant3 310@1",
		150:              "pond近 700@1, pond远 1600@1, hydrant, hydrant2, hydrant3 300@1",
		vaguestPlace + 1: "",
	} {
		if got := territory.nearby([]NearbyKind{Pond, Hydrant}, scene, unsure); inWords(got) != want || got.Rough != (unsure > 10) {
			t.Errorf("within %v m: %q, want %q; rough: %v", unsure, inWords(got), want, got.Rough)
		}
	}
}

func (s *story) showNearby(category string, kinds ...NearbyKind) {
	c := s.rules.Categories[category]
	c.Nearby = kinds
	s.rules.Categories[category] = c
}

func TestWhatIsNearbyFollowsACorrectionThatTheViewerMayKnow(t *testing.T) {
	territory := &Territory{Landmarks: []Landmark{east(Pond, "村里", 100), east(Pond, "集市", 6200), east(Defibrillator, "集市", 6050)}}
	volunteer, officer := at("vol", 0, Volunteer).Subject, at("officer", 0, Officer).Subject
	kiosk := Subject{Person: "kiosk:village", Roles: []Role{KioskRole}}
	s := newStory(t)
	s.showNearby("abduction", Pond)
	s.showNearby("domestic", Defibrillator)
	want := func(who Subject, want string) {
		t.Helper()
		got, visible := s.rules.NearbyOf(who, s.now(), territory)
		if inWords(got) != want || visible != (want != "") {
			t.Errorf("%s is shown %q (%v), want %q", who.Person, inWords(got), visible, want)
		}
	}
	s.raise("abduction")
	want(volunteer, "pond村里")
	s.correct(Accepted, Corrected{Place: &Place{Point: at("", 6000).At}})
	want(volunteer, "pond集市 200@1")
	s.correct(Accepted, Corrected{Category: "domestic"})
	want(officer, "aed集市 50@1")
	want(volunteer, "")
	want(kiosk, "pond村里") // as it was reported
}

func TestPondsAreThoseNearTheLastSighting(t *testing.T) {
	territory := &Territory{Landmarks: []Landmark{east(Pond, "西", -600), east(Pond, "东", 800)}}
	s := newStory(t)
	c := s.rules.Categories["abduction"]
	c.Chase, c.Nearby = OnFoot, []NearbyKind{Pond}
	s.rules.Categories["abduction"] = c
	s.raise("abduction")
	s.tell(Accepted, "village", "vol", &Clue{Seen: true, SeenAt: s.clock.Add(time.Second), Place: Place{Point: at("", 300).At}})
	if got, _ := s.rules.NearbyOf(at("vol", 0, Volunteer).Subject, s.now(), territory); !got.Seen || inWords(got) != "pond东 500@1, pond西 900@3" {
		t.Errorf("%q, from the sighting: %v", inWords(got), got.Seen)
	}
}

func TestRulesSayWhatFitsACategory(t *testing.T) {
	for _, c := range []struct {
		own           []NearbyKind
		want, mistake string
	}{
		{nil, "[hydrant pond]", ""},
		{[]NearbyKind{Defibrillator, Hydrant}, "[aed hydrant]", ""},
		{[]NearbyKind{NothingNearby}, "[]", ""},
		{[]NearbyKind{}, "", "write [none]"},
		{[]NearbyKind{"well"}, "", `"well" is none of`},
		{[]NearbyKind{Pond, NothingNearby}, "", "none stands alone"},
		{[]NearbyKind{Pond, Pond}, "", "twice"},
	} {
		r := testRules()
		fire := r.Categories["abduction"]
		fire.Nearby = c.own
		r.Categories["fire"] = fire
		err := r.Check()
		if (err != nil) != (c.mistake != "") || err != nil && !strings.Contains(err.Error(), c.mistake) {
			t.Errorf("%v: %v", c.own, err)
		}
		if err == nil && (fmt.Sprint(r.NearbyFor("fire")) != c.want || r.NeedsFormatNearby() != (c.own != nil)) {
			t.Errorf("%v: shows %v; needs a new program: %v", c.own, r.NearbyFor("fire"), r.NeedsFormatNearby())
		}
	}
}

// "有人掉水塘里了" must not move an alarm to the only pond that is on the map, and the names of hydrants must not hide a school's.
func TestHydrantsAndUnnamedPondsAreNoPlaces(t *testing.T) {
	territory := Territory{Landmarks: []Landmark{
		east("school", "辛屯小学", 200), east(Hydrant, "辛屯小学", 230), east(Hydrant, "消火栓", 10), east(Defibrillator, "卫生室", 10),
		east(Pond, "水塘", 300), east(Pond, "村东大坑", 400), east(Pond, "村东大坑", 9000), east(Pond, "3号塘", 500), east(Pond, "老龙潭", 600),
	}}.Indexed()
	for said, want := range map[string]float64{"辛屯小学门口的消火栓": 200, "村东大坑旁边的辛屯小学": 200, "老龙潭": 600, "有人掉水塘里了": 0, "消火栓旁": 0, "卫生室": 0, "3号塘": 0} {
		got, found := territory.ResolveLandmark(Place{Words: said}, "")
		if found != (want > 0) || found && *got.Point != *at("", want).At {
			t.Errorf("%s: %v %v", said, got.Point, found)
		}
	}
}
