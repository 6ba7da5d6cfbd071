package live

import (
	"fmt"
	"runtime"
	"strings"
	"sync"
	"testing"
	"testing/synctest"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// A station may know an older state of an incident that is migrating between cells than a client saw elsewhere. It
// shows the incident only to clients that saw less.
func TestAMatterThatMovesDoesNotGoBack(t *testing.T) {
	came := &alerts.Incident{ID: "a", Cell: "outer", Log: []alerts.Line{{Provisional: true, Origin: &alerts.Origin{Cell: "inner", Index: 4}}}}
	went := &alerts.Incident{
		ID: "a", Cell: "outer", Migrated: &alerts.Ref{Event: alerts.Hash{1}}, MigratedTo: "inner",
		Log: []alerts.Line{{Entry: alerts.Entry{Epoch: 1, Index: 3, Event: alerts.Event{ID: alerts.Hash{1}}}}},
	}
	at := func(index uint64) api.Cursor { return api.Cursor{Epoch: 1, Index: index} }
	for _, c := range []struct {
		what         string
		inner, outer api.Cursor // the client's cursors; this station is at 2 in each
		shown        *alerts.Incident
		apart        bool
		want         bool
	}{
		{"saw it recorded in the old cell", api.Cursor{Epoch: 1, Index: 2, Seen: 4}, at(1), came, false, true},
		{"saw of the old cell what was before it", at(3), at(1), came, false, false},
		{"saw neither cell", api.Cursor{}, api.Cursor{}, came, false, false},
		{"saw it recorded in the old cell, and comes to a station that follows neither", at(4), at(1), came, true, false},
		{"saw it move, and more of the new cell", at(9), at(3), went, false, true},
		{"saw more of the new cell, and nothing of the incident", at(9), at(2), went, false, false},
		{"saw it move, and no more of the new cell than is here", at(2), at(3), went, false, false},
	} {
		h := Hub{incidents: &stubStation{apart: c.apart, state: &alerts.State{Index: 2}}}
		s := socket{stationBehind: map[alerts.CellID]api.Cursor{}, initialCursors: map[alerts.CellID]api.Cursor{"outer": c.outer}}
		if c.inner != (api.Cursor{}) {
			s.stationBehind["inner"] = c.inner
		}
		if got := h.clientAheadLocked(&s, c.shown); got != c.want {
			t.Errorf("a client that %s: %v, want %v", c.what, got, c.want)
		}
	}
}

// A station catches up with what a client saw elsewhere, while an incident changes. Queued changes are older than what
// the client is shown then, and must not follow it.
func TestWhoIsCaughtUpWithIsNotShownThePast(t *testing.T) {
	atStation(t, func(t *testing.T, st *stubStation, h *Hub) {
		in := st.raise(1)
		st.record()
		synctest.Wait()
		connect(t, h, "d1", `"duty":true`).count(t, "incident", 1)
		before, _ := st.Incident(in)
		st.put(in, "neighbour", &alerts.Responded{Step: alerts.KindAccepted})
		st.record()
		now, _ := st.Incident(in)
		if !api.IncidentCursor(before).Before(api.IncidentCursor(now)) {
			t.Fatal("the incident has not changed: this test shows nothing")
		}
		h.mu.Lock()
		defer h.mu.Unlock()
		s := h.sockets[0]
		s.stationBehind = map[alerts.CellID]api.Cursor{before.Cell: {Epoch: 1}}
		items := h.appendUpdatesLocked(s, h.newStatesLocked([]api.Change{{Incident: before, Cursor: api.IncidentCursor(before)}}), nil)
		if len(items) != 1 || h.frames[in].view != now {
			t.Errorf("%d frames, the last of what is on the record up to %v, want one up to %v", len(items), api.IncidentCursor(h.frames[in].view), api.IncidentCursor(now))
		}
	})
}

// Phones reconnect that have heard hundreds of alarms. Loading each closed incident takes some tenths of a millisecond;
// with the hub locked that would delay everybody's alarms by a second.
func TestOldAlarmsAreLookedUpBesideTheHub(t *testing.T) {
	atStation(t, func(t *testing.T, st *stubStation, h *Hub) {
		var heard []string
		for k := range 20 {
			heard = append(heard, fmt.Sprintf(`{"incident":%q,"wave":1}`, st.raise(k)))
		}
		st.record()
		synctest.Wait() // the hub has loaded the new incidents
		var mu sync.Mutex
		seen, locked := map[alerts.IncidentID]bool{}, 0
		st.looked = func(id alerts.IncidentID) {
			mu.Lock()
			defer mu.Unlock()
			if seen[id] { // in memory now
				return
			}
			seen[id] = true
			for turn := 0; !h.mu.TryLock(); turn++ { // until the lock is free
				if turn == 100_000 {
					locked++
					return
				}
				runtime.Gosched()
			}
			h.mu.Unlock()
		}
		connect(t, h, "d1", `"heard":[`+strings.Join(heard, ",")+`]`).count(t, "welcome", 1)
		if len(seen) != len(heard) || locked > 0 {
			t.Errorf("of %d old alarms %d were looked up, %d of them under the hub's lock", len(heard), len(seen), locked)
		}
	})
}
