package live

import (
	"maps"
	"time"

	"hivemesh/node/api"
)

const (
	// ArrivalsEvery is how often, in ticks, arrivals are estimated again.
	ArrivalsEvery = 5
	// arrivalSlack is by how much an estimate may be off before it is sent again.
	arrivalSlack = 30 * time.Second
)

// sendArrivalsLocked sends an incident again when somebody's arrival has changed without an event: a first position has
// come, the person is held up, or the position has gone stale. The frame has no cursor, since the record has not moved.
func (h *Hub) sendArrivalsLocked() {
	if h.ticks%ArrivalsEvery != 0 || h.writers.busy() {
		return
	}
	rules := h.county.Rules()
	near := func(a, b time.Time) bool { return a.Sub(b).Abs() < arrivalSlack }
	for id, i := range h.openIncidents {
		if i.Coming() == 0 {
			continue
		}
		e, due := h.encodedLocked(i), rules.ExpectedArrivals(i, h.presence.Responder)
		if maps.EqualFunc(e.arrivals, due, near) {
			continue
		}
		if now, _ := h.incidents.Incident(id); now != i {
			continue // a later state is on its way, and a new client may have it already
		}
		e.arrivals = due
		clear(e.incident)
		e.editions = nil
		for _, s := range h.sockets {
			if len(s.stationBehind) == 0 {
				h.enqueueLocked(s, h.appendIncidentLocked(s, newState{encoded: e, tail: cursorTail(api.Cursor{})}, h.fanOut.items[:0]))
			}
		}
		e.patches = nil
		h.flushLocked()
	}
}
