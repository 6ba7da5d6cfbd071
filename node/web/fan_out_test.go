package web

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// The state of a new alarm waits for its record, and for no longer than withholdFor. The alarm does not wait.
func TestANewAlarmIsShownOnceWhenItsRecordIsQuick(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		p, kiosk := v.connect("xinzhuang", "volunteer", "d1"), v.signIn("xinzhuang", "kiosk")
		v.raise("xinzhuang", kiosk, abduction)
		p.count(t, "alarm", 1)
		v.record()
		time.Sleep(2 * withholdFor)
		recorded := p.count(t, "incident", 1)[0]
		if recorded["incident"].(map[string]any)["provisional"] == true {
			t.Errorf("the only state is %v", recorded)
		}

		v.raise("xinzhuang", kiosk, strings.Replace(abduction, "a1", "a2", 1))
		p.count(t, "alarm", 2)
		time.Sleep(withholdFor)
		late := p.count(t, "incident", 2)[1]
		if late["incident"].(map[string]any)["provisional"] != true || late["cursor"] != recorded["cursor"] {
			t.Errorf("without a record the state is %v, after cursor %v", late, recorded["cursor"])
		}
	})
}

// An alert is answered while the hub is busy. Its maker is told afterwards how it is kept.
func TestAnAnswerDoesNotWaitForTheHub(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		screen, kiosk, h := v.connect("xinzhuang", "kiosk", "k1"), v.signIn("xinzhuang", "kiosk"), v.ports["xinzhuang"].server.hub
		h.mu.Lock()
		taken := v.raise("xinzhuang", kiosk, abduction)
		h.mu.Unlock()
		if f := screen.last(t, "kept"); f["event"] != taken.Event.String() || f["here"] != true {
			t.Errorf("kept %v", f)
		}
	})
}

// gathering connects more volunteers than have a head start, the k-th of them k metres north of the place, and in no order.
func (v *town) gathering() []*phone {
	list := make([]*phone, 2*headStart+1)
	for n := range list {
		k := n * 37 % len(list)
		at := fmt.Sprintf(`"position":{"lon":%f,"lat":%f}`, xinzhuang.Lon, xinzhuang.Lat+float64(k)/111e3)
		list[k] = v.connect("xinzhuang", "volunteer", fmt.Sprint("d", k), at)
	}
	return list
}

// The record of an alarm arrives while the nearest are written. All others get one frame: the alarm with its recorded
// incident. A client of hive.v1 gets the same as two.
func TestACrowdGetsOneFrame(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		earlier := v.connect("xinzhuang", "volunteer", "old", `"position":{"lon":116.5,"lat":39.325}`)
		v.subprotocols = []string{"hive.v2", "hive.v1"}
		phones, h := v.gathering(), v.ports["xinzhuang"].server.hub
		h.mu.Lock()
		v.put(alerts.Event{Station: "xinzhuang", Incident: "11111111-1111-5111-8111-111111111111", Actor: "villager", Body: &alerts.Raised{
			Category: "abduction", Grade: 1, Place: alerts.Place{Point: &xinzhuang}, Source: alerts.FromKiosk, Ring: 1000, Wanted: 3, Card: alerts.Card{What: "x"},
		}})
		changes, early, _, _ := h.inbox.take()
		first := batch{began: time.Now()}
		first.add(h.withholdLocked(changes, early))
		v.record()
		sent := h.fanOutLocked(&first)
		h.mu.Unlock() // the hub's goroutine goes on with the record
		if sent {
			t.Fatal("the alarm went on to the crowd although its record waited")
		}
		time.Sleep(2 * withholdFor)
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
	inTown(t, func(t *testing.T, v *town) {
		v.gathering()
		taken := v.raise("xinzhuang", v.signIn("xinzhuang", "kiosk"), abduction)
		v.record()
		synctest.Wait()
		i, _ := v.at("xinzhuang").Incident(taken.Incident)
		one, h := []api.Change{{Incident: i}}, v.ports["xinzhuang"].server.hub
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
	h := &hub{devices: map[deviceKey]*device{}, tallies: map[waveKey]*tally{}}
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
