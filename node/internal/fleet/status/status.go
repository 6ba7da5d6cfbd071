// Package status describes a running station to its operator: the mesh, the records, the disk, and whether it is ready. It
// only reads: nothing here changes the station.
//
// The rule not to break: /readyz and /metrics are asked when the station is in trouble, so they must never wait for the disk.
package status

import (
	"regexp"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/pending"
	"hivemesh/cluster/record"
	"hivemesh/cluster/trust"
	"hivemesh/node/api"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/host/certs"
	"hivemesh/node/internal/host/listen"
	"hivemesh/node/internal/host/monitor"
	"hivemesh/node/internal/incident/view"
)

// Records is what this package needs of the cells' records.
type Records interface {
	Directory() *alerts.Directory
	OwnCell() alerts.CellID
	Arriving() []alerts.CellID
	Status(alerts.CellID) (s record.Status, pending int)
	Trouble(alerts.CellID) error
	Read(alerts.CellID, func(*alerts.State)) bool
	Entries(cell alerts.CellID, from uint64, most int) ([]alerts.Entry, error)
}

// Peer is what it needs of the rest of the cluster.
type Peer interface {
	Members() []gossip.Member
	Via(alerts.StationID) []alerts.StationID
	Traffic() map[string]trust.Flow
	LinkStats() pending.Stats
	Skew() time.Duration
	Disk() (disk.Space, error)
	Draining() bool
	Ready() error
}

// Config is what a Reporter is made of.
type Config struct {
	Self    trust.Who
	Version string // of the program
	Records Records
	Peer    Peer
	Keyring *trust.Keyring
	Keys    *trust.GossipKeys
	County  *county.County
	View    *view.View
	Certs   *certs.Store
	Server  *listen.Server
	Monitor *monitor.Monitor
	Health  func() (api.StationReport, []api.Trouble) // may be nil

	Shortages func() []api.Shortage // may be nil
}

// Reporter answers how the station is.
type Reporter struct {
	self    trust.Who
	version string
	records Records
	peer    Peer
	keyring *trust.Keyring
	keys    *trust.GossipKeys
	county  *county.County
	view    *view.View
	certs   *certs.Store
	server  *listen.Server
	monitor *monitor.Monitor
	health  func() (api.StationReport, []api.Trouble)

	shortages func() []api.Shortage
}

// New registers the metrics of the cluster, the trouble of being drained, and the status in a debug bundle.
func New(cfg Config) *Reporter {
	r := &Reporter{
		self: cfg.Self, version: cfg.Version, records: cfg.Records, peer: cfg.Peer, keyring: cfg.Keyring, keys: cfg.Keys,
		county: cfg.County, view: cfg.View, certs: cfg.Certs, server: cfg.Server, monitor: cfg.Monitor, health: cfg.Health, shortages: cfg.Shortages,
	}
	r.monitor.Gauges("hive_build_info", "1, with the version of the program.", []string{"version"}, func(sample monitor.Sample) { sample(1, r.version) })
	r.monitor.Trouble(r.troubles)
	r.recordMetrics()
	r.diskMetrics()
	r.networkMetrics()
	r.monitor.Include("status.json", func() any {
		m := r.Mesh()
		m.Warnings, m.Zh = nil, nil
		for _, t := range r.monitor.Troubles() {
			m.Warnings = append(m.Warnings, t.Text.En)
		}
		return m
	})
	return r
}

// unguarded matches the codes of troubles that would tell an attacker where a place is deaf, unwatched or without a backup.
var unguarded = regexp.MustCompile(`^(kiosk_(down|mute)|no_duty|duty_|access_log|syslog|backup|restore|upgrade)`)

// Warnings returns the troubles for /readyz, which anybody may read.
func (r *Reporter) Warnings() (out []string) {
	for _, t := range r.monitor.Troubles() {
		if !unguarded.MatchString(t.Code) {
			out = append(out, t.Text.En)
		}
	}
	return out
}
