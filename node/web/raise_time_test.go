package web

import (
	"testing"
	"time"
)

// The wait for the disk once began only when the event was made. A station that first had a backlog to work off, as after
// SIGSTOP, then answered later than 500 ms.
func TestTheWaitForTheDiskCountsFromTheArrival(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		token := v.signIn("xinzhuang", "villager")
		v.at("xinzhuang").backlog = 150 * time.Millisecond
		begin := time.Now()
		a := v.ask("xinzhuang", request{method: "POST", path: "/v1/alerts", token: token, body: abduction})
		if took := time.Since(begin); took != diskWait {
			t.Errorf("answered after %v, want %v", took, diskWait)
		}
		if got := a.header.Get("Server-Timing"); got != "total;dur=300.0" {
			t.Errorf("Server-Timing is %q", got)
		}
	})
}
