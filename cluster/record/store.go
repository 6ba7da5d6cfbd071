package record

import (
	"encoding/binary"
	"errors"
	"fmt"
	"sync"

	bolt "go.etcd.io/bbolt"
	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/wire"
)

var bucketEntries = []byte("entries") // index → running hash and encoded entry

// storeBuckets are all buckets of a record store.
var storeBuckets = [][]byte{bucketEntries, bucketMeta, bucketDropped}

var (
	// errWriteBacklog says that the disk takes no writes and the queue in memory is full. Nothing is lost: the
	// entries are sent again.
	errWriteBacklog = errors.New("the disk takes no writes and the queue is full")
	// errEntriesLost says that stored entries are missing. Other stations have them.
	errEntriesLost = errors.New("stored entries are missing")
	// errCorrupt says that stored data fails its checksum or running hash.
	errCorrupt = errors.New("stored data is corrupt")
)

// Raw is one entry as it is stored and sent.
type Raw struct {
	Index uint64
	Bytes []byte      // see wire.EncodeEntry
	Chain alerts.Hash // running hash up to and including this entry
}

// store keeps every entry of the record from index 1 on, without gaps. Appended entries can be read at once and are
// written to disk in the background (store_writer.go); Sync waits for that.
type store struct {
	disk *disk.Disk
	cell alerts.CellID
	path string
	log  *zap.Logger
	db   *dbFile

	writeMu sync.Mutex // one transaction at a time; taken before mu

	mu           sync.Mutex
	queue        []Raw  // appended and not on disk yet, oldest first
	queueBytes   int    // size of queue
	lastAppended uint64 // highest index appended
	lastDurable  uint64 // highest index on disk
	err          error  // why the disk takes no writes, or nil
	closed       bool
	changed      chan struct{} // closed at a change of lastDurable, err or closed
	hooks        storeHooks

	wake     chan struct{} // signals the writer that queue has grown
	hurry    chan struct{} // signals it that somebody waits for the disk
	stop     chan struct{}
	done     chan struct{}
	closeErr error
	ioErrors int // consecutive writes that failed with EIO; owned by the writer
}

// storeHooks are called by the writer's goroutine. They must not block.
type storeHooks struct {
	durable   func(index uint64)      // all entries up to index are on disk
	failed    func(error)             // the disk takes no writes, for a new reason
	recovered func()                  // it takes writes again
	lost      func(from, upto uint64) // these entries cannot be read any more
}

// Append queues entries. The first must follow the last one appended; earlier ones are skipped. While the queue is
// full, it waits if the disk works, and returns errWriteBacklog if it does not.
func (s *store) Append(entries []Raw) error {
	for {
		s.mu.Lock()
		for len(entries) > 0 && entries[0].Index <= s.lastAppended {
			entries = entries[1:]
		}
		changed := s.changed
		switch {
		case s.closed:
			s.mu.Unlock()
			return errClosing
		case len(entries) == 0:
			s.mu.Unlock()
			return nil
		case entries[0].Index != s.lastAppended+1:
			defer s.mu.Unlock()
			return fmt.Errorf("entry %d where %d is next", entries[0].Index, s.lastAppended+1)
		case len(s.queue) < maxQueueEntries && s.queueBytes < maxQueueBytes:
			s.queue = append(s.queue, entries...)
			s.lastAppended = entries[len(entries)-1].Index
			for _, e := range entries {
				s.queueBytes += len(e.Bytes)
			}
			s.mu.Unlock()
			signal(s.wake)
			return nil
		case s.err != nil:
			defer s.mu.Unlock()
			return fmt.Errorf("%w: %d wait: %w", errWriteBacklog, len(s.queue), s.err)
		}
		s.mu.Unlock()
		signal(s.hurry)
		<-changed
	}
}

// putEntries writes entries and skips those already stored, by a write that seemed to fail.
func putEntries(tx *bolt.Tx, entries []Raw) error {
	b := tx.Bucket(bucketEntries)
	b.FillPercent = 1 // append-only
	next := lastIndexIn(b) + 1
	for _, e := range entries {
		switch {
		case e.Index < next:
			continue
		case e.Index > next:
			return fmt.Errorf("entry %d where %d is next", e.Index, next)
		}
		if err := b.Put(key(e.Index), append(e.Chain[:], e.Bytes...)); err != nil {
			return err
		}
		next++
	}
	return nil
}

