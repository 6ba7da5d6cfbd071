package node

import (
	"bytes"
	"fmt"
	"image"
	"image/jpeg"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/node/api"
)

var boxes = []string{xinzhuang, zhangyong, works}

// behindRouter puts a station behind a router that lets in only the forwarded ports. All have the same private address.
func (m *mesh) behindRouter(name string, forwarded ...int) {
	m.net.NAT(name, "192.168.8.2", forwarded...)
	cfg := m.configs[name]
	cfg.HTTP, cfg.Mesh = m.net.Host(name).Addr(80), m.net.Host(name).Addr(7000)
	m.configs[name] = cfg
}

// inNATCounty runs f with the boxes behind NAT and the posts behind forwarded ports: the first is known only by the
// boxes' seeds, the second by an advertised name. change may alter that before the stations start.
func inNATCounty(t *testing.T, links string, change, f func(m *mesh)) {
	longTier(t)
	inVirtualTime(t, func(t *testing.T) {
		m := newMesh(t)
		m.found(links)
		defer m.end()
		m.net.Delay("", 20*time.Millisecond)
		for _, s := range boxes {
			m.behindRouter(s)
		}
		m.behindRouter(post, 7000)
		m.behindRouter(caojiawu, 7000)
		m.configure(caojiawu, func(c *Config) { c.Advertise = caojiawu })
		if change != nil {
			change(m)
		}
		for _, s := range allStations {
			m.start(s)
		}
		m.eventually(40*time.Second, "every station is checked, and follows a leader", func() bool {
			return m.settled() && !slices.ContainsFunc(allStations, func(at string) bool {
				return slices.ContainsFunc(allStations, func(s string) bool {
					x := m.member(at, s)
					return x.Reach == api.ReachUnchecked || x.Reach == api.ReachRelayed && len(x.Via) == 0
				})
			})
		})
		time.Sleep(10 * time.Second) // second links and all streams stand
		f(m)
	})
}

func (m *mesh) configure(name string, change func(*Config)) {
	cfg := m.configs[name]
	change(&cfg)
	m.configs[name] = cfg
}

// member returns how one station sees another.
func (m *mesh) member(at, s string) api.MeshMember {
	for _, x := range m.nodes[at].Mesh().Members {
		if string(x.Station) == s {
			return x
		}
	}
	return api.MeshMember{}
}

// neverDown fails the test if a running station shows another one as down before the returned function is called.
func (m *mesh) neverDown(stations ...string) (stop func()) {
	done, ended := make(chan struct{}), make(chan struct{})
	nodes := map[string]*Node{}
	for _, s := range stations {
		nodes[s] = m.nodes[s]
	}
	go func() {
		defer close(ended)
		for {
			select {
			case <-done:
				return
			case <-time.After(500 * time.Millisecond):
			}
			for at, n := range nodes {
				for _, x := range n.peer.Members() {
					if nodes[string(x.Station)] != nil && !x.Alive {
						m.t.Errorf("%s shows %s as down", at, x.Station)
						return
					}
				}
			}
		}
	}()
	return func() { close(done); <-ended }
}

func TestACountyBehindRoutersDoesItsWholeJob(t *testing.T) {
	inNATCounty(t, LinksLAN, nil, func(m *mesh) {
		defer m.neverDown(allStations...)()
		for _, at := range allStations {
			for _, s := range allStations {
				x, want := m.member(at, s), fmt.Sprint(api.ReachDirect, " ", m.net.Host(s).PublicAddr(7000))
				got := fmt.Sprint(x.Reach, " ", x.Mesh)
				if slices.Contains(boxes, s) {
					got, want = fmt.Sprint(x.Reach, x.Via), "relayed[caojiawu-post hancun-post]"
				}
				if got != want {
					m.t.Errorf("at %s, %s is reached: %s; want %s", at, s, got, want)
				}
			}
			if w := m.nodes[at].peer.Warnings(); len(w) > 0 {
				m.t.Errorf("%s warns: %q", at, w)
			}
		}

		neighbour := m.screen("vol-xu", zhangyong, nil)
		alert := scene("abduction", "xinzhuang", "nat")
		alert["note"] = "白色面包车"
		id, _, _ := m.raise(xinzhuang, alert)
		neighbour.hears(id, 100*time.Millisecond)
		xu := m.signIn(zhangyong, map[string]any{"person": "vol-xu"})
		photo := m.send(zhangyong, xu, snapshot(t))
		clue := map[string]any{"kind": "clue", "seen": true, "place": place("zhangyong"), "photo": photo}
		if status, out := m.call(zhangyong, "POST", "/v1/incidents/"+id+"/events", xu, clue); status != http.StatusAccepted {
			m.t.Fatalf("clue: %d %v", status, out)
		}
		desk := m.signIn(post, map[string]any{"person": "disp-li"})
		m.eventually(5*time.Second, "the desk has words and photo", func() bool {
			_, shown := m.call(post, "GET", "/v1/incidents/"+id, desk, nil)
			status, _, _ := m.fetch(post, "GET", "/v1/media/"+photo, desk, nil)
			return status == http.StatusOK && strings.Contains(fmt.Sprint(shown), "白色面包车")
		})

		if status, out := m.bringMap(post, "admin-yu", map[string]string{"credit": "© OpenStreetMap contributors"}, "osm.geojson"); status != http.StatusAccepted {
			m.t.Fatalf("map: %d %s", status, out)
		}
		m.eventually(time.Minute, "the boxes have the map", func() bool {
			v := m.baseMap(post)
			return v != nil && !slices.ContainsFunc(boxes, func(s string) bool { return !m.hasMap(s, v.ID) })
		})
		m.eventually(5*time.Second, "on the record everywhere", m.agreed)
		m.recordedOnce(id)
	})
}

