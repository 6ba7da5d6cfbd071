package sim

import (
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/uuid"
	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/memnet"
	"hivemesh/cluster/pending"
	"hivemesh/cluster/trust"
	"hivemesh/node"
)

var (
	scaleStations = flag.Int("stations", 40, "TestScale: how many stations")
	scaleLoss     = flag.Float64("loss", 0, "TestScale: share of packets lost on every link")
)

const (
	// startWithin is how long it takes until all stations have started, as after a power cut.
	startWithin = time.Minute
	// scaleDelay is the one-way delay of each link: fibre and LTE mixed.
	scaleDelay = 10 * time.Millisecond
	// settleMost is how long after the last start all stations must know and reach each other.
	settleMost = 10 * time.Minute
	// hearMost is how soon every station must have an alarm, also across a partition with a single bridge.
	hearMost = 2 * time.Minute
	idleFor  = time.Minute
	// gossipQuiet is longer than memberlist's timers run after it was closed.
	gossipQuiet = 30 * time.Second
	scaleAlarms = 20
	nearMetres  = 3000.0 // second ring of an abduction
)

// large is a county of stations without HTTP: mesh port, gossip, pending set, flash, sync and record.
type large struct {
	t     *testing.T
	net   *memnet.Network
	nat   bool // all but two posts are behind NAT
	ids   []*trust.Identity
	at    []alerts.Point
	on    []*cluster.Peer
	rings []*trust.Keyring
	mu    sync.Mutex
	heard map[alerts.Hash][]time.Duration // by station; negative: not yet
	since map[alerts.Hash]time.Time

	settled time.Duration // after the last start
	boot    func(i int)   // starts a station from its directory
}

// TestScale starts a county of -stations within a minute, lets it idle, raises alarms, and cuts off a third of it for a
// while, in virtual time. It prints what grows with the number of stations. make scale runs it with many.
func TestScale(t *testing.T) {
	before := measured()
	inLargeCounty(t, false, func(l *large) {
		n := len(l.on)
		l.net.Loss("", *scaleLoss)
		time.Sleep(idleFor)
		after := measured()
		boxes, posts := l.billed(routedGB)
		out, in := l.streams()
		near, far := l.alarms(0, n)
		torn := l.torn()
		fmt.Fprintf(os.Stderr, "stations | all know all after | idle GB a month on the wire: a box, median (most); a post | streams out / in, most | "+
			"alarm near p50 / p99 | anywhere p50 / p99 / last | with a third cut off and one bridge, last | memory a station | goroutines a station\n"+
			"%d | %v | %.2f (%.2f); %.1f (%.1f) | %d / %d | %v / %v | %v / %v / %v | %v | %d KB | %d\n",
			n, l.settled.Round(time.Second), at(boxes, 50), at(boxes, 100), at(posts, 50), at(posts, 100), out, in,
			ms(at(near, 50)), ms(at(near, 99)), ms(at(far, 50)), ms(at(far, 99)), ms(at(far, 100)), ms(torn),
			(after.bytes-before.bytes)/uint64(n)>>10, (after.goroutines-before.goroutines)/n)
	})
}

// inLargeCounty starts a county of -stations, and runs f when all know all.
func inLargeCounty(t *testing.T, nat bool, f func(*large)) { inCountyOf(t, *scaleStations, nat, f) }

// inCountyOf is inLargeCounty with n stations.
func inCountyOf(t *testing.T, n int, nat bool, f func(*large)) {
	if testing.Short() {
		t.Skip("a county of hundreds of stations takes half a minute")
	}
	rules, err := node.LoadRules("../../configs/rules.yaml")
	if err != nil {
		t.Fatal(err)
	}
	synctest.Test(t, func(t *testing.T) {
		begun := time.Now()
		if nat {
			n += scaleRelays
		}
		l := &large{t: t, nat: nat, net: memnet.New(1), heard: map[alerts.Hash][]time.Duration{}, since: map[alerts.Hash]time.Time{}}
		l.net.Delay("", scaleDelay)
		defer l.close()
		l.start(n, rules)
		l.wait(func() bool { return l.known() == n }, "all know all")
		l.settled = time.Since(begun) - startWithin
		f(l)
	})
}

