package attachments

import (
	"context"
	"crypto/sha256"
	"errors"
	"maps"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/documents"
	"hivemesh/cluster/media"
	"hivemesh/cluster/trust"
	"hivemesh/cluster/wire"
)

// No station fetches from a box that was replaced, so the box brings what it holds to a post; see package retirement. The post also
// takes what no event names yet, since its record may lag and the box is about to wipe itself. Sweeps delete what stays unnamed.

// Held names an attachment of an incident, or one of its photos or voice messages.
type Held struct {
	Incident alerts.IncidentID
	Hash     alerts.Hash
	Sort     Sort
}

// Sort says what a Held is. The values are sent to other stations.
type Sort uint

// The sorts.
const (
	Words    Sort = iota
	Evidence      // a photo or voice message that an event names
	Portrait      // the photo of a description, which no post takes over after the search
)

// handsOver reports whether this station is a replaced box, which cannot tell of what it has the last copy.
func (a *Store) handsOver() bool {
	notice, _ := a.keyring.Revocation(a.self.Station)
	return notice.Reason == trust.Replaced && !a.self.Kind.Trusted()
}

// AllHeld lists what this station holds of any incident. Photos that it only knows of may be among them.
func (a *Store) AllHeld() ([]Held, error) {
	all := map[Held]bool{}
	add := func(h alerts.Hash, w *alerts.Attachment) {
		if w.Photo != nil {
			all[Held{w.Incident, *w.Photo, Evidence}] = true
			return
		}
		all[Held{w.Incident, h, Words}] = true
		if photo := photoOf(w); photo != nil {
			all[Held{w.Incident, *photo, Portrait}] = true
		}
	}
	a.photos.mu.Lock()
	for h, incidents := range a.photos.named {
		for _, in := range incidents {
			all[Held{in, h, Evidence}] = true
		}
	}
	a.photos.mu.Unlock()
	a.mu.Lock()
	for h, w := range a.stored {
		add(h, w.Attachment)
	}
	a.mu.Unlock()
	if _, err := a.texts.Attachments().Of(string(alerts.DirectoryID)); err != nil {
		return nil, err // Each takes a file that does not open for an empty one
	}
	err := a.texts.Attachments().Each(func(doc []byte) error {
		var w alerts.Attachment
		if wire.Tolerant.Unmarshal(doc, &w) == nil {
			add(sha256.Sum256(doc), &w)
		}
		return nil
	})
	return slices.Collect(maps.Keys(all)), err
}

// Content returns the bytes of x; nil if this station does not have it.
func (a *Store) Content(ctx context.Context, x Held) ([]byte, error) {
	if x.Sort != Words {
		if !a.media.HasPhoto(x.Hash) {
			return nil, nil
		}
		return a.media.Photo(ctx, x.Hash)
	}
	if doc, whole := a.texts.Attachments().Document(string(x.Incident), x.Hash); whole {
		return doc, nil
	}
	if w := a.Find(x.Hash); w != nil { // the disk has not taken it
		return wire.Canonical.Marshal(w)
	}
	list, err := a.texts.Attachments().Of(string(x.Incident)) // tells a failed read from a deletion
	return list[x.Hash].Document, err
}

// Wants reports whether x is neither on the disk of this post or centre, nor to be deleted there.
func (a *Store) Wants(x Held) bool {
	if a.peer.Directory().IsErased(x.Incident, x.Hash) {
		return false
	}
	if x.Sort == Portrait && a.searchEnded(x.Incident) {
		return false
	}
	if x.Sort != Words {
		return !a.media.HasPhoto(x.Hash)
	}
	_, here := a.texts.Attachments().Document(string(x.Incident), x.Hash)
	return !here
}

func (a *Store) searchEnded(in alerts.IncidentID) bool {
	if i, shown := a.view.Shown(in); shown {
		return a.descriptionsAside(i)
	}
	_, archived := a.view.Archived(in)
	return archived
}

// TakeOver writes the content of x to the disk of this post or centre. It drops what no station would ever accept.
func (a *Store) TakeOver(ctx context.Context, x Held, content []byte) error {
	if x.Sort != Words {
		return a.takeOverPhoto(ctx, x, content)
	}
	var w alerts.Attachment
	if len(content) > documents.MaxAttachment || wire.Tolerant.Unmarshal(content, &w) != nil {
		return nil
	}
	if w.Incident != x.Incident || w.Photo != nil { // each station makes its own notes of photos, and deletes by them
		return nil
	}
	if w.Described != nil && a.searchEnded(x.Incident) {
		return nil
	}
	if _, err := a.texts.Attachments().Put(string(x.Incident), content); err != nil {
		return err
	}
	a.load(x.Hash, content, time.Now(), false) // the only copy: it waits for its incident for orphanTTL
	if _, shown := a.view.Shown(x.Incident); shown {
		a.arrived(x.Hash, content)
	}
	return nil
}

func (a *Store) takeOverPhoto(ctx context.Context, x Held, photo []byte) error {
	if len(photo) > media.MaxPhoto {
		return nil
	}
	if _, err := a.media.PutPhoto(photo); err != nil || x.Sort == Portrait {
		return err
	}
	i, shown := a.view.Shown(x.Incident) // which notes the photos of a closed one
	switch _, archived := a.view.Archived(x.Incident); {
	case archived:
		i = &alerts.Incident{ID: x.Incident}
		i.Raised.Category, _, _ = a.archive.CategoryOf(ctx, x.Incident)
	case !shown || !slices.Contains(a.photos.incidentsNaming(x.Hash), x.Incident):
		return nil // it is kept for good once an event names it
	}
	err := a.notePhoto(i, x.Hash)
	if err == nil {
		err = a.media.MarkPhotoReferenced(x.Hash)
	}
	if err != nil {
		return errors.Join(err, a.media.DropPhoto(x.Hash)) // so that it is wanted again
	}
	return nil
}
