package cluster

import (
	"cmp"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/record"
)

// reconcileEvery is how often a station checks that it follows the right records; a change of the directory wakes it at
// once.
const reconcileEvery = time.Second

// recordRole is this station's role in a cell's record.
type recordRole int

const (
	noRecord     recordRole = iota
	roleFollower            // reads it
	roleVoter               // may become a voter: it belongs to the cell, or is still a voter of it
)

// Directory returns the county's directory from the home cell's record; nil while that has none.
func (c *Peer) Directory() *alerts.Directory { return c.directory.Load() }

// HomeCell returns the cell that every station follows.
func (c *Peer) HomeCell() alerts.CellID { return c.cfg.Home.ID }

// CellOf returns the cell that a station belongs to now.
func (c *Peer) CellOf(s alerts.StationID) alerts.CellID {
	who, _ := c.cfg.Keyring.Who(s)
	return c.Directory().CellOf(s, who.Cell, c.cfg.Home.ID)
}

// OwnCell returns the cell that this station belongs to now.
func (c *Peer) OwnCell() alerts.CellID { return c.CellOf(c.cfg.Identity.Station) }

// Cells returns the cells followed here, this station's own first.
func (c *Peer) Cells() []alerts.CellID {
	return c.ownFirst(func() []alerts.CellID { return slices.Collect(maps.Keys(c.cells)) })
}

// Arriving returns the cells whose records are still being fetched. Until they are complete, these cells count as not
// followed.
func (c *Peer) Arriving() []alerts.CellID {
	return c.ownFirst(func() []alerts.CellID { return slices.Collect(maps.Keys(c.arriving)) })
}

// recordCells returns the cells with a record here, complete or still being fetched.
func (c *Peer) recordCells() []alerts.CellID {
	return c.ownFirst(func() []alerts.CellID {
		return slices.AppendSeq(slices.Collect(maps.Keys(c.cells)), maps.Keys(c.arriving))
	})
}

// ownFirst sorts the cells that list returns, this station's own first. It calls list with cellsMu held.
func (c *Peer) ownFirst(list func() []alerts.CellID) []alerts.CellID {
	own := c.OwnCell()
	c.cellsMu.RLock()
	out := list()
	c.cellsMu.RUnlock()
	slices.SortFunc(out, func(a, b alerts.CellID) int {
		if (a == own) != (b == own) {
			if a == own {
				return -1
			}
			return 1
		}
		return cmp.Compare(a, b)
	})
	return out
}

// followedRecord returns a record that is open and complete here, or nil.
func (c *Peer) followedRecord(id alerts.CellID) *record.Cell {
	c.cellsMu.RLock()
	defer c.cellsMu.RUnlock()
	return c.cells[id]
}

// record returns a record that is open here, complete or still being fetched, or nil.
func (c *Peer) record(id alerts.CellID) *record.Cell {
	c.cellsMu.RLock()
	defer c.cellsMu.RUnlock()
	if r := c.cells[id]; r != nil {
		return r
	}
	return c.arriving[id]
}

// Follows reports whether a station follows a cell, according to the directory. Only posts and centres may hand out a
// record, so a cell without any is followed by all posts and centres of the county.
func (c *Peer) Follows(s alerts.StationID, cell alerts.CellID) bool {
	if cell == c.cfg.Home.ID {
		return true
	}
	kind, _ := c.cfg.Keyring.Kind(s)
	if kind == alerts.CountyOffice || kind.Trusted() && (*c.withoutPost.Load())[cell] {
		return true
	}
	return c.CellOf(s) == c.Directory().CurrentCell(cell)
}

