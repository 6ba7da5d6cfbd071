package api

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"hivemesh/alerts"
)

// Submitted is the response to a new alert or event.
type Submitted struct {
	Incident alerts.IncidentID `json:"incident"`
	Event    alerts.Hash       `json:"event"`
	Kept     Kept              `json:"kept"`
	Sent     int               `json:"sent"`  // number of stations that it was sent to so far
	Again    bool              `json:"again"` // the id was used before: no new event was made

	Dropped *Dropped `json:"dropped,omitempty" doc:"of an alert: the details that it was taken without"`
	PIN     string   `json:"pin,omitempty" doc:"of a report from a kiosk or a resident's phone: four digits that unlock it at the kiosk. Show them to the reporter only"`
}

// Dropped names the details of an alert that could not be used. The alert stands without them.
type Dropped struct {
	Position bool `json:"position,omitempty" doc:"too vague, far from the county, or in a grid that no longer exists"`
	Text     bool `json:"text,omitempty" doc:"the end of a text that was too long"`
	Answers  bool `json:"answers,omitempty" doc:"an answer that the rules do not have, or a mediator who has left"`
	Caller   bool `json:"caller,omitempty" doc:"the caller's name and number"`
}

// Kept is how an event is stored now.
type Kept struct {
	Here     bool   `json:"here"`     // on this station's disk
	Near     int    `json:"near"`     // number of other stations that confirmed it is on their disk
	Recorded bool   `json:"recorded"` // in the cell's record
	Index    uint64 `json:"index,omitempty"`

	Refused alerts.Code `json:"refused,omitempty" doc:"why it was refused, although it is recorded"`

	TextsHereOnly bool `json:"texts_here_only,omitempty" doc:"no other station has stored the texts of the event yet, whatever near and recorded say"`
}

// Safe reports whether the event and its texts are on some disk. Until then its maker sends it again.
func (k Kept) Safe() bool { return k.Here || (k.Near > 0 || k.Recorded) && !k.TextsHereOnly }

// Counts reports whether the event is recorded and was accepted.
func (k Kept) Counts() bool { return k.Recorded && k.Refused == "" }

// Called110 is the field called_110: true, or the case number that 110 gave.
type Called110 struct {
	Yes    bool
	Number string
}

// MarshalJSON writes the case number if there is one, otherwise a boolean.
func (c Called110) MarshalJSON() ([]byte, error) {
	if c.Number != "" {
		return json.Marshal(c.Number)
	}
	return json.Marshal(c.Yes)
}

// UnmarshalJSON accepts a boolean or a string.
func (c *Called110) UnmarshalJSON(b []byte) error {
	if err := json.Unmarshal(b, &c.Yes); err == nil {
		return nil
	}
	if err := json.Unmarshal(b, &c.Number); err != nil {
		return errors.New("want true, false or the case number given by 110")
	}
	c.Yes = true
	return nil
}

// Schema implements huma.SchemaProvider.
func (Called110) Schema(huma.Registry) *huma.Schema {
	length := 40
	return &huma.Schema{
		OneOf:       []*huma.Schema{{Type: huma.TypeBoolean}, {Type: huma.TypeString, MaxLength: &length}},
		Description: "whether 110 was called, or the case number it gave",
	}
}

// Refusal says why an event was refused, and in favour of which one.
type Refusal struct {
	Event    alerts.Hash
	Incident alerts.IncidentID
	Code     alerts.Code
	Lost     *alerts.Ref
	Reason   string // the rule, and what it requires
	Missing  []string
}

func (r *Refusal) Error() string { return string(r.Code) + ": " + r.Reason }

// ErrUnknownIncident says that this station does not know the incident, or not yet.
var ErrUnknownIncident = errors.New("this station knows no such incident")

// ErrLeaving says that the station is about to leave the county: new events would not reach the others.
var ErrLeaving = errors.New("this station is leaving the county and accepts nothing new")

// ErrEarlierPending refuses a change of the county that would compete with one that is not recorded yet.
var ErrEarlierPending = alerts.Mistakef("上一次更改还在等待记入县记录，所以这次的没有保存。本站可能与其他站点断开了，请等上一次的生效后再改。",
	"not saved: an earlier change of this is not recorded yet, and this station may be cut off; make the change again when that one is in force")

// ErrNotKept says that an event was neither stored nor sent. It is the only failure of a raise that is the station's
// fault.
var ErrNotKept = errors.New("the event could neither be stored here nor sent to another station")

// GridError refuses an unknown grid.
type GridError struct {
	Grid  string
	Known []string // ids of the valid grids
}

func (e *GridError) Error() string {
	return fmt.Sprintf("no grid %q; known are %s", e.Grid, strings.Join(e.Known, ", "))
}

// EventResponse is the answer of GET /v1/events/{hash}.
type EventResponse struct {
	Event alerts.Hash `json:"event"`
	Kept  Kept        `json:"kept"`
}
