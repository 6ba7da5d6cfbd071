package sipline

import (
	"context"
	"crypto/rand"
	"errors"
	"regexp"
	"time"

	"github.com/emiago/sipgo/sip"
)

// State is how far a call got.
type State int

// The states of a call.
const (
	Ringing State = iota
	Busy
	NoAnswer
	WrongNumber
	PickedUp // as a result: the call ended before Say was through once
	HeardOut
	KeyPressed
)

// refusal is the error of a call that the gateway itself turned down.
type refusal struct {
	error
	maybeFull bool
}

// Call waits for a free line, calls a number and returns how far the call got.
// It tries even if the line is not Usable. If ctx ends, it hangs up and returns
// the state reached (NoAnswer before a pick-up). An error is bilingual and
// means that the gateway did not carry the call.
func (l *Line) Call(ctx context.Context, to string, s Speech) (State, error) {
	number := digits(to)
	if number == "" {
		return WrongNumber, nil
	}
	select {
	case <-l.opened:
	case <-ctx.Done():
		return NoAnswer, nil
	}
	select {
	case l.slots <- struct{}{}:
		defer func() { <-l.slots }()
	case <-ctx.Done():
		return NoAnswer, nil
	}
	patience, cancel := context.WithTimeout(ctx, l.wait.room)
	defer cancel()
	defer context.AfterFunc(l.ctx, cancel)()
	for ctx.Err() == nil {
		began := time.Now()
		state, err := l.attempt(ctx, digits(l.cfg.Prefix)+number, s)
		refused, ok := errors.AsType[refusal](err)
		switch {
		case !ok:
			return state, err
		case refused.maybeFull && l.trunk.awaitRoom(patience, began):
		case ctx.Err() != nil:
		case l.ctx.Err() != nil:
			return NoAnswer, errClosed
		case patience.Err() != nil:
			return NoAnswer, errFull
		default:
			l.trunk.refused(number, refused.error, l.wait.rest)
			return NoAnswer, refused.error
		}
	}
	return NoAnswer, nil
}

// attempt dials once.
func (l *Line) attempt(ctx context.Context, number string, s Speech) (state State, err error) {
	d, err := l.newDialog(rand.Text(), false)
	if err != nil {
		return NoAnswer, err
	}
	l.trunk.enter()
	defer func() { l.trunk.leave(err == nil) }()
	defer d.hangUp()
	if err := d.openAudio(); err != nil {
		return NoAnswer, cannotListen(err)
	}
	d.ring(ctx, number, s)
	if d.answered && d.audio.agreed() {
		l.trunk.gotThrough()
		state = d.talk(ctx, s)
		if state == KeyPressed || d.hungUp || ctx.Err() != nil {
			return state, nil
		}
		return state, context.Cause(d.ctx)
	}
	if ctx.Err() != nil {
		return NoAnswer, nil
	}
	state, err = d.failure()
	if err == nil && (d.rang || state == Busy) {
		l.trunk.gotThrough()
	}
	return state, err
}

// ring sends the INVITE and waits for its final response.
func (d *dialog) ring(ctx context.Context, number string, s Speech) {
	wait := d.line.wait
	ctx, cancel := context.WithTimeout(ctx, wait.ring)
	defer cancel()
	defer context.AfterFunc(d.ctx, cancel)()
	d.target.User, d.to.Address.User = number, number
	invite := d.newRequest(sip.INVITE)
	attachSDP(invite, d.audio.offer())
	d.begin(invite)
	if !d.until(ctx, wait.reply, d.responded) {
		return
	}
	d.until(ctx, wait.ring, func() bool { return d.progressed || d.completed() })
	if d.progressed {
		s.report(Ringing)
	}
	d.until(ctx, wait.ring, d.completed)
}

// noCircuit matches a Reason (RFC 3326) that blames the network rather than the telephone.
var noCircuit = regexp.MustCompile(`(?i)Q\.850\s*;\s*cause\s*=\s*(34|38|41|42|44|47)\b`)

// failure says why a call came to no talk. The statuses follow RFC 3398 §8.2.6.1.
func (d *dialog) failure() (State, error) {
	status := d.status()
	switch {
	case d.ctx.Err() != nil:
		return NoAnswer, context.Cause(d.ctx)
	case !d.responded():
		return NoAnswer, errSilent
	case d.answered || status == sip.StatusNotAcceptableHere:
		return NoAnswer, refusal{error: errCodec}
	case isChallenge(status):
		return NoAnswer, refusal{error: errLogin}
	case !d.completed() || status == sip.StatusRequestTimeout:
		if d.progressed {
			return NoAnswer, nil
		}
		return NoAnswer, refusal{error: callRefused(sip.StatusRequestTimeout)}
	case noCircuit.MatchString(header(d.response, "Reason")):
		return NoAnswer, refusal{callRefused(status), !d.rang}
	}
	switch status {
	case 486, 600, 603:
		return Busy, nil
	case 480, 487:
		return NoAnswer, nil
	case 404, 410, 484, 485, 604:
		return WrongNumber, nil
	}
	// A telephone that rang is not dialled again.
	maybeFull := !d.rang && (d.response.IsServerError() || status == sip.StatusForbidden)
	return NoAnswer, refusal{callRefused(status), maybeFull}
}
