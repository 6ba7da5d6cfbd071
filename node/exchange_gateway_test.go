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

// The lengths of calls, as in TestTheFloodNight. A desk's recording adds its own.
const (
	pickUpTakes = 10 * time.Second
	talkTakes   = 25 * time.Second
	ringTakes   = 35 * time.Second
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
	for _, w := range []phrases.Word{
		phrases.Drill, phrases.WarningOver, phrases.WarningHolds, phrases.WarningWord("flood"), phrases.WarningWord("rainstorm"), phrases.WarningWord("gale"),
	} {
		ids = append(ids, w.ID())
	}
	return ids
}

// shortestOrder is longer than any phrase. A listener tells the desk's recordings apart by their lengths.
const shortestOrder = 5 * time.Second

func lengthOf(samples int) time.Duration {
	return time.Duration(samples) * time.Second / media.VoiceRate
}

// spoken is what a call says besides its topic.
type spoken struct {
	phrases  []alerts.PhraseID
	order    time.Duration // the length of the desk's recording; 0: there is none
	orderEnd time.Duration // from the start of the call's sound
}

func (s spoken) says(w phrases.Word) bool { return slices.Contains(s.phrases, w.ID()) }

// hazards returns those that are named, in order.
func (s spoken) hazards() (out []string) {
	for _, id := range s.phrases {
		for _, hazard := range []string{"flood", "rainstorm", "gale"} {
			if id == phrases.WarningWord(hazard).ID() {
				out = append(out, hazard)
			}
		}
	}
	return out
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
func understand(sound []int16) (why purpose, about topic, said spoken) {
	const pause = media.VoiceRate / 10
	ids, length, quiet := spokenPhrases(), 0, 0
	for k, sample := range slices.Concat(sound, make([]int16, pause)) {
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
		lasted := lengthOf(length).Round(phraseStep)
		length, quiet = 0, 0
		if lasted >= shortestOrder {
			said.order, said.orderEnd = lasted, lengthOf(k-pause)
			continue
		}
		id := ids[(lasted-phraseLength(0))/phraseStep]
		said.phrases = append(said.phrases, id)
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
	}
	return why, about, said
}

// lineCall is a call as the gateway sees it. A time is zero until it has come.
type lineCall struct {
	id    int
	to    string
	why   purpose
	about topic
	spoken

	asked   time.Time // the station has handed it to the line
	dialled time.Time // the pace has let it out
	dropped time.Time // the station has hung up before its end
	ended   time.Time // its line is free again
	failed  bool      // the gateway was gone
	cause   error     // of the hang-up
	reply   reaction
	played  time.Duration // of its sound, to somebody who has picked up
}

func (c *lineCall) heardOrder() bool { return c.order > 0 && c.played >= c.orderEnd }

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
	pressesAtOnce // 1, right after picking up
	hangsUpEarly  // two seconds after he has pressed 1 at once
)

// takes returns how long a call lasts unless the station hangs up. A key ends it once so much has been played.
func (c *lineCall) takes(r reaction, whole time.Duration) time.Duration {
	switch r {
	case letsItRing:
		return ringTakes
	case pressesAtOnce:
		return pickUpTakes + whole + time.Second
	case hangsUpEarly:
		return pickUpTakes + 2*time.Second
	}
	return talkTakes + c.order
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
	c.why, c.about, c.spoken = understand(s.Say)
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
	case <-time.After(c.takes(reply, lengthOf(s.Whole))):
		c.reply = reply
	}
	if reply != letsItRing {
		c.played = max(time.Since(c.dialled)-pickUpTakes, 0)
	}
	g.note(c)
	if heard := c.played >= lengthOf(s.Whole); heard && c.dropped.IsZero() {
		state = finishCall(s, reply)
	} else if heard && s.Whole > 0 {
		state = sipline.HeardOut
	}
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
	s.OnKey(reply != pressesTwo)
	return sipline.KeyPressed
}
