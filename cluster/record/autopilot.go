package record

import (
	"time"

	"github.com/hashicorp/raft"
	"go.uber.org/zap"

	"hivemesh/alerts"
)

const (
	autopilotInterval   = time.Second
	configChangeTimeout = 10 * time.Second // one change at a time; each has this long to start
	// recentlyAlive is how long a station still counts towards the cell's size after it was last alive: a power cut
	// must not make a big cell small.
	recentlyAlive = time.Hour
	// maxLogLag is how many raft logs a server may be behind the leader and still count as caught up: some seconds at
	// the busiest.
	maxLogLag = 100
)

// autopilot keeps the cell at its target number of voters while this station leads. hashicorp's raft-autopilot
// promotes every non-voter and never demotes one, which does not fit a cell of hundreds of stations.
type autopilot struct {
	replica       *replica
	aliveSince    map[alerts.StationID]time.Time // alive without a break since; followers keep it, too
	lastAlive     map[alerts.StationID]time.Time // last seen alive by gossip
	leaderSince   time.Time                      // when this station became the leader; zero: it is not
	nonvoterSince map[alerts.StationID]time.Time // non-voter since, as far as this leader knows
	lastHealthy   map[alerts.StationID]time.Time // last answered raft and kept up
}

func newAutopilot(r *replica) *autopilot {
	return &autopilot{
		replica: r, aliveSince: map[alerts.StationID]time.Time{}, lastAlive: map[alerts.StationID]time.Time{},
		nonvoterSince: map[alerts.StationID]time.Time{}, lastHealthy: map[alerts.StationID]time.Time{},
	}
}

func (a *autopilot) run() {
	tick := time.NewTicker(autopilotInterval)
	defer tick.Stop()
	for {
		select {
		case <-a.replica.ctx.Done():
			return
		case <-tick.C:
		}
		now := time.Now()
		a.trackAlive(now)
		if a.replica.raft.State() != raft.Leader || a.replica.Err() != nil {
			a.leaderSince = time.Time{}
			continue
		}
		if a.leaderSince.IsZero() {
			a.leaderSince = now
			clear(a.nonvoterSince)
			clear(a.lastHealthy)
		}
		a.reconcile(now)
	}
}

// trackAlive records which stations gossip sees.
func (a *autopilot) trackAlive(now time.Time) {
	in := map[alerts.StationID]time.Time{}
	for _, s := range a.replica.cfg.Alive() {
		in[s], a.lastAlive[s] = now, now
		if since, ok := a.aliveSince[s]; ok {
			in[s] = since
		}
	}
	a.aliveSince = in
	for s, at := range a.lastAlive {
		if now.Sub(at) > recentlyAlive {
			delete(a.lastAlive, s)
		}
	}
}

// reconcile makes the next change of the plan, if there is one.
func (a *autopilot) reconcile(now time.Time) {
	f := a.replica.raft.GetConfiguration()
	if f.Error() != nil {
		return
	}
	asked := 0
	if a.replica.cfg.TargetVoters != nil {
		asked = a.replica.cfg.TargetVoters()
	}
	servers, have := a.serverStates(f.Configuration(), f.Index(), now)
	target := targetVoters(asked, len(a.lastAlive), have)
	if asked == 0 && !mayHaveFive(servers, have) {
		target = minVoters
	}
	what, who := planChange(a.replica.cfg.Self, servers, target)
	if what == noChange {
		return
	}
	log := a.replica.log.With(zap.Stringer("change", what), zap.String("station", string(who)))
	if err := a.applyChange(what, raft.ServerID(who), f.Index()); err != nil {
		log.Warn("voter change failed or is unconfirmed", zap.Error(err))
		return
	}
	log.Info("voters changed")
}

