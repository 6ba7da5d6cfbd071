package retirement

import (
	"bufio"
	"context"
	"fmt"
	"net"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/record"
	"hivemesh/cluster/trust"
	"hivemesh/cluster/wire"
	"hivemesh/node/internal/incident/attachments"
	"hivemesh/node/internal/incident/view"
)

// By this exchange a box finds out that it was replaced or expelled, and a replaced box hands what it holds to a post or centre.
// It deletes nothing.
//
// The rule not to break: a revoked station is told its own revocation, and whether what it offers is still wanted. It is never sent
// anything else.

const (
	// A request has at most maxItems, and is closed once it has batchBytes of content. With one more photo it still fits in a frame.
	maxItems   = 256
	batchBytes = 256 << 10
	// requestTimeout is for one request and its answer: the biggest at 100 kbit/s.
	requestTimeout = 4 * time.Minute
	// greetingTimeout is for the first frame, which the post sends unasked.
	greetingTimeout = 10 * time.Second
)

// Mesh is what this package needs of the other stations.
type Mesh interface {
	DialRetired(ctx context.Context, addr string) (net.Conn, error)
	PostAddrs() []string
	Members() []gossip.Member
	Via(alerts.StationID) []alerts.StationID
	Follows(alerts.StationID, alerts.CellID) bool
}

// Records is what it needs of this station's records and pending events.
type Records interface {
	OwnCell() alerts.CellID
	Cells() []alerts.CellID
	KnownCells() []alerts.CellID
	Status(alerts.CellID) (record.Status, int)
	Entries(cell alerts.CellID, from uint64, most int) ([]alerts.Entry, error)
	PendingOf(alerts.CellID) []alerts.Event
	Keeps(alerts.CellID, alerts.IncidentID, alerts.Hash) bool
	Adopt(alerts.Event) <-chan error
}

// HandOverConfig is what both sides are made of.
type HandOverConfig struct {
	Self        alerts.StationID
	Mesh        Mesh
	Records     Records
	Keyring     *trust.Keyring
	View        *view.View
	Attachments *attachments.Store
	Log         *zap.Logger
}

// greeting opens a connection. Requests and their answers follow only if the caller is replaced, or a post that speaks for such a box.
type greeting struct {
	Revocation []byte `cbor:"1,keyasint,omitempty"` // of the caller
}

// offer names or carries items of one cell.
type offer struct {
	Cell  alerts.CellID `cbor:"1,keyasint"`
	Items []item        `cbor:"2,keyasint"`
}

type offerAnswer struct {
	Receipts []receipt `cbor:"1,keyasint"` // one for each item
}

// item is offered by its name first, and with its content if it is wanted.
type item struct {
	Name    itemName `cbor:"1,keyasint"`
	Content []byte   `cbor:"2,keyasint,omitempty"`
	Cert    []byte   `cbor:"3,keyasint,omitempty"` // of an event's maker
}

type itemName struct {
	Kind     itemKind          `cbor:"1,keyasint"`
	Hash     alerts.Hash       `cbor:"2,keyasint"`
	Incident alerts.IncidentID `cbor:"3,keyasint,omitempty"`
	Index    uint64            `cbor:"4,keyasint,omitempty"`
	Sort     attachments.Sort  `cbor:"5,keyasint,omitempty"`
}

func (n itemName) held() attachments.Held {
	return attachments.Held{Incident: n.Incident, Hash: n.Hash, Sort: n.Sort}
}

type itemKind uint

const (
	kindEvent      itemKind = iota + 1
	kindAttachment          // of a Sort
	kindChain               // a record up to Index, where its running hash is Hash; it has no content
)

type receipt uint

const (
	later   receipt = iota // the post cannot store it now
	wanted                 // send its content
	settled                // it is on a post's disk, was erased, or can never be accepted
)

// link is a connection to a post or centre.
type link struct {
	greeting
	conn    net.Conn
	r       *bufio.Reader
	unwatch func() bool
}

// dial returns a link that lasts until close, or until ctx ends.
func dial(ctx context.Context, mesh Mesh, addr string) (*link, error) {
	conn, err := mesh.DialRetired(ctx, addr)
	if err != nil {
		return nil, err
	}
	l := &link{conn: conn, r: bufio.NewReader(conn), unwatch: context.AfterFunc(ctx, func() { conn.Close() })}
	conn.SetDeadline(time.Now().Add(greetingTimeout))
	if err := wire.ReadFrame(l.r, &l.greeting); err != nil {
		l.close()
		return nil, err
	}
	return l, nil
}

func (l *link) close() {
	l.unwatch()
	l.conn.Close()
}

func (l *link) ask(req offer) ([]receipt, error) {
	l.conn.SetDeadline(time.Now().Add(requestTimeout))
	if err := wire.WriteFrame(l.conn, req); err != nil {
		return nil, err
	}
	var a offerAnswer
	if err := wire.ReadFrame(l.r, &a); err != nil {
		return nil, err
	}
	if len(a.Receipts) != len(req.Items) {
		return nil, fmt.Errorf("%d receipts for %d items", len(a.Receipts), len(req.Items))
	}
	return a.Receipts, nil
}
