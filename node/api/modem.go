package api

import "hivemesh/alerts"

// StartModemTest asks a station to test its modem or telephone line.
type StartModemTest struct {
	Phone string `json:"phone" maxLength:"40" doc:"the number of the telephone in the admin's hand; it is neither logged nor stored"`
}

// The states of a step in a modem's test.
const (
	StepWaiting = "waiting"
	StepRunning = "running"
	StepPassed  = "passed"
	StepFailed  = "failed"
	StepUnsure  = "unsure"
	StepSkipped = "skipped"
)

// ModemTest is the latest test of a station's modem or telephone line.
type ModemTest struct {
	ID      string      `json:"id" doc:"empty: there was none since the station started"`
	Running bool        `json:"running"`
	Steps   []ModemStep `json:"steps"`
}

// ModemStep is one step of a ModemTest.
type ModemStep struct {
	Step  string      `json:"step" doc:"card, network, volte, text, call, speech, key or ring; of a line: gateway, ringing, picked_up or key"`
	Name  alerts.Text `json:"name"`
	State string      `json:"state" enum:"waiting,running,passed,failed,unsure,skipped"`
	Text  alerts.Text `json:"text" doc:"what to do now, or about the outcome; may be empty"`
}

// OperatorText is a text that a station's modem got from a service number of a mobile operator.
type OperatorText struct {
	From string       `json:"from" doc:"anybody can forge it"`
	Text string       `json:"text" doc:"plain text, without its codes, numbers and links"`
	At   alerts.Stamp `json:"at"`
}
