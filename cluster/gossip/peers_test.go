package gossip

import (
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/memberlist"
)

// Every box wrote the whole file within seconds of each new address on any mobile line of the county.
func TestOnlyAddressesOfRelayedStationsWaitToBeSaved(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m, path := newMembers("post", nil), filepath.Join(t.TempDir(), "peers")
		hints := Hints{Name: "box", Cell: "yongqing", Kind: "village", Mesh: "10.0.0.1:9080", Reach: ReachRelayed}
		for _, step := range []struct {
			what   string
			change func()
			pause  time.Duration
			saved  bool
		}{
			{"a new station", func() {}, saveMovesEvery, true},
			{"a new address behind a router", func() { hints.Mesh = "10.0.0.2:9080" }, saveMovesEvery, false},
			{"the same later", func() { time.Sleep(saveMovesEvery) }, saveMovesEvery, true},
			{"nothing new", func() { time.Sleep(saveMovesEvery) }, saveMovesEvery, false},
			{"a new format", func() { hints.Format++ }, saveMovesEvery, true},
			{"a new address, at the close", func() { hints.Mesh = "10.0.0.3:9080" }, 0, true},
			{"it can be dialled", func() { hints.Reach = ReachDirect }, saveMovesEvery, true},
			{"a new address then", func() { hints.Mesh = "10.0.0.4:9080" }, saveMovesEvery, true},
		} {
			step.change()
			meta, err := hints.encode()
			if err != nil {
				t.Fatal(err)
			}
			m.NotifyUpdate(&memberlist.Node{Name: "box", Meta: meta})
			if err := m.save(path, step.pause); err != nil {
				t.Fatal(err)
			}
			if saved := os.Remove(path) == nil; saved != step.saved {
				t.Errorf("%s: saved %t, want %t", step.what, saved, step.saved)
			}
		}
	})
}
