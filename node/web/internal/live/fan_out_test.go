package live

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/numbers"
	"hivemesh/node/web/internal/session"
)

// The record of an alarm arrives while the nearest are written. All others get one frame: the alarm with its recorded
// incident. A client of hive.v1 gets the same as two.
func TestACrowdGetsOneFrame(t *testing.T) {
	atStation(t, func(t *testing.T, st *stubStation, h *Hub) {
		earlier := connect(t, h, "old", `"position":{"lon":116.5,"lat":39.325}`, "hive.v1")
		phones := gathering(t, h)
		h.mu.Lock()
		st.raise(1)
		changes, early, _, _ := h.inbox.take()
		first := batch{began: time.Now()}
		first.add(h.withholdLocked(changes, early))
		st.record()
		sent := h.fanOutLocked(&first)
		h.mu.Unlock() // the hub's goroutine goes on with the record
		if sent {
			t.Fatal("the alarm went on to the crowd although its record waited")
		}
		time.Sleep(2 * WithholdFor)
		state := earlier.count(t, "incident", 1)[0]
		if alarm := earlier.count(t, "alarm", 1)[0]; alarm["state"] != nil {
			t.Errorf("hive.v1 was sent %v", alarm)
		}
		for k, p := range phones {
			alarm := p.count(t, "alarm", 1)[0]
			if k < headStart {
				if p.count(t, "incident", 1); alarm["provisional"] != true {
					t.Errorf("number %d waited for the record", k)
				}
				continue
			}
			p.count(t, "incident", 0)
			if got, want := encode(alarm["state"]), encode(state); string(got) != string(want) || alarm["distance"] != float64(k) {
				t.Errorf("number %d: %v m away, with state\n%s, want\n%s", k, alarm["distance"], got, want)
			}
		}
	})
}

// Changes that keep coming put off a crowd's alarm by giveWayFor at most, and a batch stays small enough for the sockets' queues.
func TestAFanOutStopsGivingWay(t *testing.T) {
	atStation(t, func(t *testing.T, st *stubStation, h *Hub) {
		gathering(t, h)
		in := st.raise(1)
		st.record()
		synctest.Wait()
		i, _ := st.Incident(in)
		one := []api.Change{{Incident: i}}
		h.mu.Lock()
		defer h.mu.Unlock()
		h.inbox.put(one[0]) // nobody is woken for it
		for name, c := range map[string]struct {
			batch batch
			sent  bool
		}{
			"new":  {batch{changes: one, began: time.Now()}, false},
			"old":  {batch{changes: one, began: time.Now().Add(-giveWayFor)}, true},
			"full": {batch{changes: slices.Repeat(one, giveWayBelow), began: time.Now()}, true},
		} {
			if sent := h.fanOutLocked(&c.batch); sent != c.sent {
				t.Errorf("a %s batch was sent to all: %t", name, sent)
			}
		}
	})
}

// An alarm takes its incident's frame along only if that overtakes no other frame with a cursor.
func TestJoinedFramesKeepTheOrderOfCursors(t *testing.T) {
	alarm := func(in string) item {
		return item{&frame{op: opText, priority: priorityOf("alarm"), alarmOf: in, body: []byte(`{"alarm":"` + in + `"`)}, "}"}
	}
	state := func(in string) item {
		return item{&frame{op: opText, priority: priorityOf("incident"), topic: in, body: []byte(`{"is":"` + in + `"`)}, "}"}
	}
	for _, c := range []struct {
		queue []item
		want  []string
	}{
		{[]item{alarm("a"), alarm("b"), state("a"), state("b")}, []string{`{"alarm":"a","state":{"is":"a"}}`, `{"alarm":"b","state":{"is":"b"}}`}},
		{[]item{alarm("a"), alarm("b"), state("b"), state("a")}, []string{`{"alarm":"a"}`, `{"alarm":"b","state":{"is":"b"}}`, `{"is":"a"}`}},
		{[]item{alarm("a"), state("x"), state("a")}, []string{`{"alarm":"a"}`, `{"is":"x"}`, `{"is":"a"}`}},
		{[]item{alarm("a")}, []string{`{"alarm":"a"}`}},
	} {
		var got []string
		for b := (&socket{joins: true}).appendFrames(nil, c.queue); len(b) > 0; b = b[2+b[1]:] {
			if got = append(got, string(b[2:2+b[1]])); !json.Valid(b[2 : 2+b[1]]) {
				t.Errorf("no JSON: %s", b[2:2+b[1]])
			}
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("written %v, want %v", got, c.want)
		}
	}
}

