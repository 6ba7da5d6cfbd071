package attachments

import (
	"context"
	"errors"

	"hivemesh/alerts"
	"hivemesh/cluster/media"
)

// claimPhoto reports whether the photo of a description is still to be fetched, and marks it as scheduled.
func (a *Store) claimPhoto(h alerts.Hash) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	w := a.stored[h]
	if w == nil || w.photoRequested {
		return false
	}
	w.photoRequested = true
	return true
}

func photoOf(w *alerts.Attachment) *alerts.Hash {
	if w.Described == nil || w.Described.Photo == nil || w.Described.Photo.IsZero() {
		return nil
	}
	return w.Described.Photo
}

// describesWith reports whether an attachment is a stored description with that photo.
func (a *Store) describesWith(h, photo alerts.Hash) bool {
	w := a.Find(h)
	return w != nil && photoOf(w) != nil && *photoOf(w) == photo
}

// incidentsShowing returns the incidents whose stored descriptions have that photo.
func (a *Store) incidentsShowing(photo alerts.Hash) (out []alerts.IncidentID) {
	a.mu.Lock()
	var of []alerts.IncidentID
	for _, w := range a.stored {
		if p := photoOf(w.Attachment); p != nil && *p == photo {
			of = append(of, w.Incident)
		}
	}
	a.mu.Unlock()
	for _, in := range of {
		out = append(out, a.shownIn(in)...)
	}
	return out
}

func (a *Store) photoShown(photo alerts.Hash) bool { return len(a.incidentsShowing(photo)) > 0 }

// fetchPhoto stores the photo of a description while the search lasts, so that a metered link carries it once for all
// who search from this station. A fetch goes on when its caller gives up: on a slow link it takes longer than anybody waits.
func (a *Store) fetchPhoto(ctx context.Context, photo alerts.Hash, first []alerts.StationID) error {
	fetched := a.photoFetches.DoChan(photo.String(), func() (any, error) {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), photoTimeout) // closing the mesh port ends it, too
		defer cancel()
		if !a.photoShown(photo) {
			return nil, nil // expired meanwhile
		}
		return nil, a.media.CachePhoto(ctx, photo, first...)
	})
	select {
	case r := <-fetched:
		return r.Err
	case <-ctx.Done():
		return errors.Join(media.ErrNotHere, ctx.Err())
	}
}