// findCellsWithoutPost updates the set of cells that have no post or centre of their own; a sealed cell counts as its
// successor.
func (c *Peer) findCellsWithoutPost() {
	d, has, none := c.Directory(), map[alerts.CellID]bool{}, map[alerts.CellID]bool{}
	if d == nil {
		return
	}
	for _, who := range c.cfg.Keyring.Stations() {
		if who.Kind.Trusted() {
			has[d.CellOf(who.Station, who.Cell, c.cfg.Home.ID)] = true
		}
	}
	for _, e := range d.Cells {
		none[e.ID] = !has[d.CurrentCell(e.ID)]
	}
	c.withoutPost.Store(&none)
}

// wantsEvent reports whether a station is sent e at once: if it follows e's cell or, for an event that migrates between
// cells, the cell of origin. So a migration does not depend on a single station. The cell of origin also hears who
// leaves a migrated incident: until then it counts them as assigned.
func (c *Peer) wantsEvent(s alerts.StationID, e alerts.Event) bool {
	if b, ok := e.Body.(*alerts.Migrated); c.Follows(s, e.Cell) || ok && c.Follows(s, b.From) {
		return true
	}
	if e.Kind != alerts.KindDeclined && e.Kind != alerts.KindReleased {
		return false
	}
	i := c.view(e.Cell, e.Incident)
	return i != nil && slices.ContainsFunc(slices.Collect(maps.Keys(i.MigratedFrom)), func(from alerts.CellID) bool { return c.Follows(s, from) })
}

// wantedRole returns the role that this station should have in a cell's record now.
func (c *Peer) wantedRole(id alerts.CellID) recordRole {
	open := c.record(id)
	ended := false
	if open != nil {
		open.Read(func(s *alerts.State) { _, ended = s.SealedInto() })
	}
	barred, begun := c.rejoin.state(id)
	switch {
	case barred && c.Follows(c.cfg.Identity.Station, id):
		return roleFollower
	case begun, c.OwnCell() == id && !ended:
		return roleVoter
	case open != nil && !ended && c.isRaftMember(open):
		return roleVoter // another voter has to take its place first, so that the cell keeps its majority
	case c.Follows(c.cfg.Identity.Station, id):
		return roleFollower
	}
	return noRecord
}

// isRaftMember reports whether this station is a member of the cell's raft group, not only a reader of its record.
func (c *Peer) isRaftMember(r *record.Cell) bool {
	s := r.Status()
	return s.Role != record.Follower
}

// openRecords opens the home cell's record, then those that its directory lists and those in which this station has
// voted.
func (c *Peer) openRecords() error {
	c.host = record.NewHost(c.port, c.log.Named("record"))
	c.onClose(c.host.Close)
	c.onClose(c.closeRecords)
	c.loadRejoin()
	if err := c.openRecord(c.cfg.Home.ID, c.wantedRole(c.cfg.Home.ID)); err != nil {
		return err
	}
	for _, id := range c.votedCells() {
		if c.followedRecord(id) == nil {
			as := roleVoter
			if barred, _ := c.rejoin.state(id); barred {
				as = roleFollower
			}
			if err := c.openRecord(id, as); err != nil {
				return err
			}
		}
	}
	c.set.WatchReload(func() {
		for _, id := range c.Cells() {
			if r := c.followedRecord(id); r != nil {
				c.removeRecorded(id, r)
			}
		}
	})
	return c.reconcile()
}

// StartFollowing keeps the open records in line with the directory from now on. It must be called once, when
// Events.Opened may be called.
func (c *Peer) StartFollowing() {
	c.started.Store(true)
	stop, done := make(chan struct{}), make(chan struct{})
	go c.reconcileLoop(stop, done)
	c.onClose(func() error { close(stop); <-done; return nil })
	c.startRejoining()
}

// notifyOpened reports that this station began or ceased to follow a cell's record.
func (c *Peer) notifyOpened(id alerts.CellID) {
	c.remoteAlarms.changes.Add(1)
	if c.started.Load() {
		c.cfg.Events.Opened(id)
	}
}

