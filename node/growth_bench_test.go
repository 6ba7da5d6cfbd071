package node

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"runtime/pprof"
	"slices"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/uuid"
	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/record"
	"hivemesh/cluster/trust"
	"hivemesh/cluster/wire"
	"hivemesh/configs"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/config"
)

// BenchmarkGrowth measures what incidents that are over cost a post: its memory, its start, and how soon an alarm shows
// while the scheduler works. The first case is a new county. HIVE_PROFILE names a directory for profiles.
func BenchmarkGrowth(b *testing.B) {
	for _, closed := range []int{0, 100_000} {
		b.Run(strconv.Itoa(closed), func(b *testing.B) { benchmarkGrowth(b, closed) })
	}
}

func benchmarkGrowth(b *testing.B, closed int) {
	cfg := Config{Dir: b.TempDir(), HTTP: "127.0.0.1:0", Mesh: "127.0.0.1:0", Links: LinksLAN, Log: "error"}.WithDefaults()
	who := trust.Who{County: "yongqing", Cell: "yongqing", Kind: alerts.PolicePost, Station: "hancun-post", Name: "post"}
	if err := Init(Founding{Who: who, Config: cfg, Tables: Tables{County: configs.County, Rules: configs.Rules}}); err != nil {
		b.Fatal(err)
	}
	if closed > 0 {
		fillRecord(b, cfg.Dir, closed)
	}
	open := func() (*Node, time.Duration) {
		began := time.Now()
		n, err := Open(cfg, zap.NewNop())
		if err != nil {
			b.Fatal(err)
		}
		took := time.Since(began)
		for n.county.Leader("yongqing") == "" {
			time.Sleep(time.Millisecond)
		}
		return n, took
	}
	n, first := open()
	// A stop leaves a checkpoint for the next start, which is that of a station whose history is complete.
	if err := errors.Join(n.archive.Wait(context.Background()), n.Close()); err != nil {
		b.Fatal(err)
	}
	n = nil
	debug.FreeOSMemory()
	before := memory()
	measured := profileStart(b, closed)
	n, start := open()
	measured()
	defer func() {
		if err := n.Close(); err != nil {
			b.Error(err)
		}
	}()
	started := memory()
	runtime.GC()
	live := memory()
	if got := n.view.Count(); got != closed {
		b.Fatalf("%d incidents, want %d", got, closed)
	}
	profileHeap(b, closed)
	type alarm struct {
		client string
		raised time.Time
	}
	var waiting atomic.Pointer[alarm]
	seen := make(chan time.Duration, 1)
	defer n.view.Watch(func(c api.Change) {
		a := waiting.Load()
		if a != nil && c.Incident != nil && c.Incident.Log[0].Event.Client == a.client && waiting.CompareAndSwap(a, nil) {
			seen <- time.Since(a.raised)
		}
	})()
	var took []time.Duration
	at := alerts.Point{Lon: 116.5, Lat: 39.32}
	for b.Loop() {
		a := &alarm{uuid.NewString(), time.Now()}
		waiting.Store(a)
		_, err := n.Raise(context.Background(), alerts.Subject{Person: "disp-li", Roles: []alerts.Role{alerts.Dispatcher}}, a.client, alerts.Raised{
			Category: "fire", Grade: alerts.Grade1, Place: alerts.Place{Point: &at}, Ring: 3000, Wanted: 3, Card: alerts.Card{What: "火情"}, Source: alerts.FromPatrol,
		})
		if err != nil {
			b.Fatal(err)
		}
		took = append(took, <-seen)
		time.Sleep(2 * time.Millisecond)
	}
	slices.Sort(took)
	ms := func(d time.Duration) float64 { return float64(d.Microseconds()) / 1000 }
	b.ReportMetric(ms(took[len(took)/2]), "p50-ms")
	b.ReportMetric(ms(took[len(took)*99/100]), "p99-ms")
	b.ReportMetric(ms(took[len(took)-1]), "longest-ms")
	b.ReportMetric(float64(live.HeapAlloc-min(before.HeapAlloc, live.HeapAlloc))/1e6, "live-MB")
	b.ReportMetric(float64(started.Sys-started.HeapReleased)/1e6, "resident-MB")
	b.ReportMetric(ms(first), "first-start-ms")
	b.ReportMetric(ms(start), "start-ms")
}

func memory() (m runtime.MemStats) {
	runtime.ReadMemStats(&m)
	return m
}

