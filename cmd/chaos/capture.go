//go:build linux

package main

import (
	"encoding/binary"
	"errors"
	"sync"
	"time"

	"golang.org/x/sys/unix"
)

const (
	captureFrame  = 1 << 16                // bytes; more than any frame
	captureWait   = 200 * time.Millisecond // how often the stop signal is checked
	captureBuffer = 8 << 20                // bytes that the kernel may queue
)

// listen reads every frame on every port of the bridge.
func (b *bridge) listen(heard func([]byte)) (stop func(), err error) { return b.sw.listen(heard) }

// listen reads every frame on every interface of the namespace.
func (n *netns) listen(heard func([]byte)) (stop func(), err error) {
	var fd int
	if err := n.do(func() (err error) {
		all := binary.BigEndian.Uint16(binary.NativeEndian.AppendUint16(nil, unix.ETH_P_ALL)) // in network byte order
		fd, err = unix.Socket(unix.AF_PACKET, unix.SOCK_RAW|unix.SOCK_CLOEXEC, int(all))
		return err
	}); err != nil {
		return nil, err
	}
	wait := unix.NsecToTimeval(captureWait.Nanoseconds())
	if err := errors.Join(unix.SetsockoptTimeval(fd, unix.SOL_SOCKET, unix.SO_RCVTIMEO, &wait),
		unix.SetsockoptInt(fd, unix.SOL_SOCKET, unix.SO_RCVBUFFORCE, captureBuffer)); err != nil {
		return nil, errors.Join(err, unix.Close(fd))
	}
	var g sync.WaitGroup
	done := make(chan struct{})
	g.Go(func() {
		frame := make([]byte, captureFrame)
		for {
			select {
			case <-done:
				return
			default:
			}
			if size, _, err := unix.Recvfrom(fd, frame, 0); err == nil {
				heard(frame[:size])
			}
		}
	})
	return func() {
		close(done)
		g.Wait()
		_ = unix.Close(fd)
	}, nil
}
