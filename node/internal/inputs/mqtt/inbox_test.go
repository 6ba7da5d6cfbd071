package mqtt

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/inputs/signal"
)

// table gives every alarm the same answer, and counts them.
type table struct {
	mu      sync.Mutex
	topics  map[string]alerts.InputID
	answer  api.InputAnswer
	err     error
	alarms  int
	last    signal.Signal
	taken   []signal.Signal
	dropped []string
}

func (t *table) Drop(reason string) { t.dropped = append(t.dropped, reason) }

func (t *table) Topics() map[string]alerts.InputID {
	t.mu.Lock()
	defer t.mu.Unlock()
	return maps.Clone(t.topics)
}

func (t *table) follow(topics ...string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.topics = map[string]alerts.InputID{}
	for _, topic := range topics {
		t.topics[topic] = alerts.InputID(topic)
	}
}

func (t *table) Take(_ context.Context, _ alerts.InputID, s signal.Signal) (api.InputAnswer, error) {
	t.taken = append(t.taken, s)
	if !isAlarm(s) {
		return api.InputAnswer{Result: api.SignalHeard}, nil
	}
	t.alarms, t.last = t.alarms+1, s
	return t.answer, t.err
}

type published struct {
	topic, payload  string
	acked, retained bool
}

func (p *published) Topic() string   { return p.topic }
func (p *published) Payload() []byte { return []byte(p.payload) }
func (p *published) Retained() bool  { return p.retained }
func (p *published) Ack()            { p.acked = true }

const press = `{"action":"single"}`

// unsafeInbox returns an inbox whose alarms reach no disk.
func unsafeInbox(topics ...string) (*inbox, *table) {
	inputs := &table{answer: api.InputAnswer{Kept: &api.Kept{}}}
	inputs.follow(topics...)
	b := newInbox(inputs)
	b.open()
	return b, inputs
}

func deliver(b *inbox, topic, payload string) *published {
	p := &published{topic: topic, payload: payload}
	b.receive(p)
	return p
}

func TestAnAlarmIsAcknowledgedOnceItIsSafe(t *testing.T) {
	b, inputs := unsafeInbox("kitchen")
	inputs.err = errors.New("too many")
	smoke, clear := deliver(b, "kitchen", `{"smoke":true,"tamper":true}`), deliver(b, "kitchen", `{"smoke":false}`)
	b.retry(t.Context())
	inputs.err = nil
	b.retry(t.Context())
	if smoke.acked || !clear.acked {
		t.Fatalf("acknowledged: the alarm %v, its end %v", smoke.acked, clear.acked)
	}
	if want := (signal.Signal{Alarm: signal.Once, Noticed: "检测到烟雾"}); inputs.last != want {
		t.Errorf("repeated as %+v", inputs.last)
	}
	inputs.answer.Kept.Here = true
	b.retry(t.Context())
	b.retry(t.Context())
	if !smoke.acked || inputs.alarms != 4 {
		t.Errorf("acknowledged: %v, after %d attempts", smoke.acked, inputs.alarms)
	}
}

func TestUnsafeAlarmsLeaveRoomForOtherDevices(t *testing.T) {
	var topics []string
	for k := range 30 {
		topics = append(topics, fmt.Sprint("button-", k))
	}
	b, inputs := unsafeInbox(topics...)
	var all []*published
	for _, topic := range topics {
		all = append(all, deliver(b, topic, press), deliver(b, topic, press))
	}
	waiting := 0
	for _, p := range all {
		if !p.acked {
			waiting++
		}
	}
	if b.retry(t.Context()); waiting != maxUnacknowledged || inputs.alarms != len(all)+len(topics) {
		t.Errorf("%d are unacknowledged, after %d attempts", waiting, inputs.alarms)
	}
}

func TestAnAlarmThatWaitsIsNotReplacedByOneThatDiffers(t *testing.T) {
	b, inputs := unsafeInbox("hall")
	first, second := deliver(b, "hall", `{"smoke":true,"action":"2_single"}`), deliver(b, "hall", `{"gas":true}`)
	inputs.answer.Kept.Here, inputs.taken = true, nil
	b.retry(t.Context())
	var again []string
	for _, s := range inputs.taken {
		again = append(again, s.Noticed)
	}
	if !slices.Equal(again, []string{"有人按下了 2 号按钮", smoke, gas}) || !first.acked || !second.acked {
		t.Errorf("repeated %q; acknowledged: %v and %v", again, first.acked, second.acked)
	}
}

func TestWhatRaisesNothingIsCounted(t *testing.T) {
	b, inputs := unsafeInbox("gate")
	for _, payload := range []string{`emergency`, press + strings.Repeat(" ", maxPayload), `{"action":"shake"}`, `{"action":"release"}`, `{"battery":90}`} {
		deliver(b, "gate", payload)
	}
	b.receive(&published{topic: "gate", payload: press, retained: true})
	if !slices.Equal(inputs.dropped, []string{"unreadable", "unreadable", "other_event", "retained_press"}) {
		t.Errorf("counted %q", inputs.dropped)
	}
}

func TestThePressOfARevokedInputIsGivenUp(t *testing.T) {
	b, inputs := unsafeInbox("gate")
	p := deliver(b, "gate", press)
	inputs.follow()
	if b.retry(t.Context()); !p.acked || inputs.alarms != 1 || len(inputs.dropped) != 1 {
		t.Errorf("acknowledged: %v, after %d attempts; counted %q", p.acked, inputs.alarms, inputs.dropped)
	}
}

func TestAPressWaitsForATableThatIsBehind(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, inputs := unsafeInbox()
		inputs.answer.Kept.Here = true
		gate, stranger := deliver(b, "gate", press), deliver(b, "stranger", press)
		inputs.follow("gate")
		if b.retry(t.Context()); !gate.acked || inputs.alarms != 1 || stranger.acked {
			t.Fatalf("acknowledged: %v and %v, after %d attempts", gate.acked, stranger.acked, inputs.alarms)
		}
		time.Sleep(settleAfter)
		if b.retry(t.Context()); !stranger.acked || inputs.alarms != 1 || len(inputs.dropped) != 1 {
			t.Errorf("the stranger's press is acknowledged: %v, after %d attempts", stranger.acked, inputs.alarms)
		}
	})
}

func TestAPressAfterCloseStaysWithTheBroker(t *testing.T) {
	b, inputs := unsafeInbox("gate")
	b.close()
	if p := deliver(b, "gate", press); p.acked || inputs.alarms != 0 {
		t.Errorf("acknowledged: %v, after %d attempts", p.acked, inputs.alarms)
	}
}
