package replay

import (
	"testing"

	"hivemesh/alerts"
)

func TestEachPartOfAViewIsChecked(t *testing.T) {
	here := alerts.Place{Point: &alerts.Point{Lon: 116.5, Lat: 39.32}}
	places := map[string]alerts.Place{"here": here, "there": {Point: &alerts.Point{Lon: 116.51, Lat: 39.32}}}
	shown := alerts.Shown{Chase: &alerts.ShownChase{From: *here.Point}, Team: &alerts.ShownTeam{
		Leader: &alerts.ShownLeader{Person: "a"}, Meeting: &alerts.ShownMeeting{Place: here},
		Sectors: make([]alerts.ShownSector, 1), Free: 2, Searched: 3, Channel: []alerts.ShownMessage{{Words: "往南找"}},
	}}
	right := teamView{Leader: "a", Meeting: "here", RingFrom: "here", Sectors: new(1), Free: new(2), Searched: new(3), Reads: "往南", NotReads: "往北"}
	wrong := teamView{Leader: "b", Meeting: "there", RingFrom: "there", Sectors: new(0), Free: new(0), Searched: new(0), Reads: "往北", NotReads: "往南"}
	for _, c := range []struct {
		view  teamView
		shown alerts.Shown
		want  int
	}{{right, shown, 0}, {teamView{}, shown, 0}, {wrong, shown, 8}, {right, alerts.Shown{}, 7}} {
		if got := c.view.differences(c.shown, places); len(got) != c.want {
			t.Errorf("%q, want %d differences", got, c.want)
		}
	}
}
