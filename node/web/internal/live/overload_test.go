package live

import (
	"fmt"
	"net"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/session"
)

// comes connects a person and sends a hello.
func comes(h *Hub, person alerts.PersonID, role alerts.Role) *socket {
	w := &session.Principal{HomeStation: "xinzhuang", Expires: time.Now().Add(time.Hour)}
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

// After a power cut everybody gets the open alarms before anybody gets history. Changes in between are sent once, with
// the history.
func TestAllComeBackAtOnce(t *testing.T) {
	const crowd = 3 * historiesPerTurn
	st := newStubStation()
	h := stillHub(st)
	const anyone = 5
	for n := range anyone {
		st.raise(n)
	}
	h.mu.Lock()
	for _, i := range h.incidents.Open() {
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
	i, _ := h.incidents.Incident(st.raise(anyone))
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
	const anyone = MaxQueue + 200
	st := newStubStation()
	h := stillHub(st)
	for n := range anyone {
		st.raise(n)
	}
	h.mu.Lock()
	for _, i := range h.incidents.Open() {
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
	st := newStubStation()
	h := stillHub(st)
	desk := comes(h, "dispatcher", alerts.Dispatcher)
	h.sendHistories()
	st.SharePosition("officer", &api.Position{Person: "officer", Point: village, At: time.Now()})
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
	st := newStubStation()
	h := stillHub(st)
	s := comes(h, "volunteer", alerts.Volunteer)
	far := alerts.Point{Lon: village.Lon + 1, Lat: village.Lat}
	if _, err := h.setPosition(s, &fix{point: far}); err != nil {
		t.Fatal(err)
	}
	near := village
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

// Frequent changes of duty are matched with alarms at most twice a second, and the latest one counts.
func TestAFloodOfDutyIsOneASecond(t *testing.T) {
	st := newStubStation()
	h := stillHub(st)
	s := comes(h, "volunteer", alerts.Volunteer)
	h.setDuty(s, false)
	for range 10 {
		h.setDuty(s, true)
		h.setDuty(s, false)
	}
	h.setDuty(s, true)
	if s.duty || s.delayedDuty.Load() == nil {
		t.Fatalf("within half a second: on duty %v", s.duty)
	}
	h.mu.Lock()
	h.applyDelayedLocked(s)
	h.mu.Unlock()
	if !s.duty || s.delayedDuty.Load() != nil {
		t.Errorf("at the next tick: on duty %v", s.duty)
	}
}

type swallow struct{ net.Conn }

func (swallow) Write(b []byte) (int, error) { return len(b), nil }

func (swallow) Close() error { return nil }

func (swallow) SetReadDeadline(time.Time) error { return nil }

func (swallow) SetWriteDeadline(time.Time) error { return nil }
