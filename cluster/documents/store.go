package documents

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
)

const (
	// MaxDocument is what one document may weigh, in bytes: alerts.MaxPeople people with their roles have half of it.
	MaxDocument = 2 << 20

	extension = ".cbor"
	damaged   = ".damaged"
	unwritten = ".new-" // begins the name of a file that disk.WriteFile had not finished
)

// people is the folder that registers lie in, below a station's own.
const people = "people"

// RegistersDir is that folder, for who copies it.
const RegistersDir = people

// ErrTooLong refuses a document that is longer than its store takes.
var ErrTooLong = errors.New("the document is too long")

// Store holds documents as files named by their hash. It is safe for many goroutines.
type Store struct {
	dir      string
	maxBytes int // bytes of one document
	files    disk.Store
	log      *zap.Logger

	mu sync.Mutex // one document is written or dropped at a time
}

// OpenPeople is the store of registers in a station's folder. It touches nothing before it is used.
func OpenPeople(d *disk.Disk, dir string, log *zap.Logger) *Store {
	return &Store{dir: filepath.Join(dir, people), maxBytes: MaxDocument, files: d.Files(people), log: log}
}

// HasRegisters reports whether there are registers in a station's folder.
func HasRegisters(dir string) bool {
	list, err := os.ReadDir(filepath.Join(dir, people))
	return err == nil && len(list) > 0
}

// EachRegister gives f every part of a register in a station's folder that is whole, also while the station runs.
func EachRegister(dir string, f func(doc []byte) error) error {
	list, err := os.ReadDir(filepath.Join(dir, people))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	for _, x := range list {
		doc, err := os.ReadFile(filepath.Join(dir, people, x.Name()))
		if errors.Is(err, fs.ErrNotExist) {
			continue // dropped a moment ago
		}
		if err != nil {
			return err
		}
		if alerts.Hash(sha256.Sum256(doc)).String()+extension != x.Name() {
			continue
		}
		if err := f(doc); err != nil {
			return err
		}
	}
	return nil
}

// AddRegister puts a part of a register into the folder of a station that does not run.
func AddRegister(dir string, doc []byte) error {
	at := filepath.Join(dir, people)
	if err := disk.MakeDir(at); err != nil {
		return err
	}
	return disk.WriteFile(filepath.Join(at, alerts.Hash(sha256.Sum256(doc)).String()+extension), doc, 0o600)
}

func (s *Store) path(h alerts.Hash) string { return filepath.Join(s.dir, h.String()+extension) }

// Put keeps a document, on disk when it returns, and names it.
func (s *Store) Put(doc []byte) (alerts.Hash, error) {
	h := alerts.Hash(sha256.Sum256(doc))
	if len(doc) > s.maxBytes {
		return h, fmt.Errorf("%w: %d bytes, at most %d are taken", ErrTooLong, len(doc), s.maxBytes)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if _, err := os.Stat(s.path(h)); err == nil {
		return h, nil
	}
	if err := disk.MakeDir(s.dir); err != nil {
		return h, err
	}
	return h, s.files.Write(s.path(h), doc)
}

// Document is the one of a hash; false where it is not here. One whose bytes have changed is put aside, and is got from
// another station again.
func (s *Store) Document(h alerts.Hash) ([]byte, bool) {
	doc, err := s.files.Read(s.path(h))
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, false
	case err != nil:
		s.log.Warn("a document cannot be read", zap.String("document", h.Short()), zap.Error(err))
		return nil, false
	case alerts.Hash(sha256.Sum256(doc)) == h:
		return doc, true
	}
	s.log.Error("a damaged document is put aside", zap.String("document", h.Short()))
	if err := os.Rename(s.path(h), s.path(h)+damaged); err != nil {
		s.log.Warn("put aside a damaged document", zap.Error(err))
	}
	return nil, false
}

// Sweep drops every document that is not in keep and was written before: what somebody had erased is gone with it. One
// that is younger may be about to be put in force.
func (s *Store) Sweep(keep map[alerts.Hash]bool, before time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	list, _ := os.ReadDir(s.dir) // no folder: no documents
	for _, f := range list {
		var h alerts.Hash
		name, _, _ := strings.Cut(f.Name(), ".")
		err := h.UnmarshalText([]byte(name))
		if left := strings.HasPrefix(f.Name(), unwritten); !left && (err != nil || keep[h] && !strings.HasSuffix(f.Name(), damaged)) {
			continue
		}
		if info, err := f.Info(); err != nil || !info.ModTime().Before(before) {
			continue
		}
		if err := os.Remove(filepath.Join(s.dir, f.Name())); err != nil {
			s.log.Warn("drop a document", zap.Error(err))
		}
	}
}

// Drop deletes one document, whole or damaged, now. An error means that it may still be there.
func (s *Store) Drop(h alerts.Hash) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, path := range []string{s.path(h), s.path(h) + damaged} {
		if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}

// All names the documents that are here, and since when each is.
func (s *Store) All() map[alerts.Hash]time.Time {
	out := map[alerts.Hash]time.Time{}
	list, _ := os.ReadDir(s.dir) // no folder: no documents
	for _, f := range list {
		var h alerts.Hash
		name, whole := strings.CutSuffix(f.Name(), extension)
		if info, err := f.Info(); err == nil && whole && h.UnmarshalText([]byte(name)) == nil && !h.IsZero() {
			out[h] = info.ModTime()
		}
	}
	return out
}
