// Package accessline is a line of the log of access, for the parts that cause one; package accesslog keeps them.
//
// A line holds ids and fixed words. It never holds what somebody typed, nor anything about an incident.
package accessline

import (
	"context"
	"time"

	"hivemesh/alerts"
)

// Kind groups lines. It is the MSGID in syslog.
type Kind string

// The kinds of line.
const (
	SignIn      Kind = "sign_in"
	SignOut     Kind = "sign_out"
	Enrolment   Kind = "enrolment"
	Credentials Kind = "credentials"
	Invitation  Kind = "invitation"
	Export      Kind = "export"
	Rights      Kind = "rights"
	Settings    Kind = "settings"
	Command     Kind = "command" // run on the station's machine
	Log         Kind = "log"     // about the log itself
)

// OK is the result of what succeeded.
const OK = "ok"

// CodeAsked is the result of a right password that still needs its second factor. It is a step of every such sign-in, and the
// only trace of a stolen password.
const CodeAsked = "code_asked"

// Line is one line of the log.
type Line struct {
	N      uint64    `json:"n" doc:"counts the lines of one station"`
	At     time.Time `json:"at"`
	Kind   Kind      `json:"kind" enum:"sign_in,sign_out,enrolment,credentials,invitation,export,rights,settings,command,log"`
	What   string    `json:"what,omitempty" doc:"the way of signing in, the change, the command, or the id of the API's operation"`
	Result string    `json:"result" doc:"ok, code_asked after a right password, or the code of the problem"`

	Who    alerts.PersonID    `json:"who,omitempty" doc:"who acted, or whose login was tried"`
	From   string             `json:"from,omitempty" doc:"the client's address; of IPv6, its /64 network; or the id of the village's box that passed the line on"`
	Whom   alerts.PersonID    `json:"whom,omitempty" doc:"the member of the staff whom it concerns, or whoever was invited"`
	Public int                `json:"public,omitempty" doc:"how many people of the public side it concerns; they are not named"`
	Homes  []alerts.StationID `json:"homes,omitempty" doc:"where these people belonged then, which decides who may read the line"`
	Gained []alerts.Role      `json:"gained,omitempty"`
	Lost   []alerts.Role      `json:"lost,omitempty"`

	Numbers int `json:"numbers,omitempty" doc:"how many telephone numbers an answer gave"`

	Times int       `json:"times,omitempty" doc:"the line stands for this many that were not written singly"`
	Since time.Time `json:"since,omitzero" doc:"when the first of them happened, the command ran, or it happened at the box"`
}

// Failed reports whether the line is about a failure.
func (l Line) Failed() bool { return l.Result != OK && l.Result != CodeAsked }

// Passes reports whether a village's box passes the line to a post or centre.
func (l Line) Passes() bool {
	return l.Result == OK && (l.Kind == Invitation || l.Kind == Enrolment || l.Kind == Export)
}

// Passed is a box's request to a post or centre, and without lines the answer.
type Passed struct {
	Lines []Line `json:"access_lines,omitempty"`
	Taken bool   `json:"taken,omitempty"`
}

// Query selects lines of one station.
type Query struct {
	From, To time.Time // To is not included; zero: no limit
	Before   uint64    // only lower numbers; 0: all
	Limit    int
	Match    func(Line) bool
}

// Found is the answer to a Query.
type Found struct {
	Lines   []Line `json:"lines"`             // the latest first
	Damaged bool   `json:"damaged,omitempty"` // some lines could not be read, or are not written yet
}

type writerKey struct{}

// With returns the context of a request whose lines go to write, which adds who asks, and from where.
func With(ctx context.Context, write func(Line)) context.Context {
	return context.WithValue(ctx, writerKey{}, write)
}

// Note writes lines for the request of ctx, if there is one. It never blocks. An empty result means OK.
func Note(ctx context.Context, lines ...Line) {
	if write, ok := ctx.Value(writerKey{}).(func(Line)); ok {
		for _, l := range lines {
			write(l)
		}
	}
}
