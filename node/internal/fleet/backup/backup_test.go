package backup

import (
	"bytes"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/record"
	"hivemesh/node/internal/host/config"
)

func TestBackupsAreMadeAtOnceAndEveryNightAndRotated(t *testing.T) {
	atCentre(t, func(c *centre) {
		foreign := filepath.Join(c.folder, "notes.tar.age")
		put(c.t, foreign, "somebody else's")
		if _, backsUp := c.keeper.Last(); backsUp {
			c.t.Error("it says that there is no backup before it has looked")
		}
		time.Sleep(time.Minute)
		first := c.has(1)[0]
		if at, backsUp := c.keeper.Last(); !backsUp || !at.Equal(first.At) {
			c.t.Errorf("the last backup: %v, %v", at, backsUp)
		}
		c.pass(18*time.Hour + 50*time.Minute) // 02:51
		c.has(1)
		time.Sleep(time.Hour)
		if at := c.has(1, 2)[1].At.Format("15:04"); at != "03:00" {
			c.t.Errorf("made at %s", at)
		}
		c.pass(day)
		c.pass(3 * day) // one backup makes up for all that were missed
		list := c.has(2, 3, 4)
		c.trouble("", "")
		if _, err := os.Stat(foreign); err != nil {
			c.t.Error(err)
		}
		families, err := c.monitor.Metrics().Gather()
		must(c.t, err)
		if got := families[0].Metric[0].GetGauge().GetValue(); got != float64(list[2].At.Unix()) {
			c.t.Errorf("%s is %v", families[0].GetName(), got)
		}
	})
}

func TestNeitherAWrongClockNorManyBackupsRotateGoodOnesAway(t *testing.T) {
	atCentre(t, func(c *centre) {
		time.Sleep(time.Minute)
		c.pass(day)
		c.set(func() { c.skew = 20 * 365 * day })
		time.Sleep(2 * time.Hour)
		c.has(1, 2, 3)
		c.set(func() { c.skew = 0 }) // a backup from the future does not stop the next ones
		time.Sleep(2 * time.Hour)
		c.has(2, 3, 4)
		for range 10 {
			_, err := c.keeper.BackUp(c.t.Context())
			must(c.t, err)
		}
		c.has(2, 3, 4, 12, 13, 14)
	})
}

func TestConfirmedDatesRotateNoBackupAway(t *testing.T) {
	atCentre(t, func(c *centre) {
		time.Sleep(time.Minute)
		for range 5 {
			c.set(func() { c.skew, c.pause = c.skew+2*day, 30*day })
			time.Sleep(retryAfter + time.Minute)
		}
		c.has(1, 2, 3, 4, 5, 6)
		time.Sleep(2 * day)
		c.has(2, 3, 4, 5, 6, 7, 8)
		c.set(func() { c.pause = 0 })
		time.Sleep(day)
		c.has(7, 8, 9)
	})
}

func TestAFailedBackupIsTroubleAndCostsNoOlderOne(t *testing.T) {
	atCentre(t, func(c *centre) {
		time.Sleep(time.Minute)
		c.pass(day)
		c.pass(day)
		c.set(func() { c.fails = syscall.ENOSPC })
		c.pass(day)
		c.trouble("backup_failed", "is full")
		c.set(func() { c.fails = syscall.EROFS })
		time.Sleep(retryAfter + time.Minute)
		c.trouble("backup_failed", "ReadWritePaths="+c.folder)
		c.set(func() { c.fails, c.snapshot = nil, []byte("garbled") })
		time.Sleep(retryAfter + time.Minute)
		c.trouble("backup_failed", "does not read back")
		c.has(1, 2, 3)
		if left, _ := filepath.Glob(filepath.Join(c.folder, "*"+partialSuffix)); len(left) > 0 {
			c.t.Errorf("left behind: %v", left)
		}
		c.set(func() { c.snapshot = []byte("fine") })
		time.Sleep(retryAfter + time.Minute)
		c.has(2, 3, 4)
		c.trouble("", "")
	})
}

