package live

import (
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// villages are n stations that are up.
func villages(n int) (list []api.StationInfo) {
	for k := range n {
		list = append(list, api.StationInfo{
			ID: alerts.StationID(fmt.Sprint(131023101000 + k)), Name: fmt.Sprintf("虹光%d村", k), Kind: alerts.Village, Cell: testCell, Township: "韩村镇",
			Place: &alerts.Point{Lon: 116.5, Lat: 39 + float64(k)/1024}, URL: fmt.Sprintf("http://10.0.%d.%d:8080", k/200, k%200),
			Alive: true, SeenAt: time.Now(), Format: 15,
		})
	}
	return list
}

// list sets the other stations, and waits until that was sent.
func (s *stubStation) list(others []api.StationInfo) {
	s.mu.Lock()
	s.others = slices.Clone(others)
	s.mu.Unlock()
	s.watcher(api.Change{Stations: true})
	synctest.Wait()
}

func TestOneChangeAmong400Stations(t *testing.T) {
	atStation(t, func(t *testing.T, st *stubStation, h *Hub) {
		earlier := map[string]*phone{"no subprotocol": connect(t, h, "none", `"duty":true`)}
		for _, name := range []string{"hive.v1", "hive.v2", "hive.v3"} {
			earlier[name] = connect(t, h, name, `"duty":true`, name)
		}
		screen := connect(t, h, "screen", `"duty":true`, "hive.v4", "hive.v3")
		others := villages(399)
		st.list(others)
		st.list(others)
		time.Sleep(time.Second)
		others[200].Alive, others[200].SeenAt = false, time.Now()
		st.list(others)

		for name, p := range earlier {
			p.count(t, "stations_patch", 0)
			last := p.count(t, "stations", 3)[2]
			size, listed := len(encode(last)), len(last["stations"].([]any))
			t.Logf("%s: %d bytes", name, size)
			if listed != 400 || size > 110_000 {
				t.Errorf("%s was sent %d stations in %d bytes", name, listed, size)
			}
		}
		screen.count(t, "stations", 1)
		size := len(encode(screen.count(t, "stations_patch", 1)[0]))
		t.Logf("hive.v4: %d bytes", size)
		if size > 250 {
			t.Errorf("hive.v4 was sent %d bytes", size)
		}
	})
}

func TestAPatchNamesTheStationsThatChanged(t *testing.T) {
	atStation(t, func(t *testing.T, st *stubStation, h *Hub) {
		screen := connect(t, h, "screen", `"duty":true`, "hive.v4")
		all := villages(10)
		moved := slices.Clone(all[1:])
		moved[0].Place = &alerts.Point{Lon: 117, Lat: all[1].Place.Lat}
		for _, others := range [][]api.StationInfo{all[:9], all, all[1:], moved} {
			st.list(others)
		}
		var got []string
		for _, f := range screen.count(t, "stations_patch", 3) {
			for _, step := range f["patch"].([]any) {
				step := step.(map[string]any)
				got = append(got, fmt.Sprint(step["op"], " ", step["path"]))
			}
		}
		want := []string{"add /stations/10", "remove /stations/1", "replace /stations/1/place/lon"}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("(-want +got):\n%s", diff)
		}
	})
}

func TestANewConnectionBeginsWithTheWholeList(t *testing.T) {
	atStation(t, func(t *testing.T, st *stubStation, h *Hub) {
		connect(t, h, "first", `"duty":true`, "hive.v4")
		all := villages(10)
		st.list(all)
		late := connect(t, h, "late", `"duty":true`, "hive.v4")
		st.list(all)
		late.count(t, "stations", 0)
		st.list(all[1:])
		late.count(t, "stations_patch", 0)
		st.list(all[2:])
		late.count(t, "stations", 1)
		late.count(t, "stations_patch", 1)
	})
}

// A kiosk asks whether its box is retired when it is sent the list, which need not have changed.
func TestARetiredBoxSendsTheSameListAgain(t *testing.T) {
	atStation(t, func(t *testing.T, st *stubStation, h *Hub) {
		kiosk := connect(t, h, "kiosk", `"duty":true`, "hive.v4")
		st.list(villages(10))
		st.watcher(api.Change{Stations: true, Retired: true})
		kiosk.count(t, "stations", 2)
	})
}

func TestASlowClientGetsTheWholeListForDroppedPatches(t *testing.T) {
	st := newStubStation()
	h := stillHub(st)
	s := &socket{hub: h, patchesStations: true}
	h.sockets = []*socket{s}
	all := villages(10)
	for gone := range 3 {
		st.others = all[gone:]
		h.sendStationsLocked()
		if gone == 0 {
			s.queue = nil // the client has read the list
		}
	}
	if len(s.queue) != 2 || s.queue[1].f.kind != "stations_patch" {
		t.Fatalf("%d frames wait, want two patches", len(s.queue))
	}
	s.coalesceLocked()
	if len(s.queue) != 1 || s.queue[0].f != h.stations.whole {
		t.Errorf("%d frames wait, the first of type %s; want the latest list alone", len(s.queue), s.queue[0].f.kind)
	}
}
