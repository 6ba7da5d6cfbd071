package alerts

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
)

// plot returns a square of 200 m, so many metres east of the scene.
func plot(east float64) Outline {
	a := offFrom(scene, east, 90)
	b := offFrom(a, 200, 90)
	return NewOutline([]Point{a, b, offFrom(b, 200, 0), offFrom(a, 200, 0)})
}

// ledSearch returns a search that two volunteers, an officer and a grid leader have accepted. The grid leader leads, and has
// drawn three sectors.
func ledSearch(t *testing.T) *story {
	s, r := chased(t)
	c := r.Categories["abduction"]
	c.Wakes = append(c.Wakes, GridLeader)
	r.Categories["abduction"] = c
	for _, k := range []Kind{KindAccepted, KindReleased} {
		r.Moves[k] = Move{By: c.Wakes}
	}
	for _, p := range []PersonID{"vol", "vol2", "officer", "zhang"} {
		s.tell(Accepted, "village", p, &Responded{Step: KindAccepted})
	}
	s.tell(Accepted, "village", "zhang", &Led{Person: "zhang"})
	s.tell(Accepted, "village", "zhang", &SectorsDrawn{First: 1, Outlines: []Outline{plot(0), plot(200), plot(400)}})
	return s
}

func (s *story) mark(p PersonID, east float64, step SectorStep) {
	s.t.Helper()
	s.tell(Accepted, "village", p, &SectorMarked{Sector: plot(east).ID(), Step: step})
}

// wantSectors compares each sector's name, searchers and a tick if it was searched.
func (s *story) wantSectors(i *Incident, want string) {
	s.t.Helper()
	var got []string
	for _, one := range s.rules.TeamOf(i).Sectors {
		got = append(got, one.Name+strings.Repeat(":"+join(one.Searchers), min(1, len(one.Searchers)))+map[bool]string{true: "✓"}[one.Searched])
	}
	if strings.Join(got, " ") != want {
		s.t.Errorf("the sectors are %q, want %q", got, want)
	}
}

func storySubject(p PersonID) Subject {
	return Subject{Person: p, Roles: standingOf(Event{Actor: p}).Roles, Kind: PolicePost}
}

// teamScreen returns what a person is shown of i, also as JSON.
func (s *story) teamScreen(p PersonID, i *Incident) (Shown, string) {
	shown, _ := s.rules.Show(storySubject(p), i, func(id PersonID) ResponderInfo {
		return ResponderInfo{Name: "name of " + string(id), Roles: storySubject(id).Roles}
	}, nil)
	text, _ := json.Marshal(shown)
	return shown, string(text)
}

func TestOfTwoWhoTakeTheLeadAtOnceOneHasIt(t *testing.T) {
	s := ledSearch(t)
	officer, desk := s.event("post", "officer", &Led{Person: "officer"}), s.event("post", "li", &Led{Person: "li"})
	s.record(officer)
	if v := s.record(desk); v.Code != Stale || v.Lost.By != "officer" {
		t.Errorf("the second is told %+v", v)
	}
	s.tell(Unsuited, "post", "officer", &Led{Person: "vol"})
	s.tell(Forbidden, "village", "vol", &Led{Person: "vol"})
	if got := s.rules.LeaderOf(s.now()); got != "officer" {
		t.Errorf("%q leads", got)
	}
}

func TestTheLeadEnds(t *testing.T) {
	for name, end := range map[string]func(s *story){
		"he gives it up": func(s *story) { s.tell(Accepted, "village", "zhang", &Led{}) },
		"he goes home":   func(s *story) { s.tell(Accepted, "village", "zhang", &Responded{Step: KindReleased}) },
		"the alarm ends": func(s *story) { s.tell(Accepted, "post", "li", &StoodDown{}) },
		"it is sealed": func(s *story) {
			b := &Corrected{Category: "domestic"}
			s.rules.CompleteCorrected(b, s.now())
			s.tell(Accepted, "post", "li", b)
			s.tell(Unsuited, "post", "li", &Led{Person: "zhang"})
		},
	} {
		s := ledSearch(t)
		end(s)
		if i, zhang := s.now(), storySubject("zhang"); s.rules.LeaderOf(i) != "" || s.rules.SeesTeam(zhang, i) || s.rules.Directs(zhang, i) {
			t.Errorf("%s, and he still leads", name)
		}
	}
}

