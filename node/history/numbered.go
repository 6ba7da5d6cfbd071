package history

import (
	"context"
	"database/sql"
	"errors"
	"time"

	"hivemesh/alerts"
)

// Numbered returns when each incident with a number was raised, sealed ones included. It returns ErrNotBuilt while a cell's history
// is missing.
func (k *Projection) Numbered(ctx context.Context, number string) (map[alerts.IncidentID]time.Time, error) {
	found := map[alerts.IncidentID]time.Time{}
	err := k.file.read(ctx, func(tx *sql.Tx) error {
		at, err := standpoints(tx)
		if err != nil {
			return err
		}
		c := query{ctx, tx, condition{}}
		return errors.Join(k.checkComplete(at), c.each("SELECT incident, raised FROM matter", func(scan func(...any) error) error {
			var in alerts.IncidentID
			var raised int64
			err := scan(&in, &raised)
			if alerts.Number(in) == number {
				found[in] = time.UnixMilli(raised)
			}
			return err
		}))
	})
	return found, k.noteCorruption(err)
}
