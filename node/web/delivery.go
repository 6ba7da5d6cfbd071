package web

import (
	"context"
	"net/http"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// sendDeliveryLocked sends a delivery status to the dispatchers of the incident.
func (h *hub) sendDeliveryLocked(in alerts.IncidentID, r api.DeliveryStatus) {
	i, ok := h.station.Incident(in)
	if !ok || h.watchers == 0 {
		return
	}
	it := newItem("roll", api.DeliveryFrame{Type: "roll", Incident: in, People: emptyIfNil(r.People), More: r.More})
	it.f.topic = "roll/" + string(in)
	rules := h.station.Rules()
	for _, s := range h.sockets {
		if s.watches && rules.MaySeeDelivery(s.who.Subject, i) {
			s.push(it)
		}
	}
}

// deliveriesAtOnce is how many updates are passed on in one call: few enough to stay in the processor's cache.
const deliveriesAtOnce = 256

// reportDeliveries tells the station how far a wave has got with each person.
func (h *hub) reportDeliveries(t tally) {
	if t.key.wave < 1 {
		return // calls for support are only counted
	}
	rows := make([]api.DeliveryUpdate, 0, min(len(t.unreported), deliveriesAtOnce))
	for some := range slices.Chunk(t.unreported, deliveriesAtOnce) {
		rows = rows[:0]
		for _, d := range some {
			rows = append(rows, api.DeliveryUpdate{Person: d.of.person, Wave: t.key.wave, Rung: d.m.rung(), At: t.since})
		}
		h.station.ReportDelivery(t.key.incident, rows)
	}
}

type deliveryOutput struct {
	Body struct {
		People []api.DeliveryRow `json:"people"`
		More   int               `json:"more,omitempty" doc:"number of people not listed"`
	}
}

func (s *Server) delivery(_ context.Context, c *call, in *incidentInput) (*deliveryOutput, error) {
	i, ok := s.station.Incident(in.ID)
	if !ok || s.station.Rules().ClassOf(c.who.Subject, i) == "" {
		return nil, unknownIncident()
	}
	if !s.station.Rules().MaySeeDelivery(c.who.Subject, i) {
		return nil, api.NewProblem(http.StatusForbidden, "forbidden", "only dispatchers of the incident may see who was reached, until it is archived",
			"ask a dispatcher").At("path.id")
	}
	r := s.station.DeliveryStatus(in.ID)
	out := &deliveryOutput{}
	out.Body.People, out.Body.More = emptyIfNil(r.People), r.More
	return out, nil
}

// rung is the delivery status that a mark stands for.
func (m mark) rung() alerts.DeliveryStatus {
	switch m {
	case markReached:
		return alerts.DeliveryReached
	case markOpened:
		return alerts.DeliveryOpened
	case markReleased:
		return alerts.DeliveryReleased
	}
	return alerts.DeliverySent
}
