package node

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/host/config"
)

// A station that is its cell's only voter leads within a second. It is not ready before it has met one of its seeds
// or has searched long enough. Its alarms do not wait.
func TestNotReadyBeforeAnybodyWasMet(t *testing.T) {
	inVirtualTime(t, func(t *testing.T) {
		m := newMesh(t)
		m.found(LinksLAN)
		defer m.end()
		m.votesAlone(post, m.configs[xinzhuang].Mesh)
		m.start(post)
		ready := func() (int, string) {
			status, out := m.call(post, "GET", "/readyz", "", nil)
			return status, fmt.Sprint(out)
		}
		time.Sleep(20 * time.Second)
		if status, said := ready(); status != http.StatusServiceUnavailable || !strings.Contains(said, "has met no other station") || strings.Contains(said, "leader") {
			t.Errorf("before anybody was met: %d %s", status, said)
		}
		dispatcher := m.screen("disp-li", post, nil)
		id, _, _ := m.raise(post, scene("abduction", "xinzhuang", "early"))
		dispatcher.hears(id, time.Second)

		time.Sleep(15 * time.Second)
		if status, said := ready(); status != http.StatusOK || !strings.Contains(said, "has met no other station") {
			t.Errorf("cut off for long: %d %s", status, said)
		}
		m.start(xinzhuang)
		m.eventually(time.Minute, "ready, and no warning once the other is there", func() bool {
			status, said := ready()
			return status == http.StatusOK && !strings.Contains(said, "has met no other")
		})
	})
}

// The first station of a county, whose only seed is itself, waits for nobody.
func TestAFirstStationIsReadyAlone(t *testing.T) {
	inVirtualTime(t, func(t *testing.T) {
		m := newMesh(t)
		m.found(LinksLAN)
		defer m.end()
		m.votesAlone(post, m.configs[post].Mesh)
		m.start(post)
		m.eventually(10*time.Second, "ready", func() bool {
			status, _ := m.call(post, "GET", "/readyz", "", nil)
			return status == http.StatusOK
		})
	})
}

// votesAlone makes a station the only founder of its cell, with one seed.
func (m *mesh) votesAlone(name, seed string) {
	m.t.Helper()
	cfg := m.configs[name]
	cell, err := config.LoadFirstCell(cfg.Dir)
	if err != nil {
		m.t.Fatal(err)
	}
	cell.Founders = []alerts.StationID{alerts.StationID(name)}
	b, err := json.Marshal(cell)
	if err != nil {
		m.t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(cfg.Dir, config.CellFile), b, 0o600); err != nil {
		m.t.Fatal(err)
	}
	cfg.Seeds = []string{seed}
	m.configs[name] = cfg
}
