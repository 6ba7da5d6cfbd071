package web

import (
	"context"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/submit/intake"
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
	for _, p := range mediatorsAt(s.members, s.county, s.homes.codeStation(in.Station)) {
		out.Body.Mediators = append(out.Body.Mediators, MediatorView{p.ID, p.Name})
	}
	return out, nil
}

func mediatorsAt(members Members, county County, st api.StationInfo) []alerts.Person {
	townships := map[alerts.StationID]bool{}
	for _, other := range members.Stations() {
		townships[other.ID] = other.Kind.Trusted() && other.Township != "" && other.Township == st.Township
	}
	at, _ := intake.StationPlace(county.Territory(), st)
	return alerts.MediatorsAt(st.ID, at.Grid, county.People(), func(id alerts.StationID) bool { return townships[id] })
}
