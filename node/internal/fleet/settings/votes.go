package settings

import (
	"cmp"
	"slices"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/node/api"
)

// quorumVoters is the least number of voters that survives the loss of one.
const quorumVoters = 3

// votes is who votes, and who could, in the cells that this station follows.
type votes struct {
	of    map[alerts.StationID]string // as api.StationHealth.Vote
	cells []api.CellVotes
}

func (f *Follower) votes() votes {
	peer := f.cfg.Peer
	out := votes{of: map[alerts.StationID]string{}}
	for _, cell := range peer.Cells() {
		if status, _ := peer.Status(cell); len(status.Voters) > 0 && peer.Directory().CurrentCell(cell) == cell {
			out.cells = append(out.cells, api.CellVotes{Cell: cell, Voters: status.Voters, Lacks: quorumVoters, Boxes: []alerts.StationID{}})
		}
	}
	waiting := map[alerts.CellID]int{}
	for _, m := range peer.Members() {
		if peer.IsRevoked(m.Station) {
			continue
		}
		own, is := peer.CellOf(m.Station), peer.Candidate(m.Station)
		if is.Eligible {
			out.of[m.Station] = api.VoteNamed
		}
		for k := range out.cells {
			c := &out.cells[k]
			switch votes := slices.Contains(c.Voters, m.Station); {
			case votes && is.Never:
				out.of[m.Station] = api.VoteLeaving
			case votes:
				out.of[m.Station] = api.VoteVoting
				if m.Alive {
					c.Lacks--
				}
			case c.Cell != own || !m.Alive:
			case is.Eligible:
				c.Lacks--
				waiting[own]++
			case m.Voter != gossip.VoterNever:
				c.Boxes = append(c.Boxes, m.Station)
			}
		}
	}
	for k := range out.cells {
		c := &out.cells[k]
		c.Lacks, c.Spare = max(c.Lacks, 0), c.Lacks <= 0 && len(c.Voters)+waiting[c.Cell] > quorumVoters
	}
	return out
}

// Describe adds to the stations' cards who votes, whose duty telephone a box rings, and what a station's own file overrules.
func (f *Follower) Describe(h api.CountyHealth) api.CountyHealth {
	votes, posts, directory := f.votes(), f.posts(f.cfg.County.Listed()), f.cfg.Peer.Directory()
	ownVote := map[alerts.StationID]bool{}
	for _, m := range f.cfg.Peer.Members() {
		ownVote[m.Station] = !f.cfg.File.Demo && (m.Voter == gossip.VoterPrefer || m.Voter == gossip.VoterNever)
	}
	for k := range h.Stations {
		s := &h.Stations[k]
		s.Vote, s.Written = votes.of[s.ID], directory.WrittenAt(s.ID)
		if ownVote[s.ID] {
			s.Written = append(s.Written, "voter")
		}
		if s.Kind.Trusted() || !slices.Contains(s.Written, "duty_number") {
			s.DutyPost, _ = dutyOf(alerts.ListedStation{ID: s.ID, Township: s.Township, Place: s.Place}, posts)
		}
	}
	if f.cfg.County.Understands(alerts.FormatSettings) {
		h.Cells = votes.cells
	}
	return h
}

// speaksFor reports whether this station is the one that has a cell's troubles: its first police post that is up, else its first
// centre, else its leader.
func (f *Follower) speaksFor(cell alerts.CellID) bool {
	if !f.cfg.Self.Kind.Trusted() && !f.cfg.County.Leads(cell) {
		return false
	}
	var post, centre alerts.StationID
	for _, m := range f.cfg.Peer.Members() {
		switch kind, _ := f.cfg.Keyring.Kind(m.Station); {
		case !m.Alive || !kind.Trusted() || f.cfg.Peer.CellOf(m.Station) != cell:
		case kind == alerts.PolicePost:
			post = min(cmp.Or(post, m.Station), m.Station)
		default:
			centre = min(cmp.Or(centre, m.Station), m.Station)
		}
	}
	return cmp.Or(post, centre, f.cfg.County.Leader(cell)) == f.cfg.Self.Station
}
