package node

import (
	"slices"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
)

// migrator migrates incidents to the cell they belong to: transferred ones, those of a township that changed its
// cell, and all open ones of a cell that is merged into another; that cell is sealed afterwards. Only posts and
// centres do it, the old cell's leader first.
type migrator struct {
	n     *Node
	turns *turns
}

func newMigrator(n *Node) *migrator { return &migrator{n: n, turns: newTurns(n)} }

// step migrates what is due. The scheduler calls it every tick.
func (m *migrator) step() {
	mayMigrate := m.n.identity.Kind.Trusted()
	defer m.turns.endRound()
	for _, cell := range m.n.peer.Cells() {
		var departing, staying []*alerts.Incident
		var sealed bool
		m.n.read(cell, func(s *alerts.State) {
			_, sealed = s.SealedInto()
			departing, staying = s.MigrationPending(), s.OpenHere()
		})
		if sealed {
			m.n.peer.DropMigrated(cell)
		}
		if !mayMigrate {
			continue
		}
		for _, i := range departing {
			if m.turns.isOurs(cell, i.Migrated.Event) && !sealed {
				m.migrate(cell, i)
			}
		}
		for _, i := range staying {
			if to := m.targetCell(cell, i); to != cell && !sealed && m.turns.isOurs(cell, i.First) && m.mayTransfer(i) {
				m.transfer(i, to)
			}
		}
		if sealed {
			m.migrateLatecomers(cell)
		} else if len(departing) == 0 && len(staying) == 0 {
			m.seal(cell)
		}
	}
}

// targetCell returns the cell that an open incident belongs to: the successor of a merged cell, or its township's
// cell, unless a person assigned it to this one or reports were merged into it, which would stay behind.
func (m *migrator) targetCell(cell alerts.CellID, i *alerts.Incident) alerts.CellID {
	d := m.n.peer.Directory()
	if to := d.CurrentCell(cell); to != cell {
		return to
	}
	if ref, given := i.Latest[alerts.FieldHome]; given && ref.By != "" || !i.MigrationComplete() {
		return cell
	}
	to, ok := d.CellOfTownship(m.n.Territory().Township(i.Raised.Place))
	if ok && to != cell {
		m.n.read(cell, func(s *alerts.State) { ok = !s.HasMerged(i.ID) })
	}
	if !ok {
		return cell
	}
	return to
}

// retransferAfter is how long a migrated incident stays before it is transferred again automatically: the sender may
// know a newer directory.
const retransferAfter = 30 * time.Second

// mayTransfer reports whether a due transfer may be made now.
func (m *migrator) mayTransfer(i *alerts.Incident) bool {
	return len(i.MigratedFrom) == 0 || time.Since(m.turns.due[i.First]) >= retransferAfter
}

// hasPending reports whether the incident has a pending event of that kind.
func (m *migrator) hasPending(i *alerts.Incident, kind alerts.Kind) bool {
	return slices.ContainsFunc(m.n.pending(i.Cell, i.ID), func(e alerts.Event) bool { return e.Kind == kind })
}

func (m *migrator) transfer(i *alerts.Incident, to alerts.CellID) {
	if m.hasPending(i, alerts.KindTransferred) {
		return
	}
	m.put(alerts.Event{
		Cell: i.Cell, Incident: i.ID, Prev: newestHeads(i.Heads), Saw: i.Latest[alerts.FieldHome].Event, Kind: alerts.KindTransferred,
		Body: &alerts.Transferred{To: to},
	})
}

// migrate makes a migrated event in the new cell for each entry that it lacks. When the new cell has recorded all, it
// records the handover in the old cell.
func (m *migrator) migrate(cell alerts.CellID, i *alerts.Incident) {
	to := m.n.peer.Directory().CurrentCell(i.MigratedTo)
	if to == cell {
		return // a merge brought it back here
	}
	arrived := m.progress(to, cell, i)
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
			step.event, step.sent = m.putMigrated(to, cell, l, prior, before)
		}
		all = all && step.recorded
		if step.sent {
			before = []alerts.Hash{step.event}
		}
		prior = l.Index
	}
	if all && !m.hasPending(i, alerts.KindMigrationAcked) {
		status, _ := m.n.peer.Status(cell)
		m.put(alerts.Event{
			Cell: cell, Incident: i.ID, Prev: newestHeads(i.Heads), Kind: alerts.KindMigrationAcked,
			Body: &alerts.MigrationAcked{Index: i.LastToMigrate(), Epoch: status.Epoch},
		})
	}
}

