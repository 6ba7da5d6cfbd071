package node

import (
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/record"
	"hivemesh/cluster/trust"
	"hivemesh/node/internal/host/config"
)

// setUpBackups has a station back up, and returns how to restore it.
func (m *mesh) setUpBackups(at string) Restore {
	m.t.Helper()
	r := Restore{From: filepath.Join(m.t.TempDir(), "backups"), Key: filepath.Join(m.t.TempDir(), "key")}
	settings, err := SetUpBackups(m.configs[at].Dir, BackupSetup{Backup: Backup{Folder: r.From}, NewKey: r.Key})
	if err != nil {
		m.t.Fatal(err)
	}
	if _, err := m.nodes[at].BackUp(m.t.Context(), BackupRequest{Settings: &settings}); err != nil {
		m.t.Fatal(err)
	}
	return r
}

// restore destroys a stopped station's directory, and restores it into another.
func (m *mesh) restore(at string, r Restore) Restored {
	m.t.Helper()
	if err := os.RemoveAll(m.configs[at].Dir); err != nil {
		m.t.Fatal(err)
	}
	r.Dir = m.t.TempDir()
	out, err := RestoreBackup(m.t.Context(), r)
	if err != nil {
		m.t.Fatal(err)
	}
	var cfg Config // LoadConfig allows a demo on loopback only
	if err := config.LoadYAML(filepath.Join(r.Dir, ConfigFile), nil, &cfg); err != nil {
		m.t.Fatal(err)
	}
	m.configs[at] = cfg
	return out
}

func (m *mesh) postsRecord() record.Status {
	s, _ := m.nodes[post].peer.Status(m.nodes[post].peer.HomeCell())
	return s
}

// raiseNoted raises an incident at xinzhuang with a note.
func (m *mesh) raiseNoted(note string) string {
	alert := scene("fire", "xinzhuang", fmt.Sprintf("%x", note))
	alert["note"] = note
	id, _, _ := m.raise(xinzhuang, alert)
	return id
}

// onlyPostVotes makes the post the cell's one voter and one relay.
func onlyPostVotes(m *mesh) {
	for _, s := range allStations {
		m.leaveVoteToPost(s)
	}
	m.configure(caojiawu, func(c *Config) { c.Advertise = "" })
	m.behindRouter(caojiawu)
}

func TestTheCentreIsRestoredIntoARunningCounty(t *testing.T) {
	for name, change := range map[string]func(*mesh){"one voter of three": nil, "the only voter and relay": onlyPostVotes} {
		t.Run(name, func(t *testing.T) { inNATCounty(t, LinksMixed, change, restoreIntoRunningCounty) })
	}
}

func restoreIntoRunningCounty(m *mesh) {
	t := m.t
	before := m.raiseNoted("before")
	m.eventually(time.Minute, "recorded", m.agreed)
	r := m.setUpBackups(post)
	since := m.raiseNoted("since")
	m.eventually(time.Minute, "recorded", m.agreed)
	m.stop(works)
	m.expel(works)
	time.Sleep(time.Minute)
	recorded := m.entries(m.nodes[post], m.nodes[post].peer.HomeCell())
	m.stop(post)
	meanwhile := m.raiseNoted("meanwhile")
	time.Sleep(10 * time.Minute)

	m.restore(post, r)
	m.start(post)
	if !m.nodes[post].peer.IsRevoked(alerts.StationID(works)) {
		t.Error("the station that was expelled since is back, until another one tells")
	}
	m.eventually(5*time.Minute, "the post votes again, and all agree", func() bool {
		return m.nodes[post].peer.Rejoining() == nil && m.postsRecord().Role != record.Follower && m.settled() && m.agreed()
	})
	if s := m.postsRecord(); s.Epoch != 2 {
		t.Errorf("it votes in epoch %d, where it may have voted before", s.Epoch)
	}
	now := m.entries(m.nodes[post], m.nodes[post].peer.HomeCell())
	if len(now) < len(recorded) || now[len(recorded)-1].Chain != recorded[len(recorded)-1].Chain {
		t.Error("what was recorded since the backup has not kept its place")
	}
	for _, id := range []string{before, since, meanwhile} {
		m.recordedOnce(id)
	}
	m.eventually(time.Minute, "it has the words written since", func() bool { return len(m.holds(post, "meanwhile")) > 0 })
	m.stop(post)
	m.start(post)
	m.eventually(time.Minute, "a restart begins no further epoch", func() bool { return m.settled() && m.postsRecord().Epoch == 2 })
}

