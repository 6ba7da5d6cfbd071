package pending

import (
	"bufio"
	"crypto/sha256"
	"net"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/wire"
)

// maxAcks bounds the events of one stream that wait for the disk. Beyond it events are not acknowledged: reading on is
// more urgent, and a missing acknowledgement is safe.
const maxAcks = 1024

// inbound is a stream that a peer dialled.
type inbound struct {
	l           *Links
	peer        alerts.StationID
	conn        net.Conn
	r           *bufio.Reader
	uncertified uncertified
	acks        chan *receivedEvent // events that wait for the disk, in order. Pointers, since a station has many streams and most have no events waiting
	asks        chan alerts.StationID
	ended       chan struct{} // closed when the stream has ended
}

// serve reads a peer's stream until it ends. A peer has one stream: a new one closes the one before.
func (l *Links) serve(peer alerts.StationID, c net.Conn) {
	defer c.Close()
	if !l.enter(peer, c) {
		return
	}
	defer l.leave(peer, c)
	in := &inbound{
		l: l, peer: peer, conn: c, r: bufio.NewReaderSize(c, streamBuffer), uncertified: uncertified{t: l.intake},
		acks: make(chan *receivedEvent, maxAcks), asks: make(chan alerts.StationID, maxUncertified),
		ended: make(chan struct{}),
	}
	var wg sync.WaitGroup
	wg.Go(in.answer)
	for {
		var f frame
		if err := wire.ReadFrameMax(in.r, &f, maxFrame); err != nil {
			l.countBadFrame(err)
			break
		}
		in.handle(f)
	}
	close(in.ended)
	c.Close() // unblocks a write of answer
	wg.Wait()
}

func (l *Links) enter(peer alerts.StationID, c net.Conn) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.closed {
		return false
	}
	if old := l.in[peer]; old != nil {
		l.wg.Go(func() { old.Close() }) // in a goroutine, since closing may write and the old stream may be dead
	}
	l.in[peer] = c
	l.wg.Add(1)
	return true
}

func (l *Links) leave(peer alerts.StationID, c net.Conn) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.in[peer] == c {
		delete(l.in, peer)
	}
	l.wg.Done()
}

func (in *inbound) handle(f frame) {
	switch {
	case f.Event != nil:
		in.event(f.Event, f.Hops)
	case f.Topic != "":
		if in.l.cfg.OnCast != nil {
			in.l.cfg.OnCast(f.Topic, in.peer, f.Body)
		}
	case f.CertOf != "":
		for _, raw := range in.uncertified.answer(alerts.StationID(f.CertOf), f.Cert) {
			in.event(raw, 0)
		}
	}
}

// event accepts one event. A relayed event that was here before is dropped without checking it again: in a big county a
// station gets each alarm a dozen times.
func (in *inbound) event(raw []byte, hops uint64) {
	sum := sha256.Sum256(raw)
	if hops > 0 && in.l.seen.has(sum) {
		in.l.intake.count(func(s *Stats) { s.Received, s.Duplicates = s.Received+1, s.Duplicates+1 })
		return
	}
	relay := func(e alerts.Event) {
		if e.Countywide() && in.l.seen.add(sum) {
			in.l.relay(e, in.peer, hops)
		}
	}
	put := func(e alerts.Event) (<-chan error, bool) {
		return in.l.cfg.Set.putCopy(e, func() { relay(e) }, in.arrival())
	}
	k, unknown, ok := in.l.intake.event(raw, in.peer, nil, put) // events from before an expulsion arrive by Sync, not here
	if unknown != "" {
		if in.uncertified.hold(unknown, raw) {
			select {
			case in.asks <- unknown:
			default:
				in.uncertified.answer(unknown, nil) // too many requests wait: leave the event to Sync
			}
		}
		return
	}
	if !ok {
		return
	}
	if !k.added {
		relay(k.e) // it came by the record first, which others may not follow
	}
	if hops > 0 {
		return // the relaying peer does not count acknowledgements
	}
	select {
	case in.acks <- &k:
	default:
	}
}

// arrival is what watchers are told of the event that was just read. Of a burst only the last is Flashed, so that they
// can handle all of it at once.
func (in *inbound) arrival() Change {
	if in.r.Buffered() > 0 {
		return Added
	}
	return Flashed
}

// answer writes replies: acknowledgements when events are on disk, and requests for certificates, which do not wait for
// the disk.
func (in *inbound) answer() {
	acks := in.acks
	var first *receivedEvent
	var disk <-chan error // of first; nil: no event waits, and the next may be taken from acks
	for {
		var f frame
		select {
		case <-in.ended:
			return
		case first = <-acks:
			disk, acks = first.kept, nil
			continue
		case err := <-disk:
			if err == nil {
				f.Kept = append(f.Kept, first.e.ID[:]...)
			}
			disk, acks = nil, in.acks
			if more, ok := in.gather(&f); ok {
				first, disk, acks = more, more.kept, nil
			}
			if f.Kept == nil {
				continue
			}
		case s := <-in.asks:
			f.CertOf = string(s)
		}
		b, err := encode(f)
		if err == nil {
			in.conn.SetWriteDeadline(time.Now().Add(writeTimeout))
			_, err = in.conn.Write(b)
		}
		if err != nil {
			in.conn.Close()
			return
		}
	}
}

// gather adds acknowledgements of further events that are on disk; ok: more is the first one that is not.
func (in *inbound) gather(f *frame) (more *receivedEvent, ok bool) {
	for {
		select {
		case k := <-in.acks:
			select {
			case err := <-k.kept:
				if err == nil {
					f.Kept = append(f.Kept, k.e.ID[:]...)
				}
			default:
				return k, true
			}
		default:
			return nil, false
		}
	}
}

func splitIDs(b []byte) []alerts.Hash {
	var out []alerts.Hash
	for ; len(b) >= len(alerts.Hash{}); b = b[len(alerts.Hash{}):] {
		out = append(out, alerts.Hash(b[:len(alerts.Hash{})]))
	}
	return out
}
