package node

import (
	"context"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
	"hivemesh/node/internal/cards"
	"hivemesh/node/internal/people"
	"hivemesh/node/internal/rights"
)

// Package web looks for these methods beyond its Station, and would do without them silently.
var _ interface {
	Rights() rights.County
	UnrungBy(alerts.Person, api.UnrungRequest) []api.Unrung
	UnrungSoon() []api.Unrung
	RetiredAt(alerts.StationID) (time.Time, bool)
	ListCard(access.Card)
	CardCounts(access.Card, alerts.StationID) bool
} = rooms{}

// newLedger makes the room that lists this station's cards. The demo has none to list.
func (n *Node) newLedger(devices *access.Devices) *cards.Ledger {
	l := cards.New(cards.Config{Self: n.identity.Who, Peer: n.peer, Keyring: n.keyring, County: n.county, Door: n.door, Devices: devices, Log: n.log})
	if !n.cfg.Demo {
		n.scheduler.EveryTick(l.Tick)
	}
	return l
}

func (n *Node) unrungWithout(_ context.Context, s alerts.StationID) ([]api.Unrung, error) {
	return n.people.Unrung(people.Prospect{Expel: s}), nil
}

// UnrungWithout returns who loses a push address if a station is expelled.
func (o Operator) UnrungWithout(ctx context.Context, s alerts.StationID) (list []api.Unrung, err error) {
	err = o.ask(ctx, "/control/unrung", s, &list)
	return list, err
}
