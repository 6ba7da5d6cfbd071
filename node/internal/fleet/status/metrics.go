package status

import (
	"slices"

	"hivemesh/cluster/disk"
	"hivemesh/node/internal/host/monitor"
)

func (r *Reporter) recordMetrics() {
	r.monitor.Gauge("hive_record_index", "Entries of the cell's record at this station.", func() float64 {
		s, _ := r.records.Status(r.records.OwnCell())
		return float64(s.Index)
	})
	r.monitor.Gauge("hive_record_leader", "Who leads the cell's record: 2 this station, 1 another one in reach, 0 nobody.", func() float64 {
		switch s, _ := r.records.Status(r.records.OwnCell()); s.Leader {
		case r.self.Station:
			return 2
		case "":
			return 0
		}
		return 1
	})
	r.monitor.Gauge("hive_record_lag", "Entries behind the highest index heard of.", func() float64 {
		s, _ := r.records.Status(r.records.OwnCell())
		return float64(s.Lag)
	})
	r.monitor.Gauge("hive_pending_events", "Events of the cell not yet seen in its record.", func() float64 {
		_, pending := r.records.Status(r.records.OwnCell())
		return float64(pending)
	})
}

func (r *Reporter) diskMetrics() {
	r.monitor.Gauge("hive_disk_free_bytes", "Room left on the station's disk.", func() float64 { return float64(r.meshDisk().Free) })
	r.monitor.Gauge("hive_disk_level", "How the disk stands: 0 roomy, 1 low, 2 positions and small log lines are shed, 3 it leads no record.", func() float64 {
		space, _ := r.peer.Disk()
		return float64(slices.Index(disk.Levels, space.Level))
	})
	r.monitor.Gauge("hive_disk_ballast", "1 while there is ballast to throw out when the disk is full.", func() float64 {
		return monitor.Flag(r.meshDisk().Ballast)
	})
	r.monitor.Counter("hive_disk_failed_writes_total", "Writes of the station's stores that failed.", func() float64 { return float64(r.meshDisk().Failed) })
}

func (r *Reporter) networkMetrics() {
	r.monitor.Gauge("hive_stations_alive", "Stations that gossip believes alive, this one included.", func() float64 {
		alive := 0.0
		for _, m := range r.peer.Members() {
			if m.Alive {
				alive++
			}
		}
		return alive
	})
	r.monitor.Gauge("hive_stations_known", "Stations that have a box, alive or not, this one included.", func() float64 { return float64(len(r.peer.Members())) })
	r.monitor.Gauge("hive_clock_skew_seconds", "How far this box's clock is ahead of the time that the stations agree on.", func() float64 { return r.peer.Skew().Seconds() })
	r.monitor.Gauge("hive_streams_out", "Streams to other stations that are open.", func() float64 { return float64(r.peer.LinkStats().Out) })
	r.monitor.Counter("hive_flash_sent_total", "Events handed to streams.", func() float64 { return float64(r.peer.LinkStats().Sent) })
	r.monitor.Counter("hive_flash_thinned_total", "Events and soft state not sent to a station because too much waited for it.", func() float64 {
		return float64(r.peer.LinkStats().Shed)
	})
	r.monitor.Counter("hive_flash_received_total", "Good events that came over streams, known ones included.", func() float64 {
		return float64(r.peer.LinkStats().Received)
	})
	r.monitor.Counters("hive_bad_events_total", "What came from other stations and was dropped, by reason.", []string{"reason"}, func(sample monitor.Sample) {
		for reason, count := range r.peer.LinkStats().Bad {
			sample(float64(count), reason)
		}
	})
	r.monitor.Counters("hive_mesh_bytes_total", "Bytes over the mesh port, TLS included, by protocol and direction.", []string{"protocol", "direction"}, func(sample monitor.Sample) {
		for proto, f := range r.peer.Traffic() {
			sample(float64(f.In), proto, "in")
			sample(float64(f.Out), proto, "out")
		}
	})
}
