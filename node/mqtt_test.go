package node

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/eclipse/paho.mqtt.golang/packets"
	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const (
	gateTopic, kitchenTopic, markTopic = "zigbee2mqtt/gate", "zigbee2mqtt/house/kitchen", "zigbee2mqtt/mark"

	zigbeePress = `{"action":"emergency","battery":100,"linkquality":120}`
	zigbeeSmoke = `{"smoke":true,"battery":97,"battery_low":false,"tamper":false,"test":false}`
)

// zigbeeSite is a police post on this machine's own clock and sockets, with a broker, a button and a smoke alarm.
type zigbeeSite struct {
	*mosquitto
	cfg                 Config
	n                   *Node
	gate, kitchen, mark alerts.InputID
}

var zigbeeAdmin = alerts.Subject{Person: "admin-yu", Roles: []alerts.Role{alerts.Admin}}

func newZigbeeSite(t *testing.T, brokerConfig ...string) *zigbeeSite {
	t.Helper()
	t.Parallel()
	s := &zigbeeSite{mosquitto: startMosquitto(t, brokerConfig...)}
	s.n = realStation(t, func(cfg *Config) { cfg.Inputs.Broker = "mqtt://hive:s3cret%2Fword@" + s.addr })
	s.cfg = s.n.cfg
	awaitMQTT(t, "the post leads", func() bool { return s.n.county.Leader("yongqing") != "" })
	s.gate, s.kitchen, s.mark = s.add("security", gateTopic), s.add("fire", kitchenTopic), s.add("fire", markTopic)
	s.change(s.mark, api.InputChange{Do: api.InputPause})
	s.awaitFollowed(s.mark, markTopic)
	return s
}

func (s *zigbeeSite) add(category, topic string) alerts.InputID {
	s.t.Helper()
	in, err := s.n.inputs.Add(s.t.Context(), zigbeeAdmin, alerts.InputSettings{Name: topic, Station: alerts.StationID(post), Category: category, Topic: topic})
	if err != nil {
		s.t.Fatal(err)
	}
	awaitMQTT(s.t, "the input is recorded", func() bool { return s.n.inputs.Topics()[topic] == in.ID })
	return in.ID
}

func (s *zigbeeSite) change(id alerts.InputID, c api.InputChange) {
	s.t.Helper()
	in, err := s.n.inputs.Change(s.t.Context(), zigbeeAdmin, id, c)
	if err != nil {
		s.t.Fatal(err)
	}
	awaitMQTT(s.t, "the change is recorded", func() bool { return s.n.peer.Directory().Inputs[id].Version == in.Version })
}

func (s *zigbeeSite) state(id alerts.InputID) api.InputState {
	all := s.n.inputs.List(s.t.Context(), "").Inputs
	return *all[slices.IndexFunc(all, func(in api.InputView) bool { return in.ID == id })].State
}

// awaitFollowed waits until an input that was never heard is subscribed, and with it all that were added before.
func (s *zigbeeSite) awaitFollowed(id alerts.InputID, topic string) {
	s.t.Helper()
	awaitMQTT(s.t, topic+" is followed", func() bool {
		s.publish(topic, 1, false, `{}`)
		return s.state(id).Heard != nil
	})
}

func (s *zigbeeSite) awaitUp(want bool) {
	s.t.Helper()
	awaitMQTT(s.t, "the station knows how its broker is", func() bool { _, up := s.n.broker.Load().State(); return up == want })
}

// drain waits until the station has taken all that was published: a paused sensor's change comes after it.
func (s *zigbeeSite) drain() {
	s.t.Helper()
	s.awaitUp(true)
	s.publish(markTopic, 1, false, `{"gas":true}`)
	awaitMQTT(s.t, "the mark is set", func() bool { return s.state(s.mark).Alarm })
	s.publish(markTopic, 1, false, `{"gas":false}`)
	awaitMQTT(s.t, "the mark is cleared", func() bool { return !s.state(s.mark).Alarm })
}

func (s *zigbeeSite) stopStation() {
	s.t.Helper()
	if err := s.n.Close(); err != nil {
		s.t.Fatal(err)
	}
}

func (s *zigbeeSite) startStation() { s.n = openPost(s.t, s.cfg) }

func (s *zigbeeSite) restartBroker(lines ...string) {
	s.t.Helper()
	s.stop()
	s.awaitUp(false)
	s.start(append(lines, "allow_anonymous true")...)
}

func alarmsOfInput(n *Node, id alerts.InputID) (out []*alerts.Incident) {
	for _, h := range n.view.Headers() {
		if i, ok := n.Incident(h.ID); ok && i.RaisedBy == id.Person() && i.Raised.Source == alerts.FromInput {
			out = append(out, i)
		}
	}
	return out
}

