package web

import (
	"cmp"
	"context"
	"errors"
	"net/http"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/disclose"
)

// ChangeHistory tells what admins have changed in the county, and takes a change back.
type ChangeHistory interface {
	Changes(subject api.ChangeSubject, before uint64) api.CountyChanges
	Waiting() api.WaitingChanges
	// PreviewUndo and Undo fail with an *api.Problem, or like a change of the rules.
	PreviewUndo(by alerts.Subject, index uint64) (api.UndoPreview, error)
	Undo(ctx context.Context, by alerts.Subject, clientID string, index uint64) (api.Submitted, error)
}

// areaChanges is a ChangeHistory that can leave out the people of other areas.
type areaChanges interface {
	ChangesAmong(homes func(alerts.StationID) bool, subject api.ChangeSubject, before uint64) api.CountyChanges
}

// changeServer serves the history of changes.
type changeServer struct {
	history ChangeHistory // nil: this station keeps none
	tracker eventTracker
	views   *disclose.Views
}

func (s changeServer) routes(r *router) {
	const undo, who = "/v1/changes/{index}/undo", "Requires an admin at a police post or centre. "
	add(r, signedIn, withDoc(get("/v1/changes", "list-changes", "List who changed what in the county, and when", "county"), who+"Auditors may read it too; one with an area sees the people of that area only."), s.list)
	add(r, signedIn, withDoc(get("/v1/changes/waiting", "list-waiting-changes", "List this station's changes that are not recorded yet", "county"), who+"Auditors may read it too."), s.waiting)
	add(r, signedIn, withDoc(get(undo, "preview-undo", "Say what taking a change back would do", "county"), who+"It changes nothing."), s.preview)
	add(r, signedIn, withDoc(post(undo, "undo-change", "Take a change back", 202, "county"),
		who+"Puts back what was in force before the latest change of the rules, the territory, the stations or the base map, as a new version."+lossesDoc), s.undo)
}

// admit says why the caller may not use a route that is for these roles, if so.
func (s changeServer) admit(c *call, roles ...alerts.Role) error {
	switch {
	case !c.who.Has(roles...):
		return needsAdmin("only an admin may see the county's changes and take them back")
	case !c.who.Kind.Trusted():
		return postsOnly("the county's changes are shown at police posts and centres only")
	case s.history == nil:
		return api.NewProblem(http.StatusNotFound, "no_changes", "this station keeps no history of changes", "use another police post or centre")
	}
	return nil
}

type changesInput struct {
	Subject api.ChangeSubject `query:"subject" enum:"people,stations,rules,territory,map,other"`
	Before  uint64            `query:"before" doc:"next of the previous page"`
}

type changesOutput struct {
	CacheControl string `header:"Cache-Control"`
	Body         api.CountyChanges
}

func (s changeServer) list(_ context.Context, c *call, in *changesInput) (*changesOutput, error) {
	if err := s.admit(c, alerts.Admin, alerts.Auditor); err != nil {
		return nil, err
	}
	if history, ok := s.history.(areaChanges); ok && c.who.Bounds != nil && !c.who.Has(alerts.Admin) {
		outlook := s.views.OutlookOf(c.who.Subject)
		own := func(home alerts.StationID) bool { return oversees(outlook.At(home)) }
		return &changesOutput{CacheControl: "no-store", Body: history.ChangesAmong(own, in.Subject, in.Before)}, nil
	}
	return &changesOutput{CacheControl: "no-store", Body: s.history.Changes(in.Subject, in.Before)}, nil
}

type waitingChangesOutput struct {
	CacheControl string `header:"Cache-Control"`
	Body         api.WaitingChanges
}

func (s changeServer) waiting(_ context.Context, c *call, _ *struct{}) (*waitingChangesOutput, error) {
	if err := s.admit(c, alerts.Admin, alerts.Auditor); err != nil {
		return nil, err
	}
	return &waitingChangesOutput{CacheControl: "no-store", Body: s.history.Waiting()}, nil
}

type previewUndoInput struct {
	Index uint64 `path:"index" doc:"of a change in GET /v1/changes"`
}

type previewUndoOutput struct{ Body api.UndoPreview }

func (s changeServer) preview(_ context.Context, c *call, in *previewUndoInput) (*previewUndoOutput, error) {
	if err := s.admit(c, alerts.Admin); err != nil {
		return nil, err
	}
	preview, err := s.history.PreviewUndo(c.who.Subject, in.Index)
	return &previewUndoOutput{preview}, undoProblem(err)
}

// undoProblem leaves out the advice of configProblem, because whoever takes a step back has sent no text to correct.
func undoProblem(err error) error {
	if wrong := (*api.ConfigError)(nil); errors.As(err, &wrong) {
		return api.ProblemOf(http.StatusUnprocessableEntity, "bad_paper", wrong)
	}
	return err
}

type undoInput struct {
	Prefer string `header:"Prefer" maxLength:"100" doc:"wait=N waits up to N seconds (20 at most) until the event is recorded"`
	Index  uint64 `path:"index" doc:"of a change in GET /v1/changes"`
	Body   api.UndoRequest
}

func (s changeServer) undo(ctx context.Context, c *call, in *undoInput) (*submittedOutput, error) {
	preview, err := s.preview(ctx, c, &previewUndoInput{in.Index})
	if err != nil {
		return nil, err
	}
	if lost := preview.Body; lost.Confirm != "" && lost.Confirm != in.Body.Confirm {
		return nil, lossesProblem(api.ConfigLosses{Losses: lost.Losses, Confirm: lost.Confirm}).At("body.confirm")
	}
	t, err := s.history.Undo(ctx, c.who.Subject, cmp.Or(in.Body.ID, uuid.NewString()), in.Index)
	if err != nil {
		return nil, undoProblem(err)
	}
	return s.tracker.respondAt(ctx, c, in.Prefer, "/v1/changes", t)
}