// A new device gets the number of one that was dropped, and none of its receipts.
func TestADeviceIsNotCountedAsAnother(t *testing.T) {
	h := &Hub{devices: map[deviceKey]*device{}, tallies: map[waveKey]*tally{}}
	gone, counted := h.deviceLocked(deviceKey{device: "gone"}), h.deviceLocked(deviceKey{device: "counted"})
	wave := h.tallyLocked("a", 1)
	wave.add(counted, markSent, false)
	h.sweepDevicesLocked()
	second, third := h.deviceLocked(deviceKey{device: "second"}), h.deviceLocked(deviceKey{device: "third"})
	for _, d := range []*device{second, third, h.deviceLocked(deviceKey{device: "counted"})} {
		wave.add(d, markSent, false)
	}
	if second.number != gone.number || wave.n.Sent != 3 {
		t.Errorf("number %d after %d was dropped; sent to %d devices, want 3", second.number, gone.number, wave.n.Sent)
	}
}

// BenchmarkFan measures one change of an incident for 10,000 sockets, without the kernel.
func BenchmarkFan(b *testing.B) {
	st := newStubStation()
	h := New(st.config())
	defer h.Close()
	const n = 10_000
	h.mu.Lock()
	for k := range n {
		w := &session.Principal{HomeStation: "xinzhuang", Expires: time.Now().Add(time.Hour)}
		w.Person, w.Roles, w.Station = alerts.PersonID(fmt.Sprint("p", k)), []alerts.Role{alerts.Volunteer}, "xinzhuang"
		near := alerts.Point{Lon: village.Lon + float64(k)*1e-6, Lat: village.Lat}
		sock := &socket{hub: h, conn: swallow{}, who: w, deviceName: fmt.Sprint("d", k), position: &near, duty: true}
		sock.lastRead.Store(time.Now().UnixMilli())
		h.attachLocked(sock)
	}
	h.mu.Unlock()
	b.ResetTimer()
	for k := 0; b.Loop(); k++ {
		st.raise(k)
		h.applyChanges()
	}
	b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N)/n, "ns/socket")
}

func TestAFrameWithManyNumbersIsToldOfWhenItGoesToTheStaff(t *testing.T) {
	st := newStubStation()
	st.rules.Moves[alerts.KindNote] = st.rules.Moves[alerts.KindRaised]
	h, in, told := stillHub(st), st.raise(1), map[alerts.PersonID]int{}
	h.gave = func(to alerts.PersonID, found []uint64) { told[to] = len(found) }
	for n := 1; n <= numbers.Many; n++ {
		if len(told) > 0 {
			t.Fatalf("told of %v", told)
		}
		st.put(in, "villager", &alerts.Note{Words: fmt.Sprint("请打 ", 13700000100+n)})
		st.record()
		for person, role := range map[alerts.PersonID]alerts.Role{"desk": alerts.Dispatcher, "villager": alerts.Volunteer} {
			s := &socket{who: &session.Principal{Listener: alerts.Listener{Subject: alerts.Subject{Person: person, Roles: []alerts.Role{role}}}}}
			h.appendIncidentLocked(s, newState{encoded: h.encodedLocked(st.views[in])}, nil)
		}
	}
	if len(told) != 1 || told["desk"] != numbers.Many {
		t.Errorf("told of %v", told)
	}
}