func TestALeaderWhoIsOnlyAVolunteerNowLeadsNoMore(t *testing.T) {
	s := ledSearch(t)
	zhang := Subject{Person: "zhang", Roles: []Role{Volunteer}}
	shown, _ := s.rules.Show(zhang, s.now(), func(PersonID) ResponderInfo { return ResponderInfo{Roles: zhang.Roles} }, nil)
	if shown.Team.Whole || shown.Team.Leader != nil || s.rules.Directs(zhang, s.now()) {
		t.Errorf("he is shown %+v", shown.Team)
	}
}

func TestAGivenSectorWaitsForItsPerson(t *testing.T) {
	give := func(s *story, east float64, to PersonID) {
		s.tell(Accepted, "village", "zhang", &SectorGiven{plot(east).ID(), to})
	}
	for name, c := range map[string]struct {
		then          func(*story)
		given, others string // the sector that vol is asked to search, and the one that the officer is offered
	}{
		"nothing happens":     {func(*story) {}, "1", "2"},
		"he is given another": {func(s *story) { give(s, 400, "vol") }, "3", "1"},
		"another is given it": {func(s *story) { give(s, 0, "vol2") }, "", "2"},
		"he takes another":    {func(s *story) { s.mark("vol", 400, SectorTaken) }, "", "1"},
		"he gives it back":    {func(s *story) { s.mark("vol", 0, SectorTaken); s.mark("vol", 0, SectorLeft) }, "", "1"},
		"it was just taken":   {func(s *story) { s.mark("vol2", 0, SectorTaken); give(s, 0, "vol") }, "", "2"},
		"he goes home":        {func(s *story) { s.tell(Accepted, "village", "vol", &Responded{Step: KindReleased}) }, "", "1"},
		"no other is free":    {func(s *story) { s.mark("vol2", 200, SectorSearched); s.mark("vol2", 400, SectorTaken) }, "1", "1"},
	} {
		s := ledSearch(t)
		give(s, 0, "vol")
		s.wantSectors(s.now(), "1 2 3") // he has not said yes
		c.then(s)
		offer := func(to PersonID) string {
			return s.rules.TeamOf(s.now()).Offer(to, &scene, func(SectorID) int { return 0 }).Name
		}
		shown, _ := s.teamScreen("vol", s.now())
		if given := cmp.Or(shown.Team, &ShownTeam{}).Given; given != c.given || given != "" && offer("vol") != given {
			t.Errorf("%s: he is given %q and offered %s, want %q", name, given, offer("vol"), c.given)
		}
		if got := offer("officer"); got != c.others {
			t.Errorf("%s: others are offered %s, want %s", name, got, c.others)
		}
		if _, text := s.teamScreen("vol2", s.now()); strings.Contains(text, "given_to") {
			t.Errorf("%s: another volunteer learns where he is sent: %s", name, text)
		}
	}
}

func TestWhoMayDoWhatInATeam(t *testing.T) {
	s := ledSearch(t)
	for p, want := range map[PersonID]string{
		"zhang":    "found_reported led meeting_set sectors_drawn sector_marked sector_given announced reported_back last_seen way_given",
		"li":       "found_reported led meeting_set sectors_drawn sector_marked sector_given announced last_seen way_given",
		"officer":  "found_reported led sector_marked announced reported_back last_seen way_given",
		"vol":      "found_reported sector_marked reported_back",
		"villager": "last_seen way_given",
		"grid":     "",
	} {
		may := slices.DeleteFunc(s.rules.Next(storySubject(p), s.now()).May, func(k Kind) bool { return !ofTeam(k) })
		if got := strings.ReplaceAll(join(may), ",", ""); got != want {
			t.Errorf("%s is offered %q, want %q", p, got, want)
		}
	}
	for p, b := range map[PersonID]Body{"officer": &Led{Person: "li"}, "vol": &SectorMarked{Step: SectorAgain}, "grid": &ReportedBack{}} {
		if s.rules.MayInTeam(storySubject(p), b, s.now()) == nil {
			t.Errorf("%s may add %+v", p, b)
		}
	}
	quarrel := newStory(t)
	quarrel.raise("dispute")
	for _, b := range []Body{&Announced{}, &LastSeen{}} { // every box of the county would be sent them
		if quarrel.rules.MayInTeam(storySubject("li"), b, quarrel.now()) == nil {
			t.Errorf("%s is taken for a quarrel", b.Kind())
		}
	}
}

