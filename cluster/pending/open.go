package pending

import (
	"bytes"
	"errors"
	"fmt"
	"os"

	"go.etcd.io/bbolt"
	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
)

// ErrClosed says that the set has been closed.
var ErrClosed = errors.New("pending set is closed")

var eventsBucket = []byte("events") // event name → envelope

// newSuffix marks the file that is being written to replace a damaged one.
const newSuffix = ".new"

// OpenSet opens the set in the file path and creates it if needed. decode reads an envelope. An event that it cannot
// read is not shown and stays on disk: a later version, or a keyring that knows its maker, may read it. A damaged file
// is renamed, and what could be read of it is written to a new one: other stations have the events that were kept near.
// If the disk is full, read-only or broken, the set works in memory and reports that until the disk works again. The
// only error is a file that another process has open.
func OpenSet(d *disk.Disk, path string, decode func(raw []byte) (alerts.Event, error), log *zap.Logger) (*Set, error) {
	s := &Set{
		log: log, disk: d, path: path, decode: decode,
		items: map[alerts.Hash]*item{}, cells: map[alerts.CellID]*cell{}, dirty: map[alerts.Hash]struct{}{},
		wake: make(chan struct{}, 1), flashed: make(chan struct{}, 1), removed: make(chan struct{}, 1), stop: make(chan struct{}), done: make(chan struct{}),
	}
	read, err := s.load()
	s.addLoaded(read)
	if errors.Is(err, disk.ErrDamaged) {
		err = s.rewriteFile(err)
	}
	if errors.Is(err, disk.ErrInUse) {
		return nil, fmt.Errorf("open pending set %s: %w", path, err)
	}
	if err != nil {
		s.addLoaded(s.loadReadOnly())
		s.reportDisk(err, len(s.items))
	}
	go s.run()
	return s, nil
}

// load opens the file and returns the events that it can read.
func (s *Set) load() (read []alerts.Event, err error) {
	if _, err := os.Stat(s.path); errors.Is(err, os.ErrNotExist) {
		// the power failed between renaming the damaged file and the new one
		if os.Rename(s.path+newSuffix, s.path) == nil {
			s.log.Warn("pending set: finished replacing a damaged file")
		}
	}
	db, err := s.disk.Open("pending", "", s.path, eventsBucket)
	if errors.Is(err, disk.ErrDamaged) {
		return s.salvage(), err
	}
	if err != nil {
		return nil, err
	}
	j, err := s.openJournal(db)
	if err != nil {
		return nil, errors.Join(err, db.Close())
	}
	read, err = s.read(db, s.unsettled)
	if err != nil {
		return read, errors.Join(err, j.Close(), db.Close())
	}
	s.db, s.journal = db, j
	return read, nil
}

// salvage returns the events that can be read from a file with damaged pages, and from its journal.
func (s *Set) salvage() (out []alerts.Event) {
	latest := changes{}
	err := s.disk.SalvageJournal("pending", s.path, s.path+JournalSuffix, latest.add)
	take := func(name, raw []byte) {
		if e, err := s.decode(bytes.Clone(raw)); err == nil && bytes.Equal(name, e.ID[:]) {
			out = append(out, e)
		}
	}
	err = errors.Join(err, disk.Salvage(s.path, eventsBucket, func(name, raw []byte) {
		if !latest.have(name) {
			take(name, raw)
		}
	}))
	for id, raw := range latest {
		take(id[:], raw) // nil is no event
	}
	s.log.Warn("pending set: recovered events from a damaged file", zap.Int("events", len(out)), zap.Error(err))
	return out
}

// loadReadOnly returns the events of a file that cannot be written to.
func (s *Set) loadReadOnly() []alerts.Event {
	db, err := s.disk.OpenReadOnly("pending", "", s.path)
	if err != nil {
		return nil
	}
	latest := changes{}
	err = s.disk.SalvageJournal("pending", s.path, s.path+JournalSuffix, latest.add)
	read, bad := s.read(db, latest)
	if err = errors.Join(err, bad, db.Close()); err != nil {
		s.log.Warn("pending set: could not read all events", zap.Error(err))
	}
	return read
}

