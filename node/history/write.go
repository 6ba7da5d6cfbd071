package history

import (
	"database/sql"
	"errors"
	"fmt"
	"strings"
	"time"

	"hivemesh/alerts"
)

// excerptLength is how many characters of the report a list shows.
const excerptLength = 120

// row is one incident as it is written, derived from the fold with the tables in force.
type row struct {
	alerts.IncidentSummary
	excerpt    string
	stateWords []string
	lines      []alerts.Line                        // without their texts
	have       func(alerts.Hash) *alerts.Attachment // finds those; nil: this station has none
}

func newRow(t Tables, i *alerts.Incident) row {
	r, at := row{lines: i.Log}, t.Locality(i) // by the record's place, which an auditor has too
	if t.Texts != nil {
		in := i.ID
		r.have = i.OrRepeated(func(h alerts.Hash) *alerts.Attachment { return t.Texts(in, h) })
		i = i.StateWithTexts(r.have)
		i.Log = r.lines
	}
	verdicts, _ := r.withTexts(i.VerdictWords())
	r.IncidentSummary, r.stateWords, r.excerpt = t.Rules.Summary(i, at), append(t.Rules.StateWords(i), verdicts...), i.Raised.Note
	if r.excerpt == "" {
		r.excerpt = i.Raised.Card.What
	}
	length := 0
	for at := range r.excerpt {
		if length++; length > excerptLength {
			r.excerpt = r.excerpt[:at] + "…"
			break
		}
	}
	return r
}

// columns of the table matter, in the order of values.
const columns = `cell, incident, entry, last, category, grade, level, status, outcome, station, grid, village, township, place, said,
	drill, moved_to, merged_into, rounds, raised, answered, registered, graded, dispatched, arrived, resolved, verified,
	followed_up, judged, closed, void, code, satisfied, partly, unsatisfied, no_opinion,
	first_satisfied, first_partly, first_unsatisfied, first_no_opinion, last_satisfied, last_partly, last_unsatisfied, last_no_opinion,
	untimed, unvisited, in_village, referred, area, source, sealed`

func (r *row) values() []any {
	return []any{
		string(r.Cell), string(r.ID), int64(r.Entry), int64(r.Last), r.Category, int(r.Grade), string(r.Level), string(r.Status),
		string(r.Outcome()), string(r.Station), r.Grid, r.Village, r.Township, r.Place, r.excerpt,
		r.Drill, string(r.MigratedTo), string(r.MergedInto), r.Rounds, r.Raised.UnixMilli(), millis(r.Answered), millis(r.Registered),
		millis(r.Graded), millis(r.Dispatched), millis(r.Arrived), millis(r.Resolved), millis(r.Verified), millis(r.FollowedUp),
		millis(r.Judged), millis(r.Closed), r.Void, r.Code, r.Satisfied, r.Partly, r.Unsatisfied, r.NoOpinion,
		r.FirstVerdicts.Satisfied, r.FirstVerdicts.Partly, r.FirstVerdicts.Unsatisfied, r.FirstVerdicts.NoOpinion,
		r.LastVerdicts.Satisfied, r.LastVerdicts.Partly, r.LastVerdicts.Unsatisfied, r.LastVerdicts.NoOpinion,
		r.Untimed, r.Unvisited, r.InVillage, r.Referred, r.Area, string(r.Source), r.Sealed,
	}
}

// millis converts a time; NULL: not reached.
func millis(t time.Time) any {
	if t.IsZero() {
		return nil
	}
	return t.UnixMilli()
}

// upsert writes one incident and its new events. It does nothing if the file has a later state of it. likelyNew only says what
// to try first.
func upsert(tx *preparedTx, r *row, likelyNew bool) error {
	if likelyNew {
		if done, err := r.insert(tx); done || err != nil {
			return err
		}
	}
	var id, last int64
	var was string
	err := tx.scan([]any{&id, &last, &was}, "SELECT id, last, parts FROM matter WHERE incident = ? AND cell = ?", string(r.ID), string(r.Cell))
	if errors.Is(err, sql.ErrNoRows) {
		_, err = r.insert(tx)
		return err
	}
	if err != nil || last > int64(r.Last) {
		return err
	}
	parts, now := r.changedParts(was)
	if _, err := tx.exec(updateMatter, append(r.values(), now, id)...); err != nil {
		return err
	}
	if err := writeParts(tx, id, parts, len(was)); err != nil {
		return err
	}
	return r.insertDetails(tx, id, last)
}

