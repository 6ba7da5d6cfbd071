package accesslog

import (
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"

	"hivemesh/cluster/disk"
	"hivemesh/node/internal/host/accessline"
	"hivemesh/node/internal/host/monitor"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func configIn(t *testing.T) Config {
	return Config{
		Self: "hancun-post", Dir: t.TempDir(), Now: time.Now, Agreed: func() (time.Time, bool) { return time.Now(), true },
		Monitor: monitor.New("hancun-post", zap.NewNop()),
	}
}

func start(t *testing.T, cfg Config) *Log {
	g := New(cfg)
	g.Start()
	t.Cleanup(func() { g.Close() })
	return g
}

func export(k int) accessline.Line {
	return accessline.Line{Kind: accessline.Export, What: fmt.Sprint(k), Result: accessline.OK}
}

func guess(k int) accessline.Line {
	return accessline.Line{Kind: accessline.SignIn, Result: "wrong_password", From: net.IPv4(10, 0, byte(k>>8), byte(k)).String()}
}

func all(t *testing.T, g *Log) accessline.Found {
	t.Helper()
	found, err := g.Search(t.Context(), accessline.Query{Limit: 1e6, Match: func(accessline.Line) bool { return true }})
	must(t, err)
	return found
}

// holds compares the numbers and subjects of the lines, the latest first.
func holds(t *testing.T, g *Log, want string, damaged bool) {
	t.Helper()
	var got []string
	found := all(t, g)
	for _, l := range found.Lines {
		got = append(got, fmt.Sprint(l.N, ":", l.What))
	}
	if strings.Join(got, " ") != want || found.Damaged != damaged {
		t.Errorf("the log holds %v, damaged %v; want %s, %v", got, found.Damaged, want, damaged)
	}
}

func troubled(t *testing.T, g *Log, want ...string) {
	t.Helper()
	var got []string
	for _, one := range g.troubles() {
		got = append(got, one.Code)
	}
	if !slices.Equal(got, want) {
		t.Errorf("troubles %v, want %v", got, want)
	}
}

func TestAFloodIsCountedInFewLinesAndHidesNothingElse(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := start(t, configIn(t))
		for k := range 20_000 {
			g.Write(guess(k))
		}
		g.Write(export(1))
		lines, counted := all(t, g).Lines, map[accessline.Kind]int{}
		for _, l := range lines {
			counted[l.Kind] += max(l.Times, 1)
		}
		if len(lines) != maxFailures+maxSums+2 || counted[accessline.SignIn] != 20_000 || counted[accessline.Export] != 1 {
			t.Errorf("%d lines count %v", len(lines), counted)
		}
		troubled(t, g, "access_log_flood")
		time.Sleep(troubleLasts)
		troubled(t, g)
	})
}

func TestLinesWaitForABrokenDiskAndTheRestIsCounted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := start(t, configIn(t))
		must(t, os.WriteFile(g.dir, nil, 0o600)) // in place of the directory
		began := time.Now()
		for k := range maxWaiting + 7 {
			g.Write(export(k))
		}
		synctest.Wait()
		if time.Since(began) > 0 {
			t.Error("Write waited")
		}
		troubled(t, g, "access_log_unwritten", "access_log_dropped")
		must(t, os.Remove(g.dir))
		time.Sleep(2 * round)
		if lines := all(t, g).Lines; len(lines) != maxWaiting+1 || lines[0].What != "dropped" || lines[0].Times != 7 {
			t.Errorf("%d lines, the last %+v", len(lines), lines[0])
		}
		troubled(t, g, "access_log_dropped")
	})
}

func TestStrangersDoNotGetTheLastSpaceOnTheDisk(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := start(t, configIn(t))
		g.cfg.Monitor.NoteDisk(disk.Space{Level: disk.Shed})
		g.Write(guess(1))
		g.Write(export(1))
		holds(t, g, "2:dropped 1:1", false)
	})
}

func TestNumbersGoOnAfterAPowerCutAndAGapShows(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := start(t, configIn(t))
		g.Write(export(1))
		g.Close()
		path := g.out.path
		text, _ := os.ReadFile(path)
		must(t, os.WriteFile(path, append(text, `{"n":2,"at`...), 0o600))
		must(t, NoteCommand(g.cfg.Dir, "expel", accessline.OK))
		g = start(t, g.cfg)
		holds(t, g, "2:expel 1:1", false)
		must(t, os.Truncate(path, 0))
		holds(t, g, "2:expel", true)
	})
}

func TestLinesExpireOnlyByTheAgreedTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var days atomic.Int64
		var disputed atomic.Bool
		cfg := configIn(t)
		cfg.Now = func() time.Time { return time.Now().AddDate(0, 0, int(days.Load())) }
		cfg.Agreed = func() (time.Time, bool) { return cfg.Now(), !disputed.Load() }
		g := start(t, cfg)
		for _, day := range []int{9000, 0, 5, -9000} { // the first and the last by a wrong clock
			days.Store(int64(day))
			g.Write(export(day))
		}
		on := func(day int64, dispute bool, want string) {
			t.Helper()
			days.Store(day)
			disputed.Store(dispute)
			time.Sleep(round + time.Second)
			holds(t, g, want, false)
		}
		on(keptDays, false, "4:-9000 3:5 2:0 1:9000")
		on(keptDays+1, true, "4:-9000 3:5 2:0 1:9000")
		on(keptDays+1, false, "5:expired 4:-9000 3:5")
		if left, _ := filepath.Glob(filepath.Join(g.dir, "*")); len(left) != 3 {
			t.Errorf("files: %v", left)
		}
	})
}
