package node

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/fleet/rollout"
	"hivemesh/node/release"
)

// older gives the format of each station that has not been upgraded.
//
// Such a station runs today's code and announces that format, as a box does that may still go back to its previous program.
// It shows what a county holds back meanwhile. It cannot show what the released program does with something new, since it
// still reads, judges and serves everything as today. The released programs run in .ci/packaged and cmd/hive/released_test.go.
type older map[string]int

// inOlderCounty is inSmallCounty with some older stations. The post leads unless all three voters are there, so in
// postAndBox, older{post: 15} is an older leader and older{xinzhuang: 15} an older box.
func inOlderCounty(t *testing.T, stations []string, formats older, f func(m *mesh)) {
	inVirtualTime(t, func(t *testing.T) {
		m := newMesh(t)
		m.found(LinksMixed)
		defer m.end()
		m.makeOlder(formats)
		m.startCounty(stations)
		f(m)
	})
}

// makeOlder takes effect when the stations next start. It serves any county, also one of several cells.
func (m *mesh) makeOlder(formats older) {
	m.t.Helper()
	if m.boxes == nil {
		m.boxes = map[string]rollout.Box{}
	}
	for s, format := range formats {
		box := m.boxes[s]
		if box.Spool == "" {
			box.Spool, box.StateFile = release.Spool(m.t.TempDir()), filepath.Join(m.t.TempDir(), "state.json")
		}
		m.boxes[s] = box
		put(m.t, box.StateFile, must(json.Marshal(release.State{Version: "on trial", FromFormat: format, Phase: release.Trial})))
	}
}

// upgrade restarts an older station with today's format, and waits until every running station knows.
func (m *mesh) upgrade(s string) {
	m.t.Helper()
	m.stop(s)
	if err := os.Remove(m.boxes[s].StateFile); err != nil {
		m.t.Fatalf("%s is not older: %v", s, err)
	}
	m.start(s)
	m.eventually(time.Minute, "every station knows that "+s+" is upgraded", func() bool {
		for _, n := range m.nodes {
			if slices.Contains(n.county.OlderStations(alerts.FormatCurrent), alerts.StationID(s)) {
				return false
			}
		}
		return m.settled()
	})
}

func TestACountyWorksWithAStationOfFormat15UntilItIsUpgraded(t *testing.T) {
	for role, s := range map[string]string{"leader": post, "box": xinzhuang} {
		t.Run(role, func(t *testing.T) {
			inOlderCounty(t, postAndBox, older{s: 15}, func(m *mesh) {
				if leader := m.leader(); leader != post {
					m.t.Fatalf("%s leads", leader)
				}
				for at, n := range m.nodes {
					if below := n.county.OlderStations(16); !n.county.Understands(15) || fmt.Sprint(below) != "["+s+"]" {
						m.t.Errorf("%s: format 15 is in use: %v; below 16 are %v", at, n.county.Understands(15), below)
					}
				}

				desk, volunteer := m.screen("disp-li", post, nil), m.screen("vol-lin", xinzhuang, nil)
				id, _, _ := m.raise(xinzhuang, scene("abduction", xinzhuang, "red"))
				desk.hears(id, 5*time.Second)
				volunteer.hears(id, 5*time.Second)
				m.eventually(10*time.Second, "the stations agree", m.agreed)
				m.recordedOnce(id)

				m.upgrade(s)
				for at, n := range m.nodes {
					if !n.county.Understands(16) {
						m.t.Errorf("%s still waits for %v", at, n.county.OlderStations(16))
					}
				}
			})
		})
	}
}
