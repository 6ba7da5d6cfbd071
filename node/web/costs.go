package web

import (
	"context"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// costs knows what incidents spend on calling again.
type costs interface {
	Costs(alerts.IncidentID) []api.Cost
	GoOn(in alerts.IncidentID, at alerts.StationID, way string)
}

type goOnInput struct {
	ID   alerts.IncidentID `path:"id" maxLength:"64"`
	Body struct {
		Ways []string `json:"ways" minItems:"1" maxItems:"3" enum:"sms,call,line" doc:"of the held costs that came with the candidates; others are ignored"`
	}
}

func (s *dispatchServer) goOn(_ context.Context, c *call, in *goOnInput) (*struct{}, error) {
	i, err := s.dispatched(c, in.ID, "go on calling")
	if err != nil || s.costs == nil {
		return nil, err
	}
	for _, cost := range s.costs.Costs(i.ID) {
		if cost.Held && slices.Contains(in.Body.Ways, cost.Way) {
			s.costs.GoOn(i.ID, cost.Station, cost.Way)
		}
	}
	return nil, nil
}
