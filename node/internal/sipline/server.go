package sipline

import (
	"context"
	"regexp"
	"strings"

	"github.com/emiago/sipgo/sip"
)

const (
	// maxIncoming bounds the incoming calls in progress or just ended. Further callers hear busy.
	maxIncoming = 512
	// spareCalls is how many calls beyond Lines are picked up. Further callers
	// hear busy, but OnCall is told of them.
	spareCalls = 30
)

// takeCall handles an incoming call from its INVITE to its end.
func (l *Line) takeCall(d *dialog, invite *sip.Request) {
	defer d.hangUp()
	d.port, d.routes = replyPort(invite), invite.GetHeaders("Record-Route")
	d.from.Address, d.to = invite.To().Address, invite.From().AsTo()
	d.retarget(invite.Contact())
	d.reply(invite, sip.StatusTrying, nil)
	var speech Speech
	if l.cfg.OnCall != nil {
		ctx, cancel := context.WithTimeout(l.ctx, l.wait.talk)
		defer cancel()
		speech = l.cfg.OnCall(ctx, caller(invite))
	}
	d.until(d.ctx, l.wait.reply, func() bool { return len(d.inbox) == 0 }) // a CANCEL may be waiting
	calls := l.trunk.enter()
	defer func() { l.trunk.leave(d.answered) }()
	switch {
	case d.hungUp:
		d.reply(invite, sip.StatusRequestTerminated, nil)
	case len(speech.Say) == 0:
		d.reply(invite, sip.StatusGlobalDecline, nil)
	case strings.Contains(header(invite, "Require"), "100rel"):
		d.reply(invite, sip.StatusBadExtension, nil)
	case calls > l.cfg.Lines+spareCalls || d.openAudio() != nil:
		d.reply(invite, sip.StatusBusyHere, nil)
	default:
		d.answered = d.negotiate(invite)
	}
	if d.answered && d.until(d.ctx, l.wait.reply, d.confirmed) && d.audio.agreed() {
		d.talk(context.Background(), speech)
	}
}

// caller returns the number that is calling, or "".
func caller(invite *sip.Request) string {
	uri := invite.From().Address
	if number, ok := strings.CutPrefix(uri.String(), "tel:"); ok {
		uri.User = number
	}
	number, _, _ := strings.Cut(uri.User, ";")
	if digits(number) == "" {
		return ""
	}
	return number
}

// infoKey matches key 1 or 2 in a body of type application/dtmf-relay or application/dtmf.
var infoKey = regexp.MustCompile(`(?im)^\s*(?:signal\s*=\s*)?([12])\s*$`)

func (d *dialog) onRequest(req *sip.Request) {
	seq, last := req.CSeq().SeqNo, d.replies[req.Method]
	inCall := d.answered && req.To().Params.GetOr("tag", "") == d.tag()
	switch {
	case req.IsAck():
		d.onAck(req)
	case last != nil && seq == last.CSeq().SeqNo:
		d.socket.send(last, replyPort(req))
	case last != nil && seq < last.CSeq().SeqNo:
		d.socket.send(newResponse(req, sip.StatusInternalServerError), replyPort(req))
	case req.IsCancel() && d.incoming:
		d.hungUp = d.hungUp || !d.answered
		d.reply(req, sip.StatusOK, nil)
	case inCall && req.Method == sip.BYE:
		d.hungUp = true
		d.confirm()
		d.reply(req, sip.StatusOK, nil)
	case !inCall || d.leaving:
		d.socket.send(newResponse(req, sip.StatusCallTransactionDoesNotExists), replyPort(req))
	case req.IsInvite() || req.Method == sip.UPDATE:
		d.negotiate(req)
	case req.Method == sip.INFO:
		key := infoKey.FindSubmatch(req.Body())
		if key != nil && strings.HasPrefix(strings.ToLower(header(req, "Content-Type")), "application/dtmf") {
			d.audio.press(key[1][0] - '0')
		}
		d.reply(req, sip.StatusOK, nil)
	case req.Method == sip.OPTIONS:
		d.reply(req, sip.StatusOK, nil)
	default:
		d.socket.send(newResponse(req, sip.StatusMethodNotAllowed), replyPort(req))
	}
}

func (d *dialog) onAck(ack *sip.Request) {
	res, ok := d.unconfirmed.(*sip.Response)
	if !ok || res.CSeq().SeqNo != ack.CSeq().SeqNo {
		return
	}
	d.confirm()
	if res.IsSuccess() && len(ack.Body()) > 0 {
		d.audio.takeAnswer(ack.Body())
	}
}

// negotiate replies to an INVITE or UPDATE, and reports whether it accepted it.
func (d *dialog) negotiate(req *sip.Request) bool {
	var body []byte
	switch {
	case len(req.Body()) > 0:
		body = d.audio.answer(req.Body())
		if body == nil {
			d.reply(req, sip.StatusNotAcceptableHere, nil)
			return false
		}
	case req.IsInvite():
		body = d.audio.offer() // the ACK brings the answer
	}
	d.retarget(req.Contact())
	d.reply(req, sip.StatusOK, body)
	return true
}

func (d *dialog) tag() string { return d.from.Params.GetOr("tag", "") }

func (d *dialog) reply(req *sip.Request, status int, sdp []byte) {
	res := newResponse(req, status)
	res.To().Params.Add("tag", d.tag())
	if res.IsSuccess() && (req.IsInvite() || req.Method == sip.UPDATE) {
		res.AppendHeader(&d.contact)
	}
	if sdp != nil {
		attachSDP(res, sdp)
	}
	d.replies[req.Method] = res
	if req.IsInvite() && !res.IsProvisional() {
		d.repeat(res, sip.T1)
		return
	}
	d.socket.send(res, replyPort(req))
}
