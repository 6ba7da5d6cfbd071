package accesslog

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/node/internal/host/accessline"
)

// maxFile is the size in bytes at which a day gets another file: each is read whole.
const maxFile = 1 << 20

// file holds lines of one day, as DAY.NUMBER.jsonl. The number of its first line orders the files, whatever the clock did.
type file struct {
	path  string
	day   time.Time
	first uint64
}

// filesIn returns the files of a log, the oldest first.
func filesIn(dir string) (files []file, err error) {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	for _, e := range entries {
		date, number, _ := strings.Cut(strings.TrimSuffix(e.Name(), ".jsonl"), ".")
		day, badDay := time.ParseInLocation(time.DateOnly, date, alerts.ChinaTime)
		first, badNumber := strconv.ParseUint(number, 10, 64)
		if badDay == nil && badNumber == nil && first > 0 {
			files = append(files, file{filepath.Join(dir, e.Name()), day, first})
		}
	}
	slices.SortStableFunc(files, func(a, b file) int { return cmp.Compare(a.first, b.first) })
	return files, err
}

// read returns the lines, and how many more are damaged. An unfinished last line is neither.
func (f file) read() (lines []accessline.Line, damaged int, err error) {
	b, err := os.ReadFile(f.path)
	for text := range bytes.Lines(b[:bytes.LastIndexByte(b, '\n')+1]) {
		var l accessline.Line
		if json.Unmarshal(text, &l) != nil || l.N == 0 {
			damaged++
			continue
		}
		lines = append(lines, l)
	}
	return lines, damaged, err
}

// appender numbers lines and writes them. After a start it begins a new file, since a power cut may have torn the last.
type appender struct {
	dir       string
	loaded    bool
	last      uint64
	path, day string
	size      int64
}

func (a *appender) load() error {
	files, err := filesIn(a.dir)
	if err != nil || len(files) == 0 {
		return err
	}
	newest := files[len(files)-1]
	lines, damaged, err := newest.read()
	a.last = newest.first - 1 + uint64(len(lines)+damaged)
	if len(lines) > 0 {
		a.last = max(a.last, lines[len(lines)-1].N)
	}
	return err
}

// append returns how many of the lines are on disk.
func (a *appender) append(lines []accessline.Line) (done int, err error) {
	if !a.loaded {
		if err := a.load(); err != nil {
			return 0, err
		}
		a.loaded = true
	}
	for done < len(lines) {
		if day := lines[done].At.Format(time.DateOnly); day != a.day || a.size >= maxFile {
			a.path, a.day, a.size = filepath.Join(a.dir, fmt.Sprintf("%s.%09d.jsonl", day, a.last+1)), day, 0
		}
		var text bytes.Buffer
		n := 0
		for _, l := range lines[done:] {
			if l.At.Format(time.DateOnly) != a.day {
				break
			}
			n++
			l.N = a.last + uint64(n)
			if err := json.NewEncoder(&text).Encode(l); err != nil {
				return done, err
			}
		}
		if err := a.write(text.Bytes()); err != nil {
			return done, err
		}
		done, a.last, a.size = done+n, a.last+uint64(n), a.size+int64(text.Len())
	}
	return done, nil
}

// write writes after the last whole line, so that a retry replaces what a full disk cut short.
func (a *appender) write(text []byte) error {
	if a.size == 0 {
		if err := disk.MakeDir(a.dir); err != nil {
			return err
		}
	}
	f, err := os.OpenFile(a.path, os.O_WRONLY|os.O_CREATE, 0o600)
	if err != nil {
		a.day = "" // the next try begins a new file, in case the directory was removed
		return err
	}
	_, err = f.WriteAt(text, a.size)
	if a.size == 0 {
		err = errors.Join(err, disk.SyncDir(a.dir))
	}
	return errors.Join(err, f.Sync(), f.Close())
}

// expire deletes old files. One that a wrong clock has dated goes with its neighbours.
func (g *Log) expire() {
	now, agreed := g.cfg.Agreed()
	files, _ := filesIn(g.dir) // store reports a failing disk
	old := 0
	for k, f := range files {
		if f.day.After(now) {
			continue
		}
		if now.Before(f.day.AddDate(0, 0, keptDays+1)) {
			break
		}
		old = k + 1
	}
	if !agreed || old == 0 {
		return
	}
	for _, f := range files[:old] {
		if err := os.Remove(f.path); err != nil {
			g.cfg.Monitor.Log().Warn("expired file of the log of access not deleted", zap.Error(err))
			return
		}
	}
	g.Write(accessline.Line{Kind: accessline.Log, What: "expired", Result: accessline.OK}) // it also carries the numbers on
}

// Search returns the latest lines that q selects.
func (g *Log) Search(ctx context.Context, q accessline.Query) (found accessline.Found, err error) {
	select {
	case g.searching <- struct{}{}:
		defer func() { <-g.searching }()
	case <-ctx.Done():
		return found, ctx.Err()
	}
	if err := g.awaitDisk(); errors.Is(err, disk.ErrHangs) {
		return found, err
	} else if err != nil {
		found.Damaged = true
	}
	overlaps := func(first, last time.Time) bool { return !last.Before(q.From) && (q.To.IsZero() || first.Before(q.To)) }
	earlier := func(n uint64) bool { return q.Before == 0 || n < q.Before }
	files, err := filesIn(g.dir)
	for k, f := range slices.Backward(files) {
		if ctx.Err() != nil || len(found.Lines) == q.Limit {
			return found, ctx.Err()
		}
		if !earlier(f.first) || !overlaps(f.day, f.day.AddDate(0, 0, 1)) {
			continue
		}
		lines, damaged, err := f.read()
		gap := k+1 < len(files) && f.first+uint64(len(lines)) < files[k+1].first
		found.Damaged = found.Damaged || damaged > 0 || gap || err != nil
		for _, l := range slices.Backward(lines) {
			inRange := earlier(l.N) && overlaps(l.At, l.At)
			if len(found.Lines) < q.Limit && inRange && q.Match(l) {
				found.Lines = append(found.Lines, l)
			}
		}
	}
	return found, err
}

// awaitDisk has everything written that has happened so far.
func (g *Log) awaitDisk() error {
	flush, done, late := g.flush, make(chan error, 1), time.After(diskWait)
	for {
		select {
		case flush <- done:
			flush = nil
		case err := <-done:
			return err
		case <-late:
			return disk.ErrHangs
		}
	}
}
