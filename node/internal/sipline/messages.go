package sipline

import (
	"strings"

	"github.com/emiago/sipgo/sip"
)

const allowedMethods = "INVITE, ACK, CANCEL, BYE, OPTIONS, INFO, UPDATE"

// addressing is what a dialog writes into its requests (RFC 3261 §12). It has
// no say in where they are sent.
type addressing struct {
	callID  sip.CallIDHeader
	from    sip.FromHeader
	to      sip.ToHeader
	contact sip.ContactHeader
	target  sip.Uri
	routes  []sip.Header
	seq     uint32
}

func (a *addressing) retarget(contact *sip.ContactHeader) {
	if contact != nil {
		a.target = contact.Address
	}
}

func (a *addressing) newRequest(method sip.RequestMethod) *sip.Request {
	if method != sip.ACK {
		a.seq++
	}
	self := a.contact.Address
	via := &sip.ViaHeader{ProtocolName: "SIP", ProtocolVersion: "2.0", Transport: "UDP", Host: self.Host, Port: self.Port}
	via.Params.Add("branch", sip.GenerateBranch())
	via.Params.Add("rport", "")
	req := assemble(method, a.target, a.seq, via, &a.from, &a.to, &a.callID)
	for _, route := range a.routes {
		req.AppendHeader(sip.NewHeader("Route", route.Value()))
	}
	if method == sip.INVITE || method == sip.REGISTER {
		req.AppendHeader(&a.contact)
		req.AppendHeader(sip.NewHeader("Allow", allowedMethods))
	}
	return req
}

// sameTransaction makes the CANCEL of an INVITE, or the ACK of its refusal.
func sameTransaction(invite *sip.Request, method sip.RequestMethod, to *sip.ToHeader) *sip.Request {
	return assemble(method, invite.Recipient, invite.CSeq().SeqNo, invite.Via(), invite.From(), to, invite.CallID())
}

func assemble(method sip.RequestMethod, target sip.Uri, seq uint32, headers ...sip.Header) *sip.Request {
	req := sip.NewRequest(method, target)
	for _, h := range headers {
		req.AppendHeader(sip.HeaderClone(h))
	}
	req.AppendHeader(&sip.CSeqHeader{SeqNo: seq, MethodName: method})
	req.AppendHeader(sip.NewHeader("Max-Forwards", "70"))
	req.SetBody(nil)
	return req
}

func newResponse(req *sip.Request, status int) *sip.Response {
	reason := map[int]string{
		100: "Trying", 200: "OK", 405: "Method Not Allowed", 420: "Bad Extension", 481: "Call/Transaction Does Not Exist",
		486: "Busy Here", 487: "Request Terminated", 488: "Not Acceptable Here", 500: "Server Internal Error", 603: "Decline",
	}[status]
	res := sip.NewResponseFromRequest(req, status, reason, nil)
	res.AppendHeader(sip.NewHeader("Allow", allowedMethods))
	if status == sip.StatusBadExtension {
		res.AppendHeader(sip.NewHeader("Unsupported", header(req, "Require")))
	}
	return res
}

func attachSDP(msg sip.Message, body []byte) {
	msg.AppendHeader(sip.NewHeader("Content-Type", "application/sdp"))
	msg.SetBody(body)
}

// header returns the values of a header, joined by commas.
func header(msg sip.Message, name string) string {
	var values []string
	for _, h := range msg.GetHeaders(name) {
		values = append(values, h.Value())
	}
	return strings.Join(values, ",")
}

// transaction returns what a request and its responses share (RFC 3261 §17.1.3).
func transaction(msg sip.Message) string {
	return msg.Via().Params.GetOr("branch", "") + " " + string(msg.CSeq().MethodName)
}

// userOf returns a login without its domain.
func userOf(login string) string {
	user, _, _ := strings.Cut(login, "@")
	return user
}

// digits returns a number as it is dialled in China, or "" if it is not a number.
func digits(number string) string {
	number = strings.NewReplacer(" ", "", "-", "").Replace(number)
	bare, international := strings.CutPrefix(number, "+")
	national, chinese := strings.CutPrefix(number, "+86")
	switch {
	case bare == "" || len(bare) > 32 || strings.Trim(bare, "0123456789") != "":
		return ""
	case chinese && len(national) == 11 && national[0] == '1': // a mobile
		return national
	case chinese:
		return "0" + strings.TrimPrefix(national, "0")
	case international:
		return "00" + bare
	}
	return bare
}
