package scheduler

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"hivemesh/alerts"
)

// migrationFailed is logged when an event of a migration is not made.
const migrationFailed = "event of a migration not made"

// migrateIncidents migrates incidents to the cell they belong to: transferred ones, those of a township that changed its
// cell, and all open ones of a cell that is merged into another; that cell is sealed afterwards. Only posts and
// centres do it, the old cell's leader first.
func (s *Scheduler) migrateIncidents() {
	mayMigrate := s.self.Kind.Trusted()
	defer s.timers.endRound(migrationDue)
	cells := s.records.Cells()
	maps.DeleteFunc(s.transferNaps, func(cell alerts.CellID, _ *naps) bool { return !slices.Contains(cells, cell) })
	for _, cell := range cells {
		var departing, staying []*alerts.Incident
		var sealed bool
		mayLeave := mayMigrate && mayLoseIncidents(s.records.Directory(), cell)
		s.records.Read(cell, func(state *alerts.State) {
			_, sealed = state.SealedInto()
			if departing = state.MigrationPending(); mayLeave {
				staying = slices.Collect(state.EachOpenHere)
			}
		})
		if sealed {
			s.records.DropMigrated(cell)
		}
		if !mayMigrate {
			continue
		}
		for _, i := range departing {
			if s.isOurTurn(migrationDue, cell, subject{part: i.Migrated.Event}) && !sealed {
				s.migrate(cell, i)
			}
		}
		if sealed {
			s.migrateLatecomers(cell)
			continue
		}
		s.transferMisplaced(cell, staying)
		if mayLeave && len(departing) == 0 && len(staying) == 0 {
			s.seal(cell)
		}
	}
}

// mayLoseIncidents reports whether a cell was merged into another, or another has townships.
func mayLoseIncidents(d *alerts.Directory, cell alerts.CellID) bool {
	return d.CurrentCell(cell) != cell || d != nil && slices.ContainsFunc(d.Cells, func(c alerts.CellEntry) bool { return c.ID != cell && len(c.Townships) > 0 })
}

// transferMisplaced transfers those of a cell's open incidents that belong to another, the oldest first.
func (s *Scheduler) transferMisplaced(cell alerts.CellID, open []*alerts.Incident) {
	if s.transferNaps[cell] == nil {
		s.transferNaps[cell] = &naps{}
	}
	now, d, territory := time.Now(), s.records.Directory(), s.county.Agreed()
	awake, _ := s.transferNaps[cell].awake(open, now, d, territory)
	slices.SortFunc(awake, func(a, b *alerts.Incident) int { return cmp.Compare(a.Log[0].Index, b.Log[0].Index) })
	for _, i := range awake {
		switch to := targetCell(d, territory, cell, i); {
		case to == cell:
			s.transferNaps[cell].take(i, now.Add(longestNap))
		case d.CurrentCell(cell) == cell && s.hasMerged(cell, i): // the reports that were merged into it would stay behind
		case s.isOurTurn(migrationDue, cell, subject{part: i.First}) && s.mayTransfer(i):
			s.transfer(i, to)
		}
	}
}

// targetCell returns the cell that an open incident belongs to: the successor of a merged cell, or its township's
// cell, unless a person assigned it to this one.
func targetCell(d *alerts.Directory, territory *alerts.Territory, cell alerts.CellID, i *alerts.Incident) alerts.CellID {
	if to := d.CurrentCell(cell); to != cell {
		return to
	}
	if ref, given := i.Latest[alerts.FieldHome]; given && ref.By != "" || !i.MigrationComplete() {
		return cell
	}
	if to, ok := d.CellOfTownship(territory.Township(i.Raised.Place)); ok && !i.IsTrouble() { // a trouble is the whole county's
		return to
	}
	return cell
}

func (s *Scheduler) hasMerged(cell alerts.CellID, i *alerts.Incident) (has bool) {
	s.records.Read(cell, func(state *alerts.State) { has = state.HasMerged(i.ID) })
	return has
}

// retransferAfter is how long a migrated incident stays before it is transferred again automatically: the sender may
// know a newer directory.
const retransferAfter = 30 * time.Second

// mayTransfer reports whether a due transfer may be made now.
func (s *Scheduler) mayTransfer(i *alerts.Incident) bool {
	return len(i.MigratedFrom) == 0 || s.timers.age(migrationDue, subject{part: i.First}, time.Now()) >= retransferAfter
}

// hasPending reports whether the incident has a pending event of that kind.
func (s *Scheduler) hasPending(i *alerts.Incident, kind alerts.Kind) bool {
	return slices.ContainsFunc(s.records.Pending(i.Cell, i.ID), func(e alerts.Event) bool { return e.Kind == kind })
}

// transfer records that an incident belongs to another cell, unless that is pending.
func (s *Scheduler) transfer(i *alerts.Incident, to alerts.CellID) {
	if s.hasPending(i, alerts.KindTransferred) {
		return
	}
	s.put(decisionOf(i, &alerts.Transferred{To: to}), migrationFailed)
}

