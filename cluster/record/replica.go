package record

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
)

// replicaCheckInterval is how often a missing replica is tried again.
const replicaCheckInterval = time.Second

// shutdownGrace is how long the leader loop has to finish before raft shuts down. raft never answers a request that
// its state machine has not reached by then, and the loop would wait for ever.
const shutdownGrace = time.Second

// replica is this station's raft node for one epoch, with all that depends on it. The record outlives it: a new
// epoch, or a recovered disk, gets a new replica.
type replica struct {
	*Cell
	epoch     epoch
	dir       string
	logs      *logStore
	streams   *streamLayer
	transport *raft.NetworkTransport
	progress  *progressTracker
	fsm       *fsm
	snapshots *snapshotStore
	raft      *raft.Raft // nil if its store could not be opened: this station still follows the record

	ctx            context.Context // ends with the replica or the cell
	cancel         context.CancelFunc
	tasks          sync.WaitGroup
	leaderLoopDone chan struct{} // closed when the leader loop sends raft no more requests

	mu            sync.Mutex                     // guards the rest
	failErr       error                          // why raft stopped
	muted         atomic.Bool                    // silences raft's logger after that
	leaveRequests map[alerts.StationID]time.Time // stations that want to leave for good, and when they last asked
}

// openReplica always returns a replica. If raft does not start, the station still follows the record, and Status
// reports the error.
func (c *Cell) openReplica() *replica {
	e := c.fold.Epoch()
	r := &replica{Cell: c, epoch: e, dir: filepath.Join(c.cfg.Dir, e.dirName()), streams: newStreamLayer(c, e)}
	r.ctx, r.cancel = context.WithCancel(c.ctx)
	err := c.store.Err()
	if err == nil {
		err = r.openRaft()
	}
	if err != nil {
		r.fail(fmt.Errorf("raft did not start: %w", err))
	}
	if r.raft != nil {
		r.leaderLoopDone = make(chan struct{})
		r.tasks.Go(func() {
			defer close(r.leaderLoopDone)
			(&leaderLoop{replica: r, heldSince: map[alerts.Hash]time.Time{}}).run()
		})
		r.tasks.Go(newAutopilot(r).run)
		r.tasks.Go(r.watchLeaderExit)
		r.tasks.Go(r.detectSlowLinks)
		r.tasks.Go(r.snapshotAfterBursts)
	}
	return r
}

// openRaft starts raft. It returns an error for a damaged log, which must not keep the station from its alarms: a
// voter that lost its log may not vote, but can follow.
func (r *replica) openRaft() (err error) {
	if r.logs, err = openLogStore(r.cfg.Disk, r.cfg.Cell, r.dir, r.voterMarker(), r.fail); err != nil {
		return err
	}
	log := newRaftLogger(r.log, &r.muted)
	conf := r.profile().raftConfig(raft.ServerID(r.cfg.Self))
	conf.Logger = log
	if r.snapshots, err = openSnapshots(r.dir, r.fold.checkSnapshot, log); err != nil {
		return err
	}
	r.transport = raft.NewNetworkTransportWithConfig(&raft.NetworkTransportConfig{
		Stream: r.streams, MaxPool: poolSize, Timeout: r.cfg.Links.timeout(), Logger: log, MsgpackUseNewTimeFormat: true,
	})
	r.progress = newProgressTracker(r.transport, r.cfg.Links.timeout(), r.isMetered)
	if err := r.bootstrap(conf, r.snapshots); err != nil {
		return err
	}
	r.fsm = newFSM(r)
	err = disk.Guarded(func() (err error) { // it panics at a log that it cannot read
		r.raft, err = raft.NewRaft(conf, r.fsm, answeringLogStore{r.logs, r.transport}, r.logs, r.snapshots, r.progress)
		return err
	})
	switch startErr := r.logs.startErr.Load(); {
	case err != nil && r.logs.corrupt.Load() != nil:
		err = r.voterMarker().setLost(err)
	case err != nil && startErr != nil: // raft panics here as well, but nothing is damaged: the disk took no write
		err = *startErr
	}
	r.logs.parkOnError.Store(true) // from now on raft's own goroutines use the store
	return err
}

// voterMarker lies beside the replica's folder, so that it survives whatever removes that.
func (r *replica) voterMarker() voterMarker {
	of := "first"
	if r.dir != r.cfg.Dir {
		of = filepath.Base(r.dir)
	}
	return voterMarker(r.cfg.Dir + "." + of + ".voter")
}

// recoverable reports whether raft may start again after err, once the disk works.
func recoverable(err error) bool {
	return !errors.Is(err, errVoterStateLost) && !errors.Is(err, errCorrupt) && !errors.Is(err, disk.ErrDamaged)
}

// bootstrap writes the initial configuration at a founder. It is the same at each, so it does not matter who starts
// first.
func (r *replica) bootstrap(conf *raft.Config, snaps raft.SnapshotStore) error {
	had, err := raft.HasExistingState(r.logs, r.logs, snaps)
	founders := r.founders()
	if err != nil || had || !slices.Contains(founders, r.cfg.Self) {
		return err
	}
	var first raft.Configuration
	for _, s := range founders {
		first.Servers = append(first.Servers, raft.Server{ID: raft.ServerID(s), Address: raft.ServerAddress(s)})
	}
	return raft.BootstrapCluster(conf, r.logs, r.logs, snaps, r.transport, first)
}

