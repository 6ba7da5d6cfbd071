package rollout

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"sync"
	"syscall"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/mapfile"
	"hivemesh/cluster/retry"
	"hivemesh/node/release"
)

// refetch is the wait before a package that nobody hands out is asked for again.
var refetch = retry.Backoff{First: 2 * time.Second, Longest: 5 * time.Minute}

// recheckGap is the least time between two checks of complete packages, whatever other stations report.
const recheckGap = time.Minute

// packages keeps the wanted packages complete on this station's disk, and deletes the others.
type packages struct {
	mesh      Mesh
	log       *zap.Logger
	wake      chan struct{}
	uploading sync.Mutex // held during an upload, whose packages no event names yet
	sweptAt   time.Time  // used by sweep only

	mu      sync.Mutex
	wanted  []mapfile.Name
	paused  bool
	whole   map[alerts.Hash]bool // checked since this program started
	doubted time.Time
	fault   state // why the last fetch failed
	cancel  func()
}

func newPackages(mesh Mesh, log *zap.Logger) *packages {
	return &packages{mesh: mesh, log: log, wake: make(chan struct{}, 1), whole: map[alerts.Hash]bool{}, cancel: func() {}}
}

// names returns the names by which stations ask each other for some of a manifest's packages. Hash and size are the signed ones.
func names(r *alerts.Rollout, m release.Manifest, some []release.Package) (out []mapfile.Name) {
	for _, p := range some {
		out = append(out, mapfile.Name{SHA256: hashOf(p), Pieces: r.Pieces[slices.Index(m.Packages, p)], Bytes: p.Size})
	}
	return out
}

func hashOf(p release.Package) (h alerts.Hash) {
	_ = h.UnmarshalText([]byte(p.SHA256)) // Manifest.Check has seen to its form
	return h
}

// want has these packages fetched. pause keeps what is here of them, and fetches nothing.
func (p *packages) want(list []mapfile.Name)  { p.set(list, false) }
func (p *packages) pause(list []mapfile.Name) { p.set(list, true) }

func (p *packages) set(list []mapfile.Name, paused bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if paused == p.paused && slices.Equal(list, p.wanted) {
		return
	}
	p.wanted, p.paused, p.fault = list, paused, ""
	clear(p.whole)
	p.cancel()
	signal(p.wake)
}

// doubt has the packages checked and repaired.
func (p *packages) doubt() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if time.Since(p.doubted) >= recheckGap {
		p.doubted = time.Now()
		clear(p.whole)
		signal(p.wake)
	}
}

// lack says why these packages are not all here; empty: they are.
func (p *packages) lack(list []mapfile.Name) state {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case !slices.ContainsFunc(list, func(n mapfile.Name) bool { return !p.whole[n.SHA256] }):
		return ""
	case p.fault != "":
		return p.fault
	}
	return fetching
}

func (p *packages) run(ctx context.Context) {
	var again <-chan time.Time
	for wait := refetch.First; ; {
		select {
		case <-ctx.Done():
			return
		case <-p.wake:
			wait = refetch.First
		case <-again:
			wait = refetch.Next(wait)
		}
		again = nil
		if !p.fetch(ctx) {
			again = time.After(wait/2 + rand.N(wait)) // a post serves four at a time, and hundreds began together
		}
	}
}

// fetch reports whether nothing is left to fetch.
func (p *packages) fetch(ctx context.Context) bool {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	p.mu.Lock()
	missing := slices.DeleteFunc(slices.Clone(p.wanted), func(n mapfile.Name) bool { return p.paused || p.whole[n.SHA256] })
	p.cancel, p.fault = cancel, ""
	p.mu.Unlock()
	done := true
	for _, n := range missing {
		err := p.mesh.FetchPackage(ctx, n)
		p.mu.Lock()
		switch {
		case ctx.Err() != nil:
		case err == nil:
			p.whole[n.SHA256] = true
		case errors.Is(err, mapfile.ErrNotHere):
			p.fault, done = noSource, false
		default:
			if !errors.Is(err, mapfile.ErrNoRoom) && !errors.Is(err, syscall.ENOSPC) {
				p.log.Warn("package not stored", zap.Error(err))
			}
			p.fault, done = noRoom, false
		}
		p.mu.Unlock()
	}
	return done
}

// sweep deletes old packages that are not wanted, unless an upload waits for the record.
func (p *packages) sweep(pendingHere func() []alerts.Event) {
	if time.Since(p.sweptAt) < keepUnused || !p.uploading.TryLock() {
		return
	}
	defer p.uploading.Unlock()
	first := p.sweptAt.IsZero()
	p.sweptAt = time.Now()
	if first || slices.ContainsFunc(pendingHere(), func(e alerts.Event) bool { return e.Kind == alerts.KindReleaseSet }) {
		return // at first, the record may not have been read
	}
	keep := map[alerts.Hash]bool{}
	p.mu.Lock()
	for _, n := range p.wanted {
		keep[n.SHA256] = true
	}
	p.mu.Unlock()
	if err := p.mesh.Packages().Sweep(keep, time.Now().Add(-keepUnused)); err != nil {
		p.log.Warn("old packages not deleted", zap.Error(err))
	}
}