// profileStart begins a profile of the processor's time.
func profileStart(b *testing.B, closed int) (stop func()) {
	f := profileFile(b, "start", closed)
	if f == nil {
		return func() {}
	}
	if err := pprof.StartCPUProfile(f); err != nil {
		b.Fatal(err)
	}
	return func() {
		pprof.StopCPUProfile()
		if err := f.Close(); err != nil {
			b.Fatal(err)
		}
	}
}

func profileHeap(b *testing.B, closed int) {
	f := profileFile(b, "heap", closed)
	if f == nil {
		return
	}
	if err := errors.Join(pprof.Lookup("heap").WriteTo(f, 0), f.Close()); err != nil {
		b.Fatal(err)
	}
}

func profileFile(b *testing.B, what string, closed int) *os.File {
	dir := os.Getenv("HIVE_PROFILE")
	if dir == "" {
		return nil
	}
	f, err := os.Create(filepath.Join(dir, fmt.Sprint(what, "-", closed)))
	if err != nil {
		b.Fatal(err)
	}
	return f
}

// growthPhoto is named by the first incident that fillRecord writes.
var growthPhoto = alerts.Hash{1}

// fillRecord gives a new station a record with that many incidents of the last four weeks, each raised and cancelled.
func fillRecord(b testing.TB, dir string, incidents int) {
	b.Helper()
	id, err := trust.LoadIdentity(filepath.Join(dir, config.IdentityDir))
	if err != nil {
		b.Fatal(err)
	}
	root, err := trust.OpenAuthority(filepath.Join(dir, config.AuthorityDir))
	if err != nil {
		b.Fatal(err)
	}
	var entries [][]byte
	var chain alerts.Hash
	now := time.Now().UTC().Truncate(time.Millisecond).AddDate(0, 0, -28)
	step := 28 * 24 * time.Hour / time.Duration(incidents+1)
	at, sig := alerts.Point{Lon: 116.5, Lat: 39.32}, make([]byte, 64)
	for n := range incidents {
		end := alerts.Body(&alerts.Cancelled{Reason: "growth"})
		if n == 0 {
			end = &alerts.Resolved{Code: "settled", Words: "growth", Evidence: []alerts.Evidence{{Kind: "photo", SHA256: &growthPhoto}}}
		}
		now = now.Add(step).Truncate(time.Millisecond)
		in := alerts.IncidentID(uuid.NewString())
		var prev []alerts.Hash
		for _, body := range []alerts.Body{
			&alerts.Raised{Category: "service", Grade: alerts.Grade4, Place: alerts.Place{Grid: "xinzhuang", Point: &at}, Source: alerts.FromCounter, Note: "growth", Card: alerts.Card{What: "民生服务"}},
			end,
		} {
			signed, err := wire.EncodeEvent(alerts.Event{
				Station: id.Station, Cell: id.Cell, Incident: in, Prev: prev, Actor: "disp-li", Kind: body.Kind(), Body: body, At: now, Client: uuid.NewString(),
			})
			if err != nil {
				b.Fatal(err)
			}
			_, _ = rand.Read(sig) // a record is believed for its voters' sake: nobody checks these again
			raw, err := wire.Seal(signed, sig, nil)
			if err != nil {
				b.Fatal(err)
			}
			e, err := wire.DecodeEvent(raw)
			if err != nil {
				b.Fatal(err)
			}
			prev = []alerts.Hash{e.ID}
			raw, err = wire.EncodeEntry(alerts.Entry{
				Epoch: 1, Index: uint64(len(entries)) + 1, Event: e, At: now, Verdict: alerts.Verdict{Code: alerts.Accepted},
				By: alerts.ActorContext{Roles: []alerts.Role{alerts.Dispatcher}, Kind: alerts.PolicePost, Version: 1},
			})
			if err != nil {
				b.Fatal(err)
			}
			entries, chain = append(entries, raw), wire.Chain(chain, raw)
		}
	}
	cell := filepath.Join(dir, config.CellsDir, string(id.Cell))
	if err := os.MkdirAll(cell, 0o700); err != nil {
		b.Fatal(err)
	}
	r, err := record.NewRestorer(cell, record.Copy{Cell: id.Cell, Index: uint64(len(entries)), Chain: chain}, id, root, zap.NewNop())
	if err != nil {
		b.Fatal(err)
	}
	for page := range slices.Chunk(entries, 1000) {
		if err := r.Page(page); err != nil {
			b.Fatal(err)
		}
	}
	if _, err := r.Finish(); err != nil {
		b.Fatal(err)
	}
}
