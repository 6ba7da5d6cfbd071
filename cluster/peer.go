package cluster

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/documents"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/mapfile"
	"hivemesh/cluster/media"
	"hivemesh/cluster/pending"
	"hivemesh/cluster/record"
	"hivemesh/cluster/trust"
)

// PeersFile is the file of known stations in a station's directory.
const PeersFile = "peers"

// Config is what a station needs to take part in its county.
type Config struct {
	Identity     *trust.Identity
	Keyring      *trust.Keyring
	Network      trust.Network
	Listen       string            // host:port of the mesh port
	Advertise    string            // host:port at which others dial it; empty: found out
	Dir          string            // this station's data; each cell has a folder there
	GossipKeys   *trust.GossipKeys // the county's gossip keys
	Seeds        []string
	Hints        gossip.Hints
	Home         Cell                 // the cell that every station follows; its record holds the directory
	Mixed        bool                 // slow or metered links between voters
	Rules        func() *alerts.Rules // returns those in force now
	ActorContext func(alerts.Event) alerts.ActorContext
	Named        func(alerts.StationID) *bool // whether an admin has named a box as a voter, or withdrawn that; nil: neither. May be nil
	Events       Events
	Join         trust.JoinHandler                                                  // answers newcomers; nil where the authority's key is not
	Web          func(alerts.StationID, trust.WebCertRequest) trust.WebCertResponse // answers stations that ask for a certificate for browsers; nil: this station has none to give
	Invitations  func(from alerts.StationID, request []byte) []byte                 // answers stations at which an invitation of this one is used; nil: none
	MayHold      MayHold                                                            // decides who may have which part of a register; nil: nobody
	Attachments  documents.Policy                                                   // decides who may hold an attachment of an incident, and hears of those that arrive
	Photos       media.Policy                                                       // decides who may have a photo, and hears of those that are offered
	Faults       *disk.Faults                                                       // a faulty disk, in tests; nil in production
	Log          *zap.Logger
}

// Cell is a cell and the stations that founded its record.
type Cell struct {
	ID       alerts.CellID
	Founders []alerts.StationID
}

// Events are callbacks. Each is called in order, by one goroutine at a time per cause. None may block; see
// pending.Set.Watch for what Pending may do.
type Events struct {
	Pending   func(e alerts.Event, c pending.Change)              // entered the pending set or, for a cell that is not followed, left it
	Recorded  func(cell alerts.CellID, c alerts.Change)           // is in the record
	Reset     func(cell alerts.CellID)                            // a newer epoch dropped entries: read the whole cell anew
	KeptHere  func(event alerts.Hash, kept bool)                  // an event is on disk here, or a damaged disk lost it again
	KeptBy    func(event alerts.Hash, by alerts.StationID)        // another station has the event on disk
	Confirmed func(e alerts.Event, d pending.Confirmation)        // is in the record of a cell that is not followed here
	Opened    func(cell alerts.CellID)                            // this station began or ceased to follow the cell's record
	Member    func(m gossip.Member)                               // joined, left or changed
	Cast      func(topic string, from alerts.StationID, b []byte) // soft state under a topic that has no handler; may be nil

	MapDamaged     func() // another station got a damaged piece of the base map from here; may be nil
	PackageDamaged func() // the same for a package
}

// Peer is this station as a member of its county's cluster.
type Peer struct {
	cfg             Config
	log             *zap.Logger
	disk            *disk.Disk
	port            *trust.Port
	revocations     *trust.RevocationExchange
	revocationSyncs revocationSyncs
	startupWait     startupWait
	timekeeping     timekeeping
	replication     replication
	startedAt       time.Time
	nearby          nearby
	rejoin          rejoin
	network         network
	gossip          atomic.Pointer[gossip.Gossip] // nil until all that its callbacks use is there
	set             *pending.Set
	links           *pending.Links
	pendingSync     *pending.Sync
	host            *record.Host
	photos          *media.Store
	photoExchange   *media.Exchange

	people           *documents.Store
	registerExchange *documents.Exchange

	maps        *mapfile.Store
	mapExchange *mapfile.Exchange

	packages        *mapfile.Store
	packageExchange *mapfile.Exchange

	phrases        *media.Store
	phraseExchange *media.Exchange

	attachments        *documents.Attachments
	attachmentExchange *documents.Exchange

	directory        atomic.Pointer[alerts.Directory]
	withoutPost      atomic.Pointer[map[alerts.CellID]bool] // cells without a post or centre of their own
	directoryChanged chan struct{}                          // wakes the reconcile loop
	reconcileMu      sync.Mutex                             // held while records open and close
	draining         atomic.Bool                            // see SetDraining
	started          atomic.Bool                            // StartFollowing was called: Events.Opened may be called

	cellsMu  sync.RWMutex // never held during calls to a record
	cells    map[alerts.CellID]*record.Cell
	roles    map[alerts.CellID]recordRole
	arriving map[alerts.CellID]*record.Cell // records still being fetched: a partial one would show ended alarms as open

	remoteAlarmsMu sync.Mutex
	remoteAlarms   remoteAlarms

	alarmSums alarmSums
	missing   missing
	pairing   Pairing                 // nil: no box is paired here
	topics    map[string]TopicHandler // not changed after StartFollowing

	ctx    context.Context // ends at Close
	cancel context.CancelFunc
	undo   []func() error // run by Close, the last first
}

