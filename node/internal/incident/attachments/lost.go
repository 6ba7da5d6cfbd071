package attachments

import (
	"context"
	"crypto/sha256"
	"errors"
	"slices"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/documents"
)

// An attachment is called lost when the station that took it and every post and centre have each said that they lack it. A
// station that does not answer may have it, so a cut link never makes it lost. Nothing of this is recorded: each station that
// would show the words finds it out for itself, again after a restart, and shows the words if they turn up.

// inquireAfter is how long an attachment may be missing before its holders are asked about it. Nearly all arrive sooner.
const inquireAfter = 3 * time.Second

// photoInquiry limits the questions about a photo, for which somebody waits.
const photoInquiry = 5 * time.Second

var errStillMissing = errors.New("the attachment is not here")

// holding says whether this station has an attachment or photo. Memory comes first: what leaves it is on disk by then.
func (a *Store) holding(d documents.Name) documents.Holding {
	a.mu.Lock()
	_, early := a.early[d.Hash]
	here := a.stored[d.Hash] != nil
	a.mu.Unlock()
	if early || here || a.media.HasPhoto(d.Hash) {
		return documents.Has
	}
	list, err := a.texts.Attachments().Of(d.Of)
	if err != nil {
		return documents.Unsure
	}
	if _, here = list[d.Hash]; here {
		return documents.Has
	}
	return documents.Lacks
}

// missing returns what stands for an attachment that is not here; nil: alerts.TextNotHere, which refers to a post.
func (a *Store) missing(h alerts.Hash) *alerts.Attachment {
	a.mu.Lock()
	_, lost := a.lost[h]
	a.mu.Unlock()
	switch {
	case lost:
		return alerts.MissingText(alerts.TextLost)
	case a.self.Kind.Trusted():
		return alerts.MissingText(alerts.TextAwaited)
	}
	return nil
}

// anyLost reports whether an attachment of one of the incidents is lost.
func (a *Store) anyLost(list []*alerts.Incident) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	for _, in := range a.lost {
		if slices.ContainsFunc(list, func(i *alerts.Incident) bool { return i.ID == in }) {
			return true
		}
	}
	return false
}

// inquiryKey names the task of inquireLater.
func inquiryKey(h alerts.Hash) alerts.Hash { return sha256.Sum256(h[:]) }

// inquireLater finds out whether an attachment of i that is not here is lost, if this station would show it or serves the
// reporter. Of what all stations may hold, the others leave that to these.
func (a *Store) inquireLater(i *alerts.Incident, h alerts.Hash, ref attachmentRef) {
	self := a.self.Station
	mayHold := a.mayHold(self, i, ref)
	serves := (self == ref.taker || self == ref.home) && !i.Status.Closed() && ref.kind != alerts.KindDescribed
	shows := mayHold && (a.self.Kind.Trusted() || self == ref.taker || !a.isPublic(i, ref))
	key := inquiryKey(h)
	a.mu.Lock()
	atPost := a.atPosts[i.ID][h]
	a.mu.Unlock()
	if (shows || serves && !atPost) && !a.tasks.has(key) {
		a.tasks.schedule(key, inquireAfter, withBackoff(func(ctx context.Context) error { return a.inquire(ctx, h, ref) }))
	}
}

// inquire asks once. It returns nil when there is nothing more to find out.
func (a *Store) inquire(ctx context.Context, h alerts.Hash, ref attachmentRef) error {
	self := a.self.Station
	name := documents.Name{Of: string(ref.in), Part: documents.AttachmentPart, Hash: h}
	here := a.holding(name)
	if here == documents.Has {
		return nil
	}
	i, known := a.view.Shown(ref.in)
	if _, named := a.refOf(ref.in, h); !known || !named || a.expired(i, h) || a.beforeEnd(h, ref) {
		return nil
	}
	there := a.texts.AttachmentHolding(ctx, name, ref.taker)
	if there == documents.Has || there == documents.Lacks && here == documents.Lacks {
		a.setLost(h, ref, there == documents.Lacks)
	}
	switch {
	case a.mayHold(self, i, ref):
		return errStillMissing // whoever has it may yet be expelled
	case i.Status.Closed():
		return nil
	case there != documents.Has:
		return errStillMissing
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.atPosts[ref.in] == nil {
		a.atPosts[ref.in] = map[alerts.Hash]bool{}
	}
	a.atPosts[ref.in][h] = true
	return nil
}

func (a *Store) setLost(h alerts.Hash, ref attachmentRef, lost bool) {
	a.mu.Lock()
	_, was := a.lost[h]
	if delete(a.lost, h); lost {
		a.lost[h] = ref.in
	}
	if was != lost {
		a.changedLocked(ref.in, h)
	}
	a.mu.Unlock()
	if was == lost {
		return
	}
	if lost {
		a.log.Warn("words are lost: neither the station that took them nor any post has them",
			zap.String("incident", string(ref.in)), zap.String("taken_at", string(ref.taker)), zap.String("document", h.Short()))
	}
	a.showAnew(ref.cell, ref.in)
	a.archive.TextsChanged(ref.cell, ref.in)
}

// photoLost asks whether a photo or voice message that could not be fetched is lost. An older program says that it lacks any.
func (a *Store) photoLost(ctx context.Context, h alerts.Hash) bool {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), photoInquiry) // a dead box may have used up the search's time
	defer cancel()
	refs := a.photos.refsTo(h)
	return len(refs) > 0 && a.county.Understands(alerts.FormatGrids) && !slices.ContainsFunc(refs, func(r photoRef) bool {
		name := documents.Name{Of: string(r.in), Part: documents.AttachmentPart, Hash: h}
		return a.texts.AttachmentHolding(ctx, name, r.taker) != documents.Lacks || a.media.HasPhoto(h)
	})
}

// MayBeLost reports whether texts of an accepted event are not here, although they were neither erased nor have expired.
func (a *Store) MayBeLost(i *alerts.Incident, event alerts.Hash) bool {
	l := i.Line(event)
	return l != nil && l.Verdict.Accepted() && i.Status != alerts.StatusArchived && !a.peer.Directory().HasErased(i.ID) &&
		a.recall(i.ID) && alerts.LacksTexts(l.Event.Body, i.OrRepeated(a.Find))
}
