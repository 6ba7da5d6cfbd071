package record

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/hashicorp/raft"

	"hivemesh/cluster/disk"
)

// crashed returns a copy of the files as a killed process would leave them.
func crashed(t *testing.T, s *logFiles, dir string) string {
	t.Helper()
	s.settling <- struct{}{} // no transaction is under way
	defer func() { <-s.settling }()
	to := t.TempDir()
	if err := os.CopyFS(to, os.DirFS(dir)); err != nil {
		t.Fatal(err)
	}
	return to
}

// Whatever raft does to its log, and whenever the station is killed, stopped or writes its journal into the file: the
// log is the one that raft was told is kept.
func TestLogIsWhatRaftKept(t *testing.T) {
	d := disk.WithFaults(&disk.Faults{Journal: 64 << 10})
	for seed := range uint64(12) {
		dice := rand.New(rand.NewPCG(seed, 0))
		dir := t.TempDir()
		s, err := openLogFiles(d, cellID, dir, func(err error) { t.Error(err) })
		if err != nil {
			t.Fatal(err)
		}
		first, want, said := uint64(1), []string{}, ""
		next := func() uint64 { return first + uint64(len(want)) }
		for step := range 60 {
			switch do := dice.IntN(10); {
			case do < 5:
				var list []*raft.Log
				for n := range 1 + dice.IntN(5) {
					text := fmt.Sprint(seed, " ", step, " ", n)
					if dice.IntN(50) == 0 {
						text += strings.Repeat("long", 20<<10) // longer than the journal
					}
					list = append(list, &raft.Log{Index: next(), Data: []byte(text)})
					want = append(want, text)
				}
				err, said = s.append(list), "append"
			case do == 5 && len(want) > 0: // another leader's logs take their place
				n := dice.IntN(len(want))
				err, said = s.delete(first+uint64(n), next()-1), "truncate"
				want = want[:n]
			case do == 6 && len(want) > 0: // a snapshot has them
				n := 1 + dice.IntN(len(want))
				err, said = s.delete(first, first+uint64(n)-1), "compact"
				first, want = first+uint64(n), want[n:]
			case do == 6: // a snapshot of another station has more
				first += uint64(dice.IntN(5))
			case do == 7:
				err, said = s.settle(), "settle"
			case do == 8:
				at := crashed(t, s, dir)
				if err = s.Close(); err == nil {
					dir, said = at, "crash"
					s, err = openLogFiles(d, cellID, dir, func(err error) { t.Error(err) })
				}
			case do == 9:
				if err, said = s.Close(), "stop"; err == nil {
					s, err = openLogFiles(d, cellID, dir, func(err error) { t.Error(err) })
				}
			}
			if err != nil {
				t.Fatalf("seed %d, step %d, %s: %v", seed, step, said, err)
			}
			var got []string
			from, to := s.recent.bounds()
			for i := from; i <= to && to > 0; i++ {
				var l raft.Log
				if err := s.read(i, &l); err != nil {
					t.Fatalf("seed %d, step %d, %s: log %d: %v", seed, step, said, i, err)
				}
				got = append(got, string(l.Data))
			}
			if !slices.Equal(got, want) || len(want) > 0 && from != first {
				t.Fatalf("seed %d, step %d, %s: logs from %d: %.20q, want from %d: %.20q", seed, step, said, from, got, first, want)
			}
		}
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
	}
}

// The released version reads raft.db alone. It may vote only on one that has everything.
func TestOnlyACompleteLogHasItsName(t *testing.T) {
	dir := t.TempDir()
	s, err := openTestLogs(dir, func(err error) { t.Error(err) })
	if err != nil {
		t.Fatal(err)
	}
	if err := s.StoreLogs(logs(1, 3)); err != nil {
		t.Fatal(err)
	}
	killed := crashed(t, s.logFiles, dir)
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	if missing(filepath.Join(dir, logsFile)) || !missing(filepath.Join(killed, logsFile)) || !HasRaftState(killed) {
		t.Error("raft.db is to be there after a clean stop, and only then")
	}
	if err := os.Remove(filepath.Join(killed, journalFile)); err != nil {
		t.Fatal(err)
	}
	if _, err := openTestLogs(killed, func(error) {}); !errors.Is(err, errVoterStateLost) {
		t.Errorf("without its journal the log is old, and opening it says %v", err)
	}
}

// A commit whose last fsync fails is in the bbolt file all the same. Closing once wrote the old tail behind a truncation
// that had failed in this way, which left a hole.
func TestAFailedSettleLeavesNoHole(t *testing.T) {
	for _, errno := range []syscall.Errno{syscall.EIO, syscall.ENOSPC} {
		var fails atomic.Bool
		d := disk.WithFaults(&disk.Faults{Journal: 64 << 10, Committed: func(disk.Op) error {
			if fails.Load() {
				return errno
			}
			return nil
		}})
		dir := t.TempDir()
		s, err := openLogFiles(d, cellID, dir, func(error) {})
		if err != nil {
			t.Fatal(err)
		}
		if err := errors.Join(s.append(logs(1, 10)), s.settle()); err != nil {
			t.Fatal(err)
		}
		for i := uint64(11); i <= 26; i++ { // as append does, but the background is not asked to settle
			c, _ := s.recent.appended(logs(i, i))
			if err := s.journal.Append(c.encode()); err != nil {
				t.Fatal(err)
			}
			s.recent.apply(c, s.journal.End())
		}
		fails.Store(true)
		if err := s.delete(6, 26); !errors.Is(err, errno) {
			t.Fatalf("the truncation says %v, want %v", err, errno)
		}
		fails.Store(false)
		if s.Close() == nil || !missing(filepath.Join(dir, logsFile)) {
			t.Errorf("%v: the log is closed as if it were complete", errno)
		}

		if s, err = openLogFiles(d, cellID, dir, func(err error) { t.Error(err) }); err != nil {
			t.Fatal(err)
		}
		first, last := s.recent.bounds()
		if first != 1 || last != 5 && last != 26 {
			t.Errorf("%v: logs %d to %d, want those before the truncation or after it", errno, first, last)
		}
		for i := first; i <= last; i++ {
			if err := s.read(i, &raft.Log{}); err != nil {
				t.Errorf("%v: log %d of %d: %v", errno, i, last, err)
			}
		}
		if err := errors.Join(s.append(logs(last+1, last+1)), s.Close()); err != nil {
			t.Errorf("%v: after opening again: %v", errno, err)
		}
	}
}

// A full disk that refused a transaction outright has changed nothing: raft goes on in the journal.
func TestASettleThatFoundNoRoomIsTriedAgain(t *testing.T) {
	var faults disk.FaultInjector
	s, err := openLogFiles(disk.WithFaults(faults.Faults()), cellID, t.TempDir(), func(err error) { t.Error(err) })
	if err != nil {
		t.Fatal(err)
	}
	if err := s.append(logs(1, 3)); err != nil {
		t.Fatal(err)
	}
	faults.Fail(syscall.ENOSPC, disk.WritesTo())
	if err := s.settle(); !errors.Is(err, syscall.ENOSPC) {
		t.Fatalf("settle says %v", err)
	}
	faults.Heal()
	if err := errors.Join(s.append(logs(4, 4)), s.Close()); err != nil {
		t.Error(err)
	}
}
