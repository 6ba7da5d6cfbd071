package notify

import (
	"context"
	"fmt"
	"slices"

	"hivemesh/node/api"
	"hivemesh/node/notifiers"
)

// Why a call has ended without an answer. No queue tries it again.
var (
	// After errNoAnswer, the next wave may call the person by name.
	errNoAnswer = fmt.Errorf("%w: nobody picked up", notifiers.ErrPermanent)
	// After errGaveWay the ladder makes the call again, and the budget counts it once.
	errGaveWay = fmt.Errorf("%w: the call was put off", notifiers.ErrPermanent)
	// After errEnough the ladder makes the call again if too few are coming after all.
	errEnough = fmt.Errorf("%w: enough are coming", notifiers.ErrPermanent)
	// After errEndMissed the ladder calls again with the end.
	errEndMissed = fmt.Errorf("%w: the end was not heard", notifiers.ErrPermanent)
)

// ringing is a call in progress.
type ringing struct {
	notifiers.Message
	way      *way
	title    string // of the incident when the call began
	cancel   context.CancelFunc
	stopped  error // why the station has hung up
	answered bool  // by a key in this call
}

func (r *ringing) hangUp(why error) {
	if r.stopped == nil && !r.answered {
		r.stopped = why
		r.cancel()
	}
}

// beginCallLocked notes a call until endCall. Its context ends when the station hangs up.
func (n *Notifier) beginCallLocked(ctx context.Context, w *way, m notifiers.Message) (context.Context, *ringing) {
	r := &ringing{Message: m, way: w}
	ctx, r.cancel = context.WithCancel(ctx)
	if l := n.ladders[keyOf(m)]; l != nil {
		r.title = l.Title
	}
	n.ringing = append(n.ringing, r)
	return ctx, r
}

// endCall returns why the station has hung up, or nil.
func (n *Notifier) endCall(r *ringing) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	r.cancel()
	n.ringing = slices.DeleteFunc(n.ringing, func(other *ringing) bool { return other == r })
	return r.stopped
}

// callToLocked returns the call in progress to a number, or nil. A second one would only get the busy tone.
func (n *Notifier) callToLocked(number string) *ringing {
	for _, r := range n.ringing {
		if r.To == number {
			return r
		}
	}
	return nil
}

// hangUpLocked ends the calls whose summons no longer stands: the next person is waiting for the line.
func (n *Notifier) hangUpLocked() {
	for _, r := range n.ringing {
		if t := n.tryOfLocked(r.way, r.Message); t != nil && !n.cfg.Warnings.Wanted(t.Try, true) {
			r.hangUp(errNoAnswer)
		}
		l := n.ladders[keyOf(r.Message)]
		if l == nil || r.Ended || isPlace(l.Person) {
			continue
		}
		if why := n.whyStopLocked(r, l); why != nil {
			r.hangUp(why)
		}
	}
}

func (n *Notifier) whyStopLocked(r *ringing, l *ladder) error {
	i, known := n.bell.View.Shown(l.Incident)
	if !known || !l.OverAt.IsZero() || n.numberOf(l.Person) != r.To {
		return errNoAnswer
	}
	if n.bell.NoticeOf(i).Title() != r.title { // corrected or sealed
		return errGaveWay
	}
	a := n.alarms[i.MergeTarget(n.bell.View.Shown).ID]
	if a == nil {
		return nil
	}
	switch k := slices.IndexFunc(a.summoned, func(s summoned) bool { return s.who.Person == l.Person }); {
	case k < 0 && !a.Answers[l.Person].Event.IsZero():
		return errNoAnswer
	case k >= 0 && !a.summoned[k].wanted:
		return errEnough
	}
	return nil
}

// clearLinesLocked ends a warning's call for each one of an alarm that finds no free line, and then a limited source's for each
// one of a confirmed alarm.
func (n *Notifier) clearLinesLocked() {
	for _, w := range n.ways {
		if w.lines > 0 {
			n.clearLocked(w, func(notifiers.Message) bool { return true }, isWarning)
			n.clearLocked(w, n.goesFirstLocked, n.isLimitedLocked)
		}
	}
}

// clearLocked ends calls that give way, the latest first, until the waiting ones that go first have a line.
func (n *Notifier) clearLocked(w *way, goesFirst, givesWay func(notifiers.Message) bool) {
	if !w.queue.AnyDue(goesFirst) {
		return
	}
	calls := slices.DeleteFunc(slices.Clone(n.ringing), func(r *ringing) bool { return r.way != w || r.stopped != nil })
	lacking := max(w.queue.UntriedWhere(goesFirst), 1) + len(calls) - w.lines
	for _, r := range slices.Backward(calls) {
		if lacking > 0 && givesWay(r.Message) {
			r.hangUp(errGaveWay)
			lacking--
		}
	}
}

// isLimitedLocked reports whether a message is a limited source's.
func (n *Notifier) isLimitedLocked(m notifiers.Message) bool {
	l := n.ladders[keyOf(m)]
	return l != nil && n.payerOf(l).Limited()
}

// call rings a person by the modem, and takes the key that he presses as his answer.
func (n *Notifier) call(ctx context.Context, m notifiers.Message) error {
	defer n.tester.GiveWay()()
	n.mu.Lock()
	calling, r := n.beginCallLocked(ctx, n.way(api.ByCall), m)
	n.mu.Unlock()
	out, err := n.modem.Call(calling, m.To, m.Text)
	switch stopped := n.endCall(r); {
	case err != nil && stopped != nil:
		return stopped
	case err != nil:
		return fromModem(err)
	case !out.PickedUp:
		return errNoAnswer
	case out.Key != 0 && !m.Ended:
		n.onKey(ctx, keyOf(m), out.Key == '1')
	}
	return nil
}
