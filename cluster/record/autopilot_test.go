package record

import (
	"fmt"
	"maps"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
)

func (c *testCluster) voters() []alerts.StationID {
	c.t.Helper()
	return slices.Sorted(slices.Values(c.stations[c.leader()].cell.Status().Voters))
}

// stopUnseen stops a station and has gossip notice.
func (c *testCluster) stopUnseen(s alerts.StationID) {
	c.t.Helper()
	c.stop(s)
	c.setSide(9, s)
}

func (c *testCluster) startSeen(s alerts.StationID) {
	c.t.Helper()
	c.start(s)
	c.setSide(0, s)
}

func (c *testCluster) votersBecome(within time.Duration, want ...alerts.StationID) {
	c.t.Helper()
	slices.Sort(want)
	c.eventually(within, fmt.Sprint("voters become ", want), func() bool { return slices.Equal(c.voters(), want) })
}

// A voter dies for good: after deadVoterTimeout a stable station replaces it, and the record survives the next loss.
// When it comes back it follows and learns of its demotion; otherwise it would start elections for ever.
func TestDeadVoterIsReplaced(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newTestClusterOn(t, Mixed, three, "zhangyong", "works")
		c.leader()
		time.Sleep(stabilizationTime)
		if v := c.voters(); !slices.Equal(v, slices.Sorted(slices.Values(three))) {
			t.Fatalf("without any need %v vote", v)
		}
		c.stopUnseen("caojiawu")
		died := time.Now()
		time.Sleep(deadVoterTimeout - 15*time.Second)
		if v := c.voters(); !slices.Contains(v, "caojiawu") {
			t.Errorf("replaced after %s only", time.Since(died))
		}
		c.votersBecome(2*time.Minute, "post", "works", "xinzhuang")
		c.raise("zhangyong")
		c.eventually(time.Minute, "recorded by the new three", c.allRecorded("post", "xinzhuang", "works", "zhangyong"))

		c.startSeen("caojiawu")
		time.Sleep(3 * time.Minute)
		if s := c.stations["caojiawu"].cell.Status(); s.Role != Follower || s.Leader == "" {
			t.Errorf("back again it is %s under %q", s.Role, s.Leader)
		}
		c.heal()
		c.eventually(time.Minute, "all is there too", c.allRecorded("caojiawu"))
		c.stopUnseen("post")
		c.raise("works")
		c.eventually(time.Minute, "recorded by two of the new three", c.allRecorded("xinzhuang", "works", "zhangyong"))
		c.checkRecords()
		c.stopAndWait()
	})
}

// A voter that gossip does not see but that still answers raft keeps its vote.
func TestGossipAloneDemotesNoVoter(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newTestClusterOn(t, Mixed, three, "zhangyong", "works")
		l := c.leader()
		time.Sleep(stabilizationTime)
		for _, s := range three {
			if s != l {
				c.setSide(9, s)
				break
			}
		}
		time.Sleep(3 * deadVoterTimeout)
		if v := c.voters(); !slices.Equal(v, slices.Sorted(slices.Values(three))) {
			t.Errorf("%v vote now", v)
		}
		c.stopAndWait()
	})
}

// A station that comes and goes every few minutes never becomes a voter.
func TestFlappingStationIsNotPromoted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newTestClusterOn(t, Mixed, three, "zhangyong")
		c.leader()
		c.stopUnseen("caojiawu")
		for range 3 { // together far longer than stabilizationTime
			c.stopUnseen("zhangyong")
			time.Sleep(time.Minute)
			c.startSeen("zhangyong")
			time.Sleep(stabilizationTime - time.Minute)
			if v := c.voters(); slices.Contains(v, "zhangyong") {
				t.Fatalf("%v vote", v)
			}
		}
		c.votersBecome(2*time.Minute, "post", "xinzhuang", "zhangyong")
		c.stopAndWait()
	})
}

// In a partition the majority side replaces its missing voters and the other side changes nothing. Afterwards there
// is one record and one set of voters.
func TestOnlyMajoritySideChangesVoters(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newTestClusterOn(t, Mixed, three, "zhangyong", "works", "school")
		l := c.leader()
		time.Sleep(stabilizationTime)
		small := []alerts.StationID{l, "zhangyong", "works"}
		var big []alerts.StationID
		for s := range c.ids {
			if !slices.Contains(small, s) {
				big = append(big, s)
			}
		}
		c.net.Split(names(small), names(big))
		c.setSide(1, small...)
		time.Sleep(2 * stabilizationTime)
		for _, s := range small {
			if v := c.stations[s].cell.Status(); v.Leader != "" || len(v.Voters) > 0 && !slices.Equal(slices.Sorted(slices.Values(v.Voters)), slices.Sorted(slices.Values(three))) {
				t.Errorf("%s on the small side: leader %q, voters %v", s, v.Leader, v.Voters)
			}
		}
		if v := c.stations[c.leader()].cell.Status().Voters; !slices.Equal(slices.Sorted(slices.Values(v)), slices.Sorted(slices.Values(big))) {
			t.Errorf("on the big side %v vote, want %v", v, big)
		}
		c.setSide(0, small...)
		c.heal()
		c.raise("zhangyong")
		c.raise(l)
		c.heal()
		c.eventually(time.Minute, "one record", c.allRecorded(slices.Collect(maps.Keys(c.ids))...))
		c.checkRecords()
		c.stopAndWait()
	})
}

func names(list []alerts.StationID) (out []string) {
	for _, s := range list {
		out = append(out, string(s))
	}
	return out
}

// From 15 stations on five vote, and the record survives the loss of two at once.
func TestFiveVotersFromFifteenStations(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var others []alerts.StationID
		for k := range 12 {
			others = append(others, alerts.StationID(fmt.Sprintf("v%02d", k)))
		}
		c := newTestClusterOn(t, Mixed, three, others...)
		c.setSide(9, "v11") // before autopilot has run for the first time
		c.leader()
		time.Sleep(stabilizationTime + time.Minute)
		if v := c.voters(); len(v) != 3 {
			t.Errorf("of 14 stations %v vote", v)
		}
		c.setSide(0, "v11")
		c.eventually(stabilizationTime+time.Minute, "five vote", func() bool { return len(c.voters()) == 5 })
		for range 2 {
			c.stopUnseen(c.leader())
		}
		c.raise("v05")
		c.eventually(time.Minute, "recorded by three of five", c.allRecorded("v05"))
		c.stopAndWait()
	})
}

// A leader that is stopped has transferred leadership before it ends.
func TestStoppingLeaderTransfersLeadership(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newTestClusterOn(t, Mixed, three)
		for range 3 {
			l := c.leader()
			time.Sleep(10 * time.Second)
			c.stop(l)
			start := time.Now()
			e := c.raise(c.leader(l))
			c.eventually(time.Minute, "recorded", func() bool { return c.stations[c.leader(l)].has(e) })
			if took := time.Since(start); took > 500*time.Millisecond { // an election takes two seconds and more on such links
				t.Errorf("the record stood still for %s", took)
			}
			c.start(l)
			time.Sleep(10 * time.Second)
			c.heal()
		}
		c.stopAndWait()
	})
}
