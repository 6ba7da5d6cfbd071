package pending

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"slices"
	"syscall"
	"time"

	"go.etcd.io/bbolt"
	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
)

const (
	// retryEvery is how often a failed write is retried. It is short, so that a full disk is used soon after it was
	// cleared.
	retryEvery = time.Second
	// copyWithin is how long another station's event waits for more, to be written with one fsync. Its maker writes it at
	// once, and only "kept near" waits for this copy; meanwhile the processor belongs to the alarm.
	copyWithin = 20 * time.Millisecond
	// removeWithin is how long removals wait for the next event, to be written with its fsync. After a crash meanwhile
	// the record says again that it has them.
	removeWithin = 100 * time.Millisecond
	// maxIOErrors is after how many writes in a row that fail with an input/output error all events are written to a
	// new file, whose blocks may be good.
	maxIOErrors = 3
	// With scrubEvery and scrubPage, 10,000 pending events are checked in 40 minutes, 4 ms at a time.
	scrubEvery = time.Minute
	scrubPage  = 256
)

// markRemovedLocked marks an event that nobody waits for.
func (s *Set) markRemovedLocked(id alerts.Hash) {
	s.dirty[id] = struct{}{}
	signal(s.removed)
}

func (s *Set) poke() { signal(s.wake) }

func signal(ch chan struct{}) {
	select {
	case ch <- struct{}{}:
	default:
	}
}

// drained takes a signal that waits in ch, and returns ch.
func drained(ch chan struct{}) chan struct{} {
	select {
	case <-ch:
	default:
	}
	return ch
}

// run is the only writer, and the only one to touch the files. All changes that wait are written together, with one
// fsync.
func (s *Set) run() {
	defer close(s.done)
	scrub := time.NewTicker(scrubEvery)
	defer scrub.Stop()
	settle := time.NewTicker(settleEvery)
	defer settle.Stop()
	var retry, copies, removals <-chan time.Time
	if s.db == nil {
		retry = time.After(retryEvery)
	}
	flashed, removed := s.flashed, s.removed // nil while their timer runs: further changes wake nobody
	for {
		due := false
		select {
		case <-settle.C:
			due = true
		case <-s.wake:
		case <-flashed:
			flashed, copies = nil, time.After(copyWithin)
			continue
		case <-removed:
			removed, removals = nil, time.After(removeWithin)
			continue
		case <-copies:
		case <-removals:
		case <-retry:
		case <-scrub.C:
			s.scrub()
		case <-s.stop:
			s.flush()
			s.closeErr = s.closeFiles()
			return
		}
		retry, copies, removals = nil, nil, nil
		flashed, removed = drained(s.flashed), drained(s.removed)
		written := s.flush()
		if written && (due || s.journal.HalfFull()) {
			_ = s.commit(nil) // while the disk is full the journal still has room: writes fail when that is full, too
		}
		if !written || s.db == nil {
			retry = time.After(retryEvery)
		}
	}
}

// flush writes all dirty events to disk; false: retry later.
func (s *Set) flush() bool {
	s.mu.Lock()
	ids := s.dirty
	s.dirty = map[alerts.Hash]struct{}{}
	raws := make(changes, len(ids))
	waiters := make(map[alerts.Hash][]chan error, len(ids))
	for id := range ids {
		if it := s.items[id]; it != nil {
			raws[id], waiters[id] = it.e.Raw, it.waiters
			it.waiters = nil
		} else {
			raws[id] = nil
		}
	}
	s.mu.Unlock()
	if len(raws) == 0 && s.db != nil {
		return true
	}
	err := s.commit(raws)
	s.reportDisk(err, len(raws))
	var kept []alerts.Hash
	s.mu.Lock()
	for id := range raws {
		it := s.items[id]
		switch {
		case err != nil:
			s.dirty[id] = struct{}{}
		case it != nil && raws[id] != nil && !it.kept:
			it.kept = true
			kept = append(kept, id)
		}
	}
	s.mu.Unlock()
	s.notifyKept(kept, true)
	for _, ws := range waiters {
		for _, w := range ws {
			w <- err
		}
	}
	return err == nil
}

// reportDisk logs when writes begin to fail and when they work again, not each attempt.
func (s *Set) reportDisk(err error, events int) {
	switch {
	case err != nil && !s.failing:
		s.log.Error("could not write pending events to disk, retrying", zap.Int("events", events), zap.Error(err))
	case err == nil && s.failing:
		s.log.Info("pending events are written to disk again", zap.Int("events", events))
	}
	s.failing = err != nil
	s.mu.Lock()
	s.writeErr = err
	s.mu.Unlock()
}