// New returns a Peer that is not open yet. cfg.Events may call it from the start of Open on.
func New(cfg Config) *Peer {
	c := &Peer{
		cfg: cfg, log: cfg.Log, startedAt: time.Now(), topics: map[string]TopicHandler{}, directoryChanged: make(chan struct{}, 1),
		cells: map[alerts.CellID]*record.Cell{}, roles: map[alerts.CellID]recordRole{}, arriving: map[alerts.CellID]*record.Cell{},
	}
	c.remoteAlarms.confirmed, c.remoteAlarms.ended = map[alerts.Hash]pending.Confirmation{}, map[remoteIncident]time.Time{}
	c.missing.alarms, c.missing.certs = map[alerts.IncidentID]time.Time{}, map[alerts.StationID]bool{}
	c.replication.at, c.replication.far = map[alerts.CellID]time.Time{}, map[alerts.Hash]bool{}
	c.alarmSums.told, c.alarmSums.heard = sumOf(nil), map[alerts.StationID][]byte{}
	c.HandleTopic(alarmSumTopic, c.hearAlarmSum)
	c.revocationSyncs.last = map[alerts.StationID]time.Time{}
	c.startupWait.over = make(chan struct{})
	c.withoutPost.Store(&map[alerts.CellID]bool{})
	c.ctx, c.cancel = context.WithCancel(context.Background())
	return c
}

// GuardRegisters sets Config.MayHold before Open, for a part that uses the Peer and so is made after it.
func (c *Peer) GuardRegisters(may MayHold) { c.cfg.MayHold = may }

// GuardAttachments does the same for Config.Attachments and Config.Photos.
func (c *Peer) GuardAttachments(texts documents.Policy, photos media.Policy) {
	c.cfg.Attachments, c.cfg.Photos = texts, photos
}

// Open starts everything; on error it stops what it had started.
func (c *Peer) Open() (err error) {
	defer func() {
		if err != nil {
			err = errors.Join(err, c.Close())
		}
	}()
	cfg := c.cfg
	if err := os.MkdirAll(cfg.Dir, 0o700); err != nil {
		return alerts.Mistakef("站点目录：%v", "station directory: %v", err)
	}
	c.disk = disk.Open(cfg.Dir, cfg.Faults, cfg.Log.Named("disk"))
	c.onClose(c.disk.Close)
	if c.set, err = pending.OpenSet(c.disk, filepath.Join(cfg.Dir, "pending.db"), cfg.Keyring.Check, cfg.Log.Named("pending")); err != nil {
		return err
	}
	c.onClose(c.set.Close)
	c.set.Watch(c.onPendingChange)
	c.set.WatchKept(cfg.Events.KeptHere)
	if c.port, err = trust.OpenPort(cfg.Network, cfg.Listen, cfg.Identity, cfg.Keyring, cfg.Log.Named("port")); err != nil {
		return err
	}
	c.onClose(c.port.Close)
	if err := c.newNetwork(); err != nil {
		return err
	}
	if err := c.openRecords(); err != nil {
		return err
	}
	c.openRevocations() // first: links and sync wait for it
	c.openLinks()
	c.openTime()
	c.openLeave()
	c.photos = media.OpenStore(c.disk, cfg.Dir, cfg.Log.Named("media"))
	c.photoExchange = media.OpenExchangeWith(c.port, c.photos, cfg.Photos, cfg.Log.Named("media"))
	c.openPeople()
	c.openAttachments()
	c.openMap()
	c.openPackages()
	c.openPhrases()
	c.openJoin()
	c.openPairing()
	if cfg.Invitations != nil {
		c.port.HandleInvitations(cfg.Invitations)
	}
	if cfg.Web != nil {
		c.port.HandleWebCerts(cfg.Web)
	}
	return c.openGossip()
}

func (c *Peer) onClose(f func() error) { c.undo = append(c.undo, f) }

// Close stops everything in reverse order.
func (c *Peer) Close() error {
	c.cancel()
	var errs []error
	for len(c.undo) > 0 {
		last := c.undo[len(c.undo)-1]
		c.undo = c.undo[:len(c.undo)-1]
		errs = append(errs, last())
	}
	return errors.Join(errs...)
}
