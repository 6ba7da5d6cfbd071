package notify

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/notify/bell"
	"hivemesh/node/internal/notify/phrases"
	"hivemesh/node/internal/notify/sipline"
	"hivemesh/node/notifiers"
)

const (
	// redialAfter is how long the line leaves a call to the modem before it tries again.
	redialAfter = 15 * time.Second
	// endCalls is how often the line calls with the end until it is heard out: he may have no other way to learn of it.
	endCalls      = 3
	endAgainAfter = 90 * time.Second
)

// Dialler is a sipline.Line. Sockets cannot run in virtual time.
type Dialler interface {
	Call(ctx context.Context, to string, s sipline.Speech) (sipline.State, error)
	Condition() sipline.Condition
	Close() error
}

// line is the way that makes many calls at once.
type line struct {
	Dialler
	*way
	ctx     context.Context
	stop    context.CancelFunc
	ended   chan struct{} // one for each call that has ended
	inUse   int           // calls begun, less those read from ended; for the queue's goroutine only
	running sync.WaitGroup
}

func (n *Notifier) openLine(cfg sipline.Config) {
	w := &way{name: byLine, ahead: cfg.Lines, lines: cfg.Lines}
	n.line = &line{way: w, ended: make(chan struct{}, cfg.Lines)}
	n.line.ctx, n.line.stop = context.WithCancel(context.Background())
	cfg.Log, cfg.OnCall = n.log.Named(byLine), n.onLineCall
	if n.cfg.OpenLine != nil {
		n.line.Dialler = n.cfg.OpenLine(cfg)
	} else {
		n.line.Dialler = sipline.Open(cfg)
	}
	// The queue only keeps the order. Calls outlast its attempts, so dial asks what is wanted and reports what is done.
	always := func(notifiers.Message) bool { return true }
	w.queue = notifiers.RunYielding(sender{byLine, n.dial}, n.log, always, n.yields, func(string, notifiers.Outcome) {})
	n.ways = append(n.ways, w)
}

func (l *line) close() error {
	l.stop()
	err := l.Close()
	l.running.Wait()
	return err
}

// lineSays reports whether the line could make a call now, whatever its budget.
func (n *Notifier) lineSays(c phrases.Call) bool {
	return n.line != nil && n.line.Condition().Usable && n.cfg.Voice.CanSay(c)
}

// servesCellOf reports whether this station has a line and follows an incident's record. Of another cell's alarm it does not
// learn who has answered, so it could not stop calling.
func (n *Notifier) servesCellOf(i *alerts.Incident) bool {
	return n.line != nil && slices.Contains(n.cfg.Peer.Cells(), i.Cell)
}

// lineCallsForLocked reports whether the line can take the summonses of an incident.
func (n *Notifier) lineCallsForLocked(i *alerts.Incident) bool {
	return n.servesCellOf(i) && n.lineSays(phrases.Call{Drill: i.Raised.Drill, Then: phrases.Keys}) && n.withinBudgetLocked(byLine, true)
}

// lineFailed reports whether a ladder's call by the line has just failed. l may be nil.
func (l *ladder) lineFailed() bool {
	return l != nil && l.Steps[api.ByCall] != nil && time.Now().Before(l.Steps[api.ByCall].redialAt)
}

// dialledFor reports whether the line has called for a summons. l may be nil.
func (l *ladder) dialledFor(s alerts.Summons) bool {
	return l != nil && l.Steps[api.ByCall] != nil && slices.Contains(l.Steps[api.ByCall].Dialled, bell.Key(s))
}

// dial begins a call, and returns when a line is free: the queue then chooses the next one as late as it can.
func (n *Notifier) dial(ctx context.Context, m notifiers.Message) error {
	l := n.line
	call := n.beginDial(m)
	if call == nil {
		n.done(l.way, notifiers.Outcome{Message: m, Err: errGaveWay})
		return nil
	}
	l.running.Go(func() {
		call()
		select {
		case l.ended <- struct{}{}:
		case <-l.ctx.Done():
		}
	})
	for l.inUse++; l.inUse >= l.lines; l.inUse-- {
		select {
		case <-l.ended:
		case <-ctx.Done():
			return nil
		}
	}
	return nil
}

