package node

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"
	"go.uber.org/zap/zaptest"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/memnet"
	"hivemesh/cluster/trust"
	"hivemesh/configs"
	"hivemesh/node/internal/fleet/rollout"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/notify"
	"hivemesh/node/internal/notify/sipline"
)

// mesh is the demo county in one process and in virtual time: real raft, memberlist, disks, TLS and handlers over a
// network that can be partitioned.
type mesh struct {
	t       *testing.T
	net     *memnet.Network
	configs map[string]Config
	machine map[string]string // where a station runs
	bad     map[string]*disk.FaultInjector
	nodes   map[string]*Node
	screens []*screen
	drifts  bool        // machines say that they have no time server
	history bool        // posts keep a history
	logs    *zap.Logger // if set, all stations log to it
	remote  bool        // visitors keep their own address; otherwise all appear local
	synced  bool        // every machine has a time server, so a station alone believes its clock after months without power

	modem func(device string) (io.ReadWriteCloser, error)
	line  func(sipline.Config) notify.Dialler
	boxes map[string]rollout.Box

	stations []string // those that startCounty has started
}

// The demo county's stations: three voters first.
var (
	post, xinzhuang, zhangyong = "hancun-post", "xinzhuang", "zhangyong"
	caojiawu, works            = "caojiawu-post", "caojiawu-works"
	allStations                = []string{post, xinzhuang, caojiawu, zhangyong, works}
)

// Smaller counties. The cost of a start, and of each virtual minute, grows faster than the number of stations.
var (
	postAlone    = []string{post}
	postAndBox   = []string{post, xinzhuang}
	postAndBoxes = []string{post, xinzhuang, zhangyong}
	threeVoters  = []string{post, xinzhuang, caojiawu}
	votersAndBox = []string{post, xinzhuang, caojiawu, zhangyong}
)

func newMesh(t *testing.T) *mesh {
	return &mesh{t: t, net: memnet.New(1), configs: map[string]Config{}, machine: map[string]string{}, nodes: map[string]*Node{}, bad: map[string]*disk.FaultInjector{}}
}

// longTier leaves a test to make test-all: it takes more than five seconds of processor time, or needs another program.
func longTier(t testing.TB) {
	t.Helper()
	if testing.Short() {
		t.Skip("in the long tier")
	}
}

// inVirtualTime runs f in a time of its own, beside other tests: a county has its own files and network, and one alone
// keeps only one core busy.
func inVirtualTime(t *testing.T, f func(t *testing.T)) {
	t.Helper()
	t.Parallel()
	synctest.Test(t, f)
}

// inCounty runs f with the five stations up, in virtual time. It is for tests about five stations or about quick elections:
// an hour costs half as much with LinksMixed, and far less in inSmallCounty, which is also in the quick tier.
func inCounty(t *testing.T, links string, f func(m *mesh)) {
	longTier(t)
	inVirtualTime(t, func(t *testing.T) {
		m := newMesh(t)
		m.found(links)
		defer m.end()
		m.startCounty(allStations)
		f(m)
	})
}

// inSmallCounty runs f with some of the stations up, on mixed links. The others have never had a box.
func inSmallCounty(t *testing.T, stations []string, f func(m *mesh)) {
	inVirtualTime(t, func(t *testing.T) {
		m := newMesh(t)
		m.found(LinksMixed)
		defer m.end()
		m.startCounty(stations)
		f(m)
	})
}

// startCounty starts stations, and waits until they work together. If one of the three voters is not among them, the post votes alone.
func (m *mesh) startCounty(stations []string) {
	m.t.Helper()
	m.stations = stations
	lacksVoter := slices.ContainsFunc(threeVoters, func(s string) bool { return !slices.Contains(stations, s) })
	for _, s := range stations {
		if lacksVoter {
			m.leaveVoteToPost(s)
		}
		m.start(s)
	}
	m.eventually(30*time.Second, "every station follows a leader", m.settled)
}

// leaveVoteToPost tells a station that has not run yet that the post has founded the cell alone, and that nobody else will vote.
func (m *mesh) leaveVoteToPost(s string) {
	m.t.Helper()
	put(m.t, filepath.Join(m.configs[s].Dir, config.CellFile), fmt.Appendf(nil, `{"home":%q,"founders":[%q]}`, home, post))
	if s != post {
		m.configure(s, func(c *Config) { c.Voter = VoterNever })
	}
}

// found makes the five identities as `hive demo` does, on the simulated hosts.
func (m *mesh) found(links string) {
	m.t.Helper()
	m.foundOn(links, Tables{County: configs.County, Rules: configs.Rules})
}

func (m *mesh) foundOn(links string, tables Tables) {
	m.t.Helper()
	m.foundIn(m.t.TempDir(), links, tables)
}

