//go:build linux

package main

import (
	"context"
	"slices"
	"sync"
	"time"
)

const (
	wakeEvery = 20 * time.Millisecond
	// maxWakeLatency is up to which delay this machine counts as on time. With longer delays it is overloaded, and
	// response times say nothing about the stations.
	maxWakeLatency = 50 * time.Millisecond
)

// wakeLatency measures how late this machine wakes a sleeping goroutine, which shows whether it is overloaded.
type wakeLatency struct {
	mu    sync.Mutex
	wakes []wake // in order of time
}

// wake is one measurement: when the goroutine should have woken, and how much later it did.
type wake struct {
	due  time.Time
	late time.Duration
}

func (l *wakeLatency) run(ctx context.Context) {
	for {
		due := time.Now().Add(wakeEvery)
		if !pause(ctx, wakeEvery) {
			return
		}
		l.mu.Lock()
		l.wakes = append(l.wakes, wake{due, time.Since(due)})
		l.mu.Unlock()
	}
}

func (l *wakeLatency) all() latencies {
	l.mu.Lock()
	defer l.mu.Unlock()
	var list []time.Duration
	for _, w := range l.wakes {
		list = append(list, w.late)
	}
	return sorted(list)
}

// onTime reports whether the machine was on time from begin until begin+took.
func (l *wakeLatency) onTime(begin time.Time, took time.Duration) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	i, _ := slices.BinarySearchFunc(l.wakes, begin, func(w wake, t time.Time) int { return w.due.Add(w.late).Compare(t) })
	for _, w := range l.wakes[i:] {
		if w.due.After(begin.Add(took)) {
			break
		}
		if w.late > maxWakeLatency {
			return false
		}
	}
	return true
}