func TestARestoredStationSaysWhatItWaitsForUntilItHasCaughtUp(t *testing.T) {
	atCentre(t, func(c *centre) {
		for _, why := range []error{cluster.ErrAlone, record.ErrVotersSilent} { // it once offered to give up stations that it had not met yet
			c.set(func() { c.rejoining = why })
			c.trouble("restore_catches_up", "catching up")
		}
		time.Sleep(meetWithin + time.Second)
		for _, step := range []struct {
			why         error
			code, words string
		}{
			{cluster.ErrAlone, "restore_waits", "reaches no other"},
			{record.ErrBehind, "restore_catches_up", "catching up"},
			{errors.Join(record.ErrBehind, record.ErrVotersSilent), "restore_waits", "hive recover"},
			{record.ErrTwin, "restore_waits", "old machine"},
			{nil, "", ""},
		} {
			c.set(func() { c.rejoining = step.why })
			c.trouble(step.code, step.words)
		}
	})
}

func TestNothingIsWrittenWhereTheDiskIsNotMounted(t *testing.T) {
	atCentre(t, func(c *centre) {
		must(c.t, errors.Join(os.Rename(c.folder, c.folder+".disk"), os.Mkdir(c.folder, 0o700)))
		time.Sleep(time.Minute)
		c.trouble("backup_folder", "not mounted")
		must(c.t, errors.Join(os.Remove(c.folder), os.Rename(c.folder+".disk", c.folder))) // fails unless it is empty
		time.Sleep(time.Minute)
		c.has(1)
		c.trouble("", "")
		c.keeper.turn <- struct{}{} // as while a backup hangs
		time.Sleep(oldAfter)
		c.trouble("backup_old", "more than a day")
		c.keeper.Use(config.Backup{})
		c.trouble("backup_not_set_up", "hive backup setup")
	})
}

func TestARestoreHasTheFilesAndWhatChangedSince(t *testing.T) {
	atCentre(t, func(c *centre) {
		secret := filepath.Join(c.t.TempDir(), "tls.key")
		put(c.t, secret, "secret of browsers")
		station := c.keeper.current().station
		station.Certificate.Key = secret
		c.keeper.Reload(station)
		want := map[string]string{"media/1.jpg": "secret photo", "map/1.pmtiles": "map", "phrases/1.wav": "phrase", "access/slips.json": "unused"}
		for name, text := range want {
			put(c.t, filepath.Join(c.dir, name), text)
		}
		put(c.t, filepath.Join(c.dir, "history.db"), "secret words")
		big := []byte(strings.Repeat("secret "+rand.Text(), snapshotPart/16))
		c.set(func() { c.snapshot = big })
		time.Sleep(time.Minute)
		first := filepath.Join(c.folder, c.has(1)[0].Name)
		c.set(func() { c.snapshot = nil })
		_, err := c.keeper.BackUp(c.t.Context())
		must(c.t, err)

		order, err := c.id.Sign(alerts.Event{Cell: "yongqing", Incident: alerts.DirectoryID, Kind: alerts.KindTextsErased, At: time.Now(), Body: &alerts.TextsErased{Of: "x", Reason: "secret"}})
		must(c.t, err)
		c.set(func() { c.orders = append(c.orders, order) })
		want["access/slips.json"], want["ring/box.revoked"] = "used up", "expelled"
		put(c.t, filepath.Join(c.dir, "access/slips.json"), "used up")
		put(c.t, filepath.Join(c.dir, "ring/box.revoked"), "expelled")
		time.Sleep(lookEvery + time.Second)
		must(c.t, os.Remove(secret))

		dir, snapshot, orders, err := c.restore(first, c.key)
		must(c.t, err)
		if !bytes.Equal(snapshot, big) || len(orders) != 1 || orders[0].ID != order.ID {
			c.t.Errorf("a snapshot of %d bytes, and %d orders", len(snapshot), len(orders))
		}
		var restored config.Station
		must(c.t, config.LoadYAML(filepath.Join(dir, config.StationFile), nil, &restored))
		want[strings.TrimPrefix(restored.Certificate.Key, restored.Dir+"/")], want["history.db"] = "secret of browsers", ""
		got := map[string]string{}
		for name := range want {
			b, _ := os.ReadFile(filepath.Join(dir, name))
			got[name] = string(b)
		}
		if diff := cmp.Diff(want, got); diff != "" {
			c.t.Error(diff)
		}
		must(c.t, filepath.WalkDir(c.folder, func(path string, _ fs.DirEntry, err error) error {
			if b, _ := os.ReadFile(path); bytes.Contains(b, []byte("secret")) {
				c.t.Errorf("plain text in %s", path)
			}
			return err
		}))
	})
}

