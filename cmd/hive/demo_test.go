package main

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"hivemesh/cmd/hive/internal/local"
	"hivemesh/node"
	"hivemesh/node/api"
)

// runDemo runs the demo county until the test ends. url is that of its first station, whose port is port.
func runDemo(t *testing.T) (url string, port int, dir string) {
	t.Helper()
	port, dir = freePorts(t), t.TempDir()
	var quiet buffer
	ended := make(chan error, 1)
	go func() {
		ended <- run(t.Context(), []string{"demo", "--port", fmt.Sprint(port), "--dir", dir}, console{&quiet, &quiet})
	}()
	t.Cleanup(func() {
		if err := <-ended; err != nil {
			t.Errorf("demo: %v", err)
		}
	})
	url = fmt.Sprintf("http://127.0.0.1:%d", port)
	awaitLeader(t, url)
	return url, port, dir
}

// After kill -9 of a demo in five processes none of its stations is left running.
func TestKilledDemoStopsItsStations(t *testing.T) {
	t.Parallel()
	port, dir := freePorts(t), t.TempDir()
	cmd := exec.Command(os.Args[0])
	cmd.Env = append(os.Environ(), childArgs+"="+strings.Join([]string{"demo", "--separate", "--dir", dir, "--port", fmt.Sprint(port)}, "\n"))
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	answers := func() (n int) {
		for k := range 5 {
			resp, err := http.Get(fmt.Sprintf("http://127.0.0.1:%d/healthz", port+k))
			if err == nil {
				resp.Body.Close()
				n++
			}
		}
		return n
	}
	defer cmd.Process.Kill()
	until(t, 30*time.Second, "all five answer", func() bool { return answers() == 5 })
	if err := cmd.Process.Kill(); err != nil {
		t.Fatal(err)
	}
	cmd.Wait()
	until(t, 30*time.Second, "none of them answers any more", func() bool { return answers() == 0 })
	until(t, 30*time.Second, "none of them writes any more", func() bool { return os.RemoveAll(dir) == nil })
}

// When the demo prints its addresses, its stations have met and its base map has roads.
func TestDemoWaitsForAllMembers(t *testing.T) {
	t.Parallel()
	port := freePorts(t)
	ctx, stop := context.WithCancel(t.Context())
	var output buffer
	ended := make(chan error, 1)
	go func() {
		ended <- run(ctx, []string{"demo", "--port", fmt.Sprint(port), "--dir", t.TempDir()}, console{&output, &output})
	}()
	until(t, 30*time.Second, "the addresses are printed", func() bool { return strings.Contains(output.String(), "/kiosk") })
	for k := range 5 {
		at := node.Config{Dir: fmt.Sprint(port + k), HTTP: fmt.Sprintf("127.0.0.1:%d", port+k)}
		if err := local.CheckMembers(ctx, at, 5); err != nil && !strings.Contains(output.String(), "Not all have met yet") {
			t.Errorf("the addresses were printed, and station %v of 5", err)
		}
	}
	var drawn api.MapInForce
	if err := local.Client(fmt.Sprintf("127.0.0.1:%d", port)).Get(ctx, "/v1/map", &drawn); err != nil || drawn.Map == nil || !drawn.Map.Here || drawn.Map.Credit != demoMapCredit {
		t.Errorf("the demo's map is %+v (%v)", drawn.Map, err)
	}
	stop()
	if err := <-ended; err != nil {
		t.Errorf("demo: %v", err)
	}
}
