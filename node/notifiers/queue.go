package notifiers

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
)

const (
	// maxWaiting limits the messages that were not tried yet: a modem sends about ten a minute, and older ones help
	// nobody.
	maxWaiting = 100
	// maxDirect limits the messages that belong to no incident, such as invitations.
	maxDirect = 10
	// maxRetries limits the failed messages that are retried: everybody a post has to reach while its modem is down.
	maxRetries = 1000
	// retryAfter is the wait after the first failure; it grows by retryGrows up to longestRetry, since an open alarm
	// is worth another attempt every few minutes. A modem needs half a minute after a power cut.
	retryAfter   = 2 * time.Second
	retryGrows   = 4
	longestRetry = 5 * time.Minute
	// endedWithin is how long the end of an alarm is retried: as long as the alarm itself may still arrive, see
	// validFor.
	endedWithin = 15 * time.Minute
	// attemptTimeout limits one attempt: a long text in a slow network.
	attemptTimeout = maxParts*sendTimeout + time.Minute
	// checkInterval is how often an idle notifier is checked, so that a SIM card that asks for its PIN is noticed
	// before the next alarm.
	checkInterval = 10 * time.Minute
)

// Message is one notification to one person.
type Message struct {
	To       string // a telephone number, or whatever address the notifier needs; never logged
	Person   string // person id
	Incident string // incident id; "" for a message that belongs to no incident: it is tried once, and only while no alarm waits
	Wave     int
	Text     string // at most the public clue card
	Ended    bool   // the alarm has ended
	Key      string // tells it from the wave's own message: it is an assignment, a correction, a reply or an end
}

// Outcome is the result of a message. Without an error it was sent, which does not mean that it arrived.
type Outcome struct {
	Message
	Err error
}

// Notifier sends one message at a time. The queue retries a failed one with identical fields. An error that a retry
// cannot fix wraps ErrPermanent; a WaitError says when to retry.
type Notifier interface {
	Name() string
	Notify(context.Context, Message) error
	Close() error
}

// A checker is a notifier that can test its connection before it is needed.
type checker interface {
	Check(context.Context) error
}

// WaitError is a failure with the wait that the other side asked for.
type WaitError struct {
	After time.Duration
	Err   error
}

func (e *WaitError) Error() string { return e.Err.Error() }
func (e *WaitError) Unwrap() error { return e.Err }

var (
	// ErrPermanent marks failures that a retry cannot fix.
	ErrPermanent = alerts.Mistakef("重试也没有用", "a retry cannot fix this")
	// ErrFull is returned when too many messages wait.
	ErrFull = alerts.Mistakef("等着从这里发出的消息太多", "too many messages wait for this notifier")
)

// Queue runs one notifier and holds the messages for it.
type Queue struct {
	notifier  Notifier
	log       *zap.Logger
	wanted    func(Message) bool
	yields    func(Message) bool
	onOutcome func(by string, o Outcome)
	wake      chan struct{} // a message of an incident was put
	direct    chan Message  // messages of no incident
	fault     atomic.Pointer[error]
	ctx       context.Context
	stop      context.CancelFunc
	worker    sync.WaitGroup

	mu      sync.Mutex // only the queue's goroutine takes messages out, and no callback runs with it held
	waiting []Message
	retries []attempt // failed messages, by when they are due
}

// attempt is a message with its attempts so far.
type attempt struct {
	Message
	first time.Time // first attempt; zero if there was none
	tries int
	next  time.Time
}

// Run runs a notifier until Close. Both functions are called from the queue's goroutine: wanted before each attempt at a
// message of an incident, which is dropped if it returns false; done with the outcome of each sent message, and of a failed
// one after its first attempt.
func Run(c Notifier, log *zap.Logger, wanted func(Message) bool, done func(by string, o Outcome)) *Queue {
	return RunYielding(c, log, wanted, func(Message) bool { return false }, done)
}

