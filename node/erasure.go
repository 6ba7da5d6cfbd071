package node

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/history"
	"hivemesh/node/web"
)

// notCounted says that this station keeps no history to count an archived incident's texts in.
const notCounted = -1

// EraseTexts implements web.Station.
func (n *Node) EraseTexts(ctx context.Context, by alerts.Subject, clientID string, in alerts.IncidentID, reason string) (t web.Submitted, signed int, err error) {
	if older := n.peer.StationsBelowFormat(alerts.FormatTexts); len(older) > 0 {
		return t, 0, &web.OlderStationsError{Stations: older}
	}
	names, signed, err := n.erasable(ctx, in)
	if err != nil {
		return t, 0, err
	}
	for k, order := range alerts.ErasureOrders(in, reason, names) {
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

// erasable returns the attachments and photos that the events of an incident name, and how many texts stand in the events. Of an
// archived incident it names none, which means all.
func (n *Node) erasable(ctx context.Context, in alerts.IncidentID) (names []alerts.Hash, signed int, err error) {
	i, shown := n.view.incident(in)
	if !shown {
		if _, archived := n.Archived(in); !archived {
			return nil, 0, web.ErrUnknownIncident
		}
		signed, err := n.signedTexts(ctx, in)
		return nil, signed, err
	}
	if !i.Status.Closed() {
		return nil, 0, web.ErrIncidentOpen
	}
	var recorded *alerts.Incident // the view has texts in the place of references
	n.read(i.Cell, func(s *alerts.State) { recorded, _ = s.Incident(in) })
	names = slices.Collect(maps.Keys(n.attachments.refsOf(in))) // those of pending events, too
	if recorded != nil {
		names = slices.AppendSeq(names, maps.Keys(n.attachments.namedIn(recorded)))
		for _, l := range recorded.Log {
			signed += n.textsInside(i.Raised.Category, l.Event)
		}
	}
	for _, l := range i.Log {
		names = append(names, alerts.MediaIn(l.Event.Body)...)
	}
	if len(names) == 0 {
		return nil, 0, web.ErrNoTexts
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
