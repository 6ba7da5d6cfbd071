package notify

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"go.uber.org/zap"

	"hivemesh/node/api"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/incident/presence"
	"hivemesh/node/internal/notify/phrases"
	"hivemesh/node/internal/notify/sipline"
	"hivemesh/node/internal/notify/warning"
	"hivemesh/node/notifiers"
)

// Package warning says whom to try, and puts each try on the record before it is made. So the queues hold only a few ahead, and
// give one back that they cannot make soon: another station may.

const (
	// triesAhead is how many tries a line or a modem's texts hold for each one at once, so that none idles between two events.
	triesAhead = 2
	// platformTries is how many texts a webhook is given at once.
	platformTries = 20
	tryKeptFor    = time.Minute
)

// warningWaysLocked returns what works now. A way whose daily budget is 0 is switched off, unless per_warning says otherwise.
func (n *Notifier) warningWaysLocked() (w presence.WarningWays) {
	budget := func(way string, own *int, usual int) uint32 {
		if perDay, _ := n.sizeOf(way); own == nil && perDay == 0 {
			return 0
		}
		return uint32(*cmp.Or(own, &usual))
	}
	set := n.cfg.InForce()
	if n.line != nil && n.line.Condition().Usable {
		w.Lines, w.LineCalls = uint16(n.way(byLine).lines), budget(byLine, set.SIP.PerWarning, config.DefaultLineCallsPerWarning)
	}
	if n.modem != nil && n.modem.Fault() == nil {
		w.Texts, w.ModemCalls = budget(api.BySMS, set.PerWarning, config.DefaultPerWarning), budget(api.ByCall, set.PerWarning, config.DefaultPerWarning)
		for k := range w.Card {
			w.Card[k] = uint32(n.cardLeftLocked(sparePercent, time.Duration(k)*presence.CardStep))
		}
		w.CardDay = uint32(n.cardDayLocked(sparePercent, 0))
		if w.Card[warning.TextWithin/presence.CardStep] == 0 {
			w.Texts, w.CardDay = 0, min(w.CardDay, w.Texts)
		}
	}
	if n.bell.Self.Kind.Trusted() && n.worksLocked(api.ByWebhook) {
		w.Texts, w.Platform = budget(api.ByWebhook, set.PerWarning, config.DefaultPerWarning), true
	}
	return w
}

