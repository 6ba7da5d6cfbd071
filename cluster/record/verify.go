package record

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
)

// A follower gets entries from any station above it in the tree, which may have been stolen. Only voters can confirm
// a copy: by the heads that leaders sign and everybody relays, or, if none arrives, by a direct query. A copy that a
// voter contradicts is suspect, not halted: it follows trusted voters only and drops what differs. The events of
// dropped entries are requeued.

const (
	// verifyAfter is how long an entry of a follower may stay unconfirmed before a voter is asked.
	// Signed heads follow the entries within two heartbeats, so usually none is.
	verifyAfter = 10 * time.Second
	// untrustedBackoff is how long a source of wrong entries is avoided. It may have been deceived itself.
	untrustedBackoff = time.Minute
	// divergenceTimeout is how long trusted voters may contradict a copy that follows them before it halts: then the
	// source is not to blame.
	divergenceTimeout = time.Minute
)

// errUntrustedSource says that the source is not a trusted voter while this copy is suspect.
var errUntrustedSource = errors.New("this copy is suspect and the source is not a trusted voter")

// verification is how far voters have confirmed a follower's copy.
type verification struct {
	index           uint64      // last entry confirmed by a voter, and with it all before
	epochID         alerts.Hash // epoch of that entry
	unverifiedSince time.Time   // since when awaited has been ahead of index; zero: the head is not
	awaited         uint64      // the head at that time. In a busy cell the latest one is always ahead of the signed ones
	asking          bool
}

// suspectSince returns since when a voter has contradicted this copy; zero: none does.
func (f *fold) suspectSince() time.Time {
	f.mu.RLock()
	defer f.mu.RUnlock()
	return f.suspect
}

func (f *fold) setSuspect(on bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	switch {
	case !on:
		f.suspect = time.Time{}
	case f.suspect.IsZero():
		f.suspect = time.Now()
		f.notifyChangedLocked() // ends the streams to followers
	}
}

// Truncate drops the entries after an index, in the same epoch.
func (f *fold) Truncate(keep uint64) error {
	f.appendMu.Lock()
	defer f.appendMu.Unlock()
	if f.Err() != nil || keep >= f.Head().Index {
		return f.Err()
	}
	if err := f.truncateInto(f.Epoch(), keep, nil); err != nil {
		return f.readFailed(err)
	}
	return nil
}

// appendFrom appends entries of a source. Invalid ones halt this copy only if a trusted voter sent them; otherwise
// the copy becomes suspect, and voters decide.
func (c *Cell) appendFrom(ep epoch, from alerts.StationID, m *appendEntries) error {
	if c.trustsVoter(from) {
		return c.fold.Append(ep.id, m.PrevIndex, m.PrevChain, m.Entries)
	}
	err := c.fold.AppendUntrusted(ep.id, m.PrevIndex, m.PrevChain, m.Entries)
	if errors.Is(err, errInvalidEntries) && !c.isVoter() {
		return c.handleDivergence(from, err)
	}
	return err
}

// handleDivergence handles a contradiction between this copy and another station's. A voter halts; a follower's copy
// becomes suspect.
func (c *Cell) handleDivergence(from alerts.StationID, why error) error {
	since := c.fold.suspectSince()
	if c.isVoter() || !since.IsZero() && c.trustsVoter(from) && time.Since(since) > divergenceTimeout {
		return c.fold.Stop(why)
	}
	if since.IsZero() {
		c.log.Error("this copy of the record differs from the cell's, following trusted voters only", zap.String("source", string(from)), zap.Error(why))
	}
	c.fold.setSuspect(true)
	return why
}

// markVerified records that a voter has confirmed an entry that is here.
func (c *Cell) markVerified(upto uint64, ep epoch) {
	c.mu.Lock()
	if c.verified.epochID != ep.id {
		c.verified.index, c.verified.epochID = 0, ep.id
	}
	c.verified.index = max(c.verified.index, upto)
	c.mu.Unlock()
	if upto >= c.fold.Head().Index { // entries after a lower one may still be wrong
		c.fold.setSuspect(false)
	}
}

