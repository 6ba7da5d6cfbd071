package api

import "hivemesh/alerts"

// Upgrade says which release the county offers, and how far it has come.
type Upgrade struct {
	Phase   UpgradePhase `json:"phase" enum:"none,uploaded,first,held,rest,stopped,halted,done" doc:"first: those that go first install; held: the rest wait for the order rest; halted: a station's failure stopped it; done: no station is left that could install"`
	Summary alerts.Text  `json:"summary" doc:"the phase in words, with what to do"`
	Off     *alerts.Text `json:"off,omitempty" doc:"why this station takes no release, and how to change that"`
	Running string       `json:"running" doc:"this station's version"`

	Version  string           `json:"version,omitempty" doc:"of the release"`
	Hold     bool             `json:"hold" doc:"the rest wait for the order rest"`
	Kept     int              `json:"kept" doc:"how many stations run the release"`
	Stations []UpgradeStation `json:"stations" doc:"trouble first; empty without a release"`

	Orders []alerts.RolloutOrder `json:"orders" doc:"those that make sense now"`
}

// UpgradePhase is how far a rollout has come.
type UpgradePhase string

// The phases.
const (
	UpgradeNone     UpgradePhase = "none"
	UpgradeUploaded UpgradePhase = "uploaded"
	UpgradeFirst    UpgradePhase = "first"
	UpgradeHeld     UpgradePhase = "held"
	UpgradeRest     UpgradePhase = "rest"
	UpgradeStopped  UpgradePhase = "stopped"
	UpgradeHalted   UpgradePhase = "halted"
	UpgradeDone     UpgradePhase = "done"
)

// UpgradeStation is one station's part in a rollout.
type UpgradeStation struct {
	Station  alerts.StationID `json:"station"`
	Name     string           `json:"name"`
	Township string           `json:"township,omitempty"`
	First    bool             `json:"first" doc:"it goes first"`
	Running  string           `json:"running,omitempty" doc:"its version, as it says"`
	State    string           `json:"state" doc:"a code, such as queued, fetching, alarm, voters, ready, installing, trial, kept, went_back, refused, silent or no_key"`
	Group    UpgradeGroup     `json:"group" enum:"failed,unable,waiting,working,queued,kept"`
	Text     alerts.Text      `json:"text" doc:"the state in words, with what to do"`
	Detail   string           `json:"detail,omitempty" doc:"what its installer said, for a technician"`
}

// UpgradeGroup sorts the states of stations.
type UpgradeGroup string

// The groups, in the order in which they are listed.
const (
	GroupFailed  UpgradeGroup = "failed"
	GroupUnable  UpgradeGroup = "unable"
	GroupWaiting UpgradeGroup = "waiting"
	GroupWorking UpgradeGroup = "working"
	GroupQueued  UpgradeGroup = "queued"
	GroupKept    UpgradeGroup = "kept"
)

// UpgradeOrder is an admin's order to a rollout.
type UpgradeOrder struct {
	Order   alerts.RolloutOrder `json:"order" enum:"start,stop,resume,retry,rest" doc:"resume leaves out the stations that failed, retry gives them another try, rest lets the rest follow now"`
	Version string              `json:"version,omitempty" maxLength:"96" doc:"if given, the order is refused unless this release is offered"`
	First   []alerts.StationID  `json:"first,omitempty" doc:"start: the stations that go first"`
	Hold    bool                `json:"hold,omitempty" doc:"start: the rest wait for the order rest, and do not follow by themselves"`
}
