package node

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/node/internal/fleet/pairing"
	"hivemesh/node/internal/host/config"
)

// newBox is a prepared machine that is no station yet.
type newBox struct {
	m      *mesh
	name   string
	cfg    Config
	status atomic.Pointer[BoxStatus]
	done   chan error
	unplug func()
}

// plugIn switches on a box behind a router of its own.
func (m *mesh) plugIn(name string, county trust.Preparation) *newBox {
	m.net.NAT(name, "192.168.8.2")
	host, dir := m.net.Host(name), m.t.TempDir()
	b := &newBox{m: m, name: name, cfg: Config{
		Dir: dir, HTTP: host.Addr(80), Mesh: host.Addr(7000), Kiosk: host.Addr(70),
		County: filepath.Join(dir, config.CountyFile), Rules: filepath.Join(dir, config.RulesFile),
	}}
	b.switchOn(county)
	return b
}

func (b *newBox) switchOn(county trust.Preparation) {
	ctx, cancel := context.WithCancel(b.m.t.Context())
	done, ended := make(chan error, 1), make(chan struct{})
	b.done, b.unplug = done, func() { cancel(); <-ended }
	b.status.Store(&BoxStatus{})
	env := Environment{Network: b.m.net.Host(b.name), Listen: b.m.listener(b.name)}
	go func() {
		defer close(ended)
		done <- AwaitPairing(ctx, env, county, b.cfg, func(s BoxStatus) { b.status.Store(&s) })
	}()
}

// shows waits for a state, and returns the code.
func (b *newBox) shows(state pairing.BoxState) string {
	b.m.t.Helper()
	b.m.eventually(3*time.Minute, b.name+" shows "+string(state), func() bool { return b.status.Load().State == state })
	return b.status.Load().Code
}

// becomes waits for the end of the pairing, and starts the station.
func (b *newBox) becomes(id string) {
	b.m.t.Helper()
	b.m.eventually(time.Minute, b.name+" is paired", func() bool { return len(b.done) > 0 })
	var cfg Config
	if err := config.LoadYAML(filepath.Join(b.cfg.Dir, ConfigFile), nil, &cfg); err != nil || <-b.done != nil {
		b.m.t.Fatal(err)
	}
	cfg.Kiosk = "" // simulated machines have no loopback
	b.m.configs[id] = cfg
	b.m.startAt(id, b.name)
	b.m.eventually(time.Minute, id+" is alive", func() bool { return b.m.member(post, id).Alive && b.m.nodes[id].Ready() == nil })
}

func (b *newBox) hasNothingOnDisk() {
	b.m.t.Helper()
	if files, _ := filepath.Glob(filepath.Join(b.cfg.Dir, "*", "*")); len(files) > 0 {
		b.m.t.Errorf("an unpaired box has written %v", files)
	}
}

func (m *mesh) preparation(addrs ...string) trust.Preparation {
	m.t.Helper()
	p, err := Prepare(m.configs[post].Dir, addrs)
	if err != nil {
		m.t.Fatal(err)
	}
	return p
}

// pair types a code at a station, and checks the problem that it ends in; "" for none.
func (m *mesh) pair(at, person, code, station, want string) (id string) {
	m.t.Helper()
	token := m.signIn(at, map[string]any{"person": person})
	status, out := m.call(at, "POST", "/v1/pairings", token, map[string]any{"code": code, "station": station})
	if got, _ := out["code"].(string); got != want || (want == "") != (status == http.StatusAccepted) {
		m.t.Fatalf("pair %s as %s: %d %v, want %q", code, station, status, out, want)
	}
	id, _ = out["station"].(string)
	return id
}

func (m *mesh) plan(stations ...alerts.ListedStation) {
	m.t.Helper()
	m.changeStation(func(all []alerts.ListedStation) []alerts.ListedStation { return append(all, stations...) })
}

var (
	nanshi  = alerts.ListedStation{ID: "nanshi", Name: "南石村", Kind: "village", Township: "韩村镇"}
	beishi  = alerts.ListedStation{ID: "beishi", Name: "北石村", Kind: "village", Township: "韩村镇"}
	newPost = alerts.ListedStation{ID: "new-post", Name: "新派出所", Kind: alerts.PolicePost, Township: "韩村镇"}
)

