package live

import (
	"fmt"
	"math"
	"slices"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// A newer change of an incident replaces the older one and takes the later place, so that no cursor overtakes a change
// before it.
func TestInboxKeepsTheLatestAtItsPlace(t *testing.T) {
	b := newInbox()
	at := func(id string, index uint64) api.Change {
		return api.Change{Incident: &alerts.Incident{ID: alerts.IncidentID(id)}, Cursor: api.Cursor{Epoch: 1, Index: index}}
	}
	b.put(api.Change{Event: alerts.Hash{1}, Kept: api.Kept{Here: true}})
	for n := range 1000 {
		b.put(at("x", uint64(2*n)))
		b.put(at("y", uint64(2*n+1)))
	}
	b.put(at("x", 5000))
	b.put(api.Change{Event: alerts.Hash{1}, Kept: api.Kept{Here: true, Recorded: true}})
	b.put(api.Change{Event: alerts.Hash{1}, Refused: &api.Refusal{Event: alerts.Hash{1}}})
	b.put(api.Change{Stations: true})
	if n := len(b.incidents.order); n > 100 {
		t.Errorf("%d tickets wait for two things", n)
	}
	incidents, _, rest, more := b.take()
	if len(incidents) != 2 || incidents[0].Incident.ID != "y" || incidents[1].Cursor.Index != 5000 || more {
		t.Errorf("incidents %+v, more %v", incidents, more)
	}
	if len(rest) != 3 || !rest[0].Kept.Recorded || rest[1].Refused == nil || !rest[2].Stations {
		t.Errorf("rest %+v", rest)
	}
	for n := range batchIncidents + 1 {
		b.put(at(fmt.Sprint(n), 1))
	}
	if incidents, _, _, more = b.take(); len(incidents) != batchIncidents || !more {
		t.Errorf("%d incidents, more %v", len(incidents), more)
	}
}

// Incidents whose alarms may have changed are returned at once, and again in their turn. Statistics come last.
func TestInboxLetsAlarmsThrough(t *testing.T) {
	b := newInbox()
	change := func(id string, urgent bool) api.Change {
		return api.Change{Incident: &alerts.Incident{ID: alerts.IncidentID(id)}, Urgent: urgent}
	}
	b.put(api.Change{ReceiptsOf: "x", Wave: 1})
	b.put(api.Change{Event: alerts.Hash{1}})
	for n := range batchIncidents {
		b.put(change(fmt.Sprint(n), n == 0))
	}
	b.put(change("alarm", true))
	b.put(change("alarm", false)) // a note right after it
	incidents, early, rest, more := b.take()
	if len(incidents) != batchIncidents || len(early) != 1 || early[0].ID != "alarm" || !more {
		t.Errorf("%d incidents, early %v, more %v; want a batch, and the alarm before its turn", len(incidents), early, more)
	}
	if len(rest) != 2 || rest[0].Event.IsZero() || rest[1].ReceiptsOf != "x" {
		t.Errorf("rest %+v: counts come last", rest)
	}
	if incidents, early, _, more = b.take(); len(incidents) != 1 || incidents[0].Incident.ID != "alarm" || len(early) != 0 || more {
		t.Errorf("in its turn: %v, early %v, more %v", incidents, early, more)
	}
}

func TestNearestHearFirstAndSupportBeforeAll(t *testing.T) {
	list := []nearSocket{{metres: 800}, {metres: math.MaxFloat64}, {metres: 20}, {metres: -1}, {metres: 300}}
	slices.SortFunc(list, nearestFirst)
	var got []float64
	for _, d := range list {
		got = append(got, d.metres)
	}
	if want := []float64{-1, 20, 300, 800, math.MaxFloat64}; !slices.Equal(got, want) {
		t.Errorf("order %v, want %v", got, want)
	}
}

// Alarms, stand-downs and receipts are kept; of an incident's states only the last.
func TestShrinkDropsOnlyWhatIsReplaced(t *testing.T) {
	it := func(kind, about, body string) item {
		return item{f: &frame{op: opText, kind: kind, topic: about, body: []byte(body)}}
	}
	s := &socket{queue: []item{
		it("incident", "x", "1"), it("alarm", "", "2"), it("incident", "y", "3"), it("incident", "x", "4"), pingItem, it("stood_down", "", "5"), pingItem,
	}}
	s.coalesceLocked()
	var got string
	for _, q := range s.queue {
		got += string(q.f.body) + q.f.kind[:1] + " "
	}
	if want := "2a 3i 4i 5s p "; got != want {
		t.Errorf("left %q, want %q", got, want)
	}
}

// Lengths at the limits of RFC 6455's three header formats.
func TestFrameHeaders(t *testing.T) {
	for n, want := range map[int][]byte{
		0: {0x81, 0}, 125: {0x81, 125}, 126: {0x81, 126, 0, 126}, 65535: {0x81, 126, 0xff, 0xff}, 65536: {0x81, 127, 0, 0, 0, 0, 0, 1, 0, 0},
	} {
		b := item{f: &frame{op: opText, body: make([]byte, n)}}.appendTo(nil)
		if len(b) != n+len(want) || !slices.Equal(b[:len(want)], want) {
			t.Errorf("length %d: header % x", n, b[:len(want)])
		}
	}
}
