package month

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/token"

	"hivemesh/node/textfile"
)

// Script is a file of configs/scenarios with a month.
type Script struct {
	Title     string              `yaml:"title"`
	Note      string              `yaml:"note"` // says what is fictitious
	Days      int                 `yaml:"days"`
	Areas     map[string][]string `yaml:"areas"` // grids, by the name that the cast uses
	Cast      map[string][]Player `yaml:"cast"`  // people, by the part that they can take
	Tails     map[string][]Step   `yaml:"tails"` // endings that courses share
	Courses   map[string]*Course  `yaml:"courses"`
	Incidents []Incident          `yaml:"matters"`
}

// Player is a person who can take a part: "person@station area", or "kiosk@station area". Without an area he takes it
// everywhere.
type Player struct {
	Person, Station string
	Area            string // key of Script.Areas; empty: everywhere

	token *token.Token
}

// Kiosk is the Person of a Player that is a station's kiosk.
const Kiosk = "kiosk"

// Course says what happens in incidents of one sort.
type Course struct {
	Of      string `yaml:"of"`      // category
	Say     string `yaml:"say"`     // description
	By      string `yaml:"by"`      // part that reports it
	Source  string `yaml:"source"`  // how it was reported, as in POST /v1/alerts
	Called  bool   `yaml:"called"`  // the emergency number 110 was called
	Steps   []Step `yaml:"steps"`   // after the report
	Ends    string `yaml:"ends"`    // status at the end of the month
	Because string `yaml:"because"` // why it is still open then
	Overdue int    `yaml:"overdue"` // how often a station puts it under supervision by its own rule
}

// Step is one action in a course, or the name of a tail whose steps follow here.
type Step struct {
	Go      string         // name of a tail
	After   time.Duration  // time since the previous step
	On      *schedule      // instead of After: a time of day, counted from the day of the previous step
	By      string         // part; a digit at the end makes it another person
	Do      string         // kind of event
	Refused string         // code of the expected refusal; empty: it must be accepted
	Overdue bool           // answers a supervision by a station's own rule
	Body    map[string]any // fields of the event

	token *token.Token
}

// Incident is one row: "day HH:MM course grid words".
type Incident struct {
	Day         int // from 1
	At          time.Duration
	Course      string
	Pace        float64 // factor for the delays of the course
	Grid        string
	Name        string // label for duplicates below; usually empty
	DuplicateOf string // Name of the incident above that this is a duplicate of; usually empty
	Words       string

	token *token.Token
}

// Load parses a script strictly. Unknown keys, parts, courses and kinds, and times that go backwards, are errors that show
// their line.
func Load(b []byte) (*Script, error) {
	var s Script
	if err := textfile.YAML(b, &s); err != nil {
		return nil, err
	}
	if err := s.check(); err != nil {
		return nil, errors.New(yaml.FormatError(err, false, true))
	}
	return &s, nil
}

// IsScript reports whether a scenario file holds a month.
func IsScript(b []byte) bool { return bytes.Contains(b, []byte("\nmatters:")) }

// errorAt is an error at a place in the file.
func errorAt(at *token.Token, format string, a ...any) error {
	return &yaml.SyntaxError{Message: fmt.Sprintf(format, a...), Token: at}
}

// UnmarshalYAML reads "person@station area".
func (p *Player) UnmarshalYAML(n ast.Node) error {
	p.token = n.GetToken()
	who, area, _ := strings.Cut(p.token.Value, " ")
	person, station, ok := strings.Cut(who, "@")
	if !ok || person == "" || station == "" {
		return errorAt(p.token, "%q is not person@station, with or without an area behind it", p.token.Value)
	}
	p.Person, p.Station, p.Area = person, station, strings.TrimSpace(area)
	return nil
}

// UnmarshalYAML reads a step: its own keys, and all others as fields of the event.
func (st *Step) UnmarshalYAML(n ast.Node) error {
	st.token = n.GetToken()
	m, ok := n.(*ast.MappingNode)
	if !ok {
		return errorAt(st.token, "a step is {after: 2m, by: desk, do: registered} with the fields of the event, or {go: a tail}")
	}
	st.Body = map[string]any{}
	for _, v := range m.Values {
		key, at := v.Key.GetToken().Value, v.Value.GetToken()
		st.token = v.Key.GetToken()
		var err error
		switch key {
		case "go":
			st.Go = at.Value
		case "after":
			st.After, err = textfile.Duration(at.Value, false)
		case "on":
			st.On, err = parseSchedule(at.Value)
		case "by":
			st.By = at.Value
		case "do":
			st.Do = at.Value
		case "refused":
			st.Refused = at.Value
		case "overdue":
			st.Overdue = at.Value == "true"
		default:
			var field any
			err = yaml.NodeToValue(v.Value, &field)
			st.Body[key] = field
		}
		if err != nil {
			return errorAt(at, "%s: %v", key, err)
		}
	}
	return nil
}

