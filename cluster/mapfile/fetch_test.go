package mapfile

import (
	"context"
	"errors"
	"net"
	"testing"
	"testing/synctest"
)

// cancelling is a connection that fails at the moment when its transfer is cancelled.
type cancelling struct {
	net.Conn
	cancel func()
}

func (c cancelling) Write([]byte) (int, error) {
	c.cancel()
	return 0, net.ErrClosed
}

// Cancelling closes the connection on a goroutine of its own. That crashed the station if the transfer had dropped the
// connection first, as when an admin stops a rollout.
func TestATransferIsCancelledWhileItsConnectionFails(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for range 100 {
			ctx, cancel := context.WithCancel(t.Context())
			conn, _ := net.Pipe()
			s := &sources{conn: cancelling{conn, cancel}}
			if _, err := s.request(ctx, request{}); !errors.Is(err, context.Canceled) {
				t.Fatal(err)
			}
			synctest.Wait()
		}
	})
}
