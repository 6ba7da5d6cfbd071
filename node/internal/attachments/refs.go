package attachments

import (
	"maps"
	"slices"
	"time"

	"hivemesh/alerts"
)

// attachmentRef says what names an attachment, and who may hold it.
type attachmentRef struct {
	kind    alerts.Kind
	holders alerts.Holders // of texts; empty: kind says who holds it
	cell    alerts.CellID
	in      alerts.IncidentID
	taker   alerts.StationID // where it was written
	home    alerts.StationID // of what a resident wrote: the station whose code was scanned
	at      time.Time        // of what was said of a shift: when that was recorded
	remark  *mergedRemark    // of what a reporter added after his report was merged
}

// mergedRemark counts as a complaint unless it is part of the remaining incident's thread.
type mergedRemark struct {
	event   alerts.Hash
	holders alerts.Holders // if it is no complaint
}

// noteRefs remembers which attachments the events of an incident name. The view replaces the references by their texts.
func (a *Store) noteRefs(i *alerts.Incident) {
	for _, m := range append(slices.Clone(i.MergedIncidents), i) {
		if !a.recall(m.ID) {
			a.checkLater(m)
		}
		if refs := a.namedIn(m); len(refs) > 0 {
			a.mu.Lock()
			a.refs[m.ID] = refs
			a.mu.Unlock()
			a.claimEarly(m, refs)
		}
		a.noteIfClosed(m)
	}
}

// namedIn returns the attachments that the events of an incident name, whose references are not replaced yet.
func (a *Store) namedIn(i *alerts.Incident) map[alerts.Hash]attachmentRef {
	refs := map[alerts.Hash]attachmentRef{}
	for _, l := range a.county.Rules().Attachments(i) {
		refs[l.Event.Body.(*alerts.Attached).SHA256] = attachmentRef{kind: l.Event.Kind, cell: i.Cell, in: i.ID, taker: l.Event.Station}
	}
	complaints := i.Complaints()
	for _, l := range i.Log {
		for h, holders := range a.county.Rules().AttachmentsOf(i, l.Event) {
			refs[h] = refIn(i, &l.Event, holders, complaints)
		}
	}
	return refs
}

// Names returns the hashes of the attachments that an incident's events name, pending ones included. recorded is the incident as
// the record has it, or nil.
func (a *Store) Names(in alerts.IncidentID, recorded *alerts.Incident) []alerts.Hash {
	names := slices.Collect(maps.Keys(a.refsOf(in)))
	if recorded != nil {
		names = slices.AppendSeq(names, maps.Keys(a.namedIn(recorded)))
	}
	return names
}

// refIn returns the reference to words, a photo or a voice message in an event of i. complaints are those of i.
func refIn(i *alerts.Incident, e *alerts.Event, holders alerts.Holders, complaints map[alerts.Hash]bool) attachmentRef {
	ref := attachmentRef{kind: e.Kind, holders: holders, cell: i.Cell, in: i.ID, taker: e.Station}
	if complaints[e.ID] {
		ref.holders = alerts.HeldByPosts
		if i.MergedInto != "" {
			ref.remark = &mergedRemark{e.ID, holders}
		}
	}
	if e.Actor.Resident() {
		ref.home = i.Home()
	}
	return ref
}

// refsOf returns the attachments that the events of an incident name. The map is never changed.
func (a *Store) refsOf(in alerts.IncidentID) map[alerts.Hash]attachmentRef {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.refs[in]
}

// kindOf returns the kind of event that an attachment belongs to; empty: it has texts, which any kind may have.
func kindOf(w *alerts.Attachment) alerts.Kind {
	switch {
	case w.Described != nil:
		return alerts.KindDescribed
	case w.Caller != nil:
		return alerts.KindCallerGiven
	}
	return ""
}
