package history

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"time"

	"hivemesh/alerts"
)

// The index names no person. These queries say where in the records to read what it leaves out.

// EntryRef says where an event of an incident is recorded.
type EntryRef struct {
	Incident alerts.IncidentID
	Cell     alerts.CellID
	Index    uint64
}

// EntriesBetween returns the accepted events of some kinds, from one time until before another. Drills are left out, and so are
// incidents that have moved to a cell that is not followed here. It returns ErrNotBuilt while a cell's history is missing.
func (k *Projection) EntriesBetween(ctx context.Context, from, to time.Time, kinds []string) ([]EntryRef, error) {
	return k.entries(ctx, `SELECT m.incident, m.cell, e.number FROM matter m CROSS JOIN event e ON e.matter = m.id
		WHERE m.raised < ?2 AND m.moved_to = '' AND m.drill = 0 AND (SELECT at FROM event WHERE matter = m.id AND number = m.last) >= ?1
		AND e.at >= ?1 AND e.at < ?2 AND e.verdict = 'accepted' AND `+oneOf("e.kind", kinds), from.UnixMilli(), to.UnixMilli())
}

// EntriesOf returns all events of some incidents and of those that merges have ever joined with them, in the order of each record.
func (k *Projection) EntriesOf(ctx context.Context, incidents []alerts.IncidentID) ([]EntryRef, error) {
	list, err := json.Marshal(incidents)
	if err != nil {
		return nil, err
	}
	return k.entries(ctx, `WITH RECURSIVE family (id) AS (SELECT value FROM json_each(?)
			UNION SELECT target FROM joined JOIN family ON joined.incident = family.id
			UNION SELECT incident FROM joined JOIN family ON joined.target = family.id)
		SELECT m.incident, m.cell, e.number FROM family CROSS JOIN matter m ON m.incident = family.id CROSS JOIN event e ON e.matter = m.id
		ORDER BY m.cell, e.number`, string(list))
}

func (k *Projection) entries(ctx context.Context, statement string, args ...any) (refs []EntryRef, err error) {
	err = k.file.read(ctx, func(tx *sql.Tx) error {
		at, err := standpoints(tx)
		if err != nil {
			return err
		}
		c := query{ctx, tx, condition{"", args}}
		return errors.Join(k.checkComplete(at), c.each(statement, func(scan func(...any) error) error {
			var ref EntryRef
			err := scan(&ref.Incident, &ref.Cell, &ref.Index)
			refs = append(refs, ref)
			return err
		}))
	})
	return refs, k.noteCorruption(err)
}
