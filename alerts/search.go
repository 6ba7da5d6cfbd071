package alerts

import "time"

// Search selects incidents from history. Empty fields do not restrict it.
type Search struct {
	Span
	Figure Figure // only the incidents behind this figure of the span's report
	Tally  string // with FigureTally: its id
	Status Status
	Grid   string
	Lacks  Dimension // ByTownship or ByVillage: only incidents for which that is unknown
	Drill  *bool
	Text   string     // all of its words must occur in the incident's texts
	After  PageCursor // last result of the previous page; zero: first page
	Limit  int
}

// Figure names a number of a report, so that a search can list the incidents behind it.
type Figure string

// The main figures that have a list. GET /v1/history documents all of them.
const (
	FigureAll       Figure = "matters"
	FigureOpen      Figure = "open"
	FigureResolved  Figure = "resolved"
	FigureVoid      Figure = "void"
	FigureCancelled Figure = "cancelled"
	FigureReopened  Figure = "reopened"
	FigureMerged    Figure = "duplicates"
	FigureAnswered  Figure = "answered"  // those whose time to an answer was measured
	FigureRated     Figure = "rated"     // those with a verdict that has an opinion
	FigureSatisfied Figure = "satisfied" // those with a satisfied verdict
	FigureTally     Figure = "tally"
)

// PageCursor is the position of a result; the newest come first.
type PageCursor struct {
	Raised int64 // Unix milliseconds
	ID     IncidentID
	Cell   CellID
}

// FoundIncident is a search result with the beginning of its text.
type FoundIncident struct {
	IncidentSummary
	Excerpt string
}

// EventSummary is one recorded event of a search result, without the person who made it.
type EventSummary struct {
	Cell    CellID
	Index   uint64
	Kind    Kind
	Verdict Code
	Station StationID
	At      time.Time // the leader's time
	NotSeen bool      // a clue that says: not here
}

// Cursor returns the position of f among the results.
func (f *FoundIncident) Cursor() PageCursor { return PageCursor{f.Raised.UnixMilli(), f.ID, f.Cell} }

// ChinaTime is the county's time zone. A fixed offset needs no time zone database.
var ChinaTime = time.FixedZone("UTC+8", 8*60*60)
