// Package attachments keeps what people wrote, photographed and recorded of incidents, beside the record that only names it.
// It decides which station may hold what, copies it to posts, fetches what is missing, and deletes what is no longer to be
// kept. It never makes an event.
//
// The rule not to break: whether a station may have an attachment or a photo is decided by mayHold alone, from the kind in
// its certificate. No alarm waits for this package's disk.
package attachments

import (
	"context"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/documents"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/media"
	"hivemesh/cluster/pending"
	"hivemesh/cluster/trust"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/incident/archive"
	"hivemesh/node/internal/incident/durability"
	"hivemesh/node/internal/incident/view"
)

// Peer is what this package needs to know of the county's stations and records.
type Peer interface {
	Directory() *alerts.Directory
	Confirmed(event alerts.Hash) bool
	Members() []gossip.Member
	Follows(alerts.StationID, alerts.CellID) bool
	CellOf(alerts.StationID) alerts.CellID
	Now() time.Time
	Wall() time.Time
	AgreedTime() (time.Time, bool)
}

// Texts stores attachments, and exchanges them with other stations.
type Texts interface {
	Attachments() *documents.Attachments
	FetchAttachment(ctx context.Context, in alerts.IncidentID, h alerts.Hash, taker alerts.StationID) error
	ReplicateAttachment(ctx context.Context, in alerts.IncidentID, doc []byte, had map[alerts.StationID]bool) error
	AttachmentHolding(ctx context.Context, name documents.Name, taker alerts.StationID) documents.Holding
	Send(alerts.Priority, pending.Message)
	GuardAttachments(documents.Policy, media.Policy)
	HandleTopic(topic string, h cluster.TopicHandler)
}

// Media does the same for photos and voice messages.
type Media interface {
	PutPhoto(photo []byte) (alerts.Hash, error)
	Photo(ctx context.Context, h alerts.Hash, first ...alerts.StationID) ([]byte, error)
	HasPhoto(alerts.Hash) bool
	PhotoSince(alerts.Hash) time.Time
	ReferencedPhotos() []alerts.Hash
	MarkPhotoReferenced(alerts.Hash) error
	KeepPhoto(ctx context.Context, h alerts.Hash, first ...alerts.StationID) error
	CachePhoto(ctx context.Context, h alerts.Hash, first ...alerts.StationID) error
	OfferPhoto(ctx context.Context, h alerts.Hash, first ...alerts.StationID) error
	DropPhoto(alerts.Hash) error
	DeletePhoto(alerts.Hash) error
	SweepPhotos(now time.Time, shown func(alerts.Hash) bool)
}

// Config is what a Store is made of.
type Config struct {
	Self       trust.Who
	Peer       Peer
	Texts      Texts
	Media      Media
	Keyring    *trust.Keyring
	County     *county.County
	View       *view.View
	Archive    *archive.Archive
	Durability *durability.Tracker
	Log        *zap.Logger
}