// RunYielding is Run with two priorities: a message that yields is tried only while no other one is new or due for a retry.
// yields is called from the queue's goroutine whenever it chooses, so its answer may change while a message waits.
func RunYielding(c Notifier, log *zap.Logger, wanted, yields func(Message) bool, done func(by string, o Outcome)) *Queue {
	ctx, stop := context.WithCancel(context.Background())
	q := &Queue{
		notifier: c, log: log.Named(c.Name()), wanted: wanted, yields: yields, onOutcome: done, wake: make(chan struct{}, 1),
		direct: make(chan Message, maxDirect), ctx: ctx, stop: stop,
	}
	q.worker.Go(q.run)
	return q
}

// Start is Run for a caller who only knows whether an incident's alarm is open. Failed messages are retried while it is. If it
// ends before a message was sent, neither the alarm nor its end is sent.
func Start(c Notifier, log *zap.Logger, open func(incident string) bool, done func(by string, o Outcome)) *Queue {
	notified := map[[2]string]bool{} // by incident and person: the alarm was sent, or may have been
	wanted := func(m Message) bool {
		k := [2]string{m.Incident, m.Person}
		if m.Ended {
			return notified[k]
		}
		if !open(m.Incident) {
			return false
		}
		if m.To != "" { // loudspeakers are not notified of the end
			notified[k] = true
		}
		return true
	}
	return Run(c, log, wanted, func(by string, o Outcome) {
		if o.Ended && (o.Err == nil || errors.Is(o.Err, ErrPermanent)) {
			delete(notified, [2]string{o.Incident, o.Person})
		}
		done(by, o)
	})
}

func (q *Queue) Name() string { return q.notifier.Name() }

