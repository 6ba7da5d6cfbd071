package record

import (
	"errors"
	"fmt"
	"path/filepath"
	"syscall"
	"time"

	bolt "go.etcd.io/bbolt"
	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
)

const (
	// gatherTime is how long appended entries wait for more, to be written with one fsync. raft's log has them on disk
	// at a majority already, and the pending set keeps their events until they are written.
	gatherTime = 100 * time.Millisecond
	// maxQueueEntries and maxQueueBytes limit what waits in memory for a slow or broken disk: some minutes of a busy
	// cell. Beyond that the record stops growing here; alarms do not need it.
	maxQueueEntries = 4096
	maxQueueBytes   = 16 << 20
	// writeRetryInterval is how often a disk that takes no writes is tried again.
	writeRetryInterval = time.Second
	// maxIOErrors is how many consecutive writes may fail with EIO before everything is copied into a new file, whose
	// blocks may be good.
	maxIOErrors = 3
)

var errChangeInDoubt = errors.New("the record's file may differ from memory")

// openStore opens or creates a cell's record store. A damaged file is set aside and its valid entries copied into a
// new one; the rest comes from other stations. While the disk is full, read-only or broken, new entries stay in
// memory. The only error returned is that another process has the file open.
func openStore(d *disk.Disk, cell alerts.CellID, path string, log *zap.Logger, hooks storeHooks) (*store, error) {
	s := &store{
		disk: d, cell: cell, path: path, log: log, db: &dbFile{}, hooks: hooks, changed: make(chan struct{}),
		wake: make(chan struct{}, 1), hurry: make(chan struct{}, 1), stop: make(chan struct{}), done: make(chan struct{}),
	}
	err := s.openFile()
	if errors.Is(err, disk.ErrInUse) {
		return nil, err
	}
	if err != nil {
		s.openReadOnly(err)
		s.mu.Lock()
		s.err = err
		s.mu.Unlock()
		log.Error("record store cannot be opened, keeping new entries in memory", zap.Error(err))
	}
	go s.run()
	return s, nil
}

// openFile opens the file for writing and repairs it if necessary.
func (s *store) openFile() error {
	if err := disk.MakeDir(filepath.Dir(s.path)); err != nil {
		return err
	}
	finishRepair(s.path)
	if err := s.db.replace(nil, errClosing); err != nil { // it may be open for reading only
		return err
	}
	db, err := s.disk.Open("record", string(s.cell), s.path, storeBuckets...)
	if errors.Is(err, disk.ErrDamaged) {
		return s.repair(err)
	}
	if err != nil {
		return err
	}
	last, err := lastEntryOf(db)
	switch {
	case errors.Is(err, disk.ErrDamaged):
		return errors.Join(s.repair(err), db.Close())
	case err != nil:
		return errors.Join(err, db.Close())
	}
	return s.useFile(db, last)
}

func lastEntryOf(db *disk.DB) (last uint64, err error) {
	err = db.View(func(tx *bolt.Tx) error { last = lastIndexIn(tx.Bucket(bucketEntries)); return nil })
	return last, err
}

// openReadOnly opens the file for reading where it cannot be written to.
func (s *store) openReadOnly(why error) {
	db, err := s.disk.OpenReadOnly("record", string(s.cell), s.path)
	var last uint64
	if err == nil {
		err = db.View(func(tx *bolt.Tx) error {
			b := tx.Bucket(bucketEntries)
			if b == nil {
				return fmt.Errorf("%w: no entries in it", disk.ErrDamaged)
			}
			last = lastIndexIn(b)
			return nil
		})
		if err != nil {
			db.Close()
		}
	}
	if err != nil {
		s.db.replace(nil, why)
		return
	}
	s.useFile(db, last)
}

// run is the writer: it gathers entries, flushes the queue, and retries while that fails.
func (s *store) run() {
	defer close(s.done)
	var retry <-chan time.Time
	if s.Err() != nil {
		retry = time.After(writeRetryInterval)
	}
	for {
		select {
		case <-s.wake:
			s.gather()
		case <-retry:
		case <-s.stop:
			s.flush()
			s.closeErr = s.db.replace(nil, errClosing)
			return
		}
		if retry = nil; !s.flush() {
			retry = time.After(writeRetryInterval)
		}
	}
}

// gather waits for more entries, unless somebody waits for the disk.
func (s *store) gather() {
	enough := time.NewTimer(gatherTime)
	defer enough.Stop()
	select {
	case <-enough.C:
	case <-s.hurry:
	case <-s.stop:
	}
}

// flush writes the queue with one fsync; false: try again later.
func (s *store) flush() bool {
	s.writeMu.Lock()
	defer s.writeMu.Unlock()
	s.mu.Lock()
	queue, idle := s.queue, len(s.queue) == 0 && s.err == nil
	s.mu.Unlock()
	if idle {
		return true
	}
	err := s.watchHang(func() error { return s.write(queue) })
	if errors.Is(err, syscall.EIO) {
		s.ioErrors++
	} else {
		s.ioErrors = 0
	}
	if errors.Is(err, disk.ErrDamaged) || s.ioErrors >= maxIOErrors {
		s.ioErrors = 0
		if err = s.repair(err); err == nil {
			err = s.write(queue)
		}
	}
	s.reportWrite(err, len(queue), func() bool { return true })
	return err == nil
}

