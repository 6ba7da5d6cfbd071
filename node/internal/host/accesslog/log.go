// Package accesslog keeps the log of access of a post or centre in files, searches it, and sends it to a syslog collector.
//
// It is outside the record, because strangers cause lines and addresses must expire. Whoever adds a line never waits for the
// disk or the collector: what cannot be kept is counted.
package accesslog

import (
	"context"
	"errors"
	"net"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/host/accessline"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/host/monitor"
)

const (
	// keptDays is the year that the rules for government applications demand, and a margin for the yearly assessment.
	keptDays = 400
	// maxWaiting is how many lines wait in memory for the disk. Failures may take half, so that strangers displace nothing else.
	maxWaiting = 10_000
	// round is how often repeats are summed up, a failed write is retried, and commands' lines are collected.
	round = time.Minute
	// diskWait is how long a search or a stop waits for lines to be written.
	diskWait = 2 * time.Second
	// troubleLasts is how long dropped lines and floods show as a trouble.
	troubleLasts = 24 * time.Hour
)

// Config is what a Log is made of.
type Config struct {
	Self    alerts.StationID
	Dir     string // the station's directory
	Syslog  config.Syslog
	Dial    func(ctx context.Context, addr string) (net.Conn, error)
	Now     func() time.Time
	Agreed  func() (time.Time, bool) // false: nothing may expire by this time
	Monitor *monitor.Monitor
}

// Log is the log of one station.
type Log struct {
	cfg       Config
	dir       string
	out       appender // belongs to run
	wake      chan struct{}
	flush     chan chan error
	written   chan struct{} // wakes forward
	searching chan struct{} // one search at a time leaves processors for alarms
	stop      context.CancelFunc
	running   sync.WaitGroup

	mu         sync.Mutex // never held during I/O
	repeats    repeats
	waiting    []accessline.Line
	stuckSince time.Time // since when lines wait
	last       uint64    // the number of the last line on disk
	unnoted    int       // dropped lines that no line tells of yet
	dropped    int       // since the start
	droppedAt  time.Time
	floodAt    time.Time
	diskErr    error
	syslogErr  error
}

// New returns a log that takes lines, and writes them from Start on.
func New(cfg Config) *Log {
	dir := filepath.Join(cfg.Dir, config.AccessLogDir)
	g := &Log{
		cfg: cfg, dir: dir, out: appender{dir: dir},
		wake: make(chan struct{}, 1), flush: make(chan chan error), written: make(chan struct{}, 1), searching: make(chan struct{}, 1),
	}
	cfg.Monitor.Trouble(g.troubles)
	return g
}

// Start starts writing and sending.
func (g *Log) Start() {
	ctx, stop := context.WithCancel(context.Background())
	g.stop = stop
	g.running.Go(func() { g.run(ctx) })
	if g.cfg.Syslog.To != "" {
		g.running.Go(func() { g.forward(ctx) })
	}
}

// Close writes what waits, unless the disk hangs.
func (g *Log) Close() error {
	g.stop()
	done := make(chan struct{})
	go func() {
		g.running.Wait()
		close(done)
	}()
	select {
	case <-done:
	case <-time.After(diskWait):
		g.cfg.Monitor.Log().Warn("the disk hangs; the last lines of the log of access may be lost")
	}
	return nil
}

// Write adds a line, and sets its number and time. It never blocks.
func (g *Log) Write(l accessline.Line) {
	l.At = g.now()
	g.mu.Lock()
	defer g.mu.Unlock()
	switch g.repeats.add(l) {
	case single:
		g.queueLocked(l)
	case summedWithoutAddress:
		g.floodAt = time.Now()
		g.cfg.Monitor.Dropped("access_log", "address")
	}
}

func (g *Log) now() time.Time { return g.cfg.Now().In(alerts.ChinaTime).Truncate(time.Millisecond) }

