package record

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"hivemesh/alerts"
)

// A station that was restored from a backup has its old id, but not its raft log or its vote. It must not vote in any
// epoch in which it may have voted before. So it only follows until it has what the others recorded, and then begins a
// new epoch, in which nobody has voted yet.

// Reasons why a restored station does not begin its epoch yet, besides ErrBehind.
var (
	ErrVotersSilent = errors.New("most voters do not answer, and may be recording elsewhere")
	ErrTwin         = errors.New("another machine leads under this station's id")
)

// Rejoining is what Rejoin needs to know.
type Rejoining struct {
	Ask       []alerts.StationID // other live stations that follow the record
	Voters    []alerts.StationID // at the time of the backup; they count if no station names later ones
	Impatient bool               // do not wait for entries that no trusted voter claims: a stolen box may claim any number
}

// Rejoin begins a new epoch at a restored station that does not vote yet, with this station and the voters that answer.
// It reports false if the station has no part in the cell's raft. After an error it is to be called again.
func (c *Cell) Rejoin(ctx context.Context, r Rejoining) (votes bool, err error) {
	if c.sealed() {
		return false, nil
	}
	voters := c.knownVoters(r.Voters)
	others := c.askAll(ctx, slices.Concat(voters, r.Ask))
	if err := errors.Join(ctx.Err(), c.fold.Err()); err != nil {
		return false, err
	}
	self := c.cfg.Self
	if !slices.Contains(voters, self) && !(c.isMember(self) && c.mayStartEpoch(self)) {
		return false, nil
	}
	if err := c.checkCaughtUp(others, r.Impatient); err != nil {
		return false, err
	}
	next, silent := []alerts.StationID{self}, 0
	for _, s := range others {
		if s.Leader == self {
			return false, ErrTwin
		}
	}
	for _, v := range voters {
		s, answers := others[v]
		_, revoked := c.cfg.Keyring.Revocation(v)
		switch {
		case v == self || revoked:
		case !answers:
			silent++
		case s.Error == "" && len(next) < maxEpochVoters:
			next = append(next, v)
		}
	}
	if 2*silent > len(voters) { // also if a follower names a leader: it notices only after a while that it is cut off
		return false, ErrVotersSilent
	}
	e, err := newEpoch(c.cfg.Identity, c.cfg.Cell, c.Epoch()+1, c.fold.Head(), next)
	if err != nil {
		return false, err
	}
	return true, c.startEpoch(e, nil)
}

// knownVoters returns the voters that the source names, else those of the backup, else the epoch's first.
func (c *Cell) knownVoters(atBackup []alerts.StationID) []alerts.StationID {
	if v := c.voters(); len(v) > 0 {
		return v
	}
	if len(atBackup) > 0 {
		return atBackup
	}
	return c.founders()
}

// askAll returns the status of those other stations that answer. It adopts a newer epoch that one of them has.
func (c *Cell) askAll(ctx context.Context, stations []alerts.StationID) map[alerts.StationID]ReplicaStatus {
	var mu sync.Mutex
	var wg sync.WaitGroup
	out := map[alerts.StationID]ReplicaStatus{}
	for _, s := range slices.Compact(slices.Sorted(slices.Values(stations))) {
		if s == c.cfg.Self {
			continue
		}
		wg.Go(func() {
			status, err := c.queryStatus(ctx, s)
			if errors.Is(err, ErrStaleEpoch) {
				status, err = c.queryStatus(ctx, s)
			}
			if err == nil {
				mu.Lock()
				defer mu.Unlock()
				out[s] = status
			}
		})
	}
	wg.Wait()
	return out
}

// checkCaughtUp returns ErrBehind while another station has more of the record, and has this one follow that.
func (c *Cell) checkCaughtUp(others map[alerts.StationID]ReplicaStatus, impatient bool) (err error) {
	here := c.fold.Head().Index
	if !c.fold.ReachedEpochBase() && !impatient {
		err = fmt.Errorf("%w: the epoch begins after entry %d", ErrBehind, here)
	}
	for station, s := range others {
		if s.Index > here && (!impatient || c.trustsVoter(station)) {
			c.NotePeerIndex(s.Index, station)
			err = fmt.Errorf("%w: %s has %d entries, %d are here", ErrBehind, station, s.Index, here)
		}
	}
	return err
}
