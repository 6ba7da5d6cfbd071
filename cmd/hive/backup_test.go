package main

import (
	"context"
	"crypto/rand"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"aead.dev/minisign"

	"hivemesh/node"
)

// A county of one station is backed up and lost. One command brings it back, and its admin signs in as before.
func TestBackupAndRestoreCommands(t *testing.T) {
	if testing.Short() {
		t.Skip("in the long tier")
	}
	folder, key, dir := filepath.Join(t.TempDir(), "backups"), filepath.Join(t.TempDir(), "key"), filepath.Join(t.TempDir(), "new")
	says := func(t *testing.T, want string, args ...string) {
		t.Helper()
		out, err := hive(t, args...)
		if err != nil {
			out += err.Error()
		}
		if !strings.Contains(out, want) {
			t.Fatalf("hive %v does not say %q:\n%s", args, want, out)
		}
	}
	var url string
	if !t.Run("before the loss", func(t *testing.T) {
		var old string
		url, old = ownCounty(t)
		says(t, "hive backup setup", "backup", "--dir", old)
		says(t, "is written and checked", "backup", "setup", folder, "--dir", old, "--new-key", key)
		says(t, ".000002.", "backup", "--dir", old)
		says(t, "is taken by", "restore", folder, "--key", key, "--dir", old)
	}) {
		return
	}
	says(t, ".000002.", "backup", "list", folder)
	says(t, "Nothing was written", "restore", folder, "--key", key, "--dir", dir, "--check")
	says(t, "is no backup key", "restore", folder, "--key", filepath.Join(folder, "HIVE-BACKUPS.txt"), "--dir", dir)
	if _, err := os.Stat(dir); err == nil {
		t.Fatal("a check or a failed restore left a directory")
	}
	says(t, "Restored.", "restore", folder, "--key", key, "--dir", dir)
	says(t, "is not empty", "restore", folder, "--key", key, "--dir", dir)

	ctx, stop := context.WithCancel(t.Context())
	var log buffer
	ended := make(chan error, 1)
	go func() {
		ended <- run(ctx, []string{"serve", "--config", filepath.Join(dir, node.ConfigFile)}, console{&log, &log})
	}()
	defer func() {
		stop()
		if err := <-ended; err != nil && !errors.Is(err, context.Canceled) {
			t.Errorf("serve: %v\n%s", err, log.String())
		}
	}()
	until(t, 30*time.Second, "it votes again", func() bool { return strings.Contains(log.String(), "has caught up with the county") })
	t.Setenv("XDG_CONFIG_HOME", t.TempDir())
	typeAnswers(t, "yu\nseven horses by the well\n")
	says(t, "于工", "login", url)
	out, err := hive(t, "token", "--dir", dir, "--station", "xincun", "--kind", "village", "--name", "新村")
	if err == nil {
		out, err = hive(t, "join", regexp.MustCompile(`hive1-\S+`).FindString(out), "--dir", t.TempDir())
	}
	if err != nil {
		t.Errorf("no box is admitted: %v\n%s", err, out)
	}
}

func TestARestoreListsWhatItHolds(t *testing.T) {
	var out buffer
	at := time.Date(2026, 3, 1, 18, 30, 0, 0, time.UTC)
	printHeld(console{&out, &out}, []node.HeldIncident{
		{Incident: "00000001-0000-4000-8000-000000000000", RaisedAt: at, Category: "fire", Alarm: true, Timers: 2},
		{Incident: "00000002-0000-4000-8000-000000000000", RaisedAt: at, Support: true},
	}, 3)
	for _, want := range []string{`0000 0001 +2026-03-02 02:30:00 +fire +alarm, timers: 2`, `0000 0002 .* police matter +call for support`, `Warnings .*: 3\. They are held`} {
		if !regexp.MustCompile(want).MatchString(out.String()) {
			t.Errorf("no line matches %q:\n%s", want, out.String())
		}
	}
}

func TestAnExportWarnsOfAWeakPassphrase(t *testing.T) {
	for passphrase, weak := range map[string]bool{"pass": true, "passpasspasspasspass": true, "seven horses by the well": false} {
		if isWeak(passphrase) != weak {
			t.Errorf("%q: weak is %v", passphrase, !weak)
		}
	}
	_, dir, _ := initOwnCounty(t)
	file := filepath.Join(t.TempDir(), "pass")
	if err := os.WriteFile(file, []byte("pass\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	out, err := hive(t, "authority", "export", "--dir", dir, "--to", file+".key", "--passphrase-file", file)
	if err != nil || !strings.Contains(out, "easy to guess") {
		t.Errorf("%v\n%s", err, out)
	}
}

func TestARestoreShowsTheReleaseKeyAndInstallsNone(t *testing.T) {
	old, _, err := minisign.GenerateKey(rand.Reader)
	other, _, err2 := minisign.GenerateKey(rand.Reader)
	if err := errors.Join(err, err2); err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "hive", "release.pub")
	said := func(key string) string {
		var out buffer
		printReleaseKey(console{&out, &out}, key, file)
		return strings.TrimSpace(out.String())
	}
	advice := said(old.String())
	if _, err := os.Stat(file); err == nil || !strings.Contains(advice, "are OFF here") || said("") != "" {
		t.Fatalf("%v\n%s", err, advice)
	}
	if out, err := exec.Command("sh", "-c", advice[strings.LastIndex(advice, "\n"):]).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	if same, differs := said(old.String()), said(other.String()); same != "" || !strings.Contains(differs, "differs") {
		t.Errorf("with the same key: %q; with another: %q", same, differs)
	}
}

func TestARestoreFollowsNoLinkInPlaceOfTheLock(t *testing.T) {
	dir, other := t.TempDir(), filepath.Join(t.TempDir(), "other")
	if err := errors.Join(os.WriteFile(other, []byte("as it was"), 0o600), os.Symlink(other, filepath.Join(dir, lockFile))); err != nil {
		t.Fatal(err)
	}
	_, err := hive(t, "restore", t.TempDir(), "--key", other, "--dir", dir)
	if b, _ := os.ReadFile(other); err == nil || string(b) != "as it was" {
		t.Errorf("%v; the linked file has %q", err, b)
	}
}
