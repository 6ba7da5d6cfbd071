package web

import (
	"errors"
	"net/http"
	"strings"

	"github.com/danielgtaylor/huma/v2"
	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// humaProblem is the problem for an error that huma itself found.
func humaProblem(status int, detail string) *api.Problem {
	switch status {
	case http.StatusBadRequest:
		return api.NewProblem(status, "malformed", detail, "send one JSON object as the docs page describes it")
	case http.StatusRequestTimeout:
		return api.NewProblem(status, "too_slow", detail, "") // nameLimit advises
	case http.StatusRequestEntityTooLarge:
		return api.NewProblem(status, "too_large", detail, "") // nameLimit advises
	case http.StatusUnsupportedMediaType:
		return api.NewProblem(status, "not_json", detail, "send Content-Type: application/json")
	case http.StatusUnprocessableEntity:
		return api.NewProblem(status, "invalid", detail, "correct the fields that are named")
	}
	return api.NewProblem(status, "internal", detail, "try again; if it fails again, see the station's log")
}

// fromHuma converts huma's errors to problems. It drops the values sent: they may be personal.
func fromHuma(m *huma.ErrorModel) *api.Problem {
	p := humaProblem(m.Status, m.Detail)
	if m.Status >= http.StatusInternalServerError {
		p.Detail = "the station failed to answer this request"
		return p
	}
	var said []string
	for _, e := range m.Errors {
		if e == nil {
			continue
		}
		p.Errors = append(p.Errors, api.Fault{Where: e.Location, Message: e.Message})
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
func problemOf(err error) *api.Problem {
	var (
		p      *api.Problem
		refuse *api.Refusal
		denied *alerts.Denied
		grid   *api.GridError
		config *api.ConfigError
		few    *api.TooFewStationsError
	)
	switch {
	case errors.As(err, &p):
		return p
	case errors.As(err, &refuse):
		return refusalProblem(refuse)
	case errors.As(err, &denied):
		p = api.NewProblem(http.StatusForbidden, "forbidden", denied.Error(), "ask somebody with one of the roles named, at a station where it is allowed")
		p.Missing = denied.Requirements
		return p
	case errors.As(err, &config):
		return configProblem(config)
	case errors.As(err, &grid):
		p = api.NewProblem(http.StatusUnprocessableEntity, "unknown_grid", grid.Error(), "use one of the known grids, or lon and lat").At("body.place.grid")
		p.Known = grid.Known
		return p
	case errors.As(err, &few):
		return api.NewProblem(http.StatusConflict, "too_few_stations", few.Error(), "bring up more of its stations first, or name in founders who is to start the record").At("body.townships")
	case errors.Is(err, api.ErrUnknownIncident):
		return unknownIncident()
	case errors.Is(err, api.ErrNoHistory):
		return api.NewProblem(http.StatusServiceUnavailable, "history_not_made", err.Error(), "try again in a moment; current incidents are at /v1/incidents")
	case errors.Is(err, api.ErrEarlierPending):
		return api.ProblemOf(http.StatusConflict, "earlier_pending", err)
	case errors.Is(err, api.ErrLeaving):
		return api.NewProblem(http.StatusServiceUnavailable, "leaving", err.Error(),
			"call 110 now; then try again with the same id at another station")
	case errors.Is(err, api.ErrNotKept):
		return api.NewProblem(http.StatusServiceUnavailable, "not_kept", err.Error(),
			"call 110 now; then try again with the same id, here or at another station")
	case errors.Is(err, alerts.ErrPlace):
		return api.NewProblem(http.StatusUnprocessableEntity, "out_of_range", err.Error(), "give WGS-84 degrees").At("body.place")
	case errors.Is(err, alerts.ErrEvent):
		return api.NewProblem(http.StatusUnprocessableEntity, "invalid", err.Error(), "correct the fields that are named").At("body")
	}
	return api.NewProblem(http.StatusInternalServerError, "internal", "the station failed to answer this request",
		"try again with the same id; if it fails again, see the station's log")
}

func unknownIncident() *api.Problem {
	return api.NewProblem(http.StatusNotFound, "unknown_incident",
		"there is no such incident at this station, or you may not see it",
		"check the id; a new incident may take seconds to arrive from another station").At("path.id")
}

// incidentGone is the problem for an incident that is not open. Only people who may read history learn that it was
// archived.
func incidentGone(county County, incidents Incidents, who alerts.Subject, in alerts.IncidentID) *api.Problem {
	by, gone := incidents.Archived(in)
	if !gone || county.Rules().MayReadReports(who) != nil {
		return unknownIncident()
	}
	p := api.NewProblem(http.StatusGone, "archived", "the incident was archived",
		"look it up in history; raise a new alert if there is more to report").At("path.id")
	p.Lost = lostTo(&by)
	return p
}

// refusalProblem says why an event was refused, and in favour of which one.
func refusalProblem(r *api.Refusal) *api.Problem {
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
	p := api.NewProblem(status, string(r.Code), r.Reason, do)
	p.Lost, p.Missing = lostTo(r.Lost), r.Missing
	return p
}

func lostTo(ref *alerts.Ref) *api.Lost {
	if ref == nil {
		return nil
	}
	return &api.Lost{Event: ref.Event, Kind: ref.Kind, By: ref.By, At: alerts.Stamp(ref.At)}
}

func postsOnly(detail string) *api.Problem {
	return api.NewProblem(http.StatusForbidden, "not_here", detail, "do it at a police post or centre")
}

// upgradeFirst is the problem for a change that some stations are too old for. It names them.
func upgradeFirst(detail string, older *api.OlderStationsError) *api.Problem {
	p := api.NewProblem(http.StatusConflict, "older_stations", detail+": "+older.Names(), "upgrade them first; hive status lists the stations")
	for _, st := range older.Stations {
		p.Known = append(p.Known, string(st))
	}
	return p.InChinese("这些站点的程序太旧，还不能这样做：" + older.Names() + "。请先请技术人员升级它们")
}

// problemLog records the problems that requests end in.
type problemLog struct {
	metrics *metrics
	log     *zap.Logger
}

func newProblemLog(p *parts) *problemLog {
	return &problemLog{metrics: p.metrics, log: p.log}
}

// record counts a problem. It logs those that are the station's fault.
func (l *problemLog) record(p *api.Problem, err error) {
	l.metrics.bad(p.Code)
	if p.Status >= http.StatusInternalServerError && p.Header == nil { // with Retry-After it is a known condition
		l.log.Error("request failed", zap.String("code", p.Code), zap.Error(err))
	}
}
