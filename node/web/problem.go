package web

import (
	"encoding/json"
	"errors"
	"net/http"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"hivemesh/alerts"
)

// Problem is an RFC 9457 problem document.
type Problem struct {
	Type    string   `json:"type" doc:"link to the explanation of the code"`
	Title   string   `json:"title" doc:"the HTTP status in words"`
	Status  int      `json:"status" doc:"the HTTP status"`
	Code    string   `json:"code" doc:"stable code for programs"`
	Detail  string   `json:"detail" doc:"what is wrong"`
	Where   string   `json:"where,omitempty" doc:"the invalid field, e.g. body.place.lon"`
	Do      string   `json:"do,omitempty" doc:"what to do about it"`
	Known   []string `json:"known,omitempty" doc:"the valid values"`
	Lost    *Lost    `json:"lost,omitempty" doc:"the decision that came first"`
	Missing []string `json:"missing,omitempty" doc:"what is required, each as what: which: steps and evidence, roles and stations that may do it, or statuses in which it is possible"`
	Errors  []Fault  `json:"errors,omitempty" doc:"all mistakes, if there are several"`
	Losses  []Loss   `json:"losses,omitempty" doc:"what new rules or a new territory would take away"`
	Confirm string   `json:"confirm,omitempty" doc:"send it with the same text to accept the losses"`

	header http.Header // additional headers, such as Retry-After
}

// Lost is the event in whose favour another one was refused.
type Lost struct {
	Event alerts.Hash     `json:"event"`
	Kind  alerts.Kind     `json:"kind"`
	By    alerts.PersonID `json:"by"`
	At    alerts.Stamp    `json:"at"`
}

// Fault is one of several mistakes in a request.
type Fault struct {
	Where   string `json:"where"`
	Message string `json:"message"`
}

// Error implements error.
func (p *Problem) Error() string { return p.Code + ": " + p.Detail }

// GetStatus implements huma.StatusError.
func (p *Problem) GetStatus() int { return p.Status }

// GetHeaders implements huma.HeadersError.
func (p *Problem) GetHeaders() http.Header { return p.header }

// ContentType implements huma.ContentTypeFilter.
func (p *Problem) ContentType(string) string { return "application/problem+json" }

func problem(status int, code, detail, do string) *Problem {
	return &Problem{
		Type: "/docs#problem-" + code, Title: http.StatusText(status), Status: status,
		Code: code, Detail: detail, Do: do,
	}
}

func (p *Problem) at(where string) *Problem {
	p.Where = where
	return p
}

// write sends the problem from a plain HTTP handler.
func (p *Problem) write(w http.ResponseWriter) {
	w.Header().Set("Content-Type", p.ContentType(""))
	w.Header().Set("Cache-Control", "no-store")
	w.WriteHeader(p.Status)
	_ = json.NewEncoder(w).Encode(p)
}

// humaCode is the code and advice for an error that huma itself found.
func humaCode(status int) (code, do string) {
	switch status {
	case http.StatusBadRequest:
		return "malformed", "send one JSON object as the docs page describes it"
	case http.StatusRequestTimeout:
		return "too_slow", "" // nameLimit advises
	case http.StatusRequestEntityTooLarge:
		return "too_large", "" // nameLimit advises
	case http.StatusUnsupportedMediaType:
		return "not_json", "send Content-Type: application/json"
	case http.StatusUnprocessableEntity:
		return "invalid", "correct the fields that are named"
	}
	return "internal", "try again; if it fails again, see the station's log"
}

// fromHuma converts huma's errors to problems. It drops the values sent: they may be personal.
func fromHuma(m *huma.ErrorModel) *Problem {
	code, do := humaCode(m.Status)
	p := problem(m.Status, code, m.Detail, do)
	if m.Status >= http.StatusInternalServerError {
		p.Detail = "the station failed to answer this request"
		return p
	}
	var said []string
	for _, e := range m.Errors {
		if e == nil {
			continue
		}
		p.Errors = append(p.Errors, Fault{Where: e.Location, Message: e.Message})
		said = append(said, strings.TrimSpace(e.Location+" "+e.Message))
	}
	if len(said) > 0 {
		p.Where, p.Detail = p.Errors[0].Where, strings.Join(said, "; ")
	}
	if len(p.Errors) == 1 {
		p.Errors = nil
	}
	return p
}

