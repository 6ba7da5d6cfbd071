// Package admin carries out what admins change in the county: its rules and territory, its people, and the erasure of
// texts. Each change reads several other parts of the station, and ends as a decision in package submit. It keeps no state.
//
// The rule not to break: what can be refused is refused before the first event is made.
package admin

import (
	"context"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/county/people"
	"hivemesh/node/internal/incident/archive"
	"hivemesh/node/internal/incident/attachments"
	"hivemesh/node/internal/incident/submit"
	"hivemesh/node/internal/incident/view"
)

// Peer is what this package needs of the cluster.
type Peer interface {
	Directory() *alerts.Directory
	Read(alerts.CellID, func(*alerts.State)) bool
	Entries(cell alerts.CellID, from uint64, most int) ([]alerts.Entry, error)
	Now() time.Time
}

// Config is what an Office is made of.
type Config struct {
	Peer        Peer
	County      *county.County
	People      *people.Registry
	View        *view.View
	Archive     *archive.Archive
	Attachments *attachments.Store
	Door        *submit.Door
}

// Office takes admins' changes.
type Office struct {
	peer        Peer
	county      *county.County
	people      *people.Registry
	view        *view.View
	archive     *archive.Archive
	attachments *attachments.Store
	door        *submit.Door
}

// New returns an office.
func New(cfg Config) *Office {
	return &Office{peer: cfg.Peer, county: cfg.County, people: cfg.People, view: cfg.View, archive: cfg.Archive, attachments: cfg.Attachments, door: cfg.Door}
}

// ChangePeople puts the next version of a station's register in force; see people.Registry.Change.
func (o *Office) ChangePeople(ctx context.Context, by alerts.Subject, clientID string, home alerts.StationID, changes []api.PersonChange, passOver ...alerts.StationID) (api.Submitted, error) {
	return o.people.Change(ctx, o.door, by, clientID, home, changes, passOver...)
}

// EndAccess ends somebody's access at once; see people.Registry.End.
func (o *Office) EndAccess(ctx context.Context, by alerts.Subject, clientID string, e alerts.AccessEnded, passOver ...alerts.StationID) (api.Submitted, error) {
	return o.people.End(ctx, o.door, by, clientID, e, passOver...)
}