// migrate makes a migrated event in the new cell for each entry that it lacks. When the new cell has recorded all, it
// records the handover in the old cell.
func (s *Scheduler) migrate(cell alerts.CellID, i *alerts.Incident) {
	to := s.records.Directory().CurrentCell(i.MigratedTo)
	if to == cell {
		return // a merge brought it back here
	}
	arrived := s.progress(to, cell, i)
	prior, all := i.MigrationAcked, true
	if to != i.MigratedTo {
		prior = 0 // the successor has what its predecessor received, not what was handed over from here
	}
	var before []alerts.Hash
	for _, l := range i.Log {
		if l.Index <= i.MigrationAcked || l.Event.Kind == alerts.KindMigrationAcked {
			continue
		}
		step := arrived[l.Event.ID]
		if !step.sent {
			step.event, step.sent = s.putMigrated(to, cell, l, prior, before)
		}
		all = all && step.recorded
		if step.sent {
			before = []alerts.Hash{step.event}
		}
		prior = l.Index
	}
	if all && !s.hasPending(i, alerts.KindMigrationAcked) {
		status, _ := s.records.Status(cell)
		s.put(alerts.Event{
			Cell: cell, Incident: i.ID, Prev: i.Heads, Kind: alerts.KindMigrationAcked,
			Body: &alerts.MigrationAcked{Index: i.LastToMigrate(), Epoch: status.Epoch},
		}, migrationFailed)
	}
}

func (s *Scheduler) putMigrated(to, from alerts.CellID, l alerts.Line, prior uint64, before []alerts.Hash) (alerts.Hash, bool) {
	return s.put(alerts.Event{
		Cell: to, Incident: l.Event.Incident, Prev: before, Kind: alerts.KindMigrated,
		Body: &alerts.Migrated{From: from, Index: l.Index, Prior: prior, Raw: l.Event.Raw, Verdict: l.Verdict, At: l.At, By: l.By, Event: l.Event},
	}, migrationFailed)
}

// migrationProgress says how far one entry's migration has come.
type migrationProgress struct {
	event    alerts.Hash // the migrated event, or the equivalent one in the new cell
	sent     bool
	recorded bool // in the new cell's record
}

// progress returns the known entries of an incident that were migrated from one cell to another.
func (s *Scheduler) progress(to, from alerts.CellID, old *alerts.Incident) map[alerts.Hash]migrationProgress {
	out := map[alerts.Hash]migrationProgress{}
	for _, e := range s.records.Pending(to, old.ID) {
		if b, ok := e.Body.(*alerts.Migrated); ok && b.From == from {
			out[b.Event.ID] = migrationProgress{event: e.ID, sent: true, recorded: out[b.Event.ID].recorded || s.records.Confirmed(e.ID)}
		}
	}
	s.records.Read(to, func(state *alerts.State) {
		i, ok := state.Incident(old.ID)
		if !ok {
			return
		}
		for _, l := range old.Log {
			if !i.HasMigrated(from, l) {
				continue
			}
			by := i.First // the same alert was raised there as well
			if line := i.Line(l.Event.ID); line != nil {
				by = line.RecordedEvent()
			}
			out[l.Event.ID] = migrationProgress{event: by, sent: true, recorded: true}
		}
	})
	return out
}

// seal ends the record of a merged cell when nothing open or pending is left in it.
func (s *Scheduler) seal(cell alerts.CellID) {
	d := s.records.Directory()
	into := d.CurrentCell(cell)
	if into == cell || !s.isOurTurn(migrationDue, cell, subject{part: d.LastDecision(alerts.FieldCells)}) || len(s.records.PendingOf(cell)) > 0 {
		return
	}
	s.put(alerts.Event{Cell: cell, Incident: alerts.DirectoryID, Kind: alerts.KindSealed, Body: &alerts.Sealed{Into: into, By: d.LastDecision(alerts.FieldCells)}}, migrationFailed)
}

// migrateLatecomers migrates events that were still signed for a sealed cell to its successor.
func (s *Scheduler) migrateLatecomers(cell alerts.CellID) {
	d := s.records.Directory()
	for _, e := range alerts.InOrder(s.records.PendingOf(cell)) {
		to := d.CurrentCell(cell)
		var old *alerts.Incident
		recorded := true // recorded events stay pending until they are on disk here; so does one whose incident cannot be read now
		s.records.Read(cell, func(state *alerts.State) {
			old, _ = state.Incident(e.Incident)
			recorded = state.Has(e.Incident, e.ID)
		})
		if old != nil && old.Migrated != nil {
			to = d.CurrentCell(old.MigratedTo)
		}
		i, arrived := s.view.Build(to, e.Incident)
		if recorded || e.Kind == alerts.KindMigrated || alerts.InDirectory(e.Kind) || arrived && i.HasRecorded(e.ID) || !s.isOurTurn(migrationDue, to, subject{part: e.ID}) {
			continue
		}
		if !arrived && old != nil {
			s.migrateWhole(cell, to, old) // the incident had ended: its history must accompany the late event
		}
		s.put(alerts.Event{
			Cell: to, Incident: e.Incident, Kind: alerts.KindMigrated,
			Body: &alerts.Migrated{From: cell, Raw: e.Raw, At: s.peer.Now().UTC(), By: s.people.ActorContext(e), Event: e},
		}, migrationFailed)
	}
}

func (s *Scheduler) migrateWhole(from, to alerts.CellID, i *alerts.Incident) {
	var prior uint64
	var before []alerts.Hash
	for _, l := range i.Log {
		if l.Event.Kind == alerts.KindMigrationAcked {
			continue
		}
		if id, ok := s.putMigrated(to, from, l, prior, before); ok {
			before = []alerts.Hash{id}
		}
		prior = l.Index
	}
}
