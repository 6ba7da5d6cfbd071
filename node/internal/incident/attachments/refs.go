package attachments

import (
	"maps"
	"math"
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
	home    alerts.StationID // of what a resident wrote, or a bulletin shows: the village's station
	at      time.Time        // of what was said of a shift: when that was recorded
	remark  *mergedRemark    // of what a reporter added after his report was merged
}

// namedAttachment is an attachment, and the event that names it.
type namedAttachment struct {
	hash alerts.Hash
	ref  attachmentRef
	line int // that shows it, or noLine
}

const noLine = math.MaxInt

// mergedRemark counts as a complaint unless it is part of the remaining incident's thread.
type mergedRemark struct {
	event   alerts.Hash
	holders alerts.Holders // if it is no complaint
}

// namedBy returns the attachments that hold the texts of the lines of i from one to before another.
func namedBy(r *alerts.Rules, i *alerts.Incident, from, to int, complaints map[alerts.Hash]bool) (list []namedAttachment) {
	for k := from; k < to; k++ {
		l := &i.Log[k]
		for h, holders := range r.AttachmentsOf(i, l.Event) {
			list = append(list, namedAttachment{h, refIn(i, &l.Event, holders, complaints), k})
		}
	}
	return list
}

// attachedTo returns the descriptions and callers' details that count in i. No line shows them.
func attachedTo(r *alerts.Rules, i *alerts.Incident) (list []namedAttachment) {
	for _, l := range r.Attachments(i) {
		ref := attachmentRef{kind: l.Event.Kind, cell: i.Cell, in: i.ID, taker: l.Event.Station}
		list = append(list, namedAttachment{l.Event.Body.(*alerts.Attached).SHA256, ref, noLine})
	}
	return list
}

// Names returns the hashes of the attachments that an incident's events name, pending ones included. recorded is the incident as
// the record has it, or nil.
func (a *Store) Names(in alerts.IncidentID, recorded *alerts.Incident) []alerts.Hash {
	names := slices.Collect(maps.Keys(a.refsOf(in)))
	if recorded != nil {
		r := a.county.Rules()
		for _, n := range slices.Concat(attachedTo(r, recorded), namedBy(r, recorded, 0, len(recorded.Log), nil)) {
			names = append(names, n.hash)
		}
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
	if e.Actor.Resident() || e.Kind == alerts.KindPublished {
		ref.home = i.Home()
	}
	return ref
}

// refsOf returns the attachments that the events of an incident name.
func (a *Store) refsOf(in alerts.IncidentID) map[alerts.Hash]attachmentRef {
	a.mu.Lock()
	defer a.mu.Unlock()
	return maps.Clone(a.refs[in])
}

// refOf returns what names an attachment in an incident; false: none of its events does.
func (a *Store) refOf(in alerts.IncidentID, h alerts.Hash) (attachmentRef, bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	ref, named := a.refs[in][h]
	return ref, named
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