// insert writes an incident with all its events; false: the file has it already.
func (r *row) insert(tx *preparedTx) (bool, error) {
	parts, now := r.changedParts("")
	done, err := tx.exec(insertMatter, append(r.values(), now)...)
	if err != nil {
		return false, err
	}
	if n, err := done.RowsAffected(); n == 0 || err != nil {
		return false, err
	}
	id, err := done.LastInsertId()
	if err == nil {
		err = writeParts(tx, id, parts, 0)
	}
	if err != nil {
		return false, err
	}
	return true, r.insertDetails(tx, id, 0)
}

// insertDetails writes the events after last, the merges, and the stations reached.
func (r *row) insertDetails(tx *preparedTx, id, last int64) error {
	for k := range r.lines {
		l := &r.lines[k]
		if int64(l.Index) <= last {
			continue
		}
		_, err := tx.exec("INSERT OR REPLACE INTO event VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
			id, int64(l.Epoch), int64(l.Index), string(l.Event.Kind), string(l.Verdict.Code), string(l.Event.Station), l.At.UnixMilli(), notSeen(l))
		if err != nil {
			return err
		}
	}
	for _, target := range r.Joined {
		if _, err := tx.exec("INSERT OR IGNORE INTO joined VALUES (?, ?)", string(r.ID), string(target)); err != nil {
			return err
		}
	}
	for _, s := range r.Reached {
		if _, err := tx.exec("INSERT OR IGNORE INTO reached VALUES (?, ?)", id, string(s)); err != nil {
			return err
		}
	}
	return nil
}

// The statements take values, then parts.
var (
	placeholders = strings.Repeat("?, ", strings.Count(columns, ",")+1) + "?"
	insertMatter = "INSERT INTO matter (" + columns + ", parts) VALUES (" + placeholders + ") ON CONFLICT DO NOTHING"
	updateMatter = "UPDATE matter SET (" + columns + ", parts) = (" + placeholders + ") WHERE id = ?"
)

// deleteCell deletes all rows of a cell.
func deleteCell(tx *sql.Tx, cell alerts.CellID) error {
	for _, statement := range []string{
		fmt.Sprintf(deleteWords, "cell"),
		"DELETE FROM event WHERE matter IN (SELECT id FROM matter WHERE cell = ?)",
		"DELETE FROM reached WHERE matter IN (SELECT id FROM matter WHERE cell = ?)",
		"DELETE FROM joined WHERE incident IN (SELECT incident FROM matter GROUP BY incident HAVING MIN(cell = ?))",
		"DELETE FROM matter WHERE cell = ?", "DELETE FROM cell WHERE cell = ?",
	} {
		if _, err := tx.Exec(statement, string(cell)); err != nil {
			return err
		}
	}
	return nil
}

// position is a place in a cell's record: everything up to it is written.
type position struct {
	Epoch, Index uint64
	Chain        alerts.Hash
}

func positionOf(s *alerts.State) position { return position{s.Epoch, s.Index, s.Chain} }

func savePosition(tx *sql.Tx, cell alerts.CellID, at position) error {
	_, err := tx.Exec("INSERT OR REPLACE INTO cell VALUES (?, ?, ?, ?)", string(cell), int64(at.Epoch), int64(at.Index), at.Chain.String())
	return err
}

func loadPositions(tx *sql.Tx) (map[alerts.CellID]position, error) {
	rows, err := tx.Query("SELECT cell, epoch, number, chain FROM cell")
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	out := map[alerts.CellID]position{}
	for rows.Next() {
		var cell, chain string
		var at position
		if err := rows.Scan(&cell, &at.Epoch, &at.Index, &chain); err != nil {
			return nil, err
		}
		if err := at.Chain.UnmarshalText([]byte(chain)); err != nil {
			return nil, err
		}
		out[alerts.CellID(cell)] = at
	}
	return out, rows.Err()
}

func quoted(s string) string { return "'" + strings.ReplaceAll(s, "'", "''") + "'" }
