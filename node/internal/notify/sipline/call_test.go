package sipline

import (
	"context"
	"fmt"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"hivemesh/node/internal/notify/sipline/siptest"
)

func TestHowACallEnds(t *testing.T) {
	t.Parallel()
	cancelled := respond(180, empty) + `<recv request="CANCEL"/>` + okay
	pickedUp := []State{PickedUp}
	for name, c := range map[string]struct {
		steps  string
		want   State
		states []State
	}{
		"busy":                   {respond(486, empty) + getAck, Busy, nil},
		"wrong number":           {respond(404, empty) + getAck, WrongNumber, nil},
		"no answer":              {cancelled + respond(487, empty) + getAck, NoAnswer, []State{Ringing}},
		"200 crosses CANCEL":     {cancelled + pickUp() + getBye + okay, NoAnswer, []State{Ringing}},
		"early hang-up":          {pickUp() + request("BYE", 1, empty) + get(200), PickedUp, pickedUp},
		"the gateway's BYE lost": {pickUp() + getBye + strings.Replace(okay, "200 OK", "481 Gone", 1), HeardOut, pickedUp},
		"key, then hang-up":      {pickUp() + request("INFO", 1, keyOne) + get(200) + request("BYE", 2, empty) + get(200), KeyPressed, pickedUp},
		"transfer refused":       {pickUp() + request("REFER", 1, "Refer-To: <sip:1@[elsewhere]>\n"+empty) + get(405) + request("BYE", 2, empty) + get(200), PickedUp, pickedUp},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			g := gateway(t, c.steps)
			l := start(t, Config{Gateway: g.Addr, Prefix: "9"}, func(w *timings) {
				if c.want == NoAnswer {
					w.ring = 3 * time.Second
				}
			})
			say := words(time.Minute)
			if c.want == HeardOut {
				say = words(frameTime)
			}
			var states []State
			expectCall(t, l, Speech{Say: say, OnKey: func(bool) []int16 { return say }, OnState: func(s State) { states = append(states, s) }}, c.want)
			if !slices.Equal(states, c.states) {
				t.Errorf("states = %v, want %v", states, c.states)
			}
			awaitLog(t, g, "to <sip:9"+mobile+"@", 1)
			awaitLog(t, g, followed, 1)
		})
	}
}

func TestEveryKeyOfManyCallsArrivesThoughNoByeIsConfirmed(t *testing.T) {
	t.Parallel()
	g := gateway(t, pickUp(), pause(300), request("INFO", 1, keyOne), get(200), getBye)
	l := start(t, Config{Gateway: g.Addr, Lines: 30})
	var calls, firstRound sync.WaitGroup
	var keys atomic.Int32
	firstRound.Add(30)
	speech := Speech{Say: words(10 * time.Second), OnKey: func(going bool) []int16 {
		if keys.Add(1) <= 30 {
			firstRound.Done()
			firstRound.Wait()
		}
		if n := l.Condition().Calls; n > 30 || !going {
			t.Errorf("%d calls at once; going = %v", n, going)
		}
		return nil
	}}
	began := time.Now()
	for range 120 {
		calls.Go(func() { expectCall(t, l, speech, KeyPressed) })
	}
	calls.Wait()
	if took := time.Since(began); keys.Load() != 120 || took > 20*time.Second {
		t.Errorf("%d keys in %v", keys.Load(), took)
	}
	awaitLog(t, g, followed, 120)
}

func TestNothingIsSaidToAnAnnouncement(t *testing.T) {
	t.Parallel()
	ear := newPort(t, "127.0.0.1")
	g := gateway(t, respond(183, describing(ear.number(), typePCMA, typeEvents)), pause(500), respond(480, empty), getAck)
	expectCall(t, start(t, Config{Gateway: g.Addr}), Speech{Say: words(time.Second)}, NoAnswer)
	ear.hearsNothing()
}

func TestAKeyBeforeTheAnswerDoesNotCount(t *testing.T) {
	t.Parallel()
	ear := newPort(t, "127.0.0.1")
	g := gateway(t, respond(183, describing(ear.number(), typePCMA, typeEvents)),
		`<nop><action><assignstr assign_to="via" value="[last_Via:]"/></action></nop>`, request("INFO", 1, keyOne), get(481), pause(1000),
		strings.Replace(respond(200, empty), "[last_Via:]", "[$via]", 1), getAck, getBye, okay)
	// The press begins during the announcement, and is still held at the answer.
	expectCall(t, start(t, Config{Gateway: g.Addr}), Speech{Say: words(frameTime), OnState: func(State) {
		var number uint16
		siptest.Await(t, "SIPp logs the port", func() bool { n, _ := fmt.Sscanf(g.Log(), "audio %d from", &number); return n == 1 })
		ear.press(netip.AddrPortFrom(netip.MustParseAddr("127.0.0.1"), number), typeEvents, 1)
	}}, HeardOut)
	for range sayings {
		ear.hears(typePCMA, 0xfa)
	}
}

func TestSoundAndKeysFollowAReInvite(t *testing.T) {
	t.Parallel()
	ear, stranger := newPort(t, "127.0.0.1"), newPort(t, "127.0.0.2")
	g := gateway(t, pickUp(), request("UPDATE", 1, "Session-Expires: 90\n"+empty), get(200),
		request("INVITE", 2, empty), get(200), request("ACK", 2, usualAudio()),
		request("INVITE", 3, usualAudio()+"a=sendonly\n"), get(200), request("ACK", 3, empty),
		request("INVITE", 4, describing(ear.number(), typePCMU, 96)), get(200), request("ACK", 4, empty), getBye, okay)
	l := start(t, Config{Gateway: g.Addr})
	var calls sync.WaitGroup
	defer calls.Wait()
	calls.Go(func() {
		expectCall(t, l, Speech{Say: words(10 * time.Second), OnKey: func(going bool) []int16 {
			if going {
				t.Error("took a key from another address or payload type")
			}
			return []int16{-1000}
		}}, KeyPressed)
	})
	line := ear.hears(typePCMU, 0xce)
	stranger.press(line, 96, 1)
	ear.press(line, typeEvents, 1)
	_, _ = ear.WriteToUDPAddrPort([]byte{0xbf, 96, 1}, line)
	ear.press(line, 96, 5)
	ear.press(line, 96, 2)
	ear.hears(typePCMU, 0x4e)
	awaitLog(t, g, followed, 1)
}

