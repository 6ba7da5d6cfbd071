package main

import (
	"fmt"
	"strings"
	"testing"
	"time"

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
	c.print(&out, county{}, topWidth)
	lines := strings.Split(out.String(), "\n")
	if !strings.Contains(lines[0], "1 of 412") || lines[2] != "! silent (411 stations):" || lines[3] != "! kiosk_mute (box-411): Touch it." {
		t.Errorf("it begins with %q", lines[:4])
	}
	if n := strings.Count(out.String(), "\n  box-"); n != 412 {
		t.Errorf("%d stations are listed", n)
	}
}

func TestTopFitsATerminalAndGivesNamesAndBackups(t *testing.T) {
	at := alerts.Stamp(time.Date(2026, 3, 4, 3, 0, 0, 0, alerts.ChinaTime))
	c := county{health: api.CountyHealth{Collects: true, Stations: []api.StationHealth{
		{ID: "vab9e5444", Name: "东王庄村", State: api.StationSilent, LastContact: &at, Troubles: []api.Trouble{{Code: "silent"}}},
		{ID: "centre", Name: strings.Repeat("县", 15), State: api.StationUp, Report: &api.StationReport{Version: "1.2.3", BacksUp: true, LastBackup: &at, TrafficThisMonth: 480 << 20}},
		{ID: "v2", State: api.StationUnknown},
	}}}
	for _, locale := range []string{"C", "zh_CN.UTF-8"} {
		t.Setenv("LC_ALL", locale)
		var narrow, wide strings.Builder
		c.print(&narrow, county{}, topCmd{}.width(nil))
		c.print(&wide, county{}, topCmd{Wide: true}.width(nil))
		for line := range strings.SplitSeq(narrow.String(), "\n") {
			if columns(line) > 80 {
				t.Errorf("too wide: %s", line)
			}
		}
		for _, want := range []string{"! silent (东王庄村)", say("县）：", "县): ") + "2026-03-04 03:00", "\n? ", "1.2.3", "--wide"} {
			if !strings.Contains(narrow.String(), want) {
				t.Errorf("%q is missing in\n%s", want, &narrow)
			}
		}
		if !strings.Contains(strings.Join(strings.Fields(wide.String()), " "), " 480 - ") {
			t.Errorf("--wide lacks this month's traffic, or invents last month's:\n%s", &wide)
		}
		if !strings.Contains(wide.String(), say("内存 MB", "memory MB")) {
			t.Errorf("--wide lacks the last column:\n%s", &wide)
		}
	}
}
