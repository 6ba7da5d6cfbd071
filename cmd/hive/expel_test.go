package main

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node"
	"hivemesh/node/api"
)

// A station is expelled and the gossip key rotated on a running county of five processes.
func TestExpelAndRotateOnARunningCounty(t *testing.T) {
	t.Parallel()
	s := startSeparate(t)
	home := s.stations["hancun-post"].Dir
	until(t, 20*time.Second, "top shows all five", func() bool {
		out, err := hive(t, "top", "--url", s.url("zhangyong"))
		shown := err == nil && strings.Contains(out, "5 of 5 stations")
		for name := range s.stations {
			shown = shown && strings.Contains(out, "\n  "+name+" ")
		}
		return shown
	})
	if _, err := hive(t, "expel", "nobody", "--dir", home); err == nil || !strings.Contains(err.Error(), "cannot identify the station") {
		t.Errorf("expelled whom nobody knows: %v", err)
	}
	if _, err := hive(t, "expel", "caojiawu-works", "--dir", s.stations["xinzhuang"].Dir); err == nil || !strings.Contains(err.Error(), "holds no authority") {
		t.Errorf("expelled without the authority: %v", err)
	}
	if _, err := hive(t, "expel", "hancun-post", "--dir", home); err == nil || !strings.Contains(err.Error(), "is this station") {
		t.Errorf("the authority's own station expelled itself: %v", err)
	}
	const warned = "WARNING: An alarm nearby is still open"
	s.ask("POST", s.url("caojiawu-works")+"/v1/alerts", s.signIn("caojiawu-works", map[string]any{"kiosk": true}), map[string]any{"category": "fire"}, new(any))
	until(t, 20*time.Second, "drain tells of the fire", func() bool {
		out, _ := hive(t, "drain", "--dir", home, "--wait", "1ms")
		return strings.Contains(out, warned)
	})
	if out, err := hive(t, "drain", "--dir", home, "--undo"); err != nil || strings.Contains(out, warned) {
		t.Errorf("drain --undo: %q %v", out, err)
	}
	out, err := hive(t, "expel", "caojiawu-works", "--dir", home)
	if !strings.Contains(out, warned) {
		t.Errorf("expel says nothing of the fire: %q", out)
	}
	if err != nil || !strings.Contains(out, "hancun-post") || !strings.Contains(out, "zhangyong") {
		t.Fatalf("expel: %q %v", out, err)
	}
	if !strings.Contains(out, "of its people may have to enrol again") {
		t.Errorf("expel says nothing of enrolled phones: %q", out)
	}
	for _, name := range []string{"zhangyong", "xinzhuang", "hancun-post", "caojiawu-post"} {
		until(t, 20*time.Second, name+" knows four", func() bool {
			alive := 0
			for _, m := range s.mesh(name).Members {
				if m.Alive {
					alive++
				}
				if m.Station == "caojiawu-works" {
					return false
				}
			}
			return alive == 4
		})
	}
	out, err = hive(t, "keys", "rotate", "--dir", home)
	if err != nil || !strings.Contains(out, "gossip key 3 is made") || !strings.Contains(out, "caojiawu-post") {
		t.Errorf("keys rotate: %q %v", out, err)
	}
}

