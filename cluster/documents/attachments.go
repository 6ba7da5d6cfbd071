package documents

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"go.etcd.io/bbolt"
	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
)

const (
	// MaxAttachment is what one attachment of an incident may weigh, in bytes: as much as an event.
	MaxAttachment = 16 << 10

	// AttachmentsFile is the name of the file in a station's folder, and AttachmentsJournal that of its journal.
	AttachmentsFile    = "attachments.db"
	AttachmentsJournal = AttachmentsFile + ".journal"
)

var (
	errClosed  = errors.New("the store of attachments is closed")
	errNotOpen = errors.New("the file of attachments cannot be opened")
)

// Attachments keeps what people wrote of incidents in one file, with a journal for what is new. Changes that arrive during a write
// share the next one. It is safe for concurrent use.
type Attachments struct {
	disk *disk.Disk
	path string
	log  *zap.Logger

	changes chan change
	stop    chan struct{}
	done    chan struct{}

	// Used only by the writer:
	journal  *disk.Journal // nil: there was no room for one, and every write is a transaction
	closeErr error

	// Changed only by the writer, who reads them without the lock. Nobody holds that while waiting for the disk. Readers look in
	// unsettled first: what leaves it is in db by then.
	mu        sync.RWMutex
	db        *disk.DB  // nil: the file cannot be opened
	unsettled journaled // are in the journal and not in db
}

// Stored is an attachment, and since when it is here.
type Stored struct {
	Document []byte
	Since    time.Time
}

// IncidentDocument is an attachment to be stored, with its hash.
type IncidentDocument struct {
	Of       string
	Hash     alerts.Hash
	Document []byte
}

// OpenAttachments opens the file in a station's folder, or makes it. One that cannot be opened is tried again with every write: the
// station works without it.
func OpenAttachments(d *disk.Disk, dir string, log *zap.Logger) *Attachments {
	s := &Attachments{
		disk: d, path: filepath.Join(dir, AttachmentsFile), log: log,
		changes: make(chan change, maxBatch), stop: make(chan struct{}), done: make(chan struct{}),
	}
	if err := s.ensureOpen(); err != nil {
		log.Error("attachments cannot be opened", zap.Error(err))
	}
	go s.run()
	return s
}

// Close waits for what is being written; on a disk that hangs not for long.
func (s *Attachments) Close() error {
	close(s.stop)
	if err := s.disk.AwaitWriter("attachments", "", s.done); err != nil {
		return fmt.Errorf("close the attachments: %w", err)
	}
	return s.closeErr
}

// Put stores an attachment of an incident, on disk when it returns, and names it.
func (s *Attachments) Put(of string, doc []byte) (alerts.Hash, error) {
	h := alerts.Hash(sha256.Sum256(doc))
	return h, s.PutAll([]IncidentDocument{{of, h, doc}})
}

// PutAll stores attachments with one write.
func (s *Attachments) PutAll(list []IncidentDocument) error {
	rows, now := make([]row, len(list)), time.Now()
	for k, d := range list {
		if len(d.Document) > MaxAttachment {
			return fmt.Errorf("%w: %d bytes, at most %d are taken", ErrTooLong, len(d.Document), MaxAttachment)
		}
		rows[k] = row{d.Of, d.Hash, valueOf(d.Document, now)}
	}
	return s.submit(change{put: rows})
}

// Delete deletes attachments of an incident; without names all of them. Their bytes leave the files within 20 seconds.
func (s *Attachments) Delete(of string, names ...alerts.Hash) error {
	return s.submit(change{remove: func(b *bbolt.Bucket) error {
		doomed := names
		if len(names) == 0 {
			eachOf(b, of, func(h alerts.Hash, _ []byte) { doomed = append(doomed, h) })
		}
		for _, h := range doomed {
			if err := b.Delete(keyOf(of, h)); err != nil {
				return err
			}
		}
		return nil
	}})
}

