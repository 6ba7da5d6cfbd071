package health

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/record"
	"hivemesh/cluster/trust"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/monitor"
)

// county is a centre, two posts and boxes in memory. Only the stations that a test starts run, on the test's goroutine.
type county struct {
	t       *testing.T
	members []gossip.Member
	kinds   map[alerts.StationID]alerts.StationKind // of the certificates
	running map[alerts.StationID]*station
	reports map[string]int // by "from to"
}

func newCounty(t *testing.T, boxes int) *county {
	c := &county{t: t, kinds: map[alerts.StationID]alerts.StationKind{}, running: map[alerts.StationID]*station{}, reports: map[string]int{}}
	add := func(id string, kind alerts.StationKind, township string) {
		hints := gossip.Hints{Name: id, Kind: kind, Township: township, Format: alerts.FormatCurrent, Reach: gossip.ReachDirect}
		c.members = append(c.members, gossip.Member{Station: alerts.StationID(id), Hints: hints, Alive: true})
		c.kinds[alerts.StationID(id)] = kind
	}
	add("centre", alerts.CountyOffice, "")
	add("near-post", alerts.PolicePost, "east")
	add("far-post", alerts.PolicePost, "west")
	for k := range boxes {
		add(fmt.Sprint("box-", k), alerts.Village, "east")
	}
	return c
}

func (c *county) member(id alerts.StationID) *gossip.Member {
	return &c.members[slices.IndexFunc(c.members, func(m gossip.Member) bool { return m.Station == id })]
}

// run lets time pass, in a synctest bubble.
func (c *county) run(d time.Duration) {
	for range d / tickEvery {
		time.Sleep(tickEvery)
		for _, s := range c.running {
			s.tick()
		}
	}
}

// station is a Watcher and its Peer.
type station struct {
	*Watcher
	county   *county
	id       alerts.StationID
	handlers map[string]cluster.TopicHandler
	troubles []monitor.Trouble // of other rooms
	texts    []api.OperatorText
	line     api.LineReport
	backedUp time.Time
	skew     time.Duration
	space    disk.Space
	leader   alerts.StationID
	bytes    uint64        // over its port
	guess    time.Time     // its time while none is known
	ahead    time.Duration // of the known time
}

func (c *county) start(id alerts.StationID, dir string) *station {
	s := &station{county: c, id: id, handlers: map[string]cluster.TopicHandler{}, leader: "centre", line: api.LineReport{State: api.DeviceNone}}
	m := monitor.New(id, zap.NewNop())
	s.Watcher = New(Config{
		Self: trust.Who{Station: id, Kind: c.kinds[id]}, Dir: dir, Version: "1.0", Peer: s, Monitor: m,
		KindOf: func(of alerts.StationID) (alerts.StationKind, bool) { kind, has := c.kinds[of]; return kind, has },
		Listed: func() (all []alerts.ListedStation) {
			for _, m := range c.members {
				all = append(all, alerts.ListedStation{ID: m.Station, Name: m.Name, Kind: m.Kind})
			}
			return append(all, alerts.ListedStation{ID: "a-planned-one"})
		},
		CertificateUntil: func() time.Time { return time.Time{} },
		Devices:          func() (string, string) { return api.DeviceWorks, api.DeviceNone },
		ModemSpeaks:      func() bool { return false },
		Line:             func() api.LineReport { return s.line },
		OperatorTexts:    func() []api.OperatorText { return s.texts },
		LastBackup:       func() (time.Time, bool) { return s.backedUp, id == "centre" },
		Screens:          func() int { return int(time.Now().Unix() % 7) },
		ExpiryPause:      func() time.Duration { return 0 },
		PostClocks:       func() map[alerts.StationID]time.Duration { return nil },
		Network:          func() []alerts.Text { return nil }, LacksTimeServer: func() bool { return false },
		Traffic:       s.Traffic,
		OpenIncidents: func() int { return 0 },
	})
	m.Trouble(func() []monitor.Trouble { return s.troubles })
	c.running[id] = s
	return s
}

func (s *station) Members() []gossip.Member {
	others := slices.DeleteFunc(slices.Clone(s.county.members), func(m gossip.Member) bool { return m.Station == s.id })
	return append([]gossip.Member{*s.county.member(s.id)}, others...)
}

func (s *station) Cast(_ alerts.Priority, topic string, body []byte, to ...alerts.StationID) {
	for _, id := range to {
		if topic == reportTopic {
			s.county.reports[string(s.id+" "+id)]++
		}
		if other := s.county.running[id]; other != nil && other.handlers[topic] != nil {
			other.handlers[topic](topic, s.id, body)
		}
	}
}

func (s *station) HandleTopic(topic string, h cluster.TopicHandler) { s.handlers[topic] = h }
func (s *station) Via(alerts.StationID) []alerts.StationID          { return nil }
func (s *station) IsRevoked(alerts.StationID) bool                  { return false }
func (s *station) Now() time.Time                                   { return time.Now() }
func (s *station) TimeDispute() (time.Time, bool)                   { return time.Time{}, false }
func (s *station) Skew() time.Duration                              { return s.skew }
func (s *station) Disk() (disk.Space, error)                        { return s.space, nil }
func (s *station) OwnCell() alerts.CellID                           { return "cell" }
func (s *station) Status(alerts.CellID) (record.Status, int) {
	return record.Status{Leader: s.leader}, 0
}

func (s *station) Traffic() map[string]trust.Flow {
	return map[string]trust.Flow{trust.ProtoMesh: {In: s.bytes / 2}, trust.ProtoSync: {Out: s.bytes - s.bytes/2}}
}

func (s *station) KnownTime() (time.Time, bool) {
	if !s.guess.IsZero() {
		return s.guess, false
	}
	return time.Now().Add(s.ahead), true
}

func (s *station) row(of alerts.StationID) api.StationHealth {
	all := s.County().Stations
	return all[slices.IndexFunc(all, func(x api.StationHealth) bool { return x.ID == of })]
}

// shows checks the troubles that the station shows, in their order.
func (s *station) shows(want string) {
	s.county.t.Helper()
	var got []string
	for _, x := range s.County().Stations {
		for _, t := range x.Troubles {
			got = append(got, string(x.ID)+" "+t.Code)
		}
	}
	if got := strings.Join(got, ", "); got != want {
		s.county.t.Errorf("%s shows %.300q, want %q", s.id, got, want)
	}
}
