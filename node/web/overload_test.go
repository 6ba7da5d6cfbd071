package web

import (
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// stillHub is a hub without goroutines, so that queued frames can be inspected.
func stillHub(c *county) *hub {
	ss := &sessions{now: time.Now, station: c.at("xinzhuang"), signedOut: map[tokenKey]time.Time{}, checked: map[tokenKey]verified{}}
	h := newHub(c.at("xinzhuang"), ss, newRateLimits(), zap.NewNop())
	h.writers.close()
	h.writers = &writers{}
	h.writers.nonEmpty = sync.NewCond(&h.writers.mu)
	h.metrics = newMetrics(prometheus.NewRegistry(), h)
	return h
}

// comes connects a person and sends a hello.
func comes(h *hub, person alerts.PersonID, role alerts.Role) *socket {
	w := &principal{home: "xinzhuang", expires: time.Now().Add(time.Hour)}
	w.Person, w.Roles, w.Station = person, []alerts.Role{role}, "xinzhuang"
	s := &socket{hub: h, conn: swallow{}, slot: -1}
	h.mu.Lock()
	h.awaitingHello[s] = struct{}{}
	h.mu.Unlock()
	h.welcome(s, w, &api.HelloFrame{Type: "hello", Device: "d"})
	return s
}

func (s *socket) waiting() (kinds map[string]int, first string) {
	kinds = map[string]int{}
	for _, it := range s.queue {
		kinds[it.f.kind]++
	}
	if len(s.queue) > 1 {
		first = s.queue[0].f.kind + " " + s.queue[1].f.kind
	}
	return kinds, first
}

func (c *county) raised(n int) alerts.IncidentID {
	at, id := xinzhuang, alerts.IncidentID(fmt.Sprintf("11111111-1111-5111-8111-%012d", n))
	c.put(alerts.Event{Station: "xinzhuang", Incident: id, Actor: "villager", Body: &alerts.Raised{
		Category: "abduction", Grade: 1, Place: alerts.Place{Point: &at}, Source: alerts.FromKiosk, Ring: 1000, Wanted: 3, Card: alerts.Card{What: "x"}}})
	return id
}

// After a power cut everybody gets the open alarms before anybody gets history. Changes in between are sent once, with
// the history.
func TestAllComeBackAtOnce(t *testing.T) {
	const crowd = 3 * historiesPerTurn
	c := newCounty()
	h := stillHub(c)
	const anyone = 5
	for n := range anyone {
		c.raised(n)
	}
	h.mu.Lock()
	for _, i := range h.station.Open() {
		h.trackLocked(i)
	}
	h.mu.Unlock()
	var all []*socket
	for n := range crowd {
		all = append(all, comes(h, alerts.PersonID(fmt.Sprint("v", n)), alerts.Volunteer))
	}
	for _, s := range all {
		if kinds, first := s.waiting(); first != "welcome alarm" || kinds["alarm"] != anyone || kinds["incident"] != 0 {
			t.Fatalf("before any history: %v, first %q", kinds, first)
		}
	}
	i, _ := h.station.Incident(c.raised(anyone))
	h.inbox.put(api.Change{Incident: i, Urgent: true})
	h.applyChanges()
	for paid := 0; paid < crowd; paid += historiesPerTurn {
		h.sendHistories()
	}
	for n, s := range all {
		if kinds, _ := s.waiting(); kinds["alarm"] != anyone+1 || kinds["incident"] != anyone+1 {
			t.Errorf("socket %d in the end: %v, want %d alarms and as many matters", n, kinds, anyone+1)
		}
	}
	if h.historyQueue != nil {
		t.Errorf("%d histories are still owed", len(h.historyQueue))
	}
}

// More alarms may be open than a socket's queue may hold. A new client must get them all: counted against the limit,
// they would close its socket again and again.
func TestADisasterKeepsNobodyOut(t *testing.T) {
	const anyone = maxQueue + 200
	c := newCounty()
	h := stillHub(c)
	for n := range anyone {
		c.raised(n)
	}
	h.mu.Lock()
	for _, i := range h.station.Open() {
		h.trackLocked(i)
	}
	h.mu.Unlock()
	desk := comes(h, "dispatcher", alerts.Dispatcher)
	if kinds, _ := desk.waiting(); kinds["alarm"] != anyone || desk.closing {
		t.Errorf("%v of %d alarms wait, closed %v", kinds, anyone, desk.closing)
	}
}

// No positions are prepared while frames are waiting to be written. Afterwards dispatchers get all positions.
func TestPositionsAreThinnedFirst(t *testing.T) {
	c := newCounty()
	h := stillHub(c)
	desk := comes(h, "dispatcher", alerts.Dispatcher)
	h.sendHistories()
	c.at("xinzhuang").SharePosition("officer", &api.Position{Person: "officer", Point: xinzhuang, At: time.Now()})
	round := func() int {
		h.mu.Lock()
		defer h.mu.Unlock()
		h.sendPositionsLocked()
		kinds, _ := desk.waiting()
		return kinds["positions"]
	}
	if !h.writers.busy() {
		t.Fatal("nobody waits to be written to: this test shows nothing")
	}
	if n := round(); n != 0 {
		t.Errorf("%d frames of positions were made beside what waits", n)
	}
	desk.queue = nil
	for h.writers.busy() {
		h.writers.next()
	}
	if n := round(); n != 1 || !desk.inQueue[otherQueue] && desk.missedPositions {
		t.Errorf("%d frames of positions when nothing waits any more", n)
	}
}

// Too frequent positions are matched with alarms at most twice a second, and the latest one counts.
func TestAFloodOfPositionsIsOneASecond(t *testing.T) {
	c := newCounty()
	h := stillHub(c)
	s := comes(h, "volunteer", alerts.Volunteer)
	far := alerts.Point{Lon: xinzhuang.Lon + 1, Lat: xinzhuang.Lat}
	if _, err := h.setPosition(s, &fix{point: far}); err != nil {
		t.Fatal(err)
	}
	near := xinzhuang
	for range 10 {
		if _, err := h.setPosition(s, &fix{point: far}); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := h.setPosition(s, &fix{point: near}); err != nil {
		t.Fatal(err)
	}
	if later := s.delayedPosition.Load(); *s.position != far || later == nil || later.point != near {
		t.Fatalf("within half a second: at %v, later %v", s.position, later)
	}
	h.mu.Lock()
	h.applyDelayedLocked(s)
	h.mu.Unlock()
	if *s.position != near || s.delayedPosition.Load() != nil {
		t.Errorf("at the next tick: at %v", s.position)
	}
}

func TestSpreadGrowsWithTheCrowd(t *testing.T) {
	for sockets, want := range map[int]int{0: 500, 1000: 500, 10_000: 5000, 100_000: 15_000} {
		if got := reconnectSpread(sockets); got != want {
			t.Errorf("%d sockets come back over %d ms, want %d", sockets, got, want)
		}
	}
}
