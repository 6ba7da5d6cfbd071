package sipline

import (
	"context"
	"net/netip"
	"slices"
	"sync"
	"time"
)

const (
	// maxPackets SIP packets leave in any paceWindow. Yeastar's gateways block an address that sends 40 in two seconds.
	maxPackets, paceWindow = 30, 2 * time.Second
	// packetGap spaces them evenly, since after a burst every ACK would wait for the whole window. It allows 5% for jitter.
	packetGap = paceWindow / maxPackets * 105 / 100
	// maxOutbox packets wait; further ones are lost. The gateway repeats what it misses.
	maxOutbox = 256
	// hangUpYields is how long a hang-up lets new calls go first: the time to replace 30 calls by 30 others.
	hangUpYields = 10 * time.Second
)

// pace sends every SIP packet of a line. A new request waits until the outbox is empty and then leaves at once, so that no
// transaction's timer runs during the wait, and what the gateway waits for goes first.
type pace struct {
	ctx  context.Context // nothing is sent or waited for after its end
	wake chan struct{}

	mu     sync.Mutex
	outbox []packet
	turns  []turn // by due
}

type packet struct {
	from *socket
	to   netip.AddrPort
	data string
}

// turn is the place of a request that has not begun.
type turn struct {
	due         time.Time
	begin, done chan struct{}
}

func (p *pace) run(gap time.Duration) {
	for p.ctx.Err() == nil {
		p.mu.Lock()
		switch {
		case len(p.outbox) > 0:
			next := p.outbox[0]
			p.outbox = p.outbox[1:]
			p.mu.Unlock()
			_, _ = next.from.WriteToUDPAddrPort([]byte(next.data), next.to) // as a lost packet
			sleep(p.ctx, gap)
		case len(p.turns) > 0:
			next := p.turns[0]
			p.turns = p.turns[1:]
			p.mu.Unlock()
			close(next.begin)
			<-next.done
		default:
			p.mu.Unlock()
			select {
			case <-p.wake:
			case <-p.ctx.Done():
			}
		}
	}
}

// send never blocks. It drops the repetition of a packet that has not left yet.
func (p *pace) send(next packet) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.outbox) < maxOutbox && !slices.Contains(p.outbox, next) {
		p.outbox = append(p.outbox, next)
		p.signal()
	}
}

// await returns when a packet would leave at once and no request is due earlier, or when ctx has ended. The caller must call
// done in either case, after it has sent.
func (p *pace) await(ctx context.Context, due time.Time) (done func()) {
	t := turn{due, make(chan struct{}), make(chan struct{})}
	p.mu.Lock()
	p.turns = append(p.turns, t)
	slices.SortStableFunc(p.turns, func(a, b turn) int { return a.due.Compare(b.due) })
	p.signal()
	p.mu.Unlock()
	select {
	case <-t.begin:
	case <-p.ctx.Done():
	case <-ctx.Done():
	}
	return func() { close(t.done) }
}

func (p *pace) signal() {
	select {
	case p.wake <- struct{}{}:
	default:
	}
}
