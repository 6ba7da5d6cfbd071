package sipline

import (
	"slices"
	"testing"
	"time"

	"github.com/pion/rtp"
)

// The A-law codes of the samples 1000 and -1000.
const ofOrder, ofRest = 0xfa, 0x7a

// orderOf returns a speech whose order is followed by five frames.
func orderOf(d time.Duration) Speech {
	order := words(d)
	return Speech{Say: slices.Concat(order, slices.Repeat([]int16{-1000}, 5*frameSamples)), Whole: len(order)}
}

// frames counts what a port receives during a call, by each frame's first sample.
func (p port) frames(call func()) map[byte]int {
	count, over := map[byte]int{}, make(chan struct{})
	go func() {
		defer close(over)
		call()
	}()
	for {
		var packet rtp.Packet
		if data, _ := p.next(100 * time.Millisecond); packet.Unmarshal(data) == nil && packet.PayloadType == typePCMA {
			count[packet.Payload[0]]++
			continue
		}
		select {
		case <-over:
			return count
		default:
		}
	}
}

func TestAnOrderIsHeardWhole(t *testing.T) {
	t.Parallel()
	key, hangUp := request("INFO", 1, keyOne)+get(200), request("BYE", 2, empty)+get(200)
	for name, c := range map[string]struct {
		order       time.Duration
		steps       string
		want        State
		times, rest int // how often the order is heard, and how many frames of what follows
	}{
		"a key 0.1 s after picking up": {3 * time.Second, pause(100) + key + getBye + okay, KeyPressed, 1, 0},
		"a key, and an early hang-up":  {time.Minute, pause(100) + key + pause(500) + hangUp, PickedUp, 0, 0},
		"no key to a short one":        {time.Second, getBye + okay, HeardOut, 3, 15},
		"no key to a long one":         {15*time.Second + frameTime, getBye + okay, HeardOut, 1, 15},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			ear := newPort(t, "127.0.0.1")
			g := gateway(t, respond(200, describing(ear.number(), typePCMA, typeEvents)), getAck, c.steps)
			l, s, counted := start(t, Config{Gateway: g.Addr}), orderOf(c.order), false
			s.OnKey = func(bool) []int16 {
				counted = true
				return nil
			}
			heard := ear.frames(func() { expectCall(t, l, s, c.want) })
			if times := heard[ofOrder] / int(c.order/frameTime); times != c.times || heard[ofRest] != c.rest || counted != (c.want == KeyPressed) {
				t.Errorf("the order was heard %d times and %d frames of the rest; the key counted: %v", times, heard[ofRest], counted)
			}
			awaitLog(t, g, followed, 1)
		})
	}
}
