package notify

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/incident/presence"
	"hivemesh/node/internal/notify/phrases"
	"hivemesh/node/internal/notify/sipline"
	"hivemesh/node/internal/notify/warning"
	"hivemesh/node/notifiers"
)

// Package warning says whom to try. Its tries are messages of no incident, which a queue takes only while no alarm waits, and a
// call that is under way gives its line up to an alarm.

const (
	warningKey = "warning/"
	// queuedTries is how many tries wait in a queue, which must keep room for invitations.
	queuedTries = 2
	// platformTries is how many texts a webhook is given at once.
	platformTries = 20
)

// warningTry is a try that this station has on the record, until it has ended.
type warningTry struct {
	warning.Try
	way     *way
	message notifiers.Message
	handed  bool // to the queue
	started bool
}

func isWarning(m notifiers.Message) bool { return strings.HasPrefix(m.Key, warningKey) }

// warningWaysLocked returns what works now. A way whose daily budget is 0 is switched off, unless per_warning says otherwise.
func (n *Notifier) warningWaysLocked() (w presence.WarningWays) {
	budget := func(way string, own *int, usual int) uint32 {
		if perDay, _ := n.sizeOf(way); own == nil && perDay == 0 {
			return 0
		}
		return uint32(*cmp.Or(own, &usual))
	}
	set := &n.cfg.Settings
	if n.line != nil && n.line.Condition().Usable {
		w.Lines, w.LineCalls = uint16(n.line.lines), budget(byLine, set.SIP.PerWarning, config.DefaultLineCallsPerWarning)
	}
	if n.modem != nil && n.modem.Fault() == nil {
		w.Texts, w.ModemCalls = budget(api.BySMS, set.PerWarning, config.DefaultPerWarning), budget(api.ByCall, set.PerWarning, config.DefaultPerWarning)
	}
	if n.bell.Self.Kind.Trusted() && n.worksLocked(api.ByWebhook) {
		w.Texts, w.Platform = budget(api.ByWebhook, set.PerWarning, config.DefaultPerWarning), true
	}
	return w
}

// RoomFor implements warning.Ways. The line takes a second try for each line, so that none is idle between two events.
func (n *Notifier) RoomFor(way string, t alerts.WarningTerms) int {
	n.mu.Lock()
	defer n.mu.Unlock()
	w, room := n.way(way), 1
	switch {
	case way == api.BySMS && n.warningWaysLocked().Platform:
		room = platformTries
	case w == nil, way == byLine && n.cfg.Voice.LacksForWarning(t) != nil:
		return 0
	case way == byLine:
		room = 2 * w.lines
	case way == api.BySMS:
		room = queuedTries
	}
	for _, t := range n.tries {
		if t.Way == way {
			room--
		}
	}
	return room
}

// Warn implements warning.Ways.
func (n *Notifier) Warn(tries []warning.Try) {
	n.mu.Lock()
	defer n.mu.Unlock()
	ways := n.warningWaysLocked()
	for _, t := range tries {
		w, text := n.way(t.Way), ""
		// Only a modem's text can be answered, so it sends the repeats.
		if t.Way == api.BySMS && (w == nil || ways.Platform && (t.Number == 1 || n.modem.Fault() != nil)) {
			w = n.way(api.ByWebhook)
		}
		switch {
		case t.Ended:
			text = t.Text
		case w.name == api.BySMS && t.ForTownship:
			text = t.Text + "请回复“收到”。" + t.Link
		case w.name == api.ByCall && t.ForTownship:
			text = spoken.Replace(t.Text) + "收到请按1。"
		case w.name == api.BySMS:
			text = t.Text + "请回复“收到”，不在村里回“不在”。" + t.Link
		case w.name == api.ByWebhook && t.Township != "":
			text = t.Text + "请打开巡防页面答复，或打给乡镇" + t.Township + "。" + t.Link
		case w.name == api.ByWebhook:
			text = t.Text + openPage + t.Link
		case w.name == api.ByCall:
			text = spoken.Replace(t.Text) + "收到请按1，不在村里请按2。"
		}
		m := notifiers.Message{
			To: n.addressOf(t.Person, w), Person: string(t.Person), Text: text, Ended: t.Ended,
			Key: fmt.Sprint(warningKey, t.Warning, "/", t.Version, "/", t.Number),
		}
		n.tries = append(n.tries, &warningTry{Try: t, way: w, message: m})
	}
	n.handTriesLocked()
}

// handTriesLocked keeps the queues supplied.
func (n *Notifier) handTriesLocked() {
	waiting := map[*way]int{}
	for _, t := range n.tries {
		if !t.handed && waiting[t.way] < queuedTries {
			t.handed = t.way.queue.Put(t.message) == nil
		}
		if !t.started {
			waiting[t.way]++
		}
	}
}

