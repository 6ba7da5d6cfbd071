package intake

import (
	"context"
	"fmt"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

var (
	secondGrid = &alerts.Point{Lon: 116.506, Lat: 39.32}
	westEnd    = &alerts.Point{Lon: 116.47, Lat: 39.32}
	estate     = &alerts.Point{Lon: 116.44, Lat: 39.32}
)

// townStation has a village with a box and two grids, and two without a box, of which the territory has one.
type townStation struct {
	fakeStation
	found *alerts.VillageFound
}

func (*townStation) Planned() []api.StationInfo {
	return []api.StationInfo{{ID: "xi", Name: "西村", Kind: alerts.Village, Place: westEnd}, {ID: "xinyuan", Name: "鑫苑社区", Kind: alerts.Village, Place: estate}}
}

func (s *townStation) Territory() *alerts.Territory {
	var listed []alerts.ListedStation
	for _, st := range append(s.Stations(), s.Planned()...) {
		listed = append(listed, alerts.ListedStation{ID: st.ID, Name: st.Name, Kind: st.Kind, Place: st.Place})
	}
	return alerts.Territory{Areas: []alerts.Area{
		{ID: "v", Name: "辛屯村", Kind: alerts.AreaVillage, Centre: xintun.Place, Radius: 900},
		{ID: "g1", Name: "一网格", Kind: alerts.AreaGrid, Parent: "v", Centre: xintun.Place, Radius: 300},
		{ID: "g2", Name: "二网格", Kind: alerts.AreaGrid, Parent: "v", Centre: secondGrid, Radius: 200},
		{ID: "east", Name: "东街", Kind: alerts.AreaStreet, Parent: "g2", Centre: secondGrid, Radius: 50},
		{ID: "west", Name: "西村", Kind: alerts.AreaGrid, Centre: westEnd, Radius: 400},
	}}.Indexed().WithStations(listed)
}

func (*townStation) People() []alerts.Person {
	worker := []alerts.Role{alerts.GridWorker}
	return []alerts.Person{
		{ID: "zhou", Roles: worker, Grids: []string{"g1"}}, {ID: "ma", Roles: worker, Grids: []string{"g2"}},
		{ID: "leader", Roles: []alerts.Role{alerts.GridLeader}, Grids: []string{"g2"}},
	}
}

func (s *townStation) Locate(p alerts.Place) (alerts.Place, error) {
	if a := s.Territory().AreaOf(p); a != nil {
		p.Grid = a.ID
	}
	return p, nil
}

func (s *townStation) Do(_ context.Context, _ alerts.Subject, _ alerts.IncidentID, _ string, _ *alerts.Hash, b alerts.Body) (api.Submitted, error) {
	s.found, _ = b.(*alerts.VillageFound)
	return api.Submitted{}, nil
}

func TestWhoseVillageAReportIs(t *testing.T) {
	atPost := alerts.Subject{Person: "wu", Home: "xi", Station: "post", Kind: alerts.PolicePost, Roles: []alerts.Role{alerts.Volunteer}}
	atBox := atPost
	atBox.Station, atBox.Kind = xintun.ID, alerts.Village
	for name, c := range map[string]struct {
		by    alerts.Subject
		at    alerts.Place
		older bool
		want  string // its home, its place, and what is added
	}{
		"a call for a village without a box": {desk, alerts.Place{Point: westEnd, Words: "3号"}, false, "xi; 3号; <nil>"},
		"for one that is only in the list":   {desk, alerts.Place{Point: estate, Words: "3号"}, false, "xinyuan; 3号; <nil>"},
		"her own, without a position":        {atPost, alerts.Place{}, false, "xi; 西村; <nil>"},
		"her own, in the fields":             {atPost, alerts.Place{Point: &alerts.Point{Lon: 116.452, Lat: 39.32}}, false, "xi; ; <nil>"},
		"far from her own":                   {atPost, alerts.Place{Point: &alerts.Point{Lon: 116.435, Lat: 39.32}}, false, "xinyuan; ; <nil>"},
		"her own, at the neighbours' box":    {atBox, alerts.Place{Point: westEnd}, false, "; ; &{西村 [xi] [] false}"},
		"in the second grid":                 {desk, alerts.Place{Point: secondGrid}, false, "xintun; ; &{二网格 [xintun] [ma] false}"},
		"in a street of the second grid":     {kiosk, alerts.Place{Words: "东街"}, false, "; 东街; &{二网格 [xintun] [ma] false}"},
		"a call that names the village":      {desk, alerts.Place{Point: xintun.Place}, false, "xintun; ; <nil>"},
		"somewhere in the village":           {kiosk, alerts.Place{}, false, "; 辛屯站; <nil>"},
		"beside an older station":            {kiosk, alerts.Place{Words: "东街"}, true, "; 东街; <nil>"},
	} {
		s, r := &townStation{fakeStation: fakeStation{older: c.older}}, Report{Category: "lamp", Place: &c.at}
		if c.by.Home != "" {
			r.Source = alerts.FromPatrol
		}
		if _, err := New(s, atNoon).Raise(t.Context(), c.by, "r", r); err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if got := fmt.Sprintf("%s; %s; %v", s.by.ReportsFor, s.raised.Place.Words, s.found); got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}

	s, lamp := &townStation{}, &alerts.Incident{Station: xintun.ID, Raised: alerts.Raised{Category: "lamp", Place: *atDoor}}
	New(s, atNoon).Corrected(t.Context(), lamp, "c", &alerts.Corrected{Place: &alerts.Place{Point: westEnd}})
	if got := fmt.Sprint(s.found); got != "&{西村 [xi] [] false}" {
		t.Errorf("after a correction: %s", got)
	}
}
