package sipline

import (
	"context"
	"sync"

	"github.com/emiago/diago"
	"github.com/emiago/sipgo/sip"
)

// spareCalls is how many calls beyond Lines are picked up. Further callers hear busy, but OnCall is told of them.
const spareCalls = 30

// takeCall handles an incoming call from its INVITE to its end.
func (l *Line) takeCall(d *diago.DialogServerSession) {
	if status, reason := l.answer(d); status != 0 {
		_ = d.Respond(status, reason, nil) // he may have hung up
	}
}

// answer returns the response that refuses a call, or 0 after it has talked.
func (l *Line) answer(d *diago.DialogServerSession) (status int, reason string) {
	c, err := l.newCall(d.InviteRequest.CallID().Value(), true)
	if err != nil {
		return sip.StatusBusyHere, "Busy Here"
	}
	defer c.close()
	_ = d.Trying()
	var speech Speech
	if l.cfg.OnCall != nil {
		ctx, cancel := context.WithTimeout(l.ctx, l.wait.talk)
		defer cancel()
		speech = l.cfg.OnCall(ctx, caller(d.InviteRequest))
	}
	calls := l.trunk.enter()
	leave := sync.OnceFunc(func() { l.trunk.leave(c.answered.Load()) })
	defer leave()
	switch {
	case len(speech.Say) == 0:
		return sip.StatusGlobalDecline, "Decline"
	case calls > l.cfg.Lines+spareCalls:
		return sip.StatusBusyHere, "Busy Here"
	}
	c.dialog = &d.Dialog
	c.answered.Store(true)
	// The dialog's state says what has failed. An error may only mean that he pressed a key and hung up at once.
	if len(d.InviteRequest.Body()) == 0 {
		c.media, _ = d.AnswerLate()
	} else {
		c.media, _ = d.Answer(diago.AnswerOptions{})
	}
	if c.media != nil {
		defer c.media.Close()
	}
	if d.LoadState() < sip.DialogStateEstablished {
		return sip.StatusNotAcceptableHere, "Not Acceptable Here"
	}
	if c.media != nil && c.audible() {
		l.working.Go(func() { c.readKeys(-1) })
		c.talk(context.Background(), speech)
	}
	leave()
	if !c.hungUp() {
		_ = d.Bye(l.grace)
	}
	return 0, ""
}
