package notify

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"go.uber.org/zap"

	"hivemesh/node/internal/notify/sipline"
	"hivemesh/node/internal/notify/warning"
	"hivemesh/node/notifiers"
)

// The exchange stands between all that want to reach somebody and all ways. At each tick they say anew who is owed which message,
// and how urgently. The exchange alone decides what goes next, what waits for an allowance, and which call is hung up for another.

// rank is a message's place in the queue of its way.
type rank int

const (
	confirmed      rank = iota // a confirmed alarm's first people
	followUp                   // its corrections, and the text of its end to somebody who is on his way
	unconfirmed                // another alarm's first people
	awaited                    // the other texts that follow an alarm, and codes for which somebody is waiting
	firstOfVillage             // of a warning
	closing                    // the call that says that it is over
	further                    // an alarm's further people take turns with
	repeat                     // a warning's other tries
	warningEnd
)

// hangsUp reports whether a call of this rank may end a lower one.
func (r rank) hangsUp() bool { return r <= unconfirmed }

func (r rank) warns() bool { return r == firstOfVillage || r >= repeat }

const (
	// retryAfter is the wait after a first failure; it grows fourfold up to longestRetry. A modem needs half a minute after a
	// power cut.
	retryAfter   = 2 * time.Second
	longestRetry = 5 * time.Minute
	// sendWithin limits one attempt: the longest text in a slow network, or the longest call on a full trunk.
	sendWithin = 6 * time.Minute
)

// Why the station has hung up.
var (
	errOver    = errors.New("its reason has gone")
	errEnough  = errors.New("enough are coming")
	errGaveWay = errors.New("it was put off") // it costs nothing, and is owed again
)

// owedKey names a message from tick to tick.
type owedKey struct {
	ladderKey
	step string
	what string
}

// owed is a message that somebody should get now. Its functions are called with the lock, those of its content without.
type owed struct {
	content
	key  owedKey
	rank rank
	cost cost

	// keep is for a message that is said only once: it stays in the queue while keep is true.
	keep func() bool
	// begin may complete the content. review is asked at each tick of a call, and returns why to hang up. All three may be nil.
	begin  func()
	review func() error
	done   func(outcome)
}

// content is what a message says, by whichever way it takes.
type content struct {
	notifiers.Message
	speech func(context.Context) sipline.Speech // for a line; the context's cause is why the station has hung up
	onKey  func(one bool)                       // for a modem's call; may be nil
	sounds func() [][]byte                      // for a loudspeaker
}

// outcome is how a message went. At most one of the errors is set.
type outcome struct {
	state   sipline.State // of a call
	stopped error
	failed  error
}

// again reports whether a failure may pass.
func (o outcome) again() bool { return o.failed != nil && !errors.Is(o.failed, notifiers.ErrPermanent) }

// sending is a message under way.
type sending struct {
	*owed
	way    *way
	cancel context.CancelCauseFunc
	// after and dialled keep the calls of a line in their order, since its pace makes them wait for each other.
	after, dialled chan struct{}
	stopped        error
	pickedUp       bool
	answered       bool // by a key: it is left to end by itself
}

func (s *sending) hangUp(why error) {
	if s.stopped == nil && !s.answered {
		s.stopped = why
		s.cancel(why)
	}
}

// mayStop reports whether it is a call, or a warning on the loudspeaker, which may take over a minute.
func (s *sending) mayStop() bool { return s.way.calls || s.way.name == byLoudspeaker && s.rank.warns() }

func (s *sending) givesWayTo(o *owed) bool { return s.mayStop() && s.rank > o.rank && !s.answered }

// retry is when a message that has failed may be tried again.
type retry struct {
	wait time.Duration
	at   time.Time
}

// oweLocked queues a message. One that is said only once replaces an unsent one of the same key.
func (n *Notifier) oweLocked(w *way, o *owed) {
	if o.keep != nil {
		w.queue = slices.DeleteFunc(w.queue, func(old *owed) bool { return old.key == o.key })
	} else if n.isSendingLocked(o.key) {
		return
	}
	w.queue = append(w.queue, o)
}

