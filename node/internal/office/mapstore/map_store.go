// Package mapstore keeps the county's base map complete at this station, takes new maps from admins, and loads the map's roads
// for routing. Package basemap makes and reads the files; this one never draws anything.
//
// The rule not to break: a station without the map, or with a damaged one, works all the same. Fetching and checking
// come after alarms.
package mapstore

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/mapfile"
	"hivemesh/node/api"
	"hivemesh/node/basemap/roads"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/host/monitor"
	"hivemesh/node/internal/incident/submit"
	"hivemesh/node/internal/incident/view"
)

// Peer is what this package needs of the cluster.
type Peer interface {
	Directory() *alerts.Directory
	Members() []gossip.Member
	Maps() *mapfile.Store
	FetchMap(context.Context, mapfile.Name) (pieces int, err error)
	SweepMapsExcept(keep ...alerts.Hash) error
	AnnounceMap(alerts.Hash)
	Now() time.Time
}

// Config is what a Library is made of.
type Config struct {
	Peer    Peer
	County  *county.County
	View    *view.View
	Door    *submit.Door
	Monitor *monitor.Monitor
}

// Library follows the base map that the directory names.
type Library struct {
	peer   Peer
	county *county.County
	view   *view.View
	door   *submit.Door
	log    *zap.Logger
	router *roads.Router

	wake, roadsWake chan struct{}
	stop            func()
	importing       sync.Mutex // held while a map is being imported

	damageReported atomic.Bool                       // another station received a damaged piece from here
	lacking        atomic.Pointer[alerts.MapVersion] // the map that no reachable station could provide
	fault          atomic.Pointer[alerts.Text]       // why the current map is missing

	mu        sync.Mutex
	fetching  alerts.Hash
	stopFetch context.CancelFunc // cancels the running fetch
	previews  map[alerts.PersonID]preview

	// Used by run only:
	announced alerts.MapVersion // the map that this station announces to others
	nextCheck time.Time         // when the file is verified next
	lastCheck time.Time         // when it was verified last
	retryWait time.Duration     // before the next attempt to fetch

	loaded roadSource // what the roads in use were read from; used by keepRoads only
}

// New returns a keeper that fetches nothing before Start.
func New(cfg Config) *Library {
	lib := &Library{
		peer: cfg.Peer, county: cfg.County, view: cfg.View, door: cfg.Door, log: cfg.Monitor.Log(), router: roads.NewRouter(),
		wake: make(chan struct{}, 1), roadsWake: make(chan struct{}, 1), previews: map[alerts.PersonID]preview{},
	}
	cfg.Monitor.Trouble(lib.troubles)
	return lib
}

// Start follows the directory until Close.
func (lib *Library) Start() {
	lib.nextCheck = time.Now().Add(mapCheckDelay)
	unwatch := lib.view.Watch(func(c api.Change) {
		if c.ConfigChanged {
			signal(lib.roadsWake)
		}
	})
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { lib.run(ctx) })
	running.Go(func() { lib.keepRoads(ctx) })
	running.Go(func() { lib.router.Run(ctx) })
	lib.stop = func() {
		unwatch()
		cancel()
		running.Wait()
	}
}

// Close ends what Start began.
func (lib *Library) Close() error {
	lib.stop()
	return nil
}

func signal(wake chan<- struct{}) {
	select {
	case wake <- struct{}{}:
	default:
	}
}
