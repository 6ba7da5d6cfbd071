package presence

import (
	"fmt"
	"iter"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/wire"
	"hivemesh/node/api"
	"hivemesh/node/internal/county/rights"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/harness/roomtest/lower"
)

// crowd is a post in a county of random people.
type crowd struct {
	*Tracker
	*rand.Rand
	cluster *roomtest.Cluster
	ids     []alerts.PersonID
	listed  map[alerts.PersonID]bool // in the contacts file
}

func (*crowd) ReachesPeople() bool              { return false }
func (c *crowd) Lists(who alerts.PersonID) bool { return c.listed[who] }

func pick[T any](c *crowd, of ...T) T { return of[c.IntN(len(of))] }

func (c *crowd) point() *alerts.Point {
	return &alerts.Point{Lon: 116.4 + c.Float64()/5, Lat: 39.22 + c.Float64()/5}
}

func (c *crowd) some(most int) (out []alerts.PersonID) {
	for range c.IntN(most + 1) {
		out = append(out, pick(c, c.ids...))
	}
	return out
}

// newCrowd adds villages with people to the demo county. Some villages have no place, and some share one.
func newCrowd(t *testing.T, seed uint64, villages, each int) *crowd {
	c := &crowd{Rand: rand.New(rand.NewPCG(seed, 38)), cluster: roomtest.New(t, roomtest.Post), ids: []alerts.PersonID{"stranger"}}
	file, shared := c.cluster.File, c.point()
	for v := range villages {
		home := alerts.StationID(fmt.Sprint("village-", v))
		hints := gossip.Hints{Kind: alerts.Village, Point: pick(c, c.point(), c.point(), c.point(), shared, nil)}
		c.cluster.Stations = append(c.cluster.Stations, gossip.Member{Station: home, Alive: c.IntN(5) > 0, Hints: hints})
		for range each {
			file.People = append(file.People, alerts.Person{
				ID: alerts.PersonID(fmt.Sprint("p-", c.Uint64())), Home: home, Skills: pick(c, nil, nil, nil, []string{"first_aid"}),
				Roles: pick(c, []alerts.Role{alerts.Volunteer}, []alerts.Role{alerts.Volunteer}, []alerts.Role{alerts.Volunteer, alerts.GridWorker},
					[]alerts.Role{alerts.AuxiliaryPolice}, []alerts.Role{alerts.Dispatcher}, nil),
			})
		}
	}
	for _, p := range file.People {
		c.ids = append(c.ids, p.ID)
	}
	r := lower.Open(t, c.cluster, c.cluster)
	c.Tracker = New(Config{Self: c.cluster.Identity.Who, Peer: c.cluster, County: r.County, People: r.People, View: r.View, Monitor: c.cluster.Monitor})
	c.SetNotifier(c)
	return c
}

// stir changes who shares a position, is connected, and can be rung.
func (c *crowd) stir() {
	time.Sleep(pick(c, time.Second, time.Hour))
	for _, who := range c.some(pick(c, 0, 30)) {
		c.SharePosition(who, &api.Position{Person: who, Point: *c.point(), At: time.Now(), Accuracy: pick(c, 0, 10, 4000)})
	}
	c.connected.updateOwn(api.Presence{Units: c.some(pick(c, 0, 0, 5))})
	c.SetTexting(c.IntN(4) == 0)
	c.SetListening(c.some(pick(c, 0, 0, 10)))
	c.listed = map[alerts.PersonID]bool{}
	for _, who := range c.some(100) {
		c.listed[who] = true
	}
	var marks []byte
	for _, who := range c.some(pick(c, 0, 300)) {
		m := markOf(who)
		marks = append(marks, byte(m>>24), byte(m>>16), byte(m>>8), byte(m))
	}
	_ = c.bells.merge(pick(c, c.cluster.Stations[len(c.cluster.File.Stations):]...).Station, must(wire.Canonical.Marshal(bellsForm{Listening: marks})))
}

