package node

import (
	"fmt"
	"net/http"
	"slices"
	"sync"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/node/api"
)

// work has nearby volunteers answer an incident and a dispatcher grade it.
func (m *mesh) work(id, at string) {
	m.t.Helper()
	m.known(at, id)
	if status, out := m.do(at, "vol-"+at, id, map[string]any{"kind": "accepted"}); status != http.StatusAccepted {
		m.t.Fatalf("accept at %s: %d %v", at, status, out)
	}
}

// whole checks that the record of the incident's cell has these events, each once.
func (m *mesh) whole(id string, cell alerts.CellID, kinds map[alerts.Kind]int) {
	m.t.Helper()
	for name, n := range m.nodes {
		n.peer.Read(cell, func(s *alerts.State) {
			i, ok := s.Incident(incidentID(id))
			if !ok {
				m.t.Errorf("%s: %s does not have %s", name, cell, id)
				return
			}
			have := map[alerts.Kind]int{}
			for _, l := range i.Log {
				if l.Verdict.Accepted() {
					have[l.Event.Kind]++
				}
			}
			for k, want := range kinds {
				if have[k] != want {
					m.t.Errorf("%s: %s has %d %s of %s, want %d", name, cell, have[k], k, id, want)
				}
			}
		})
	}
}

// No station of the new cell is reachable when an incident is transferred: it is worked on in the old cell until all
// of it has arrived. A half-migrated copy must not be sent back to its township's cell.
func TestAnIncidentIsTransferredDuringAPartition(t *testing.T) {
	inThreeCells(t, func(m *mesh) {
		here, across := m.screen("vol-w2", "w2", nil), m.screen("vol-e2", "e2", nil)
		id, _, _ := m.raise("w2", scene("abduction", "w2", "goes-east"))
		here.hears(id, time.Second)
		across.hears(id, time.Second)
		m.work(id, "w2")
		m.homeIs(west, id)
		// No station of the new cell is reachable at the decision.
		for _, e := range []string{"e-post", "e1", "e2"} {
			m.net.Isolate(e)
		}
		if status, out := m.do("w-post", "disp-w-post", id, map[string]any{"kind": "transferred", "to": east, "reason": "已过界"}); status != http.StatusAccepted {
			t.Fatalf("transfer: %d %v", status, out)
		}
		time.Sleep(2 * time.Second)
		m.do("w1", "vol-w1", id, map[string]any{"kind": "clue", "seen": true, "place": map[string]any{"grid": "w1"}, "words": "往东"}) // after the transfer
		time.Sleep(20 * time.Second)
		if i, ok := m.nodes["w1"].Incident(incidentID(id)); !ok || !i.AlarmOpen() || i.Coming() != 1 {
			t.Errorf("while the new cell is out of reach it is shown as %+v", i)
		}
		m.net.Heal()
		m.homeIs(east, id)
		m.whole(id, east, map[alerts.Kind]int{alerts.KindRaised: 1, alerts.KindAccepted: 1, alerts.KindTransferred: 1, alerts.KindClue: 1})
		if status, out := m.do("w2", "vol-w2", id, map[string]any{"kind": "on_scene"}); status != http.StatusAccepted {
			t.Errorf("a deed at a station of the old cell: %d %v", status, out)
		}
		if status, out := m.do("e-post", "disp-e-post", id, map[string]any{"kind": "resolved", "code": "found_safe", "words": "checked"}); status != http.StatusAccepted {
			t.Errorf("the new cell ends it: %d %v", status, out)
		}
		m.homeIs(east, id)
		m.whole(id, east, map[alerts.Kind]int{alerts.KindOnScene: 1, alerts.KindResolved: 1})
		m.eventually(time.Minute, "stood down in the old cell", func() bool {
			here.mu.Lock()
			defer here.mu.Unlock()
			return here.ended[id] == 1
		})
		here.once(id)
		across.once(id)
	})
}