func TestSectorsAreTakenSearchedAndRedrawn(t *testing.T) {
	s := ledSearch(t)
	s.mark("vol", 0, SectorTaken)
	s.mark("vol2", 200, SectorTaken)
	s.mark("vol", 0, SectorSearched)
	s.wantSectors(s.now(), "1✓ 2:vol2 3")
	s.mark("vol", 0, SectorTaken) // undo
	s.wantSectors(s.now(), "1:vol 2:vol2 3")
	s.mark("vol", 0, SectorSearched)
	s.mark("officer", 0, SectorTaken) // he did not know: that takes nothing back
	s.mark("officer", 0, SectorLeft)
	all := []SectorID{plot(0).ID(), plot(200).ID(), plot(400).ID()}
	s.tell(Accepted, "village", "zhang", &SectorsDrawn{First: s.rules.TeamOf(s.now()).NextNumber(), Outlines: []Outline{plot(600)}, Drop: all})
	s.wantSectors(s.now(), "1✓ 2:vol2 4")
	s.mark("zhang", 0, SectorAgain)
	s.tell(Accepted, "village", "vol2", &Responded{Step: KindReleased})
	s.wantSectors(s.now(), "1 4") // the second was removed while it was in use
}

func TestASearcherIsOfferedTheNearestFreeSector(t *testing.T) {
	s := ledSearch(t)
	east := offFrom(scene, 900, 90)
	want := func(from *Point, name string) {
		t.Helper()
		if got := s.rules.TeamOf(s.now()).Offer("vol", from, func(SectorID) int { return 0 }); got == nil && name != "" || got != nil && got.Name != name {
			t.Errorf("offered %+v, want %q", got, name)
		}
	}
	want(nil, "1")
	want(&east, "3")
	s.mark("vol2", 400, SectorTaken)
	want(&east, "2")
	s.mark("officer", 200, SectorSearched)
	s.mark("officer", 0, SectorSearched)
	want(nil, "3") // he joins the other
	s.mark("vol2", 400, SectorSearched)
	want(&east, "")
}

// Each half has a leader of its own and hands out sectors. One of the leads is refused afterwards, and nothing else.
func TestASplitLosesNothingOfASearch(t *testing.T) {
	for _, villageFirst := range []bool{true, false} {
		s := ledSearch(t)
		s.mark("vol", 0, SectorSearched)
		half := func(at StationID, leader, searcher PersonID, east float64, drop ...SectorID) []Event {
			return []Event{
				s.event(at, leader, &Led{Person: leader}),
				s.event(at, leader, &SectorsDrawn{First: 4, Outlines: []Outline{plot(east), plot(1000)}, Drop: drop}),
				s.event(at, searcher, &SectorMarked{Sector: plot(east).ID(), Step: SectorTaken}),
				s.event(at, leader, &Announced{Words: string(at)}),
			}
		}
		village := append(half("village", "officer", "vol", 600), s.event("village", "zhang", &SectorMarked{Sector: plot(200).ID(), Step: SectorSearched}))
		post := half("post", "li", "vol2", 800, plot(200).ID(), plot(400).ID())
		events, want := slices.Concat(post, village), "1✓ 2✓ 4:vol2 5 4B:vol"
		if villageFirst {
			events, want = slices.Concat(village, post), "1✓ 2✓ 4:vol 5 4B:vol2"
		}
		for _, e := range events {
			s.record(e)
		}
		s.wantSectors(s.now(), want)
		if got := s.rules.TeamOf(s.now()).Channel; len(got) != 2 {
			t.Errorf("the channel has %d messages", len(got))
		}
	}
}

