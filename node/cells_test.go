package node

import (
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/configs"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/config"
)

// A county of ten stations in three townships and a centre. West and east touch: w2 and e2 are 860 m apart.
const (
	home, west, east = alerts.CellID("yongqing"), alerts.CellID("west"), alerts.CellID("east")

	bigStations = `name: yongqing
title: 永清县
note: invented
cells: [yongqing]
stations:
  - {id: centre, name: 县指挥中心, kind: county_centre, cell: yongqing, township: 北乡, place: {lon: 116.50, lat: 39.40}}
  - {id: n-post, name: 北乡派出所, kind: police_post, cell: yongqing, township: 北乡, place: {lon: 116.51, lat: 39.40}}
  - {id: n1, name: 北一, kind: village, cell: yongqing, township: 北乡, place: {lon: 116.52, lat: 39.40}}
  - {id: n2, name: 北二, kind: village, cell: yongqing, township: 北乡, place: {lon: 116.53, lat: 39.40}}
  - {id: w-post, name: 西乡派出所, kind: police_post, cell: yongqing, township: 西乡, place: {lon: 116.50, lat: 39.30}}
  - {id: w1, name: 西一, kind: village, cell: yongqing, township: 西乡, place: {lon: 116.52, lat: 39.30}}
  - {id: w2, name: 西二, kind: village, cell: yongqing, township: 西乡, place: {lon: 116.545, lat: 39.30}}
  - {id: e-post, name: 东乡派出所, kind: police_post, cell: yongqing, township: 东乡, place: {lon: 116.60, lat: 39.30}}
  - {id: e1, name: 东一, kind: village, cell: yongqing, township: 东乡, place: {lon: 116.58, lat: 39.30}}
  - {id: e2, name: 东二, kind: village, cell: yongqing, township: 东乡, place: {lon: 116.555, lat: 39.30}}
`
)

var bigCounty = strings.Fields("centre n-post n1 n2 w-post w1 w2 e-post e1 e2")

// bigData is the county's data: a grid around each station, two people at each, and an admin.
func bigData() []byte {
	var b strings.Builder
	b.WriteString(bigStations + "grids:\n")
	for _, line := range strings.Split(bigStations, "\n") {
		if rest, ok := strings.CutPrefix(line, "  - {id: "); ok {
			id, rest, _ := strings.Cut(rest, ",")
			_, rest, _ = strings.Cut(rest, "township")
			fmt.Fprintf(&b, "  - {id: %s, name: %s, township%s\n", id, id, strings.TrimSuffix(rest, "}")+", radius: 300}")
		}
	}
	b.WriteString("people:\n  - {id: chief, name: 局长, roles: [admin], home: n-post}\n")
	for _, s := range bigCounty {
		fmt.Fprintf(&b, "  - {id: disp-%s, name: 调度, roles: [dispatcher], home: %s}\n  - {id: vol-%s, name: 志愿, roles: [volunteer], home: %s}\n", s, s, s, s)
	}
	return []byte(b.String())
}

// inBigCounty runs f with the ten stations up, all in the home cell still. changes are made before they start.
func inBigCounty(t *testing.T, f func(m *mesh), changes ...func(m *mesh)) {
	longTier(t)
	inVirtualTime(t, func(t *testing.T) {
		m := newMesh(t)
		made, err := MakeCounty(t.TempDir(), 8080, Tables{County: bigData(), Rules: configs.Rules})
		if err != nil {
			t.Fatal(err)
		}
		seed := m.net.Host(bigCounty[0]).Addr(7000)
		for _, cfg := range made {
			name := filepath.Base(cfg.Dir)
			host := m.net.Host(name)
			cfg.HTTP, cfg.Mesh, cfg.Seeds = host.Addr(80), host.Addr(7000), []string{seed}
			cfg.County, cfg.Links = filepath.Join(cfg.Dir, config.CountyFile), LinksMixed
			m.configs[name] = cfg
		}
		defer m.end()
		for _, change := range changes {
			change(m)
		}
		for _, s := range bigCounty {
			m.start(s)
		}
		m.eventually(30*time.Second, "every station follows a leader", m.settled)
		f(m)
	})
}

// inThreeCells runs f when west and east are cells of their own.
func inThreeCells(t *testing.T, f func(m *mesh), changes ...func(m *mesh)) {
	inBigCounty(t, func(m *mesh) {
		m.govern("n-post", "/v1/cells", map[string]any{"cell": west, "townships": []string{"西乡"}})
		m.govern("n-post", "/v1/cells", map[string]any{"cell": east, "townships": []string{"东乡"}})
		m.eventually(30*time.Second, "three cells work", func() bool { return m.settled() && m.follow() })
		f(m)
	}, changes...)
}

