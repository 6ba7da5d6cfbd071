package web

import (
	"strings"
	"testing"

	"hivemesh/alerts"
)

func TestACheckInTimerIsOfferedOnlyWhenEveryStationKnowsIt(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		v.rules.Moves[alerts.KindFeedback] = alerts.Move{By: []alerts.Role{alerts.GridWorker}}
		worker := v.signIn("xinzhuang", "worker")
		in := v.raise("xinzhuang", v.signIn("xinzhuang", "villager"), abduction).Incident
		v.act("xinzhuang", worker, in, `{"kind":"accepted"}`)
		v.record()
		for lacks, want := range map[uint64]bool{0: true, alerts.FormatCheckIn: false} {
			v.at("xinzhuang").lacks = lacks
			a := v.ask("xinzhuang", request{method: "GET", path: "/v1/incidents/" + string(in), token: worker})
			if got := strings.Contains(string(a.body), `"checked_in"`); got != want {
				t.Errorf("a station lacks format %d: offered is %v", lacks, got)
			}
		}
	})
}
