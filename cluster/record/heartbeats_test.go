package record

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
)

// A leader with a longer lease than its followers' timeouts is deposed between its look at raft's state and its
// proposal. On raft's fast path for heartbeats, about one round in three forks the record.
func TestADeposedLeaderDoesNotWriteInItsSuccessorsTerm(t *testing.T) {
	if testing.Short() {
		t.Skip("in the long tier")
	}
	for round := range 30 {
		t.Run(strconv.Itoa(round), func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, deposeWhileJudging)
		})
	}
}

func deposeWhileJudging(t *testing.T) {
	c := newTestClusterOn(t, Mixed, three)
	defer c.stopAndWait()
	old := c.leader()
	c.net.Delay("", 5*time.Millisecond)
	c.links = LAN
	for _, s := range others(old) {
		c.stop(s)
		c.start(s)
		time.Sleep(5 * time.Second)
	}
	c.raise(old)
	c.eventually(5*time.Second, "recorded", c.allRecorded(three...))

	raft := c.stations[old].cell.replica().raft
	term, giveUp := raft.CurrentTerm(), time.Now().Add(5*time.Second)
	holdUntilDeposed := func(s alerts.StationID) {
		for s == old && raft.CurrentTerm() == term && time.Now().Before(giveUp) {
			time.Sleep(time.Millisecond)
		}
	}
	c.beforeJudging.Store(&holdUntilDeposed)
	c.net.Loss(string(old), 0.2)
	c.net.ForgetMappings(string(old), false)
	c.isolated[old] = true // for events only
	c.raise(old)
	c.raise(others(old)[0])
	holdUntilDeposed(old)
	time.Sleep(3 * time.Second)
	c.net.Loss(string(old), 0)
	c.heal()
	c.raise(others(old)[0])
	c.eventually(time.Minute, "all is recorded", c.allRecorded(three...))
	c.checkRecords()
}

// A write that takes longer than the leader's lease, as on an SD card, must not depose the leader.
func TestSlowDisksCostNoElection(t *testing.T) {
	for _, slowVoters := range []int{1, 3} {
		for _, write := range []time.Duration{50 * time.Millisecond, 250 * time.Millisecond, time.Second} {
			t.Run(fmt.Sprintf("%d voters take %v", slowVoters, write), func(t *testing.T) {
				t.Parallel()
				synctest.Test(t, func(t *testing.T) {
					c := newTestCluster(t, three)
					defer c.stopAndWait()
					leader := c.leader()
					c.net.Delay("", time.Millisecond)
					c.raise(leader)
					c.eventually(5*time.Second, "recorded", c.allRecorded(three...))
					term := c.stations[leader].cell.replica().raft.CurrentTerm()

					slow := append(others(leader), leader)[:slowVoters]
					wait := func(s alerts.StationID, op disk.Op) {
						if slices.Contains(slow, s) && disk.WritesTo("raft", "vote")(op) {
							time.Sleep(write)
						}
					}
					c.beforeDisk.Store(&wait)
					for range 20 {
						c.raise(leader)
						time.Sleep(time.Second)
					}
					c.beforeDisk.Store(nil)
					c.eventually(time.Minute, "all is recorded", c.allRecorded(three...))
					if now := c.stations[c.leader()].cell.replica().raft.CurrentTerm(); now != term {
						t.Errorf("%d elections", now-term)
					}
				})
			})
		}
	}
}

// The steps of "A voter's copy differs" in the manual's repair.md.
func TestAVoterWhoseCopyDiffersGetsWholeInANewEpoch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newTestCluster(t, three)
		defer c.stopAndWait()
		forked := c.leader()
		good, third := others(forked)[0], others(forked)[1]
		c.raise(forked)
		c.eventually(5*time.Second, "recorded", c.allRecorded(three...))

		c.isolate(forked)
		c.raise(good)
		c.eventually(20*time.Second, "the others go on", c.allRecorded(good, third))
		onlyThere, fold := c.newEvent(forked, 100), c.stations[forked].cell.fold
		head := fold.Head()
		_, raw, err := stamp(alerts.Entry{Epoch: head.Epoch, Index: head.Index + 1, Event: onlyThere, At: time.Now()})
		c.must(err)
		c.must(fold.Append(fold.Epoch().id, head.Index, head.Chain, [][]byte{raw}))
		c.heal()
		c.raise(good)
		c.eventually(time.Minute, "the copy halts", func() bool { return errors.Is(c.stations[forked].cell.Status().Err, ErrDiverged) })

		c.stop(forked)
		c.stop(third)
		c.must(c.stations[good].cell.Recover(t.Context(), []alerts.StationID{good}))
		c.start(forked)
		c.start(third)
		c.events = append(c.events, onlyThere)
		c.eventually(time.Minute, "what only that copy had is pending again", func() bool {
			_, pending := c.stations[forked].event(onlyThere.ID)
			return pending
		})
		c.heal()
		c.eventually(time.Minute, "all is recorded", c.allRecorded(three...))
		c.checkRecords()
		c.eventually(time.Hour, "all vote again", func() bool { return len(c.stations[good].cell.Status().Voters) == len(three) })
	})
}
