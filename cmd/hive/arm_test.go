package main

import (
	"flag"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"hivemesh/cmd/hive/internal/local"
	"hivemesh/node"
	"hivemesh/node/api"
)

var emulatedHive = flag.String("arm64-hive", "", "a script that runs hive for arm64 under an emulator; make arm sets it")

// emulatedWait bounds each step of an emulated station, which is some twenty times slower.
const emulatedWait = 2 * time.Minute

func needsARM(t *testing.T) {
	t.Helper()
	if *emulatedHive == "" {
		t.Skip("make arm runs this test")
	}
}

// The golden figures of alerts/geo_test.go cover today's formulas. This test finds a new one that would differ on arm64.
func TestARMFusesNoArithmeticOfTheRules(t *testing.T) {
	needsARM(t)
	build := exec.Command("go", "build", "-gcflags=-S", "hivemesh/alerts")
	build.Env = append(os.Environ(), "GOARCH=arm64")
	code, err := build.CombinedOutput()
	if err != nil || !strings.Contains(string(code), "FMULD") {
		t.Fatalf("no assembly for arm64: %v\n%.2000s", err, code)
	}
	for _, fused := range regexp.MustCompile(`\((\S+)\)\tFN?M(?:ADD|SUB)[DS]\t`).FindAllSubmatch(code, -1) {
		t.Errorf("%s: round the product with float64(…); see alerts/trigonometry.go", fused[1])
	}
	exact := regexp.MustCompile(`^(archMin|archMax|mod|remainder|atan2)$`) // atan2 is called only on the axes
	for _, call := range regexp.MustCompile(`\tCALL\tmath\.(\w+)\(SB\)`).FindAllSubmatch(code, -1) {
		if !exact.Match(call[1]) {
			t.Errorf("math.%s may give other digits on arm64; see alerts/trigonometry.go", call[1])
		}
	}
}

func TestARMStationAgreesWithNativeOnes(t *testing.T) {
	needsARM(t)
	if version, err := exec.Command(*emulatedHive, "version").CombinedOutput(); !strings.Contains(string(version), "linux/arm64") {
		t.Fatalf("the emulated program says %q: %v", version, err)
	}
	_, post := ownCounty(t)
	s := &separate{t: t, stations: map[string]node.Config{}, running: map[string]*exec.Cmd{}}
	s.add("post", post)
	s.join("native", os.Args[0], post)
	s.join("arm", *emulatedHive, post)

	for name, cfg := range s.stations {
		var session struct{ Token string }
		s.ask("POST", "http://"+cfg.Kiosk+"/v1/session", "", map[string]any{"kiosk": true}, &session)
		var taken api.Submitted
		alert := map[string]any{"category": "fire", "note": "柴垛着火了", "place": map[string]any{"lon": 116.50486, "lat": 39.32204, "radius": 12.3}}
		if status := s.ask("POST", "http://"+cfg.Kiosk+"/v1/alerts", session.Token, alert, &taken); status != http.StatusAccepted {
			t.Fatalf("an alert at %s: status %d", name, status)
		}
		until(t, emulatedWait, "the alert of "+name+" is recorded", func() bool {
			incident := struct{ Provisional bool }{true}
			s.ask("GET", fmt.Sprint("http://", cfg.Kiosk, "/v1/incidents/", taken.Incident), session.Token, nil, &incident)
			return !incident.Provisional
		})
	}
	s.awaitSameState()

	s.kill("arm") // it must also read its own files
	s.start("arm")
	s.awaitReady("arm")
	s.awaitSameState()
}

// add notes a station that has a directory.
func (s *separate) add(name, dir string) {
	s.t.Helper()
	cfg, err := node.LoadConfig(filepath.Join(dir, node.ConfigFile))
	if err != nil {
		s.t.Fatal(err)
	}
	s.stations[name] = cfg
}

// join admits a village's box to the county of ownCounty and starts it, both with program.
func (s *separate) join(name, program, authority string) {
	t := s.t
	t.Helper()
	_, err := hive(t, "stations", "add", name, "--id", name, "--place", "116.51,39.33", "--datum", "wgs84")
	if err != nil {
		t.Fatal(err)
	}
	token, err := hive(t, "token", "--dir", authority, "--station", name)
	if err != nil {
		t.Fatal(err)
	}
	port, dir := freePorts(t), filepath.Join(t.TempDir(), name)
	at := func(gap int) string { return fmt.Sprintf("127.0.0.1:%d", port+gap) }
	args := []string{"join", strings.TrimSpace(token), "--dir", dir, "--http", at(0), "--mesh", at(local.MeshPortGap), "--kiosk", at(100)}
	join := exec.Command(program, args...)
	join.Env = append(os.Environ(), childArgs+"="+strings.Join(args, "\n")) // for this test's own program
	if out, err := join.CombinedOutput(); err != nil {
		t.Fatalf("%s does not join: %v\n%s", name, err, out)
	}
	s.add(name, dir)
	s.program = program
	s.start(name)
	t.Cleanup(func() { s.kill(name) })
	s.awaitReady(name)
}

func (s *separate) awaitReady(name string) {
	s.t.Helper()
	until(s.t, emulatedWait, name+" is ready", func() bool {
		resp, err := http.Get(s.url(name) + "/readyz")
		if err != nil {
			return false
		}
		resp.Body.Close()
		return resp.StatusCode == http.StatusOK
	})
}

// awaitSameState waits until all stations stand at one entry, and fails unless their states have one hash there.
func (s *separate) awaitSameState() {
	s.t.Helper()
	var heads, states map[string][]string
	until(s.t, emulatedWait, "all stations stand at the same entry", func() bool {
		heads, states = map[string][]string{}, map[string][]string{}
		for name := range s.stations {
			var m api.MeshInfo
			s.ask("GET", s.url(name)+"/v1/mesh?fold=true", "", nil, &m)
			c := m.Cells[0]
			head := fmt.Sprint(c.Index, " ", c.Chain)
			heads[head], states[c.Fold] = append(heads[head], name), append(states[c.Fold], name)
		}
		return len(heads) == 1
	})
	if len(states) != 1 || states[""] != nil {
		s.t.Fatalf("at entry %v the states have the hashes %v", heads, states)
	}
	s.t.Logf("entry %v, state %v", heads, states)
}
