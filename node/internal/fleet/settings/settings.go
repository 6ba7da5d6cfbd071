// Package settings puts in force what the county has decided for a station: the duty telephone, budgets, listeners for inputs
// and the vote. The record keeps them by place, so they outlast a reset or a new machine.
//
// The rule not to break: a key in the station's own file wins, and a password never enters the record.
package settings

import (
	"cmp"
	"context"
	"math"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/record"
	"hivemesh/cluster/trust"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/host/meshcall"
	"hivemesh/node/internal/host/monitor"
	"hivemesh/node/internal/incident/submit"
	"hivemesh/node/sheet"
)

// announceAgain is the pause before a station that could not record what its file says tries again.
const announceAgain = 5 * time.Second

// Peer is what this package needs of the cluster.
type Peer interface {
	meshcall.Peer
	Now() time.Time
	Directory() *alerts.Directory
	Members() []gossip.Member
	IsRevoked(alerts.StationID) bool
	HomeCell() alerts.CellID
	Cells() []alerts.CellID
	CellOf(alerts.StationID) alerts.CellID
	Status(alerts.CellID) (s record.Status, pending int)
	Candidate(alerts.StationID) record.Candidate
}

// Config is what a Follower is made of.
type Config struct {
	Self    trust.Who
	File    config.Station
	Peer    Peer
	Keyring *trust.Keyring
	County  *county.County
	Door    *submit.Door
	Person  func(alerts.PersonID) (alerts.Person, bool)
	Monitor *monitor.Monitor
}

// Follower keeps this station in line with its settings, and lets admins change those of any station.
type Follower struct {
	cfg      Config
	carriers atomic.Pointer[config.Notifiers]
	logins   *meshcall.Caller[login, loginAnswer]
	saving   sync.Mutex // of the login

	wake    chan struct{}
	stop    context.CancelFunc
	running sync.WaitGroup
}

// New returns a follower that knows only the station's own file until Load.
func New(cfg Config) *Follower {
	f := &Follower{cfg: cfg, wake: make(chan struct{}, 1)}
	f.carriers.Store(&cfg.File.Notifiers)
	f.logins = meshcall.New(meshcall.Config{Self: cfg.Self.Station, Peer: cfg.Peer, Trusted: f.isPost, Topic: loginTopic, Again: askAgain}, f.takeLogin)
	cfg.Monitor.Trouble(f.troubles)
	return f
}

// Listener is a way for inputs to reach the station. It listens at an address until stop is called.
type Listener func(address string) (stop func() error)

// listening is a Listener and the address that it has now.
type listening struct {
	start   Listener
	address string
	stop    func() error
}

func (l *listening) moveTo(address string, log *zap.Logger) {
	if address == l.address {
		return
	}
	if l.address != "" {
		if err := l.stop(); err != nil {
			log.Warn("listener for inputs did not stop cleanly", zap.Error(err))
		}
	}
	if l.address = address; address != "" {
		l.stop = l.start(address)
	}
}

// Start puts the settings in force, and follows their changes until Close.
func (f *Follower) Start(lan, broker Listener) {
	onLAN, atBroker := &listening{start: lan}, &listening{start: broker}
	listen := func(at config.Inputs) {
		onLAN.moveTo(at.Listen, f.cfg.Monitor.Log())
		atBroker.moveTo(at.Broker, f.cfg.Monitor.Log())
	}
	listen(f.Load())
	var ctx context.Context
	ctx, f.stop = context.WithCancel(context.Background())
	f.running.Go(func() {
		defer listen(config.Inputs{})
		for {
			var again <-chan time.Time
			if !f.announce() {
				again = time.After(announceAgain)
			}
			select {
			case <-ctx.Done():
				return
			case <-f.wake:
			case <-again:
			}
			listen(f.Load())
		}
	})
}

// Close stops the listeners.
func (f *Follower) Close() error {
	f.stop()
	f.running.Wait()
	return nil
}

// Changed is called after a possible change of the directory or of the list of stations. It never blocks.
func (f *Follower) Changed() {
	select {
	case f.wake <- struct{}{}:
	default:
	}
}

// Carriers returns the key carriers as it is in force.
func (f *Follower) Carriers() config.Notifiers { return *f.carriers.Load() }

// Of returns what the county has decided for the place of a station.
func (f *Follower) Of(s alerts.StationID) alerts.StationSettings {
	return f.cfg.Peer.Directory().SettingsOf(f.cfg.County.FirstInPlaceOf(s))
}

// Load puts the carriers in force, and returns where to listen.
func (f *Follower) Load() config.Inputs {
	decided := f.Of(f.cfg.Self.Station)
	if d := f.cfg.Peer.Directory(); d != nil && len(d.Settings) > 0 {
		all := f.cfg.County.Listed()
		if k := slices.IndexFunc(all, func(s alerts.ListedStation) bool { return s.ID == f.cfg.Self.Station }); k >= 0 {
			_, decided.DutyNumber = dutyOf(all[k], f.posts(all))
		}
	}
	decided.Broker = f.withLogin(decided.Broker)
	carriers, inputs := fill(f.cfg.File.Notifiers, f.cfg.File.Inputs, decided)
	f.carriers.Store(&carriers)
	return inputs
}

