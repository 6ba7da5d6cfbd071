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
	alertCategory      = "help" // everybody near hears it, and its alarm never widens by itself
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

// raise raises an alert; wait is how long the answer may wait for the record.
func (t *county) raise(ctx context.Context, by *sessions, wait time.Duration) (api.Submitted, error) {
	a, err := t.clients[raisingStation].WithToken(by.next()).WithWait(wait).Raise(ctx, api.RaiseRequest{Category: alertCategory, Note: t.note()})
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
	first, recorded []time.Duration
	cpu             time.Duration       // processor time of all stations for one alert
	raised          []alerts.IncidentID // all of them, still open
}

// latencies raises n alerts at one station at a steady rate, and times their arrival at another.
func (t *county) latencies(ctx context.Context, n int) (l latencies, err error) {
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
		taken, err := t.raise(ctx, kiosk, 0)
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
		sending.Go(func() (err error) {
			taken[k], err = t.raise(ctx, kiosk, 0)
			return err
		})
	})
	if err = errors.Join(err, sending.Wait()); err != nil {
		return l, err
	}
	if err := desk.awaitRecorded(ctx, len(l.raised)+n); err != nil {
		return l, err
	}
	if err := sleep.For(ctx, 2*time.Second); err != nil { // for the work that stations put off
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
		if s := desk.arrivals[taken[k].Incident]; !s.alarm.IsZero() {
			l.first = append(l.first, s.alarm.Sub(begun[k]))
			if !s.recorded.IsZero() {
				l.recorded = append(l.recorded, s.recorded.Sub(begun[k]))
			}
		}
	}
	slices.Sort(l.first)
	slices.Sort(l.recorded)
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

// load is what some processes managed when they were kept busy.
type load struct {
	rate    float64       // calls a second
	slowest time.Duration // call
	cpu     time.Duration // processor time of all processes for one call
}

// load raises alerts for some time, so many at once, each until it is recorded.
func (t *county) load(ctx context.Context, flight int, most time.Duration) (load, error) {
	kiosk, err := t.signInMany(ctx, raisingStation, "", raisingSessions)
	if err != nil {
		return load{}, err
	}
	return inFlight(ctx, t.pids, flight, most, func() error {
		taken, err := t.raise(ctx, kiosk, recordWait)
		if err == nil && !taken.Kept.Recorded {
			err = errors.New("an alert was not recorded within 10 s")
		}
		return err
	})
}

// inFlight calls f again and again for some time, so many at once, and waits for the last calls. pids do the work.
func inFlight(ctx context.Context, pids []int, flight int, most time.Duration, f func() error) (load, error) {
	worked, err := cpuTimes(pids)
	if err != nil {
		return load{}, err
	}
	var (
		calling errgroup.Group
		calls   atomic.Int64
		slowest = make([]time.Duration, flight)
		start   = time.Now()
	)
	for k := range flight {
		calling.Go(func() error {
			for begin := start; begin.Sub(start) < most; begin = time.Now() {
				if err := f(); err != nil {
					return err
				}
				calls.Add(1)
				slowest[k] = max(slowest[k], time.Since(begin))
			}
			return nil
		})
	}
	if err := calling.Wait(); err != nil {
		return load{}, err
	}
	took := time.Since(start)
	done, err := cpuTimesAtRest(ctx, pids)
	return load{rate: float64(calls.Load()) / took.Seconds(), slowest: slices.Max(slowest), cpu: (done - worked) / time.Duration(calls.Load())}, err
}
