package node

import (
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/http"
	"path/filepath"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/trust"
	"hivemesh/node/api"
	"hivemesh/node/basemap/roads"
	"hivemesh/node/history"
	"hivemesh/node/internal/acme"
	"hivemesh/node/web"
	"hivemesh/ui"
)

// Limits of the HTTP server: a slow or silent client holds a connection, never a station.
const (
	headerTimeout = 5 * time.Second
	idleTimeout   = 2 * time.Minute
	closeTimeout  = 3 * time.Second // for requests in progress at shutdown; longer than api.KeepWait
)

// Node is one running station. Its fields stand in the order in which OpenIn fills them.
type Node struct {
	cfg       Config
	log       *zap.Logger
	shed      shedding
	recentLog recentLog
	done      chan error
	closers   []func() error // run by Close, last first

	// From the station's directory: loadFiles.
	identity     *trust.Identity
	keyring      *trust.Keyring // certificates and revocations of all stations
	keys         *trust.GossipKeys
	countyFile   *CountyFile
	countyConfig *countyConfig // rules and territory in force
	registry     *registry     // the county's people
	baseMap      *baseMap
	addr         net.Addr

	// State in memory: newState.
	view       *view              // the incidents that screens show
	durability *durabilityTracker // how safely events made here are stored
	receipts   *receipts          // how many devices got each wave
	deliveries *deliveryTracker   // which people got each wave
	positions  *positions
	presence   *presenceTable // who is connected at which station
	forecasts  forecasts
	reads      readGuard
	listReads  listReads
	desks      desks
	router     *roads.Router
	history    *history.Projection // nil: this station keeps no history

	// Other stations: startPeer.
	authority *trust.Authority // nil: the county's authority is not at this station
	peer      *cluster.Peer    // records, pending events, gossip

	eventMu eventLock // held while an event is made here; guards leaving
	leaving bool      // no events are made here any more

	attachments      *attachments
	attachmentsReady atomic.Pointer[attachments] // the same for the cluster, which asks before it is set
	photos           *photos
	photoMu          sync.Mutex       // one photo is converted at a time: each may take a hundred megabytes
	notifier         *contactNotifier // nil: no notifier is configured
	scheduler        *scheduler

	// Browsers and the API: newWeb, serve.
	certificate *certificate
	acme        *acme.Manager                       // nil: the certificate does not come by ACME
	handedOut   atomic.Pointer[[]CertificateStatus] // certificates for other stations, as last read
	webRoot     atomic.Pointer[trust.WebRoot]
	web         *web.Server
	metrics     *prometheus.Registry
	serving     atomic.Pointer[web.Server] // web for the cluster's goroutines; nil until it is set
	http        *http.Server
	kiosk       atomic.Pointer[kiosk] // nil: the kiosk has no address of its own
}

// Open starts the station in cfg.Dir. collectors are process-wide metrics that the station's /metrics includes. On
// error everything that was started is stopped again.
func Open(cfg Config, log *zap.Logger, collectors ...prometheus.Collector) (*Node, error) {
	return OpenIn(Environment{Network: trust.OS(), Listen: net.Listen, History: true}, cfg, log, collectors...)
}

// Environment is what a station runs on: this machine, or a simulated one.
type Environment struct {
	Network trust.Network                                    // between stations
	Listen  func(network, addr string) (net.Listener, error) // for its pages and API
	Disk    *disk.Faults                                     // nil: injects no faults
	History bool                                             // whether posts and centres keep a history
	Roots   *x509.CertPool                                   // verify an ACME directory's server; nil: the system's
}

// OpenIn is Open in a given environment.
func OpenIn(env Environment, cfg Config, log *zap.Logger, collectors ...prometheus.Collector) (_ *Node, err error) {
	n := &Node{cfg: cfg, done: make(chan error, 2)} // room for ErrLeft and the end of the HTTP server
	n.log = n.shed.log(n.recentLog.logger(log))
	defer func() {
		if err != nil {
			err = errors.Join(err, n.Close())
		}
	}()
	if err := n.loadFiles(); err != nil {
		return nil, err
	}
	l, err := n.listen(env) // before startPeer, which announces the address
	if err != nil {
		return nil, err
	}
	n.newState(env)
	if err := n.startPeer(env); err != nil {
		return nil, err
	}
	n.loadState()
	n.peer.StartFollowing()
	if err := n.startNotifiers(); err != nil {
		return nil, err
	}
	n.scheduler = newScheduler(n)
	n.startFetching()
	n.newWeb(collectors)
	n.startWorkers()
	return n, n.serve(env, l)
}

func (n *Node) onClose(f func() error) { n.closers = append(n.closers, f) }

