// Package scheduler makes what is due by time: waves, calls by name, escalations, releases, missed check-ins, deadlines,
// patrol rounds and migrations. Package alerts says what is due; this one decides when it is this station's turn. It never waits
// for the record.
//
// The rule not to break: times count on this station's monotonic clock, in the one table of timers.go. The leader acts first
// and every other station later by rank, so that nothing depends on knowing whether the leader is reachable. An incident for
// which nothing can be due is passed over; naps.go says when that is safe.
package scheduler

import (
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/record"
	"hivemesh/cluster/trust"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/county/people"
	"hivemesh/node/internal/incident/presence"
	"hivemesh/node/internal/incident/submit"
	"hivemesh/node/internal/incident/view"
)

// interval is the scheduler's tick.
const interval = time.Second

// Records is what this package needs of the cells' records.
type Records interface {
	Directory() *alerts.Directory
	Cells() []alerts.CellID
	HomeCell() alerts.CellID
	Follows(alerts.StationID, alerts.CellID) bool
	Status(alerts.CellID) (s record.Status, pending int)
	Read(alerts.CellID, func(*alerts.State)) bool
	Pending(alerts.CellID, alerts.IncidentID) []alerts.Event
	PendingOf(alerts.CellID) []alerts.Event
	Confirmed(event alerts.Hash) bool
	DropMigrated(alerts.CellID)
}

// Peer is what it needs to know of the other stations, and their clocks.
type Peer interface {
	Members() []gossip.Member
	AliveStations(alerts.CellID) []alerts.StationID
	IsRevoked(alerts.StationID) bool
	Now() time.Time
	KnownTime() (time.Time, bool)
	AgreedTime() (time.Time, bool)
}

// Config is what a Scheduler is made of.
type Config struct {
	Self     trust.Who
	Records  Records
	Peer     Peer
	Keyring  *trust.Keyring
	Keys     *trust.GossipKeys
	County   *county.County
	People   *people.Registry
	View     *view.View
	Presence *presence.Tracker
	Door     *submit.Door
	Log      *zap.Logger
}

// Scheduler runs once per tick, on one goroutine.
type Scheduler struct {
	self     trust.Who
	records  Records
	peer     Peer
	keyring  *trust.Keyring
	keys     *trust.GossipKeys
	county   *county.County
	people   *people.Registry
	view     *view.View
	presence *presence.Tracker
	door     *submit.Door
	log      *zap.Logger

	start  time.Time
	began  time.Time // the county's time at the start, or the best guess
	ticked bool      // the first tick is over: it has seen what the station found at its start
	timers timers
	relief relief
	others []func() // see EveryTick

	waveNaps, escalationNaps naps
	runCardNaps              naps
	transferNaps             map[alerts.CellID]*naps
	conflicts                conflicts

	lifecyclesChecked time.Time // when deadlines were last checked
	settledChecked    time.Time // when it was last checked what villages have settled
	checkInsSwept     time.Time // when the starts of check-in timers that have ended were last dropped

	// roundsDone are the rules under which the last look at the rounds found no work. Under others the next does not wait a minute.
	roundsDone *alerts.Rules

	stop, done chan struct{}
}

// New returns a scheduler for a station whose cluster is open.
func New(cfg Config) *Scheduler {
	began, _ := cfg.Peer.KnownTime()
	return &Scheduler{
		self: cfg.Self, records: cfg.Records, peer: cfg.Peer, keyring: cfg.Keyring, keys: cfg.Keys, county: cfg.County, people: cfg.People,
		view: cfg.View, presence: cfg.Presence, door: cfg.Door, log: cfg.Log,
		transferNaps: map[alerts.CellID]*naps{}, start: time.Now(), began: began, stop: make(chan struct{}), done: make(chan struct{}),
	}
}

// EveryTick registers f, before Start, to run in every tick, after the decisions on open alarms and before the others.
func (s *Scheduler) EveryTick(f func()) { s.others = append(s.others, f) }

// Start ticks until Close.
func (s *Scheduler) Start() { go s.run() }

// Close ends what Start began.
func (s *Scheduler) Close() error {
	close(s.stop)
	<-s.done
	return nil
}

func (s *Scheduler) run() {
	defer close(s.done)
	ticker := time.NewTicker(interval)
	defer ticker.Stop()
	for {
		select {
		case <-s.stop:
			return
		case <-ticker.C:
			if !s.peer.IsRevoked(s.self.Station) { // expelled or left: it gets no events, and would call people for nothing
				s.tick()
			}
		}
	}
}

func (s *Scheduler) tick() {
	s.followAnswers()
	s.relieve()
	s.watchCheckIns()
	s.decideWaves()
	s.callRunCards()
	s.escalate()
	for _, f := range s.others {
		f()
	}
	s.migrateIncidents()
	s.recordAuthority()
	s.checkLifecycles()
	s.recordTestResults()
	s.recordReceipts()
	s.ticked = true
}

// SeenSince returns since when something counts that this station first sees now: for what it found at its start, the
// recorded time. Call it only within a tick.
func (s *Scheduler) SeenSince(at, now time.Time) time.Time {
	if at.Before(s.began) && !s.ticked {
		return now.Add(-max(0, s.began.Add(now.Sub(s.start)).Sub(at))) // a recorded time in the future counts as now
	}
	return now
}

// put makes an event of this station's own. If that fails it logs failure, with more fields; what is still due is tried again.
func (s *Scheduler) put(e alerts.Event, failure string, more ...zap.Field) (alerts.Hash, bool) {
	id, err := s.door.Make(e)
	if err != nil {
		s.log.Info(failure, append(more, zap.String("incident", string(e.Incident)), zap.String("kind", string(e.Kind)), zap.Error(err))...)
	}
	return id, err == nil
}

// eventOf returns the event that adds b to an incident.
func eventOf(i *alerts.Incident, b alerts.Body) alerts.Event {
	return alerts.Event{Cell: i.Cell, Incident: i.ID, Prev: i.Heads, Kind: b.Kind(), Body: b}
}

// decisionOf is eventOf for a decision that replaces the latest one in its field.
func decisionOf(i *alerts.Incident, b alerts.Body) alerts.Event {
	e := eventOf(i, b)
	e.Saw = i.Latest[alerts.FieldOf(e.Kind)].Event
	return e
}
