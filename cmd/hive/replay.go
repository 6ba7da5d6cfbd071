package main

import (
	"context"
	"fmt"

	"hivemesh/cmd/hive/internal/replay"
)

type replayCmd struct {
	Scenario string   `arg:"" default:"xinzhuang" help:"A file, or the name of a shipped scenario."`
	URL      []string `help:"Addresses of stations; one is enough, it knows the others. By default HIVE_URL, HIVE_PORT on this machine, the county of hive login, or http://127.0.0.1:8080." placeholder:"URL,…"`
	Speed    float64  `default:"0" help:"How many times faster than real time: 60 plays an hour in a minute. Waves that stations start by themselves keep real time. 0: 60, and 5000 for a month."`
}

func (replayCmd) Help() string {
	return "Plays against a running demo county (hive demo) through its public API, as pages do: people sign in, their devices\nlisten, and the scenario's expectations are checked. Watch it on /kiosk, /patrol and /dispatch. If an expectation fails,\nthe exit code is 1. A month (hive replay month) keeps its order but not its times: the county's clocks are not moved, so\nnothing becomes overdue; make month plays it in virtual time."
}

func (c replayCmd) Run(ctx context.Context, to console) error {
	if c.Speed < 0 {
		return fmt.Errorf("--speed %v: it must not be below 0", c.Speed)
	}
	text, err := replay.Read(c.Scenario)
	if err != nil {
		return err
	}
	if len(c.URL) == 0 {
		at, err := endpointFlags{}.open()
		if err != nil {
			return err
		}
		c.URL = []string{at.url}
	}
	announce := func() {
		if at, err := newRemote(c.URL[0], logins{}); err == nil {
			at.announceChange(ctx, to)
		}
	}
	return explainConnection(replay.Play(ctx, c.Scenario, text, replay.Options{URLs: c.URL, Speed: c.Speed, Out: to.out, Found: announce}))
}
