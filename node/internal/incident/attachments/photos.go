package attachments

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/media"
	"hivemesh/cluster/retry"
	"hivemesh/node/api"
)

const (
	// photoTimeout limits one attempt: the biggest photo at 100 kbit/s. One that is unavailable ends it much sooner.
	photoTimeout = 3 * time.Minute
	// sweepEvery is how often unreferenced photos and attachments are deleted.
	sweepEvery = time.Hour
	// firstPhotoSweep is how long after its start a station first looks for photos that it may not hold. It has found the posts by then.
	firstPhotoSweep = time.Minute
)

// photoRetry is the wait before a photo that no reachable station has is requested again. It grows long, to save traffic during
// long partitions.
var photoRetry = retry.Backoff{First: 2 * time.Second, Longest: 5 * time.Minute}

// photos tracks which incidents name which photo or voice message. The posts and centres that follow a cell fetch each one as
// soon as an event names it, so that it survives the loss of the station that took it. Other stations fetch one when somebody
// looks at it, if they may hold it; see photo_policy.go.
type photos struct {
	store      *Store
	tasks      *retryQueue // one at a time: photos share the uplink with alarms
	converting sync.Mutex  // one photo is converted at a time: each may take a hundred megabytes

	mu    sync.Mutex
	named map[alerts.Hash][]alerts.IncidentID
}

func newPhotos(a *Store) *photos {
	p := &photos{store: a, tasks: newRetryQueue(1, photoRetry, photoTimeout), named: map[alerts.Hash][]alerts.IncidentID{}}
	p.tasks.cleanup = a.SweepPhotos
	return p
}

func (p *photos) start() {
	p.tasks.schedule(alerts.Hash{}, firstPhotoSweep, func(context.Context) error {
		p.giveUpAll()
		return nil
	})
	p.tasks.start()
}

// SweepPhotos is the hourly deletion of photos that no event names, or that this station may not hold.
func (a *Store) SweepPhotos() {
	a.media.SweepPhotos(a.peer.Wall(), func(h alerts.Hash) bool { return a.photoShown(h) || a.keepsVoice(h) })
	a.photos.giveUpAll()
}

// noteLines schedules the photos that lines of an incident newly name. With again it schedules the others too: a change may
// have taken this station's right to hold them.
func (p *photos) noteLines(i *alerts.Incident, lines []alerts.Line, again bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for k := range lines {
		e := &lines[k].Event
		for _, h := range alerts.MediaIn(e.Body) {
			known := slices.Contains(p.named[h], i.ID)
			if known && !again || p.store.expired(i, h) {
				continue
			}
			if !known {
				p.named[h] = append(p.named[h], i.ID)
			}
			p.schedule(i, h, e.Station)
		}
	}
}

// schedule has a photo of an incident kept, fetched or given up, as is right for this station. from is likely to have it.
func (p *photos) schedule(i *alerts.Incident, h alerts.Hash, from alerts.StationID) {
	p.tasks.schedule(h, 0, func(ctx context.Context) error {
		if err := p.keepOrFetch(ctx, h, i.Cell, from); err != nil {
			return err
		}
		if err := p.store.notePhoto(i, h); err != nil || !p.store.media.HasPhoto(h) {
			return err
		}
		return p.giveUp(ctx, h, p.keepers(i.Cell))
	})
}

// release deletes a photo that an incident named, unless another one that is shown here names it too.
func (p *photos) release(h alerts.Hash, in alerts.IncidentID) error {
	p.mu.Lock()
	left := slices.DeleteFunc(p.named[h], func(id alerts.IncidentID) bool { return id == in })
	if p.named[h] = left; len(left) == 0 {
		delete(p.named, h)
	}
	p.mu.Unlock()
	if len(left) > 0 {
		return nil
	}
	return p.store.media.DeletePhoto(h)
}

// incidentsNaming returns the incidents that name a photo.
func (p *photos) incidentsNaming(h alerts.Hash) []alerts.IncidentID {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clone(p.named[h])
}

