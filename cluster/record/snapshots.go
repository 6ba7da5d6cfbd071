package record

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	"go.uber.org/zap"

	"hivemesh/cluster/disk"
)

const (
	// sumFile lies in a snapshot's folder and holds the hash of metaFile. raft keeps a checksum of the state but none
	// of the metadata, and would believe a wrong index or configuration.
	sumFile      = "meta.sum"
	metaFile     = "meta.json" // raft's name
	snapshotsDir = "snapshots" // raft's name

	// scrubSnapshotRounds is how often, in scrub rounds, the snapshots are read: every hour.
	scrubSnapshotRounds = 60

	// snapshotEntries is after how many entries a snapshot is due: a start then reads some five megabytes of raft's log.
	snapshotEntries = 8192
	snapshotCheck   = 5 * time.Second
)

// snapshotAfterBursts takes a snapshot when one is due. At a start raft reads all logs since the last one into memory, and by
// itself it counts logs every few minutes; in a burst each holds many entries. A single voter is left to raft: its snapshot is a
// copy of the whole record.
func (r *replica) snapshotAfterBursts() {
	tick := time.NewTicker(snapshotCheck)
	defer tick.Stop()
	for {
		select {
		case <-r.ctx.Done():
			return
		case <-tick.C:
		}
		if m := r.fsm; r.Err() == nil && m.appliedIndex.Load() >= m.snapshotAt.Load()+snapshotEntries && m.upToDate() && !m.onlyVoter() {
			_ = r.raft.Snapshot().Error() // raft logs a failure; the logs stay until one succeeds
		}
	}
}

// snapshotStore is raft's file snapshot store, but it lists only snapshots with valid metadata. An unfinished one is
// no loss: raft drops logs only after a snapshot is complete.
type snapshotStore struct {
	*raft.FileSnapshotStore
	dir         string
	checkHeader func(begin []byte) error // whether this station has the entries that a snapshot covers
	mu          sync.Mutex               // held while a snapshot is finished, or all are scrubbed
}

func openSnapshots(dir string, holds func([]byte) error, log hclog.Logger) (*snapshotStore, error) {
	s, err := raft.NewFileSnapshotStoreWithLogger(dir, keepSnapshots, log)
	return &snapshotStore{FileSnapshotStore: s, dir: dir, checkHeader: holds}, err
}

// Create implements raft.SnapshotStore.
func (s *snapshotStore) Create(v raft.SnapshotVersion, index, term uint64, conf raft.Configuration, confIndex uint64, trans raft.Transport) (raft.SnapshotSink, error) {
	sink, err := s.FileSnapshotStore.Create(v, index, term, conf, confIndex, trans)
	if err != nil {
		return nil, err
	}
	return &snapshotSink{SnapshotSink: sink, store: s}, nil
}

// List implements raft.SnapshotStore: valid snapshots, the newest first.
func (s *snapshotStore) List() (out []*raft.SnapshotMeta, err error) {
	all, err := s.FileSnapshotStore.List()
	for _, m := range all {
		if s.verify(m.ID) == nil {
			out = append(out, m)
		}
	}
	return out, err
}

func (s *snapshotStore) metaSum(id string) (string, error) {
	b, err := os.ReadFile(filepath.Join(s.dir, snapshotsDir, id, metaFile))
	return fmt.Sprintf("%x\n", sha256.Sum256(b)), err
}

// verify checks the metadata of a snapshot.
func (s *snapshotStore) verify(id string) error {
	want, err := os.ReadFile(filepath.Join(s.dir, snapshotsDir, id, sumFile))
	if err != nil {
		return err
	}
	if have, err := s.metaSum(id); err != nil || have != string(want) {
		return errors.Join(fmt.Errorf("snapshot %s: %w", id, errCorrupt), err)
	}
	return nil
}

// scrub reads all snapshots, sets damaged ones aside, and returns their number.
func (s *snapshotStore) scrub(log *zap.Logger) (damaged int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	all, err := os.ReadDir(filepath.Join(s.dir, snapshotsDir)) // List omits those that raft cannot read
	if err != nil {
		return 0
	}
	for _, d := range all {
		id := d.Name()
		if !d.IsDir() || strings.HasSuffix(id, ".tmp") { // unfinished
			continue
		}
		err := s.verify(id)
		if err == nil {
			_, state, bad := s.Open(id) // raft verifies its checksum
			if err = bad; bad == nil {
				err = state.Close()
			}
		}
		if err == nil {
			continue
		}
		damaged++
		aside := filepath.Join(s.dir, fmt.Sprintf("snapshot-%s.damaged-%d", id, time.Now().UnixNano()))
		moved := disk.Rename(filepath.Join(s.dir, snapshotsDir, id), aside)
		log.Error("damaged snapshot set aside", zap.String("snapshot", id), zap.NamedError("reason", err), zap.Error(moved))
	}
	return damaged
}

// snapshotSink finishes a snapshot with its sumFile, if this station has the entries that it covers.
type snapshotSink struct {
	raft.SnapshotSink
	store  *snapshotStore
	header []byte
}

// maxHeaderBytes is more than a snapshotHeader takes.
const maxHeaderBytes = 1 << 10

// Write implements raft.SnapshotSink.
func (k *snapshotSink) Write(b []byte) (int, error) {
	k.header = append(k.header, b[:min(len(b), maxHeaderBytes-len(k.header))]...)
	return k.SnapshotSink.Write(b)
}

// Close implements raft.SnapshotSink.
func (k *snapshotSink) Close() error {
	if err := k.store.checkHeader(k.header); err != nil {
		return errors.Join(err, k.Cancel())
	}
	k.store.mu.Lock()
	defer k.store.mu.Unlock()
	if err := k.SnapshotSink.Close(); err != nil {
		return err
	}
	sum, err := k.store.metaSum(k.ID())
	if err != nil {
		return err
	}
	dir := filepath.Join(k.store.dir, snapshotsDir, k.ID())
	f, err := os.OpenFile(filepath.Join(dir, sumFile), os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	_, err = f.WriteString(sum)
	return errors.Join(err, f.Sync(), f.Close(), disk.SyncDir(dir))
}
