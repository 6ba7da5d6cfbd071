package pending_test

import (
	"bytes"
	"os"
	"path/filepath"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"go.etcd.io/bbolt"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
)

// killed returns the set's file as it is after kill -9, with its journal. The writer must be idle.
func killed(t *testing.T, path string) string {
	t.Helper()
	to := t.TempDir()
	if err := os.CopyFS(to, os.DirFS(filepath.Dir(path))); err != nil {
		t.Fatal(err)
	}
	return filepath.Join(to, filepath.Base(path))
}

// fileHas reports whether the file has an event, without its journal: all that the released version reads.
func fileHas(t *testing.T, path string, id alerts.Hash) (has bool) {
	t.Helper()
	db, err := bbolt.Open(path, 0o600, &bbolt.Options{ReadOnly: true})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	if err := db.View(func(tx *bbolt.Tx) error { has = tx.Bucket([]byte("events")).Get(id[:]) != nil; return nil }); err != nil {
		t.Fatal(err)
	}
	return has
}

func TestKilledSetHasWhatOnlyItsJournalHad(t *testing.T) {
	path, old := filled(t, 500)
	s, id := openSet(t, path), identity(t, authority(t), "xinzhuang")
	s.Remove(cell, []alerts.Hash{old[0].ID})
	e := sign(t, id, 9, "latest")
	kept, _ := s.Put(e)
	if err := <-kept; err != nil {
		t.Fatal(err)
	}
	left := killed(t, path)
	damaged := killed(t, path)
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	if fileHas(t, left, e.ID) || !fileHas(t, path, e.ID) || fileHas(t, path, old[0].ID) {
		t.Error("the file is to have everything after a clean stop, and before that the journal")
	}
	b, err := os.ReadFile(damaged)
	if err != nil {
		t.Fatal(err)
	}
	const page = 4096
	for i := bytes.Index(b, old[7].Raw); i >= 0; i = bytes.Index(b, old[7].Raw) {
		copy(b[i/page*page:], bytes.Repeat([]byte{0xa5}, page))
	}
	if err := os.WriteFile(damaged, b, 0o600); err != nil {
		t.Fatal(err)
	}
	for name, path := range map[string]string{"killed": left, "killed, and its file damaged": damaged} {
		s, _ := openLogged(t, path)
		if !s.Kept(e.ID) && name == "killed" || !s.Has(e.ID) || s.Has(old[0].ID) || s.Count(cell) < 400 {
			t.Errorf("%s: %d events; the latest: %v, the one that was removed: %v", name, s.Count(cell), s.Has(e.ID), s.Has(old[0].ID))
		}
		if err := s.Close(); err != nil {
			t.Error(err)
		}
		if !fileHas(t, path, e.ID) {
			t.Errorf("%s: the latest event is not in the file after a clean stop", name)
		}
	}
}

// A settle whose last fsync fails has voided the journal all the same. Events were once written to that journal
// afterwards, answered as kept, and gone after kill -9.
func TestWhatIsKeptAfterAFailedSettleSurvives(t *testing.T) {
	id := identity(t, authority(t), "xinzhuang")
	events := []alerts.Event{sign(t, id, 1, "before"), sign(t, id, 2, "after")}
	synctest.Test(t, func(t *testing.T) {
		var fails atomic.Bool
		path := filepath.Join(t.TempDir(), "pending.db")
		s := openSetOn(t, disk.WithFaults(&disk.Faults{Journal: 64 << 10, Committed: func(disk.Op) error {
			if fails.Swap(false) {
				return syscall.EIO
			}
			return nil
		}}), path)
		defer s.Close()
		keep := func(e alerts.Event) {
			kept, _ := s.Put(e)
			if err := <-kept; err != nil {
				t.Fatal(err)
			}
			synctest.Wait()
		}
		keep(events[0])
		fails.Store(true)
		for fails.Load() {
			time.Sleep(time.Second)
		}
		keep(events[1])
		left := openSet(t, killed(t, path))
		defer left.Close()
		for k, e := range events {
			if !left.Has(e.ID) {
				t.Errorf("event %d was kept and is gone", k)
			}
		}
	})
}