func lastIndexIn(b *bolt.Bucket) uint64 {
	if k, _ := b.Cursor().Last(); len(k) == 8 {
		return binary.BigEndian.Uint64(k)
	}
	return 0
}

// Read returns at most most entries from an index on, and at most size bytes beyond the first entry. Running hashes
// are verified: reading ends before a corrupt entry, with an error if that is the first.
func (s *store) Read(from uint64, most, size int) (out []Raw, err error) {
	from = max(from, 1)
	s.mu.Lock()
	queue := s.queue // copied before the file is read: entries that leave the queue meanwhile are in the file by then
	s.mu.Unlock()
	full := false
	take := func(r Raw) bool {
		if size -= len(r.Bytes); len(out) == most || size < 0 && len(out) > 0 {
			full = true
			return false
		}
		out = append(out, r)
		return true
	}
	if len(queue) == 0 || from < queue[0].Index {
		err = s.db.View(func(tx *bolt.Tx) error { return walkEntries(tx, from, take) })
		if errors.Is(err, errCorrupt) { // either this entry or the hash before it
			at := from + uint64(len(out))
			s.reportLost(max(at, 2)-1, at)
		}
		if err != nil {
			if len(out) == 0 {
				return nil, err
			}
			return out, nil
		}
	}
	if next := from + uint64(len(out)); !full && len(queue) > 0 && next >= queue[0].Index {
		for _, r := range queue[min(next-queue[0].Index, uint64(len(queue))):] {
			if !take(r) {
				break
			}
		}
	}
	return out, nil
}

// walkEntries calls take with stored entries from an index on until it returns false. Each is verified by the hash
// before it and its own.
func walkEntries(tx *bolt.Tx, from uint64, take func(Raw) bool) error {
	b := tx.Bucket(bucketEntries)
	var chain alerts.Hash
	if from > 1 {
		v := b.Get(key(from - 1))
		if v == nil {
			return nil
		}
		before, err := decodeRaw(key(from-1), v)
		if err != nil {
			return err
		}
		chain = before.Chain
	}
	c := b.Cursor()
	for k, v := c.Seek(key(from)); k != nil; k, v = c.Next() {
		r, err := decodeRaw(k, v)
		if err != nil {
			return err
		}
		if r.Index != from || r.Chain != wire.Chain(chain, r.Bytes) {
			return fmt.Errorf("record store: entry %d: %w", from, errCorrupt)
		}
		if !take(r) {
			return nil
		}
		chain = r.Chain
		from++
	}
	return nil
}

// Chain returns the running hash up to an index; false: the entry is not here. At index 0 it is zero.
func (s *store) Chain(index uint64) (h alerts.Hash, ok bool, err error) {
	if index == 0 {
		return h, true, nil
	}
	found, err := s.Read(index, 1, wire.MaxFrame)
	if err != nil || len(found) == 0 || found[0].Index != index {
		return h, false, err
	}
	return found[0].Chain, true, nil
}

func decodeRaw(k, v []byte) (Raw, error) {
	if len(k) != 8 || len(v) < len(alerts.Hash{}) {
		return Raw{}, fmt.Errorf("record store: entry %x: %w", k, errCorrupt)
	}
	r := Raw{Index: binary.BigEndian.Uint64(k)}
	n := copy(r.Chain[:], v)
	r.Bytes = append([]byte{}, v[n:]...)
	return r, nil
}

// dbFile is the bbolt file that a store has open, if it can be opened.
type dbFile struct {
	mu  sync.RWMutex
	db  *disk.DB
	err error // set where db is nil
}

func (f *dbFile) View(do func(*bolt.Tx) error) error {
	db, err := f.open()
	if err != nil {
		return err
	}
	return db.View(do)
}

func (f *dbFile) Update(do func(*bolt.Tx) error) error {
	db, err := f.open()
	if err != nil {
		return err
	}
	return db.Update(do)
}

func (f *dbFile) open() (*disk.DB, error) {
	f.mu.RLock()
	defer f.mu.RUnlock()
	return f.db, f.err
}

// replace sets another file and closes the one before.
func (f *dbFile) replace(db *disk.DB, why error) error {
	f.mu.Lock()
	old := f.db
	f.db, f.err = db, why
	f.mu.Unlock()
	if old == nil {
		return nil
	}
	return old.Close()
}
