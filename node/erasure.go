package node

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/history"
)

// notCounted says that this station keeps no history to count an archived incident's texts in.
const notCounted = -1

// EraseTexts implements web.Station.
func (n *Node) EraseTexts(ctx context.Context, by alerts.Subject, clientID string, in alerts.IncidentID, reason string) (t api.Submitted, signed int, err error) {
	if older := n.peer.StationsBelowFormat(alerts.FormatTexts); len(older) > 0 {
		return t, 0, &api.OlderStationsError{Stations: older}
	}
	orders, signed, err := n.erasureOrders(ctx, in, reason)
	if err != nil {
		return t, 0, err
	}
	for k, order := range orders {
		id := clientID
		if k > 0 {
			id = fmt.Sprintf("%s/%d", clientID, k)
		}
		if t, err = n.Govern(ctx, by, id, order); err != nil {
			return t, 0, err
		}
	}
	return t, signed, nil
}

// erasureOrders returns the orders that erase an incident and the reports merged into it, and how many texts stand in their events.
func (n *Node) erasureOrders(ctx context.Context, in alerts.IncidentID, reason string) (orders []*alerts.TextsErased, signed int, err error) {
	linked, counted := n.view.linked(), true
	all := []alerts.IncidentID{in}
	for k := 0; k < len(all); k++ {
		names, inside, err := n.erasable(ctx, all[k])
		if err == nil {
			orders = append(orders, alerts.ErasureOrders(all[k], reason, names)...)
		} else if !errors.Is(err, api.ErrNoTexts) {
			return nil, 0, err
		}
		merged, complete, err := n.mergedReports(ctx, all[k], linked)
		if err != nil {
			return nil, 0, err
		}
		signed, counted = signed+inside, counted && complete && inside != notCounted
		all = append(all, slices.DeleteFunc(merged, func(m alerts.IncidentID) bool { return slices.Contains(all, m) })...)
	}
	if len(orders) == 0 {
		return nil, 0, api.ErrNoTexts
	}
	if !counted {
		signed = notCounted
	}
	return orders, signed, nil
}

// mergedReports returns the incidents that were merged into one directly, sorted. Only history knows those that are archived:
// complete is false while it is being built.
func (n *Node) mergedReports(ctx context.Context, in alerts.IncidentID, linked []alerts.IncidentHeader) (merged []alerts.IncidentID, complete bool, err error) {
	if n.history != nil {
		webHistory{n.history, n}.waitCurrent(ctx)
		merged, err = n.history.MergedInto(ctx, in)
	}
	if err != nil && !errors.Is(err, history.ErrNotBuilt) {
		return nil, false, err
	}
	merged = slices.DeleteFunc(merged, func(m alerts.IncidentID) bool { // the view knows better: the merge may be undone
		_, archived := n.Archived(m)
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

// erasable returns the attachments and photos that the events of an incident name, and how many texts stand in the events. Of an
// archived incident it names none, which means all.
func (n *Node) erasable(ctx context.Context, in alerts.IncidentID) (names []alerts.Hash, signed int, err error) {
	i, shown := n.view.incident(in)
	if !shown {
		if _, archived := n.Archived(in); !archived {
			return nil, 0, api.ErrUnknownIncident
		}
		signed, err := n.signedTexts(ctx, in)
		return nil, signed, err
	}
	if !i.Status.Closed() {
		return nil, 0, api.ErrIncidentOpen
	}
	var recorded *alerts.Incident // the view has texts in the place of references
	n.read(i.Cell, func(s *alerts.State) { recorded, _ = s.Incident(in) })
	names = slices.Collect(maps.Keys(n.attachments.refsOf(in))) // those of pending events, too
	if recorded != nil {
		names = slices.AppendSeq(names, maps.Keys(n.attachments.namedIn(recorded)))
		category := recorded.AsRaised().Category
		for _, l := range recorded.Log {
			made := category
			if b, ok := l.Event.Body.(*alerts.Corrected); ok && b.Category != "" {
				if made = b.Category; l.Verdict.Accepted() {
					category = made
				}
			}
			signed += n.textsInside(made, l.Event)
		}
	}
	for _, l := range i.Log {
		names = append(names, alerts.MediaIn(l.Event.Body)...)
	}
	if len(names) == 0 {
		return nil, signed, api.ErrNoTexts
	}
	slices.SortFunc(names, func(a, b alerts.Hash) int { return slices.Compare(a[:], b[:]) })
	return slices.Compact(names), signed, nil
}

// signedTexts counts the texts in the events of an archived incident, which only the record has.
func (n *Node) signedTexts(ctx context.Context, in alerts.IncidentID) (signed int, err error) {
	if n.history == nil {
		return notCounted, nil
	}
	past, events, known, err := webHistory{n.history, n}.Steps(ctx, in, true)
	if errors.Is(err, history.ErrNotBuilt) || err == nil && !known {
		return notCounted, nil
	}
	for _, e := range events {
		list, readErr := n.peer.Entries(e.Cell, e.Index, 1)
		if err = errors.Join(err, readErr); err != nil {
			return 0, err
		}
		for _, entry := range list {
			signed += n.textsInside(past.Category, entry.Event)
		}
	}
	return signed, err
}
