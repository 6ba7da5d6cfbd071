package scheduler

import (
	"strconv"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/harness/roomtest/lower"
)

// BenchmarkTick measures a post's tick while nothing is due for its open alarms, in a county of two cells. Sixty are usual, and
// each larger case reports how many times the one before it takes. It must end before the first call by name is due.
func BenchmarkTick(b *testing.B) {
	var before float64
	for _, open := range []int{60, 600, 6000} {
		b.Run(strconv.Itoa(open), func(b *testing.B) {
			s := &station{Cluster: roomtest.New(b, roomtest.Post), t: b, leader: roomtest.Post}
			s.Record(roomtest.Post, "admin-yu", alerts.DirectoryID, &alerts.CellChanged{Cell: "east", Townships: []string{"elsewhere"}, Founders: []alerts.StationID{roomtest.OtherPost}})
			for range open {
				s.Record(roomtest.Box, "grid-zhou", roomtest.NewID(), s.Alert("grid-zhou", "fire"))
			}
			s.Rooms = lower.Open(b, s.Cluster, s)
			one := s.scheduler()
			one.EveryTick(one.presence.Tick)
			for _, i := range s.View.Open() {
				one.presence.ReportDelivery(i.ID, []api.DeliveryUpdate{{Person: "vol-gao", Wave: 1, Rung: alerts.DeliveryReached, At: time.Now()}})
			}
			one.tick()
			for n := 0; b.Loop(); n++ {
				if n%int(reliefInterval/interval) == 0 {
					one.relief.checked = time.Time{}
				}
				one.tick()
			}
			if made := s.PendingOf(roomtest.Cell); len(made) > 0 {
				b.Fatalf("%s was due", made[0].Kind)
			}
			took := float64(b.Elapsed()) / float64(b.N)
			b.ReportMetric(took/float64(open), "ns/alarm")
			if before > 0 {
				b.ReportMetric(took/before, "x-a-tenth")
			}
			before = took
		})
	}
}