// start starts the stations at even intervals.
func (l *large) start(n int, rules *alerts.Rules) {
	dir := l.t.TempDir()
	a, err := trust.NewAuthority("yongqing", filepath.Join(dir, "authority"))
	if err != nil {
		l.t.Fatal(err)
	}
	r := rand.New(rand.NewPCG(1, 2))
	var founders []alerts.StationID
	for i := range n {
		kind := alerts.Village
		if l.nat && i < scaleRelays || !l.nat && (i < 3 || i%100 == 50) {
			kind = alerts.PolicePost
		} else if !l.nat && i == 3 {
			kind = alerts.CountyOffice
		}
		id, err := a.NewStation(trust.Who{Cell: "yongqing", Kind: kind, Station: alerts.StationID(fmt.Sprintf("s%04d", i))})
		if err != nil {
			l.t.Fatal(err)
		}
		l.ids = append(l.ids, id)
		if i < 3 && kind.Trusted() {
			founders = append(founders, id.Station)
		}
		// About 1.3 stations for each square kilometre, as 2,000 in a county of 1,500 km² have.
		side := 0.0095 * float64(isqrt(n))
		l.at = append(l.at, alerts.Point{Lon: 116.4 + r.Float64()*side, Lat: 39.2 + r.Float64()*side*0.77})
	}
	l.on = make([]*cluster.Peer, n)
	l.boot = func(i int) { l.open(i, filepath.Join(dir, fmt.Sprint(i)), founders, rules) }
	for i := range n {
		l.boot(i)
		time.Sleep(startWithin / time.Duration(n))
	}
}

func isqrt(n int) (r int) {
	for r*r < n {
		r++
	}
	return r
}

func (l *large) open(i int, dir string, founders []alerts.StationID, rules *alerts.Rules) {
	id, host := l.ids[i], l.machine(i)
	ring, err := trust.NewKeyring(id.Root, "")
	if err != nil {
		l.t.Fatal(err)
	}
	keys, err := trust.OpenGossipKeys(id, "")
	if err != nil {
		l.t.Fatal(err)
	}
	var seeds []string
	for _, s := range founders {
		if s != id.Station {
			seeds = append(seeds, l.net.Host(string(s)).Addr(9080))
		}
	}
	l.rings = append(l.rings, ring)
	saw := func(e alerts.Event, _ pending.Change) { l.hears(e.ID, i) }
	l.on[i] = cluster.New(cluster.Config{
		Identity: id, Keyring: ring, Network: host, Listen: host.Addr(9080), Dir: dir, GossipKeys: keys, Seeds: seeds,
		Hints: gossip.Hints{Name: string(id.Station), Cell: "yongqing", Kind: id.Kind, Mesh: host.Addr(9080), Point: &l.at[i], Battery: i < 3, Format: alerts.FormatCurrent},
		Home:  cluster.Cell{ID: "yongqing", Founders: founders}, Mixed: true, Rules: func() *alerts.Rules { return rules },
		ActorContext: func(e alerts.Event) alerts.ActorContext {
			kind, _ := ring.Kind(e.Station)
			return alerts.ActorContext{Roles: []alerts.Role{alerts.KioskRole}, Kind: kind, Version: rules.Version}
		},
		Events: cluster.Events{
			Pending: saw, Recorded: func(_ alerts.CellID, c alerts.Change) { saw(c.Entry.Event, pending.Added) },
			Reset: func(alerts.CellID) {}, KeptHere: func(alerts.Hash, bool) {}, KeptBy: func(alerts.Hash, alerts.StationID) {},
			Opened: func(alerts.CellID) {}, Member: func(gossip.Member) {}, Cast: func(string, alerts.StationID, []byte) {},
		},
		Faults: &disk.Faults{Ballast: 1 << 12, Journal: 1 << 16}, Log: zap.NewNop(),
	})
	if err := l.on[i].Open(); err != nil {
		l.t.Fatal(err)
	}
	l.on[i].StartFollowing()
}

func (l *large) hears(e alerts.Hash, i int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if h := l.heard[e]; h != nil && h[i] < 0 {
		h[i] = time.Since(l.since[e])
	}
}

// known returns how many stations the worst informed one considers alive, itself included.
func (l *large) known() int {
	least := len(l.on)
	for _, c := range l.on {
		if c == nil {
			continue
		}
		n := 0
		for _, m := range c.Members() {
			if m.Alive {
				n++
			}
		}
		least = min(least, n)
	}
	return least
}

func (l *large) wait(done func() bool, what string) time.Duration {
	l.t.Helper()
	for since := time.Now(); ; time.Sleep(time.Second) {
		if done() {
			return time.Since(since)
		}
		if time.Since(since) > settleMost {
			l.t.Fatalf("not within %v: %s (the worst informed knows %d of %d)", settleMost, what, l.known(), len(l.on))
		}
	}
}

