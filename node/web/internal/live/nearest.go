package live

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
func (h *Hub) soundNearestLocked(calling []*encoded) {
	var sounding []nearSocket
	rules := h.county.Rules()
	for _, s := range h.socketsNearLocked(calling) {
		near, sounds := nearSocket{s, math.MaxFloat64}, false
		for _, e := range calling {
			for _, a := range rules.AlarmsFor(e.view, s.listener(), s.heard) {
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
func (h *Hub) socketsNearLocked(list []*encoded) []*socket {
	if len(list) == 0 {
		return nil
	}
	if len(h.sockets) <= nearSockets {
		return h.sockets
	}
	var near []*socket
	list = list[:min(len(list), nearSockets/headStart)]
	for _, e := range list {
		if at := e.view.Raised.Place.Point; at != nil {
			near = append(near, h.places.nearest(*at, nearSockets/len(list))...)
		}
	}
	slices.SortFunc(near, func(a, b *socket) int { return cmp.Compare(a.slot, b.slot) })
	return slices.Compact(near)
}

// orderLocked puts all sockets into fanOut.order, the nearest to any of the incidents first. After a fan-out that gave way,
// its incidents count as well.
func (h *Hub) orderLocked(calling []*encoded) {
	sp := &h.fanOut
	for _, s := range h.sockets[len(sp.order):] {
		sp.order = append(sp.order, nearSocket{s, math.MaxFloat64})
	}
	if len(calling) == 0 {
		return
	}
	for k := range sp.order {
		near := &sp.order[k]
		for _, e := range calling {
			near.metres = min(near.metres, alerts.Alarm{Incident: e.view}.Distance(near.s.who.Subject, near.s.lastPlace()))
		}
	}
	slices.SortFunc(sp.order, nearestFirst)
}
