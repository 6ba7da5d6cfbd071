package api

import "hivemesh/alerts"

// PeopleResponse is the answer of GET /v1/people.
type PeopleResponse struct {
	People []PersonView   `json:"people"`
	Former []FormerPerson `json:"former,omitempty" doc:"for dispatchers: people of the register who have no role at present; incidents and rosters still name them"`
}

// NamesResponse is the answer of GET /v1/names.
type NamesResponse struct {
	PeopleResponse
	Namesakes []PersonView `json:"namesakes,omitempty" doc:"what it takes to tell them from others of their names: those whose home has the same name, and one more"`
}

// RegisterResponse is the answer of GET /v1/register.
type RegisterResponse struct {
	People []PersonView `json:"people" doc:"the first who match, by home in the order of GET /v1/stations"`
	Homes  []HomeCount  `json:"homes" doc:"how many match at each home, in that order"`
}

// HomeCount is how many people of one home match a search.
type HomeCount struct {
	Home   alerts.StationID `json:"home"`
	People int              `json:"people"`
	Ended  int              `json:"ended,omitempty" doc:"how many of them have no role at present"`
}

// StaffingResponse is the answer of GET /v1/staffing.
type StaffingResponse struct {
	Homes map[alerts.StationID][]alerts.Role `json:"homes" doc:"the roles of the people who are at home there"`
	Grids map[string][]alerts.Role           `json:"grids" doc:"the roles of the people whose own grid it is"`
}

// PersonResponse is the answer of GET /v1/people/{person}.
type PersonResponse struct {
	PersonView
	Login   string       `json:"login,omitempty"`
	Devices []DeviceView `json:"devices"`
	Work    *PersonWork  `json:"work,omitempty" doc:"for admins: what others must take over if the person leaves"`

	RolesFixed bool `json:"roles_fixed,omitempty" doc:"the asker is this person, and in this county nobody changes his own roles or station"`
}

// AddPersonRequest is the body of POST /v1/people.
type AddPersonRequest struct {
	ID       string             `json:"id,omitempty" maxLength:"64" pattern:"^[A-Za-z0-9._:-]+$" doc:"client-generated id; a retry with the same id adds nobody twice"`
	Home     alerts.StationID   `json:"home" minLength:"1" maxLength:"64" doc:"the station that the person belongs to"`
	Name     string             `json:"name" minLength:"1" maxLength:"60"`
	Phone    string             `json:"phone,omitempty" maxLength:"20"`
	Grants   []alerts.Grant     `json:"grants" minItems:"1" maxItems:"32"`
	Skills   []string           `json:"skills,omitempty" maxItems:"32"`
	Lifeline string             `json:"lifeline,omitempty" maxLength:"60" doc:"the home address: a call from the person's phone to a station is then a call for help"`
	PassOver []alerts.StationID `json:"pass_over,omitempty" maxItems:"100" doc:"stations with an older version that are gone for good and are not waited for"`
}

// ChangePersonRequest is the body of POST /v1/people/{person}. A nil field stays as it is.
type ChangePersonRequest struct {
	ID       string             `json:"id,omitempty" maxLength:"64" pattern:"^[A-Za-z0-9._:-]+$" doc:"client-generated id; a retry with the same id makes no second change"`
	Version  string             `json:"version,omitempty" maxLength:"64" doc:"the person's version when the form was opened; if it is no longer, the answer is 409 person_changed"`
	Home     alerts.StationID   `json:"home,omitempty" maxLength:"64" doc:"moves the person to another station"`
	Name     *string            `json:"name,omitempty" minLength:"1" maxLength:"60"`
	Phone    *string            `json:"phone,omitempty" maxLength:"20"`
	Grants   *[]alerts.Grant    `json:"grants,omitempty" maxItems:"32" doc:"replaces all grants, and restores ended ones"`
	Skills   *[]string          `json:"skills,omitempty" maxItems:"32"`
	Lifeline *string            `json:"lifeline,omitempty" maxLength:"60" doc:"the home address: a call from the person's phone to a station is then a call for help; empty ends that"`
	Remove   bool               `json:"remove,omitempty" doc:"deletes the person from the register; name and phone are erased at all stations"`
	Login    *string            `json:"login,omitempty" minLength:"1" maxLength:"40" pattern:"^[^\\s]*$"`
	Password string             `json:"password,omitempty" maxLength:"200" doc:"a new password; only for yourself, admins send an invitation instead"`
	Current  string             `json:"current_password,omitempty" maxLength:"200" doc:"required to change your own login or password, or with drop_keys"`
	OTP      string             `json:"otp,omitempty" maxLength:"12" doc:"with a password, if the county demands a second factor: the code from the authenticator app"`
	DropKeys bool               `json:"drop_keys,omitempty" doc:"removes all security keys of the person"`
	PassOver []alerts.StationID `json:"pass_over,omitempty" maxItems:"100" doc:"stations with an older version that are gone for good and are not waited for"`
}

