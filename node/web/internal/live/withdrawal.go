package live

import (
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// An incident can become hidden from a page that shows it: by a correction, a merge, new rules or a lost role. Only such
// pages are told, since everybody else may not know that it exists.

// shownTo says which sockets' pages show an open incident, by socket.slot. A set per socket would take thirty times the memory.
type shownTo map[alerts.IncidentID][]bool

func (m shownTo) has(in alerts.IncidentID, slot int) bool {
	row := m[in]
	return slot >= 0 && slot < len(row) && row[slot]
}

func (m shownTo) add(in alerts.IncidentID, slot int) {
	if slot < 0 {
		return
	}
	row := m[in]
	if slot >= len(row) {
		row = append(row, make([]bool, slot+1-len(row))...)
		m[in] = row
	}
	row[slot] = true
}

// detach forgets the socket at slot, whose place the one at last takes.
func (m shownTo) detach(slot, last int) {
	for in, row := range m {
		if slot < len(row) {
			row[slot] = m.has(in, last)
		}
		if last < len(row) {
			row[last] = false
		}
	}
}

// appendWithdrawalLocked withdraws i if the page shows it and its person may no longer see it. Whoever was called or is
// expected gets a stand-down first, which also stops pages that do not know the other frame.
func (h *Hub) appendWithdrawalLocked(s *socket, e *encoded, items []item) []item {
	i := e.view
	if !h.shown.has(i.ID, s.slot) || e.classOf(h.county.Rules(), s.who) != "" || h.mayBeOutdatedLocked(s, i) {
		return items
	}
	h.shown[i.ID][s.slot] = false
	h.held.forget(i.ID, s.slot)
	if _, heard := s.heard.Waves[i.ID]; (heard || i.Expects(s.who.Person) || i.Answers[s.who.Person].SentHome()) && s.markStoodDown(i.ID) {
		items = append(items, h.hiddenStandDownLocked(i))
	}
	return append(items, newItem("withdrawn", api.WithdrawnFrame{Type: "withdrawn", Incident: i.ID}))
}

// mayBeOutdatedLocked reports whether the client knows more of i than this station. What the station lacks may be the
// very event that called the person.
func (h *Hub) mayBeOutdatedLocked(s *socket, i *alerts.Incident) bool {
	here := h.incidents.Cursor(i.Cell)
	if known, late := s.isBehind(i.Cell, here); late && here.Before(known.Furthest()) || h.clientAheadLocked(s, i) {
		return true
	}
	heard := s.heard.Waves[i.ID]
	known := slices.ContainsFunc(i.Waves, func(w alerts.Wave) bool { return w.Number >= heard })
	return heard > 0 && !known && !hasEnded(i) && !h.county.Rules().Sealed(i)
}

// hiddenStandDownLocked is the stand-down for somebody who may not see i: it has no details.
func (h *Hub) hiddenStandDownLocked(i *alerts.Incident) item {
	return newItem("stood_down", api.StoodDownFrame{Type: "stood_down", Incident: i.ID, Police: h.county.Rules().CategoryOf(i).PoliceOnly()})
}

// withdrawHiddenLocked withdraws what new rules or roles hide from s.
func (h *Hub) withdrawHiddenLocked(s *socket) {
	items := h.fanOut.items[:0]
	for _, i := range h.openIncidents {
		items = h.appendWithdrawalLocked(s, h.encodedLocked(i), items)
	}
	h.sendAllLocked(s, items)
}

// withdrawMissedLocked notes the incidents that a hello names as shown, and withdraws those that were hidden meanwhile.
func (h *Hub) withdrawMissedLocked(s *socket, named []*alerts.Incident) {
	items := h.fanOut.items[:0]
	for _, i := range named {
		if now, ok := h.closed.incident(i.ID); ok {
			h.shown.add(i.ID, s.slot)
			items = h.appendWithdrawalLocked(s, h.encodedLocked(now), items)
		}
	}
	h.sendAllLocked(s, items)
}
