package api

import (
	"errors"
	"time"

	"hivemesh/alerts"
)

// IncidentDetail is an incident with what only this request returns.
type IncidentDetail struct {
	alerts.Shown
	Receipts     []WaveReceipts       `json:"receipts,omitempty" doc:"for every wave; for those who work the incident, and whoever raised it"`
	Kept         *Kept                `json:"kept,omitempty" doc:"how your own alert is stored now"`
	LedTo        []RelatedIncident    `json:"led_to,omitempty" doc:"incidents found while working on this one; for those who work it"`
	OpenHere     []alerts.Shown       `json:"open_here,omitempty" doc:"for an auxiliary officer on his round: the open small matters of its village"`
	GoesOn       *MergedStatus        `json:"goes_on,omitempty" doc:"for the reporter: state of the incident that this one was merged into"`
	Jurisdiction *alerts.Jurisdiction `json:"jurisdiction,omitempty" doc:"who is responsible for the place; for those who work the incident"`
}

// MaxPages bounds the pages in one PagesResponse.
const MaxPages = 50

// PagesResponse has pages of an incident's timeline or thread.
type PagesResponse struct {
	Pages []alerts.ShownPage `json:"pages" doc:"the oldest first; fewer than asked for where the list ends"`
}

// RelatedIncident is an incident that was found while another was worked on.
type RelatedIncident struct {
	Incident alerts.IncidentID `json:"incident"`
	Number   string            `json:"number"`
	Category string            `json:"category"`
	Status   alerts.Status     `json:"status"`
}

// Read is one reading, as recorded.
type Read struct {
	alerts.EntryRead
	By      alerts.PersonID
	Station alerts.StationID // where
	At      time.Time
	Listed  []alerts.IncidentID // with ReadListed
}

// ReadView is one reading as the API shows it.
type ReadView struct {
	At       alerts.Stamp      `json:"at"`
	By       alerts.PersonID   `json:"by"`
	Name     string            `json:"name,omitempty" doc:"the reader's, if you may know it"`
	Roles    []alerts.Role     `json:"roles,omitempty" doc:"the reader's now"`
	Station  alerts.StationID  `json:"station" doc:"where it was read"`
	Why      alerts.ReadReason `json:"why" enum:"handling,check,audit,requested,alarm,sent,maintain,unstated,listed,warning"`
	Incident alerts.IncidentID `json:"incident,omitempty"`
	Number   string            `json:"number,omitempty" doc:"what people call the incident by"`
	Person   alerts.PersonID   `json:"person,omitempty" doc:"whose entry; without incident, person and listed it was the list of reads"`
	Of       string            `json:"person_name,omitempty"`
	Listed   []ListedIncident  `json:"listed,omitempty" doc:"with why: listed"`
}

// ListedIncident is a sealed incident that stood in a list.
type ListedIncident struct {
	Incident alerts.IncidentID `json:"incident"`
	Number   string            `json:"number" doc:"what people call it by"`
}

// ErrNoHistory says that history is not available yet. Everything else works.
var ErrNoHistory = errors.New("this station is still building its history from the record")

// MergedStatus is the state of the incident that another one was merged into, for the latter's reporter.
type MergedStatus struct {
	Status alerts.Status `json:"status"`
	Rated  bool          `json:"rated,omitempty" doc:"the reporter's verdict has been given"`

	RatedBefore alerts.Satisfaction `json:"rated_before,omitempty" doc:"as in mine"`

	Departments []alerts.ShownReferral   `json:"departments,omitempty" doc:"the departments that deal with it"`
	Appointment *alerts.ShownAppointment `json:"appointment,omitempty" doc:"the one that counts for this reporter"`
	Proposal    *alerts.ShownProposal    `json:"proposal,omitempty"`
	Progress    *alerts.ShownProgress    `json:"progress,omitempty"`

	Outcome     string                   `json:"outcome,omitempty" doc:"of an alarm: a resolution code that the public may know, or found"`
	EndRequests []alerts.ShownEndRequest `json:"end_requests,omitempty" doc:"the reporter's own"`
}

// IncidentsResponse is one page of GET /v1/incidents.
type IncidentsResponse struct {
	Incidents  []alerts.Shown           `json:"incidents"`
	Cursor     map[alerts.CellID]string `json:"cursor" doc:"per cell, the cursor of this answer; pass it as after in hello"`
	More       bool                     `json:"more" doc:"there are older incidents: ask again with before"`
	Incomplete bool                     `json:"incomplete,omitempty" doc:"closed incidents are missing because the disk did not give them in time: ask again"`
}
