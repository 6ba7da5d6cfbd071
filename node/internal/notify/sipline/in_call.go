package sipline

import (
	"bytes"
	"cmp"
	"fmt"
	"net"
	"regexp"
	"slices"
	"strings"

	"github.com/emiago/sipgo/sip"
)

var (
	// infoKey matches key 1 or 2 in a body of type application/dtmf-relay or application/dtmf.
	infoKey = regexp.MustCompile(`(?im)^\s*(?:signal\s*=\s*)?([12])\s*$`)
	// onHold matches the description of an end that does not listen (RFC 3264 §8.4).
	onHold = regexp.MustCompile(`(?m)^(a=sendonly|a=inactive|c=IN IP4 0\.0\.0\.0)`)
	video  = regexp.MustCompile(`(?s)^(.*?\n)m=video \S+ (\S+ \S+)`)
)

// intercept notes a hold, and reports whether it has answered a request in diago's place. diago refuses keys by INFO and
// session refreshes by UPDATE, and in its handlers a BYE could overtake the key before it.
func (s *socket) intercept(msg sip.Message, from *net.UDPAddr) bool {
	s.line.mu.Lock()
	c := s.line.calls[msg.CallID().Value()]
	s.line.mu.Unlock()
	body, _, _ := bytes.Cut(msg.Body(), []byte("m=video"))
	if method := msg.CSeq().MethodName; c != nil && len(body) > 0 && (method == sip.INVITE || method == sip.ACK) {
		c.held.Store(onHold.Match(body))
	}
	req, ok := msg.(*sip.Request)
	if !ok || !slices.Contains([]sip.RequestMethod{sip.INFO, sip.UPDATE, sip.REFER}, req.Method) {
		return false
	}
	req.SetSource(from.String())
	if !req.Via().Params.Has("rport") { // RFC 3261 §18.2.2
		from.Port = cmp.Or(req.Via().Port, sip.DefaultUdpPort)
	}
	respond := func(status int, reason string) {
		_, _ = s.WriteTo([]byte(sip.NewResponseFromRequest(req, status, reason, nil).String()), from)
	}
	switch {
	case c == nil || !c.answered.Load():
		respond(sip.StatusCallTransactionDoesNotExists, "Call/Transaction Does Not Exist")
	case req.Method == sip.REFER:
		respond(sip.StatusMethodNotAllowed, "Method Not Allowed")
	case req.Method == sip.UPDATE && len(body) > 0: // the call goes on as it is
		respond(sip.StatusNotAcceptableHere, "Not Acceptable Here")
	default:
		respond(sip.StatusOK, "OK")
		if key := infoKey.FindSubmatch(body); key != nil && strings.HasPrefix(strings.ToLower(header(req, "Content-Type")), "application/dtmf") {
			c.press(key[1][0] - '0')
		}
	}
	return true
}

// withoutVideo takes the picture out of an offer, and declines it in the answer (RFC 3264 §6). diago takes one stream only.
func withoutVideo(req *sip.Request, tx sip.ServerTransaction) sip.ServerTransaction {
	parts := video.FindSubmatch(req.Body())
	if parts == nil {
		return tx
	}
	req.SetBody(parts[1])
	return declining{tx, fmt.Appendf(nil, "m=video 0 %s\r\n", parts[2])}
}

type declining struct {
	sip.ServerTransaction
	stream []byte
}

func (tx declining) Respond(res *sip.Response) error {
	if len(res.Body()) > 0 && !bytes.HasSuffix(res.Body(), tx.stream) {
		res.SetBody(slices.Concat(res.Body(), tx.stream))
	}
	return tx.ServerTransaction.Respond(res)
}
