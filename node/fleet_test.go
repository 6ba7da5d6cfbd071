package node

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"aead.dev/minisign"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/client"
	"hivemesh/node/internal/fleet/rollout"
	"hivemesh/node/internal/host/monitor"
	"hivemesh/node/release"
)

// fleet is a county behind routers whose boxes have the release key. The test plays each box's installer.
type fleet struct {
	*mesh
	key      minisign.PrivateKey
	broken   map[string]bool // the new program does not start there
	asleep   map[string]bool // the installer does nothing
	requests map[string]int
	states   map[string]release.State
	began    map[string]time.Time
	order    []string // of the requests
}

func inFleet(t *testing.T, change func(*fleet), run func(*fleet)) {
	f := &fleet{
		broken: map[string]bool{}, asleep: map[string]bool{}, requests: map[string]int{}, states: map[string]release.State{}, began: map[string]time.Time{},
	}
	inNATCounty(t, LinksMixed, func(m *mesh) {
		public, private, err := minisign.GenerateKey(rand.Reader)
		f.mesh, f.key, m.boxes = m, private, map[string]rollout.Box{}
		f.must(err)
		keyFile := filepath.Join(m.t.TempDir(), "release.pub")
		f.must(os.WriteFile(keyFile, []byte(public.String()), 0o600))
		for _, s := range allStations {
			m.boxes[s] = rollout.Box{
				Version: "1.0", Arch: "arm64", KeyFile: keyFile,
				Spool: release.Spool(filepath.Join(m.configs[s].Dir, "upgrade")), StateFile: filepath.Join(m.t.TempDir(), "state.json"),
			}
		}
		if change != nil {
			change(f)
		}
	}, func(*mesh) { run(f) })
}

func (f *fleet) must(err error) {
	f.t.Helper()
	if err != nil {
		f.t.Fatal(err)
	}
}

func (f *fleet) changeBox(s string, change func(*rollout.Box)) {
	box := f.boxes[s]
	change(&box)
	f.boxes[s] = box
}

func invented(version, arch string) []byte { return bytes.Repeat([]byte(version+arch), 40_000) }

func (f *fleet) releaseFile(version string, key minisign.PrivateKey) []byte {
	m := release.Manifest{Version: version, Format: alerts.FormatCurrent}
	for _, arch := range []string{"amd64", "arm64"} {
		b := invented(version, arch)
		m.Packages = append(m.Packages, release.Package{Name: release.Station, Arch: arch, Size: int64(len(b)), SHA256: fmt.Sprintf("%x", sha256.Sum256(b))})
	}
	signed, err := release.Sign(m, key)
	f.must(err)
	var file bytes.Buffer
	f.must(release.Write(&file, signed, func(p release.Package) (io.ReadCloser, error) {
		return io.NopCloser(bytes.NewReader(invented(version, p.Arch))), nil
	}))
	return file.Bytes()
}

// asAdmin makes a request at a post, and waits for the record.
func (f *fleet) asAdmin(at, method, path string, body, into any) error {
	host := f.net.Host(at)
	_, err := client.New("http://"+f.configs[at].HTTP, client.Options{
		Token: f.signIn(at, map[string]any{"person": "admin-yu"}),
		HTTP: &http.Client{Transport: &http.Transport{
			DisableKeepAlives: true, DialContext: func(ctx context.Context, _, addr string) (net.Conn, error) { return host.Dial(ctx, addr) },
		}},
	}).WithWait(10*time.Second).Call(f.t.Context(), method, path, body, into)
	return err
}

func (f *fleet) upload(at string, file []byte) error {
	return f.asAdmin(at, "POST", "/v1/upgrade/release", client.Upload{ContentType: "application/octet-stream", Content: bytes.NewReader(file)}, nil)
}

func (f *fleet) orders(o api.UpgradeOrder) {
	f.t.Helper()
	f.must(f.asAdmin(post, "POST", "/v1/upgrade", o, nil))
}

func (f *fleet) begin(hold bool, first ...string) {
	f.t.Helper()
	f.must(f.upload(post, f.releaseFile("2.0", f.key)))
	o := api.UpgradeOrder{Order: alerts.RolloutStart, Hold: hold}
	for _, s := range first {
		o.First = append(o.First, alerts.StationID(s))
	}
	f.orders(o)
}

// progress is what the admin's post shows. The other post coordinates.
func (f *fleet) progress() api.Upgrade { return f.nodes[post].rollout.Progress(f.t.Context()) }

func (f *fleet) row(s string) api.UpgradeStation {
	all := f.progress().Stations
	return all[slices.IndexFunc(all, func(r api.UpgradeStation) bool { return string(r.Station) == s })]
}

func (f *fleet) answer(s string, phase release.Phase, why release.Reason) {
	st := f.states[s]
	st.Phase, st.Reason = phase, why
	f.states[s] = st
	b, err := json.Marshal(st)
	f.must(err)
	f.must(os.WriteFile(f.boxes[s].StateFile+".new", b, 0o600))
	f.must(os.Rename(f.boxes[s].StateFile+".new", f.boxes[s].StateFile))
}

