package record

import (
	"time"

	"github.com/hashicorp/raft"

	"hivemesh/alerts"
)

// An idle raft sends each follower a heartbeat every 0.15 s and its commit index every 0.075 s, although the timeouts of
// mixed links are a second. Between two metered voters the transport therefore spaces the first and leaves out the second.
const (
	// meteredHeartbeat leaves time to send a lost segment again within the leader's lease.
	meteredHeartbeat = 400 * time.Millisecond
	// answeredLately is how old a follower's last answer may be before raft gets to send all that it wants.
	answeredLately = meteredHeartbeat + 150*time.Millisecond
	// repeatCommitEvery is how often a pipeline is used at least, so that a broken one is noticed.
	repeatCommitEvery = 8 * time.Second
)

// isMetered reports whether both this voter and another have the timeouts of mixed links.
func (c *Cell) isMetered(voter raft.ServerID) bool {
	if c.cfg.Links != Mixed || c.cfg.Power == nil {
		return false
	}
	wired, _ := c.cfg.Power(alerts.StationID(voter))
	return !wired
}

// spaceHeartbeat waits if a request is a heartbeat that comes too soon after the last.
func (c *progressTracker) spaceHeartbeat(id raft.ServerID, req *raft.AppendEntriesRequest) {
	isHeartbeat := req.PrevLogEntry == 0 && len(req.Entries) == 0
	if !isHeartbeat || !c.metered(id) {
		return
	}
	c.mu.Lock()
	wait := max(0, meteredHeartbeat-time.Since(c.heartbeats[id]))
	c.heartbeats[id] = time.Now().Add(wait)
	c.mu.Unlock()
	time.Sleep(wait)
}

// repeats reports whether a request only says what the pipeline's last one said, to a follower that needs no reminder.
// Only requests of raft's timer count: during a transfer of leadership raft asks in a loop, which a full pipeline has to stop.
func (p *pipeline) repeats(req *raft.AppendEntriesRequest) bool {
	byTimer := time.Since(p.askedAt) >= commitTimeout
	p.askedAt = time.Now()
	same := byTimer && len(req.Entries) == 0 && req.LeaderCommitIndex == p.commit
	if !same || time.Since(p.usedAt) >= repeatCommitEvery || !p.tracker.metered(p.to) {
		return false
	}
	return time.Since(p.tracker.of(alerts.StationID(p.to)).lastContact) < answeredLately
}
