package backup

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/record"
	"hivemesh/cluster/trust"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/host/monitor"
)

const day = 24 * time.Hour

// centre is a station's directory and its keeper, with a cluster that the test sets.
type centre struct {
	t                *testing.T
	dir, folder, key string
	id               *trust.Identity
	keeper           *Nightly
	monitor          *monitor.Monitor

	mu        sync.Mutex
	skew      time.Duration
	pause     time.Duration
	snapshot  []byte
	fails     error // of the next snapshots, half way
	orders    []alerts.Event
	rejoining error
}

func (c *centre) set(f func()) { c.mu.Lock(); defer c.mu.Unlock(); f() }

func (c *centre) Now() (now time.Time) {
	c.set(func() { now = time.Now().Add(c.skew) })
	return now
}
func (*centre) HomeCell() alerts.CellID                   { return "yongqing" }
func (*centre) Cells() []alerts.CellID                    { return []alerts.CellID{"yongqing"} }
func (*centre) Status(alerts.CellID) (record.Status, int) { return record.Status{}, 0 }

func (c *centre) ExpiryPause() (left time.Duration) {
	c.set(func() { left = c.pause })
	return left
}

func (c *centre) Rejoining() (why error) {
	c.set(func() { why = c.rejoining })
	return why
}

func (c *centre) Directory() *alerts.Directory {
	d := &alerts.Directory{Erased: map[alerts.IncidentID][]alerts.Erasure{}}
	_ = c.EntriesNaming(context.Background(), "", "", func(e alerts.Entry) {
		d.Erased["any"] = append(d.Erased["any"], alerts.Erasure{Ref: alerts.Ref{Event: e.Event.ID}})
	})
	return d
}

func (c *centre) EntriesNaming(_ context.Context, _ alerts.CellID, _ string, f func(alerts.Entry)) error {
	c.set(func() {
		for _, e := range c.orders {
			f(alerts.Entry{Event: e})
		}
	})
	return nil
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func put(t *testing.T, path, text string) {
	t.Helper()
	must(t, errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(text), 0o600)))
}

// atCentre runs f in virtual time, which begins at 08:00 in China, with backups set up and kept for three days.
func atCentre(t *testing.T, f func(c *centre)) {
	synctest.Test(t, func(t *testing.T) {
		c := &centre{t: t, dir: t.TempDir(), folder: filepath.Join(t.TempDir(), "b"), key: filepath.Join(t.TempDir(), "key"), snapshot: []byte("secret words")}
		a, err := trust.NewAuthority("yongqing", filepath.Join(c.dir, config.AuthorityDir))
		must(t, err)
		c.id, err = a.CreateStation(trust.Who{Cell: "yongqing", Kind: alerts.CountyOffice, Station: "centre", Name: "centre"}, filepath.Join(c.dir, config.IdentityDir))
		must(t, err)
		put(t, filepath.Join(c.dir, config.StationFile), "# a comment\ndir: "+c.dir+"\n")
		_, err = SetUp(c.dir, Setup{Backup: config.Backup{Folder: c.folder, Keep: 3}, NewKey: c.key})
		must(t, err)
		c.start()
		defer func() { must(t, c.keeper.Close()) }()
		f(c)
	})
}

func (c *centre) start() {
	station, err := config.Load(filepath.Join(c.dir, config.StationFile))
	must(c.t, err)
	c.monitor = monitor.New("centre", zap.NewNop())
	c.keeper = New(Config{
		Station: station, Self: c.id.Who, Root: c.id.Root, HasAuthority: true, Peer: c, Monitor: c.monitor,
		Missing: func() (int, int) { return 0, 0 }, ReleaseKey: c.key + ".release",
		People: func() ([]byte, error) { return []byte("{}"), nil }, RepeatPeople: func(context.Context) (bool, error) { return true, nil },
		Snapshot: func(w io.Writer) (err error) {
			var b []byte
			c.set(func() { b, err = c.snapshot, c.fails })
			_, failed := w.Write(b)
			return errors.Join(err, failed)
		},
		Check: func(r io.Reader) error {
			b, err := io.ReadAll(r)
			if string(b) == "garbled" {
				return errors.New("garbled")
			}
			return err
		},
	})
	c.keeper.Start()
}

// pass lets time go by with the station off, and then runs it for a minute.
func (c *centre) pass(d time.Duration) {
	must(c.t, c.keeper.Close())
	time.Sleep(d - time.Minute)
	c.start()
	time.Sleep(time.Minute)
}

func (c *centre) has(want ...int) []File {
	c.t.Helper()
	list, err := List(c.folder)
	must(c.t, err)
	var got []int
	for _, f := range list {
		got = append(got, f.Number)
	}
	if !slices.Equal(got, want) {
		c.t.Fatalf("the folder has backups %v, want %v", got, want)
	}
	return list
}

func (c *centre) trouble(code, words string) {
	c.t.Helper()
	got := c.monitor.Troubles()
	if code == "" && len(got) == 0 {
		return
	}
	if len(got) != 1 || got[0].Code != code || !strings.Contains(got[0].Text.En, words) || strings.Contains(got[0].Text.Zh+got[0].Text.En, "%!") {
		c.t.Fatalf("troubles %v, want %q with %q", got, code, words)
	}
	// The clerk reads it, and can do none of this himself.
	before, _, found := strings.Cut(got[0].Text.Zh, "技术人员")
	if !found || strings.Contains(before, "hive ") || !strings.Contains(got[0].Text.En, "technician") {
		c.t.Errorf("%s does not send for a technician first: %v", code, got[0].Text)
	}
}

// restore returns the directory, and the snapshot and orders that reached the restorer.
func (c *centre) restore(from, key string) (dir string, snapshot []byte, orders []alerts.Event, err error) {
	dir = c.t.TempDir()
	_, err = Restore{From: from, Key: key, Dir: dir}.Run(c.t.Context(), func(r io.Reader, _ string, o []alerts.Event) (_ map[alerts.Hash]bool, err error) {
		snapshot, err = io.ReadAll(r)
		orders = o
		return nil, err
	})
	return dir, snapshot, orders, err
}
