package node

import (
	"context"
	"encoding/json"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/trust"
	"hivemesh/node/internal/fleet/pairing"
	"hivemesh/node/internal/host/config"
)

// watchedBox is a station whose retirement is awaited, as hive serve does outside a demo.
type watchedBox struct {
	m    *mesh
	name string
	done chan error
	stop func()
}

func (m *mesh) watchBox(name string) watchedBox {
	ctx, cancel := context.WithCancel(m.t.Context())
	box, done, ended := m.nodes[name].retired, make(chan error, 1), make(chan struct{})
	go func() {
		defer close(ended)
		done <- box.Await(ctx)
	}()
	return watchedBox{m, name, done, func() { cancel(); <-ended; m.stop(name) }}
}

// stays checks that the box shows a state after some minutes, and is not to be wiped.
func (b watchedBox) stays(want pairing.BoxState) {
	b.m.t.Helper()
	time.Sleep(3 * time.Minute)
	var shown BoxStatus
	_, _, body := b.m.fetch(b.name, "GET", "/pairing.json", "", nil)
	_ = json.Unmarshal(body, &shown) // a station in service has no such file
	if shown.State != want || len(b.done) > 0 {
		b.m.t.Fatalf("%s shows %+v, want %q; to be wiped: %v", b.name, shown, want, len(b.done) > 0)
	}
}

// wipes waits for the retirement, and checks that the wipe leaves nothing of the station.
func (b watchedBox) wipes(within time.Duration) {
	t, dir := b.m.t, b.m.configs[b.name].Dir
	t.Helper()
	b.m.eventually(within, b.name+" is to be wiped", func() bool { return len(b.done) > 0 })
	b.stop()
	if err := FinishWipe(dir, func() (func() error, error) { return func() error { return nil }, nil }); err != nil {
		t.Fatal(err)
	}
	if left, _ := os.ReadDir(dir); len(left) != 2 || left[0].Name() != config.DevicesFile || left[1].Name() != FormerCountyFile {
		t.Errorf("the wipe has left %v; stationFiles in package retirement must list every file of a station", left)
	}
}

// declareReplaced signs the revocation with the authority at a station, which spreads it.
func (m *mesh) declareReplaced(at, box string) {
	m.t.Helper()
	notice, err := m.nodes[at].authority.Revoke(alerts.StationID(box), trust.Replaced)
	if err == nil {
		_, err = m.nodes[at].keyring.ApplyRevocation(notice)
	}
	if err != nil {
		m.t.Fatal(err)
	}
}

// reportWithPhoto raises at a kiosk, and returns a check that a station's record has the report, with its words and its photo.
func (m *mesh) reportWithPhoto(box, category, grid string, width int) (arrived func(at string)) {
	m.t.Helper()
	token, alert, words := m.signIn(box, map[string]any{"kiosk": true}), scene(category, grid, category), "只在旧设备上的话 "+category
	alert["note"] = words
	id := m.must(http.StatusAccepted, box, "/v1/alerts", token, alert)["incident"].(string)
	m.known(box, id)
	photo := m.upload(box, token, width)
	m.must(http.StatusAccepted, box, "/v1/incidents/"+id+"/events", token, map[string]any{"kind": "note", "photo": photo.String()})
	return func(at string) {
		m.t.Helper()
		m.eventually(6*time.Minute, at+" has all of the "+category, func() bool {
			return m.noteAt(at, id) == words && m.recorded(at, id) && slices.Contains(m.nodes[at].peer.ReferencedPhotos(), photo)
		})
	}
}

