package web

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/county/rounds"
	"hivemesh/node/internal/office/ruleoffers"
	"hivemesh/node/internal/office/rulesform"
)

const (
	rulesFormDoc = "Requires an admin at a police post or centre, and changes nothing. The answer's `text` differs from the one " +
		"that was edited only where an edit says so; POST /v1/rules puts it in force."
	ruleOffersDoc = "Requires an admin at a police post or centre. An offer is taken or declined by an edit of POST /v1/rules/form."
	hearingDoc    = "Requires an admin at a police post or centre, and raises nothing. It counts the people whom each ring would call, " +
		"by their last position or else their home, whether that has a box or not."
)

// rulesFormServer edits the rules by form, and tries them before they are saved.
type rulesFormServer struct {
	members      Members
	county       County
	responders   Responders
	homes        homes
	now          func() time.Time
	watchBriefly func() // makes other stations report presence
}

func newRulesFormServer(p *parts) *rulesFormServer {
	return &rulesFormServer{members: p.members, county: p.county, responders: p.responders, homes: p.homes, now: p.now, watchBriefly: p.watchBriefly}
}

func (s *rulesFormServer) routes(r *router) {
	form := withDoc(post("/v1/rules/form", "edit-rules", "Get the rules as a form, after some edits", 200, "county"), rulesFormDoc)
	hearing := withDoc(post("/v1/rules/hearing", "try-rules", "Say who would hear an alarm that is raised now", 200, "county"), hearingDoc)
	form.MaxBodyBytes, hearing.MaxBodyBytes = maxConfigBody, maxConfigBody
	add(r, signedIn, form, s.form)
	add(r, signedIn, hearing, s.hearing)
	add(r, signedIn, withDoc(get("/v1/rules/offers", "list-rule-offers", "List the changes that this release offers for the rules", "county"), ruleOffersDoc), s.offers)
}

type ruleOffersOutput struct{ Body api.RuleOffers }

func (s *rulesFormServer) offers(_ context.Context, c *call, _ *struct{}) (*ruleOffersOutput, error) {
	rules := s.county.Rules()
	if err := rules.May(c.who.Subject, alerts.Action(alerts.KindRulesSet), nil); err != nil {
		return nil, err
	}
	text, _ := s.county.ConfigText(alerts.KindRulesSet)
	return &ruleOffersOutput{api.RuleOffers{Offers: s.offeredTo().List(rules, string(text))}}, nil
}

func (s *rulesFormServer) offeredTo() ruleoffers.County {
	c := ruleoffers.County{Older: func(format uint64) bool { return !s.members.Understands(format) }}
	for _, p := range alerts.OfDepartments(s.county.People()) {
		c.Staffed = append(c.Staffed, p.Roles...)
	}
	return c
}

type rulesFormInput struct{ Body api.RulesFormRequest }

type rulesFormOutput struct{ Body *api.RulesForm }

func (s *rulesFormServer) form(_ context.Context, c *call, in *rulesFormInput) (*rulesFormOutput, error) {
	if err := s.county.Rules().May(c.who.Subject, alerts.Action(alerts.KindRulesSet), nil); err != nil {
		return nil, err
	}
	inForce, _ := s.county.ConfigText(alerts.KindRulesSet)
	form, err := s.places().Fill(string(inForce), cmp.Or(in.Body.Text, string(inForce)), in.Body.Edits)
	if err != nil {
		return nil, api.NewConfigError(err)
	}
	return &rulesFormOutput{form}, nil
}