// An incident is transferred and ends there while a station is cut off: people who heard the alarm there are told of
// the end.
func TestAnAlarmThatMovedAndEndedMeanwhile(t *testing.T) {
	inThreeCells(t, func(m *mesh) {
		vol := m.screen("vol-w2", "w2", nil)
		id, _, _ := m.raise("w2", scene("abduction", "w2", "moved-on"))
		vol.hears(id, time.Second)
		m.known("w-post", id)
		m.homeIs(west, id)
		m.net.Isolate("w2")
		if status, out := m.do("w-post", "disp-w-post", id, map[string]any{"kind": "transferred", "to": east, "reason": "已过界"}); status != http.StatusAccepted {
			t.Fatalf("transfer: %d %v", status, out)
		}
		m.eventually(time.Minute, "it is the other cell's", func() bool {
			i, ok := m.nodes["e-post"].Incident(incidentID(id))
			return ok && i.Cell == east && !i.Provisional()
		})
		if status, out := m.do("e-post", "disp-e-post", id, map[string]any{"kind": "stood_down", "reason": "找到"}); status != http.StatusAccepted {
			t.Fatalf("stand down: %d %v", status, out)
		}
		time.Sleep(time.Minute)
		m.net.Heal()
		m.eventually(time.Minute, "told that it is over", func() bool {
			vol.mu.Lock()
			defer vol.mu.Unlock()
			return vol.ended[id] == 1
		})
	})
}

// The old record contains the transfer and late events, so that stations that only see the old cell can continue.
func TestALatecomerToTheOldCellIsForwarded(t *testing.T) {
	inThreeCells(t, func(m *mesh) {
		id, _, _ := m.raise("w2", scene("abduction", "w2", "late"))
		m.homeIs(west, id)
		m.net.Isolate("w1")
		m.do("w-post", "disp-w-post", id, map[string]any{"kind": "transferred", "to": east})
		m.homeIsBut(east, "w1", id)
		if status, out := m.do("w1", "vol-w1", id, map[string]any{"kind": "accepted"}); status != http.StatusAccepted {
			t.Fatalf("a deed while cut off: %d %v", status, out)
		}
		m.net.Heal()
		m.homeIs(east, id)
		m.whole(id, east, map[alerts.Kind]int{alerts.KindAccepted: 1})
		forwarded := 0
		m.nodes["w1"].peer.Read(west, func(s *alerts.State) {
			i, _ := s.Incident(incidentID(id))
			for _, l := range i.Log {
				if l.Verdict.Code == alerts.Forwarded {
					forwarded++
				}
			}
		})
		if forwarded != 1 {
			t.Errorf("the old cell forwarded %d events, want the one", forwarded)
		}
	})
}

// homeIsBut is homeIs for all but one station, which is cut off.
func (m *mesh) homeIsBut(want alerts.CellID, but string, ids ...string) {
	m.t.Helper()
	n := m.nodes[but]
	delete(m.nodes, but)
	m.homeIs(want, ids...)
	m.nodes[but] = n
}

// A township changes its cell while alerts are raised and its leader dies: each alert sounds once and is complete in
// one record.
func TestATownshipMovesWhileAlertsFlowAndTheLeaderDies(t *testing.T) {
	inThreeCells(t, func(m *mesh) {
		leader := m.leaderOf(west)
		at := map[string]string{"w-post": "w1", "w1": "w2", "w2": "w1"}[leader] // a live station of the township
		screen := m.screen("vol-"+at, at, nil)
		var ids []string
		for k := range 40 {
			id, _, _ := m.raise([]string{at, "e2", "n1"}[k%3], scene("abduction", at, fmt.Sprint("move-", k)))
			ids = append(ids, id)
			switch k {
			case 10:
				m.govern("n-post", "/v1/cells", map[string]any{"cell": east, "townships": []string{"西乡"}})
			case 12:
				m.net.Isolate(leader)
			}
			time.Sleep(200 * time.Millisecond)
		}
		for _, id := range ids {
			screen.hears(id, 10*time.Second)
		}
		time.Sleep(time.Minute)
		m.net.Heal()
		m.homeIs(east, ids...)
		for _, id := range ids {
			m.whole(id, east, map[alerts.Kind]int{alerts.KindRaised: 1})
			screen.onceAWave(id)
		}
	})
}

func (m *mesh) leaderOf(cell alerts.CellID) string {
	m.t.Helper()
	for name, n := range m.nodes {
		if n.county.Leads(cell) {
			return name
		}
	}
	m.t.Fatal("no leader of ", cell)
	return ""
}

