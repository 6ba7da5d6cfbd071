package memnet

import "time"

const (
	segment   = 1400 // bytes of payload in a TCP segment
	tcpHeader = 52   // IPv4, TCP and its timestamp option
	udpHeader = 28   // IPv4 and UDP
)

// queue is one direction of a host's link: first in, first out, and without a limit. Guarded by the network's lock.
type queue struct {
	rate int       // bits per second; 0 is unlimited
	idle time.Time // when all that is queued will have passed
}

// add queues size bytes, and returns how long it is until they have passed.
func (q *queue) add(size int) time.Duration {
	if q.rate <= 0 {
		return 0
	}
	now := time.Now()
	if q.idle.Before(now) {
		q.idle = now
	}
	q.idle = q.idle.Add(time.Duration(size) * 8 * time.Second / time.Duration(q.rate))
	return q.idle.Sub(now)
}

// Rate limits the speed of a host's link in each direction; 0 lifts the limit. All its streams and packets share one
// queue per direction, as in a router with an oversized buffer. Headers take time; handshakes and acknowledgements do
// not queue.
func (n *Network) Rate(name string, bitsPerSecond int) {
	n.mu.Lock()
	defer n.mu.Unlock()
	h := n.host(name)
	h.up.rate, h.down.rate = bitsPerSecond, bitsPerSecond
}

// carry calls arrive, with the lock held, when size bytes have passed the sender's queue, the latency and the
// receiver's queue.
func (n *Network) carry(from, to *Host, size int, latency time.Duration, arrive func()) {
	if from == to {
		arrive()
		return
	}
	n.after(from.up.add(size)+latency, func() { n.after(to.down.add(size), arrive) })
}

// after calls f with the lock held: at once if there is nothing to wait for.
func (n *Network) after(wait time.Duration, f func()) {
	if wait <= 0 {
		f()
		return
	}
	time.AfterFunc(wait, func() {
		n.mu.Lock()
		defer n.mu.Unlock()
		f()
	})
}

// WireBytes returns what a host has sent and received, as a SIM card is billed: the payload, 52 bytes for each TCP
// segment of at most 1,400, 52 for the acknowledgement of every two segments of a write, three segments to open a
// stream and four to close it, two for each keep-alive, and 28 bytes for each packet. Retransmissions are not counted.
func (n *Network) WireBytes(name string) uint64 {
	n.mu.Lock()
	defer n.mu.Unlock()
	h := n.host(name)
	for s := range n.streams {
		if s.touches(h) {
			s.billKeepAlives()
		}
	}
	return h.billed
}

// bill charges the sender for size bytes and, if they arrive, both hosts for those and the reply. to is nil for an
// address that leads nowhere.
func bill(from, to *Host, size, reply int, arrives bool) {
	if from == to || from.off {
		return
	}
	from.billed += uint64(size)
	if arrives {
		from.billed += uint64(reply)
		to.billed += uint64(size + reply)
	}
}

// segments returns how many segments a write takes; the end of a stream takes one.
func segments(size int) int { return max(1, (size+segment-1)/segment) }
