package gossip_test

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/trust"
)

// The cut outlasts the repetitions of the news, and is too short for anybody to show as down.
func TestListsAreExchangedOnlyWhenNewsWasMissed(t *testing.T) {
	if testing.Short() {
		t.Skip("in the long tier")
	}
	for size, within := range map[int]time.Duration{5: 80 * time.Second, 34: 140 * time.Second} {
		t.Run(fmt.Sprint(size), func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				m := newMesh(t)
				defer time.Sleep(3 * time.Minute)
				defer m.stopAll()
				m.county(size, reached(gossip.ReachDirect, true))
				time.Sleep(5 * time.Minute)
				exchanged := func() uint64 { return m.port[box(1)].Traffic()[trust.ProtoGossip].In }
				before := exchanged()
				time.Sleep(10 * time.Minute)
				if n := exchanged() - before; n > 0 {
					t.Errorf("an idle station was sent %d bytes of lists", n)
				}

				m.net.Loss(string(box(1)), 1)
				m.on[box(3)].SetMap(7)
				time.Sleep(3 * time.Second)
				m.net.Loss(string(box(1)), 0)
				if x, _ := m.on[box(1)].Member(box(3)); x.Map == 7 {
					t.Fatal("it has not missed the news")
				}
				time.Sleep(within)
				if x, _ := m.on[box(1)].Member(box(3)); x.Map != 7 {
					t.Errorf("it has not learned the news within %v", within)
				}
			})
		})
	}
}

// Without packets, news travels only in lists, which are exchanged in about every eighth round of rejoin. A station that counts
// rounds to choose among four peers keeps choosing the same one, and the pool falls into groups that share no news.
func TestListsAreExchangedWithEveryPeerInTurn(t *testing.T) {
	if testing.Short() {
		t.Skip("in the long tier")
	}
	synctest.Test(t, func(t *testing.T) {
		m := newMesh(t)
		defer time.Sleep(3 * time.Minute)
		defer m.stopAll()
		var called sync.Map // keys: caller and callee
		m.noUDP = true
		m.county(5, func(c *gossip.Config) {
			reached(gossip.ReachDirect, true)(c)
			c.SyncRevocations = func(_ context.Context, addr string) error {
				to, _ := trust.SplitAddr(addr)
				called.Store([2]alerts.StationID{c.Self, to}, true)
				return nil
			}
		})
		time.Sleep(2 * time.Minute)
		called.Clear()
		time.Sleep(6 * time.Minute) // four exchanges, at most 87 s apart
		for from := range m.on {
			for to := range m.on {
				if _, ok := called.Load([2]alerts.StationID{from, to}); !ok && from != to {
					t.Errorf("%s has not called %s", from, to)
				}
			}
		}
	})
}

// The county's first station has no seed. Restarted without its file of peers, before anybody has missed it, it knows no address
// to answer packets to. Others still reach it by dialling, so it never shows as down, and no digest of its list arrives.
func TestAStationThatHasLostItsPeersIsToldOfThem(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newMesh(t)
		defer time.Sleep(3 * time.Minute)
		defer m.stopAll()
		mixed := reached(gossip.ReachDirect, true) // keeps no file of peers
		m.five(mixed)
		time.Sleep(5 * time.Minute)
		m.stop(names[0])
		m.start(names[0], mixed)
		m.see(5, 40*time.Second)
	})
}
