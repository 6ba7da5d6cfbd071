package sipline

import (
	"context"
	"encoding/binary"
	"fmt"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/emiago/sipgo/sip"

	"hivemesh/node/internal/notify/sipline/siptest"
)

// counter is a gateway that notes every packet, and asks for a password. Even numbers pick up, and odd ones ring on.
type counter struct {
	mu      sync.Mutex
	packets []time.Time
	events  []string        // such as "rings 801", "BYE 800" and "OPTIONS "
	up      map[string]bool // the numbers that have a channel
	mostUp  int
	repeats int // of requests
}

func newCounter(t *testing.T) (*counter, Config) {
	c, p := &counter{up: map[string]bool{}}, newPort(t, "127.0.0.1")
	raw, _ := p.SyscallConn()
	// The kernel notes when a packet arrives, however late it is read.
	_ = raw.Control(func(fd uintptr) { _ = syscall.SetsockoptInt(int(fd), syscall.SOL_SOCKET, syscall.SO_TIMESTAMP, 1) })
	go func() {
		invites, seen := map[string]*sip.Request{}, map[string]bool{}
		for {
			data, control := make([]byte, 1<<14), make([]byte, 64)
			n, _, _, from, err := p.ReadMsgUDPAddrPort(data, control)
			if err != nil {
				return
			}
			data = data[:n]
			var arrived syscall.Timeval
			_, _ = binary.Decode(control[syscall.CmsgLen(0):], binary.NativeEndian, &arrived)
			c.mu.Lock()
			c.packets = append(c.packets, time.Unix(arrived.Unix()))
			if req, ok := parse(data).(*sip.Request); ok {
				if seen[string(data)] {
					c.repeats++
				}
				seen[string(data)] = true
				for _, res := range c.answerLocked(req, invites) {
					_, _ = p.WriteToUDPAddrPort([]byte(res.String()), from)
				}
			}
			c.mu.Unlock()
		}
	}()
	return c, Config{Gateway: p.LocalAddr().String(), Lines: 30, Login: "post", Password: "open-sesame", Register: true}
}

func (c *counter) answerLocked(req *sip.Request, invites map[string]*sip.Request) []*sip.Response {
	with := func(req *sip.Request, status int, headers ...sip.Header) *sip.Response {
		res := sip.NewResponseFromRequest(req, status, "Status", nil)
		res.To().Params.Add("tag", "g")
		for _, h := range headers {
			res.AppendHeader(h)
		}
		return res
	}
	number := req.To().Address.User
	c.events = append(c.events, fmt.Sprint(req.Method, " ", number))
	switch {
	case req.IsAck():
		return nil
	case (req.IsInvite() || req.Method == sip.REGISTER) && header(req, "Authorization") == "":
		return []*sip.Response{with(req, 401, sip.NewHeader("WWW-Authenticate", `Digest realm="county", nonce="1"`))}
	case req.IsInvite():
		c.events, c.up[number], invites[number] = append(c.events, "rings "+number), true, req
		c.mostUp = max(c.mostUp, len(c.up))
		if number[len(number)-1]%2 == 1 {
			return []*sip.Response{with(req, 180)}
		}
		res := with(req, 200, sip.NewHeader("Content-Type", "application/sdp"), sip.NewHeader("Contact", "<sip:"+req.Recipient.HostPort()+">"))
		res.SetBody(req.Body()) // the line hears itself
		return []*sip.Response{res}
	}
	delete(c.up, number)
	if req.IsCancel() {
		return []*sip.Response{with(req, 200), with(invites[number], 487)}
	}
	return []*sip.Response{with(req, 200)}
}

// seen returns the events that begin with one of the prefixes.
func (c *counter) seen(prefixes ...string) []string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(c.events), func(event string) bool {
		return !slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(event, prefix) })
	})
}

// A wave once sent 90 packets in a second, for which gateways block an address.
func TestThirtyCallsAreReplacedAndClosedWithinThePace(t *testing.T) {
	t.Parallel()
	g, cfg := newCounter(t)
	l := start(t, cfg, func(w *timings) { w.reply = 2 * time.Second }) // less than the last call waits
	awaitTrouble(t, l, nil)
	var calls sync.WaitGroup
	warning, giveWay := context.WithCancel(t.Context())
	var want []string
	for k := range 30 {
		want = append(want, fmt.Sprint("rings ", 800+k))
		calls.Go(func() {
			if _, err := l.Call(warning, fmt.Sprint(800+k), Speech{Say: words(time.Minute)}); err != nil {
				t.Errorf("call %d: %v", k, err)
			}
			if _, err := l.Call(t.Context(), fmt.Sprint(900+k), Speech{Say: words(time.Minute)}); err != errClosed {
				t.Errorf("the call after call %d: %v", k, err)
			}
		})
		siptest.Await(t, "the call is entered", func() bool { return l.Condition().Calls > k })
	}
	siptest.Await(t, "30 telephones ring", func() bool { return len(g.seen("rings 8")) == 30 })
	if got := g.seen("rings"); !slices.Equal(got, want) {
		t.Errorf("the order was %v", got)
	}
	giveWay()
	siptest.Await(t, "30 others ring", func() bool { return len(g.seen("rings 9")) == 30 })
	if swap := g.seen("BYE", "CANCEL", "rings 9"); !strings.Contains(fmt.Sprint(swap[:10]), "rings") {
		t.Errorf("the new calls waited for the hang-ups: %v", swap)
	}
	began := time.Now()
	_ = l.Close()
	if took := time.Since(began); took > 2*maxGrace {
		t.Errorf("Close took %v", took)
	}
	calls.Wait()
	siptest.Await(t, "every call is hung up", func() bool { return len(g.seen("BYE", "CANCEL")) >= 60 })
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.mostUp != 30 || g.repeats > 5 { // a stall of this machine may cause a few
		t.Errorf("%d calls at once, %d requests repeated", g.mostUp, g.repeats)
	}
	for k, at := range g.packets[30:] {
		if took := at.Sub(g.packets[k]); took <= 2*time.Second {
			t.Fatalf("31 packets in %v", took)
		}
	}
}

func TestWaitingForThePaceCostsACallNothing(t *testing.T) {
	t.Parallel()
	g, cfg := newCounter(t)
	const limit = time.Second
	l := start(t, cfg, watchful, func(w *timings) { w.reply, w.ring = limit, limit })
	awaitTrouble(t, l, nil)
	release := l.pace.await(t.Context(), time.Time{})
	time.AfterFunc(3*limit, release)
	impatient, cancel := context.WithTimeout(t.Context(), limit)
	defer cancel()
	if state, err := l.Call(impatient, "801", Speech{}); state != NoAnswer || err != nil {
		t.Errorf("the call that ended while it waited: %v, %v", state, err)
	}
	var rang time.Time
	expectCall(t, l, Speech{OnState: func(State) { rang = time.Now() }}, NoAnswer)
	if rang.IsZero() || time.Since(rang) < limit/2 {
		t.Errorf("it rang since %v", rang)
	}
	if got := g.seen("INVITE 801"); len(got) > 0 {
		t.Errorf("the call that had ended sent %v", got)
	}
}

func TestTheRegistrationOfAnIdleLineServesAsItsProbe(t *testing.T) {
	t.Parallel()
	g, cfg := newCounter(t)
	start(t, cfg, watchful, func(w *timings) { w.idle = time.Minute })
	siptest.Await(t, "three registrations", func() bool { return len(g.seen("REGISTER")) >= 6 })
	if probes := g.seen("OPTIONS"); len(probes) > 2 {
		t.Errorf("%d probes", len(probes))
	}
}
