package main

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/cmd/hive/internal/local"
	"hivemesh/configs"
	"hivemesh/node"
	"hivemesh/node/api"
)

// released is the commit of the first release. It lacks most of what a county can do today, so it shows what a county refuses
// while an older station runs. .ci/packaged tests the upgrade from the latest release.
const released = "63f5deb"

// latestRelease is the commit of the program that a box's image may have.
const latestRelease = "580d9631"

func TestBesideTheFirstRelease(t *testing.T) {
	if testing.Short() {
		t.Skip("in the long tier")
	}
	program := buildReleased(t, released)
	t.Run("a county is upgraded station by station", func(t *testing.T) { upgradeStationByStation(t, program) })
	t.Run("a killed station goes back", func(t *testing.T) { killAndGoBack(t, program) })
}

// A county that is founded today has keys in its rules with which the latest release does not start. A box with that program
// joins all the same and follows the record, and one with today's gets the whole file.
func TestABoxOfTheLatestReleaseJoinsANewCounty(t *testing.T) {
	port, root := freePorts(t), t.TempDir()
	programs := map[string]string{"hancun-post": os.Args[0], "zhangyong": os.Args[0], "xinzhuang": buildReleased(t, latestRelease)}
	s := &separate{t: t, stations: map[string]node.Config{}, running: map[string]*exec.Cmd{}}
	t.Cleanup(func() {
		for name := range s.running {
			s.kill(name)
		}
	})
	for k, name := range []string{"hancun-post", "zhangyong", "xinzhuang"} {
		cfg := node.Config{Dir: filepath.Join(root, name), HTTP: fmt.Sprint("127.0.0.1:", port+k), Mesh: fmt.Sprint("127.0.0.1:", port+k+local.MeshPortGap)}
		args := []string{"init", "--demo", "--station", name}
		if k > 0 {
			token, err := hive(t, "token", "--dir", s.stations["hancun-post"].Dir, "--station", name)
			if err != nil {
				t.Fatal(err)
			}
			args = []string{"join", strings.Fields(token)[0]}
		}
		args = append(args, "--dir", cfg.Dir, "--http", cfg.HTTP, "--mesh", cfg.Mesh)
		create := exec.Command(programs[name], args...)
		create.Env = append(os.Environ(), childArgs+"="+strings.Join(args, "\n"))
		if out, err := create.CombinedOutput(); err != nil {
			t.Fatalf("%s %s: %v\n%s", args[0], name, err, out)
		}
		s.stations[name], s.program = cfg, programs[name]
		s.start(name)
		until(t, 30*time.Second, name+" serves", func() bool { return answers(s.url(name) + "/readyz") })
		if k == 1 {
			followAnAnswer(s)
		}
	}
	if text, err := os.ReadFile(filepath.Join(root, "zhangyong", "rules.yaml")); err != nil || !bytes.Equal(text, configs.Rules) {
		t.Errorf("a box with today's program has other rules than its county (%v)", err)
	}
	var taken api.Submitted
	alert := map[string]any{"category": "abduction", "id": "older", "place": map[string]any{"grid": "xinzhuang"}}
	if status := s.ask("POST", s.url("xinzhuang")+"/v1/alerts", s.signIn("xinzhuang", map[string]any{"kiosk": true}), alert, &taken); status != http.StatusAccepted {
		t.Fatalf("the older box answers an alert with %d", status)
	}
	for name := range s.stations {
		s.recordedOnce(name, map[string]time.Time{string(taken.Incident): time.Now()})
	}
}

// followAnAnswer leaves an event of format 16 in the record.
func followAnAnswer(s *separate) {
	post, desk := s.url("hancun-post"), s.signIn("hancun-post", map[string]any{"person": "disp-li"})
	var taken api.Submitted
	s.ask("POST", post+"/v1/alerts", desk, map[string]any{"category": "traffic", "place": map[string]any{"grid": "xinzhuang"}}, &taken)
	incident := post + "/v1/incidents/" + string(taken.Incident)
	s.ask("POST", incident+"/events", desk, map[string]any{"kind": "described", "answers": map[string]string{"hurt": "yes"}}, &taken)
	until(s.t, 30*time.Second, "the injury has raised the grade", func() bool {
		var shown struct {
			Grade       int
			Provisional bool
		}
		s.ask("GET", incident, desk, nil, &shown)
		return shown.Grade == 1 && !shown.Provisional
	})
}

