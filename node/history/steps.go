package history

import (
	"context"
	"database/sql"
	"errors"
	"time"

	"hivemesh/alerts"
)

// Steps returns an incident and its events in the order of the record; false if there is none. An incident that moved is
// read from its present cell, which has all of its events. Ratings are left out until they are counted, since whoever
// handled the incident may be the one who asks. sealed: the reader may see sealed incidents.
func (k *Projection) Steps(ctx context.Context, in alerts.IncidentID, sealed bool) (f alerts.FoundIncident, list []alerts.EventSummary, ok bool, err error) {
	isSealed := sealedExpression(k.tables().Rules)
	w := condition{"incident = ?", []any{string(in)}}.without(hidden(alerts.Span{Sealed: sealed}, isSealed))
	err = k.file.read(ctx, func(tx *sql.Tx) error {
		row := tx.QueryRowContext(ctx, "SELECT "+selection(isSealed)+" FROM matter WHERE "+w.text+" ORDER BY moved_to <> '' LIMIT 1", w.args...)
		if f, err = scanFound(row.Scan); err != nil {
			return err
		}
		c := query{ctx, tx, condition{"", []any{string(f.Cell), string(in)}}}
		return c.each(`SELECT e.number, e.kind, e.verdict, e.station, e.at, e.not_seen FROM event e JOIN matter m ON m.id = e.matter
			WHERE m.cell = ? AND m.incident = ? AND (e.kind <> 'rated' OR e.number <
				(SELECT MAX(j.number) FROM event j WHERE j.matter = m.id AND j.kind = 'judged' AND j.verdict = 'accepted'))
			ORDER BY e.number`, func(scan func(...any) error) error {
			h, err := scanStep(scan)
			h.Cell = f.Cell
			list = append(list, h)
			return err
		})
	})
	if errors.Is(err, sql.ErrNoRows) {
		return f, nil, false, nil
	}
	return f, list, err == nil, k.noteCorruption(err)
}

// scanStep reads the columns number, kind, verdict, station, at and not_seen of the table event.
func scanStep(scan func(...any) error) (h alerts.EventSummary, err error) {
	var index, at int64
	err = scan(&index, &h.Kind, &h.Verdict, &h.Station, &at, &h.NotSeen)
	h.Index, h.At = uint64(index), time.UnixMilli(at).UTC()
	return h, err
}

// notSeen reports whether a line is a clue that says: not here.
func notSeen(l *alerts.Line) bool {
	clue, isClue := l.Event.Body.(*alerts.Clue)
	return isClue && !clue.Seen
}