// Each alarm is raised in the moment of the failure, into connections that are dead already.
func TestAlarmsFlowAgainAfterALinkDies(t *testing.T) {
	for _, links := range []string{LinksLAN, LinksMixed} {
		t.Run(links, func(t *testing.T) {
			inNATCounty(t, links, nil, func(m *mesh) {
				defer m.neverDown(boxes...)()
				neighbour := m.screen("vol-xu", zhangyong, nil)
				var raised []string
				after := func(what string, within time.Duration, fail, mend func()) {
					m.t.Log(what)
					fail()
					id, _, _ := m.raise(xinzhuang, scene("abduction", "xinzhuang", fmt.Sprint("after-", len(raised))))
					neighbour.hears(id, within)
					raised = append(raised, id)
					mend()
					time.Sleep(25 * time.Second)
				}
				for _, s := range []string{xinzhuang, zhangyong} {
					after("the router of "+s+" refuses its connections", 5*time.Second, func() { m.net.ForgetMappings(s, true) }, func() {})
					after("the router of "+s+" forgets them", 15*time.Second, func() { m.net.ForgetMappings(s, false) }, func() {})
				}
				for _, s := range []string{post, caojiawu} {
					after(s+" stops", 5*time.Second, func() { m.stop(s) }, func() { m.start(s) })
					after(s+" loses its uplink", 15*time.Second, func() { m.net.Isolate(s) }, func() { m.net.Heal(s) })
				}
				m.eventually(30*time.Second, "on the record everywhere", m.agreed)
				for _, id := range raised {
					m.recordedOnce(id)
					neighbour.onceAWave(id)
				}
			})
		})
	}
}

// Both posts and the desk ask for the photo at once, and it takes longer than a request may.
func TestABigPhotoLeavesABoxOverASlowLine(t *testing.T) {
	inNATCounty(t, LinksMixed, nil, func(m *mesh) {
		neighbour := m.screen("vol-lin", xinzhuang, nil)
		id, _, _ := m.raise(xinzhuang, scene("abduction", "xinzhuang", "first"))
		m.known(zhangyong, id)
		noise, picture := image.NewRGBA(image.Rect(0, 0, 1400, 1400)), new(bytes.Buffer)
		rand.NewChaCha8([32]byte{}).Read(noise.Pix)
		if err := jpeg.Encode(picture, noise, nil); err != nil {
			m.t.Fatal(err)
		}
		xu := m.signIn(zhangyong, map[string]any{"person": "vol-xu"})
		photo := m.send(zhangyong, xu, picture.Bytes())
		m.net.Rate(zhangyong, 300_000)
		clue := map[string]any{"kind": "clue", "seen": true, "place": place("zhangyong"), "photo": photo}
		if status, out := m.call(zhangyong, "POST", "/v1/incidents/"+id+"/events", xu, clue); status != http.StatusAccepted {
			m.t.Fatalf("clue: %d %v", status, out)
		}
		began := time.Now()
		time.Sleep(3 * time.Second)
		second, _, _ := m.raise(zhangyong, scene("abduction", "xinzhuang", "second"))
		neighbour.hears(second, time.Second)
		desk := m.signIn(post, map[string]any{"person": "disp-li"})
		m.eventually(90*time.Second, "the desk has the photo", func() bool {
			status, _, _ := m.fetch(post, "GET", "/v1/media/"+photo, desk, nil)
			return status == http.StatusOK
		})
		if took := time.Since(began); took < 25*time.Second {
			m.t.Errorf("it took only %v, so this shows nothing", took)
		}
	})
}