func (f *fleet) runVersion(s, version string) {
	f.changeBox(s, func(b *rollout.Box) { b.Version = version })
	f.start(s)
}

// install does the next step of one box's installer.
func (f *fleet) install(s string) {
	spool, st := string(f.boxes[s].Spool), f.states[s]
	healthy, _ := os.ReadFile(filepath.Join(spool, release.HealthyFile))
	asked, err := os.ReadFile(filepath.Join(spool, release.RequestFile))
	switch {
	case f.asleep[s]:
	case err == nil:
		var r release.Request
		f.must(json.Unmarshal(asked, &r))
		f.checkRequest(s, r)
		f.states[s], f.began[s] = release.State{Request: r.ID, Version: r.Version, From: f.boxes[s].Version, FromFormat: alerts.FormatCurrent}, time.Now()
		f.answer(s, release.Installing, "")
		f.must(os.Remove(filepath.Join(spool, release.RequestFile)))
		f.stop(s)
	case st.Phase == release.Installing && time.Since(f.began[s]) > 5*time.Second:
		f.answer(s, release.Trial, "")
		if !f.broken[s] {
			f.runVersion(s, st.Version)
		}
	case st.Phase == release.Trial && strings.TrimSpace(string(healthy)) == st.Version:
		f.answer(s, release.Kept, "")
	case st.Phase == release.Trial && time.Since(f.began[s]) > release.TrialTime:
		if f.nodes[s] != nil {
			f.stop(s)
		}
		f.runVersion(s, st.From)
		f.answer(s, release.WentBack, release.Unhealthy)
	}
}

// checkRequest fails the test if a station asks for what it must not.
func (f *fleet) checkRequest(s string, r release.Request) {
	f.requests[s]++
	f.order = append(f.order, s)
	arch := f.boxes[s].Arch
	if got, _ := os.ReadFile(filepath.Join(string(f.boxes[s].Spool), "hive_"+arch+".deb")); !bytes.Equal(got, invented(r.Version, arch)) {
		f.t.Errorf("%s hands over %d bytes that are not its package", s, len(got))
	}
	n := f.nodes[s]
	status, _ := n.peer.Status(n.peer.HomeCell())
	if len(status.Voters) > 1 && string(status.Leader) == s {
		f.t.Errorf("%s still leads", s)
	}
	isPost := func(s string) bool { return !slices.Contains(boxes, s) }
	votes := func(s string) bool { return slices.Contains(status.Voters, alerts.StationID(s)) }
	for other, st := range f.states {
		if st.MayGoBack() && (votes(s) && votes(other) || isPost(s) || isPost(other)) {
			f.t.Errorf("%s begins while %s has not finished; voters: %v", s, other, status.Voters)
		}
	}
}

// until lets the installers work until ok returns true.
func (f *fleet) until(within time.Duration, what string, ok func() bool) {
	f.t.Helper()
	for begin := time.Now(); f.nodes[post] == nil || !ok(); time.Sleep(2 * time.Second) {
		if time.Since(begin) > within {
			f.t.Fatalf("not within %v: %s\n%+v", within, what, f.progress())
		}
		for _, s := range allStations {
			f.install(s)
		}
	}
}

func (f *fleet) untilPhase(within time.Duration, want api.UpgradePhase) {
	f.t.Helper()
	f.until(within, "the phase is "+string(want), func() bool { return f.progress().Phase == want })
}

func (f *fleet) untilState(within time.Duration, s, want string) {
	f.t.Helper()
	f.until(within, s+" is "+want, func() bool { return f.row(s).State == want })
}

// nobodyBegins fails the test if an installer is asked within the time.
func (f *fleet) nobodyBegins(within time.Duration) {
	f.t.Helper()
	before, end := len(f.order), time.Now().Add(within)
	f.until(2*within, "time passes", func() bool { return time.Now().After(end) })
	if len(f.order) > before {
		f.t.Fatalf("%v began to install", f.order[before:])
	}
}

func (f *fleet) packagesAt(s string) int {
	list, _ := filepath.Glob(filepath.Join(f.configs[s].Dir, "*", "*.deb"))
	return len(list)
}

func (f *fleet) hasTrouble(s, code string) bool {
	return slices.ContainsFunc(f.nodes[s].monitor.Troubles(), func(t monitor.Trouble) bool { return t.Code == code })
}

// voterAndOthers returns the box that votes beside the two posts, and the two that do not.
func (f *fleet) voterAndOthers() (voter string, others []string) {
	status, _ := f.nodes[post].peer.Status(f.nodes[post].peer.HomeCell())
	for _, s := range boxes {
		if slices.Contains(status.Voters, alerts.StationID(s)) {
			voter = s
		} else {
			others = append(others, s)
		}
	}
	if len(status.Voters) != 3 || len(others) != 2 {
		f.t.Fatalf("the voters are %v", status.Voters)
	}
	return voter, others
}
