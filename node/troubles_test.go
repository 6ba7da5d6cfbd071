package node

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/node/api"
	"hivemesh/node/internal/fleet/rollout"
	"hivemesh/node/notifiers/ntfy"
)

func nearlyFull() uint64 { return disk.LowBelow - 1 }

// onlyTrouble waits until a station has an open incident on the record, which must be the only one that it knows.
func (m *mesh) onlyTrouble(at string) *alerts.Incident {
	m.t.Helper()
	view := m.nodes[at].view
	m.eventually(13*time.Minute, "a trouble is on the record", func() bool { return view.CountOpen() > 0 && !view.Open()[0].Provisional() })
	if view.Count() != 1 || !view.Open()[0].IsTrouble() {
		m.t.Fatalf("incidents at %s: %+v", at, view.Headers())
	}
	return view.Open()[0]
}

// withoutTroubles makes the county a demo, which needs no certificates, backups or duty telephone.
func (p *pockets) withoutTroubles() {
	p.t.Helper()
	for _, s := range []string{post, caojiawu, xinzhuang} {
		p.stop(s)
		p.configure(s, func(c *Config) { c.Demo = true })
		p.start(s)
		p.eventually(time.Minute, "every station follows a leader", p.settled)
	}
	p.showsTroubles(post, 3*time.Minute)
}

// subscribeAdmin gives the admin a phone that gets pushes from the post.
func (p *pockets) subscribeAdmin() *app {
	p.topic = ntfy.NewTopic()
	address := []alerts.PushAddress{{Hash: ntfy.KeyOf(p.topic), Device: "phone", Since: time.Now()}}
	yu, _ := p.nodes[post].people.Person("admin-yu")
	p.change(post, yu.Home, api.PersonChange{ID: yu.ID, AddPush: &address})
	time.Sleep(5 * time.Second)
	return p.subscribe(post)
}

// A dead kiosk and a stopped record once reached nobody. Both reminders come here while nothing can be recorded.
func TestADeadKioskAndAStoppedRecordReachTheAdminsPhone(t *testing.T) {
	inPockets(t, LinksMixed, Notifiers{}, func(p *pockets) {
		p.withoutTroubles()
		admin := p.subscribeAdmin()
		defer admin.stop()
		p.start(zhangyong)
		p.start(works)
		time.Sleep(2 * time.Minute)
		record, _ := p.nodes[post].peer.Status(home)
		lost := slices.DeleteFunc(slices.Clone(record.Voters), func(s alerts.StationID) bool { return string(s) == post })
		box := allStations[slices.IndexFunc(allStations, func(s string) bool { return s != post && !slices.Contains(lost, alerts.StationID(s)) })]
		for _, s := range lost {
			p.net.Isolate(string(s))
		}
		p.nodes[box].health.KioskHeartbeat(true)
		time.Sleep(16 * time.Minute)
		admin.mu.Lock()
		got, n := fmt.Sprint(admin.got), len(admin.got)
		admin.mu.Unlock()
		if n != 2 || !strings.Contains(got, "站点屏没有打开，村里没法在屏上报警") || !strings.Contains(got, "县记录写不进去") {
			p.t.Errorf("pushed %s", got)
		}

		p.net.Heal()
		p.eventually(10*time.Minute, "only the kiosk's reminder is left", func() bool {
			open := p.nodes[post].view.Open()
			return len(open) == 1 && open[0].Raised.Category == "trouble:kiosk_down" && !open[0].Provisional()
		})
	})
}

