package mapfile

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/trust"
)

const (
	// pieceBytes is the size of the pieces that are hashed separately: the list for the longest map has 64 KB.
	pieceBytes = 256 << 10

	folder    = "map"
	whole     = ".pmtiles"
	partial   = ".part"
	listed    = ".pieces"
	unwritten = ".new-"
)

// ErrNoRoom says that the disk has no room for a map besides what alarms need.
var ErrNoRoom = errors.New("there is no room for the base map on this station's disk")

// Name identifies a map's file, as the record does.
type Name struct {
	SHA256 alerts.Hash
	Pieces alerts.Hash // hash of the list of the pieces' hashes
	Bytes  int64
}

func (n Name) pieces() int { return int((n.Bytes + pieceBytes - 1) / pieceBytes) }

// extent returns where a piece is in the file.
func (n Name) extent(piece int) (at int64, length int) {
	at = int64(piece) * pieceBytes
	return at, int(min(pieceBytes, n.Bytes-at))
}

// Store keeps base maps in a station's folder, as files named by their hash. It is safe for concurrent use.
type Store struct {
	dir   string
	whole string // extension of a complete file
	proto string // by which stations ask for these files
	disk  *disk.Disk
	log   *zap.Logger
	mu    sync.Mutex // held while a file is renamed or deleted
}

// OpenStore returns the store in a station's folder. It does not touch the disk before it is used.
func OpenStore(d *disk.Disk, dir string, log *zap.Logger) *Store {
	return &Store{dir: filepath.Join(dir, folder), whole: whole, proto: trust.ProtoMap, disk: d, log: log}
}

// OpenPackages is OpenStore for the packages of a release. They have a folder and a protocol of their own.
func OpenPackages(d *disk.Disk, dir string, log *zap.Logger) *Store {
	return &Store{dir: filepath.Join(dir, "packages"), whole: ".deb", proto: trust.ProtoPackages, disk: d, log: log}
}

func (s *Store) path(h alerts.Hash, extension string) string {
	return filepath.Join(s.dir, h.String()+extension)
}

// Room returns nil if the disk has room for size more bytes, else ErrNoRoom with the free space.
func (s *Store) Room(size int64) error {
	if fits, free := s.disk.Fits(size); !fits {
		return fmt.Errorf("%w: it takes %d MB, and %d MB are free, of which alarms keep %d", ErrNoRoom, size>>20+1, free>>20, disk.ShedBelow>>20)
	}
	return nil
}

// New creates an empty file, to be passed to Keep or Discard. Sweep deletes forgotten ones.
func (s *Store) New() (*os.File, error) {
	if err := disk.MakeDir(s.dir); err != nil {
		return nil, err
	}
	return os.CreateTemp(s.dir, unwritten+"*")
}

// Discard closes and deletes a file from New.
func (s *Store) Discard(f *os.File) {
	if err := errors.Join(f.Close(), os.Remove(f.Name())); err != nil && !errors.Is(err, fs.ErrNotExist) && !errors.Is(err, os.ErrClosed) {
		s.log.Warn("could not delete a temporary file", zap.Error(err))
	}
}

// Keep stores a file from New, on disk when it returns, and returns its name. The file is closed.
func (s *Store) Keep(f *os.File) (n Name, err error) {
	defer s.Discard(f) // does nothing if the file was renamed
	if _, err := f.Seek(0, io.SeekStart); err != nil {
		return n, err
	}
	all, list := sha256.New(), []byte(nil)
	for b := make([]byte, pieceBytes); ; {
		k, err := io.ReadFull(f, b)
		if k > 0 {
			sum := sha256.Sum256(b[:k])
			all.Write(b[:k])
			list, n.Bytes = append(list, sum[:]...), n.Bytes+int64(k)
		}
		if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
			break
		}
		if err != nil {
			return n, err
		}
	}
	n.SHA256, n.Pieces = alerts.Hash(all.Sum(nil)), sha256.Sum256(list)
	if err := f.Sync(); err != nil {
		return n, err
	}
	if err := disk.WriteFile(s.path(n.SHA256, listed), list, 0o600); err != nil {
		return n, err
	}
	return n, s.complete(f.Name(), n)
}

// complete renames a complete file to its final name.
func (s *Store) complete(from string, n Name) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	now := time.Now()
	return errors.Join(os.Chtimes(from, now, now), disk.Rename(from, s.path(n.SHA256, s.whole)))
}

// Has reports whether the complete map is here.
func (s *Store) Has(h alerts.Hash) bool {
	_, err := os.Stat(s.path(h, s.whole))
	return err == nil
}

// Open opens a complete map; if there is none, the error wraps fs.ErrNotExist.
func (s *Store) Open(h alerts.Hash) (*os.File, error) { return os.Open(s.path(h, s.whole)) }

// list returns the list of a map's pieces, if it is here.
func (s *Store) list(n Name) ([]byte, bool) {
	b, err := os.ReadFile(s.path(n.SHA256, listed))
	return b, err == nil && n.isPieceList(b)
}

// isPieceList reports whether b is the list of the map's pieces.
func (n Name) isPieceList(b []byte) bool {
	return len(b) == n.pieces()*sha256.Size && sha256.Sum256(b) == n.Pieces
}

// pieceMatches reports whether a piece has the hash in the list.
func pieceMatches(list []byte, piece int, b []byte) bool {
	sum := sha256.Sum256(b)
	return bytes.Equal(sum[:], list[piece*sha256.Size:(piece+1)*sha256.Size])
}

// openForFill opens a map for filling or repair, complete or partial.
func (s *Store) openForFill(n Name) (f *os.File, isWhole bool, err error) {
	if f, err = os.OpenFile(s.path(n.SHA256, s.whole), os.O_RDWR, 0); err == nil {
		return f, true, nil
	}
	f, err = os.OpenFile(s.path(n.SHA256, partial), os.O_RDWR|os.O_CREATE, 0o600)
	return f, false, err
}

// Sweep deletes old files, except those of maps in keep.
func (s *Store) Sweep(keep map[alerts.Hash]bool, before time.Time) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	var errs []error
	list, _ := os.ReadDir(s.dir) // on an error there is no folder, thus no map
	for _, f := range list {
		var h alerts.Hash
		if name, _, _ := strings.Cut(f.Name(), "."); h.UnmarshalText([]byte(name)) == nil && keep[h] {
			continue
		}
		if info, err := f.Info(); err == nil && info.ModTime().Before(before) {
			errs = append(errs, os.Remove(filepath.Join(s.dir, f.Name())))
		}
	}
	return errors.Join(errs...)
}
