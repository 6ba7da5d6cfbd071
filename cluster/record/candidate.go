package record

import "hivemesh/alerts"

// Candidate is what the choice of voters knows of a station beside its kind, link and power. It rests on the station's
// own announcement, which may be false: it never ranks another station before a post or centre that is reached the same
// way, and never makes another station the only voter.
type Candidate struct {
	Eligible  bool // it may become a voter. One that votes already does not lose its vote for lack of this
	Preferred bool // chosen before others of its class: posts and centres, or the rest
	Named     bool // a box that votes only where one is lacking: it is no reason for a cell to have five voters
	Never     bool // it is to give up its vote where that is safe
	Relayed   bool // reached through a relay: the last choice
}

// Rank orders stations by what keeps them running; lower is better. Stations that are dialled directly come first.
// Posts and centres have staff and power at night, mobile stations neither; then wired before wireless, then
// battery-backed before not.
func (c Candidate) Rank(kind alerts.StationKind, wired, battery bool) (rank int) {
	for _, worse := range []bool{ // the weightiest first
		c.Relayed, !kind.Trusted(), !c.Preferred, kind != alerts.PolicePost, kind == alerts.Mobile, !wired, !battery,
	} {
		if rank *= 2; worse {
			rank++
		}
	}
	return rank
}
