package record

import (
	"errors"
	"path/filepath"
	"slices"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
)

// While a leader's disk is full or hangs, committed entries are shown but their events stay pending, and another
// station leads. When there is space again it votes without a restart.
func TestRecordResumesAfterFullDisk(t *testing.T) {
	for name, fault := range map[string]func(*disk.FaultInjector){
		"full":  func(d *disk.FaultInjector) { d.Fail(syscall.ENOSPC, disk.WritesTo("record")) },
		"hangs": func(d *disk.FaultInjector) { d.Hang(disk.WritesTo("record")) },
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := newTestCluster(t, three)
				old := c.leader()
				c.raise(old)
				c.eventually(10*time.Second, "recorded", c.allRecorded(three...))
				var left []alerts.Hash
				b := c.stations[old]
				b.cell.OnDurable(func(ids []alerts.Hash) { left = append(left, ids...) })
				fault(c.disks[old])
				start := time.Now()
				e := c.raise(old)
				c.eventually(10*time.Second, "recorded under another leader", func() bool {
					l := c.stations[others(old)[0]].cell.leader()
					return c.allRecorded(three...)() && l != "" && l != old
				})
				if took := time.Since(start); took > 5*time.Second {
					t.Errorf("another led after %v", took)
				}
				if s := b.cell.Status(); s.Err == nil || s.Role == Leader || slices.Contains(left, e.ID) || !b.cell.InMemoryOnly(e.ID) {
					t.Errorf("with a bad disk: %+v, left the pending set %v", s, left)
				}
				c.disks[old].Heal()
				c.eventually(10*time.Second, "votes again and has it on disk", func() bool {
					s := b.cell.Status()
					return s.Err == nil && s.Role != Follower && !b.cell.InMemoryOnly(e.ID)
				})
				c.stop(others(old)[0])
				c.raise(old)
				c.eventually(20*time.Second, "its vote counts", c.allRecorded(old, others(old)[1]))
				c.checkRecords()
				c.stopAndWait()
			})
		})
	}
}

// The disk cannot be opened at all: the station starts, follows, and votes once the disk works.
func TestRecordOpensOnDeadDisk(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newTestCluster(t, three)
		c.leader()
		for range 3 {
			c.raise("post")
		}
		c.eventually(10*time.Second, "recorded", c.allRecorded(three...))
		c.stop("post")
		c.disks["post"].Fail(syscall.EIO, func(disk.Op) bool { return true })
		b := c.start("post")
		c.raise("xinzhuang")
		c.eventually(20*time.Second, "followed in memory", c.allRecorded(three...))
		if s := b.cell.Status(); s.Err == nil || s.Role != Follower || b.cell.store.DurableIndex() != 0 {
			t.Errorf("on a dead disk: %+v, kept to %d", s, b.cell.store.DurableIndex())
		}
		c.disks["post"].Heal()
		c.eventually(10*time.Second, "votes again", func() bool {
			s := b.cell.Status()
			return s.Err == nil && s.Role == Voter && b.cell.store.DurableIndex() == s.Index
		})
		c.checkRecords()
		c.stopAndWait()
	})
}

// raft panics at the start if it cannot write its hard state. Nothing is damaged, and it starts later.
func TestRaftStartsOnceHardStateCanBeWritten(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newTestCluster(t, three)
		c.leader()
		c.raise("post")
		c.eventually(10*time.Second, "recorded", c.allRecorded(three...))
		c.stop("post")
		c.disks["post"].Fail(syscall.ENOSPC, disk.WritesTo("vote"))
		b := c.start("post")
		c.raise("xinzhuang")
		c.eventually(20*time.Second, "it follows all the same", c.allRecorded(three...))
		if s := b.cell.Status(); !errors.Is(s.Err, syscall.ENOSPC) {
			t.Errorf("it says %+v", s)
		}
		c.disks["post"].Heal()
		c.eventually(2*maxRestartDelay, "it votes again, without a restart", func() bool {
			s := b.cell.Status()
			return s.Err == nil && s.Role != Follower
		})
		c.stopAndWait()
	})
}

// A station becomes a voter and loses its vote again while its disk is full. It keeps the entries that it has in
// memory.
func TestVotingChangesWhileDiskIsFull(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newTestCluster(t, three, "works")
		c.leader()
		cell := c.stations["works"].cell
		cell.AllowVoting(false)
		c.raise("post")
		c.eventually(time.Minute, "recorded at works, which only reads", func() bool { return c.allRecorded("works")() && cell.replica() == nil })
		c.disks["works"].Fail(syscall.ENOSPC, disk.WritesTo())
		for range 3 {
			c.raise("post")
		}
		c.eventually(time.Minute, "recorded at works, in memory", c.allRecorded("works"))
		for _, on := range []bool{true, false, true} {
			cell.AllowVoting(on)
			for range 50 {
				time.Sleep(100 * time.Millisecond)
				if at := cell.Status().Index; at != uint64(len(c.events)) {
					t.Fatalf("seated %v it stands at %d of %d", on, at, len(c.events))
				}
			}
		}
		c.disks["works"].Heal()
		c.raise("post")
		c.eventually(time.Minute, "recorded, and part of the council", func() bool { return c.allRecorded("works")() && cell.Status().Err == nil && cell.replica() != nil })
		c.checkRecords()
		c.stopAndWait()
	})
}

// A change of epoch whose last fsync fails has truncated the file all the same. The fold must not go on in the old epoch.
func TestAChangeOfEpochInDoubtIsRepeatedOrStopsTheRecord(t *testing.T) {
	for failures, adopted := range map[int32]bool{1: true, 2: false} {
		var left atomic.Int32
		d := disk.WithFaults(&disk.Faults{Committed: func(disk.Op) error {
			if left.Add(-1) >= 0 {
				return syscall.EIO
			}
			return nil
		}})
		s, err := openStore(d, cellID, filepath.Join(t.TempDir(), "record.db"), zap.NewNop(), storeHooks{})
		if err != nil {
			t.Fatal(err)
		}
		f, err := newFold(cellID, s)
		if err != nil {
			t.Fatal(err)
		}
		next := f.Epoch()
		next.Number++
		left.Store(failures)
		err = f.AdoptEpoch(next, nil, nil)
		if (err == nil) != adopted || (f.Err() == nil) != adopted {
			t.Errorf("%d failures: adopting says %v, and the record %v", failures, err, f.Err())
		}
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	}
}
