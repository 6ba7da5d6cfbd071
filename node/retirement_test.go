package node

import (
	"crypto/ed25519"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/node/api"
	"hivemesh/node/internal/fleet/guard"
	"hivemesh/node/internal/fleet/pairing"
	"hivemesh/node/internal/host/config"
)

// stationsPage is /admin as one person has it open at one station.
type stationsPage struct {
	m          *mesh
	at, person string
}

func (p stationsPage) token() string { return p.m.signIn(p.at, map[string]any{"person": p.person}) }

// retires checks the problem that the request ends in; "" for none.
func (p stationsPage) retires(how, box, name, want string) {
	p.m.t.Helper()
	status, out := p.m.call(p.at, "POST", "/v1/stations/"+box+"/retirement", p.token(), map[string]any{"how": how, "name": name})
	if got, _ := out["code"].(string); got != want || (want == "") != (status == http.StatusOK) {
		p.m.t.Fatalf("%s %s: %d %v, want %q", how, box, status, out, want)
	}
}

func (p stationsPage) reads(path string, words ...string) string {
	p.m.t.Helper()
	_, text := p.m.ask(p.at, p.person, path)
	for _, w := range words {
		if !strings.Contains(text, w) {
			p.m.t.Errorf("%s lacks %s: %s", path, w, text)
		}
	}
	return text
}

// The admin is at the post without the authority. The box is behind a router, and one of three voters.
func TestAnAdminResetsABoxAndLaterExpelsIt(t *testing.T) {
	inNATCounty(t, LinksMixed, nil, func(m *mesh) {
		t, page, name := m.t, stationsPage{m, caojiawu, "admin-yu"}, m.nodes[xinzhuang].Self().Name
		m.addInput(m.signIn(post, map[string]any{"person": "admin-yu"}), xinzhuang, "fire")
		time.Sleep(2 * time.Second)
		page.reads("/v1/stations/xinzhuang/retirement", "按钮 xinzhuang", `"alive":true`, "那里共有")
		stationsPage{m, caojiawu, "disp-li"}.retires("replace", xinzhuang, name, "forbidden")
		stationsPage{m, zhangyong, "admin-yu"}.retires("replace", xinzhuang, name, "not_here")
		if _, err := m.nodes[caojiawu].retirement.Preview(t.Context(), alerts.Subject{Person: "disp-li", Roles: []alerts.Role{alerts.Admin}}, "xinzhuang"); err == nil {
			t.Error("the authority takes a post's word for who is an admin")
		}
		page.retires("expel", caojiawu, m.nodes[caojiawu].Self().Name, "not_a_box")
		page.retires("replace", "nowhere", name, "no_box")
		page.retires("replace", zhangyong, name, "invalid")

		page.retires("replace", xinzhuang, name+"　", "")
		if row := m.healthOf(caojiawu, xinzhuang); !row.Retired || row.State != "planned" || len(row.Troubles) > 0 {
			t.Errorf("right afterwards the card is %+v", row)
		}
		m.stop(xinzhuang)
		next := m.plugIn("next", m.preparation())
		next.becomes(m.pair(caojiawu, "admin-yu", next.shows(pairing.Waiting), xinzhuang, ""))
		page.retires("replace", xinzhuang, name, "") // from a dialog that was left open
		page.reads("/v1/stations/xinzhuang-2/retirement", `"former":[{"station":"xinzhuang"`)
		page.retires("expel", xinzhuang, name, "")
		page.retires("expel", xinzhuang, name, "")
		time.Sleep(time.Minute)

		seen := m.nodes["xinzhuang-2"].Mesh()
		if len(seen.Gone) != 1 || seen.Gone[0].Why != "expelled" || seen.Gone[0].Successor != "xinzhuang-2" || seen.Key.Generation != trust.FirstKeyGeneration+1 {
			t.Errorf("the next box knows %+v and key %+v", seen.Gone, seen.Key)
		}
		if history := page.reads("/v1/changes?subject=stations", "重置了"+name, "清退了"+name); strings.Count(history, `"admin-yu"`) != 2 {
			t.Errorf("the history is %s", history)
		}
		page.reads("/v1/access-log", "retire-box", "expel-box")
		m.stop(post)
		page.retires("replace", "xinzhuang-2", name, "no_authority")
	})
}

// The authority is at a post that follows neither of the two cells. In each, a post and two boxes vote.
func TestNoRetirementCostsACellItsMajority(t *testing.T) {
	moveAuthority := func(m *mesh) {
		if err := os.Rename(filepath.Join(m.configs["centre"].Dir, config.AuthorityDir), filepath.Join(m.configs["n-post"].Dir, config.AuthorityDir)); err != nil {
			m.t.Fatal(err)
		}
	}
	inThreeCells(t, func(m *mesh) {
		page := stationsPage{m, "n-post", "chief"}
		m.nodes["w-post"].Drain(m.t.Context(), DrainRequest{Wait: 10 * time.Second}) // so that a box leads
		m.nodes["w-post"].Drain(m.t.Context(), DrainRequest{Undo: true})
		page.retires("replace", "w1", "西一", "")
		page.retires("expel", "w2", "西二", "")
		m.stop("w1")
		m.stop("w2")
		time.Sleep(20 * time.Second)
		if s, _ := m.nodes["w-post"].peer.Status(west); s.Leader != "w-post" || len(s.Voters) != 1 {
			m.t.Errorf("in the west %q leads, and %v vote", s.Leader, s.Voters)
		}

		m.net.Isolate("e1") // gossip still has it alive
		page.retires("replace", "e2", "东二", "voter_needed")
		page.reads("/v1/stations/e2/retirement", "东一现在连不上")
		page.retires("replace", "e1", "东一", "")
		m.stop("e2")
		time.Sleep(time.Minute)
		page.retires("expel", "e2", "东二", "voter_needed")
		m.stop("e-post")
		m.stop("centre")
		page.retires("expel", "e2", "东二", "voters_unknown")
	}, moveAuthority)
}

