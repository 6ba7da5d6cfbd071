package history

import (
	"context"
	"database/sql"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
	"go.uber.org/zap/zaptest"

	"hivemesh/alerts"
)

// patience bounds waits in tests; they normally take milliseconds.
const patience = 2 * time.Minute

func (c *county) keep(path string) *Projection {
	k := New(path, c, c.tables, zaptest.NewLogger(c.t))
	c.mu.Lock()
	c.tell = k.Recorded
	c.mu.Unlock()
	go k.Run()
	return k
}

func wait(t testing.TB, k *Projection) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	if err := k.Wait(ctx); err != nil {
		t.Fatal(err)
	}
}

func shut(t testing.TB, k *Projection) {
	t.Helper()
	if err := k.Close(); err != nil {
		t.Error(err)
	}
}

// spans returns report spans for a county whose clock began at start.
func spans(start time.Time) []alerts.Span {
	return []alerts.Span{
		{Sealed: true}, {}, {Public: true}, {Sealed: true, From: start.Add(24 * time.Hour), To: start.Add(96 * time.Hour)}, {Sealed: true, Cell: next},
		{Sealed: true, Township: "韩村镇"}, {Category: "domestic_violence"}, {Sealed: true, Grade: 2, Level: alerts.LevelTownship}, {Sealed: true, Station: "works", Village: "辛屯村"},
		{Sealed: true, Scope: &alerts.Scope{Areas: []string{"xinzhuang"}, Sealed: []string{"xinzhuang"}, Townships: []string{"韩村镇"}}},
		{Sealed: true, Scope: &alerts.Scope{Areas: []string{"beicaojiawu", "xinzhuang"}, Sealed: []string{"xinzhuang"}, Townships: []string{"曹家务乡", "韩村镇"}}},
		{Scope: &alerts.Scope{Areas: []string{"beicaojiawu"}, Townships: []string{"曹家务乡"}}},
	}
}

// agree compares the file's reports with alerts.Count over a fresh fold.
func (c *county) agree(k *Projection, when string) {
	c.t.Helper()
	start := time.Date(2026, 3, 1, 8, 0, 0, 0, time.UTC)
	for _, span := range spans(start) {
		shown, err := k.Report(c.t.Context(), span)
		if err != nil {
			c.t.Fatal(err)
		}
		counted := c.rules.Count(c.incidents(), span, c.tables().Stations)
		for _, cell := range c.Cells() {
			counted.AsOf = append(counted.AsOf, alerts.Standpoint{Cell: cell, Epoch: c.states[cell].Epoch, Index: c.states[cell].Index})
		}
		if diff := cmp.Diff(counted, shown); diff != "" {
			c.t.Fatalf("%s, span %+v: a fresh fold counts (-), the file shows (+):\n%s", when, span, diff)
		}
	}
}

// forgetsCategory: rules from which a sealed category was deleted no longer say that it was sealed; the rows do.
func (c *county) forgetsCategory(k *Projection) {
	c.t.Helper()
	before := c.rules
	defer func() { c.rules = before }()
	rules := *before
	rules.Categories = maps.Clone(rules.Categories)
	delete(rules.Categories, "domestic_violence")
	c.rules = &rules
	everybody, err := k.Report(c.t.Context(), alerts.Span{Public: true})
	if err != nil {
		c.t.Fatal(err)
	}
	signedIn, err := k.Report(c.t.Context(), alerts.Span{})
	if err != nil || everybody.All.Incidents != signedIn.All.Incidents {
		c.t.Errorf("%d incidents are public, %d known to who is signed in (%v)", everybody.All.Incidents, signedIn.All.Incidents, err)
	}
	found, _, err := k.Find(c.t.Context(), alerts.Search{Span: alerts.Span{Category: "domestic_violence"}, Limit: 10})
	if err != nil || len(found) > 0 {
		c.t.Errorf("an admin finds %d incidents of the deleted category (%v)", len(found), err)
	}
}

// dump returns all rows of a file, without the row ids that SQLite assigned.
func dump(t testing.TB, path string) (out []string) {
	t.Helper()
	db, err := sql.Open("sqlite", "file:"+path)
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	for _, query := range []string{
		"SELECT " + columns + " FROM matter", "SELECT m.cell, m.incident, e.number, e.kind, e.verdict, e.station, e.at FROM event e JOIN matter m ON m.id = e.matter",
		"SELECT m.cell, m.incident, r.station FROM reached r JOIN matter m ON m.id = r.matter", "SELECT * FROM cell",
	} {
		rows, err := db.Query(query)
		if err != nil {
			t.Fatal(err)
		}
		names, _ := rows.Columns()
		for rows.Next() {
			values, to := make([]any, len(names)), make([]any, len(names))
			for k := range to {
				to[k] = &values[k]
			}
			if err := rows.Scan(to...); err != nil {
				t.Fatal(err)
			}
			out = append(out, fmt.Sprint(values...))
		}
		if err := rows.Close(); err != nil {
			t.Fatal(err)
		}
	}
	slices.Sort(out)
	return out
}

