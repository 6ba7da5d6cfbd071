package api

import "hivemesh/alerts"

// CountyHealth is how the county's stations are, as one station knows it.
type CountyHealth struct {
	Station  alerts.StationID `json:"station" doc:"the station that answers"`
	At       alerts.Stamp     `json:"at"`
	Collects bool             `json:"collects" doc:"it is a post or centre; any other station has only its own report"`
	CutOff   bool             `json:"cut_off" doc:"it reaches hardly any station, so it blames none of them"`
	Stations []StationHealth  `json:"stations" doc:"those with trouble first, planned ones last"`
	Cells    []CellVotes      `json:"cells,omitempty" doc:"those that the answering station follows, once boxes can be named"`
}

// The states of a station.
const (
	StationUp      = "up"
	StationSilent  = "silent"
	StationUnknown = "unknown"
	StationPlanned = "planned"
)

// StationHealth is one station, with or without a box.
type StationHealth struct {
	ID       alerts.StationID   `json:"id"`
	Name     string             `json:"name"`
	Kind     alerts.StationKind `json:"kind"`
	Township string             `json:"township"`
	Place    *alerts.Point      `json:"place,omitempty"`

	State       string             `json:"state" enum:"up,silent,unknown,planned" doc:"unknown: not reached, but the answering station is cut off, or was cut off or down a moment ago; planned: it has no box"`
	LastContact *alerts.Stamp      `json:"last_contact,omitempty"`
	Reach       string             `json:"reach,omitempty" enum:"direct,relayed,unchecked" doc:"at the last contact"`
	Via         []alerts.StationID `json:"via,omitempty" doc:"the relays that led to it at the last contact"`
	Older       bool               `json:"older,omitempty" doc:"its program is too old to send reports"`
	Outdated    bool               `json:"outdated,omitempty" doc:"its program has an earlier format than this station's"`
	Retired     bool               `json:"retired,omitempty" doc:"it had a box, which was replaced or expelled, and has no new one yet"`

	Vote     string   `json:"vote,omitempty" enum:"voting,may_vote,voting_until_replaced" doc:"may_vote: it is a spare, or its cell is not followed here"`
	DutyPost string   `json:"duty_post,omitempty" doc:"the name of the post whose duty telephone it rings when it is cut off"`
	Written  []string `json:"written,omitempty" doc:"the settings that its own station.yaml overrules"`

	ClockAhead *int64 `json:"clock_ahead,omitempty" doc:"of a post or centre in reach: seconds by which its machine's clock is ahead of the answering station's time"`

	Report     *StationReport `json:"report,omitempty" doc:"the latest that it sent"`
	ReportedAt *alerts.Stamp  `json:"reported_at,omitempty"`
	Troubles   []Trouble      `json:"troubles" doc:"the worst first"`

	OperatorTexts []OperatorText `json:"operator_texts,omitempty" doc:"what its modem got lately, newest first"`
}

// The states of a kiosk.
const (
	KioskOff     = "off"
	KioskNone    = "none"
	KioskAudible = "audible"
	KioskMute    = "mute"
	KioskDown    = "down"
)

// The states of a modem, telephone line or loudspeaker.
const (
	DeviceNone     = "none"
	DeviceStarting = "starting"
	DeviceWorks    = "works"
	DeviceFails    = "fails"
)

// StationReport is what a station says of itself.
type StationReport struct {
	Version          string        `json:"version" doc:"empty: the program was built without one"`
	DiskLevel        string        `json:"disk_level" enum:"roomy,low,shed,yielding"`
	DiskFree         uint64        `json:"disk_free" doc:"bytes"`
	ClockSkew        int64         `json:"clock_skew" doc:"seconds by which its clock differs from the time that the stations agree on"`
	CertificateUntil *alerts.Stamp `json:"certificate_until,omitempty" doc:"when the first of its certificates ends"`
	Modem            string        `json:"modem" enum:"none,starting,works,fails"`
	Loudspeaker      string        `json:"loudspeaker" enum:"none,starting,works,fails"`
	Kiosk            string        `json:"kiosk" enum:"off,none,audible,mute,down" doc:"off: station.yaml says that it has none; none: no kiosk has shown up"`

	ModemSpeaks *bool `json:"modem_speaks,omitempty" doc:"absent: it has no modem, or its program is too old to tell and to test the modem"`

	Line *LineReport `json:"line,omitempty" doc:"absent: it has no telephone line"`

	BacksUp    bool          `json:"backs_up,omitempty" doc:"it has a backup folder"`
	LastBackup *alerts.Stamp `json:"last_backup,omitempty" doc:"when the newest checked backup in that folder was made"`

	TrafficThisMonth uint64 `json:"traffic_this_month,omitempty" doc:"bytes to and from other stations in this calendar month, headers included; absent: it has reported none"`
	TrafficLastMonth uint64 `json:"traffic_last_month,omitempty" doc:"the same for the month before"`

	Screens uint32 `json:"screens" doc:"connected pages"`
	Open    uint32 `json:"open" doc:"open incidents"`
	Behind  uint64 `json:"behind" doc:"entries behind its cell's record"`
	Pending uint32 `json:"pending" doc:"events that wait to be recorded"`
	Memory  uint64 `json:"memory" doc:"heap bytes of the process"`
}

// LineReport is the state of a station's telephone line.
type LineReport struct {
	State     string `json:"state" enum:"starting,works,fails" doc:"with fails, the station's troubles say why"`
	Lines     uint32 `json:"lines" doc:"how many calls it can make at once"`
	LeftToday uint32 `json:"left_today" doc:"calls left in the day's budget"`
}

// Trouble is something wrong at a station that somebody has to see to.
type Trouble struct {
	Code string      `json:"code"`
	Text alerts.Text `json:"text" doc:"what is wrong, and what to do"`
}

// KioskHeartbeat is what the kiosk's page tells its own station.
type KioskHeartbeat struct {
	Audible bool `json:"audible" doc:"the browser lets the page play sound"`
}
