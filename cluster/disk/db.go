package disk

import (
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"runtime/debug"
	"sync/atomic"
	"syscall"
	"time"

	"go.etcd.io/bbolt"
	berrors "go.etcd.io/bbolt/errors"
)

const (
	// lockTimeout is how long to wait for another process to release a file: it may be just ending.
	lockTimeout = 2 * time.Second
	// CloseTimeout is how long Close waits for one write. It is much shorter than the time a service has to stop.
	CloseTimeout = 5 * time.Second
)

var (
	// ErrDamaged says that a file, or a page of it, is corrupt or cannot be read.
	ErrDamaged = errors.New("damaged or unreadable")
	// ErrInUse says that another process has the file open.
	ErrInUse = errors.New("another process has it open")
	// ErrHangs says that the disk did not answer in time.
	ErrHangs = errors.New("the disk does not respond")
	// ErrInDoubt says that a transaction failed and is in the file all the same, as when its last fsync fails. A power
	// cut may still undo it. Whoever writes next must leave the file right in both cases.
	ErrInDoubt = errors.New("a failed write may have taken effect")
)

// DB is a bbolt file. It is safe for concurrent use.
type DB struct {
	d            *Disk
	op           Op
	path         string
	db           *bbolt.DB
	closeTimeout time.Duration // for Close
	broken       atomic.Bool   // a write met an unreadable page: bbolt may hold its lock for ever
	inDoubt      atomic.Bool   // see ErrInDoubt; until a transaction succeeds
	readers      atomic.Int64  // calls of View that may have a transaction

	refresh refresher
}

// Open opens a file, or creates it with these buckets. A file that has them is not written to, so that a station can
// start on a full disk. It returns ErrDamaged, ErrInUse, or the disk's error.
func (d *Disk) Open(store, cell, path string, buckets ...[]byte) (*DB, error) {
	b := &DB{d: d, op: Op{Store: store, Cell: cell}, closeTimeout: CloseTimeout, refresh: refresher{open: openDirect}}
	if err := b.before(OpOpen); err != nil {
		return nil, fmt.Errorf("open %s: %w", path, err)
	}
	if err := b.open(path, false); err != nil {
		return nil, err
	}
	if err := classify(b.createBuckets(buckets)); err != nil {
		return nil, errors.Join(fmt.Errorf("prepare %s: %w", path, err), b.Close())
	}
	// Without this a power cut may remove the file, although its content was fsynced. It is needed for existing files
	// as well: whoever created them may have failed just before it.
	if err := SyncDir(filepath.Dir(path)); err != nil {
		return nil, errors.Join(fmt.Errorf("open %s: %w", path, err), b.Close())
	}
	return b, nil
}

// OpenReadOnly opens a file for reading, as on a disk that takes no writes.
func (d *Disk) OpenReadOnly(store, cell, path string) (*DB, error) {
	b := &DB{d: d, op: Op{Store: store, Cell: cell}, closeTimeout: CloseTimeout, refresh: refresher{open: openDirect}}
	if err := b.before(OpRead); err != nil {
		return nil, err
	}
	if _, err := os.Stat(path); err != nil {
		return nil, err
	}
	return b, b.open(path, true)
}

func (b *DB) open(path string, readOnly bool) error {
	b.path = path
	var file *os.File
	openFile := func(name string, flag int, mode os.FileMode) (_ *os.File, err error) {
		file, err = os.OpenFile(name, flag, mode)
		return file, err
	}
	// The free list is stored in the file. If bbolt had to rebuild it, it would read every page in a goroutine of its
	// own, where a damaged one ends the process.
	open := func(readOnly bool) error {
		return Guarded(func() (err error) {
			b.db, err = bbolt.Open(path, 0o600, &bbolt.Options{
				Timeout: lockTimeout, FreelistType: bbolt.FreelistMapType, ReadOnly: readOnly, OpenFile: openFile,
			})
			return err
		})
	}
	info, err := os.Stat(path)
	if err == nil && info.Size() > 0 {
		// Open it read-only first: then nobody writes while checkFile reads it, and bbolt does not load the free list
		// yet, for which a damaged file could make it allocate all memory.
		if err = open(true); err == nil {
			if err = checkFile(path); err != nil || !readOnly {
				err = errors.Join(err, unlock(file), b.db.Close())
			}
		}
	} else if errors.Is(err, os.ErrNotExist) {
		err = nil
	}
	if err == nil && !readOnly {
		err = open(false)
	}
	if err == nil {
		return nil
	}
	return fmt.Errorf("open %s: %w", path, classify(err))
}

// classify returns errors of the disk as they are, and marks what bbolt says of the content as ErrDamaged.
func classify(err error) error {
	var disk syscall.Errno
	switch {
	case errors.Is(err, berrors.ErrTimeout):
		return ErrInUse
	case err == nil, errors.As(err, &disk), errors.Is(err, ErrDamaged), errors.Is(err, ErrHangs):
		return err
	}
	return fmt.Errorf("%w: %w", ErrDamaged, err)
}

