package main

import (
	"context"
	"fmt"

	"hivemesh/cmd/hive/internal/replay"
)

type replayCmd struct {
	Scenario string   `arg:"" default:"xinzhuang" help:"A file, or the name of a shipped scenario."`
	URL      []string `help:"Addresses of stations; one is enough, because it knows the others. The default is the first of: HIVE_URL, HIVE_PORT on this machine, the address saved by hive login, http://127.0.0.1:8080, the package's station." placeholder:"URL,…"`
	Speed    float64  `default:"0" help:"How many times faster than real time to play: 60 plays an hour in a minute. Waves that stations start automatically stay in real time. 0 selects 60, or 5000 for a month."`
}

func (replayCmd) Help() string {
	return `Plays a scenario against a running demo county (hive demo) through the public API, as the pages do: people sign in and their
devices listen. You can watch on /kiosk, /patrol and /dispatch. The command checks the scenario's expectations; if one fails,
the exit code is 1.

hive replay flood plays a night with a flood warning; watch its roll on /dispatch. It gives two of the demo's people the numbers
of simulated telephones, which they keep.

hive replay month plays a month's events in order, but not at their real times. The county's clocks do not move, so nothing
becomes overdue. In the source tree, make month plays it in virtual time.`
}

func (c replayCmd) Run(ctx context.Context, to console) error {
	if c.Speed < 0 {
		return fmt.Errorf("--speed %v: the speed must not be negative", c.Speed)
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
