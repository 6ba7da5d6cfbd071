//go:build unix

package backup

import (
	"bytes"
	"crypto/rand"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"testing"
	"time"

	"aead.dev/minisign"

	"hivemesh/alerts"
	"hivemesh/node/internal/config"
)

func TestSetUpFollowsNoLink(t *testing.T) {
	atCentre(t, func(c *centre) {
		other, mark := filepath.Join(c.t.TempDir(), "other"), filepath.Join(c.folder, markFile)
		put(c.t, other, "as it was")
		must(c.t, errors.Join(os.Remove(mark), os.Symlink(other, mark)))
		again := Setup{Backup: config.Backup{Folder: c.folder}}
		_, err := SetUp(c.dir, again)
		if b, _ := os.ReadFile(other); err != nil || string(b) != "as it was" {
			c.t.Errorf("%v; the linked file has %q", err, b)
		}
		file := filepath.Join(c.dir, config.StationFile)
		must(c.t, errors.Join(os.Rename(file, other), os.Symlink(other, file)))
		if _, err := SetUp(c.dir, again); err == nil {
			c.t.Error("the station got a copy of a linked file")
		}
	})
}

func TestTheStationsUserIsKeptOutDuringARestore(t *testing.T) {
	if os.Geteuid() != 0 {
		t.Skip("needs root")
	}
	const nobody = 65534
	atCentre(t, func(c *centre) {
		time.Sleep(time.Minute)
		is := func(path string, uid uint32, mode os.FileMode) {
			c.t.Helper()
			info, err := os.Stat(path)
			must(c.t, err)
			if got := info.Sys().(*syscall.Stat_t).Uid; got != uid || info.Mode().Perm() != mode {
				c.t.Errorf("%s is %d's, with mode %o", path, got, info.Mode().Perm())
			}
		}
		dir := c.t.TempDir()
		must(c.t, errors.Join(os.Chown(dir, nobody, nobody), os.Chmod(dir, 0o770)))
		for _, fails := range []error{errors.New("half way"), nil} {
			_, err := Restore{From: c.folder, Key: c.key, Dir: dir}.Run(c.t.Context(), func(r io.Reader, _ string, _ []alerts.Event) (map[alerts.Hash]bool, error) {
				is(dir, 0, 0o700)
				_, err := io.Copy(io.Discard, r)
				return nil, errors.Join(err, fails)
			})
			if (err == nil) != (fails == nil) {
				c.t.Fatal(err)
			}
			is(dir, nobody, 0o770)
		}
		is(filepath.Join(dir, config.StationFile), nobody, 0o600)
	})
}

func TestAManifestCannotDrawOnTheTerminal(t *testing.T) {
	var b bytes.Buffer
	p, err := newPacker(&b, Manifest{Version: manifestVersion, County: "a\x1b[2J"})
	must(t, errors.Join(err, p.w.Close()))
	if _, _, err := newUnpacker(&b); err == nil {
		t.Error("it was taken")
	}
}

func TestAnOlderBackupComesWithTheLatestKeys(t *testing.T) {
	atCentre(t, func(c *centre) {
		time.Sleep(time.Minute)
		public, _, err := minisign.GenerateKey(rand.Reader)
		must(c.t, err)
		text, _ := public.MarshalText()
		put(c.t, c.key+".release", string(text))
		settings, err := SetUp(c.dir, Setup{Backup: config.Backup{Folder: c.folder}, NewKey: c.key + "2"})
		must(c.t, err)
		c.keeper.Use(settings)
		time.Sleep(time.Minute)
		first, _ := os.ReadFile(c.key)
		second, _ := os.ReadFile(c.key + "2")
		put(c.t, c.key, string(first)+string(second))

		dir := c.t.TempDir()
		out, err := Restore{From: filepath.Join(c.folder, c.has(1)[0].Name), Key: c.key, Dir: dir}.Run(c.t.Context(),
			func(r io.Reader, _ string, _ []alerts.Event) (map[alerts.Hash]bool, error) {
				_, err := io.Copy(io.Discard, r)
				return nil, err
			})
		must(c.t, err)
		var restored config.Station
		must(c.t, config.LoadYAML(filepath.Join(dir, config.StationFile), nil, &restored))
		if !slices.Equal(restored.Backup.Recipients, settings.Recipients) {
			c.t.Error("backups are encrypted for the replaced key again")
		}
		if out.ReleaseKey != public.String() {
			c.t.Errorf("release key %q, want %s", out.ReleaseKey, public)
		}
	})
}