// fail takes raft off the network: a leader whose store does not answer would still send heartbeats. raft itself may
// call it.
func (r *replica) fail(err error) {
	r.mu.Lock()
	first := r.failErr == nil
	if first {
		r.failErr = err
	}
	r.mu.Unlock()
	if !first {
		return
	}
	r.muted.Store(true)
	r.log.Error("raft stopped: this station neither votes nor leads in this cell", zap.Error(err))
	r.closeTransport()
	if r.raft != nil && !recoverable(err) { // logs or votes that it had acknowledged are lost
		r.log.Error("raft state lost: this station no longer votes in this epoch", zap.Error(r.voterMarker().setLost(err)))
	}
}

// failure returns why raft was taken off the network, or nil.
func (r *replica) failure() error {
	if r == nil {
		return nil
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.failErr
}

func (r *replica) closeTransport() {
	if r.transport != nil {
		r.transport.Close()
		r.transport.CloseStreams()
	}
	if r.progress != nil {
		r.progress.closePipelines()
	}
	r.streams.Close()
}

// close stops raft and all that depends on it.
func (r *replica) close() error {
	r.cancel()
	var err error
	if r.raft != nil {
		select {
		case <-r.leaderLoopDone:
		case <-time.After(shutdownGrace):
		}
		end := r.raft.Shutdown()
		r.logs.Release()
		r.closeTransport() // else raft waits for its open requests, over links that may be down
		err = end.Error()
	}
	r.tasks.Wait()
	r.streams.Close()
	if r.logs != nil {
		err = errors.Join(err, r.logs.Close())
	}
	return err
}

// Err returns why the record is halted or raft stopped, or nil.
func (r *replica) Err() error {
	if err := r.fold.Err(); err != nil {
		return err
	}
	return r.failure()
}

// replica returns the current one; nil while it is replaced, and where this station does not vote.
func (c *Cell) replica() *replica { return c.activeReplica.Load() }

// restartReplica has superviseReplica replace the replica.
func (c *Cell) restartReplica() {
	select {
	case c.restartAsked <- struct{}{}:
	default:
	}
}

// superviseReplica keeps a replica of the record's epoch running, restarts it on request, and requeues events of
// dropped entries.
func (c *Cell) superviseReplica() {
	tick := time.NewTicker(replicaCheckInterval)
	defer tick.Stop()
	for {
		var changed <-chan struct{}
		if c.replica() == nil && c.votingAllowed.Load() {
			changed = c.fold.Changed() // the record may reach the start of its epoch
			c.startReplica()
		}
		again := false
		select {
		case <-c.ctx.Done():
			return
		case <-c.restartAsked:
			again = true
		case <-changed:
		case <-tick.C:
			if err := c.fold.RequeueDropped(); err != nil {
				c.log.Warn("events of dropped entries not requeued yet", zap.Error(err))
			}
		}
		if r := c.replica(); r != nil && (again || r.epoch.id != c.fold.Epoch().id) {
			c.replaceReplica(r)
		}
	}
}

// replaceReplica starts a new replica in the place of r. No epoch may be adopted meanwhile, since that reads r's log.
func (c *Cell) replaceReplica(r *replica) {
	c.epochMu.Lock()
	defer c.epochMu.Unlock()
	c.activeReplica.Store(nil)
	if err := r.close(); err != nil {
		c.log.Warn("close the replica", zap.Error(err))
	}
	c.startReplica()
}

// startReplica starts a replica if this station may vote and its copy has reached the start of the epoch: whoever
// votes must be able to lead.
func (c *Cell) startReplica() {
	if !c.votingAllowed.Load() || !c.fold.ReachedEpochBase() {
		return
	}
	c.activeReplica.Store(c.openReplica())
	if err := c.removeOldReplicas(); err != nil {
		c.log.Warn("remove raft files of former epochs", zap.Error(err))
	}
}

// dirName is the folder of the epoch's raft files below the record's own. The first epoch uses the record's own.
func (e epoch) dirName() string {
	if len(e.raw) == 0 {
		return "."
	}
	return fmt.Sprintf("%s%d-%x", epochDirPrefix, e.Number, e.id[:4])
}

const epochDirPrefix = "epoch-"

// removeOldReplicas deletes raft's files of other epochs. Their events were requeued.
func (c *Cell) removeOldReplicas() error {
	e := c.fold.Epoch()
	old, err := disk.Glob(c.cfg.Dir, epochDirPrefix+"*")
	if err != nil {
		return err
	}
	if len(e.raw) > 0 {
		for _, name := range []string{logsFile, logsBehindFile, journalFile, "vote", "snapshots"} {
			old = append(old, filepath.Join(c.cfg.Dir, name))
		}
	}
	if r := c.replica(); r != nil && r.raft != nil { // raft has started: its own files show from now on that this station votes
		old = append(old, filepath.Join(c.cfg.Dir, restoredFile))
	}
	var errs []error
	for _, path := range old {
		if filepath.Base(path) != e.dirName() {
			errs = append(errs, os.RemoveAll(path))
		}
	}
	return errors.Join(errs...)
}
