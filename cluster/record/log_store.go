package record

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
)

// diskTimeout is how long one write may take. A leader whose disk hangs still sends heartbeats, so no other would be
// elected: after this time raft is taken off the network.
const diskTimeout = 3 * time.Second

var (
	// errNotFound must have this text: raft compares it.
	errNotFound = errors.New("not found")
	errClosing  = errors.New("log store is closing")
)

// logStore is raft's LogStore and StableStore. It never returns a failed write to raft, which would panic: it parks
// the calling goroutine and reports the failure once through onFailure.
type logStore struct {
	*logFiles
	hardState    *hardState
	marker       voterMarker
	participated bool                   // the marker is written; only raft's writer reads this
	corrupt      atomic.Pointer[uint64] // index of a log that cannot be read any more
	onFailure    func(error)
	released     chan struct{} // closed when parked goroutines may end
	release      sync.Once
	hangTimeout  time.Duration
	parkOnError  atomic.Bool           // set once raft runs: from then on no failure may reach it
	startErr     atomic.Pointer[error] // a write that failed before raft ran
}

var (
	_ raft.LogStore          = (*logStore)(nil)
	_ raft.MonotonicLogStore = (*logStore)(nil)
	_ raft.StableStore       = (*logStore)(nil)
)

// openLogStore opens raft's files in a folder. It returns errVoterStateLost when logs or votes that this station had
// acknowledged are gone, or the disk's error.
func openLogStore(d *disk.Disk, cell alerts.CellID, dir string, m voterMarker, onFailure func(error)) (*logStore, error) {
	took, lost := m.participated()
	if lost != nil {
		return nil, lost
	}
	if err := disk.MakeDir(dir); err != nil {
		return nil, err
	}
	vote := filepath.Join(dir, "vote")
	if took && (noLogs(dir) || missing(vote)) {
		return nil, m.setLost(errors.New("raft's files are missing"))
	}
	s := &logStore{marker: m, participated: took, onFailure: onFailure, released: make(chan struct{}), hangTimeout: diskTimeout}
	err := s.open(d, cell, dir, vote)
	if errors.Is(err, disk.ErrDamaged) && !took { // this station never voted: start with new files
		for _, path := range []string{filepath.Join(dir, logsFile), filepath.Join(dir, logsBehindFile), vote} {
			if _, bad := disk.SetAside(path); bad != nil && !errors.Is(bad, os.ErrNotExist) {
				return nil, errors.Join(err, bad)
			}
		}
		err = s.open(d, cell, dir, vote)
	}
	if errors.Is(err, disk.ErrDamaged) {
		err = m.setLost(err)
	}
	if err != nil {
		return nil, err
	}
	return s, nil
}

func missing(path string) bool { _, err := os.Stat(path); return errors.Is(err, os.ErrNotExist) }

func (s *logStore) open(d *disk.Disk, cell alerts.CellID, dir, vote string) (err error) {
	if s.logFiles, err = openLogFiles(d, cell, dir, s.onFailure); err != nil {
		return err
	}
	if s.hardState, err = openHardState(d, cell, vote); err != nil {
		return errors.Join(err, s.logFiles.Close())
	}
	if _, last := s.recent.bounds(); last > 0 && !s.participated {
		return errors.Join(fmt.Errorf("%w: raft logs without a voter marker", disk.ErrDamaged), s.hardState.slots.Close(), s.logFiles.Close())
	}
	return nil
}

// Release ends parked goroutines; raft is being shut down.
func (s *logStore) Release() { s.release.Do(func() { close(s.released) }) }

// Close may be called only after raft has ended.
func (s *logStore) Close() error {
	s.Release()
	return errors.Join(s.hardState.slots.Close(), s.logFiles.Close())
}

// write runs one write. It reports a hang, and parks the goroutine when the write fails; an error is returned only
// before raft runs and while the store closes.
func (s *logStore) write(what string, do func() error) error {
	watch := time.AfterFunc(s.hangTimeout, func() { s.onFailure(fmt.Errorf("%s: %w for %s", what, disk.ErrHangs, s.hangTimeout)) })
	err := s.markParticipated()
	if err == nil {
		err = do()
	}
	watch.Stop()
	return s.park(what, err)
}

// markParticipated writes the marker before this station acknowledges anything to other voters.
func (s *logStore) markParticipated() error {
	if s.participated {
		return nil
	}
	err := s.marker.setParticipated()
	s.participated = err == nil
	return err
}

// park blocks the goroutine until Release. Before raft runs it returns the error instead.
func (s *logStore) park(what string, err error) error {
	if err == nil {
		return nil
	}
	err = fmt.Errorf("%s: %w", what, err)
	if !s.parkOnError.Load() {
		s.startErr.Store(&err)
		return err
	}
	s.onFailure(err)
	<-s.released
	return errClosing
}

// IsMonotonic implements raft.MonotonicLogStore: raft must clear the log after it installs a snapshot.
func (s *logStore) IsMonotonic() bool { return true }

// FirstIndex implements raft.LogStore.
func (s *logStore) FirstIndex() (uint64, error) {
	first, _ := s.recent.bounds()
	return first, nil
}