func (s *rulesFormServer) places() (p rulesform.Places) {
	p.County, p.Served = s.offeredTo(), rulesform.Townships(s.county.Territory(), s.county.People())
	p.Rounds = rounds.County{Territory: s.county.Territory(), People: s.county.People()}
	p.Grids = placesOfRounds(p.Rounds.Territory)
	for _, st := range s.homes.all() {
		p.Rounds.Stations = append(p.Rounds.Stations, alerts.ListedStation{ID: st.ID, Name: st.Name, Kind: st.Kind, Township: st.Township, Place: st.Place})
	}
	for _, name := range p.Rounds.Townships() {
		p.Townships = append(p.Townships, alerts.Coded{ID: name, Name: alerts.Text{Zh: name, En: name}})
	}
	goesOut := func(shift alerts.Slot) bool {
		return (shift.Duty == alerts.DutyPatrol || shift.Duty == alerts.DutyOfficer) && shift.Until.After(s.now())
	}
	for _, st := range s.members.Stations() {
		if !st.Kind.Trusted() {
			continue
		}
		p.Posts = append(p.Posts, alerts.Coded{ID: string(st.ID), Name: alerts.Text{Zh: st.Name, En: st.Name}})
		if d := s.county.Directory(); d != nil && slices.ContainsFunc(d.Rosters[st.ID], goesOut) {
			p.Rostered = append(p.Rostered, st.ID)
		}
	}
	return p
}

// placesOfRounds returns the villages and grids. Namesakes are told apart by their township.
func placesOfRounds(t *alerts.Territory) (out []alerts.Coded) {
	named := map[string]int{}
	for k := range t.Areas {
		a := &t.Areas[k]
		name := rounds.NameOf(t, a)
		sameAsGrid := func(g alerts.Area) bool { return g.Parent == a.ID && g.Name == a.Name }
		if a.Kind == alerts.AreaGrid || a.Kind == alerts.AreaVillage && !slices.ContainsFunc(t.Areas, sameAsGrid) {
			out = append(out, alerts.Coded{ID: a.ID, Name: alerts.Text{Zh: name, En: name}})
			named[name]++
		}
	}
	for k, place := range out {
		if named[place.Name.Zh] > 1 {
			out[k].Name = alerts.Textf("%s %s", "%s %s", t.Township(alerts.Place{Grid: place.ID}), place.Name)
		}
	}
	return out
}

type hearingInput struct{ Body api.HearingRequest }

type hearingOutput struct{ Body api.HearingResponse }

func (s *rulesFormServer) hearing(ctx context.Context, c *call, in *hearingInput) (*hearingOutput, error) {
	rules := s.county.Rules()
	if err := rules.May(c.who.Subject, alerts.Action(alerts.KindRulesSet), nil); err != nil {
		return nil, err
	}
	place, err := s.placeOf(in.Body)
	if err != nil {
		return nil, api.ProblemOf(http.StatusUnprocessableEntity, "invalid", err).At("body.station")
	}
	var draft *alerts.Rules
	if in.Body.Text != "" {
		if draft, err = rulesform.Read(in.Body.Text); err == nil {
			err = errors.Join(draft.Check(), draft.CheckPlausible())
		}
		if err != nil {
			return nil, api.NewConfigError(err)
		}
	}
	s.watchBriefly()
	out := &hearingOutput{}
	out.Body.Unreported = awaitPresence(ctx, s.members, s.responders)
	all := rulesform.Audience{InForce: rules, People: s.responders.Candidates(&alerts.Incident{})}
	for _, p := range s.responders.Presences() {
		all.Pages = append(all.Pages, p.Listeners...)
	}
	if out.Body.InForce = all.Hearing(rules, in.Body.Category, place); draft != nil {
		out.Body.Draft = new(all.Hearing(draft, in.Body.Category, place))
	}
	return out, nil
}

func (s *rulesFormServer) placeOf(q api.HearingRequest) (alerts.Place, error) {
	place := alerts.Place{Grid: q.Grid}
	if q.Grid == "" {
		place.Point = s.members.PlaceOf(q.Station)
	}
	place, err := s.county.Locate(place)
	if err != nil {
		return place, alerts.Mistakef("不知道这个地点在哪里：请先在“村庄网格”里标出它的位置", "this place is unknown, or has no position: give it one first")
	}
	return place, nil
}
