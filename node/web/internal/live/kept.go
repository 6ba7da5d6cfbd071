package live

import (
	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/disclose"
)

// maxEventMakers bounds the events whose makers are remembered; the oldest are dropped. A maker is needed until the
// event is recorded: seconds, unless the village is cut off.
const maxEventMakers = 8192

// eventMakers remembers who added the events that are not recorded yet, to send them kept and refused frames.
type eventMakers struct {
	byEvent map[alerts.Hash]*eventMaker
	order   []alerts.Hash // a ring buffer
	next    int
}

type eventMaker struct {
	person   alerts.PersonID
	device   string // Subject.OnDevice; empty: none, or the event was made elsewhere
	incident alerts.IncidentID
}

func newEventMakers() eventMakers { return eventMakers{byEvent: map[alerts.Hash]*eventMaker{}} }

func (o *eventMakers) add(event alerts.Hash, in alerts.IncidentID, p alerts.PersonID, device string) {
	if _, ok := o.byEvent[event]; ok || p == "" {
		return
	}
	if len(o.order) < maxEventMakers {
		o.order = append(o.order, event)
	} else {
		delete(o.byEvent, o.order[o.next])
		o.order[o.next] = event
		o.next = (o.next + 1) % maxEventMakers
	}
	o.byEvent[event] = &eventMaker{person: p, device: device, incident: in}
}

// addPending adds the makers of an incident's pending events, wherever they were added.
func (o *eventMakers) addPending(i *alerts.Incident) {
	for n := len(i.Log) - 1; n >= 0 && i.Log[n].Provisional; n-- {
		o.add(i.Log[n].Event.ID, i.ID, i.Log[n].Event.Actor, "")
	}
}

// TrackEvent remembers who added an event at this station, and sends the first kept frame. It does not wait for a busy hub:
// a fan-out to a crowd, or of all that a station has missed, takes longer than the answer to an alert may.
func (h *Hub) TrackEvent(t api.Submitted, by alerts.Subject) {
	c := change{Change: api.Change{Event: t.Event, Kept: t.Kept}, madeBy: by.Person, madeOn: by.OnDevice, madeIn: t.Incident}
	if !h.mu.TryLock() {
		h.inbox.putMade(c)
		h.inbox.signal()
		return
	}
	defer h.mu.Unlock()
	h.trackEventLocked(c)
}

func (h *Hub) trackEventLocked(c change) {
	h.makers.add(c.Event, c.madeIn, c.madeBy, c.madeOn)
	if now, ok := h.incidents.Kept(c.Event); ok {
		c.Kept = now
	}
	h.sendKeptLocked(c.Event, c.Kept)
}

// sendKeptLocked tells an event's maker how it is stored now.
func (h *Hub) sendKeptLocked(event alerts.Hash, k api.Kept) {
	o := h.makers.byEvent[event]
	if o == nil || len(h.people[o.person]) == 0 {
		return
	}
	h.sendToMakerLocked(o, newItem("kept", api.KeptFrame{Type: "kept", Event: event, Incident: o.incident, Kept: k}))
}

// sendToMakerLocked sends news of an event to its maker's devices, except those that may not know of its incident.
func (h *Hub) sendToMakerLocked(o *eventMaker, it item) {
	i, known := h.incidents.Incident(o.incident)
	for _, s := range h.people[o.person] {
		if known && (i.Status.Closed() || len(i.Reopened) > 0) && i.AskedToReopen(o.person) && h.county.Rules().ClassOf(s.who.Subject, i) == "" {
			continue // a reviewer is never told the incident's id
		}
		if known && s.who.Kiosk && h.county.Rules().ClassOf(s.who.Subject, i) == "" {
			continue // another visitor made it
		}
		if !known && o.device != "" && o.device != s.who.OnDevice {
			continue // it was raised a moment ago, and may be confidential
		}
		if !known || !h.county.Rules().KeptFromDevice(s.who.Subject, i) {
			s.push(it)
		}
	}
}

// sendRefusedLocked tells an event's maker, and dispatchers who see the incident in full, that it was refused and why.
func (h *Hub) sendRefusedLocked(r *api.Refusal) {
	f := api.RefusedFrame{Type: "refused", Event: r.Event, Incident: r.Incident, Code: r.Code, Reason: r.Reason, Missing: r.Missing}
	if r.Lost != nil {
		at := alerts.Stamp(r.Lost.At)
		f.By, f.At, f.Lost = r.Lost.By, &at, &r.Lost.Event
	}
	it := newItem("refused", f)
	i, known := h.incidents.Incident(r.Incident)
	if known {
		for _, l := range i.Log {
			if l.Event.ID == r.Event {
				h.makers.add(r.Event, i.ID, l.Event.Actor, "")
			}
		}
	}
	var maker alerts.PersonID
	if o := h.makers.byEvent[r.Event]; o != nil {
		maker = o.person
		h.sendToMakerLocked(o, it)
	}
	if !known {
		return
	}
	for _, s := range h.sockets {
		if s.watches && s.who.Person != maker && alerts.Full(h.county.Rules().ClassOf(s.who.Subject, i)) {
			s.push(it)
		}
	}
}

// sendReceiptsLocked sends the receipt counts of a wave to those who may see them.
func (h *Hub) sendReceiptsLocked(in alerts.IncidentID, wave int, n api.Counts) {
	i, ok := h.incidents.Incident(in)
	if !ok {
		return
	}
	it := newItem("receipts", api.ReceiptsFrame{Type: "receipts", Incident: in, WaveReceipts: disclose.WaveReceipts(i, wave, n)})
	rules := h.county.Rules()
	for _, s := range h.sockets {
		if (s.seesFull || s.who.Person == i.RaisedBy) && rules.MaySeeReceipts(s.who.Subject, i) {
			s.push(it)
		}
	}
}
