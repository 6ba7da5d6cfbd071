package view

import (
	"slices"

	"hivemesh/alerts"
)

// incidentCopies are the copies of one incident in several cells, during or after a migration.
type incidentCopies struct {
	copies    []*alerts.Incident
	follows   func(alerts.CellID) bool // whether this station follows a cell's record
	shownCell alerts.CellID            // the cell whose copy was shown last; "" if none
}

// current selects the copy to show. A migrated incident is shown from its new cell once everything up to the transfer
// is recorded there. Until then the old copy is shown, so that no recorded entry turns provisional again.
func (h incidentCopies) current() *alerts.Incident {
	var best, shown *alerts.Incident
	for _, i := range h.copies {
		if h.migratedAway(i) || h.arriving(i) {
			continue
		}
		if best == nil || preferred(i, best) {
			best = i
		}
		if i.Cell == h.shownCell {
			shown = i
		}
	}
	switch {
	case shown != nil && stays(shown, best):
		return shown
	case best == nil && len(h.copies) > 0:
		return h.copies[0]
	}
	return best
}

// stays reports whether the shown copy is kept although another is preferred: a screen must not show less as recorded
// than before, and the migration will join both copies. A closed copy is never migrated, and must not hide an open one.
func stays(shown, other *alerts.Incident) bool {
	if shown == other || shown.Status.Closed() {
		return false
	}
	turnsProvisional := func(l *alerts.Line) bool {
		there := other.Line(l.Event.ID)
		return !l.Provisional && there != nil && there.Provisional
	}
	return recordedLines(other) < recordedLines(shown) || shown.HasLine(turnsProvisional)
}

func recordedLines(i *alerts.Incident) (n int) {
	for k := range i.Log {
		if !i.Log[k].Provisional {
			n++
		}
	}
	return n
}

// migratedAway reports whether another cell has taken over i.
func (h incidentCopies) migratedAway(i *alerts.Incident) bool {
	if i.Migrated == nil {
		return slices.ContainsFunc(h.copies, func(j *alerts.Incident) bool { return supersedes(j, i) })
	}
	left := i.Line(i.Migrated.Event)
	for _, j := range h.copies {
		if j == i || !j.HasRecorded(i.Migrated.Event) {
			continue
		}
		arrived := left != nil && !left.Provisional && i.MigrationAcked >= left.Index
		switch {
		case !j.Line(i.Migrated.Event).Provisional:
			return true
		case h.shownCell == j.Cell && arrived: // the old record arrived here after the new copy was shown
			return true
		case !h.follows(i.Cell): // neither cell's entries count as recorded here
			return true
		case arrived && !h.follows(j.Cell): // the new cell's entries never count as recorded here
			return true
		}
	}
	return false
}

// supersedes reports whether j replaces i because i's cell was merged into j's after the incident had ended. Such an
// incident has no transfer event.
func supersedes(j, i *alerts.Incident) bool {
	return j.Migrated == nil && j.MigratedFrom[i.Cell] > 0 && !slices.ContainsFunc(i.Log, func(l alerts.Line) bool {
		there := j.Line(l.Event.ID)
		return !l.Provisional && (there == nil || there.Provisional)
	})
}

// arriving reports whether i is still being migrated here from another cell.
func (h incidentCopies) arriving(i *alerts.Incident) bool {
	from := i.Log[0].Origin
	return from != nil && slices.ContainsFunc(h.copies, func(j *alerts.Incident) bool {
		return j.Cell == from.Cell && (j.Migrated != nil || h.follows(j.Cell)) && !h.migratedAway(j)
	})
}

// preferred decides between two cells that both own an incident, raised on both sides of a change of the directory.
// All stations prefer the same copy until one is migrated: the more advanced one.
func preferred(i, j *alerts.Incident) bool {
	switch {
	case i.Status.Closed() != j.Status.Closed(): // an ended incident is not migrated
		return j.Status.Closed()
	case i.Status.Past(j.Status) || j.Status.Past(i.Status):
		return i.Status.Past(j.Status)
	case len(i.Log) != len(j.Log):
		return len(i.Log) > len(j.Log)
	case (i.Migrated == nil) != (j.Migrated == nil):
		return i.Migrated == nil
	case i.Provisional() != j.Provisional(): // a recorded copy must not turn provisional
		return j.Provisional()
	}
	return i.Cell < j.Cell
}
