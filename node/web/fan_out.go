package web

import (
	"slices"
	"time"

	"hivemesh/alerts"
)

// fanOut is scratch memory, reused by every fan-out.
type fanOut struct {
	incidents []*alerts.Incident // changed incidents whose alarms may start or end
	order     []nearSocket
	items     []item
	ready     [2][]*socket // sockets with queued frames, by queue of the writers
	frames    map[string]int
}

// batch is what one fan-out sends.
type batch struct {
	changes []Change
	early   []*alerts.Incident // their changes are still waiting: only alarms and stand-downs are sent
	calling []*alerts.Incident // those of both with a new wave or call for support
	began   time.Time
}

// add adds later changes, and keeps each incident once. It reuses the memory of early.
func (b *batch) add(changes []Change, early []*alerts.Incident) {
	seen := make(map[alerts.IncidentID]bool, len(changes)+len(early))
	see := func(i *alerts.Incident) (before bool) {
		before, seen[i.ID] = seen[i.ID], true
		return before
	}
	for _, c := range changes {
		seen[c.Incident.ID] = true
	}
	b.changes = append(slices.DeleteFunc(b.changes, func(c Change) bool { return see(c.Incident) }), changes...)
	b.early = slices.DeleteFunc(append(early, b.early...), see)
}

const (
	// flushEvery is how many sockets are handed to the writers at a time, which write while the next are prepared.
	flushEvery = 50
	// giveWayFor is how long after its start a fan-out to a crowd is begun anew when further changes arrive: usually the
	// record of its alarm, or the rest of a burst. A socket then gets all of them in one write, and writes are most of the work.
	giveWayFor = 50 * time.Millisecond
	// giveWayBelow is from how many incidents on it does not: the next batch is added, and all must fit a socket's queue.
	giveWayBelow = batchIncidents
)

// fanOutLocked sends changed incidents to the sockets: to the nearest people first, and to each its alarms before the
// new state of the incidents. Each socket gets its frames of a batch together. false: it gave way to further changes
// before all had it, and is to be called again with them. No alarm is sent twice by that, since alarms follow from what a
// device has heard, and a state that is sent twice changes nothing.
func (h *hub) fanOutLocked(b *batch) (sent bool) {
	if len(b.changes)+len(b.early) == 0 {
		return true
	}
	sp := &h.fanOut
	sp.incidents = slices.Clone(b.early)
	for _, c := range b.changes {
		sp.incidents = append(sp.incidents, c.Incident)
	}
	called := len(b.calling)
	for _, i := range sp.incidents {
		if was := h.openIncidents[i.ID]; !i.Status.Closed() && callsOf(i) > callsOf(was) {
			b.calling = append(b.calling, i)
		}
		h.trackLocked(i)
		h.makers.addPending(i)
	}
	h.soundNearestLocked(b.calling[called:])
	sent = h.sendToAllLocked(b)
	h.flushLocked()
	h.metrics.delivered(sp.frames)
	sp.incidents, sp.order = nil, reset(sp.order)
	return sent
}

// callsOf counts the waves and calls for support of an incident, which may be nil.
func callsOf(i *alerts.Incident) int {
	if i == nil {
		return 0
	}
	return len(i.Waves) + len(i.Support)
}

// sendToAllLocked queues a batch for each socket; false: it gave way.
func (h *hub) sendToAllLocked(b *batch) bool {
	sp := &h.fanOut
	tails := make([]string, len(b.changes))
	for n, c := range b.changes {
		tails[n] = cursorTail(c.Cursor)
	}
	for n, to := range h.orderLocked(b.calling) {
		if n%flushEvery == 0 && len(h.sockets) > flushEvery {
			if h.flushLocked(); len(sp.incidents) < giveWayBelow && time.Since(b.began) < giveWayFor && h.inbox.hasIncidents() {
				return false
			}
		}
		items := h.appendAlarmsLocked(to.s, sp.incidents, sp.items[:0])
		h.enqueueLocked(to.s, h.appendUpdatesLocked(to.s, b.changes, tails, items))
	}
	return true
}

// appendAlarmsLocked adds the alarms of incidents that s has not sounded yet.
func (h *hub) appendAlarmsLocked(s *socket, list []*alerts.Incident, items []item) []item {
	for _, i := range list {
		for _, a := range h.unheardAlarmsLocked(s, i) {
			items = h.appendAlarmLocked(s, a, items)
		}
	}
	return items
}

// enqueueLocked queues items for a socket, and remembers to flush it.
func (h *hub) enqueueLocked(s *socket, items []item) {
	h.fanOut.items = items
	if at, ok := s.enqueue(items...); ok {
		h.fanOut.ready[at] = append(h.fanOut.ready[at], s)
	}
	for _, it := range items {
		h.fanOut.frames[it.f.kind]++
	}
}

// writeLocked writes to the sockets with queued frames on this goroutine.
func (h *hub) writeLocked() {
	for at, list := range h.fanOut.ready {
		for _, s := range list {
			h.direct.serve(s, at)
		}
		h.fanOut.ready[at] = reset(list)
	}
}

// directWrites is up to how many writes take less time than waking a writer.
const directWrites = 4

// flushLocked hands the sockets with queued frames to the writers, unless they are few.
func (h *hub) flushLocked() {
	if len(h.fanOut.ready[urgentQueue])+len(h.fanOut.ready[otherQueue]) <= directWrites {
		h.writeLocked()
	}
	for at, list := range h.fanOut.ready {
		if len(list) > 0 {
			h.writers.add(at, list...)
			h.fanOut.ready[at] = reset(list)
		}
	}
}