// An admin must not learn from the guard what kind of alarm is open, nor how many are.
func TestTheGuardTellsEveryAlarmAlikeAndHoldsUpNoExpulsion(t *testing.T) {
	inSmallCounty(t, []string{post, xinzhuang}, func(m *mesh) {
		page := stationsPage{m, post, "admin-yu"}
		open := func() string {
			time.Sleep(2 * time.Second)
			var box api.Retirement
			if err := json.Unmarshal([]byte(page.reads("/v1/stations/xinzhuang/retirement")), &box); err != nil {
				m.t.Fatal(err)
			}
			return fmt.Sprint(box.Open)
		}
		m.raise(xinzhuang, scene("dispute", "xinzhuang", "no-alarm"))
		afar := func(id string) map[string]any {
			return map[string]any{"category": "fire", "id": id, "place": map[string]any{"lon": 116.75, "lat": 39.15}}
		}
		into, _, _ := m.raise(post, afar("first"))
		if got := open(); got != "[]" {
			m.t.Errorf("without an alarm nearby: %s", got)
		}
		merged, _, _ := m.raise(xinzhuang, afar("second"))
		open()
		m.does(post, "disp-li", merged, map[string]any{"kind": "merged", "into": into})
		if open() == "[]" {
			m.t.Error("it forgets a report of this box that was merged into a distant alarm")
		}
		m.does(post, "disp-li", into, map[string]any{"kind": "resolved", "code": "unfounded", "words": "烧秸秆"})
		if got := open(); got != "[]" {
			m.t.Errorf("after the end: %s", got)
		}
		m.raise(xinzhuang, scene("domestic_violence", "xinzhuang", "sealed"))
		sealed := open()
		m.raise(xinzhuang, scene("fire", "xinzhuang", "public"))
		if both := open(); both != sealed || !strings.Contains(sealed, guard.AlarmText(0).En) {
			m.t.Errorf("of a sealed alarm it says %s, and with a fire %s", sealed, both)
		}
		m.net.Isolate(xinzhuang)
		time.Sleep(time.Hour)
		page.reads("/v1/stations/xinzhuang/retirement", "已 1 小时", "不知道失联后有没有人在那里报警")
		page.retires("expel", xinzhuang, "辛屯村站", "")
		if got := open(); got != "[]" {
			m.t.Errorf("of a box that is out of service: %s", got)
		}
	})
}

func TestRetiringADeadBoxEndsTheMatterOfItsSilence(t *testing.T) {
	inSmallCounty(t, []string{post, xinzhuang}, func(m *mesh) {
		page, view := stationsPage{m, post, "admin-yu"}, m.nodes[post].view
		silences := func() []*alerts.Incident {
			return slices.DeleteFunc(view.Open(), func(i *alerts.Incident) bool { return !i.AboutSilence() })
		}
		m.stop(xinzhuang)
		m.eventually(time.Hour, "the village is asked to look", func() bool { return len(silences()) == 1 })
		id := silences()[0].ID
		page.retires("replace", xinzhuang, "辛屯村站", "")
		m.eventually(10*time.Minute, "the matter ends", func() bool { return len(silences()) == 0 })
		stationsPage{m, post, "disp-li"}.reads("/v1/incidents/"+string(id), "这台设备已停用")
	})
}

// These boxes were paired, and never came.
func TestTenBoxesADayAreRetired(t *testing.T) {
	inSmallCounty(t, []string{post}, func(m *mesh) {
		page := stationsPage{m, post, "admin-yu"}
		for k := range 11 {
			key, _, _ := ed25519.GenerateKey(nil)
			cert, err := m.nodes[post].authority.Issue(key, trust.Who{Cell: home, Kind: alerts.Village, Station: alerts.StationID(fmt.Sprint("v", k)), Name: "王庄"})
			if err == nil {
				_, err = m.nodes[post].keyring.Add(cert)
			}
			if err != nil {
				m.t.Fatal(err)
			}
		}
		for k := range 10 {
			page.retires("replace", fmt.Sprint("v", k), "王庄", "")
		}
		time.Sleep(5 * time.Second)
		if history := page.reads("/v1/changes"); strings.Count(history, "换下了") != 10 {
			m.t.Errorf("the history is %s", history)
		}
		for _, step := range []struct {
			off  time.Duration
			want string
		}{{23 * time.Hour, "too_many_retired"}, {time.Hour, ""}} {
			m.stop(post)
			time.Sleep(step.off)
			m.startCounty([]string{post})
			page.retires("replace", "v0", "王庄", "")
			page.retires("replace", "v10", "王庄", step.want)
		}
	})
}

// Gossip has only the address behind a name, and the county file took that for every station but its own.
func TestTheCountyFileHasTheNamesOfOtherPosts(t *testing.T) {
	inVirtualTime(t, func(t *testing.T) {
		m := newMesh(t)
		m.found(LinksMixed)
		defer m.end()
		m.configure(caojiawu, func(c *Config) { c.Advertise = caojiawu })
		m.startCounty([]string{post, caojiawu})
		time.Sleep(10 * time.Second)
		stationsPage{m, post, "admin-yu"}.reads("/v1/preparation", caojiawu+":7000")
		m.stop(post)
		if got := m.preparation().Addresses; !slices.Contains(got, caojiawu+":7000") {
			t.Errorf("hive preparation names %v", got)
		}
	})
}
