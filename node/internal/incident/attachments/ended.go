package attachments

import (
	"context"
	"crypto/sha256"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/documents"
	"hivemesh/cluster/gossip"
)

// When an alarm ends, boxes delete its descriptions. Posts and centres keep those that they have, until the time that
// alerts.DescriptionsKeptUntil gives. If the alarm sounds again before then, every station fetches them anew.

// taskKey names a task about an incident or an attachment, beside the one that fetches, copies or deletes it.
func taskKey(task, of string) alerts.Hash { return sha256.Sum256([]byte(task + "/" + of)) }

func (a *Store) targetOf(i *alerts.Incident) *alerts.Incident { return i.MergeTarget(a.view.Shown) }

// keepsAfterEnd reports whether posts and centres still keep the descriptions of i, whose search is over. None does while a station
// runs an older program, whose privacy notice promises that they go at the end.
func (a *Store) keepsAfterEnd(i *alerts.Incident) bool {
	target := a.targetOf(i)
	until, paused := alerts.DescriptionsKeptUntil(i, target)
	if !paused || target.Status == alerts.StatusArchived || a.hasPassed(until) {
		return false
	}
	return !slices.ContainsFunc(a.peer.Members(), func(m gossip.Member) bool {
		return m.Format > 0 && m.Format < alerts.FormatKeptDescriptions // 0: not heard of yet, which is no reason to delete
	})
}

// hasPassed reports whether a time has come by the clock that the county agrees on.
func (a *Store) hasPassed(t time.Time) bool {
	now, agreed := a.peer.AgreedTime()
	return agreed && !now.Before(t)
}

// descriptionsAside reports whether the descriptions of i serve no alarm now.
func (a *Store) descriptionsAside(i *alerts.Incident) bool {
	if a.searchOver(i) {
		return true
	}
	target := a.targetOf(i)
	if len(target.Waves) > 0 {
		return false
	}
	_, paused := alerts.DescriptionsKeptUntil(i, target) // it ended, and was merged into an incident without an alarm
	return paused
}

// unwanted is expired, and also true of a description for which the alarm sounded again too late. Fill must not call it: it may
// have the view build the incident that i was merged into.
func (a *Store) unwanted(i *alerts.Incident, h alerts.Hash, ref attachmentRef) bool {
	return a.expired(i, h) || ref.kind == alerts.KindDescribed && alerts.DescriptionLapsed(i, a.targetOf(i), h)
}

// beforeEnd reports whether an attachment is a description that every station may have deleted.
func (a *Store) beforeEnd(h alerts.Hash, ref attachmentRef) bool {
	if ref.kind != alerts.KindDescribed {
		return false
	}
	i, shown := a.view.Shown(ref.in)
	return shown && alerts.DescribedBeforeEnd(i, a.targetOf(i), h)
}

// deleteLater has the descriptions of i checked when their time is over. The task polls, since the agreed time may step.
func (a *Store) deleteLater(i *alerts.Incident) {
	until, paused := alerts.DescriptionsKeptUntil(i, a.targetOf(i))
	if !paused {
		return
	}
	in := i.ID
	a.tasks.schedule(taskKey("delete", string(in)), attachmentRetry.First, func(context.Context) error {
		if !a.hasPassed(until) {
			return errNotYet
		}
		return a.checkDescriptions(in)
	})
}

// checkDescriptions checks the descriptions that are here of an incident, which has not changed.
func (a *Store) checkDescriptions(in alerts.IncidentID) error {
	i, shown := a.view.Shown(in)
	if !shown && a.view.Unread(in) || shown && !a.recall(in) {
		return errNotYet
	}
	for h, w := range a.descriptions() {
		switch {
		case w.Incident != in:
		case shown:
			a.checkAttachment(i, h)
		case a.unneeded(h, w):
			a.remove(h)
		}
	}
	return nil
}

// descriptions returns those in memory, which they do not leave.
func (a *Store) descriptions() map[alerts.Hash]*storedAttachment {
	a.mu.Lock()
	defer a.mu.Unlock()
	out := map[alerts.Hash]*storedAttachment{}
	for h, w := range a.stored {
		if w.Described != nil {
			out[h] = w
		}
	}
	return out
}

// fetchAgainLater asks for a description from before an end while the alarm sounds again. It stops asking once the station that
// took it and all posts and centres have said that they lack it; the task then stays, so that no other is scheduled.
func (a *Store) fetchAgainLater(i *alerts.Incident, h alerts.Hash, ref attachmentRef) {
	key := taskKey("again", h.String())
	if a.descriptionsAside(i) || !a.mayHold(a.self.Station, i, ref) || a.tasks.has(key) {
		return
	}
	nowhere := false
	ask := withBackoff(func(ctx context.Context) error {
		err := a.fetch(ctx, h, ref)
		if err != nil {
			name := documents.Name{Of: string(ref.in), Part: documents.AttachmentPart, Hash: h}
			nowhere = a.texts.AttachmentHolding(ctx, name, ref.taker) == documents.Lacks
		}
		return err
	})
	a.tasks.schedule(key, a.spread(), func(ctx context.Context) error {
		if now, shown := a.view.Shown(ref.in); !shown || a.descriptionsAside(now) {
			return nil
		}
		if nowhere || a.tasks.has(h) { // this station's copy is still being deleted
			return errNotYet
		}
		return ask(ctx)
	})
}

// KeptAside returns the hashes of the descriptions that are kept here after the end of their alarm, and of the photos that only they
// show. Backups leave them out, since a backup is kept for longer.
func (a *Store) KeptAside() map[alerts.Hash]bool {
	aside, needed := map[alerts.Hash]bool{}, map[alerts.Hash]bool{}
	for h, w := range a.descriptions() {
		into := needed
		if a.searchEnded(w.Incident) {
			into = aside
		}
		into[h] = true
		if photo := photoOf(w.Attachment); photo != nil {
			into[*photo] = true
		}
	}
	for h := range aside {
		if needed[h] || len(a.photos.incidentsNaming(h)) > 0 {
			delete(aside, h)
		}
	}
	return aside
}
