package cluster

import (
	"context"
	"errors"
	"net"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
)

// Pairing answers boxes that are no stations yet, and the posts that speak for them.
type Pairing interface {
	// ServeBox takes a stranger's connection at a post or centre, and closes it.
	ServeBox(c net.Conn)
	// AnswerPost answers AskAuthority, where the authority is.
	AnswerPost(from alerts.StationID, request []byte) ([]byte, error)
}

// HandlePairing registers p, before Open. It is called from StartFollowing on.
func (c *Peer) HandlePairing(p Pairing) { c.pairing = p }

func (c *Peer) openPairing() {
	if c.pairing == nil || !c.cfg.Identity.Kind.Trusted() {
		return
	}
	c.port.HandleBoxes(func(conn net.Conn) {
		defer conn.Close()
		if c.started.Load() {
			c.pairing.ServeBox(conn)
		}
	})
	if c.cfg.Join == nil {
		return
	}
	c.port.Handle(trust.ProtoAuthority, func(from alerts.StationID, conn net.Conn) {
		defer conn.Close()
		if kind, _ := c.cfg.Keyring.Kind(from); kind.Trusted() && c.started.Load() {
			trust.ServePairing(conn, func(request []byte) ([]byte, error) { return c.pairing.AnswerPost(from, request) })
		}
	})
}

// AskAuthority sends a request to the other post or centre that holds the authority. Errors wrap trust.ErrBusy or
// trust.ErrNoAuthority.
func (c *Peer) AskAuthority(ctx context.Context, request []byte) ([]byte, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(c.ctx, cancel)()
	errs := []error{trust.ErrNoAuthority}
	for _, m := range c.Members() {
		if !m.Admits || !m.Alive {
			continue
		}
		if kind, _ := c.cfg.Keyring.Kind(m.Station); !kind.Trusted() { // hints may lie
			continue
		}
		answer, err := c.port.AskAuthority(ctx, m.Mesh, m.Station, request)
		if err == nil || errors.Is(err, trust.ErrBusy) {
			return answer, err
		}
		errs = append(errs, err)
	}
	return nil, errors.Join(errs...)
}