// votedCells returns the cells in whose elections this station has voted, by their folders.
func (c *Peer) votedCells() []alerts.CellID {
	var out []alerts.CellID
	folders, _ := disk.Glob(c.cfg.Dir, "cells/*")
	for _, f := range folders {
		if record.HasRaftState(f) {
			out = append(out, alerts.CellID(filepath.Base(f)))
		}
	}
	return out
}

func (c *Peer) reconcileLoop(stop, done chan struct{}) {
	defer close(done)
	tick := time.NewTicker(reconcileEvery)
	defer tick.Stop()
	tidied := time.Now()
	for {
		select {
		case <-stop:
			return
		case <-c.directoryChanged:
		case <-tick.C:
		}
		if err := c.reconcile(); err != nil {
			c.log.Error("could not open or close records as the directory says", zap.Error(err))
		}
		c.keepTime()
		c.exchangeAlarmSums()
		if now := time.Now(); now.Sub(tidied) >= cleanUpEvery {
			tidied = now
			c.cleanUp(now)
			c.syncWaitingCells()
		}
	}
}

// reconcile opens and closes records until they match the directory.
func (c *Peer) reconcile() error {
	c.reconcileMu.Lock()
	defer c.reconcileMu.Unlock()
	c.findCellsWithoutPost()
	ids := append(c.recordCells(), c.OwnCell())
	if d := c.Directory(); d != nil {
		for _, e := range d.Cells {
			ids = append(ids, e.ID)
		}
	}
	slices.Sort(ids)
	var errs []error
	for _, id := range slices.Compact(ids) {
		is, want := c.role(id), c.wantedRole(id)
		if is == want && c.record(id) == c.followedRecord(id) || is != noRecord && id == c.cfg.Home.ID && want == noRecord {
			continue
		}
		if want == noRecord {
			errs = append(errs, c.closeRecord(id))
		} else {
			errs = append(errs, c.openRecord(id, want))
		}
	}
	return errors.Join(errs...)
}

func (c *Peer) role(id alerts.CellID) recordRole {
	c.cellsMu.RLock()
	defer c.cellsMu.RUnlock()
	return c.roles[id]
}

// founders returns the stations that founded a cell's record.
func (c *Peer) founders(id alerts.CellID) []alerts.StationID {
	if id == c.cfg.Home.ID {
		return c.cfg.Home.Founders
	}
	e, _ := c.Directory().Cell(id)
	return e.Founders
}

// arrivingFile marks a record's folder as incomplete: the record is still being fetched, or the station no longer
// follows its cell.
const arrivingFile = "arriving"

// openRecord opens a cell's record, or changes this station's role in one that is open. A record that this station
// begins to follow is not shown before it is complete; what was left of it on disk is outdated.
func (c *Peer) openRecord(id alerts.CellID, as recordRole) error {
	if r := c.record(id); r != nil {
		r.AllowVoting(as == roleVoter)
		c.cellsMu.Lock()
		c.roles[id] = as
		c.cellsMu.Unlock()
		if c.followedRecord(id) != nil {
			c.notifyOpened(id)
		} else if r.CaughtUp() {
			c.makeReadable(id, r)
		}
		return nil
	}
	var directory func(*alerts.Directory)
	if id == c.cfg.Home.ID {
		directory = c.directory.Store
	}
	dir := c.dirOf(id)
	_, none := os.Stat(filepath.Join(dir, arrivingFile))
	r, err := record.Open(c.host, record.Config{
		Cell: id, Dir: dir, Self: c.cfg.Identity.Station,
		Identity: c.cfg.Identity, Keyring: c.cfg.Keyring, Port: c.port, Founders: c.founders(id),
		Addr: c.meshAddr, Alive: func() []alerts.StationID { return c.AliveStations(id) }, Power: c.linkAndPower, Candidate: c.Candidate, Relays: c.relaysOf,
		IsMember: func(s alerts.StationID) bool { return c.CellOf(s) == c.Directory().CurrentCell(id) }, FollowOnly: as != roleVoter,
		TargetVoters: func() int { e, _ := c.Directory().Cell(id); return e.Voters },
		Rules:        c.cfg.Rules, ActorContext: c.cfg.ActorContext,
		Pending: func() []alerts.Event { return c.set.List(id) }, PendingEvent: c.set.Event, Requeue: c.restorePending, OnDirectory: directory,
		Links: profile(c.cfg.Mixed), Disk: c.disk, Draining: c.draining.Load, Log: c.log.Named("record"),
	})
	if err != nil {
		return err
	}
	r.Watch(c.noteMissing)
	c.watchHead(id, r)
	c.cellsMu.Lock()
	c.arriving[id], c.roles[id] = r, as
	c.cellsMu.Unlock()
	hadCome := !c.started.Load() && r.Status().Index > 0 && errors.Is(none, fs.ErrNotExist) // complete before the restart
	if id == c.cfg.Home.ID || hadCome {
		c.makeReadable(id, r)
		return nil
	}
	if r.Err() == nil { // otherwise it may be complete, and only its disk cannot be read now
		c.markArriving(id)
	}
	c.remoteAlarms.changes.Add(1)
	return nil
}