// applyChange makes one change, provided that the configuration is still the one it was planned on.
func (a *autopilot) applyChange(what configChange, who raft.ServerID, prevIndex uint64) error {
	r, at := a.replica.raft, raft.ServerAddress(who)
	switch what {
	case addNonvoter:
		return r.AddNonvoter(who, at, prevIndex, configChangeTimeout).Error()
	case addVoter:
		// raft 1.8 sends the change before it counts the new voter, and forgets an answer that comes in between. The barrier
		// has that voter answer again; a quiet cell with a dead voter would otherwise wait for its next event.
		added := r.AddVoter(who, at, prevIndex, configChangeTimeout)
		r.Barrier(configChangeTimeout)
		return added.Error()
	case demoteVoter:
		return r.DemoteVoter(who, prevIndex, configChangeTimeout).Error()
	case removeServer:
		return r.RemoveServer(who, prevIndex, configChangeTimeout).Error()
	case transferLeadership:
		return a.replica.transferLeadershipTo(alerts.StationID(who)).Error()
	}
	return nil
}

// serverStates returns every station that is in raft's configuration or could be, and how many of them vote.
func (a *autopilot) serverStates(conf raft.Configuration, prevIndex uint64, now time.Time) (out []serverState, have int) {
	in := map[alerts.StationID]suffrage{}
	for _, s := range conf.Servers {
		in[alerts.StationID(s.ID)] = nonvoter
		if s.Suffrage == raft.Voter {
			in[alerts.StationID(s.ID)] = voter
			have++
		}
	}
	for s := range a.aliveSince {
		if _, known := in[s]; !known {
			in[s] = notConfigured
		}
	}
	for s, p := range in {
		if p != nonvoter {
			delete(a.nonvoterSince, s)
		} else if _, known := a.nonvoterSince[s]; !known {
			a.nonvoterSince[s] = now
		}
		x := a.describe(s)
		x.suffrage = p
		_, x.removed = a.replica.cfg.Keyring.Revocation(s)
		x.leaving = a.replica.wantsToLeave(s)
		if p == nonvoter {
			x.nonvoterFor = now.Sub(a.nonvoterSince[s])
		}
		if p != notConfigured && s != a.replica.cfg.Self {
			x.lastContact, x.caughtUp = a.health(s, now)
			x.hasConfig = a.replica.progress.of(s).lastLog >= prevIndex
		}
		if since, ok := a.aliveSince[s]; ok {
			x.stable = now.Sub(since) + 1 // alive, if only just
		}
		out = append(out, x)
	}
	return out, have
}

// health returns how long ago a server last answered and kept up, and whether it has the whole log now. The time
// counts from when this leader first sent to it.
func (a *autopilot) health(s alerts.StationID, now time.Time) (lastContact time.Duration, caughtUp bool) {
	c := a.replica.progress.of(s)
	last := a.replica.raft.LastIndex()
	caughtUp = c.lastLog+maxLogLag >= last
	if c.lastContact.After(a.leaderSince) && (caughtUp || c.advancedAt.After(a.lastHealthy[s])) {
		a.lastHealthy[s] = c.lastContact
	}
	from := a.lastHealthy[s]
	for _, asked := range []time.Time{a.leaderSince, a.nonvoterSince[s]} {
		if asked.After(from) {
			from = asked
		}
	}
	if now.Sub(from) >= deadVoterTimeout {
		delete(a.aliveSince, s) // being seen by gossip is not enough: its stabilization time starts again
	}
	return now.Sub(from), caughtUp && c.lastContact.After(a.leaderSince)
}

// describe returns what a station's certificate, its hints and the directory say of it.
func (a *autopilot) describe(s alerts.StationID) serverState {
	cfg := &a.replica.cfg
	kind, _ := cfg.Keyring.Kind(s)
	c, wired, battery := Candidate{Eligible: true}, true, true
	if cfg.Candidate != nil {
		c = cfg.Candidate(s)
	}
	if cfg.Power != nil {
		wired, battery = cfg.Power(s)
	}
	return serverState{
		station: s, rank: c.Rank(kind, wired, battery), office: kind.Trusted(),
		ineligible: !c.Eligible, named: c.Named, never: c.Never, otherCell: !a.replica.isMember(s),
	}
}
