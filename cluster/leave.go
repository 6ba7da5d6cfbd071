package cluster

import (
	"bufio"
	"context"
	"errors"
	"net"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/cluster/wire"
)

const (
	leaveVersion       = 1
	leaveRetryEvery    = 500 * time.Millisecond // a change of voters takes several of these
	leaveTimeout       = 10 * time.Second       // one request and its response
	maxLeaveFrame      = 1 << 10                // bytes of a request or response
	leaveNoticeTimeout = 5 * time.Second        // for the revocation to reach all other stations
)

// ErrLastVoter says that a station cannot leave, since no other station could continue the record.
var ErrLastVoter = alerts.Mistakef("本站是唯一的投票站点，片区里没有别的站点既连得上又能接手记录。请启动本片区的一个派出所或中心，或在“站点”页给要接手的设备勾选“参加投票”",
	"this station is the record's only voter, and no other station of the cell is reachable and may continue the record: "+
		"start a police post or centre of the cell, or tick May vote in the settings of the box that is to take over, on the stations page")

// leaveRequest asks a cell's leader to release a station from the cell's voters; leaveResponse is the answer.
type leaveRequest struct {
	Version uint64        `cbor:"1,keyasint"`
	Cell    alerts.CellID `cbor:"2,keyasint"`
}

type leaveResponse struct {
	Free   bool             `cbor:"1,keyasint,omitempty"` // the station is not needed as a voter any more
	Leader alerts.StationID `cbor:"2,keyasint,omitempty"` // set where the asked station does not lead: ask this one
}

// replication records which pending events other stations are known to have.
type replication struct {
	mu  sync.Mutex
	at  map[alerts.CellID]time.Time // when all pending events of a followed cell were last known to be at another station
	far map[alerts.Hash]bool        // pending events of remote cells that are on another station's disk
}

// onKept notes that another station has an event on its disk.
func (c *Peer) onKept(event alerts.Hash, by alerts.StationID) {
	if e, held := c.set.Event(event); held && c.followedRecord(e.Cell) == nil {
		c.replication.mu.Lock()
		c.replication.far[event] = true
		c.replication.mu.Unlock()
	}
	c.cfg.Events.KeptBy(event, by)
}

// onEqualSets notes that another station has the same pending events of a cell.
func (c *Peer) onEqualSets(cell alerts.CellID, _ alerts.StationID) {
	c.replication.mu.Lock()
	defer c.replication.mu.Unlock()
	c.replication.at[cell] = time.Now()
}

// openLeave answers stations that want to leave.
func (c *Peer) openLeave() {
	c.port.Handle(trust.ProtoLeave, func(peer alerts.StationID, conn net.Conn) {
		defer conn.Close()
		conn.SetDeadline(time.Now().Add(leaveTimeout))
		var req leaveRequest
		if err := wire.ReadFrameMax(bufio.NewReader(conn), &req, maxLeaveFrame); err != nil || req.Version != leaveVersion {
			return
		}
		r := c.followedRecord(req.Cell)
		if r == nil {
			return
		}
		var resp leaveResponse
		leads := false
		if resp.Free, leads = r.RequestLeave(peer); !leads {
			resp.Leader = r.Status().Leader
		}
		if err := wire.WriteFrame(conn, resp); err != nil {
			c.log.Debug("could not answer a request to leave", zap.String("station", string(peer)), zap.Error(err))
		}
	})
}

// Leave takes this station out of the county for good, retrying until ctx ends: it hands its pending events to others,
// gives up its votes cell by cell, and announces its revocation. It accepts alerts until its votes are given up; then
// it calls shut, after which no event may be made here, and hands on what was made meanwhile. The caller still has to
// close the Peer.
func (c *Peer) Leave(ctx context.Context, shut func()) error {
	if err := c.handOff(ctx); err != nil {
		return err
	}
	for _, id := range c.recordCells() {
		if err := c.leaveVoters(ctx, id); err != nil {
			return alerts.Mistakef("退不出片区 %s 的记录：%v", "leave the record of cell %s: %v", id, err)
		}
	}
	shut()
	if err := c.handOff(ctx); err != nil {
		return err
	}
	return c.announceLeave(ctx)
}

// handOff waits until every pending event is at another station as well.
func (c *Peer) handOff(ctx context.Context) error {
	begin := time.Now()
	for {
		waits := c.onlyHere(begin)
		if len(waits) == 0 {
			return nil
		}
		for _, s := range c.aliveOthers() {
			c.pendingSync.Poke(s)
		}
		if !waitRetry(ctx) {
			return alerts.Mistakef("还没有交给其他站点：%s（%v）", "not handed on to other stations yet: %s (%v)", joinTexts(waits, ", "), ctx.Err())
		}
	}
}

// onlyHere describes, per cell, the pending events that no other station is known to have since the given time.
func (c *Peer) onlyHere(since time.Time) (out []alerts.Text) {
	for _, id := range c.KnownCells() {
		n := c.set.Count(id)
		c.replication.mu.Lock()
		onEqualSets := c.replication.at[id].After(since)
		c.replication.mu.Unlock()
		if c.followedRecord(id) == nil {
			onEqualSets, n = false, c.remoteOnlyHere(id)
		}
		if n > 0 && !onEqualSets {
			out = append(out, alerts.Textf("有 %d 条片区 %s 的记录只存在本站", "%d events of cell %s are with no other station", n, id))
		}
	}
	return out
}

