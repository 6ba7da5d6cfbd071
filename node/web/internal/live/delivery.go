package live

import (
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// sendDeliveryLocked sends a delivery status to the dispatchers of the incident.
func (h *Hub) sendDeliveryLocked(in alerts.IncidentID, r api.DeliveryStatus) {
	i, ok := h.incidents.Incident(in)
	if !ok || h.watchers == 0 {
		return
	}
	it := newItem("roll", api.DeliveryFrame{Type: "roll", Incident: in, People: listOf(r.People), More: r.More})
	it.f.topic = "roll/" + string(in)
	rules := h.county.Rules()
	for _, s := range h.sockets {
		if s.watches && rules.MaySeeDelivery(s.who.Subject, i) {
			s.push(it)
		}
	}
}

// deliveriesAtOnce is how many updates are passed on in one call: few enough to stay in the processor's cache.
const deliveriesAtOnce = 256

// reportDeliveries tells the station how far a wave has got with each person.
func (h *Hub) reportDeliveries(t tally) {
	if t.key.wave < 1 {
		return // calls for support are only counted
	}
	rows := make([]api.DeliveryUpdate, 0, min(len(t.unreported), deliveriesAtOnce))
	for some := range slices.Chunk(t.unreported, deliveriesAtOnce) {
		rows = rows[:0]
		for _, d := range some {
			rows = append(rows, api.DeliveryUpdate{Person: d.of.person, Wave: t.key.wave, Rung: d.m.rung(), At: t.since})
		}
		h.presence.ReportDelivery(t.key.incident, rows)
	}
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