func TestTheAuthorityCanBeMoved(t *testing.T) {
	if testing.Short() {
		t.Skip("in the long tier")
	}
	t.Parallel()
	home, other := t.TempDir(), t.TempDir()
	if _, err := hive(t, "init", "--dir", home, "--station", "xinzhuang", "--mesh", "127.0.0.1:9081"); err != nil {
		t.Fatal(err)
	}
	file, secret := filepath.Join(t.TempDir(), "authority"), filepath.Join(t.TempDir(), "words")
	if err := os.WriteFile(secret, []byte("correct horse\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	out, err := hive(t, "authority", "export", "--dir", home, "--to", file, "--passphrase-file", secret)
	if err != nil || strings.Contains(out, "NOT locked") {
		t.Fatalf("export: %q %v", out, err)
	}
	if info, err := os.Stat(file); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("the export is readable by others: %v %v", info.Mode(), err)
	}
	if _, err := hive(t, "authority", "export", "--dir", home, "--to", file); err == nil {
		t.Error("an export overwrote another")
	}
	if out, err := hive(t, "authority", "export", "--dir", home, "--to", file+"2"); err != nil || !strings.Contains(out, "NOT locked") {
		t.Errorf("an open export does not say so: %q %v", out, err)
	}
	if _, err := hive(t, "authority", "restore", "--from", file, "--dir", other); err == nil || !strings.Contains(err.Error(), "passphrase") {
		t.Errorf("restored without its passphrase: %v", err)
	}
	if out, err = hive(t, "authority", "restore", "--from", file, "--dir", other, "--passphrase-file", secret); err != nil || !strings.Contains(out, "yongqing") {
		t.Fatalf("restore: %q %v", out, err)
	}
	if _, err := hive(t, "authority", "restore", "--from", file, "--dir", other, "--passphrase-file", secret); err == nil {
		t.Error("restored over an authority")
	}
	if _, err := hive(t, "init", "--dir", other, "--station", "xinzhuang"); err == nil || !strings.Contains(err.Error(), "--station xinzhuang-2 --name") {
		t.Errorf("a station whose key is lost: %v", err)
	}
	// A station of another county must refuse the authority.
	alien := t.TempDir()
	if _, err := hive(t, "init", "--dir", alien, "--station", "xinzhuang"); err != nil {
		t.Fatal(err)
	}
	if err := os.RemoveAll(filepath.Join(alien, "authority")); err != nil {
		t.Fatal(err)
	}
	if _, err := node.RestoreAuthority(file, alien, "correct horse"); err == nil || !strings.Contains(err.Error(), "different county") {
		t.Errorf("a foreign authority was put beside a station: %v", err)
	}
}

// A running voter leaves while alerts are raised at it: its process ends, and every alert that it acknowledged is on
// the record of the others.
func TestARunningStationLeaves(t *testing.T) {
	t.Parallel()
	s := startSeparate(t)
	if _, err := hive(t, "leave", "--config", filepath.Join(s.stations["hancun-post"].Dir, node.ConfigFile)); err == nil || !strings.Contains(err.Error(), "holds the county's authority") {
		t.Errorf("the authority's station left: %v", err)
	}
	leaves := "xinzhuang"
	until(t, 20*time.Second, "it votes", func() bool {
		return slices.Contains(s.mesh("zhangyong").Cells[0].Voters, alerts.StationID(leaves))
	})
	kiosk := s.signIn(leaves, map[string]any{"kiosk": true})
	raised, stop, done := map[string]time.Time{}, make(chan struct{}), make(chan struct{})
	go func() {
		defer close(done)
		tick := time.NewTicker(100 * time.Millisecond) // as people do, and well below what one session may ask
		defer tick.Stop()
		for k := 0; ; k++ {
			select {
			case <-stop:
				return
			case <-tick.C:
			}
			body := strings.NewReader(fmt.Sprintf(`{"category":"abduction","id":"going-%d","place":{"grid":"zhangyong"}}`, k))
			req, err := http.NewRequest("POST", s.url(leaves)+"/v1/alerts", body)
			if err != nil {
				return
			}
			req.Header.Set("Content-Type", "application/json")
			req.Header.Set("Authorization", "Bearer "+kiosk)
			resp, err := http.DefaultClient.Do(req)
			if err != nil {
				return // it has ended
			}
			var taken api.Submitted
			err = json.NewDecoder(resp.Body).Decode(&taken)
			resp.Body.Close()
			if err == nil && resp.StatusCode == http.StatusAccepted && (taken.Kept.Here || taken.Kept.Recorded) {
				raised[string(taken.Incident)] = time.Now()
			}
		}
	}()
	ended := make(chan error, 1)
	go func(c *exec.Cmd) { ended <- c.Wait() }(s.running[leaves])
	delete(s.running, leaves)
	out, err := hive(t, "leave", "--config", filepath.Join(s.stations[leaves].Dir, node.ConfigFile))
	close(stop)
	<-done
	if err != nil || !strings.Contains(out, "has left the county for good") {
		t.Fatalf("leave: %q %v", out, err)
	}
	if err := <-ended; err != nil {
		t.Errorf("its process ended with %v", err)
	}
	if len(raised) == 0 {
		t.Fatal("it took no alert meanwhile: this shows nothing")
	}
	t.Logf("%d alerts meanwhile", len(raised))
	for _, name := range []string{"zhangyong", "hancun-post"} {
		until(t, 20*time.Second, name+" knows four", func() bool { return len(s.mesh(name).Members) == 4 })
		until(t, 20*time.Second, name+" has recorded all", func() bool { c := s.mesh(name).Cells[0]; return c.Pending == 0 && c.Leader != "" })
		if v := s.mesh(name).Cells[0].Voters; slices.Contains(v, alerts.StationID(leaves)) {
			t.Errorf("%v vote", v)
		}
		s.recordedOnce(name, raised)
	}
}

// A stopped station leaves, and cannot come back under its id.
func TestLeaveByHand(t *testing.T) {
	t.Parallel()
	s := startSeparate(t)
	config := filepath.Join(s.stations["caojiawu-works"].Dir, node.ConfigFile)
	if err := s.running["caojiawu-works"].Process.Signal(syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}
	s.running["caojiawu-works"].Wait()
	delete(s.running, "caojiawu-works")
	if out, err := hive(t, "leave", "--config", config); err != nil || !strings.Contains(out, "has left the county for good") {
		t.Fatalf("leave: %q %v", out, err)
	}
	for _, name := range []string{"zhangyong", "hancun-post"} {
		until(t, 20*time.Second, name+" knows four", func() bool { return len(s.mesh(name).Members) == 4 })
	}
	if _, err := hive(t, "serve", "--config", config); err == nil || !strings.Contains(err.Error(), "left the county for good") {
		t.Errorf("it was started again: %v", err)
	}
	// The disk of another station is gone: a new station replaces it.
	home := s.stations["hancun-post"].Dir
	if _, err := hive(t, "token", "--dir", home, "--replaces", "zhangyong"); err == nil || !strings.Contains(err.Error(), "it is alive") {
		t.Errorf("replacing a station that is alive: %v", err)
	}
	s.kill("zhangyong")
	out, err := hive(t, "token", "--dir", home, "--replaces", "zhangyong")
	if err != nil || !strings.Contains(out, "zhangyong-2 takes its place") || !strings.Contains(out, "hive1-") {
		t.Fatalf("token --replaces: %q %v", out, err)
	}
	until(t, 20*time.Second, "the post knows three", func() bool { return len(s.mesh("hancun-post").Members) == 3 })
	if _, err := hive(t, "token", "--dir", home, "--replaces", "xinzhuang", "--station", "xinzhuang"); err == nil || !strings.Contains(err.Error(), "ids cannot be reused") {
		t.Errorf("an id for a second key: %v", err)
	}
}