// Several stations may seal a merged cell at the same moment: one seal counts, and the others must not stay pending.
func TestCellsSplitAndMerge(t *testing.T) {
	inBigCounty(t, func(m *mesh) {
		var ids, westIDs []string
		for k, at := range []string{"w1", "w2", "e1", "n1"} {
			id, _, _ := m.raise(at, scene("abduction", at, fmt.Sprint("before-", k)))
			ids = append(ids, id)
		}
		m.homeIs(home, ids...)
		m.work(ids[0], "w1")
		// A split: the township's open incidents are migrated.
		m.govern("n-post", "/v1/cells", map[string]any{"cell": west, "townships": []string{"西乡"}})
		westIDs = slices.Clip(ids[:2])
		m.homeIs(west, westIDs...)
		m.homeIs(home, ids[2:]...)
		m.whole(ids[0], west, map[alerts.Kind]int{alerts.KindRaised: 1, alerts.KindAccepted: 1})
		m.govern("n-post", "/v1/cells", map[string]any{"cell": east, "townships": []string{"东乡"}})
		m.homeIs(east, ids[2])
		// A merge: everything is migrated, the record is sealed, and late events follow.
		m.net.Isolate("w1")
		late, _, _ := m.raise("w1", scene("abduction", "w1", "while-away"))
		m.govern("n-post", "/v1/cells/west/merge", map[string]any{"into": east})
		m.homeIsBut(east, "w1", westIDs...)
		m.eventually(time.Minute, "west is sealed", func() bool {
			sealed := false
			m.nodes["w2"].peer.Read(west, func(s *alerts.State) { _, sealed = s.SealedInto() })
			return sealed
		})
		m.net.Heal()
		m.homeIs(east, append(westIDs, late, ids[2])...)
		m.whole(late, east, map[alerts.Kind]int{alerts.KindRaised: 1})
		m.whole(ids[0], east, map[alerts.Kind]int{alerts.KindRaised: 1, alerts.KindAccepted: 1})
		m.eventually(time.Minute, "everybody follows what is left", m.follow)
		// It works after restarts, too.
		for _, s := range []string{"w-post", "e-post", "w1"} {
			m.stop(s)
			m.start(s)
		}
		again, _, _ := m.raise("w2", scene("abduction", "w2", "after"))
		m.homeIs(east, again)
		m.homeIs(home, ids[3])
	})
}

// A post's disk hangs while an incident is raised and ended and its cell is merged: what the post still has as not
// kept is in the sealed record and must not be recorded again.
func TestAnEndedIncidentStaysInTheSealedRecord(t *testing.T) {
	inThreeCells(t, func(m *mesh) {
		m.bad["w-post"].Hang(func(op disk.Op) bool { return op.Store == "record" && op.Cell == string(west) })
		id, _, _ := m.raise("w1", scene("abduction", "w1", "over"))
		if status, out := m.do("w-post", "disp-w-post", id, map[string]any{"kind": "resolved", "code": "found_safe", "words": "checked"}); status != http.StatusAccepted {
			t.Fatalf("resolve: %d %v", status, out)
		}
		m.eventually(time.Minute, "it has ended", func() bool {
			ended := false
			m.nodes["w-post"].peer.Read(west, func(s *alerts.State) {
				i, known := s.Incident(incidentID(id))
				ended = known && i.Status.Closed()
			})
			return ended
		})
		m.govern("n-post", "/v1/cells/west/merge", map[string]any{"into": east})
		m.eventually(time.Minute, "west is sealed", func() bool {
			sealed := false
			m.nodes["w-post"].peer.Read(west, func(s *alerts.State) { _, sealed = s.SealedInto() })
			return sealed
		})
		time.Sleep(time.Minute)
		m.bad["w-post"].Heal()
		m.eventually(time.Minute, "nothing is pending", m.agree)
		m.nodes["e1"].peer.Read(east, func(s *alerts.State) {
			if _, again := s.Incident(incidentID(id)); again {
				t.Error("what was over is on the record of the other cell as well")
			}
		})
	})
}

// A decision about the county counts only when it is recorded: an isolated post cannot create a cell of its own.
func TestADecisionOnTheCountyCountsOnceItIsRecorded(t *testing.T) {
	inBigCounty(t, func(m *mesh) {
		m.net.Isolate("n-post")
		token := m.signIn("n-post", map[string]any{"person": "chief"})
		change := map[string]any{"cell": west, "townships": []string{"西乡"}, "stations": []string{"n-post"}}
		status, out := m.call("n-post", "POST", "/v1/cells", token, change)
		if kept, _ := out["kept"].(map[string]any); status != http.StatusAccepted || kept["recorded"] == true {
			t.Fatalf("a decision that nobody can record now: %d %v", status, out)
		}
		for range 30 {
			if n := m.nodes["n-post"]; n.peer.OwnCell() != home || len(n.Cells()) != 1 {
				t.Fatalf("what is not recorded counts: n-post works for %s and follows %v", n.peer.OwnCell(), n.Cells())
			}
			time.Sleep(time.Second)
		}
		m.net.Heal()
		m.eventually(time.Minute, "what is recorded counts, everywhere", func() bool {
			return m.nodes["w1"].peer.OwnCell() == west && m.nodes["n-post"].peer.OwnCell() == west && m.follow()
		})
	})
}