// UnmarshalYAML reads a row.
func (m *Incident) UnmarshalYAML(n ast.Node) error {
	m.token = n.GetToken()
	bad := func(what string) error {
		return errorAt(m.token, "%s; an incident is: day HH:MM course grid words", what)
	}
	f := strings.Fields(m.token.Value)
	if len(f) < 5 {
		return bad("something is missing")
	}
	if _, err := fmt.Sscanf(f[0], "%d", &m.Day); err != nil {
		return bad("no day")
	}
	at, err := clock(f[1])
	if err != nil {
		return bad(err.Error())
	}
	m.At, m.Grid, m.Pace = at, f[3], 1
	course, pace, paced := strings.Cut(f[2], "*")
	m.Course = course
	if _, err := fmt.Sscanf(pace, "%g", &m.Pace); paced && (err != nil || m.Pace <= 0) {
		return bad("the pace " + pace + " is no number above 0")
	}
	rest := f[4:]
	if name, ok := strings.CutPrefix(rest[0], "="); ok {
		m.Name, rest = name, rest[1:]
	} else if name, ok := strings.CutPrefix(rest[0], "^"); ok {
		m.DuplicateOf, rest = name, rest[1:]
	}
	if len(rest) == 0 {
		return bad("there are no words")
	}
	m.Words = strings.Join(rest, " ")
	return nil
}

// Since returns when the incident is reported, counted from the beginning of the month.
func (m Incident) Since() time.Duration { return time.Duration(m.Day-1)*day + m.At }

// Line returns the incident's line in the file.
func (m Incident) Line() int { return m.token.Position.Line }

// Untimed returns the script for a county whose clocks are not the month's: nothing becomes overdue there, so the steps that
// answer a supervision are left out. The incidents end the same.
func (s *Script) Untimed() *Script {
	without := func(list []Step) []Step {
		return slices.DeleteFunc(slices.Clone(list), func(st Step) bool { return st.Overdue })
	}
	out := *s
	out.Tails, out.Courses = map[string][]Step{}, map[string]*Course{}
	for name, list := range s.Tails {
		out.Tails[name] = without(list)
	}
	for name, c := range s.Courses {
		quiet := *c
		quiet.Steps, quiet.Overdue = without(c.Steps), 0
		out.Courses[name] = &quiet
	}
	return &out
}

// OnePerCourse returns the script with the first incident of each course only.
func (s *Script) OnePerCourse() *Script {
	out, seen := *s, map[string]bool{}
	out.Incidents = slices.DeleteFunc(slices.Clone(s.Incidents), func(m Incident) bool {
		again := seen[m.Course]
		seen[m.Course] = true
		return again
	})
	return &out
}

func (s *Script) check() error {
	if s.Title == "" || s.Days < 1 || len(s.Incidents) == 0 {
		return errors.New("title, days and matters must be given")
	}
	for part, players := range s.Cast {
		for _, p := range players {
			if _, ok := s.Areas[p.Area]; p.Area != "" && !ok {
				return errorAt(p.token, "%s: there is no area %q", part, p.Area)
			}
		}
	}
	for k := range s.Incidents {
		if err := s.checkMatter(k); err != nil {
			return err
		}
	}
	return s.checkCourses()
}

// original returns the incident above k that k duplicates; -1: there is none of that name and category.
func (s *Script) original(k int) int {
	m := s.Incidents[k]
	return slices.IndexFunc(s.Incidents[:k], func(o Incident) bool {
		return o.Name != "" && o.Name == m.DuplicateOf && s.Courses[o.Course].Of == s.Courses[m.Course].Of
	})
}

// duplicateOf returns the incident that duplicates k; -1: there is none.
func (s *Script) duplicateOf(k int) int {
	name := s.Incidents[k].Name
	return slices.IndexFunc(s.Incidents, func(o Incident) bool { return name != "" && o.DuplicateOf == name })
}

func (s *Script) checkMatter(k int) error {
	m := &s.Incidents[k]
	switch c := s.Courses[m.Course]; {
	case c == nil:
		return errorAt(m.token, "there is no course %q", m.Course)
	case m.Day < 1 || m.Day > s.Days:
		return errorAt(m.token, "day %d is not one of the %d", m.Day, s.Days)
	case k > 0 && m.Since() < s.Incidents[k-1].Since():
		return errorAt(m.token, "it is earlier than the incident before it")
	case !slices.ContainsFunc(slices.Collect(values(s.Areas)), func(grids []string) bool { return slices.Contains(grids, m.Grid) }):
		return errorAt(m.token, "no area has the grid %q", m.Grid)
	case m.DuplicateOf != "" && s.original(k) >= 0 && s.duplicateOf(s.original(k)) != k:
		return errorAt(m.token, "=%s has a duplicate already", m.DuplicateOf)
	case m.DuplicateOf != "" && s.original(k) < 0:
		return errorAt(m.token, "no incident of %s above is called =%s", c.Of, m.DuplicateOf)
	}
	_, err := s.Actions(k)
	return err
}
