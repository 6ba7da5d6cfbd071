package record

import (
	"cmp"
	"slices"
	"time"

	"hivemesh/alerts"
)

const (
	minVoters       = 3  // survive the loss of one; a cell that has as many keeps them, unless they leave or ask not to vote
	largeCellVoters = 5  // survive the loss of two
	growVotersAt    = 15 // stations in a cell from which five vote: in a smaller one they would be a third of all
	shrinkVotersAt  = 12 // below this three vote again; the gap keeps a cell of 14 or 15 from changing back and forth
	maxVoters       = 7  // that a directory may ask for: each commit waits for a majority

	// stabilizationTime is how long a station must have been alive without a break before it may vote: one that flaps
	// would take the majority with it each time.
	stabilizationTime = 10 * time.Minute
	// bootstrapStabilizationTime applies while fewer than three vote. Such a cell stops at the loss of any voter, so
	// even a third one that may flap beats waiting; and whoever sets it up sees it work.
	bootstrapStabilizationTime = 10 * time.Second
	// replacementStabilizationTime applies to a station that would replace a healthy but worse voter: that is never
	// urgent.
	replacementStabilizationTime = time.Hour
	// deadVoterTimeout is how long a voter must have been silent or behind before it is replaced: longer than a
	// restart, or a plug pulled and put back.
	deadVoterTimeout = 5 * time.Minute
	// lastContactThreshold is how recent a voter's last answer must be to count on it for a change.
	lastContactThreshold = 10 * time.Second
	// catchUpTimeout is how long a non-voter may take to get the log before another is added beside it.
	catchUpTimeout = 10 * time.Minute
	// settleTime is how long a returning station must have been alive before its log counts as up to date: the end of
	// it may be old and is replaced in the first moments.
	settleTime = time.Minute
	// maxAbsentNonvoters is how many demoted stations out of reach stay in the configuration, so that they learn of
	// their demotion when they come back. One that still believed itself a voter would keep starting elections.
	maxAbsentNonvoters = 3
)

// suffrage is what a station is in raft's configuration.
type suffrage int

const (
	notConfigured suffrage = iota
	nonvoter               // gets the log, has no vote
	voter
)

// serverState is one station as the leader sees it.
type serverState struct {
	station     alerts.StationID
	suffrage    suffrage
	rank        int           // lower is better
	stable      time.Duration // alive without a break, by gossip; 0: not alive
	lastContact time.Duration // since it last answered raft and kept up; for non-voters and voters
	caughtUp    bool          // its log is as long as the leader's
	hasConfig   bool          // its log has the current configuration, so it knows whether it votes
	nonvoterFor time.Duration // time as a non-voter
	office      bool          // a post or centre, by its certificate
	ineligible  bool          // may not become a voter, but keeps a vote that it has
	named       bool          // see Candidate.Named
	never       bool          // asks not to vote; it votes until that is safe
	otherCell   bool          // moved to another cell; it votes until it is replaced
	leaving     bool          // asked to leave for good, and answers until it may
	removed     bool          // left or expelled: it never comes back under this id
}

// excluded reports whether the station must not vote, whatever else is true of it.
func (s serverState) excluded() bool { return s.leaving || s.removed }

// promotable reports whether the station may be given a vote once it has been alive long enough.
func (s serverState) promotable() bool {
	return !s.excluded() && !s.otherCell && !s.ineligible && !s.never
}

// configChange is one change of raft's configuration.
type configChange int

const (
	noChange           configChange = iota
	addNonvoter                     // it gets the log
	addVoter                        // a non-voter gets its vote
	demoteVoter                     // a voter becomes a non-voter
	removeServer                    // it gets the log no more
	transferLeadership              // the leader itself is to lose its vote next
)

func (c configChange) String() string {
	return [...]string{"none", "add non-voter", "promote", "demote", "remove", "transfer leadership to"}[c]
}

// targetVoters returns how many voters a cell should have. asked is what the directory says, 0 for nothing; stations
// is how many have been alive lately; have is how many vote now.
func targetVoters(asked, stations, have int) int {
	switch {
	case asked > 0:
		return min(max(asked, minVoters), maxVoters)
	case stations >= growVotersAt, have > minVoters && stations >= shrinkVotersAt:
		return largeCellVoters
	}
	return minVoters
}

// mayHaveFive reports whether a cell has five voters, or five stations that are meant to vote. Otherwise its spare would become a
// fourth voter, which costs as much as the others and outlasts no further failure.
func mayHaveFive(servers []serverState, have int) bool {
	meant := 0
	for _, s := range servers {
		if s.promotable() && !s.named {
			meant++
		}
	}
	return max(have, meant) >= largeCellVoters
}

