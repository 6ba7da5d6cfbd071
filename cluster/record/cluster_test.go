package record

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/goleak"
	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/memnet"
	"hivemesh/cluster/trust"
)

func TestMain(m *testing.M) {
	if dir := os.Getenv(nthEnv); dir != "" {
		nthScript(dir, os.Getenv(nthEnv+"_EVENTS"))
		return
	}
	if child() {
		return
	}
	goleak.VerifyTestMain(m)
}

const cellID = alerts.CellID("yongqing")

func rules() *alerts.Rules {
	any := alerts.Move{By: []alerts.Role{alerts.Officer}}
	return &alerts.Rules{
		Categories: map[string]alerts.Category{"missing": {
			Name: alerts.Text{Zh: "走失", En: "missing"}, Grade: alerts.Grade1, Wanted: 3, Rings: []float64{1000},
			Wakes: []alerts.Role{alerts.Volunteer}, Card: alerts.Card{What: "老人走失"},
		}},
		Moves: map[alerts.Kind]alerts.Move{alerts.KindRaised: any, alerts.KindNote: any, alerts.KindClue: any},
	}
}

// testCluster is the stations of a cell in one process: real raft, disks and TLS over a network that can be
// partitioned.
type testCluster struct {
	t           testing.TB
	net         *memnet.Network
	dir         string
	root        *trust.Authority
	ids         map[alerts.StationID]*trust.Identity
	founders    []alerts.StationID
	stations    map[alerts.StationID]*testStation
	disks       map[alerts.StationID]*disk.FaultInjector
	events      []alerts.Event
	isolated    map[alerts.StationID]bool // stations that raised events do not reach
	links       Profile
	unknownAddr map[alerts.StationID]alerts.StationID // whose address a station does not know

	beforeJudging atomic.Pointer[func(alerts.StationID)] // called when a leader fetches its pending events
	beforeDisk    atomic.Pointer[func(alerts.StationID, disk.Op)]

	sidesMu sync.Mutex               // guards sides
	sides   map[alerts.StationID]int // stations see each other by gossip if they are on the same side; all begin on 0
}

// testStation is one station: its record and a simple pending set.
type testStation struct {
	id   alerts.StationID
	ring *trust.Keyring
	port *trust.Port
	cell *Cell

	mu       sync.Mutex
	pending  map[alerts.Hash]alerts.Event
	recorded []alerts.Entry
	resets   int
}

func newTestCluster(t testing.TB, founders []alerts.StationID, others ...alerts.StationID) *testCluster {
	t.Helper()
	return newTestClusterOn(t, LAN, founders, others...)
}

