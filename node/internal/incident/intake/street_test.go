package intake

import (
	"slices"
	"testing"

	"hivemesh/alerts"
)

// streetStation's village has a 东街, and another village is called 东街村.
type streetStation struct{ fakeStation }

func (s *streetStation) Rules() *alerts.Rules {
	r := s.fakeStation.Rules()
	r.Categories["lamp"] = alerts.Category{Grade: alerts.Grade4, Template: alerts.Template{Village: []alerts.VillageTier{{Tell: []alerts.Role{alerts.Informant}}}}}
	return r
}

func (s *streetStation) Territory() *alerts.Territory {
	t := s.fakeStation.Territory()
	t.Areas = append(t.Areas,
		alerts.Area{ID: "east", Name: "东街", Kind: alerts.AreaStreet, Parent: "xintun-1", Centre: xintun.Place, Radius: 50},
		alerts.Area{ID: "dongjie", Name: "东街村", Kind: alerts.AreaGrid, Centre: post.Place, Radius: 450})
	return t.Indexed()
}

func (*streetStation) Locate(p alerts.Place) (alerts.Place, error) { return p, nil }

func TestAReportInAStreet(t *testing.T) {
	for name, c := range map[string]struct {
		category string
		older    bool
		added    []string
	}{
		"a small matter":          {"lamp", false, []string{"r/street"}},
		"an alarm":                {"fire", false, nil},
		"beside an older station": {"lamp", true, nil},
	} {
		s := &streetStation{fakeStation{older: c.older}}
		in := New(s, atNoon)
		taken, err := in.Raise(t.Context(), kiosk, "r", Report{Category: c.category, Place: &alerts.Place{Words: "东街"}})
		if err != nil || taken.Dropped != nil || s.raised.Place.Grid != "xintun-1" || !slices.Equal(s.added, c.added) {
			t.Errorf("%s: %v, raised %+v, added %v", name, err, s.raised, s.added)
		}
	}
}