// The file's reports equal those of a fresh fold of the record: every day, after a restart that missed a day, and after a
// rebuild, which gives the same rows.
func TestHistoryIsWhatTheRecordSays(t *testing.T) {
	for seed := range uint64(4) {
		synctest.Test(t, func(t *testing.T) {
			c := newCounty(t, seed)
			path := filepath.Join(t.TempDir(), "history.db")
			c.live(60)
			k := c.keep(path)
			for day := range 4 {
				c.live(150)
				wait(t, k)
				c.agree(k, fmt.Sprint("day ", day))
			}
			shut(t, k)
			c.tell = func(alerts.CellID, alerts.Change) {}
			c.live(150)
			k = c.keep(path)
			wait(t, k)
			c.agree(k, "after a restart")
			c.forgetsCategory(k)
			shut(t, k)

			grown := dump(t, path)
			rebuild := filepath.Join(t.TempDir(), "history.db")
			k = c.keep(rebuild)
			wait(t, k)
			shut(t, k)
			if diff := cmp.Diff(dump(t, rebuild), grown); diff != "" {
				t.Fatalf("made anew (-) and grown (+) differ:\n%s", diff)
			}
			seen := map[alerts.Status]bool{}
			for _, m := range c.incidents() {
				seen[m.Status] = true
			}
			t.Logf("seed %d: %d incidents, statuses %v", seed, len(c.list), seen)
		})
	}
}

// A file that was deleted, truncated, overwritten, or built with other tables is rebuilt without anybody doing anything.
func TestHistoryComesBack(t *testing.T) { synctest.Test(t, historyComesBack) }

func historyComesBack(t *testing.T) {
	c := newCounty(t, 9)
	path := filepath.Join(t.TempDir(), "history.db")
	c.live(300)
	k := c.keep(path)
	wait(t, k)
	shut(t, k)
	whole := dump(t, path)
	for name, harm := range map[string]func(){
		"deleted":      func() { os.Remove(path) },
		"cut":          func() { os.Truncate(path, 9000) },
		"written over": func() { os.WriteFile(path, []byte("说好的数据库呢"), 0o600) },
		"of another version": func() {
			db, _ := sql.Open("sqlite", "file:"+path)
			db.Exec("PRAGMA user_version = 99; UPDATE matter SET category = 'fire'")
			db.Close()
		},
		"of another record": func() {
			db, _ := sql.Open("sqlite", "file:"+path)
			db.Exec("UPDATE cell SET chain = ?", alerts.Hash{1}.String())
			db.Exec("UPDATE matter SET category = 'fire'")
			db.Close()
		},
	} {
		harm()
		k := c.keep(path)
		wait(t, k)
		c.agree(k, name)
		shut(t, k)
		if diff := cmp.Diff(whole, dump(t, path)); diff != "" {
			t.Errorf("%s: (-) before, (+) after:\n%s", name, diff)
		}
	}
}

// The file may be deleted while the station runs, and a record may drop entries for those of a newer epoch.
func TestHistoryFollowsWhatHappensToIt(t *testing.T) { synctest.Test(t, historyFollows) }

func historyFollows(t *testing.T) {
	c := newCounty(t, 5)
	path := filepath.Join(t.TempDir(), "history.db")
	k := c.keep(path)
	defer shut(t, k)
	c.live(200)
	wait(t, k)
	if err := os.Remove(path); err != nil {
		t.Fatal(err)
	}
	c.live(5)
	wait(t, k)
	c.agree(k, "deleted while it runs")
	for _, end := range []string{"", "-wal"} {
		if info, err := os.Stat(path + end); err != nil || info.Mode().Perm() != fileMode {
			t.Errorf("it did not come back as the station's alone: %v, %v", info, err)
		}
	}

	c.mu.Lock()
	c.entries[home] = c.entries[home][:len(c.entries[home])/2]
	c.states[home] = alerts.NewState(home)
	for _, e := range c.entries[home] {
		c.states[home].Apply(e)
	}
	c.mu.Unlock()
	k.Reset(home)
	c.list = nil
	c.live(100)
	wait(t, k)
	c.agree(k, "the record dropped its second half")
}

// While the disk has no space to spare nothing is written, and reports stay at their last correct state. With space again
// writing continues by itself.
func TestHistoryYieldsItsRoom(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCounty(t, 6)
		k := c.keep(filepath.Join(t.TempDir(), "history.db"))
		defer shut(t, k)
		c.live(50)
		wait(t, k)
		before, err := k.Report(t.Context(), alerts.Span{Sealed: true})
		if err != nil {
			t.Fatal(err)
		}
		c.full.Store(true)
		c.live(50)
		ctx, cancel := context.WithTimeout(t.Context(), 2*retryAfter)
		defer cancel()
		if err := k.Wait(ctx); err == nil {
			t.Fatal("it was written onto a disk without room")
		}
		if now, err := k.Report(t.Context(), alerts.Span{Sealed: true}); err != nil || !cmp.Equal(before, now) {
			t.Errorf("%v, %s", err, cmp.Diff(before, now))
		}
		c.full.Store(false)
		wait(t, k)
		c.agree(k, "with room again")
	})
}
