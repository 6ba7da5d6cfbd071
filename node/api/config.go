package api

import (
	"cmp"

	"hivemesh/alerts"
)

// ConfigView is the text of the rules or territory in force.
type ConfigView struct {
	Version uint64          `json:"version"`
	By      alerts.PersonID `json:"by,omitempty" doc:"who set it; absent: it is from the station's own file"`
	At      *alerts.Stamp   `json:"at,omitempty" doc:"when it was recorded, by the leader's clock"`
	Text    string          `json:"text"`
}

// ConfigError says where the text of the rules or territory is invalid, and what to do.
type ConfigError struct {
	Detail string
	Zh     string // Detail in Chinese, if there is a translation
}

// NewConfigError returns the ConfigError that says err in both languages.
func NewConfigError(err error) *ConfigError {
	text := alerts.TextOf(err)
	return &ConfigError{Detail: text.En, Zh: text.Zh}
}

// Chinese returns Zh, or the English text of an error without it.
func (e *ConfigError) Chinese() string { return cmp.Or(e.Zh, e.Detail) }

func (e *ConfigError) Error() string { return e.Detail }

// ConfigLosses is what new rules or a new territory would take away.
type ConfigLosses struct {
	Version uint64 `json:"version" doc:"the version that the text would become"`
	Losses  []Loss `json:"losses"`
	Confirm string `json:"confirm,omitempty" doc:"send it with the same text to accept these losses; absent: there are none"`
}

// CodeTakesAway is the code of the problem that refuses a change until its losses are confirmed.
const CodeTakesAway = "takes_away"

// SetConfigRequest is the body of POST /v1/rules and POST /v1/territory.
type SetConfigRequest struct {
	ID   string `json:"id,omitempty" maxLength:"64" doc:"client-generated id; a retry with the same id makes no second change"`
	Text string `json:"text" minLength:"1" maxLength:"4194304"`

	Confirm string `json:"confirm,omitempty" maxLength:"64" doc:"accepts what the change takes away: confirm of the answer that listed it"`
}

// ChangeAreaRequest is the body of POST /v1/areas.
type ChangeAreaRequest struct {
	ID      string          `json:"id,omitempty" maxLength:"64" doc:"client-generated id; a retry with the same id makes no second change"`
	Version uint64          `json:"version" doc:"of the territory that was shown; if another is in force, the answer is 409"`
	Area    string          `json:"area,omitempty" maxLength:"200" doc:"id of the grid or street to rename or remove; absent: a new one"`
	Parent  string          `json:"parent,omitempty" maxLength:"200" doc:"id of the village or grid in which a new one lies"`
	Kind    alerts.AreaKind `json:"kind,omitempty" enum:"grid,street" doc:"of a new one"`
	Name    string          `json:"name,omitempty" maxLength:"200"`
	Remove  bool            `json:"remove,omitempty"`
	Accept  bool            `json:"accept,omitempty" doc:"accepts what the change takes away, which 409 takes_away lists"`
}

// CheckConfigRequest is the body of POST /v1/rules/check and POST /v1/territory/check.
type CheckConfigRequest struct {
	Text string `json:"text" minLength:"1" maxLength:"4194304"`
}
