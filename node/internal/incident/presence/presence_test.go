package presence

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/harness/roomtest/lower"
)

// station has a tracker, no devices, and a line to one other station.
type station struct {
	*roomtest.Cluster
	*Tracker
	fire alerts.IncidentID
	to   *station // nil: the line is cut
	told []alerts.StationID
}

// atTheFire returns a station that knows of a fire, and that a dispatcher is watching at the post.
func atTheFire(t *testing.T, self alerts.StationID) *station {
	c := roomtest.New(t, self)
	for k := range c.Stations {
		c.Stations[k].WantsPositions = c.Stations[k].Station == roomtest.Post
	}
	r, s := lower.Open(t, c, c), &station{Cluster: c}
	s.Tracker = New(Config{Self: c.Identity.Who, Peer: s, County: r.County, People: r.People, View: r.View, Monitor: c.Monitor})
	s.SetDevices(s)
	s.fire = r.Raise(alerts.Raised{Category: "fire"})
	return s
}

func (*station) LocalPresence() api.Presence       { return api.Presence{} }
func (*station) Reachable(api.ForecastQuery) []int { return nil }

func (s *station) Cast(_ alerts.Priority, topic string, body []byte, to ...alerts.StationID) {
	s.told = append(s.told, to...)
	if s.to != nil && slices.Contains(to, s.to.Identity.Station) {
		name, _, _ := strings.Cut(topic, "/")
		s.to.Deliver(name, s.Identity.Station, body)
	}
}

func (s *station) run(d time.Duration) {
	for range d / time.Second {
		time.Sleep(time.Second)
		s.Tick()
	}
}

func (s *station) reaches(who alerts.PersonID) {
	s.ReportDelivery(s.fire, []api.DeliveryUpdate{{Person: who, Wave: 1, Rung: alerts.DeliveryReached, At: time.Now()}})
}

func TestTheDeskLearnsWhoWasReachedAlthoughTheMessageWasLost(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		village, post := atTheFire(t, roomtest.Box), atTheFire(t, roomtest.Post)
		village.reaches("vol-gao")
		village.run(2 * deliveryResendFor)
		village.to = post
		village.run(deliveryResendEvery)
		if rows := post.Deliveries(post.fire); len(rows) != 1 || rows[0].Person != "vol-gao" || rows[0].Rung != alerts.DeliveryReached {
			t.Errorf("the desk has %+v", rows)
		}
		if told := slices.Compact(village.told); !slices.Equal(told, []alerts.StationID{roomtest.Post}) {
			t.Errorf("the village told %v, want the post alone", told)
		}
	})
}

func TestNoTelephoneRingsOnAtAStationThatHasFallenSilent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		village, post := atTheFire(t, roomtest.Box), atTheFire(t, roomtest.Post)
		village.to = post
		for way, step := range map[string]string{api.ByCall: api.BellRinging, api.BySMS: api.BellWaiting} {
			village.ReportDelivery(village.fire, []api.DeliveryUpdate{{Person: "vol-gao", Wave: 1, Rung: alerts.DeliveryUnreachable, At: time.Now(), Notifier: way, Reason: step}})
		}
		village.run(unreachedAfter)
		deskSees := func(alive bool, want api.BellSteps) {
			t.Helper()
			for k := range post.Stations {
				post.Stations[k].Alive = alive || post.Stations[k].Station != roomtest.Box
			}
			post.run(time.Second)
			rows := post.DeliveryStatus(post.fire).People
			if !slices.ContainsFunc(rows, func(r api.DeliveryRow) bool { return r.Person == "vol-gao" && r.Bell == want }) {
				t.Errorf("the desk has %+v, want %+v", rows, want)
			}
		}
		deskSees(false, api.BellSteps{Call: outcomeUnknown, SMS: outcomeUnknown})
		deskSees(true, api.BellSteps{Call: api.BellRinging, SMS: api.BellWaiting})
		time.Sleep(longestRing) // it has restarted, and forgotten the call
		deskSees(true, api.BellSteps{Call: outcomeUnknown, SMS: api.BellWaiting})
	})
}

func TestAStationWithANearlyFullDiskSharesLater(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		village, post := atTheFire(t, roomtest.Box), atTheFire(t, roomtest.Post)
		village.to = post
		village.Monitor.NoteDisk(disk.Space{Level: disk.Shed})
		village.reaches("vol-gao")
		village.SharePosition("vol-gao", &api.Position{Person: "vol-gao", Point: alerts.Point{Lon: 116.5, Lat: 39.32}, At: time.Now()})
		village.run(time.Minute)
		if len(village.told) > 0 {
			t.Errorf("it sent to %v", village.told)
		}
		village.Monitor.NoteDisk(disk.Space{Level: disk.Low})
		village.run(time.Second)
		if at, rows := post.Positions(), post.Deliveries(post.fire); len(at) != 1 || len(rows) != 1 {
			t.Errorf("once there is room, the desk has positions %+v and deliveries %+v", at, rows)
		}
	})
}
