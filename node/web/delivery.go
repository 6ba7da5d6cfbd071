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

// deliveriesAtOnce is how many updates are passed on in one call: few enough to stay in the processor's cache.
const deliveriesAtOnce = 256

// reportDeliveries tells the station how far a wave has got with each person.
func (h *hub) reportDeliveries(t tally) {
	if t.key.wave < 1 {
		return // calls for support are only counted
	}
	rows := make([]DeliveryUpdate, 0, min(len(t.unreported), deliveriesAtOnce))
	for some := range slices.Chunk(t.unreported, deliveriesAtOnce) {
		rows = rows[:0]
		for _, d := range some {
			rows = append(rows, DeliveryUpdate{Person: d.of.person, Wave: t.key.wave, Rung: d.m.rung(), At: t.since})
		}
		h.station.ReportDelivery(t.key.incident, rows)
	}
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
