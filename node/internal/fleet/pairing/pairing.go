// Package pairing makes a box a station by a code. Office is the county's side: posts and centres take the requests of boxes and of
// admins, and pass them to the station with the authority, which keeps the waiting boxes in memory. Wait is the box's side.
//
// The authority draws each code at random for one key, never gives two boxes the same, and signs both together; a box shows only a
// code that is signed for its own key. So nobody can compute a key for somebody else's code, and nine digits are enough.
//
// The rule not to break: the authority checks admin and station itself, and no pairing makes a post or centre.
package pairing

import (
	"context"
	"crypto/x509"
	"errors"
	"net"
	"net/http"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/trust"
	"hivemesh/cluster/wire"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/config"
)

// maxPassedOn bounds the requests of boxes that one post has on their way to the authority, whose handshakes the mesh needs too.
const maxPassedOn = 32

// passOnTimeout includes the wait for one of these places.
const passOnTimeout = 15 * time.Second

// Peer is what this package needs of the cluster.
type Peer interface {
	AskAuthority(ctx context.Context, request []byte) ([]byte, error)
	Members() []gossip.Member
	Directory() *alerts.Directory
	TimeDispute() (time.Time, bool)
	HandleTopic(topic string, h cluster.TopicHandler)
	Cast(priority alerts.Priority, topic string, body []byte, to ...alerts.StationID)
}

// County is the list of villages and stations; see package county.
type County interface {
	Planned() []api.StationInfo
	Entry(alerts.StationID) alerts.ListedStation
	Title() string
	CatchUp()
}

// Config is what a Desk is made of.
type Config struct {
	Self      alerts.StationID
	Station   config.Station
	Peer      Peer
	County    County
	Person    func(alerts.PersonID) (alerts.Person, bool)
	Root      *x509.Certificate
	Keyring   *trust.Keyring
	Authority *trust.Authority       // nil: it is at another station
	Welcome   func() ([]byte, error) // returns what a new station receives besides its identity
	Log       *zap.Logger

	// Retire answers AskToRetire, where the authority is.
	Retire func(via alerts.StationID, request []byte) ([]byte, error)
}

// Office answers boxes and admins.
type Office struct {
	cfg       Config
	gate      *gate
	names     *names
	passedOn  chan struct{}
	registrar *registrar // nil without the authority
}

// New returns a desk. It starts nothing.
func New(cfg Config) *Office {
	o := &Office{cfg: cfg, gate: newGate(), names: newNames(cfg), passedOn: make(chan struct{}, maxPassedOn)}
	if cfg.Authority != nil {
		o.registrar = newRegistrar(cfg)
	}
	return o
}

// request is what a post asks the authority: Box and Source for a box, the rest for an admin.
type request struct {
	Box     []byte           `cbor:"1,keyasint,omitempty"`
	Source  string           `cbor:"2,keyasint,omitempty"`
	Code    string           `cbor:"3,keyasint,omitempty"`
	Station alerts.StationID `cbor:"4,keyasint,omitempty"`
	By      alerts.PersonID  `cbor:"5,keyasint,omitempty"`
	Retire  []byte           `cbor:"6,keyasint,omitempty"` // stands alone, and is not read here
}

// decision is the authority's answer to an admin.
type decision struct {
	Station alerts.StationID `cbor:"1,keyasint,omitempty"`
	Name    string           `cbor:"2,keyasint,omitempty"`
	Refusal *refusal         `cbor:"3,keyasint,omitempty"`
}

// ServeBox answers a box that is no station yet.
func (o *Office) ServeBox(c net.Conn) {
	defer c.Close()
	source := sourceOf(c.RemoteAddr())
	if !o.gate.enter(source, time.Now()) {
		return
	}
	defer o.gate.leave(source)
	trust.ServePairing(c, func(raw []byte) ([]byte, error) {
		if _, err := trust.OpenBoxRequest(raw, o.cfg.Self); err != nil {
			return nil, err
		}
		ctx, cancel := context.WithTimeout(context.Background(), passOnTimeout)
		defer cancel()
		select {
		case o.passedOn <- struct{}{}:
			defer func() { <-o.passedOn }()
		case <-ctx.Done():
			return nil, trust.ErrBusy
		}
		answer, err := o.ask(ctx, request{Box: raw, Source: source})
		if errors.Is(err, trust.ErrNoAuthority) {
			return nil, nil
		}
		return answer, err
	})
}

// Pair approves the box that shows a code for a planned station. The box gets its certificate when it next asks. Errors are
// *api.Problem.
func (o *Office) Pair(ctx context.Context, by alerts.Subject, p api.PairRequest) (api.Paired, error) {
	code, ok := parseCode(p.Code)
	if !ok {
		return api.Paired{}, notACode().problem()
	}
	var out decision
	answer, err := o.ask(ctx, request{Code: code, Station: p.Station, By: by.Person})
	if err == nil {
		err = wire.Tolerant.Unmarshal(answer, &out)
	}
	if err != nil {
		o.cfg.Log.Warn("could not ask the authority to pair a box", zap.Error(err))
		problem := noAuthority().problem()
		problem.Header = http.Header{"Retry-After": {"10"}}
		return api.Paired{}, problem
	}
	if out.Refusal != nil {
		return api.Paired{}, out.Refusal.problem()
	}
	return api.Paired{Station: out.Station, Name: out.Name}, nil
}

// AskToRetire takes a request of package retirement to the authority.
func (o *Office) AskToRetire(ctx context.Context, raw []byte) ([]byte, error) {
	return o.ask(ctx, request{Retire: raw})
}

// ask asks the authority, here or at another station.
func (o *Office) ask(ctx context.Context, r request) ([]byte, error) {
	if o.registrar != nil {
		return o.registrar.answer(o.cfg.Self, r)
	}
	b, err := wire.Canonical.Marshal(r)
	if err != nil {
		return nil, err
	}
	return o.cfg.Peer.AskAuthority(ctx, b)
}

// AnswerPost answers another post or centre.
func (o *Office) AnswerPost(from alerts.StationID, raw []byte) ([]byte, error) {
	if o.registrar == nil {
		return nil, trust.ErrNoAuthority
	}
	var r request
	if err := wire.Tolerant.Unmarshal(raw, &r); err != nil {
		return nil, err
	}
	return o.registrar.answer(from, r)
}
