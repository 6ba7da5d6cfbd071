package web

import (
	"context"
	"net/http"
	"slices"
	"time"

	"hivemesh/alerts"
)

// DeliveryUpdate is how far one wave got with one person, at one station or by one notifier.
type DeliveryUpdate struct {
	Person   alerts.PersonID
	Wave     int
	Rung     alerts.DeliveryStatus
	At       time.Time
	Notifier string // empty: the websocket
	Reason   string // for unreachable
	Opened   bool   // the alarm had been opened, even if it is released now
}

// DeliveryStatus is who was called to an incident, and how far the alarm got with each.
type DeliveryStatus struct {
	People []DeliveryRow
	More   int // number of people not listed
}

// DeliveryRow is one person of a DeliveryStatus.
type DeliveryRow struct {
	Person   alerts.PersonID       `json:"person"`
	Wave     int                   `json:"wave" doc:"the latest wave that called the person"`
	State    alerts.DeliveryStatus `json:"state" enum:"unreachable,sent,reached,opened,released" doc:"delivery of the alarm; the person's answer is in answer"`
	At       alerts.Stamp          `json:"at"`
	Home     alerts.StationID      `json:"home,omitempty"`
	Notifier string                `json:"carrier,omitempty" doc:"how it was delivered; absent: by websocket"`
	Reason   string                `json:"reason,omitempty" doc:"why the person is unreachable"`
	Answer   alerts.Kind           `json:"answer,omitempty" enum:"accepted,declined,en_route,on_scene,released"`
	Distance *float64              `json:"distance,omitempty" doc:"metres from the last known position, or from the home station"`
}

// Equal reports whether two rows have the same content.
func (r DeliveryRow) Equal(o DeliveryRow) bool {
	near := r.Distance == nil && o.Distance == nil || r.Distance != nil && o.Distance != nil && *r.Distance == *o.Distance
	at := time.Time(r.At).Equal(time.Time(o.At))
	r.Distance, o.Distance, r.At, o.At = nil, nil, alerts.Stamp{}, alerts.Stamp{}
	return near && at && r == o
}

// DeliveryFrame is the whole delivery status of one incident, sent to its dispatchers at most once a second.
type DeliveryFrame struct {
	Type     string            `json:"type" enum:"roll"`
	Incident alerts.IncidentID `json:"incident"`
	People   []DeliveryRow     `json:"people"`
	More     int               `json:"more,omitempty" doc:"number of people not listed"`
}

// sendDeliveryLocked sends a delivery status to the dispatchers of the incident.
func (h *hub) sendDeliveryLocked(in alerts.IncidentID, r DeliveryStatus) {
	i, ok := h.station.Incident(in)
	if !ok || h.watchers == 0 {
		return
	}
	it := newItem("roll", DeliveryFrame{Type: "roll", Incident: in, People: emptyIfNil(r.People), More: r.More})
	it.f.topic = "roll/" + string(in)
	rules := h.station.Rules()
	for _, s := range h.sockets {
		if s.watches && rules.MaySeeDelivery(s.who.Subject, i) {
			s.push(it)
		}
	}
}

// recordDeliveryLocked notes how far a wave got with the socket's person. reportReceipts passes it on.
func (h *hub) recordDeliveryLocked(s *socket, in alerts.IncidentID, wave int, m mark) {
	if wave < 1 {
		return // calls for support are only counted
	}
	if h.deliveries == nil {
		h.deliveries = map[alerts.IncidentID][]DeliveryUpdate{}
	}
	list := h.deliveries[in]
	if len(list) == cap(list) && len(list) > headStart {
		list = slices.Grow(list, len(h.fanOut.order)) // a wave for ten thousand adds one for each
	}
	h.deliveries[in] = append(list, DeliveryUpdate{Person: s.who.Person, Wave: wave, Rung: m.rung(), At: time.Now()})
}

type deliveryOutput struct {
	Body struct {
		People []DeliveryRow `json:"people"`
		More   int           `json:"more,omitempty" doc:"number of people not listed"`
	}
}

func (s *Server) delivery(_ context.Context, c *call, in *incidentInput) (*deliveryOutput, error) {
	i, ok := s.station.Incident(in.ID)
	if !ok || s.station.Rules().ClassOf(c.who.Subject, i) == "" {
		return nil, unknownIncident()
	}
	if !s.station.Rules().MaySeeDelivery(c.who.Subject, i) {
		return nil, problem(http.StatusForbidden, "forbidden", "only dispatchers of the incident may see who was reached, until it is archived",
			"ask a dispatcher").at("path.id")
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