// The record's frames must be small enough to arrive within the short timeout of a county that says links: lan.
func TestABoxCatchesUpOverASlowLine(t *testing.T) {
	inNATCounty(t, LinksLAN, nil, func(m *mesh) {
		m.stop(works)
		for k := range 150 {
			m.raise(post, scene("dispute", "hancun", fmt.Sprint("backlog-", k)))
			time.Sleep(100 * time.Millisecond)
		}
		m.net.Rate(works, 150_000)
		m.start(works)
		m.eventually(2*time.Minute, "it has the record", m.agreed)
	})
}

func TestAlarmsCrossARelayWithoutALeader(t *testing.T) {
	inNATCounty(t, LinksLAN, nil, func(m *mesh) {
		neighbour := m.screen("vol-xu", zhangyong, nil)
		m.stop(post)
		m.stop(xinzhuang) // two of three voters
		time.Sleep(10 * time.Second)
		if leader := m.nodes[caojiawu].county.Leader(m.nodes[caojiawu].identity.Cell); leader != "" {
			m.t.Fatalf("%s leads", leader)
		}
		id, _, _ := m.raise(works, scene("abduction", "zhangyong", "leaderless"))
		neighbour.hears(id, 100*time.Millisecond)
	})
}

// The post on home broadband gets another public address. Only its name leads there.
func TestBoxesFollowARelaysName(t *testing.T) {
	inNATCounty(t, LinksMixed, nil, func(m *mesh) {
		m.stop(post)
		m.stop(zhangyong)
		m.net.Renumber(caojiawu)
		m.net.ForgetMappings(caojiawu, false)
		m.start(zhangyong) // from what it has on disk
		m.eventually(time.Minute, "all are linked again, and know the address", func() bool {
			return !slices.ContainsFunc(boxes, func(s string) bool {
				return len(m.member(caojiawu, s).Via) == 0 || m.member(s, caojiawu).Mesh != m.net.Host(caojiawu).PublicAddr(7000)
			})
		})
	})
}

func TestAStationThatNobodyReachesNamesTheRemedy(t *testing.T) {
	forgotten := func(m *mesh) { m.behindRouter(caojiawu) } // advertised, and not forwarded
	inNATCounty(t, LinksMixed, forgotten, func(m *mesh) {
		warns := func(at, text string) func() bool {
			return func() bool { return strings.Contains(strings.Join(m.nodes[at].Warnings(), "\n"), text) }
		}
		m.eventually(time.Second, "the post names the port", warns(caojiawu, "cannot dial this one at caojiawu-post:7000"))
		if x := m.member(zhangyong, caojiawu); x.Reach != api.ReachRelayed || fmt.Sprint(x.Via) != "[hancun-post]" {
			m.t.Errorf("the post without a forwarded port is reached: %s %v", x.Reach, x.Via)
		}
		m.stop(post)
		m.eventually(30*time.Second, "the box says so", warns(zhangyong, "nobody can reach this station"))

		m.net.NAT(caojiawu, "192.168.8.2", 7000)
		m.eventually(2*time.Minute, "with the port forwarded it is a relay", func() bool {
			return m.member(zhangyong, caojiawu).Reach == api.ReachDirect && !warns(caojiawu, "advertise")() && !warns(zhangyong, "nobody")()
		})
	})
}

func TestAPostWarnsOfAMistypedNameAndOfHearingNobody(t *testing.T) {
	inNATCounty(t, LinksMixed, nil, func(m *mesh) {
		for _, s := range allStations {
			m.stop(s)
		}
		// The right name goes first: the post then remembers that it could be dialled, which must not silence the warning.
		for _, try := range []struct{ advertise, want string }{{caojiawu, "no station has reached this one"}, {"caojiawu-psot", "has no address"}} {
			m.configure(caojiawu, func(c *Config) { c.Advertise = try.advertise })
			m.start(caojiawu)
			time.Sleep(time.Minute)
			if got := strings.Join(m.nodes[caojiawu].Warnings(), "\n"); !strings.Contains(got, try.want) {
				m.t.Errorf("with %s it warns: %s", try.advertise, got)
			}
			m.stop(caojiawu)
		}
	})
}

