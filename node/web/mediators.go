package web

import (
	"context"
	"net/http"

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

// nameMediators fills in whom a request for a mediator asks, those of the incident's own village first.
func (s *actionServer) nameMediators(by alerts.PersonID, b *alerts.MediatorAsked, i *alerts.Incident) error {
	home := s.members.Self()
	for _, st := range s.members.Stations() {
		if st.ID == i.Home() {
			home = st
		}
	}
	b.People = nil
	for _, p := range mediatorsAt(s.members, s.county, home) {
		if p.ID != by && len(b.People) < alerts.MaxMediatorsAsked {
			b.People = append(b.People, p.ID)
		}
	}
	if len(b.People) == 0 {
		return api.NewProblem(http.StatusConflict, "no_mediator", "neither the village nor its township has a mediator", "hand the incident to the township").At("body.kind")
	}
	return nil
}
