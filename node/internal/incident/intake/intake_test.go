package intake

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

var (
	noon    = time.Date(2026, 3, 1, 12, 0, 0, 0, alerts.ChinaTime)
	xintun  = api.StationInfo{ID: "xintun", Name: "辛屯站", Kind: alerts.Village, Place: &alerts.Point{Lon: 116.50, Lat: 39.32}}
	post    = api.StationInfo{ID: "post", Name: "派出所", Kind: alerts.PolicePost, Place: &alerts.Point{Lon: 116.55, Lat: 39.32}}
	school  = alerts.Point{Lon: 116.5025, Lat: 39.3185}
	atDoor  = &alerts.Place{Point: &school}
	kiosk   = alerts.Subject{Person: api.KioskPerson("xintun"), Station: "xintun", Kind: alerts.Village, Roles: []alerts.Role{alerts.KioskRole}}
	phone   = alerts.Subject{Person: alerts.ResidentPerson("7a"), Station: "post", Kind: alerts.PolicePost}
	walker  = alerts.Subject{Person: "walker", Station: "xintun", Kind: alerts.Village, Roles: []alerts.Role{alerts.Volunteer}}
	desk    = alerts.Subject{Person: "desk", Station: "post", Kind: alerts.PolicePost, Roles: []alerts.Role{alerts.Dispatcher}}
	auditor = alerts.Subject{Person: "auditor", Station: "post", Kind: alerts.PolicePost, Roles: []alerts.Role{alerts.Auditor}}
)

func atNoon() time.Time { return noon }

// fakeStation is the post. It notes what is submitted.
type fakeStation struct {
	older   bool        // some station knows no format version
	refuses alerts.Kind // Do fails for it
	again   bool        // the alert was raised before
	more    []api.StationInfo

	by     alerts.Subject
	raised *alerts.Raised
	added  []string // client ids
}

func (*fakeStation) People() []alerts.Person { return nil }
func (*fakeStation) Self() api.StationInfo   { return post }
func (s *fakeStation) Stations() []api.StationInfo {
	return append([]api.StationInfo{post, xintun}, s.more...)
}
func (s *fakeStation) Understands(uint64) bool { return !s.older }

func (*fakeStation) Person(id alerts.PersonID) (alerts.Person, bool) {
	return alerts.Person{ID: id, Roles: []alerts.Role{alerts.Mediator}}, id == "mediator"
}

func (*fakeStation) Rules() *alerts.Rules {
	tiers := []alerts.VillageTier{{Tell: []alerts.Role{alerts.GridWorker}}}
	return &alerts.Rules{
		Categories: map[string]alerts.Category{
			"fire":    {Grade: alerts.Grade2, Wanted: 3, Rings: []float64{1000, 3000}, Card: alerts.Card{What: "着火"}},
			"lamp":    {Grade: alerts.Grade4, Template: alerts.Template{Village: tiers}},
			"secret":  {Grade: alerts.Grade4, Sealed: true, Template: alerts.Template{Village: tiers}},
			"test":    {Grade: alerts.Grade4, Test: true},
			"dispute": {Grade: alerts.Grade4, Template: alerts.Template{Asks: []alerts.Question{{ID: "about"}, {ID: "who", Chooses: alerts.Mediator}}}},
		},
		Moves: map[alerts.Kind]alerts.Move{alerts.KindRaised: {By: []alerts.Role{alerts.KioskRole, alerts.Volunteer, alerts.Dispatcher}}},
	}
}

func (*fakeStation) Territory() *alerts.Territory {
	return alerts.Territory{
		Areas:     []alerts.Area{{ID: "xintun-1", Name: "辛屯一网格", Kind: alerts.AreaGrid, Centre: xintun.Place, Radius: 450}},
		Landmarks: []alerts.Landmark{{Name: "辛屯小学", Point: school}},
	}.Indexed()
}

func (*fakeStation) Locate(p alerts.Place) (alerts.Place, error) {
	if p.Point == nil {
		return p, &api.GridError{Grid: p.Grid}
	}
	return p, nil
}

func (s *fakeStation) Raise(_ context.Context, by alerts.Subject, _ string, r alerts.Raised) (api.Submitted, error) {
	s.by, s.raised = by, &r
	return api.Submitted{Incident: "a", Again: s.again}, nil
}

