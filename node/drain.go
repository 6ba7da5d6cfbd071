package node

import (
	"context"
	"slices"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/record"
)

// drainPoll is how often Drain looks whether others have taken over.
const drainPoll = 200 * time.Millisecond

// DrainRequest asks a station to hand its work to others, or with Undo to take it up again.
type DrainRequest struct {
	Wait time.Duration `json:"wait"` // how long to wait for the others, in nanoseconds
	Undo bool          `json:"undo"`
}

// DrainResult says what still depends on the station.
type DrainResult struct {
	Leads   []alerts.CellID `json:"leads"`   // cells whose record it still leads
	Pending int             `json:"pending"` // events that are not on the record yet
	Clients int             `json:"clients"` // open pages, which reach no other station
	Stops   []alerts.CellID `json:"stops"`   // cells that have no majority of voters, and record nothing, without it
}

// Drained reports whether others have taken over all that must not wait for this station.
func (r DrainResult) Drained() bool { return len(r.Leads) == 0 && r.Pending == 0 }

// Drain hands leadership and clients to other stations, so that this one can be stopped without an election or an
// interrupted page. It returns when that is done, or after d.Wait. The station goes on taking alerts.
func (n *Node) Drain(ctx context.Context, d DrainRequest) DrainResult {
	n.log.Info("drain", zap.Bool("undo", d.Undo))
	n.peer.SetDraining(!d.Undo)
	n.web.SetDraining(!d.Undo)
	ctx, cancel := context.WithTimeout(ctx, d.Wait)
	defer cancel()
	for {
		r := n.dependents()
		if d.Undo || r.Drained() && r.Clients == 0 {
			return r
		}
		select {
		case <-ctx.Done():
			return r
		case <-time.After(drainPoll):
		}
	}
}

// dependents returns what depends on this station now.
func (n *Node) dependents() DrainResult {
	r := DrainResult{Clients: n.web.Clients(), Leads: []alerts.CellID{}, Stops: n.StoppedWithout(n.identity.Station)}
	for _, cell := range n.peer.KnownCells() {
		s, pending := n.peer.Status(cell)
		r.Pending += pending
		if s.Role == record.Leader {
			r.Leads = append(r.Leads, cell)
		}
	}
	return r
}

// StoppedWithout returns the cells whose record would stop without a station: it votes there, and too few of the other
// voters are alive. Cells that are not followed here are not among them.
func (n *Node) StoppedWithout(s alerts.StationID) []alerts.CellID {
	others := map[alerts.StationID]bool{}
	for _, m := range n.peer.Members() {
		others[m.Station] = m.Alive && m.Station != s
	}
	stopped := []alerts.CellID{}
	for _, cell := range n.peer.KnownCells() {
		if n.peer.Directory().CurrentCell(cell) != cell { // merged into another: its record has ended
			continue
		}
		status, _ := n.peer.Status(cell)
		left := 0
		for _, v := range status.Voters {
			if others[v] {
				left++
			}
		}
		if slices.Contains(status.Voters, s) && 2*left <= len(status.Voters) {
			stopped = append(stopped, cell)
		}
	}
	return stopped
}