// voterPlan is the state of the cell's stations, as its leader sees it, from which the next change is planned.
type voterPlan struct {
	self    alerts.StationID
	target  int
	servers []serverState // the best first
}

// planChange returns the next change, or noChange. It never takes a vote before the replacement has one if that would
// leave fewer than three voters, and after every change a majority of the voters answers and keeps up. That gossip
// does not see a station can keep it from becoming a voter, but never demotes one. The exceptions to three voters are
// in demotion.
func planChange(self alerts.StationID, servers []serverState, target int) (configChange, alerts.StationID) {
	p := voterPlan{self: self, target: target, servers: slices.Clone(servers)}
	slices.SortFunc(p.servers, func(x, y serverState) int {
		return cmp.Or(cmp.Compare(x.rank, y.rank), cmp.Compare(x.station, y.station))
	})
	for _, rule := range []func() (configChange, alerts.StationID){p.promotion, p.demotion, p.addition, p.surplus, p.removal} {
		if c, s := rule(); c != noChange {
			return c, s
		}
	}
	return noChange, ""
}

func (p *voterPlan) voters() []serverState {
	return p.filter(func(s serverState) bool { return s.suffrage == voter })
}

func (p *voterPlan) filter(ok func(serverState) bool) []serverState {
	return slices.DeleteFunc(slices.Clone(p.servers), func(s serverState) bool { return !ok(s) })
}

// responds reports whether a server can be counted on now. The leader has its own log.
func (p *voterPlan) responds(s serverState) bool {
	return !s.removed && (s.station == p.self || s.lastContact <= lastContactThreshold)
}

// isAlive reports whether a voter need not be replaced.
func (p *voterPlan) isAlive(s serverState) bool {
	return !s.excluded() && !s.otherCell && !s.never && (s.station == p.self || s.lastContact < deadVoterTimeout)
}

// aliveVoters returns the number of voters that need not be replaced.
func (p *voterPlan) aliveVoters() int {
	return len(p.filter(func(s serverState) bool { return s.suffrage == voter && p.isAlive(s) }))
}

func (p *voterPlan) missingVoters() int { return max(0, p.target-p.aliveVoters()) }

// hasQuorum reports whether a majority of these voters responds now.
func (p *voterPlan) hasQuorum(voters []serverState) bool {
	n := 0
	for _, s := range voters {
		if p.responds(s) {
			n++
		}
	}
	return n > len(voters)/2
}

// isStable reports whether a station has been alive long enough to become a voter.
func (p *voterPlan) isStable(s serverState) bool {
	if !s.promotable() {
		return false
	}
	if len(p.voters()) < minVoters {
		return s.stable >= bootstrapStabilizationTime
	}
	return s.stable >= stabilizationTime
}

// isBetter reports whether a station should replace a strictly worse voter while nothing else is to be done. Equals
// never replace each other, or two of them would do so for ever.
func (p *voterPlan) isBetter(s serverState) bool {
	v := p.voters()
	if p.missingVoters() > 0 || !s.promotable() || s.stable < replacementStabilizationTime || len(v) == 0 || !p.every(v, p.responds) {
		return false
	}
	return s.rank < v[len(v)-1].rank
}

func (p *voterPlan) every(list []serverState, ok func(serverState) bool) bool {
	return !slices.ContainsFunc(list, func(s serverState) bool { return !ok(s) })
}

// promotion makes a voter of a non-voter that has the log.
func (p *voterPlan) promotion() (configChange, alerts.StationID) {
	v := p.voters()
	ready := p.filter(func(s serverState) bool {
		return s.suffrage == nonvoter && s.caughtUp && p.responds(s) && (p.missingVoters() > 0 && p.isStable(s) || len(v) <= p.target && p.isBetter(s))
	})
	// With two voters the loss of either stops the record: the second is promoted only when a third is ready as well,
	// or to take over from the first.
	takesOver := len(v) == 1 && len(ready) == 1 && (v[0].excluded() || v[0].never && ready[0].office)
	if len(ready) == 0 || len(v) == 1 && len(ready) < 2 && !takesOver || !p.hasQuorum(append(v, ready[0])) {
		return noChange, ""
	}
	return addVoter, ready[0].station
}

