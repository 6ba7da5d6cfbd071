package backup

import (
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"sync"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/record"
	"hivemesh/cluster/trust"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/host/monitor"
)

const (
	// nightHour is when the daily backup is due, in China's time.
	nightHour = 3
	// lookEvery is how often the folder and the schedule are looked at, and so how soon an erasure reaches the folder.
	lookEvery = 10 * time.Second
	// retryAfter is the least time between two backups that nobody asked for, whatever the clock does.
	retryAfter = 15 * time.Minute
	// rotateEvery is the least time between two deletions of a backup while expiry is paused: a little less than a day.
	rotateEvery = 20 * time.Hour
)

// Peer is what backups need of the cluster.
type Peer interface {
	Now() time.Time
	ExpiryPause() time.Duration
	HomeCell() alerts.CellID
	Cells() []alerts.CellID
	Status(alerts.CellID) (record.Status, int)
	Directory() *alerts.Directory
	EntriesNaming(ctx context.Context, cell alerts.CellID, id string, f func(alerts.Entry)) error
	Rejoining() error
}

// Config is what a Nightly needs.
type Config struct {
	Station      config.Station
	Self         trust.Who
	Root         *x509.Certificate
	HasAuthority bool
	Peer         Peer
	Snapshot     func(io.Writer) error
	Check        func(snapshot io.Reader) error
	Missing      func() (texts, photos int)                   // what events name and this station does not hold
	LeftOut      func() map[alerts.Hash]bool                  // photos that no backup may have; may be nil
	People       func() ([]byte, error)                       // see people.Registry.Latest
	RepeatPeople func(context.Context) (done bool, err error) // see people.Registry.Repeat
	ReleaseKey   string                                       // the file with the public release key
	Monitor      *monitor.Monitor
}

// Nightly makes a station's backups. It keeps no state of its own: the folder says when the last one was made.
type Nightly struct {
	cfg  Config
	log  *zap.Logger
	ctx  context.Context // ends at Close
	stop context.CancelFunc
	work sync.WaitGroup
	turn chan struct{} // holds a token while a backup is written

	rotated time.Time // when the station started, or last deleted a backup; guarded by turn

	changesMu sync.Mutex // held while the small files are written, so that an erasure waits for no backup
	written   written

	mu    sync.Mutex // never held while the folder is used, which may hang
	state state
}

// state is what the troubles are made of.
type state struct {
	station config.Station
	since   time.Time // when the settings came into force
	last    File      // the newest backup when the folder was last seen
	looked  bool      // the folder has been seen, or found unusable
	tried   time.Time // when the last backup began
	failed  error     // why it failed
	folder  error     // why the folder cannot be read, or does not take the small files
	lacks   []alerts.CellID
}

// New returns a keeper that does nothing before Start.
func New(cfg Config) *Nightly {
	n := &Nightly{cfg: cfg, log: cfg.Monitor.Log().Named("backup"), turn: make(chan struct{}, 1), state: state{station: cfg.Station, since: time.Now()}}
	n.rotated = time.Now()
	n.ctx, n.stop = context.WithCancel(context.Background())
	n.register()
	return n
}

func (n *Nightly) current() state {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.state
}

func (n *Nightly) update(f func(*state)) {
	n.mu.Lock()
	defer n.mu.Unlock()
	f(&n.state)
}

// Last returns when the newest checked backup was made, or zero. backsUp is false without a folder, and until the first look at it.
func (n *Nightly) Last() (at time.Time, backsUp bool) {
	s := n.current()
	return s.last.At, s.looked && s.station.Backup.Folder != ""
}

// Reload takes a config that was read again. The next backup holds it, and goes where it says.
func (n *Nightly) Reload(station config.Station) {
	n.update(func(s *state) {
		station.Dir = s.station.Dir
		if fmt.Sprint(station.Backup) != fmt.Sprint(s.station.Backup) {
			*s = state{since: time.Now()}
		}
		s.station = station
	})
}

// Use changes the settings under backup alone.
func (n *Nightly) Use(b config.Backup) {
	station := n.current().station
	station.Backup = b
	n.Reload(station)
}

// Start begins the schedule.
func (n *Nightly) Start() {
	n.every(func() { _ = n.look(n.ctx) }) // the state has the error
	n.every(func() { _, _ = n.backUp(n.ctx, n.due) })
	n.work.Go(n.repeatPeople)
}

