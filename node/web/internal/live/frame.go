package live

import (
	"encoding/binary"
	"encoding/json"
	"strconv"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// Opcodes of RFC 6455 that the hub writes.
const (
	opText  = 0x1
	opClose = 0x8
	opPing  = 0x9
	opPong  = 0xA
)

// frame is an encoded message, shared by all sockets that get it. If a few bytes differ between sockets (a distance, a
// cursor), body has no end, and each item adds its own.
type frame struct {
	op       byte
	priority alerts.Priority
	kind     string // type of the frame
	topic    string // a later frame with the same topic replaces this one; empty: never replaced
	alarmOf  string // for an alarm: the topic of its incident's frames
	body     []byte
	whole    func() *frame // for a patch: the frame to send instead if one before it is dropped
	numbers  []uint64      // the telephone numbers in body; nil: not looked for yet. Under Hub.mu
}

// item is one entry of a socket's queue.
type item struct {
	f    *frame
	tail string
}

func (it item) size() int { return len(it.f.body) + len(it.tail) }

// appendTo appends the item as one unmasked websocket frame.
func (it item) appendTo(dst []byte) []byte {
	return append(append(appendHeader(dst, it.f.op, it.size()), it.f.body...), it.tail...)
}

// appendJoined appends an alarm with its incident's frame as AlarmFrame.State.
func appendJoined(dst []byte, alarm, state item) []byte {
	const key = `,"state":`
	dst = appendHeader(dst, opText, alarm.size()+len(key)+state.size())
	dst = append(append(dst, alarm.f.body...), strings.TrimSuffix(alarm.tail, "}")...)
	dst = append(append(append(dst, key...), state.f.body...), state.tail...)
	return append(dst, '}')
}

// appendHeader begins an unmasked websocket frame of n bytes.
func appendHeader(dst []byte, op byte, n int) []byte {
	switch {
	case n < 126:
		return append(dst, 0x80|op, byte(n))
	case n < 1<<16:
		return binary.BigEndian.AppendUint16(append(dst, 0x80|op, 126), uint16(n))
	}
	return binary.BigEndian.AppendUint64(append(dst, 0x80|op, 127), uint64(n))
}

// priorityOf is the priority of a type of frame. All frames with a cursor share one, so that no cursor overtakes the
// incidents before it. Welcome precedes the alarms that follow it.
func priorityOf(kind string) alerts.Priority {
	switch kind {
	case "welcome", "alarm", "stood_down":
		return alerts.PriorityAlarm
	case "positions", "board":
		return alerts.PriorityPosition
	case "receipts", "roll", "stations", "stations_patch":
		return alerts.PriorityStatistic
	}
	return alerts.PriorityDecision
}

// newItem encodes a frame that is the same for every recipient.
func newItem(kind string, v any) item {
	return item{f: &frame{op: opText, priority: priorityOf(kind), kind: kind, body: encode(v)}}
}

// newPartialFrame encodes a frame without its closing brace; every item adds the end.
func newPartialFrame(kind string, v any) *frame {
	b := encode(v)
	return &frame{op: opText, priority: priorityOf(kind), kind: kind, body: b[:len(b)-1]}
}

// encode returns v as JSON. It can only fail for coordinates that are not finite, which are refused on input.
func encode(v any) []byte {
	b, err := json.Marshal(v)
	if err != nil {
		b, _ = json.Marshal(api.ErrorFrame{Type: "error", Code: "internal", Message: "a frame could not be encoded"})
	}
	return b
}

// tails makes the ends of alarm frames, many in one allocation.
type tails struct{ made strings.Builder }

// ofAlarm is the end of an alarm frame for somebody at p; nil: position unknown.
func (t *tails) ofAlarm(p *alerts.Point, to *alerts.Point) string {
	if p == nil || to == nil {
		return "}"
	}
	var b [64]byte
	out := append(b[:0], `,"distance":`...)
	out = strconv.AppendInt(out, int64(p.Distance(*to)+0.5), 10)
	out = append(out, `,"bearing":`...)
	out = strconv.AppendInt(out, int64(p.Bearing(*to)+0.5)%360, 10)
	out = append(out, '}')
	if t.made.Len()+len(out) > t.made.Cap() {
		t.made.Reset()
		t.made.Grow(64 * len(b))
	}
	t.made.Write(out)
	return t.made.String()[t.made.Len()-len(out):]
}

// cursorTail is the end of an incident frame. A cursor needs no escaping.
func cursorTail(c api.Cursor) string {
	if c == (api.Cursor{}) { // this station does not follow the cell
		return "}"
	}
	var b strings.Builder
	b.WriteString(`,"cursor":"`)
	b.WriteString(c.String())
	b.WriteString(`"}`)
	return b.String()
}

// closeItem is a close frame.
func closeItem(c CloseCode) item {
	body := binary.BigEndian.AppendUint16(nil, uint16(c.Code))
	return item{f: &frame{op: opClose, priority: alerts.PriorityCount, kind: "close", body: append(body, c.Reason...)}}
}

// CloseCode is why the hub closes a websocket.
type CloseCode struct {
	Code   int
	Reason string
}

// CloseCodes are all codes, for the documentation.
func CloseCodes() []CloseCode {
	return []CloseCode{closeSlow, CloseEnded, closeHello, CloseMany, closeDown}
}

// Clients reconnect after every code except CloseEnded and closeHello.
var (
	closeSlow  = CloseCode{4000, "slow, resume"}
	CloseEnded = CloseCode{4001, "session ended"}
	closeHello = CloseCode{4002, "bad hello"}
	CloseMany  = CloseCode{4003, "too many"}
	closeDown  = CloseCode{4004, "going down, reconnect"}
)

// listOf returns an empty list for nil: frames have no null lists.
func listOf[T any](s []T) []T {
	if s == nil {
		return []T{}
	}
	return s
}
