package health

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"hivemesh/alerts"
)

// hasTraffic checks what the station shows of another, on its page and in its metrics. 0 stands for nothing.
func (s *station) hasTraffic(of alerts.StationID, this, last uint64) {
	t := s.county.t
	t.Helper()
	row := s.row(of)
	if r := row.Report; r.TrafficThisMonth != this || r.TrafficLastMonth != last {
		t.Errorf("%s shows %d and %d bytes for %s, want %d and %d", s.id, r.TrafficThisMonth, r.TrafficLastMonth, of, this, last)
	}
	got := map[string]float64{}
	samples(row, func(name string, value float64, _ ...string) { got[name] = value })
	for name, want := range map[string]uint64{"traffic_this_month_bytes": this, "traffic_last_month_bytes": last} {
		if value, has := got[name]; value != float64(want) || has != (want > 0) {
			t.Errorf("metric %s is %v (%v), want %d", name, value, has, want)
		}
	}
}

func TestTheMonthTurnsAtTheCountysMidnight(t *testing.T) {
	inCounty(t, 3, func(t *testing.T, c *county) {
		time.Sleep(time.Until(time.Date(2000, 12, 31, 23, 50, 0, 0, alerts.ChinaTime)))
		centre, box := c.start("centre", t.TempDir()), c.start("box-1", "")
		box.bytes = 700
		c.run(9 * time.Minute)
		centre.hasTraffic(box.id, 700, 0)
		c.run(2 * time.Minute)
		box.bytes += 30
		c.run(repeatEvery)
		centre.hasTraffic(box.id, 30, 700)

		// The last report of a silent box moves back month by month.
		time.Sleep(31 * day)
		centre.hasTraffic(box.id, 0, 30)
		time.Sleep(31 * day)
		centre.hasTraffic(box.id, 0, 0)
	})
}

func TestTrafficCausesNoReports(t *testing.T) {
	inCounty(t, 3, func(t *testing.T, c *county) {
		busy := c.start("box-1", "")
		c.start("box-2", "")
		for range 60 {
			busy.bytes += 1 << 30
			c.run(time.Minute)
		}
		if got, want := c.reports["box-1 centre"], c.reports["box-2 centre"]; got != want {
			t.Errorf("%d reports, want %d", got, want)
		}
	})
}

func TestTrafficSurvivesRestartsWithFewWrites(t *testing.T) {
	inCounty(t, 3, func(t *testing.T, c *county) {
		dir := t.TempDir()
		file := filepath.Join(dir, trafficFile)
		box := c.start("box-1", dir)
		box.bytes = saveTrafficFrom - 1
		box.Start()
		time.Sleep(time.Hour)
		if _, err := os.Stat(file); err == nil {
			t.Error("a few bytes were worth a write")
		}
		box.Close()

		box = c.start("box-1", dir)
		box.bytes = saveTrafficFrom
		box.Start()
		time.Sleep(saveTrafficEvery + time.Second)
		c.start("box-1", dir).hasTraffic(box.id, 2*saveTrafficFrom-1, 0) // a power cut: the first has not stopped
		box.Close()

		if err := os.Truncate(file, 7); err != nil {
			t.Fatal(err)
		}
		box = c.start("box-1", dir)
		box.bytes = 5
		box.hasTraffic(box.id, 5, 0)
	})
}

func TestAWrongClockLosesNoMonth(t *testing.T) {
	inCounty(t, 3, func(t *testing.T, c *county) {
		dir := t.TempDir()
		box := c.start("box-1", dir)
		for _, bytes := range []uint64{1, 20, 300} {
			time.Sleep(31 * day)
			box.bytes += bytes
			box.tick()
		}
		box.guess, box.bytes = time.Unix(0, 0), box.bytes+4000
		box.Start()
		box.Close()
		box = c.start("box-1", dir)
		box.hasTraffic(box.id, 4300, 20)

		// The posts agree on a wrong year for a while.
		box.ahead, box.bytes = 3000*day, 7
		box.tick()
		box.ahead = 0
		box.hasTraffic(box.id, 4300, 20)
	})
}

func TestAnOlderStationShowsNoTraffic(t *testing.T) {
	inCounty(t, 3, func(t *testing.T, c *county) {
		centre, box := c.start("centre", t.TempDir()), c.start("box-1", "")
		box.bytes = 700
		c.run(tickEvery)
		box.Cast(alerts.PriorityStatistic, reportTopic, []byte("\xa1\x01\x630.9"), centre.id) // only a version
		centre.hasTraffic(box.id, 0, 0)
	})
}
