package node

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/config"
)

// A voter that moved to another cell counts until a station of the cell has its place.
func TestAVoterThatMovesIsReplaced(t *testing.T) {
	inThreeCells(t, func(m *mesh) {
		m.govern("n-post", "/v1/stations/n1/cell", map[string]any{"cell": west})
		m.stopBystanders("e-post", "e1", "e2")
		m.eventually(40*time.Minute, "n2 votes instead of n1", func() bool {
			s, _ := m.nodes["n-post"].peer.Status(home)
			return slices.Contains(s.Voters, "n2") && !slices.Contains(s.Voters, "n1")
		})
		m.eventually(time.Minute, "n1 only reads the home cell", func() bool {
			s, _ := m.nodes["n1"].peer.Status(home)
			return s.Role == "follower" && m.nodes["n1"].peer.OwnCell() == west && m.follow()
		})
		id, _, _ := m.raise("n1", scene("abduction", "n2", "after-the-move"))
		m.homeIs(home, id)
	})
}

// A voter that was off when its cell was sealed returns with an old list of voters. No station votes with it: the
// record stays sealed, and what it signed goes to the successor.
func TestAVoterThatMissedTheSealIsRefused(t *testing.T) {
	inThreeCells(t, func(m *mesh) {
		id, _, _ := m.raise("w1", scene("abduction", "w1", "before-sleep"))
		m.homeIs(west, id)
		if s, _ := m.nodes["w1"].peer.Status(west); !slices.Contains(s.Voters, "w1") {
			t.Fatalf("w1 does not vote in west: %v", s.Voters)
		}
		m.net.Isolate("w1")
		late, _, _ := m.raise("w1", scene("abduction", "w1", "just-before-sleep"))
		m.stop("w1")
		m.govern("n-post", "/v1/cells/west/merge", map[string]any{"into": east})
		sealedAt := func(at string) (index uint64) {
			sealed := false
			m.nodes[at].peer.Read(west, func(s *alerts.State) { _, sealed = s.SealedInto() })
			if s, _ := m.nodes[at].peer.Status(west); sealed {
				index = s.Index
			}
			return index
		}
		m.eventually(time.Minute, "west is sealed", func() bool { return sealedAt("w2") > 0 && sealedAt("w-post") > 0 })
		end := sealedAt("w2")
		// This voter and one other would be two of three; the stations that know of the seal are unreachable.
		two := []string{"w1", "w2"}
		m.net.Heal()
		m.net.Split(two, slices.DeleteFunc(slices.Clone(bigCounty), func(s string) bool { return slices.Contains(two, s) }))
		m.start("w1")
		led := false
		for range 60 {
			time.Sleep(time.Second)
			led = led || m.nodes["w1"].county.Leads(west) || m.nodes["w2"].county.Leads(west)
		}
		if led {
			t.Error("an ended cell has a leader again")
		}
		m.net.Heal()
		m.homeIs(east, id, late)
		m.whole(late, east, map[alerts.Kind]int{alerts.KindRaised: 1})
		for _, s := range []string{"w1", "w2", "w-post"} {
			if at := sealedAt(s); at != end {
				t.Errorf("%s has %d entries of west, which was sealed at %d", s, at, end)
			}
		}
	})
}

// A station leaves while its cell is merged: it has no vote to give up any more.
func TestAStationLeavesWhileItsCellEnds(t *testing.T) {
	inThreeCells(t, func(m *mesh) {
		m.eventually(time.Minute, "w1 votes in west", func() bool {
			s, _ := m.nodes["w1"].peer.Status(west)
			return slices.Contains(s.Voters, "w1")
		})
		m.net.Isolate("w1")
		m.govern("n-post", "/v1/cells/west/merge", map[string]any{"into": east})
		m.eventually(time.Minute, "west is sealed", func() bool {
			sealed := false
			m.nodes["w2"].peer.Read(west, func(s *alerts.State) { _, sealed = s.SealedInto() })
			return sealed
		})
		left := make(chan error, 1)
		go func() { left <- m.nodes["w1"].Leave(m.t.Context()) }()
		time.Sleep(20 * time.Second) // it searches for the others first, then asks who leads west
		m.net.Heal()
		select {
		case err := <-left:
			if err != nil {
				t.Error(err)
			}
		case <-time.After(time.Minute):
			t.Error("a minute later it still waits")
		}
	})
}

// A cell without a post is followed by all posts. When it gets one, the others show its open alarms unchanged, as
// recorded.
func TestAPostThatStopsFollowingACell(t *testing.T) {
	inBigCounty(t, func(m *mesh) {
		m.govern("n-post", "/v1/cells", map[string]any{"cell": west, "townships": []string{"西乡"}})
		m.govern("n-post", "/v1/stations/w-post/cell", map[string]any{"cell": home})
		post := m.nodes["e-post"]
		follows := func() bool { return slices.Contains(post.Cells(), west) }
		m.eventually(time.Minute, "another post follows the cell without one", follows)
		id, _, _ := m.raise("w1", scene("abduction", "w1", "watched"))
		m.homeIs(west, id)
		stop := post.view.Watch(func(c api.Change) {
			if i := c.Incident; i != nil && i.ID == incidentID(id) && (i.Ended != nil || i.Log[0].Provisional && !post.peer.Confirmed(i.First)) {
				t.Errorf("it is shown as over, or not as recorded: %+v", i)
			}
		})
		defer stop()
		m.govern("n-post", "/v1/stations/w-post/cell", map[string]any{"cell": west})
		m.eventually(time.Minute, "the post leaves the cell to its own", func() bool { return !follows() })
		time.Sleep(time.Minute)
		m.eventually(5*time.Second, "it is still open and recorded, once a wave of this moment is", func() bool {
			i, ok := post.Incident(incidentID(id))
			return ok && i.AlarmOpen() && i.KnownRecorded
		})
		// The post asks a follower every ten seconds. Comparisons with random peers would sometimes take longer.
		for k := range 20 {
			id, _, _ := m.raise("w2", scene("fire", "w2", fmt.Sprint("later-", k)))
			m.eventually(11*time.Second, "the post knows that a later alarm is recorded", func() bool {
				i, ok := post.Incident(incidentID(id))
				return ok && post.peer.Confirmed(i.First)
			})
		}
	})
}

