package live

import (
	"runtime"
	"sync"
	"syscall"
)

// maxWriters bounds the goroutines that write to sockets. They never block, so that more than there are cores would not
// help.
const maxWriters = 8

// writers write the queued frames of all sockets with a few goroutines: a frame for ten thousand sockets takes ten
// thousand writes, but no wake-ups. Sockets with alarms come first, in the order in which the hub added them. Writes do
// not block; what the kernel does not accept is written by a goroutine of the socket's own, so that slow clients delay
// nobody else.
type writers struct {
	wg sync.WaitGroup // writers, and goroutines of slow sockets

	mu       sync.Mutex
	nonEmpty *sync.Cond     // a queue is not empty, or closed is set
	queues   [2]socketQueue // urgent, other
	closed   bool
}

// The queues of writers.
const (
	urgentQueue = iota
	otherQueue
)

// socketQueue is a FIFO queue. It contains each socket at most once, which bounds it.
type socketQueue struct {
	list []*socket
	head int
}

func (l *socketQueue) push(s *socket) { l.list = append(l.list, s) }

func (l *socketQueue) pop() *socket {
	if l.head == len(l.list) {
		return nil
	}
	s := l.list[l.head]
	l.list[l.head] = nil
	if l.head++; l.head == len(l.list) {
		l.list, l.head = l.list[:0], 0
	} else if l.head > maxSockets {
		l.list, l.head = l.list[:copy(l.list, l.list[l.head:])], 0
	}
	return s
}

func newWriters() *writers {
	w := &writers{}
	w.nonEmpty = sync.NewCond(&w.mu)
	for range min(runtime.GOMAXPROCS(0), maxWriters) {
		w.wg.Go(w.run)
	}
	return w
}

// add appends sockets for which enqueue returned ok to a queue.
func (w *writers) add(at int, list ...*socket) {
	w.mu.Lock()
	for _, s := range list {
		w.queues[at].push(s)
	}
	w.mu.Unlock()
	if len(list) > 1 {
		w.nonEmpty.Broadcast()
	} else {
		w.nonEmpty.Signal()
	}
}

// busy reports whether sockets are waiting.
func (w *writers) busy() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, l := range w.queues {
		if l.head < len(l.list) {
			return true
		}
	}
	return false
}

// next waits for a socket; nil: the writers are closed.
func (w *writers) next() (*socket, int) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for {
		for at := range w.queues {
			if s := w.queues[at].pop(); s != nil {
				return s, at
			}
		}
		if w.closed {
			return nil, 0
		}
		w.nonEmpty.Wait()
	}
}

func (w *writers) run() {
	p := newDirectWriter()
	for s, at := w.next(); s != nil; s, at = w.next() {
		p.serve(s, at)
	}
}

// close stops the writers once their queues are empty. Nothing may be added afterwards.
func (w *writers) close() {
	w.mu.Lock()
	w.closed = true
	w.mu.Unlock()
	w.nonEmpty.Broadcast()
	w.wg.Wait()
}

// directWriter writes to sockets without blocking. Each goroutine has its own.
type directWriter struct {
	buf      []byte
	out      []byte // what is being written
	n        int
	err      error
	tryWrite func(fd uintptr) bool
}

func newDirectWriter() *directWriter {
	p := &directWriter{buf: make([]byte, 0, writeChunk)}
	p.tryWrite = func(fd uintptr) bool {
		for {
			p.n, p.err = syscall.Write(int(fd), p.out)
			switch p.err {
			case syscall.EINTR:
				continue
			case syscall.EAGAIN:
				p.n, p.err = 0, nil
			}
			return true // never wait: writeBlocking handles the rest
		}
	}
	return p
}

// serve writes the waiting frames of a socket, as many as fit one write.
func (p *directWriter) serve(s *socket, at int) {
	b, last := s.beginWrite(at, p.buf[:0])
	if len(b) == 0 {
		return
	}
	if s.raw == nil {
		s.writeBlocking(b, last)
		return
	}
	p.out = b
	if err := s.raw.Write(p.tryWrite); err != nil {
		p.n, p.err = 0, err
	}
	p.out = nil
	if cap(b) <= 2*writeChunk {
		p.buf = b
	}
	switch {
	case p.err != nil:
		s.kill()
		s.discardQueue()
	case p.n < len(b):
		s.writeBlocking(b[p.n:], last)
		return
	case last:
		s.halfClose()
	}
	s.endWrite()
}