// newTestClusterOn is newTestCluster with a profile. On Mixed links heartbeats are rarer, so hours of virtual time
// are cheap.
func newTestClusterOn(t testing.TB, links Profile, founders []alerts.StationID, others ...alerts.StationID) *testCluster {
	t.Helper()
	a, err := trust.NewAuthority("yongqing", t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	c := &testCluster{
		t: t, net: memnet.New(1), root: a, dir: t.TempDir(), founders: founders, ids: map[alerts.StationID]*trust.Identity{},
		stations: map[alerts.StationID]*testStation{}, disks: map[alerts.StationID]*disk.FaultInjector{}, isolated: map[alerts.StationID]bool{},
		links: links, unknownAddr: map[alerts.StationID]alerts.StationID{}, sides: map[alerts.StationID]int{},
	}
	for _, s := range slices.Concat(founders, others) {
		id, err := a.NewStation(trust.Who{Cell: cellID, Kind: alerts.Village, Station: s, Name: string(s)})
		if err != nil {
			t.Fatal(err)
		}
		c.ids[s] = id
		c.disks[s] = &disk.FaultInjector{}
		c.net.NAT(string(s), "192.168.1.2", 7000) // so that a test can make its router forget connections
	}
	for s := range c.ids {
		c.start(s)
	}
	return c
}

// addr returns the address of s as known to asker.
func (c *testCluster) addr(asker, s alerts.StationID) (string, bool) {
	_, known := c.ids[s]
	return c.net.Host(string(s)).PublicAddr(7000), known && c.unknownAddr[asker] != s
}

func (c *testCluster) start(s alerts.StationID) *testStation {
	c.t.Helper()
	b := &testStation{id: s, pending: map[alerts.Hash]alerts.Event{}}
	var err error
	if b.ring, err = trust.NewKeyring(c.ids[s].Root, ""); err != nil {
		c.t.Fatal(err)
	}
	for _, id := range c.ids {
		if _, err := b.ring.Add(id.Cert.Raw); err != nil {
			c.t.Fatal(err)
		}
	}
	if b.port, err = trust.OpenPort(c.net.Host(string(s)), ":7000", c.ids[s], b.ring, zap.NewNop()); err != nil {
		c.t.Fatal(err)
	}
	b.cell, err = Open(NewHost(b.port, zap.NewNop()), Config{
		Cell: cellID, Dir: filepath.Join(c.dir, string(s)), Self: s, Identity: c.ids[s], Keyring: b.ring, Port: b.port,
		Founders: c.founders, Addr: func(x alerts.StationID) (string, bool) { return c.addr(s, x) }, Alive: func() []alerts.StationID { return c.aliveFor(s) }, Rules: rules,
		ActorContext: func(alerts.Event) alerts.ActorContext {
			return alerts.ActorContext{Roles: []alerts.Role{alerts.Officer}, Kind: alerts.PolicePost}
		},
		Pending: func() []alerts.Event {
			if hook := c.beforeJudging.Load(); hook != nil {
				(*hook)(s)
			}
			return b.list()
		},
		Disk: c.disk(s), PendingEvent: b.event, Requeue: b.requeue, Links: c.links, Log: zap.NewNop(),
	})
	if err != nil {
		c.t.Fatal(err)
	}
	b.cell.Watch(b.onChange)
	b.cell.OnReset(func() {
		b.mu.Lock()
		defer b.mu.Unlock()
		b.recorded, b.resets = nil, b.resets+1
	})
	c.stations[s] = b
	return b
}

// disk returns the disk of s, with its injected faults and the hook.
func (c *testCluster) disk(s alerts.StationID) *disk.Disk {
	faults := c.disks[s].Faults()
	inject := faults.Before
	faults.Before = func(op disk.Op) error {
		if hook := c.beforeDisk.Load(); hook != nil {
			(*hook)(s, op)
		}
		return inject(op)
	}
	return disk.WithFaults(faults)
}

// aliveFor returns the stations on the same side, running or not: gossip takes a while to notice.
func (c *testCluster) aliveFor(s alerts.StationID) (out []alerts.StationID) {
	c.sidesMu.Lock()
	defer c.sidesMu.Unlock()
	for _, x := range slices.Sorted(maps.Keys(c.ids)) {
		if c.sides[x] == c.sides[s] {
			out = append(out, x)
		}
	}
	return out
}

// setSide moves stations to a side of gossip.
func (c *testCluster) setSide(side int, who ...alerts.StationID) {
	c.sidesMu.Lock()
	defer c.sidesMu.Unlock()
	for _, s := range who {
		c.sides[s] = side
	}
}

func (b *testStation) list() []alerts.Event {
	b.mu.Lock()
	defer b.mu.Unlock()
	return slices.Collect(maps.Values(b.pending))
}

func (b *testStation) event(id alerts.Hash) (alerts.Event, bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	e, ok := b.pending[id]
	return e, ok
}

func (b *testStation) requeue(events []alerts.Event) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, e := range events {
		b.pending[e.ID] = e
	}
	return nil
}

func (b *testStation) onChange(ch alerts.Change) {
	b.mu.Lock()
	defer b.mu.Unlock()
	delete(b.pending, ch.Entry.Event.ID)
	b.recorded = append(b.recorded, ch.Entry)
}

// put makes an event pending, unless it is recorded. It looks and adds in one reading, so that onChange comes after both.
func (b *testStation) put(e alerts.Event) {
	b.cell.Read(func(s *alerts.State) {
		if !s.Has(e.Incident, e.ID) {
			b.mu.Lock()
			defer b.mu.Unlock()
			b.pending[e.ID] = e
		}
	})
	b.cell.PendingChanged()
}

func (c *testCluster) stop(s alerts.StationID) {
	c.t.Helper()
	b := c.stations[s]
	delete(c.stations, s)
	if err := b.cell.Close(); err != nil {
		c.t.Errorf("%s: %v", s, err)
	}
	b.port.Close()
}

func (c *testCluster) stopAll() {
	for _, s := range slices.Sorted(maps.Keys(c.stations)) {
		c.stop(s)
	}
}

// stopAndWait stops all stations and waits for every goroutine of the bubble.
func (c *testCluster) stopAndWait() { c.stopAll(); synctest.Wait() }

// sign signs an event without sending it to any station.
func (c *testCluster) sign(by alerts.StationID, e alerts.Event) alerts.Event {
	c.t.Helper()
	e.Cell, e.Actor, e.At = cellID, "wang", time.Now()
	e, err := c.ids[by].Sign(e)
	if err != nil {
		c.t.Fatal(err)
	}
	return e
}

