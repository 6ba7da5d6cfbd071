// Package modemcheck tests a station's modem or SIP line step by step with the telephone in an admin's hand. A post or centre
// starts and follows the test of any station over the mesh. A test makes no event, and nothing of it is kept on disk.
//
// The rule not to break: real texts and calls go first, and no call for help is taken for the test's. The admin's number goes to
// the tested station only, and into no log.
package modemcheck

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"hivemesh/alerts"
	"hivemesh/node/internal/host/meshcall"
	"hivemesh/node/notifiers/modem"
	"hivemesh/node/sheet"
)

// Tests are outside the day's budget, so they have a limit of their own.
const (
	testsAtOnce = 10
	testEvery   = 6 * time.Minute
)

// errGaveWay ends a test.
var errGaveWay = errors.New("needed for a real text or call")

// Config is what a Tester is made of. No function may block.
type Config struct {
	Self       alerts.StationID
	Peer       meshcall.Peer
	Trusted    func(alerts.StationID) bool // by its certificate, it is a post or centre
	IsLifeline func(number string) bool    // a call from it is a call for help
}

// device is what a Tester tests.
type device struct {
	topic  string
	steps  []stepName
	absent string // the refusal of a station that has none
}

// Tester tests this station's modem or its line, and asks other stations to test theirs.
type Tester struct {
	cfg     Config
	device  device
	calls   *meshcall.Caller[askForm, answerForm]
	born    time.Time
	running sync.WaitGroup

	mu        sync.Mutex
	takeSteps func(run, context.Context) // nil: the station has no such device
	modem     *modem.Modem
	inUse     int // real texts and calls under way
	allowed   *rate.Limiter
	latest    *test
	unheard   bool // the latest test that could tell found no speech
}

// test is one run. Its fields are guarded by the Tester's mutex.
type test struct {
	id     int64
	number string // empty once it has ended
	called string // the number, until ringWithin after the end
	steps  []stepForm
	stop   context.CancelCauseFunc
	rang   chan struct{}
}

// New returns a tester that knows of no modem yet.
func New(cfg Config) *Tester { return newTester(cfg, device{topic, stepNames[:], noModem}) }

func newTester(cfg Config, d device) *Tester {
	t := &Tester{
		cfg: cfg, device: d, born: time.Now(), allowed: rate.NewLimiter(rate.Every(testEvery), testsAtOnce),
		latest: &test{},
	}
	t.calls = meshcall.New(meshcall.Config{Self: cfg.Self, Peer: cfg.Peer, Trusted: cfg.Trusted, Topic: d.topic, Again: askAgain}, t.receive)
	return t
}

// Attach gives the tester the station's modem.
func (t *Tester) Attach(m *modem.Modem) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.modem, t.takeSteps = m, run.all
}

// Speaks reports whether there is a modem that says that it can speak, and no test has shown otherwise.
func (t *Tester) Speaks() bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.modem != nil && !t.unheard && t.modem.Condition().Speaks
}

// Close ends a test, and begins no other.
func (t *Tester) Close() {
	t.mu.Lock()
	t.modem, t.takeSteps = nil, nil
	if t.latest.number != "" {
		t.latest.stop(context.Canceled)
	}
	t.mu.Unlock()
	t.running.Wait()
}

// GiveWay frees the modem or line for a real text or call until done is called. A test that only waits for its ring goes on.
func (t *Tester) GiveWay() (done func()) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.inUse++
	if t.latest.number != "" && !t.latest.awaitsRing() {
		t.latest.stop(errGaveWay)
	}
	return func() {
		t.mu.Lock()
		defer t.mu.Unlock()
		t.inUse--
	}
}

func (r *test) awaitsRing() bool {
	return r.number != "" && int(ring) < len(r.steps) && r.steps[ring].State == running
}

// Before returns a handler for incoming calls that takes the one that a test waits for, and passes all others to next.
func (t *Tester) Before(next func(ctx context.Context, from string) string) func(context.Context, string) string {
	return func(ctx context.Context, from string) string {
		number := sheet.PlainPhone(from)
		awaited, inUse := t.noteRing(number)
		switch {
		case !awaited, t.cfg.IsLifeline(number): // she may have been signed up since the test began
			return next(ctx, from)
		case inUse:
			return ""
		}
		return ringHeard
	}
}

func (t *Tester) noteRing(number string) (awaited, inUse bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	r := t.latest
	if !r.awaitsRing() || number != r.number {
		return false, false
	}
	r.steps[ring] = ring.is(passed, alerts.Text{})
	close(r.rang)
	return true, t.inUse > 0
}

// serve answers a question, whichever station asks it.
func (t *Tester) serve(ask askForm) answerForm {
	lifeline := ask.Number != "" && t.cfg.IsLifeline(ask.Number)
	t.mu.Lock()
	defer t.mu.Unlock()
	now := t.born.UnixNano() + int64(time.Since(t.born))
	answer := answerForm{Ticket: max(now, t.latest.id+1)}
	age := time.Duration(answer.Ticket - ask.Ticket)
	switch {
	case t.takeSteps == nil:
		answer.Refusal = t.device.absent
	case ask.Number == "", ask.Ticket == t.latest.id: // only a look, or a repeated request
	case age < 0 || age > ticketLasts:
		answer.Refusal = noAnswer
	case lifeline:
		answer.Refusal = isLifeline
	case t.latest.number != "":
		answer.Refusal = beingTested
	case t.inUse > 0:
		answer.Refusal = modemInUse
	case !t.allowed.Allow():
		answer.Refusal = tooManyTests
	default:
		t.startLocked(ask.Ticket, ask.Number)
	}
	answer.Test, answer.Running, answer.Steps = t.latest.id, t.latest.number != "", slices.Clone(t.latest.steps)
	return answer
}

func (t *Tester) startLocked(id int64, number string) {
	ctx, stop := context.WithCancelCause(context.Background())
	r := &test{id: id, number: number, called: number, stop: stop, rang: make(chan struct{})}
	m, takeSteps := t.modem, t.takeSteps
	for s := range step(len(t.device.steps)) {
		r.steps = append(r.steps, s.is(waiting, alerts.Text{}))
	}
	t.latest = r
	note := func(s step, state string, text alerts.Text) {
		t.mu.Lock()
		defer t.mu.Unlock()
		if ctx.Err() != nil || r.steps[s].State == passed { // a step that was cut short proves nothing
			return
		}
		r.steps[s] = s.is(state, text)
		if s == speech && (state == passed || state == failed) {
			t.unheard = state == failed
		}
	}
	t.running.Go(func() {
		defer stop(nil)
		takeSteps(run{m, number, r.rang, note}, ctx)
		t.end(r, context.Cause(ctx))
	})
}

// end forgets the number, and marks the steps that were not taken.
func (t *Tester) end(r *test, cause error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	r.number = ""
	time.AfterFunc(ringWithin, func() {
		t.mu.Lock()
		defer t.mu.Unlock()
		r.called = ""
	})
	var why alerts.Text
	if errors.Is(cause, errGaveWay) {
		why = gaveWay
	}
	for s, form := range r.steps {
		if form.State == waiting || form.State == running {
			r.steps[s], why = step(s).is(skipped, why), alerts.Text{}
		}
	}
}
