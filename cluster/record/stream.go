package record

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"reflect"
	"slices"
	"sync/atomic"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/wire"
)

const (
	heartbeatInterval = time.Second // a frame is sent at least this often, unless the follower allows a rest
	maxSendBytes      = 512 << 10   // of entries in a frame
	// A follower behind a relay has a mobile line: a frame must arrive within Profile.timeout, and on mixed links every
	// heartbeat is paid for.
	relayedSendBytes = 32 << 10
	relayedHeartbeat = 2 * time.Second
	sendTimeout      = 10 * time.Second // a follower that takes no frame for this long is dropped
	// signInterval is how often at most a leader signs its head. A signature covers all entries before it, and checking
	// one costs each follower more than applying an entry. The last entries get theirs with the next heartbeat.
	signInterval = heartbeatInterval / 2
)

// signedHead is a head signed by a leader, so that it can be trusted whoever relays it.
type signedHead struct {
	By    alerts.StationID `cbor:"1,keyasint"`
	Epoch uint64           `cbor:"2,keyasint"`
	Index uint64           `cbor:"3,keyasint"`
	Chain alerts.Hash      `cbor:"4,keyasint"`
	Sig   []byte           `cbor:"5,keyasint"`
	// Voters are the current ones, whose signed heads are trusted next.
	Voters []alerts.StationID `cbor:"6,keyasint,omitempty"`
}

// signedBytes returns what the signature covers.
func (v signedHead) signedBytes(cell alerts.CellID) ([]byte, error) {
	v.Sig = nil
	return wire.Canonical.Marshal(struct {
		What string        `cbor:"1,keyasint"`
		Cell alerts.CellID `cbor:"2,keyasint"`
		Head signedHead    `cbor:"3,keyasint"`
	}{"record head", cell, v})
}

// frame is what a follower is sent. Unchanged fields are omitted.
type frame struct {
	Index    uint64         `cbor:"1,keyasint"` // last entry of the sender
	Append   *appendEntries `cbor:"2,keyasint,omitempty"`
	Status   *leaderStatus  `cbor:"3,keyasint,omitempty"` // omitted if unchanged
	Head     *signedHead    `cbor:"4,keyasint,omitempty"` // latest one known to the sender; omitted if unchanged
	Diverged bool           `cbor:"5,keyasint,omitempty"` // the follower's record is not the sender's
}

// appendEntries is entries together with the position that they follow.
type appendEntries struct {
	PrevIndex uint64      `cbor:"1,keyasint"`
	PrevChain alerts.Hash `cbor:"2,keyasint"`
	Entries   [][]byte    `cbor:"3,keyasint"`
}

// leaderStatus is what a station knows of its cell's raft.
type leaderStatus struct {
	Leader alerts.StationID   `cbor:"1,keyasint,omitempty"`
	Voters []alerts.StationID `cbor:"2,keyasint,omitempty"`
	Path   []alerts.StationID `cbor:"3,keyasint,omitempty"` // from the leader down to the sender; empty: no connection to a leader
}

// follower is the stream to one follower.
type follower struct {
	conn    net.Conn
	isVoter bool
	relayed bool   // this station is its relay
	order   uint64 // ascending by time of arrival
}

// serveFollower sends a follower the entries that it lacks, then each new one as it is committed.
func (c *Cell) serveFollower(peer alerts.StationID, conn net.Conn, r *bufio.Reader, o openRequest, reply func(openReply) error) {
	ep := c.fold.Epoch()
	if !c.fold.ReachedEpochBase() || !c.fold.suspectSince().IsZero() {
		reply(openReply{Result: resultNotReady})
		return
	}
	if slices.Contains(c.pathWithSelf(), peer) {
		reply(openReply{Result: resultLoop})
		return
	}
	me, others := c.addFollower(peer, conn)
	if me == nil {
		reply(openReply{Result: resultFull, Followers: others})
		return
	}
	defer c.removeFollower(peer, me)
	defer context.AfterFunc(c.ctx, func() { conn.Close() })()
	if reply(openReply{Result: resultOK}) != nil {
		return
	}
	gone, rest := make(chan struct{}), new(atomic.Int64)
	c.wg.Go(func() {
		defer close(gone)
		readRests(r, rest)
	})
	c.feed(peer, conn, ep, o, rest, gone)
}

