package modem

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"time"
)

const (
	// ringFor is how long a call rings: long enough to wake somebody, and shorter than most networks wait before they
	// divert to voicemail.
	ringFor = 35 * time.Second
	// callPoll is how often the state of a call is asked for: no unsolicited line tells it on every make.
	callPoll = 500 * time.Millisecond
	// repeats is how often the words of an outgoing call are spoken, and keyPause the wait for a key after each time.
	repeats  = 3
	keyPause = 3 * time.Second
	// listenFor is the wait for a key if the module cannot speak.
	listenFor = 8 * time.Second
)

// Outcome is the result of a call. Voicemail picks up too, so only a key is an answer.
type Outcome struct {
	PickedUp bool
	Key      byte // '1', '2' or 0
}

// voice is the state of calls.
type voice struct {
	turn     turn        // held by whoever is in a call
	rang     signal      // RING, which does not say who calls
	changed  signal      // a call may have begun or ended
	spoken   signal      // the module has finished speaking
	keys     chan byte   // the first key 1 or 2
	incoming chan string // numbers for OnCall

	mu      sync.Mutex
	callers map[string]bool // incoming calls that are being dealt with, by callerKey
}

// notice takes the lines about calls, on the reader's goroutine.
func (v *voice) notice(name, value string) {
	switch name {
	case "RING", "+CRING":
		v.rang.raise()
	case "+CLIP", "+CCWA":
		f := fields(value, 2)
		v.noteCaller(callerNumber(f[0], f[1]))
	case "+CLCC":
		if c, ok := parseCall(value); ok && c.rings() {
			v.noteCaller(c.number)
		}
	case "NO CARRIER", "BUSY", "NO ANSWER", "VOICE CALL":
		v.changed.raise()
	case "+QWTTS", "+CTTS":
		if value == "0" { // an A76xx sends the line without a value when it begins
			v.spoken.raise()
		}
	case "+QTONEDET", "+RXDTMF", "+DTMF":
		switch fields(value, 1)[0] {
		case "1", "49": // Quectel reports the ASCII code
			v.noteKey('1')
		case "2", "50":
			v.noteKey('2')
		}
	}
}

func (v *voice) noteKey(key byte) {
	select {
	case v.keys <- key:
		v.changed.raise()
	default:
	}
}

func (v *voice) takeKey() byte {
	select {
	case key := <-v.keys:
		return key
	default:
		return 0
	}
}

// States of a call (3GPP TS 27.007, 7.18).
const (
	callActive   = "0"
	callIncoming = "4"
	callWaiting  = "5" // incoming during another call
)

// listedCall is a line of +CLCC.
type listedCall struct {
	outgoing      bool
	state, number string
}

func (c listedCall) rings() bool { return c.state == callIncoming || c.state == callWaiting }

// parseCall accepts voice calls only: LTE modules list their data contexts as active calls.
func parseCall(values string) (c listedCall, ok bool) {
	const voiceMode, disconnected = "0", "6"
	f := fields(values, 7)
	return listedCall{f[1] == "0", f[2], callerNumber(f[5], f[6])}, f[3] == voiceMode && f[2] != disconnected
}

func (l *line) calls(ctx context.Context) ([]listedCall, error) {
	reply, err := l.command(ctx, "AT+CLCC")
	var all []listedCall
	for _, text := range reply {
		if values, ok := strings.CutPrefix(text, "+CLCC:"); ok {
			if c, ok := parseCall(values); ok {
				all = append(all, c)
			}
		}
	}
	return all, err
}

// hangUp ends the call, also after ctx has ended. If the line fails meanwhile, the next one hangs up in setUpCalls.
func (l *line) hangUp(ctx context.Context) {
	ctx = context.WithoutCancel(ctx)
	if _, err := l.slowCommand(ctx, "AT+CHUP"); errors.Is(err, errModem) {
		_ = l.try(ctx, "ATH")
	}
}

