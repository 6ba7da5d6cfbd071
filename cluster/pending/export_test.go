package pending

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"io"
	"net"
	"testing"

	"go.etcd.io/bbolt"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/cluster/wire"
)

// CopyWithin is how soon another station's event is written.
const CopyWithin = copyWithin

// Commits returns the number of bbolt's transactions. The writer must be idle.
func (s *Set) Commits(t *testing.T) int {
	t.Helper()
	n := 0
	if err := s.db.View(func(tx *bbolt.Tx) error { n = tx.ID(); return nil }); err != nil {
		t.Fatal(err)
	}
	return n
}

// Rot flips a bit of an event on disk. The writer must be idle.
func (s *Set) Rot(t *testing.T, id alerts.Hash) {
	t.Helper()
	err := s.db.Update(func(tx *bbolt.Tx) error {
		b := tx.Bucket(eventsBucket)
		raw := bytes.Clone(b.Get(id[:]))
		raw[len(raw)/2] ^= 1
		return b.Put(id[:], raw)
	})
	if err != nil {
		t.Fatal(err)
	}
}

// Reader returns a function that reads any bytes as frames of a stream and as messages of an exchange, and answers
// them. It checks that what was read can be encoded again, that an answer fits a frame, and that events waiting for
// certificates are bounded.
func Reader(ring *trust.Keyring, set *Set) func(t *testing.T, b []byte) {
	l := &Links{cfg: LinksConfig{Keyring: ring, Set: set}, intake: newIntake(ring, set, nil), seen: newSeen()}
	s := &Sync{cfg: SyncConfig{Keyring: ring, Set: set, Heads: func() []Head { return []Head{{Cell: "yongqing"}} }}, intake: l.intake}
	s.ctx = context.Background()
	return func(t *testing.T, b []byte) {
		in := &inbound{l: l, peer: "thief", r: bufio.NewReader(bytes.NewReader(nil)), uncertified: uncertified{t: l.intake}, acks: make(chan *receivedEvent, 1), asks: make(chan alerts.StationID, 1)}
		reads(t, b, maxFrame, func(f frame) { in.handle(f) })
		if in.uncertified.size > maxUncertified {
			t.Errorf("%d events wait for certificates", in.uncertified.size)
		}
		for _, opens := range []bool{true, false} {
			d := s.side("thief", opens)
			reads(t, b, wire.MaxFrame, func(m message) {
				out := d.step(m)
				if len(out.Events) > batchSize || len(out.Certs) > maxUncertified {
					t.Errorf("an answer of %d events and %d certificates", len(out.Events), len(out.Certs))
				}
				if err := wire.WriteFrame(io.Discard, out); err != nil {
					t.Errorf("an answer that cannot be sent: %v", err)
				}
			})
		}
	}
}

// reads reads frames until one is invalid, and encodes and decodes each again.
func reads[T any](t *testing.T, b []byte, limit int, took func(T)) {
	for r := bufio.NewReader(bytes.NewReader(b)); ; {
		var v, again T
		err := wire.ReadFrameMax(r, &v, limit)
		if err != nil {
			if err != io.EOF && err != io.ErrUnexpectedEOF && !errors.Is(err, wire.ErrMalformed) {
				t.Errorf("unnamed error: %v", err)
			}
			return
		}
		var said, twice bytes.Buffer
		if err := wire.WriteFrame(&said, v); err != nil {
			t.Fatal(err)
		}
		form := bytes.Clone(said.Bytes())
		if err := wire.ReadFrame(bufio.NewReader(&said), &again); err != nil {
			t.Fatalf("%+v cannot be said again: %v", v, err)
		}
		if err := wire.WriteFrame(&twice, again); err != nil || !bytes.Equal(twice.Bytes(), form) {
			t.Fatalf("%+v became %+v", v, again)
		}
		took(v)
	}
}

// Queued is a link with a stream that nobody writes to, to inspect its queue.
type Queued struct{ k *link }

func NewQueued(c net.Conn) Queued {
	k := newLink(&Links{ctx: context.Background(), intake: newIntake(nil, nil, nil)}, Peer{})
	k.conn = c
	return Queued{k}
}

func (q Queued) Push(priority alerts.Priority, b string) bool { return q.k.push(priority, []byte(b)) }

func (q Queued) Cast(priority alerts.Priority, topic, b string) { q.k.cast(priority, topic, []byte(b)) }

// Waits returns how many bytes are queued, and the maximum.
func (q Queued) Waits() (now, most int) { return q.k.waiting.size, maxQueued }

// Drain returns what would be written now, in order.
func (q Queued) Drain() (out []string) {
	for b := q.k.next(); b != nil; b = q.k.next() {
		out = append(out, string(b))
	}
	return out
}
