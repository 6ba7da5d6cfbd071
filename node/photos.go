package node

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/media"
	"hivemesh/node/api"
)

const (
	// A photo that no reachable station has is requested again after photoRetryMin; the wait doubles up to
	// photoRetryMax, to save traffic during long partitions.
	photoRetryMin, photoRetryMax = 2 * time.Second, 5 * time.Minute
	// photoTimeout limits one attempt: the biggest photo at 100 kbit/s. One that is unavailable ends it much sooner.
	photoTimeout = 3 * time.Minute
	// sweepEvery is how often unreferenced photos and attachments are deleted.
	sweepEvery = time.Hour
	// firstPhotoSweep is how long after its start a station first looks for photos that it may not hold. It has found the posts by then.
	firstPhotoSweep = time.Minute
)

// photos tracks which incidents name which photo or voice message. The posts and centres that follow a cell fetch each one as
// soon as an event names it, so that it survives the loss of the station that took it. Other stations fetch one when somebody
// looks at it, if they may hold it; see photopolicy.go.
type photos struct {
	n            *Node
	tasks        *retryQueue // one at a time: photos share the uplink with alarms
	stopWatching func()      // cancels the subscription to the view

	mu    sync.Mutex
	named map[alerts.Hash][]alerts.IncidentID
}

// newPhotos subscribes to the view. Fetching begins when tasks is started.
func newPhotos(n *Node) *photos {
	p := &photos{n: n, tasks: newRetryQueue(1, photoRetryMin, photoRetryMax, photoTimeout), named: map[alerts.Hash][]alerts.IncidentID{}}
	p.tasks.cleanup = p.sweep
	p.tasks.schedule(alerts.Hash{}, firstPhotoSweep, func(context.Context) error {
		p.giveUpAll()
		return nil
	})
	p.stopWatching = n.view.watch(func(c api.Change) {
		if c.Incident != nil {
			p.incidentChanged(c.Incident, !n.identity.Kind.Trusted())
		}
	})
	// A closed incident that was not built at the start is published by nobody. Whoever opens it asks for its photos.
	show := n.view.withAttachments
	n.view.withAttachments = func(i *alerts.Incident) *alerts.Incident {
		p.incidentChanged(i, false)
		return show(i)
	}
	return p
}

func (p *photos) sweep() {
	p.n.peer.SweepPhotos(p.n.peer.Wall(), p.n.attachments.photoShown)
	p.giveUpAll()
}

func (p *photos) close() error {
	p.stopWatching()
	return p.tasks.close()
}

// incidentChanged schedules the photos that an incident and those merged into it newly name. With again it schedules the
// others too: the change may have taken this station's right to hold them.
func (p *photos) incidentChanged(shown *alerts.Incident, again bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, i := range append(slices.Clip(shown.MergedIncidents), shown) {
		for k := range i.Log {
			l := &i.Log[k]
			for _, h := range alerts.MediaIn(l.Event.Body) {
				known := slices.Contains(p.named[h], i.ID)
				if known && !again || p.n.attachments.expired(i, h) {
					continue
				}
				if !known {
					p.named[h] = append(p.named[h], i.ID)
				}
				p.schedule(i, h, l.Event.Station)
			}
		}
	}
}

// schedule has a photo of an incident kept, fetched or given up, as is right for this station. from is likely to have it.
func (p *photos) schedule(i *alerts.Incident, h alerts.Hash, from alerts.StationID) {
	p.tasks.schedule(h, 0, func(ctx context.Context) error {
		if err := p.keepOrFetch(ctx, h, i.Cell, from); err != nil {
			return err
		}
		if err := p.n.attachments.notePhoto(i, h); err != nil || !p.n.peer.HasPhoto(h) {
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
	return p.n.peer.DeletePhoto(h)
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
	err := p.n.peer.MarkPhotoReferenced(h)
	if err == nil && !p.n.peer.HasPhoto(h) && p.keeps(cell) {
		err = p.n.peer.KeepPhoto(ctx, h, p.holders(cell, maker)...)
	}
	if err != nil && !errors.Is(err, media.ErrNotHere) {
		p.n.log.Warn("photo not fetched or stored", zap.String("photo", h.Short()), zap.Error(err))
	}
	return err
}

// keeps reports whether this station keeps the photos of a cell.
func (p *photos) keeps(cell alerts.CellID) bool {
	return p.n.identity.Kind.Trusted() && p.n.peer.Follows(p.n.identity.Station, cell)
}

// keepers returns the other stations that keep the photos of a cell.
func (p *photos) keepers(cell alerts.CellID) (out []alerts.StationID) {
	for _, m := range p.n.peer.Members() {
		if m.Kind.Trusted() && m.Station != p.n.identity.Station && p.n.peer.Follows(m.Station, cell) {
			out = append(out, m.Station)
		}
	}
	return out
}

// holders returns the stations most likely to have a photo: where it was taken, then those that keep the cell's.
func (p *photos) holders(cell alerts.CellID, maker alerts.StationID) []alerts.StationID {
	return append([]alerts.StationID{maker}, p.keepers(cell)...)
}

// KeepPhoto implements web.Station.
func (n *Node) KeepPhoto(raw []byte) (alerts.Hash, error) {
	n.photoMu.Lock()
	photo, err := media.Prepare(raw)
	n.photoMu.Unlock()
	if err != nil {
		return alerts.Hash{}, photoError(err)
	}
	h, err := n.peer.PutPhoto(photo)
	return h, photoError(err)
}

// Photo implements web.Station.
func (n *Node) Photo(ctx context.Context, h alerts.Hash) ([]byte, error) {
	var first []alerts.StationID
	for _, i := range n.IncidentsWithPhoto(h) {
		first = append(first, n.photos.holders(i.Cell, i.Station)...)
	}
	if !n.peer.HasPhoto(h) && !n.photos.mayHoldHere(h) {
		if len(first) == 0 {
			return nil, api.ErrPhotoNotHere // no event names it
		}
		return nil, api.ErrPhotoAtPost
	}
	if n.attachments.photoShown(h) {
		if err := n.attachments.fetchPhoto(ctx, h, first); err != nil {
			return nil, photoError(err)
		}
	}
	photo, err := n.peer.Photo(ctx, h, first...)
	return photo, photoError(err)
}

// IncidentsWithPhoto implements web.Station.
func (n *Node) IncidentsWithPhoto(h alerts.Hash) (out []*alerts.Incident) {
	for _, id := range append(n.photos.incidentsNaming(h), n.attachments.incidentsShowing(h)...) {
		if i, ok := n.view.incident(id); ok {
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