func TestAReplacedBoxWipesItselfOnlyWhenAPostHasEverything(t *testing.T) {
	inNATCounty(t, LinksMixed, nil, func(m *mesh) {
		posts := []string{post, caojiawu}
		box := m.watchBox(xinzhuang)
		m.net.Isolate(xinzhuang)
		m.declareReplaced(post, xinzhuang)
		m.expel(works) // changes the gossip key
		m.stop(works)
		fire, sealed := m.reportWithPhoto(xinzhuang, "fire", "xinzhuang", 40), m.reportWithPhoto(xinzhuang, "domestic_violence", "xinzhuang", 50)
		elsewhere, _, _ := m.raise(zhangyong, scene("abduction", "xinzhuang", "elsewhere"))
		box.stays("")

		for _, s := range posts { // like a program that does not know the exchange
			m.nodes[s].peer.HandleRetired(func(_ alerts.StationID, c net.Conn) { c.Close() })
		}
		m.net.Heal(xinzhuang)
		box.stays(pairing.ReplacedNoAnswer)
		if status := m.nodes[xinzhuang].Mesh(); !slices.Contains(m.troubleCodes(xinzhuang), "retired") || strings.Contains(strings.Join(status.Warnings, ""), "uplink") {
			m.t.Errorf("hive status says %v, %v", status.Troubles, status.Warnings)
		}

		box.stop()
		for _, s := range posts {
			m.stop(s)
			m.start(s)
			m.bad[s].Fail(syscall.EIO, disk.WritesTo("media"))
		}
		m.start(xinzhuang)
		box = m.watchBox(xinzhuang)
		box.stays(pairing.ReplacedNotTaken)
		unsent := m.reportWithPhoto(xinzhuang, "panic", "xinzhuang", 60)
		if _, known := m.nodes[xinzhuang].Incident(incidentID(elsewhere)); known {
			m.t.Error("the replaced box has read a later alarm")
		}

		for _, s := range posts {
			m.bad[s].Heal()
		}
		box.wipes(3 * time.Minute)
		for _, s := range posts {
			fire(s)
			sealed(s)
			unsent(s)
		}
	})
}

func TestAnExpelledBoxWipesItselfAsSoonAsItReachesAPost(t *testing.T) {
	inNATCounty(t, LinksMixed, nil, func(m *mesh) {
		online := m.watchBox(zhangyong)
		m.net.Isolate(xinzhuang)
		m.expel(zhangyong)
		online.wipes(15 * time.Second)

		m.expel(xinzhuang)
		id, _, _ := m.raise(xinzhuang, scene("fire", "xinzhuang", "thief"))
		m.stop(xinzhuang)
		m.net.Heal(xinzhuang)
		m.start(xinzhuang)
		m.watchBox(xinzhuang).wipes(15 * time.Second)
		if _, known := m.nodes[post].Incident(incidentID(id)); known {
			m.t.Error("the expelled box has handed over an alarm")
		}

		text, _ := os.ReadFile(filepath.Join(m.configs[xinzhuang].Dir, FormerCountyFile))
		county, err := trust.ParsePreparation(string(text))
		if err != nil {
			m.t.Fatal(err)
		}
		again := m.plugIn("again", county)
		defer again.unplug()
		again.shows(pairing.Waiting)
	})
}

func TestAPostOfAnotherCellPassesAHandOverOn(t *testing.T) {
	inThreeCells(t, func(m *mesh) {
		for _, s := range bigCounty {
			if s != "w1" && s != "n-post" {
				m.net.Cut("w1", s)
			}
		}
		m.declareReplaced("centre", "w1")
		time.Sleep(5 * time.Second)
		own, far := m.reportWithPhoto("w1", "domestic_violence", "w1", 40), m.reportWithPhoto("w1", "fire", "e1", 50)
		m.watchBox("w1").wipes(5 * time.Minute)
		own("w-post")
		far("e-post")

		direct := m.watchBox("e2") // it has no relay whose loss it could notice
		notice, _ := m.nodes["centre"].authority.Revoke("e2", trust.Expelled)
		key, _, _ := m.nodes["centre"].authority.RotateKey(true)
		if _, err := notifyStations(m.t.Context(), m.net.Host("centre"), m.configs["centre"], notice, key); err != nil {
			m.t.Fatal(err)
		}
		direct.wipes(2 * time.Minute)
	})
}

func TestAReplacedBoxBringsBackWhatARestoredPostLacks(t *testing.T) {
	inSmallCounty(t, threeVoters, func(m *mesh) {
		backup := m.setUpBackups(post)
		fire := m.reportWithPhoto(xinzhuang, "fire", "xinzhuang", 40)
		fire(post)
		time.Sleep(5 * time.Second)
		m.loseAll(post, backup)
		m.start(post)
		m.declareReplaced(post, xinzhuang)
		m.start(xinzhuang)
		m.watchBox(xinzhuang).wipes(3 * time.Minute)
		fire(post)
	})
}

