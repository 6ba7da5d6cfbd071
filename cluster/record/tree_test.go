package record

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
)

// followerTree checks whom each station follows, at which depth, and how many follow it.
type followerTree struct {
	c           *testCluster
	deeperSince map[alerts.StationID]time.Time // since when a station has followed one that is not nearer to the leader
}

// check fails if a station has too many followers, or follows a deeper one for longer than the news of its depth
// takes.
func (g *followerTree) check() {
	g.c.t.Helper()
	for s, b := range g.c.stations {
		st := b.cell.Status()
		if st.Followers > maxFollowers {
			g.c.t.Fatalf("%s feeds %d", s, st.Followers)
		}
		from := g.c.stations[st.Source]
		if from == nil || st.Depth < 0 {
			delete(g.deeperSince, s)
			continue
		}
		up := from.cell.Status()
		if up.Depth >= 0 && up.Depth < st.Depth {
			delete(g.deeperSince, s)
			continue
		}
		if since, known := g.deeperSince[s]; !known {
			g.deeperSince[s] = time.Now()
		} else if time.Since(since) > time.Duration(st.Depth+2)*heartbeatInterval {
			g.c.t.Fatalf("%s, %d deep, follows %s, %d deep", s, st.Depth, st.Source, up.Depth)
		}
	}
}

// maxDepth of thirty followers. Two levels would do for sixty, but the tree is built by chance; each level costs
// about a millisecond.
const maxDepth = 6

// complete reports whether every station but the leader is in the tree, and none too deep.
func (g *followerTree) complete() bool {
	g.check()
	for _, b := range g.c.stations {
		if st := b.cell.Status(); st.Role != Leader && (st.Depth < 1 || st.Depth > maxDepth || st.Source == "") {
			return false
		}
	}
	return true
}

func TestFollowersFormTree(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var many []alerts.StationID
		for k := range 30 {
			many = append(many, alerts.StationID(fmt.Sprintf("village-%02d", k)))
		}
		c := newTestCluster(t, three, many...)
		g := &followerTree{c: c, deeperSince: map[alerts.StationID]time.Time{}}
		l := c.leader()
		c.eventually(2*time.Minute, "everybody is fed, a few steps from the leader", g.complete)
		c.eventually(time.Minute, "voters follow the leader itself", func() bool {
			return !slices.ContainsFunc(others(l), func(s alerts.StationID) bool { return c.stations[s].cell.Status().Source != l })
		})
		c.eventually(time.Minute, "the leader feeds many", func() bool { return c.stations[l].cell.Status().Followers > maxFollowers/2 })
		e := c.raise("village-07")
		start := time.Now()
		c.eventually(time.Second, "everybody has it", func() bool {
			for _, b := range c.stations {
				if !b.has(e) {
					return false
				}
			}
			return true
		})
		if d := time.Since(start); d > 100*time.Millisecond {
			t.Errorf("down the tree it took %s", d)
		}

		// The follower that serves most others is lost, then the leader.
		middle := many[0]
		for _, s := range many {
			if c.stations[s].cell.Status().Followers > c.stations[middle].cell.Status().Followers {
				middle = s
			}
		}
		orphans := c.stations[middle].cell.Status().Followers
		if orphans == 0 {
			t.Fatal("nobody hangs on a follower: this is no tree")
		}
		c.stop(middle)
		for range 20 {
			c.raise("village-07")
			time.Sleep(100 * time.Millisecond)
			g.check()
		}
		c.eventually(time.Minute, "its followers are fed by others", g.complete)
		c.stop(l)
		c.raise("post")
		c.eventually(time.Minute, "everybody is fed under the new leader", g.complete)
		c.start(l).recorded = nil
		c.start(middle).recorded = nil
		c.eventually(time.Minute, "everybody has everything", c.allRecorded(append(many, three...)...))
		for range 600 {
			time.Sleep(100 * time.Millisecond)
			g.check()
		}
		c.checkRecords()
		c.stopAndWait()
	})
}

// Two stations that followed each other would wait for entries for ever. The simulation forms such a circle only by chance.
func TestAStationDoesNotFeedItsOwnSource(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newTestCluster(t, []alerts.StationID{"post"}, "works")
		defer c.stopAndWait()
		c.leader()
		c.eventually(time.Minute, "works follows the post", func() bool { return c.stations["works"].cell.Status().Depth == 1 })
		err := c.stations["post"].cell.follow("works", func(frame) error { return errors.New("it was fed") })
		if !errors.Is(err, errRefused) {
			t.Errorf("the post asked its own follower for entries: %v", err)
		}
	})
}

// A follower that reads nothing is dropped; it costs one frame of memory and delays nobody.
func TestStuckFollowerIsDropped(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newTestCluster(t, []alerts.StationID{"post"}, "works")
		c.leader()
		c.stop("works")
		ring, err := trust.NewKeyring(c.ids["works"].Root, "")
		if err != nil {
			t.Fatal(err)
		}
		port, err := trust.OpenPort(c.net.Host("works"), ":7000", c.ids["works"], ring, zap.NewNop())
		if err != nil {
			t.Fatal(err)
		}
		mute, err := (&Cell{cfg: Config{Cell: cellID, Port: port, Addr: func(to alerts.StationID) (string, bool) { return c.addr("works", to) }}}).dial(t.Context(), "post", openRequest{Purpose: purposeFollow})
		if err != nil {
			t.Fatal(err)
		}
		if n := c.stations["post"].cell.Status().Followers; n != 1 {
			t.Fatalf("feeds %d", n)
		}
		c.eventually(time.Minute, "what is raised is recorded all the same, and the mute one is left", func() bool {
			c.raise("post")
			s := c.stations["post"].cell.Status()
			return s.Followers == 0 && s.Index > 0
		})
		c.eventually(time.Minute, "recorded", c.allRecorded("post"))
		mute.conn.Close()
		port.Close()
		c.stopAndWait()
	})
}