// truncateToLeader drops entries of a suspect copy that the leader itself does not have.
func (c *Cell) truncateToLeader(from alerts.StationID, f frame) error {
	if f.Status.Leader != from || !c.trustsVoter(from) || c.fold.suspectSince().IsZero() || f.Index >= c.fold.Head().Index {
		return nil
	}
	return c.fold.Truncate(f.Index)
}

// verifyWithVoters asks a voter when this follower's head has been unconfirmed for too long.
func (c *Cell) verifyWithVoters() {
	if c.isVoter() { // its copy comes from raft's log
		return
	}
	head, ep, sure := c.fold.Head(), c.fold.Epoch(), c.fold.suspectSince().IsZero()
	c.mu.Lock()
	defer c.mu.Unlock()
	p := &c.verified
	switch {
	case sure && p.epochID == ep.id && head.Index <= p.index, head.Index < ep.Base.Index:
		p.unverifiedSince = time.Time{}
	case p.unverifiedSince.IsZero(), sure && p.epochID == ep.id && p.awaited <= p.index:
		p.unverifiedSince, p.awaited = time.Now(), head.Index
	case time.Since(p.unverifiedSince) >= verifyAfter && !p.asking && !c.closed:
		p.unverifiedSince, p.asking = time.Now(), true
		c.wg.Go(func() {
			err := c.askVoters(ep, head)
			c.mu.Lock()
			p.asking = false
			c.mu.Unlock()
			if err != nil {
				c.log.Debug("no voter confirmed this copy", zap.Error(err))
			}
		})
	}
}

// askVoters compares a head with the record of a voter and, if that lacks the entry, of the leader that it names.
func (c *Cell) askVoters(ep epoch, head Head) error {
	list := slices.Clone(c.trustedVoters.inEpoch(ep.id, c.founders()))
	rand.Shuffle(len(list), func(i, j int) { list[i], list[j] = list[j], list[i] })
	asked := map[alerts.StationID]bool{c.cfg.Self: true}
	var errs []error
	for len(list) > 0 {
		s := list[0]
		list = list[1:]
		if asked[s] {
			continue
		}
		asked[s] = true
		a, err := c.queryHead(s, head)
		switch {
		case err != nil:
			errs = append(errs, fmt.Errorf("%s: %w", s, err))
		case a.HeadMatch == headMatches:
			c.markVerified(head.Index, ep)
			return nil
		case a.HeadMatch == headDiffers:
			return c.handleDivergence(s, fmt.Errorf("%w: at entry %d, according to voter %s", ErrDiverged, head.Index, s))
		case a.Status.Leader == s && a.Status.Index < head.Index:
			return c.handleDivergence(s, fmt.Errorf("%w: the leader, %s, has %d entries, here are %d", ErrDiverged, s, a.Status.Index, head.Index))
		case c.trustsVoter(a.Status.Leader):
			list = slices.Insert(list, 0, a.Status.Leader)
		}
	}
	return errors.Join(errs...)
}

// queryHead asks a station whether it has the same head.
func (c *Cell) queryHead(of alerts.StationID, at Head) (openReply, error) {
	ctx, cancel := context.WithTimeout(c.ctx, c.cfg.Links.timeout())
	defer cancel()
	s, err := c.dial(ctx, of, openRequest{Purpose: purposeStatus, Epoch: c.fold.Epoch().raw, Index: at.Index, Chain: at.Chain})
	if err != nil {
		return openReply{}, err
	}
	s.conn.Close()
	if s.reply.Status == nil {
		return openReply{}, errRefused
	}
	return s.reply, nil
}

// compareHead answers whether the requester's head is in the record here. A station that is behind or suspect itself
// gives no answer.
func (c *Cell) compareHead(o openRequest) uint64 {
	if o.Index == 0 || !c.fold.ReachedEpochBase() || !c.fold.suspectSince().IsZero() || c.fold.Err() != nil {
		return 0
	}
	switch ok, err := c.fold.hasHead(Head{Index: o.Index, Chain: o.Chain}); {
	case errors.Is(err, ErrDiverged):
		return headDiffers
	case ok:
		return headMatches
	}
	return 0
}
