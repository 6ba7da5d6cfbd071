package web

import (
	"context"
	"net/http"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// mediatorsID is the operation that lists mediators.
const mediatorsID = "list-mediators"

// MediatorView is a mediator whom somebody who reports a dispute may choose.
type MediatorView struct {
	ID   alerts.PersonID `json:"id"`
	Name string          `json:"name"`
}

type mediatorsOutput struct {
	Body struct {
		Mediators []MediatorView `json:"mediators"`
	}
}

type mediatorsInput struct {
	Station alerts.StationID `query:"station" maxLength:"64" doc:"the station that a scanned code names; default: this one"`
}

func (s *stationServer) mediators(_ context.Context, _ *call, in *mediatorsInput) (*mediatorsOutput, error) {
	out := &mediatorsOutput{}
	out.Body.Mediators = []MediatorView{}
	for _, p := range s.views.Mediators(s.homes.codeStation(in.Station)) {
		out.Body.Mediators = append(out.Body.Mediators, MediatorView{p.ID, p.Name})
	}
	return out, nil
}

// nameMediators fills in whom a request for a mediator asks.
func (s *actionServer) nameMediators(by alerts.PersonID, b *alerts.MediatorAsked, i *alerts.Incident) error {
	if b.People = s.views.MediatorsToAsk(by, i); len(b.People) == 0 {
		return api.NewProblem(http.StatusConflict, "no_mediator", "neither the village nor its township has a mediator", "hand the incident to the township").At("body.kind")
	}
	return nil
}
