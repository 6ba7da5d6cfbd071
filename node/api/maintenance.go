package api

import "hivemesh/alerts"

// BoxStatus is what a station says of itself when an admin looks into it.
type BoxStatus struct {
	Run      string        `json:"run" doc:"differs after every start of the station"`
	Uptime   int64         `json:"uptime" doc:"seconds since that start"`
	Report   StationReport `json:"report"`
	Troubles []Trouble     `json:"troubles"`
	Warnings []alerts.Text `json:"warnings" doc:"the texts of its troubles; an older station lists further problems here"`
	Alarm    bool          `json:"alarm" doc:"it has a part in an open alarm, which a restart would interrupt there"`
	Open     []alerts.Text `json:"open,omitempty" doc:"what is open there, for whoever is about to restart it"`

	Reboots bool `json:"reboots,omitempty" doc:"it can restart its whole machine"`

	Modem       DeviceSetting `json:"modem"`
	Loudspeaker DeviceSetting `json:"loudspeaker"`
}

// DeviceSetting is how a station's modem or loudspeaker is set, and how it can be.
type DeviceSetting struct {
	Chosen  string         `json:"chosen" doc:"the id of a choice; empty: written by hand in station.yaml"`
	Choices []DeviceChoice `json:"choices"`
}

// DeviceChoice is one setting that a station offers.
type DeviceChoice struct {
	ID   string      `json:"id" doc:"none, auto (modem), default (loudspeaker), or the station's name for a port or sound card"`
	Name alerts.Text `json:"name"`
}

// BoxLog is the end of a station's log.
type BoxLog struct {
	Lines []BoxLogLine `json:"lines" doc:"since its start, the oldest first"`
}

// BoxLogLine is one line of a BoxLog.
type BoxLogLine struct {
	At    alerts.Stamp `json:"at" doc:"by that station's own clock"`
	Level string       `json:"level"`
	Text  string       `json:"text"`
}

// RestartBox asks a station to restart.
type RestartBox struct {
	Run     string `json:"run" minLength:"1" maxLength:"64" doc:"from its status; if that run has ended, nothing is done"`
	Machine bool   `json:"machine,omitempty" doc:"restart the whole machine, not only the program; refused unless its status says reboots"`
}

// SetBoxDevices chooses a station's modem, loudspeaker or both.
type SetBoxDevices struct {
	Modem       string `json:"modem,omitempty" maxLength:"255" doc:"the id of a choice in its status; absent: it stays"`
	Loudspeaker string `json:"loudspeaker,omitempty" maxLength:"255" doc:"the id of a choice in its status; absent: it stays"`
}

// BoxRestart is the answer to RestartBox and SetBoxDevices.
type BoxRestart struct {
	Restarting bool   `json:"restarting" doc:"false: it had been done already"`
	Run        string `json:"run" doc:"the run that answered; a restart is over when the status has another"`
}
