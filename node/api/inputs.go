package api

import "hivemesh/alerts"

// InputPath begins the path of an input's URL. Its secret follows.
const InputPath = "/in/"

// InputFault is why a device needs attention.
type InputFault string

// The faults of an input.
const (
	InputSilent     InputFault = "silent"
	InputLowBattery InputFault = "low_battery"
	InputTampered   InputFault = "tampered"
	InputStuck      InputFault = "stuck"     // it goes on signalling although its incident has ended
	InputNoBroker   InputFault = "no_broker" // its station has lost the MQTT broker or the Zigbee gateway

	InputBroken     InputFault = "broken"      // it reports a defect of its own
	InputUnlisted   InputFault = "unlisted"    // the gateway has no device under its topic
	InputNoAlarm    InputFault = "no_alarm"    // it sends nothing that could raise an alarm
	InputNoCategory InputFault = "no_category" // the rules have lost its category
)

// InputList is the county's table of inputs.
type InputList struct {
	At     alerts.Stamp       `json:"at" doc:"now, by the clock that all times of this answer are by"`
	Inputs []InputView        `json:"inputs" doc:"by station and name, without revoked ones"`
	Older  []alerts.StationID `json:"older,omitempty" doc:"stations that must be upgraded before an input can be added"`
}

// InputView is one input. It never has the secret.
type InputView struct {
	ID      alerts.InputID `json:"id"`
	Version uint64         `json:"version" doc:"counts its changes"`
	alerts.InputSettings
	Mode    alerts.InputMode `json:"mode" enum:"on,testing,paused,revoked"`
	Since   *alerts.Stamp    `json:"since,omitempty" doc:"when the test or pause began"`
	Until   *alerts.Stamp    `json:"until,omitempty" doc:"when it ends"`
	Waiting bool             `json:"waiting,omitempty" doc:"the last change is not recorded yet"`
	Problem *alerts.Text     `json:"problem,omitempty" doc:"why it cannot work as it is set up, and what to do"`
	State   *InputState      `json:"state,omitempty" doc:"none: its station has not answered"`
}

// InputState is what an input's station said of it.
type InputState struct {
	AsOf     alerts.Stamp  `json:"as_of"`
	Current  bool          `json:"current" doc:"the station has the last change"`
	Heard    *alerts.Stamp `json:"heard,omitempty" doc:"its last signal; none: there was none"`
	Alarm    bool          `json:"alarm,omitempty" doc:"a sensor is in alarm"`
	Faults   []InputFault  `json:"faults,omitempty" enum:"silent,low_battery,tampered,stuck,no_broker,broken,unlisted,no_alarm,no_category"`
	Raised   *alerts.Stamp `json:"raised,omitempty" doc:"when it last raised an alert, since the station started"`
	WasDrill bool          `json:"was_drill,omitempty" doc:"that alert was a drill"`
}

// What can be done to an input.
const (
	InputEdit      = "edit"
	InputTest      = "test"
	InputPause     = "pause"
	InputResume    = "resume"
	InputNewSecret = "new_secret"
	InputRevoke    = "revoke"
)

// InputChange changes one input.
type InputChange struct {
	Do       string                `json:"do" enum:"edit,test,pause,resume,new_secret,revoke" doc:"resume ends a test or a pause"`
	Version  uint64                `json:"version,omitempty" doc:"as you saw it: the change is refused if there has been another since"`
	Minutes  int                   `json:"minutes,omitempty" doc:"how long a test (default 10) or a pause (default 120) lasts"`
	Settings *alerts.InputSettings `json:"settings,omitempty" doc:"for edit: all of them"`
}

// InputChanged is an input after a change.
type InputChanged struct {
	InputView
	URL    string `json:"url,omitempty" doc:"with its secret; shown only once, when the secret is made"`
	LANURL string `json:"lan_url,omitempty" doc:"the same over plain HTTP, if its station has a listener on its own network"`
}

// InputAnswer answers a signal.
type InputAnswer struct {
	Result   string            `json:"result" enum:"raised,repeated,heard,paused" doc:"repeated: it belongs to an incident that was raised before"`
	Incident alerts.IncidentID `json:"incident,omitempty"`
	Added    bool              `json:"added,omitempty" doc:"with repeated: its words were new, and that incident has them now; kept is about these"`
	Drill    bool              `json:"drill,omitempty"`
	Kept     *Kept             `json:"kept,omitempty"`
	Sent     int               `json:"sent,omitempty" doc:"number of stations that a new alert was sent to so far"`
	Dropped  *Dropped          `json:"dropped,omitempty"`
}

// The results of a signal.
const (
	SignalRaised   = "raised"
	SignalRepeated = "repeated"
	SignalHeard    = "heard"
	SignalPaused   = "paused"
)

// InputOutcome is all that an input learns of its own alert.
type InputOutcome struct {
	Incident alerts.IncidentID `json:"incident"`
	State    string            `json:"state" enum:"open,resolved,cancelled,void,closed" doc:"closed: it has ended, and this station cannot or may not say how"`
	Code     string            `json:"code,omitempty" doc:"the resolution's code in the rules"`
	Drill    bool              `json:"drill,omitempty"`
}