// govern makes a decision about the county as its admin and waits until it is recorded.
func (m *mesh) govern(at, path string, body map[string]any) {
	m.t.Helper()
	token := m.signIn(at, map[string]any{"person": "chief"})
	status, out := m.call(at, "POST", path, token, body)
	if status != http.StatusAccepted {
		m.t.Fatalf("%s %v: %d %v", path, body, status, out)
	}
	event := out["event"].(string)
	m.eventually(20*time.Second, path+" is recorded", func() bool {
		_, out := m.call(at, "GET", "/v1/events/"+event, token, nil)
		kept, _ := out["kept"].(map[string]any)
		return kept["recorded"] == true
	})
}

// follow: every running station follows the cells that the directory gives it, with a leader for each.
func (m *mesh) follow() bool {
	for _, n := range m.nodes {
		want := map[alerts.CellID]bool{home: true, n.peer.OwnCell(): true}
		if n.identity.Kind == alerts.CountyOffice {
			for _, c := range n.CellViews() {
				want[c.Cell] = true
			}
		}
		for _, c := range n.CellViews() {
			if c.Into != "" && n.peer.Directory().CurrentCell(c.Cell) == n.peer.OwnCell() {
				want[c.Cell] = true
			}
		}
		if got := n.Cells(); len(got) != len(want) {
			return false
		}
	}
	return true
}

// where returns the one cell that owns the incident by the records of all running stations, or "" if none or several
// do.
func (m *mesh) where(id string) alerts.CellID {
	homes := map[alerts.CellID]bool{}
	for _, n := range m.nodes {
		for _, cell := range n.Cells() {
			n.peer.Read(cell, func(s *alerts.State) {
				if i, ok := s.Incident(incidentID(id)); ok && i.Migrated == nil {
					homes[cell] = true
				}
			})
		}
	}
	if len(homes) != 1 {
		return ""
	}
	for cell := range homes {
		return cell
	}
	return ""
}

// agree: no running station has pending events or incidents in migration, and all copies of a cell's record are
// equal.
func (m *mesh) agree() bool {
	heads := map[alerts.CellID]string{}
	for _, n := range m.nodes {
		for _, cell := range n.Cells() {
			underway := 0
			n.peer.Read(cell, func(s *alerts.State) { underway = len(s.MigrationPending()) })
			if underway > 0 {
				return false
			}
		}
		for _, c := range n.Mesh().Cells {
			if c.Role == api.Arriving {
				return false
			}
			head := fmt.Sprint(c.Index, c.Chain, n.CellState(c.Cell).Hash())
			if c.Pending > 0 || heads[c.Cell] != "" && heads[c.Cell] != head {
				return false
			}
			heads[c.Cell] = head
		}
	}
	return true
}

// homeIs waits until the incidents are owned by one cell in all records.
func (m *mesh) homeIs(want alerts.CellID, ids ...string) {
	m.t.Helper()
	defer func() {
		if m.t.Failed() {
			m.report(ids)
		}
	}()
	m.eventually(2*time.Minute, fmt.Sprint(len(ids), " matters are ", want, "'s, everywhere alike"), func() bool {
		for _, id := range ids {
			if m.where(id) != want {
				return false
			}
		}
		return m.agree()
	})
	for name, n := range m.nodes {
		within := time.Minute
		if slices.Contains(n.Cells(), want) {
			within = time.Second // it has the record, and must not need a later event to show it
		}
		for _, id := range ids {
			m.eventually(within, name+" shows "+id+" as "+string(want)+"'s", func() bool {
				i, ok := n.Incident(incidentID(id))
				return !ok || i.Cell == want
			})
		}
	}
}

// Two of three stations of a township are off: the third does not found the cell alone.
func TestACellIsNotBegunByTooFew(t *testing.T) {
	inBigCounty(t, func(m *mesh) {
		m.stop("w-post")
		m.stop("w1")
		post := m.nodes["n-post"]
		m.eventually(time.Minute, "it is known that they are down", func() bool { return !post.county.Alive("w-post") && !post.county.Alive("w1") })
		change := map[string]any{"cell": west, "townships": []string{"西乡"}}
		status, out := m.call("n-post", "POST", "/v1/cells", m.signIn("n-post", map[string]any{"person": "chief"}), change)
		if status != http.StatusConflict || out["code"] != "too_few_stations" {
			t.Errorf("asked for all the same: %d %v", status, out)
		}
		m.start("w-post")
		m.start("w1")
		m.eventually(time.Minute, "they are back", m.settled)
		m.govern("n-post", "/v1/cells", change)
	})
}

