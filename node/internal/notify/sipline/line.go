// Package sipline makes and takes telephone calls through one SIP gateway, over
// UDP. A call says recorded words and listens for key 1 or 2.
//
// It never bridges, transfers or redirects a call, and never logs a number, a
// password or a packet. SIP messages go to the gateway's address and are taken
// from there only, whatever their headers say.
package sipline

import (
	"cmp"
	"context"
	"sync"
	"time"

	"go.uber.org/zap"
	"golang.org/x/time/rate"
)

// Config describes a line. Gateway and Lines are required.
type Config struct {
	// Gateway and Listen are host or host:port; the default port is 5060. Without
	// a host, Listen is the address that faces the gateway.
	Gateway, Listen string
	// Number is the line's own. Prefix is dialled before each number.
	Number, Login, Password, Domain, Prefix string

	Register bool
	Lines    int // outgoing calls at once
	Log      *zap.Logger
	// OnCall is told of each incoming call; from is "" if the number is withheld. ctx ends with the call.
	// A Speech without Say declines the call.
	OnCall func(ctx context.Context, from string) Speech
}

// timings are a line's waits, which tests shorten.
type timings struct {
	reply    time.Duration // for any response from the gateway
	ring     time.Duration // for somebody to pick up
	pause    time.Duration // for a key, after each saying
	talk     time.Duration // the longest call, from the pick-up
	room     time.Duration // for a channel of a full trunk
	hangUp   time.Duration // for the gateway to confirm the end of a call
	probe    time.Duration // between OPTIONS requests
	register time.Duration // between registrations; short, as a restart loses them unnoticed
	rest     time.Duration // after the gateway refused the login or several numbers
}

func defaultTimings() timings {
	return timings{
		reply: 5 * time.Second, ring: 35 * time.Second, pause: 4 * time.Second, talk: 3 * time.Minute,
		room: 2 * time.Minute, hangUp: time.Second, probe: 3 * time.Second, register: 9 * time.Second, rest: time.Minute,
	}
}

// closeGrace is how long Close waits for the gateway to confirm the hang-ups.
const closeGrace = 700 * time.Millisecond

// Line is a connection to a gateway. It is safe for concurrent use.
type Line struct {
	cfg    Config
	wait   timings
	slots  chan struct{} // holds one token for each Call that has a line
	opened chan struct{} // closed after the first attempt to listen
	trunk  trunk
	noise  rate.Sometimes

	ctx, grace       context.Context // end at Close, and closeGrace later
	stop, endGrace   context.CancelCauseFunc
	working, reading sync.WaitGroup

	mu      sync.Mutex
	agent   *agent // nil only while there is a trouble
	trouble error
	calls   map[string]*call // by Call-ID
}

// Open starts a line. It never blocks: what goes wrong shows in Condition and is retried.
func Open(cfg Config) *Line { return open(cfg, defaultTimings()) }

func open(cfg Config, wait timings) *Line {
	cfg.Log = cmp.Or(cfg.Log, zap.NewNop())
	l := &Line{
		cfg: cfg, wait: wait, slots: make(chan struct{}, max(cfg.Lines, 1)), opened: make(chan struct{}),
		noise: rate.Sometimes{Interval: time.Minute}, trouble: ErrStarting, calls: map[string]*call{},
	}
	l.ctx, l.stop = context.WithCancelCause(context.Background())
	l.grace, l.endGrace = context.WithCancelCause(context.Background())
	l.working.Go(l.supervise)
	return l
}

// Condition is how a line is doing.
type Condition struct {
	Usable bool
	// Trouble is bilingual and says what to do. A line whose calls were refused
	// becomes Usable again after a minute, but keeps it until a call gets through.
	Trouble error
	Calls   int // in progress, in both directions
}

// Condition never waits for the network.
func (l *Line) Condition() Condition {
	c := l.trunk.condition()
	l.mu.Lock()
	defer l.mu.Unlock()
	if err := cmp.Or(context.Cause(l.ctx), l.trouble); err != nil {
		c.Usable, c.Trouble = false, err
	}
	return c
}

// Close hangs up every call and frees the port.
func (l *Line) Close() error {
	l.mu.Lock()
	l.stop(errClosed) // under the lock, so that no call begins during the wait
	l.mu.Unlock()
	timer := time.AfterFunc(closeGrace, func() {
		l.endGrace(errClosed)
		l.closeSocket(errClosed) // which ends the wait for an ACK
	})
	defer timer.Stop()
	l.working.Wait()
	l.closeSocket(errClosed)
	l.reading.Wait()
	return nil
}

// sleep reports whether d passed before ctx ended.
func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-ctx.Done():
		return false
	case <-time.After(d):
		return true
	}
}
