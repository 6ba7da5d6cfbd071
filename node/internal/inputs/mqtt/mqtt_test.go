package mqtt

import (
	"net"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/eclipse/paho.mqtt.golang/packets"
	"go.uber.org/goleak"
	"go.uber.org/zap"
)

// These tests play the broker, for what mosquitto does not do. Those against mosquitto are in package node.

const patience = 30 * time.Second

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// connected starts a client, and returns the broker's end of its connection and the first packet.
func connected(t *testing.T, inputs Inputs) (*Client, net.Conn, *packets.ConnectPacket) {
	t.Helper()
	l, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	c, err := New(Config{
		Broker: "mqtt://hive:a%2Fb@" + l.Addr().String(), County: "yongqing", Station: "xinzhuang", Inputs: inputs,
		Loaded: func() bool { return true }, Log: zap.NewNop(),
	})
	if err != nil {
		t.Fatal(err)
	}
	c.Start()
	t.Cleanup(func() { _ = c.Close() })
	_ = l.SetDeadline(time.Now().Add(patience))
	conn, err := l.Accept()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.Close() })
	_ = conn.SetDeadline(time.Now().Add(patience))
	return c, conn, next[*packets.ConnectPacket](t, conn)
}

func next[P packets.ControlPacket](t *testing.T, conn net.Conn) P {
	t.Helper()
	for {
		p, err := packets.ReadPacket(conn)
		if err != nil {
			t.Fatal(err)
		}
		if wanted, is := p.(P); is {
			return wanted
		}
	}
}

// grant answers the next subscription, and returns its topics.
func grant(t *testing.T, conn net.Conn, except string) []string {
	t.Helper()
	asked, answer := next[*packets.SubscribePacket](t, conn), packets.NewControlPacket(packets.Suback).(*packets.SubackPacket)
	answer.MessageID, answer.ReturnCodes = asked.MessageID, asked.Qoss
	if k := slices.Index(asked.Topics, except); k >= 0 {
		answer.ReturnCodes[k] = 0x80
	}
	_ = answer.Write(conn)
	return slices.Sorted(slices.Values(asked.Topics))
}

func awaitProblem(t *testing.T, c *Client, want problem) {
	t.Helper()
	for begin := time.Now(); ; time.Sleep(5 * time.Millisecond) {
		if p, _ := c.problem(); p == want {
			return
		} else if time.Since(begin) > patience {
			t.Fatalf("problem %d, want %d", p, want)
		}
	}
}

func TestSubscriptionsFollowTheTable(t *testing.T) {
	inputs := &table{}
	inputs.follow("z/a/gate", "$share/x", "z/\uffff")
	c, conn, hello := connected(t, inputs)
	if hello.CleanSession || hello.ClientIdentifier != "hivefeae3312d02325ce4d" || hello.Username != "hive" || string(hello.Password) != "a/b" {
		t.Errorf("connects with %v", hello)
	}
	_ = packets.NewControlPacket(packets.Connack).Write(conn)
	if got := grant(t, conn, ""); !slices.Equal(got, []string{"z/a/bridge/devices", "z/a/bridge/state", "z/a/gate", "z/a/gate/availability", "z/bridge/devices", "z/bridge/state"}) {
		t.Errorf("subscribes to %q", got)
	}
	awaitProblem(t, c, topicRefused)

	inputs.follow("z/door")
	grant(t, conn, "z/door/availability")
	ended, answer := next[*packets.UnsubscribePacket](t, conn), packets.NewControlPacket(packets.Unsuback).(*packets.UnsubackPacket)
	if slices.Sort(ended.Topics); !slices.Equal(ended.Topics, []string{"z/a/bridge/devices", "z/a/bridge/state", "z/a/gate", "z/a/gate/availability"}) {
		t.Errorf("unsubscribes from %q", ended.Topics)
	}
	answer.MessageID = ended.MessageID
	_ = answer.Write(conn)
	awaitProblem(t, c, none)

	inputs.follow("z/door", "z/shed")
	grant(t, conn, "z/shed")
	awaitProblem(t, c, topicRefused)
}

func TestABrokerThatHangsDoesNotHoldUpClose(t *testing.T) {
	c, _, _ := connected(t, &table{})
	begin := time.Now()
	if _ = c.Close(); time.Since(begin) > connectWait-time.Second {
		t.Errorf("Close took %v", time.Since(begin))
	}
}

func TestAProblemThatLastsIsTrouble(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := &Client{status: status{log: zap.NewNop()}}
		c.status.set(unreachable, nil)
		if text, has := c.Trouble(); has || text != warnings[unreachable] {
			t.Errorf("at once: trouble %v, text %q", has, text)
		}
		time.Sleep(troubleAfter)
		c.status.set(gatewayOffline, nil)
		if _, has := c.Trouble(); !has {
			t.Error("no trouble although one problem has followed the other")
		}
		c.status.set(none, nil)
		if text, has := c.Trouble(); has || text.En != "" {
			t.Errorf("afterwards: trouble %v, text %q", has, text)
		}
	})
}

func TestAMistypedURLIsNotQuoted(t *testing.T) {
	const broker = "mqtt://hive:s3cret%zz@127.0.0.1"
	if _, err := New(Config{Broker: broker}); err == nil || strings.Contains(err.Error()+WithoutLogin(broker), "s3cret") {
		t.Errorf("%v, %q", err, WithoutLogin(broker))
	}
}
