package gossip_test

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"net"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/memnet"
)

var countySize = flag.Int("stations", 10, "stations in the tests of many deaths; a whole county has 403")

// withoutUDP is a host behind a firewall that drops its packets.
type withoutUDP struct{ *memnet.Host }

func (h withoutUDP) ListenPacket(addr string) (net.PacketConn, error) {
	c, err := h.Host.ListenPacket(addr)
	return dropsPackets{c}, err
}

type dropsPackets struct{ net.PacketConn }

func (dropsPackets) WriteTo(b []byte, _ net.Addr) (int, error) { return len(b), nil }

func box(i int) alerts.StationID { return alerts.StationID(fmt.Sprintf("131023101%03d", i)) }

func reached(r gossip.Reach, mixed bool) func(*gossip.Config) {
	return func(c *gossip.Config) { c.Hints.Reach, c.WAN, c.PeersFile = r, mixed, "" }
}

// onBothLinks runs a test with `links: lan` and `links: mixed`.
func onBothLinks(t *testing.T, f func(t *testing.T, m *mesh, mixed bool)) {
	for _, links := range []string{"lan", "mixed"} {
		t.Run(links, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				m := newMesh(t)
				defer time.Sleep(3 * time.Minute) // memberlist's suspicions outlast it
				defer m.stopAll()
				f(t, m, links == "mixed")
			})
		})
	}
}

// county starts n boxes, and waits until they have all met and asked each other.
func (m *mesh) county(n int, change func(*gossip.Config)) {
	m.t.Helper()
	for i := range n {
		m.start(box(i), change, box(0))
		time.Sleep(137 * time.Millisecond)
	}
	m.see(len(m.on), 10*time.Minute)
	time.Sleep(30 * time.Second)
}

// neverDown fails the test if a running station shows another as down, except those named, before stop is called.
func (m *mesh) neverDown(except ...alerts.StationID) (stop func()) {
	var stopped atomic.Bool
	healthy := map[alerts.StationID]bool{}
	for s := range m.on {
		healthy[s] = !slices.Contains(except, s)
	}
	for s, g := range m.on {
		if !healthy[s] {
			continue
		}
		g.OnChange(func(x gossip.Member) {
			if !x.Alive && healthy[x.Station] && !stopped.Swap(true) {
				m.t.Errorf("%s shows the healthy %s as down", s, x.Station)
			}
		})
	}
	return func() { stopped.Store(true) }
}

// survivors returns the running stations, shuffled.
func (m *mesh) survivors() []alerts.StationID {
	all := slices.Sorted(maps.Keys(m.on))
	rand.New(rand.NewPCG(1, 1)).Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	return all
}

// die cuts the power of n stations at once. Within a minute all others must show them, and only them, as down.
func (m *mesh) die(n int) {
	m.t.Helper()
	dead := m.survivors()[:n]
	defer m.neverDown(dead...)()
	for _, s := range dead {
		m.net.PowerOff(string(s))
	}
	for _, s := range dead {
		m.stop(s)
	}
	m.see(len(m.on), time.Minute)
}

func TestOneDiesAndThenHalf(t *testing.T) {
	onBothLinks(t, func(t *testing.T, m *mesh, mixed bool) {
		m.county(*countySize, reached(gossip.ReachDirect, mixed))
		m.die(1)
		m.die(*countySize / 2)
	})
}

// Stations on mixed links confirm no suspicion in a county of five, so memberlist on a LAN waits for its longest timeout.
func TestOneDiesWhereLinksDiffer(t *testing.T) {
	onBothLinks(t, func(t *testing.T, m *mesh, mixed bool) {
		m.county(5, func(c *gossip.Config) { reached(gossip.ReachDirect, mixed != (c.Self > box(2)))(c) })
		m.die(1)
		m.die(1)
	})
}

