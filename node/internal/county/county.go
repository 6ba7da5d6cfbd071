// Package county knows the county as it is now: the rules and the territory in force, its stations, cells and desks. It reads
// the directory and gossip, and never makes an event: it only checks what an admin proposes.
//
// The rule not to break: Rules and Territory never block and never return nil. A recorded version that this program cannot
// read leaves the previous one in force.
package county

import (
	"sync"
	"sync/atomic"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/record"
	"hivemesh/cluster/trust"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/host/monitor"
)

// Peer is what this package needs of the cluster.
type Peer interface {
	Directory() *alerts.Directory
	Read(alerts.CellID, func(*alerts.State)) bool
	Status(alerts.CellID) (s record.Status, pending int)
	PendingOf(alerts.CellID) []alerts.Event
	Members() []gossip.Member
	IsRevoked(alerts.StationID) bool
	StationsBelowFormat(format uint64) []alerts.StationID
	Cells() []alerts.CellID
	HomeCell() alerts.CellID
	OwnCell() alerts.CellID
	CellOf(alerts.StationID) alerts.CellID
	ChooseFounders([]alerts.StationID) []alerts.StationID
}

// Config is what a County is made of.
type Config struct {
	Self      trust.Who
	File      *config.County
	Rules     *alerts.Rules // from the station's file, in force until the county sets others
	RulesText []byte
	Peer      Peer
	Keyring   *trust.Keyring
	Monitor   *monitor.Monitor
}

// County is the county as this station knows it.
type County struct {
	self    trust.Who
	peer    Peer
	keyring *trust.Keyring
	log     *zap.Logger

	rules        atomic.Pointer[rulesVersion]
	territory    atomic.Pointer[territoryVersion]
	list         atomic.Pointer[listVersion]
	tree         atomic.Pointer[tree]
	ownRules     *rulesVersion // from the station's files
	ownTerritory *territoryVersion
	ownList      *listVersion
	former       formerNames
	wordings     formerWordings
	desks        desks

	loading     sync.Mutex
	unannounced atomic.Bool // CatchUp has loaded what onChange has not been told of

	onChange         []func()
	wake, stop, done chan struct{}
}

// New returns the county of the station's own files. Load puts the recorded versions in force.
func New(cfg Config) (_ *County, err error) {
	c := &County{
		self: cfg.Self, peer: cfg.Peer, keyring: cfg.Keyring, log: cfg.Monitor.Log(),
		ownRules: &rulesVersion{text: cfg.RulesText, rules: cfg.Rules}, ownTerritory: &territoryVersion{territory: cfg.File.Territory()},
		wake: make(chan struct{}, 1), stop: make(chan struct{}), done: make(chan struct{}),
	}
	c.ownTerritory.territory.Numbered = true // so that an export of it is stale once a territory was imported
	if c.ownTerritory.text, err = c.ownTerritory.territory.GeoJSON(); err != nil {
		return nil, err
	}
	c.rules.Store(c.ownRules)
	c.territory.Store(c.ownTerritory)
	c.ownList = newListVersion(cfg.File, cfg.File.Listed(), alerts.ConfigVersion{})
	c.list.Store(c.ownList)
	c.tree.Store(&tree{c.ownTerritory.territory.WithStations(c.ownList.stations), c.ownTerritory.territory, c.ownList.stations})
	cfg.Monitor.Trouble(c.unplaced)
	cfg.Monitor.Trouble(c.troubles)
	return c, nil
}

// File returns county.yaml with the stations in force. It must not be changed, and is another one after they change.
func (c *County) File() *config.County { return c.list.Load().file }

// unplaced reports entries of county.yaml without a place, as far as the file is still in force. The office's page shows those of
// a recorded list, which may be hundreds.
func (c *County) unplaced() []monitor.Trouble {
	var inForce config.County
	if c.list.Load() == c.ownList {
		inForce.Stations = c.File().Stations
	}
	if c.territory.Load() == c.ownTerritory {
		inForce.Grids, inForce.Landmarks = c.File().Grids, c.File().Landmarks
	}
	all := config.PlaceWarnings(&inForce)
	if len(all) == 0 {
		return nil
	}
	return []monitor.Trouble{monitor.Troublef("place_missing", "有 %d 个站点、村或地标没有位置，那里的报警找不到附近的人。请在“村庄网格”页补上。",
		"%d stations, villages or landmarks have no place, so an alert there finds nobody nearby. Add it under Villages and grids.", len(all)).With(all...)}
}
