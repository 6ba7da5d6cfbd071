package siptest

import (
	"bufio"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

const baresipConfig = `sip_listen %s
net_interface 127.0.0.1
dns_server %[2]s
ctrl_tcp_listen %[2]s
rtp_ports %d-%d
audio_source aufile,microphone.wav
audio_player aubridge,ear
audio_alert aubridge,bell
audio_path .
snd_path .
module_path %s
module g711.so
module aufile.so
module aubridge.so
module sndfile.so
module_app account.so
module_app menu.so
module_app ctrl_tcp.so
`

// Phones is baresip as a gateway with a telephone for each number. Several may ring, but only one is in a call at a time.
// A command goes to the telephone that began to ring last, if that happens just then: wait for all that will ring first.
type Phones struct {
	*Program
	control net.Conn
	replies *bufio.Reader
	events  []baresipMessage // not yet awaited
}

// baresipMessage is an event, or the response to a command.
type baresipMessage struct {
	Response, OK           bool
	Type, AccountAOR, Data string
}

// Baresip starts telephones with these numbers. They say the WAV file microphone, and hang up at its end.
// baresip binds its resolver, and the sound of a call, to all addresses, whatever net_interface says.
func Baresip(t testing.TB, microphone []byte, numbers ...string) *Phones {
	t.Helper()
	p := &Phones{Program: find(t, "baresip")}
	control, accounts := address(p.port+2), ""
	for _, number := range numbers {
		accounts += "<" + p.account(number) + ">;regint=0\n"
	}
	p.write("accounts", accounts)
	p.write("microphone.wav", string(microphone))
	p.write("config", fmt.Sprintf(baresipConfig, p.Addr, control, p.port+4, p.port+portsEach-1, filepath.Join(p.root, "usr/lib/baresip/modules")))
	p.run("-4", "-f", p.dir)
	Await(t, "baresip takes commands", func() bool {
		p.control, _ = net.Dial("tcp", control)
		return p.control != nil
	})
	t.Cleanup(func() { _ = p.control.Close() })
	p.replies = bufio.NewReader(p.control)
	return p
}

func (p *Phones) account(number string) string { return "sip:" + number + "@" + p.Addr }

// AwaitRing waits for a call to a number.
func (p *Phones) AwaitRing(number string) { p.t.Helper(); p.await(number, "CALL_INCOMING") }

// AwaitEnd waits until a number's call has ended or was declined.
func (p *Phones) AwaitEnd(number string) { p.t.Helper(); p.await(number, "CALL_CLOSED") }

// PickUp answers a ringing telephone.
func (p *Phones) PickUp(number string) {
	p.t.Helper()
	p.forgetRecordings()
	p.command(number, "accept", "")
}

// Dial calls the line at an address.
func (p *Phones) Dial(from, line string) {
	p.t.Helper()
	p.forgetRecordings()
	p.command(from, "dial", "sip:line@"+line)
}

// Press sends a key as RFC 4733 says.
func (p *Phones) Press(number, key string) { p.t.Helper(); p.command(number, "sndcode", key) }

// HangUp ends a number's call.
func (p *Phones) HangUp(number string) {
	p.t.Helper()
	p.command(number, "hangup", "")
	p.AwaitEnd(number)
}

// Heard returns what the latest call has brought so far, at 8,000 samples a second.
func (p *Phones) Heard() (sound []int16) {
	const wavHeader = 44
	for _, file := range p.recordings() {
		wav, _ := os.ReadFile(file)
		for k := wavHeader; k+2 <= len(wav); k += 2 {
			sound = append(sound, int16(binary.LittleEndian.Uint16(wav[k:])))
		}
	}
	return sound
}

func (p *Phones) recordings() []string {
	files, _ := filepath.Glob(filepath.Join(p.dir, "dump-*-dec.wav"))
	return files
}

func (p *Phones) forgetRecordings() {
	for _, file := range p.recordings() {
		p.must(os.Remove(file))
	}
}

func (p *Phones) command(number, name, params string) {
	p.t.Helper()
	for _, c := range [][2]string{{"uafind", p.account(number)}, {name, params}} {
		text := fmt.Sprintf(`{"command":%q,"params":%q}`, c[0], c[1])
		_, err := fmt.Fprintf(p.control, "%d:%s,", len(text), text)
		p.must(err)
		if m := p.take(func(m baresipMessage) bool { return m.Response }); !m.OK {
			p.t.Fatalf("baresip refused %s: %s", text, m.Data)
		}
	}
}

func (p *Phones) await(number, event string) {
	p.t.Helper()
	p.take(func(m baresipMessage) bool { return m.Type == event && strings.Contains(m.AccountAOR, number) })
}

// take waits for a message, and keeps the others. Each is JSON in a netstring.
func (p *Phones) take(wanted func(baresipMessage) bool) baresipMessage {
	p.t.Helper()
	p.must(p.control.SetReadDeadline(time.Now().Add(patience)))
	for {
		var m baresipMessage
		if k := slices.IndexFunc(p.events, wanted); k >= 0 {
			m = p.events[k]
			p.events = slices.Delete(p.events, k, k+1)
			return m
		}
		var length int
		_, err := fmt.Fscanf(p.replies, "%d:", &length)
		p.must(err)
		text := make([]byte, length+len(","))
		_, err = io.ReadFull(p.replies, text)
		p.must(err)
		p.must(json.Unmarshal(text[:length], &m))
		p.events = append(p.events, m)
	}
}