func TestAVolunteerLearnsNothingOfTheOthers(t *testing.T) {
	s := ledSearch(t)
	voice := Hash{7}
	s.tell(Accepted, "village", "zhang", &MeetingSet{Place: &Place{Point: &scene, Words: "村委会"}})
	s.mark("vol", 0, SectorTaken)
	s.mark("officer", 0, SectorTaken)
	s.mark("vol2", 200, SectorTaken)
	s.tell(Accepted, "village", "zhang", &Announced{Words: "往河边找"})
	s.tell(Accepted, "village", "vol", &ReportedBack{Words: "收到"})
	s.tell(Accepted, "village", "vol2", &ReportedBack{Words: "我在南桥", Voice: &voice})
	s.tell(Accepted, "post", "officer", &Note{Words: "嫌疑人姓李"})
	s.saw(true, offFrom(scene, 100, 0), 0, func(c *Clue) { c.Words, c.Towards = "她叫小芳", "姓李的人家" })
	other, _ := json.Marshal(plot(200))
	for p, want := range map[PersonID]struct{ has, lacks []string }{
		"vol":      {[]string{"name of zhang", "村委会", "往河边找", "收到", string(plot(0).ID())}, []string{"vol2", `"officer"]`, "我在南桥", string(other), "姓李", `"marks"`, "小芳"}},
		"zhang":    {[]string{"name of vol2", "我在南桥", string(other), `"marks"`, "小芳"}, []string{"姓李"}},
		"li":       {[]string{"我在南桥", string(other), "姓李"}, nil},
		"grid":     {nil, []string{`"team"`}}, // he was called, and has not accepted
		"villager": {nil, []string{`"team"`}},
	} {
		shown, text := s.teamScreen(p, s.now())
		for _, word := range slices.Concat(want.has, want.lacks) {
			if strings.Contains(text, word) != slices.Contains(want.has, word) {
				t.Errorf("%s is shown %s: %v", p, word, !slices.Contains(want.has, word))
			}
		}
		if shown.Shows(voice) != (p == "zhang" || p == "li") {
			t.Errorf("%s may hear another's voice: %v", p, shown.Shows(voice))
		}
	}
}