// foundIn is found for a directory that may hold a stored county.
func (m *mesh) foundIn(dir, links string, tables Tables) {
	m.t.Helper()
	made, err := MakeCounty(dir, 8080, tables)
	if err != nil {
		m.t.Fatal(err)
	}
	seed := ""
	for _, cfg := range made {
		name := filepath.Base(cfg.Dir)
		host := m.net.Host(name)
		cfg.HTTP, cfg.Mesh, cfg.Links = host.Addr(80), host.Addr(7000), links
		cfg.County, cfg.Rules = filepath.Join(cfg.Dir, config.CountyFile), filepath.Join(cfg.Dir, config.RulesFile)
		if seed == "" {
			seed = cfg.Mesh
		}
		cfg.Seeds = []string{seed}
		m.configs[name] = cfg
	}
}

func (m *mesh) start(name string) { m.t.Helper(); m.startAt(name, name) }

type withTimeServer struct{ *memnet.Host }

func (withTimeServer) Synchronised() bool { return true }

// startAt starts a station on a machine.
func (m *mesh) startAt(name, machine string) {
	m.t.Helper()
	var host trust.Network = m.net.Host(machine)
	if m.synced {
		host = withTimeServer{m.net.Host(machine)}
	} else if m.drifts {
		host = withoutTimeServer{m.net.Host(machine)}
	}
	m.machine[name] = machine
	if m.bad[name] == nil {
		m.bad[name] = &disk.FaultInjector{}
	}
	faults := m.bad[name].Faults()
	faults.Ballast = 4 << 10 // tests that search a station's files would read 16 MB each time
	n, err := OpenIn(Environment{Network: host, Listen: m.listener(machine), Disk: faults, History: m.history, Modem: m.modem, line: m.line, Box: m.boxes[name]}, m.configs[name], m.log(name))
	if err != nil {
		m.t.Fatalf("start %s: %v", name, err)
	}
	m.nodes[name] = n
}

// listener listens on a machine, for whoever stands at it.
func (m *mesh) listener(machine string) func(_, addr string) (net.Listener, error) {
	host := m.net.Host(machine)
	return func(_, addr string) (net.Listener, error) {
		l, err := host.Listen(addr)
		if m.remote {
			return l, err
		}
		return atTheStation{l}, err
	}
}

// atTheStation makes every visitor appear local: a demo answers only its own machine.
type atTheStation struct{ net.Listener }

func (l atTheStation) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	return local{c}, err
}

type local struct{ net.Conn }

func (local) RemoteAddr() net.Addr { return &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: 40000} }

func (m *mesh) log(name string) *zap.Logger {
	if m.logs != nil {
		return m.logs.Named(name)
	}
	return zaptest.NewLogger(m.t, zaptest.Level(zap.ErrorLevel)).Named(name)
}

func (m *mesh) stop(name string) {
	m.t.Helper()
	if err := m.nodes[name].Close(); err != nil {
		m.t.Errorf("stop %s: %v", name, err)
	}
	delete(m.nodes, name)
}

// stopBystanders stops stations that have no part in a long wait: each of their minutes takes real time.
func (m *mesh) stopBystanders(names ...string) {
	m.t.Helper()
	for _, name := range names {
		m.stop(name)
	}
}

// end closes everything. The wait lets the last timers of memberlist and raft expire inside the bubble.
func (m *mesh) end() {
	for _, s := range m.screens {
		s.leave()
	}
	m.net.Heal()
	for _, d := range m.bad { // a station on a disk that hangs does not end
		d.Heal()
	}
	for _, name := range slices.Sorted(maps.Keys(m.nodes)) {
		m.stop(name)
	}
	time.Sleep(3 * time.Minute)
}

// eventually waits in virtual time until ok returns true.
func (m *mesh) eventually(within time.Duration, what string, ok func() bool) {
	m.t.Helper()
	begin := time.Now()
	for !ok() {
		waited := time.Since(begin)
		if waited > within {
			m.logStations()
			m.t.Fatalf("not within %v: %s", within, what)
		}
		time.Sleep(max(20*time.Millisecond, waited/20)) // looking costs real time, waiting does not
	}
}

// logStations says where each running station stands. A seed does not fix the order of goroutines, so a failure may never recur.
func (m *mesh) logStations() {
	m.t.Helper()
	for _, name := range slices.Sorted(maps.Keys(m.nodes)) {
		n := m.nodes[name]
		status := n.Mesh()
		var alive []alerts.StationID
		for _, member := range status.Members {
			if member.Alive {
				alive = append(alive, member.Station)
			}
		}
		m.t.Logf("%s: not ready: %v; sees %v; cells %+v", name, n.Ready(), alive, status.Cells)
	}
}

// settled: every running station sees all others and the same leader.
func (m *mesh) settled() bool {
	for _, n := range m.nodes {
		alive := 0
		for _, member := range n.Mesh().Members {
			if member.Alive {
				alive++
			}
		}
		if alive != len(m.nodes) || n.Ready() != nil {
			return false
		}
	}
	return true
}

func (m *mesh) leader() string {
	m.t.Helper()
	for name, n := range m.nodes {
		if n.county.Leads(n.identity.Cell) {
			return name
		}
	}
	m.t.Fatal("no leader")
	return ""
}

