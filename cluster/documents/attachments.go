package documents

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"path/filepath"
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

	// AttachmentsFile is the name of the file in a station's folder.
	AttachmentsFile = "attachments.db"

	compactedSuffix = ".new"
	// maxBatch is how many changes share one transaction: a burst of alerts waits for few fsyncs, and none for long.
	maxBatch = 256
	// eraseAfter is how long deleted attachments may stay in the file's free pages, until it is rewritten without them. Writes
	// wait for that, so deletions share it.
	eraseAfter = 20 * time.Second
	// compactTx is how much of the file one transaction of a compaction copies, in bytes.
	compactTx = 1 << 20
)

var attachmentsBucket = []byte("attachments")

var (
	errClosed  = errors.New("the store of attachments is closed")
	errNotOpen = errors.New("the file of attachments cannot be opened")
)

// Attachments keeps what people wrote of incidents in one file. Changes that arrive while a transaction runs share the next one. It is
// safe for concurrent use.
type Attachments struct {
	disk *disk.Disk
	path string
	log  *zap.Logger

	changes chan change
	stop    chan struct{}
	done    chan struct{}

	mu sync.RWMutex // guards db, which compaction replaces
	db *disk.DB     // nil: the file cannot be opened
}

// change is one write.
type change struct {
	apply   func(*bbolt.Bucket) error
	deletes bool
	err     chan error
}

// Stored is an attachment, and since when it is here.
type Stored struct {
	Document []byte
	Since    time.Time
}

// OpenAttachments opens the file in a station's folder, or makes it. One that cannot be opened is tried again with every write: the
// station works without it.
func OpenAttachments(d *disk.Disk, dir string, log *zap.Logger) *Attachments {
	s := &Attachments{
		disk: d, path: filepath.Join(dir, AttachmentsFile), log: log,
		changes: make(chan change, maxBatch), stop: make(chan struct{}), done: make(chan struct{}),
	}
	if err := s.open(); err != nil {
		log.Error("attachments cannot be opened", zap.Error(err))
	}
	go s.run()
	return s
}

// open opens the file. Of a damaged one, what can still be read goes into a new one; other stations have the rest.
func (s *Attachments) open() error {
	db, err := s.disk.Open("attachments", "", s.path, attachmentsBucket)
	if errors.Is(err, disk.ErrDamaged) {
		db, err = s.salvage()
	}
	if err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.db = db
	return nil
}

func (s *Attachments) salvage() (*disk.DB, error) {
	read := map[string][]byte{}
	why := disk.Salvage(s.path, attachmentsBucket, func(key, value []byte) { read[string(key)] = bytes.Clone(value) })
	s.log.Error("attachments: a damaged file is replaced by what can be read of it", zap.Int("read", len(read)), zap.Error(why))
	if _, err := disk.SetAside(s.path); err != nil {
		return nil, err
	}
	db, err := s.disk.Open("attachments", "", s.path, attachmentsBucket)
	if err != nil {
		return nil, err
	}
	return db, db.Update(func(tx *bbolt.Tx) error {
		for key, value := range read {
			if err := tx.Bucket(attachmentsBucket).Put([]byte(key), value); err != nil {
				return err
			}
		}
		return nil
	})
}

// Close waits for what is being written; on a disk that hangs not for long.
func (s *Attachments) Close() error {
	close(s.stop)
	select {
	case <-s.done:
	case <-time.After(disk.CloseTimeout):
		return fmt.Errorf("close the attachments: %w", disk.ErrHangs)
	}
	if s.db == nil {
		return nil
	}
	return s.db.Close()
}

func (s *Attachments) run() {
	defer close(s.done)
	erase := time.NewTimer(eraseAfter) // the station may have ended before the last deletions were erased
	defer erase.Stop()
	waits := true
	for {
		select {
		case <-s.stop:
			return
		case c := <-s.changes:
			if s.write(c) && !waits {
				erase.Reset(eraseAfter)
				waits = true
			}
		case <-erase.C:
			waits = false
			if err := s.rewrite(); err != nil {
				s.log.Warn("deleted attachments may still be in the file", zap.Error(err))
				erase.Reset(eraseAfter)
				waits = true
			}
		}
	}
}

// write applies c and what else waits in one transaction. It reports whether something was deleted.
func (s *Attachments) write(c change) (deleted bool) {
	batch := []change{c}
	for more := true; more && len(batch) < maxBatch; {
		select {
		case next := <-s.changes:
			batch = append(batch, next)
		default:
			more = false
		}
	}
	err := s.ensureOpen()
	if err == nil {
		err = s.db.Update(func(tx *bbolt.Tx) error {
			for _, c := range batch {
				if err := c.apply(tx.Bucket(attachmentsBucket)); err != nil {
					return err
				}
			}
			return nil
		})
	}
	for _, c := range batch {
		c.err <- err
		deleted = deleted || c.deletes
	}
	return deleted
}

func (s *Attachments) ensureOpen() error {
	if s.db != nil {
		return nil
	}
	return s.open()
}