func TestAPhotoOfAnIncidentThatWasArchivedMeanwhileIsKept(t *testing.T) {
	inSmallCounty(t, threeVoters, func(m *mesh) {
		posts := []string{post, caojiawu}
		for _, s := range posts {
			m.bad[s].Fail(syscall.EIO, disk.WritesTo("media"))
		}
		id := m.raiseNoted("有照片")
		photo := m.addPhoto(xinzhuang, map[string]any{"person": "disp-li"}, id, 40)
		time.Sleep(5 * time.Second)
		m.stop(xinzhuang)
		time.Sleep(time.Minute)
		m.decide(id, map[string]any{"kind": "cancelled", "reason": "误报"})
		m.decide(id, map[string]any{"kind": "archived"})
		m.declareReplaced(post, xinzhuang)
		time.Sleep(5 * time.Second)
		for _, s := range posts { // they forget that they were fetching it
			m.stop(s)
			m.bad[s].Heal()
			m.start(s)
		}
		m.start(xinzhuang)
		m.watchBox(xinzhuang).wipes(3 * time.Minute)
		if !slices.Contains(m.nodes[post].peer.ReferencedPhotos(), photo) {
			m.t.Error("the post does not keep the photo")
		}
	})
}

func TestWhatWasErasedIsNotHandedOver(t *testing.T) {
	inSmallCounty(t, threeVoters, func(m *mesh) {
		const words = "要删掉的话"
		id := m.raiseNoted(words)
		m.known(post, id)
		m.decide(id, map[string]any{"kind": "cancelled", "reason": "误报"})
		time.Sleep(5 * time.Second)
		m.stop(xinzhuang)
		time.Sleep(time.Minute)
		if status, out := m.erase(id); status != http.StatusAccepted {
			m.t.Fatal(status, out)
		}
		m.declareReplaced(post, xinzhuang)
		time.Sleep(time.Minute)
		for _, s := range []string{post, caojiawu} { // the box would wait for ever if they tried to store it
			m.bad[s].Fail(syscall.EIO, disk.WritesTo("attachments"))
			defer m.bad[s].Heal()
		}
		m.start(xinzhuang)
		m.watchBox(xinzhuang).wipes(3 * time.Minute)
		if found := m.holds(post, words); len(found) > 0 {
			m.t.Errorf("the words are back in %v", found)
		}
	})
}

func TestADemoStationIsNeverWiped(t *testing.T) {
	inSmallCounty(t, threeVoters, func(m *mesh) {
		m.expel(xinzhuang)
		ctx, cancel := context.WithTimeout(m.t.Context(), 2*time.Minute)
		defer cancel()
		if m.nodes[xinzhuang].AwaitRetirement(ctx) == nil {
			m.t.Error("it is to be wiped")
		}
	})
}

func TestAReplacedBoxThatReturnsAfterWeeksStillDeliversItsAlarm(t *testing.T) {
	inSmallCounty(t, threeVoters, func(m *mesh) {
		id, _ := m.raiseCutOff("abduction")
		m.declareReplaced(post, xinzhuang)
		time.Sleep(time.Minute)
		for _, s := range threeVoters {
			m.stop(s)
		}
		time.Sleep(6 * 7 * 24 * time.Hour)
		for _, s := range threeVoters {
			m.start(s)
		}
		m.eventually(time.Minute, "the post knows the time, or a new session would end at once", func() bool {
			_, known := m.nodes[post].peer.KnownTime()
			return known
		})
		box, desk := m.watchBox(xinzhuang), m.screen("disp-li", post, nil)
		m.net.Heal(xinzhuang)
		desk.hears(id, time.Minute)
		box.wipes(3 * time.Minute)
		m.eventually(time.Minute, "it is recorded with its words", func() bool { return m.recorded(post, id) && m.noteAt(post, id) == lostWords })
	})
}
