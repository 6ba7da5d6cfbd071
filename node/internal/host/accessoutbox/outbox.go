// Package accessoutbox takes the place of the log of access at a village's box, which can be stolen and so keeps none. It passes
// invitations, enrolments and exports to a post or centre, and keeps each only until one has taken it.
//
// A cut link or a restart must not lose a line: whoever invites in another's name can cause both.
package accessoutbox

import (
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"hivemesh/node/internal/host/accessline"
)

const (
	// retryEvery is how often the posts are asked again while lines wait.
	retryEvery = time.Minute
	// batch is how many lines fit the 8 KB of a request between stations.
	batch = 10
)

// Config is what an Outbox is made of.
type Config struct {
	Path string
	Save func(path string, b []byte) error
	Send func(ctx context.Context, lines []accessline.Line) (taken bool)
	Now  func() time.Time
	Log  *zap.Logger
}

// Outbox holds the lines that no post has yet. Equal ones are summed up, so that a village's people bound their number.
type Outbox struct {
	cfg             Config
	unsaved, unsent chan struct{} // each has a goroutine: a link that hangs must not keep a line from the disk
	stop            context.CancelFunc
	running         sync.WaitGroup

	mu      sync.Mutex // never held during I/O
	waiting []accessline.Line
	sending int // how many of them are on their way, and must not change
}

// Open reads the lines that waited when the station stopped, and saves and sends until Close.
func Open(cfg Config) *Outbox {
	o := &Outbox{cfg: cfg, unsaved: make(chan struct{}, 1), unsent: make(chan struct{}, 1)}
	b, err := os.ReadFile(cfg.Path)
	if err == nil {
		err = json.Unmarshal(b, &o.waiting)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		cfg.Log.Warn("lines that waited for the log of access are unreadable", zap.Error(err))
	}
	var ctx context.Context
	ctx, o.stop = context.WithCancel(context.Background())
	o.running.Go(func() { o.keepSaved(ctx) })
	o.running.Go(func() { o.keepSending(ctx) })
	return o
}

// Close saves what waits.
func (o *Outbox) Close() error {
	o.stop()
	o.running.Wait()
	if len(o.unsaved) > 0 {
		o.save()
	}
	return nil
}

// Write adds a line without its address, if it is one to pass on. It never blocks.
func (o *Outbox) Write(l accessline.Line) {
	if !l.Passes() {
		return
	}
	l.From, l.Since = "", o.cfg.Now()
	o.mu.Lock()
	defer o.mu.Unlock()
	unsent := o.waiting[o.sending:]
	if k := slices.IndexFunc(unsent, func(w accessline.Line) bool { return w.What == l.What && w.Who == l.Who && w.Whom == l.Whom }); k >= 0 {
		unsent[k].Times = max(unsent[k].Times, 1) + 1
	} else {
		o.waiting = append(o.waiting, l)
	}
	signal(o.unsaved)
	signal(o.unsent)
}

func signal(c chan struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

// Search fails: a box has no log.
func (o *Outbox) Search(context.Context, accessline.Query) (accessline.Found, error) {
	return accessline.Found{}, errors.ErrUnsupported
}

func (o *Outbox) keepSaved(ctx context.Context) {
	for ctx.Err() == nil {
		select {
		case <-o.unsaved:
			o.save()
		case <-ctx.Done():
		}
	}
}

func (o *Outbox) keepSending(ctx context.Context) {
	for ctx.Err() == nil {
		select {
		case <-o.unsent:
		case <-time.After(retryEvery):
		case <-ctx.Done():
		}
		for ctx.Err() == nil && o.send(ctx) {
			signal(o.unsaved)
		}
	}
}

func (o *Outbox) save() {
	o.mu.Lock()
	b, _ := json.Marshal(o.waiting) // strings, numbers and times
	o.mu.Unlock()
	if err := o.cfg.Save(o.cfg.Path, b); err != nil {
		o.cfg.Log.Warn("lines for the log of access wait in memory only", zap.Error(err))
	}
}

// send reports whether a post took some lines.
func (o *Outbox) send(ctx context.Context) bool {
	o.mu.Lock()
	o.sending = min(len(o.waiting), batch)
	lines := slices.Clone(o.waiting[:o.sending])
	o.mu.Unlock()
	taken := len(lines) > 0 && o.cfg.Send(ctx, lines)
	o.mu.Lock()
	defer o.mu.Unlock()
	if taken {
		o.waiting = o.waiting[o.sending:]
	}
	o.sending = 0
	return taken
}
