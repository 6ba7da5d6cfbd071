// Package rollout brings a signed release to the county's boxes: it takes the admin's upload and orders, fetches the packages,
// and hands them to the box's installer when the record says that it is this station's turn. It installs nothing itself.
//
// Every station tells one post or centre, the coordinator, how it stands (assess). That records outcomes and the next wave (plan).
// Reports are soft state, and two stations may both believe that they coordinate: the record takes only one of their steps.
//
// The rule not to break: a station asks its installer only during a wave that names it, and a wave ends for it only when it has
// answered, or its silence has stopped the rollout.
package rollout

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/mapfile"
	"hivemesh/cluster/record"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/fleet/guard"
	"hivemesh/node/internal/host/monitor"
	"hivemesh/node/internal/incident/submit"
)

const (
	// tick is how often a station looks at its installer and its situation while a release is offered.
	tick = 2 * time.Second
	// keepUnused is how long a package that is not needed stays on disk: the decision that names it may be on its way.
	keepUnused = 10 * time.Minute
)

// Records is what this package needs to know of the county and its records.
type Records interface {
	Directory() *alerts.Directory
	HomeCell() alerts.CellID
	KnownCells() []alerts.CellID
	Status(alerts.CellID) (s record.Status, pending int)
	Members() []gossip.Member
	IsPost(alerts.StationID) bool
	Ready() error
	Draining() bool
}

// Mesh is how this package talks to other stations.
type Mesh interface {
	Packages() *mapfile.Store
	FetchPackage(context.Context, mapfile.Name) error
	AnnounceFormat(uint64)
	HandleTopic(name string, h cluster.TopicHandler)
	Cast(priority alerts.Priority, topic string, body []byte, to ...alerts.StationID)
}

// Config is what an Upgrader is made of.
type Config struct {
	Self    alerts.StationID
	Box     Box
	Records Records
	Mesh    Mesh
	County  *county.County
	Guard   guard.Guard
	Door    *submit.Door
	Monitor *monitor.Monitor
	// Drain hands leadership and clients to other stations, waiting so long at most. Undrain takes them back.
	Drain   func(context.Context, time.Duration)
	Undrain func()
}

// Upgrader is a station's part in upgrades.
type Upgrader struct {
	cfg Config

	post        *messenger
	packages    *packages
	local       *local       // used by run only
	coordinator *coordinator // used by run only

	troubles atomic.Pointer[[]monitor.Trouble]
	wake     chan struct{}
	stop     func()
}

// New returns a keeper that does nothing before Start. It must be made before the cluster starts following.
func New(cfg Config) *Upgrader {
	log := cfg.Monitor.Log().Named("rollout")
	u := &Upgrader{cfg: cfg, post: newMessenger(cfg), packages: newPackages(cfg.Mesh, log), wake: make(chan struct{}, 1)}
	u.local = &local{cfg: cfg, log: log, post: u.post, packages: u.packages}
	u.coordinator = &coordinator{cfg: cfg, log: log, post: u.post}
	u.troubles.Store(new([]monitor.Trouble))
	cfg.Monitor.Trouble(func() []monitor.Trouble { return *u.troubles.Load() })
	return u
}

// Start follows the directory and the installer until Close.
func (u *Upgrader) Start() {
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { u.run(ctx) })
	running.Go(func() { u.packages.run(ctx) })
	u.stop = func() {
		cancel()
		running.Wait()
	}
}

// Close ends what Start began.
func (u *Upgrader) Close() error {
	u.stop()
	return nil
}

// DirectoryChanged has the keeper look at the directory. It never blocks.
func (u *Upgrader) DirectoryChanged() { signal(u.wake) }

// ReportDamage has the packages checked after another station received a damaged piece.
func (u *Upgrader) ReportDamage() { u.packages.doubt() }

func (u *Upgrader) run(ctx context.Context) {
	u.local.recover()
	for {
		wait := keepUnused
		if u.look(ctx) {
			wait = tick
		} else if len(*u.troubles.Load()) > 0 {
			wait = time.Minute // a technician who has mended it waits to see that
		}
		timer := time.NewTimer(wait)
		select {
		case <-ctx.Done():
			timer.Stop()
			return
		case <-u.wake:
		case <-timer.C:
		}
		timer.Stop()
	}
}

// look does what is due, and reports whether anything is going on.
func (u *Upgrader) look(ctx context.Context) bool {
	inTrial := u.local.followInstaller()
	r := u.cfg.Records.Directory().Offered()
	troubles := u.cfg.Box.troubles()
	if r == nil {
		u.local.rest()
	} else {
		own := u.local.takePart(ctx, r)
		u.post.tell(r, own)
		troubles = append(troubles, ownTroubles(r, own)...)
		if coordinatorOf(u.cfg.Records) == u.cfg.Self {
			u.coordinator.step(ctx, r)
			if len(r.StoppedBy) > 0 {
				troubles = append(troubles, monitor.Trouble{Code: "upgrade_halted", Text: haltedText(r, u.names())})
			}
		}
	}
	u.troubles.Store(&troubles)
	u.packages.sweep(u.cfg.County.PendingHere)
	return inTrial || r != nil
}

func ownTroubles(r *alerts.Rollout, own report) []monitor.Trouble {
	if own.State != wentBack && own.State != refused {
		return nil
	}
	text := alerts.Textf("没能升级到 %s，本站仍用旧版本。%s请到“升级”页重试。", "The upgrade to %s failed, so this station keeps its version. %s Retry on the upgrades page.", r.Version, own.text(nil))
	return []monitor.Trouble{{Code: "upgrade_" + string(own.State), Text: text}}
}

func signal(wake chan<- struct{}) {
	select {
	case wake <- struct{}{}:
	default:
	}
}
