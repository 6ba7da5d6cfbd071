package record

import (
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/cluster/trust"
)

func TestARestingSourceIsAsQuickAndIsMissedAsSoon(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newTestClusterOn(t, Mixed, three, "zhangyong")
		defer c.stopAndWait()
		l, box := c.leader(), c.stations["zhangyong"]
		c.eventually(20*time.Second, "the leader is followed", func() bool { return box.cell.Status().Source == l })
		time.Sleep(time.Minute)
		received := func() uint64 { return box.port.Traffic()[trust.ProtoRecord].In }
		before := received()
		time.Sleep(10 * directRest)
		const heartbeatBytes = 29 // with the frame's and TLS's headers
		if n := (received() - before) / heartbeatBytes; n < 9 || n > 11 {
			t.Errorf("%d heartbeats in ten rests", n)
		}

		c.raise(l)
		c.eventually(200*time.Millisecond, "the entry is sent at once", c.allRecorded("zhangyong"))
		time.Sleep(time.Minute)
		c.net.Cut("zhangyong", string(l))
		c.eventually(Mixed.timeout(), "the source is given up", func() bool { return box.cell.Status().Source != l })
	})
}
