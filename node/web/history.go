package web

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/incident/intake"
	"hivemesh/node/web/internal/session"
)

// History searches and counts past incidents. Its methods wait briefly for the latest entries, and return ErrNoHistory
// while the index is being built.
type History interface {
	// Find returns incidents, newest first, and whether there are older ones.
	Find(context.Context, alerts.Search) (list []alerts.FoundIncident, more bool, err error)
	Report(context.Context, alerts.Span) (alerts.Report, error)
	// Steps returns one incident and its events; false if there is none.
	Steps(ctx context.Context, in alerts.IncidentID, sealed bool) (alerts.FoundIncident, []alerts.EventSummary, bool, error)
	// Reads returns who opened sealed incidents, people's entries and the list of reads, the latest first.
	Reads(ctx context.Context, from, to time.Time, most int) ([]api.Read, error)
}

// maxExport bounds the incidents in one file to what office spreadsheets open without trouble.
const maxExport = 50_000

// HistoryIncident is an incident in history. It names no person.
type HistoryIncident struct {
	ID       alerts.IncidentID `json:"id"`
	Cell     alerts.CellID     `json:"cell"`
	Number   string            `json:"number" doc:"the number on receipts"`
	Entry    uint64            `json:"entry" doc:"index of its first entry in the cell's record"`
	Category string            `json:"category"`
	Grade    alerts.Grade      `json:"grade"`
	Level    alerts.Level      `json:"level" enum:"village,township,county"`
	Status   alerts.Status     `json:"status"`
	Outcome  alerts.Status     `json:"outcome,omitempty" enum:"resolved,void,cancelled,merged" doc:"absent: still open"`
	Code     string            `json:"code,omitempty" doc:"the code with which it was resolved"`
	Station  alerts.StationID  `json:"station" doc:"the station where it was raised"`
	Source   alerts.Source     `json:"source,omitempty"`
	Grid     string            `json:"grid,omitempty"`
	Village  string            `json:"village,omitempty"`
	Township string            `json:"township,omitempty"`
	Place    string            `json:"place,omitempty" doc:"description of the place, as raised; of a sealed incident not in lists"`
	Said     string            `json:"said,omitempty" doc:"the beginning of its description"`
	Drill    bool              `json:"drill,omitempty"`
	Sealed   bool              `json:"sealed,omitempty" doc:"it is opened with a reason, which is recorded"`
	MovedTo  alerts.CellID     `json:"moved_to,omitempty"`
	Merged   alerts.IncidentID `json:"merged_into,omitempty"`
	Rounds   int               `json:"rounds,omitempty" doc:"how many times it was reopened"`
	Verdicts alerts.Verdicts   `json:"verdicts" doc:"all that were given; for whoever handled it, those of judged rounds while the latest is not judged"`

	FirstVerdicts alerts.Verdicts `json:"first_verdicts" doc:"each party's first"`
	LastVerdicts  alerts.Verdicts `json:"last_verdicts" doc:"each party's last"`

	RaisedAt     alerts.Stamp  `json:"raised_at" doc:"times are by the leader's clock, as recorded; absent: not reached"`
	AnsweredAt   *alerts.Stamp `json:"answered_at,omitempty" doc:"this to arrived_at: of the first round"`
	GradedAt     *alerts.Stamp `json:"graded_at,omitempty"`
	DispatchedAt *alerts.Stamp `json:"dispatched_at,omitempty"`
	ArrivedAt    *alerts.Stamp `json:"arrived_at,omitempty"`
	ResolvedAt   *alerts.Stamp `json:"resolved_at,omitempty" doc:"this to closed_at: of the latest round"`
	VerifiedAt   *alerts.Stamp `json:"verified_at,omitempty"`
	FollowedUpAt *alerts.Stamp `json:"followed_up_at,omitempty"`
	JudgedAt     *alerts.Stamp `json:"judged_at,omitempty"`
	ClosedAt     *alerts.Stamp `json:"closed_at,omitempty"`
}