// repeatPeople finishes a restore: once the station has all that the others know, it records what only the folder knew.
func (n *Nightly) repeatPeople() {
	for warned := false; ; {
		if n.cfg.Peer.Rejoining() == nil {
			done, err := n.cfg.RepeatPeople(n.ctx)
			if done {
				return
			}
			if err != nil && !warned && n.ctx.Err() == nil {
				warned = true
				n.log.Warn("changes of people since the backup are in force here, but not recorded yet; retrying", zap.Error(err))
			}
		}
		select {
		case <-n.ctx.Done():
			return
		case <-time.After(lookEvery):
		}
	}
}

func (n *Nightly) every(f func()) {
	n.work.Go(func() {
		for {
			select {
			case <-n.ctx.Done():
				return
			case <-time.After(lookEvery):
				if n.current().station.Backup.Folder != "" {
					f()
				}
			}
		}
	})
}

// Close abandons a backup that is under way. It does not wait long for a folder that hangs.
func (n *Nightly) Close() error {
	n.stop()
	done := make(chan struct{})
	go func() { defer close(done); n.work.Wait() }()
	select {
	case <-done:
		return nil
	case <-time.After(disk.CloseTimeout):
		return fmt.Errorf("close the backup folder: %w", disk.ErrHangs)
	}
}

func (n *Nightly) target() (target, error) {
	station := n.current().station
	if station.Backup.Folder == "" {
		return target{}, alerts.Mistakef("还没有设置备份。请运行 hive backup setup", "no backups are set up: run hive backup setup")
	}
	recipients, err := station.Backup.Keys()
	return target{folder{station.Backup.Folder, ownerOf(n.cfg.Root, n.cfg.Self)}, station, recipients}, err
}

// look finds the newest backup, and writes what has changed since.
func (n *Nightly) look(ctx context.Context) error {
	t, err := n.target()
	if err != nil {
		return err
	}
	list, err := t.list()
	if err == nil {
		n.update(func(s *state) { s.last, s.looked = newest(list), true })
		err = n.writeChanges(ctx, t, newest(list))
	}
	if err = t.explain(err); err != nil && n.current().folder == nil && ctx.Err() == nil {
		n.log.Warn("backup folder cannot be used", zap.Error(err))
	}
	n.update(func(s *state) { s.folder, s.looked = err, true })
	return err
}

// due reports whether the folder has no backup since the last night. One from the future does not count: a clock was wrong.
func (n *Nightly) due(t target) bool {
	s := n.current()
	if !s.tried.IsZero() && time.Since(s.tried) < retryAfter {
		return false
	}
	list, err := t.list()
	now := n.cfg.Peer.Now().In(alerts.ChinaTime)
	night := time.Date(now.Year(), now.Month(), now.Day(), nightHour, 0, 0, 0, alerts.ChinaTime)
	if night.After(now) {
		night = night.AddDate(0, 0, -1)
	}
	last := newest(list).At
	return err == nil && (s.failed != nil || last.Before(night) || last.After(now.Add(time.Hour)))
}

// BackUp makes a backup now, after one that is under way.
func (n *Nightly) BackUp(ctx context.Context) (Result, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(n.ctx, cancel)()
	return n.backUp(ctx, func(target) bool { return true })
}

func (n *Nightly) backUp(ctx context.Context, wanted func(target) bool) (Result, error) {
	select {
	case n.turn <- struct{}{}:
		defer func() { <-n.turn }()
	case <-ctx.Done():
		return Result{}, ctx.Err()
	}
	t, err := n.target()
	if err != nil || !wanted(t) {
		return Result{}, err
	}
	began := time.Now()
	r, err := n.writeBackup(ctx, t)
	if err = t.explain(err); ctx.Err() != nil || errors.Is(err, errNoFolder) {
		return r, errors.Join(err, ctx.Err()) // look reports the folder, and the backup is made as soon as it is back
	}
	n.update(func(s *state) { s.tried, s.failed, s.lacks = began, err, r.Missing.Cells })
	if err != nil {
		n.log.Warn("backup failed", zap.Error(err))
		return r, err
	}
	n.log.Info("backup written and checked", zap.String("file", r.File.Name), zap.Int64("bytes", r.File.Bytes),
		zap.Int("missing_texts", r.Missing.Texts), zap.Int("missing_photos", r.Missing.Photos))
	return r, n.look(ctx)
}
