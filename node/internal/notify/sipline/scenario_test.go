package sipline

import (
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/pion/rtp"
	"go.uber.org/goleak"

	"hivemesh/node/internal/notify/sipline/siptest"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const mobile = "13800000001"

// RTP payload types.
const typePCMU, typePCMA, typeEvents = 0, 8, 101

func words(d time.Duration) []int16 { return slices.Repeat([]int16{1000}, len(silence(d))) }

// start opens a line with short pauses. Its timeouts stay long unless a test is about them.
func start(t *testing.T, cfg Config, changes ...func(*timings)) *Line {
	wait := defaultTimings()
	wait.reply, wait.pause = 30*time.Second, 100*time.Millisecond
	for _, change := range changes {
		change(&wait)
	}
	if cfg.Listen == "" {
		cfg.Listen = siptest.FreeAddr()
	}
	l := open(cfg, wait)
	t.Cleanup(func() { _ = l.Close() })
	<-l.opened
	return l
}

func watchful(w *timings) {
	w.reply, w.probe, w.register, w.idle = 2*time.Second, 100*time.Millisecond, 300*time.Millisecond, 400*time.Millisecond
}

// unpaced is for tests of more packets than the pace lets out in their time.
func unpaced(w *timings) { w.gap = 0 }

func expectCall(t *testing.T, l *Line, s Speech, want State) {
	t.Helper()
	if got, err := l.Call(t.Context(), mobile, s); got != want || err != nil {
		t.Errorf("Call = %v, %v; want %v", got, err, want)
	}
}

func awaitTrouble(t *testing.T, l *Line, want error) {
	t.Helper()
	siptest.Await(t, fmt.Sprint("the trouble is ", want), func() bool {
		c := l.Condition()
		return c.Trouble == want && c.Usable == (want == nil)
	})
}

func awaitLog(t *testing.T, p *siptest.Program, text string, times int) {
	t.Helper()
	siptest.Await(t, text, func() bool { return strings.Count(p.Log(), text) >= times })
}

// followed is what SIPp logs when a call has taken every step of its scenario.
const followed = "scenario followed"

func scenario(steps ...string) string {
	return `<?xml version="1.0"?>` + "\n<scenario>\n" + strings.Join(steps, "\n") + "\n</scenario>\n"
}

// gateway runs SIPp, which answers OPTIONS and takes these steps after each INVITE.
func gateway(t *testing.T, steps ...string) *siptest.Program {
	other := newPort(t, "127.0.0.2")
	t.Cleanup(other.hearsNothing)
	return siptest.SIPp(t, scenario(`<Global variables="up"/>
		<recv request="OPTIONS" optional="true" next="probe"/>
		<recv request="INVITE"><action>
		<ereg regexp=".*" search_in="hdr" header="From:" assign_to="line"/>
		<ereg regexp=".*" search_in="hdr" header="To:" assign_to="phone"/>
		<ereg regexp="audio [0-9]+" search_in="body" assign_to="audio"/>
		<add assign_to="up" value="0"/><log message="[$audio] from[$line] to[$phone]"/>
		</action></recv>`,
		strings.Join(steps, "\n"), `<nop next="end"><action><log message="`+followed+`"/></action></nop>`,
		`<label id="probe"/>`, okay, `<label id="end"/><nop/>`), "-key", "elsewhere", other.LocalAddr().String())
}

const (
	okay = "<send><![CDATA[\nSIP/2.0 200 OK\n[last_Via:]\n[last_From:]\n[last_To:]\n[last_Call-ID:]\n[last_CSeq:]\n" + empty + "]]></send>"

	empty  = "Content-Length: 0\n\n"
	getAck = `<recv request="ACK"/>`
	getBye = `<recv request="BYE"/>`
	// elsewhere points at a port that must receive nothing.
	elsewhere = "Contact: <sip:[elsewhere]>\nRecord-Route: <sip:[elsewhere];lr>\n"
	keyOne    = "Content-Type: application/dtmf-relay\nContent-Length: [len]\n\nSignal=1\nDuration=160\n"
)

func get(status int) string { return fmt.Sprintf(`<recv response="%d"/>`, status) }
func pause(ms int) string   { return fmt.Sprintf(`<pause milliseconds="%d"/>`, ms) }

// respond responds to the INVITE.
func respond(status int, rest string) string {
	return fmt.Sprintf("<send><![CDATA[\nSIP/2.0 %d Status\n[last_Via:]\nFrom:[$line]\nTo:[$phone];tag=g\nCall-ID: [call_id]\n"+
		"CSeq: 1 INVITE\n%s]]></send>", status, elsewhere+rest)
}

func request(method string, seq int, rest string) string {
	return requestBetween("From:[$phone];tag=g\nTo:[$line]", method, seq, rest)
}

func requestBetween(parties, method string, seq int, rest string) string {
	return fmt.Sprintf("<send><![CDATA[\n%s sip:line@[local_ip] SIP/2.0\nVia: SIP/2.0/UDP [local_ip]:[local_port];branch=[branch]\n"+
		"%s\nCall-ID: [call_id]\nCSeq: %d %[1]s\n%[4]s]]></send>", method, parties, seq, rest)
}

func describing(port any, codec, events int) string {
	return fmt.Sprintf("Content-Type: application/sdp\nContent-Length: [len]\n\nv=0\no=- 1 1 IN IP4 127.0.0.1\ns=-\nc=IN IP4 127.0.0.1\n"+
		"t=0 0\nm=audio %v RTP/AVP %d %d\na=rtpmap:%[3]d telephone-event/8000\n", port, codec, events)
}

func usualAudio() string { return describing("[media_port]", typePCMA, typeEvents) }
func pickUp() string     { return respond(200, usualAudio()) + getAck }

// port is a UDP port of the test's own. SIPp needs root to send keys in RTP.
type port struct {
	*net.UDPConn
	t *testing.T
}

func newPort(t *testing.T, ip string) port {
	conn, err := net.ListenUDP("udp", &net.UDPAddr{IP: net.ParseIP(ip)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.Close() })
	return port{conn, t}
}

func (p port) number() uint16 { return localAddress(p.UDPConn).Port() }

func (p port) next(limit time.Duration) ([]byte, netip.AddrPort) {
	_ = p.SetReadDeadline(time.Now().Add(limit))
	packet := make([]byte, 1<<14)
	n, from, _ := p.ReadFromUDPAddrPort(packet)
	return packet[:max(n, 0)], from
}

func (p port) hearsNothing() {
	p.t.Helper()
	if packet, _ := p.next(100 * time.Millisecond); len(packet) > 0 {
		p.t.Errorf("received %q", packet)
	}
}

// hears waits for a frame that begins with this encoded sample, and returns its source.
func (p port) hears(codec, sample uint8) netip.AddrPort {
	p.t.Helper()
	for {
		data, from := p.next(30 * time.Second)
		var packet rtp.Packet
		if err := packet.Unmarshal(data); err != nil {
			p.t.Fatalf("never heard %#x in payload type %d", sample, codec)
		}
		if packet.PayloadType == codec && packet.Payload[0] == sample {
			return from
		}
	}
}

// press sends the first packet of a key press, whose duration is still 0.
func (p port) press(to netip.AddrPort, events, key uint8) {
	_, _ = p.WriteToUDPAddrPort([]byte{0x80, 0x80 | events, 0, 1, 0, 0, 1, key, 0, 0, 0, 1, key, 10, 0, 0}, to)
}
