package sipline

import (
	"cmp"
	"context"
	"crypto/rand"
	"net/url"
	"time"

	"github.com/emiago/sipgo/sip"
)

// dialog is everything exchanged under one Call-ID. One goroutine at a time
// owns it, and it handles messages only while that goroutine is in until.
type dialog struct {
	line     *Line
	socket   *socket
	port     uint16 // the gateway's
	inbox    chan sip.Message
	ctx      context.Context // ends when the gateway is lost or the line closed
	abort    context.CancelCauseFunc
	incoming bool
	audio    *audio // nil unless this is a call

	addressing
	client
	replies map[sip.RequestMethod]*sip.Response // the latest, for repeated requests

	unconfirmed sip.Message // is sent again at resend
	resend      <-chan time.Time
	interval    time.Duration

	answered bool // the INVITE was accepted
	leaving  bool // this end is hanging up
	hungUp   bool // the other end has hung up
}

func (l *Line) newDialog(callID string, incoming bool) (*dialog, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	switch {
	case l.ctx.Err() != nil:
		return nil, errClosed
	case l.socket == nil:
		return nil, l.trouble
	case incoming && l.incoming >= maxIncoming:
		return nil, errFull
	case incoming:
		l.incoming++
	}
	d := &dialog{
		line: l, socket: l.socket, port: l.socket.gateway.Port(), inbox: make(chan sip.Message, 16), incoming: incoming,
		replies: map[sip.RequestMethod]*sip.Response{}, client: client{acks: map[string]*sip.Request{}},
	}
	d.ctx, d.abort = context.WithCancelCause(l.ctx)
	d.callID = sip.CallIDHeader(callID)
	d.target = sip.Uri{Scheme: "sip", Host: l.cfg.Domain}
	if l.cfg.Domain == "" {
		d.target.Host, _ = splitAddress(l.cfg.Gateway)
		if int(d.port) != sip.DefaultUdpPort {
			d.target.Port = int(d.port)
		}
	}
	number, login := digits(l.cfg.Number), url.PathEscape(userOf(l.cfg.Login))
	d.to.Address = sip.Uri{Scheme: "sip", Host: d.target.Host}
	d.from.Address = sip.Uri{Scheme: "sip", Host: d.target.Host, User: cmp.Or(number, login, "hive")}
	d.from.Params.Add("tag", rand.Text())
	self := d.socket.self
	d.contact.Address = sip.Uri{Scheme: "sip", User: cmp.Or(login, number, "hive"), Host: self.Addr().String(), Port: int(self.Port())}
	l.dialogs[callID] = d
	l.working.Add(1)
	return d, nil
}

func (d *dialog) close() {
	d.abort(nil)
	l := d.line
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.dialogs, string(d.callID))
	if d.incoming {
		l.incoming--
	}
	l.working.Done()
}

// until handles messages until done, for at most limit, and reports whether done holds.
func (d *dialog) until(ctx context.Context, limit time.Duration, done func() bool) bool {
	timeout := time.NewTimer(limit)
	defer timeout.Stop()
	for !done() {
		select {
		case msg := <-d.inbox:
			switch msg := msg.(type) {
			case *sip.Request:
				d.onRequest(msg)
			case *sip.Response:
				d.onResponse(msg)
			}
		case <-d.resend:
			d.repeat(d.unconfirmed, min(2*d.interval, sip.T2))
		case <-timeout.C:
			return done()
		case <-ctx.Done():
			return done()
		}
	}
	return true
}

// repeat sends msg now, and at growing intervals until confirm (RFC 3261 §17).
func (d *dialog) repeat(msg sip.Message, interval time.Duration) {
	d.socket.send(msg, d.port)
	d.unconfirmed, d.interval, d.resend = msg, interval, time.After(interval)
}

func (d *dialog) confirm()        { d.unconfirmed, d.resend = nil, nil }
func (d *dialog) confirmed() bool { return d.unconfirmed == nil }

// hangUp ends a call in any state and gives the dialog up. The caller does not
// wait for the gateway, so a lost packet keeps no line busy.
func (d *dialog) hangUp() {
	d.leaving = true
	if d.audio != nil {
		d.audio.close()
	}
	if !d.incoming && !d.responded() {
		d.confirm() // no telephone may begin to ring now
	}
	d.leave()
	go func() {
		defer d.close()
		d.until(d.line.grace, sip.Timer_B, func() bool { return d.confirmed() && (d.request == nil || d.completed()) })
		// The gateway repeats its last message if our reply is lost.
		d.until(d.line.ctx, sip.T4, func() bool { return false })
	}()
}

// leave sends the BYE or CANCEL that is due. It runs again after each response:
// CANCEL must wait for a provisional one, and a 200 may cross it (RFC 3261 §9.1).
func (d *dialog) leave() {
	switch {
	case d.hungUp:
	case d.answered:
		if d.request == nil || d.request.IsInvite() {
			d.begin(d.newRequest(sip.BYE))
		}
	case d.responded() && !d.completed() && !d.cancelled:
		d.cancelled = true
		d.repeat(sameTransaction(d.request, sip.CANCEL, d.request.To()), sip.T1)
	}
}
