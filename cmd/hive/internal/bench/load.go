package bench

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"hivemesh/alerts"
	"hivemesh/cmd/hive/internal/sleep"
	"hivemesh/node/api"
)

const (
	alertCategory      = "help"                       // everybody near hears it, and its alarm never widens by itself
	alertNote          = "老人在河边走失，穿灰色上衣，说话不清楚，家属在村口等" // what somebody writes in a hurry
	maxInFlight        = 64
	burstAlarms        = 8
	nearestDevices     = 50
	quietPeriod        = 500 * time.Millisecond
	deliveryTimeout    = 60 * time.Second // for the last socket to get an alarm
	settleBeforeMemory = 5 * time.Second  // before memory is read
	recordWait         = 10 * time.Second // for an event to be recorded
	concurrentDials    = 64
	alarmPrefix        = `{"type":"alarm",`
	welcomePrefix      = `{"type":"welcome"`
	deviceSpacing      = 0.1 / 111e3 // degrees of latitude between neighbouring devices: 10 cm
)

// httpClient keeps as many idle connections as there are requests in flight.
var httpClient = &http.Client{
	Transport: &http.Transport{MaxIdleConns: 2 * maxInFlight, MaxIdleConnsPerHost: 2 * maxInFlight},
	Timeout:   requestTimeout,
}

// raise raises an alert; wait is how long the answer may wait for the record, note what somebody wrote, or empty.
func (t *county) raise(ctx context.Context, by *sessions, wait time.Duration, note string) (api.Submitted, error) {
	a, err := t.clients[raisingStation].WithToken(by.next()).WithWait(wait).Raise(ctx, api.RaiseRequest{Category: alertCategory, Note: note})
	return a.Submitted, t.failedAt(raisingStation, err)
}

// failedAt adds the station to an error, since a refusal does not name it.
func (t *county) failedAt(station int, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%s: %w", t.ids[station], err)
}

// latencies are how long alerts took from the request on, sorted: until the other station sent the alarm, and until it
// showed the incident as recorded.
type latencies struct {
	first, recorded           []time.Duration
	firstNoted, recordedNoted []time.Duration     // of alerts with a note
	cpu                       time.Duration       // processor time of all stations for one alert
	raised                    []alerts.IncidentID // all of them, still open
}

// latency times alerts at a steady rate.
func (b *bench) latency(ctx context.Context, t *county) error {
	n := alertRate * 5
	if b.quick {
		n = alertRate * 2
	}
	b.logf("%d alerts at %d a second, heard at another station …", n, alertRate)
	l, err := t.latencies(ctx, n, true)
	if err != nil {
		return err
	}
	both := func(list []time.Duration) string {
		return formatMillis(percentile(list, 50)) + " / " + formatMillis(percentile(list, 99))
	}
	beside := func(what string, list []time.Duration, name string, other time.Duration, aim string) {
		b.row(what, both(list), name+" "+formatMillis(other), ratio(percentile(list, 50).Seconds(), other.Seconds()), aim)
	}
	beside("raise → first sight at another station, p50 / p99", l.first, "loopback", b.roundTrip, "≤ 3x and the write")
	beside("the same beside the bare relay", l.first, "relay", b.relay, "")
	beside("with a note", l.firstNoted, "without", percentile(l.first, 50), "1x")
	beside("raise → on the record there, p50 / p99", l.recorded, "raft commit", b.commit, "≤ 2x")
	beside("with a note", l.recordedNoted, "without", percentile(l.recorded, 50), "≤ 1.1x")
	b.row("processor time of an alert, all three stations", formatMillis(l.cpu), "", "", "")
	if heard, recorded := len(l.first)+len(l.firstNoted), len(l.recorded)+len(l.recordedNoted); heard < n || recorded < n {
		b.notes = append(b.notes, fmt.Sprintf("Of %d alerts %d were heard and %d recorded at the other station within 2 s of the last.", n, heard, recorded))
	}
	return nil
}

