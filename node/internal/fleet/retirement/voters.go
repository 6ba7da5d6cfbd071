package retirement

import (
	"cmp"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const (
	// releaseWithin is how long a box may take to hand over its votes. The admin's post waits 7 s for the whole answer.
	releaseWithin = 4 * time.Second
	releaseEvery  = 250 * time.Millisecond
)

// voteRelease is a cell in which a live box should give up its vote before it is revoked.
type voteRelease struct {
	cell   alerts.CellID
	leader alerts.StationID
	needed bool // for the majority; otherwise it only spares the cell an election
}

// releaseVotes returns nil once every cell keeps its majority without the box.
func (o *Office) releaseVotes(b knownBox) *api.Problem {
	for begin := time.Now(); ; time.Sleep(releaseEvery) {
		open, refused := o.checkVoters(b)
		if refused != nil || len(open) == 0 {
			return refused
		}
		if time.Since(begin) >= releaseWithin {
			if slices.ContainsFunc(open, func(h voteRelease) bool { return h.needed }) {
				return stillVotes(b.name)
			}
			return nil
		}
		for _, h := range open {
			if h.leader != "" {
				o.poll(question{Cell: h.cell, Release: b.id}, h.leader)
			}
		}
	}
}

// checkVoters returns what the box has to hand over, or why a cell cannot do without it. It changes nothing.
func (o *Office) checkVoters(b knownBox) (open []voteRelease, _ *api.Problem) {
	if b.retired != 0 {
		return nil, nil
	}
	for _, cell := range o.cellsOf(b.id) {
		now := o.votersOf(cell)
		if len(now.Voters) == 0 {
			return nil, votersUnknown(cell)
		}
		if !slices.Contains(now.Voters, b.id) {
			continue
		}
		// A box that was revoked a moment ago is still among the voters, and counts only towards the size of their majority.
		others := slices.DeleteFunc(slices.Clone(now.Voters), func(s alerts.StationID) bool { return s == b.id || o.cfg.Peer.IsRevoked(s) })
		silent := o.silentAmong(others, cell)
		left := len(others) - len(silent)
		needed := 2*left <= len(now.Voters)
		othersSuffice := 2*left > len(others) || len(others) == 0 && o.hasPost(cell)
		switch {
		case !needed && now.Leader != b.id:
		case b.member.Alive && othersSuffice:
			open = append(open, voteRelease{cell, now.Leader, needed})
		case needed:
			return nil, o.losesMajority(b, silent)
		}
	}
	return open, nil
}

// cellsOf returns the cells in which a box may vote. One that was moved votes in its former cell until it is replaced there.
func (o *Office) cellsOf(id alerts.StationID) []alerts.CellID {
	peer := o.cfg.Peer
	who, _ := o.cfg.Keyring.Who(id)
	cells := []alerts.CellID{peer.HomeCell(), peer.CellOf(id), who.Cell}
	if directory := peer.Directory(); directory != nil {
		for k := range directory.Log {
			if placed, ok := directory.Log[k].Event.Body.(*alerts.StationPlaced); ok && placed.Station == id {
				cells = append(cells, directory.CurrentCell(placed.Cell))
			}
		}
	}
	for _, cell := range peer.Cells() { // a recovery can make any station a voter
		if status, _ := peer.Status(cell); slices.Contains(status.Voters, id) {
			cells = append(cells, cell)
		}
	}
	slices.Sort(cells)
	return slices.DeleteFunc(slices.Compact(cells), func(c alerts.CellID) bool { return !peer.CellExists(c) })
}

// votersOf asks the posts and centres that follow a cell, unless this station votes there. It prefers an answer with a leader,
// and then a voter's: the others hear of a change a second later.
func (o *Office) votersOf(cell alerts.CellID) cellVoters {
	best := o.serve(question{Cell: cell})
	if slices.Contains(best.Voters, o.cfg.Self) {
		return best
	}
	posts := slices.DeleteFunc(o.livePosts(), func(s alerts.StationID) bool { return !o.cfg.Peer.Follows(s, cell) })
	for k, theirs := range o.poll(question{Cell: cell}, posts...) {
		if len(theirs.Voters) > 0 && best.Leader == "" || theirs.Leader != "" && slices.Contains(theirs.Voters, posts[k]) {
			best = theirs
		}
	}
	return best
}

// silentAmong returns the voters that cannot be counted on. Gossip takes a while to miss a station,
// so it is believed only of an older program, which answers no poll.
func (o *Office) silentAmong(voters []alerts.StationID, cell alerts.CellID) (silent []alerts.StationID) {
	var asked []alerts.StationID
	for _, s := range voters {
		switch m := o.member(s); {
		case !m.Alive:
			silent = append(silent, s)
		case m.Format >= alerts.FormatGrids:
			asked = append(asked, s)
		}
	}
	for k, answer := range o.poll(question{Cell: cell}, asked...) {
		if len(answer.Voters) == 0 {
			silent = append(silent, asked[k])
		}
	}
	return silent
}

func (o *Office) livePosts() (out []alerts.StationID) {
	for _, m := range o.cfg.Peer.Members() {
		if m.Alive && o.isPost(m.Station) {
			out = append(out, m.Station)
		}
	}
	return out
}

// hasPost reports whether a post or centre of the cell could take over from its only voter.
func (o *Office) hasPost(cell alerts.CellID) bool {
	return slices.ContainsFunc(o.livePosts(), func(s alerts.StationID) bool { return o.cfg.Peer.CellOf(s) == cell })
}

// losesMajority chooses the remedy.
func (o *Office) losesMajority(b knownBox, silent []alerts.StationID) *api.Problem {
	var names []string
	for _, s := range silent {
		names = append(names, cmp.Or(o.cfg.County.Entry(s).Name, o.member(s).Name, string(s)))
	}
	switch {
	case len(names) > 0:
		return votersSilent(b.name, names)
	case !b.member.Alive:
		return recordStands(b.name)
	}
	return onlyVoter(b.name)
}
