//go:build linux

package main

import (
	"bufio"
	"bytes"
	"context"
	"fmt"
	"strconv"
	"strings"

	"hivemesh/node/sim/history"
)

const (
	usageEvery = 10 // in units of watchEvery
	// Limits for a station's process. A county box has 1 to 4 GB for everything. A station of five with a dozen devices
	// has a few dozen connections, each with a reader and a writer.
	mostMemory     = 512 << 20
	mostFiles      = 400
	mostGoroutines = 1500
)

// usage is the maximum that a station's process has used.
type usage struct{ memory, files, goroutines float64 }

// used reads a station's resource usage from its metrics.
func (w *watch) used(ctx context.Context, s *station) {
	var metrics []byte
	if s.endpoint.Get(ctx, "/metrics", &metrics) != nil {
		return // read again soon
	}
	now := map[string]float64{}
	for lines := bufio.NewScanner(bytes.NewReader(metrics)); lines.Scan(); {
		name, value, _ := strings.Cut(lines.Text(), " ")
		if v, err := strconv.ParseFloat(value, 64); err == nil {
			now[name] = v
		}
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	t := w.top[s.id]
	t.memory = max(t.memory, now["process_resident_memory_bytes"])
	t.files = max(t.files, now["process_open_fds"])
	t.goroutines = max(t.goroutines, now["go_goroutines"])
	w.top[s.id] = t
}

// checkBounds checks Bounded.
func (w *watch) checkBounds() (broken []history.Violation) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for id, t := range w.top {
		for _, x := range []struct {
			what string
			most float64
			was  float64
		}{{"bytes of memory", mostMemory, t.memory}, {"open files", mostFiles, t.files}, {"goroutines", mostGoroutines, t.goroutines}} {
			if x.was > x.most {
				broken = append(broken, history.Violation{Check: "Bounded", What: fmt.Sprintf("%s held %.0f %s, at most %.0f are allowed", id, x.was, x.what, x.most)})
			}
		}
	}
	return broken
}

// most returns the maximum over all stations.
func (w *watch) most() (t usage) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, x := range w.top {
		t.memory, t.files, t.goroutines = max(t.memory, x.memory), max(t.files, x.files), max(t.goroutines, x.goroutines)
	}
	return t
}