func TestARestoreThatFailsLeavesNothing(t *testing.T) {
	atCentre(t, func(c *centre) {
		put(c.t, filepath.Join(c.dir, "media/1.jpg"), strings.Repeat("x", 200_000))
		time.Sleep(time.Minute)
		refused := func(what, key, words string) {
			c.t.Helper()
			dir, _, _, err := c.restore(c.folder, key)
			if left, _ := os.ReadDir(dir); err == nil || !strings.Contains(err.Error(), words) || len(left) > 0 {
				c.t.Errorf("%s: %v, and %d files are left", what, err, len(left))
			}
		}
		other := filepath.Join(c.t.TempDir(), "other")
		_, err := SetUp(c.dir, Setup{Backup: config.Backup{Folder: c.folder}, NewKey: other})
		must(c.t, err)
		refused("another key", other, "does not open")
		refused("no key", filepath.Join(c.dir, config.StationFile), "is no backup key")
		file := filepath.Join(c.folder, c.has(1)[0].Name)
		whole, err := os.ReadFile(file)
		must(c.t, err)
		for _, at := range []int{0, 1000, len(whole) / 2, len(whole) - 1} {
			put(c.t, file, string(whole[:at]))
			refused(fmt.Sprint("cut at ", at), c.key, "damaged")
			flipped := slices.Clone(whole)
			flipped[at] ^= 1
			put(c.t, file, string(flipped))
			refused(fmt.Sprint("flipped at ", at), c.key, "damaged")
		}
		put(c.t, file, string(whole))
		order := filepath.Join(c.folder, folder{owner: ownerOf(c.id.Root, c.id.Who)}.erasureName(alerts.Hash{1}))
		put(c.t, order, "")
		refused("an order to erase that cannot be read", c.key, "damaged")
		must(c.t, os.Remove(order))
		if _, err := (Restore{From: c.folder, Key: c.key, Dir: c.dir}).Run(c.t.Context(), nil); err == nil || !strings.Contains(err.Error(), "not empty") {
			c.t.Errorf("into a station: %v", err)
		}
	})
}

func TestSetUpChangesNothingAfterAMistake(t *testing.T) {
	atCentre(t, func(c *centre) {
		path, fresh := filepath.Join(c.dir, config.StationFile), filepath.Join(c.t.TempDir(), "key")
		before, err := os.ReadFile(path)
		must(c.t, err)
		for what, s := range map[string]Setup{
			"a key on the station":    {Backup: config.Backup{Folder: c.folder}, NewKey: filepath.Join(c.dir, "key")},
			"a key beside the backup": {Backup: config.Backup{Folder: c.folder}, NewKey: filepath.Join(c.folder, "key")},
			"a key that exists":       {Backup: config.Backup{Folder: c.folder}, NewKey: c.key},
			"a private key":           {Backup: config.Backup{Folder: c.folder, Recipients: []string{"AGE-SECRET-KEY-1X"}}},
			"a folder in the station": {Backup: config.Backup{Folder: filepath.Join(c.dir, "b")}, NewKey: fresh},
			"a disk that is missing":  {Backup: config.Backup{Folder: filepath.Join(c.folder, "no", "b")}, NewKey: fresh},
			"one backup alone":        {Backup: config.Backup{Folder: c.folder, Keep: 1}},
		} {
			if _, err := SetUp(c.dir, s); err == nil || strings.Contains(err.Error(), "AGE-SECRET") {
				c.t.Errorf("%s: %v", what, err)
			}
		}
		after, _ := os.ReadFile(path)
		if _, err := os.Stat(fresh); err == nil || !bytes.Equal(before, after) || !bytes.Contains(after, []byte("# a comment")) || !bytes.Contains(after, []byte("\n  keep: 3")) {
			c.t.Errorf("a key is left, or the config is now:\n%s", after)
		}
	})
}

func TestErasuresTakePhotosAlong(t *testing.T) {
	own, described, shared := alerts.Hash{1}, alerts.Hash{2}, alerts.Hash{3}
	e := NewErasures([]alerts.Event{{Body: &alerts.TextsErased{Of: "erased"}}}) // without names, as of an archived incident
	for _, w := range []alerts.Attachment{
		{Incident: "erased", Photo: &own}, {Incident: "erased", Described: &alerts.Described{Photo: &described}},
		{Incident: "kept", Photo: &shared}, {Incident: "erased", Photo: &shared},
	} {
		if got := e.Erase(nil, &w); got != (w.Incident == "erased") {
			t.Errorf("of %s: erased %v", w.Incident, got)
		}
	}
	if diff := cmp.Diff(map[alerts.Hash]bool{own: true, described: true, shared: false}, e.Photos()); diff != "" {
		t.Error(diff)
	}
}