// The restored post reaches nobody, then only boxes, while the two other voters go on recording.
func TestARestoredStationThatIsCutOffDoesNotVote(t *testing.T) {
	inSmallCounty(t, votersAndBox, func(m *mesh) {
		r := m.setUpBackups(post)
		m.stop(post)
		m.restore(post, r)
		for _, step := range []struct {
			with []string
			want error
		}{{[]string{post}, cluster.ErrAlone}, {[]string{post, zhangyong}, record.ErrVotersSilent}} {
			m.net.Heal()
			m.net.Split(step.with, slices.DeleteFunc(slices.Clone(m.stations), func(s string) bool { return slices.Contains(step.with, s) }))
			if m.nodes[post] == nil {
				m.start(post)
			}
			time.Sleep(5 * time.Minute)
			if why, s := m.nodes[post].peer.Rejoining(), m.postsRecord(); !errors.Is(why, step.want) || s.Epoch != 1 || s.Term != 0 {
				t.Fatalf("with %v it waits for %v, and has %+v", step.with, why, s)
			}
			if !slices.Contains(m.troubleCodes(post), "restore_waits") {
				t.Errorf("troubles: %v", m.troubleCodes(post))
			}
		}
		m.net.Heal()
		m.eventually(5*time.Minute, "it votes again", func() bool { return m.postsRecord().Role != record.Follower && m.settled() })
	})
}

func (m *mesh) troubleCodes(at string) (out []string) {
	for _, t := range m.nodes[at].monitor.Troubles() {
		out = append(out, t.Code)
	}
	return out
}

func TestACountyIsRestoredWithoutWhatWasErasedSince(t *testing.T) {
	inSmallCounty(t, threeVoters, func(m *mesh) {
		const erased, kept = "要删的话", "要留的话"
		ids, photos := map[string]string{}, map[string]alerts.Hash{}
		for k, note := range []string{erased, kept} {
			ids[note] = m.raiseNoted(note)
			photos[note] = m.addPhoto(post, map[string]any{"person": "disp-li"}, ids[note], 20+k)
			if status, out := m.do(post, "disp-li", ids[note], map[string]any{"kind": "cancelled", "reason": "误报"}); status != http.StatusAccepted {
				t.Fatalf("cancel: %d %v", status, out)
			}
		}
		time.Sleep(time.Minute)
		r := m.setUpBackups(post)
		if status, out := m.erase(ids[erased]); status != http.StatusAccepted {
			t.Fatalf("erase: %d %v", status, out)
		}
		time.Sleep(15 * time.Second)
		for _, s := range m.stations {
			m.stop(s)
		}
		r.OthersGone = true
		if out := m.restore(post, r); out.Erasures != 1 || out.Photos != 1 {
			t.Errorf("restored %+v", out)
		}
		if found := m.holds(post, erased); len(found) > 0 {
			t.Errorf("the erased words are in %v", found)
		}
		m.start(post)
		n := m.nodes[post]
		if n.peer.HasPhoto(photos[erased]) || !n.peer.HasPhoto(photos[kept]) {
			t.Error("the erased photo alone is to be left out")
		}
		for note, want := range map[string]string{erased: alerts.TextErased, kept: kept} {
			m.eventually(time.Minute, "it shows "+want, func() bool {
				i, known := n.Incident(incidentID(ids[note]))
				return known && i.Raised.Note == want && n.Ready() == nil
			})
		}
		if got := len(n.peer.Directory().Erasures()); got != 1 {
			t.Errorf("the new record has %d orders to erase", got)
		}
	})
}

// Earlier programs delete a description when its search ends. Their orders therefore do not name it, and it came back.
func TestAnOrderErasesAllThatAnEarlierBackupHasOfItsIncident(t *testing.T) {
	inSmallCounty(t, threeVoters, func(m *mesh) {
		alert := scene("missing", "xinzhuang", "search")
		alert["answers"] = map[string]string{"person": secretNote}
		id, _, _ := m.raise(post, alert)
		m.keptBy(secretNote, post, xinzhuang, caojiawu)
		r := m.setUpBackups(post)
		m.decide(id, map[string]any{"kind": "cancelled", "reason": "误报"})
		admin := alerts.Subject{Person: "admin-yu", Roles: []alerts.Role{alerts.Admin}, Station: alerts.StationID(post), Kind: alerts.PolicePost}
		if _, err := m.nodes[post].door.Govern(m.t.Context(), admin, "order", &alerts.TextsErased{Of: incidentID(id), Names: []alerts.Hash{{1}}, Reason: "本人申请"}); err != nil {
			m.t.Fatal(err)
		}
		time.Sleep(15 * time.Second)
		m.stop(post)
		m.restore(post, r)
		if found := m.holds(post, secretNote); len(found) > 0 {
			m.t.Errorf("the description is in %v", found)
		}
	})
}