// raised checks how many alarms an input has raised of all that was published, and returns them.
func (s *zigbeeSite) raised(id alerts.InputID, want int) []*alerts.Incident {
	s.t.Helper()
	s.drain()
	awaitMQTT(s.t, "the alarm is shown", func() bool { return len(alarmsOfInput(s.n, id)) >= want })
	got := alarmsOfInput(s.n, id)
	if len(got) != want {
		s.t.Fatalf("%d alarms, want %d", len(got), want)
	}
	return got
}

func (s *zigbeeSite) awaitWarning(words string) {
	s.t.Helper()
	awaitMQTT(s.t, "a warning says "+words, func() bool {
		text, _ := s.n.broker.Load().Trouble()
		return strings.Contains(text.En, words)
	})
}

func TestMQTTAPressRaisesOneAlarm(t *testing.T) {
	s := newZigbeeSite(t)
	for _, noPress := range []string{`{"action":""}`, `{"action":"release"}`, `emergency`, zigbeePress + strings.Repeat(" ", 1<<20)} {
		s.publish(gateTopic, 1, false, noPress)
	}
	s.raised(s.gate, 0)
	for range 30 { // more than the broker sends without an acknowledgement
		s.publish(gateTopic, 1, false, zigbeePress)
	}
	if i := s.raised(s.gate, 1)[0]; i.AsRaised().Category != "security" || i.Raised.Drill || !i.AlarmOpen() {
		t.Errorf("raised %+v", i.Raised)
	}
}

func TestMQTTAPressWhileTheStationIsStoppedIsRaised(t *testing.T) {
	for name, c := range map[string]struct {
		qos    byte
		config string
	}{"QoS 1": {1, ""}, "QoS 0": {0, "queue_qos0_messages true"}} {
		t.Run(name, func(t *testing.T) {
			s := newZigbeeSite(t, c.config)
			s.stopStation()
			s.publish(gateTopic, c.qos, false, zigbeePress)
			s.startStation()
			s.raised(s.gate, 1)
		})
	}
}

// The box has only its own disk to tell it whose topic a queued press is on.
func TestMQTTABoxThatStartsCutOffRaisesAQueuedPress(t *testing.T) {
	t.Parallel()
	m, broker := newMesh(t), startMosquitto(t)
	m.found(LinksLAN)
	cfg := m.configs[xinzhuang]
	cfg.Inputs.Broker = "mqtt://" + broker.addr
	m.configs[xinzhuang] = cfg
	stopAll := func() {
		for name := range m.nodes {
			m.stop(name)
		}
	}
	defer stopAll()
	m.start(post)
	m.start(xinzhuang)
	m.start(caojiawu)
	m.eventually(mqttWait, "every station follows a leader", m.settled)
	in, err := m.nodes[post].inputs.Add(t.Context(), zigbeeAdmin, alerts.InputSettings{
		Name: "gate", Station: alerts.StationID(xinzhuang), Category: "fire", Topic: gateTopic,
	})
	if err != nil {
		t.Fatal(err)
	}
	awaitMQTT(t, "the box follows the topic", func() bool {
		broker.publish(gateTopic, 1, false, `{}`)
		all := m.nodes[xinzhuang].inputs.List(t.Context(), "").Inputs
		return len(all) == 1 && all[0].State.Heard != nil
	})
	stopAll()
	broker.publish(gateTopic, 1, false, zigbeePress)
	m.start(xinzhuang)
	awaitMQTT(t, "the press is raised", func() bool { return len(alarmsOfInput(m.nodes[xinzhuang], in.ID)) == 1 })
}

func TestMQTTABrokerWithPersistenceKeepsAPressOverItsRestart(t *testing.T) {
	s := newZigbeeSite(t, "persistence true")
	s.stopStation()
	s.publish(gateTopic, 1, false, zigbeePress)
	s.stop()
	s.startStation() // without its broker
	s.awaitWarning("does not answer")
	s.restartBroker("persistence true")
	s.raised(s.gate, 1)

	s.restartBroker("persistence true")
	s.publish(kitchenTopic, 1, false, zigbeeSmoke) // whether or not the station is back
	s.raised(s.kitchen, 1)
	s.raised(s.gate, 1)
}

// A press on a topic that the table lacks just after a start is not acknowledged, and so stands here for one that reaches no disk.
func TestMQTTAnUnacknowledgedPressComesAgainAndHoldsUpNobody(t *testing.T) {
	s := newZigbeeSite(t, "persistence true")
	s.stop()
	s.change(s.gate, api.InputChange{Do: api.InputRevoke}) // the broker keeps the subscription
	s.stopStation()
	s.start("persistence true", "allow_anonymous true")
	for range 30 {
		s.publish(gateTopic, 1, false, zigbeePress)
	}
	for range 30 {
		s.publish(kitchenTopic, 1, false, `{"smoke":false}`)
	}
	s.publish(kitchenTopic, 1, false, zigbeeSmoke)
	s.startStation()
	s.raised(s.kitchen, 1)
	s.stopStation()
	s.startStation()
	s.raised(s.add("security", gateTopic), 1)
}

