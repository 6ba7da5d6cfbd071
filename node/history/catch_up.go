package history

import (
	"context"
	"database/sql"
	"errors"
	"time"

	"hivemesh/alerts"
)

const (
	// entriesPerRead is how many entries are read at once: a few milliseconds of folding.
	entriesPerRead = 256
	// flushAfter is how many changed incidents are collected during a rebuild before they are written.
	flushAfter = 512
	// recentInRebuild is how many closed incidents a rebuild keeps in memory: most of what still happens to an incident
	// comes soon after its end.
	recentInRebuild = 1024
)

// errUnread says that the disk did not give what was asked for. Run tries again.
var errUnread = errors.New("the record cannot be read at the moment")

// catchUp writes what a cell's record has beyond the saved position. It rebuilds the cell if asked to, or if the record no
// longer contains that position.
func (k *Projection) catchUp(t Tables, cell alerts.CellID, rebuild bool) error {
	var noted, now position
	err := k.file.read(context.Background(), func(tx *sql.Tx) error {
		positions, err := loadPositions(tx)
		noted = positions[cell]
		return err
	})
	if err != nil {
		return err
	}
	if !k.source.Read(cell, func(s *alerts.State) { now = positionOf(s) }) {
		return k.commit(func(tx *sql.Tx) error { return deleteCell(tx, cell) })
	}
	if !rebuild && noted.Index > 0 {
		missing, whole, err := k.changedSince(cell, noted, now)
		if err != nil {
			return err
		}
		if whole {
			return k.write(t, missing, map[alerts.CellID]position{cell: now})
		}
	}
	return k.rebuild(t, cell, now)
}

// eachPage calls f with the entries of a cell's record from one index to another, one page at a time.
func (k *Projection) eachPage(cell alerts.CellID, from, upto uint64, f func([]alerts.Entry) error) error {
	for from <= upto {
		select {
		case <-k.stop:
			return errStopped
		default:
		}
		list, err := k.source.Entries(cell, from, entriesPerRead)
		if err != nil || len(list) == 0 {
			return err
		}
		if err := f(list); err != nil {
			return err
		}
		from = list[len(list)-1].Index + 1
	}
	return nil
}

// changedSince returns the incidents that changed after a position. It returns false where the fold cannot tell: the record
// does not contain the position, or one of the incidents was archived since and left the fold.
func (k *Projection) changedSince(cell alerts.CellID, noted, now position) (map[key]*alerts.Incident, bool, error) {
	touched := map[alerts.IncidentID]bool{}
	same := false
	err := k.eachPage(cell, noted.Index, now.Index, func(list []alerts.Entry) error {
		for _, e := range list {
			if e.Index == noted.Index {
				same = e.Chain == noted.Chain
			} else if same && !alerts.InDirectory(e.Event.Kind) {
				touched[e.Event.Incident] = true
			}
		}
		return nil
	})
	if err != nil || !same {
		return nil, false, err
	}
	out := map[key]*alerts.Incident{}
	for in := range touched { // one at a time: alarms wait for the lock, and each closed one that is missing starts f again
		done, away := false, false
		k.source.Read(cell, func(s *alerts.State) {
			if i, shown := s.Incident(in); shown {
				out[key{cell, in}] = i
			} else {
				_, away = s.Archived(in)
			}
			done = true
		})
		if !done {
			return nil, false, errUnread
		}
		if away {
			return nil, false, nil
		}
	}
	return out, true, nil
}

// load returns a function that reads entries of a cell's record by their indices.
func (k *Projection) load(cell alerts.CellID) func([]uint64, []byte) ([]alerts.Entry, error) {
	return func(at []uint64, _ []byte) ([]alerts.Entry, error) {
		out := make([]alerts.Entry, 0, len(at))
		for _, index := range at {
			list, err := k.source.Entries(cell, index, 1)
			if err != nil || len(list) == 0 {
				return nil, errors.Join(errUnread, err)
			}
			out = append(out, list...)
		}
		return out, nil
	}
}

// rebuild writes a cell from the first entry of its record, with a fold of its own, since the station's fold no longer has
// archived incidents. It pauses half of the time to leave the processor to others.
func (k *Projection) rebuild(t Tables, cell alerts.CellID, upto position) error {
	if err := k.commit(func(tx *sql.Tx) error { return deleteCell(tx, cell) }); err != nil {
		return err
	}
	state := alerts.NewState(cell).CompactWith(alerts.Compaction{Load: k.load(cell), Recent: recentInRebuild})
	changed := map[key]*alerts.Incident{}
	begun := time.Now()
	err := k.eachPage(cell, 1, upto.Index, func(list []alerts.Entry) error {
		err := alerts.Try(func() {
			for _, e := range list {
				if c := state.Apply(e); c.Incident != nil {
					changed[key{cell, c.Incident.ID}] = c.Incident
				}
			}
		})
		if err != nil {
			return err
		}
		if len(changed) >= flushAfter {
			if err := k.write(t, changed, nil); err != nil {
				return err
			}
			clear(changed)
		}
		worked := min(time.Since(begun), maxTxTime)
		if !k.sleep(worked) {
			return errStopped
		}
		begun = time.Now()
		return nil
	})
	if err != nil {
		return err
	}
	return k.write(t, changed, map[alerts.CellID]position{cell: upto})
}
