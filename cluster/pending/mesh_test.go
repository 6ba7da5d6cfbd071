package pending_test

import (
	"fmt"
	"path/filepath"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/memnet"
	"hivemesh/cluster/pending"
	"hivemesh/cluster/trust"
)

// mesh is some stations of one county with streams to each other.
type mesh struct {
	t   testing.TB
	net *memnet.Network
	a   *trust.Authority
	on  map[alerts.StationID]*station
}

type station struct {
	id             *trust.Identity
	keyring        *trust.Keyring
	port           *trust.Port
	set            *pending.Set
	links          *pending.Links
	sync           *pending.Sync
	peers          []pending.Peer
	followsNothing bool
	digests        []pending.AlarmDigest // its open alarms, in tests about those
	about          pending.AlarmSource

	mu       sync.Mutex
	kept     map[alerts.Hash]map[alerts.StationID]bool
	casts    []string
	recorded map[alerts.Hash]bool
	index    uint64
	behind   uint64
	chain    alerts.Hash
	missing  []alerts.StationID // makers of recorded events, without certificates
}

func newMesh(t *testing.T, names ...alerts.StationID) *mesh {
	t.Helper()
	m := newStations(t, names...)
	m.meet()
	return m
}

// newStations returns stations that are not connected yet.
func newStations(t *testing.T, names ...alerts.StationID) *mesh {
	t.Helper()
	m := &mesh{t: t, net: memnet.New(1), a: authority(t), on: map[alerts.StationID]*station{}}
	for _, s := range names {
		host := m.net.Host(string(s))
		m.on[s] = m.open(host, host.Addr(9080), s)
	}
	return m
}

func (m *mesh) open(nw trust.Network, addr string, name alerts.StationID) *station {
	m.t.Helper()
	s := &station{id: identity(m.t, m.a, name), kept: map[alerts.Hash]map[alerts.StationID]bool{}, recorded: map[alerts.Hash]bool{}}
	var err error
	if s.keyring, err = trust.NewKeyring(m.a.Root, ""); err != nil {
		m.t.Fatal(err)
	}
	if s.port, err = trust.OpenPort(nw, addr, s.id, s.keyring, zap.NewNop()); err != nil {
		m.t.Fatal(err)
	}
	if s.set, err = pending.OpenSet(nil, filepath.Join(m.t.TempDir(), "pending.db"), s.keyring.Check, zap.NewNop()); err != nil {
		m.t.Fatal(err)
	}
	return s
}

// meet makes all stations each other's peers.
func (m *mesh) meet() {
	for name, s := range m.on {
		for other, o := range m.on {
			if other != name {
				s.peers = append(s.peers, pending.Peer{Station: other, Addr: o.port.Addr()})
			}
		}
	}
	for _, s := range m.on {
		s.start()
	}
}

func (s *station) start() { s.startWith(func(*pending.LinksConfig) {}) }

func (s *station) startWith(change func(*pending.LinksConfig)) {
	peers := func() []pending.Peer { return s.peers }
	links := pending.LinksConfig{
		Port: s.port, Keyring: s.keyring, Set: s.set, Peers: peers, Recorded: s.isRecorded, OnKept: s.onKept,
		OnCast: func(topic string, from alerts.StationID, body []byte) {
			s.mu.Lock()
			defer s.mu.Unlock()
			s.casts = append(s.casts, fmt.Sprint(topic, " ", from, " ", string(body)))
		},
		Log: zap.NewNop(),
	}
	change(&links)
	s.links = pending.OpenLinks(links)
	var met func() []pending.Peer
	if links.Keep > 0 {
		met = s.links.Connected
	}
	s.sync = pending.OpenSync(pending.SyncConfig{
		Port: s.port, Keyring: s.keyring, Set: s.set, Peers: peers, Connected: met, OnEvent: s.links.Relay, Recorded: s.isRecorded, OnKept: s.onKept,
		Heads: s.heads,
		OnPeerAhead: func(_ alerts.CellID, _ alerts.StationID, index uint64) {
			s.mu.Lock()
			defer s.mu.Unlock()
			s.behind = index
		},
		AlarmDigests: func() []pending.AlarmDigest { return s.digests }, AlarmSource: s.about, MissingCerts: s.makers,
		Log: zap.NewNop(),
	})
}

func (s *station) heads() []pending.Head {
	if s.followsNothing {
		return nil
	}
	out := []pending.Head{{Cell: cell, Epoch: 1, Index: s.index, Chain: s.chain}}
	for _, l := range s.digests {
		if l.Follows {
			out = append(out, pending.Head{Cell: l.Cell, Epoch: 1})
		}
	}
	return out
}

func (s *station) makers() []alerts.StationID {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.missing
}

func (s *station) isRecorded(_ alerts.CellID, _ alerts.IncidentID, id alerts.Hash) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.recorded[id]
}

func (s *station) onKept(e alerts.Hash, by alerts.StationID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.kept[e] == nil {
		s.kept[e] = map[alerts.StationID]bool{}
	}
	s.kept[e][by] = true
}

func (s *station) near(e alerts.Event) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.kept[e.ID])
}

// raise puts an event of this station and flashes it.
func (s *station) raise(t *testing.T, incident int) alerts.Event {
	t.Helper()
	e := sign(t, s.id, incident, string(s.id.Station))
	s.set.PutAndSend(e, func() { s.links.Flash(e) })
	return e
}

func (m *mesh) close() {
	for _, s := range m.on {
		s.close(m.t)
	}
}

func (s *station) close(t testing.TB) {
	t.Helper()
	for _, c := range []interface{ Close() error }{s.sync, s.links, s.port, s.set} {
		if err := c.Close(); err != nil {
			t.Error(err)
		}
	}
}

// settle lets time pass.
func settle(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}