func (n *Notifier) isSendingLocked(k owedKey) bool {
	return slices.ContainsFunc(n.sending, func(s *sending) bool { return s.key == k })
}

// clearQueuesLocked begins a tick: only what is kept stays.
func (n *Notifier) clearQueuesLocked() {
	n.outdated = false
	for _, w := range n.ways {
		retries := map[owedKey]retry{}
		w.queue = slices.DeleteFunc(w.queue, func(o *owed) bool {
			if r, has := w.retries[o.key]; has {
				retries[o.key] = r
			}
			dropped := o.keep != nil && !o.keep()
			if dropped && o.done != nil {
				o.done(outcome{stopped: errGaveWay})
			}
			return dropped || o.keep == nil
		})
		for k, r := range w.retries {
			if time.Now().Before(r.at) || n.isSendingLocked(k) {
				retries[k] = r
			}
		}
		w.retries = retries
	}
}

// reviewCallsLocked ends the calls whose reason has gone: the next person is waiting for the line.
func (n *Notifier) reviewCallsLocked() {
	for _, s := range n.sending {
		if s.mayStop() && s.review != nil {
			if why := s.review(); why != nil {
				s.hangUp(why)
			}
		}
	}
}

// serveLocked fills every way.
func (n *Notifier) serveLocked() {
	for _, w := range n.ways {
		if n.ctx.Err() != nil || len(w.queue) == 0 || !n.usable(w) {
			continue
		}
		for n.countLocked(w, func(*sending) bool { return true }) < w.lines {
			o := n.nextLocked(w)
			if o == nil {
				break
			}
			n.startLocked(w, o)
		}
		if (w.calls || w.name == byLoudspeaker) && !n.outdated {
			n.makeRoomLocked(w)
		}
	}
}

func (n *Notifier) countLocked(w *way, match func(*sending) bool) (count int) {
	for _, s := range n.sending {
		if s.way == w && match(s) {
			count++
		}
	}
	return count
}

// nextLocked returns the most urgent message that can go now, or nil.
func (n *Notifier) nextLocked(w *way) (next *owed) {
	place := func(o *owed) rank {
		if o.rank == further && w.repeatsTurn {
			return warningEnd
		}
		return o.rank
	}
	mayWarn := n.countLocked(w, func(s *sending) bool { return s.rank.warns() }) < warning.LinesOf(w.lines)
	for _, o := range w.queue {
		sooner := next == nil || cmp.Or(cmp.Compare(place(o), place(next)), cmp.Compare(o.rank, next.rank)) < 0
		if sooner && (mayWarn || !o.rank.warns()) && (!w.calls || n.callToLocked(o.To) == nil) && n.mayGoLocked(w, o) {
			next = o
		}
	}
	if next != nil && next.keep == nil && w.calls && n.outdated {
		return nil
	}
	return next
}

func (n *Notifier) mayGoLocked(w *way, o *owed) bool {
	return !time.Now().Before(w.retries[o.key].at) && !w.pausesFor(o.cost) && n.heldLocked(w, o.cost) == "" && (o.keep == nil || o.keep())
}

// callToLocked returns the call in progress to a number, or nil. A second one would only get the busy tone.
func (n *Notifier) callToLocked(number string) *sending {
	for _, s := range n.sending {
		if s.way.calls && s.To == number {
			return s
		}
	}
	return nil
}