func (n *Notifier) tryOfLocked(w *way, m notifiers.Message) *warningTry {
	for _, t := range n.tries {
		if t.way == w && t.message == m {
			return t
		}
	}
	return nil
}

// startTryLocked returns the try that a queue has chosen, or nil if it is of no use any more.
func (n *Notifier) startTryLocked(w *way, m notifiers.Message) *warningTry {
	t := n.tryOfLocked(w, m)
	t.started = true
	n.handTriesLocked()
	inCall := w.lines > 0 && n.callToLocked(m.To) != nil
	if inCall || w.name == byLine && !n.line.Condition().Usable || !n.cfg.Warnings.Wanted(t.Try, false) {
		n.endTryLocked(t, warning.PutOff)
		return nil
	}
	return t
}

func (n *Notifier) endTryLocked(t *warningTry, result warning.Result) {
	n.tries = slices.DeleteFunc(n.tries, func(other *warningTry) bool { return other == t })
	n.cfg.Warnings.Done(t.Try, result)
}

func (n *Notifier) endTry(t *warningTry, result warning.Result) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.endTryLocked(t, result)
}

// warningsThrough passes a way's tries of warnings on, and notes how they went. The line does that itself.
type warningsThrough struct {
	notifiers.Notifier
	n   *Notifier
	way *way
}

func (s warningsThrough) Notify(ctx context.Context, m notifiers.Message) (err error) {
	if !isWarning(m) {
		return s.Notifier.Notify(ctx, m)
	}
	n, result := s.n, warning.Sent
	n.mu.Lock()
	t := n.startTryLocked(s.way, m)
	n.mu.Unlock()
	switch {
	case t == nil:
		return errGaveWay
	case t.Way == api.ByCall:
		result, err = n.warnByModem(ctx, t)
	case t.Way == byLoudspeaker:
		err = n.speaker.Play(ctx, n.cfg.Voice.ForWarning(t.Terms)...)
	default:
		err = s.Notifier.Notify(ctx, m)
	}
	if err != nil {
		result = warning.Failed
	}
	n.endTry(t, result)
	return err
}

func (n *Notifier) warnByModem(ctx context.Context, t *warningTry) (warning.Result, error) {
	defer n.tester.GiveWay()()
	n.mu.Lock()
	calling, r := n.beginCallLocked(ctx, t.way, t.message)
	n.mu.Unlock()
	out, err := n.modem.Call(calling, r.To, r.Text)
	switch stopped := n.endCall(r); {
	case out.Key != 0 && n.answerWarning(ctx, t.Try, out.Key == '1', api.ByCall) == nil:
		return warning.Sent, nil
	case stopped != nil:
		return warning.PutOff, nil
	case out.PickedUp:
		return warning.NoKey, nil
	}
	return warning.NoAnswer, fromModem(err)
}

var lineResults = map[sipline.State]warning.Result{
	sipline.Busy: warning.Busy, sipline.WrongNumber: warning.WrongNumber, sipline.PickedUp: warning.NoKey, sipline.HeardOut: warning.NoKey,
	sipline.KeyPressed: warning.Sent,
}

func (n *Notifier) warnByLine(ctx context.Context, t *warningTry, r *ringing) {
	defer n.lineTester.GiveWay()()
	state, err := n.line.Call(ctx, r.To, n.warningSpeech(t.Try, func() {
		n.mu.Lock()
		defer n.mu.Unlock()
		r.answered = true
	}))
	switch stopped := n.endCall(r); {
	case state != sipline.KeyPressed && (stopped != nil || n.line.ctx.Err() != nil):
		n.endTry(t, warning.PutOff)
	case state != sipline.KeyPressed && err != nil:
		n.endTry(t, warning.Failed)
	default:
		n.endTry(t, cmp.Or(lineResults[state], warning.NoAnswer))
	}
}

func (n *Notifier) warningSpeech(t warning.Try, beforeAnswer func()) sipline.Speech {
	return sipline.Speech{Say: n.cfg.Voice.SayWarning(t.Terms, t.ForTownship), OnKey: func(here bool) []int16 {
		beforeAnswer()
		if n.answerWarning(n.line.ctx, t, here, api.ByCall) != nil {
			return nil
		}
		return n.cfg.Voice.SayWord(phrases.WarningNoted)
	}}
}

func (n *Notifier) answerWarning(ctx context.Context, t warning.Try, here bool, way string) error {
	err := n.cfg.Warnings.AnswerByPhone(ctx, t.Person, t.Warning, t.Version, here, way)
	if err != nil {
		n.log.Warn("answer to a warning not kept", zap.String("warning", t.Warning), zap.Error(err))
	}
	return err
}
