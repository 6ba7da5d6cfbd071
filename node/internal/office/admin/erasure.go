package admin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// notCounted says that this station keeps no history to count an archived incident's texts in.
const notCounted = -1

// EraseTexts has what people wrote of an incident deleted at every station, and says how many texts stand inside signed events
// and cannot be.
func (o *Office) EraseTexts(ctx context.Context, by alerts.Subject, clientID string, in alerts.IncidentID, reason string) (t api.Submitted, signed int, err error) {
	if older := o.county.OlderStations(alerts.FormatTexts); len(older) > 0 {
		return t, 0, &api.OlderStationsError{Stations: older}
	}
	orders, signed, err := o.erasureOrders(ctx, in, reason)
	if err != nil {
		return t, 0, err
	}
	for k, order := range orders {
		id := clientID
		if k > 0 {
			id = fmt.Sprintf("%s/%d", clientID, k)
		}
		if t, err = o.door.Govern(ctx, by, id, order); err != nil {
			return t, 0, err
		}
	}
	return t, signed, nil
}

// erasureOrders returns the orders that erase an incident and the reports merged into it, and how many texts stand in their events.
func (o *Office) erasureOrders(ctx context.Context, in alerts.IncidentID, reason string) (orders []*alerts.TextsErased, signed int, err error) {
	linked, counted := o.view.Linked(), true
	all := []alerts.IncidentID{in}
	for k := 0; k < len(all); k++ {
		names, inside, err := o.erasable(ctx, all[k])
		if err == nil {
			orders = append(orders, alerts.ErasureOrders(all[k], reason, names)...)
		} else if !errors.Is(err, api.ErrNoTexts) {
			return nil, 0, err
		}
		merged, complete, err := o.archive.MergedReports(ctx, all[k], linked)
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

// erasable returns the attachments and photos that the events of an incident name, and how many texts stand in the events. Of an
// archived incident it names none, which means all.
func (o *Office) erasable(ctx context.Context, in alerts.IncidentID) (names []alerts.Hash, signed int, err error) {
	for _, l := range cmp.Or(o.peer.Directory(), new(alerts.Directory)).Log { // a warning has only its recordings to erase
		if set, is := l.Event.Body.(*alerts.WarningSet); is && set.Warning == string(in) && set.Voice.Seconds > 0 && l.Verdict.Code != alerts.Forbidden {
			names = append(names, set.Voice.SHA256)
		}
	}
	if len(names) > 0 {
		return names, 0, nil
	}
	i, shown := o.view.Shown(in)
	if !shown {
		if _, archived := o.view.Archived(in); !archived {
			return nil, 0, api.ErrUnknownIncident
		}
		signed, err := o.signedTexts(ctx, in)
		return nil, signed, err
	}
	if !i.Status.Closed() {
		return nil, 0, api.ErrIncidentOpen
	}
	var recorded *alerts.Incident // the view has texts in the place of references
	o.peer.Read(i.Cell, func(s *alerts.State) { recorded, _ = s.Incident(in) })
	names = o.attachments.Names(in, recorded)
	if recorded != nil {
		category := recorded.AsRaised().Category
		for _, l := range recorded.Log {
			made := category
			if b, ok := l.Event.Body.(*alerts.Corrected); ok && b.Category != "" {
				if made = b.Category; l.Verdict.Accepted() {
					category = made
				}
			}
			signed += o.attachments.TextsInside(made, l.Event)
		}
	}
	for _, l := range i.Log {
		names = append(names, alerts.MediaIn(l.Event.Body)...)
		if b, ok := l.Event.Body.(*alerts.Attached); ok { // a description went with its alarm, but backups have it
			names = append(names, b.SHA256)
		}
	}
	if len(names) == 0 {
		return nil, signed, api.ErrNoTexts
	}
	slices.SortFunc(names, func(a, b alerts.Hash) int { return slices.Compare(a[:], b[:]) })
	return slices.Compact(names), signed, nil
}

// signedTexts counts the texts in the events of an archived incident, which only the record has.
func (o *Office) signedTexts(ctx context.Context, in alerts.IncidentID) (signed int, err error) {
	if !o.archive.Indexed() {
		return notCounted, nil
	}
	past, events, known, err := o.archive.Steps(ctx, in, true)
	if errors.Is(err, api.ErrNoHistory) || err == nil && !known {
		return notCounted, nil
	}
	for _, e := range events {
		list, readErr := o.peer.Entries(e.Cell, e.Index, 1)
		if err = errors.Join(err, readErr); err != nil {
			return 0, err
		}
		for _, entry := range list {
			signed += o.attachments.TextsInside(past.Category, entry.Event)
		}
	}
	return signed, err
}
