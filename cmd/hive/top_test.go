package main

import (
	"fmt"
	"strings"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// One mute kiosk must not vanish behind hundreds of silent boxes, whatever the terminal's height.
func TestTopNamesEveryKindOfTroubleFirstAndListsEveryStation(t *testing.T) {
	t.Setenv("LC_ALL", "C")
	c := county{health: api.CountyHealth{Collects: true}}
	for k := range 412 {
		s := api.StationHealth{ID: alerts.StationID(fmt.Sprint("box-", k)), State: api.StationSilent, Troubles: []api.Trouble{{Code: "silent"}}}
		if k == 411 {
			s.State, s.Troubles = api.StationUp, []api.Trouble{{Code: "kiosk_mute", Text: alerts.Text{En: "Touch it."}}}
		}
		c.health.Stations = append(c.health.Stations, s)
	}
	var out strings.Builder
	c.print(&out, county{})
	lines := strings.Split(out.String(), "\n")
	if !strings.Contains(lines[0], "1 of 412") || lines[1] != "! silent (411 stations):" || lines[2] != "! kiosk_mute (box-411): Touch it." {
		t.Errorf("it begins with %q", lines[:3])
	}
	if n := strings.Count(out.String(), "\n  box-"); n != 412 {
		t.Errorf("%d stations are listed", n)
	}
}
