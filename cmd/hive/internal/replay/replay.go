// Package replay plays a scenario against a running demo county and checks its expectations: a story of one incident or
// warning, or a month. It never starts a station or moves its clocks.
//
// It must do nothing that a page could not do: people sign in, their devices listen, and all goes through package client.
package replay

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"time"

	"github.com/google/uuid"

	"hivemesh/node/month"
)

// How many times faster than real time a story and a month are played without --speed.
const storySpeed, monthSpeed = 60, 5000

const (
	reachTimeout       = 5 * time.Second  // for a station to answer
	discoverTimeout    = 10 * time.Second // for stations that have just started to know each other
	expectTimeout      = 3 * time.Second  // for what a step expects, unless it has within
	catchUpTimeout     = 5 * time.Second  // for a station to receive the steps before its own
	stepRecordTimeout  = 2 * time.Second  // for a step to be recorded before the next one
	finalRecordTimeout = 15 * time.Second // for everything to be recorded
	finalSilence       = time.Second      // in which no unexpected alarm may come
	replayPoll         = 5 * time.Millisecond
	retryDelay         = 200 * time.Millisecond
	storyClockLayout   = "15:04"
)

// Options of a replay.
type Options struct {
	URLs  []string  // of stations; one is enough, it knows the others
	Speed float64   // how many times faster than real time; 0: the default for a story or a month
	Out   io.Writer // gets the course of the replay
	Found func()    // called when the county is found, before anything is changed
}

// Play plays a story or a month, whose text Read has returned for name. The error lists every expectation that failed.
func Play(ctx context.Context, name string, text []byte, o Options) error {
	if month.IsScript(text) {
		s, err := month.Load(text)
		if err != nil {
			return fmt.Errorf("scenario %s: %w", name, err)
		}
		return playMonth(ctx, s, o)
	}
	s, err := parseScenario(text)
	if err != nil {
		return fmt.Errorf("scenario %s: %w", name, err)
	}
	return playStory(ctx, s, o)
}

func playStory(ctx context.Context, s *scenario, o Options) error {
	p := &player{scenario: s, speed: cmp.Or(o.Speed, storySpeed), out: o.Out, run: uuid.NewString()[:13], devices: map[string]*device{}, tokens: map[string]string{}}
	if err := p.discover(ctx, o.URLs); err != nil {
		return err
	}
	o.Found()
	ctx, cancel := context.WithCancel(ctx)
	defer p.listening.Wait()
	defer cancel()
	if err := p.connectDevices(ctx); err != nil {
		return err
	}
	return p.play(ctx)
}
