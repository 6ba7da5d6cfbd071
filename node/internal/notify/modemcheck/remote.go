package modemcheck

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
)

const (
	topic    = "modem-test"
	askAgain = 1500 * time.Millisecond
	// ticketLasts is how long a station's answer allows a test to be started. A request that has waited for a broken link must
	// not ring the admin hours later.
	ticketLasts = 10 * time.Second
	// maxStepChars bounds what another station says of a step.
	maxStepChars = 400
)

// askForm asks for the latest test. With a number, and the ticket of an earlier answer, it starts one.
type askForm struct {
	Number string `cbor:"1,keyasint,omitempty"`
	Ticket int64  `cbor:"2,keyasint,omitempty"`
}

type answerForm struct {
	Ticket  int64      `cbor:"1,keyasint"` // nanoseconds by a clock of the answering station that never jumps
	Refusal string     `cbor:"2,keyasint,omitempty"`
	Test    int64      `cbor:"3,keyasint,omitempty"` // the ticket that started it
	Running bool       `cbor:"4,keyasint,omitempty"`
	Steps   []stepForm `cbor:"5,keyasint,omitempty"`
}

type stepForm struct {
	Step  step   `cbor:"1,keyasint"`
	State string `cbor:"2,keyasint"`
	Zh    string `cbor:"3,keyasint,omitempty"`
	En    string `cbor:"4,keyasint,omitempty"`
}

// Why a station refuses, as its answer says it.
const (
	noAnswer     = "modem_no_answer"
	noModem      = "no_modem"
	noLine       = "no_line"
	isLifeline   = "is_lifeline"
	beingTested  = "being_tested"
	modemInUse   = "modem_in_use"
	tooManyTests = "tested_too_often"
)

func problemOf(refusal string) error {
	switch refusal {
	case noModem:
		return api.NewProblem(http.StatusConflict, "no_modem", "that station has no modem", "choose one on the stations page, under Look into the box")
	case noLine:
		return api.NewProblem(http.StatusConflict, "no_line", "that station has no telephone line", "set carriers.sip in its station.yaml")
	case isLifeline:
		return api.NewProblem(http.StatusConflict, "is_lifeline", "that number has a lifeline, so its ring would be a call for help", "use another phone")
	case beingTested:
		return api.NewProblem(http.StatusConflict, "being_tested", "a test is already running there", "wait a few minutes for the end")
	case modemInUse:
		return api.NewProblem(http.StatusConflict, "modem_in_use", "that station is sending real texts or calls", "test it later")
	case tooManyTests:
		return api.NewProblem(http.StatusTooManyRequests, "tested_too_often", "there were too many tests", "wait a few minutes")
	}
	return api.NewProblem(http.StatusGatewayTimeout, "modem_no_answer", "that station does not answer: it is cut off, or its program is too old for this test",
		"see the stations page, and upgrade the station if it is older")
}

// Latest returns the latest test of a station's modem or line. Errors are *api.Problem.
func (t *Tester) Latest(ctx context.Context, at alerts.StationID) (api.ModemTest, error) {
	answer, err := t.ask(ctx, at, askForm{})
	return answer.view(t.device.steps), err
}

// Start begins a test of a station's modem or line with a telephone. Errors are *api.Problem.
func (t *Tester) Start(ctx context.Context, at alerts.StationID, phone string) (api.ModemTest, error) {
	number, err := sheet.Phone(phone)
	if number = sheet.PlainPhone(number); err == nil && !isMobile(number) {
		err = alerts.Mistakef("请填写您手边这部手机的 11 位号码。", "give the 11 digits of the mobile phone in your hand")
	}
	if err != nil {
		return api.ModemTest{}, api.ProblemOf(http.StatusUnprocessableEntity, "invalid", err).At("body.phone")
	}
	answer, err := t.ask(ctx, at, askForm{})
	if err == nil {
		answer, err = t.ask(ctx, at, askForm{Number: number, Ticket: answer.Ticket})
	}
	return answer.view(t.device.steps), err
}

// isMobile keeps a test from ringing 110, a premium number or another country.
func isMobile(number string) bool {
	n, err := strconv.ParseUint(number, 10, 64)
	return err == nil && len(number) == 11 && n >= 13e9 && n < 20e9
}

func (t *Tester) ask(ctx context.Context, at alerts.StationID, ask askForm) (answerForm, error) {
	answer, answered := t.calls.Ask(ctx, at, ask)
	if !answered {
		answer.Refusal = noAnswer
	}
	if answer.Refusal != "" {
		return answerForm{}, problemOf(answer.Refusal)
	}
	return answer, nil
}

func (t *Tester) receive(ask askForm, reply func(answerForm)) {
	if ask.Number == "" || isMobile(ask.Number) {
		reply(t.serve(ask))
	}
}

// view returns the steps that this program knows, within their limits.
func (a answerForm) view(names []stepName) api.ModemTest {
	out := api.ModemTest{Running: a.Running, Steps: []api.ModemStep{}}
	if a.Test != 0 {
		out.ID = strconv.FormatInt(a.Test, 36)
	}
	for s, name := range names {
		k := slices.IndexFunc(a.Steps, func(f stepForm) bool { return f.Step == step(s) })
		if k < 0 {
			continue
		}
		f := a.Steps[k]
		if !slices.Contains([]string{waiting, running, passed, failed, skipped}, f.State) {
			f.State = unsure
		}
		out.Steps = append(out.Steps, api.ModemStep{
			Step: name.id, Name: alerts.Text{Zh: name.zh, En: name.en}, State: f.State,
			Text: alerts.Text{Zh: fmt.Sprintf("%.*s", maxStepChars, f.Zh), En: fmt.Sprintf("%.*s", maxStepChars, f.En)},
		})
	}
	return out
}
