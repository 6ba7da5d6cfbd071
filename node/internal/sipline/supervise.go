package sipline

import (
	"cmp"
	"crypto/rand"
	"errors"
	"strconv"
	"sync"
	"time"

	"github.com/emiago/sipgo/sip"
	"go.uber.org/zap"
)

// supervise keeps the port open, the gateway probed and the line registered, until Close.
func (l *Line) supervise() {
	opened := sync.OnceFunc(func() { close(l.opened) })
	reg := registration{callID: rand.Text(), seconds: 120}
	alive := false
	for {
		var err error
		if !alive {
			err = l.listen()
		}
		if err == nil {
			opened()
			err = l.probe()
		}
		alive = err == nil
		if alive && l.cfg.Register {
			err = reg.renew(l)
		}
		if !alive && reg.trouble == nil {
			reg.due = time.Time{}
		}
		l.setTrouble(err)
		opened()
		if !sleep(l.ctx, l.wait.probe) {
			return
		}
	}
}

func (l *Line) setTrouble(err error) {
	l.mu.Lock()
	was := l.trouble
	l.trouble = err
	l.mu.Unlock()
	switch {
	case l.ctx.Err() != nil:
	case err == nil && was != nil:
		l.cfg.Log.Info("the SIP line is up")
	case err != nil && (was == nil || was.Error() != err.Error()):
		l.cfg.Log.Warn("the SIP line is down", zap.Error(err))
	}
}

// probe sends OPTIONS. If nothing at all comes from the gateway, it ends every call.
func (l *Line) probe() error {
	d, err := l.newDialog(rand.Text(), false)
	if err != nil {
		return err
	}
	defer d.close()
	heard := d.socket.heard.Load()
	d.begin(d.newRequest(sip.OPTIONS))
	d.until(l.ctx, l.wait.reply, d.responded)
	if d.socket.heard.Load() != heard || l.ctx.Err() != nil {
		return nil
	}
	l.setTrouble(errSilent) // before any Call returns
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, call := range l.dialogs {
		call.abort(errSilent)
	}
	return errSilent
}

// registration is the line's binding at the gateway (RFC 3261 §10.2).
type registration struct {
	callID  string
	seq     uint32
	seconds int // the lifetime asked for
	due     time.Time
	backoff time.Duration
	trouble error
}

// renew registers if that is due, and returns the outcome of the last attempt.
func (r *registration) renew(l *Line) error {
	if time.Now().Before(r.due) {
		return r.trouble
	}
	status := r.send(l)
	if status == sip.StatusIntervalToBrief {
		status = r.send(l)
	}
	switch {
	case status < 200:
		return errSilent
	case status < 300:
		r.trouble, r.backoff = nil, 0
	case isChallenge(status) || status == sip.StatusForbidden:
		r.trouble = errLogin
	default:
		r.trouble = registrationRefused(status)
	}
	r.due = time.Now().Add(l.wait.register)
	if errors.Is(r.trouble, errLogin) || status == sip.StatusNotFound {
		// Gateways ban an address that keeps failing to log in.
		r.backoff = min(cmp.Or(2*r.backoff, l.wait.rest), 10*l.wait.rest)
		r.due = time.Now().Add(r.backoff)
	}
	return r.trouble
}

// send returns the status of the gateway's response, or 0.
func (r *registration) send(l *Line) int {
	d, err := l.newDialog(r.callID, false)
	if err != nil {
		return 0
	}
	defer d.close()
	d.from.Address.User = d.contact.Address.User
	d.to.Address, d.seq = d.from.Address, r.seq
	req := d.newRequest(sip.REGISTER)
	req.AppendHeader(sip.NewHeader("Expires", strconv.Itoa(r.seconds)))
	d.begin(req)
	if d.until(l.ctx, l.wait.reply, d.completed) {
		least, _ := strconv.Atoi(header(d.response, "Min-Expires"))
		r.seconds = max(r.seconds, least)
	}
	r.seq = d.seq
	return d.status()
}