// agreed reports whether the running stations have the same head and state, and nothing pending.
func (m *mesh) agreed() bool {
	var first string
	for _, n := range m.nodes {
		cell := n.Mesh().Cells[0]
		head := fmt.Sprint(cell.Index, cell.Chain, n.CellState(n.identity.Cell).Hash())
		if cell.Pending > 0 || first != "" && head != first {
			return false
		}
		first = head
	}
	return true
}

// entries returns a cell's whole record at a station, without entries that were logged twice.
func (m *mesh) entries(n *Node, cell alerts.CellID) []alerts.Entry {
	m.t.Helper()
	var list []alerts.Entry
	once := alerts.NewState(cell)
	for next := uint64(1); ; {
		page, err := n.Entries(cell, next, 1<<20)
		if err != nil {
			m.t.Fatal(err)
		}
		if len(page) == 0 {
			return list
		}
		for _, e := range page {
			if c := once.Apply(e); !c.Entry.Event.ID.IsZero() {
				list = append(list, e)
			}
			next = e.Index + 1
		}
	}
}

// recordedOnce checks that every running station's record has the incident exactly once.
func (m *mesh) recordedOnce(id string) {
	m.t.Helper()
	for name, n := range m.nodes {
		count := 0
		for _, e := range m.entries(n, n.identity.Cell) {
			if string(e.Event.Incident) == id && e.Event.Kind == alerts.KindRaised && e.Verdict.Accepted() {
				count++
			}
		}
		if count != 1 {
			m.t.Errorf("%s: incident %s stands %d times in the record", name, id, count)
		}
	}
}

// call makes an HTTP request at a station, from that station's host.
func (m *mesh) call(at, method, path, token string, body any) (int, map[string]any) {
	m.t.Helper()
	b, err := json.Marshal(body)
	if err != nil {
		m.t.Fatal(err)
	}
	host := m.net.Host(m.machine[at])
	client := &http.Client{Transport: &http.Transport{
		DisableKeepAlives: true,
		DialContext:       func(ctx context.Context, _, addr string) (net.Conn, error) { return host.Dial(ctx, addr) },
	}}
	req, err := http.NewRequestWithContext(m.t.Context(), method, "http://"+m.configs[at].HTTP+path, bytes.NewReader(b))
	if err != nil {
		m.t.Fatal(err)
	}
	req.Header.Set("Content-Type", "application/json")
	if token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	resp, err := client.Do(req)
	if err != nil {
		m.t.Fatalf("%s %s at %s: %v", method, path, at, err)
	}
	defer resp.Body.Close()
	var out map[string]any
	text, _ := io.ReadAll(resp.Body)
	if len(text) > 0 {
		if err := json.Unmarshal(text, &out); err != nil {
			m.t.Fatalf("%s %s at %s: %v in %s", method, path, at, err, text)
		}
	}
	return resp.StatusCode, out
}

func (m *mesh) signIn(at string, who map[string]any) string {
	m.t.Helper()
	if len(who) == 1 && who["kiosk"] == true { // one visitor does all that a test does at a kiosk; see newVisit
		who = map[string]any{"kiosk": true, "visit": strings.Repeat("k", 32)}
	}
	status, out := m.call(at, "POST", "/v1/session", "", who)
	token, _ := out["token"].(string)
	if status >= 300 || token == "" {
		m.t.Fatalf("sign in %v at %s: %d %v", who, at, status, out)
	}
	return token
}

// raise raises an alert at a station's kiosk; it must be answered with 202 within the promised 500 ms.
func (m *mesh) raise(at string, alert map[string]any) (incident, event string, answer map[string]any) {
	m.t.Helper()
	token := m.signIn(at, map[string]any{"kiosk": true})
	begin := time.Now()
	status, out := m.call(at, "POST", "/v1/alerts", token, alert)
	if status != http.StatusAccepted {
		m.t.Fatalf("raise at %s: %d %v", at, status, out)
	}
	if took := time.Since(begin); took > 500*time.Millisecond {
		m.t.Errorf("raise at %s was answered after %v", at, took)
	}
	return out["incident"].(string), out["event"].(string), out
}

// known waits until a station shows the incident.
func (m *mesh) known(at, id string) {
	m.t.Helper()
	m.eventually(5*time.Second, at+" knows "+id, func() bool { _, ok := m.nodes[at].Incident(incidentID(id)); return ok })
}

// do takes one action as a person; it returns the status and the answer.
func (m *mesh) do(at, person, incident string, deed map[string]any) (int, map[string]any) {
	m.t.Helper()
	token := m.signIn(at, map[string]any{"person": person})
	return m.call(at, "POST", "/v1/incidents/"+incident+"/events", token, deed)
}

func place(grid string) alerts.Place { return alerts.Place{Grid: grid} }

func incidentID(s string) alerts.IncidentID { return alerts.IncidentID(s) }