// A few survivors' memberlists probe the dead one by one, and hand them to a newcomer as alive.
func TestAllButSixDie(t *testing.T) {
	onBothLinks(t, func(t *testing.T, m *mesh, mixed bool) {
		m.county(*countySize, reached(gossip.ReachDirect, mixed))
		m.die(*countySize - 6)
		seed := m.survivors()[0]
		newcomer := m.start("newcomer", reached(gossip.ReachDirect, mixed), seed)
		time.Sleep(40 * time.Second)
		for s, g := range m.on {
			if up := alive(g); slices.ContainsFunc(up, func(id string) bool { return m.on[alerts.StationID(id)] == nil }) {
				t.Errorf("after a newcomer started, %s shows as up: %v", s, up)
			}
		}
		if up := alive(newcomer); len(up) != 7 {
			t.Errorf("the newcomer shows as up: %v", up)
		}
	})
}

func TestACentreLosesItsUplinkAndGetsItBack(t *testing.T) {
	onBothLinks(t, func(t *testing.T, m *mesh, mixed bool) {
		n := *countySize
		m.county(n, reached(gossip.ReachDirect, mixed))
		defer m.neverDown(box(0))()
		m.net.Isolate(string(box(0)))
		time.Sleep(time.Minute)
		for s, g := range m.on {
			want := n - 1
			if s == box(0) {
				want = 1
			}
			if got := len(alive(g)); got != want {
				t.Errorf("after a minute %s shows %d stations as up, want %d", s, got, want)
			}
		}
		m.net.Heal()
		m.see(n, time.Minute)
	})
}

func TestLostPacketsShowNobodyAsDown(t *testing.T) {
	onBothLinks(t, func(t *testing.T, m *mesh, mixed bool) {
		m.county(5, reached(gossip.ReachDirect, mixed))
		defer m.neverDown()()
		m.net.Loss("", 0.1)
		time.Sleep(2 * time.Minute)
	})
}

func TestANetworkWithoutUDP(t *testing.T) {
	if testing.Short() {
		t.Skip("in the long tier")
	}
	onBothLinks(t, func(t *testing.T, m *mesh, mixed bool) {
		m.noUDP = true
		m.county(5, reached(gossip.ReachDirect, mixed))
		time.Sleep(2 * time.Minute)
		m.on[box(1)].SetMap(7)
		time.Sleep(6 * time.Minute)
		for s, g := range m.on {
			if x, _ := g.Member(box(1)); x.Map != 7 {
				t.Errorf("%s has not learned a new hint", s)
			}
		}
		m.die(1)
	})
}

func TestARelayIsReplacedAndNobodyShowsAsDown(t *testing.T) {
	onBothLinks(t, func(t *testing.T, m *mesh, mixed bool) {
		m.start("behind-nat", reached(gossip.ReachRelayed, mixed), box(0))
		m.county(2, reached(gossip.ReachDirect, mixed))
		stop := m.neverDown()
		for range 5 {
			m.net.Isolate("behind-nat")
			time.Sleep(12 * time.Second)
			m.net.Heal()
			time.Sleep(31 * time.Second)
		}
		stop()
		m.net.Isolate("behind-nat")
		m.stop("behind-nat")
		m.see(2, time.Minute)
	})
}

func TestAnOlderProgramIsLeftToMemberlist(t *testing.T) {
	onBothLinks(t, func(t *testing.T, m *mesh, mixed bool) {
		m.start("older", reached(gossip.ReachUntold, mixed), box(0))
		m.county(3, reached(gossip.ReachDirect, mixed))
		m.net.Cut("older", string(box(2))) // its predecessor gets no answer, but memberlist reaches it through the others
		time.Sleep(time.Minute)
		if x, _ := m.on[box(2)].Member("older"); !x.Alive {
			t.Error("it shows as down")
		}
		m.stop("older")
		m.see(3, 4*time.Minute)
	})
}

func TestAStationThatLeavesShowsAsDownAtOnce(t *testing.T) {
	onBothLinks(t, func(t *testing.T, m *mesh, mixed bool) {
		m.county(3, reached(gossip.ReachDirect, mixed))
		if err := m.on[box(1)].Leave(5 * time.Second); err != nil {
			t.Fatal(err)
		}
		time.Sleep(3 * time.Second)
		if x, _ := m.on[box(0)].Member(box(1)); x.Alive {
			t.Error("it still shows as up")
		}
	})
}