// makeRoomLocked hangs up for an alarm's first calls that lack only a line, or their person's telephone.
func (n *Notifier) makeRoomLocked(w *way) {
	waiting := slices.DeleteFunc(slices.Clone(w.queue), func(o *owed) bool { return !o.rank.hangsUp() })
	slices.SortStableFunc(waiting, func(a, b *owed) int { return cmp.Compare(a.rank, b.rank) })
	spare := w.lines - n.countLocked(w, func(s *sending) bool { return s.stopped == nil })
	served := map[string]bool{}
	for _, o := range waiting {
		his := n.callToLocked(o.To)
		if served[o.To] || his != nil && his.stopped == nil && !his.givesWayTo(o) || !n.mayGoLocked(w, o) {
			continue
		}
		switch other := n.leastUrgentLocked(w); {
		case his != nil && his.way == w && his.stopped == nil: // it frees its own line
		case spare > 0:
			spare--
		case other != nil && other.givesWayTo(o):
			other.hangUp(errGaveWay)
		default:
			continue
		}
		if served[o.To] = true; his != nil {
			his.hangUp(errGaveWay)
		}
		n.spendLocked(w, o.cost) // until the end of this look: the allowance may not last for the next one too
		defer n.refundLocked(w, o.cost)
	}
}

// leastUrgentLocked returns the call to end first, or nil: of the lowest rank the latest, and one that still rings if there is any.
func (n *Notifier) leastUrgentLocked(w *way) (least *sending) {
	for _, s := range n.sending {
		if s.way != w || s.stopped != nil || s.answered {
			continue
		}
		if least == nil || cmp.Or(cmp.Compare(s.rank, least.rank), trueFirst(s.pickedUp, least.pickedUp)) >= 0 {
			least = s
		}
	}
	return least
}

func (n *Notifier) startLocked(w *way, o *owed) {
	w.queue = slices.DeleteFunc(w.queue, func(other *owed) bool { return other == o })
	if o.rank == further || o.rank == repeat {
		w.repeatsTurn = o.rank == further
	}
	if o.cost.source.Limited() {
		w.limitedAt = time.Now()
	}
	if n.spendLocked(w, o.cost); o.begin != nil {
		o.begin()
	}
	ctx, cancel := context.WithCancelCause(n.ctx)
	s := &sending{owed: o, way: w, cancel: cancel, after: w.dialled, dialled: make(chan struct{})}
	w.dialled = s.dialled
	n.sending = append(n.sending, s)
	n.running.Go(func() {
		defer cancel(nil)
		ctx, stop := context.WithTimeout(ctx, sendWithin)
		defer stop()
		state, err := w.send(ctx, s)
		n.mu.Lock()
		defer n.mu.Unlock()
		n.finishLocked(s, state, err)
		n.serveLocked()
	})
}

func (n *Notifier) finishLocked(s *sending, state sipline.State, err error) {
	n.sending = slices.DeleteFunc(n.sending, func(other *sending) bool { return other == s })
	out := outcome{state: state}
	switch {
	case state == sipline.KeyPressed:
		n.outdated = n.outdated || s.keep == nil
	case n.ctx.Err() != nil && (err != nil || s.way.calls):
		out.stopped = errGaveWay // it is sent after the restart
	case s.stopped != nil:
		out.stopped = s.stopped
	default:
		out.failed = err
	}
	if out.again() || errors.Is(out.stopped, errGaveWay) {
		n.refundLocked(s.way, s.cost)
	}
	if out.stopped == nil && s.way.name != byLine { // a line knows its own condition
		n.noteHealthLocked(s, out)
	}
	if s.done != nil {
		s.done(out)
	}
}

// noteHealthLocked notes whether a way works, and when a message that has failed may go again.
func (n *Notifier) noteHealthLocked(s *sending, out outcome) {
	w, last := s.way, s.way.retries[s.key]
	delete(w.retries, s.key)
	if out.failed != nil && last.wait == 0 {
		n.log.Warn("notification failed", zap.String("way", w.name), zap.String("incident", s.Incident), zap.Int("wave", s.Wave), zap.Error(out.failed))
	}
	if !out.again() {
		if w.failedAt = (time.Time{}); out.failed == nil {
			w.fault.Store(nil)
		}
		return
	}
	w.failedAt = time.Now()
	w.fault.Store(&out.failed)
	wait := max(4*last.wait, retryAfter)
	if asked, is := errors.AsType[*notifiers.WaitError](out.failed); is {
		wait = max(wait, asked.After)
	}
	wait = min(wait, longestRetry)
	w.retries[s.key] = retry{wait, time.Now().Add(wait)}
}
