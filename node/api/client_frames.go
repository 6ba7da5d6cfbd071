package api

import (
	"errors"

	"hivemesh/alerts"
)

// HelloFrame opens the session of a websocket.
type HelloFrame struct {
	Type     string                   `json:"type" enum:"hello"`
	Token    string                   `json:"token,omitempty" maxLength:"2000" doc:"unless the upgrade request had a bearer token or cookie"`
	Device   string                   `json:"device" minLength:"1" maxLength:"64" doc:"a stable id of this device, the same at every station"`
	After    map[alerts.CellID]string `json:"after,omitempty" doc:"per cell, the cursor of the last incident frame received"`
	Heard    []HeardWave              `json:"heard,omitempty" maxItems:"1000" doc:"alarms that this device has sounded and not forgotten"`
	Shows    []alerts.IncidentID      `json:"shows,omitempty" maxItems:"500" doc:"open incidents that the page shows: those that were hidden meanwhile are withdrawn. Stations before format 14 refuse this field"`
	Position *PointForm               `json:"position,omitempty"`
	Duty     *bool                    `json:"duty,omitempty" doc:"on duty or willing to be called; default: true"`
}

// HeardWave is an alarm that a device has sounded.
type HeardWave struct {
	Incident alerts.IncidentID `json:"incident" maxLength:"64"`
	Wave     int               `json:"wave,omitempty" minimum:"0" maximum:"1000"`
	Support  *alerts.Hash      `json:"support,omitempty"`
}

// PointForm is a point in a client's frame. Pointers tell a missing coordinate from 0.
type PointForm struct {
	Lon *float64 `json:"lon" required:"true" minimum:"-180" maximum:"180"`
	Lat *float64 `json:"lat" required:"true" minimum:"-90" maximum:"90"`
}

func (f *PointForm) Point() (*alerts.Point, error) {
	if f.Lon == nil || f.Lat == nil {
		return nil, errors.New("a place needs lon and lat")
	}
	p := alerts.Point{Lon: *f.Lon, Lat: *f.Lat}
	return &p, p.Check()
}

// PositionFrame reports the person's position.
type PositionFrame struct {
	Type  string    `json:"type" enum:"position"`
	Place PointForm `json:"place"`

	Accuracy int  `json:"accuracy,omitempty" minimum:"0" maximum:"1000000" doc:"metres, as the device reports it"`
	Age      int  `json:"age,omitempty" minimum:"0" maximum:"1000000" doc:"seconds since the person was known to be there; repeat a position that still holds every 20 seconds"`
	ByHand   bool `json:"by_hand,omitempty" doc:"the person set it on the map"`
}

// DutyFrame reports whether the person is on duty or willing to be called.
type DutyFrame struct {
	Type string `json:"type" enum:"duty"`
	Duty *bool  `json:"duty" required:"true"`
}

// ReceiptFrame reports what happened to an alarm on this device.
type ReceiptFrame struct {
	Type     string            `json:"type" enum:"receipt"`
	Incident alerts.IncidentID `json:"incident" maxLength:"64"`
	Wave     int               `json:"wave,omitempty" minimum:"0" maximum:"1000" doc:"0 or absent with support"`
	Support  *alerts.Hash      `json:"support,omitempty"`
	State    string            `json:"state" enum:"reached,opened,released" doc:"released: the device stopped sounding after stood_down"`
}

// PingFrame asks for a pong.
type PingFrame struct {
	Type string `json:"type" enum:"ping"`
}