// EndAccessRequest is the body of POST /v1/people/{person}/end.
type EndAccessRequest struct {
	ID       string             `json:"id,omitempty" maxLength:"64" pattern:"^[A-Za-z0-9._:-]+$" doc:"client-generated id; a retry with the same id makes no second change"`
	Roles    []alerts.Role      `json:"roles,omitempty" maxItems:"32" doc:"end only these roles"`
	Device   string             `json:"device,omitempty" maxLength:"64" doc:"end only this device"`
	SignOut  bool               `json:"sign_out,omitempty" doc:"end only the current devices and sessions"`
	PassOver []alerts.StationID `json:"pass_over,omitempty" maxItems:"100" doc:"stations with an older version that are gone for good and are not waited for"`
}

// PersonChangeResponse is the answer to a change of one person.
type PersonChangeResponse struct {
	Submitted
	Person alerts.PersonID `json:"person"`
}

// InvitationRequest is the body of POST /v1/people/{person}/invitation. Only who invites himself needs it, and only where the county
// demands a second factor.
type InvitationRequest struct {
	Current   string         `json:"current_password,omitempty" maxLength:"200"`
	OTP       string         `json:"otp,omitempty" maxLength:"12" doc:"with the password: the code from the authenticator app"`
	Assertion map[string]any `json:"assertion,omitempty" doc:"instead of both: result of navigator.credentials.get, see POST /v1/session/key"`
}

// InvitationResponse is the answer of POST /v1/people/{person}/invitation.
type InvitationResponse struct {
	Link   string       `json:"link" doc:"for the person's own phone, to show as a QR code; the secret follows the #, so that it is never sent to a server"`
	Digits string       `json:"digits" doc:"to enter at /enrol of the link's station"`
	Until  alerts.Stamp `json:"until"`

	Inviter *StationName `json:"inviter,omitempty" doc:"this station, if the link names another one that phones can reach. There the digits are followed by _ and this id"`
}

// ChangePeopleRequest is the body of POST /v1/stations/{station}/people.
type ChangePeopleRequest struct {
	ID       string             `json:"id,omitempty" maxLength:"64" pattern:"^[A-Za-z0-9._:-]+$" doc:"client-generated id; a retry with the same id adds nobody twice"`
	People   []PersonForm       `json:"people" minItems:"1" maxItems:"5000"`
	PassOver []alerts.StationID `json:"pass_over,omitempty" maxItems:"100" doc:"stations with an older version that are gone for good and are not waited for"`
}

// PersonForm is one person of a ChangePeopleRequest. A nil field stays as it is.
type PersonForm struct {
	Person alerts.PersonID `json:"person,omitempty" maxLength:"64" doc:"absent: a new person"`
	Name   *string         `json:"name,omitempty" minLength:"1" maxLength:"60"`
	Phone  *string         `json:"phone,omitempty" maxLength:"20"`
	Grants *[]alerts.Grant `json:"grants,omitempty" maxItems:"32" doc:"replaces all grants, and restores ended ones"`
	Skills *[]string       `json:"skills,omitempty" maxItems:"32"`
}

// PersonWork is what others must take over if a person leaves.
type PersonWork struct {
	Incidents   int           `json:"incidents" doc:"open incidents that wait for the person, of those that this station has and the asker may see"`
	Shifts      int           `json:"shifts" doc:"planned shifts that are not over"`
	Departments []alerts.Role `json:"departments,omitempty" doc:"departments that have nobody else, in the county or for some place"`
}