// remoteOnlyHere counts events made here for a remote cell that are neither known to be recorded nor on another
// station's disk. Events made elsewhere are not counted: whoever sent them has them.
func (c *Peer) remoteOnlyHere(id alerts.CellID) (n int) {
	for _, e := range c.set.List(id) {
		c.replication.mu.Lock()
		near := c.replication.far[e.ID]
		c.replication.mu.Unlock()
		if e.Station == c.cfg.Identity.Station && !near && !c.Confirmed(e.ID) {
			n++
		}
	}
	return n
}

// leaveVoters retries until this station is no voter of the cell. It may lose its vote without asking, when the cell is
// merged into another.
func (c *Peer) leaveVoters(ctx context.Context, cell alerts.CellID) error {
	var last error
	for {
		r := c.record(cell)
		if r == nil || c.role(cell) != roleVoter {
			return nil // follows the record, no vote
		}
		s := r.Status()
		free, leads := r.RequestLeave(c.cfg.Identity.Station) // a leader hands over leadership first
		switch {
		case leads && len(s.Voters) < 2 && !c.hasSuccessor(cell):
			return ErrLastVoter
		case leads && free:
			return nil
		case !leads && s.Leader != "":
			resp, err := c.requestLeave(ctx, cell, s.Leader)
			if resp.Free {
				return nil
			}
			last = err
		case !leads:
			last = alerts.Mistakef("没有主站点：互相连得上的投票站点太少", "it has no leader: too few of its voters reach each other")
		}
		if !waitRetry(ctx) {
			return errors.Join(ctx.Err(), last)
		}
	}
}

// ReleaseVoter takes the vote of a station that is about to be revoked, as soon as that is safe, if this station leads the cell.
// It counts for a few seconds, so the caller repeats it until Status no longer lists that voter.
func (c *Peer) ReleaseVoter(cell alerts.CellID, s alerts.StationID) {
	if r := c.followedRecord(cell); r != nil {
		r.RequestLeave(s)
	}
}

// hasSuccessor reports whether another live station of the cell may continue its record.
func (c *Peer) hasSuccessor(cell alerts.CellID) bool {
	return slices.ContainsFunc(c.aliveOthers(), func(s alerts.StationID) bool { return c.CellOf(s) == cell && c.Candidate(s).Eligible })
}

func (c *Peer) requestLeave(ctx context.Context, cell alerts.CellID, leader alerts.StationID) (resp leaveResponse, err error) {
	addr, known := c.meshAddr(leader)
	if !known {
		return resp, alerts.Mistakef("不知道 %s 的地址", "the address of %s is not known", leader)
	}
	conn, err := c.port.Dial(ctx, trust.ProtoLeave, addr, leader)
	if err != nil {
		return resp, err
	}
	defer conn.Close()
	conn.SetDeadline(time.Now().Add(leaveTimeout))
	if err := wire.WriteFrame(conn, leaveRequest{Version: leaveVersion, Cell: cell}); err != nil {
		return resp, err
	}
	return resp, wire.ReadFrameMax(bufio.NewReader(conn), &resp, maxLeaveFrame)
}

// announceLeave sends this station's own revocation to all others until at least one has it, which spreads it. The
// revocation is applied here first: from then on there is no way back.
func (c *Peer) announceLeave(ctx context.Context) error {
	raw, err := c.cfg.Identity.RevokeSelf()
	if err == nil {
		_, err = c.cfg.Keyring.ApplyRevocation(raw)
	}
	if err != nil || len(c.aliveAddrs()) == 0 {
		return err
	}
	for {
		err := c.syncRevocationsWithAll(ctx)
		if len(c.cfg.Keyring.InformedOf(c.cfg.Identity.Station)) > 0 { // a station that learned it from another refuses the connection, so the error alone does not tell
			break
		}
		if !waitRetry(ctx) {
			return alerts.Mistakef("还没有其他站点收到本站退出的通知：%v",
				"no other station has received the notice that this station has left: %v", errors.Join(ctx.Err(), err))
		}
	}
	if g := c.gossip.Load(); g != nil {
		return g.Leave(leaveNoticeTimeout)
	}
	return nil
}

// syncRevocationsWithAll exchanges revocations with all live stations at once.
func (c *Peer) syncRevocationsWithAll(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, leaveNoticeTimeout)
	defer cancel()
	others := c.aliveAddrs()
	errs := make([]error, len(others))
	var wg sync.WaitGroup
	for k, addr := range others {
		wg.Go(func() { errs[k] = c.syncRevocations(ctx, addr) })
	}
	wg.Wait()
	return errors.Join(errs...)
}

// aliveOthers returns the live stations except this one.
func (c *Peer) aliveOthers() (out []alerts.StationID) {
	for _, m := range c.Members() {
		if m.Alive && m.Station != c.cfg.Identity.Station {
			out = append(out, m.Station)
		}
	}
	return out
}

// waitRetry waits leaveRetryEvery; false: ctx has ended.
func waitRetry(ctx context.Context) bool {
	select {
	case <-ctx.Done():
		return false
	case <-time.After(leaveRetryEvery):
		return true
	}
}
