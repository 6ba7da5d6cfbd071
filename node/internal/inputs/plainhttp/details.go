package plainhttp

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"hivemesh/alerts"
	"hivemesh/node/textfile"
)

// maxGrid is how many characters an event takes of a place's grid.
const maxGrid = 96

// plainID matches the ids that a path holds unchanged.
var plainID = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9_.-]{0,79}$`)

// pathID returns the id under which a program's id is raised and asked for. Applied twice, it changes nothing more.
func pathID(id string) string {
	if id == "" || plainID.MatchString(id) {
		return id
	}
	return fmt.Sprintf("sha256-%x", sha256.Sum256([]byte(id)))
}

// readObject reads member by member, so that those before a mistake or a cut still count. The rest is words for the desk.
func (m *message) readObject(text string) {
	d := json.NewDecoder(strings.NewReader(text))
	_, _ = d.Token() // the brace that text begins with
	for d.More() {
		var value json.RawMessage
		rest := strings.TrimLeft(text[d.InputOffset():], ", ")
		name, err := d.Token()
		if err != nil || d.Decode(&value) != nil {
			m.dropped.Text = true
			if !credential.MatchString(rest) {
				m.addField("", rest)
			}
			return
		}
		switch name {
		case "id":
			m.setID(value)
		case "note":
			if json.Unmarshal(value, &m.Note) != nil {
				m.addJSON("note", value)
			}
			m.Note = printable(m.Note)
		case "place":
			m.setPlace(value)
		default:
			m.Foreign = true
			m.addJSON(fmt.Sprint(name), value)
		}
	}
}

func (m *message) setID(value json.RawMessage) {
	var (
		id     string
		number json.Number
	)
	switch {
	case json.Unmarshal(value, &id) == nil:
		if !isText(id) { // decoding has made all odd bytes alike, and two alerts must not become one
			id = string(value[1 : len(value)-1])
		}
	case json.Unmarshal(value, &number) == nil:
		id = number.String()
	default:
		m.dropped.Text = true
	}
	if strings.TrimSpace(id) != "" {
		m.ID = pathID(id)
	}
}

// setPlace keeps what an event can hold of a place. A string stands for its words.
func (m *message) setPlace(value json.RawMessage) {
	var p alerts.Place
	if json.Unmarshal(value, &p.Words) != nil && json.Unmarshal(value, &p) != nil {
		var rest struct{ Grid, Words string }
		_ = json.Unmarshal(value, &rest) // it fills in what has the right type
		p, m.dropped.Position = alerts.Place{Grid: rest.Grid, Words: rest.Words}, true
	}
	if p.Point != nil && p.Point.Check() != nil || p.Radius < 0 || p.Radius > alerts.CountyRing {
		p.Point, p.Radius, m.dropped.Position = nil, 0, true
	}
	if utf8.RuneCountInString(p.Grid) > maxGrid {
		p.Grid, m.dropped.Position = "", true
	}
	if p.Words = printable(p.Words); utf8.RuneCountInString(p.Words) > alerts.MaxPlaceWords {
		p.Words, m.dropped.Text = string([]rune(p.Words)[:alerts.MaxPlaceWords]), true
	}
	if p.Point != nil || p.Grid != "" || p.Words != "" {
		m.Place = &p
	}
}

// isText reports whether s is UTF-8 in which no character was replaced.
func isText(s string) bool { return !strings.ContainsRune(s, utf8.RuneError) }

// printable replaces control characters, except line ends, and removes what cannot be seen.
func printable(s string) string {
	return strings.TrimSpace(textfile.Clean(strings.Map(func(c rune) rune {
		if unicode.IsControl(c) && c != '\n' {
			return ' '
		}
		return c
	}, s)))
}
