package trust

import (
	"bufio"
	"context"
	"net"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/wire"
)

// ProtoInvitation passes a phone's use of an invitation to the station that issued it, which the phone cannot reach, or
// asks a station who has used one: one request and one answer, neither of which is read here.
const ProtoInvitation = "hive-invitation/1"

const (
	invitationTimeout  = 7 * time.Second // a whole exchange; the phone's page waits 8 s
	maxInvitationFrame = 8 << 10         // bytes of a request: a code and a key
	maxInviterFrame    = 2 << 20         // bytes of an answer: a card with its station's certificate, or the ids of 50,000 people
)

type invitationFrame struct {
	Body []byte `cbor:"1,keyasint"`
}

// HandleInvitations answers stations that pass on the use of an invitation. Without an answer the connection is closed.
func (p *Port) HandleInvitations(answer func(from alerts.StationID, request []byte) []byte) {
	p.Handle(ProtoInvitation, func(peer alerts.StationID, c net.Conn) {
		defer c.Close()
		var f invitationFrame
		if c.SetDeadline(time.Now().Add(invitationTimeout)) != nil || wire.ReadFrameMax(bufio.NewReader(c), &f, maxInvitationFrame) != nil {
			return
		}
		if f.Body = answer(peer, f.Body); f.Body != nil {
			_ = wire.WriteFrame(c, f) // on an error the phone asks again
		}
	})
}

// AskInviter sends a request to the station want at addr, and returns its answer.
func (p *Port) AskInviter(ctx context.Context, addr string, want alerts.StationID, request []byte) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, invitationTimeout)
	defer cancel()
	c, err := p.Dial(ctx, ProtoInvitation, addr, want)
	if err != nil {
		return nil, err
	}
	defer c.Close()
	defer context.AfterFunc(ctx, func() { c.Close() })()
	if err := wire.WriteFrame(c, invitationFrame{request}); err != nil {
		return nil, err
	}
	var f invitationFrame
	err = wire.ReadFrameMax(bufio.NewReader(c), &f, maxInviterFrame)
	return f.Body, err
}
