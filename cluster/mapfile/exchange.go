package mapfile

import (
	"bufio"
	"crypto/sha256"
	"errors"
	"io"
	"net"
	"os"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/cluster/wire"
)

const (
	version = 1
	// maxRequest and maxAnswer bound the frames in bytes; the longest answer is a list of pieces, or a piece.
	maxRequest, maxAnswer = 256, pieceBytes + 256
	// answerTimeout bounds one request and its answer: 16 KB, the smallest step, over a link of 10 kbit/s.
	answerTimeout = 15 * time.Second
	// maxServeTime is how long one station is served before others may have its place.
	maxServeTime = 5 * time.Minute
	// maxServed bounds how many stations are served at once: alarms share the uplink.
	maxServed = 4
)

// request asks for some bytes of a map or, if Bytes is 0, for the list of its pieces. With Damaged set it reports that
// the piece at At arrived damaged.
type request struct {
	Version uint64 `cbor:"1,keyasint"`
	SHA256  []byte `cbor:"2,keyasint"`
	At      int64  `cbor:"3,keyasint,omitempty"`
	Bytes   int    `cbor:"4,keyasint,omitempty"`
	Damaged bool   `cbor:"5,keyasint,omitempty"`
}

// answer is empty if the complete map is not here.
type answer struct {
	Bytes []byte `cbor:"1,keyasint,omitempty"`
}

// Exchange sends maps to other stations, and fetches them.
type Exchange struct {
	port     *trust.Port
	store    *Store
	onDamage func() // called when a peer reports a damaged piece from here
	log      *zap.Logger
	busy     chan struct{}
}

// OpenExchange starts to answer at the mesh port, until that is closed.
func OpenExchange(port *trust.Port, store *Store, onDamage func(), log *zap.Logger) *Exchange {
	x := &Exchange{port: port, store: store, onDamage: onDamage, log: log, busy: make(chan struct{}, maxServed)}
	port.Handle(store.proto, x.serve)
	return x
}

func (x *Exchange) serve(peer alerts.StationID, c net.Conn) {
	defer c.Close()
	select {
	case x.busy <- struct{}{}:
		defer func() { <-x.busy }()
	default:
		return // the peer asks another station, or again
	}
	r := bufio.NewReader(c)
	for began := time.Now(); time.Since(began) < maxServeTime; {
		_ = c.SetDeadline(time.Now().Add(answerTimeout + maxPause)) // on an error the next call fails, too
		var a request
		if err := wire.ReadFrameMax(r, &a, maxRequest); err != nil || a.Version != version || len(a.SHA256) != sha256.Size {
			return
		}
		b, err := x.answer(a)
		if err != nil && !errors.Is(err, os.ErrNotExist) {
			x.log.Warn("could not read the file", zap.Error(err))
		}
		if err := wire.WriteFrame(c, answer{b}); err != nil {
			x.log.Debug("could not send the file", zap.String("to", string(peer)), zap.Error(err))
			return
		}
	}
}

func (x *Exchange) answer(a request) ([]byte, error) {
	h := alerts.Hash(a.SHA256)
	switch {
	case a.Damaged:
		x.onDamage()
		return nil, nil
	case !x.store.Has(h):
		return nil, nil
	case a.Bytes == 0:
		return os.ReadFile(x.store.path(h, listed))
	}
	f, err := x.store.Open(h)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	b := make([]byte, min(max(a.Bytes, 0), pieceBytes))
	n, err := f.ReadAt(b, max(a.At, 0))
	if errors.Is(err, io.EOF) {
		err = nil
	}
	return b[:n], err
}
