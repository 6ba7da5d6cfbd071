package web

import (
	"context"
	"net/http"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

func configProblem(e *api.ConfigError) *api.Problem {
	return api.NewProblem(http.StatusUnprocessableEntity, "bad_paper", e.Detail, "correct the place named, and send the text again").At("body.text").InChinese(e.Zh)
}

// configEscaping is how many bytes one byte of text may take in JSON: a quote takes two.
const configEscaping = 2

const setRulesDoc = "Requires an admin at a police post or centre. `text` is YAML as GET /v1/rules/text returns it; its `version` " +
	"is the version that it was edited from. Once recorded it is the next version, and every station applies it; " +
	"earlier judgements stand. If the text was edited from an older version, the answer is 409, and `lost` says who set " +
	"the current one, and when." + lossesDoc

// configServer shows and replaces the rules and the territory.
type configServer struct {
	county    County
	incidents Incidents
	governor  Governor
	changes   ConfigChanges
	tracker   eventTracker
}

func newConfigServer(p *parts) *configServer {
	return &configServer{county: p.county, incidents: p.incidents, governor: p.governor, changes: p.changes, tracker: p.tracker}
}

func (s *configServer) routes(r *router) {
	add(r, anyone, get("/v1/rules", "get-rules", "Get the rules in force", "county"), s.rules)
	setRules := post("/v1/rules", "set-rules", "Replace the rules", 202, "county")
	setRules.Description, setRules.MaxBodyBytes = setRulesDoc, maxConfigBody
	add(r, signedIn, setRules, s.setRules)
	checkRules := post("/v1/rules/check", "check-rules", "Say what new rules would take away", 200, "county")
	checkRules.Description, checkRules.MaxBodyBytes = checkConfigDoc, maxConfigBody
	add(r, signedIn, checkRules, s.checkRules)
	add(r, anyone, get("/v1/rules/text", "get-rules-text", "Get the rules as YAML", "county"), s.rulesText)
	add(r, anyone, get("/v1/grids", "list-grids", "Get the territory as maps draw it", "county"), s.grids)
	r.compressed["GET /v1/rules"], r.compressed["GET /v1/grids"] = true, true // every page loads them before its first view
	add(r, signedIn, get("/v1/areas", "list-areas", "Get the tree of townships, villages, grids and streets", "county"), s.areas)
	r.compressed["GET /v1/areas"] = true
	setTerritory := post("/v1/territory", "set-territory", "Replace the territory", 202, "county")
	setTerritory.Description, setTerritory.MaxBodyBytes = setTerritoryDoc, maxConfigBody
	add(r, signedIn, setTerritory, s.setTerritory)
	checkTerritory := post("/v1/territory/check", "check-territory", "Say what a new territory would take away", 200, "county")
	checkTerritory.Description, checkTerritory.MaxBodyBytes = checkConfigDoc, maxConfigBody
	add(r, signedIn, checkTerritory, s.checkTerritory)
	add(r, localOrSignedIn, get("/v1/territory", "get-territory", "Get the territory as GeoJSON", "county"), s.territoryText)
}

type setConfigInput struct {
	Prefer string `header:"Prefer" maxLength:"100" doc:"wait=N waits up to N seconds (20 at most) until the event is recorded"`
	Body   api.SetConfigRequest
}

func (s *configServer) setRules(ctx context.Context, c *call, in *setConfigInput) (*submittedOutput, error) {
	return s.setConfig(ctx, c, in, alerts.KindRulesSet, "/v1/rules")
}

func (s *configServer) setConfig(ctx context.Context, c *call, in *setConfigInput, which alerts.Kind, at string) (*submittedOutput, error) {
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
	t, err := s.governor.SetConfig(ctx, c.who.Subject, id, which, []byte(in.Body.Text))
	if err != nil {
		return nil, err
	}
	return s.tracker.respondAt(ctx, c, in.Prefer, at, t)
}

type configOutput struct{ Body api.ConfigView }

func (s *configServer) rulesText(context.Context, *call, *struct{}) (*configOutput, error) {
	return s.configText(alerts.KindRulesSet), nil
}

func (s *configServer) configText(which alerts.Kind) *configOutput {
	text, p := s.county.ConfigText(which)
	out := &configOutput{Body: api.ConfigView{Version: p.Version, Text: string(text), By: p.Ref.By}}
	if !p.Ref.At.IsZero() {
		at := alerts.Stamp(p.Ref.At)
		out.Body.At = &at
	}
	return out
}