// beginDial returns what makes a call, or nil if it is not to be made now.
func (n *Notifier) beginDial(m notifiers.Message) func() {
	l := n.line
	n.mu.Lock()
	defer n.mu.Unlock()
	if isWarning(m) {
		t := n.startTryLocked(l.way, m)
		if t == nil {
			return nil
		}
		calling, r := n.beginCallLocked(l.ctx, l.way, m)
		return func() { n.warnByLine(calling, t, r) }
	}
	if n.callToLocked(m.To) != nil || !l.Condition().Usable || !n.wantedLocked(l.way, m) {
		return nil
	}
	if st := n.ladders[keyOf(m)].step(api.ByCall); !m.Ended && !slices.Contains(st.Dialled, st.Summons) {
		st.Dialled = append(st.Dialled, st.Summons)
	}
	calling, r := n.beginCallLocked(l.ctx, l.way, m)
	return func() { n.done(l.way, notifiers.Outcome{Message: m, Err: n.callByLine(calling, r)}) }
}

var errSpeechless = errors.New("the recordings cannot be read")

// callByLine makes a call, and tells the desk how it goes.
func (n *Notifier) callByLine(ctx context.Context, r *ringing) error {
	defer n.lineTester.GiveWay()()
	k := keyOf(r.Message)
	state, err := sipline.NoAnswer, errSpeechless
	if speech := n.speechOf(r); len(speech.Say) > 0 {
		state, err = n.line.Call(ctx, r.To, speech)
	}
	stopped := n.endCall(r)
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.ladders[k] == nil {
		return nil
	}
	endMissed := r.Ended && stopped == nil && state != sipline.HeardOut
	switch st := n.ladders[k].step(api.ByCall); {
	case state == sipline.KeyPressed:
		return nil
	case n.line.ctx.Err() != nil:
		return errGaveWay // it is made after the restart
	case err != nil:
		st.redialAt = time.Now().Add(redialAfter)
		n.reportCallLocked(k, r.Wave, api.BellFailed)
		return errGaveWay
	case endMissed && st.endsMissed+1 < endCalls:
		st.endsMissed, st.redialAt = st.endsMissed+1, time.Now().Add(endAgainAfter)
		return errEndMissed
	case stopped != nil && (state == sipline.NoAnswer || state == sipline.PickedUp):
		n.reportCallLocked(k, r.Wave, api.BellStopped)
		return stopped
	case state == sipline.PickedUp:
		n.reportCallLocked(k, r.Wave, api.BellHungUp)
		return nil
	default:
		n.reportCallLocked(k, r.Wave, callSteps[state])
		return stopped
	}
}

// callSteps are the states of a call as the desk reads them. One that was only picked up has no word, as with a modem.
var callSteps = map[sipline.State]string{
	sipline.Ringing: api.BellRinging, sipline.Busy: api.BellBusy, sipline.NoAnswer: api.BellNoAnswer,
	sipline.WrongNumber: api.BellWrongNumber, sipline.HeardOut: api.BellHeardOut,
}

func (n *Notifier) reportCall(k ladderKey, wave int, step string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.reportCallLocked(k, wave, step)
}

func (n *Notifier) reportCallLocked(k ladderKey, wave int, step string) {
	if wave == 0 || n.ladders[k] == nil {
		return
	}
	st := n.ladders[k].step(api.ByCall)
	row := api.DeliveryUpdate{Person: k.Person, Wave: wave, Rung: alerts.DeliveryUnreachable, At: time.Now(), Notifier: api.ByCall, Reason: step}
	switch step {
	case "", api.BellHungUp, api.BellHeardOut, api.BellKeyPressed:
		st.pickedUpIn = wave
	}
	if st.pickedUpIn == wave { // a row never goes back, so what follows a pick-up must keep its state
		row.Rung = alerts.DeliverySent
	}
	n.cfg.Presence.ReportDelivery(k.Incident, []api.DeliveryUpdate{row})
}
