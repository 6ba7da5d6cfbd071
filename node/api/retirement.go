package api

import "hivemesh/alerts"

// RetireRequest is the body of POST /v1/stations/{station}/retirement.
type RetireRequest struct {
	How  string `json:"how" enum:"replace,expel" doc:"replace: the box is dead, or is to be reset and used again; expel: it is stolen or lost"`
	Name string `json:"name" maxLength:"100" doc:"the station's name, typed as a confirmation"`
}

// Retirement says how a box stands, and what taking it out of the county would take away.
type Retirement struct {
	Station  alerts.StationID `json:"station"`
	Place    alerts.StationID `json:"place,omitempty" doc:"the id by which its village is paired again; absent: it is not in the county's list"`
	Name     string           `json:"name"`
	Alive    bool             `json:"alive"`
	Retired  string           `json:"retired,omitempty" enum:"expelled,replaced,left" doc:"absent: it is in service"`
	Obstacle *Trouble         `json:"obstacle,omitempty" doc:"why it cannot be retired now"`
	Open     []alerts.Text    `json:"open,omitempty" doc:"what is open there, or was when it was retired; it is no obstacle"`

	Replace []alerts.Text `json:"replace,omitempty" doc:"what follows if it is replaced or reset"`
	Expel   []alerts.Text `json:"expel,omitempty" doc:"what follows if it is expelled"`
	Unrung  []Unrung      `json:"unrung,omitempty" doc:"who loses a push address if it is expelled"`
	Former  []FormerBox   `json:"former,omitempty" doc:"the latest first"`
}

// FormerBox is a box of the same place that is out of service, and can still be expelled.
type FormerBox struct {
	Station alerts.StationID `json:"station"`
	At      alerts.Stamp     `json:"at" doc:"when it was replaced, or left"`
}
