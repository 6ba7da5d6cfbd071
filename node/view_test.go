package node

import (
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/node/api"
)

// A station with an empty record has a cursor, too: it is behind every client that was elsewhere.
func TestAnEmptyRecordHasACursor(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		if got, want := m.nodes[xinzhuang].Cursor("yongqing"), (api.Cursor{Epoch: 1}); got != want {
			t.Errorf("it stands at %+v, want %+v", got, want)
		}
	})
}

// A phone sends its waiting actions one straight after the other, and each is checked against the view. If the first is answered
// before the view has it, a busy station refuses the second.
func TestAnActionSeesTheOneBeforeItAtABusyStation(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		id := m.openAlarmAt(xinzhuang, "missing", "search")
		m.net.Isolate(xinzhuang)
		view := m.nodes[xinzhuang].view
		defer view.Watch(func(api.Change) { time.Sleep(20 * time.Millisecond) })()
		view.QueueChange(api.Change{Stations: true})
		synctest.Wait()
		m.act(http.StatusAccepted, xinzhuang, "leader-zhang", id, map[string]any{"kind": "accepted"})
		m.act(http.StatusAccepted, xinzhuang, "leader-zhang", id, map[string]any{"kind": "led", "person": "leader-zhang"})
	})
}
