package node

import (
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/record"
	"hivemesh/node/internal/config"
)

// setUpBackups has the post back up, and returns how to restore it.
func (m *mesh) setUpBackups() Restore {
	m.t.Helper()
	r := Restore{From: filepath.Join(m.t.TempDir(), "backups"), Key: filepath.Join(m.t.TempDir(), "key")}
	settings, err := SetUpBackups(m.configs[post].Dir, BackupSetup{Backup: Backup{Folder: r.From}, NewKey: r.Key})
	if err != nil {
		m.t.Fatal(err)
	}
	if _, err := m.nodes[post].BackUp(m.t.Context(), BackupRequest{Settings: &settings}); err != nil {
		m.t.Fatal(err)
	}
	return r
}

// restorePost destroys the stopped post's directory, and restores it into another.
func (m *mesh) restorePost(r Restore) Restored {
	m.t.Helper()
	if err := os.RemoveAll(m.configs[post].Dir); err != nil {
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
	m.configs[post] = cfg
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
		cell := fmt.Sprintf(`{"founders":[%q]}`, post)
		if err := os.WriteFile(filepath.Join(m.configs[s].Dir, "cell.json"), []byte(cell), 0o600); err != nil {
			m.t.Fatal(err)
		}
		if s != post {
			m.configure(s, func(c *Config) { c.Voter, c.Advertise = VoterNever, "" })
		}
	}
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
	r := m.setUpBackups()
	since := m.raiseNoted("since")
	m.eventually(time.Minute, "recorded", m.agreed)
	m.stop(works)
	m.expel(works)
	time.Sleep(time.Minute)
	recorded := m.entries(m.nodes[post], m.nodes[post].peer.HomeCell())
	m.stop(post)
	meanwhile := m.raiseNoted("meanwhile")
	time.Sleep(10 * time.Minute)

	m.restorePost(r)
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
	inCounty(t, LinksMixed, func(m *mesh) {
		r := m.setUpBackups()
		m.stop(post)
		m.restorePost(r)
		for _, step := range []struct {
			with []string
			want error
		}{{[]string{post}, cluster.ErrAlone}, {[]string{post, works}, record.ErrVotersSilent}} {
			m.net.Heal()
			m.net.Split(step.with, slices.DeleteFunc(slices.Clone(allStations), func(s string) bool { return slices.Contains(step.with, s) }))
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
	inCounty(t, LinksMixed, func(m *mesh) {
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
		r := m.setUpBackups()
		if status, out := m.erase(ids[erased]); status != http.StatusAccepted {
			t.Fatalf("erase: %d %v", status, out)
		}
		time.Sleep(15 * time.Second)
		for _, s := range allStations {
			m.stop(s)
		}
		r.OthersGone = true
		if out := m.restorePost(r); out.Erasures != 1 || out.Photos != 1 {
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
