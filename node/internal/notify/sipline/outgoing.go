package sipline

import (
	"cmp"
	"context"
	"crypto/rand"
	"regexp"
	"time"

	"github.com/emiago/diago"
	"github.com/emiago/sipgo"
	"github.com/emiago/sipgo/sip"
)

// outgoing is a call that the line makes. Its dialog runs apart from the attempt, so that a lost CANCEL or BYE keeps a line busy
// only briefly.
type outgoing struct {
	*call
	left      context.Context    // ends when the attempt returns
	responses chan *sip.Response // closed when the INVITE is settled; sipgo passes on at most 11

	response   *sip.Response // the latest that the attempt has seen
	progressed bool          // a tone or an announcement is playing
	rang       bool          // the telephone itself rang
}

// attempt dials once.
func (l *Line) attempt(ctx context.Context, number string, s Speech) (state State, err error) {
	c, err := l.newCall(rand.Text(), false)
	if err != nil {
		return NoAnswer, err
	}
	l.trunk.enter()
	defer func() { l.trunk.leave(err == nil) }()
	left, leave := context.WithCancel(context.Background())
	defer func() {
		leave()
		sleep(c.ctx, l.wait.hangUp) // until the dialog has ended: the next INVITE must not overtake the BYE
	}()
	o := &outgoing{call: c, left: left, responses: make(chan *sip.Response, 16)}
	go o.run(number)
	if o.ring(ctx, s) {
		l.trunk.gotThrough()
		state = o.talk(ctx, s)
		if state == KeyPressed || o.hungUp() || ctx.Err() != nil {
			return state, nil
		}
		return state, context.Cause(o.ctx)
	}
	if ctx.Err() != nil {
		return NoAnswer, nil
	}
	state, err = o.failure()
	if err == nil && (o.rang || state == Busy) {
		l.trunk.gotThrough()
	}
	return state, err
}

// ring follows the responses, and reports whether somebody has picked up.
func (o *outgoing) ring(ctx context.Context, s Speech) bool {
	timeout := time.After(o.line.wait.reply)
	for {
		select {
		case res, more := <-o.responses:
			if !more {
				return o.answered.Load()
			}
			if o.response == nil {
				timeout = time.After(o.line.wait.ring)
			}
			o.response, o.rang = res, o.rang || res.StatusCode == sip.StatusRinging
			if !o.progressed && res.IsProvisional() && res.StatusCode > sip.StatusTrying {
				o.progressed = true
				s.report(Ringing)
			}
			continue
		case <-timeout:
		case <-ctx.Done():
		case <-o.ctx.Done():
		}
		return false
	}
}

// run has the dialog from its INVITE to its end.
func (o *outgoing) run(number string) {
	defer o.close()
	defer o.line.survive()
	to := o.agent.target
	to.User = number
	d, _ := o.agent.NewDialog(to, diago.NewDialogOptions{}) // fails only for an unknown transport
	o.invite(d)
	<-o.left.Done()
	_ = d.Close()
	if d.ID != "" {
		defer func() { _ = o.agent.DialogCacheClient().DialogDelete(o.ctx, d.ID) }() // diago keeps it if the BYE is lost
		if !ended(&d.Dialog) {
			_ = d.Hangup(o.line.grace)
		}
	}
}

// invite returns when the call is refused, or answered and acknowledged.
func (o *outgoing) invite(d *diago.DialogClientSession) {
	defer close(o.responses)
	defer o.line.survive()
	ctx, abandon := context.WithCancelCause(context.Background())
	defer abandon(nil)
	settled, stop := context.WithCancel(o.line.grace)
	defer stop()
	defer context.AfterFunc(o.left, func() {
		sleep(settled, o.line.wait.reply) // for the gateway to confirm the CANCEL
		abandon(sipgo.WaitAnswerForceCancelErr)
	})()
	cfg := o.line.cfg
	options := diago.InviteClientOptions{
		Username: cmp.Or(cfg.Login, cfg.Number), Password: cfg.Password, OnResponse: o.follow(d.InviteRequest),
		Headers: []sip.Header{new(sip.CallIDHeader(o.id)), &sip.CSeqHeader{SeqNo: 1, MethodName: sip.INVITE}},
	}
	options.WithCaller("", cmp.Or(cfg.ownNumber(), o.agent.ua.Name()), o.agent.target.Host)
	m, err := d.Invite(ctx, options)
	if d.LoadState() != sip.DialogStateEstablished {
		return
	}
	if err == nil {
		o.dialog, o.media = &d.Dialog, m
		early := o.skipEarly()
		o.answered.Store(o.audible())
		o.line.working.Go(func() { o.readKeys(early) })
	}
	_ = o.agent.DialogCacheClient().DialogStore(ctx, d.ID, d) // diago would miss a BYE that follows the ACK at once
	_ = d.Ack(ctx)                                            // it is repeated with the answer
}

// follow passes the responses on, and cancels a call that still rings when the attempt is over. sipgo's own CANCEL would leave
// a call open whose answer crosses it (RFC 3261 §9.1).
func (o *outgoing) follow(invite *sip.Request) func(*sip.Response) error {
	var disarm func() bool
	var description []byte
	return func(res *sip.Response) error {
		if len(res.Body()) > 0 {
			description = res.Body()
		} else if res.IsSuccess() { // some gateways describe their sound only with the announcement
			res.SetBody(description)
		}
		o.responses <- res.Clone()
		switch {
		case res.IsProvisional() && disarm == nil:
			cancel := sip.NewRequest(sip.CANCEL, invite.Recipient)
			for _, name := range []string{"Via", "From", "To", "Call-ID"} {
				sip.CopyHeaders(name, invite, cancel)
			}
			cancel.AppendHeader(&sip.CSeqHeader{SeqNo: invite.CSeq().SeqNo, MethodName: sip.CANCEL})
			disarm = context.AfterFunc(o.left, func() { _, _ = o.agent.client.Do(o.line.grace, cancel) })
		case !res.IsProvisional() && disarm != nil:
			disarm()
			disarm = nil
		}
		if isChallenge(res.StatusCode) {
			return o.left.Err() // no telephone may begin to ring now
		}
		return nil
	}
}

func isChallenge(status int) bool {
	return status == sip.StatusUnauthorized || status == sip.StatusProxyAuthRequired
}

// noCircuit matches a Reason (RFC 3326) that blames the network rather than the telephone.
var noCircuit = regexp.MustCompile(`(?i)Q\.850\s*;\s*cause\s*=\s*(34|38|41|42|44|47)\b`)

// failure says why a call came to no talk. The statuses follow RFC 3398 §8.2.6.1.
func (o *outgoing) failure() (State, error) {
	if o.ctx.Err() != nil || o.response == nil {
		return NoAnswer, cmp.Or(context.Cause(o.ctx), errSilent)
	}
	status := o.response.StatusCode
	switch {
	case o.response.IsSuccess() || status == sip.StatusNotAcceptableHere:
		return NoAnswer, refusal{error: errCodec}
	case isChallenge(status):
		return NoAnswer, refusal{error: errLogin}
	case o.response.IsProvisional() || status == sip.StatusRequestTimeout:
		if o.progressed {
			return NoAnswer, nil
		}
		return NoAnswer, refusal{error: callRefused(sip.StatusRequestTimeout)}
	case noCircuit.MatchString(header(o.response, "Reason")):
		return NoAnswer, refusal{callRefused(status), !o.rang}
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
	maybeFull := !o.rang && (o.response.IsServerError() || status == sip.StatusForbidden)
	return NoAnswer, refusal{callRefused(status), maybeFull}
}
