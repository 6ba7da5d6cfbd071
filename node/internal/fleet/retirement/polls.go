package retirement

import (
	"context"
	"sync"
	"time"

	"hivemesh/alerts"
)

const (
	votersTopic = "voters"
	askAgain    = 700 * time.Millisecond // so a silent station holds up a poll for about 2 s
)

// question asks who votes in a cell. With Release, it asks the cell's leader to take a box's vote. That does no harm if it arrives
// late: the leader keeps a majority, and forgets it within seconds.
type question struct {
	Cell    alerts.CellID    `cbor:"1,keyasint"`
	Release alerts.StationID `cbor:"2,keyasint,omitempty"`
}

// cellVoters is the answer. A station without a working copy of that record names no voters.
type cellVoters struct {
	Leader alerts.StationID   `cbor:"1,keyasint,omitempty"`
	Voters []alerts.StationID `cbor:"2,keyasint,omitempty"`
}

// poll asks stations at the same time, and returns their answers in order. That of a silent one is empty.
func (o *Office) poll(q question, to ...alerts.StationID) []cellVoters {
	answers := make([]cellVoters, len(to))
	var asking sync.WaitGroup
	for k, s := range to {
		asking.Go(func() { answers[k], _ = o.calls.Ask(context.Background(), s, q) })
	}
	asking.Wait()
	return answers
}

func (o *Office) serve(q question) cellVoters {
	if q.Release != "" && !o.isPost(q.Release) {
		o.cfg.Peer.ReleaseVoter(q.Cell, q.Release)
	}
	status, _ := o.cfg.Peer.Status(q.Cell)
	if status.Err != nil {
		return cellVoters{}
	}
	return cellVoters{Leader: status.Leader, Voters: status.Voters}
}

func (o *Office) isPost(s alerts.StationID) bool {
	kind, _ := o.cfg.Keyring.Kind(s)
	return kind.Trusted()
}
