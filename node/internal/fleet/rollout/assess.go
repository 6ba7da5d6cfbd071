package rollout

import (
	"fmt"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/node/internal/fleet/guard"
	"hivemesh/node/release"
)

// state is how a station stands in a rollout. Stations of two versions exchange these codes; words.go explains them.
type state string

const (
	kept      state = "kept"
	wentBack  state = "went_back"
	refused   state = "refused"
	takenBack state = "taken_back" // kept, and since replaced by hand

	noKey       state = "no_key"
	wrongKey    state = "wrong_key"
	noInstaller state = "no_installer"
	noPackage   state = "no_package"

	queued      state = "queued"
	fetching    state = "fetching"
	noSource    state = "no_source"
	noRoom      state = "no_room"
	outOfReach  state = "out_of_reach"
	drained     state = "drained"
	alarmNearby state = "alarm"
	votersOut   state = "voters"
	lastRelay   state = "relay"
	ready       state = "ready"

	installing state = "installing"
	trial      state = "trial"

	// What others say of a station.
	silent     state = "silent"
	unheard    state = "unheard"    // it is down
	unreported state = "unreported" // it is up, and its report has not come yet
	tooOld     state = "too_old"
)

// report is what a station says of itself.
type report struct {
	Attempt uint64             `cbor:"1,keyasint"` // Rollout.Attempt
	State   state              `cbor:"2,keyasint"`
	Wave    uint64             `cbor:"3,keyasint,omitempty"` // the last wave that it has used, or will never use
	Running string             `cbor:"4,keyasint,omitempty"`
	Votes   []alerts.CellID    `cbor:"5,keyasint,omitempty"`
	Reason  release.Reason     `cbor:"6,keyasint,omitempty"`
	Detail  string             `cbor:"7,keyasint,omitempty"`
	Hours   int                `cbor:"8,keyasint,omitempty"` // the age of the alarm that it waits for, and no more: that may be sealed
	Awaits  []alerts.StationID `cbor:"9,keyasint,omitempty"` // voters or relays
}

// situation is all that decides whether a station may install.
type situation struct {
	self      alerts.StationID
	rollout   *alerts.Rollout
	running   string
	installer release.State
	asked     bool  // the installer has a request that it has not answered
	unable    state // why this box cannot take the release at all, or empty
	packages  state // why they are not here, or empty
	inReach   bool
	drained   bool // by an operator
	open      guard.Finding
	cells     []cell // in which it votes
	relays    []gossip.Member
	up        map[alerts.StationID]bool
}

type cell struct {
	id     alerts.CellID
	voters []alerts.StationID
}

// assess says how a station stands. It may install in its turn if, and only if, the state is ready.
func assess(s situation) report {
	r, outcome := s.rollout, s.rollout.Outcomes[s.self]
	is := func(st state) report { return report{State: st} }
	switch in := s.installer; {
	case in.Phase == release.Trial:
		return is(trial)
	case in.MayGoBack() || s.asked:
		return is(installing)
	case release.Compare(s.running, r.Version) >= 0:
		return is(kept)
	case failedIn(r, in):
		return report{State: state(in.Phase), Reason: in.Reason, Detail: in.Detail}
	case outcome.Result == alerts.UpgradeWentBack || outcome.Result == alerts.UpgradeRefused:
		return report{State: state(outcome.Result), Reason: release.Reason(outcome.Reason)}
	case outcome.Result == alerts.UpgradeKept:
		return is(takenBack)
	case s.unable != "":
		return is(s.unable)
	case !r.Includes(s.self):
		return is(queued)
	case !s.inReach:
		return is(outOfReach)
	case s.packages != "":
		return is(s.packages)
	case s.drained:
		return is(drained)
	case s.open.Alarm:
		return report{State: alarmNearby, Hours: s.open.Hours}
	}
	if out := s.missingVoters(); len(out) > 0 {
		return report{State: votersOut, Awaits: out}
	}
	if out := s.missingRelays(); len(out) > 0 {
		return report{State: lastRelay, Awaits: out}
	}
	return is(ready)
}

// requestID names a turn to the installer, whose answer outlives both the old program and the new one.
func requestID(r *alerts.Rollout) string { return fmt.Sprintf("%d.%d", r.Attempt, r.WaveIndex) }

// failedIn reports whether the installer has turned the release down in this attempt, or in the turn that is still open.
func failedIn(r *alerts.Rollout, in release.State) bool {
	attempt, wave, _ := strings.Cut(in.Request, ".")
	ours := attempt == fmt.Sprint(r.Attempt) || wave == fmt.Sprint(r.WaveIndex) && len(r.Wave) > 0 && r.WaveIndex < r.Attempt
	return ours && in.Version == r.Version && (in.Phase == release.WentBack || in.Phase == release.Refused && in.Reason != release.Withdrawn)
}

// isOut reports whether another station cannot be counted on: it is down, has its turn, or never said how its turn ended.
func (s situation) isOut(other alerts.StationID) bool {
	return !s.up[other] || slices.Contains(s.rollout.Wave, other) || s.rollout.Outcomes[other].Result == alerts.UpgradeSilent
}

// missingVoters returns the voters without whom a cell would lose its majority while this station restarts. A cell with one or
// two voters has none without this station in any case: it goes ahead if the other voter is there.
func (s situation) missingVoters() []alerts.StationID {
	for _, c := range s.cells {
		out := slices.DeleteFunc(slices.Clone(c.voters), func(v alerts.StationID) bool { return v == s.self || !s.isOut(v) })
		if left := len(c.voters) - 1 - len(out); len(out) > 0 && 2*left <= len(c.voters) {
			return out
		}
	}
	return nil
}

// missingRelays returns the county's other relays if this station is one, and none of them could take its boxes.
func (s situation) missingRelays() (out []alerts.StationID) {
	if !slices.ContainsFunc(s.relays, func(m gossip.Member) bool { return m.Station == s.self }) {
		return nil
	}
	for _, m := range s.relays {
		if m.Station == s.self {
			continue
		}
		if !s.isOut(m.Station) {
			return nil
		}
		out = append(out, m.Station)
	}
	return out
}

// maxLag is by how many entries a station's copy of the county's record may be behind: some are always on their way.
const maxLag = 16

// inReach reports whether a station works, follows the county's record, and hears others. A station that finds nobody calls itself
// ready after a while, and so does the only voter of a record; neither is enough.
func inReach(records Records, self alerts.StationID) bool {
	if home, _ := records.Status(records.HomeCell()); records.Ready() != nil || home.Leader == "" || home.Lag > maxLag {
		return false
	}
	others := records.Members()[1:]
	isPost := func(m gossip.Member) bool { return records.IsPost(m.Station) }
	needsPost := !records.IsPost(self) && slices.ContainsFunc(others, isPost)
	return len(others) == 0 || slices.ContainsFunc(others, func(m gossip.Member) bool { return m.Alive && (!needsPost || isPost(m)) })
}