// closeFiles leaves everything in the file, where the released version looks for it.
func (s *Set) closeFiles() (err error) {
	if s.db != nil {
		err = errors.Join(s.settle(nil), s.journal.Close(), s.db.Close())
	}
	s.closing.Wait()
	return err
}

// commit writes the changes or, where that has become impossible, all events to a new file. Without changes it settles
// the journal.
func (s *Set) commit(c changes) error {
	if s.db == nil {
		if err := s.reopen(); err != nil {
			return err
		}
	}
	write := s.write
	if len(c) == 0 {
		write = s.settle
	}
	err := write(c)
	if errors.Is(err, syscall.EIO) {
		s.ioErrors++
	} else {
		s.ioErrors = 0
	}
	if errors.Is(err, disk.ErrDamaged) || s.ioErrors >= maxIOErrors {
		err = s.rewriteFile(err)
	}
	return err
}

// scrub compares the next events on disk with memory and rewrites those that differ.
func (s *Set) scrub() {
	if s.db == nil {
		return
	}
	s.db.Refresh(disk.RefreshBytes, func(rewritten int, err error) {
		s.log.Warn("pages of the pending set were damaged on disk and rewritten from memory", zap.Int("pages", rewritten), zap.Error(err))
	})
	raws := s.nextToScrub()
	var lost []alerts.Hash
	err := s.db.View(func(tx *bbolt.Tx) error {
		lost = nil
		b := tx.Bucket(eventsBucket)
		for id, raw := range raws {
			if !bytes.Equal(b.Get(id[:]), raw) {
				lost = append(lost, id)
			}
		}
		return nil
	})
	if errors.Is(err, disk.ErrDamaged) {
		s.reportDisk(s.rewriteFile(err), len(raws))
		return
	}
	if err == nil && len(lost) > 0 {
		s.log.Error("pending events were damaged on disk, rewriting them", zap.Int("events", len(lost)))
		s.markUnkept(lost)
	}
}

// nextToScrub returns the next page of events that the file has, in the order of their ids.
func (s *Set) nextToScrub() map[alerts.Hash][]byte {
	s.mu.RLock()
	defer s.mu.RUnlock()
	ids := slices.SortedFunc(maps.Keys(s.items), func(a, b alerts.Hash) int { return bytes.Compare(a[:], b[:]) })
	from, _ := slices.BinarySearchFunc(ids, s.scrubbed, func(a, b alerts.Hash) int { return bytes.Compare(a[:], b[:]) })
	ids = ids[from:min(len(ids), from+scrubPage)]
	s.scrubbed = alerts.Hash{} // start over, unless there is more
	out := make(map[alerts.Hash][]byte, len(ids))
	for _, id := range ids {
		if it := s.items[id]; it.kept {
			_, dirty := s.dirty[id]
			if _, journaled := s.unsettled[id]; !dirty && !journaled {
				out[id] = it.e.Raw
			}
		}
	}
	if len(ids) == scrubPage {
		s.scrubbed = ids[len(ids)-1]
	}
	return out
}

// markUnkept notes that events are not on disk; the next flush writes them. It does not wake the writer: a disk that
// fails each time would be retried without a pause.
func (s *Set) markUnkept(ids []alerts.Hash) {
	var told []alerts.Hash
	s.mu.Lock()
	for _, id := range ids {
		it := s.items[id]
		if it == nil {
			continue
		}
		if it.kept {
			told = append(told, id)
		}
		it.kept = false
		s.dirty[id] = struct{}{}
	}
	s.mu.Unlock()
	s.notifyKept(told, false)
}

func (s *Set) notifyKept(ids []alerts.Hash, kept bool) {
	s.mu.RLock()
	watches := s.keptWatches
	s.mu.RUnlock()
	for _, id := range ids {
		for _, f := range watches {
			f(id, kept)
		}
	}
}

// Err returns why the last write to disk failed, or nil.
func (s *Set) Err() error {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.writeErr
}

// Close writes what is still dirty, once, and closes the file. Later Puts get ErrClosed. If the disk hangs, Close
// returns disk.ErrHangs after disk.CloseTimeout, and the writer ends when the disk answers.
func (s *Set) Close() error {
	s.mu.Lock()
	closed := s.closed
	s.closed = true
	s.mu.Unlock()
	if closed {
		return nil
	}
	close(s.stop)
	if err := s.disk.AwaitWriter("pending", "", s.done); err != nil {
		return fmt.Errorf("close the pending set, %d events may not be on disk: %w", s.countUnkept(), err)
	}
	return s.closeErr
}

// countUnkept returns how many events are not known to be on disk, those being written included.
func (s *Set) countUnkept() (n int) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	for _, it := range s.items {
		if !it.kept {
			n++
		}
	}
	return n
}
