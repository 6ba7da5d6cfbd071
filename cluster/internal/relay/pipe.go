package relay

import (
	"context"
	"errors"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"

	"hivemesh/cluster/trust"
)

const (
	// deadAfter is after how much silence a link counts as dead. A router that forgets a connection closes nothing.
	deadAfter = 9 * time.Second
	// maxBacklog bounds the bytes that wait for a link's connection; a peer that lets more pile up loses the link.
	maxBacklog = 16 << 20
	// keptBuffer is the largest write buffer that a link keeps for the next write: a relay has hundreds of links.
	keptBuffer = 16 << 10

	// The header of a yamux frame, by its specification.
	frameHeader = 12
	frameTypeAt = 1
	frameData   = 0
)

var errBacklog = errors.New("the peer does not read")

// pipe is a link's connection as yamux sees it. Its Write never blocks, and frames that gather meanwhile leave in one
// TLS record. Streams wait for it instead, each for its own last piece: yamux's queue knows no fairness, and would put
// 64 frames of a photo ahead of an alarm.
type pipe struct {
	net.Conn
	ctx    context.Context // ends with the pipe; its cause says why
	cancel context.CancelCauseFunc
	reads  *rate.Limiter // bytes; nil: no limit
	wake   chan struct{} // something waits in out

	// Bytes of all streams' data:
	queued atomic.Int64 // given to yamux
	sent   atomic.Int64 // given to the kernel

	mu        sync.Mutex
	out       []byte
	outData   int64         // bytes of streams' data in out
	lastWrite time.Time     // of a frame
	progress  chan struct{} // closed when sent grows; nil: nobody waits
}

func newPipe(ctx context.Context, c net.Conn, reads *rate.Limiter) *pipe {
	p := &pipe{Conn: c, reads: reads, wake: make(chan struct{}, 1), lastWrite: time.Now()}
	p.ctx, p.cancel = context.WithCancelCause(ctx)
	return p
}

// Read implements net.Conn.
func (p *pipe) Read(b []byte) (int, error) {
	p.Conn.SetReadDeadline(time.Now().Add(deadAfter)) // on an error Read fails, too
	n, err := p.Conn.Read(b)
	if err == nil && p.reads != nil {
		err = p.reads.WaitN(p.ctx, n)
	}
	if err != nil {
		p.end(err)
	}
	return n, err
}

// Write queues one frame.
func (p *pipe) Write(frame []byte) (int, error) {
	p.mu.Lock()
	p.out, p.lastWrite = append(p.out, frame...), time.Now()
	if len(frame) > frameHeader && frame[frameTypeAt] == frameData {
		p.outData += int64(len(frame) - frameHeader)
	}
	backlog := len(p.out)
	p.mu.Unlock()
	if backlog > maxBacklog {
		p.end(errBacklog)
		return 0, errBacklog
	}
	signal(p.wake)
	return len(frame), nil
}

// SetWriteDeadline implements net.Conn; Write never waits.
func (p *pipe) SetWriteDeadline(time.Time) error { return nil }

// flush writes queued frames until the pipe ends.
func (p *pipe) flush() {
	for spare := []byte(nil); ; {
		select {
		case <-p.ctx.Done():
			p.end(nil)
			return
		case <-p.wake:
		}
		p.mu.Lock()
		b, data := p.out, p.outData
		p.out, p.outData = spare, 0
		p.mu.Unlock()
		if _, err := p.Conn.Write(b); err != nil {
			p.end(err)
			return
		}
		p.sent.Add(data)
		p.wakeWriters()
		if spare = b[:0]; cap(b) > keptBuffer {
			spare = nil
		}
	}
}

// nextProgress returns a channel that is closed when waiting writers should look again.
func (p *pipe) nextProgress() <-chan struct{} {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.progress == nil {
		p.progress = make(chan struct{})
	}
	return p.progress
}

func (p *pipe) wakeWriters() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.progress != nil {
		close(p.progress)
		p.progress = nil
	}
}

// idleFor returns how long nothing has been written.
func (p *pipe) idleFor() time.Duration {
	p.mu.Lock()
	defer p.mu.Unlock()
	return time.Since(p.lastWrite)
}

// end closes the connection. The first reason stays.
func (p *pipe) end(why error) {
	p.cancel(why)
	trust.Abort(p.Conn)
}

// Close implements net.Conn.
func (p *pipe) Close() error {
	p.end(net.ErrClosed)
	return nil
}

func signal(c chan struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}