// fill gives the keys that a file lacks the county's values.
func fill(c config.Notifiers, in config.Inputs, s alerts.StationSettings) (config.Notifiers, config.Inputs) {
	c.DutyNumber, c.PerWarning = cmp.Or(c.DutyNumber, s.DutyNumber), cmp.Or(c.PerWarning, s.PerWarning)
	c.SMSPerDay, c.CallsPerDay = cmp.Or(c.SMSPerDay, s.SMSPerDay), cmp.Or(c.CallsPerDay, s.CallsPerDay)
	c.CardPerHour, c.CardPerDay = cmp.Or(c.CardPerHour, s.CardPerHour), cmp.Or(c.CardPerDay, s.CardPerDay)
	return c, config.Inputs{Listen: cmp.Or(in.Listen, s.Listen), Broker: cmp.Or(in.Broker, s.Broker)}
}

// writtenIn returns the settings that a file has. The key voter is not among them: gossip announces it.
func writtenIn(file config.Station) (keys []string) {
	c := file.Notifiers
	for key, has := range map[string]bool{
		"duty_number": c.DutyNumber != "", "per_warning": c.PerWarning != nil, "sms_per_day": c.SMSPerDay != nil, "calls_per_day": c.CallsPerDay != nil,
		"card_per_hour": c.CardPerHour != nil, "card_per_day": c.CardPerDay != nil, "listen": file.Inputs.Listen != "", "broker": file.Inputs.Broker != "",
	} {
		if has {
			keys = append(keys, key)
		}
	}
	slices.Sort(keys)
	return keys
}

// announce records what this station's file says, and reports whether the directory has it. A box's own duty number stays on it.
func (f *Follower) announce() (recorded bool) {
	self, peer := f.cfg.Self, f.cfg.Peer
	b := &alerts.SettingsWritten{Keys: writtenIn(f.cfg.File)}
	if number := sheet.PlainPhone(f.cfg.File.Notifiers.DutyNumber); self.Kind.Trusted() && number != "" && number != f.Of(self.Station).DutyNumber {
		b.Place, b.DutyNumber = f.cfg.County.FirstInPlaceOf(self.Station), number
	}
	if b.DutyNumber == "" && slices.Equal(b.Keys, peer.Directory().WrittenAt(self.Station)) || peer.IsRevoked(self.Station) {
		return true
	}
	// A station that knows no leader may not have met the older stations yet.
	met := f.cfg.County.Leader(peer.HomeCell()) != ""
	waiting := slices.ContainsFunc(f.cfg.County.PendingHere(), func(e alerts.Event) bool { return e.Kind == b.Kind() })
	if met && !waiting && f.cfg.County.Understands(alerts.FormatSettings) {
		if _, err := f.cfg.Door.Make(alerts.Event{Cell: peer.HomeCell(), Incident: alerts.DirectoryID, Kind: b.Kind(), Body: b}); err != nil {
			f.cfg.Monitor.Log().Debug("keys of station.yaml not recorded; retrying", zap.Error(err))
		}
	}
	return false
}

func (f *Follower) isPost(s alerts.StationID) bool {
	kind, _ := f.cfg.Keyring.Kind(s)
	return kind.Trusted()
}

// post is a police post or centre, with or without a machine.
type post struct {
	alerts.ListedStation
	number string
}

// posts believes a certificate before the list, which has the kind that a box claims.
func (f *Follower) posts(all []alerts.ListedStation) (out []post) {
	for _, s := range all {
		if kind, certified := f.cfg.Keyring.Kind(s.ID); certified {
			s.Kind = kind
		}
		if s.Kind.Trusted() {
			out = append(out, post{s, f.Of(s.ID).DutyNumber})
		}
	}
	return out
}

// dutyOf returns the duty telephone that a station rings, and the name of its post: its own, or that of its township's police post
// or centre, or the county centre's. Where a township has no post, the nearest one stands in.
func dutyOf(s alerts.ListedStation, posts []post) (name, number string) {
	local := func(p post) bool { return p.Township == s.Township }
	hasOwn := slices.ContainsFunc(posts, local)
	posts = slices.DeleteFunc(slices.Clone(posts), func(p post) bool {
		return p.number == "" || hasOwn && !local(p) && p.Kind != alerts.CountyOffice
	})
	if len(posts) == 0 {
		return "", ""
	}
	rank := func(p post) int {
		return slices.Index([]bool{p.ID == s.ID, local(p) && p.Kind == alerts.PolicePost, local(p), p.Kind == alerts.CountyOffice, true}, true)
	}
	distance := func(p post) float64 {
		if p.Place == nil || s.Place == nil {
			return math.Inf(1)
		}
		return p.Place.Distance(*s.Place)
	}
	best := slices.MinFunc(posts, func(a, b post) int { return cmp.Or(rank(a)-rank(b), cmp.Compare(distance(a), distance(b))) })
	return best.Name, best.number
}