// A post that knows a cell's alarm from other stations begins to follow the cell: the alarm stays recorded while the
// record arrives.
func TestAPostThatBeginsToFollowACell(t *testing.T) {
	inThreeCells(t, func(m *mesh) {
		post := m.nodes["e-post"]
		id, _, _ := m.raise("w2", scene("abduction", "w2", "watched"))
		m.homeIs(west, id)
		var first alerts.Hash
		m.eventually(time.Minute, "the post knows that it is recorded", func() bool {
			i, ok := post.Incident(incidentID(id))
			if ok {
				first = i.First
			}
			return ok && i.KnownRecorded && post.peer.Confirmed(first)
		})
		stop := post.view.Watch(func(c api.Change) {
			if i := c.Incident; i != nil && i.ID == incidentID(id) && i.Log[0].Provisional && !i.KnownRecorded {
				t.Errorf("it is shown as not recorded: %+v", i.Log)
			}
		})
		defer stop()
		m.govern("n-post", "/v1/stations/w-post/cell", map[string]any{"cell": home})
		m.eventually(time.Minute, "the post has the cell's record", func() bool {
			i, ok := post.Incident(incidentID(id))
			return ok && slices.Contains(post.Cells(), west) && !i.Log[0].Provisional
		})
		if post.peer.Confirmed(first) {
			t.Error("others are still believed about a record that is here")
		}
	})
}

// A post follows a cell, stops, and follows it again: the old copy of the record must not be shown.
func TestAPostThatFollowsACellOnceMore(t *testing.T) {
	inThreeCells(t, func(m *mesh) {
		post := m.nodes["e-post"]
		follows := func() bool { return slices.Contains(post.Cells(), west) }
		id, _, _ := m.raise("w1", scene("dispute", "w1", "then")) // not an alarm, so stations that do not follow the cell do not get it
		m.homeIs(west, id)
		m.govern("n-post", "/v1/stations/w-post/cell", map[string]any{"cell": home})
		m.eventually(time.Minute, "it follows the cell without a post", func() bool { _, ok := post.Incident(incidentID(id)); return ok && follows() })
		m.govern("n-post", "/v1/stations/w-post/cell", map[string]any{"cell": west})
		m.eventually(time.Minute, "it no longer does", func() bool { return !follows() })
		if status, out := m.do("w-post", "disp-w-post", id, map[string]any{"kind": "note", "words": "settled"}); status != http.StatusAccepted {
			t.Fatalf("note: %d %v", status, out)
		}
		m.eventually(time.Minute, "recorded", m.agree)
		noted := func(i *alerts.Incident) bool {
			return slices.ContainsFunc(i.Log, func(l alerts.Line) bool { return l.Event.Kind == alerts.KindNote })
		}
		stop := post.view.Watch(func(c api.Change) {
			if i := c.Incident; i != nil && i.ID == incidentID(id) && !noted(i) {
				t.Error("it is shown as it was then")
			}
		})
		defer stop()
		m.govern("n-post", "/v1/stations/w-post/cell", map[string]any{"cell": home})
		m.eventually(time.Minute, "it does again", func() bool { i, ok := post.Incident(incidentID(id)); return ok && noted(i) && follows() })
	})
}

// A station that once voted in a cell and left it is restarted: alarms that were open when it left must not sound
// again.
func TestAlarmsOfAFormerCellDoNotSoundAgain(t *testing.T) {
	inThreeCells(t, func(m *mesh) {
		id, _, _ := m.raise("w1", scene("abduction", "w1", "then"))
		m.homeIs(west, id)
		m.govern("n-post", "/v1/stations/w2/cell", map[string]any{"cell": east})
		m.govern("n-post", "/v1/stations/n1/cell", map[string]any{"cell": west}) // a station that can replace it
		m.stopBystanders("n2", "e2")
		m.eventually(40*time.Minute, "it has left the cell", func() bool { return !slices.Contains(m.nodes["w2"].Cells(), west) })
		if status, out := m.do("w-post", "disp-w-post", id, map[string]any{"kind": "resolved", "code": "found_safe", "words": "checked"}); status != http.StatusAccepted {
			t.Fatalf("resolve: %d %v", status, out)
		}
		m.eventually(time.Minute, "recorded", m.agree)
		m.stop("w2")
		if err := os.Remove(filepath.Join(m.configs["w2"].Dir, config.PendingFile)); err != nil { // after weeks nothing of it is pending
			t.Fatal(err)
		}
		m.start("w2")
		if i, ok := m.nodes["w2"].Incident(incidentID(id)); ok && i.AlarmOpen() {
			t.Error("an alarm that is over is open again")
		}
	})
}
