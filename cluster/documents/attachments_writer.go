package documents

import (
	"bytes"
	"errors"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"go.etcd.io/bbolt"
	"go.uber.org/zap"

	"hivemesh/cluster/disk"
)

const (
	// maxBatch is how many changes share one write: a burst of alerts waits for few fsyncs, and none for long.
	maxBatch = 256
	// settleAfter is how long the first change waits for more, until the file gets what the journal has and what was deleted is wiped
	// from both. It leaves a slow disk 5 of the 20 seconds that are promised.
	settleAfter = 15 * time.Second
	// maxUnsettled is of how many incidents attachments wait for that. Each may cost a page of the file, and writes wait meanwhile.
	maxUnsettled = 2048
	// copySuffix names the copy of the file that format 13 made to erase; a crash may have left one.
	copySuffix = ".new"
)

// change is one write: rows to put, or a deletion.
type change struct {
	put    []row
	remove func(*bbolt.Bucket) error
	err    chan error
}

func (c change) removes() bool { return c.remove != nil }

func (s *Attachments) submit(c change) error {
	c.err = make(chan error, 1)
	select {
	case s.changes <- c:
	case <-s.stop:
		return errClosed
	}
	select {
	case err := <-c.err:
		return err
	case <-s.done:
		return errClosed
	}
}

// run is the only writer.
func (s *Attachments) run() {
	defer close(s.done)
	due, deleted := time.After(settleAfter), true // the station may have ended before its last deletions were wiped
	for {
		select {
		case <-s.stop:
			if due != nil {
				s.tidy(deleted) // earlier programs look in the file alone
			}
			s.closeErr = s.closeFiles()
			return
		case c := <-s.changes:
			batch := s.gather(c)
			err := s.write(batch)
			for _, c := range batch {
				c.err <- err
			}
			deleted = deleted || slices.ContainsFunc(batch, change.removes)
			if due == nil {
				due = time.After(settleAfter)
			}
		case <-due:
			if due = time.After(settleAfter); s.tidy(deleted) {
				due, deleted = nil, false
			}
		}
	}
}

// tidy settles the journal, and wipes what was deleted; false: try again later.
func (s *Attachments) tidy(deleted bool) bool {
	err := s.settle(nil)
	if err == nil && deleted {
		err = s.wipe()
	}
	if err != nil {
		s.log.Warn("the file of attachments cannot be written; deleted ones may still be in it", zap.Error(err))
	}
	return err == nil
}

// gather returns a change and those that wait behind it.
func (s *Attachments) gather(first change) []change {
	batch := []change{first}
	for len(batch) < maxBatch && len(s.changes) > 0 {
		batch = append(batch, <-s.changes)
	}
	return batch
}

// write returns when a batch is on disk: in the journal or, if that cannot take it, in the file.
func (s *Attachments) write(batch []change) error {
	if s.journal == nil || len(s.unsettled) >= maxUnsettled || slices.ContainsFunc(batch, change.removes) {
		return s.settle(batch)
	}
	var encoded []byte
	for _, c := range batch {
		for _, r := range c.put {
			encoded = r.appendTo(encoded)
		}
	}
	if s.journal.Append(encoded) != nil {
		return s.settle(batch)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, c := range batch {
		for _, r := range c.put {
			s.unsettled.add(r)
		}
	}
	return nil
}

// settle writes into the file what only the journal has, and then a batch, in one transaction.
func (s *Attachments) settle(batch []change) error {
	if err := s.ensureOpen(); err != nil {
		return err
	}
	transact := s.db.Update
	if s.journal != nil {
		transact = s.journal.SettleAll
	}
	err := transact(func(tx *bbolt.Tx) error {
		errs, b := []error{s.unsettled.write(tx)}, tx.Bucket(attachmentsBucket)
		for _, c := range batch {
			for _, r := range c.put {
				errs = append(errs, r.write(b))
			}
			if c.removes() {
				errs = append(errs, c.remove(b))
			}
		}
		return errors.Join(errs...)
	})
	if err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.unsettled = journaled{}
	return nil
}

// wipe overwrites what is left of deleted attachments. The journal must be settled.
func (s *Attachments) wipe() error {
	if err := os.Remove(s.path + copySuffix); err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	if err := s.db.WipeFreePages(); err != nil || s.journal == nil {
		return err
	}
	return s.journal.Wipe()
}

func (s *Attachments) closeFiles() error {
	if s.db == nil {
		return nil
	}
	if s.journal == nil {
		return s.db.Close()
	}
	return errors.Join(s.journal.Close(), s.db.Close())
}

// ensureOpen opens the file and its journal. Of damaged ones, what can still be read is kept; other stations have the rest.
func (s *Attachments) ensureOpen() error {
	if s.db != nil {
		return nil
	}
	db, err := s.disk.Open("attachments", "", s.path, attachmentsBucket)
	if errors.Is(err, disk.ErrDamaged) {
		db, err = s.salvage()
	}
	if err != nil {
		return err
	}
	unsettled := journaled{}
	if s.journal, err = s.openJournal(db, unsettled); err != nil {
		return errors.Join(err, db.Close())
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.db, s.unsettled = db, unsettled
	return nil
}

func (s *Attachments) journalPath() string {
	return filepath.Join(filepath.Dir(s.path), AttachmentsJournal)
}

// openJournal adds to unsettled what the file lacks. It returns nil if there is no journal and none can be made.
func (s *Attachments) openJournal(db *disk.DB, unsettled journaled) (*disk.Journal, error) {
	j, err := db.OpenJournal(s.journalPath(), unsettled.replay)
	if errors.Is(err, disk.ErrDamaged) {
		s.log.Error("the journal of attachments is damaged, starting a new one", zap.Int("incidents read", len(unsettled)), zap.Error(err))
		if err = db.Update(unsettled.write); err == nil {
			j, err = db.NewJournal(s.journalPath())
		}
	}
	if _, missing := os.Stat(s.journalPath()); err != nil && errors.Is(missing, os.ErrNotExist) {
		s.log.Warn("attachments have no journal until the next start", zap.Error(err))
		return nil, nil
	}
	return j, err
}

func (s *Attachments) salvage() (*disk.DB, error) {
	read, unsettled := map[string][]byte{}, journaled{}
	why := errors.Join(
		disk.Salvage(s.path, attachmentsBucket, func(key, value []byte) { read[string(key)] = bytes.Clone(value) }),
		s.disk.SalvageJournal("attachments", s.path, s.journalPath(), unsettled.replay),
	)
	s.log.Error("attachments: a damaged file is replaced by what can be read of it", zap.Int("read", len(read)), zap.Error(why))
	if _, err := disk.SetAside(s.path); err != nil {
		return nil, err
	}
	db, err := s.disk.Open("attachments", "", s.path, attachmentsBucket)
	if err != nil {
		return nil, err
	}
	err = db.Update(func(tx *bbolt.Tx) error {
		for _, key := range slices.Sorted(maps.Keys(read)) {
			if err := tx.Bucket(attachmentsBucket).Put([]byte(key), read[key]); err != nil {
				return err
			}
		}
		return unsettled.write(tx)
	})
	if err != nil {
		return nil, errors.Join(err, db.Close())
	}
	return db, nil
}
