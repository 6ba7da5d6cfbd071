package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/cmd/hive/internal/sleep"
	"hivemesh/node/api"
)

const (
	// modemTestPoll is how often a test's steps are read. After modemTestLost without an answer the command gives up.
	modemTestPoll = 500 * time.Millisecond
	modemTestLost = 30 * time.Second
)

type stationsTestModemCmd struct {
	sessionFlags `embed:""`
	jsonFlag
	Station string `arg:"" help:"The station that has the modem: its id, its name, or township and name."`
	Phone   string `required:"" help:"The number of the mobile phone in your hand." placeholder:"NUMBER"`
}

func (stationsTestModemCmd) Help() string {
	return `The modem texts your phone, calls it, and waits for you to ring back. Each step that fails says what to do. The command fails
unless all steps were taken and none failed. A real alarm ends the test.`
}

func (c stationsTestModemCmd) Run(ctx context.Context, to console) error {
	at, station, err := c.signInFor(ctx, c.Station)
	if err != nil {
		return err
	}
	path, progress := "/v1/stations/"+string(station)+"/modem/test", to.out
	if c.JSON {
		progress = to.err
	}
	var test api.ModemTest
	starting, cancel := context.WithTimeout(ctx, peopleTimeout)
	defer cancel()
	if err := at.post(starting, path, api.StartModemTest{Phone: c.Phone}, &test); err != nil {
		return explainProblem(err)
	}
	shown := map[string]api.ModemStep{}
	for printSteps(progress, test, shown); test.Running; printSteps(progress, test, shown) {
		if test, err = at.followModemTest(ctx, path, test.ID); err != nil {
			return err
		}
	}
	if err := c.print(to, test, func() {}); err != nil {
		return err
	}
	if slices.ContainsFunc(test.Steps, func(s api.ModemStep) bool { return s.State == api.StepFailed || s.State == api.StepSkipped }) {
		return alerts.Mistakef("短信模块没有通过全部测试，请按上面的提示处理后再测", "the modem did not pass every step; follow the advice above, and test again")
	}
	return nil
}

// followModemTest reads a test again after a moment. A village's link may lose some answers.
func (c *remote) followModemTest(ctx context.Context, path, id string) (test api.ModemTest, err error) {
	ctx, cancel := context.WithTimeout(ctx, modemTestLost)
	defer cancel()
	for sleep.For(ctx, modemTestPoll) == nil {
		failure := c.get(ctx, path, &test)
		switch {
		case failure == nil && test.ID == id:
			return test, nil
		case failure == nil:
			return test, alerts.Mistakef("测试中断了，站点可能重启过。请重新测试", "the test is lost, perhaps because the station restarted; test again")
		case ctx.Err() == nil:
			err = explainProblem(failure)
		}
	}
	return test, cmp.Or(err, ctx.Err())
}

// printSteps prints the steps that have something new to say.
func printSteps(w io.Writer, test api.ModemTest, shown map[string]api.ModemStep) {
	for _, s := range test.Steps {
		silent := s.State == api.StepWaiting || s.State == api.StepRunning && s.Text == alerts.Text{}
		if silent || shown[s.Step] == s {
			continue
		}
		shown[s.Step] = s
		line := say("%s：%s。%s", "%s: %s. %s", s.Name, stateWord(s.State), s.Text)
		fmt.Fprintln(w, asLine(strings.TrimSpace(line)))
	}
}