// rewrite copies the file without its free pages: what was deleted is still in them.
func (s *Attachments) rewrite() error {
	if err := s.ensureOpen(); err != nil {
		return err
	}
	fresh := s.path + compactedSuffix
	if err := os.Remove(fresh); err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	to, err := bbolt.Open(fresh, 0o600, &bbolt.Options{FreelistType: bbolt.FreelistMapType})
	if err != nil {
		return err
	}
	err = disk.Guarded(func() error { return bbolt.Compact(to, s.db.Bolt(), compactTx) })
	if err = errors.Join(err, to.Close()); err != nil {
		return errors.Join(err, os.Remove(fresh))
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	err = errors.Join(s.db.Close(), disk.Rename(fresh, s.path))
	db, openErr := s.disk.Open("attachments", "", s.path, attachmentsBucket)
	s.db = db
	return errors.Join(err, openErr)
}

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

// keyOf begins with the incident, so that its attachments lie side by side.
func keyOf(of string, h alerts.Hash) []byte { return append([]byte(of+"/"), h[:]...) }

// IncidentDocument is an attachment to be stored, with its hash.
type IncidentDocument struct {
	Of       string
	Hash     alerts.Hash
	Document []byte
}

// Put stores an attachment of an incident, on disk when it returns, and names it.
func (s *Attachments) Put(of string, doc []byte) (alerts.Hash, error) {
	h := alerts.Hash(sha256.Sum256(doc))
	return h, s.PutAll([]IncidentDocument{{of, h, doc}})
}

// PutAll stores attachments in one transaction.
func (s *Attachments) PutAll(list []IncidentDocument) error {
	for _, d := range list {
		if len(d.Document) > MaxAttachment {
			return fmt.Errorf("%w: %d bytes, at most %d are taken", ErrTooLong, len(d.Document), MaxAttachment)
		}
	}
	since := uint64(time.Now().Unix())
	return s.submit(change{apply: func(b *bbolt.Bucket) error {
		for _, d := range list {
			key := keyOf(d.Of, d.Hash)
			if b.Get(key) != nil {
				continue
			}
			if err := b.Put(key, append(binary.BigEndian.AppendUint64(nil, since), d.Document...)); err != nil {
				return err
			}
		}
		return nil
	}})
}

// Document returns an attachment; false where it is not here, or damaged.
func (s *Attachments) Document(of string, h alerts.Hash) (doc []byte, whole bool) {
	err := s.view(func(b *bbolt.Bucket) error {
		if value := b.Get(keyOf(of, h)); len(value) > 8 {
			doc = bytes.Clone(value[8:])
		}
		return nil
	})
	return doc, err == nil && doc != nil && alerts.Hash(sha256.Sum256(doc)) == h
}

// Of returns the attachments of an incident.
func (s *Attachments) Of(of string) (map[alerts.Hash]Stored, error) {
	if !s.isOpen() {
		return nil, errNotOpen
	}
	out := map[alerts.Hash]Stored{}
	prefix := []byte(of + "/")
	err := s.view(func(b *bbolt.Bucket) error {
		c := b.Cursor()
		for key, value := c.Seek(prefix); bytes.HasPrefix(key, prefix); key, value = c.Next() {
			if len(value) <= 8 || len(key) != len(prefix)+len(alerts.Hash{}) {
				continue
			}
			if h := alerts.Hash(key[len(prefix):]); alerts.Hash(sha256.Sum256(value[8:])) == h {
				out[h] = Stored{bytes.Clone(value[8:]), time.Unix(int64(binary.BigEndian.Uint64(value)), 0)}
			}
		}
		return nil
	})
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
	err = s.view(func(b *bbolt.Bucket) error {
		c := b.Cursor()
		for key, _ := c.First(); key != nil; {
			of, _, _ := bytes.Cut(key, []byte("/"))
			out = append(out, string(of))
			key, _ = c.Seek(append(bytes.Clone(of), '/'+1))
		}
		return nil
	})
	return out, err
}

func (s *Attachments) isOpen() bool {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.db != nil
}

func (s *Attachments) view(f func(*bbolt.Bucket) error) error {
	s.mu.RLock()
	defer s.mu.RUnlock()
	if s.db == nil {
		return nil
	}
	return s.db.View(func(tx *bbolt.Tx) error { return f(tx.Bucket(attachmentsBucket)) })
}

// Delete deletes attachments of an incident; without names all of them. Their bytes leave the file a moment later.
func (s *Attachments) Delete(of string, names ...alerts.Hash) error {
	return s.submit(change{deletes: true, apply: func(b *bbolt.Bucket) error {
		if len(names) > 0 {
			var errs []error
			for _, h := range names {
				errs = append(errs, b.Delete(keyOf(of, h)))
			}
			return errors.Join(errs...)
		}
		prefix := []byte(of + "/")
		var keys [][]byte
		c := b.Cursor()
		for key, _ := c.Seek(prefix); bytes.HasPrefix(key, prefix); key, _ = c.Next() {
			keys = append(keys, bytes.Clone(key))
		}
		for _, key := range keys {
			if err := b.Delete(key); err != nil {
				return err
			}
		}
		return nil
	}})
}
