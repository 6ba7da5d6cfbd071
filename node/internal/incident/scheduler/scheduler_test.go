package scheduler

import (
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/record"
	"hivemesh/cluster/trust"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/harness/roomtest/lower"
	"hivemesh/node/internal/incident/presence"
)

// station is one of a cell that the post leads. It hears of nothing that other stations decide unless a test records it.
type station struct {
	*roomtest.Cluster
	*lower.Rooms
	t          testing.TB
	leader     alerts.StationID
	abroad     bool // it has ceased to follow the cell
	clockError time.Duration
	disputed   atomic.Bool
	opening    time.Duration // how long the other rooms take to open, between New and Start
}

func open(t *testing.T, self alerts.StationID) *station {
	s := &station{Cluster: roomtest.New(t, self), t: t, leader: roomtest.Post}
	s.Rooms = lower.Open(t, s.Cluster, s)
	return s
}

func (s *station) Status(cell alerts.CellID) (record.Status, int) {
	status, pending := s.Cluster.Status(cell)
	status.Leader = s.leader
	return status, pending
}

func (s *station) Cells() []alerts.CellID {
	if s.abroad {
		return nil
	}
	return s.Cluster.Cells()
}

func (s *station) AgreedTime() (time.Time, bool) {
	return time.Now().Add(s.clockError), !s.disputed.Load()
}
func (s *station) KnownTime() (time.Time, bool) { return time.Now().Add(s.clockError), true }
func (*station) ReachesPeople() bool            { return false }
func (*station) Lists(alerts.PersonID) bool     { return false }

func (s *station) start() {
	one := s.scheduler()
	time.Sleep(s.opening)
	one.Start()
	s.t.Cleanup(func() { _ = one.Close() })
}

func (s *station) scheduler() *Scheduler {
	self := s.Identity.Who
	keys, err := trust.OpenGossipKeys(s.Identity, s.Dir)
	if err != nil {
		s.t.Fatal(err)
	}
	tracker := presence.New(presence.Config{Self: self, Peer: s, County: s.County, People: s.People, View: s.View, Monitor: s.Monitor})
	tracker.SetNotifier(s)
	return New(Config{
		Self: self, Records: s, Peer: s, Keyring: s.Keyring, Keys: keys, County: s.County, People: s.People, View: s.View,
		Presence: tracker, Door: s.Door, Log: s.Monitor.Log(),
	})
}

// widened waits, and returns how long after the alarm this station called the second ring; 0: it did not.
func (s *station) widened(in alerts.IncidentID, wait time.Duration) time.Duration {
	time.Sleep(wait)
	synctest.Wait()
	i, _ := s.View.Shown(in)
	made := s.Pending(roomtest.Cell, in)
	at := slices.IndexFunc(made, func(e alerts.Event) bool {
		w, is := e.Body.(*alerts.WaveCalled)
		return is && len(w.To) == 0 && w.Ring == s.Rules.Categories["fire"].Rings[1]
	})
	if at < 0 {
		return 0
	}
	return made[at].At.Sub(i.RaisedAt)
}

// firstSeen is when the ring is due for a scheduler that first sees the alarm at its next tick.
const firstSeen = interval + alerts.WidenAfter

func TestTheLeaderWidensAnAlarmAtOnceAndTheOthersByRank(t *testing.T) {
	for name, c := range map[string]struct {
		self, down alerts.StationID
		later      time.Duration
	}{
		"the leader":             {self: roomtest.Post},
		"where it was raised":    {self: roomtest.Box, later: raiserDelay},
		"the first by name":      {self: roomtest.OtherPost, later: raiserDelay + rankDelay},
		"the second":             {self: "caojiawu-works", later: raiserDelay + 2*rankDelay},
		"the second, first down": {self: "caojiawu-works", down: roomtest.OtherPost, later: raiserDelay + rankDelay},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := open(t, c.self)
				for k := range s.Stations {
					s.Stations[k].Alive = s.Stations[k].Station != c.down
				}
				s.start()
				fire := s.Raise(alerts.Raised{Category: "fire"})
				if got, want := s.widened(fire, 90*time.Second), firstSeen+c.later; got != want {
					t.Errorf("widened after %v, want %v", got, want)
				}
			})
		})
	}
}

func TestAStationThatHearsTheLeadersWaveMakesNone(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := open(t, roomtest.OtherPost)
		s.start()
		fire := s.Raise(alerts.Raised{Category: "fire"})
		s.widened(fire, firstSeen+raiserDelay)
		s.Commit()
		synctest.Wait()
		i, _ := s.View.Shown(fire)
		wave, _ := s.Rules.DueWave(i, alerts.WidenAfter)
		s.Record(roomtest.Post, "", fire, wave)
		if got := s.widened(fire, 3*rankDelay); got != 0 {
			t.Errorf("widened once more after %v", got)
		}
	})
}

// A station that cannot send widens a fire, while the leader gives the same number to a call by name.
func TestARingThatLosesItsNumberIsCalledAgainAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := open(t, roomtest.Box)
		fire := s.Raise(alerts.Raised{Category: "fire"})
		time.Sleep(firstSeen)
		rings := s.Rules.Categories["fire"].Rings
		s.Put(s.Event(roomtest.Box, "", fire, &alerts.WaveCalled{Number: 2, Ring: rings[1]}))
		s.start()
		time.Sleep(3 * interval)
		s.Record(roomtest.Post, "", fire, &alerts.WaveCalled{Number: 2, Ring: rings[0], To: []alerts.PersonID{"aux-chen"}})
		s.Commit()
		if s.widened(fire, raiserDelay+2*interval) == 0 {
			t.Error("the second ring was not called again")
		}
	})
}

// The post is off for the first 45 seconds of a fire.
func TestAfterARestartAWaveCountsFromItsRecordedTime(t *testing.T) {
	const off = 45 * time.Second
	for name, c := range map[string]struct{ clockError, opening, want time.Duration }{
		"with the right time":       {0, 0, alerts.WidenAfter},
		"on a slow box":             {0, 5 * time.Second, alerts.WidenAfter},
		"with a clock that is back": {-time.Hour, 0, off + firstSeen}, // not an hour later
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := open(t, roomtest.Post)
				fire := s.Raise(alerts.Raised{Category: "fire"})
				time.Sleep(off)
				s.clockError, s.opening = c.clockError, c.opening
				s.start()
				if got := s.widened(fire, 90*time.Second); got != c.want {
					t.Errorf("widened after %v, want %v", got, c.want)
				}
			})
		})
	}
}

// Archiving deletes the caller's number.
func TestNothingIsArchivedWhileTheTimeIsInDispute(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := open(t, roomtest.Post)
		s.disputed.Store(true)
		s.clockError = 365 * 24 * time.Hour
		in := s.Raise(alerts.Raised{Category: "fire"})
		s.Commit()
		s.Record(roomtest.Post, "disp-li", in, &alerts.Cancelled{Reason: "误报"})
		s.start()
		archives := func() bool {
			time.Sleep(3 * lifecycleInterval)
			synctest.Wait()
			return slices.ContainsFunc(s.Pending(roomtest.Cell, in), func(e alerts.Event) bool { return e.Kind == alerts.KindArchived })
		}
		if archives() {
			t.Error("it is archived in the dispute")
		}
		s.disputed.Store(false)
		if !archives() {
			t.Error("it is not archived after the dispute")
		}
	})
}
