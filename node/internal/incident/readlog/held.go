package readlog

import (
	"cmp"
	"context"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// HeldOf returns the incidents that a person raised or was sent to, with what he wrote, the latest first.
func (l *Log) HeldOf(ctx context.Context, p alerts.PersonID) ([]api.HeldIncident, error) {
	l.searching.Lock()
	defer l.searching.Unlock()
	of := map[alerts.IncidentID]*api.HeldIncident{}
	marks := map[string]alerts.DeviceMark{} // by the party that the reporter is after a merge
	rules := l.county.Rules()
	for _, cell := range l.view.Cells() {
		err := l.entriesOf(ctx, cell, p, func(as alerts.PersonID, e alerts.Entry) {
			part, ok := alerts.InvolvementOf(as, e)
			if !ok {
				return
			}
			id := part.Event.Incident
			h := of[id]
			if h == nil {
				h = &api.HeldIncident{ID: id, At: part.At}
				h.Category, h.Silent, h.Sealed = l.archive.CategoryOf(ctx, id)
				of[id] = h
			}
			have := func(a alerts.Hash) *alerts.Attachment { return l.attachments.Read(id, a) }
			if mark, marked := alerts.DeviceMarkOf(part.Event, have); marked && part.Raised {
				h.Marks, marks[alerts.MergedParty(id)] = append(h.Marks, mark), mark
			}
			if b, ok := part.Event.Body.(*alerts.Rated); ok && marks[b.Party] != (alerts.DeviceMark{}) {
				h.Marks = append(h.Marks, marks[b.Party])
			}
			if b, ok := part.Event.Body.(*alerts.Raised); ok { // the incident itself may be archived
				h.Category, h.Silent = b.Category, b.Silent // what he reported, whatever the desk has corrected it to
				h.Sealed = h.Sealed || rules.Sealed(&alerts.Incident{Raised: *b, Log: []alerts.Line{{Entry: alerts.Entry{Event: part.Event, By: e.By}}}})
			}
			if as != p {
				h.Sealed = h.Sealed || !h.Silent // her verdict on an incident into which her report was merged
			}
			h.Raised, h.Sent = h.Raised || part.Raised, h.Sent || part.Sent
			h.Reviewed = h.Reviewed || part.Event.Kind == alerts.KindReopenAsked
			if part.Event.Actor != as || slices.ContainsFunc(h.Wrote, func(w api.HeldText) bool { return w.Event == part.Event.ID }) {
				return // somebody else's words, or the same event in the record that the incident moved to
			}
			if texts := rules.Written(h.Category, part.Event, have); len(texts) > 0 {
				h.Wrote = append(h.Wrote, api.HeldText{Event: part.Event.ID, Kind: part.Event.Kind, At: alerts.Stamp(part.At), Texts: texts})
			}
		})
		if err != nil {
			return nil, err
		}
	}
	out := make([]api.HeldIncident, 0, len(of))
	for _, h := range of {
		out = append(out, *h)
	}
	slices.SortFunc(out, func(a, b api.HeldIncident) int { return cmp.Or(b.At.Compare(a.At), cmp.Compare(a.ID, b.ID)) })
	return out, nil
}

// entriesOf calls f with the entries of a cell that a person made under an alias, as far as this station can tell, and then with
// those that name her.
func (l *Log) entriesOf(ctx context.Context, cell alerts.CellID, p alerts.PersonID, f func(as alerts.PersonID, e alerts.Entry)) error {
	hers := map[alerts.PersonID]bool{}
	err := l.peer.EntriesNaming(ctx, cell, alerts.AliasPrefix, func(e alerts.Entry) {
		made := e.Event
		if moved, ok := made.Body.(*alerts.Migrated); ok {
			made = moved.Event
		}
		have := func(h alerts.Hash) *alerts.Attachment { return l.attachments.Read(made.Incident, h) }
		if made.Kind == alerts.KindRaised && made.Actor != p && made.Actor.Revealed(have) == p {
			hers[made.Actor] = true
		}
		if hers[made.Actor] {
			f(made.Actor, e)
		}
	})
	if err != nil {
		return err
	}
	return l.peer.EntriesNaming(ctx, cell, string(p), func(e alerts.Entry) { f(p, e) })
}
