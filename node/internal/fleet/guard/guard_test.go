package guard

import (
	"testing"

	"hivemesh/alerts"
)

func TestWhichAlarmIsNear(t *testing.T) {
	here, far := &alerts.Point{Lon: 116.5, Lat: 39.3}, &alerts.Point{Lon: 116.5, Lat: 39.39} // ten kilometres
	alarm := func(at *alerts.Point, waves ...alerts.Wave) alerts.Incident {
		return alerts.Incident{Station: "other", Status: alerts.StatusReported, Raised: alerts.Raised{Place: alerts.Place{Point: at}}, Waves: waves}
	}
	small := alerts.Wave{Ring: 500}
	ended, own := alarm(here, small), alarm(far, small)
	ended.Ended, own.Station = &alerts.Ref{}, "me"
	merged := func(report alerts.Incident) alerts.Incident {
		i := alarm(far, small)
		i.MergedIncidents = []*alerts.Incident{&report}
		return i
	}
	reminder := alarm(here, small)
	reminder.Raised.Category = alerts.TroublePrefix + "backup"
	for name, c := range map[string]struct {
		i            alerts.Incident
		isPost, near bool
	}{
		"here":               {alarm(here, small), false, true},
		"far":                {alarm(far, small), false, false},
		"far, at a post":     {alarm(far, small), true, true},
		"far, raised here":   {own, false, true},
		"widened":            {alarm(far, small, alerts.Wave{Ring: 9500}), false, true},
		"chased to here":     {alarm(far, small, alerts.Wave{Ring: 500, Around: here}), false, true},
		"no place":           {alarm(nil, small), false, true},
		"merged from here":   {merged(own), false, true},
		"merged from nearby": {merged(alarm(here, small)), false, true},
		"merged from afar":   {merged(alarm(far, small)), false, false},
		"a reminder":         {reminder, true, false},
		"ended":              {ended, true, false},
		"a matter, no wave":  {alarm(here), true, false},
	} {
		if got := (station{"me", here, c.isPost}).hasPartIn(&c.i); got != c.near {
			t.Errorf("%s: near is %v", name, got)
		}
	}
}
