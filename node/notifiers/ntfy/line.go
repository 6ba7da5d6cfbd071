package ntfy

import (
	"crypto/rand"
	"strconv"
	"strings"
)

// maxActions is how many buttons Android shows.
const maxActions = 3

// line is one event as the app reads it. An action has no "clear": that can remove a ringing notification while its
// sound goes on, with nothing left to swipe away.
type line struct {
	ID       string       `json:"id"`
	Time     int64        `json:"time"` // Unix seconds
	Event    string       `json:"event"`
	Topic    string       `json:"topic"`
	Title    string       `json:"title,omitempty"`
	Message  *string      `json:"message,omitempty"` // the app needs it in every message, even an empty one
	Priority int          `json:"priority,omitempty"`
	Actions  []lineAction `json:"actions,omitempty"`
	Click    string       `json:"click,omitempty"`
	Sequence string       `json:"sequence_id,omitempty"`
}

type lineAction struct {
	ID     string `json:"id"`
	Action string `json:"action"`
	Label  string `json:"label"`
	URL    string `json:"url"`
	Method string `json:"method,omitempty"`
	Body   string `json:"body,omitempty"`
}

// eventLine returns an "open" or "keepalive" event.
func (s *Server) eventLine(event string, topics []topic) *line {
	names := make([]string, len(topics))
	for k, t := range topics {
		names[k] = t.name
	}
	return &line{ID: rand.Text(), Time: s.now().Unix(), Event: event, Topic: strings.Join(names, ",")}
}

// messageLine returns a message for a subscriber who connected to origin.
func messageLine(m *addressed, origin string) *line {
	l := &line{ID: m.ID, Time: m.Time.Unix(), Event: "message", Topic: m.topic, Title: m.Title, Message: &m.Text, Priority: m.Priority}
	l.Click, l.Sequence, l.Actions = m.Click, m.Sequence, make([]lineAction, min(len(m.Actions), maxActions))
	for k, a := range m.Actions[:len(l.Actions)] {
		action := lineAction{ID: m.ID + "-" + strconv.Itoa(k), Action: "view", Label: a.Label, URL: a.Path}
		if strings.HasPrefix(a.Path, "/") {
			action.URL = origin + a.Path
		}
		if !a.View {
			action.Action, action.Method, action.Body = "http", "POST", a.Body
		}
		l.Actions[k] = action
	}
	return l
}