func (b *DB) createBuckets(buckets [][]byte) error {
	missing := false
	err := b.View(func(tx *bbolt.Tx) error {
		for _, name := range buckets {
			missing = missing || tx.Bucket(name) == nil
		}
		return nil
	})
	if err != nil || !missing {
		return err
	}
	return b.Update(func(tx *bbolt.Tx) error {
		for _, name := range buckets {
			if _, err := tx.CreateBucketIfNotExists(name); err != nil {
				return err
			}
		}
		return nil
	})
}

func (b *DB) before(do OpKind) error {
	op := b.op
	op.Kind = do
	return b.d.before(op)
}

// Update runs one transaction; it is on disk when nil is returned. On a full disk it releases the ballast and tries
// again. The error wraps ErrInDoubt if this or an earlier transaction since the last success may have taken effect.
func (b *DB) Update(f func(*bbolt.Tx) error) error {
	err := b.update(f)
	if errors.Is(err, syscall.ENOSPC) && b.d.releaseBallast() {
		err = b.update(f)
	}
	if err != nil && b.inDoubt.Load() {
		return fmt.Errorf("%w: %w", ErrInDoubt, err)
	}
	return err
}

func (b *DB) update(f func(*bbolt.Tx) error) error {
	if b.broken.Load() {
		return fmt.Errorf("%w: an earlier write met an unreadable page", ErrDamaged)
	}
	err := b.before(OpWrite)
	if err == nil {
		err = b.commit(f)
	}
	if errors.Is(err, ErrDamaged) {
		b.broken.Store(true)
	}
	b.d.countFailure(err)
	return err
}

// commit runs a transaction, and notes whether it is in doubt.
func (b *DB) commit(f func(*bbolt.Tx) error) error {
	id := math.MaxInt
	err := Guarded(func() error {
		return b.db.Update(func(tx *bbolt.Tx) error { id = tx.ID(); return f(tx) })
	})
	if err == nil {
		err = b.d.committed(b.op)
	}
	if err == nil {
		b.inDoubt.Store(false)
	} else if !errors.Is(err, ErrDamaged) && b.mayHave(id) { // nothing more is written to a damaged file
		b.inDoubt.Store(true)
	}
	return err
}

// mayHave reports whether readers see a transaction, or nothing can be read.
func (b *DB) mayHave(id int) (has bool) {
	err := Guarded(func() error {
		return b.db.View(func(tx *bbolt.Tx) error { has = tx.ID() >= id; return nil })
	})
	return has || err != nil
}

// View runs a read-only transaction.
func (b *DB) View(f func(*bbolt.Tx) error) error {
	if err := b.before(OpRead); err != nil {
		return err
	}
	b.readers.Add(1)
	defer b.readers.Add(-1)
	return Guarded(func() error { return b.db.View(f) })
}

// Close closes the file. It does not wait for a file with an unreadable page, and gives up on a disk that hangs after
// CloseTimeout, with ErrHangs.
func (b *DB) Close() error {
	if b.broken.Load() {
		return nil
	}
	done := make(chan error, 1)
	go func() {
		b.refresh.wg.Wait()
		done <- Guarded(b.db.Close)
	}()
	late := time.NewTimer(b.closeTimeout)
	defer late.Stop()
	select {
	case err := <-done:
		return err
	case <-late.C:
		return fmt.Errorf("close %s: %w", b.op.Store, ErrHangs)
	}
}

// Rename renames the open file durably. It may not run beside Refresh.
func (b *DB) Rename(to string) error {
	err := Rename(b.path, to)
	if err == nil {
		b.path = to
	}
	return err
}

// Bolt returns the bbolt database, for tests.
func (b *DB) Bolt() *bbolt.DB { return b.db }

// Guarded runs f and returns ErrDamaged where bbolt would end the process: for the fault that a bad sector causes in
// its memory map, and the panic that a corrupt page causes.
func Guarded(f func() error) (err error) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("%w: %v", ErrDamaged, p)
		}
	}()
	return f()
}

// SetAside renames a damaged file or folder and returns its new path beside the old one.
func SetAside(path string) (aside string, err error) {
	aside = fmt.Sprintf("%s.damaged-%d", path, time.Now().UnixNano())
	if err := os.Rename(path, aside); err != nil {
		return "", err
	}
	return aside, SyncDir(filepath.Dir(path))
}

// Rename renames a file durably.
func Rename(from, to string) error {
	if err := os.Rename(from, to); err != nil {
		return err
	}
	return SyncDir(filepath.Dir(to))
}

// MakeDir creates a folder and its parents durably.
func MakeDir(dir string) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	// The folders above existed before the station.
	for range createdDirLevels {
		dir = filepath.Dir(dir)
		if err := SyncDir(dir); errors.Is(err, os.ErrPermission) {
			return nil // not created by this station
		} else if err != nil {
			return err
		}
	}
	return nil
}

// createdDirLevels is the depth of the folders that a station creates: cells, one of them, an epoch.
const createdDirLevels = 3

// SyncDir makes the names in a folder durable.
func SyncDir(dir string) error {
	f, err := os.Open(dir)
	if err != nil {
		return err
	}
	return errors.Join(f.Sync(), f.Close())
}

// ReadOnly reports whether the file was opened by OpenReadOnly.
func (b *DB) ReadOnly() bool { return b.db.IsReadOnly() }