// write makes one attempt. It reopens the file if that failed before, or was opened read-only.
func (s *store) write(queue []Raw) error {
	if db, _ := s.db.open(); db == nil || db.ReadOnly() {
		if err := s.openFile(); err != nil {
			s.openReadOnly(err)
			return err
		}
	}
	s.mu.Lock()
	from, upto := s.lostRangeLocked()
	s.mu.Unlock()
	if from <= upto {
		notifyRange(s.hooks.lost, from, upto)
		return fmt.Errorf("%w: %d to %d", errEntriesLost, from, upto)
	}
	return s.db.Update(func(tx *bolt.Tx) error { return putEntries(tx, queue) })
}

// watchHang runs a write and reports ErrHangs while it takes too long.
func (s *store) watchHang(write func() error) error {
	over := false // guarded by mu
	watch := time.AfterFunc(diskTimeout, func() { s.reportWrite(disk.ErrHangs, 0, func() bool { return !over }) })
	defer watch.Stop()
	err := write()
	s.mu.Lock()
	defer s.mu.Unlock()
	over = true
	return err
}

// lostRangeLocked returns the entries that were appended and are neither on disk nor queued; from > upto: none.
func (s *store) lostRangeLocked() (from, upto uint64) {
	if len(s.queue) > 0 {
		return s.lastDurable + 1, s.queue[0].Index - 1
	}
	return s.lastDurable + 1, s.lastAppended
}

// reportWrite records the result of writing n entries, if still says that it is current, and calls the hooks.
func (s *store) reportWrite(err error, n int, still func() bool) {
	s.mu.Lock()
	if !still() {
		s.mu.Unlock()
		return
	}
	was := s.err
	s.err = err
	if err == nil && n > 0 {
		for _, e := range s.queue[:n] {
			s.queueBytes -= len(e.Bytes)
		}
		s.lastDurable = max(s.lastDurable, s.queue[n-1].Index)
		s.queue = s.queue[n:]
	}
	durable := s.lastDurable
	close(s.changed)
	s.changed = make(chan struct{})
	s.mu.Unlock()
	switch {
	case err != nil && was == nil:
		s.log.Error("record store: write failed, entries stay in memory", zap.Int("entries", n), zap.Error(err))
		notify(s.hooks.failed, err)
	case err == nil && was != nil:
		s.log.Info("record store: disk takes writes again", zap.Uint64("index", durable))
		if s.hooks.recovered != nil {
			s.hooks.recovered()
		}
	}
	if err == nil {
		notify(s.hooks.durable, durable)
	}
}

// reportLost reports entries that cannot be read here any more.
func (s *store) reportLost(from, upto uint64) { notifyRange(s.hooks.lost, from, upto) }

func notifyRange(f func(a, b uint64), a, b uint64) {
	if f != nil {
		f(a, b)
	}
}

func notify[T any](f func(T), with T) {
	if f != nil {
		f(with)
	}
}

// Err returns why the disk takes no writes, or nil.
func (s *store) Err() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.err
}

// DurableIndex returns the index up to which all entries are on disk.
func (s *store) DurableIndex() uint64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.lastDurable
}

// Sync waits until all appended entries are on disk, or returns why the disk does not take them.
func (s *store) Sync() error {
	for {
		s.mu.Lock()
		left, err, closed, changed := len(s.queue), s.err, s.closed, s.changed
		s.mu.Unlock()
		switch {
		case err != nil:
			return err
		case left == 0:
			return nil
		case closed:
			return errClosing
		}
		signal(s.hurry)
		<-changed
	}
}

// updateExclusive changes stored entries after all appended ones are on disk. Nothing may be appended meanwhile. f must
// be idempotent. It returns errChangeInDoubt if the file may have changed although it failed.
func (s *store) updateExclusive(f func(*bolt.Tx) error) error {
	if err := s.Sync(); err != nil {
		return err
	}
	s.writeMu.Lock()
	defer s.writeMu.Unlock()
	var last uint64
	change := func(tx *bolt.Tx) error {
		err := f(tx)
		last = lastIndexIn(tx.Bucket(bucketEntries))
		return err
	}
	err := s.db.Update(change)
	if errors.Is(err, disk.ErrInDoubt) {
		if err = s.db.Update(change); err != nil {
			return fmt.Errorf("%w: %w", errChangeInDoubt, err)
		}
	}
	if err != nil {
		return err
	}
	s.mu.Lock()
	s.lastDurable, s.lastAppended = last, last
	s.mu.Unlock()
	notify(s.hooks.durable, last)
	return nil
}

// Close makes one last attempt to write the queue and closes the file. It gives up on a disk that hangs, with
// disk.ErrHangs.
func (s *store) Close() error {
	s.mu.Lock()
	if s.closed {
		s.mu.Unlock()
		return nil
	}
	s.closed = true
	close(s.changed)
	s.changed = make(chan struct{})
	s.mu.Unlock()
	close(s.stop)
	if err := s.disk.AwaitWriter("record", string(s.cell), s.done); err != nil {
		return fmt.Errorf("close the record store: %w", err)
	}
	return s.closeErr
}
