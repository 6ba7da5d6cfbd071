package web

import (
	"context"
	"net/http"

	"github.com/google/uuid"

	"hivemesh/alerts"
)

// ConfigError says where the text of the rules or territory is invalid, and what to do.
type ConfigError struct{ Detail string }

func (e *ConfigError) Error() string { return e.Detail }

func (e *ConfigError) problem() *Problem {
	return problem(http.StatusUnprocessableEntity, "bad_paper", e.Detail, "correct the place named, and send the text again").at("body.text")
}

// configEscaping is how many bytes one byte of text may take in JSON: a quote takes two.
const configEscaping = 2

const setRulesDoc = "Requires an admin at a police post or centre. `text` is YAML as GET /v1/rules/text returns it; its `version` " +
	"is the version that it was edited from. Once recorded it is the next version, and every station applies it; " +
	"earlier judgements stand. If the text was edited from an older version, the answer is 409, and `lost` says who set " +
	"the current one, and when." + lossesDoc

type setConfigInput struct {
	Prefer string `header:"Prefer" maxLength:"100" doc:"wait=N waits up to N seconds (20 at most) until the event is recorded"`
	Body   struct {
		ID   string `json:"id,omitempty" maxLength:"64" doc:"client-generated id; a retry with the same id makes no second change"`
		Text string `json:"text" minLength:"1" maxLength:"4194304"`

		Confirm string `json:"confirm,omitempty" maxLength:"64" doc:"accepts what the change takes away: confirm of the answer that listed it"`
	}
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
		return nil, lost.problem()
	}
	id := in.Body.ID
	if id == "" {
		id = uuid.NewString()
	}
	t, err := s.station.SetConfig(ctx, c.who.Subject, id, which, []byte(in.Body.Text))
	if err != nil {
		return nil, err
	}
	s.hub.trackEvent(t, c.who.Person)
	out, err := s.respond(ctx, in.Prefer, t)
	if out != nil {
		out.Location = at
	}
	return out, err
}

// ConfigView is the text of the rules or territory in force.
type ConfigView struct {
	Version uint64          `json:"version"`
	By      alerts.PersonID `json:"by,omitempty" doc:"who set it; absent: it is from the station's own file"`
	At      *alerts.Stamp   `json:"at,omitempty" doc:"when it was recorded, by the leader's clock"`
	Text    string          `json:"text"`
}

type configOutput struct{ Body ConfigView }

func (s *Server) rulesText(context.Context, *call, *struct{}) (*configOutput, error) {
	return s.configText(alerts.KindRulesSet), nil
}

func (s *Server) configText(which alerts.Kind) *configOutput {
	text, p := s.station.ConfigText(which)
	out := &configOutput{Body: ConfigView{Version: p.Version, Text: string(text), By: p.Ref.By}}
	if !p.Ref.At.IsZero() {
		at := alerts.Stamp(p.Ref.At)
		out.Body.At = &at
	}
	return out
}

// ConfigFrame says that rules, territory or base map changed, or that the base map has arrived at this station.
type ConfigFrame struct {
	Type      string `json:"type" enum:"papers"`
	Rules     uint64 `json:"rules" doc:"version of the rules in force; see GET /v1/rules"`
	Territory uint64 `json:"territory" doc:"version of the territory in force; see GET /v1/grids and /v1/territory"`
	Map       uint64 `json:"map,omitempty" doc:"version of the base map; absent: none is in force. See GET /v1/map"`
}

// sendConfigLocked tells every websocket that rules or territory changed, and sends the alarms that people hear under
// the new rules.
func (h *hub) sendConfigLocked() {
	_, rules := h.station.ConfigText(alerts.KindRulesSet)
	_, territory := h.station.ConfigText(alerts.KindTerritorySet)
	f := ConfigFrame{Type: "papers", Rules: rules.Version, Territory: territory.Version}
	if m, is := h.station.Directory().BaseMap(); is { // not Station.BaseMap: it reads the disk, which may hang
		f.Map = m.Version
	}
	it := newItem("papers", f)
	it.f.topic = "papers"
	clear(h.frames) // they were encoded under the old rules
	for _, s := range h.sockets {
		s.push(it)
		h.updateWatchingLocked(s)
		h.withdrawHiddenLocked(s)
		h.offerAlarmsLocked(s)
	}
}
