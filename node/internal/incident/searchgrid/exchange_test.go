package searchgrid

import (
	"math/rand/v2"
	"slices"
	"testing"
	"testing/synctest"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/pending"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/harness/roomtest/lower"
)

const post, otherPost, box, otherBox = roomtest.Post, roomtest.OtherPost, roomtest.Box, roomtest.OtherBox

type letter struct {
	from, to alerts.StationID
	body     []byte
}

// stations are stores that share one record, and whose messages the test carries.
type stations struct {
	*roomtest.Cluster
	t       *testing.T
	rooms   *lower.Rooms
	stores  map[alerts.StationID]*Store
	waiting []letter
	sent    []letter
	lose    func() bool
}

type endpoint struct {
	*stations
	self alerts.StationID
}

func (endpoint) HandleTopic(string, cluster.TopicHandler) {}

func (e endpoint) Cast(_ alerts.Priority, _ string, body []byte, to ...alerts.StationID) {
	if len(body) > pending.MaxCast {
		e.t.Errorf("a message has %d bytes", len(body))
	}
	e.waiting = append(e.waiting, letter{e.self, to[0], body})
}

func withStations(t *testing.T, f func(c *stations)) {
	synctest.Test(t, func(t *testing.T) {
		c := &stations{Cluster: roomtest.New(t, post), t: t, stores: map[alerts.StationID]*Store{}, lose: func() bool { return false }}
		c.rooms = lower.Open(t, c.Cluster, c.Cluster)
		for _, m := range c.Stations {
			c.restart(m.Station)
		}
		f(c)
	})
}

func (c *stations) restart(s alerts.StationID) {
	c.stores[s] = New(Config{
		Self: s, Peer: endpoint{c, s}, KindOf: c.Keyring.Kind, Rules: c.rooms.County.Rules, Person: c.rooms.People.Person,
		Incident: c.rooms.View.Shown, Shedding: func() bool { return false },
	})
}

func (c *stations) do(at alerts.StationID, by alerts.PersonID, in alerts.IncidentID, b alerts.Body) {
	c.t.Helper()
	e := c.Record(at, by, in, b)
	synctest.Wait()
	if i, _ := c.rooms.View.Shown(in); !i.Line(e.ID).Verdict.Accepted() {
		c.t.Fatalf("%s: %+v", b.Kind(), i.Line(e.ID).Verdict)
	}
}

func (c *stations) alarm(category string) alerts.IncidentID {
	in := roomtest.NewID()
	c.do(post, roomtest.Dispatcher, in, c.Alert(roomtest.Dispatcher, category))
	return in
}

func (c *stations) answer(at alerts.StationID, by alerts.PersonID, in alerts.IncidentID) {
	b, _ := alerts.NewBody(alerts.KindAccepted)
	c.do(at, by, in, b)
}

func (c *stations) pass(seconds int) {
	for range seconds {
		for _, m := range c.Stations {
			c.stores[m.Station].Tick()
		}
		for len(c.waiting) > 0 {
			l := c.waiting[0]
			if c.waiting, c.sent = c.waiting[1:], append(c.sent, l); !c.lose() {
				c.stores[l.to].receive(topic, l.from, l.body)
			}
		}
	}
}

func (c *stations) walk(at alerts.StationID, in alerts.IncidentID, s squares) (keptIn string) {
	c.t.Helper()
	for part := range slices.Chunk(s.blocks(), maxAdded) {
		var err error
		if keptIn, err = c.stores[at].Add(in, encode(part)); err != nil {
			c.t.Fatal(err)
		}
	}
	return keptIn
}

// watch has somebody read at a station for a while, and checks how many blocks it holds then.
func (c *stations) watch(at alerts.StationID, in alerts.IncidentID, seconds, want int) {
	c.t.Helper()
	for range seconds {
		c.stores[at].Read([]alerts.IncidentID{in}, "")
		c.pass(1)
	}
	if got := len(c.stores[at].grounds[in].blocks); got != want {
		c.t.Errorf("%s has %d blocks, want %d", at, got, want)
	}
}

func TestGroundArrivesOverABadLinkAndAfterARestart(t *testing.T) {
	withStations(t, func(c *stations) {
		in, rng := c.alarm("missing"), rand.New(rand.NewPCG(1, 2))
		c.lose = func() bool { return rng.IntN(5) == 0 }
		c.walk(box, in, field(0, 2*maxPage+1))
		before := c.walk(otherBox, in, field(2*maxPage, 3))
		c.watch(post, in, 300, 2*maxPage+3)

		for _, s := range []alerts.StationID{post, box, otherBox} {
			c.restart(s)
		}
		c.watch(post, in, 60, 2*maxPage+3)
		if c.walk(otherBox, in, field(0, 1)) == before {
			t.Error("a phone cannot tell that its station has restarted")
		}
	})
}

func TestABoxGetsGroundOnlyForSomebodyWhoMaySeeIt(t *testing.T) {
	withStations(t, func(c *stations) {
		in := c.alarm("missing")
		c.walk(post, in, field(0, 3))
		c.answer(otherBox, "vol-xu", in)
		c.answer(post, "leader-zhang", in)
		c.watch(box, in, 10, 0)
		c.do(post, "leader-zhang", in, &alerts.Led{Person: "leader-zhang"})
		c.watch(box, in, 10, 3) // his home
		c.watch(otherBox, in, 10, 0)
		c.answer(otherBox, "officer-wang", in)
		c.watch(otherBox, in, 10, 3)

		c.pass(watchFor)
		c.walk(post, in, field(3, 1))
		if c.pass(2 * repeatEvery); len(c.stores[box].grounds[in].blocks) != 3 {
			t.Error("a box where nobody reads is sent ground")
		}

		sealed := c.alarm("sexual_assault")
		c.answer(box, "officer-sun", sealed)
		c.walk(post, sealed, field(0, 3))
		c.watch(box, sealed, 10, 0)
		c.watch(otherPost, sealed, 10, 3)
	})
}

func TestOlderStationsCollectNothing(t *testing.T) {
	withStations(t, func(c *stations) {
		for k, m := range c.Stations {
			if m.Station == post {
				c.Stations[k].Format = alerts.FormatTeam - 1
			}
		}
		in := c.alarm("missing")
		c.walk(box, in, field(0, 1))
		c.watch(otherPost, in, 10, 1)
		if slices.ContainsFunc(c.sent, func(l letter) bool { return l.to == post }) {
			t.Error("the older post is a collector")
		}
	})
}

func TestTheEndDeletesGroundForGood(t *testing.T) {
	withStations(t, func(c *stations) {
		in, other := c.alarm("missing"), c.alarm("missing")
		if c.pass(60); len(c.sent) > 0 {
			t.Errorf("%d messages although nobody walks or reads", len(c.sent))
		}
		c.walk(box, in, field(0, 2))
		c.do(post, roomtest.Dispatcher, in, &alerts.Merged{Into: other})
		c.watch(post, in, 10, 2)

		c.do(post, roomtest.Dispatcher, other, &alerts.StoodDown{})
		c.pass(1)
		late := c.sent
		c.sent = nil
		for _, l := range late {
			c.stores[l.to].receive(topic, l.from, l.body)
		}
		c.walk(box, in, field(0, 2))
		for name, s := range c.stores {
			if len(s.grounds) > 0 {
				t.Errorf("%s still holds ground", name)
			}
		}
		if c.pass(60); len(c.sent) > 0 {
			t.Errorf("%d messages after the end", len(c.sent))
		}
	})
}
