package web

import (
	"context"
	"net/http"
	"strconv"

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

func (s *Server) mediators(_ context.Context, _ *call, in *mediatorsInput) (*mediatorsOutput, error) {
	out := &mediatorsOutput{}
	out.Body.Mediators = []MediatorView{}
	for _, p := range s.mediatorsAt(s.codeStation(in.Station)) {
		out.Body.Mediators = append(out.Body.Mediators, MediatorView{p.ID, p.Name})
	}
	return out, nil
}

func (s *Server) mediatorsAt(st api.StationInfo) []alerts.Person {
	townships := map[alerts.StationID]bool{}
	for _, other := range s.station.Stations() {
		townships[other.ID] = other.Kind.Trusted() && other.Township != "" && other.Township == st.Township
	}
	at, _ := intake.StationPlace(s.station.Territory(), st)
	return alerts.MediatorsAt(st.ID, at.Grid, s.station.People(), func(id alerts.StationID) bool { return townships[id] })
}

// checkChosen refuses the choice of somebody who is no mediator: whoever made it would believe that he is asked.
func (s *Server) checkChosen(category string, answers map[string]string, where string) error {
	for q, id := range s.intake.UnknownMediators(category, answers) {
		no := api.NewProblem(http.StatusUnprocessableEntity, "unknown_person", "there is no mediator "+strconv.Quote(string(id)), "choose one of GET /v1/mediators, or nobody").At(where + "." + q)
		for _, p := range s.mediatorsAt(s.station.Self()) {
			no.Known = append(no.Known, string(p.ID))
		}
		return no
	}
	return nil
}
