// Package submit is the only door for events: whatever a person, a program or the scheduler does at this station is checked
// against the rules, signed and sent here. Making an event never waits for the record or for another station; a
// caller that needs its change in force waits with AwaitInForce.
//
// The rule not to break: events are made one at a time, so that each sees the one before, and an alarm waits for no queue.
package submit

import (
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/pending"
	"hivemesh/cluster/trust"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/county/people"
	"hivemesh/node/internal/incident/attachments"
	"hivemesh/node/internal/incident/durability"
	"hivemesh/node/internal/incident/intake"
	"hivemesh/node/internal/incident/view"
)

// Peer is what this package needs of the cluster. No other part of a station is given Put.
type Peer interface {
	Put(e alerts.Event, before ...pending.Message) (kept <-chan error, sent int)
	Send(alerts.Priority, pending.Message)
	Holds(event alerts.Hash) (held, fsynced bool)
	Read(alerts.CellID, func(*alerts.State)) bool
	Now() time.Time
}

// Config is what a Door is made of.
type Config struct {
	Identity    *trust.Identity
	Keyring     *trust.Keyring
	Peer        Peer
	County      *county.County
	People      *people.Registry
	View        *view.View
	Attachments *attachments.Store
	Durability  *durability.Tracker
	Log         *zap.Logger
}

// Door makes this station's events.
type Door struct {
	identity    *trust.Identity
	keyring     *trust.Keyring
	peer        Peer
	county      *county.County
	people      *people.Registry
	view        *view.View
	attachments *attachments.Store
	durability  *durability.Tracker
	log         *zap.Logger

	mu      eventLock // held while an event is made; guards leaving
	leaving bool      // no events are made here any more

	attempts [256]sync.Mutex // by a hash of the incident's id; see raiseOnce

	nextEntry atomic.Pointer[chan struct{}] // closed and replaced at each new entry of a record
}

// New returns an open door.
func New(cfg Config) *Door {
	d := &Door{
		identity: cfg.Identity, peer: cfg.Peer, county: cfg.County, people: cfg.People, view: cfg.View, attachments: cfg.Attachments,
		keyring: cfg.Keyring, durability: cfg.Durability, log: cfg.Log,
	}
	d.nextEntry.Store(new(make(chan struct{})))
	return d
}

// NewIntake returns the intake whose alerts pass this door. now is the time that the stations agree on.
func (d *Door) NewIntake(now func() time.Time) intake.Intake {
	return intake.New(struct {
		*county.County
		*people.Registry
		*Door
	}{d.county, d.people, d}, now)
}

// SetLeaving stops or resumes the making of events. While it is stopped, all are refused with api.ErrLeaving.
func (d *Door) SetLeaving(yes bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.leaving = yes
}