// streams returns the maximum of streams that a station has opened, and that others have opened to one.
func (l *large) streams() (out, in int) {
	for _, c := range l.on {
		s := c.LinkStats()
		out, in = max(out, s.Out), max(in, s.In)
	}
	return out, in
}

// alarms raises an alarm at each station of a range, which all stations must hear. It returns how long it took to reach
// stations within nearMetres, and all.
func (l *large) alarms(from, to int) (near, all []float64) {
	r := rand.New(rand.NewPCG(3, 4))
	for range scaleAlarms {
		i := from + r.IntN(to-from)
		e := l.raise(i)
		l.wait(func() bool { return l.lacking(e) == 0 || time.Since(l.since[e.ID]) > hearMost }, "an alarm is heard")
		l.mu.Lock()
		for k, d := range l.heard[e.ID] {
			if d < 0 {
				l.t.Errorf("%s has not heard the alarm of %s within %v", l.ids[k].Station, e.Station, hearMost)
				continue
			}
			all = append(all, d.Seconds())
			if l.at[k].Distance(l.at[i]) <= nearMetres {
				near = append(near, d.Seconds())
			}
		}
		l.mu.Unlock()
	}
	slices.Sort(near)
	slices.Sort(all)
	return near, all
}

func (l *large) raise(i int) alerts.Event {
	l.t.Helper()
	e, err := l.ids[i].Sign(alerts.Event{
		Cell: "yongqing", Incident: alerts.IncidentID(uuid.NewString()), Kind: alerts.KindRaised, At: time.Now(),
		Body: &alerts.Raised{Category: "abduction", Grade: alerts.Grade1, Place: alerts.Place{Point: &l.at[i]},
			Source: alerts.FromKiosk, Ring: nearMetres, Wanted: 3, Card: alerts.Card{What: strings.Repeat("x", 200)}},
		Actor: alerts.PersonID("kiosk:" + string(l.ids[i].Station)),
	})
	if err != nil {
		l.t.Fatal(err)
	}
	if _, err := l.rings[i].Check(e.Raw); err != nil {
		l.t.Fatal(err)
	}
	h := make([]time.Duration, len(l.on))
	for k := range h {
		h[k] = -1
	}
	l.mu.Lock()
	l.heard[e.ID], l.since[e.ID] = h, time.Now()
	l.mu.Unlock()
	l.on[i].Put(e)
	return e
}

func (l *large) lacking(e alerts.Event) (n int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for k, d := range l.heard[e.ID] {
		if d < 0 && l.on[k] != nil {
			n++
		}
	}
	return n
}

// torn cuts off the last third except for one station that reaches both sides, and at once raises an alarm there. It returns
// when the last station has it.
func (l *large) torn() float64 {
	var some, others []string
	third := len(l.on) * 2 / 3
	for i, id := range l.ids {
		switch {
		case i < third:
			some = append(some, string(id.Station))
		case i > third: // station number third is the bridge
			others = append(others, string(id.Station))
		}
	}
	l.net.Split(some, others)
	defer l.net.Heal()
	return l.slowest(l.raise(len(l.on) - 1))
}

// slowest waits for an alarm, and returns after how many seconds the last running station had it.
func (l *large) slowest(e alerts.Event) float64 {
	l.wait(func() bool { return l.lacking(e) == 0 || time.Since(l.since[e.ID]) > hearMost }, "an alarm is heard")
	if n := l.lacking(e); n > 0 {
		l.t.Errorf("%d have not heard the alarm within %v", n, hearMost)
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Max(l.heard[e.ID]).Seconds()
}

func (l *large) close() {
	var wg sync.WaitGroup
	for _, c := range l.on {
		if c != nil {
			wg.Go(func() {
				if err := io.Closer(c).Close(); err != nil {
					l.t.Error(err)
				}
			})
		}
	}
	wg.Wait()
	time.Sleep(gossipQuiet)
}

type footprint struct {
	bytes      uint64
	goroutines int
}

// measured returns the memory in use, with stacks, and the number of goroutines.
func measured() footprint {
	runtime.GC()
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return footprint{m.HeapInuse + m.StackInuse, runtime.NumGoroutine()}
}

// at returns a percentile of sorted figures.
func at(sorted []float64, percent int) float64 {
	if len(sorted) == 0 {
		return 0
	}
	return sorted[min(len(sorted)-1, len(sorted)*percent/100)]
}

func ms(seconds float64) string { return fmt.Sprintf("%.0f ms", seconds*1000) }
