package live

import (
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// fanOut is scratch memory, reused by every fan-out.
type fanOut struct {
	incidents []*encoded // changed incidents whose alarms may start or end
	order     []nearSocket
	tails     tails
	items     []item
	ready     [2][]*socket // sockets with queued frames, by queue of the writers
	frames    map[string]int
}

// batch is what one fan-out sends.
type batch struct {
	changes []api.Change
	early   []*alerts.Incident // their changes are still waiting: only alarms and stand-downs are sent
	began   time.Time
}

// add adds later changes, and keeps each incident once. It reuses the memory of early.
func (b *batch) add(changes []api.Change, early []*alerts.Incident) {
	seen := make(map[alerts.IncidentID]bool, len(changes)+len(early))
	see := func(i *alerts.Incident) (before bool) {
		before, seen[i.ID] = seen[i.ID], true
		return before
	}
	for _, c := range changes {
		seen[c.Incident.ID] = true
	}
	b.changes = append(slices.DeleteFunc(b.changes, func(c api.Change) bool { return see(c.Incident) }), changes...)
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
func (h *Hub) fanOutLocked(b *batch) (sent bool) {
	if len(b.changes)+len(b.early) == 0 {
		return true
	}
	sp := &h.fanOut
	for _, i := range b.early {
		sp.incidents = append(sp.incidents, h.encodedLocked(i))
	}
	for _, c := range b.changes {
		sp.incidents = append(sp.incidents, h.encodedLocked(c.Incident))
	}
	var calling []*encoded // those with a new wave or call for support
	for _, e := range sp.incidents {
		if i := e.view; !i.Status.Closed() && callsOf(i) > callsOf(h.openIncidents[i.ID]) {
			calling = append(calling, e)
		}
		h.trackLocked(e.view)
		h.makers.addPending(e.view)
	}
	h.soundNearestLocked(calling)
	h.orderLocked(calling)
	sent = h.sendToAllLocked(b)
	h.flushLocked()
	h.metrics.delivered(sp.frames)
	for _, e := range sp.incidents {
		e.patches = nil // they would keep the earlier editions in memory
	}
	if sp.incidents = reset(sp.incidents); sent {
		sp.order = reset(sp.order)
	}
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
func (h *Hub) sendToAllLocked(b *batch) bool {
	sp := &h.fanOut
	states := h.newStatesLocked(b.changes)
	for n, to := range sp.order {
		if n%flushEvery == 0 && len(h.sockets) > flushEvery {
			if h.flushLocked(); len(sp.incidents) < giveWayBelow && time.Since(b.began) < giveWayFor && h.inbox.hasIncidents() {
				return false
			}
		}
		items := h.appendAlarmsLocked(to.s, sp.incidents, sp.items[:0])
		h.enqueueLocked(to.s, h.appendUpdatesLocked(to.s, states, items))
	}
	return true
}

// appendAlarmsLocked adds the alarms of incidents that s has not sounded yet.
func (h *Hub) appendAlarmsLocked(s *socket, list []*encoded, items []item) []item {
	rules, who := h.county.Rules(), s.listener()
	for _, e := range list {
		if hasEnded(e.view) && len(e.view.Support) == 0 {
			continue
		}
		if !hasEnded(e.view) {
			delete(s.standDownSent, e.view.ID)
		}
		for _, a := range rules.AlarmsFor(e.view, who, s.heard) {
			items = h.appendAlarmLocked(s, e, a, items)
		}
	}
	return items
}

// enqueueLocked queues items for a socket, and remembers to flush it.
func (h *Hub) enqueueLocked(s *socket, items []item) {
	h.fanOut.items = items
	if at, ok := s.enqueue(items...); ok {
		h.fanOut.ready[at] = append(h.fanOut.ready[at], s)
	}
	for _, it := range items {
		h.fanOut.frames[it.f.kind]++
	}
}

// writeLocked writes to the sockets with queued frames on this goroutine.
func (h *Hub) writeLocked() {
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
func (h *Hub) flushLocked() {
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

// hasEnded reports whether the alarm of i, if it had one, is over.
func hasEnded(i *alerts.Incident) bool { return i.Ended != nil || i.Status.Closed() }

// appendAlarmLocked adds the frame of an alarm, and marks it as heard by s.
func (h *Hub) appendAlarmLocked(s *socket, e *encoded, a alerts.Alarm, items []item) []item {
	if a.Support != nil && !e.view.SupportDue(a.Support, h.now()) {
		return items
	}
	f := h.alarmFrameLocked(s.who, e.classOf(h.county.Rules(), s.who), e, a)
	if f == nil {
		return items
	}
	if a.Support != nil && hasEnded(e.view) {
		items = h.appendStandDownLocked(s, e.view, items) // first, or it would silence the call
	}
	s.markHeard(e.view.ID, a.Wave, a.Support)
	h.shown.add(e.view.ID, s.slot)
	h.countLocked(h.tallyLocked(e.view.ID, a.Wave), s, markSent, e.view.RaisedBy)
	to := a.Place()
	if s.who.Bounds != nil && (a.Support == nil || a.Support.Place == nil) { // distance and bearing must not tell more than the card
		to = h.county.Rules().KnownAs(s.who.Subject, e.view).Place.Point
	}
	return append(items, item{f, h.fanOut.tails.ofAlarm(s.lastPlace(), to)})
}

// newState is the new state of an incident, with what is the same for all sockets.
type newState struct {
	*encoded
	cursor api.Cursor
	tail   string // of the cursor
}

func (h *Hub) newStatesLocked(changes []api.Change) []newState {
	list := make([]newState, len(changes))
	for n, c := range changes {
		list[n] = newState{h.encodedLocked(c.Incident), c.Cursor, cursorTail(c.Cursor)}
	}
	return list
}

// appendUpdatesLocked adds stand-downs, withdrawals and the new state of incidents.
func (h *Hub) appendUpdatesLocked(s *socket, states []newState, items []item) []item {
	for _, e := range h.fanOut.incidents {
		items = h.appendWithdrawalLocked(s, e, h.appendEndLocked(s, e.view, items))
	}
	items, caught := h.appendCaughtUpLocked(s, states, items)
	for _, u := range states {
		if !slices.Contains(caught, u.view.Cell) {
			items = h.appendIncidentLocked(s, u, items)
		}
	}
	return items
}

// appendCaughtUpLocked adds what the client missed in cells whose records were behind the client's cursor and have now
// caught up. It includes the changes of these cells in their latest state; sending them as well could show an incident
// in an earlier state.
func (h *Hub) appendCaughtUpLocked(s *socket, states []newState, items []item) (_ []item, cells []alerts.CellID) {
	if len(s.stationBehind) == 0 || s.pendingHistory != nil {
		return items, nil
	}
	for _, u := range states {
		cell := u.view.Cell
		if known, late := s.isBehind(cell, u.cursor); late && !u.cursor.Before(known.Furthest()) {
			delete(s.stationBehind, cell)
			items, cells = append(items, h.missedSinceLocked(s, cell, known)...), append(cells, cell)
		}
	}
	return items, cells
}

// appendIncidentLocked adds the new state of an incident, if s may see it.
func (h *Hub) appendIncidentLocked(s *socket, u newState, items []item) []item {
	i := u.view
	if s.pendingHistory != nil || i.SilentAt(s.who.Subject) {
		return items // the pending history will include this change
	}
	class := u.classOf(h.county.Rules(), s.who)
	if class == "" {
		return items
	}
	if _, late := s.isBehind(i.Cell, u.cursor); late || h.clientAheadLocked(s, i) {
		return items
	}
	if f := h.stateFrameLocked(s, class, u.encoded); f != nil {
		h.shown.add(i.ID, s.slot)
		items = append(items, h.incidentItemLocked(s.who, f, h.actionsTailLocked(s.who, class, u.encoded)+u.tail))
	}
	return items
}

// isNewest: of several sockets of one device only the newest sounds alarms, so that the device sounds once.
func (s *socket) isNewest() bool {
	list := s.device.sockets
	return len(list) > 0 && list[len(list)-1] == s
}

func (s *socket) lastPlace() *alerts.Point {
	if s.position != nil {
		return s.position
	}
	return s.home
}

// listener is who hears alarms on this socket: nobody, if the device has a newer one.
func (s *socket) listener() alerts.Listener {
	who := s.who.Listener
	who.At, who.Accuracy, who.Duty = s.lastPlace(), float64(s.fix.accuracy), s.duty && s.isNewest()
	return who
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
func (h *Hub) offerAlarmsLocked(s *socket) {
	items := h.fanOut.items[:0]
	for _, i := range h.openIncidents {
		if i.Ended != nil {
			items = h.appendStandDownLocked(s, i, items)
		}
		items = h.appendAlarmsLocked(s, []*encoded{h.encodedLocked(i)}, items)
	}
	h.sendAllLocked(s, items)
}

// sendAllLocked queues items for one socket, beyond the usual limit, and counts them.
func (h *Hub) sendAllLocked(s *socket, items []item) {
	s.reserve(len(items))
	h.enqueueLocked(s, items)
	h.flushLocked()
	h.metrics.delivered(h.fanOut.frames)
}
