package presence

import (
	"fmt"
	"math"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/harness/roomtest/lower"
)

// BenchmarkLook measures the two looks at an alarm with a ring of 3 km: whom it has not reached, and whom to call by name. The
// usual county has 400 villages of 125 people, 1.4 km apart, and the other ten times as many. A desk's list of all candidates
// is there for comparison: it does look at everybody.
func BenchmarkLook(b *testing.B) {
	usual := map[string]float64{}
	for _, villages := range []int{400, 4000} {
		t, fire := countyWithAFire(b, villages)
		rules, at, pool := t.county.Rules(), t.Whereabouts(), t.NewCandidatePool(nil)
		for _, look := range []struct {
			name string
			run  func()
		}{
			{"once-a-tick", func() { t.NewCandidatePool(nil) }},
			{"unreached", func() { t.deliveryStatus(fire.ID, at) }},
			{"call", func() { pool.Shortlist(rules, fire) }},
			{"everybody", func() { pool.For(fire) }},
		} {
			b.Run(fmt.Sprint(look.name, "/", villages*125), func(b *testing.B) {
				for b.Loop() {
					look.run()
				}
				if took := b.Elapsed().Seconds() / float64(b.N); villages == 400 {
					usual[look.name] = took
				} else if usual[look.name] > 0 {
					b.ReportMetric(took/usual[look.name], "x-usual")
				}
			})
		}
	}
}

type anHourLater struct{ *roomtest.Cluster }

func (anHourLater) Now() time.Time { return time.Now().Add(time.Hour) }

func countyWithAFire(b *testing.B, villages int) (*Tracker, *alerts.Incident) {
	c, side := roomtest.New(b, roomtest.Post), int(math.Sqrt(float64(villages)))
	for v := range villages {
		home := alerts.StationID(fmt.Sprint("village-", v))
		at := &alerts.Point{Lon: 116.5 + float64(v%side-side/2)*0.0163, Lat: 39.32 + float64(v/side-side/2)*0.0126}
		c.Stations = append(c.Stations, gossip.Member{Station: home, Alive: true, Hints: gossip.Hints{Kind: alerts.Village, Point: at}})
		for k := range 125 {
			p := alerts.Person{ID: alerts.PersonID(fmt.Sprint(home, "-", k)), Home: home, Roles: []alerts.Role{alerts.Volunteer}}
			if k < 2 {
				p.Roles = []alerts.Role{alerts.GridWorker}
			} else if k < 5 {
				p.Skills = []string{"first_aid"}
			}
			c.File.People = append(c.File.People, p)
		}
	}
	in, alert := roomtest.NewID(), c.Alert("grid-zhou", "fire")
	alert.Ring = 3000
	c.Record(roomtest.Post, "disp-li", in, alert)
	r := lower.Open(b, c, c)
	t := New(Config{Self: c.Identity.Who, Peer: anHourLater{c}, County: r.County, People: r.People, View: r.View, Monitor: c.Monitor})
	fire, _ := r.View.Shown(in)
	if s := t.DeliveryStatus(in); s.More == 0 || s.People[0].Reason != notConnected {
		b.Fatalf("the fire is for %d people", len(s.People))
	}
	return t, fire
}