// buildReleased builds a released program from the repository's history.
func buildReleased(t *testing.T, commit string) string {
	t.Helper()
	dir := t.TempDir()
	archive := func() ([]byte, error) { return exec.Command("git", "-C", "../..", "archive", commit).Output() }
	source, err := archive()
	if err != nil { // a shallow clone has only the latest commits
		output, _ := exec.Command("git", "-C", "../..", "fetch", "--quiet", "--unshallow").CombinedOutput()
		if source, err = archive(); err != nil {
			t.Fatalf("the released program is built from the repository's history, which lacks %s: %v\n%s", commit, err, output)
		}
	}
	for _, step := range []*exec.Cmd{exec.Command("tar", "x"), exec.Command("go", "build", "-buildvcs=false", "-o", "released", "./cmd/hive")} {
		step.Dir, step.Stdin = dir, bytes.NewReader(source)
		if out, err := step.CombinedOutput(); err != nil {
			t.Fatalf("%v: %v\n%s", step.Args, err, out)
		}
	}
	return filepath.Join(dir, "released")
}

// A county is upgraded one station after the other while alerts flow. None may be lost or silent. What the older
// version does not know, a change of people for example, is refused until no station runs it.
func upgradeStationByStation(t *testing.T, program string) {
	s := &separate{t: t, stations: map[string]node.Config{}, running: map[string]*exec.Cmd{}, program: program}
	s.findStations()
	awaitLeader(t, s.url("zhangyong"))
	raised, round := map[string]time.Time{}, 0
	everywhere := func() {
		round++
		for name := range s.stations {
			var taken api.Submitted
			alert := map[string]any{"category": "abduction", "id": fmt.Sprint("round-", round, "-", name), "place": map[string]any{"grid": "zhangyong"}}
			if status := s.ask("POST", s.url(name)+"/v1/alerts", s.signIn(name, map[string]any{"kiosk": true}), alert, &taken); status != http.StatusAccepted || !taken.Kept.Here && !taken.Kept.Recorded {
				t.Fatalf("raise at %s in round %d: %d %+v", name, round, status, taken)
			}
			raised[string(taken.Incident)] = time.Now()
		}
	}
	newcomer := map[string]any{"id": "newcomer", "home": "xinzhuang", "name": "韩梅", "grants": []any{map[string]any{"role": "volunteer"}}}
	add := func() (status int, output string) {
		var out struct {
			Code, Detail string
			Person       string
		}
		status = s.ask("POST", s.url("hancun-post")+"/v1/people", s.signIn("hancun-post", map[string]any{"person": "admin-yu"}), newcomer, &out)
		return status, out.Code + " " + out.Detail + out.Person
	}
	// publish makes an answer public, which the older version's rules cannot express.
	publish := func() (status int, output string) {
		var now api.ConfigView
		admin := s.signIn("hancun-post", map[string]any{"person": "admin-yu"})
		s.ask("GET", s.url("hancun-post")+"/v1/rules/text", admin, nil, &now)
		var out struct{ Code, Detail string }
		text := strings.Replace(now.Text, "- {id: person, name", "- {id: person, public: true, name", 1)
		status = s.ask("POST", s.url("hancun-post")+"/v1/rules", admin, map[string]any{"text": text}, &out)
		return status, out.Detail
	}
	// callBack reports whether the post has the number of a reporter at an upgraded station, whoever leads.
	callBack := func(name string) {
		var taken api.Submitted
		alert := map[string]any{"category": "abduction", "id": "caller-" + name, "place": map[string]any{"grid": "zhangyong"}, "caller": map[string]any{"number": "139-" + name}}
		s.ask("POST", s.url(name)+"/v1/alerts", s.signIn(name, map[string]any{"kiosk": true}), alert, &taken)
		until(t, 20*time.Second, "the post can call back who was at "+name, func() bool {
			var out struct{ Caller struct{ Number string } }
			s.ask("GET", s.url("hancun-post")+"/v1/incidents/"+string(taken.Incident), s.signIn("hancun-post", map[string]any{"person": "disp-li"}), nil, &out)
			return out.Caller.Number == "139-"+name
		})
	}
	// draw imports a base map, which the older version does not know.
	draw := func() error {
		at := &remote{url: s.url("hancun-post"), token: s.signIn("hancun-post", map[string]any{"person": "admin-yu"}), http: http.DefaultClient}
		road := `{"type":"Feature","properties":{"highway":"primary"},"geometry":{"type":"LineString","coordinates":[[116.5,39.3],[116.6,39.4]]}}`
		_, err := at.sendMap(t.Context(), "", "invented", alerts.WGS84, []mapFile{{"roads.geojson", strings.NewReader(road)}})
		return err
	}
	everywhere()
	s.program = os.Args[0]
	for k, name := range []string{"hancun-post", "xinzhuang", "caojiawu-post", "zhangyong", "caojiawu-works"} {
		if k > 0 {
			until(t, 20*time.Second, "the post hears all others", func() bool { return s.membersSeen("hancun-post") == len(s.stations) })
			if status, output := add(); status != http.StatusConflict || !strings.Contains(output, "caojiawu-works") {
				t.Errorf("%d stations upgraded, and people were changed all the same: %d %s", k, status, output)
			}
			if status, output := publish(); status != http.StatusUnprocessableEntity || !strings.Contains(output, "caojiawu-works") {
				t.Errorf("%d stations upgraded, and rules set that the others cannot read: %d %s", k, status, output)
			}
			if err := draw(); err == nil || !strings.Contains(err.Error(), "caojiawu-works") {
				t.Errorf("%d stations upgraded, and a base map was put in force: %v", k, err)
			}
		}
		s.kill(name)
		s.start(name)
		until(t, 30*time.Second, name+" serves again", func() bool { return answers(s.url(name) + "/readyz") })
		everywhere()
		callBack(name)
	}
	until(t, 20*time.Second, "all can read what is public", func() bool {
		status, _ := publish()
		return status == http.StatusAccepted
	})
	until(t, 20*time.Second, "all know of the last upgrade", func() bool {
		status, _ := add()
		return status == http.StatusAccepted
	})
	if err := draw(); err != nil {
		t.Error(err)
	}
	for name := range s.stations {
		s.recordedOnce(name, raised)
		until(t, 20*time.Second, name+" has the base map", func() bool {
			var out api.MapInForce
			s.ask("GET", s.url(name)+"/v1/map", "", nil, &out)
			return out.Map != nil && out.Map.Here
		})
		until(t, 20*time.Second, name+" knows the newcomer", func() bool {
			var out struct{ People []api.PersonInfo }
			s.ask("GET", s.url(name)+"/v1/people", "", nil, &out)
			for _, p := range out.People {
				if p.Home == "xinzhuang" && len(p.ID) == len("00000000-0000-0000-0000-000000000000") {
					return true
				}
			}
			return false
		})
	}
}

