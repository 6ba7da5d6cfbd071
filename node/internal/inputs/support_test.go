package inputs

import (
	"errors"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/harness/roomtest/lower"
	"hivemesh/node/internal/inputs/signal"
)

const (
	admin, dispatcher alerts.PersonID = "admin-yu", "disp-li"
	gate              alerts.InputID  = "gate"
)

var (
	press     = signal.Signal{Alarm: signal.Once}
	smoke     = signal.Signal{Alarm: signal.On}
	noSmoke   = signal.Signal{Alarm: signal.Off}
	heartbeat = signal.Signal{}
)

// site is a station with its inputs. Its record takes what is pending whenever time passes.
type site struct {
	*roomtest.Cluster
	*Receiver
	t     *testing.T
	rooms *lower.Rooms
	older []alerts.StationID

	brokerDown, diskFails atomic.Bool
	clockStops            atomic.Pointer[time.Time]
}

// atSite runs f in virtual time at a station whose only input is gate, of the given category.
func atSite(t *testing.T, self alerts.StationID, category string, f func(s *site)) {
	synctest.Test(t, func(t *testing.T) {
		s := &site{Cluster: roomtest.New(t, self), t: t}
		s.rooms = lower.Open(t, s.Cluster, s)
		s.ActorContext = s.rooms.People.ActorContext
		show := s.OnPending
		s.OnPending = func(e alerts.Event) {
			s.rooms.Durability.SetSynced(e.ID, !s.diskFails.Load())
			show(e)
		}
		s.start()
		t.Cleanup(func() { _ = s.Close() })
		s.set(gate, func(in *alerts.InputSet) { in.Settings.Category = category })
		f(s)
	})
}

func (s *site) start() {
	r := s.rooms
	s.Receiver = New(Config{
		Self: s.Identity.Who, Dir: s.Dir, Peer: s, Keyring: s.Keyring, County: r.County, People: r.People, View: r.View, Archive: r.Archive,
		Door: r.Door, Intake: r.Door.NewIntake(s.Now), Monitor: s.Monitor, LAN: func() string { return "" }, Broker: func() (bool, bool) { return true, !s.brokerDown.Load() },
	})
	s.Start()
}

func (s *site) restart() {
	_ = s.Close()
	s.start()
}

func (s *site) StationsBelowFormat(uint64) []alerts.StationID { return s.older }

func (s *site) Now() time.Time {
	if at := s.clockStops.Load(); at != nil {
		return *at
	}
	return time.Now()
}

// next returns the next version of an input of this station.
func (s *site) next(id alerts.InputID, change func(*alerts.InputSet)) *alerts.InputSet {
	in, known := s.Directory().InputTable()[id]
	if !known {
		in = alerts.InputSet{ID: id, Secret: alerts.Hash{1}, Mode: alerts.InputOn, Settings: alerts.InputSettings{Name: string(id), Station: s.Identity.Station, Category: "fire"}}
	}
	in.Version++
	change(&in)
	return &in
}

func (s *site) set(id alerts.InputID, change func(*alerts.InputSet)) {
	s.t.Helper()
	s.Record(roomtest.Post, admin, alerts.DirectoryID, s.next(id, change))
}

func (s *site) setMode(mode alerts.InputMode, minutes int) {
	s.t.Helper()
	s.set(gate, func(in *alerts.InputSet) { in.Mode, in.From, in.Minutes = mode, time.Now().Unix(), minutes })
}

func (s *site) pass(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
	s.Commit()
	synctest.Wait()
}

// send has gate send a signal, which must have the given result.
func (s *site) send(sig signal.Signal, want string) api.InputAnswer {
	s.t.Helper()
	out, err := s.Take(s.t.Context(), gate, sig)
	if err != nil || out.Result != want {
		s.t.Fatalf("signal %+v: %+v, %v; want %s", sig, out, err, want)
	}
	s.pass(0)
	return out
}

func (s *site) cancel(id alerts.IncidentID) {
	s.t.Helper()
	s.Record(roomtest.Post, dispatcher, id, &alerts.Cancelled{Reason: "误报"})
	s.pass(0)
}

// open returns the open incidents from a source, the oldest first, and fails unless there are so many.
func (s *site) open(from alerts.Source, want int) []*alerts.Incident {
	s.t.Helper()
	list := slices.DeleteFunc(s.rooms.View.Open(), func(i *alerts.Incident) bool { return i.Raised.Source != from })
	slices.SortFunc(list, func(a, b *alerts.Incident) int { return a.RaisedAt.Compare(b.RaisedAt) })
	if len(list) != want {
		s.t.Fatalf("%d open incidents from %s, want %d", len(list), from, want)
	}
	return list
}

func codeOf(err error) string {
	if p, ok := errors.AsType[*api.Problem](err); ok {
		return p.Code
	}
	return ""
}
