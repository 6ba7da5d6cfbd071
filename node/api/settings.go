package api

import "hivemesh/alerts"

// SettingsForm is what an admin needs to change the settings of a place.
type SettingsForm struct {
	Settings alerts.StationSettings `json:"settings"`
	Usual    alerts.StationSettings `json:"usual" doc:"what counts where a setting is left out"`
}

// SetSettings replaces all settings of a place.
type SetSettings struct {
	Settings alerts.StationSettings  `json:"settings"`
	Was      *alerts.StationSettings `json:"was,omitempty" doc:"as they were read; if somebody has changed them since, the problem is stale"`
	Login    *BrokerLogin            `json:"login,omitempty" doc:"goes to the station alone, which must be in reach; absent: it keeps the one it has"`
}

// BrokerLogin is what a station's MQTT broker asks of it.
type BrokerLogin struct {
	User     string `json:"user" maxLength:"100" doc:"empty: none"`
	Password string `json:"password" maxLength:"100"`
}

// How a station stands towards its cell's vote.
const (
	VoteVoting  = "voting"
	VoteNamed   = "may_vote"
	VoteLeaving = "voting_until_replaced"
)

// CellVotes says what a cell lacks to outlast the failure of a voter.
type CellVotes struct {
	Cell   alerts.CellID      `json:"cell"`
	Voters []alerts.StationID `json:"voters"`
	Lacks  int                `json:"lacks" doc:"how many more must be up and allowed to vote, for three"`
	Spare  bool               `json:"spare" doc:"one more is ready to replace a voter, or is about to"`
	Boxes  []alerts.StationID `json:"boxes" doc:"those that are up and could be named"`
}