// problemOf maps errors of the station and the rules to problems. Nothing else does.
func problemOf(err error) *Problem {
	var (
		p      *Problem
		refuse *Refusal
		denied *alerts.Denied
		grid   *GridError
		config *ConfigError
		few    *TooFewStationsError
	)
	switch {
	case errors.As(err, &p):
		return p
	case errors.As(err, &refuse):
		return refuse.problem()
	case errors.As(err, &denied):
		p = problem(http.StatusForbidden, "forbidden", denied.Error(), "ask somebody with one of the roles named, at a station where it is allowed")
		p.Missing = denied.Requirements
		return p
	case errors.As(err, &config):
		return config.problem()
	case errors.As(err, &grid):
		p = problem(http.StatusUnprocessableEntity, "unknown_grid", grid.Error(), "use one of the known grids, or lon and lat").at("body.place.grid")
		p.Known = grid.Known
		return p
	case errors.As(err, &few):
		return problem(http.StatusConflict, "too_few_stations", few.Error(), "bring up more of its stations first, or name in founders who is to start the record").at("body.townships")
	case errors.Is(err, ErrUnknownIncident):
		return unknownIncident()
	case errors.Is(err, ErrNoHistory):
		return problem(http.StatusServiceUnavailable, "history_not_made", err.Error(), "try again in a moment; current incidents are at /v1/incidents")
	case errors.Is(err, ErrLeaving):
		return problem(http.StatusServiceUnavailable, "leaving", err.Error(),
			"call 110 now; then try again with the same id at another station")
	case errors.Is(err, ErrNotKept):
		return problem(http.StatusServiceUnavailable, "not_kept", err.Error(),
			"call 110 now; then try again with the same id, here or at another station")
	case errors.Is(err, alerts.ErrPlace):
		return problem(http.StatusUnprocessableEntity, "out_of_range", err.Error(), "give WGS-84 degrees").at("body.place")
	case errors.Is(err, alerts.ErrEvent):
		return problem(http.StatusUnprocessableEntity, "invalid", err.Error(), "correct the fields that are named").at("body")
	}
	return problem(http.StatusInternalServerError, "internal", "the station failed to answer this request",
		"try again with the same id; if it fails again, see the station's log")
}

func unknownIncident() *Problem {
	return problem(http.StatusNotFound, "unknown_incident",
		"there is no such incident at this station, or you may not see it",
		"check the id; a new incident may take seconds to arrive from another station").at("path.id")
}

// incidentGone is the problem for an incident that is not open. Only people who may read history learn that it was
// archived.
func (s *Server) incidentGone(who alerts.Subject, in alerts.IncidentID) *Problem {
	by, gone := s.station.Archived(in)
	if !gone || s.station.Rules().MayReadReports(who) != nil {
		return unknownIncident()
	}
	p := problem(http.StatusGone, "archived", "the incident was archived",
		"look it up in history; raise a new alert if there is more to report").at("path.id")
	p.Lost = lostTo(&by)
	return p
}

// problem says why an event was refused, and in favour of which one.
func (r *Refusal) problem() *Problem {
	status, do := http.StatusConflict, "look at the incident's current state, then decide again"
	switch r.Code {
	case alerts.Forbidden:
		status, do = http.StatusForbidden, "ask somebody with one of the roles named"
	case alerts.WrongCell:
		do = "send it to a station of the incident's cell"
	case alerts.Conflict:
		do = "you used this id for another alert: use a new id for a new alert"
	case alerts.Unsuited:
		status, do = http.StatusUnprocessableEntity, "assign somebody with one of the roles named"
	case alerts.Unknown:
		status, do = http.StatusUnprocessableEntity, "use a kind listed in the documentation"
	}
	p := problem(status, string(r.Code), r.Reason, do)
	p.Lost, p.Missing = lostTo(r.Lost), r.Missing
	return p
}

func lostTo(ref *alerts.Ref) *Lost {
	if ref == nil {
		return nil
	}
	return &Lost{Event: ref.Event, Kind: ref.Kind, By: ref.By, At: alerts.Stamp(ref.At)}
}