func TestAFullDiskReachesTheAdminsLockedPhoneOnceThroughASplit(t *testing.T) {
	inPockets(t, LinksMixed, Notifiers{}, func(p *pockets) {
		p.withoutTroubles()
		volunteer := p.subscribe(post)
		defer volunteer.stop()
		admin := p.subscribeAdmin()
		defer admin.stop()

		p.net.Isolate(caojiawu)
		p.bad[xinzhuang].SetFree(nearlyFull)
		p.bad[caojiawu].SetFree(nearlyFull)
		time.Sleep(2 * time.Minute)
		p.onlyTrouble(post)
		time.Sleep(15 * time.Second)
		admin.shows("站点故障：存储快满了或写不进去（辛屯村站）请到“站点”页")
		if n := p.nodes[caojiawu].view.CountOpen(); n != 1 {
			p.t.Fatalf("%d incidents at the post that is cut off", n)
		}

		p.net.Heal()
		time.Sleep(2 * time.Minute)
		p.onlyTrouble(caojiawu)
		p.bad[xinzhuang].SetFree(nil)
		p.bad[caojiawu].SetFree(nil)
		p.eventually(8*time.Minute, "it closes by itself", func() bool { return p.nodes[post].view.CountOpen() == 0 })
		for want, a := range []*app{volunteer, admin} {
			a.mu.Lock()
			if len(a.got) != want {
				p.t.Errorf("pushed %+v, want %d", a.got, want)
			}
			a.mu.Unlock()
		}
	})
}

func TestATroubleOfTheOnlyPostIsTheAdminsAlone(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		m.history, m.boxes = true, map[string]rollout.Box{post: {Repack: "dpkg-repack"}}
		m.stop(post)
		m.start(post)
		id := string(m.onlyTrouble(post).ID)
		time.Sleep(time.Minute)
		read := func(who, path string) string {
			status, out := m.call(post, http.MethodGet, path, m.signIn(post, map[string]any{"person": who}), nil)
			if status != http.StatusOK {
				m.t.Fatalf("%s reads %s: %d %v", who, path, status, out)
			}
			return fmt.Sprint(out)
		}
		const words = "没有可用的发布公钥"
		if got := read("admin-yu", "/v1/incidents?open=true&troubles=true"); !strings.Contains(got, words) {
			m.t.Errorf("the admin reads %s", got)
		}
		m.keptBy(words, post)
		for _, c := range [][2]string{{"disp-li", "/v1/incidents"}, {"grid-zhou", "/v1/incidents"}, {"disp-li", "/v1/history"}, {"admin-yu", "/v1/history"}} {
			if got := read(c[0], c[1]); strings.Contains(got, id) {
				m.t.Errorf("%v has it: %s", c, got)
			}
		}
		if i := m.onlyTrouble(post); i.InHandover() || len(i.Log) != 1 || len(m.nodes[post].Rules().Clocks(i)) > 0 {
			m.t.Errorf("it is treated as the desk's work: %+v", i)
		}

		dismiss := map[string]any{"kind": "cancelled", "id": "dismissed", "reason": "知道了"}
		if status, _ := m.do(post, "disp-li", id, dismiss); status < http.StatusBadRequest {
			m.t.Errorf("the desk closes it: %d", status)
		}
		if status, out := m.do(post, "admin-yu", id, dismiss); status != http.StatusAccepted {
			m.t.Fatalf("the admin closes it: %d %v", status, out)
		}
		m.stop(post)
		m.start(post)
		time.Sleep(13 * time.Minute)
		if view := m.nodes[post].view; view.Count() != 1 || view.CountOpen() != 0 {
			m.t.Errorf("after a restart: %+v", view.Headers())
		}
	})
}

func TestTheOnlyPostTellsOfADiskThatRecordsNothing(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		m.bad[post].Fail(syscall.ENOSPC, disk.WritesTo())
		m.raise(post, scene("public_facility", "xinzhuang", "unwritten"))
		time.Sleep(13 * time.Minute)
		_, out := m.call(post, http.MethodGet, "/v1/incidents?troubles=true", m.signIn(post, map[string]any{"person": "admin-yu"}), nil)
		if list, _ := out["incidents"].([]any); len(list) != 1 || !strings.Contains(fmt.Sprint(list), "存储写不进去了") {
			m.t.Errorf("the admin reads %v", out)
		}
		m.bad[post].Heal()
	})
}
