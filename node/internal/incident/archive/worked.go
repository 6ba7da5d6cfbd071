package archive

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/history"
)

// WorkedOn returns the incidents in which a person made an event of some kinds between two times, and all that merges have ever
// joined with them. They are folded from the record, archived or not, and lack their texts.
func (a *Archive) WorkedOn(ctx context.Context, p alerts.PersonID, from, to time.Time, kinds []alerts.Kind) (map[alerts.IncidentID]*alerts.Incident, error) {
	a.waitCurrent(ctx)
	names := make([]string, len(kinds))
	for k, kind := range kinds {
		names[k] = string(kind)
	}
	refs, err := a.index.EntriesBetween(ctx, from, to, names)
	if err != nil {
		return nil, historyError(err)
	}
	hers := map[alerts.IncidentID]bool{}
	err = a.readEntries(ctx, refs, func(e alerts.Entry) {
		made := e.Event
		if moved, ok := made.Body.(*alerts.Migrated); ok {
			made = moved.Event
		}
		if made.Actor == p {
			hers[made.Incident] = true
		}
	})
	if err != nil || len(hers) == 0 {
		return nil, err
	}
	refs, err = a.index.EntriesOf(ctx, slices.Collect(maps.Keys(hers)))
	if err != nil {
		return nil, historyError(err)
	}
	return a.fold(ctx, refs)
}

// Locality returns where the figures count an incident.
func (a *Archive) Locality(i *alerts.Incident) alerts.Locality { return a.tablesInForce().Locality(i) }

// fold returns the incidents that have these entries. Of one that has moved it prefers the copy in its present cell.
func (a *Archive) fold(ctx context.Context, refs []history.EntryRef) (map[alerts.IncidentID]*alerts.Incident, error) {
	found := map[alerts.IncidentID]*alerts.Incident{}
	var state *alerts.State
	err := a.readEntries(ctx, refs, func(e alerts.Entry) {
		if state == nil || state.Cell != e.Event.Cell {
			state = alerts.NewState(e.Event.Cell)
		}
		i := state.Apply(e).Incident
		if i == nil {
			return
		}
		if old := found[i.ID]; old == nil || old.Cell == i.Cell || old.MigratedTo != "" {
			found[i.ID] = i
		}
	})
	return found, err
}

func (a *Archive) readEntries(ctx context.Context, refs []history.EntryRef, f func(alerts.Entry)) error {
	for _, ref := range refs {
		if err := ctx.Err(); err != nil {
			return err
		}
		entries, err := a.peer.Entries(ref.Cell, ref.Index, 1)
		if err != nil {
			return err
		}
		if len(entries) == 0 || entries[0].Event.Incident != ref.Incident { // the record was reset, and the index follows
			return historyError(fmt.Errorf("entry %d of cell %s: %w", ref.Index, ref.Cell, history.ErrNotBuilt))
		}
		f(entries[0])
	}
	return nil
}