func TestMQTTTheStationSubscribesAgainAtABrokerThatLostItsSessions(t *testing.T) {
	s := newZigbeeSite(t)
	s.restartBroker()
	s.awaitUp(true)
	s.publish(gateTopic, 1, false, zigbeePress)
	s.raised(s.gate, 1)
}

func TestMQTTASmokeAlarmIsOneIncident(t *testing.T) {
	s := newZigbeeSite(t)
	repeatOverRestarts := func() *alerts.Incident {
		t.Helper()
		s.stopStation()
		s.startStation() // gets the retained message
		s.raised(s.kitchen, 1)
		s.restartBroker()
		s.awaitUp(true)
		s.publish(kitchenTopic, 1, true, zigbeeSmoke) // the gateway sends its cache
		return s.raised(s.kitchen, 1)[0]
	}
	s.publish(kitchenTopic, 1, true, zigbeeSmoke)
	s.raised(s.kitchen, 1)
	i := repeatOverRestarts()

	desk := alerts.Subject{Person: "disp-li", Roles: []alerts.Role{alerts.Dispatcher}}
	if _, err := s.n.Do(t.Context(), desk, i.ID, uuid.NewString(), nil, &alerts.Cancelled{Reason: "做饭的油烟"}); err != nil {
		t.Fatal(err)
	}
	awaitMQTT(t, "the incident is closed", func() bool { i, _ := s.n.Incident(i.ID); return i.Status.Closed() && !i.Provisional() })
	repeatOverRestarts()

	s.publish(kitchenTopic, 1, true, `{"smoke":false}`)
	s.publish(kitchenTopic, 1, true, zigbeeSmoke) // a new fire
	s.raised(s.kitchen, 2)
}

func TestMQTTSmokeThatClearsClosesNothing(t *testing.T) {
	s := newZigbeeSite(t)
	s.publish(kitchenTopic, 1, false, zigbeeSmoke)
	s.publish(kitchenTopic, 1, false, `{"smoke":false}`)
	if i := s.raised(s.kitchen, 1)[0]; !i.AlarmOpen() || i.Status.Closed() || s.state(s.kitchen).Alarm {
		t.Errorf("the incident is %s, its alarm open: %v; the sensor: %+v", i.Status, i.AlarmOpen(), s.state(s.kitchen))
	}
}

func TestMQTTARetainedPressRaisesNothing(t *testing.T) {
	s := newZigbeeSite(t)
	const topic = "zigbee2mqtt/shed"
	s.publish(topic, 1, true, zigbeePress)
	shed := s.add("security", topic)
	s.awaitFollowed(shed, topic)
	s.stopStation()
	s.startStation()
	s.raised(shed, 0)
}

func TestMQTTTheGatewayAndItsDevicesGoOffline(t *testing.T) {
	s := newZigbeeSite(t)
	s.publish(kitchenTopic+"/availability", 1, true, `{"state":"offline"}`)
	awaitMQTT(t, "the sensor is silent", func() bool { return slices.Contains(s.state(s.kitchen).Faults, api.InputSilent) })
	s.publish("zigbee2mqtt/bridge/state", 1, true, `{"state":"offline"}`)
	s.awaitWarning("Zigbee2MQTT is offline")
	if faults := s.state(s.gate).Faults; !slices.Equal(faults, []api.InputFault{api.InputNoBroker}) {
		t.Errorf("the button's faults: %v", faults)
	}
	s.publish("zigbee2mqtt/bridge/state", 1, true, "online")
	s.awaitUp(true)
}

func TestMQTTARefusedPasswordIsReportedAndNeverShown(t *testing.T) {
	s := newZigbeeSite(t)
	s.stop()
	s.start("allow_anonymous false")
	s.awaitWarning("refuses this station")
	var bundle bytes.Buffer
	if err := s.n.WriteDebug(t.Context(), &bundle, DebugRequest{}); err != nil {
		t.Fatal(err)
	}
	unzipped, err := gzip.NewReader(&bundle)
	if err != nil {
		t.Fatal(err)
	}
	all, err := io.ReadAll(unzipped)
	if err != nil || bytes.Contains(all, []byte("s3cret")) || !bytes.Contains(all, []byte("mqtt://"+s.addr)) {
		t.Errorf("the bundle has the password, or lacks the broker's address (%v)", err)
	}
}

