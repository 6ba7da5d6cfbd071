package web

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/node/api"
)

// The wait for the disk once began only when the event was made. A station that first had a backlog to work off, as after
// SIGSTOP, then answered later than 500 ms.
func TestTheWaitForTheDiskCountsFromTheArrival(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		token := v.signIn("xinzhuang", "villager")
		v.at("xinzhuang").backlog = 150 * time.Millisecond
		begin := time.Now()
		a := v.ask("xinzhuang", request{method: "POST", path: "/v1/alerts", token: token, body: abduction})
		if took := time.Since(begin); took != api.KeepWait {
			t.Errorf("answered after %v, want %v", took, api.KeepWait)
		}
		if got := a.header.Get("Server-Timing"); got != "total;dur=400.0" {
			t.Errorf("Server-Timing is %q", got)
		}
	})
}

// laggingView is a station whose view never catches up with its record.
type laggingView struct{ writePath }

func (laggingView) AwaitInForce(_ context.Context, t api.Submitted, wait time.Duration) (api.Kept, error) {
	time.Sleep(wait)
	return t.Kept, nil
}

// After a start, kiosks repeat alerts that are recorded already, while the station is busy building its view.
func TestARecordedAlertWaitsOnlyBrieflyForTheView(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		tracker, c := eventTracker{station: laggingView{}, closed: t.Context()}, &call{arrived: time.Now()}
		out, err := tracker.respond(t.Context(), c, "", api.Submitted{Kept: api.Kept{Recorded: true}})
		if err != nil || !out.Body.Kept.Recorded {
			t.Fatalf("answered %+v, %v", out, err)
		}
		if took := time.Since(c.arrived); took != 100*time.Millisecond {
			t.Errorf("answered after %v", took)
		}
	})
}
