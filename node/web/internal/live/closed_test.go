package live

import (
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// closedAlarms records n alarms that were cancelled.
func closedAlarms(st *stubStation, n int) (ids []alerts.IncidentID) {
	st.rules.Moves[alerts.KindCancelled] = st.rules.Moves[alerts.KindRaised]
	for k := range n {
		in := st.raise(k)
		st.record()
		st.put(in, "villager", &alerts.Cancelled{Reason: "误报"})
		st.record()
		ids = append(ids, in)
	}
	return ids
}

func TestHellosBuildAClosedIncidentOnce(t *testing.T) {
	atStation(t, func(t *testing.T, st *stubStation, h *Hub) {
		ids := closedAlarms(st, 20)
		var heard []string
		for _, in := range ids {
			heard = append(heard, fmt.Sprintf(`{"incident":%q,"wave":1}`, in))
		}
		synctest.Wait()
		var built atomic.Int32
		st.looked = func(alerts.IncidentID) { built.Add(1) }
		hello := func(when string, want int) {
			t.Helper()
			synctest.Wait()
			built.Store(0)
			// The cursor says that the device has seen all, so that no history is built.
			fields := fmt.Sprintf(`"heard":[%s],"after":{%q:%q}`, strings.Join(heard, ","), testCell, st.Cursor(testCell))
			connect(t, h, when, fields).count(t, "stood_down", len(ids))
			if got := int(built.Load()); got != want {
				t.Errorf("%s: %d incidents were built, want %d", when, got, want)
			}
		}
		hello("at first", len(ids))
		hello("again", 0)
		changed, _ := st.Incident(ids[0])
		st.watcher(api.Change{Incident: changed, Cursor: st.Cursor(testCell)})
		hello("after one has changed", 1)
		st.watcher(api.Change{ConfigChanged: true})
		hello("under new rules", len(ids))
		time.Sleep(2*time.Minute + Tick)
		hello("after two quiet minutes", len(ids))
	})
}

// A closed incident that is reopened while a hello builds it must not end its new alarm at the next hello.
func TestAnIncidentThatChangesWhileItIsBuiltIsNotKept(t *testing.T) {
	st := newStubStation()
	in, c, built := closedAlarms(st, 1)[0], &closedIncidents{source: st}, 0
	st.looked = func(alerts.IncidentID) {
		if built++; built == 1 {
			c.changed(api.Change{Incident: &alerts.Incident{ID: in}})
		}
	}
	for range 3 {
		c.incident(in)
	}
	if built != 2 {
		t.Errorf("it was built %d times, want twice", built)
	}
}

func TestClosedIncidentsAreBounded(t *testing.T) {
	st := newStubStation()
	c := &closedIncidents{source: st}
	for _, in := range closedAlarms(st, 3*maxNamed) {
		c.incident(in)
	}
	if kept := len(c.recent) + len(c.older); kept != 2*maxNamed {
		t.Errorf("%d are kept, want %d", kept, 2*maxNamed)
	}
}
