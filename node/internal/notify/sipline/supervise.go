package sipline

import (
	"cmp"
	"crypto/rand"
	"errors"
	"strconv"
	"sync"
	"time"

	"github.com/emiago/sipgo"
	"github.com/emiago/sipgo/sip"
	"go.uber.org/zap"
)

// supervise keeps the port open, the gateway probed and the line registered, until Close.
func (l *Line) supervise() {
	opened := sync.OnceFunc(func() { close(l.opened) })
	reg := registration{callID: rand.Text(), seconds: 120}
	var a *agent
	alive := false
	for {
		var err error
		if !alive {
			a, err = l.listen()
		}
		if err == nil {
			opened()
		}
		if err == nil && (!alive || l.needsProbe(a)) {
			err = l.probe(a)
		}
		alive = err == nil
		if alive && l.cfg.Register {
			err = reg.renew(l, a)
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

// needsProbe spares a gateway that has just been heard, as in a registration, unless calls depend on it.
func (l *Line) needsProbe(a *agent) bool {
	heard := a.socket.heard.Load()
	return heard == nil || time.Since(*heard) >= l.wait.idle || l.trunk.condition().Calls > 0
}

// probe sends OPTIONS. If nothing at all comes from the gateway, it ends every call.
func (l *Line) probe(a *agent) error {
	heard := a.socket.heard.Load()
	_, _ = a.client.Do(l.ctx, sip.NewRequest(sip.OPTIONS, a.target))
	if a.socket.heard.Load() != heard || l.ctx.Err() != nil {
		return nil
	}
	l.setTrouble(errSilent) // before any Call returns
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, call := range l.calls {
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
func (r *registration) renew(l *Line, a *agent) error {
	if time.Now().Before(r.due) {
		return r.trouble
	}
	status := r.send(l, a)
	if status == sip.StatusIntervalToBrief {
		status = r.send(l, a)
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
func (r *registration) send(l *Line, a *agent) int {
	self, user := a.socket.self, a.ua.Name()
	req := sip.NewRequest(sip.REGISTER, a.target)
	req.AppendHeader(&sip.ToHeader{Address: sip.Uri{User: user, Host: a.target.Host}})
	req.AppendHeader(&sip.ContactHeader{Address: sip.Uri{User: user, Host: self.Addr().String(), Port: int(self.Port())}})
	req.AppendHeader(new(sip.CallIDHeader(r.callID)))
	req.AppendHeader(&sip.CSeqHeader{SeqNo: r.seq + 1, MethodName: sip.REGISTER})
	req.AppendHeader(sip.NewHeader("Expires", strconv.Itoa(r.seconds)))
	r.seq += 2
	res, _ := a.client.Do(l.ctx, req)
	if res != nil && isChallenge(res.StatusCode) && l.cfg.Password != "" {
		res, _ = a.client.DoDigestAuth(l.ctx, req, res, sipgo.DigestAuth{Username: cmp.Or(l.cfg.Login, l.cfg.Number), Password: l.cfg.Password})
	}
	if res == nil {
		return 0
	}
	least, _ := strconv.Atoi(header(res, "Min-Expires"))
	r.seconds = max(r.seconds, least)
	return res.StatusCode
}
