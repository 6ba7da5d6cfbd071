package push

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/notifiers/ntfy"
)

// ringer is a stream that rings for a fire.
type ringer struct {
	*httptest.ResponseRecorder
	ring func()
}

func (r ringer) Write(line []byte) (int, error) {
	if strings.Contains(string(line), fire) {
		r.ring()
	}
	return len(line), nil
}

// subscribesAt enrols a volunteer who is some metres north of Box's village, and connects his app.
func (p *post) subscribesAt(metres int, ring func()) {
	id, topic := alerts.PersonID(fmt.Sprint("vol-", metres)), ntfy.NewTopic()
	c := api.PersonChange{
		ID: id, Name: new(string(id)), Grants: &[]alerts.Grant{{Role: alerts.Volunteer}},
		AddPush: &[]alerts.PushAddress{{Hash: ntfy.KeyOf(topic), Device: "phone", Since: time.Now()}},
	}
	if _, err := p.People.Change(p.t.Context(), p, p.Subject("admin-yu"), "", roomtest.Post, []api.PersonChange{c}); err != nil {
		p.t.Fatal(err)
	}
	p.People.UsePeople()
	at := *p.County.PlaceOf(roomtest.Box)
	at.Lat += float64(metres) / 111_000
	p.pusher.presence.SharePosition(id, &api.Position{Person: id, Point: at, At: time.Now()})
	go p.pusher.ServeHTTP(ringer{httptest.NewRecorder(), ring}, httptest.NewRequest(http.MethodGet, "/"+topic+"/json", nil))
	synctest.Wait()
}

func TestTheNearestArePushedFirst(t *testing.T) {
	atThePost(t, func(p *post) {
		distances := []int{160, 40, 200, 20, 120, 180, 60, 140, 100, 80}
		rung := make(chan int, len(distances))
		for _, metres := range distances {
			p.subscribesAt(metres, func() { rung <- metres })
		}
		// Finding the link outlasts the bell's cache of it, so each message is written before the next is made.
		p.pusher.bell.PagesOf = func(alerts.StationID, bool) string { time.Sleep(time.Minute); return pages }
		p.Raise(alerts.Raised{Category: "fire"})
		time.Sleep(time.Duration(len(distances)+1) * time.Minute)
		var order []int
		for len(rung) > 0 {
			order = append(order, <-rung)
		}
		if !slices.Equal(order, slices.Sorted(slices.Values(distances))) {
			t.Errorf("the alarm reached people at %v metres, in that order", order)
		}
	})
}
