package pairing

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"
	"golang.org/x/time/rate"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/cluster/wire"
	"hivemesh/node/api"
)

// An admin may type wrongCodes at once, and then one every wrongCodeEvery.
const (
	wrongCodes     = 10
	wrongCodeEvery = 30 * time.Second
)

// registrar decides, at the station with the authority.
type registrar struct {
	cfg Config

	mu      sync.Mutex
	waiting *waiting
	guesses map[alerts.PersonID]*rate.Limiter // of admins only
}

func newRegistrar(cfg Config) *registrar {
	return &registrar{cfg: cfg, waiting: newWaiting(), guesses: map[alerts.PersonID]*rate.Limiter{}}
}

// answer answers a request that came by way of a post or centre.
func (g *registrar) answer(via alerts.StationID, r request) ([]byte, error) {
	if r.Retire != nil {
		return g.cfg.Retire(via, r.Retire)
	}
	if r.Box == nil {
		return wire.Canonical.Marshal(g.decide(via, r))
	}
	req, err := trust.OpenBoxRequest(r.Box, via)
	if err != nil {
		return nil, err
	}
	answer, err := g.answerBox(req, r.Source)
	if err == nil && answer.Cert != nil {
		answer.Config, err = g.cfg.Welcome()
	}
	if err != nil {
		if !errors.Is(err, trust.ErrBusy) {
			g.cfg.Log.Error("could not admit a paired box", zap.Error(err))
		}
		return nil, err
	}
	return g.cfg.Authority.AnswerBox(req, answer)
}

func (g *registrar) answerBox(req trust.BoxRequest, source string) (trust.BoxAnswer, error) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if req.Kept { // the answer with its certificate may have been lost
		if der, err := g.cfg.Authority.CertFor(req.Key); err != nil || der != nil {
			return trust.BoxAnswer{Cert: der}, err
		}
	}
	b := g.waiting.visit(string(req.Key), source, time.Now())
	if b == nil {
		return trust.BoxAnswer{}, trust.ErrBusy
	}
	if a := b.approval; a != nil { // the admin may have lost his role since, or a token may have filled the station
		if who, refused := g.check(a.by, a.planned); refused != nil || who.Station != a.who.Station {
			b.approval = nil
		}
	}
	if b.approval == nil {
		return trust.BoxAnswer{Code: b.code}, nil
	}
	if !req.Kept {
		return trust.BoxAnswer{Approved: true}, nil
	}
	der, err := g.admitLocked(req, b)
	return trust.BoxAnswer{Cert: der}, err
}

func (g *registrar) admitLocked(req trust.BoxRequest, b *box) ([]byte, error) {
	a := b.approval
	der, err := g.cfg.Authority.Pair(req.Key, a.who, a.by, a.at)
	if err != nil {
		return nil, err
	}
	g.waiting.remove(b)
	g.cfg.Log.Info("station joined the county by its code",
		zap.String("station", string(a.who.Station)), zap.String("admin", string(a.by)), zap.String("at", string(a.at)))
	if _, err := g.cfg.Keyring.Add(der); err != nil && !errors.Is(err, trust.ErrNotKept) {
		return nil, err
	}
	return der, nil
}

// decide answers an admin. Asking twice for the same is harmless while the box has not fetched its certificate.
func (g *registrar) decide(via alerts.StationID, r request) decision {
	g.cfg.County.CatchUp() // the village may just have been added
	g.mu.Lock()
	defer g.mu.Unlock()
	who, refused := g.check(r.By, r.Station)
	if refused != nil {
		return decision{Refusal: refused}
	}
	now := time.Now()
	if g.guesses[r.By] == nil {
		g.guesses[r.By] = rate.NewLimiter(rate.Every(wrongCodeEvery), wrongCodes)
	}
	if g.guesses[r.By].TokensAt(now) < 1 {
		return decision{Refusal: tooManyTries()}
	}
	b, rival := g.waiting.find(r.Code, now), g.waiting.approvedAs(who.Station, now)
	switch {
	case b == nil:
		g.guesses[r.By].AllowN(now, 1)
		return decision{Refusal: unknownCode()}
	case b.approval != nil && b != rival:
		return decision{Refusal: codeUsed(b.approval.who.Name)}
	case rival != nil && b != rival:
		return decision{Refusal: beingPaired(who.Name)}
	}
	b.approval = &approval{who: who, planned: r.Station, by: r.By, at: via}
	return decision{Station: who.Station, Name: who.Name}
}

// check returns the identity of the box that a person may pair onto a station.
func (g *registrar) check(by alerts.PersonID, s alerts.StationID) (trust.Who, *refusal) {
	if p, known := g.cfg.Person(by); !known || !p.Has(alerts.Admin) { // an admin is always the whole county's
		return trust.Who{}, notAdmin()
	}
	if _, disputed := g.cfg.Peer.TimeDispute(); disputed {
		return trust.Who{}, timeDisputed()
	}
	entry, planned := g.cfg.County.Entry(s), g.cfg.County.Planned()
	k := slices.IndexFunc(planned, func(p api.StationInfo) bool { return p.ID == s })
	switch {
	case entry.ID == "" && !g.cfg.Authority.HasIssued(s):
		return trust.Who{}, unknownStation()
	case entry.Kind.Trusted():
		return trust.Who{}, notForPosts(entry.Name)
	case k < 0:
		return trust.Who{}, hasBox(cmp.Or(entry.Name, string(s)), s)
	}
	id, vacant := g.nextID(entry.ID)
	if !vacant {
		return trust.Who{}, hasBox(entry.Name, id)
	}
	cell, _ := g.cfg.Peer.Directory().CellOfTownship(entry.Township)
	who := trust.Who{County: g.cfg.Authority.County, Cell: cmp.Or(cell, entry.Cell, planned[k].Cell), Kind: entry.Kind, Station: id, Name: entry.Name}
	if err := who.Check(); err != nil {
		return who, unfit(entry.Name, err)
	}
	return who, nil
}

// nextID returns the id for the next box of a listed station: its own, or ID-2, ID-3, … after boxes that are gone for good. If the
// station is not vacant, it returns the id of its box.
func (g *registrar) nextID(listed alerts.StationID) (id alerts.StationID, vacant bool) {
	id = listed
	for n := 2; ; n++ {
		_, gone := g.cfg.Keyring.Revocation(id)
		if other := id != listed && g.cfg.County.Entry(id).ID == id; !gone && !other { // village-2 may be a village of its own
			return id, !g.cfg.Authority.HasIssued(id) && !g.cfg.Keyring.Has(id)
		}
		id = alerts.StationID(fmt.Sprintf("%s-%d", listed, n))
	}
}