// loadFiles reads the identity, the keys and the tables in the station's directory.
func (n *Node) loadFiles() (err error) {
	if n.identity, err = trust.LoadIdentity(filepath.Join(n.cfg.Dir, identityDir)); err != nil {
		return fmt.Errorf("no station in %s (make one with `hive init` or `hive join`): %w", n.cfg.Dir, err)
	}
	if n.keyring, err = trust.NewKeyring(n.identity.Root, filepath.Join(n.cfg.Dir, keyringDir)); err != nil {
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
	if n.keys, err = trust.OpenGossipKeys(n.identity, filepath.Join(n.cfg.Dir, identityDir)); err != nil {
		return err
	}
	if n.countyFile, err = LoadCounty(n.cfg.County); err != nil {
		return err
	}
	if n.countyConfig, err = openCountyConfig(n); err != nil {
		return err
	}
	n.registry = newRegistry(n)
	n.baseMap = newBaseMap(n)
	return nil
}

// listen opens the address of the station's pages and API. It is served last, by serve.
func (n *Node) listen(env Environment) (net.Listener, error) {
	l, err := env.Listen("tcp", n.cfg.HTTP)
	if err != nil {
		return nil, fmt.Errorf("http address %s: %w", n.cfg.HTTP, err)
	}
	n.addr = l.Addr()
	n.onClose(func() error {
		if err := l.Close(); !errors.Is(err, net.ErrClosed) { // http.Server has closed it
			return err
		}
		return nil
	})
	return l, nil
}

// newState creates the state in memory. The cluster's events change it from startPeer on.
func (n *Node) newState(env Environment) {
	n.view = newView(n.Rules, n, n.actorContext, trust.WallOf(env.Network))
	n.durability = newDurabilityTracker(n.view.queueChange)
	n.receipts = newReceipts(n.identity.Station)
	n.deliveries = newDeliveryTracker(n.identity.Station)
	n.view.watch(n.deliveries.incidentChanged)
	n.positions = newPositions()
	n.router = roads.NewRouter()
	n.presence = newPresenceTable(n.identity.Station)
	if env.History && n.identity.Kind.Trusted() {
		n.history = history.New(filepath.Join(n.cfg.Dir, historyFile), n.historySource(), n.historyTables(), n.log.Named("history"))
	}
	n.certificate = n.newCertificate(trust.WallOf(env.Network))
	n.acme = n.newACME(env)
}

// loadState brings the state in memory up to what the records and the pending set have.
func (n *Node) loadState() {
	n.watchCertificate()
	n.countyConfig.applyInForce()
	n.registry.rebuild()
	n.attachments = newAttachments(n)
	n.photos = newPhotos(n)
	n.attachmentsReady.Store(n.attachments) // from now on peers ask it, which opens incidents
	n.fillView()
	n.attachments.sweep() // those that expired while this station was down
	n.erasureOrdered()
	if n.view.count() > manyIncidents {
		keepLittleGarbage()
	}
	if n.history != nil { // last: it reads attachments, and can wait until alarms work
		go n.history.Run()
		n.onClose(n.history.Close)
	}
}

// startFetching begins to fetch missing photos and attachments.
func (n *Node) startFetching() {
	n.photos.tasks.start()
	n.onClose(n.photos.close)
	n.attachments.start()
	n.onClose(n.attachments.close)
	n.onClose(n.closeListed)
}

// newWeb creates the API and the screens. Nobody can reach them before serve.
func (n *Node) newWeb(collectors []prometheus.Collector) {
	registry := prometheus.NewRegistry()
	n.describe(registry, collectors)
	n.metrics = registry
	n.web = web.New(web.Config{
		Station: n, History: n.webHistory(), Demo: n.cfg.Demo, UI: ui.Files(), Manual: ui.Manual(), Now: n.peer.Now, Log: n.log.Named("web"), Registry: registry,
		County: n.identity.County, WebRoot: n.webRootDER, Access: n.openAccess(), Text: n.smsSender(), Phones: phoneAccess{n},
	})
}

// startWorkers starts the goroutines that apply configuration, publish the view, and run the scheduler.
func (n *Node) startWorkers() {
	go n.countyConfig.run()
	n.onClose(n.countyConfig.close)
	n.countyConfig.directoryChanged() // it may have changed since loadState
	n.baseMap.start()
	n.onClose(n.baseMap.close)
	n.registry.start()
	n.serving.Store(n.web)
	n.onClose(n.keepHeaders())
	n.onClose(n.visitRestored())
	go n.view.run()
	n.onClose(n.view.close)
	go n.scheduler.run()
	n.onClose(n.scheduler.close)
	n.onClose(startRoads(n))
}

// fillView builds the view from what this station had stored.
func (n *Node) fillView() {
	n.view.filledBy = n.countyConfig.rules.Load()
	saved := n.loadHeaders()
	for _, cell := range n.peer.KnownCells() {
		n.fillViewFrom(cell, saved)
	}
	saved = nil
	n.view.refresh()
	n.view.sortByRecord()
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

// fillViewFrom marks all known incidents of a cell to be built, except those that are in saved.
func (n *Node) fillViewFrom(cell alerts.CellID, saved *savedHeaders) {
	n.readDesks(cell)
	known := n.view.incidentsOf(cell)
	var at api.Cursor
	n.read(cell, func(s *alerts.State) {
		at = api.Cursor{Epoch: s.Epoch, Index: s.Index}
		if saved != nil {
			known = append(known, n.view.restore(saved, s)...)
		} else {
			known = append(known, s.IDs()...)
		}
	})
	for _, e := range n.peer.PendingOf(cell) {
		if !alerts.InDirectory(e.Kind) {
			known = append(known, e.Incident)
		}
	}
	for _, id := range known {
		n.view.markRecorded(cell, id, alerts.PriorityDecision, at) // the same cursor for all
	}
	n.view.advanceRecord(cell, at) // publish a cursor for an empty record too, so that clients ahead of it are not sent stale state
}

// Done delivers why the station must be closed: ErrLeft, or the error that stopped its HTTP server (nil after Close).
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