// The authority's station cannot be dialled either.
func TestStationsJoinLeaveAndAreExpelledThroughRelays(t *testing.T) {
	hidden := func(m *mesh) {
		m.behindRouter(post)
		for _, s := range allStations {
			m.configure(s, func(c *Config) { c.Seeds = []string{m.net.Host(caojiawu).PublicAddr(7000)} })
		}
	}
	inNATCounty(t, LinksLAN, hidden, func(m *mesh) {
		dir := m.configs[post].Dir
		addrs, err := JoinAddresses(dir, m.configs[post])
		if want := caojiawu + ":7000"; err != nil || !slices.Equal(addrs, []string{want}) {
			m.t.Fatalf("a token names %v, %v; want the relay, %s", addrs, err, want)
		}
		token, err := NewToken(dir, trust.Who{Cell: m.nodes[post].identity.Cell, Kind: alerts.Village, Station: "newcomer", Name: "新村站"}, addrs, time.Hour)
		if err != nil {
			m.t.Fatal(err)
		}
		cfg := m.configs[works]
		cfg.Dir = m.t.TempDir()
		m.net.NAT("newcomer", "192.168.8.2")
		if _, err := JoinOn(m.t.Context(), m.net.Host("newcomer"), token, "", &cfg); err != nil {
			m.t.Fatal(err)
		}
		m.configs["newcomer"] = cfg
		m.start("newcomer")
		m.eventually(30*time.Second, "the newcomer has the record", func() bool { return m.settled() && m.agreed() })

		m.refusesToReplace(works)

		if err := m.nodes[works].Leave(m.t.Context()); err != nil {
			m.t.Fatal(err)
		}
		m.stop(works)
		m.eventually(10*time.Second, "another box knows that it left", func() bool { return m.nodes[xinzhuang].peer.IsRevoked(alerts.StationID(works)) })

		if told := m.expel(zhangyong); !slices.Contains(told.Stations, alerts.StationID(xinzhuang)) {
			m.t.Errorf("the expulsion reached %v", told)
		}
		time.Sleep(10 * time.Second)
		if via := m.nodes[zhangyong].peer.Via(alerts.StationID(zhangyong)); len(via) > 0 {
			m.t.Errorf("the expelled box is still linked to %v", via)
		}
		id, _, _ := m.raise(zhangyong, scene("abduction", "xinzhuang", "thief"))
		time.Sleep(20 * time.Second)
		if _, shown := m.nodes[xinzhuang].Incident(incidentID(id)); shown {
			m.t.Error("its alert came through")
		}
	})
}

func TestARoutedCountyKeepsNoLinks(t *testing.T) {
	inCounty(t, LinksLAN, func(m *mesh) {
		time.Sleep(time.Minute)
		for _, at := range allStations {
			if _, linked := m.nodes[at].peer.Traffic()[trust.ProtoRelay]; linked {
				m.t.Errorf("%s has had a link", at)
			}
			if x := m.member(post, at); x.Reach != api.ReachDirect || x.Mesh != m.configs[at].Mesh {
				m.t.Errorf("%s is reached: %s, at %s", at, x.Reach, x.Mesh)
			}
		}
	})
}

func TestAdvertiseAsPeopleWriteIt(t *testing.T) {
	for written, want := range map[string]string{
		"post.example.cn": "post.example.cn:9080", "Post.Example.cn:19080": "Post.Example.cn:19080", "203.0.113.7": "203.0.113.7:9080",
		"2001:db8::7": "[2001:db8::7]:9080", "[2001:db8::7]": "[2001:db8::7]:9080", "[2001:db8::7]:81": "[2001:db8::7]:81",
		"https://post.example.cn": "", "post.example.cn：9080": "", "203.0.113": "", "203.0.113.700:9080": "", ":9080": "",
		"0.0.0.0:9080": "", "fe80::1%eth0": "", "post.example.cn:0": "", "post.example.cn:90800": "", "a.cn, b.cn": "",
	} {
		c := Config{Dir: "d", Advertise: written}.WithDefaults()
		switch err := c.Check(); {
		case want == "" && (err == nil || !strings.HasPrefix(err.Error(), "advertise: ")):
			t.Errorf("%q: %v; want a refusal", written, err)
		case want != "" && (err != nil || c.Advertised() != want):
			t.Errorf("%q: %s, %v; want %s", written, c.Advertised(), err, want)
		}
	}
}