func (s *fakeStation) Do(_ context.Context, _ alerts.Subject, _ alerts.IncidentID, clientID string, _ *alerts.Hash, b alerts.Body) (api.Submitted, error) {
	if b.Kind() == s.refuses {
		return api.Submitted{}, api.ErrNotKept
	}
	s.added = append(s.added, clientID)
	return api.Submitted{}, nil
}

// raise returns what the report was taken without.
func (s *fakeStation) raise(t *testing.T, by alerts.Subject, r Report) api.Dropped {
	t.Helper()
	taken, err := New(s, atNoon).Raise(t.Context(), by, "r", r)
	if err != nil {
		t.Fatal(err)
	}
	if taken.Dropped == nil {
		return api.Dropped{}
	}
	return *taken.Dropped
}

func TestARefusedReportRaisesNothing(t *testing.T) {
	for name, c := range map[string]struct {
		by   alerts.Subject
		r    Report
		want string // code and where
	}{
		"an unknown category":     {kiosk, Report{Category: "flood", Grade: 1}, "unknown_category body.category"},
		"a grade from a kiosk":    {kiosk, Report{Category: "fire", Grade: 1}, "forbidden body"},
		"a test from a volunteer": {walker, Report{Category: "test"}, "forbidden body.category"},
		"a wish without a time":   {kiosk, Report{Category: "dispute", Wished: &alerts.Wished{}}, "invalid body.wished"},
		"a wish for last year":    {kiosk, Report{Category: "dispute", Wished: &alerts.Wished{At: noon.AddDate(-1, 0, 0)}}, "past body.wished.at"},
		"a desk without a place":  {desk, Report{Category: "fire"}, "no_place body.place"},
		"words that name nothing": {walker, Report{Category: "fire", Place: &alerts.Place{Words: "老地方"}}, "no_place body.place"},
		"a role that may not":     {auditor, Report{Category: "fire", Place: atDoor}, "denied"},
	} {
		s := &fakeStation{}
		_, err := New(s, atNoon).Raise(t.Context(), c.by, "r", c.r)
		got := "taken"
		if p, is := errors.AsType[*api.Problem](err); is {
			got = p.Code + " " + p.Where
		} else if _, is := errors.AsType[*alerts.Denied](err); is {
			got = "denied"
		}
		if got != c.want || s.raised != nil {
			t.Errorf("%s: %s (%v), want %s; raised %+v", name, got, err, c.want, s.raised)
		}
	}
}

func TestTheCategoryGivesTheDefaults(t *testing.T) {
	s := &fakeStation{}
	s.raise(t, kiosk, Report{Category: "fire"})
	if r := s.raised; r.Grade != alerts.Grade2 || r.Wanted != 3 || r.Ring != 1000 || r.Card.What != "着火" || r.Source != alerts.FromKiosk {
		t.Errorf("raised %+v", r)
	}
}

func TestWhereAnAlertIs(t *testing.T) {
	for name, c := range map[string]struct {
		by      alerts.Subject
		r       Report
		want    *alerts.Point
		dropped bool
	}{
		"a kiosk is at its station":    {kiosk, Report{}, xintun.Place, false},
		"a point is taken":             {walker, Report{Place: atDoor}, &school, false},
		"a landmark is found":          {desk, Report{Place: &alerts.Place{Words: "辛屯小学门口"}}, &school, false},
		"a vague point is dropped":     {walker, Report{Place: &alerts.Place{Point: &school, Radius: 5001}}, xintun.Place, true},
		"0, 0 is dropped":              {walker, Report{Place: &alerts.Place{Point: &alerts.Point{}}}, xintun.Place, true},
		"a former grid is dropped":     {kiosk, Report{Place: &alerts.Place{Grid: "gone"}}, xintun.Place, true},
		"a resident is at the code":    {phone, Report{Scanned: &xintun}, xintun.Place, false},
		"or at the station that takes": {phone, Report{}, post.Place, false},
		"a code is for residents only": {kiosk, Report{Scanned: &post}, xintun.Place, false},
	} {
		s := &fakeStation{}
		c.r.Category = "fire"
		if dropped := s.raise(t, c.by, c.r); *s.raised.Place.Point != *c.want || dropped.Position != c.dropped {
			t.Errorf("%s: at %v, dropped %+v", name, *s.raised.Place.Point, dropped)
		}
	}
}