// keepOrFetch keeps a photo that is here, and fetches one that this station should keep. maker is the station where
// it was taken.
func (p *photos) keepOrFetch(ctx context.Context, h alerts.Hash, cell alerts.CellID, maker alerts.StationID) error {
	err := p.store.media.MarkPhotoReferenced(h)
	if err == nil && !p.store.media.HasPhoto(h) && p.keeps(cell) {
		err = p.store.media.KeepPhoto(ctx, h, p.holders(cell, maker)...)
	}
	if err != nil && !errors.Is(err, media.ErrNotHere) {
		p.store.log.Warn("photo not fetched or stored", zap.String("photo", h.Short()), zap.Error(err))
	}
	return err
}

// keeps reports whether this station keeps the photos of a cell.
func (p *photos) keeps(cell alerts.CellID) bool {
	return p.store.self.Kind.Trusted() && p.store.peer.Follows(p.store.self.Station, cell)
}

// keepers returns the other stations that keep the photos of a cell.
func (p *photos) keepers(cell alerts.CellID) (out []alerts.StationID) {
	for _, m := range p.store.peer.Members() {
		if m.Kind.Trusted() && m.Station != p.store.self.Station && p.store.peer.Follows(m.Station, cell) {
			out = append(out, m.Station)
		}
	}
	return out
}

// holders returns the stations most likely to have a photo: where it was taken, then those that keep the cell's.
func (p *photos) holders(cell alerts.CellID, maker alerts.StationID) []alerts.StationID {
	return append([]alerts.StationID{maker}, p.keepers(cell)...)
}

// KeepPhoto re-encodes a photo or voice message without metadata, and returns its hash once it is on disk.
func (a *Store) KeepPhoto(raw []byte) (alerts.Hash, error) {
	a.photos.converting.Lock()
	photo, err := media.Prepare(raw)
	a.photos.converting.Unlock()
	if err != nil {
		return alerts.Hash{}, photoError(err)
	}
	h, err := a.media.PutPhoto(photo)
	return h, photoError(err)
}

// Photo returns a JPEG or WAV from this station or another one, if this station may hold it.
func (a *Store) Photo(ctx context.Context, h alerts.Hash) ([]byte, error) {
	photo, err := a.findPhoto(ctx, h)
	if errors.Is(err, api.ErrPhotoNotHere) && a.photoLost(ctx, h) {
		err = errors.Join(api.ErrPhotoLost, err)
	}
	return photo, err
}

func (a *Store) findPhoto(ctx context.Context, h alerts.Hash) ([]byte, error) {
	var first []alerts.StationID
	for _, i := range a.IncidentsWithPhoto(h) {
		first = append(first, a.photos.holders(i.Cell, i.Station)...)
	}
	if !a.media.HasPhoto(h) && !a.photos.mayHoldHere(h) {
		if len(first) == 0 {
			return nil, api.ErrPhotoNotHere // no event names it
		}
		return nil, api.ErrPhotoAtPost
	}
	if a.photoShown(h) {
		if err := a.fetchPhoto(ctx, h, first); err != nil {
			return nil, photoError(err)
		}
	}
	photo, err := a.media.Photo(ctx, h, first...)
	return photo, photoError(err)
}

// IncidentsWithPhoto returns the incidents that name a photo.
func (a *Store) IncidentsWithPhoto(h alerts.Hash) (out []*alerts.Incident) {
	for _, id := range append(a.photos.incidentsNaming(h), a.incidentsShowing(h)...) {
		if i, ok := a.view.Shown(id); ok {
			out = append(out, i)
		}
	}
	return out
}

// photoError translates an error into the API's error for photos and voice messages.
func photoError(err error) error {
	if errors.Is(err, media.ErrNotAVoice) || errors.Is(err, media.ErrTooLong) {
		return &api.VoiceError{Detail: err.Error()}
	}
	for from, to := range map[error]error{
		media.ErrTooHeavy: api.ErrPhotoTooLarge, media.ErrTooLarge: api.ErrPhotoTooLarge, media.ErrNotAPicture: api.ErrNotAPhoto,
		media.ErrNoRoom: api.ErrNoRoom, media.ErrNotHere: api.ErrPhotoNotHere,
	} {
		if errors.Is(err, from) {
			return errors.Join(to, err)
		}
	}
	return err
}