func reset[T any](s []T) []T {
	clear(s)
	return s[:0]
}

// unheardAlarmsLocked lists the alarms of i that s still has to sound.
func (h *hub) unheardAlarmsLocked(s *socket, i *alerts.Incident) []alerts.Alarm {
	if i.Ended != nil || i.Status.Closed() {
		return nil
	}
	delete(s.standDownSent, i.ID)
	if list := h.station.Rules().AlarmsFor(i, s.listener(), s.heard); len(list) > 0 && h.isNewestLocked(s) {
		return list
	}
	return nil
}

// appendAlarmLocked adds the frame of an alarm, and marks it as heard by s.
func (h *hub) appendAlarmLocked(s *socket, a alerts.Alarm, items []item) []item {
	i := a.Incident
	e := h.encodedLocked(i)
	f := h.alarmFrameLocked(s.who, e.classOf(h.station.Rules(), s.who), e, a)
	if f == nil {
		return items
	}
	s.markHeard(i.ID, a.Wave, a.Support)
	h.countReceiptLocked(s, i.ID, a.Wave, markSent)
	return append(items, item{f, alarmTail(s.lastPlace(), a.Place())})
}

// appendUpdatesLocked adds stand-downs and the new state of incidents.
func (h *hub) appendUpdatesLocked(s *socket, changes []Change, tails []string, items []item) []item {
	for _, i := range h.fanOut.incidents {
		items = h.appendEndLocked(s, i, items)
	}
	items, caught := h.appendCaughtUpLocked(s, changes, items)
	for n, c := range changes {
		if !slices.Contains(caught, c.Incident.Cell) {
			items = h.appendIncidentLocked(s, c, tails[n], items)
		}
	}
	return items
}

// appendCaughtUpLocked adds what the client missed in cells whose records were behind the client's cursor and have now
// caught up. It includes the changes of these cells in their latest state; sending them as well could show an incident
// in an earlier state.
func (h *hub) appendCaughtUpLocked(s *socket, changes []Change, items []item) (_ []item, cells []alerts.CellID) {
	if len(s.stationBehind) == 0 || s.pendingHistory != nil {
		return items, nil
	}
	for _, c := range changes {
		cell := c.Incident.Cell
		if known, late := s.isBehind(cell, c.Cursor); late && !c.Cursor.Before(known.Furthest()) {
			delete(s.stationBehind, cell)
			items, cells = append(items, h.missedSinceLocked(s, cell, known)...), append(cells, cell)
		}
	}
	return items, cells
}

// appendIncidentLocked adds the new state of an incident, if s may see it.
func (h *hub) appendIncidentLocked(s *socket, c Change, tail string, items []item) []item {
	i := c.Incident
	if s.pendingHistory != nil || i.SilentAt(s.who.Subject) {
		return items // the pending history will include this change
	}
	e := h.encodedLocked(i)
	class := e.classOf(h.station.Rules(), s.who)
	if class == "" {
		return items
	}
	if _, late := s.isBehind(i.Cell, c.Cursor); late || h.clientAheadLocked(s, i) {
		return items
	}
	if f := h.incidentFrameLocked(s.who, class, e); f != nil {
		items = append(items, item{f, h.actionsTailLocked(s.who, class, e) + tail})
	}
	return items
}

// isNewestLocked: of several sockets of one device only the newest sounds alarms, so that the device sounds once.
func (h *hub) isNewestLocked(s *socket) bool {
	list := s.device.sockets
	return len(list) > 0 && list[len(list)-1] == s
}

func (s *socket) lastPlace() *alerts.Point {
	if s.position != nil {
		return s.position
	}
	return s.home
}

func (s *socket) listener() alerts.Listener {
	return alerts.Listener{Subject: s.who.Subject, Skills: s.who.skills, At: s.lastPlace(), Duty: s.duty}
}

// markHeard notes that the device sounds for a wave or call for support.
func (s *socket) markHeard(in alerts.IncidentID, wave int, support *alerts.Support) {
	if s.heard.Waves == nil {
		s.heard.Waves = map[alerts.IncidentID]int{}
	}
	if support != nil {
		if s.heard.Support == nil {
			s.heard.Support = map[alerts.Hash]bool{}
		}
		s.heard.Support[support.Event] = true
	}
	s.heard.Waves[in] = max(s.heard.Waves[in], wave)
}

// offerAlarmsLocked sends the open alarms that s has not sounded: after its person moved or changed duty or roles, or
// when the device's newer socket closed.
func (h *hub) offerAlarmsLocked(s *socket) {
	items := h.fanOut.items[:0]
	for _, i := range h.openIncidents {
		if i.Ended != nil {
			items = h.appendStandDownLocked(s, i, items)
		}
		for _, a := range h.unheardAlarmsLocked(s, i) {
			items = h.appendAlarmLocked(s, a, items)
		}
	}
	h.sendAllLocked(s, items)
}

// sendAllLocked queues items for one socket, beyond the usual limit, and counts them.
func (h *hub) sendAllLocked(s *socket, items []item) {
	s.reserve(len(items))
	h.enqueueLocked(s, items)
	h.flushLocked()
	h.metrics.delivered(h.fanOut.frames)
}
