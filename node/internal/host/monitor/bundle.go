package monitor

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"runtime/pprof"
	"time"

	"github.com/goccy/go-yaml"
	"github.com/prometheus/common/expfmt"

	"hivemesh/node/internal/host/config"
)

const (
	// debugPartTimeout limits each part of a bundle: a station that hangs is the one that is looked into.
	debugPartTimeout = 5 * time.Second
	// maxProfile limits for how long the CPU is profiled.
	maxProfile = time.Minute
)

// debugPart is one file of a bundle.
type debugPart struct {
	name  string
	limit time.Duration
	write func(io.Writer) error
}

// LeftOut stands in a bundle for a value that is hidden.
const LeftOut = "(left out)"

// Hide registers a function that takes secrets and personal data out of the config in a bundle. It must replace the slices
// that it changes: they are the running station's.
func (m *Monitor) Hide(f func(*config.Station)) { m.hidden = append(m.hidden, f) }

// Include registers a JSON file of the bundle. What get returns must hold nothing of incidents, people or contacts, and no keys.
func (m *Monitor) Include(name string, get func() any) {
	m.files = append(m.files, debugPart{name, debugPartTimeout, func(w io.Writer) error {
		enc := json.NewEncoder(w)
		enc.SetIndent("", "  ")
		return enc.Encode(get())
	}})
}

// WriteBundle writes a tar.gz by which somebody else can see how this station is, with a CPU profile if profile is not 0.
func (m *Monitor) WriteBundle(ctx context.Context, to io.Writer, cfg config.Station, profile time.Duration) error {
	zipped := gzip.NewWriter(to)
	out := tar.NewWriter(zipped)
	var missing []error
	for _, p := range m.parts(ctx, cfg, profile) {
		b, err := p.run()
		if err != nil {
			missing = append(missing, fmt.Errorf("%s: %w", p.name, err))
			continue
		}
		if err := writeDebugPart(out, p.name, b); err != nil {
			return err
		}
	}
	if err := errors.Join(missing...); err != nil {
		if err := writeDebugPart(out, "missing.txt", []byte(err.Error()+"\n")); err != nil {
			return err
		}
	}
	return errors.Join(out.Close(), zipped.Close())
}

func writeDebugPart(out *tar.Writer, name string, b []byte) error {
	err := out.WriteHeader(&tar.Header{Name: "hive-debug/" + name, Mode: 0o600, Size: int64(len(b)), ModTime: time.Now()})
	if err == nil {
		_, err = out.Write(b)
	}
	return err
}

// parts lists the files, those that need no lock of the station first.
func (m *Monitor) parts(ctx context.Context, cfg config.Station, profile time.Duration) []debugPart {
	for _, hide := range m.hidden {
		hide(&cfg)
	}
	parts := append([]debugPart{
		{"goroutines.txt", debugPartTimeout, func(w io.Writer) error { return pprof.Lookup("goroutine").WriteTo(w, 2) }},
		{"heap.pprof", debugPartTimeout, func(w io.Writer) error { return pprof.Lookup("heap").WriteTo(w, 0) }},
		{"log.jsonl", debugPartTimeout, m.recent.writeTo},
		{"config.yaml", debugPartTimeout, func(w io.Writer) error { return yaml.NewEncoder(w).Encode(cfg) }},
		{"metrics.txt", debugPartTimeout, m.writeMetrics},
	}, m.files...)
	if profile > 0 {
		parts = append(parts, debugPart{"cpu.pprof", maxProfile + debugPartTimeout, func(w io.Writer) error { return profileCPU(ctx, w, min(profile, maxProfile)) }})
	}
	return parts
}

// run returns the part's content, or an error if it takes too long: it then goes on in the background.
func (p debugPart) run() ([]byte, error) {
	type result struct {
		b   []byte
		err error
	}
	done := make(chan result, 1)
	go func() {
		var b bytes.Buffer
		err := p.write(&b)
		done <- result{b.Bytes(), err}
	}()
	late := time.NewTimer(p.limit)
	defer late.Stop()
	select {
	case r := <-done:
		return r.b, r.err
	case <-late.C:
		return nil, fmt.Errorf("not written within %s: something holds it up", p.limit)
	}
}

func profileCPU(ctx context.Context, w io.Writer, d time.Duration) error {
	if err := pprof.StartCPUProfile(w); err != nil { // another profile is being made
		return err
	}
	defer pprof.StopCPUProfile()
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
	return nil
}

func (m *Monitor) writeMetrics(w io.Writer) error {
	all, err := m.metrics.Gather()
	for _, f := range all {
		if _, err := expfmt.MetricFamilyToText(w, f); err != nil {
			return err
		}
	}
	return err
}
