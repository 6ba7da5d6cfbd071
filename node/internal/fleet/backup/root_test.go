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
	"hivemesh/node/internal/host/config"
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

// The user hive has another number on a machine that is no clone, and every backup after the restore failed.
func TestBackupsGoOnOnAnotherMachine(t *testing.T) {
	if os.Geteuid() != 0 {
		t.Skip("needs root")
	}
	atCentre(t, func(c *centre) {
		time.Sleep(time.Minute)
		belong := func(uid uint32, paths ...string) {
			c.t.Helper()
			for _, path := range paths {
				info, err := os.Stat(path)
				must(c.t, err)
				if got := info.Sys().(*syscall.Stat_t).Uid; got != uid {
					c.t.Errorf("%s is %d's, want %d's", path, got, uid)
				}
			}
		}
		restore := func(from string, uid int) []alerts.Text {
			dir := c.t.TempDir()
			must(c.t, os.Chown(dir, uid, uid))
			out, err := Restore{From: from, Key: c.key, Dir: dir}.Run(c.t.Context(), func(r io.Reader, _ string, _ []alerts.Event) (map[alerts.Hash]bool, error) {
				_, err := io.Copy(io.Discard, r)
				return nil, err
			})
			must(c.t, err)
			return out.Lacks
		}
		backup := filepath.Join(c.folder, c.has(1)[0].Name)
		must(c.t, errors.Join(os.Symlink(c.key, backup+".soft"), os.Link(c.key, backup+".hard")))
		if lacks := restore(c.folder, 901); len(lacks) > 0 {
			c.t.Error(lacks)
		}
		belong(901, c.folder, backup)

		must(c.t, os.Chown(c.dir, 902, 902))
		_, err := SetUp(c.dir, Setup{Backup: config.Backup{Folder: c.folder}})
		must(c.t, err)
		belong(902, c.folder, backup)
		belong(0, c.key)

		put(c.t, filepath.Join(c.folder, "accounts.xlsx"), "")
		shared := restore(c.folder, 903)
		belong(902, c.folder)
		must(c.t, os.Rename(c.folder, c.folder+"2"))
		if moved := restore(c.folder+"2", 903); len(shared) != 1 || len(moved) != 1 {
			c.t.Errorf("a shared folder: %v; one that is mounted elsewhere: %v", shared, moved)
		}
	})
}

func TestWhatAMachineLacks(t *testing.T) {
	gone := filepath.Join(t.TempDir(), "gone")
	c := config.Station{HTTP: "0.0.0.0:443", Mesh: "127.0.0.1:9080", Notifiers: config.Notifiers{SMS: os.DevNull, Loudspeaker: []string{"sh", gone}}}
	if lacks := machineLacks(c); len(lacks) > 0 {
		t.Error(lacks)
	}
	c.Mesh, c.Notifiers.SMS, c.Notifiers.Loudspeaker[0] = "203.0.113.7:9080", gone, gone
	if lacks := machineLacks(c); len(lacks) != 3 {
		t.Error(lacks)
	}
}