func must(b []byte, err error) []byte {
	if err != nil {
		panic(err)
	}
	return b
}

// alarm returns an open alarm with anything that decides whom it is for.
func (c *crowd) alarm() *alerts.Incident {
	at := time.Now().Add(-time.Minute)
	i := &alerts.Incident{
		ID: alerts.IncidentID(fmt.Sprint(c.Uint64())), Status: alerts.StatusReported, Grade: alerts.Grade1, RaisedAt: at, RaisedBy: pick(c, "", pick(c, c.ids...)),
		Answers: map[alerts.PersonID]alerts.Answer{},
		Raised: alerts.Raised{
			Category: pick(c, slices.Sorted(maps.Keys(c.county.Rules().Categories))...), Wanted: pick(c, 1, 9), Unconfirmed: c.IntN(4) == 0,
			Place: alerts.Place{Point: pick(c, c.point(), c.point(), c.point(), nil), Radius: pick(c, 0., 900), Grid: pick(c, c.county.Territory().Grids()...).ID},
		},
	}
	for n := range 1 + c.IntN(4) {
		i.Waves = append(i.Waves, alerts.Wave{
			Number: n + 1, At: at, Ring: pick(c, 500, 1000, 1000, 3000, 3000, 5000, 5000, alerts.CountyRing), Around: pick(c, nil, nil, c.point()),
			Wide: c.IntN(3) == 0, Continues: c.IntN(4) == 0, Past: c.IntN(9) == 0, To: c.some(pick(c, 0, 0, 3)), By: pick[alerts.PersonID](c, "", "", "", "disp-li"),
		})
	}
	for _, who := range c.some(6) {
		i.Answers[who] = alerts.Answer{
			Step: pick(c, alerts.KindAccepted, alerts.KindAccepted, alerts.KindDeclined, alerts.KindReleased), Reason: pick(c, "", alerts.ReasonEnough), Event: alerts.Hash{1}, At: at,
		}
	}
	for _, who := range c.some(2) {
		i.Assigned = append(i.Assigned, alerts.Assignment{Person: who, Event: alerts.Hash{2}, At: at})
	}
	if c.IntN(5) == 0 {
		i.Support = []alerts.Support{{Event: alerts.Hash{3}, At: at, Place: pick(c, nil, &alerts.Place{Point: c.point(), Radius: pick(c, 0., 3000)})}}
	}
	for _, who := range c.some(pick(c, 0, 0, 4)) {
		c.ReportDelivery(i.ID, []api.DeliveryUpdate{{Person: who, Wave: 1, Rung: alerts.DeliveryReached, At: at}})
	}
	return i
}

func inCrowds(t *testing.T, f func(*testing.T, *crowd)) {
	for seed := range uint64(4) {
		synctest.Test(t, func(t *testing.T) {
			c := newCrowd(t, seed, 30, 12)
			for round := 0; round < 250 && !t.Failed(); round++ {
				c.stir()
				f(t, c)
			}
		})
	}
}

func TestTheCatchmentHasEverybodyWhomAnIncidentCalls(t *testing.T) {
	type call struct {
		Home    alerts.StationID
		Wave    int
		Summons alerts.Summons
	}
	inCrowds(t, func(t *testing.T, c *crowd) {
		i, rules, at := c.alarm(), c.county.Rules(), c.Whereabouts()
		called := func(among iter.Seq2[alerts.StationID, alerts.Listener]) map[alerts.PersonID][]call {
			out := map[alerts.PersonID][]call{}
			for home, who := range among {
				if s, summoned := rules.SummonsFor(i, who, time.Now()); summoned || rules.OwedWave(i, who) > 0 {
					out[who.Person] = append(out[who.Person], call{home, rules.OwedWave(i, who), s})
				}
			}
			return out
		}
		if all, near := called(at.Everybody), called(at.Within(rules.CatchmentOf(i))); !maps.EqualFunc(all, near, slices.Equal) {
			t.Errorf("of %+v (-everybody +catchment):\n%s", i, cmp.Diff(all, near))
		}
	})
}