// The founders of a cell cannot reach each other. What is raised meanwhile is recorded as soon as they can, also if
// the cell was dissolved before it had a leader, and its makers are informed.
func TestWhatWasRaisedBeforeACellsFirstLeader(t *testing.T) {
	for _, merged := range []bool{false, true} {
		t.Run(fmt.Sprint("merged back: ", merged), func(t *testing.T) {
			inBigCounty(t, func(m *mesh) {
				for _, pair := range [][2]string{{"w-post", "w1"}, {"w-post", "w2"}, {"w1", "w2"}} {
					m.net.Cut(pair[0], pair[1])
				}
				m.govern("n-post", "/v1/cells", map[string]any{"cell": west, "townships": []string{"西乡"}})
				m.eventually(time.Minute, "they know of it", func() bool {
					return !slices.ContainsFunc([]string{"w-post", "w1", "w2"}, func(s string) bool { return m.nodes[s].peer.OwnCell() != west })
				})
				m.eventually(time.Second, "a station whose cell has no leader says that it is not ready", func() bool { return m.nodes["w1"].Ready() != nil })
				id, event, _ := m.raise("w1", scene("abduction", "w1", "early"))
				last := west
				if merged {
					m.govern("n-post", "/v1/cells/west/merge", map[string]any{"into": home})
					last = home
				}
				time.Sleep(10 * time.Second)
				m.net.Heal()
				m.homeIs(last, id)
				token := m.signIn("w1", map[string]any{"kiosk": true})
				m.eventually(time.Minute, "its maker's station says that it is recorded", func() bool {
					_, out := m.call("w1", "GET", "/v1/events/"+event, token, nil)
					kept, _ := out["kept"].(map[string]any)
					return kept["recorded"] == true
				})
			})
		})
	}
}

func TestAnAlertNearABorderSoundsOnBothSides(t *testing.T) {
	inThreeCells(t, func(m *mesh) {
		here, across, far := m.screen("vol-w2", "w2", nil), m.screen("vol-e2", "e2", nil), m.screen("vol-n1", "n1", nil)
		desk := m.screen("disp-centre", "centre", nil)
		id, _, _ := m.raise("w2", scene("abduction", "w2", "border"))
		here.hears(id, time.Second)
		across.hears(id, time.Second)
		desk.hears(id, time.Second)
		m.homeIs(west, id)
		m.eventually(20*time.Second, "shown as recorded in the east, which does not follow that record", func() bool {
			shown, provisional := across.provisional(id)
			return shown && !provisional
		})

		// A station that does not follow the cell accepts answers all the same and learns that they are recorded.
		status, out := m.do("e2", "vol-e2", id, map[string]any{"kind": "accepted"})
		if status != http.StatusAccepted {
			t.Fatalf("accept across the border: %d %v", status, out)
		}
		event := out["event"].(string)
		m.eventually(time.Minute, "the answer is on the record", func() bool {
			kept, _ := m.nodes["e2"].Kept(hashOf(t, event))
			i, ok := m.nodes["w-post"].Incident(incidentID(id))
			return kept.Recorded && ok && i.Coming() == 1 && !i.Provisional()
		})
		// The end reaches everybody who heard the alarm, and an alarm that arrives after its end does not sound.
		m.net.Isolate("e1")
		late := m.screen("vol-e1", "e1", []float64{116.55, 39.30})
		if status, out := m.do("w-post", "disp-w-post", id, map[string]any{"kind": "stood_down", "reason": "找到"}); status != http.StatusAccepted {
			t.Fatalf("stand down: %d %v", status, out)
		}
		m.eventually(2*time.Second, "stood down across the border", func() bool {
			across.mu.Lock()
			defer across.mu.Unlock()
			return across.ended[id] == 1
		})
		late.hears(id, time.Second) // it had reached that station already
		m.net.Heal()
		m.eventually(time.Minute, "stood down at who was cut off", func() bool {
			late.mu.Lock()
			defer late.mu.Unlock()
			return late.ended[id] == 1
		})
		here.once(id)
		across.once(id)
		far.silent(id)

		// An end that is undone is undone on both sides, also long after, and the next one counts.
		m.stopBystanders("n2", "w1")
		for _, ended := range []alerts.Kind{alerts.KindStoodDown, alerts.KindResolved} {
			time.Sleep(12 * time.Minute)
			rung := len(across.heard(id))
			m.takesBack("w-post", "disp-w-post", id, ended)
			m.eventually(5*time.Second, "he is asked again across the border", func() bool { return len(across.heard(id)) > rung })
			m.does("w-post", "disp-w-post", id, map[string]any{"kind": "resolved", "code": "found_safe", "words": "家属确认"})
			m.eventually(5*time.Second, "it has ended across the border", func() bool {
				i, _ := m.nodes["e2"].Incident(incidentID(id))
				return !i.AlarmOpen()
			})
		}
	})
}

