package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"hivemesh/node"
)

// A config with an error must change nothing.
func TestSIGHUPReloadsConfig(t *testing.T) {
	t.Parallel()
	made, err := node.DemoCounty(t.TempDir(), freePorts(t))
	if err != nil {
		t.Fatal(err)
	}
	cfg := made[0]
	file, logFile := filepath.Join(cfg.Dir, node.ConfigFile), filepath.Join(t.TempDir(), "log")
	if out, err := hive(t, "reload", "--config", file); err == nil || !strings.Contains(err.Error(), "no station runs") {
		t.Errorf("nothing runs: %s %v", out, err)
	}
	log, err := os.Create(logFile)
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	c := exec.Command(os.Args[0], "serve", "--config", file)
	c.Stdout, c.Stderr = log, log
	if err := c.Start(); err != nil {
		t.Fatal(err)
	}
	defer func() {
		if err := c.Process.Signal(os.Interrupt); err != nil {
			t.Error("it had ended:", err)
		}
		if err := c.Wait(); err != nil {
			t.Error(err)
		}
	}()
	logged := func(what string) func() bool {
		return func() bool { b, err := os.ReadFile(logFile); return err == nil && strings.Contains(string(b), what) }
	}
	until(t, time.Minute, "the station serves", logged(" serves "))

	cfg.Log, cfg.Power, cfg.Voter = "debug json", node.PowerBattery, node.VoterNever
	if err := cfg.Save(file); err != nil {
		t.Fatal(err)
	}
	if out, err := hive(t, "config", "check", file); err != nil || !strings.Contains(out, "is fine") {
		t.Errorf("%s %v", out, err)
	}
	if out, err := hive(t, "reload", "--config", file); err != nil {
		t.Fatalf("%s %v", out, err)
	}
	until(t, time.Minute, "the change is logged", logged(`"msg":"config reloaded","log":"debug json","needs restart":["power"]}`))
	until(t, time.Minute, "voter takes effect", logged(`"msg":"voter setting changed","voter":"never"`))

	if err := os.WriteFile(file, []byte("dir: "+cfg.Dir+"\npower: steam\nvoter: always\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, args := range [][]string{{"reload", "--config", file}, {"config", "check", file}, {"config", "check", "--config", file}} {
		if out, err := hive(t, args...); err == nil || !strings.Contains(err.Error(), "steam") || !strings.Contains(err.Error(), `voter: "always" is not one of auto, prefer, never`) {
			t.Errorf("%v: %s %v", args, out, err)
		}
	}
}
