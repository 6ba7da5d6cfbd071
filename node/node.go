package node

import (
	"context"
	"crypto/x509"
	"errors"
	"io"
	"net"
	"path/filepath"
	"runtime/debug"
	"sync/atomic"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/trust"
	"hivemesh/node/access"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/county/people"
	"hivemesh/node/internal/county/secondfactor"
	"hivemesh/node/internal/fleet/backup"
	"hivemesh/node/internal/fleet/health"
	"hivemesh/node/internal/fleet/maintenance"
	"hivemesh/node/internal/fleet/pairing"
	"hivemesh/node/internal/fleet/retirement"
	"hivemesh/node/internal/fleet/rollout"
	"hivemesh/node/internal/fleet/settings"
	"hivemesh/node/internal/host/accesslog"
	"hivemesh/node/internal/host/certs"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/host/listen"
	"hivemesh/node/internal/host/monitor"
	"hivemesh/node/internal/incident/archive"
	"hivemesh/node/internal/incident/attachments"
	"hivemesh/node/internal/incident/durability"
	"hivemesh/node/internal/incident/intake"
	"hivemesh/node/internal/incident/presence"
	"hivemesh/node/internal/incident/readlog"
	"hivemesh/node/internal/incident/scheduler"
	"hivemesh/node/internal/incident/searchgrid"
	"hivemesh/node/internal/incident/submit"
	"hivemesh/node/internal/incident/view"
	"hivemesh/node/internal/inputs"
	"hivemesh/node/internal/inputs/mqtt"
	"hivemesh/node/internal/notify"
	"hivemesh/node/internal/notify/phrases"
	"hivemesh/node/internal/notify/push"
	"hivemesh/node/internal/notify/sipline"
	"hivemesh/node/internal/notify/warning"
	"hivemesh/node/internal/office/mapstore"
	"hivemesh/node/web"
)

// Node is one running station. It has the methods of web.Station and web.ConfigChanges, which its rooms provide.
type Node struct {
	station
	configChanges

	cfg     Config
	monitor *monitor.Monitor
	log     *zap.Logger
	done    chan error
	closers []func() error // run by Close, last first

	identity  *trust.Identity
	keyring   *trust.Keyring // certificates and revocations of all stations
	keys      *trust.GossipKeys
	authority *trust.Authority // nil: the county's authority is not at this station
	peer      *cluster.Peer    // records, pending events, gossip

	// The rooms, in the order in which they are made.
	server      *listen.Server
	lan         *listen.LAN
	certs       *certs.Store
	county      *county.County
	people      *people.Registry
	view        *view.View
	durability  *durability.Tracker
	presence    *presence.Tracker
	covered     *searchgrid.Store
	archive     *archive.Archive
	attachments *attachments.Store
	door        *submit.Door
	settings    *settings.Follower
	intake      intake.Intake
	maps        *mapstore.Library
	phrases     *phrases.Library
	rollout     *rollout.Upgrader
	reads       *readlog.Log
	pairing     *pairing.Office
	retirement  *retirement.Office
	factors     *secondfactor.Factors
	scheduler   *scheduler.Scheduler
	pusher      *push.Pusher
	warnings    *warning.Room
	notifier    *notify.Notifier
	inputs      *inputs.Receiver
	broker      atomic.Pointer[mqtt.Client] // nil: no broker is set
	health      *health.Watcher
	backups     *backup.Nightly
	retired     *retirement.Box
	maintained  *maintenance.Box
	maintenance *maintenance.Office
	access      *access.Service
	accessLog   *accesslog.Log // nil at a village

	demoPhones web.DemoPhones // nil: the modem is not simulated

	web     *web.Server
	serving atomic.Pointer[web.Server] // web for the cluster's goroutines; nil until it is set
}

// Node embeds these under names that export no field. Without the second, a web.Server on a Node would not say what a change
// takes away.
type (
	station       = web.Station
	configChanges = web.ConfigChanges
)

// Open starts the station in cfg.Dir. collectors are process-wide metrics that the station's /metrics includes. On
// error everything that was started is stopped again.
func Open(cfg Config, log *zap.Logger, collectors ...prometheus.Collector) (*Node, error) {
	return OpenIn(Environment{Network: trust.OS(), Listen: net.Listen, History: true, Box: thisBox(cfg)}, cfg, log, collectors...)
}

// Environment is what a station runs on: this machine, or a simulated one.
type Environment struct {
	Network trust.Network                                    // between stations
	Listen  func(network, addr string) (net.Listener, error) // for its pages and API
	Disk    *disk.Faults                                     // nil: injects no faults
	History bool                                             // whether posts and centres keep a history
	Roots   *x509.CertPool                                   // verify an ACME directory's server; nil: the system's
	Box     rollout.Box                                      // for upgrades; zero: they are off

	Modem func(device string) (io.ReadWriteCloser, error) // nil: a serial line
	line  func(sipline.Config) notify.Dialler             // nil: SIP over UDP
}