// NewHistoryIncident converts an incident found in history for the API.
func NewHistoryIncident(f *alerts.FoundIncident) HistoryIncident {
	at := func(t time.Time) *alerts.Stamp {
		if t.IsZero() {
			return nil
		}
		s := alerts.Stamp(t)
		return &s
	}
	return HistoryIncident{
		ID: f.ID, Cell: f.Cell, Number: alerts.Number(f.ID), Entry: f.Entry, Category: f.Category, Grade: f.Grade, Level: f.Level, Status: f.Status, Outcome: f.Outcome(), Code: f.Code,
		Station: f.Station, Source: f.Source, Grid: f.Grid, Village: f.Village, Township: f.Township, Place: f.Place, Said: f.Excerpt, Drill: f.Drill, Sealed: f.Sealed,
		MovedTo: f.MigratedTo, Merged: f.MergedInto, Rounds: f.Rounds, Verdicts: f.Verdicts, FirstVerdicts: f.FirstVerdicts, LastVerdicts: f.LastVerdicts, RaisedAt: alerts.Stamp(f.Raised),
		AnsweredAt: at(f.Answered), GradedAt: at(f.Graded), DispatchedAt: at(f.Dispatched), ArrivedAt: at(f.Arrived), ResolvedAt: at(f.Resolved),
		VerifiedAt: at(f.Verified), FollowedUpAt: at(f.FollowedUp), JudgedAt: at(f.Judged), ClosedAt: at(f.Closed),
	}
}

// SpanInput selects the incidents of a search or report.
type SpanInput struct {
	From     string           `query:"from" maxLength:"40" doc:"raised on or after this day (2026-03-01, China time) or time (RFC 3339)"`
	To       string           `query:"to" maxLength:"40" doc:"raised up to this day, inclusive, or before this time"`
	Cell     alerts.CellID    `query:"cell" maxLength:"64"`
	Category string           `query:"category" maxLength:"40"`
	Grade    int              `query:"grade" minimum:"0" maximum:"4" doc:"0: all"`
	Level    string           `query:"level" enum:"village,township,county"`
	Station  alerts.StationID `query:"station" maxLength:"64" doc:"the station where it was raised"`
	Village  string           `query:"village" maxLength:"121" doc:"its name, or its township's, a space and its own, as figures name villages that share a name"`
	Township string           `query:"township" maxLength:"60"`
	Sealed   string           `query:"sealed" enum:"without" doc:"leave out sealed incidents, also those that you may see, as the monthly report does"`
}

// span checks the selection and the asker's rights.
func (s *historyServer) span(c *call, in *SpanInput) (alerts.Span, error) {
	rules := s.county.Rules()
	if err := rules.MayReadReports(c.who.Subject); err != nil {
		return alerts.Span{}, err
	}
	if _, known := rules.Categories[in.Category]; in.Category != "" && !known && !s.hadCategory(in.Category) {
		return alerts.Span{}, intake.UnknownCategory(rules, in.Category).At("query.category")
	}
	span := alerts.Span{
		Cell: in.Cell, Category: in.Category, Grade: alerts.Grade(in.Grade), Level: alerts.Level(in.Level), Station: in.Station, Village: in.Village,
		Township: in.Township, Sealed: in.Sealed == "" && rules.MayCountSealed(c.who.Subject), Scope: rules.ScopeOf(c.who.Subject),
	}
	var err error
	if span.From, err = ParseDayOrTime(in.From, 0); err != nil {
		return span, api.NewProblem(http.StatusUnprocessableEntity, "invalid", err.Error(), "give a day, such as 2026-03-01, or a time").At("query.from")
	}
	if span.To, err = ParseDayOrTime(in.To, 1); err != nil {
		return span, api.NewProblem(http.StatusUnprocessableEntity, "invalid", err.Error(), "give a day, such as 2026-03-01, or a time").At("query.to")
	}
	return span, nil
}

// hadCategory reports whether earlier rules had a category: reports still count its incidents.
func (s *historyServer) hadCategory(id string) bool {
	return slices.ContainsFunc(s.changes.FormerNames(alerts.KindRulesSet), func(c alerts.Coded) bool { return c.ID == id })
}

// ParseDayOrTime reads a time, or the beginning of the day that is later days after a given one. Empty text is the zero
// time.
func ParseDayOrTime(text string, later int) (time.Time, error) {
	if text == "" {
		return time.Time{}, nil
	}
	if day, err := time.ParseInLocation(time.DateOnly, text, alerts.ChinaTime); err == nil {
		return day.AddDate(0, 0, later), nil
	}
	t, err := time.Parse(time.RFC3339, text)
	if err != nil {
		return t, errors.New("this is neither a day nor a time")
	}
	return t, nil
}

