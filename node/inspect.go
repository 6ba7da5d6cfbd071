package node

import (
	"context"
	"io"
	"time"

	"hivemesh/alerts"
)

// DebugRequest asks for a bundle.
type DebugRequest struct {
	Profile time.Duration `json:"profile"` // how long to profile the CPU, in nanoseconds; 0: not at all
}

// WriteDebug writes a tar.gz by which somebody else can see how this station is. It holds no personal data: nothing of
// incidents, people or contacts, and no keys.
func (n *Node) WriteDebug(ctx context.Context, to io.Writer, r DebugRequest) error {
	return n.monitor.WriteBundle(ctx, to, n.cfg, r.Profile)
}

// Certificates lists the certificates on which this station depends, and those that it hands out.
func (n *Node) Certificates() []CertificateStatus { return n.certs.Certificates() }

// Clock returns the time that the stations agree on, which leaders stamp on entries; false while it is a guess or in dispute.
func (n *Node) Clock() (time.Time, bool) {
	if n.peer.ExpiryPause() == 0 {
		return n.peer.AgreedTime()
	}
	now, known := n.peer.KnownTime()
	_, disputed := n.peer.TimeDispute()
	return now, known && !disputed
}

// Headers returns the headers of all incidents that this station shows, in the order in which it first saw them.
func (n *Node) Headers() []alerts.IncidentHeader { return n.view.Headers() }

// Record runs f on the state of a cell's record, for tests and simulations; false if this station does not follow the
// cell. f must not keep the state.
func (n *Node) Record(cell alerts.CellID, f func(*alerts.State)) bool { return n.peer.Read(cell, f) }

// Entries returns up to most entries of a cell's record from an index on.
func (n *Node) Entries(cell alerts.CellID, from uint64, most int) ([]alerts.Entry, error) {
	return n.peer.Entries(cell, from, most)
}
