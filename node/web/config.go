package web

import (
	"context"
	"net/http"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

func configProblem(e *api.ConfigError) *api.Problem {
	return api.NewProblem(http.StatusUnprocessableEntity, "bad_paper", e.Detail, "correct the place named, and send the text again").At("body.text")
}

// configEscaping is how many bytes one byte of text may take in JSON: a quote takes two.
const configEscaping = 2

const setRulesDoc = "Requires an admin at a police post or centre. `text` is YAML as GET /v1/rules/text returns it; its `version` " +
	"is the version that it was edited from. Once recorded it is the next version, and every station applies it; " +
	"earlier judgements stand. If the text was edited from an older version, the answer is 409, and `lost` says who set " +
	"the current one, and when." + lossesDoc

type setConfigInput struct {
	Prefer string `header:"Prefer" maxLength:"100" doc:"wait=N waits up to N seconds (20 at most) until the event is recorded"`
	Body   api.SetConfigRequest
}

func (s *Server) setRules(ctx context.Context, c *call, in *setConfigInput) (*submittedOutput, error) {
	return s.setConfig(ctx, c, in, alerts.KindRulesSet, "/v1/rules")
}

func (s *Server) setConfig(ctx context.Context, c *call, in *setConfigInput, which alerts.Kind, at string) (*submittedOutput, error) {
	lost, err := s.configLosses(c, which, in.Body.Text)
	if err != nil {
		return nil, err
	}
	if len(lost.Losses) > 0 && in.Body.Confirm != lost.Confirm {
		return nil, lossesProblem(lost)
	}
	id := in.Body.ID
	if id == "" {
		id = uuid.NewString()
	}
	t, err := s.station.SetConfig(ctx, c.who.Subject, id, which, []byte(in.Body.Text))
	if err != nil {
		return nil, err
	}
	s.hub.TrackEvent(t, c.who.Person)
	out, err := s.respond(ctx, in.Prefer, t)
	if out != nil {
		out.Location = at
	}
	return out, err
}

type configOutput struct{ Body api.ConfigView }

func (s *Server) rulesText(context.Context, *call, *struct{}) (*configOutput, error) {
	return s.configText(alerts.KindRulesSet), nil
}

func (s *Server) configText(which alerts.Kind) *configOutput {
	text, p := s.station.ConfigText(which)
	out := &configOutput{Body: api.ConfigView{Version: p.Version, Text: string(text), By: p.Ref.By}}
	if !p.Ref.At.IsZero() {
		at := alerts.Stamp(p.Ref.At)
		out.Body.At = &at
	}
	return out
}
