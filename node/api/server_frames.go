package api

import (
	"encoding/json"

	"hivemesh/alerts"
)

// WelcomeFrame answers hello.
type WelcomeFrame struct {
	Type    string                   `json:"type" enum:"welcome"`
	Station alerts.StationID         `json:"station"`
	Session PersonInfo               `json:"session" doc:"the person signed in"`
	Kiosk   bool                     `json:"kiosk"`
	Cursors map[alerts.CellID]string `json:"cursors" doc:"per cell, the cursor that the following incident frames resume from; a cell that is missing starts from the beginning"`
	Server  alerts.Stamp             `json:"server_time"`
	Spread  int                      `json:"spread_ms" doc:"if this connection fails, wait a random time of up to this many milliseconds before reconnecting, so that not everybody does at once"`
	Fixes   bool                     `json:"fixes,omitempty" doc:"position frames may have accuracy, age and by_hand; older stations refuse them"`

	TimeUnknown bool `json:"time_unknown,omitempty" doc:"the station only guesses server_time: show no age and no time left"`
}

// AlarmFrame tells a device to sound now. A device gets it once per wave and incident.
type AlarmFrame struct {
	Type        string            `json:"type" enum:"alarm"`
	Incident    alerts.IncidentID `json:"incident"`
	Wave        int               `json:"wave" doc:"0 for a call for support"`
	Support     *alerts.Hash      `json:"support,omitempty" doc:"set for a call for support, which sounds above every alarm"`
	Missed      bool              `json:"missed,omitempty" doc:"the call for support was made by a station, because a check-in timer ran out"`
	Card        alerts.Card       `json:"card"`
	Category    string            `json:"category"`
	Grade       alerts.Grade      `json:"grade"`
	Place       alerts.Place      `json:"place"`
	Provisional bool              `json:"provisional" doc:"not recorded yet; an incident frame follows when it is"`
	Continues   bool              `json:"continues,omitempty" doc:"sounds again for people who heard an earlier wave: the search continues, or named, skills or repeat says why"`
	Named       bool              `json:"named,omitempty" doc:"this person is called by name"`
	Skills      []string          `json:"skills,omitempty" doc:"the alarm calls people nearby with one of these skills, including this person"`
	Repeat      bool              `json:"repeat,omitempty" doc:"nobody answered; it sounds again for people who heard it"`
	Drill       bool              `json:"drill"`
	Distance    *float64          `json:"distance,omitempty" doc:"metres from your last known position, or else from your home station"`

	Description *alerts.Description `json:"description,omitempty" doc:"whom or what to look for, if already known; later descriptions come with incident frames"`
	Bearing     *float64            `json:"bearing,omitempty" doc:"degrees clockwise from north"`

	State *IncidentFrame `json:"state,omitempty" doc:"from subprotocol hive.v2 on: the incident frame that would have come next; handle it after the alarm"`
}

// IncidentFrame is an incident as this person may see it. It replaces the previous state.
type IncidentFrame struct {
	Type     string        `json:"type" enum:"incident"`
	Cell     alerts.CellID `json:"cell"`
	Incident alerts.Shown  `json:"incident"`
	Cursor   string        `json:"cursor,omitempty" doc:"store it, and send it as after in the next hello, at any station; absent if this station does not follow the cell"`
}

// PatchFrame stands for an IncidentFrame from subprotocol hive.v3 on. It builds on the incident as the frames of the same
// connection have left it.
type PatchFrame struct {
	Type     string          `json:"type" enum:"patch"`
	Cell     alerts.CellID   `json:"cell"`
	Patch    []PatchStep     `json:"patch" doc:"a JSON Patch (RFC 6902) for the incident"`
	Incident PatchedIncident `json:"incident" doc:"waiting, caller, may, numbers, undo, undoing and kept_description replace the incident's, also by their absence"`
	Cursor   string          `json:"cursor,omitempty" doc:"as in an incident frame"`
}

