package archive

import (
	"context"
	"slices"

	"hivemesh/alerts"
)

// DirectoryReads returns a directory for its Reads and ListReads. It has at least those that name id.
//
// The county's directory forgets a read once a much later one is recorded. After an admin has moved the time, a read of yesterday
// may be such a one, so they are then taken from the record, which has them all.
func (a *Archive) DirectoryReads(ctx context.Context, id string) (*alerts.Directory, error) {
	kept := a.people.Directory()
	if kept == nil || !a.peer.TimeWasConfirmed() {
		return kept, nil
	}
	a.scanning.Lock()
	defer a.scanning.Unlock()
	all, has := &alerts.Directory{Log: slices.Clone(kept.Log)}, map[alerts.Hash]bool{}
	for _, l := range kept.Log {
		has[l.Event.ID] = true
	}
	err := a.peer.EntriesNaming(ctx, a.peer.HomeCell(), id, func(e alerts.Entry) {
		if read := e.Event.Kind == alerts.KindEntryRead || e.Event.Kind == alerts.KindListsRead; read && !has[e.Event.ID] {
			all.Log = append(all.Log, alerts.Line{Entry: e})
		}
	})
	slices.SortStableFunc(all.Log, func(x, y alerts.Line) int { return x.At.Compare(y.At) })
	return all, err
}
