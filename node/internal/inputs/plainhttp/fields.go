package plainhttp

import (
	"bytes"
	"encoding/json"
	"encoding/xml"
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// A message in a format of the sender's own becomes words for the desk, field by field. Otherwise a fire panel's second zone
// would look like a repeat of its first.

// maxField limits the characters of one field, so that a picture in it does not push out the others.
const maxField = 500

// credential matches the names of fields that nobody at the desk may read.
var credential = regexp.MustCompile(`(?i)token|secret|passw|pwd|auth|nonce|signature|^(sign?|pass|key)$|(api|app|access|private)[_-]?key`)

// envelope matches the names of fields that are about the message, and differ in each repeat of it.
var envelope = regexp.MustCompile(`(?i)^(ts|time|timestamp|datetime|seq|sequence|counter|uptime|rssi|snr|(msg|message|request|trace)_?id)$`)

// addField adds one field. name may be empty.
func (m *message) addField(name, value string) {
	if value = printable(value); value == "" || credential.MatchString(name) || envelope.MatchString(name) {
		return
	}
	if name, _ = decode([]byte(name)); name != "" {
		value = printable(name) + "=" + value
	}
	if all := []rune(value); len(all) > maxField {
		value, m.dropped.Text = string(all[:maxField]), true
	}
	m.fields = append(m.fields, value)
}

// addJSON adds the values in valid JSON, each under its innermost name.
func (m *message) addJSON(name string, valid []byte) {
	var value any
	d := json.NewDecoder(bytes.NewReader(valid))
	d.UseNumber()
	_ = d.Decode(&value)
	m.addValue(name, value)
}

func (m *message) addValue(name string, value any) {
	if credential.MatchString(name) {
		return
	}
	switch v := value.(type) {
	case nil:
	case map[string]any:
		for _, inner := range slices.Sorted(maps.Keys(v)) {
			m.addValue(inner, v[inner])
		}
	case []any:
		for _, one := range v {
			m.addValue(name, one)
		}
	default:
		m.addField(name, fmt.Sprint(v))
	}
}

// addXML adds the attributes and texts of a document, and reports whether it has found any.
func (m *message) addXML(text string) bool {
	d, element := xml.NewDecoder(strings.NewReader(text)), ""
	d.Strict = false
	d.CharsetReader = func(_ string, r io.Reader) (io.Reader, error) { return r, nil } // it is decoded already
	for {
		token, err := d.Token()
		if err != nil {
			m.dropped.Text = m.dropped.Text || err != io.EOF && len(m.fields) > 0
			return len(m.fields) > 0
		}
		switch t := token.(type) {
		case xml.StartElement:
			element = t.Name.Local
			for _, a := range t.Attr {
				if a.Name.Local != "xmlns" && a.Name.Space != "xmlns" {
					m.addField(a.Name.Local, a.Value)
				}
			}
		case xml.CharData:
			m.addField(element, string(t))
		}
	}
}
