package sipline

import (
	"cmp"
	"slices"
	"strings"

	"github.com/emiago/sipgo/sip"
	"github.com/icholy/digest"
)

// maxChallenges allows for a proxy's, the gateway's and one stale nonce.
const maxChallenges = 3

// client is a dialog's latest request and what became of it.
type client struct {
	request    *sip.Request
	response   *sip.Response
	acks       map[string]*sip.Request // by transaction, for repeated responses
	sdp        []byte                  // the latest; some gateways leave it out of the 200 after a 183
	challenges int
	progressed bool // a tone or an announcement is playing
	rang       bool // the telephone itself rang
	cancelled  bool
}

func (c *client) status() int {
	if c.response == nil {
		return 0
	}
	return c.response.StatusCode
}

func (c *client) responded() bool { return c.response != nil }
func (c *client) completed() bool { return c.status() >= 200 }

func (d *dialog) begin(req *sip.Request) {
	d.request, d.response = req, nil
	d.repeat(req, sip.T1)
}

func (d *dialog) onResponse(res *sip.Response) {
	id, final := transaction(res), !res.IsProvisional()
	if ack := d.acks[id]; ack != nil && final {
		d.socket.send(ack, d.port)
		return
	}
	if req, ok := d.unconfirmed.(*sip.Request); ok && transaction(req) == id {
		if final || req.IsInvite() {
			d.confirm()
		}
	}
	if d.request == nil || transaction(d.request) != id || d.completed() {
		return
	}
	d.response = res
	if len(res.Body()) > 0 {
		d.sdp = res.Body()
	}
	switch {
	case !final:
		d.progressed = d.progressed || res.StatusCode > sip.StatusTrying
		d.rang = d.rang || res.StatusCode == sip.StatusRinging
	case d.request.IsInvite():
		d.acks[id] = d.acknowledge(res)
		d.socket.send(d.acks[id], d.port)
	}
	abandoned := d.leaving && d.request.IsInvite()
	switch {
	case abandoned:
		d.leave()
	case isChallenge(res.StatusCode) && d.request.Method != sip.OPTIONS:
		d.authorize(res)
	}
}

// acknowledge takes the final response to our INVITE and returns its ACK.
func (d *dialog) acknowledge(res *sip.Response) *sip.Request {
	if !res.IsSuccess() {
		return sameTransaction(d.request, sip.ACK, res.To())
	}
	d.answered, d.to, d.routes = true, *res.To(), res.GetHeaders("Record-Route")
	slices.Reverse(d.routes)
	d.retarget(res.Contact())
	d.audio.takeAnswer(d.sdp) // before the ACK, which a key may follow at once
	ack := d.newRequest(sip.ACK)
	sip.CopyHeaders("Authorization", d.request, ack)
	sip.CopyHeaders("Proxy-Authorization", d.request, ack)
	return ack
}

func isChallenge(status int) bool {
	return status == sip.StatusUnauthorized || status == sip.StatusProxyAuthRequired
}

// authorize sends the request again with a digest, unless the password was already refused.
func (d *dialog) authorize(res *sip.Response) {
	cfg := d.line.cfg
	if cfg.Password == "" || d.challenges >= maxChallenges {
		return
	}
	question, answer := "WWW-Authenticate", "Authorization"
	if res.StatusCode == sip.StatusProxyAuthRequired {
		question, answer = "Proxy-Authenticate", "Proxy-Authorization"
	}
	for _, h := range res.GetHeaders(question) {
		challenge, err := digest.ParseChallenge(h.Value())
		if err != nil || (d.request.GetHeader(answer) != nil && !challenge.Stale) {
			continue
		}
		challenge.Algorithm = strings.ToUpper(challenge.Algorithm)
		credentials, err := digest.Digest(challenge, digest.Options{
			Method: string(d.request.Method), URI: d.request.Recipient.String(),
			Username: cmp.Or(cfg.Login, cfg.Number), Password: cfg.Password,
		})
		if err != nil {
			continue
		}
		d.challenges++
		d.seq++
		req := d.request.Clone()
		req.CSeq().SeqNo = d.seq
		req.Via().Params.Add("branch", sip.GenerateBranch())
		req.RemoveHeader(answer)
		req.AppendHeader(sip.NewHeader(answer, credentials.String()))
		d.begin(req)
		return
	}
}