// A grid leader who led a search saw a mark on his map, and never read that the person was hurt.
func TestSightingsReachWhoSeesTheTeam(t *testing.T) {
	s := ledSearch(t)
	s.mark("vol", 0, SectorSearched)
	makers := []PersonID{"vol", "villager", "officer"}
	for k, p := range makers {
		s.tell(Accepted, "village", p, &Clue{Seen: true, SeenAt: s.clock, Place: Place{Point: &scene, Words: "桥下"}, Words: "腿摔了", Photo: &Hash{byte(k + 1)}})
	}
	s.saw(false, scene, 0)
	for p, want := range map[PersonID][]string{
		"zhang": {"vol|name of vol|桥下|腿摔了|true", "||桥下|腿摔了|true", "||||false"},
		"li":    {"vol|name of vol|桥下|腿摔了|true", "||桥下|腿摔了|true", "officer|name of officer|桥下|腿摔了|true"},
		"vol2":  nil,
	} {
		shown, _ := s.teamScreen(p, s.now())
		var got []string
		for k, m := range shown.Team.Channel {
			got = append(got, fmt.Sprintf("%s|%s|%s|%s|%v", m.By, m.Name, m.Place.Words, m.Words, shown.Shows(Hash{byte(k + 1)})))
			if *m.Place.Point != scene || shown.Team.Sectors[0].SearchedAt == nil {
				t.Errorf("%s cannot tell where it was, or whether that was searched before", p)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s is shown %q, want %q", p, got, want)
		}
	}
}

func TestASightingWithoutAPositionIsTheLatestUntilAnotherFollows(t *testing.T) {
	s := ledSearch(t)
	want := func(unplaced bool) {
		t.Helper()
		if shown, text := s.teamScreen("vol2", s.now()); (shown.Chase.Unplaced != nil) != unplaced || strings.Contains(text, "老王家") {
			t.Errorf("a searcher is shown %s", text)
		}
	}
	tell := func(seen bool) Hash {
		s.clock = s.clock.Add(time.Minute)
		return s.tell(Accepted, "village", "vol", &Clue{Seen: seen, SeenAt: s.clock, Place: Place{Words: "老王家"}}).ID
	}
	tell(false)
	want(false)
	mistake := tell(true)
	want(true)
	s.tell(Accepted, "village", "vol", &StruckOut{Clue: mistake})
	want(false)
	tell(true)
	s.saw(true, scene, 0)
	want(false)
}

func TestAMergeKeepsTheSearchOfBoth(t *testing.T) {
	for category, want := range map[string]string{"abduction": "1 2 3 1B✓", "domestic": "1 2 3"} {
		s := ledSearch(t)
		s.second(inc2, category, 20, time.Minute, "villager")
		s.in(inc2, Accepted, "post", "li", &Led{Person: "li"})
		s.in(inc2, Accepted, "post", "li", &MeetingSet{Place: &Place{Words: "南桥"}})
		s.in(inc2, Accepted, "post", "li", &SectorsDrawn{First: 1, Outlines: []Outline{plot(600)}})
		s.in(inc2, Accepted, "post", "officer", &SectorMarked{Sector: plot(600).ID(), Step: SectorSearched})
		s.in(inc2, Accepted, "post", "li", &Announced{Words: "带手电"})
		i := s.shown(inc2)
		s.wantSectors(i, want)
		_, text := s.teamScreen("vol", i)
		if public := category == "abduction"; strings.Contains(text, "南桥") != public || strings.Contains(text, "带手电") != public || s.rules.LeaderOf(i) != "zhang" {
			t.Errorf("%s was merged into it, and a volunteer is shown %s", category, text)
		}
	}
}

func TestALongChannelKeepsItsLatestMessages(t *testing.T) {
	s := ledSearch(t)
	for k := range 2*channelBlock + 5 {
		s.tell(Accepted, "post", "li", &Announced{Words: fmt.Sprint(k)})
	}
	shown, _ := s.teamScreen("vol", s.now())
	if got := shown.Team.Channel; len(got) != channelBlock+5 || got[0].Words != fmt.Sprint(channelBlock) {
		t.Errorf("%d messages, from %q", len(got), got[0].Words)
	}
}

func TestTheTeamWaitsForAlarms(t *testing.T) {
	for _, k := range teamKinds {
		if !Countywide(k) || PriorityOf(k) == PriorityAlarm || FormatOf(k) < FormatTeam {
			t.Errorf("%s: countywide %v, priority %d, format %d", k, Countywide(k), PriorityOf(k), FormatOf(k))
		}
	}
}

// Two are wanted and four have come. A whole village that turns out to search was once sent home but for two.
func TestNobodyIsSentHomeFromASearch(t *testing.T) {
	s := ledSearch(t)
	var people []Candidate
	for _, p := range []PersonID{"vol", "vol2", "officer", "zhang"} {
		people = append(people, Candidate{Listener: Listener{Subject: storySubject(p)}})
	}
	surplus := func() []Release { return s.rules.Surplus(s.now(), func() []Candidate { return people }) }
	if got := surplus(); got != nil {
		t.Errorf("%d are sent home", len(got))
	}
	c := s.rules.Categories["abduction"]
	c.Chase = ""
	s.rules.Categories["abduction"] = c
	if got := surplus(); len(got) != 2 || slices.ContainsFunc(got, func(r Release) bool { return r.Person == "zhang" }) {
		t.Errorf("of an alarm that is no search, two but its leader go home: %+v", got)
	}
}