// Put queues a message without waiting. Errors: ErrFull.
func (q *Queue) Put(m Message) error {
	if m.Incident == "" {
		select {
		case q.direct <- m:
			return nil
		default:
			return ErrFull
		}
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	if len(q.waiting) >= maxWaiting {
		return ErrFull
	}
	q.waiting = append(q.waiting, m)
	select {
	case q.wake <- struct{}{}:
	default:
	}
	return nil
}

// Close cancels the attempt in progress, drops waiting messages, and closes the notifier.
func (q *Queue) Close() error {
	q.stop()
	q.worker.Wait()
	return q.notifier.Close()
}

// Waiting returns how many messages wait, including those to be retried.
func (q *Queue) Waiting() int {
	q.mu.Lock()
	defer q.mu.Unlock()
	return len(q.waiting) + len(q.direct) + len(q.retries)
}

// Untried returns how many messages of incidents wait for their first attempt.
func (q *Queue) Untried() int {
	q.mu.Lock()
	defer q.mu.Unlock()
	return len(q.waiting)
}

// UntriedWhere is Untried for the messages that match.
func (q *Queue) UntriedWhere(match func(Message) bool) (n int) {
	ready, untried := q.ready()
	for _, m := range ready[:untried] {
		if match(m) {
			n++
		}
	}
	return n
}

// AnyDue reports whether a message that matches is new or due for a retry.
func (q *Queue) AnyDue(match func(Message) bool) bool {
	ready, _ := q.ready()
	return slices.ContainsFunc(ready, match)
}

// Fault returns why the notifier does not work now, or nil.
func (q *Queue) Fault() error {
	if err := q.fault.Load(); err != nil {
		return *err
	}
	return nil
}

func (q *Queue) run() {
	q.check()
	for {
		a, ok := q.next()
		if !ok {
			return
		}
		if !q.stillWanted(a) {
			continue
		}
		err := q.try(&a)
		if q.ctx.Err() != nil {
			return
		}
		q.setFault(err)
		if err != nil && a.tries == 1 {
			q.log.Warn("notification failed; retrying while the alarm is open", zap.String("incident", a.Incident), zap.Int("wave", a.Wave), zap.Error(err))
		}
		if err == nil || a.tries == 1 || errors.Is(err, ErrPermanent) {
			q.onOutcome(q.Name(), Outcome{a.Message, err})
		}
		if err != nil && !errors.Is(err, ErrPermanent) && a.Incident != "" {
			q.retryLater(a, err)
		}
	}
}

// check tests the notifier's connection, if it can.
func (q *Queue) check() {
	c, can := q.notifier.(checker)
	if !can {
		return
	}
	ctx, cancel := context.WithTimeout(q.ctx, attemptTimeout)
	defer cancel()
	err := c.Check(ctx)
	if err != nil && q.ctx.Err() == nil && q.Fault() == nil {
		q.log.Warn("notifier check failed", zap.Error(err))
	}
	q.setFault(err)
}

// setFault stores a failure of the notifier itself for Fault. Permanent failures are about one message only.
func (q *Queue) setFault(err error) {
	if errors.Is(err, ErrPermanent) {
		return
	}
	if err == nil {
		q.fault.Store(nil)
		return
	}
	q.fault.Store(&err)
}

// next waits for a message: one of an incident, or else one of none. It returns false after Close.
func (q *Queue) next() (a attempt, ok bool) {
	for q.ctx.Err() == nil {
		if ready, untried := q.ready(); len(ready) > 0 {
			first := slices.IndexFunc(ready, func(m Message) bool { return !q.yields(m) })
			return q.take(max(first, 0), untried), true
		}
		wait := q.untilRetry()
		t := time.NewTimer(wait)
		select {
		case <-q.wake:
		case m := <-q.direct:
			t.Stop()
			return attempt{Message: m}, true
		case <-t.C:
			if wait == checkInterval {
				q.check()
			}
		case <-q.ctx.Done():
		}
		t.Stop()
	}
	return a, false
}

// ready returns the messages of incidents that can be tried now: so many new ones, and then the retries that are due.
func (q *Queue) ready() (all []Message, untried int) {
	q.mu.Lock()
	defer q.mu.Unlock()
	all, now := slices.Clone(q.waiting), time.Now()
	for _, a := range q.retries {
		if a.next.After(now) {
			break
		}
		all = append(all, a.Message)
	}
	return all, len(q.waiting)
}

// take removes a message by its index in what ready has returned. A new one replaces retries about the same alarm to the same
// person.
func (q *Queue) take(k, untried int) attempt {
	q.mu.Lock()
	defer q.mu.Unlock()
	if k >= untried {
		a := q.retries[k-untried]
		q.retries = slices.Delete(q.retries, k-untried, k-untried+1)
		return a
	}
	m := q.waiting[k]
	q.waiting = slices.Delete(q.waiting, k, k+1)
	q.retries = slices.DeleteFunc(q.retries, func(a attempt) bool {
		return a.Incident == m.Incident && a.Person == m.Person && (m.Ended || a.Key == m.Key)
	})
	return attempt{Message: m}
}

// untilRetry returns the time until the first retry is due, or checkInterval if there is none.
func (q *Queue) untilRetry() time.Duration {
	q.mu.Lock()
	defer q.mu.Unlock()
	if len(q.retries) == 0 {
		return checkInterval
	}
	return time.Until(q.retries[0].next)
}

// retryLater schedules a failed message.
func (q *Queue) retryLater(a attempt, err error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if len(q.retries) >= maxRetries {
		q.log.Warn("notification dropped: too many messages wait for a retry", zap.String("incident", a.Incident), zap.Int("wave", a.Wave))
		return
	}
	wait := retryAfter
	for n := 1; n < a.tries && wait < longestRetry; n++ {
		wait *= retryGrows
	}
	if waitErr := (*WaitError)(nil); errors.As(err, &waitErr) {
		wait = max(wait, waitErr.After)
	}
	a.next = time.Now().Add(min(wait, longestRetry))
	q.retries = append(q.retries, a)
	slices.SortStableFunc(q.retries, func(x, y attempt) int { return x.next.Compare(y.next) })
}

// stillWanted reports whether a message is still worth sending.
func (q *Queue) stillWanted(a attempt) bool {
	if a.Ended && a.tries > 0 && time.Since(a.first) >= endedWithin {
		return false
	}
	return a.Incident == "" || q.wanted(a.Message)
}

// try makes one attempt.
func (q *Queue) try(a *attempt) error {
	if a.tries++; a.tries == 1 {
		a.first = time.Now()
	}
	ctx, cancel := context.WithTimeout(q.ctx, attemptTimeout)
	defer cancel()
	return q.notifier.Notify(ctx, a.Message)
}