type SearchInput struct {
	SpanInput
	Status string `query:"status" enum:"reported,registered,graded,returned,reopened,dispatched,handling,resolved,void,cancelled,merged,verified,followed_up,judged,archived" doc:"current status"`
	Grid   string `query:"grid" maxLength:"64"`
	Figure string `query:"figure" enum:"matters,valid,open,resolved,in_village,void,cancelled,reopened,duplicates,answered,unanswered,dispatched,arrived,verified,followed_up,judged,tally,tally_base,rated,satisfied,partly,unsatisfied,no_opinion,first_rated,first_satisfied,first_partly,first_unsatisfied,first_no_opinion,last_rated,last_satisfied,last_partly,last_unsatisfied,last_no_opinion" doc:"only the incidents behind this figure of /v1/reports/figures; valid: neither void nor cancelled; tally_base: the valid ones of a tally's categories, or all if it names none; from rated on: those with such a verdict"`
	Tally  string `query:"tally" maxLength:"64" doc:"with the figures tally and tally_base: its id in the rules"`
	Lacks  string `query:"lacks" enum:"township,village" doc:"only incidents for which this is unknown"`
	Drill  string `query:"drill" enum:"without,with,only" default:"without"`
	Q      string `query:"q" maxLength:"100" doc:"words to find in the description; Chinese text needs no spaces, one character is enough"`
}

func (s *historyServer) search(c *call, in *SearchInput) (alerts.Search, error) {
	span, err := s.span(c, &in.SpanInput)
	out := alerts.Search{
		Span: span, Status: alerts.Status(in.Status), Grid: in.Grid, Text: strings.TrimSpace(in.Q),
		Figure: alerts.Figure(in.Figure), Tally: in.Tally, Lacks: alerts.Dimension(in.Lacks),
	}
	if in.Drill != "with" {
		only := in.Drill == "only"
		out.Drill = &only
	}
	return out, err
}

type historyInput struct {
	SearchInput
	Limit int    `query:"limit" minimum:"1" maximum:"500" default:"100"`
	After string `query:"after" maxLength:"160" doc:"next of the previous page"`
}

type historyOutput struct {
	Body struct {
		Incidents []HistoryIncident `json:"matters" doc:"newest first"`
		Next      string            `json:"next,omitempty" doc:"there are older incidents: pass this as after"`
		Withheld  int               `json:"withheld,omitempty" doc:"incidents left out of a list by verdict, because the reader handled them and they are not judged yet"`
	}
}

func (s *historyServer) findHistory(ctx context.Context, c *call, in *historyInput) (*historyOutput, error) {
	search, err := s.search(c, &in.SearchInput)
	if err != nil {
		return nil, err
	}
	if search.After, err = parsePageToken(in.After); err != nil {
		return nil, api.NewProblem(http.StatusUnprocessableEntity, "invalid", err.Error(), "pass next of a previous answer of this station").At("query.after")
	}
	search.Limit = in.Limit
	past, err := requireHistory(s.history)
	if err != nil {
		return nil, err
	}
	list, more, err := past.Find(ctx, search)
	if err != nil {
		return nil, err
	}
	out, found := &historyOutput{}, len(list)
	if more {
		out.Body.Next = pageToken(list[found-1].Cursor())
	}
	list = s.withoutHiddenVerdicts(c.who, search.Figure, list)
	s.withoutSealedWords(c.who, list)
	out.Body.Withheld = found - len(list)
	out.Body.Incidents = []HistoryIncident{}
	for k := range list {
		out.Body.Incidents = append(out.Body.Incidents, NewHistoryIncident(&list[k]))
	}
	return out, nil
}

// withoutHiddenVerdicts applies withholdVerdicts to the list of a figure. A list by verdict loses these incidents altogether.
func (s *historyServer) withoutHiddenVerdicts(who *session.Principal, figure alerts.Figure, list []alerts.FoundIncident) []alerts.FoundIncident {
	verdict := strings.TrimPrefix(strings.TrimPrefix(string(figure), "first_"), "last_")
	byVerdict := verdict == string(alerts.FigureRated) || alerts.Satisfaction(verdict).Valid()
	kept := list[:0]
	for k := range list {
		if !s.withholdVerdicts(who, &list[k]) || !byVerdict {
			kept = append(kept, list[k])
		}
	}
	return kept
}

