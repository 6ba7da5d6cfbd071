package lists

import (
	"context"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/submit"
)

const (
	// recordWait is how long a list waits for the record: enough for an election.
	recordWait = 10 * time.Second
	recordPoll = 5 * time.Millisecond
)

// Await waits a while for an event, and reports whether it is recorded. If the record refused it, the error is a *api.Refusal.
func Await(ctx context.Context, door *submit.Door, t api.Submitted) (recorded bool, _ error) {
	ctx, cancel := context.WithTimeout(ctx, recordWait)
	defer cancel()
	tick := time.NewTicker(recordPoll)
	defer tick.Stop()
	for {
		switch kept, _ := door.Kept(t.Event); {
		case kept.Refused != "":
			return false, &api.Refusal{Incident: alerts.DirectoryID, Code: kept.Refused, Reason: "the record refused it: " + string(kept.Refused)}
		case kept.Recorded:
			return true, nil
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			return false, nil
		}
	}
}
