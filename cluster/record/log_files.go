package record

import (
	"encoding/binary"
	"errors"
	"fmt"
	"path/filepath"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/hashicorp/raft"
	bolt "go.etcd.io/bbolt"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
)

// Files of raft's log in a replica's folder. While the station runs, and after it was killed, the journal has logs that
// the bbolt file lacks. That has another name then: the released version, which knows no journal, finds none and gives
// up its vote, instead of voting on an old log.
const (
	logsFile       = "raft.db"
	logsBehindFile = "raft-behind.db"
	logsPattern    = "raft*.db"
	journalFile    = "raft.journal"
)

// settleEvery is how often logs go from the journal into the bbolt file, unless the journal is half full before.
const settleEvery = 30 * time.Second

var bucketLogs = []byte("logs") // raft index → log

// logFiles keeps raft's log: in a journal, which is fast, and then in a bbolt file.
type logFiles struct {
	disk      *disk.Disk
	cell      alerts.CellID
	dir       string
	db        *disk.DB
	journal   *disk.Journal
	recent    recentLogs
	onFailure func(error)
	writing   chan struct{} // holds a token during a write to the journal. A mutex would stop virtual time while the disk hangs
	settling  chan struct{} // the same for writes to the bbolt file
	failed    error         // of a settle; guarded by settling
	halfFull  chan struct{}
	stop      chan struct{}
	done      chan struct{}
	closeErr  error
	named     atomic.Bool // the bbolt file has its last name
}

// noLogs reports whether dir has no log of raft, as far as the disk answers.
func noLogs(dir string) bool {
	return missing(filepath.Join(dir, logsFile)) && missing(filepath.Join(dir, logsBehindFile))
}

// openLogFiles opens or creates the files. onFailure is called if a settle in the background fails, unless it only
// found the disk full.
func openLogFiles(d *disk.Disk, cell alerts.CellID, dir string, onFailure func(error)) (*logFiles, error) {
	s := &logFiles{
		disk: d, cell: cell, dir: dir, onFailure: onFailure, writing: make(chan struct{}, 1), settling: make(chan struct{}, 1),
		halfFull: make(chan struct{}, 1), stop: make(chan struct{}), done: make(chan struct{}),
	}
	path, behind := filepath.Join(dir, logsFile), filepath.Join(dir, logsBehindFile)
	killed := missing(path) && !missing(behind)
	if killed {
		path = behind
	}
	var err error
	if s.db, err = d.Open("raft", string(cell), path, bucketLogs); err != nil {
		return nil, err
	}
	if err = s.load(); err == nil && killed {
		s.journal, err = s.db.OpenJournal(filepath.Join(dir, journalFile), s.replay)
	} else if err == nil {
		s.journal, err = s.db.NewJournal(filepath.Join(dir, journalFile))
	}
	if err != nil {
		return nil, errors.Join(err, s.db.Close())
	}
	s.recent.journaled = s.journal.End()
	if !killed {
		if err := s.db.Rename(behind); err != nil {
			return nil, errors.Join(err, s.journal.Close(), s.db.Close())
		}
	}
	go s.run()
	return s, nil
}

// load reads which logs the bbolt file has.
func (s *logFiles) load() error {
	return s.db.View(func(tx *bolt.Tx) error {
		c := tx.Bucket(bucketLogs).Cursor()
		if first, _ := c.First(); first != nil {
			last, _ := c.Last()
			s.recent.first, s.recent.from = binary.BigEndian.Uint64(first), binary.BigEndian.Uint64(last)+1
		}
		return nil
	})
}

func (s *logFiles) replay(batch []byte) error {
	c, err := decodeLogChange(batch)
	if err == nil {
		s.recent.apply(c, 0)
	}
	return err
}

// append returns when the logs are on disk.
func (s *logFiles) append(logs []*raft.Log) error {
	s.writing <- struct{}{}
	defer func() { <-s.writing }()
	for len(logs) > 0 {
		c, n := s.recent.appended(logs)
		if err := s.change(c); err != nil {
			return err
		}
		logs = logs[n:]
	}
	return nil
}

// delete returns when it is on disk that these logs are void.
func (s *logFiles) delete(from, to uint64) error {
	s.writing <- struct{}{}
	defer func() { <-s.writing }()
	c, some, err := s.recent.deleted(from, to)
	if err != nil || !some {
		return err
	}
	return s.change(c)
}