func (c *testCluster) raise(by alerts.StationID) alerts.Event {
	c.t.Helper()
	e := c.newEvent(by, len(c.events))
	c.events = append(c.events, e)
	c.flash(by, e)
	return e
}

// newEvent returns a raising event that no station has yet.
func (c *testCluster) newEvent(by alerts.StationID, n int) alerts.Event {
	c.t.Helper()
	return c.sign(by, alerts.Event{
		Incident: alerts.IncidentID(fmt.Sprintf("00000000-0000-5000-8000-%012d", n)), Kind: alerts.KindRaised,
		Body: &alerts.Raised{Category: "missing", Grade: alerts.Grade1, Source: alerts.FromKiosk, Ring: 1000, Wanted: 3,
			Place: alerts.Place{Words: "村口"}, Card: alerts.Card{What: "老人走失"}},
	})
}

// flash sends an event to every station that its maker can reach.
func (c *testCluster) flash(by alerts.StationID, e alerts.Event) {
	for s, b := range c.stations {
		if s == by || !c.isolated[s] && !c.isolated[by] {
			b.put(e)
		}
	}
}

func (c *testCluster) isolate(s alerts.StationID) { c.net.Isolate(string(s)); c.isolated[s] = true }

// heal ends all partitions and sends every station the events it lacks, as sync would.
func (c *testCluster) heal() {
	c.net.Heal()
	clear(c.isolated)
	for _, b := range c.stations {
		for _, e := range c.events {
			b.put(e)
		}
	}
}

func (c *testCluster) eventually(within time.Duration, what string, ok func() bool) {
	c.t.Helper()
	for end := time.Now().Add(within); !ok(); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(end) {
			for s, b := range c.stations {
				c.t.Logf("%s: %+v, %d pending", s, b.cell.Status(), len(b.list()))
			}
			c.t.Fatalf("not within %s: %s", within, what)
		}
	}
}

func (c *testCluster) leader(not ...alerts.StationID) alerts.StationID {
	c.t.Helper()
	var l alerts.StationID
	c.eventually(20*time.Second, "there is a leader", func() bool {
		for s, b := range c.stations {
			if b.cell.Status().Role == Leader && !slices.Contains(not, s) {
				l = s
				return true
			}
		}
		return false
	})
	return l
}

// allRecorded reports whether each event was recorded once at all of these stations.
func (c *testCluster) allRecorded(among ...alerts.StationID) func() bool {
	return func() bool {
		for _, s := range among {
			if c.stations[s].cell.Status().Index != uint64(len(c.events)) || len(c.stations[s].list()) > 0 {
				return false
			}
		}
		return true
	}
}

// checkRecords compares all copies, entry by entry. It gives them a moment first: stations apply an entry one after
// another, and a test may have waited for only one.
func (c *testCluster) checkRecords() {
	c.t.Helper()
	c.eventually(100*time.Millisecond, "every copy has the last entry", func() bool {
		for _, b := range c.stations {
			if b.cell.Status().Index < uint64(len(c.events)) {
				return false
			}
		}
		return true
	})
	var want []Raw
	var hash alerts.Hash
	for s, b := range c.stations {
		got, err := b.cell.Entries(1, 1<<20)
		if err != nil {
			c.t.Fatal(err)
		}
		var h alerts.Hash
		b.cell.Read(func(s *alerts.State) { h = s.Hash() })
		if want == nil {
			want, hash = got, h
		}
		if len(got) != len(c.events) || got[len(got)-1].Chain != want[len(want)-1].Chain || h != hash {
			c.t.Errorf("%s: %d entries (want %d), or not those of the others", s, len(got), len(c.events))
		}
		for i, e := range b.recorded {
			if i > 0 && e.Index != b.recorded[i-1].Index+1 {
				c.t.Errorf("%s: watchers heard entry %d after %d", s, e.Index, b.recorded[i-1].Index)
			}
		}
		if err := b.cell.Status().Err; err != nil {
			c.t.Errorf("%s: %v", s, err)
		}
		for _, e := range c.events {
			b.cell.Read(func(st *alerts.State) {
				if !st.Has(e.Incident, e.ID) {
					c.t.Errorf("%s: %s is not in the record", s, e.Name())
				}
			})
		}
	}
}

func others(not alerts.StationID) (out []alerts.StationID) {
	for _, s := range three {
		if s != not {
			out = append(out, s)
		}
	}
	return out
}

func (c *testCluster) must(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

func (c *testCluster) write(path string, b []byte) {
	c.t.Helper()
	c.must(os.WriteFile(path, b, 0o600))
}
