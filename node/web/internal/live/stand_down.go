package live

import (
	"hivemesh/alerts"
	"hivemesh/node/api"
)

// appendStandDownLocked adds a stand-down if i has ended, and the device heard its alarm or the person is expected. It
// is sent once, even if the person may no longer see i: the wave that called may have been refused since.
func (h *Hub) appendStandDownLocked(s *socket, i *alerts.Incident, items []item) []item {
	wave, heard := s.heard.Waves[i.ID]
	if expected := len(i.Waves) > 0 && (i.Expects(s.who.Person) || i.Answers[s.who.Person].SentHome()); !heard && !expected {
		return items // there was no alarm
	}
	if wave == 0 && (i.SentAfterAlarm(s.who.Person) || i.SoundsSupport(s.who.Roles)) || !s.markStoodDown(i.ID) {
		return items
	}
	if h.county.Rules().ClassOf(s.who.Subject, i) == "" {
		return append(items, h.hiddenStandDownLocked(i))
	}
	if it, merged := h.mergedFrameLocked(s, i); merged {
		return append(items, it)
	}
	e := h.encodedLocked(i)
	if e.standDown == nil {
		f := api.StoodDownFrame{Type: "stood_down", Incident: i.ID}
		if i.Ended != nil {
			f.Kind, f.Found, f.Provisional = i.Ended.Kind, i.Found(), isPendingEvent(i, i.Ended.Event)
		}
		it := newItem("stood_down", f)
		e.standDown = &it
	}
	return append(items, *e.standDown)
}

// markStoodDown notes that a stand-down is sent; false: it was sent before.
func (s *socket) markStoodDown(in alerts.IncidentID) bool {
	if s.standDownSent[in] {
		return false
	}
	if s.standDownSent == nil {
		s.standDownSent = map[alerts.IncidentID]bool{}
	}
	s.standDownSent[in] = true
	return true
}

// appendRelease tells a person that enough others are coming. Each of the person's sockets gets it once.
func (s *socket) appendRelease(i *alerts.Incident, items []item) []item {
	a, free := i.ReleasedAsSurplus(s.who.Person)
	if !free || i.Expects(s.who.Person) || s.releaseSent[i.ID] == a.Event {
		return items
	}
	if s.releaseSent == nil {
		s.releaseSent = map[alerts.IncidentID]alerts.Hash{}
	}
	s.releaseSent[i.ID] = a.Event
	return append(items, newItem("stood_down", api.StoodDownFrame{Type: "stood_down", Incident: i.ID, Kind: alerts.KindReleased, Provisional: a.Provisional}))
}

func isPendingEvent(i *alerts.Incident, event alerts.Hash) bool {
	for n := len(i.Log) - 1; n >= 0 && i.Log[n].Provisional; n-- {
		if i.Log[n].Event.ID == event {
			return true
		}
	}
	return false
}

// appendEndLocked adds the frame that ends the person's part in i, if any.
func (h *Hub) appendEndLocked(s *socket, i *alerts.Incident, items []item) []item {
	if hasEnded(i) {
		return h.appendStandDownLocked(s, i, items)
	}
	return s.appendRelease(i, items)
}