// feed sends frames to a follower until it is gone, or this station can no longer be its source.
func (c *Cell) feed(peer alerts.StationID, conn net.Conn, ep epoch, o openRequest, rest *atomic.Int64, gone <-chan struct{}) {
	every, most := c.pace(peer)
	var sentAt time.Time
	tick := time.NewTicker(every)
	defer tick.Stop()
	at, chain, err := c.lastCommonHead(o)
	var last frame
	for err == nil && c.fold.Epoch().id == ep.id && c.fold.suspectSince().IsZero() && !slices.Contains(last.path(), peer) {
		changed := c.fold.Changed()
		var f frame
		if f, err = c.nextFrame(at, chain, most); err != nil {
			return
		}
		news := f.changedSince(last)
		rests := time.Since(sentAt)+every/2 < time.Duration(rest.Load())
		if !rests || news != (frame{Index: last.Index}) {
			sentAt = time.Now()
			conn.SetWriteDeadline(sentAt.Add(sendTimeout))
			if wire.WriteFrame(conn, news) != nil || f.Diverged {
				return
			}
		}
		last = f
		if f.Append != nil {
			at += uint64(len(f.Append.Entries))
			for _, b := range f.Append.Entries {
				chain = wire.Chain(chain, b)
			}
			if at < f.Index {
				continue
			}
		}
		select {
		case <-changed:
		case <-tick.C:
		case <-gone:
			return
		case <-c.ctx.Done():
			return
		}
	}
}

// pace returns how often at least a follower is sent a frame, and how many bytes of entries one may have.
func (c *Cell) pace(peer alerts.StationID) (every time.Duration, most int) {
	switch relayed := len(c.relaysOf(peer))+len(c.relaysOf(c.cfg.Self)) > 0; {
	case !relayed:
		return heartbeatInterval, maxSendBytes
	case c.cfg.Links == Mixed:
		return relayedHeartbeat, relayedSendBytes
	}
	return heartbeatInterval, relayedSendBytes
}

// changedSince omits what the frame before already said.
func (f frame) changedSince(before frame) frame {
	if before.Status != nil && reflect.DeepEqual(f.Status, before.Status) {
		f.Status = nil
	}
	if f.Head == before.Head {
		f.Head = nil
	}
	return f
}

func (f frame) path() []alerts.StationID {
	if f.Status == nil {
		return nil
	}
	return f.Status.Path
}

// lastCommonHead returns the last position that a follower's record shares with ours, as far as its request shows.
func (c *Cell) lastCommonHead(o openRequest) (uint64, alerts.Hash, error) {
	for _, p := range append([]position{{o.Index, o.Chain}}, o.Earlier...) {
		ours, here, err := c.fold.store.Chain(p.Index)
		if err != nil || here && ours == p.Chain {
			return p.Index, p.Chain, err
		}
	}
	return o.Index, o.Chain, nil
}

// nextFrame returns the frame for a follower whose record ends at an index.
func (c *Cell) nextFrame(at uint64, chain alerts.Hash, most int) (frame, error) {
	f := frame{Status: &leaderStatus{Leader: c.leader(), Voters: c.voters(), Path: c.pathWithSelf()}}
	ours, here, err := c.fold.store.Chain(at)
	if err != nil {
		return f, err
	}
	if here && ours != chain {
		f.Diverged = true
		return f, nil
	}
	f.Index = c.fold.Head().Index
	page, err := c.fold.store.Read(at+1, maxBatchEntries, most)
	if err != nil {
		return f, err
	}
	if len(page) > 0 {
		f.Append = &appendEntries{PrevIndex: at, PrevChain: chain}
	}
	for _, r := range page {
		f.Append.Entries = append(f.Append.Entries, r.Bytes)
	}
	f.Head, err = c.latestSignedHead()
	return f, err
}

// latestSignedHead returns a recent head of the record here, signed, if this station leads, else the latest one received.
func (c *Cell) latestSignedHead() (*signedHead, error) {
	lead, head, voters := c.isLeader(), c.fold.Head(), c.raftVoters()
	slices.Sort(voters)
	c.mu.Lock()
	defer c.mu.Unlock()
	last := c.signedHead
	ours := last != nil && last.By == c.cfg.Self && last.Epoch == head.Epoch && slices.Equal(last.Voters, voters)
	if !lead || ours && (last.Index == head.Index || time.Since(c.signedAt) < signInterval) {
		return last, nil
	}
	v := signedHead{By: c.cfg.Self, Epoch: head.Epoch, Index: head.Index, Chain: head.Chain, Voters: voters}
	b, err := v.signedBytes(c.cfg.Cell)
	if err != nil {
		return nil, err
	}
	v.Sig = c.cfg.Identity.SignBytes(b)
	c.signedHead, c.signedAt = &v, time.Now()
	return c.signedHead, nil
}

