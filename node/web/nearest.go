package web

import (
	"cmp"
	"math"
	"slices"

	"hivemesh/alerts"
)

const (
	// headStart is how many of the nearest sockets are written before anything is prepared for the others: more people than
	// any incident wants, and few enough to be written in half a millisecond.
	headStart = 50
	// nearSockets is among how many sockets around an alarm they are looked for: a millisecond of work.
	nearSockets = 500
)

// nearSocket is a socket and how far its person is from the nearest of some alarms; see alerts.Alarm.Distance.
type nearSocket struct {
	s      *socket
	metres float64
}

func nearestFirst(a, b nearSocket) int { return cmp.Compare(a.metres, b.metres) }

// soundNearestLocked writes the alarms of incidents that have begun to call to the people nearest to them, on this
// goroutine, without waking another one first.
func (h *hub) soundNearestLocked(calling []*alerts.Incident) {
	var sounding []nearSocket
	for _, s := range h.socketsNearLocked(calling) {
		near, sounds := nearSocket{s, math.MaxFloat64}, false
		for _, i := range calling {
			for _, a := range h.unheardAlarmsLocked(s, i) {
				near.metres, sounds = min(near.metres, a.Distance(s.who.Subject, s.lastPlace())), true
			}
		}
		if sounds {
			sounding = append(sounding, near)
		}
	}
	slices.SortFunc(sounding, nearestFirst)
	for _, to := range sounding[:min(len(sounding), headStart)] {
		h.enqueueLocked(to.s, h.appendAlarmsLocked(to.s, calling, h.fanOut.items[:0]))
	}
	h.writeLocked()
}

// socketsNearLocked returns at most nearSockets sockets, each once: all there are, or the nearest to the first incidents.
func (h *hub) socketsNearLocked(list []*alerts.Incident) []*socket {
	if len(list) == 0 {
		return nil
	}
	if len(h.sockets) <= nearSockets {
		return h.sockets
	}
	var near []*socket
	list = list[:min(len(list), nearSockets/headStart)]
	for _, i := range list {
		if at := i.Raised.Place.Point; at != nil {
			near = append(near, h.places.nearest(*at, nearSockets/len(list))...)
		}
	}
	slices.SortFunc(near, func(a, b *socket) int { return cmp.Compare(a.slot, b.slot) })
	return slices.Compact(near)
}

// orderLocked returns all sockets, the nearest to any of the incidents first.
func (h *hub) orderLocked(calling []*alerts.Incident) []nearSocket {
	sp := &h.fanOut
	for _, s := range h.sockets {
		near := nearSocket{s, math.MaxFloat64}
		for _, i := range calling {
			near.metres = min(near.metres, alerts.Alarm{Incident: i}.Distance(s.who.Subject, s.lastPlace()))
		}
		sp.order = append(sp.order, near)
	}
	slices.SortFunc(sp.order, nearestFirst)
	return sp.order
}
