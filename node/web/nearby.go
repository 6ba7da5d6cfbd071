package web

import (
	"context"

	"hivemesh/alerts"
)

const nearbyDoc = "The nearest hydrants, ponds and defibrillators of the kinds that `nearby` of the incident's category lists, from this " +
	"station's own copy of the territory. For everybody who sees the incident; empty once it is closed. Ask again when its category, " +
	"place or `chase.from` changes, or the rules or the territory do."

// nearbyServer says what lies near an incident. Screens ask for it, so that no alarm waits for the answer.
type nearbyServer struct {
	county    County
	incidents Incidents
}

func newNearbyServer(p *parts) *nearbyServer {
	return &nearbyServer{county: p.county, incidents: p.incidents}
}

func (s *nearbyServer) routes(r *router) {
	nearby := get("/v1/incidents/{id}/nearby", "get-nearby", "Get the hydrants, ponds and defibrillators near an incident", "incidents")
	nearby.Description = nearbyDoc
	add(r, signedIn, nearby, s.nearby)
}

type nearbyInput struct {
	ID alerts.IncidentID `path:"id" maxLength:"64"`
}

type nearbyOutput struct{ Body alerts.ShownNearby }

func (s *nearbyServer) nearby(_ context.Context, c *call, in *nearbyInput) (*nearbyOutput, error) {
	i, ok := s.incidents.Incident(in.ID)
	if !ok {
		return nil, unknownIncident()
	}
	shown, ok := s.county.Rules().NearbyOf(c.who.Subject, i, s.county.Territory())
	if !ok {
		return nil, unknownIncident()
	}
	return &nearbyOutput{shown}, nil
}
