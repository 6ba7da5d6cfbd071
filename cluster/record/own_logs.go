package record

import (
	"bufio"
	"errors"

	"github.com/hashicorp/raft"

	"hivemesh/alerts"
	"hivemesh/cluster/wire"
)

// continuation collects entries that follow a running hash.
type continuation struct {
	upto  uint64
	chain alerts.Hash
	at    uint64
	size  int
	found []Raw
}

// take takes those of the entries that continue what is there. chain is the running hash up to entry prev, before them.
func (c *continuation) take(prev uint64, chain alerts.Hash, list [][]byte) {
	for _, b := range list {
		next := wire.Chain(chain, b)
		if prev == c.at && chain == c.chain && c.at < c.upto && c.size < maxRepairBytes {
			c.at, c.chain, c.size = prev+1, next, c.size+len(b)
			c.found = append(c.found, Raw{Index: c.at, Bytes: b, Chain: next})
		}
		prev, chain = prev+1, next
	}
}

// entriesFromRaft returns lost entries from what raft has on this disk: the latest snapshot of a single voter, and the
// logs since. It returns nil if they are not there. This is the only second copy that a county of one station has.
func (c *Cell) entriesFromRaft(lost indexRange, chain alerts.Hash) []Raw {
	r := c.replica()
	if r == nil || r.raft == nil || r.failure() != nil {
		return nil
	}
	out := &continuation{upto: lost.to, at: lost.from - 1, chain: chain}
	if list, err := r.snapshots.List(); err == nil && len(list) > 0 {
		out.readSnapshot(r, list[0].ID)
	}
	first, err1 := r.logs.FirstIndex()
	last, err2 := r.logs.LastIndex()
	for k := first; errors.Join(err1, err2) == nil && k > 0 && k <= last && out.at < lost.to; k++ {
		var l raft.Log
		if r.logs.GetLog(k, &l) != nil || l.Type != raft.LogCommand {
			continue
		}
		if b, err := decodeBatch(l.Data); err == nil {
			out.take(b.PrevIndex, b.PrevChain, b.Entries)
		}
	}
	if out.at < lost.to || len(out.found) == 0 || !c.matchesNext(out.found[len(out.found)-1]) {
		return nil
	}
	return out.found
}

func (c *continuation) readSnapshot(r *replica, id string) {
	_, state, err := r.snapshots.Open(id)
	if err != nil {
		return
	}
	defer state.Close()
	from := bufio.NewReader(state)
	if _, err := r.fold.readSnapshotHeader(from); err != nil {
		return
	}
	var at uint64
	var chain alerts.Hash
	for c.at < c.upto {
		var page [][]byte
		if wire.ReadFrame(from, &page) != nil || len(page) == 0 {
			return
		}
		c.take(at, chain, page)
		for _, b := range page {
			at, chain = at+1, wire.Chain(chain, b)
		}
	}
}