// Reasons to stop following a source.
var (
	errBetterSource   = errors.New("a source nearer to the leader may be available")
	errStaleSource    = errors.New("the source is behind other stations")
	errSourceDiverged = errors.New("the source has a different record")
	errFollowLoop     = errors.New("the source follows this station, directly or through others")
)

// follow receives entries from a station until there is a reason to stop. check is called after each valid frame, and
// again while the source rests.
func (c *Cell) follow(from alerts.StationID, check func(frame) error) error {
	ep := c.fold.Epoch()
	o, err := c.followRequest(ep)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(c.ctx, c.cfg.Links.timeout())
	s, err := c.dial(ctx, from, o)
	cancel()
	if err != nil {
		return err
	}
	defer s.conn.Close()
	defer context.AfterFunc(c.ctx, func() { s.conn.Close() })()
	links := c.cfg.Links
	if len(c.relaysOf(c.cfg.Self)) > 0 {
		links = Mixed // whatever the config says
	}
	quiet := silence{cell: c, stream: s, timeout: links.timeout()}
	quiet.heard()
	last := frame{Status: &leaderStatus{}}
	for {
		arrives, err := quiet.await(last)
		if arrives {
			last, err = c.receive(ep, from, s.r, last.Status)
			quiet.heard()
		}
		if err != nil {
			return err
		}
		if err := check(last); err != nil {
			return err
		}
	}
}

// receive reads and applies a frame. status is the one in force, which the frame may omit.
func (c *Cell) receive(ep epoch, from alerts.StationID, r *bufio.Reader, status *leaderStatus) (f frame, err error) {
	if err := wire.ReadFrame(r, &f); err != nil {
		return f, err
	}
	f.Status = cmp.Or(f.Status, status)
	return f, c.applyFrame(ep, from, f)
}

// followRequest asks a source to continue from this station's head. A copy that may have to drop entries also lists
// earlier positions, each twice as far back.
func (c *Cell) followRequest(ep epoch) (openRequest, error) {
	head := c.fold.Head()
	o := openRequest{Purpose: purposeFollow, Index: head.Index, Chain: head.Chain, Epoch: ep.raw}
	if c.fold.ReachedEpochBase() && c.fold.suspectSince().IsZero() {
		return o, nil
	}
	for back := uint64(1); ; back *= 2 {
		at := head.Index - min(back, head.Index)
		chain, ok, err := c.fold.store.Chain(at)
		if err != nil || !ok {
			return o, errors.Join(errGap, err)
		}
		o.Earlier = append(o.Earlier, position{at, chain})
		if at == 0 {
			return o, nil
		}
	}
}

func (c *Cell) applyFrame(ep epoch, from alerts.StationID, f frame) error {
	if f.Diverged {
		if f.Status.Leader == from && c.trustsVoter(from) && c.fold.ReachedEpochBase() {
			return c.handleDivergence(from, fmt.Errorf("%w: according to its leader %s", ErrDiverged, from))
		}
		return errSourceDiverged
	}
	if slices.Contains(f.path(), c.cfg.Self) {
		return errFollowLoop
	}
	if f.Append != nil {
		if err := c.appendFrom(ep, from, f.Append); err != nil {
			return err
		}
	}
	if err := c.truncateToLeader(from, f); err != nil {
		return err
	}
	c.NotePeerIndex(f.Index, from)
	if f.Head == nil || f.Head.Epoch != ep.Number {
		return nil
	}
	b, err := f.Head.signedBytes(c.cfg.Cell)
	if err != nil {
		return err
	}
	if err := c.cfg.Keyring.Verify(f.Head.By, b, f.Head.Sig); err != nil {
		return fmt.Errorf("signed head relayed by %s: %w", from, err)
	}
	if !c.trustsVoter(f.Head.By) {
		return nil // a stolen village station must not be able to halt the records of others
	}
	proven, err := c.fold.hasHead(Head{Epoch: f.Head.Epoch, Index: f.Head.Index, Chain: f.Head.Chain})
	if errors.Is(err, ErrDiverged) {
		return c.handleDivergence(from, err)
	}
	if err != nil {
		return err
	}
	if proven {
		c.markVerified(f.Head.Index, ep)
	}
	c.mu.Lock()
	newest := c.signedHead == nil || f.Head.Index >= c.signedHead.Index
	if newest {
		c.signedHead = f.Head
	}
	c.mu.Unlock()
	if newest {
		c.trustedVoters.update(ep.id, f.Head.Voters)
	}
	return nil
}
