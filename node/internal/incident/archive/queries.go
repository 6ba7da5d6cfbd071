package archive

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/history"
)

// Wait returns when the index has the latest entries.
func (a *Archive) Wait(ctx context.Context) error { return a.index.Wait(ctx) }

// waitCurrent is Wait for a query. After the timeout the answer lacks the latest entries and says up to which one it goes.
func (a *Archive) waitCurrent(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, currentWait)
	defer cancel()
	_ = a.Wait(ctx)
}

func historyError(err error) error {
	if errors.Is(err, history.ErrNotBuilt) {
		return fmt.Errorf("%w: %w", api.ErrNoHistory, err)
	}
	return err
}

// Find returns incidents, newest first, and whether there are older ones. Like the other queries it returns api.ErrNoHistory
// while the index is being built.
func (a *Archive) Find(ctx context.Context, s alerts.Search) ([]alerts.FoundIncident, bool, error) {
	a.waitCurrent(ctx)
	list, more, err := a.index.Find(ctx, s)
	return list, more, historyError(err)
}

// Report counts the incidents of a span.
func (a *Archive) Report(ctx context.Context, s alerts.Span) (alerts.Report, error) {
	a.waitCurrent(ctx)
	r, err := a.index.Report(ctx, s)
	return r, historyError(err)
}

// Steps returns one incident and its events; false if there is none.
func (a *Archive) Steps(ctx context.Context, in alerts.IncidentID, sealed bool) (alerts.FoundIncident, []alerts.EventSummary, bool, error) {
	a.waitCurrent(ctx)
	f, list, ok, err := a.index.Steps(ctx, in, sealed)
	return f, list, ok, historyError(err)
}

// Reads returns who opened sealed incidents, people's entries and the list of reads, the latest first.
func (a *Archive) Reads(ctx context.Context, from, to time.Time, most int) ([]api.Read, error) {
	a.waitCurrent(ctx)
	incidents, err := a.index.Reads(ctx, from, to, most)
	if err != nil {
		return nil, historyError(err)
	}
	var out []api.Read
	for _, r := range incidents {
		entries, err := a.peer.Entries(r.Cell, r.Entry, 1)
		if err != nil {
			return nil, err
		}
		for _, e := range entries {
			by, at := e.Event, e.At
			if c, moved := by.Body.(*alerts.Migrated); moved {
				by, at = c.Event, c.At
			}
			if b, ok := by.Body.(*alerts.IncidentRead); ok {
				out = append(out, api.Read{By: by.Actor, Station: by.Station, At: at, EntryRead: alerts.EntryRead{Incident: r.Incident, Why: b.Why}})
			}
		}
	}
	directory, err := a.DirectoryReads(ctx, string(alerts.DirectoryID))
	if err != nil {
		return nil, err
	}
	within := func(l alerts.Line) bool { return !l.At.Before(from) && l.At.Before(to) }
	for l, r := range directory.ListReads {
		if within(l) {
			out = append(out, api.Read{By: r.Person, Station: l.Event.Station, At: l.At, EntryRead: alerts.EntryRead{Why: alerts.ReadListed}, Listed: r.Incidents})
		}
	}
	for l, b := range directory.Reads {
		if within(l) {
			out = append(out, api.Read{By: l.Event.Actor, Station: l.Event.Station, At: l.At, EntryRead: *b})
		}
	}
	slices.SortStableFunc(out, func(x, y api.Read) int { return y.At.Compare(x.At) })
	return out[:min(len(out), most)], nil
}

// CategoryOf finds an incident's category: in the view, or of an archived one in history. It is empty where this station
// keeps none; then nobody can tell whether the incident is sealed.
func (a *Archive) CategoryOf(ctx context.Context, in alerts.IncidentID) (category string, silent, sealed bool) {
	if i, ok := a.view.Incident(in); ok {
		return i.Raised.Category, i.Raised.Silent, a.county.Rules().Sealed(i)
	}
	if a.index != nil {
		if f, _, ok, err := a.index.Steps(ctx, in, true); err == nil && ok {
			return f.Category, false, f.Sealed
		}
	}
	return "", false, false
}

// Numbered returns when each incident with a number was raised, sealed ones included. Only history knows those that are archived.
func (a *Archive) Numbered(ctx context.Context, number string) (found map[alerts.IncidentID]time.Time, err error) {
	found = map[alerts.IncidentID]time.Time{}
	if a.index != nil {
		a.waitCurrent(ctx)
		if found, err = a.index.Numbered(ctx, number); err != nil {
			return nil, historyError(err)
		}
	}
	for _, h := range a.view.HeadersWhere(func(h *alerts.IncidentHeader) bool { return alerts.Number(h.ID) == number }) {
		found[h.ID] = h.RaisedAt
	}
	return found, nil
}

// MergedReports returns the incidents that were merged into one directly, sorted. Only history knows those that are archived:
// complete is false while it is being built.
func (a *Archive) MergedReports(ctx context.Context, in alerts.IncidentID, linked []alerts.IncidentHeader) (merged []alerts.IncidentID, complete bool, err error) {
	if a.index != nil {
		a.waitCurrent(ctx)
		merged, err = a.index.MergedInto(ctx, in)
	}
	if err != nil && !errors.Is(err, history.ErrNotBuilt) {
		return nil, false, err
	}
	merged = slices.DeleteFunc(merged, func(m alerts.IncidentID) bool { // the view knows better: the merge may be undone
		_, archived := a.view.Archived(m)
		return !archived
	})
	for _, h := range linked {
		if h.MergedInto == in {
			merged = append(merged, h.ID)
		}
	}
	slices.Sort(merged)
	return slices.Compact(merged), err == nil, nil
}