// withholdVerdicts keeps an incident's verdicts from its handlers until it is judged, as live screens do.
func (s *historyServer) withholdVerdicts(who *session.Principal, f *alerts.FoundIncident) bool {
	if f.Verdicts == (alerts.Verdicts{}) || !f.Judged.IsZero() {
		return false
	}
	i, ok := s.incidents.Incident(f.ID)
	return ok && f.WithholdVerdicts(i, who.Person)
}

// withoutSealedWords removes the texts and addresses of sealed incidents from a list: they are shown to who opens one. Both are
// recorded, since who searches for a word learns where it stands.
func (s *historyServer) withoutSealedWords(who *session.Principal, list []alerts.FoundIncident) {
	var listed []alerts.IncidentID
	for k := range list {
		if f := &list[k]; f.Sealed && !f.Drill {
			f.Excerpt, f.Place = "", ""
			listed = append(listed, f.ID)
		}
	}
	s.readLog.NoteListed(who.Person, listed...)
}

// HistoryStep is one event of an incident. Its actor is recorded, but not part of history.
type HistoryStep struct {
	Entry   uint64           `json:"entry" doc:"its index in the cell's record"`
	Kind    alerts.Kind      `json:"kind"`
	Verdict alerts.Code      `json:"verdict"`
	Station alerts.StationID `json:"station" doc:"the station that signed it"`
	At      alerts.Stamp     `json:"at" doc:"the leader's clock"`
	NotSeen bool             `json:"not_seen,omitempty" doc:"a clue that says: not here"`
}

type historyStepsInput struct {
	ID  alerts.IncidentID `path:"id" maxLength:"64"`
	Why string            `query:"why" enum:"handling,check,audit,requested" doc:"why you open it, if it is sealed: this is recorded"`
}

type historyStepsOutput struct {
	Body struct {
		Incident HistoryIncident `json:"matter"`
		Steps    []HistoryStep   `json:"steps" doc:"in the order of the record; verdicts only once they are counted"`
	}
}

func (s *historyServer) historySteps(ctx context.Context, c *call, in *historyStepsInput) (*historyStepsOutput, error) {
	all, err := s.span(c, &SpanInput{})
	if err != nil {
		return nil, err
	}
	past, err := requireHistory(s.history)
	if err != nil {
		return nil, err
	}
	f, list, ok, err := past.Steps(ctx, in.ID, all.Sealed)
	if err != nil {
		return nil, err
	}
	if !ok || !all.Shows(&f.IncidentSummary) {
		return nil, unknownIncident()
	}
	if f.Sealed && !f.Drill {
		s.recorder.recordRead(c.who.Subject, alerts.EntryRead{Incident: in.ID, Why: reasonOr(in.Why, alerts.ReadUnstated)})
	}
	s.withholdVerdicts(c.who, &f)
	out := &historyStepsOutput{}
	out.Body.Incident, out.Body.Steps = NewHistoryIncident(&f), []HistoryStep{}
	for _, h := range list {
		out.Body.Steps = append(out.Body.Steps, HistoryStep{Entry: h.Index, Kind: h.Kind, Verdict: h.Verdict, Station: h.Station, At: alerts.Stamp(h.At), NotSeen: h.NotSeen})
	}
	return out, nil
}

// requireHistory is this station's history. Village stations have none: they are small and could be stolen.
func requireHistory(history History) (History, error) {
	if history == nil {
		return nil, noHistory()
	}
	return history, nil
}

func noHistory() error {
	return api.NewProblem(http.StatusNotFound, "no_history", "this station keeps no history; police posts and centres do", "ask there")
}

func pageToken(m alerts.PageCursor) string { return fmt.Sprintf("%d~%s~%s", m.Raised, m.ID, m.Cell) }

func parsePageToken(text string) (m alerts.PageCursor, err error) {
	if text == "" {
		return m, nil
	}
	parts := strings.Split(text, "~")
	if len(parts) != 3 {
		return m, errors.New("this is not a page token")
	}
	if m.Raised, err = strconv.ParseInt(parts[0], 10, 64); err != nil {
		return m, errors.New("this is not a page token")
	}
	m.ID, m.Cell = alerts.IncidentID(parts[1]), alerts.CellID(parts[2])
	return m, nil
}
