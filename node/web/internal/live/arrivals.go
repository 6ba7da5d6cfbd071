package live

import (
	"maps"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const (
	// ArrivalsEvery is how often, in ticks, arrivals are estimated again.
	ArrivalsEvery = 5
	// arrivalSlack is by how much an estimate may be off before it is sent again.
	arrivalSlack = 30 * time.Second
	// crowdFrom is from how many answers on an incident's arrivals are estimated only every crowdEvery ticks. Somebody has
	// always moved then, and each event would send every phone the whole list of responders again.
	crowdFrom  = 20
	crowdEvery = 60
)

// crowd holds the responders of an incident as they were when its arrivals were last estimated, or when they last answered.
type crowd struct {
	since  int // tick
	people map[alerts.PersonID]heldResponder
}

type heldResponder struct {
	answer alerts.Hash
	alerts.ResponderInfo
}

// respondersLocked returns the function that looks up people for the frames of i. It must be called with the hub locked.
func (h *Hub) respondersLocked(i *alerts.Incident) func(alerts.PersonID) alerts.ResponderInfo {
	if len(i.Answers) < crowdFrom || i.Status.Closed() {
		return h.presence.Responder
	}
	c := h.crowds[i.ID]
	if c == nil {
		c = &crowd{since: h.ticks, people: map[alerts.PersonID]heldResponder{}}
		h.crowds[i.ID] = c
	}
	return func(p alerts.PersonID) alerts.ResponderInfo {
		held, known := c.people[p]
		if answer := i.Answers[p].Event; !known || held.answer != answer {
			held = heldResponder{answer, h.presence.Responder(p)}
			c.people[p] = held
		}
		return held.ResponderInfo
	}
}

// sendArrivalsLocked sends an incident again when somebody's arrival has changed without an event: a first position has
// come, the person is held up, or the position has gone stale. The frame has no cursor, since the record has not moved.
func (h *Hub) sendArrivalsLocked() {
	if h.ticks%ArrivalsEvery != 0 || h.writers.busy() {
		return
	}
	maps.DeleteFunc(h.crowds, func(_ alerts.IncidentID, c *crowd) bool { return h.ticks-c.since >= crowdEvery })
	rules := h.county.Rules()
	near := func(a, b time.Time) bool { return a.Sub(b).Abs() < arrivalSlack }
	for id, i := range h.openIncidents {
		if i.Coming() == 0 {
			continue
		}
		e, due := h.encodedLocked(i), rules.ExpectedArrivals(i, h.respondersLocked(i))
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
