// Package health tells the county's offices how each station is. Every station sends a small report over the mesh when something
// changes, and every few minutes; posts and centres keep the latest one, and join it with what gossip says. It only observes:
// it makes no event, and no alarm depends on it. A box saves only its own traffic of the month.
//
// The rule not to break: a report counts only for the station whose certificate it came under, is bounded before it is kept,
// and goes only to stations whose certificate says that they are a post or centre.
package health

import (
	"context"
	"sync"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/record"
	"hivemesh/cluster/trust"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/monitor"
)

// tickEvery is how often a station looks at itself, and so the least time between two of its reports.
const tickEvery = 5 * time.Second

// Peer is what this package needs of the cluster.
type Peer interface {
	Members() []gossip.Member
	Via(alerts.StationID) []alerts.StationID
	IsRevoked(alerts.StationID) bool
	HandleTopic(topic string, h cluster.TopicHandler)
	Cast(priority alerts.Priority, topic string, body []byte, to ...alerts.StationID)
	Now() time.Time
	KnownTime() (time.Time, bool)
	Skew() time.Duration
	TimeDispute() (time.Time, bool)
	Disk() (disk.Space, error)
	OwnCell() alerts.CellID
	Status(alerts.CellID) (s record.Status, pending int)
}

// Config is what a Watcher is made of. No function may block.
type Config struct {
	Self    trust.Who
	Dir     string // the station's directory
	Version string // of the program; empty if it has none
	NoKiosk bool   // the station's settings say that it has none
	Peer    Peer
	Monitor *monitor.Monitor

	KindOf           func(alerts.StationID) (alerts.StationKind, bool) // by its certificate
	Listed           func() []alerts.ListedStation
	CertificateUntil func() time.Time
	Devices          func() (modem, loudspeaker string)
	ModemSpeaks      func() bool
	Line             func() api.LineReport // its state is api.DeviceNone without one
	OperatorTexts    func() []api.OperatorText
	LastBackup       func() (at time.Time, backsUp bool)
	ExpiryPause      func() time.Duration
	PostClocks       func() map[alerts.StationID]time.Duration
	LacksTimeServer  func() bool
	Network          func() []alerts.Text // why other stations do not reach this one as they should
	Screens          func() int
	OpenIncidents    func() int
	Traffic          func() map[string]trust.Flow
}

// Watcher reports this station's health and, at a post or centre, collects that of the others.
type Watcher struct {
	cfg   Config
	log   *zap.Logger
	kiosk kiosk
	began time.Time

	mu        sync.Mutex
	leaderAt  time.Time // when its cell last had a leader in reach
	outbox    outbox
	traffic   traffic
	known     map[alerts.StationID]*entry
	cutOff    bool
	blindAt   time.Time // when this station started, or was last cut off
	unsaved   bool      // known has changed in more than its times and figures
	stop      context.CancelFunc
	goroutine sync.WaitGroup
}

// New reads what the station knew before it stopped, and registers its troubles. It sends nothing before Start.
func New(cfg Config) *Watcher {
	w := &Watcher{
		cfg: cfg, log: cfg.Monitor.Log().Named("health"), known: map[alerts.StationID]*entry{},
		outbox: outbox{asked: map[alerts.StationID]time.Time{}}, leaderAt: time.Now(), blindAt: time.Now(), began: time.Now(),
	}
	w.loadTraffic()
	if w.collects() {
		w.load()
		cfg.Peer.HandleTopic(reportTopic, w.receiveReport)
	}
	cfg.Peer.HandleTopic(askTopic, w.receiveAsk)
	cfg.Monitor.Trouble(w.ownTroubles)
	return w
}

func (w *Watcher) collects() bool { return w.cfg.Self.Kind.Trusted() }

// Start reports and collects until Close. All sources of troubles must be registered by now.
func (w *Watcher) Start() {
	var ctx context.Context
	ctx, w.stop = context.WithCancel(context.Background())
	w.goroutine.Go(func() { every(ctx, tickEvery, w.tick) })
	w.goroutine.Go(func() { w.keepTrafficSaved(ctx) })
	if w.collects() {
		w.goroutine.Go(func() { w.keepSaved(ctx) }) // on its own: a disk that hangs must still be reported
	}
}

// Close ends what Start began.
func (w *Watcher) Close() error {
	w.stop()
	w.goroutine.Wait()
	return nil
}

func every(ctx context.Context, d time.Duration, f func()) {
	tick := time.NewTicker(d)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
			f()
		}
	}
}

func (w *Watcher) tick() {
	members := w.cfg.Peer.Members()
	w.observe(members)
	w.send(members)
}
