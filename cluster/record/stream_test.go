package record

import (
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
)

// One signature covers many entries, and the last entry does not stay without one.
func TestHeadsAreSignedInBatches(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newTestCluster(t, []alerts.StationID{"post"}, "works")
		defer c.stopAndWait()
		c.leader()
		follower := c.stations["works"].cell
		signedUpTo := func() uint64 {
			follower.mu.Lock()
			defer follower.mu.Unlock()
			if follower.signedHead == nil {
				return 0
			}
			return follower.signedHead.Index
		}
		c.raise("works")
		c.eventually(5*time.Second, "the follower has a signed head", func() bool { return signedUpTo() == 1 })
		const entries = 40
		heads := map[uint64]bool{}
		for range entries {
			c.raise("works")
			time.Sleep(4 * signInterval / entries)
			heads[signedUpTo()] = true
		}
		if at := follower.Status().Index; at != 1+entries || len(heads) > 5 {
			t.Errorf("%d entries came with %d signed heads, want %d with 5 at most", at, len(heads), 1+entries)
		}
		follower.mu.Lock()
		since := follower.verified.unverifiedSince
		follower.mu.Unlock()
		if waited := time.Since(since); !since.IsZero() && waited > 2*signInterval {
			t.Errorf("the follower thinks that nothing was confirmed for %v: in a busy cell it would ask voters", waited)
		}
		c.eventually(signInterval+heartbeatInterval, "the last entry is signed", func() bool { return signedUpTo() == 1+entries })
	})
}
