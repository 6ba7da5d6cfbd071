package record

import (
	"testing"
	"testing/synctest"
	"time"
)

// Stations on mobile links are configured as LAN, or a station is busy for a day: with LAN timeouts no leader lasts
// long enough to record anything.
func TestSlowLinksAreDetected(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newTestCluster(t, three, "zhangyong")
		c.leader()
		for _, s := range three {
			c.net.Delay(string(s), 150*time.Millisecond)
		}
		time.Sleep(time.Minute)
		for range 20 {
			c.raise("zhangyong")
		}
		c.eventually(2*time.Minute, "it is recorded all the same", c.allRecorded(three...))
		c.checkRecords()
		c.stopAndWait()
	})
}