// demotion takes the vote of a station that left or was expelled; and of one that is dead, moved to another cell
// or asks not to vote, once it is replaced or nobody can replace it. The latter leaves three voters at least, or see
// leavesOneOffice.
func (p *voterPlan) demotion() (configChange, alerts.StationID) {
	v := p.voters()
	for _, s := range slices.Backward(v) {
		rest := slices.DeleteFunc(slices.Clone(v), func(x serverState) bool { return x.station == s.station })
		enough := len(rest) >= minVoters || s.never && p.leavesOneOffice()
		due := s.excluded() || !p.isAlive(s) && enough && (p.missingVoters() == 0 || len(p.replacements()) == 0)
		switch {
		case !due || len(rest) == 0 || !p.hasQuorum(rest):
		case s.never && !s.excluded() && p.responds(s) && !p.every(rest, p.responds): // its vote is needed while another is silent
		case s.station != p.self:
			return demoteVoter, s.station
		default:
			if to := p.nextLeader(rest); to != "" {
				return transferLeadership, to
			}
		}
	}
	return noChange, ""
}

// leavesOneOffice reports whether all voters but one post or centre ask not to vote. They are then demoted although
// that leaves a single voter: they are about to be switched off, and would stop the record.
func (p *voterPlan) leavesOneOffice() bool {
	rest := p.filter(func(s serverState) bool { return s.suffrage == voter && !s.never })
	return len(rest) == 1 && rest[0].office && p.isAlive(rest[0]) && p.responds(rest[0])
}

// nextLeader returns the best voter that could lead at once, other than this one.
func (p *voterPlan) nextLeader(voters []serverState) alerts.StationID {
	for _, s := range voters {
		if s.station != p.self && p.responds(s) && s.caughtUp {
			return s.station
		}
	}
	return ""
}

// replacements returns the stations that could replace a voter: stable, and without the log or still getting it.
func (p *voterPlan) replacements() []serverState {
	return p.filter(func(s serverState) bool {
		return s.suffrage == notConfigured && p.isStable(s) || p.isCatchingUp(s) && p.isStable(s)
	})
}

// isCatchingUp reports whether a non-voter is still expected to get the log in time.
func (p *voterPlan) isCatchingUp(s serverState) bool {
	return s.suffrage == nonvoter && p.isAlive(s) && s.nonvoterFor < catchUpTimeout
}

// addition adds the best stations as non-voters, as many as are needed.
func (p *voterPlan) addition() (configChange, alerts.StationID) {
	under := len(p.filter(func(s serverState) bool { return p.isCatchingUp(s) && (p.isStable(s) || p.isBetter(s)) }))
	if p.missingVoters() > under {
		if out := p.filter(func(s serverState) bool { return s.suffrage == notConfigured && p.isStable(s) }); len(out) > 0 {
			return addNonvoter, out[0].station
		}
		return noChange, ""
	}
	if len(p.voters()) > p.target || under > 0 {
		return noChange, ""
	}
	if out := p.filter(func(s serverState) bool { return s.suffrage == notConfigured && p.isBetter(s) }); len(out) > 0 {
		return addNonvoter, out[0].station
	}
	return noChange, ""
}

// surplus demotes the worst voter when there are too many. Among equals the leader keeps its vote. One that asks not
// to vote goes first, by demotion.
func (p *voterPlan) surplus() (configChange, alerts.StationID) {
	v := p.voters()
	if len(v) <= p.target || len(v) <= minVoters || slices.ContainsFunc(v, func(s serverState) bool { return s.never }) {
		return noChange, ""
	}
	worst := v[len(v)-1]
	if other := v[len(v)-2]; worst.station == p.self && other.rank == worst.rank {
		worst = other
	}
	rest := slices.DeleteFunc(slices.Clone(v), func(x serverState) bool { return x.station == worst.station })
	switch {
	case !p.hasQuorum(rest):
		return noChange, ""
	case worst.station != p.self:
		return demoteVoter, worst.station
	}
	if to := p.nextLeader(rest); to != "" {
		return transferLeadership, to
	}
	return noChange, ""
}

// removal removes a non-voter that is not needed. Some that are out of reach stay for a while.
func (p *voterPlan) removal() (configChange, alerts.StationID) {
	idle := p.filter(func(s serverState) bool {
		return s.suffrage == nonvoter && !p.isBetter(s) && (s.excluded() || s.ineligible || s.never || p.missingVoters() == 0)
	})
	for _, s := range idle {
		if s.removed || p.responds(s) && s.hasConfig && (s.stable >= settleTime || s.leaving) {
			return removeServer, s.station
		}
	}
	if absent := p.filter(func(s serverState) bool { return s.suffrage == nonvoter && !p.isAlive(s) }); len(absent) > maxAbsentNonvoters {
		return removeServer, slices.MaxFunc(absent, func(x, y serverState) int { return cmp.Compare(x.lastContact, y.lastContact) }).station
	}
	return noChange, ""
}