// OpenIn is Open in a given environment.
func OpenIn(env Environment, cfg Config, log *zap.Logger, collectors ...prometheus.Collector) (_ *Node, err error) {
	n := &Node{cfg: cfg, done: make(chan error, 3)} // room for ErrLeft, ErrRestart and the end of the HTTP server
	defer func() {
		if err != nil {
			err = errors.Join(err, n.Close())
		}
	}()
	if err := n.connectSimulatedModem(&env); err != nil {
		return nil, err
	}
	if err := n.loadIdentity(); err != nil {
		return nil, err
	}
	n.monitor = monitor.New(n.identity.Station, log)
	n.monitor.Metrics().MustRegister(collectors...)
	n.log = n.monitor.Log()
	if err := n.assemble(env); err != nil {
		return nil, err
	}
	if err := n.peer.Open(); err != nil { // from here on the cluster calls the rooms back
		return nil, err
	}
	n.onClose(n.peer.Close)
	n.load()
	n.peer.StartFollowing()
	if err := n.newScheduler(); err != nil {
		return nil, err
	}
	n.attachments.Start()
	n.onClose(n.attachments.Close)
	n.onClose(n.reads.Close)
	accessLog := n.startAccessLog(env)
	n.newRetired(env.Box)
	n.newWeb(accessLog)
	n.startWorkers()
	return n, n.serve()
}

func (n *Node) onClose(f func() error) { n.closers = append(n.closers, f) }

// loadIdentity reads the identity and the keys in the station's directory, and the county's authority if it is there.
func (n *Node) loadIdentity() (err error) {
	if n.identity, err = trust.LoadIdentity(filepath.Join(n.cfg.Dir, config.IdentityDir)); err != nil {
		return alerts.Mistakef("%s 里没有站点（请用 hive init 或 hive join 创建）：%v", "no station in %s (make one with `hive init` or `hive join`): %v", n.cfg.Dir, err)
	}
	if n.keyring, err = trust.NewKeyring(n.identity.Root, filepath.Join(n.cfg.Dir, config.KeyringDir)); err != nil {
		return err
	}
	n.onClose(n.keyring.Close)
	// A station with a failing disk starts all the same: its certificate is also in its identity.
	if _, err := n.keyring.Add(n.identity.Cert.Raw); err != nil && !errors.Is(err, trust.ErrNotKept) {
		return err
	}
	if err := n.checkNotLeft(); err != nil {
		return err
	}
	if n.keys, err = trust.OpenGossipKeys(n.identity, filepath.Join(n.cfg.Dir, config.IdentityDir)); err != nil {
		return err
	}
	return n.loadAuthority()
}

// load brings the rooms up to what the records and the pending set have.
func (n *Node) load() {
	n.certs.Start()
	n.onClose(n.certs.Close)
	n.county.Load()
	n.followList()
	n.settings.Load() // before the first text is sent
	n.people.UsePeople()
	n.attachments.Load()
	n.readDesks(n.peer.KnownCells()...)
	n.view.Fill()
	n.attachments.SweepAtStart() // those that expired while this station was down
	n.attachments.ErasureOrdered()
	if n.view.Count() > manyIncidents {
		keepLittleGarbage()
	}
	n.archive.Start(n.attachments.Read) // last: it reads attachments, and can wait until alarms work
	n.onClose(n.archive.Close)
}

// startWorkers starts the goroutines that follow the directory, publish the view, and run the scheduler.
func (n *Node) startWorkers() {
	for _, room := range []interface {
		Start()
		Close() error
	}{n.county, n.maps, n.phrases, n.people, n.view, n.rollout, n.backups, n.scheduler, n.inputs, n.factors} {
		room.Start()
		n.onClose(room.Close)
	}
}

// serve answers browsers, programs and the operator's commands until Close.
func (n *Node) serve() error {
	handler, err := n.withControl(n.retired.Screen.Before(n.web.Handler()))
	if err != nil {
		return err
	}
	secure, handler := n.certs.Secure(handler)
	n.health.Start() // after every room has registered its troubles
	n.onClose(n.health.Close)
	if n.identity.Kind.Trusted() {
		n.onClose(n.pairing.ExchangeNames())
	}
	n.pusher.Start()
	n.onClose(n.server.Serve(web.ViaKioskListener(context.Background()), handler, secure, n.done))
	n.onClose(func() error {
		n.web.Close()
		return n.pusher.Close() // before the server, which would wait for the streams
	})
	// After the kiosk, which keeps its port if the listener for inputs names the same.
	n.settings.Start(func(address string) func() error { return n.lan.Serve(address, n.web.InputHandler()) }, n.followBroker)
	n.onClose(n.settings.Close)
	n.certs.StartACME()
	n.onClose(n.certs.Close) // once more, so that no order goes on after the server has stopped
	n.maintained.Start()
	n.onClose(n.maintained.Close)
	return nil
}

// manyIncidents is from how many incidents on a start leaves tens of megabytes of garbage. The collector alone would
// return them to the system minutes later.
const manyIncidents = 10_000

// keepLittleGarbage returns garbage to the system now, and has it collected twice as often from now on, unless GOGC says
// otherwise. The collector lets garbage grow to the size of all that is in use, and most of that is closed incidents.
func keepLittleGarbage() {
	const usual, little = 100, 50
	if was := debug.SetGCPercent(little); was != usual {
		debug.SetGCPercent(was)
	}
	debug.FreeOSMemory()
}

// Done delivers why the station must be closed: ErrLeft, ErrRestart, or the error that stopped its HTTP server (nil after Close).
func (n *Node) Done() <-chan error { return n.done }

// Close stops everything in the reverse order of the start.
func (n *Node) Close() error {
	var errs []error
	for len(n.closers) > 0 {
		last := n.closers[len(n.closers)-1]
		n.closers = n.closers[:len(n.closers)-1]
		errs = append(errs, last())
	}
	return errors.Join(errs...)
}

// URL returns the station's public URL, or its local one if it has no public URL.
func (n *Node) URL() string { return n.certs.URL() }

// Warnings returns all troubles of the station in English, with their details.
func (n *Node) Warnings() []string { return n.monitor.Warnings() }
