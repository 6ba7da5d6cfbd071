package mqtt

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/inputs/signal"
)

// A broker repeats a message only on a new connection, and sends nothing more while too many are unacknowledged: 20 at mosquitto.
// So the inbox itself repeats an alarm that is not safe yet. The unacknowledged message is for the case that the station stops.
// Later messages are acknowledged before it. MQTT 3.1.1 (4.6) asks for their order, but that would hold up every other device,
// and mosquitto goes by the packet's id.

const (
	retryEvery = time.Second
	// maxUnacknowledged is how many alarms are left with the broker. Further ones are repeated from memory alone.
	maxUnacknowledged = 10
	// settleAfter is how long after the start the table of inputs may still be catching up, as after a repair of the record.
	// Until then an alarm on an unknown topic is kept.
	settleAfter = time.Minute
)

// message is what the inbox needs of a paho.Message.
type message interface {
	Topic() string
	Payload() []byte
	Retained() bool
	Ack()
}

// inbox hands messages to the inputs, and acknowledges them.
type inbox struct {
	inputs   Inputs
	openedAt atomic.Pointer[time.Time]

	mu       sync.Mutex // held while a message is taken; guards what follows
	closed   bool
	unsafe   map[cause]unsafeAlarm
	gateways gateways
}

// cause is equal for two alarms that say the same.
type cause struct{ topic, noticed string }

// unsafeAlarm is the latest alarm of a cause that is on no disk yet. It stands for the earlier ones.
type unsafeAlarm struct {
	input   alerts.InputID // empty: its topic is not known yet
	message message        // nil: it is acknowledged, or another alarm of the same message has it
}

func newInbox(inputs Inputs) *inbox {
	return &inbox{inputs: inputs, unsafe: map[cause]unsafeAlarm{}, gateways: newGateways()}
}

func (b *inbox) open() { b.openedAt.Store(new(time.Now())) }

func (b *inbox) settled() bool { return time.Since(*b.openedAt.Load()) >= settleAfter }

// close waits for the message in hand. Later ones stay with the broker.
func (b *inbox) close() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.closed = true
}

func (b *inbox) receive(m message) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.closed {
		return
	}
	topics := b.inputs.Topics()
	id, signals := b.readLocked(m, topics)
	var unsafe []cause
	for _, s := range signals {
		if id == "" && s.Stored { // it comes again with the subscription
			continue
		}
		if !b.take(id, s) && isAlarm(s) {
			unsafe = append(unsafe, cause{m.Topic(), s.Noticed})
		}
	}
	if len(unsafe) == 0 {
		m.Ack()
		return
	}
	for _, c := range unsafe {
		b.keepLocked(c, unsafeAlarm{input: id, message: m})
		m = nil
	}
}

func isAlarm(s signal.Signal) bool { return s.Alarm == signal.On || s.Alarm == signal.Once }

// readLocked translates a message, and returns its input; "": the table has none.
func (b *inbox) readLocked(m message, topics map[string]alerts.InputID) (alerts.InputID, []signal.Signal) {
	id := topics[m.Topic()]
	if id != "" {
		return id, b.readReportLocked(m)
	}
	if device, is := strings.CutSuffix(m.Topic(), availabilitySuffix); is {
		return topics[device], readAvailability(m.Payload())
	}
	if base, is := strings.CutSuffix(m.Topic(), gatewaySuffix); is {
		b.gateways.hearState(base, m)
		return "", nil
	}
	if base, is := strings.CutSuffix(m.Topic(), listSuffix); is {
		if !b.gateways.hearList(base, m.Payload()) {
			b.inputs.Drop("unreadable")
		}
		b.tellListingsLocked(topics)
		return "", nil
	}
	return "", b.readReportLocked(m)
}

func (b *inbox) readReportLocked(m message) []signal.Signal {
	device, hasList := b.gateways.find(m.Topic())
	if len(m.Payload()) == 0 {
		if hasList { // a new one follows, unless somebody has only deleted a retained message
			return nil
		}
		return []signal.Signal{{Stored: true, Listing: signal.Unlisted}} // the gateway clears the topic of a device that it renames or removes
	}
	r := parse(m.Payload())
	if device.hasSiren {
		delete(r, bareAlarm)
	}
	repeated := b.gateways.repeats(m, r)
	signals := r.signals(m.Retained() || repeated)
	if !hasList && !m.Retained() {
		signals[0].Listing = signal.Publishing
	}
	switch {
	case r == nil:
		b.inputs.Drop("unreadable")
	case r.otherAction():
		b.inputs.Drop("other_event")
	case m.Retained() && r.pressed() != "":
		b.inputs.Drop("retained_press")
	}
	return signals
}

// tellListingsLocked tells the inputs what the gateways' lists say of them, where that has changed.
func (b *inbox) tellListingsLocked(topics map[string]alerts.InputID) {
	for id, listing := range b.gateways.changedListings(topics) {
		b.take(id, signal.Signal{Stored: true, Listing: listing})
	}
}

// take hands a signal to its input, and reports whether nothing more is to be done about it. A drill is never repeated: after the
// end of the test it would be a real alarm.
func (b *inbox) take(id alerts.InputID, s signal.Signal) bool {
	if id == "" {
		settled := b.settled()
		if settled && isAlarm(s) {
			b.inputs.Drop("unknown_input")
		}
		return settled
	}
	answer, err := b.inputs.Take(context.Background(), id, s)
	return err == nil && (answer.Kept == nil || answer.Kept.Safe() || answer.Drill)
}

func (b *inbox) keepLocked(c cause, a unsafeAlarm) {
	b.releaseLocked(c)
	unacknowledged := 0
	for _, other := range b.unsafe {
		if other.message != nil {
			unacknowledged++
		}
	}
	if unacknowledged >= maxUnacknowledged && a.message != nil {
		a.message.Ack()
		a.message = nil
	}
	b.unsafe[c] = a
}

func (b *inbox) releaseLocked(c cause) {
	if m := b.unsafe[c].message; m != nil {
		m.Ack() // does nothing if its connection has ended; the broker then sends it again
	}
	delete(b.unsafe, c)
}

// retry looks up new inputs in the gateways' lists, and repeats the alarms that are not safe yet. New messages are taken in between.
func (b *inbox) retry(ctx context.Context) {
	b.mu.Lock()
	if !b.closed {
		b.tellListingsLocked(b.inputs.Topics())
	}
	causes := slices.SortedFunc(maps.Keys(b.unsafe), func(x, y cause) int {
		return cmp.Or(cmp.Compare(x.topic, y.topic), cmp.Compare(x.noticed, y.noticed))
	})
	b.mu.Unlock()
	for _, c := range causes {
		if ctx.Err() == nil {
			b.retryOne(c)
		}
	}
}

// retryOne repeats an alarm as a press: the rest of its message may be out of date by now.
func (b *inbox) retryOne(c cause) {
	b.mu.Lock()
	defer b.mu.Unlock()
	a, id := b.unsafe[c], b.inputs.Topics()[c.topic]
	switch {
	case b.closed:
	case a.input != "" && a.input != id:
		b.inputs.Drop("unknown_input")
		b.releaseLocked(c)
	case b.take(id, signal.Signal{Alarm: signal.Once, Noticed: c.noticed}):
		b.releaseLocked(c)
	}
}