// The backup is older than the cells, and the centre has moved into one of them since. Then it is lost a second time.
func TestTheCentreIsRestoredIntoACountyOfSeveralCells(t *testing.T) {
	inBigCounty(t, func(m *mesh) {
		const centre, north = "centre", alerts.CellID("north")
		r := m.setUpBackups(centre)
		m.govern("n-post", "/v1/cells", map[string]any{"cell": west, "townships": []string{"西乡"}})
		m.govern("n-post", "/v1/cells", map[string]any{"cell": north, "townships": []string{"北乡"}})
		m.eventually(time.Minute, "three cells work", func() bool { return m.settled() && m.follow() })
		for epoch := uint64(2); epoch <= 3; epoch++ {
			id, _, _ := m.raise("n1", scene("fire", "n1", fmt.Sprint("fire-", epoch)))
			time.Sleep(5 * time.Second)
			m.stop(centre)
			m.restore(centre, r)
			m.start(centre)
			n := m.nodes[centre]
			m.eventually(3*time.Minute, "it votes in its new cell", func() bool {
				s, _ := n.peer.Status(north)
				return n.peer.Rejoining() == nil && s.Role != record.Follower && m.settled() && m.follow()
			})
			own, _ := n.peer.Status(north)
			if other, _ := n.peer.Status(west); own.Epoch != epoch || other.Epoch != 1 {
				m.t.Errorf("its own cell is in epoch %d, want %d; one where it never voted in %d", own.Epoch, epoch, other.Epoch)
			}
			m.known(centre, id)
			if _, err := n.BackUp(m.t.Context(), BackupRequest{}); err != nil {
				m.t.Fatal(err)
			}
		}
	})
}

// A box was admitted, and another expelled, while the backup folder was away. The restored authority learns of both from the
// county, and does not give the box's id away again.
func TestARestoredAuthorityLearnsWhatTheFolderMissed(t *testing.T) {
	inSmallCounty(t, votersAndBox, func(m *mesh) {
		r := m.setUpBackups(post)
		if err := os.Rename(r.From, r.From+".away"); err != nil {
			m.t.Fatal(err)
		}
		r.From += ".away"
		join := func(machine string) (Config, error) {
			host, cfg := m.net.Host(machine), m.configs[xinzhuang]
			cfg.Dir, cfg.HTTP, cfg.Mesh = m.t.TempDir(), host.Addr(80), host.Addr(7000)
			token, err := m.nodes[post].authority.Token(trust.Who{Cell: m.nodes[post].identity.Cell, Kind: alerts.Village, Name: "late"}, []string{m.configs[post].Mesh}, time.Hour)
			if err == nil {
				_, err = JoinOn(m.t.Context(), host, token, "late", &cfg)
			}
			return cfg, err
		}
		var err error
		if m.configs["late"], err = join("late"); err != nil {
			m.t.Fatal(err)
		}
		m.start("late")
		m.stop(zhangyong)
		m.expel(zhangyong)
		time.Sleep(time.Minute)
		m.stop(post)
		m.restore(post, r)
		m.start(post)
		m.eventually(5*time.Minute, "it has caught up", func() bool { return m.nodes[post].peer.Rejoining() == nil && m.settled() })
		if !m.nodes[post].peer.IsRevoked(alerts.StationID(zhangyong)) {
			m.t.Error("the expelled station is back")
		}
		if _, err := join("second"); err == nil || !strings.Contains(err.Error(), trust.ErrTaken.Error()) {
			m.t.Errorf("a second box under the same id: %v", err)
		}
	})
}

func TestABackupSaysWhichPhotosHaveNotArrived(t *testing.T) {
	inSmallCounty(t, threeVoters, func(m *mesh) {
		m.setUpBackups(post)
		id := m.raiseNoted("smoke")
		m.known(post, id)
		token := m.signIn(xinzhuang, map[string]any{"person": "disp-li"})
		photo := m.upload(xinzhuang, token, 20)
		m.stop(xinzhuang)
		if status, out := m.do(post, "disp-li", id, map[string]any{"kind": "note", "photo": photo.String()}); status != http.StatusAccepted {
			m.t.Fatalf("%d %v", status, out)
		}
		for _, missing := range []int{1, 0} {
			time.Sleep(time.Minute)
			if r, err := m.nodes[post].BackUp(m.t.Context(), BackupRequest{}); err != nil || r.Missing.Photos != missing || r.Photos != 1-missing || r.Missing.Texts != 0 {
				m.t.Errorf("want %d missing: %+v, %v", missing, r, err)
			}
			if missing > 0 {
				m.start(xinzhuang)
				m.eventually(6*time.Minute, "the photo arrives", func() bool { return m.nodes[post].peer.HasPhoto(photo) })
			}
		}
	})
}
