package attachments

import (
	"context"
	"slices"

	"hivemesh/alerts"
)

// With each change of an incident its attachments are checked: is here what should be, and nothing else? Those of a long one fall
// into a few classes, of which the rules say the same. While they say of each class what they said before, only the attachments
// that are not settled are looked at.

// checks is what the last check of a long incident has left to do. The zero value is before the first.
type checks struct {
	classes   []attachmentRef
	rulings   []ruling             // of the first so many classes; nil: all attachments are to be checked
	unsettled map[alerts.Hash]bool // new or changed, not where they belong, or with a task under way
	checked   int                  // recorded lines whose photos were looked at
}

// ruling is all that a check asks the rules about an attachment.
type ruling struct{ holds, public, closed bool }

func (a *Store) rulingOn(i *alerts.Incident, ref attachmentRef) ruling {
	return ruling{a.mayHold(a.self.Station, i, ref), a.isPublic(i, ref), i.Status.Closed()}
}

func (c *checks) noteClass(ref attachmentRef) {
	if !slices.Contains(c.classes, ref) {
		c.classes = append(c.classes, ref)
	}
}

func (c *checks) unsettle(h alerts.Hash) {
	if c.unsettled == nil {
		c.unsettled = map[alerts.Hash]bool{}
	}
	c.unsettled[h] = true
}

// Check fetches the attachments of an incident that this station may hold and deletes those it may no longer hold.
func (a *Store) Check(i *alerts.Incident) {
	for _, m := range append(slices.Clip(i.MergedIncidents), i) {
		a.checkIncident(m)
	}
}

// published is Check for an incident that has changed, whose photos a box may have to give up as well.
func (a *Store) published(i *alerts.Incident) {
	for _, m := range append(slices.Clip(i.MergedIncidents), i) {
		a.checkIncident(m)
		a.photos.noteLines(m, a.uncheckedLines(m), !a.self.Kind.Trusted())
	}
}

// uncheckedLines returns the lines of i that are new since the last call, or all after a ruling has changed.
func (a *Store) uncheckedLines(i *alerts.Incident) []alerts.Line {
	a.mu.Lock()
	defer a.mu.Unlock()
	p := a.progress[i.ID]
	if p == nil {
		return i.Log
	}
	from := min(p.checked, len(i.Log))
	p.checked = recordedLines(i)
	return i.Log[from:]
}

func (a *Store) checkIncident(i *alerts.Incident) {
	if !a.recall(i.ID) {
		a.checkLater(i)
		return
	}
	defer a.noteIfClosed(i)
	due, p := a.dueForCheck(i)
	for h := range due {
		a.checkAttachment(i, h)
		if p != nil && !a.settled(i, h) {
			a.mu.Lock()
			p.unsettle(h)
			a.mu.Unlock()
		}
	}
	if i.Status.Closed() {
		a.mu.Lock()
		delete(a.atPosts, i.ID)
		if i.Status == alerts.StatusArchived {
			delete(a.refs, i.ID)
		}
		a.mu.Unlock()
	}
}

// dueForCheck returns the attachments of an incident that are to be looked at, and its progress if it has any.
func (a *Store) dueForCheck(i *alerts.Incident) (due map[alerts.Hash]bool, p *progress) {
	a.mu.Lock()
	if i.Status == alerts.StatusArchived {
		delete(a.progress, i.ID)
	}
	var classes []attachmentRef
	if p = a.progress[i.ID]; p != nil {
		classes = p.classes
	}
	a.mu.Unlock()
	rulings := make([]ruling, len(classes))
	for k, ref := range classes {
		rulings[k] = a.rulingOn(i, ref)
	}

	a.mu.Lock()
	defer a.mu.Unlock()
	if p != nil {
		was := p.rulings
		due, p.unsettled, p.rulings = p.unsettled, nil, rulings
		if !slices.Equal(p.classes, classes) { // a Fill came in between
			p.rulings = nil
		} else if was != nil && len(was) <= len(rulings) && slices.Equal(was, rulings[:len(was)]) {
			return due, p
		}
		p.checked = 0
	}
	due = make(map[alerts.Hash]bool, len(a.refs[i.ID]))
	for h := range a.refs[i.ID] {
		due[h] = true
	}
	for h := range a.of[i.ID] {
		due[h] = true
	}
	return due, p
}

// checkAttachment fetches or deletes one attachment of i, as is right for this station.
func (a *Store) checkAttachment(i *alerts.Incident, h alerts.Hash) {
	a.mu.Lock()
	ref, named := a.refs[i.ID][h]
	w := a.stored[h]
	a.mu.Unlock()
	switch {
	case w == nil:
		if named && !a.unwanted(i, h, ref) {
			a.fetchLater(i, h, ref)
		}
	case w.Incident != i.ID:
	case a.obsolete(i, h, w):
		a.remove(h)
	case w.Described != nil && a.descriptionsAside(i):
		a.deleteLater(i)
	case photoOf(w.Attachment) != nil && a.claimPhoto(h) && a.photos.keeps(i.Cell):
		photo := *photoOf(w.Attachment)
		a.tasks.schedule(photo, 0, func(ctx context.Context) error {
			err := a.fetchPhoto(ctx, photo, []alerts.StationID{i.Station})
			if err != nil && a.beforeEnd(h, ref) {
				return nil // no station may have it any more; it is asked for when somebody views it
			}
			return err
		})
	}
}

// settled reports whether nothing is left to do about an attachment that was just checked, until it or its ruling changes.
func (a *Store) settled(i *alerts.Incident, h alerts.Hash) bool {
	if a.tasks.has(h) || a.tasks.has(inquiryKey(h)) {
		return false
	}
	w := a.storedIn(i.ID, h)
	if w == nil || w.Photo != nil {
		return true
	}
	ref, named := a.refOf(i.ID, h)
	return named && a.mayHold(a.self.Station, i, ref)
}