func (g *Log) queueLocked(l accessline.Line) {
	tight := len(g.waiting) >= maxWaiting/2 || g.cfg.Monitor.Shedding() // the last space on the disk is for alarms
	if len(g.waiting) >= maxWaiting || tight && l.Failed() {
		g.unnoted += max(l.Times, 1)
		g.dropped += max(l.Times, 1)
		g.droppedAt = time.Now()
		g.cfg.Monitor.Dropped("access_log", "disk")
		return
	}
	if len(g.waiting) == 0 {
		g.stuckSince = time.Now()
	}
	g.waiting = append(g.waiting, l)
	signal(g.wake)
}

func signal(c chan struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

func (g *Log) run(ctx context.Context) {
	tick := time.NewTicker(round)
	defer tick.Stop()
	err := g.store()
	for {
		wake := g.wake
		if err != nil {
			wake = nil // until the next round
		}
		select {
		case <-wake:
			err = g.store()
		case done := <-g.flush:
			g.sumUp()
			err = g.store()
			done <- err
		case <-tick.C:
			g.sumUp()
			g.expire()
			err = g.store()
		case <-ctx.Done():
			g.sumUp()
			if g.store() != nil {
				g.cfg.Monitor.Log().Warn("the last lines of the log of access could not be written")
			}
			return
		}
	}
}

// sumUp queues the lines for what was repeated or dropped.
func (g *Log) sumUp() {
	now := g.now()
	g.mu.Lock()
	defer g.mu.Unlock()
	for _, l := range g.repeats.sums {
		l.At = now
		g.queueLocked(*l)
	}
	g.repeats = repeats{}
	if g.unnoted > 0 && len(g.waiting) < maxWaiting {
		g.queueLocked(accessline.Line{At: now, Kind: accessline.Log, What: "dropped", Result: accessline.OK, Times: g.unnoted})
		g.unnoted = 0
	}
}

// store writes the lines of commands, and those that wait.
func (g *Log) store() error {
	g.mu.Lock()
	lines := slices.Clone(g.waiting)
	g.mu.Unlock()
	n, err := g.out.append(lines)
	err = errors.Join(err, g.collectCommands())
	g.mu.Lock()
	defer g.mu.Unlock()
	g.waiting, g.stuckSince, g.last, g.diskErr = slices.Delete(g.waiting, 0, n), time.Now(), g.out.last, err
	signal(g.written)
	return err
}

func (g *Log) troubles() (out []monitor.Trouble) {
	add := func(code, zh, en string, args ...any) {
		out = append(out, monitor.Trouble{Code: code, Text: alerts.Textf(zh, en, args...)})
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.diskErr != nil || len(g.waiting) > 0 && time.Since(g.stuckSince) > round {
		add("access_log_unwritten", "访问日志写不进磁盘，有 %d 条暂存在内存里，重启就会丢失。报警不受影响。请技术人员检查磁盘和 %s。",
			"The log of access cannot be written; %d lines wait in memory, and a restart loses them. Alarms work. Have a technician check the disk and %s.", len(g.waiting), g.dir)
	}
	if time.Since(g.droppedAt) < troubleLasts {
		add("access_log_dropped", "磁盘已满或出了故障，本站启动以来访问日志少记了 %d 条。请技术人员检查磁盘，并告知督察。",
			"The log of access has dropped %d lines since this station started, because the disk was full or failed. Have a technician check it, and tell the auditor.", g.dropped)
	}
	if time.Since(g.floodAt) < troubleLasts {
		add("access_log_flood", "一天之内出现过大量登录失败，其中一部分只记了次数，没记来源地址。可能有人在猜密码，请督察查看访问日志。",
			"There was a flood of failed sign-ins within the last day; some were counted without their address. Somebody may be guessing passwords: have the auditor read the log of access.")
	}
	if g.syslogErr != nil {
		add("syslog_fails", "访问日志发不到日志服务器。日志仍存在本站，恢复后会补发。请技术人员处理，并转告：%s。",
			"The log of access does not reach the syslog collector. It is kept here, and sent later. Tell a technician: %s.", g.syslogErr)
	}
	return out
}