// Call rings a number for up to 35 seconds. If it is picked up, Call speaks say up to three times and listens for key
// 1 or 2; a module without speech only listens for a moment. It always hangs up. A call that is busy or not picked up
// is no error. Calls wait for each other, while texts go on.
func (m *Modem) Call(ctx context.Context, to, say string) (Outcome, error) {
	if err := CheckNumber(to); err != nil {
		return Outcome{}, err
	}
	ctx, cancel := m.bound(ctx)
	defer cancel()
	l, err := m.freeLine(ctx)
	if err != nil {
		return Outcome{}, err
	}
	defer m.voice.turn.release()
	c := m.voice.begin(l, true)
	defer c.end(ctx)
	reply, err := l.slowCommand(ctx, "ATD"+international(to)+";")
	m.noteDialled(reply, err)
	if errors.Is(err, errNoAnswer) {
		return Outcome{}, nil
	} else if err != nil {
		return Outcome{}, err
	}
	c.wait(ctx, ringFor, func() bool { return c.PickedUp })
	for n := 0; n < repeats && c.PickedUp && !c.over(); n++ {
		if !c.speak(ctx, say) {
			c.wait(ctx, listenFor, nil)
			break
		}
		c.wait(ctx, keyPause, nil)
	}
	if c.Key != 0 {
		return c.Outcome, nil
	}
	return c.Outcome, c.err
}

// freeLine takes the turn to call. An incoming call goes first: it may be a call for help.
func (m *Modem) freeLine(ctx context.Context) (*line, error) {
	for {
		if err := m.voice.turn.take(ctx); err != nil {
			return nil, err
		}
		l, err := m.ready(ctx)
		var calls []listedCall
		if err == nil {
			calls, err = l.calls(ctx)
		}
		if err == nil && !slices.ContainsFunc(calls, listedCall.rings) {
			if len(calls) > 0 {
				l.hangUp(ctx)
			}
			return l, nil
		}
		m.voice.turn.release()
		if err != nil {
			return nil, err
		}
		pause(ctx, callPoll)
	}
}

func pause(ctx context.Context, d time.Duration) {
	select {
	case <-time.After(d):
	case <-ctx.Done():
	}
}

// call is the call in progress. It belongs to the holder of the voice's turn.
type call struct {
	Outcome
	voice    *voice
	line     *line
	outgoing bool
	ended    bool // by the other side
	err      error
}

func (v *voice) begin(l *line, outgoing bool) *call {
	v.takeKey() // from an earlier call
	return &call{voice: v, line: l, outgoing: outgoing}
}

func (c *call) over() bool { return c.ended || c.err != nil || c.Key != 0 }

func (c *call) end(ctx context.Context) {
	if !c.ended { // else it could hit a new incoming call
		c.line.hangUp(ctx)
	}
}

// wait follows the call for d, or until it is over or the condition, which may be nil, holds.
func (c *call) wait(ctx context.Context, d time.Duration, until func() bool) {
	for end := time.Now().Add(d); !c.over(); {
		c.poll(ctx)
		if c.over() || until != nil && until() || !time.Now().Before(end) {
			return
		}
		select {
		case <-c.voice.changed:
		case <-time.After(callPoll):
		case <-ctx.Done():
		}
	}
}

func (c *call) poll(ctx context.Context) {
	var calls []listedCall
	if calls, c.err = c.line.calls(ctx); c.err == nil {
		k := slices.IndexFunc(calls, func(l listedCall) bool { return l.outgoing == c.outgoing && !l.rings() })
		c.ended = k < 0 && (c.outgoing || c.PickedUp || len(calls) == 0) // just after ATA it may still be listed as ringing
		c.PickedUp = c.PickedUp || k >= 0 && calls[k].state == callActive
	}
	if c.PickedUp {
		c.line.connected.Store(true)
	}
	// The key is read last, so that it counts although the other side hung up right after it.
	if key := c.voice.takeKey(); key != 0 && c.outgoing {
		c.Outcome = Outcome{PickedUp: true, Key: key}
	}
}
