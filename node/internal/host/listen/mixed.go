package listen

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"sync"
	"syscall"
	"time"

	"go.uber.org/zap"
)

// mixedListener accepts TLS and plain HTTP on one port, told apart by the first byte. Accept returns connections
// after their TLS handshake, so that a silent client delays nobody and failed handshakes are not logged with the
// client's address.
type mixedListener struct {
	net.Listener
	config *tls.Config
	log    *zap.Logger
	ready  chan accepted
	ctx    context.Context
	cancel context.CancelFunc
	wg     sync.WaitGroup
}

func (b *mixedListener) run() {
	for {
		c, err := b.Listener.Accept()
		if err == nil {
			b.wg.Go(func() { b.detect(c) })
			continue
		}
		if errors.Is(err, net.ErrClosed) || !b.deliver(accepted{err: err}) { // http.Server waits after an error
			return
		}
	}
}

// detect determines the protocol of a connection and completes its TLS handshake.
func (b *mixedListener) detect(c net.Conn) {
	stop := context.AfterFunc(b.ctx, func() { c.Close() })
	defer stop()
	first, c, ok := peek(c)
	if !ok {
		c.Close()
		return
	}
	if first == tlsHandshake {
		t := tls.Server(c, b.config)
		ctx, cancel := context.WithTimeout(b.ctx, tlsTimeout)
		err := t.HandshakeContext(ctx)
		cancel()
		if err != nil {
			b.log.Debug("TLS handshake with a browser failed", zap.Error(err))
			c.Close()
			return
		}
		c = t
	}
	if !b.deliver(accepted{conn: c}) {
		c.Close()
	}
}

func (b *mixedListener) deliver(a accepted) bool {
	select {
	case b.ready <- a:
		return true
	case <-b.ctx.Done():
		return false
	}
}

// Accept implements net.Listener.
func (b *mixedListener) Accept() (net.Conn, error) {
	select {
	case a := <-b.ready:
		return a.conn, a.err
	case <-b.ctx.Done():
		return nil, net.ErrClosed
	}
}

// Close implements net.Listener. It also ends connections that were not accepted yet.
func (b *mixedListener) Close() error {
	b.cancel()
	err := b.Listener.Close()
	b.wg.Wait()
	return err
}

type accepted struct {
	conn net.Conn
	err  error
}

func listenMixed(l net.Listener, config *tls.Config, log *zap.Logger) *mixedListener {
	b := &mixedListener{Listener: l, config: config, log: log, ready: make(chan accepted)}
	b.ctx, b.cancel = context.WithCancel(context.Background())
	b.wg.Go(b.run)
	return b
}

// tlsHandshake is the first byte of a TLS connection. No HTTP request begins with it.
const tlsHandshake = 0x16

// peek waits for the first byte of a connection without consuming it. System sockets are returned unwrapped: the hub
// writes to them directly.
func peek(c net.Conn) (first byte, _ net.Conn, ok bool) {
	if c.SetReadDeadline(time.Now().Add(firstByteTimeout)) != nil {
		return 0, c, false
	}
	var b [1]byte
	var n int
	var err error
	if s, real := c.(syscall.Conn); real {
		n, err = peekSocket(s, b[:])
	} else {
		n, err = c.Read(b[:])
		c = &unreadConn{c, b[:n]}
	}
	return b[0], c, err == nil && n == 1 && c.SetReadDeadline(time.Time{}) == nil
}

func peekSocket(c syscall.Conn, b []byte) (n int, err error) {
	raw, err := c.SyscallConn()
	if err != nil {
		return 0, err
	}
	waited := raw.Read(func(fd uintptr) bool {
		for {
			if n, _, err = syscall.Recvfrom(int(fd), b, syscall.MSG_PEEK); err != syscall.EINTR {
				return err != syscall.EAGAIN
			}
		}
	})
	return n, errors.Join(waited, err)
}

// unreadConn returns bytes that were read too early before reading on.
type unreadConn struct {
	net.Conn
	first []byte
}

// Read implements net.Conn.
func (u *unreadConn) Read(b []byte) (int, error) {
	if len(u.first) == 0 {
		return u.Conn.Read(b)
	}
	n := copy(b, u.first)
	u.first = u.first[n:]
	return n, nil
}