// Pushes, texts, calls and the run card reach an officer whose phone is not sure that he is outside their rings.
func TestWhoMayBeInsideARingIsCalled(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCrowd(t, 1, 5, 20)
		people, rules := c.cluster.File.People, c.county.Rules()
		who := people[slices.IndexFunc(people, func(p alerts.Person) bool { return p.Home == "village-0" && p.Has(alerts.AuxiliaryPolice) })]
		scene, rings := c.point(), rules.Categories["fire"].Rings
		for name, ring := range map[string]float64{"wave": 1000, "support": alerts.SupportRing, "run card": rings[2]} {
			i := &alerts.Incident{
				Status: alerts.StatusReported, Grade: alerts.Grade1, Raised: alerts.Raised{Category: "fire", Place: alerts.Place{Point: scene}},
				Waves: []alerts.Wave{{Number: 1, Ring: 1000, At: time.Now()}},
			}
			if name == "support" {
				i.Support = []alerts.Support{{Event: alerts.Hash{3}, At: time.Now()}}
			}
			for accuracy, want := range map[int]bool{1900: false, 2100: true} {
				outside := alerts.Point{Lon: scene.Lon, Lat: scene.Lat + (ring+2000)/111_195}
				c.SharePosition(who.ID, &api.Position{Person: who.ID, Point: outside, At: time.Now(), Accuracy: accuracy})
				_, called := rules.SummonsFor(i, c.Whereabouts().Locate(rights.ListenerOf(who)), time.Now())
				if name == "run card" {
					called = slices.ContainsFunc(c.NewCandidatePool(nil).RunCard(rules, i), func(p alerts.Candidate) bool { return p.Person == who.ID && rules.OnRunCard(i, p) })
				}
				if called != want {
					t.Errorf("%s: 2 km outside, good to %d m: called is %v", name, accuracy, called)
				}
			}
		}
	})
}

func TestTheShortlistCallsAndReleasesWhomTheWholeCountyWould(t *testing.T) {
	inCrowds(t, func(t *testing.T, c *crowd) {
		i, rules := c.alarm(), c.county.Rules()
		pool := c.NewCandidatePool([]*alerts.Incident{i, c.alarm(), c.alarm()})
		all := func() []alerts.Candidate { return pool.For(i) }
		few := func() []alerts.Candidate { return pool.Shortlist(rules, i) }
		if want, got := rules.Surplus(i, all), rules.Surplus(i, few); !slices.Equal(want, got) {
			t.Errorf("released %v, want %v", got, want)
		}
		for { // everybody whom a station calls, one after the other
			want, due := rules.DueCall(i, alerts.CallAfter, all)
			got, _ := rules.DueCall(i, alerts.CallAfter, few)
			if diff := cmp.Diff(want, got); diff != "" {
				t.Fatalf("of %+v (-everybody +shortlist):\n%s", i, diff)
			}
			if !due {
				return
			}
			i.Waves = append(i.Waves, alerts.Wave{Number: want.Number, To: want.To})
		}
	})
}

func TestALookAtAnAlarmLeavesOutMostOfTheCounty(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCrowd(t, 1, 200, 20)
		i, rules := c.alarm(), c.county.Rules()
		i.Raised.Category, i.Raised.Place.Point, i.Waves, i.Support = "fire", c.point(), []alerts.Wave{{Number: 1, Ring: 1000}}, nil
		looked := 0
		for range c.Whereabouts().Within(rules.CatchmentOf(i)) {
			looked++
		}
		if most := len(c.ids) / 4; looked > most {
			t.Errorf("looked at %d of %d people, want at most %d", looked, len(c.ids), most)
		}
	})
}
