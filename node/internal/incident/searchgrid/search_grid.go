// Package searchgrid holds the ground that the searchers of each open alarm have walked, as a set of squares of a fixed grid, and
// exchanges it between stations. It is soft state: in memory only, never an event, never logged, and deleted when the alarm ends.
//
// The rule not to break: it is never told who walked a square, or when. Who may add and read is decided by its caller.
package searchgrid

import (
	"maps"
	"strconv"
	"sync"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/gossip"
	"hivemesh/node/api"
)

// Peer is what this package needs of the cluster.
type Peer interface {
	Members() []gossip.Member
	HandleTopic(topic string, h cluster.TopicHandler)
	Cast(priority alerts.Priority, topic string, body []byte, to ...alerts.StationID)
}

// Config is what a Store is made of.
type Config struct {
	Self     alerts.StationID
	Peer     Peer
	KindOf   func(alerts.StationID) (alerts.StationKind, bool) // as certified
	Rules    func() *alerts.Rules
	Person   func(alerts.PersonID) (alerts.Person, bool)
	Incident func(alerts.IncidentID) (*alerts.Incident, bool)
	Shedding func() bool // the station is overloaded
}

// Store holds the covered ground at one station. Ground stays with the incident for which it was walked, also after a merge: a
// merge can be undone, and one of its incidents may be sealed.
type Store struct {
	cfg Config

	mu       sync.Mutex
	grounds  map[alerts.IncidentID]*ground
	revision uint64 // counts for all grounds, so that one cursor serves for several
	ticks    int
}

// New returns an empty store that takes what other stations send.
func New(cfg Config) *Store {
	s := &Store{cfg: cfg, grounds: map[alerts.IncidentID]*ground{}}
	cfg.Peer.HandleTopic(topic, s.receive)
	return s
}

// search is an incident whose ground may be kept.
type search struct {
	own   *alerts.Incident
	alarm *alerts.Incident // the same, or the one that it was merged into
}

func (s *Store) search(id alerts.IncidentID) (search, bool) {
	i, known := s.cfg.Incident(id)
	if !known {
		return search{}, false
	}
	alarm := i.MergeTarget(s.cfg.Incident)
	return search{i, alarm}, alarm.AlarmOpen()
}

func (s *Store) groundLocked(id alerts.IncidentID) *ground {
	if s.grounds[id] == nil {
		s.revision++
		s.grounds[id] = newGround(s.revision)
	}
	return s.grounds[id]
}

func (s *Store) addLocked(in search, blocks []block) *ground {
	g := s.groundLocked(in.own.ID)
	s.revision++
	g.add(blocks, in.own.Raised.Place.Point, s.revision)
	return g
}

// Add adds encoded blocks to the ground of an open alarm, and returns a name that changes when this station has lost that ground.
// The result does not depend on what was covered before: it would tell a searcher where the others are. It fails for malformed
// blocks only.
func (s *Store) Add(id alerts.IncidentID, encoded []byte) (keptIn string, _ error) {
	blocks, err := decode(encoded, maxAdded)
	in, open := s.search(id)
	if err != nil || !open {
		return "", err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	return strconv.FormatUint(s.addLocked(in, blocks).id, 16), nil
}

// Read returns what is new after a cursor in the united ground of incidents. For a while afterwards the station fetches that
// ground from the others.
func (s *Store) Read(ids []alerts.IncidentID, after string) api.CoveredGround {
	s.mu.Lock()
	defer s.mu.Unlock()
	grounds := make([]*ground, len(ids))
	for k, id := range ids {
		grounds[k] = s.groundLocked(id)
		grounds[k].watchedUntil = s.ticks + watchFor
	}
	return read(after, grounds...)
}

// Tick deletes the ground of alarms that have ended, and exchanges the rest. One goroutine calls it, once a second.
func (s *Store) Tick() {
	s.mu.Lock()
	s.ticks++
	grounds := maps.Clone(s.grounds)
	if s.ticks%forgetOrderEvery == 0 {
		for _, g := range grounds {
			g.forgetOrder()
		}
	}
	s.mu.Unlock()
	for id, g := range grounds {
		if in, open := s.search(id); !open {
			s.mu.Lock()
			delete(s.grounds, id)
			s.mu.Unlock()
		} else if !s.cfg.Shedding() {
			s.round(in, g)
		}
	}
}
