package attachments

import (
	"context"
	"maps"

	"hivemesh/alerts"
)

// What is said of a shift as a whole at the hand-over of a desk is in attachments as well. The directory names them in the place of an
// incident; posts and centres keep them for as long as the texts of an incident.

// ShiftsChanged updates which attachments the hand-overs on record name, and fetches those that are not here. It never blocks.
func (a *Store) ShiftsChanged() {
	if !a.loaded.Load() {
		return // it is called again after Load
	}
	refs := map[alerts.Hash]attachmentRef{}
	for cell, d := range a.county.Directories() {
		for h, l := range d.ShiftTexts {
			refs[h] = attachmentRef{kind: l.Event.Kind, holders: alerts.HeldByPosts, cell: cell, in: alerts.DirectoryID, taker: l.Event.Station, at: l.At}
		}
	}
	a.mu.Lock()
	maps.Copy(refs, a.replies)
	a.refs[alerts.DirectoryID] = refs
	a.mu.Unlock()
	a.claimEarly(nil, refs)
	for h, ref := range refs {
		if a.Find(h) == nil && !a.tasks.has(h) && a.mayHave(a.self.Station, h, ref) {
			fetch := func(ctx context.Context) error { return a.fetch(ctx, h, ref) }
			if ref.kind != alerts.KindWarningReplied { // a desk waits for those, however long the cut was
				fetch = withBackoff(fetch)
			}
			a.tasks.schedule(h, pushGrace, fetch)
		}
	}
}

// Desks returns the desks of all posts, with what was said at their hand-overs. It does not block.
func (a *Store) Desks() map[alerts.StationID]alerts.Desk {
	desks := a.county.RecordedDesks()
	for post, desk := range desks {
		desk.Words = a.DirectoryWords(desk.Words)
		desks[post] = desk
	}
	return desks
}

// DirectoryWords returns what was said of a shift, or in reply to a warning; in the record, that is a reference.
func (a *Store) DirectoryWords(words string) string {
	return alerts.FillTexts(words, func(h alerts.Hash) *alerts.Attachment {
		ref, named := a.refOf(alerts.DirectoryID, h)
		switch found := a.Find(h); {
		case named && a.shiftExpired(h, ref):
			return &alerts.Attachment{Erased: true}
		case found != nil && found.Incident == alerts.DirectoryID: // words can name any attachment
			return found
		}
		return a.missing(h)
	})
}

func (a *Store) shiftExpired(h alerts.Hash, ref attachmentRef) bool {
	return a.peer.Directory().IsErased(alerts.DirectoryID, h) || a.yearsOver("", ref.at)
}
