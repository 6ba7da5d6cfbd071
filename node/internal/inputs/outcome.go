package inputs

import (
	"context"
	"net/http"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const (
	stateOpen   = "open"
	stateClosed = "closed"
)

// Outcome says how an input's own alert stands. ref is the id that it gave or, until the incident is archived, the incident's.
// Errors: *api.Problem.
func (rc *Receiver) Outcome(ctx context.Context, id alerts.InputID, ref string) (api.InputOutcome, error) {
	own := incidentID(id, ref)
	for _, in := range []alerts.IncidentID{own, alerts.IncidentID(ref)} {
		if i, known := rc.cfg.View.Incident(in); known && i.RaisedBy == id.Person() {
			return rc.outcomeOf(i), nil
		}
	}
	if _, archived := rc.cfg.View.Archived(own); archived {
		return rc.archivedOutcome(ctx, own), nil
	}
	return api.InputOutcome{}, api.NewProblem(http.StatusNotFound, "unknown_incident", "this station knows no such alert of this input",
		"ask by the id that you sent with it; only a county centre keeps the alerts of every township").
		InChinese("本站没有这台设备的这条报警。请用发送时给的 id 查询；只有县中心保存所有乡镇的报警")
}

// outcomeOf follows a merge. Of what is kept from the village, it says only whether it has ended.
func (rc *Receiver) outcomeOf(i *alerts.Incident) api.InputOutcome {
	out := api.InputOutcome{Incident: i.ID, State: stateOpen, Drill: i.Raised.Drill}
	rules, target := rc.cfg.County.Rules(), i.MergeTarget(rc.cfg.View.Shown)
	switch {
	case !target.Status.Closed():
	case rules.Confidential(i) || rules.Confidential(target) || target.Status == alerts.StatusMerged:
		out.State = stateClosed
	case target.Status == alerts.StatusCancelled || target.Status == alerts.StatusVoid:
		out.State = string(target.Status)
	default:
		out.State, out.Code = string(alerts.StatusResolved), target.ResolutionCode()
	}
	return out
}

// archivedOutcome asks the history, which only posts and centres keep.
func (rc *Receiver) archivedOutcome(ctx context.Context, in alerts.IncidentID) api.InputOutcome {
	out := api.InputOutcome{Incident: in, State: stateClosed}
	if !rc.cfg.Archive.Indexed() {
		return out
	}
	if f, _, found, err := rc.cfg.Archive.Steps(ctx, in, false); err == nil && found && !f.Sealed && f.MergedInto == "" && f.Outcome() != "" {
		out.State, out.Drill = string(f.Outcome()), f.Drill
		if f.Outcome() == alerts.StatusResolved {
			out.Code = f.Code
		}
	}
	return out
}