func TestAResidentsReport(t *testing.T) {
	report := Report{Category: "fire", Source: alerts.FromResident, Drill: true, Scanned: &xintun}
	s := &fakeStation{}
	s.raise(t, phone, report)
	if r := s.raised; !r.Unconfirmed || r.Drill || r.Source != alerts.FromResident || s.by.Person != phone.Person || s.by.Home != xintun.ID {
		t.Errorf("raised %+v by %+v", r, s.by)
	}
	s = &fakeStation{older: true}
	s.raise(t, phone, report)
	if r := s.raised; r.Unconfirmed || r.Source != alerts.FromKiosk || s.by.Person != api.KioskPerson(post.ID) || *r.Place.Point != *xintun.Place {
		t.Errorf("beside an older station: raised %+v by %+v", r, s.by)
	}
}

func TestAnAlertStandsWithoutItsDetails(t *testing.T) {
	caller := &alerts.CallerGiven{Name: "张"}
	for name, c := range map[string]struct {
		station fakeStation
		r       Report
		added   []string
		dropped api.Dropped
	}{
		"all are taken": {
			r:     Report{Wished: &alerts.Wished{At: noon}, Called: api.Called110{Yes: true}, Answers: map[string]string{"who": "mediator"}, Caller: caller},
			added: []string{"r/wished", "r/110", "r/asked", "r/caller"},
		},
		"a mediator has left":   {r: Report{Answers: map[string]string{"who": "gone", "about": "地界"}}, added: []string{"r/asked"}, dropped: api.Dropped{Answers: true}},
		"an answer is too long": {r: Report{Answers: map[string]string{"about": strings.Repeat("长", MaxAnswer+1)}}, added: []string{"r/asked"}, dropped: api.Dropped{Text: true}},
		"the caller is lost":    {station: fakeStation{refuses: alerts.KindCallerGiven}, r: Report{Caller: caller}, dropped: api.Dropped{Caller: true}},
		"not when repeated":     {station: fakeStation{refuses: alerts.KindCallerGiven, again: true}, r: Report{Caller: caller}},
	} {
		c.r.Category = "dispute"
		if dropped := c.station.raise(t, kiosk, c.r); dropped != c.dropped || !slices.Equal(c.station.added, c.added) {
			t.Errorf("%s: added %v, dropped %+v", name, c.station.added, dropped)
		}
	}
}

// A small matter that the desk took by telephone reached nobody at the village's box.
func TestASmallMatterTakenAtAPostIsItsVillages(t *testing.T) {
	lamp := Report{Category: "lamp", Place: atDoor}
	beside := func(kind alerts.StationKind) []api.StationInfo {
		return []api.StationInfo{{ID: "second", Kind: kind, Place: &school}}
	}
	for name, c := range map[string]struct {
		s    fakeStation
		by   alerts.Subject
		r    Report
		want alerts.StationID
	}{
		"by telephone":         {fakeStation{}, desk, lamp, xintun.ID},
		"beside a school's":    {fakeStation{more: beside(alerts.School)}, desk, lamp, xintun.ID},
		"two village stations": {fakeStation{more: beside(alerts.Village)}, desk, lamp, "second"},
		"an older station":     {fakeStation{older: true}, desk, lamp, ""},
		"at a box":             {fakeStation{}, walker, lamp, ""},
		"in no village":        {fakeStation{}, desk, Report{Category: "lamp", Place: &alerts.Place{Point: &alerts.Point{Lon: 116.6, Lat: 39.32}}}, ""},
		"an alarm":             {fakeStation{}, desk, Report{Category: "fire", Place: atDoor}, ""},
		"sealed":               {fakeStation{}, desk, Report{Category: "secret", Place: atDoor}, ""},
		"silent":               {fakeStation{}, desk, Report{Category: "lamp", Place: atDoor, Silent: true}, ""},
	} {
		if c.s.raise(t, c.by, c.r); c.s.by.ReportsFor != c.want {
			t.Errorf("%s: for %q, want %q", name, c.s.by.ReportsFor, c.want)
		}
	}
}
