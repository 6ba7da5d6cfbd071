package web

import (
	"context"
	"net/http"

	"hivemesh/node/api"
)

type deliveryOutput struct {
	Body struct {
		People []api.DeliveryRow `json:"people"`
		More   int               `json:"more,omitempty" doc:"number of people not listed"`
	}
}

func (s *dispatchServer) delivery(_ context.Context, c *call, in *incidentInput) (*deliveryOutput, error) {
	i, ok := s.incidents.Incident(in.ID)
	if !ok || s.county.Rules().ClassOf(c.who.Subject, i) == "" {
		return nil, unknownIncident()
	}
	if !s.county.Rules().MaySeeDelivery(c.who.Subject, i) {
		return nil, api.NewProblem(http.StatusForbidden, "forbidden", "only dispatchers of the incident may see who was reached, until it is archived",
			"ask a dispatcher").At("path.id")
	}
	r := s.deliveries.DeliveryStatus(in.ID)
	out := &deliveryOutput{}
	out.Body.People, out.Body.More = emptyIfNil(r.People), r.More
	return out, nil
}
