//go:build linux

package main

import (
	"net/http"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sim/history"
)

func TestWordsMayBeLostOnlyIfNeverKeptAndCalledSo(t *testing.T) {
	for name, c := range map[string]struct {
		answer    api.Kept
		post, box string
		broken    bool
	}{
		"at the post":                      {api.Kept{Here: true}, "k-1", alerts.TextNotHere, false},
		"never answered":                   {api.Kept{}, alerts.TextLost, alerts.TextLost, false},
		"the answer said so":               {api.Kept{Near: 1, TextsHereOnly: true}, alerts.TextLost, alerts.TextNotHere, false},
		"kept here":                        {api.Kept{Here: true, TextsHereOnly: true}, alerts.TextLost, alerts.TextLost, true},
		"kept near":                        {api.Kept{Near: 1}, alerts.TextLost, alerts.TextLost, true},
		"not called lost":                  {api.Kept{}, alerts.TextAwaited, alerts.TextNotHere, true},
		"called lost while the box has it": {api.Kept{}, alerts.TextLost, "k-1", true},
	} {
		r, event := newRecorder(), alerts.Hash{1}
		r.kept(event, c.answer)
		shows := func(s alerts.StationID, words string) history.StationState {
			i := history.Incident{Client: words, Lines: []history.Line{{Event: event, Kind: alerts.KindRaised, Verdict: alerts.Accepted}}}
			return history.StationState{Station: s, Incidents: map[alerts.IncidentID]history.Incident{"i": i}}
		}
		got := r.checkWords([]history.StationState{shows("post", c.post), shows("box", c.box)}, func(s alerts.StationID) bool { return s == "post" })
		if (len(got) > 0) != c.broken {
			t.Errorf("%s: %v", name, got)
		}
	}
}

func TestASlowAnswerSaysWhereItsTimeWent(t *testing.T) {
	a := answer{took: 548 * time.Millisecond, sent: 8 * time.Millisecond, inStation: stationTime(http.Header{"Server-Timing": {"total;dur=400.2"}})}
	if got, want := a.shares(), "sending 8ms, station 400ms, between 140ms"; got != want {
		t.Errorf("%q, want %q", got, want)
	}
}
