package api

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
)

// KeepWait is the longest that any event waits for the disk. The whole answer must take less than 500 ms.
const KeepWait = 400 * time.Millisecond

// StationInfo is one station of the county.
type StationInfo struct {
	ID       alerts.StationID   `json:"id"`
	Name     string             `json:"name"`
	Kind     alerts.StationKind `json:"kind"`
	Cell     alerts.CellID      `json:"cell"`
	Township string             `json:"township"`
	Place    *alerts.Point      `json:"place,omitempty"`
	URL      string             `json:"url"` // address of its pages and API, e.g. http://127.0.0.1:8081
	Alive    bool               `json:"alive"`
	Self     bool               `json:"self"`
	SeenAt   time.Time          `json:"seen_at"` // when its Alive state last changed
	Format   uint64             `json:"format"`  // latest data format that its program supports
	Modem    bool               `json:"modem,omitempty"`
}

// StationView is a station as GET /v1/stations returns it.
type StationView struct {
	ID       alerts.StationID   `json:"id"`
	Name     string             `json:"name"`
	Kind     alerts.StationKind `json:"kind"`
	Cell     alerts.CellID      `json:"cell"`
	Township string             `json:"township"`
	Place    *alerts.Point      `json:"place,omitempty"`
	URL      string             `json:"url" doc:"address of its pages and API"`
	Alive    bool               `json:"alive"`
	Self     bool               `json:"self"`
	SeenAt   alerts.Stamp       `json:"seen_at" doc:"when its alive state last changed"`
	Format   uint64             `json:"format,omitempty" doc:"latest data format that its program supports; a page offers what all stations support"`
	Modem    bool               `json:"modem,omitempty" doc:"it has a modem or a telephone line, and takes calls; it knows a caller if it is a post, a centre or the caller's home"`
}

// StationName is what a sign-in page shows of its station.
type StationName struct {
	ID   alerts.StationID   `json:"id"`
	Name string             `json:"name"`
	Kind alerts.StationKind `json:"kind"`
}

// CellView is a cell as the directory has it.
type CellView struct {
	Cell      alerts.CellID      `json:"cell"`
	Home      bool               `json:"home" doc:"the home cell: every station follows it, and its record holds the directory"`
	Epoch     uint64             `json:"epoch" doc:"how many times the directory changed the cell"`
	Townships []string           `json:"townships"`
	Stations  []alerts.StationID `json:"stations" doc:"stations assigned to the cell, as far as this station knows"`
	Voters    int                `json:"voters,omitempty" doc:"configured number of voters; absent: chosen by the number of stations"`
	Into      alerts.CellID      `json:"merged_into,omitempty" doc:"the cell that this one was merged into"`
	Followed  bool               `json:"followed" doc:"whether this station follows the cell's record"`
}

// TooFewStationsError refuses to create a cell while most of its stations are down: the record would be lost with the
// only station that has it.
type TooFewStationsError struct {
	Alive  []alerts.StationID // its reachable stations
	Wanted int
}

func (e *TooFewStationsError) Error() string {
	return fmt.Sprintf("only %v of the new cell's stations are reachable; %d are needed to start its record, so that it survives the loss of one",
		e.Alive, e.Wanted)
}

// OlderStationsError says that some stations run a version that does not support the change.
type OlderStationsError struct{ Stations []alerts.StationID }

func (e *OlderStationsError) Names() string {
	names := make([]string, len(e.Stations))
	for k, s := range e.Stations {
		names[k] = string(s)
	}
	slices.Sort(names)
	return strings.Join(names, ", ")
}

func (e *OlderStationsError) Error() string {
	return fmt.Sprintf("stations %v run an older version and would not apply the change: upgrade them first, or pass over those that are gone for good", e.Stations)
}

// CellsResponse is the answer of GET /v1/cells.
type CellsResponse struct {
	Cells []CellView `json:"cells"`
}

// ChangeCellRequest is the body of POST /v1/cells.
type ChangeCellRequest struct {
	ID        string             `json:"id,omitempty" maxLength:"64" doc:"client-generated id; a retry with the same id makes no second change"`
	Cell      alerts.CellID      `json:"cell" maxLength:"63" pattern:"^[a-z0-9][a-z0-9_-]*$" doc:"a new name, or a cell of GET /v1/cells"`
	Townships []string           `json:"townships,omitempty" maxItems:"400"`
	Stations  []alerts.StationID `json:"stations,omitempty" maxItems:"400"`
	Founders  []alerts.StationID `json:"founders,omitempty" maxItems:"7" doc:"stations that start the record of a new cell; absent: the most stable ones"`
	Voters    int                `json:"voters,omitempty" minimum:"0" maximum:"7"`
}

// MergeCellRequest is the body of POST /v1/cells/{cell}/merge.
type MergeCellRequest struct {
	ID   string        `json:"id,omitempty" maxLength:"64" doc:"client-generated id; a retry with the same id makes no second change"`
	Into alerts.CellID `json:"into" maxLength:"63"`
}

// StationsResponse is the answer of GET /v1/stations.
type StationsResponse struct {
	Stations []StationView `json:"stations"`
	Planned  []StationView `json:"planned,omitempty" doc:"villages and stations that have no box yet; they can be people's homes"`

	Replaced map[alerts.StationID]alerts.StationID `json:"replaced,omitempty" doc:"for the id of each replaced box, the box that its place has now"`
}
