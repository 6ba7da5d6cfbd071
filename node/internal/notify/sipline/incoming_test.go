package sipline

import (
	"bytes"
	"context"
	"fmt"
	"net/netip"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"go.uber.org/zap"
	"go.uber.org/zap/zaptest/observer"

	"hivemesh/node/internal/notify/sipline/siptest"
)

func callerSends(uri, method string, seq int, rest string) string {
	return requestBetween("From: <"+uri+">;tag=c\nTo: <sip:line@county>[peer_tag_param]\nContact: <sip:[local_ip]:[local_port]>", method, seq, rest)
}

func TestCallsComeInWhileEveryLineIsInUse(t *testing.T) {
	t.Parallel()
	g := gateway(t, pickUp(), getBye, okay)
	told := make(chan string, 8)
	l := start(t, Config{Gateway: g.Addr, Lines: 1, OnCall: func(_ context.Context, from string) Speech {
		told <- from
		if from != mobile {
			return Speech{}
		}
		return Speech{Say: words(time.Minute), OnKey: func(going bool) []int16 { told <- fmt.Sprint(going); return nil }}
	}})
	go func() { _, _ = l.Call(t.Context(), "801", Speech{Say: words(time.Minute)}) }()
	awaitLog(t, g, "sip:801@", 1)
	dial := func(uri string, status int, then ...string) {
		siptest.SIPp(t, scenario(callerSends(uri, "INVITE", 1, usualAudio()), get(100), get(status),
			callerSends(uri, "ACK", 1, empty), strings.Join(then, "")), "-m", "1", l.cfg.Listen).Wait()
	}
	const known = "sip:" + mobile + "@county"
	dial(known, 200, callerSends(known, "INFO", 2, keyOne), get(200), getBye, okay)
	dial("sip:anonymous@anonymous.invalid", 603)
	dial("tel:+8613800000002", 603)
	for _, want := range []string{mobile, "true", "", "+8613800000002"} {
		if got := <-told; got != want {
			t.Errorf("told %q, want %q", got, want)
		}
	}
}

func TestACallFromAnotherAddressIsDropped(t *testing.T) {
	t.Parallel()
	core, logs := observer.New(zap.WarnLevel)
	l := start(t, Config{Gateway: newPort(t, "127.0.0.2").LocalAddr().String(), Log: zap.New(core), OnCall: func(context.Context, string) Speech {
		t.Error("the call was taken")
		return Speech{}
	}})
	// Any response during the pause fails the scenario.
	siptest.SIPp(t, scenario(callerSends("sip:801@127.0.0.2", "INVITE", 1, usualAudio()), pause(500)), "-m", "1", l.cfg.Listen).Wait()
	siptest.Await(t, "a log line", func() bool { return logs.FilterMessageSnippet("dropped").Len() == 1 })
}

// rawRequest names no address for sound, so that no damaged copy of it does.
func rawRequest(method string, from port, id int) string {
	return fmt.Sprintf("%s sip:line@county SIP/2.0\r\nVia: SIP/2.0/UDP %s;rport;branch=z9hG4bK%d\r\nFrom: \"Gao\" <sip:%s@county>;tag=c\r\n"+
		"To: <sip:line@county>\r\nCall-ID: %04[3]d\r\nCSeq: 1 %[1]s\r\nContact: <sip:%[2]s>\r\n\r\n"+
		"v=0\r\no=- 1 1 IN IP4 0.0.0.0\r\nc=IN IP4 0.0.0.0\r\nm=audio 9 RTP/AVP 8 101\r\na=rtpmap:101 telephone-event/8000\r\n", method, from.LocalAddr(), id, mobile)
}

func (p port) sends(l *Line, text string) {
	_, _ = p.WriteToUDPAddrPort([]byte(text), netip.MustParseAddrPort(l.cfg.Listen))
}

// gets waits for a message that contains every part.
func (p port) gets(parts ...string) (packet []byte) {
	p.t.Helper()
	for found := false; !found; {
		packet, _ = p.next(30 * time.Second)
		if len(packet) == 0 {
			p.t.Fatalf("never received %q", parts)
		}
		found = true
		for _, part := range parts {
			found = found && bytes.Contains(packet, []byte(part))
		}
	}
	return packet
}

func TestLostPacketsAreRepeatedAndRepeatedOnesCountOnce(t *testing.T) {
	t.Parallel()
	g := newPort(t, "127.0.0.1")
	var calls atomic.Int32
	l := start(t, Config{Gateway: gateway(t, pickUp()).Addr, OnCall: func(context.Context, string) Speech {
		calls.Add(1)
		return Speech{Say: words(frameTime)}
	}}, func(w *timings) { w.talk = frameTime })
	for range 2 {
		g.sends(l, rawRequest("INVITE", g, 1)+"m=video 9 RTP/AVP 99\r\n")
	}
	to, answer := regexp.MustCompile(`To: .*`), []byte(nil)
	for range 3 {
		answer = g.gets("200 OK", "m=video 0 ")
	}
	g.sends(l, to.ReplaceAllLiteralString(strings.Replace(rawRequest("ACK", g, 1), "z9hG4bK", "z9hG4bKack", 1), string(to.Find(answer))))
	g.gets("BYE sip:")
	g.gets("BYE sip:")
	if calls.Load() != 1 {
		t.Errorf("OnCall was told %d times", calls.Load())
	}
}

func TestBadPacketsCostOneLogLine(t *testing.T) {
	t.Parallel()
	g, prober := newPort(t, "127.0.0.1"), newPort(t, "127.0.0.1")
	core, logs := observer.New(zap.WarnLevel)
	l := start(t, Config{Gateway: g.LocalAddr().String(), Lines: 200, Log: zap.New(core), OnCall: func(context.Context, string) Speech {
		return Speech{Say: words(frameTime)}
	}}, unpaced)
	whole := rawRequest("INVITE", g, 1000)
	// The Via stays whole, so that every response comes back to this test.
	for at := len(whole) - 1; at >= strings.Index(whole, "From:"); at-- {
		g.sends(l, rawRequest("INVITE", g, 1000+at)[:at])
		for i, bad := range []byte("\x00 <\";") {
			damaged := []byte(rawRequest("INVITE", g, 2000+1000*i+at))
			damaged[at] = bad
			g.sends(l, string(damaged))
		}
		g.sends(l, "SIP/2.0 200 OK\r\n"+whole[at:])
		prober.sends(l, rawRequest("OPTIONS", prober, 0))
		prober.gets("200 OK")
	}
	if text := fmt.Sprint(logs.All()); logs.Len() != 1 || strings.Contains(text, mobile) {
		t.Errorf("logged %s", text)
	}
}
