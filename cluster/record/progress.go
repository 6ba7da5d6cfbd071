package record

import (
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"hivemesh/alerts"
)

// progressTracker is raft's transport. It records when each follower last answered this leader and how far its log
// goes: raft exposes neither, and gossip must not decide over votes.
type progressTracker struct {
	*raft.NetworkTransport
	timeout time.Duration // raft's own for one answer
	metered func(raft.ServerID) bool

	mu         sync.Mutex
	byServer   map[raft.ServerID]progress
	heartbeats map[raft.ServerID]time.Time // when the last one was sent to a metered voter
	pipelines  map[*pipeline]struct{}
}

// progress is what a follower's last answers said.
type progress struct {
	lastContact time.Time // time of the last answer
	lastLog     uint64    // index of its last raft log
	advancedAt  time.Time // when lastLog last grew
}

func newProgressTracker(t *raft.NetworkTransport, timeout time.Duration, metered func(raft.ServerID) bool) *progressTracker {
	return &progressTracker{
		NetworkTransport: t, timeout: timeout, metered: metered,
		byServer: map[raft.ServerID]progress{}, heartbeats: map[raft.ServerID]time.Time{}, pipelines: map[*pipeline]struct{}{},
	}
}

// AppendEntries implements raft.Transport. Heartbeats come this way, too.
func (c *progressTracker) AppendEntries(id raft.ServerID, to raft.ServerAddress, req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	c.spaceHeartbeat(id, req)
	err := c.NetworkTransport.AppendEntries(id, to, req, resp)
	if err == nil && resp.Term <= req.Term {
		c.update(id, resp.LastLog, time.Now())
	}
	return err
}

// pipeline is raft's pipeline to one follower. Sending may block until an earlier request is answered, but raft 1.8
// stops reading answers after a bad one: it would block for ever, that follower would get no more entries, and raft
// could not shut down. So a blocked pipeline is closed, and raft falls back to single requests.
type pipeline struct {
	raft.AppendPipeline
	tracker *progressTracker
	to      raft.ServerID
	commit  uint64    // of the last request
	usedAt  time.Time // when that was sent
	askedAt time.Time // when raft last wanted to send one
}

// AppendEntriesPipeline implements raft.Transport.
func (c *progressTracker) AppendEntriesPipeline(id raft.ServerID, to raft.ServerAddress) (raft.AppendPipeline, error) {
	inner, err := c.NetworkTransport.AppendEntriesPipeline(id, to)
	if err != nil {
		return nil, err
	}
	p := &pipeline{AppendPipeline: inner, tracker: c, to: id}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.pipelines[p] = struct{}{}
	return p, nil
}

// AppendEntries implements raft.AppendPipeline. This request and the one before may take one timeout each.
func (p *pipeline) AppendEntries(req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	if p.repeats(req) {
		return nil, nil // raft takes answers from Consumer, and ignores the future
	}
	p.commit, p.usedAt = req.LeaderCommitIndex, time.Now()
	stuck := time.AfterFunc(2*p.tracker.timeout, func() { p.Close() })
	defer stuck.Stop()
	return p.AppendPipeline.AppendEntries(req, resp)
}

// Close implements raft.AppendPipeline.
func (p *pipeline) Close() error {
	p.tracker.mu.Lock()
	delete(p.tracker.pipelines, p)
	p.tracker.mu.Unlock()
	return p.AppendPipeline.Close()
}

// closePipelines unblocks whoever sends on one.
func (c *progressTracker) closePipelines() {
	c.mu.Lock()
	open := slices.Collect(maps.Keys(c.pipelines))
	c.mu.Unlock()
	for _, p := range open {
		p.Close()
	}
}

func (c *progressTracker) update(id raft.ServerID, log uint64, now time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	next := progress{lastContact: now, lastLog: log, advancedAt: c.byServer[id].advancedAt}
	if log > c.byServer[id].lastLog {
		next.advancedAt = now
	}
	c.byServer[id] = next
}

// of returns the progress of a station; zero: it never answered this process.
func (c *progressTracker) of(s alerts.StationID) progress {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.byServer[raft.ServerID(s)]
}
