package api

import "hivemesh/alerts"

// MaxSlipsAtOnce is how many slips one request prints: some 700 pages, about as many as a browser lays out for its printer.
const MaxSlipsAtOnce = 5000

// NotJoinedResponse is the answer of GET /v1/slips.
type NotJoinedResponse struct {
	Villages []NotJoinedVillage `json:"villages" doc:"the homes of people who have not joined, by township and in the county's order, never by number"`
	Unsure   []StationName      `json:"unsure" doc:"stations that could not name everybody whom they let in: down, running an older program, or with a full list of devices"`
}

// NotJoinedVillage is a village or station, with its people of the public side who have no device.
type NotJoinedVillage struct {
	ID       alerts.StationID  `json:"id"`
	Name     string            `json:"name"`
	Township string            `json:"township"`
	Address  string            `json:"address,omitempty" doc:"what its slips open; absent: there is no address that phones can open, and no slips are printed"`
	Public   bool              `json:"public" doc:"the address is that of a station on the internet; otherwise phones may have to be in the county's own network"`
	People   []NotJoinedPerson `json:"people"`
}

// NotJoinedPerson is somebody who may be given a slip.
type NotJoinedPerson struct {
	ID        alerts.PersonID `json:"id"`
	Name      string          `json:"name"`
	Roles     []alerts.Role   `json:"roles"`
	Phone     string          `json:"phone,omitempty"`
	SlipUntil *alerts.Stamp   `json:"slip_until,omitempty" doc:"the end of the person's unused slip of this station"`
}

// PrintSlipsRequest is the body of POST /v1/slips.
type PrintSlipsRequest struct {
	People []alerts.PersonID `json:"people" minItems:"1" doc:"of GET /v1/slips, at most 5000"`
	Days   int               `json:"days,omitempty" doc:"for how many days the slips are valid, today included: 1 to 14; absent: 14"`
	Voids  int               `json:"voids,omitempty" doc:"how many of them have an unused slip, which becomes void; with another number the answer is 409 slips_changed"`
}

// SlipsResponse is the answer of POST /v1/slips.
type SlipsResponse struct {
	Villages []VillageSlips `json:"villages"`
	Until    alerts.Stamp   `json:"until" doc:"the midnight after the last day, in the county's time"`
	County   string         `json:"county"`
	Unsure   []StationName  `json:"unsure" doc:"as in GET /v1/slips"`
}

// VillageSlips are the new slips of one village.
type VillageSlips struct {
	ID       alerts.StationID `json:"id"`
	Name     string           `json:"name"`
	Township string           `json:"township"`
	Slips    []Slip           `json:"slips"`
}

// Slip is one person's invitation on paper.
type Slip struct {
	Person   alerts.PersonID `json:"person"`
	Name     string          `json:"name"`
	PhoneEnd string          `json:"phone_end,omitempty" doc:"the last four digits of the telephone number, if somebody else of the village has the same name"`
	Link     string          `json:"link" doc:"to print as a QR code; it is given only this once"`
}

// VoidSlipsRequest is the body of POST /v1/slips/void.
type VoidSlipsRequest struct {
	People []alerts.PersonID `json:"people" minItems:"1"`
}

// VoidSlipsResponse is the answer of POST /v1/slips/void.
type VoidSlipsResponse struct {
	Voided int `json:"voided"`
}