// PatchedIncident is the incident of a patch, and what the viewer may do in it.
type PatchedIncident struct {
	ID alerts.IncidentID `json:"id"`
	alerts.ShownNext
}

// PatchStep is one operation of a JSON Patch.
type PatchStep struct {
	Op    string          `json:"op" enum:"add,remove,replace"`
	Path  string          `json:"path" doc:"a JSON Pointer (RFC 6901)"`
	Value json.RawMessage `json:"value,omitempty"`
}

// KeptFrame says how an event that the person added is stored now.
type KeptFrame struct {
	Type     string            `json:"type" enum:"kept"`
	Event    alerts.Hash       `json:"event"`
	Incident alerts.IncidentID `json:"incident,omitempty"`
	Kept
}

// ReceiptsFrame is the number of devices in each state, over all stations, for one wave. Each state includes the later
// ones.
type ReceiptsFrame struct {
	Type     string            `json:"type" enum:"receipts"`
	Incident alerts.IncidentID `json:"incident"`
	WaveReceipts
}

// RefusedFrame says that an event was refused, why, and in favour of which one.
type RefusedFrame struct {
	Type     string            `json:"type" enum:"refused"`
	Event    alerts.Hash       `json:"event"`
	Incident alerts.IncidentID `json:"incident"`
	Code     alerts.Code       `json:"code"`
	Reason   string            `json:"reason"`
	Missing  []string          `json:"missing,omitempty" doc:"for lacking: what the category requires first, each as what: which"`
	By       alerts.PersonID   `json:"by,omitempty" doc:"who made the decision that came first"`
	At       *alerts.Stamp     `json:"at,omitempty"`
	Lost     *alerts.Hash      `json:"lost,omitempty" doc:"the decision that came first"`
}

// StoodDownFrame says that a person need not come any more. It is sent to devices that heard the alarm and to people
// who are expected, once per connection.
type StoodDownFrame struct {
	Type        string            `json:"type" enum:"stood_down"`
	Incident    alerts.IncidentID `json:"incident"`
	Kind        alerts.Kind       `json:"kind,omitempty" doc:"what ended it: stood_down, resolved, cancelled or registered (void); merged: it continues as into; released: enough people are coming; absent: the person may not see the incident any more"`
	Into        alerts.IncidentID `json:"into,omitempty" doc:"merged: the incident that the search continues as, for everybody who heard, accepted or was assigned"`
	Wave        int               `json:"wave,omitempty" doc:"merged: treat waves of into up to this one as heard"`
	Police      bool              `json:"police,omitempty" doc:"the police deal with it, and the person may not see it any more"`
	Found       bool              `json:"found,omitempty" doc:"the person searched for was found"`
	Provisional bool              `json:"provisional"`
}

// WithdrawnFrame says that the person may no longer see an incident. It is ordered with the incident frames.
type WithdrawnFrame struct {
	Type     string            `json:"type" enum:"withdrawn"`
	Incident alerts.IncidentID `json:"incident"`
}

// PositionsFrame has the positions that changed. It is sent at most once a second.
type PositionsFrame struct {
	Type      string         `json:"type" enum:"positions"`
	Positions []PositionView `json:"positions"`
	Lag       int            `json:"lag,omitempty" doc:"seconds for which the stations may hold back the next position of these people; absent for dispatchers, who get each at once"`
}

// PositionView is where a person is.
type PositionView struct {
	Person alerts.PersonID `json:"person"`
	Place  *alerts.Point   `json:"place,omitempty"`
	At     alerts.Stamp    `json:"at"`
	Step   alerts.Kind     `json:"step,omitempty" enum:"accepted,declined,en_route,on_scene,released" doc:"latest answer to the open incident that the person works on"`
	Gone   bool            `json:"gone,omitempty" doc:"no longer shared"`
	Name   string          `json:"name,omitempty" doc:"in a frame with lag: with the person's first position, and when it changes"`

	Accuracy int  `json:"accuracy,omitempty" doc:"metres; absent: not given"`
	ByHand   bool `json:"by_hand,omitempty" doc:"the person set it on the map"`
}

