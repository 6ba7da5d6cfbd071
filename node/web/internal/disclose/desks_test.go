package disclose

import (
	"slices"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

var noon = time.Date(2026, 3, 1, 12, 0, 0, 0, alerts.ChinaTime)

// rosterStation knows a post whose shift changes at noon, a village with a roster, and one without.
type rosterStation struct{ Station }

func (rosterStation) Stations() []api.StationInfo {
	return []api.StationInfo{{ID: "xintun", Kind: alerts.Village}, {ID: "post", Kind: alerts.PolicePost}, {ID: "zhangyong", Kind: alerts.Village}}
}

func (rosterStation) Directory() *alerts.Directory {
	return &alerts.Directory{Rosters: map[alerts.StationID][]alerts.Slot{
		"post":   {{Person: "early", From: noon.Add(-time.Hour), Until: noon}, {Person: "late", From: noon, Until: noon.Add(time.Hour)}},
		"xintun": nil,
	}}
}

func (rosterStation) Desks() map[alerts.StationID]alerts.Desk {
	return map[alerts.StationID]alerts.Desk{"post": {Words: "a note on the shift", Held: &alerts.Ref{By: "early"}}}
}

func TestWhatIsShownOfADesk(t *testing.T) {
	v := New(rosterStation{})
	if posts := v.Posts(); !slices.Equal(posts, []alerts.StationID{"post", "xintun"}) {
		t.Fatalf("posts %v", posts)
	}
	all := v.Desks(v.Posts(), noon)
	if d := v.OutlookOf(alerts.Subject{Roles: []alerts.Role{alerts.Volunteer}}).Desks(all)[0]; d.Words != "" || len(d.On) != 0 || d.Held.By != "early" {
		t.Errorf("who may not read the roster is shown %+v", d)
	}
	if d := v.OutlookOf(alerts.Subject{Roles: []alerts.Role{alerts.Dispatcher}}).Desks(all)[0]; d.Words == "" || len(d.On) != 1 || d.On[0].Person != "late" {
		t.Errorf("a dispatcher is shown %+v", d)
	}
}
