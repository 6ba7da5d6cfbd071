package history

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"maps"

	"hivemesh/alerts"
)

// mergePages is how much of the full-text index one step of purge rewrites, in pages: some milliseconds.
const mergePages = 64

// Forget removes from the file what people wrote of an incident: its texts were deleted. Its figures stay.
func (k *Projection) Forget(in alerts.IncidentID) {
	k.mu.Lock()
	k.requested++
	k.forgotten[in] = k.requested
	k.mu.Unlock()
	k.wakeUp()
}

// MergedInto returns the incidents that were merged into one directly: their texts are deleted with its own. It returns
// ErrNotBuilt while a cell's history is missing.
func (k *Projection) MergedInto(ctx context.Context, in alerts.IncidentID) (merged []alerts.IncidentID, err error) {
	err = k.file.read(ctx, func(tx *sql.Tx) error {
		at, err := standpoints(tx)
		if err != nil {
			return err
		}
		c := query{ctx, tx, condition{"", []any{string(in)}}}
		return errors.Join(k.checkComplete(at), c.each("SELECT DISTINCT incident FROM matter WHERE merged_into = ?", func(scan func(...any) error) error {
			var m string
			err := scan(&m)
			merged = append(merged, alerts.IncidentID(m))
			return err
		}))
	})
	return merged, k.noteCorruption(err)
}

// forget empties the texts of the incidents that Forget was called for, and returns them for purge.
func (k *Projection) forget() (map[alerts.IncidentID]uint64, error) {
	k.mu.Lock()
	list := maps.Clone(k.forgotten)
	k.mu.Unlock()
	for in := range list {
		err := k.commit(func(tx *sql.Tx) error {
			for _, statement := range []string{
				fmt.Sprintf(deleteWords, "incident"),
				"UPDATE matter SET parts = '', place = '', said = " + quoted(alerts.TextErased) + " WHERE incident = ?",
			} {
				if _, err := tx.Exec(statement, string(in)); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
	}
	return list, nil
}

// purge rewrites the full-text index without what was deleted from it, which until then is only marked, and empties the log of
// writes. forgotten are the incidents that are done with then.
func (k *Projection) purge(forgotten map[alerts.IncidentID]uint64) error {
	for step := -mergePages; ; step = mergePages { // a negative number begins to merge all of the index into one
		var wrote int
		err := k.commit(func(tx *sql.Tx) (err error) {
			wrote, err = merge(tx, step)
			return err
		})
		if err != nil {
			return err
		}
		if wrote < 2 { // SQLite's sign that nothing is left to merge
			break
		}
		if !k.sleep(maxTxTime) {
			return errStopped
		}
	}
	if err := k.truncateLog(); err != nil {
		return err
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	maps.DeleteFunc(k.forgotten, func(in alerts.IncidentID, call uint64) bool { return forgotten[in] == call })
	return nil
}

// merge runs one step and returns how many changes it made.
func merge(tx *sql.Tx, pages int) (int, error) {
	var before, after int
	if err := tx.QueryRow("SELECT total_changes()").Scan(&before); err != nil {
		return 0, err
	}
	if _, err := tx.Exec("INSERT INTO words (words, rank) VALUES ('merge', ?)", pages); err != nil {
		return 0, err
	}
	err := tx.QueryRow("SELECT total_changes()").Scan(&after)
	return after - before, err
}

func (k *Projection) truncateLog() error {
	k.file.mu.RLock()
	defer k.file.mu.RUnlock()
	if k.file.db == nil {
		return ErrNotBuilt
	}
	var busy, frames, moved int
	err := k.file.db.QueryRowContext(context.Background(), "PRAGMA wal_checkpoint(TRUNCATE)").Scan(&busy, &frames, &moved)
	if err == nil && busy != 0 {
		err = errors.New("a query keeps deleted texts in the log of writes")
	}
	return err
}
