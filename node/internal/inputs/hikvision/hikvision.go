// Package hikvision reads what Hikvision's cameras and recorders push to an alarm host: an EventNotificationAlert in XML or JSON,
// alone or in a multipart body with pictures. It keeps no picture, and none of the camera's own texts.
//
// The rule not to break: only an active alarm input is an alarm. Heartbeats and motion arrive at the same URL all day, so a
// message that cannot be read is a sign of life and no more.
package hikvision

import (
	"bytes"
	"encoding/json"
	"encoding/xml"
	"regexp"
	"strconv"
	"strings"
	"unicode"

	"hivemesh/node/internal/inputs/signal"
)

// MaxMessage limits one message, in bytes. An alarm input's has less than a thousand.
const MaxMessage = 64 << 10

var (
	xmlRoot = regexp.MustCompile(`<(\w+:)?EventNotificationAlert\b`)
	// xmlSpace matches the namespaces of the firmwares, in which a camera may also send other documents.
	xmlSpace = regexp.MustCompile(`xmlns(:\w+)?=["']https?://www\.(hikvision|isapi|std-cgi)\.`)
	// jsonKey recognises a message that is no valid JSON.
	jsonKey = regexp.MustCompile(`"(EventNotificationAlert|activePostCount|eventState)"\s*:`)
)

// alert is what counts of an EventNotificationAlert.
type alert struct {
	Type        string `xml:"eventType"`
	State       string `xml:"eventState"`
	Port        string `xml:"inputIOPortID"`
	NetworkPort string `xml:"dynInputIOPortID"` // at a recorder: the input of one of its cameras
}

// Kind says what became of a message.
type Kind uint8

// The kinds of messages. Of the parts of one body, the last kind in this list counts.
const (
	Foreign    Kind = iota // it is no camera's
	Unreadable             // it may be a camera's, but has no event
	OtherEvent             // motion and the like
	Understood             // an alarm input, a covered lens, a heartbeat, or the end of an event
)

// Parse returns the signal of one message.
func Parse(message []byte) (signal.Signal, Kind) {
	// The fields that count are ASCII. Names may be GBK, whatever the message declares.
	text := bytes.TrimSpace(bytes.Map(func(c rune) rune {
		if c > unicode.MaxASCII || unicode.IsControl(c) {
			return ' '
		}
		return c
	}, message))
	read := readXML
	if bytes.HasPrefix(text, []byte("{")) {
		read = readJSON
		if !json.Valid(text) {
			text = bytes.ReplaceAll(text, []byte(` \`), []byte("  ")) // the second byte of a GBK character may be a backslash
		}
	}
	a, ours := read(text)
	if !ours {
		return signal.Signal{}, Foreign
	}
	return a.signal()
}

func readXML(text []byte) (a alert, ours bool) {
	at := xmlRoot.FindIndex(text)
	if at == nil {
		return a, xmlSpace.Match(text)
	}
	d := xml.NewDecoder(bytes.NewReader(text[at[0]:]))
	d.Strict = false // cameras do not escape &
	_ = d.Decode(&a) // the elements before a mistake or a cut still count
	return a, true
}

// readJSON does not take eventType alone for a camera's: other programs use that name, and their alarms must be raised.
func readJSON(text []byte) (a alert, ours bool) {
	var fields map[string]any
	if json.NewDecoder(bytes.NewReader(text)).Decode(&fields) != nil {
		return a, jsonKey.Match(text)
	}
	inner, wrapped := fields["EventNotificationAlert"].(map[string]any)
	if wrapped {
		fields = inner
	}
	field := func(name string) string {
		if n, is := fields[name].(float64); is {
			return strconv.FormatFloat(n, 'f', -1, 64)
		}
		s, _ := fields[name].(string)
		return s
	}
	a = alert{Type: field("eventType"), State: field("eventState"), Port: field("inputIOPortID"), NetworkPort: field("dynInputIOPortID")}
	return a, wrapped || field("activePostCount") != "" || a.Type != "" && a.State != ""
}

// signal gives Once, not On: many firmwares repeat active while it lasts, and never send inactive.
func (a alert) signal() (signal.Signal, Kind) {
	event, state := strings.ToLower(strings.TrimSpace(a.Type)), strings.ToLower(strings.TrimSpace(a.State))
	switch {
	case event == "heartbeat":
		return signal.Signal{}, Understood
	case event == "" || state == "":
		return signal.Signal{}, Unreadable
	case state != "active":
		return signal.Signal{}, Understood
	case event == "io":
		return signal.Signal{Alarm: signal.Once, Noticed: "摄像机的报警输入" + a.port() + "被触发"}, Understood
	case event == "shelteralarm" || event == "tamperdetection": // both mean that the lens is covered
		return signal.Signal{Tamper: signal.Once}, Understood
	}
	return signal.Signal{}, OtherEvent
}

// port names the alarm input. At a recorder, input 1 of one camera is not input 1 of the next.
func (a alert) port() string {
	var numbers []string
	for _, text := range []string{a.Port, a.NetworkPort} {
		if n, err := strconv.ParseUint(strings.TrimSpace(text), 10, 16); err == nil {
			numbers = append(numbers, strconv.FormatUint(n, 10))
		}
	}
	if len(numbers) == 0 {
		return ""
	}
	return " " + strings.Join(numbers, "/") + " "
}
