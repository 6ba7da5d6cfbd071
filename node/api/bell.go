package api

import (
	"time"

	"hivemesh/alerts"
)

// PushDevicePrefix begins the id of a device that has a push address and no card.
const PushDevicePrefix = "ntfy:"

// RestView is when a person's telephone is not rung, in the county's time.
type RestView struct {
	QuietFrom  string         `json:"quiet_from,omitempty" pattern:"^(([01][0-9]|2[0-3]):[0-5][0-9])?$" doc:"such as 22:00; absent: no quiet hours"`
	QuietUntil string         `json:"quiet_until,omitempty" pattern:"^(([01][0-9]|2[0-3]):[0-5][0-9])?$" doc:"such as 06:00"`
	DaysOff    []time.Weekday `json:"days_off,omitempty" doc:"every week: 0 is Sunday, 6 is Saturday"`
	AwayUntil  *alerts.Stamp  `json:"away_until,omitempty" doc:"every day is a day off until then"`
}

// PushAddressView is a device that gets pushes. The address itself is stored only as a hash.
type PushAddressView struct {
	Device string       `json:"device" doc:"ending this device ends the address"`
	Since  alerts.Stamp `json:"since"`
	This   bool         `json:"this,omitempty" doc:"the device that sent this request"`

	Unconfirmed bool   `json:"unconfirmed,omitempty" doc:"somebody made it for the person, and it ends with his right unless she confirms it"`
	MadeBy      string `json:"made_by,omitempty" doc:"his name, if this station holds it"`
	Newer       bool   `json:"newer,omitempty" doc:"another device of the person made or confirmed it, and it is newer than the one that asks"`
}

// BellView is the answer of GET and POST /v1/people/{person}/bell.
type BellView struct {
	Rest       RestView          `json:"rest"`
	Resting    string            `json:"resting" enum:",quiet_hours,day_off" doc:"why the telephone is not rung now; empty also during a shift of the roster"`
	HasNumber  bool              `json:"has_number" doc:"the register has a telephone number for texts and calls"`
	Addresses  []PushAddressView `json:"addresses"`
	Listening  bool              `json:"listening" doc:"an app is subscribed to one of the addresses at this station"`
	Lifeline   string            `json:"lifeline,omitempty" doc:"the home address, if a call from the person's number is a call for help"`
	Changeable bool              `json:"changeable" doc:"this station takes changes: it is a police post or centre"`
}

// SetBellRequest is the body of POST /v1/people/{person}/bell.
type SetBellRequest struct {
	Rest     RestView           `json:"rest" doc:"replaces the quiet hours and days off"`
	PassOver []alerts.StationID `json:"pass_over,omitempty" maxItems:"100" doc:"for admins: stations with an older version that are gone for good and are not waited for"`
}

// NewPushAddressRequest is the body of POST /v1/people/{person}/bell/addresses, which may be left out.
type NewPushAddressRequest struct {
	PassOver []alerts.StationID `json:"pass_over,omitempty" maxItems:"100" doc:"for admins: stations with an older version that are gone for good and are not waited for"`
}

// NewPushAddressResponse is its answer. It cannot be requested again.
type NewPushAddressResponse struct {
	Device    string         `json:"device" doc:"ending this device ends the address"`
	Topic     string         `json:"topic" doc:"the secret: whoever has it gets the person's alarms and can answer them"`
	Addresses []PushLocation `json:"addresses" doc:"one to three, the best first; the app shows an alarm once, however many deliver it"`
}

// PushLocation is a push address at one station.
type PushLocation struct {
	Station alerts.StationID `json:"station"`
	Name    string           `json:"name" doc:"of the station"`
	URL     string           `json:"url" doc:"server and topic"`
	Server  string           `json:"server"`
	Link    string           `json:"link" doc:"ntfy://…, which subscribes in the app"`
	Local   bool             `json:"local" doc:"the person's own village station, for its Wi-Fi when the uplink is gone"`
}

// TestRingRequest is the body of POST /v1/people/{person}/bell/test.
type TestRingRequest struct {
	After int `json:"after,omitempty" minimum:"0" maximum:"3600" doc:"seconds to wait, so that the phone can be locked and fall asleep"`
}

// TestRingResponse is its answer.
type TestRingResponse struct {
	Listening bool `json:"listening" doc:"an app is subscribed at this station now"`
}

// ConfirmPushAddressRequest is the body of POST /v1/people/{person}/bell/confirm.
type ConfirmPushAddressRequest struct {
	Device string `json:"device" minLength:"1" maxLength:"64" doc:"of the address"`
}

// UnrungRequest is the body of POST /v1/people/{person}/unrung: a change of the person that is being considered.
type UnrungRequest struct {
	End    *EndAccessRequest `json:"end,omitempty" doc:"as for /end; an empty one also stands for removing the person"`
	Home   alerts.StationID  `json:"home,omitempty" maxLength:"64" doc:"the new home"`
	Grants *[]alerts.Grant   `json:"grants,omitempty" maxItems:"32" doc:"the new grants"`
}

// UnrungResponse names those who lose a push address.
type UnrungResponse struct {
	People []Unrung `json:"people"`
}

// Unrung is somebody who loses a push address.
type Unrung struct {
	Person alerts.PersonID   `json:"person"`
	Makers []alerts.PersonID `json:"makers,omitempty" doc:"who made the lost addresses for the person"`
	What   alerts.Text       `json:"what" doc:"the name, and what can still ring the person"`
}
