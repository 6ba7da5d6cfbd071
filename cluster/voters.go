package cluster

import (
	"cmp"
	"slices"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/record"
)

// quorumVoters is the least number of voters that survives the loss of one.
const quorumVoters = 3

// SetVoter changes this station's voter setting, which began as Config.Hints.Voter, and announces it.
func (c *Peer) SetVoter(setting gossip.Candidacy) {
	if g := c.gossip.Load(); g != nil {
		g.SetVoter(setting)
	} else {
		c.cfg.Hints.Voter = setting
	}
}

// candidateOf returns a member's standing as a voter. kind is that of its certificate, and named what an admin has decided, or nil.
func candidateOf(m gossip.Member, kind alerts.StationKind, named *bool) record.Candidate {
	c := record.Candidate{Relayed: m.Relayed()}
	switch {
	case m.Voter == gossip.VoterNever:
		c.Never = true
	case m.Voter == gossip.VoterPrefer:
		c.Eligible, c.Preferred = true, true
	case kind.Trusted():
		c.Eligible = true
	case named != nil:
		c.Eligible, c.Named, c.Never = *named, *named, !*named
	case m.Voter == gossip.VoterStayed: // nobody can be named while such a box is in the county
		c.Eligible, c.Named = true, true
	}
	return c
}

// Candidate returns a station's standing as a voter.
func (c *Peer) Candidate(s alerts.StationID) record.Candidate {
	var m gossip.Member
	if g := c.gossip.Load(); g != nil {
		m, _ = g.Member(s)
	}
	var named *bool
	if c.cfg.Named != nil {
		named = c.cfg.Named(s)
	}
	kind, _ := c.cfg.Keyring.Kind(s)
	return candidateOf(m, kind, named)
}

// ChooseFounders returns which of some live stations begin a new cell's record: the best three that may vote or, where
// there are fewer, the best one, eligible or not. With two, the loss of either would stop the record. It returns none
// if all have voter: never.
func (c *Peer) ChooseFounders(alive []alerts.StationID) []alerts.StationID {
	rank := func(s alerts.StationID) int {
		kind, _ := c.cfg.Keyring.Kind(s)
		wired, battery := c.linkAndPower(s)
		return c.Candidate(s).Rank(kind, wired, battery)
	}
	willing := slices.DeleteFunc(slices.Clone(alive), func(s alerts.StationID) bool { return c.Candidate(s).Never })
	slices.SortStableFunc(willing, func(a, b alerts.StationID) int { return cmp.Compare(rank(a), rank(b)) })
	eligible := slices.DeleteFunc(slices.Clone(willing), func(s alerts.StationID) bool { return !c.Candidate(s).Eligible })
	switch {
	case len(eligible) >= quorumVoters:
		return eligible[:quorumVoters]
	case len(eligible) > 0:
		return eligible[:1]
	}
	return willing[:min(1, len(willing))]
}