func (m *migrator) putMigrated(to, from alerts.CellID, l alerts.Line, prior uint64, before []alerts.Hash) (alerts.Hash, bool) {
	return m.put(alerts.Event{
		Cell: to, Incident: l.Event.Incident, Prev: before, Kind: alerts.KindMigrated,
		Body: &alerts.Migrated{From: from, Index: l.Index, Prior: prior, Raw: l.Event.Raw, Verdict: l.Verdict, At: l.At, By: l.By, Event: l.Event},
	})
}

// migrationProgress says how far one entry's migration has come.
type migrationProgress struct {
	event    alerts.Hash // the migrated event, or the equivalent one in the new cell
	sent     bool
	recorded bool // in the new cell's record
}

// progress returns the known entries of an incident that were migrated from one cell to another.
func (m *migrator) progress(to, from alerts.CellID, old *alerts.Incident) map[alerts.Hash]migrationProgress {
	out := map[alerts.Hash]migrationProgress{}
	for _, e := range m.n.pending(to, old.ID) {
		if b, ok := e.Body.(*alerts.Migrated); ok && b.From == from {
			out[b.Event.ID] = migrationProgress{event: e.ID, sent: true, recorded: out[b.Event.ID].recorded || m.n.peer.Confirmed(e.ID)}
		}
	}
	m.n.read(to, func(s *alerts.State) {
		i, ok := s.Incident(old.ID)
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
func (m *migrator) seal(cell alerts.CellID) {
	d := m.n.peer.Directory()
	into := d.CurrentCell(cell)
	if into == cell || !m.turns.isOurs(cell, d.LastDecision(alerts.FieldCells)) || len(m.n.peer.PendingOf(cell)) > 0 {
		return
	}
	m.put(alerts.Event{Cell: cell, Incident: alerts.DirectoryID, Kind: alerts.KindSealed, Body: &alerts.Sealed{Into: into, By: d.LastDecision(alerts.FieldCells)}})
}

// migrateLatecomers migrates events that were still signed for a sealed cell to its successor.
func (m *migrator) migrateLatecomers(cell alerts.CellID) {
	d := m.n.peer.Directory()
	for _, e := range alerts.InOrder(m.n.peer.PendingOf(cell)) {
		to := d.CurrentCell(cell)
		var old *alerts.Incident
		recorded := true // recorded events stay pending until they are on disk here; so does one whose incident cannot be read now
		m.n.read(cell, func(s *alerts.State) {
			old, _ = s.Incident(e.Incident)
			recorded = s.Has(e.Incident, e.ID)
		})
		if old != nil && old.Migrated != nil {
			to = d.CurrentCell(old.MigratedTo)
		}
		i, arrived := m.n.buildIncident(to, e.Incident)
		if recorded || e.Kind == alerts.KindMigrated || alerts.InDirectory(e.Kind) || arrived && i.HasRecorded(e.ID) || !m.turns.isOurs(to, e.ID) {
			continue
		}
		if !arrived && old != nil {
			m.migrateWhole(cell, to, old) // the incident had ended: its history must accompany the late event
		}
		m.put(alerts.Event{
			Cell: to, Incident: e.Incident, Kind: alerts.KindMigrated,
			Body: &alerts.Migrated{From: cell, Raw: e.Raw, At: time.Now().UTC(), By: m.n.actorContext(e), Event: e},
		})
	}
}

func (m *migrator) migrateWhole(from, to alerts.CellID, i *alerts.Incident) {
	var prior uint64
	var before []alerts.Hash
	for _, l := range i.Log {
		if l.Event.Kind == alerts.KindMigrationAcked {
			continue
		}
		if id, ok := m.putMigrated(to, from, l, prior, before); ok {
			before = []alerts.Hash{id}
		}
		prior = l.Index
	}
}

func (m *migrator) put(e alerts.Event) (alerts.Hash, bool) {
	m.n.eventMu.Lock()
	defer m.n.eventMu.Unlock()
	put, err := m.n.makeLocked(e)
	if err != nil {
		m.n.log.Info("event of a migration not made", zap.String("step", string(e.Kind)), zap.String("incident", string(e.Incident)), zap.Error(err))
	}
	return put.event.ID, err == nil
}