func hashOf(t *testing.T, text string) (h alerts.Hash) {
	t.Helper()
	if err := h.UnmarshalText([]byte(text)); err != nil {
		t.Fatal(err)
	}
	return h
}

// A station that was off during another cell's whole alarm does not sound it, even if it hears of it only from
// stations that do not follow that cell.
func TestAnotherCellsAlarmAfterItsOwnEnd(t *testing.T) {
	inThreeCells(t, func(m *mesh) {
		m.net.Isolate("e2")
		away := m.screen("vol-e2", "e2", nil)
		id, _, _ := m.raise("w2", scene("abduction", "w2", "over"))
		m.known("e1", id)
		m.known("w-post", id)
		if status, out := m.do("w-post", "disp-w-post", id, map[string]any{"kind": "resolved", "code": "found_safe", "words": "checked"}); status != http.StatusAccepted {
			t.Fatalf("resolve: %d %v", status, out)
		}
		m.stopBystanders("n1", "n2", "w1")
		time.Sleep(12 * time.Minute)
		if held := m.nodes["e1"].peer.PendingOf(west); len(held) != 2 {
			t.Errorf("e1 holds %d events of an alarm long over, want its beginning and its end", len(held))
		}
		m.net.Heal()
		time.Sleep(2 * time.Minute)
		away.silent(id)
		m.homeIs(west, id)
	})
}

// A person who heard an alarm and moves to a station that was off during all of it is told that it has ended.
func TestAnAlarmThatOnlyTheDeviceKnows(t *testing.T) {
	inThreeCells(t, func(m *mesh) {
		m.net.Isolate("n1")
		vol := m.screen("vol-w2", "w2", nil)
		id, _, _ := m.raise("w2", scene("abduction", "w2", "unheard"))
		vol.hears(id, time.Second)
		vol.leave()
		m.known("w-post", id)
		if status, out := m.do("w-post", "disp-w-post", id, map[string]any{"kind": "stood_down", "reason": "找到"}); status != http.StatusAccepted {
			t.Fatalf("stand down: %d %v", status, out)
		}
		time.Sleep(time.Minute)
		m.net.Heal()
		time.Sleep(time.Minute)
		vol.connect("n1")
		m.eventually(time.Minute, "told that it is over", func() bool {
			vol.mu.Lock()
			defer vol.mu.Unlock()
			return vol.ended[id] == 1
		})
		vol.once(id)
	})
}

// A station that was cut off gets the alarms it missed from any station it meets, of any cell.
func TestAnotherCellsOpenAlarmReachesWhoWasAway(t *testing.T) {
	inThreeCells(t, func(m *mesh) {
		m.net.Isolate("e2")
		away := m.screen("vol-e2", "e2", nil)
		id, _, _ := m.raise("w2", scene("abduction", "w2", "missed"))
		time.Sleep(time.Minute)
		away.silent(id)
		m.net.Heal()
		away.hears(id, time.Minute)
		away.once(id)
	})
}

// report logs where the incidents are, to help with a failure.
func (m *mesh) report(ids []string) {
	for _, id := range ids {
		m.t.Logf("%s is of %q", id, m.where(id))
	}
	for name, n := range m.nodes {
		for _, c := range n.Mesh().Cells {
			var departing, staying int
			var sealed alerts.CellID
			n.peer.Read(c.Cell, func(s *alerts.State) {
				departing, staying = len(s.MigrationPending()), len(s.OpenHere())
				sealed, _ = s.SealedInto()
			})
			m.t.Logf("%s in %s: %s of %s, voters %v, at %d %.8s, %d pending, %d departing, %d staying, sealed into %q %s",
				name, c.Cell, c.Role, c.Leader, c.Voters, c.Index, c.Chain, c.Pending, departing, staying, sealed, c.Error)
			for _, e := range n.peer.PendingOf(c.Cell) {
				m.t.Logf("    %s of %s by %s %T", e.Name(), e.Incident, e.Station, e.Body)
			}
		}
	}
}
