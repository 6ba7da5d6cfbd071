package web

import (
	"cmp"
	"context"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

func cardText(c alerts.Card) api.CardText { return api.CardText{What: c.What, Do: c.Do, Dont: c.Dont} }

func routeViews(rows []alerts.Route) (out []api.RouteView) {
	for _, row := range rows {
		out = append(out, api.RouteView(row))
	}
	return out
}

type rulesInput struct {
	Incident alerts.IncidentID `query:"incident" maxLength:"64" doc:"an incident that you may refer: marks the departments that have nobody for it"`
}

type rulesOutput struct{ Body api.RulesResponse }

func (s *configServer) rules(_ context.Context, c *call, in *rulesInput) (*rulesOutput, error) {
	r := s.county.Rules()
	var unstaffed []alerts.Role
	if in.Incident != "" && c.who != nil {
		if i, ok := s.incidents.Incident(in.Incident); ok && r.May(c.who.Subject, alerts.Action(alerts.KindReferred), i) == nil {
			unstaffed = unstaffedFor(s.county, i)
		}
	}
	out := &rulesOutput{}
	out.Body.Version, out.Body.Former = r.Version, s.changes.FormerNames(alerts.KindRulesSet)
	out.Body.Categories = []api.CategoryView{}
	wordings := s.changes.FormerWordings()
	for _, id := range sortedKeys(r.Categories) {
		c := r.Categories[id]
		out.Body.Categories = append(out.Body.Categories, api.CategoryView{
			ID: id, Name: c.Name, Grade: c.Grade, Wanted: c.Wanted, Rings: emptyIfNil(c.Rings), Needs: c.Needs, Order: c.Order,
			Sealed: c.Sealed, Alarm: len(c.Rings) > 0, PoliceOnly: c.WakesPoliceOnly(), Wakes: emptyIfNil(c.Wakes),
			Level: cmp.Or(c.Level, alerts.LevelTownship), Handles: c.Handles, Sends: emptyIfNil(r.AssignableRoles(id)), Asks: c.Asks, Codes: c.Codes, Evidence: c.Evidence, Steps: c.Steps, Books: c.Books, Village: len(c.Village) > 0, Villagers: c.Villagers(), Streets: c.AsksStreet(), Test: c.Test,
			Search: c.Chase != "", Nearby: r.NearbyFor(id), ReviewedBy: r.Reviewers(id), Refers: routeViews(c.Refers), Raises: c.Raises,
			Card: cardText(c.Card), CardEn: cardText(c.CardEn), Former: wordings[id],
		})
	}
	out.Body.Skills = []alerts.Coded{}
	for _, id := range sortedKeys(r.Skills) {
		out.Body.Skills = append(out.Body.Skills, alerts.Coded{ID: id, Name: r.Skills[id]})
	}
	out.Body.Roles = []api.RoleView{}
	for _, id := range sortedKeys(r.Roles) {
		out.Body.Roles = append(out.Body.Roles, api.RoleView{ID: id, RoleRow: r.Roles[id], Unstaffed: slices.Contains(unstaffed, id)})
	}
	out.Body.Tallies = []api.TallyView{}
	for _, t := range r.Tallies {
		row := api.TallyView{ID: t.ID, Name: t.Name}
		if t.None != (alerts.Text{}) {
			row.None = &t.None
		}
		out.Body.Tallies = append(out.Body.Tallies, row)
	}
	out.Body.Moves = []api.MoveView{}
	for _, k := range r.PersonKinds() {
		m := r.MoveOf(k)
		out.Body.Moves = append(out.Body.Moves, api.MoveView{Kind: k, Field: alerts.FieldOf(k), By: emptyIfNil(m.By), At: m.At, From: m.From, Own: m.Own})
	}
	return out, nil
}