// markArriving makes the next start treat the record on disk as incomplete.
func (c *Peer) markArriving(cell alerts.CellID) {
	if err := os.WriteFile(filepath.Join(c.dirOf(cell), arrivingFile), nil, 0o600); err != nil {
		c.log.Warn("could not mark a record as incomplete; a restart now would show outdated incidents", zap.String("cell", string(cell)), zap.Error(err))
	}
}

func (c *Peer) dirOf(cell alerts.CellID) string {
	return filepath.Join(c.cfg.Dir, "cells", string(cell))
}

// makeReadable opens a complete record to all readers at this station.
func (c *Peer) makeReadable(id alerts.CellID, r *record.Cell) {
	c.cellsMu.Lock()
	c.cells[id] = r
	delete(c.arriving, id)
	c.cellsMu.Unlock()
	r.Watch(func(ch alerts.Change) { c.onRecorded(id, ch) })
	if c.started.Load() {
		for _, e := range c.set.List(id) { // recorded while the record was being fetched
			_, told := c.confirmation(e.ID)
			if d, ok := c.Recorded(id, e.Incident, e.ID); ok && !told {
				c.cfg.Events.Confirmed(e, d)
			}
		}
	}
	r.OnReset(func() { c.onReset(id) })
	r.OnDurable(func(events []alerts.Hash) { c.set.Remove(id, events) })
	c.removeRecorded(id, r)
	c.notifyOpened(id)
	_ = os.Remove(filepath.Join(c.dirOf(id), arrivingFile)) // if it stays, the next start fetches the record once more
}

// onReset reports that a newer epoch replaced the record's last entries.
func (c *Peer) onReset(id alerts.CellID) {
	if id == c.cfg.Home.ID {
		c.wakeReconcile()
	}
	c.remoteAlarms.changes.Add(1)
	c.cfg.Events.Reset(id)
}

// closeRecord closes a record because this station no longer follows its cell. Its open alarms are copied into the
// pending set before that, so that no screen misses them for a moment; not at a start, when the copy may be weeks old
// and its alarms over.
func (c *Peer) closeRecord(id alerts.CellID) error {
	if c.started.Load() {
		for _, i := range c.openAlarms(id) {
			c.keepAlarm(id, c.alarmEvents(id, i))
		}
	}
	r := c.record(id)
	c.cellsMu.Lock()
	delete(c.cells, id)
	delete(c.arriving, id)
	delete(c.roles, id)
	c.cellsMu.Unlock()
	err := r.Close()
	c.port.Clock().ForgetHead(id)
	c.markArriving(id)
	c.notifyOpened(id)
	return err
}

func (c *Peer) closeRecords() error {
	var errs []error
	for _, id := range c.recordCells() {
		errs = append(errs, c.record(id).Close())
	}
	return errors.Join(errs...)
}
