// Package roomtest stands in for the cluster in the tests of a room: one station of the demo county, with a real identity and
// one record in memory that the real rules judge. It has no raft, gossip or sockets, and starts no goroutine.
//
// The rule not to break: it imports no room but config and monitor, so that the tests inside any other room can use it.
package roomtest

import (
	"slices"
	"sync"
	"testing"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/documents"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/media"
	"hivemesh/cluster/pending"
	"hivemesh/cluster/trust"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/host/monitor"
)

// The demo county's only cell, and some of its stations.
const (
	Cell      alerts.CellID    = "yongqing"
	Post      alerts.StationID = "hancun-post"
	OtherPost alerts.StationID = "caojiawu-post"
	Box       alerts.StationID = "xinzhuang"
	OtherBox  alerts.StationID = "zhangyong"
)

// Cluster has the methods of cluster.Peer that most rooms need. A test that needs another, or another answer, embeds it.
// Its fields are set before the rooms run.
type Cluster struct {
	Identity  *trust.Identity
	Authority *trust.Authority
	Keyring   *trust.Keyring // has all stations of File
	Monitor   *monitor.Monitor
	Dir       string
	File      *config.County
	Rules     *alerts.Rules // shared by all tests: change a copy
	RulesText []byte
	Stations  []gossip.Member     // this one first; all are alive
	Faults    *disk.FaultInjector // of the stores of attachments, registers and photos

	ActorContext func(alerts.Event) alerts.ActorContext // at first, the roles that File gives
	OnPending    func(alerts.Event)
	OnRecorded   func(alerts.CellID, alerts.Change)

	t           testing.TB
	identities  map[alerts.StationID]*trust.Identity
	attachments *documents.Attachments
	registers   *documents.Store
	photos      *media.Store

	record recordInMemory

	mu      sync.Mutex
	pending []alerts.Event
	topics  map[string]cluster.TopicHandler
}

// New returns the cluster as a station of the demo county sees it. The record is empty.
func New(t testing.TB, self alerts.StationID) *Cluster {
	t.Helper()
	c := &Cluster{
		Monitor: monitor.New(self, zap.NewNop()), Dir: t.TempDir(), Faults: &disk.FaultInjector{},
		OnPending: func(alerts.Event) {}, OnRecorded: func(alerts.CellID, alerts.Change) {},
		t: t, identities: map[alerts.StationID]*trust.Identity{}, topics: map[string]cluster.TopicHandler{},
	}
	c.ActorContext = c.listedActor
	c.record.open()
	var err error
	c.File, err = config.LoadCounty("")
	c.must(err)
	c.Rules, c.RulesText, err = config.ReadRules("")
	c.must(err)
	c.admitStations(self)
	c.openStores()
	return c
}