// latencies raises n alerts at one station at a steady rate, every other with a note if notes, and times their arrival
// at another.
func (t *county) latencies(ctx context.Context, n int, notes bool) (l latencies, err error) {
	kiosk, err := t.signInMany(ctx, raisingStation, "", raisingSessions)
	if err != nil {
		return l, err
	}
	desk, err := t.listen(ctx)
	if err != nil {
		return l, err
	}
	defer desk.stop()
	// Warm-up, not measured: it opens the connections.
	for range 20 {
		taken, err := t.raise(ctx, kiosk, 0, "")
		if err != nil {
			return l, err
		}
		l.raised = append(l.raised, taken.Incident)
	}
	worked, err := cpuTimes(t.pids)
	if err != nil {
		return l, err
	}
	var (
		sending errgroup.Group
		begun   = make([]time.Time, n)
		taken   = make([]api.Submitted, n)
	)
	err = paced(ctx, n, func(k int) {
		begun[k] = time.Now()
		note := ""
		if notes && k%2 == 1 {
			note = alertNote
		}
		sending.Go(func() (err error) {
			taken[k], err = t.raise(ctx, kiosk, 0, note)
			return err
		})
	})
	if err = errors.Join(err, sending.Wait()); err != nil {
		return l, err
	}
	if err := sleep.For(ctx, 2*time.Second); err != nil {
		return l, err
	}
	done, err := cpuTimes(t.pids)
	if err != nil {
		return l, err
	}
	l.cpu = (done - worked) / time.Duration(n)
	desk.stop()
	for k := range taken {
		l.raised = append(l.raised, taken[k].Incident)
		first, recorded := &l.first, &l.recorded
		if notes && k%2 == 1 {
			first, recorded = &l.firstNoted, &l.recordedNoted
		}
		if s := desk.arrivals[taken[k].Incident]; !s.alarm.IsZero() {
			*first = append(*first, s.alarm.Sub(begun[k]))
			if !s.recorded.IsZero() {
				*recorded = append(*recorded, s.recorded.Sub(begun[k]))
			}
		}
	}
	for _, list := range [][]time.Duration{l.first, l.recorded, l.firstNoted, l.recordedNoted} {
		slices.Sort(list)
	}
	return l, nil
}

// paced calls f n times, alertRate times a second. Calls that are late follow at once.
func paced(ctx context.Context, n int, f func(k int)) error {
	start := time.Now()
	for k := range n {
		if err := sleep.Until(ctx, start.Add(time.Duration(k)*time.Second/alertRate)); err != nil {
			return err
		}
		f(k)
	}
	return nil
}

// throughput counts the alerts recorded in a few seconds, with one request and with maxInFlight requests at a time.
func (b *bench) throughput(ctx context.Context, t *county) error {
	b.logf("alerts on the record, one at a time and %d in flight …", maxInFlight)
	commits := 1 / b.commit.Seconds()
	for _, load := range []struct {
		what, note string
		flight     int
	}{{"alerts on the record, one at a time", "", 1}, {fmt.Sprintf("%d in flight", maxInFlight), "", maxInFlight}, {"with notes", alertNote, maxInFlight}} {
		rate, slowest, err := t.recordedPerSecond(ctx, load.flight, load.note, b.throughputTime())
		if err != nil {
			return err
		}
		b.row(load.what, fmt.Sprintf("%.0f/s, slowest answer %s", rate, formatMillis(slowest)), fmt.Sprintf("raft commits one by one %.0f/s", commits), ratio(rate, commits), "")
	}
	return nil
}

func (b *bench) throughputTime() time.Duration {
	if b.quick {
		return 2 * time.Second
	}
	return 5 * time.Second
}

// recordedPerSecond raises alerts for some time, so many at once, each until it is recorded.
func (t *county) recordedPerSecond(ctx context.Context, flight int, note string, most time.Duration) (rate float64, slowest time.Duration, err error) {
	kiosk, err := t.signInMany(ctx, raisingStation, "", raisingSessions)
	if err != nil {
		return 0, 0, err
	}
	return inFlight(flight, most, func() error {
		taken, err := t.raise(ctx, kiosk, recordWait, note)
		if err == nil && !taken.Kept.Recorded {
			err = errors.New("an alert was not recorded within 10 s")
		}
		return err
	})
}

// inFlight calls f again and again for some time, so many at once, and counts the calls that ended in that time.
func inFlight(flight int, most time.Duration, f func() error) (rate float64, slowest time.Duration, err error) {
	var (
		calling errgroup.Group
		done    atomic.Int64
		longest atomic.Int64
		until   = time.Now().Add(most)
	)
	for range flight {
		calling.Go(func() error {
			for begin := time.Now(); begin.Before(until); begin = time.Now() {
				if err := f(); err != nil {
					return err
				}
				if time.Now().Before(until) {
					done.Add(1)
				}
				for took, l := int64(time.Since(begin)), longest.Load(); took > l && !longest.CompareAndSwap(l, took); l = longest.Load() {
				}
			}
			return nil
		})
	}
	err = calling.Wait()
	return float64(done.Load()) / most.Seconds(), time.Duration(longest.Load()), err
}
