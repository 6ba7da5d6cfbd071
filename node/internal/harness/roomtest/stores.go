package roomtest

import (
	"context"
	"errors"
	"path/filepath"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/documents"
	"hivemesh/cluster/media"
)

var errAlone = errors.New("no other station answers")

func (c *Cluster) openStores() {
	d, log := disk.WithFaults(c.Faults.Faults()), zap.NewNop()
	c.attachments = documents.OpenAttachments(d, c.Dir, log)
	c.t.Cleanup(func() { _ = c.attachments.Close() })
	c.registers = documents.OpenPeople(d, filepath.Join(c.Dir, "people"), log)
	c.photos = media.OpenStore(d, filepath.Join(c.Dir, "photos"), log)
}

// The stores are the real ones, in Dir. Other stations give nothing and take nothing, but for the copies of a register.

func (c *Cluster) Attachments() *documents.Attachments           { return c.attachments }
func (*Cluster) GuardAttachments(documents.Policy, media.Policy) {}

func (*Cluster) FetchAttachment(context.Context, alerts.IncidentID, alerts.Hash, alerts.StationID) error {
	return errAlone
}

func (*Cluster) ReplicateAttachment(context.Context, alerts.IncidentID, []byte, map[alerts.StationID]bool) error {
	return errAlone
}

func (*Cluster) AttachmentHolding(context.Context, documents.Name, alerts.StationID) documents.Holding {
	return documents.Unsure
}

func (*Cluster) GuardRegisters(cluster.MayHold)                   {}
func (*Cluster) OthersHold(alerts.StationID, documents.Part) bool { return true }
func (c *Cluster) Document(h alerts.Hash) ([]byte, bool)          { return c.registers.Document(h) }
func (c *Cluster) PutDocument(doc []byte) (alerts.Hash, error)    { return c.registers.Put(doc) }
func (*Cluster) SweepDocuments(map[alerts.Hash]bool)              {}

func (c *Cluster) DropDocuments(replaced map[alerts.Hash]bool) (err error) {
	for h, drop := range replaced {
		if drop {
			err = errors.Join(err, c.registers.Drop(h))
		}
	}
	return err
}

func (*Cluster) FetchDocument(context.Context, alerts.StationID, documents.Part, alerts.Hash) error {
	return errAlone
}

func (*Cluster) ReplicateDocument(context.Context, alerts.StationID, documents.Part, []byte) error {
	return nil
}

func (c *Cluster) PutPhoto(photo []byte) (alerts.Hash, error)  { return c.photos.Put(photo) }
func (c *Cluster) HasPhoto(h alerts.Hash) bool                 { return c.photos.Has(h) }
func (c *Cluster) PhotoSince(h alerts.Hash) time.Time          { return c.photos.Since(h) }
func (c *Cluster) ReferencedPhotos() []alerts.Hash             { return c.photos.Referenced() }
func (c *Cluster) MarkPhotoReferenced(h alerts.Hash) error     { return c.photos.MarkReferenced(h) }
func (c *Cluster) DropPhoto(h alerts.Hash) error               { return c.photos.Drop(h) }
func (c *Cluster) DeletePhoto(h alerts.Hash) error             { return c.photos.Delete(h) }
func (*Cluster) SweepPhotos(time.Time, func(alerts.Hash) bool) {}

func (c *Cluster) Photo(_ context.Context, h alerts.Hash, _ ...alerts.StationID) ([]byte, error) {
	if photo, here := c.photos.Photo(h); here {
		return photo, nil
	}
	return nil, media.ErrNotHere
}

func (*Cluster) KeepPhoto(context.Context, alerts.Hash, ...alerts.StationID) error {
	return media.ErrNotHere
}
func (*Cluster) CachePhoto(context.Context, alerts.Hash, ...alerts.StationID) error {
	return media.ErrNotHere
}
func (*Cluster) OfferPhoto(context.Context, alerts.Hash, ...alerts.StationID) error {
	return media.ErrNotHere
}