func TestACallOnHoldEndsUnheard(t *testing.T) {
	t.Parallel()
	g := gateway(t, respond(200, usualAudio()+"a=inactive\n"), getAck, getBye, okay)
	expectCall(t, start(t, Config{Gateway: g.Addr}, func(w *timings) { w.talk = time.Second }), Speech{Say: words(frameTime)}, PickedUp)
	awaitLog(t, g, followed, 1)
}

func TestStoppingAndClosingHangUp(t *testing.T) {
	t.Parallel()
	ear := newPort(t, "127.0.0.1")
	g := gateway(t, respond(200, describing(ear.number(), typePCMA, typeEvents)), getAck, getBye)
	l := start(t, Config{Gateway: g.Addr})
	ctx, stop := context.WithCancel(t.Context())
	speech := Speech{Say: words(time.Minute), OnState: func(State) { stop() }, OnStop: func() []int16 { return []int16{-1000} }}
	if state, err := l.Call(ctx, mobile, speech); state != PickedUp || err != nil {
		t.Fatalf("stopped: %v, %v", state, err)
	}
	ear.hears(typePCMA, 0x7a)
	ended := make(chan error, 1)
	go func() { _, err := l.Call(t.Context(), mobile, speech); ended <- err }()
	ear.hears(typePCMA, 0xfa)
	began := time.Now()
	_ = l.Close()
	if err := <-ended; err != errClosed || time.Since(began) > 10*time.Second {
		t.Errorf("closed: %v after %v", err, time.Since(began))
	}
	awaitLog(t, g, followed, 2)
}

func TestCallsWaitForAFullTrunk(t *testing.T) {
	t.Parallel()
	g := gateway(t, `<nop test="full" next="refuse"><action><add assign_to="up" value="1"/>
		<test assign_to="full" variable="up" compare="greater_than" value="2"/></action></nop>`,
		pickUp(), getBye, okay, `<nop next="free"/><label id="refuse"/>`,
		`<nop><action><log message="trunk full"/></action></nop>`, respond(503, empty), getAck,
		`<label id="free"/><nop><action><add assign_to="up" value="-1"/></action></nop>`)
	l := start(t, Config{Gateway: g.Addr, Lines: 6})
	awaitTrouble(t, l, nil)
	var calls sync.WaitGroup
	for i := range 6 {
		calls.Go(func() {
			state, err := l.Call(t.Context(), fmt.Sprint(800+i), Speech{Say: words(200 * time.Millisecond)})
			if c := l.Condition(); state != HeardOut || err != nil || c.Trouble != nil {
				t.Errorf("Call = %v, %v; %+v", state, err, c)
			}
		})
	}
	calls.Wait()
	awaitLog(t, g, "trunk full", 1)
}

func TestADeadTrunkRestsTheLine(t *testing.T) {
	t.Parallel()
	for name, refuse := range map[string]string{
		"unavailable": respond(503, empty), "redirect": respond(302, empty), "no circuit": respond(480, "Reason: Q.850;cause=34\n"+empty),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			g := gateway(t, `<nop test="good" next="busy"><action><ereg regexp="`+mobile+`" search_in="var" variable="phone" assign_to="good"/></action></nop>`,
				refuse, `<recv request="ACK" next="end"/><label id="busy"/>`, respond(486, empty), getAck)
			l := start(t, Config{Gateway: g.Addr}, func(w *timings) { w.rest = 2 * time.Second })
			awaitTrouble(t, l, nil)
			for _, number := range []string{"801", "801", "802", "803"} {
				_, err := l.Call(t.Context(), number, Speech{})
				if c := l.Condition(); err == nil || c.Usable != (number != "803") {
					t.Fatalf("%s: %v; %+v", number, err, c)
				}
			}
			siptest.Await(t, "usable, with its trouble", func() bool { c := l.Condition(); return c.Usable && c.Trouble != nil })
			expectCall(t, l, Speech{}, Busy)
			awaitTrouble(t, l, nil)
		})
	}
}

func TestOnlyDigitsAreDialled(t *testing.T) {
	for number, want := range map[string]string{
		"+86 138-0000-0001": mobile, "+861012345678": "01012345678", "+85212345678": "0085212345678", "801": "801",
		"": "", "+": "", "1@host2": "", "1\r\nTo: 2": "", "*21*1#": "",
	} {
		if got := dialled(number); got != want {
			t.Errorf("dialled(%q) = %q, want %q", number, got, want)
		}
	}
}

// The next INVITE overtook the BYE, so that a gateway saw more calls than it has lines.
func TestACallKeepsItsLineUntilTheGatewayHasFreedIt(t *testing.T) {
	t.Parallel()
	g := gateway(t, pickUp(), getBye, pause(50), `<nop><action><log message="freed"/></action></nop>`, okay)
	expectCall(t, start(t, Config{Gateway: g.Addr}, func(w *timings) { w.hangUp = time.Minute }), Speech{Say: words(frameTime)}, HeardOut)
	if !strings.Contains(g.Log(), "freed") {
		t.Error("the line was free before the gateway's")
	}
}
