package mqtt

import (
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/node/internal/inputs/signal"
)

// What a real Zigbee2MQTT has published is replayed in package node.

func (t *table) latest() signal.Signal { return t.taken[len(t.taken)-1] }

func TestTheListSaysWhetherADeviceCanRaiseAnAlarm(t *testing.T) {
	const list = `[
		{"friendly_name":"a/button","definition":{"exposes":[{"property":"action","access":1,"values":["off","single"]}]}},
		{"friendly_name":"cube","definition":{"exposes":[{"property":"action","access":1,"values":["shake"]}]}},
		{"friendly_name":"heat","definition":{"exposes":[{"property":"alarm","access":1,"value_on":true}]}},
		{"friendly_name":"siren","definition":{"exposes":[{"property":"alarm","access":3,"value_on":true}]}},
		{"friendly_name":"meter","definition":{"exposes":[{"property":"gas","access":1}]}},
		{"friendly_name":"unsupported","definition":null},
		{"friendly_name":"pairing","interview_state":"IN_PROGRESS"}]`
	b, inputs := unsafeInbox("z/first")
	deliver(b, "z/bridge/devices", list)
	for topic, want := range map[string]signal.Listing{
		"z/a/button": signal.Listed, "z/heat": signal.Listed, "z/cube": signal.Useless, "z/siren": signal.Useless, "z/meter": signal.Useless,
		"z/unsupported": signal.Useless, "z/mistyped": signal.Unlisted, "z/pairing": 0,
	} {
		inputs.follow(topic) // an input that is added later
		inputs.taken = []signal.Signal{{}}
		b.retry(t.Context())
		b.retry(t.Context())
		if got := inputs.latest(); got.Listing != want || len(inputs.taken) > 2 || want != 0 && !got.Stored {
			t.Errorf("%s: took %+v", topic, inputs.taken[1:])
		}
	}
	inputs.follow("z/siren")
	if deliver(b, "z/siren", `{"alarm":true}`); inputs.alarms != 0 {
		t.Error("the switch of a siren raises an alarm")
	}
}

func TestWithoutAListAClearedTopicIsARenamedDevice(t *testing.T) {
	b, inputs := unsafeInbox("z/gate")
	if deliver(b, "z/gate", ""); inputs.latest().Listing != signal.Unlisted {
		t.Errorf("took %+v", inputs.latest())
	}
	if deliver(b, "z/gate", "{}"); inputs.latest().Listing != signal.Publishing {
		t.Errorf("took %+v", inputs.latest())
	}
	deliver(b, "z/bridge/devices", `[{"friendly_name":"gate","definition":{"exposes":[{"property":"action"}]}}]`)
	if deliver(b, "z/gate", ""); inputs.latest().Listing != signal.Listed {
		t.Errorf("with a list it took %+v", inputs.latest())
	}
}

func TestTheFirstReportAfterAGatewaysStartIsNoSignOfLife(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, inputs := unsafeInbox("z/gate")
		start := func() { deliver(b, "z/bridge/state", `{"state":"online"}`) }
		reports := func(what, payload string, stored bool) {
			t.Helper()
			if deliver(b, "z/gate", payload); inputs.latest().Stored != stored {
				t.Errorf("%s: %+v", what, inputs.latest())
			}
		}
		b.receive(&published{topic: "z/bridge/state", payload: "online", retained: true})
		reports("while the gateway runs", `{"battery":90}`, false)
		start()
		reports("a press", press, false)
		reports("the first", `{"battery":90}`, true)
		reports("the second", `{"battery":90}`, false)
		start()
		time.Sleep(repeatsWithin)
		reports("a late one", `{"battery":90}`, false)
	})
}
