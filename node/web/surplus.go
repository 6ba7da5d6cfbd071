package web

import (
	"context"
	"fmt"
	"net/http"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const surplusDoc = "Tells people of the incident's `surplus` that enough others are coming. No station does that by itself. " +
	"A note records who decided it. Whoever is no longer in `surplus` stays; if that is true of all, the answer is 409."

type surplusInput struct {
	ID   alerts.IncidentID `path:"id" maxLength:"64"`
	Body struct {
		People []alerts.PersonID `json:"people" minItems:"1" maxItems:"1000"`
	}
}

func (s *dispatchServer) sendHome(ctx context.Context, c *call, in *surplusInput) (*submittedOutput, error) {
	i, ok := s.incidents.Incident(in.ID)
	rules := s.county.Rules()
	if !ok || rules.ClassOf(c.who.Subject, i) == "" {
		return nil, unknownIncident()
	}
	if err := rules.May(c.who.Within(i.Raised.Place), alerts.Action(alerts.KindStoodDown), i); err != nil {
		return nil, err
	}
	releases := slices.DeleteFunc(rules.Surplus(i, func() []alerts.Candidate { return s.responders.Candidates(i) }),
		func(one alerts.Release) bool { return !slices.Contains(in.Body.People, one.Person) })
	if len(releases) == 0 {
		return nil, api.NewProblem(http.StatusConflict, string(alerts.NotOpen), "these people are needed after all, or have arrived", "look at the incident again").
			At("body.people").InChinese("情况变了，这些人还用得上，或已经到场")
	}
	t, err := s.submitter.Do(ctx, c.who.Subject, i.ID, "", nil, &alerts.Note{Words: fmt.Sprintf("人手已够，请 %d 人不用去了", len(releases))})
	for _, one := range releases {
		if p, known := s.county.Person(one.Person); known && err == nil {
			_, err = s.submitter.Do(ctx, alerts.Subject{Person: p.ID, Roles: p.Roles}, i.ID, one.Client, nil, one.Body())
		}
	}
	if err != nil {
		return nil, err
	}
	s.tracker.awaitShown(ctx, c)
	return s.tracker.respond(ctx, c, "", t)
}
