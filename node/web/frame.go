package web

import (
	"encoding/binary"
	"encoding/json"
	"strconv"
	"strings"

	"hivemesh/alerts"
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

// WelcomeFrame answers hello.
type WelcomeFrame struct {
	Type    string                   `json:"type" enum:"welcome"`
	Station alerts.StationID         `json:"station"`
	Session PersonInfo               `json:"session" doc:"the person signed in"`
	Kiosk   bool                     `json:"kiosk"`
	Cursors map[alerts.CellID]string `json:"cursors" doc:"per cell, the cursor that the following incident frames resume from; a cell that is missing starts from the beginning"`
	Server  alerts.Stamp             `json:"server_time"`
	Spread  int                      `json:"spread_ms" doc:"if this connection fails, wait a random time of up to this many milliseconds before reconnecting, so that not everybody does at once"`
	Fixes   bool                     `json:"fixes,omitempty" doc:"position frames may have accuracy, age and by_hand; older stations refuse them"`
}

// AlarmFrame tells a device to sound now. A device gets it once per wave and incident.
type AlarmFrame struct {
	Type        string            `json:"type" enum:"alarm"`
	Incident    alerts.IncidentID `json:"incident"`
	Wave        int               `json:"wave" doc:"0 for a call for support"`
	Support     *alerts.Hash      `json:"support,omitempty" doc:"set for a call for support, which sounds above every alarm"`
	Card        alerts.Card       `json:"card"`
	Category    string            `json:"category"`
	Grade       alerts.Grade      `json:"grade"`
	Place       alerts.Place      `json:"place"`
	Provisional bool              `json:"provisional" doc:"not recorded yet; an incident frame follows when it is"`
	Continues   bool              `json:"continues,omitempty" doc:"sounds again for people who heard an earlier wave: the search continues, or named, skills or repeat says why"`
	Named       bool              `json:"named,omitempty" doc:"this person is called by name"`
	Skills      []string          `json:"skills,omitempty" doc:"the alarm calls people nearby with one of these skills, including this person"`
	Repeat      bool              `json:"repeat,omitempty" doc:"nobody answered; it sounds again for people who heard it"`
	Drill       bool              `json:"drill"`
	Distance    *float64          `json:"distance,omitempty" doc:"metres from your last known position, or else from your home station"`

	Description *alerts.Description `json:"description,omitempty" doc:"whom or what to look for, if already known; later descriptions come with incident frames"`
	Bearing     *float64            `json:"bearing,omitempty" doc:"degrees clockwise from north"`

	State *IncidentFrame `json:"state,omitempty" doc:"with subprotocol hive.v2 only: the incident frame that would have come next; handle it after the alarm"`
}

// IncidentFrame is an incident as this person may see it. It replaces the previous state.
type IncidentFrame struct {
	Type     string        `json:"type" enum:"incident"`
	Cell     alerts.CellID `json:"cell"`
	Incident alerts.Shown  `json:"incident"`
	Cursor   string        `json:"cursor,omitempty" doc:"store it, and send it as after in the next hello, at any station; absent if this station does not follow the cell"`
}

// KeptFrame says how an event that the person added is stored now.
type KeptFrame struct {
	Type     string            `json:"type" enum:"kept"`
	Event    alerts.Hash       `json:"event"`
	Incident alerts.IncidentID `json:"incident,omitempty"`
	Kept
}

// ReceiptsFrame is the number of devices in each state, over all stations, for one wave. Each state includes the later
// ones.
type ReceiptsFrame struct {
	Type     string            `json:"type" enum:"receipts"`
	Incident alerts.IncidentID `json:"incident"`
	WaveReceipts
}

// RefusedFrame says that an event was refused, why, and in favour of which one.
type RefusedFrame struct {
	Type     string            `json:"type" enum:"refused"`
	Event    alerts.Hash       `json:"event"`
	Incident alerts.IncidentID `json:"incident"`
	Code     alerts.Code       `json:"code"`
	Reason   string            `json:"reason"`
	Missing  []string          `json:"missing,omitempty" doc:"for lacking: what the category requires first, each as what: which"`
	By       alerts.PersonID   `json:"by,omitempty" doc:"who made the decision that came first"`
	At       *alerts.Stamp     `json:"at,omitempty"`
	Lost     *alerts.Hash      `json:"lost,omitempty" doc:"the decision that came first"`
}

// StoodDownFrame says that a person need not come any more. It is sent to devices that heard the alarm and to people
// who are expected, once per connection.
type StoodDownFrame struct {
	Type        string            `json:"type" enum:"stood_down"`
	Incident    alerts.IncidentID `json:"incident"`
	Kind        alerts.Kind       `json:"kind,omitempty" doc:"what ended it: stood_down, resolved, cancelled or registered (void); merged: it continues as into; released: enough people are coming; absent: the person may not see the incident any more"`
	Into        alerts.IncidentID `json:"into,omitempty" doc:"merged: the incident that the search continues as, for everybody who heard, accepted or was assigned"`
	Wave        int               `json:"wave,omitempty" doc:"merged: treat waves of into up to this one as heard"`
	Police      bool              `json:"police,omitempty" doc:"the police deal with it, and the person may not see it any more"`
	Found       bool              `json:"found,omitempty" doc:"the person searched for was found"`
	Provisional bool              `json:"provisional"`
}

// PositionsFrame has the positions that changed. It is sent to dispatchers at most once a second.
type PositionsFrame struct {
	Type      string         `json:"type" enum:"positions"`
	Positions []PositionView `json:"positions"`
}

// PositionView is where a person is.
type PositionView struct {
	Person alerts.PersonID `json:"person"`
	Place  *alerts.Point   `json:"place,omitempty"`
	At     alerts.Stamp    `json:"at"`
	Step   alerts.Kind     `json:"step,omitempty" enum:"accepted,declined,en_route,on_scene,released" doc:"latest answer to the open incident that the person works on"`
	Gone   bool            `json:"gone,omitempty" doc:"no longer shared"`

	Accuracy int  `json:"accuracy,omitempty" doc:"metres; absent: not given"`
	ByHand   bool `json:"by_hand,omitempty" doc:"the person set it on the map"`
}

// StationsFrame says that the list of stations changed.
type StationsFrame struct {
	Type     string        `json:"type" enum:"stations"`
	Stations []StationView `json:"stations"`
}

// ErrorFrame says that a frame was invalid, or that history is incomplete.
type ErrorFrame struct {
	Type    string `json:"type" enum:"error"`
	Code    string `json:"code"`
	Message string `json:"message"`
}

// PongFrame answers a ping frame. Scripts in browsers cannot see the protocol's own pings.
type PongFrame struct {
	Type   string       `json:"type" enum:"pong"`
	Server alerts.Stamp `json:"server_time"`
}

// priorityOf is the priority of a type of frame. All frames with a cursor share one, so that no cursor overtakes the
// incidents before it. Welcome precedes the alarms that follow it.
func priorityOf(kind string) alerts.Priority {
	switch kind {
	case "welcome", "alarm", "stood_down":
		return alerts.PriorityAlarm
	case "positions", "board":
		return alerts.PriorityPosition
	case "receipts", "roll", "stations":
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
		b, _ = json.Marshal(ErrorFrame{Type: "error", Code: "internal", Message: "a frame could not be encoded"})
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
func cursorTail(c Cursor) string {
	if c == (Cursor{}) { // this station does not follow the cell
		return "}"
	}
	var b strings.Builder
	b.WriteString(`,"cursor":"`)
	b.WriteString(c.String())
	b.WriteString(`"}`)
	return b.String()
}

// closeItem is a close frame.
func closeItem(c closeCode) item {
	body := binary.BigEndian.AppendUint16(nil, uint16(c.code))
	return item{f: &frame{op: opClose, priority: alerts.PriorityCount, kind: "close", body: append(body, c.reason...)}}
}

// closeCode is why the hub closes a websocket.
type closeCode struct {
	code   int
	reason string
}

// closeCodes are all codes, for the documentation.
func closeCodes() []closeCode {
	return []closeCode{closeSlow, closeEnded, closeHello, closeMany, closeDown}
}

// Clients reconnect after every code except closeEnded and closeHello.
var (
	closeSlow  = closeCode{4000, "slow, resume"}
	closeEnded = closeCode{4001, "session ended"}
	closeHello = closeCode{4002, "bad hello"}
	closeMany  = closeCode{4003, "too many"}
	closeDown  = closeCode{4004, "going down, reconnect"}
)
