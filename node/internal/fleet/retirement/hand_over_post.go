package retirement

import (
	"bufio"
	"context"
	"crypto/sha256"
	"errors"
	"net"
	"slices"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/cluster/wire"
)

// diskTimeout is how long a post waits until the events of a request are on its disk.
const diskTimeout = 10 * time.Second

// Post answers boxes at a post or centre.
type Post HandOverConfig

// Serve answers one connection, and closes it.
func (p Post) Serve(from alerts.StationID, conn net.Conn) {
	defer conn.Close()
	notice, revoked := p.Keyring.Revocation(from)
	kind, _ := p.Keyring.Kind(from)
	fromPost := kind.Trusted() && !revoked
	conn.SetDeadline(time.Now().Add(greetingTimeout))
	if wire.WriteFrame(conn, greeting{notice.Signed()}) != nil || notice.Reason != trust.Replaced && !fromPost {
		return
	}
	for r := bufio.NewReader(conn); ; {
		var req offer
		conn.SetDeadline(time.Now().Add(requestTimeout))
		if wire.ReadFrame(r, &req) != nil || len(req.Items) > maxItems {
			return
		}
		if wire.WriteFrame(conn, offerAnswer{p.answer(req, fromPost)}) != nil {
			return
		}
	}
}

func (p Post) answer(req offer, forwarded bool) []receipt {
	switch {
	case slices.Contains(p.Records.Cells(), req.Cell):
		return p.take(req)
	case !forwarded:
		return p.forward(req)
	}
	return make([]receipt, len(req.Items))
}

// forward passes a request to a post or centre that follows its cell. The box cannot reach one that needs a relay.
func (p Post) forward(req offer) []receipt {
	for _, m := range p.Mesh.Members()[1:] {
		if !m.Alive || !m.Kind.Trusted() || !p.Mesh.Follows(m.Station, req.Cell) {
			continue
		}
		l, err := dial(context.Background(), p.Mesh, trust.NamedAddr(m.Station, m.Mesh)) // ends with the mesh port
		if err != nil {
			continue
		}
		receipts, err := l.ask(req)
		l.close()
		if err == nil && !slices.Contains(receipts, later) {
			return receipts
		}
	}
	return make([]receipt, len(req.Items))
}

// take adds all events before it waits for the disk, so that an alarm and its end arrive together.
func (p Post) take(req offer) []receipt {
	ctx, cancel := context.WithTimeout(context.Background(), diskTimeout)
	defer cancel()
	receipts, writes := make([]receipt, len(req.Items)), map[int]<-chan error{}
	for k, it := range req.Items {
		switch {
		case !p.wants(req.Cell, it.Name):
			receipts[k] = settled
		case it.Content == nil:
			receipts[k] = wanted
		case it.Name.Kind == kindEvent:
			receipts[k], writes[k] = p.takeEvent(it)
		case it.Name.Kind == kindAttachment:
			receipts[k] = p.takeAttachment(ctx, it)
		}
	}
	for k, kept := range writes {
		if kept == nil {
			continue
		}
		select {
		case <-kept:
		case <-ctx.Done():
		}
		if !p.wants(req.Cell, req.Items[k].Name) {
			receipts[k] = settled
		}
	}
	return receipts
}

func (p Post) wants(cell alerts.CellID, n itemName) bool {
	switch n.Kind {
	case kindEvent:
		return !p.Records.Keeps(cell, n.Incident, n.Hash)
	case kindAttachment:
		return p.Attachments.Wants(n.held())
	case kindChain:
		own, _ := p.Records.Entries(cell, n.Index, 1) // none on an error
		return len(own) == 0 || own[0].Chain != n.Hash
	}
	return true
}

// takeEvent returns the event's write, or else its receipt.
func (p Post) takeEvent(it item) (receipt, <-chan error) {
	_, _ = p.Keyring.Add(it.Cert) // Check says if it is needed
	e, err := p.Keyring.Check(it.Content)
	if err == nil && p.Keyring.Admits(e.Station, p.Self, nil) {
		return later, p.Records.Adopt(e)
	}
	if unknown := (*trust.UnknownOrigin)(nil); errors.As(err, &unknown) {
		return later, nil
	}
	p.Log.Warn("dropped an event that a replaced box handed over: it is invalid, or its maker is expelled", zap.String("event", it.Name.Hash.Short()))
	return settled, nil
}

func (p Post) takeAttachment(ctx context.Context, it item) receipt {
	if sha256.Sum256(it.Content) != it.Name.Hash {
		return later
	}
	if err := p.Attachments.TakeOver(ctx, it.Name.held(), it.Content); err != nil {
		p.Log.Warn("could not store what a replaced box handed over", zap.Error(err))
		return later
	}
	return settled
}
