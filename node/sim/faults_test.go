package sim

import (
	"testing"
	"time"

	"hivemesh/alerts"
)

// A stopped station needs several writes to close each store. It must wait for them, although together they take longer than
// disk.CloseTimeout. A killed one waits for no disk. The disks of drawn plans are seldom slow enough to show either.
func TestStationsEndWithoutAnErrorOnSlowDisks(t *testing.T) {
	p := drawAlike(7, Weather())
	p.Faults = nil
	for end, station := range map[Kind][]alerts.StationID{Restart: p.stations()[:1], Crash: p.stations()[founders:][:1]} {
		p.Faults = append(p.Faults,
			Fault{Kind: DiskSlow, At: time.Second, For: 40 * time.Second, Targets: station, Delay: 3 * time.Second},
			Fault{Kind: end, At: 10 * time.Second, For: 35 * time.Second, Targets: station})
	}
	for _, v := range ReportOf(live(t, &p), []string{"Runs", "NoLostAck", "SameFold"}, 0).Violations[p.Seed] {
		t.Errorf("%s: %s", v.Check, v.What)
	}
}