func TestMQTTAPasswordFromTheBrowserGoesToItsBrokerAlone(t *testing.T) {
	t.Parallel()
	n := realStation(t, func(*Config) {})
	awaitMQTT(t, "the post leads", func() bool { return n.county.Leader("yongqing") != "" })
	// follows names a new broker, and waits for a connection with a password; the first may come before it is saved.
	follows := func(login *api.BrokerLogin, password string) {
		l, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { l.Close() }) // not sooner, or the next broker could get its port
		to := api.SetSettings{Settings: alerts.StationSettings{Broker: "mqtt://" + l.Addr().String()}, Login: login}
		if _, err := n.settings.Set(t.Context(), zigbeeAdmin, alerts.StationID(post), to); err != nil {
			t.Fatal(err)
		}
		for _ = l.SetDeadline(time.Now().Add(time.Minute)); ; {
			conn, err := l.Accept()
			if err != nil {
				t.Fatalf("no connection with the password %q: %v", password, err)
			}
			first, _ := packets.ReadPacket(conn)
			conn.Close()
			if hello, is := first.(*packets.ConnectPacket); is && string(hello.Password) == password {
				return
			}
		}
	}
	follows(&api.BrokerLogin{User: "hive", Password: "s3cret/#?@词"}, "s3cret/#?@词")
	follows(nil, "")
	if recorded := must(json.Marshal(n.peer.Directory())); bytes.Contains(recorded, []byte("s3cret")) {
		t.Error("the record has the password")
	}
}

// replay publishes what Zigbee2MQTT 2.14 published in one step of a run with a simulated radio. Its lists are shortened.
func (s *zigbeeSite) replay(step string) {
	s.t.Helper()
	recorded, err := os.ReadFile("testdata/zigbee2mqtt.jsonl")
	if err != nil {
		s.t.Fatal(err)
	}
	for line := range bytes.Lines(recorded) {
		var m struct {
			Step, Topic, Payload string
			Retain               bool
		}
		if err := json.Unmarshal(line, &m); err != nil {
			s.t.Fatal(err)
		}
		if m.Step == step {
			s.publish(m.Topic, 1, m.Retain, m.Payload)
		}
	}
	s.drain()
}

func (s *zigbeeSite) awaitFaults(id alerts.InputID, want ...api.InputFault) {
	s.t.Helper()
	awaitMQTT(s.t, fmt.Sprint("the faults are ", want), func() bool { return slices.Equal(s.state(id).Faults, want) })
}

func TestMQTTARealGatewayStartsAndRenamesAButton(t *testing.T) {
	s := newZigbeeSite(t)
	shed, thermometer := s.add("fire", "zigbee2mqtt/shed"), s.add("fire", "zigbee2mqtt/thermometer")
	s.awaitFollowed(thermometer, "zigbee2mqtt/thermometer")
	s.replay("start") // the shed's sensor has been dead for a day
	s.awaitFaults(thermometer, api.InputNoAlarm)
	s.awaitFaults(shed, api.InputSilent)
	if dead, kitchen := s.state(shed), s.state(s.kitchen); dead.Heard != nil || kitchen.Heard != nil || kitchen.Faults != nil {
		t.Errorf("after the gateway's start: %+v and %+v", dead, kitchen)
	}
	s.replay("back")
	s.awaitFaults(shed)

	s.replay("smoke")
	s.replay("second")
	if i := s.raised(s.kitchen, 1)[0]; i.Card.What != "设备报警：检测到烟雾" {
		t.Errorf("the card is %+v", i.Card)
	}
	awaitWords(t, s.n, s.kitchen, "第二路")

	s.awaitFaults(s.gate)
	s.replay("rename")
	s.awaitFaults(s.gate, api.InputUnlisted)
	settings := s.n.peer.Directory().Inputs[s.gate].Settings
	settings.Topic = "zigbee2mqtt/door"
	s.change(s.gate, api.InputChange{Do: api.InputEdit, Settings: &settings})
	s.awaitFaults(s.gate)
	awaitMQTT(t, "the button raises again", func() bool {
		s.replay("press")
		return len(alarmsOfInput(s.n, s.gate)) == 1
	})
}

// awaitWords waits until an alarm of an input has the words, from its start or added later.
func awaitWords(t *testing.T, n *Node, id alerts.InputID, words string) {
	t.Helper()
	added := func(l *alerts.Line) bool {
		note, is := l.Event.Body.(*alerts.Note)
		return is && strings.Contains(note.Words, words)
	}
	awaitMQTT(t, "the desk reads "+words, func() bool {
		return slices.ContainsFunc(alarmsOfInput(n, id), func(i *alerts.Incident) bool { return strings.Contains(i.Raised.Note, words) || i.HasLine(added) })
	})
}
