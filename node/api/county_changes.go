package api

import "hivemesh/alerts"

// ChangeSubject is what a change of the county is about.
type ChangeSubject string

// The subjects of changes.
const (
	ChangeOfPeople    ChangeSubject = "people"
	ChangeOfStations  ChangeSubject = "stations"
	ChangeOfRules     ChangeSubject = "rules"
	ChangeOfTerritory ChangeSubject = "territory"
	ChangeOfMap       ChangeSubject = "map"
	ChangeOfOther     ChangeSubject = "other" // cells, loudspeakers' phrases, the words of lists
)

// CountyChange is one entry of the history of changes.
type CountyChange struct {
	Index   uint64          `json:"index" doc:"of its last entry in the home cell's record"`
	At      alerts.Stamp    `json:"at" doc:"by the leader's clock"`
	By      alerts.PersonID `json:"by,omitempty" doc:"absent: a station did it by itself"`
	ByName  string          `json:"by_name,omitempty" doc:"absent if the person was deleted"`
	Subject ChangeSubject   `json:"subject" enum:"people,stations,rules,territory,map,other"`
	What    []alerts.Text   `json:"what"`
	Undo    bool            `json:"undo,omitempty" doc:"it is the version in force, and can be taken back"`
	Back    bool            `json:"back,omitempty" doc:"it is itself a step back"`
}

// CountyChanges is the answer of GET /v1/changes.
type CountyChanges struct {
	Changes []CountyChange `json:"changes" doc:"the latest first"`
	Next    uint64         `json:"next,omitempty" doc:"before for the next page; absent: there is none"`
}

// WaitingChange is a change that was made at this station and is not in the county's record yet.
type WaitingChange struct {
	Event   alerts.Hash `json:"event"`
	What    alerts.Text `json:"what" doc:"the thing that it changes"`
	Seconds int         `json:"seconds" doc:"how long it has waited"`
}

// WaitingChanges is the answer of GET /v1/changes/waiting.
type WaitingChanges struct {
	Changes []WaitingChange `json:"changes" doc:"the oldest first"`
}

// UndoPreview is what taking a change back would do.
type UndoPreview struct {
	What    []alerts.Text `json:"what"`
	Losses  []Loss        `json:"losses"`
	Confirm string        `json:"confirm,omitempty" doc:"send it to accept these losses; absent: there are none"`
}

// UndoRequest is the body of POST /v1/changes/{index}/undo.
type UndoRequest struct {
	ID      string `json:"id,omitempty" maxLength:"48" doc:"client-generated id"`
	Confirm string `json:"confirm,omitempty" maxLength:"64" doc:"accepts what the step takes away: confirm of the answer that listed it"`
}