// RoomFor implements warning.Ways.
func (n *Notifier) RoomFor(like warning.Try) int {
	plays := like.Way == byLine || like.Way == warning.ByLoudspeaker && like.Answered
	if like.Way == byLine && n.line == nil || plays && !n.cfg.Voice.CanSayWarning(n.wordsOf(like)) { // it may read the disk
		return 0
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	way, first := like.Way, like.First
	w, room := n.way(way), 1
	switch {
	case way == api.BySMS && n.warningWaysLocked().Platform:
		return platformTries - n.triesLocked(n.way(api.ByWebhook), first) - n.triesLocked(w, first)
	case w == nil:
		return 0
	case way == byLine:
		room = triesAhead * warning.LinesOf(w.lines)
	case way == api.BySMS:
		room = min(triesAhead, n.cardLeftLocked(sparePercent, 0))
	}
	return room - n.triesLocked(w, first)
}

// triesLocked returns how many tries a way is making or has ahead of a new one. w may be nil.
func (n *Notifier) triesLocked(w *way, first bool) int {
	if w == nil {
		return 0
	}
	count := n.countLocked(w, func(s *sending) bool { return s.rank.warns() })
	for _, o := range w.queue {
		if o.rank == firstOfVillage || o.rank.warns() && !first {
			count++
		}
	}
	return count
}

// Warn implements warning.Ways.
func (n *Notifier) Warn(tries []warning.Try) {
	n.mu.Lock()
	defer n.mu.Unlock()
	platform := n.warningWaysLocked().Platform
	for _, t := range tries {
		w := n.way(t.Way)
		// Only a modem's text can be answered, so it sends the repeats.
		if t.Way == api.BySMS && (w == nil || platform && (t.Number == 1 || n.modem.Fault() != nil || n.heldLocked(w, cost{}) != "")) {
			w = n.way(api.ByWebhook)
		}
		n.oweLocked(w, n.tryBy(w, t))
	}
	n.serveLocked()
}

// tryBy returns a try as it is owed by a way.
func (n *Notifier) tryBy(w *way, t warning.Try) *owed {
	room, since := n.cfg.Warnings, time.Now()
	o := &owed{key: owedKey{ladderKey{Person: t.Person}, w.step(), t.Name()}, rank: repeat}
	if t.Ended {
		o.rank = warningEnd
	} else if t.First {
		o.rank = firstOfVillage
	}
	o.Message = notifiers.Message{
		To: n.addressOf(t.Person, w), Person: string(t.Person), Text: tryText(w.name, t), Ended: t.Ended,
		Key: fmt.Sprint("warning/", t.Warning, "/", t.Version, "/", t.Number),
	}
	hasOrder := false
	o.speech = func(context.Context) sipline.Speech {
		said := n.warningSpeech(t)
		hasOrder = said.Whole > 0
		return said
	}
	if !t.Ended {
		o.onKey = func(here bool) { _ = n.answerWarning(n.ctx, t, here, api.ByCall) } // it is logged, and he is called again
	}
	o.sounds = func() (sounds [][]byte) {
		sounds, hasOrder = n.cfg.Voice.ForWarning(n.wordsOf(t))
		return sounds
	}
	o.keep = func() bool { return time.Since(since) < tryKeptFor && n.usable(w) && room.Wanted(t, false) }
	o.review = func() error {
		if !room.Wanted(t, true) {
			return errOver
		}
		return nil
	}
	o.done = func(out outcome) { room.Done(t, n.resultOf(w, out, t.Ended, hasOrder)) }
	return o
}

// tryText adds how to answer.
func tryText(way string, t warning.Try) string {
	switch {
	case way == api.ByCall && (t.Ended || t.Answered):
		return spoken.Replace(t.Text)
	case t.Ended:
		return t.Text
	case t.Answered:
		return t.Text + t.Link
	case way == api.BySMS && t.ForTownship:
		return t.Text + "请回复“收到”。" + t.Link
	case way == api.ByCall && t.ForTownship:
		return spoken.Replace(t.Text) + "收到请按1。"
	case way == api.BySMS:
		return t.Text + "请回复“收到”，不在村里回“不在”。" + t.Link
	case way == api.ByWebhook && t.Township != "":
		return t.Text + "请打开巡防页面答复，或打给乡镇" + t.Township + "。" + t.Link
	case way == api.ByWebhook:
		return t.Text + openPage + t.Link
	}
	return spoken.Replace(t.Text) + "收到请按1，不在村里请按2。"
}

var callResults = map[sipline.State]warning.Result{
	sipline.Busy: warning.Busy, sipline.WrongNumber: warning.WrongNumber, sipline.PickedUp: warning.NoKey, sipline.HeardOut: warning.NoKey,
	sipline.KeyPressed: warning.Sent,
}

// resultOf does not hold it against a person that the line has gone down during his call.
func (n *Notifier) resultOf(w *way, out outcome, ended, hasOrder bool) warning.Result {
	switch heard := out.state == sipline.HeardOut || out.state == sipline.KeyPressed; {
	case heard && ended:
		return warning.Sent
	case heard && hasOrder:
		return warning.Heard
	case out.stopped != nil, out.failed != nil && !n.usable(w):
		return warning.PutOff
	case out.failed != nil:
		return warning.Failed
	case w.calls:
		return cmp.Or(callResults[out.state], warning.NoAnswer)
	case hasOrder:
		return warning.Heard
	}
	return warning.Sent
}

func (n *Notifier) wordsOf(t warning.Try) phrases.Warning {
	order := func() []byte {
		if t.Ended || t.Voice.SHA256.IsZero() {
			return nil
		}
		return n.cfg.Recording(n.ctx, t.Voice)
	}
	return phrases.Warning{Terms: t.Terms, Holds: t.Holds, Order: order, Changed: t.Changed, Ended: t.Ended, ForTownship: t.ForTownship, Answered: t.Answered}
}

func (n *Notifier) warningSpeech(t warning.Try) sipline.Speech {
	sound, orderEnd, afterKey := n.cfg.Voice.SayWarning(n.wordsOf(t))
	if t.Ended { // a key pressed out of habit must not cut off what still holds
		return sipline.Speech{Say: sound, Whole: len(sound)}
	}
	way := api.ByCall
	if orderEnd > 0 {
		way = warning.ByVoice
	}
	return sipline.Speech{Say: sound, Whole: orderEnd, OnKey: func(here bool) []int16 {
		if n.answerWarning(n.ctx, t, here, way) != nil {
			return nil
		}
		return afterKey
	}}
}

func (n *Notifier) answerWarning(ctx context.Context, t warning.Try, here bool, way string) error {
	err := n.cfg.Warnings.AnswerByPhone(ctx, t.Person, t.Warning, t.Version, here, way)
	if err != nil {
		n.log.Warn("answer to a warning not kept", zap.String("warning", t.Warning), zap.Error(err))
	}
	return err
}
