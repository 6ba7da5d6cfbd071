package web

import (
	"context"
	"errors"
	"net/http"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const (
	erasuresPath = "/v1/erasures"
	eraseDoc     = "For an admin at a police post or centre. Every station deletes what people wrote of the incident and of the reports merged into it, their photos and voice messages; one " +
		"that is off does so when it is back. Figures, times and decisions stay, and the record still verifies. Of an incident that " +
		"is closed and not archived, what is written later stays. The reason is recorded for good: name nobody in it."
)

type erasuresOutput struct{ Body api.ErasuresResponse }

func (s *auditServer) erasures(ctx context.Context, c *call, _ *struct{}) (*erasuresOutput, error) {
	if !c.who.Has(alerts.Admin, alerts.Auditor) {
		return nil, needsAdmin("only admins and auditors may list orders to erase texts")
	}
	out := &erasuresOutput{}
	out.Body.Erasures = []api.ErasureView{}
	o := s.oversightOf(c.who.Subject)
	limited := o.limited()
	for _, e := range s.county.Directory().Erasures() {
		if limited && !o.covers(ctx, e.Of) {
			continue
		}
		out.Body.Erasures = append(out.Body.Erasures, api.ErasureView{Incident: e.Of, Number: alerts.Number(e.Of), Reason: e.Reason, By: e.Ref.By, At: alerts.Stamp(e.Ref.At)})
	}
	return out, nil
}

type eraseInput struct {
	Prefer string `header:"Prefer" maxLength:"100" doc:"wait=N: wait up to N seconds (at most 20) for the record"`
	Body   api.EraseRequest
}

type eraseOutput struct{ Body api.EraseResponse }

func (s *auditServer) eraseTexts(ctx context.Context, c *call, in *eraseInput) (*eraseOutput, error) {
	switch {
	case !c.who.Has(alerts.Admin):
		return nil, needsAdmin("only an admin may erase texts")
	case !c.who.Kind.Trusted():
		return nil, postsOnly("texts can only be erased at police posts and centres")
	}
	incident, err := s.toErase(ctx, in.Body)
	if err != nil {
		return nil, err
	}
	id := in.Body.ID
	if id == "" {
		id = uuid.NewString()
	}
	t, signed, err := s.governor.EraseTexts(ctx, c.who.Subject, id, incident, in.Body.Reason)
	if err != nil {
		return nil, erasureProblem(err)
	}
	s.tracker.track(t, c.who.Subject)
	kept, err := s.tracker.respond(ctx, c, in.Prefer, t)
	if err != nil {
		return nil, err
	}
	out := &eraseOutput{}
	out.Body.Submitted, out.Body.Signed = kept.Body, signed
	out.Body.Incident = incident // the event itself is the directory's
	return out, nil
}

func erasureProblem(err error) error {
	var older *api.OlderStationsError
	switch {
	case errors.Is(err, api.ErrUnknownIncident):
		return api.NewProblem(http.StatusNotFound, "unknown_incident", "no incident of that id is known at this station", "check the id").At("body.incident")
	case errors.Is(err, api.ErrIncidentOpen):
		return api.NewProblem(http.StatusConflict, "incident_open", err.Error(), "erase it once it is closed").At("body.incident")
	case errors.Is(err, api.ErrNoTexts):
		return api.NewProblem(http.StatusConflict, "no_texts", err.Error(), "what an earlier program wrote is inside signed events and stays").At("body.incident")
	case errors.As(err, &older):
		return upgradeFirst("stations run an older program, which erases no texts", older)
	}
	return err
}
