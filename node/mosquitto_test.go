package node

import (
	"bytes"
	"fmt"
	"net"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	paho "github.com/eclipse/paho.mqtt.golang"
)

// mqttWait is how long a test waits for anything. Whole counties run beside it.
const mqttWait = time.Minute

// mosquitto is a real broker on loopback.
type mosquitto struct {
	t         *testing.T
	dir, addr string
	cmd       *exec.Cmd // nil: it is stopped
	output    bytes.Buffer
}

// brokerHosts gives each broker a loopback address of its own, so that no other socket takes its port during a restart.
var brokerHosts atomic.Int32

func mosquittoProgram(t *testing.T) string {
	longTier(t)
	for _, name := range []string{"../bin/mosquitto/mosquitto", "mosquitto", "/usr/sbin/mosquitto"} {
		if path, err := exec.LookPath(name); err == nil {
			return path
		}
	}
	if os.Getenv("HIVE_TEST_NEEDS_MOSQUITTO") != "" {
		t.Fatal("mosquitto is missing: run make mosquitto")
	}
	t.Skip("mosquitto is missing: run make mosquitto")
	return ""
}

// startMosquitto starts a broker with further lines in its config.
func startMosquitto(t *testing.T, lines ...string) *mosquitto {
	t.Helper()
	mosquittoProgram(t)
	free, err := net.Listen("tcp", fmt.Sprintf("127.0.83.%d:0", 1+brokerHosts.Add(1)%250))
	if err != nil {
		t.Fatal(err)
	}
	b := &mosquitto{t: t, dir: t.TempDir(), addr: free.Addr().String()}
	_ = free.Close()
	t.Cleanup(func() {
		if b.stop(); t.Failed() {
			t.Logf("mosquitto:\n%s", &b.output)
		}
	})
	b.start(append(lines, "allow_anonymous true")...)
	return b
}

func (b *mosquitto) start(lines ...string) {
	b.t.Helper()
	me, err := user.Current() // as root it would change to a user who cannot write its directory
	if err != nil {
		b.t.Fatal(err)
	}
	host, port, _ := net.SplitHostPort(b.addr)
	file := filepath.Join(b.dir, "mosquitto.conf")
	put(b.t, file, fmt.Appendf(nil, "listener %s %s\nuser %s\npersistence_location %s/\n%s\n", port, host, me.Username, b.dir, strings.Join(lines, "\n")))
	cmd := exec.Command(mosquittoProgram(b.t), "-c", file)
	cmd.Stdout, cmd.Stderr = &b.output, &b.output
	if err := cmd.Start(); err != nil {
		b.t.Fatal(err)
	}
	b.cmd = cmd
	awaitMQTT(b.t, "mosquitto listens", func() bool {
		c, err := net.Dial("tcp", b.addr)
		return err == nil && c.Close() == nil
	})
}

// stop ends the broker as systemd does: it saves its sessions if it has persistence.
func (b *mosquitto) stop() {
	if cmd := b.cmd; cmd != nil {
		defer time.AfterFunc(mqttWait, func() { _ = cmd.Process.Kill() }).Stop()
		_ = cmd.Process.Signal(syscall.SIGTERM)
		_ = cmd.Wait()
		b.cmd = nil
	}
}

// publish returns when the broker has the message.
func (b *mosquitto) publish(topic string, qos byte, retain bool, payload string) {
	b.t.Helper()
	done := func(token paho.Token) {
		b.t.Helper()
		if !token.WaitTimeout(mqttWait) || token.Error() != nil {
			b.t.Fatalf("publish on %s: %v", topic, token.Error())
		}
	}
	c := paho.NewClient(paho.NewClientOptions().SetAutoReconnect(false).AddBroker(b.addr))
	done(c.Connect())
	defer c.Disconnect(1000)
	done(c.Publish(topic, qos, retain, payload))
	done(c.Publish("unheard", 1, false, "")) // QoS 0 has no answer of its own
}

func awaitMQTT(t *testing.T, what string, ok func() bool) {
	t.Helper()
	for begin := time.Now(); !ok(); time.Sleep(10 * time.Millisecond) {
		if time.Since(begin) > mqttWait {
			t.Fatalf("not within %v: %s", mqttWait, what)
		}
	}
}