// A station was killed and goes back to the released version, which knows no journals. After hive downgrade it has all
// that it had acknowledged, and votes. Without that it gives up its vote: the log that it finds may be old.
func killAndGoBack(t *testing.T, program string) {
	s := startSeparate(t)
	var voters []string
	until(t, 20*time.Second, "three stations vote", func() bool {
		voters = nil
		for name := range s.stations {
			if role := s.mesh(name).Cells[0].Role; role == "leader" || role == "voter" {
				voters = append(voters, name)
			}
		}
		return len(voters) == 3
	})
	var taken api.Submitted
	alert := map[string]any{"category": "abduction", "id": "before", "place": map[string]any{"grid": "zhangyong"}}
	s.ask("POST", s.url(voters[0])+"/v1/alerts", s.signIn(voters[0], map[string]any{"kiosk": true}), alert, &taken)
	for name := range s.stations {
		s.kill(name)
	}
	for _, name := range voters[:2] {
		if err := run(t.Context(), []string{"downgrade", "--dir", s.stations[name].Dir}, console{io.Discard, io.Discard}); err != nil {
			t.Fatal(err)
		}
	}
	s.program = program
	for name := range s.stations {
		s.start(name)
	}
	for name := range s.stations {
		until(t, 30*time.Second, name+" serves again", func() bool { return answers(s.url(name) + "/healthz") })
	}
	for k, name := range voters {
		until(t, 30*time.Second, "two vote, and the third only follows", func() bool {
			role := s.mesh(name).Cells[0].Role
			return (role == "leader" || role == "voter") == (k < 2)
		})
	}
	until(t, 30*time.Second, "all is on the record", func() bool { c := s.mesh(voters[0]).Cells[0]; return c.Index > 0 && c.Pending == 0 })
	s.recordedOnce(voters[0], map[string]time.Time{string(taken.Incident): time.Now()})
}

// membersSeen returns how many stations a station sees alive.
func (s *separate) membersSeen(at string) (n int) {
	for _, m := range s.mesh(at).Members {
		if m.Alive {
			n++
		}
	}
	return n
}

// answers reports whether an address answers with status 200.
func answers(url string) bool {
	resp, err := http.Get(url)
	if err != nil {
		return false
	}
	resp.Body.Close()
	return resp.StatusCode == http.StatusOK
}
