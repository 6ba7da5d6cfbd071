package disk

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"
)

// Level grades the free space on a station's disk.
type Level string

// The levels, from good to bad.
const (
	Roomy Level = "roomy"
	Low   Level = "low"      // reported by /readyz, /metrics and hive status: free some space
	Shed  Level = "shed"     // positions and routine log lines are dropped
	Yield Level = "yielding" // a leader transfers leadership to a voter with more space
)

// Levels lists all levels, from good to bad.
var Levels = []Level{Roomy, Low, Shed, Yield}

// Thresholds in bytes. On a small disk the share of its size (percent) applies instead.
const (
	LowBelow, lowShare     = 1 << 30, 10     // months of alerts: time to send somebody
	ShedBelow, shedShare   = 256 << 20, 5    // weeks, if nothing else writes to the disk
	YieldBelow, yieldShare = 64 << 20, 2     // a runaway log fills this within hours
	BallastSize            = 16 << 20        // about 5,000 alerts in pending set, record and raft log
	checkInterval          = 2 * time.Second // notices a runaway log of 30 MB/s before it has crossed a whole level
)

// ballastFile reserves space on the disk that no other program can take.
const ballastFile = "ballast"

// Disk is the disk that a station's stores share. A nil *Disk has no faults and no ballast.
type Disk struct {
	dir    string
	faults *Faults
	log    *zap.Logger
	failed atomic.Uint64 // number of failed writes
	wrote  sync.Map      // Op → time.Time: when a store last began a write

	mu      sync.Mutex
	space   Space
	ballast bool // the file exists

	stop chan struct{}
	done chan struct{}
}

// Space is the state of a station's disk.
type Space struct {
	Free    uint64 // bytes
	Level   Level
	Ballast bool   // the ballast file exists
	Failed  uint64 // failed writes since the start
}

// WithFaults returns a disk with faults and without ballast, for tests of a single store. It needs no Close.
func WithFaults(faults *Faults) *Disk { return &Disk{faults: faults, log: zap.NewNop()} }

// Open monitors the disk that holds dir, until Close.
func Open(dir string, faults *Faults, log *zap.Logger) *Disk {
	d := &Disk{dir: dir, faults: faults, log: log, stop: make(chan struct{}), done: make(chan struct{})}
	d.ballast = reserved(filepath.Join(dir, ballastFile)) >= faults.ballast() // also where there is no space to create it again
	d.check()
	go d.run()
	return d
}

func (d *Disk) run() {
	defer close(d.done)
	tick := time.NewTicker(checkInterval)
	defer tick.Stop()
	for {
		select {
		case <-d.stop:
			return
		case <-tick.C:
			d.check()
		}
	}
}

// Close stops the monitoring. It does not wait for a disk that hangs.
func (d *Disk) Close() error {
	close(d.stop)
	late := time.NewTimer(CloseTimeout)
	defer late.Stop()
	select {
	case <-d.done:
		return nil
	case <-late.C:
		return ErrHangs
	}
}

// Space returns the state at the last check.
func (d *Disk) Space() Space {
	if d == nil {
		return Space{Level: Roomy}
	}
	if d.stop == nil { // a disk of WithFaults is not monitored
		d.check()
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	s := d.space
	s.Ballast, s.Failed = d.ballast, d.failed.Load()
	return s
}

// Fits reports whether size more bytes leave the disk above the Shed level, and how many are free now.
func (d *Disk) Fits(size int64) (fits bool, free uint64) {
	if d == nil {
		return true, 0
	}
	free, total, err := d.measure()
	if err != nil {
		return true, 0 // the write itself will report it
	}
	if uint64(size) > free {
		return false, free
	}
	level := levelOf(free-uint64(size), total)
	return level == Roomy || level == Low, free
}

// check measures the free space, logs a change of level, and creates the ballast again when there is space.
func (d *Disk) check() {
	free, total, err := d.measure()
	if err != nil {
		d.log.Debug("free space unknown", zap.Error(err))
		return
	}
	level := levelOf(free, total)
	d.mu.Lock()
	was := d.space.Level
	d.space.Free, d.space.Level = free, level
	fits := d.dir != "" && !d.ballast && free > uint64(d.faults.ballast())+threshold(YieldBelow, yieldShare, total)
	d.mu.Unlock()
	if was != level && (was != "" || level != Roomy) {
		d.log.Warn("disk space level changed", zap.String("level", string(level)), zap.String("previous", string(was)), zap.Uint64("free", free))
	}
	if fits {
		d.restoreBallast()
	}
}

func (d *Disk) measure() (free, total uint64, err error) {
	if d.faults != nil && d.faults.Free != nil {
		return d.faults.Free(), 1 << 60, nil
	}
	return freeSpace(d.dir)
}

func levelOf(free, total uint64) Level {
	switch {
	case free < threshold(YieldBelow, yieldShare, total):
		return Yield
	case free < threshold(ShedBelow, shedShare, total):
		return Shed
	case free < threshold(LowBelow, lowShare, total):
		return Low
	}
	return Roomy
}

func threshold(below, share, total uint64) uint64 { return min(below, total/100*share) }

// restoreBallast creates the ballast file, unless it exists.
func (d *Disk) restoreBallast() {
	path := filepath.Join(d.dir, ballastFile)
	err := allocateFile(path, d.faults.ballast())
	if err != nil {
		os.Remove(path) // an incomplete one would only take space
		d.log.Warn("ballast not created", zap.Error(err))
		return
	}
	d.mu.Lock()
	d.ballast = true
	d.mu.Unlock()
}

// allocateFile allocates the blocks: a sparse file would reserve nothing.
func allocateFile(path string, size int64) error {
	f, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return err
	}
	err = reserve(f, size)
	if errors.Is(err, errors.ErrUnsupported) {
		_, err = f.WriteAt(make([]byte, size), 0)
	}
	return errors.Join(err, f.Close())
}

// releaseBallast deletes the ballast file; false: there is none.
func (d *Disk) releaseBallast() bool {
	if d == nil {
		return false
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if !d.ballast {
		return false
	}
	err := os.Remove(filepath.Join(d.dir, ballastFile))
	if errors.Is(err, fs.ErrNotExist) { // an operator deleted it
		d.ballast = false
		return false
	}
	if err != nil {
		d.log.Error("ballast not released", zap.Error(err))
		return false
	}
	d.ballast = false
	d.log.Warn("disk full, ballast released")
	return true
}

func (d *Disk) before(op Op) error {
	if d == nil {
		return nil
	}
	err := d.faults.before(op)
	if op.Kind == OpWrite {
		d.wrote.Store(op, time.Now())
	}
	return err
}

// AwaitWriter waits until the writer of a store that is closing is done. It returns ErrHangs if the store begins no write for
// CloseTimeout. A writer needs several writes to finish, so a limit on their sum would take a slow disk for one that hangs.
func (d *Disk) AwaitWriter(store, cell string, done <-chan struct{}) error {
	for wait := CloseTimeout; wait > 0; wait = CloseTimeout - time.Since(d.lastWrite(store, cell)) {
		select {
		case <-done:
			return nil
		case <-time.After(wait):
		}
	}
	return ErrHangs
}

func (d *Disk) lastWrite(store, cell string) time.Time {
	if d == nil {
		return time.Time{}
	}
	last, _ := d.wrote.Load(Op{Store: store, Cell: cell, Kind: OpWrite})
	at, _ := last.(time.Time)
	return at
}

func (d *Disk) countFailure(err error) {
	if d != nil && err != nil {
		d.failed.Add(1)
	}
}
