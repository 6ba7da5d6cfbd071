// Package readlog records who has read sealed incidents and people's entries, and tells a person what the county holds of
// him. It never decides who may read: its callers have done so.
//
// The rule not to break: a reader makes one event an hour for each thing, however often his page asks again.
package readlog

import (
	"context"
	"sync"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/incident/archive"
	"hivemesh/node/internal/incident/attachments"
	"hivemesh/node/internal/incident/submit"
	"hivemesh/node/internal/incident/view"
)

// Peer is what this package needs of the cluster.
type Peer interface {
	HomeCell() alerts.CellID
	Now() time.Time
	EntriesNaming(ctx context.Context, cell alerts.CellID, name string, f func(alerts.Entry)) error
}

// Config is what a Log is made of.
type Config struct {
	Peer        Peer
	County      *county.County
	View        *view.View
	Archive     *archive.Archive
	Attachments *attachments.Store
	Door        *submit.Door
	Log         *zap.Logger
}

// Log is a station's part of the log of reads.
type Log struct {
	peer        Peer
	county      *county.County
	view        *view.View
	archive     *archive.Archive
	attachments *attachments.Store
	door        *submit.Door
	log         *zap.Logger

	reads     readGuard
	listReads listReads
	searching sync.Mutex // one search of the whole record at a time: a small station must still sound its alarms
}

// New returns a log. Close records what it has gathered.
func New(cfg Config) *Log {
	return &Log{peer: cfg.Peer, county: cfg.County, view: cfg.View, archive: cfg.Archive, attachments: cfg.Attachments, door: cfg.Door, log: cfg.Log}
}