func (c *Cluster) must(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

func (c *Cluster) admitStations(self alerts.StationID) {
	var err error
	c.Authority, err = trust.NewAuthority(c.File.Name, c.t.TempDir())
	c.must(err)
	for _, s := range c.File.Stations {
		id, err := c.Authority.NewStation(trust.Who{County: c.File.Name, Cell: Cell, Kind: s.Kind, Station: s.ID, Name: s.Name})
		c.must(err)
		c.identities[s.ID] = id
		m := gossip.Member{Station: s.ID, Alive: true, Since: time.Now(), Hints: gossip.Hints{
			Name: s.Name, Township: s.Township, Cell: Cell, Kind: s.Kind, Point: &s.Place, Format: alerts.FormatCurrent,
		}}
		if s.ID == self {
			c.Identity, c.Stations = id, slices.Insert(c.Stations, 0, m)
		} else {
			c.Stations = append(c.Stations, m)
		}
	}
	c.Keyring, err = trust.NewKeyring(c.Identity.Root, "")
	c.must(err)
	for _, id := range c.identities {
		_, err := c.Keyring.Add(id.Cert.Raw)
		c.must(err)
	}
}

func (c *Cluster) listedActor(e alerts.Event) alerts.ActorContext {
	kind, _ := c.Keyring.Kind(e.Station)
	by := alerts.ActorContext{Kind: kind, Version: c.Rules.Version, Roles: c.Subject(e.Actor).Roles}
	if named := alerts.PersonNamed(e.Body); named != "" {
		by.AssigneeRoles = c.Subject(named).Roles
	}
	return by
}

// Subject returns a person of File who is signed in at this station.
func (c *Cluster) Subject(who alerts.PersonID) alerts.Subject {
	by := alerts.Subject{Person: who, Station: c.Identity.Station, Kind: c.Identity.Kind}
	for _, p := range c.File.People {
		if p.ID == who {
			by.Roles = p.Roles
		}
	}
	return by
}

// Members returns Stations.
func (c *Cluster) Members() []gossip.Member { return c.Stations }

// AliveStations returns those of Stations that are alive.
func (c *Cluster) AliveStations(alerts.CellID) (out []alerts.StationID) {
	for _, m := range c.Stations {
		if m.Alive {
			out = append(out, m.Station)
		}
	}
	return out
}

// Revoke has the authority revoke a station.
func (c *Cluster) Revoke(s alerts.StationID, why trust.Reason) {
	c.t.Helper()
	signed, err := c.Authority.Revoke(s, why)
	c.must(err)
	_, err = c.Keyring.ApplyRevocation(signed)
	c.must(err)
}

// IsRevoked asks the keyring.
func (c *Cluster) IsRevoked(s alerts.StationID) bool {
	_, gone := c.Keyring.Revocation(s)
	return gone
}

// HandleTopic registers h for Deliver.
func (c *Cluster) HandleTopic(topic string, h cluster.TopicHandler) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.topics[topic] = h
}

// Deliver hands another station's message to the handler of a topic.
func (c *Cluster) Deliver(topic string, from alerts.StationID, body []byte) {
	c.mu.Lock()
	h := c.topics[topic]
	c.mu.Unlock()
	h(topic, from, body)
}

// All stations have one clock, run this program and follow the one cell. What is sent to them is lost.

func (*Cluster) Now() time.Time                                            { return time.Now() }
func (*Cluster) Wall() time.Time                                           { return time.Now() }
func (*Cluster) KnownTime() (time.Time, bool)                              { return time.Now(), true }
func (*Cluster) TimeDispute() (time.Time, bool)                            { return time.Time{}, false }
func (*Cluster) TimeWasConfirmed() bool                                    { return false }
func (*Cluster) AgreedTime() (time.Time, bool)                             { return time.Now(), true }
func (*Cluster) StationsBelowFormat(uint64) []alerts.StationID             { return nil }
func (*Cluster) Cells() []alerts.CellID                                    { return []alerts.CellID{Cell} }
func (*Cluster) KnownCells() []alerts.CellID                               { return []alerts.CellID{Cell} }
func (*Cluster) HomeCell() alerts.CellID                                   { return Cell }
func (*Cluster) OwnCell() alerts.CellID                                    { return Cell }
func (*Cluster) CellOf(alerts.StationID) alerts.CellID                     { return Cell }
func (*Cluster) Follows(_ alerts.StationID, cell alerts.CellID) bool       { return cell == Cell }
func (*Cluster) ChooseFounders(s []alerts.StationID) []alerts.StationID    { return s }
func (*Cluster) Confirmed(alerts.Hash) bool                                { return false }
func (*Cluster) RecordedAt(alerts.Hash) uint64                             { return 0 }
func (*Cluster) AskAboutAlarms([]alerts.IncidentID)                        {}
func (*Cluster) DropMigrated(alerts.CellID)                                {}
func (*Cluster) SetWantsPositions(bool)                                    {}
func (*Cluster) Send(alerts.Priority, pending.Message)                     {}
func (*Cluster) Cast(alerts.Priority, string, []byte, ...alerts.StationID) {}
