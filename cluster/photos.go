package cluster

import (
	"context"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/media"
)

// PutPhoto stores a photo that was taken here and that no event references yet. Errors are media.ErrNoRoom and the
// disk's.
func (c *Peer) PutPhoto(photo []byte) (alerts.Hash, error) { return c.photos.Put(photo) }

// HasPhoto reports whether a photo is at this station.
func (c *Peer) HasPhoto(h alerts.Hash) bool { return c.photos.Has(h) }

// PhotoSince returns when a photo was stored at this station; zero: it is not here.
func (c *Peer) PhotoSince(h alerts.Hash) time.Time { return c.photos.Since(h) }

// MarkPhotoReferenced keeps a photo for good, since an event references it.
func (c *Peer) MarkPhotoReferenced(h alerts.Hash) error { return c.photos.MarkReferenced(h) }

// SweepPhotos deletes old photos that no event references, except those that needed reports.
func (c *Peer) SweepPhotos(now time.Time, needed func(alerts.Hash) bool) {
	c.photos.Sweep(c.filesOlderThan(media.MaxUnreferenced, now), needed)
}

// DropPhoto deletes a photo that no event references.
func (c *Peer) DropPhoto(h alerts.Hash) error { return c.photos.Drop(h) }

// DeletePhoto deletes a photo, whoever references it.
func (c *Peer) DeletePhoto(h alerts.Hash) error { return c.photos.Delete(h) }

// ReferencedPhotos lists the photos that this station keeps for good.
func (c *Peer) ReferencedPhotos() []alerts.Hash { return c.photos.Referenced() }

// OfferPhoto offers a photo to posts and centres, those in first before the rest. It returns nil once one of them keeps it on
// disk, and media.ErrNotHere until then.
func (c *Peer) OfferPhoto(ctx context.Context, h alerts.Hash, first ...alerts.StationID) error {
	return c.photoExchange.Offer(ctx, h, slices.DeleteFunc(c.holders(first), func(at media.Holder) bool {
		kind, _ := c.cfg.Keyring.Kind(at.Station)
		_, gone := c.cfg.Keyring.Revocation(at.Station)
		return gone || !kind.Trusted()
	}))
}

// Photo returns a photo from this station or another, asking the stations in first before the rest. A photo from
// another station is not stored. media.ErrNotHere says that no reachable station has it.
func (c *Peer) Photo(ctx context.Context, h alerts.Hash, first ...alerts.StationID) ([]byte, error) {
	if photo, here := c.photos.Photo(h); here {
		return photo, nil
	}
	return c.photoExchange.Fetch(ctx, h, c.holders(first))
}

// KeepPhoto fetches a photo from another station and keeps it for good. Errors are those of Photo and PutPhoto.
func (c *Peer) KeepPhoto(ctx context.Context, h alerts.Hash, first ...alerts.StationID) error {
	if c.photos.Has(h) {
		return nil
	}
	photo, err := c.photoExchange.Fetch(ctx, h, c.holders(first))
	if err != nil {
		return err
	}
	return c.photos.Keep(photo)
}

// CachePhoto is KeepPhoto for a photo that no event references: it stays until DropPhoto or SweepPhotos.
func (c *Peer) CachePhoto(ctx context.Context, h alerts.Hash, first ...alerts.StationID) error {
	if c.photos.Has(h) {
		return nil
	}
	photo, err := c.photoExchange.Fetch(ctx, h, c.holders(first))
	if err != nil {
		return err
	}
	_, err = c.photos.Put(photo)
	return err
}

// holders returns the stations to ask for a photo: those in first, then posts and centres, then the rest, each group by
// distance. Stations that gossip believes dead come last: they may answer all the same.
func (c *Peer) holders(first []alerts.StationID) []media.Holder {
	members := othersByDistance(c.cfg.Identity.Station, c.Members())
	rank := func(s alerts.StationID, kind alerts.StationKind, alive bool) int {
		k := slices.Index(first, s)
		switch {
		case k < 0 && kind.Trusted():
			k = len(first)
		case k < 0:
			k = len(first) + 1
		}
		if !alive {
			k += len(first) + 2
		}
		return k
	}
	slices.SortStableFunc(members, func(a, b gossip.Member) int {
		return rank(a.Station, a.Kind, a.Alive) - rank(b.Station, b.Kind, b.Alive)
	})
	out := make([]media.Holder, len(members))
	for k, m := range members {
		out[k] = media.Holder{Station: m.Station, Addr: m.Mesh}
	}
	return out
}