// StationsFrame says that the list of stations changed.
type StationsFrame struct {
	Type     string        `json:"type" enum:"stations"`
	Stations []StationView `json:"stations"`
}

// StationsPatchFrame stands for a StationsFrame with subprotocol hive.v4.
type StationsPatchFrame struct {
	Type  string      `json:"type" enum:"stations_patch"`
	Patch []PatchStep `json:"patch" doc:"a JSON Patch (RFC 6902) for the stations frame, as the frames of this connection have left it"`
}

// BoardFrame is the whole unit board. It is sent to dispatchers when the board changes.
type BoardFrame struct {
	Type  string        `json:"type" enum:"board"`
	Units []alerts.Unit `json:"units"`
	Desks []ShownDesk   `json:"desks"`
}

// DeliveryFrame is the whole delivery status of one incident, sent to its dispatchers at most once a second.
type DeliveryFrame struct {
	Type     string            `json:"type" enum:"roll"`
	Incident alerts.IncidentID `json:"incident"`
	People   []DeliveryRow     `json:"people"`
	More     int               `json:"more,omitempty" doc:"number of people not listed"`
}

// ConfigFrame says that rules, territory or base map changed, or that the base map has arrived at this station.
type ConfigFrame struct {
	Type      string `json:"type" enum:"papers"`
	Rules     uint64 `json:"rules" doc:"version of the rules in force; see GET /v1/rules"`
	Territory uint64 `json:"territory" doc:"version of the territory in force; see GET /v1/grids and /v1/territory"`
	Map       uint64 `json:"map,omitempty" doc:"version of the base map; absent: none is in force. See GET /v1/map"`
}

// NewDeviceFrame says that another device was let in as this person.
type NewDeviceFrame struct {
	Type   string       `json:"type" enum:"new_device"`
	Device string       `json:"device" doc:"to end it at POST /v1/people/{person}/end"`
	Name   string       `json:"name,omitempty"`
	LetIn  alerts.Stamp `json:"let_in"`
}

// ErrorFrame says that a frame was invalid, or that history is incomplete.
type ErrorFrame struct {
	Type    string `json:"type" enum:"error"`
	Code    string `json:"code"`
	Message string `json:"message"`
}

// PongFrame answers a ping frame. Scripts in browsers cannot see the protocol's own pings. A station also sends it unasked,
// with TimeChanged.
type PongFrame struct {
	Type   string       `json:"type" enum:"pong"`
	Server alerts.Stamp `json:"server_time"`

	TimeUnknown bool `json:"time_unknown,omitempty" doc:"as in welcome"`
	TimeChanged bool `json:"time_changed,omitempty" doc:"this frame answers no ping: the station's time has stepped, or has become known or unknown"`
}

// ShownDesk is who holds the desk of a post.
type ShownDesk struct {
	Post     alerts.StationID `json:"post"`
	Held     *alerts.ShownRef `json:"held,omitempty" doc:"who took it last, and when; absent: nobody has yet"`
	Words    string           `json:"words,omitempty" doc:"note given at the last hand-over"`
	Incoming *alerts.ShownRef `json:"incoming,omitempty" doc:"who is taking it over; acknowledgements name this event as taking"`
	On       []ShownSlot      `json:"on" doc:"who is on duty now according to the roster"`
}

// ShownSlot is one shift of a roster.
type ShownSlot struct {
	Post   alerts.StationID `json:"post"`
	Person alerts.PersonID  `json:"person"`
	Duty   alerts.Duty      `json:"duty" enum:"dispatcher,duty_officer,patrol"`
	From   alerts.Stamp     `json:"from"`
	Until  alerts.Stamp     `json:"until"`
}