// change writes a change to the journal or, if that is full, to the bbolt file. The caller holds writing.
func (s *logFiles) change(c logChange) error {
	err := s.journal.Append(c.encode())
	if errors.Is(err, disk.ErrJournalFull) {
		err = s.settle(c)
	}
	if err != nil {
		return err
	}
	s.recent.apply(c, s.journal.End())
	if s.journal.HalfFull() {
		select {
		case s.halfFull <- struct{}{}:
		default:
		}
	}
	return nil
}

// read reads a log. Errors wrap raft.ErrLogNotFound, errCorrupt or the disk's error.
func (s *logFiles) read(index uint64, l *raft.Log) error {
	b, err := s.recent.find(index)
	if err != nil {
		return err
	}
	if b != nil {
		return decodeLog(index, b, l)
	}
	return s.db.View(func(tx *bolt.Tx) error {
		b := tx.Bucket(bucketLogs).Get(key(index))
		if b == nil {
			return raft.ErrLogNotFound
		}
		return decodeLog(index, b, l)
	})
}

// run settles the journal now and then, and closes the files at the end.
func (s *logFiles) run() {
	defer close(s.done)
	tick := time.NewTicker(settleEvery)
	defer tick.Stop()
	for {
		select {
		case <-s.halfFull:
		case <-tick.C:
		case <-s.stop:
			s.closeErr = s.finish()
			return
		}
		// While the disk is full the journal still has room. raft hears of the error when that is full, too.
		if err := s.settle(); err != nil && !onlyFull(err) {
			s.onFailure(fmt.Errorf("write raft's log from the journal: %w", err))
		}
	}
}

// settle writes into the bbolt file what it lacks, and more changes.
//
// A settle that fails may be in the file all the same. The file then lacks logs that recent takes it to have, and the next
// settle would leave a hole. So none follows until the files are opened again, which reads what they have.
func (s *logFiles) settle(more ...logChange) error {
	s.settling <- struct{}{}
	defer func() { <-s.settling }()
	if s.failed != nil {
		return s.failed
	}
	t := s.recent.copy()
	if s.journal.Settled(t.journaled) && len(more) == 0 {
		return nil
	}
	for _, c := range more {
		t.apply(c)
	}
	err := s.journal.Settle(t.journaled, t.write)
	if err == nil {
		s.recent.written()
	} else if !onlyFull(err) {
		s.failed = err
	}
	return err
}

// onlyFull reports whether a transaction found the disk full and is known to have changed nothing.
func onlyFull(err error) bool {
	return errors.Is(err, syscall.ENOSPC) && !errors.Is(err, disk.ErrInDoubt)
}

// finish gives the bbolt file its name back if it has everything.
func (s *logFiles) finish() error {
	err := errors.Join(s.settle(), s.journal.Close(), s.db.Close())
	if err == nil && s.named.CompareAndSwap(false, true) {
		err = disk.Rename(filepath.Join(s.dir, logsBehindFile), filepath.Join(s.dir, logsFile))
	}
	return err
}

// Close settles the journal and closes the files. If the disk hangs it returns disk.ErrHangs after disk.CloseTimeout,
// and the bbolt file keeps its name: whoever opens it next may already have looked for it.
func (s *logFiles) Close() error {
	close(s.stop)
	if err := s.disk.AwaitWriter("raft", string(s.cell), s.done); err != nil && s.named.CompareAndSwap(false, true) {
		return fmt.Errorf("close raft's log: %w", err)
	}
	<-s.done
	return s.closeErr
}

func deleteRange(tx *bolt.Tx, from, to uint64) error {
	c := tx.Bucket(bucketLogs).Cursor()
	first, _ := c.First()
	last, _ := c.Last()
	if first == nil {
		return nil
	}
	if from <= binary.BigEndian.Uint64(first) && to >= binary.BigEndian.Uint64(last) {
		if err := tx.DeleteBucket(bucketLogs); err != nil {
			return err
		}
		_, err := tx.CreateBucket(bucketLogs)
		return err
	}
	// Deleting under a cursor may skip a neighbour: seek again each time.
	for k, _ := c.Seek(key(from)); k != nil && binary.BigEndian.Uint64(k) <= to; k, _ = c.Seek(key(from)) {
		if err := c.Delete(); err != nil {
			return err
		}
	}
	return nil
}

// SettleStopped writes the journals of a stopped station's record into the bbolt files, as a clean stop does.
func SettleStopped(dir string) error {
	dirs, err := disk.Glob(dir, epochDirPrefix+"*")
	for _, at := range append(dirs, dir) {
		if missing(filepath.Join(at, logsBehindFile)) {
			continue
		}
		s, e := openLogFiles(nil, "", at, func(error) {})
		if e == nil {
			e = s.Close()
		}
		err = errors.Join(err, e)
	}
	return err
}