// LastIndex implements raft.LogStore.
func (s *logStore) LastIndex() (uint64, error) {
	_, last := s.recent.bounds()
	return last, nil
}

// GetLog implements raft.LogStore. raft handles an error, except when it applies committed logs: there it would
// panic, so the goroutine is parked and then ended.
func (s *logStore) GetLog(index uint64, l *raft.Log) error {
	err := s.read(index, l)
	if errors.Is(err, errCorrupt) || errors.Is(err, disk.ErrDamaged) {
		s.corrupt.Store(&index)
	}
	if err == nil || !s.parkOnError.Load() || !inProcessLogs() {
		return err
	}
	s.park("read raft's log", err)
	runtime.Goexit()
	return nil
}

// inProcessLogs reports whether raft asks for a committed log to apply. It walks the stack, and is called only when a
// log cannot be read.
func inProcessLogs() bool {
	pcs := make([]uintptr, 32)
	frames := runtime.CallersFrames(pcs[:runtime.Callers(2, pcs)])
	for {
		f, more := frames.Next()
		if strings.HasSuffix(f.Function, ".processLogs") {
			return true
		}
		if !more {
			return false
		}
	}
}

// StoreLog implements raft.LogStore.
func (s *logStore) StoreLog(l *raft.Log) error { return s.StoreLogs([]*raft.Log{l}) }

// StoreLogs implements raft.LogStore.
func (s *logStore) StoreLogs(logs []*raft.Log) error {
	if len(logs) == 0 {
		return nil
	}
	return s.write("keep raft's log", func() error { return s.append(logs) })
}

// DeleteRange implements raft.LogStore.
func (s *logStore) DeleteRange(from, to uint64) error {
	return s.write("shorten raft's log", func() error { return s.delete(from, to) })
}

// Set implements raft.StableStore. raft panics on an error, so the goroutine is ended instead.
func (s *logStore) Set(k, v []byte) error {
	err := s.write("keep raft's term or vote", func() error { return s.hardState.set(string(k), v) })
	if errors.Is(err, errClosing) {
		runtime.Goexit()
	}
	return err
}

// Get implements raft.StableStore.
func (s *logStore) Get(k []byte) (v []byte, err error) { return s.hardState.get(string(k)) }

// SetUint64 implements raft.StableStore.
func (s *logStore) SetUint64(k []byte, v uint64) error { return s.Set(k, key(v)) }

// GetUint64 implements raft.StableStore.
func (s *logStore) GetUint64(k []byte) (uint64, error) {
	b, err := s.Get(k)
	if err != nil {
		return 0, err
	}
	if len(b) != 8 {
		return 0, fmt.Errorf("value of %q has %d bytes, want 8", k, len(b))
	}
	return binary.BigEndian.Uint64(b), nil
}

func key(i uint64) []byte { return binary.BigEndian.AppendUint64(nil, i) }

// logHeaderSize: checksum over the index and all that follows (4 bytes), term (8), type (1), time in nanoseconds (8),
// length of the extensions (4).
const logHeaderSize = 4 + 8 + 1 + 8 + 4

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

func logChecksum(index uint64, rest []byte) uint32 {
	return crc32.Update(crc32.Checksum(key(index), castagnoli), castagnoli, rest)
}

func encodeLog(l *raft.Log) []byte {
	b := make([]byte, 4, logHeaderSize+len(l.Extensions)+len(l.Data))
	b = binary.BigEndian.AppendUint64(b, l.Term)
	b = append(b, byte(l.Type))
	at := int64(0)
	if !l.AppendedAt.IsZero() {
		at = l.AppendedAt.UnixNano()
	}
	b = binary.BigEndian.AppendUint64(b, uint64(at))
	b = binary.BigEndian.AppendUint32(b, uint32(len(l.Extensions)))
	b = append(append(b, l.Extensions...), l.Data...)
	binary.BigEndian.PutUint32(b, logChecksum(l.Index, b[4:]))
	return b
}

// decodeLog copies b, which belongs to the transaction. Errors wrap errCorrupt.
func decodeLog(index uint64, b []byte, l *raft.Log) error {
	if len(b) < logHeaderSize || binary.BigEndian.Uint32(b) != logChecksum(index, b[4:]) {
		return fmt.Errorf("raft log %d: %w", index, errCorrupt)
	}
	ext, rest := uint64(binary.BigEndian.Uint32(b[21:])), b[logHeaderSize:]
	if ext > uint64(len(rest)) {
		return fmt.Errorf("raft log %d is truncated: %w", index, errCorrupt)
	}
	*l = raft.Log{Index: index, Term: binary.BigEndian.Uint64(b[4:]), Type: raft.LogType(b[12])}
	if at := int64(binary.BigEndian.Uint64(b[13:])); at != 0 {
		l.AppendedAt = time.Unix(0, at)
	}
	if ext > 0 {
		l.Extensions = append([]byte{}, rest[:ext]...)
	}
	l.Data = append([]byte{}, rest[ext:]...)
	return nil
}
