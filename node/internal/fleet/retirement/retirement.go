// Package retirement lets an admin take a box out of the county: replace or reset it, or expel it. Office takes the request
// at any post or centre, and the station with the authority decides and signs the revocation. Box learns of it at the box, hands
// what it holds to a Post, and then the box wipes itself. The county's side stores nothing of its own.
//
// The rule not to break: a request names one box by its id, and is never passed on to the village's next box.
package retirement

import (
	"context"
	"encoding/json"
	"net/http"
	"sync"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/record"
	"hivemesh/cluster/trust"
	"hivemesh/node/api"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/county/people"
	"hivemesh/node/internal/fleet/guard"
	"hivemesh/node/internal/host/meshcall"
	"hivemesh/node/internal/incident/submit"
)

// Peer is what this package needs of the cluster.
type Peer interface {
	Members() []gossip.Member
	IsRevoked(alerts.StationID) bool
	Directory() *alerts.Directory
	HomeCell() alerts.CellID
	Cells() []alerts.CellID
	CellOf(alerts.StationID) alerts.CellID
	CellExists(alerts.CellID) bool
	Follows(alerts.StationID, alerts.CellID) bool
	Status(alerts.CellID) (s record.Status, pending int)
	ReleaseVoter(alerts.CellID, alerts.StationID)
	meshcall.Peer
}

// Config is what a Desk is made of.
type Config struct {
	Self      alerts.StationID
	Peer      Peer
	Keyring   *trust.Keyring
	Keys      *trust.GossipKeys
	Authority *trust.Authority // nil: it is at another station
	County    *county.County
	People    *people.Registry
	Door      *submit.Door
	Guard     guard.Guard
	Log       *zap.Logger

	Health   func() api.CountyHealth
	InputsAt func(alerts.StationID) (names []string)
	// Ask takes a request to Answer at the station with the authority, which may be this one.
	Ask func(ctx context.Context, request []byte) ([]byte, error)
}

// Office answers admins, and at the station with the authority other posts too.
type Office struct {
	cfg      Config
	calls    *meshcall.Caller[question, cellVoters]
	retiring sync.Mutex // held from the checks until the revocation is in force here
}

// New returns a desk. It starts nothing.
func New(cfg Config) *Office {
	o := &Office{cfg: cfg}
	o.calls = meshcall.New(meshcall.Config{Self: cfg.Self, Peer: cfg.Peer, Trusted: o.isPost, Topic: votersTopic, Again: askAgain},
		func(q question, reply func(cellVoters)) { reply(o.serve(q)) })
	return o
}

// request is what a post asks the authority.
type request struct {
	By  alerts.PersonID    `json:"by"`
	Box alerts.StationID   `json:"box"`
	Do  *api.RetireRequest `json:"do,omitempty"` // nil: a preview
}

type answer struct {
	Box        api.Retirement `json:"box"`
	Revocation []byte         `json:"revocation,omitempty"` // so that the asking post has it before the admin's page reads again
	Problem    *api.Problem   `json:"problem,omitempty"`
}

// Preview says what retiring a box would take away, or why it cannot be done now. Errors are *api.Problem.
func (o *Office) Preview(ctx context.Context, by alerts.Subject, box alerts.StationID) (api.Retirement, error) {
	return o.ask(ctx, request{By: by.Person, Box: box})
}

// Retire revokes a box. Asking again changes nothing. Errors are *api.Problem.
func (o *Office) Retire(ctx context.Context, by alerts.Subject, box alerts.StationID, do api.RetireRequest) (api.Retirement, error) {
	return o.ask(ctx, request{By: by.Person, Box: box, Do: &do})
}

func (o *Office) ask(ctx context.Context, r request) (api.Retirement, error) {
	var out answer
	open := o.cfg.Guard.At(r.Box) // before it is revoked
	raw, _ := json.Marshal(r)     // these types always encode
	raw, err := o.cfg.Ask(ctx, raw)
	if err == nil {
		err = json.Unmarshal(raw, &out) // fails on an older authority's answer, which is a refusal to pair
	}
	switch {
	case err != nil:
		o.cfg.Log.Warn("could not ask the authority about retiring a box", zap.Error(err))
		return out.Box, api.NewProblem(http.StatusServiceUnavailable, "no_authority",
			"the post or centre that holds the county's authority does not answer", "check that it runs this version and can be reached, and try again")
	case out.Problem != nil:
		return out.Box, out.Problem
	case out.Revocation != nil:
		_, _ = o.cfg.Keyring.ApplyRevocation(out.Revocation) // it also comes by the usual exchange
	}
	out.Box.Open = open.Words()
	return out.Box, nil
}

// Answer decides a request that came by way of a post or centre. It needs the authority.
func (o *Office) Answer(via alerts.StationID, raw []byte) ([]byte, error) {
	var r request
	if err := json.Unmarshal(raw, &r); err != nil {
		return nil, err
	}
	var out answer
	out.Box, out.Problem = o.decide(via, r)
	notice, _ := o.cfg.Keyring.Revocation(out.Box.Station)
	out.Revocation = notice.Signed()
	return json.Marshal(out)
}