// The authority is at a post that nobody can dial; box and admin both reach only the other post.
func TestABoxBehindARouterIsPairedByItsCode(t *testing.T) {
	hideAuthority := func(m *mesh) {
		m.behindRouter(post)
		for _, s := range allStations {
			m.configure(s, func(c *Config) { c.Seeds = []string{m.net.Host(caojiawu).PublicAddr(7000)} })
		}
	}
	inNATCounty(t, LinksLAN, hideAuthority, func(m *mesh) {
		t := m.t
		m.plan(nanshi, beishi, newPost)
		county := m.preparation()
		m.net.SetClockError("box", -20*365*24*time.Hour)
		box, twin := m.plugIn("box", county), m.plugIn("twin", county)
		defer twin.unplug()
		code, other := box.shows(pairing.Waiting), twin.shows(pairing.Waiting)
		box.hasNothingOnDisk()

		m.pair(caojiawu, "disp-li", code, "nanshi", "forbidden")
		m.pair(xinzhuang, "admin-yu", code, "nanshi", "not_here")
		m.pair(caojiawu, "admin-yu", code, "new-post", "not_by_code")
		m.pair(caojiawu, "admin-yu", code, xinzhuang, "has_box")
		m.pair(caojiawu, "admin-yu", code, "nowhere", "unknown_station")
		m.pair(caojiawu, "admin-yu", code[:7], "nanshi", "invalid")
		m.net.Isolate("box")
		m.pair(caojiawu, "admin-yu", code, "nanshi", "")
		m.pair(caojiawu, "admin-yu", code, "nanshi", "")
		m.pair(caojiawu, "admin-yu", code, "beishi", "code_used")
		m.pair(caojiawu, "admin-yu", other, "nanshi", "being_paired")
		m.net.Heal("box")
		box.becomes("nanshi")
		m.pair(caojiawu, "admin-yu", other, "nanshi", "has_box")
		m.pair(caojiawu, "admin-yu", code, "beishi", "unknown_code")
		twin.hasNothingOnDisk()

		neighbour := m.screen("vol-xu", zhangyong, nil)
		id, _, _ := m.raise("nanshi", scene("abduction", "xinzhuang", "paired"))
		neighbour.hears(id, 5*time.Second)
		trace, _ := os.ReadFile(filepath.Join(m.configs[post].Dir, config.AuthorityDir, "paired.log"))
		if text := string(trace); !strings.Contains(text, "station=nanshi ") || !strings.HasSuffix(text, `admin="admin-yu" at=`+caojiawu) {
			t.Errorf("the authority has noted %q", text)
		}

		m.stop("nanshi")
		if _, err := ReplaceOn(t.Context(), m.net.Host(post), m.saved(post), "nanshi"); err != nil {
			t.Fatal(err)
		}
		twin.becomes(m.pair(caojiawu, "admin-yu", twin.shows(pairing.Waiting), "nanshi", ""))
		if self := m.nodes["nanshi-2"].Self(); self.Name != "南石村" || len(m.nodes[post].county.Planned()) != 2 {
			t.Errorf("the successor is %+v; planned are %v", self, m.nodes[post].county.Planned())
		}
	})
}

// saved writes a station's config as it runs, for commands on its directory.
func (m *mesh) saved(name string) (dir string) {
	m.t.Helper()
	cfg := m.configs[name]
	cfg.Demo, cfg.HTTP = false, DefaultHTTP
	if err := cfg.Save(filepath.Join(cfg.Dir, ConfigFile)); err != nil {
		m.t.Fatal(err)
	}
	return cfg.Dir
}

func TestFourHundredBoxesSwitchedOnAtOnceEachShowACode(t *testing.T) {
	inSmallCounty(t, threeVoters, func(m *mesh) {
		county, codes := m.preparation(m.configs[caojiawu].Mesh), map[string]bool{}
		m.net.Delay("", 20*time.Millisecond)
		var all []*newBox
		for k := range 400 {
			all = append(all, m.plugIn(fmt.Sprint("box-", k), county))
			defer all[k].unplug()
		}
		begin := time.Now()
		for _, b := range all {
			codes[b.shows(pairing.Waiting)] = true
		}
		if took := time.Since(begin); len(codes) != len(all) || took > 15*time.Second {
			m.t.Errorf("%d codes after %v", len(codes), took)
		}
	})
}

func TestAWaitingBoxSaysWhatIsWrong(t *testing.T) {
	inSmallCounty(t, threeVoters, func(m *mesh) {
		t := m.t
		m.plan(nanshi)
		county := m.preparation(m.configs[xinzhuang].Mesh, m.configs[caojiawu].Mesh)
		foreign := county
		foreign.Fingerprint = strings.Repeat("ab", 32)
		box, stray := m.plugIn("box", county), m.plugIn("stray", foreign)
		stray.shows(pairing.OtherCounty)
		stray.unplug()

		first := box.shows(pairing.Waiting)
		m.net.Isolate("box")
		if code := box.shows(pairing.NoAnswer); code != "" {
			t.Errorf("it still shows %s", code)
		}
		m.net.Heal("box")
		box.shows(pairing.Waiting)
		m.stop(post)
		box.shows(pairing.NoAuthority)
		m.pair(caojiawu, "admin-yu", first, "nanshi", "no_authority")
		m.start(post)
		code := box.shows(pairing.Waiting)
		m.pair(post, "admin-yu", first, "nanshi", "unknown_code")

		// The disk fails after the certificate is issued, and then the power.
		obstacle := filepath.Join(box.cfg.Dir, config.RulesFile)
		if err := os.MkdirAll(filepath.Join(obstacle, "x"), 0o700); err != nil {
			t.Fatal(err)
		}
		m.pair(post, "admin-yu", code, "nanshi", "")
		box.shows(pairing.NotSaved)
		box.unplug()
		if err := os.RemoveAll(obstacle); err != nil {
			t.Fatal(err)
		}
		box.switchOn(county)
		box.becomes("nanshi")
	})
}
