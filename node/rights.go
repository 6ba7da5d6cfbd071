package node

import (
	"context"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
	"hivemesh/node/internal/county/people"
	"hivemesh/node/internal/county/rights"
	"hivemesh/node/internal/fleet/cards"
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

// newCards makes the room that lists this station's cards. The demo has none to list.
func (n *Node) newCards(devices *access.Devices) *cards.Issued {
	l := cards.New(cards.Config{Self: n.identity.Who, Peer: n.peer, Keyring: n.keyring, County: n.county, Door: n.door, Devices: devices, Log: n.log})
	if !n.cfg.Demo {
		n.scheduler.EveryTick(l.Tick)
	}
	return l
}

// expulsionLosses says whom the expulsion of a station affects.
type expulsionLosses struct {
	Unrung []api.Unrung `json:"unrung"`
	AtHome int          `json:"at_home"`
}

func (n *Node) unrungWithout(_ context.Context, s alerts.StationID) (expulsionLosses, error) {
	return expulsionLosses{Unrung: n.people.Unrung(people.Prospect{Expel: s}), AtHome: n.people.CountAt(s)}, nil
}

// UnrungWithout returns who loses a push address if a station is expelled, and how many people belong to it. They may have to
// enrol again: only that station knows whose cards it signed.
func (o Operator) UnrungWithout(ctx context.Context, s alerts.StationID) (list []api.Unrung, atHome int, err error) {
	var out expulsionLosses
	err = o.ask(ctx, "/control/unrung", s, &out)
	return out.Unrung, out.AtHome, err
}