// Document returns an attachment; false where it is not here, or damaged.
func (s *Attachments) Document(of string, h alerts.Hash) (doc []byte, whole bool) {
	s.mu.RLock()
	d, whole := storedOf(h, s.unsettled[of][h])
	s.mu.RUnlock()
	if !whole && s.view(func(b *bbolt.Bucket) { d, whole = storedOf(h, b.Get(keyOf(of, h))) }) != nil {
		return nil, false
	}
	return d.Document, whole
}

// Of returns the attachments of an incident.
func (s *Attachments) Of(of string) (map[alerts.Hash]Stored, error) {
	out := map[alerts.Hash]Stored{}
	take := func(h alerts.Hash, value []byte) {
		if d, whole := storedOf(h, value); whole {
			out[h] = d
		}
	}
	s.mu.RLock()
	for h, value := range s.unsettled[of] {
		take(h, value)
	}
	s.mu.RUnlock()
	err := s.view(func(b *bbolt.Bucket) { eachOf(b, of, take) })
	return out, err
}

// Each calls f with every attachment.
func (s *Attachments) Each(f func(doc []byte) error) error {
	incidents, err := s.incidents()
	if err != nil {
		return err
	}
	for _, in := range incidents {
		list, err := s.Of(in)
		if err != nil {
			return err
		}
		for _, d := range list {
			if err := f(d.Document); err != nil {
				return err
			}
		}
	}
	return nil
}

// Incidents lists the incidents that have attachments here. If the disk fails, the list is incomplete.
func (s *Attachments) Incidents() []string {
	out, err := s.incidents()
	if err != nil {
		s.log.Warn("attachments cannot be read", zap.Error(err))
	}
	return out
}

func (s *Attachments) incidents() (out []string, err error) {
	s.mu.RLock()
	out = slices.Collect(maps.Keys(s.unsettled))
	s.mu.RUnlock()
	err = s.view(func(b *bbolt.Bucket) {
		c := b.Cursor()
		for key, _ := c.First(); key != nil; {
			of, _, _ := bytes.Cut(key, []byte("/"))
			out = append(out, string(of))
			key, _ = c.Seek(append(bytes.Clone(of), '/'+1))
		}
	})
	if errors.Is(err, errNotOpen) {
		return nil, nil // the rest of a station on a broken disk can still be saved in a snapshot
	}
	slices.Sort(out)
	return slices.Compact(out), err
}

func (s *Attachments) view(f func(*bbolt.Bucket)) error {
	s.mu.RLock()
	db := s.db
	s.mu.RUnlock()
	if db == nil {
		return errNotOpen
	}
	return db.View(func(tx *bbolt.Tx) error {
		f(tx.Bucket(attachmentsBucket))
		return nil
	})
}

// The file has one bucket. A key is the incident, a slash and the hash, so that an incident's attachments lie side by side. A value
// is the time since when the attachment is here (8 bytes, Unix seconds), and the attachment.

const sinceSize = 8

var attachmentsBucket = []byte("attachments")

func keyOf(of string, h alerts.Hash) []byte { return append([]byte(of+"/"), h[:]...) }

func valueOf(doc []byte, since time.Time) []byte {
	return append(binary.BigEndian.AppendUint64(make([]byte, 0, sinceSize+len(doc)), uint64(since.Unix())), doc...)
}

// storedOf returns a copy of what a value has; false: that is not the attachment h.
func storedOf(h alerts.Hash, value []byte) (_ Stored, whole bool) {
	if len(value) <= sinceSize || alerts.Hash(sha256.Sum256(value[sinceSize:])) != h {
		return Stored{}, false
	}
	return Stored{bytes.Clone(value[sinceSize:]), time.Unix(int64(binary.BigEndian.Uint64(value)), 0)}, true
}

// eachOf calls f with the values that the file has of an incident.
func eachOf(b *bbolt.Bucket, of string, f func(h alerts.Hash, value []byte)) {
	prefix, c := []byte(of+"/"), b.Cursor()
	for key, value := c.Seek(prefix); bytes.HasPrefix(key, prefix); key, value = c.Next() {
		if len(key) == len(prefix)+len(alerts.Hash{}) {
			f(alerts.Hash(key[len(prefix):]), value)
		}
	}
}
