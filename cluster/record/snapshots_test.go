package record

import (
	"testing"
	"testing/synctest"
	"time"
)

// A burst fits into far fewer logs than raft would take a snapshot for.
func TestEveryVoterTakesOneSnapshotAfterABurst(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newTestCluster(t, three)
		c.leader()
		snapshots := func(want int) {
			t.Helper()
			c.eventually(time.Minute, "recorded", c.allRecorded(three...))
			time.Sleep(2 * snapshotCheck)
			for s, b := range c.stations {
				if list, err := b.cell.replica().snapshots.List(); err != nil || len(list) != want {
					t.Errorf("after %d entries %s has %d snapshots, want %d: %v", len(c.events), s, len(list), want, err)
				}
			}
		}
		c.raise("post")
		snapshots(0)
		for len(c.events) < snapshotEntries {
			c.raise("post")
		}
		snapshots(1)
		c.raise("post")
		snapshots(1)
		c.stopAndWait()
	})
}
