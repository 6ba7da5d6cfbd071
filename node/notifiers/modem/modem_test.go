package modem

import (
	"context"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/node/notifiers/modem/modemsim"
)

const (
	station = "13900000000"
	gao     = "13800138000"
	ren     = "13700000001"
)

// post is a modem in a simulated network, with what its callbacks were given.
type post struct {
	*Modem
	net     *modemsim.Network
	module  *modemsim.Module
	dropped atomic.Int64

	mu      sync.Mutex
	texts   []Text
	callers []string
	refuse  func(Text) error
}

// newPost prepares a post. It says 已收到 to ren and rejects other callers.
func newPost(make modemsim.Make) *post {
	p := &post{net: modemsim.NewNetwork()}
	p.module = p.net.Module(station, make)
	return p
}

func (p *post) start(t *testing.T, open func() (Port, error)) *post {
	p.Modem = New(Config{Open: open, OnText: p.onText, OnCall: p.onCall, OnDrop: func() { p.dropped.Add(1) }})
	t.Cleanup(func() { p.Close() })
	synctest.Wait()
	return p
}

func startPost(t *testing.T, make modemsim.Make) *post {
	p := newPost(make)
	return p.start(t, p.module.Open)
}

func (p *post) onText(_ context.Context, text Text) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.refuse != nil {
		if err := p.refuse(text); err != nil {
			return err
		}
	}
	p.texts = append(p.texts, text)
	return nil
}

func (p *post) onCall(_ context.Context, from string) string {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.callers = append(p.callers, from); from == ren {
		return "已收到"
	}
	return ""
}

// wantTexts checks the texts since the last check.
func (p *post) wantTexts(t *testing.T, want ...Text) {
	t.Helper()
	synctest.Wait()
	p.mu.Lock()
	defer p.mu.Unlock()
	if !slices.Equal(p.texts, want) {
		t.Errorf("texts %+v, want %+v", p.texts, want)
	}
	p.texts = nil
}

// wantCallers checks the callers since the last check.
func (p *post) wantCallers(t *testing.T, want ...string) {
	t.Helper()
	synctest.Wait()
	p.mu.Lock()
	defer p.mu.Unlock()
	if !slices.Equal(p.callers, want) {
		t.Errorf("callers %q, want %q", p.callers, want)
	}
	p.callers = nil
}

// dial starts a call to gao, and returns the function that waits for its outcome.
func (p *post) dial(t *testing.T, say string) func() Outcome {
	done := make(chan Outcome, 1)
	go func() {
		o, err := p.Call(t.Context(), gao, say)
		if err != nil {
			t.Errorf("call: %v", err)
		}
		done <- o
	}()
	synctest.Wait()
	return func() Outcome { return <-done }
}

func pass(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

func eachMake(t *testing.T, test func(*testing.T, *post)) {
	for name, make := range map[string]modemsim.Make{"EC2x": modemsim.Quectel, "SIM7600": modemsim.SIMCom, "A76xx": modemsim.SIMComA76} {
		t.Run(name, func(t *testing.T) { synctest.Test(t, func(t *testing.T) { test(t, startPost(t, make)) }) })
	}
}

func TestTextsGoBothWays(t *testing.T) {
	eachMake(t, func(t *testing.T, p *post) {
		phone, long := p.net.Phone(gao), strings.Repeat("寻", 66)+"😀"+strings.Repeat("人", 80)
		if err := p.Send(t.Context(), "+86"+gao, long, validFor); err != nil || p.Fault() != nil {
			t.Fatal(err, p.Fault())
		}
		if in := phone.Inbox(); len(in) != 1 || in[0].Text != long || in[0].From != station {
			t.Errorf("the phone has %+v", in)
		}
		for _, body := range []string{"1", "1", "我去", "On my way, 5 min", long} {
			phone.Send(station, body)
			p.wantTexts(t, Text{From: "+86" + gao, Body: body})
		}
		if n := p.module.Stored(); n != 0 {
			t.Errorf("%d texts stay on the card", n)
		}
	})
}

func TestACallIsAnsweredByKey(t *testing.T) {
	eachMake(t, func(t *testing.T, p *post) {
		phone := p.net.Phone(gao)
		for _, key := range []byte("12") {
			outcome := p.dial(t, "火警，去请按1")
			pass(10 * time.Second)
			if from, ok := phone.Ringing(); !ok || from != station {
				t.Fatalf("rings: %v, from %q", ok, from)
			}
			phone.PickUp()
			pass(time.Second)
			phone.Press('5')
			phone.Press(key)
			if o := outcome(); o != (Outcome{true, key}) || phone.Status().State != modemsim.Idle {
				t.Errorf("%+v, and the phone is %v", o, phone.Status())
			}
		}
		if heard := phone.Heard(); !slices.Equal(heard, []string{"火警，去请按1", "火警，去请按1"}) {
			t.Errorf("heard %q", heard)
		}
	})
}

func TestIncomingCalls(t *testing.T) {
	eachMake(t, func(t *testing.T, p *post) {
		for _, number := range []string{ren, ren, gao} {
			phone := p.net.Phone(number)
			phone.Dial(station)
			pass(10 * time.Second)
			p.wantCallers(t, number)
			if s := phone.Status(); s.State != modemsim.Idle {
				t.Errorf("the caller is left %v", s)
			}
		}
		if a, b := p.net.Phone(ren).Heard(), p.net.Phone(gao).Heard(); !slices.Equal(a, []string{"已收到", "已收到"}) || b != nil {
			t.Errorf("heard %q and %q", a, b)
		}
		p.net.Phone(ren).Withhold(true)
		p.net.Phone(ren).Dial(station)
		p.wantCallers(t, "")
	})
}