// Two stations with different versions of the directory take the same alert. It must end as one incident in one
// cell's record, and sound once.
func TestOneAlertIntoTwoCellsBecomesOneIncident(t *testing.T) {
	inBigCounty(t, func(m *mesh) {
		m.net.Isolate("w1") // it has the old directory
		m.govern("n-post", "/v1/cells", map[string]any{"cell": west, "townships": []string{"西乡"}})
		m.eventually(time.Minute, "west works", func() bool { return m.nodes["w2"].county.Leader(west) != "" })
		here, there := m.screen("vol-w1", "w1", nil), m.screen("vol-w2", "w2", []float64{116.52, 39.30})
		alert := scene("abduction", "w1", "twice")
		var ids []string
		for _, at := range []string{"w1", "w2"} {
			status, out := m.call(at, "POST", "/v1/alerts", m.signIn(at, map[string]any{"person": "disp-n1"}), alert)
			if status != http.StatusAccepted {
				t.Fatalf("raise at %s: %d %v", at, status, out)
			}
			ids = append(ids, out["incident"].(string))
		}
		id := ids[0]
		if ids[1] != id {
			t.Fatalf("the same alert is %s at one station and %s at the other", id, ids[1])
		}
		here.hears(id, time.Second)
		there.hears(id, time.Second)
		if at, _ := m.nodes["w1"].Incident(incidentID(id)); at.Cell != home {
			t.Fatalf("w1 raised it for %s: it knew of the change", at.Cell)
		}
		m.work(id, "w1") // for the old cell, too
		m.net.Heal()
		m.homeIs(west, id)
		m.whole(id, west, map[alerts.Kind]int{alerts.KindRaised: 1, alerts.KindAccepted: 1})
		if status, out := m.do("w-post", "disp-w-post", id, map[string]any{"kind": "resolved", "code": "found_safe", "words": "checked"}); status != http.StatusAccepted {
			t.Fatalf("resolve: %d %v", status, out)
		}
		m.homeIs(west, id)
		here.once(id)
		there.once(id)
	})
}

// An incident shown as recorded is not shown as provisional again during a migration.
func TestARecordedIncidentStaysRecordedDuringMigration(t *testing.T) {
	inThreeCells(t, func(m *mesh) {
		id, _, _ := m.raise("w2", scene("abduction", "w2", "on-its-way"))
		m.work(id, "w2")
		m.homeIs(west, id)
		var mu sync.Mutex
		for _, name := range []string{"centre", "w-post", "e-post"} {
			most, n := 0, m.nodes[name]
			stop := n.Watch(func(c api.Change) {
				if c.Incident == nil || c.Incident.ID != incidentID(id) || !slices.Contains(n.Cells(), c.Incident.Cell) {
					return
				}
				recorded := 0
				for _, l := range c.Incident.Log {
					if !l.Provisional {
						recorded++
					}
				}
				mu.Lock()
				defer mu.Unlock()
				if recorded < most {
					t.Errorf("%s showed %d recorded lines, and then %d, of %s", name, most, recorded, c.Incident.Cell)
				}
				most = max(most, recorded)
			})
			defer stop()
		}
		m.govern("n-post", "/v1/cells/west/merge", map[string]any{"into": east})
		m.homeIs(east, id)
	})
}

// A transferred incident stays in the fold when it is archived, so a report merged into it waited for its archiving for ever.
func TestAReportMergedIntoATransferredIncidentIsArchived(t *testing.T) {
	inThreeCells(t, func(m *mesh) {
		decide := func(post, id string, body map[string]any) {
			m.known(post, id)
			if status, out := m.do(post, "disp-"+post, id, body); status != http.StatusAccepted {
				m.t.Fatalf("%v: %d %v", body, status, out)
			}
			time.Sleep(2 * time.Second)
		}
		first, _, _ := m.raise("w2", scene("fire", "w2", "first"))
		second, _, _ := m.raise("e2", scene("fire", "e2", "second"))
		decide("w-post", first, map[string]any{"kind": "transferred", "to": east, "reason": "已过界"})
		m.homeIs(east, first)
		decide("e-post", second, map[string]any{"kind": "merged", "into": first})
		decide("e-post", first, map[string]any{"kind": "cancelled", "reason": "误报"})
		decide("e-post", first, map[string]any{"kind": "archived"})
		time.Sleep(130 * time.Second)
		m.nodes["e-post"].peer.Read(east, func(s *alerts.State) {
			if _, gone := s.Archived(incidentID(second)); !gone {
				m.t.Error("the merged report is not archived")
			}
		})
	})
}
