package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/media"
	"hivemesh/node/internal/notify/phrases"
	"hivemesh/node/internal/notify/sipline"
)

// The pace of a line, and what a call takes of it.
const (
	packetTakes   = 2 * time.Second / 30
	dialPackets   = 3
	hangUpPackets = 2
)

// The lengths of calls, as in TestTheFloodNight.
const (
	talkTakes = 25 * time.Second
	ringTakes = 35 * time.Second
)

// spokenPhrases are recorded as tones of different lengths, so that a call shows what it is about.
func spokenPhrases() []alerts.PhraseID {
	ids := []alerts.PhraseID{alerts.CategoryPhrase("fire"), alerts.CategoryPhrase("emergency")}
	for _, w := range []phrases.Word{
		phrases.Police, phrases.Keys, phrases.End, phrases.HelpHeard, phrases.WarningKeys, phrases.WarningWord("red"), phrases.WarningWord("orange"),
	} {
		ids = append(ids, w.ID())
	}
	for k := range floodBoxes {
		ids = append(ids, alerts.PlacePhrase(floodVillage(k)))
	}
	return ids
}

const phraseStep = 100 * time.Millisecond

func phraseLength(k int) time.Duration { return time.Duration(k+5) * phraseStep }

type purpose int

const (
	forWarning purpose = iota
	forAlarm
	forClosing
)

// topic tells the alarms of a night apart, as a listener would.
type topic struct{ category, village string }

func (t topic) String() string { return t.category + " in " + t.village }

// understand returns what a listener makes of a call.
func understand(sound []int16) (why purpose, about topic) {
	const pause = media.VoiceRate / 10
	ids, length, quiet := spokenPhrases(), 0, 0
	for _, sample := range slices.Concat(sound, make([]int16, pause)) {
		if sample != 0 {
			length, quiet = length+quiet+1, 0
			continue
		}
		if length > 0 {
			quiet++
		}
		if quiet < pause {
			continue
		}
		lasted := (time.Duration(length) * time.Second / media.VoiceRate).Round(phraseStep)
		id := ids[(lasted-phraseLength(0))/phraseStep]
		switch part, of := id.Split(); {
		case id == phrases.Keys.ID():
			why = forAlarm
		case id == phrases.End.ID():
			why = forClosing
		case part == "place":
			about.village = of
		case !strings.HasPrefix(of, "call-"):
			about.category = of
		}
		length, quiet = 0, 0
	}
	return why, about
}

// lineCall is a call as the gateway sees it. A time is zero until it has come.
type lineCall struct {
	id    int
	to    string
	why   purpose
	about topic

	asked   time.Time // the station has handed it to the line
	dialled time.Time // the pace has let it out
	dropped time.Time // the station has hung up before its end
	ended   time.Time // its line is free again
	failed  bool      // the gateway was gone
	cause   error     // of the hang-up
	reply   reaction
}

// whole reports whether the call has run, or still runs, its course.
func (c *lineCall) whole() bool { return c.dropped.IsZero() && !c.failed }

func (c *lineCall) String() string {
	what := map[purpose]string{forWarning: "the warning", forAlarm: c.about.String(), forClosing: "the end of " + c.about.String()}[c.why]
	return fmt.Sprintf("the call to %s about %s (begun at %s)", c.to, what, clockOf(c.asked))
}

func clockOf(t time.Time) string { return t.In(alerts.ChinaTime).Format(time.TimeOnly) }

// reaction is what somebody does when the line calls.
type reaction int

const (
	letsItRing reaction = iota
	listens
	pressesOne
	pressesTwo
)

func (r reaction) takes() time.Duration {
	if r == letsItRing {
		return ringTakes
	}
	return talkTakes
}

var errGatewayGone = errors.New("the gateway is gone")

// pacedGateway stands for a line and its gateway in virtual time.
type pacedGateway struct {
	react  func(lineCall) reaction
	onCall func(context.Context, string) sipline.Speech
	slots  chan struct{}

	mu      sync.Mutex
	gone    chan struct{} // closed while the gateway is down
	booked  time.Time     // when the last packet that waits has left
	calls   int
	changes []lineCall
}

func newPacedGateway(lines int, react func(lineCall) reaction) *pacedGateway {
	return &pacedGateway{react: react, slots: make(chan struct{}, lines), gone: make(chan struct{})}
}

func (g *pacedGateway) Close() error { return nil }

func (g *pacedGateway) Condition() sipline.Condition {
	select {
	case <-g.outage():
		return sipline.Condition{Trouble: errGatewayGone}
	default:
		return sipline.Condition{Usable: true, Calls: len(g.slots)}
	}
}

func (g *pacedGateway) outage() chan struct{} {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.gone
}

func (g *pacedGateway) powerOff() { close(g.outage()) }

func (g *pacedGateway) powerOn() {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.gone = make(chan struct{})
}

// send returns when the pace has let out some packets.
func (g *pacedGateway) send(packets int) {
	g.mu.Lock()
	at := later(time.Now(), g.booked).Add(time.Duration(packets) * packetTakes)
	g.booked = at
	g.mu.Unlock()
	time.Sleep(time.Until(at))
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

// note logs a call as it is now, and numbers a new one.
func (g *pacedGateway) note(c *lineCall) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if c.id == 0 {
		g.calls++
		c.id = g.calls
	}
	g.changes = append(g.changes, *c)
}

// news returns what has become of calls since it was last asked, in order.
func (g *pacedGateway) news() (changes []lineCall) {
	g.mu.Lock()
	defer g.mu.Unlock()
	changes, g.changes = g.changes, nil
	return changes
}

func (g *pacedGateway) Call(ctx context.Context, to string, s sipline.Speech) (state sipline.State, err error) {
	c, gone := &lineCall{to: to, asked: time.Now()}, g.outage()
	c.why, c.about = understand(s.Say)
	g.note(c)
	defer func() {
		c.ended, c.failed = time.Now(), err != nil
		g.note(c)
	}()
	select {
	case g.slots <- struct{}{}:
		defer func() { <-g.slots }()
	case <-ctx.Done():
		c.dropped, c.cause = time.Now(), context.Cause(ctx)
		return sipline.NoAnswer, nil
	}
	if !g.Condition().Usable {
		return sipline.NoAnswer, errGatewayGone
	}
	cancelled := make(chan time.Time, 1) // the station may hang up while the call waits for the pace
	defer context.AfterFunc(ctx, func() { cancelled <- time.Now() })()
	g.send(dialPackets)
	c.dialled = time.Now()
	g.note(c)
	reply, state := g.react(*c), sipline.PickedUp
	if reply == letsItRing {
		state = sipline.NoAnswer
	}
	select {
	case <-gone:
		return sipline.NoAnswer, errGatewayGone
	case c.dropped = <-cancelled:
		c.cause = context.Cause(ctx)
	case <-time.After(reply.takes()):
		c.reply, state = reply, finishCall(s, reply)
	}
	g.note(c)
	g.send(hangUpPackets)
	return state, nil
}

func finishCall(s sipline.Speech, reply reaction) sipline.State {
	switch {
	case reply == letsItRing:
		return sipline.NoAnswer
	case reply == listens || s.OnKey == nil:
		return sipline.HeardOut
	}
	s.OnKey(reply == pressesOne)
	return sipline.KeyPressed
}