// read returns the events of a file, up to the first page that cannot be read, with the latest changes made.
func (s *Set) read(db *disk.DB, latest changes) (out []alerts.Event, err error) {
	unread, why := 0, error(nil)
	add := func(name, raw []byte) {
		e, err := s.decode(bytes.Clone(raw)) // bbolt reuses the memory after the transaction
		if err == nil && !bytes.Equal(name, e.ID[:]) {
			err = fmt.Errorf("event %s is stored under the id %x", e.ID.Short(), name)
		}
		if err != nil {
			unread, why = unread+1, err
			return
		}
		out = append(out, e)
	}
	err = db.View(func(tx *bbolt.Tx) error {
		b := tx.Bucket(eventsBucket)
		if b == nil {
			return nil
		}
		return b.ForEach(func(name, raw []byte) error {
			if !latest.have(name) {
				add(name, raw)
			}
			return nil
		})
	})
	for id, raw := range latest {
		if raw != nil {
			add(id[:], raw)
		}
	}
	if unread > 0 {
		s.log.Error("pending set: some events on disk cannot be decoded and are not shown", zap.Int("events", unread), zap.NamedError("last", why))
	}
	return out, err
}

// addLoaded adds events from the file to memory, as kept.
func (s *Set) addLoaded(read []alerts.Event) {
	var shown []alerts.Event
	s.mu.Lock()
	for _, e := range read {
		if it := s.items[e.ID]; it != nil {
			it.kept = true
			continue
		}
		if _, gone := s.dirty[e.ID]; gone {
			continue // recorded meanwhile, and not removed from the file yet
		}
		s.insertLocked(e).kept = true
		shown = append(shown, e)
	}
	s.mu.Unlock()
	for _, e := range shown {
		s.notify(e, Added)
	}
}

// reopen retries to open a file that could not be opened at the start.
func (s *Set) reopen() error {
	read, err := s.load()
	s.addLoaded(read)
	if errors.Is(err, disk.ErrDamaged) {
		err = s.rewriteFile(err)
	}
	s.mu.RLock()
	reloaded := s.onReload
	s.mu.RUnlock()
	if err == nil && reloaded != nil {
		reloaded()
	}
	return err
}

// rewriteFile writes all events to a new file and renames the damaged one. Until that is done, no event counts as kept.
func (s *Set) rewriteFile(why error) error {
	if old := s.db; old != nil {
		s.journal.Close()
		s.closing.Go(func() { old.Close() }) // its error was reported already
		s.db, s.journal = nil, nil
	}
	s.mu.RLock()
	raws, ids := make(changes, len(s.items)), make([]alerts.Hash, 0, len(s.items))
	for id, it := range s.items {
		raws[id], ids = it.e.Raw, append(ids, id)
	}
	s.mu.RUnlock()
	s.markUnkept(ids)
	fresh := s.path + newSuffix
	if err := os.Remove(fresh); err != nil && !errors.Is(err, os.ErrNotExist) {
		return errors.Join(why, err)
	}
	db, err := s.disk.Open("pending", "", fresh, eventsBucket)
	if err != nil {
		return errors.Join(why, err)
	}
	j, err := db.NewJournal(s.path + JournalSuffix)
	if err != nil {
		return errors.Join(why, err, db.Close())
	}
	if err := j.SettleAll(raws.write); err != nil {
		return errors.Join(why, err, j.Close(), db.Close())
	}
	aside, err := disk.SetAside(s.path)
	if err == nil || errors.Is(err, os.ErrNotExist) {
		err = db.Rename(s.path)
	}
	if err != nil {
		return errors.Join(why, err, j.Close(), db.Close())
	}
	s.db, s.journal, s.unsettled, s.ioErrors = db, j, changes{}, 0
	s.poke() // the new file has all events, also those that the caller did not ask for: have them reported as kept
	s.log.Error("pending set was damaged, wrote a new file", zap.Int("events read", len(raws)), zap.String("old file", aside), zap.Error(why))
	return nil
}
