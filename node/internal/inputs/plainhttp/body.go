package plainhttp

import (
	"bytes"
	"cmp"
	"encoding/json"
	"io"
	"maps"
	"mime"
	"mime/multipart"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"hivemesh/node/api"
	"hivemesh/node/internal/inputs/alertmanager"
	"hivemesh/node/internal/inputs/hikvision"
	"hivemesh/node/internal/inputs/signal"
	"hivemesh/node/textfile"
)

// maxText limits the bytes of a body that are understood, unless it is multipart: several times the longest note.
const maxText = hikvision.MaxMessage

// isForm tells a form from a sentence or a document that has an equals sign.
var isForm = regexp.MustCompile(`^[\w.%&\[\]-]+=`)

// message is what the body of a POST says.
type message struct {
	signal.Signal
	camera  bool
	ignored string // why it raises nothing, if that is counted
	dropped api.Dropped
	fields  []string // what it says in a format of its own, as name=value
	group   alertmanager.Group
}

func alarm() message { return message{Signal: signal.Signal{Alarm: signal.Once}} }

func allClear() message { return message{ignored: "all_clear"} }

func fromCamera(s signal.Signal, is hikvision.Kind) message {
	m := message{Signal: s, camera: true}
	m.Usable = signal.On
	switch is {
	case hikvision.OtherEvent:
		m.ignored = "other_event"
	case hikvision.Unreadable, hikvision.Foreign:
		m.ignored, m.Usable, m.dropped.Text = "unreadable", signal.Off, true
	}
	return m
}

// alsoDropped adds what the message has lost to what the station dropped. It returns nil for nothing.
func (m message) alsoDropped(d *api.Dropped) *api.Dropped {
	all := *cmp.Or(d, &api.Dropped{})
	all.Position, all.Text = all.Position || m.dropped.Position, all.Text || m.dropped.Text
	if all == (api.Dropped{}) {
		return nil
	}
	return &all
}

// read goes by the content more than by its declared type, which small devices and `curl -d` get wrong. It fails only for a
// document that did not arrive whole: that may have been a camera's heartbeat.
func read(w http.ResponseWriter, r *http.Request) (message, error) {
	m, err := readBody(w, r)
	switch {
	case err != nil || m.camera:
		return m, err
	case m.group.Resolved():
		return allClear(), nil
	}
	query, _ := url.ParseQuery(r.URL.RawQuery) // it returns the fields that are valid
	m.readForm(query)
	if words := m.group.Words(); words != "" && m.ID == "" { // the other fields are Alertmanager's own
		m.fields, m.Foreign = []string{printable(words)}, false
	} else if len(m.fields) > 0 && m.Note == "" && m.ID == "" {
		m.Foreign = true
	}
	m.Note = strings.TrimSpace(m.Note + " " + strings.Join(m.fields, " "))
	return m, nil
}

func readBody(w http.ResponseWriter, r *http.Request) (message, error) {
	kind, params, _ := mime.ParseMediaType(r.Header.Get("Content-Type"))
	inParts := strings.HasPrefix(kind, "multipart/") && r.ContentLength != 0
	if inParts && params["boundary"] != "" {
		allowBody(w, picturesTime)
		return readParts(multipart.NewReader(io.LimitReader(r.Body, MaxBody), params["boundary"])), nil
	}
	body, err := io.ReadAll(io.LimitReader(r.Body, maxText+1))
	s, is := hikvision.Parse(body)
	camera := is != hikvision.Foreign
	document := inParts || strings.HasSuffix(kind, "xml") || strings.HasSuffix(kind, "json")
	switch {
	case err != nil && (camera || document) && s == (signal.Signal{}) && !json.Valid(body):
		return message{}, api.NewProblem(http.StatusRequestTimeout, "too_slow", "the body did not arrive whole, and nothing was raised",
			"send it again, within 5 seconds and with the right Content-Length").InChinese("内容没有传完，没有发出报警。请再发一次")
	case camera || inParts:
		return fromCamera(s, is), nil
	}
	m := alarm()
	if err != nil || len(body) > maxText {
		m.dropped.Text = true
		if !json.Valid(body) {
			body = wholeCharacters(body)
		}
	}
	m.readText(kind, body)
	return m, nil
}

// wholeCharacters takes off the end of a cut body what keeps it from being read.
func wholeCharacters(body []byte) []byte {
	for cut := range min(utf8.UTFMax, len(body)) {
		if utf8.Valid(body[:len(body)-cut]) {
			return body[:len(body)-cut]
		}
	}
	return body[:bytes.LastIndexByte(body, ',')+1] // in no encoding is that the middle of a character
}

func readParts(parts *multipart.Reader) message {
	s, is, form := hikvision.ReadParts(parts)
	if is != hikvision.Foreign {
		return fromCamera(s, is)
	}
	m := alarm()
	m.readForm(form)
	return m
}

// readText takes the details of a JSON object or the note of a form, and all else that a body says as words for the desk.
func (m *message) readText(kind string, body []byte) {
	text, readable := decode(body)
	switch text = strings.TrimSpace(text); {
	case text == "":
	case strings.HasPrefix(text, "{"):
		m.readObject(text)
		m.group = alertmanager.Parse(text)
	case kind == "application/x-www-form-urlencoded" && isForm.MatchString(text):
		form, err := url.ParseQuery(text) // it returns the fields that are valid
		m.dropped.Text = m.dropped.Text || err != nil
		m.readForm(form)
	case !readable:
		m.dropped.Text = true
	case json.Valid([]byte(text)):
		m.addJSON("", []byte(text))
	case strings.HasPrefix(text, "<") && m.addXML(text):
	default:
		m.Note, m.Foreign = printable(text), true
	}
}

// readForm takes no id for an alert's: devices put their own number there, and would raise only once in their life.
func (m *message) readForm(form url.Values) {
	for _, name := range slices.Sorted(maps.Keys(form)) {
		for _, value := range form[name] {
			switch text, readable := decode([]byte(value)); {
			case !readable:
				m.dropped.Text = true
			case name == "note":
				m.Note = strings.TrimSpace(m.Note + " " + printable(text))
			default:
				m.addField(name, text)
			}
		}
	}
}

// decode converts from UTF-8, GBK or UTF-16. If b is none of these, it returns b unchanged, and false.
func decode(b []byte) (string, bool) {
	text, err := textfile.Decode(b)
	if err != nil {
		return string(b), false
	}
	return text, true
}
