package live

import (
	"errors"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// receipt handles a receipt frame.
func (h *Hub) receipt(s *socket, f api.ReceiptFrame) (string, error) {
	mark, ok := map[string]mark{"reached": markReached, "opened": markOpened, "released": markReleased}[f.State]
	if !ok {
		return "unknown_state", errors.New("state must be reached, opened or released")
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	if s.slot < 0 {
		return "", nil
	}
	if f.Support != nil && !s.heard.Support[*f.Support] || f.Support == nil && (f.Wave < 1 || f.Wave > s.heard.Waves[f.Incident]) {
		return "not_heard", errors.New("this device was not sent that alarm")
	}
	wave := f.Wave
	var support *alerts.Support
	if f.Support != nil {
		wave, support = 0, &alerts.Support{Event: *f.Support}
	}
	for _, other := range s.device.sockets { // all pages on the device
		other.markHeard(f.Incident, wave, support)
	}
	h.countLocked(h.tallyLocked(f.Incident, wave), s, mark, h.reporterLocked(f.Incident))
	return "", nil
}

// reporterLocked returns who raised an incident; nobody, if it is not known here.
func (h *Hub) reporterLocked(in alerts.IncidentID) alerts.PersonID {
	if i := h.openIncidents[in]; i != nil {
		return i.RaisedBy
	}
	if i, known := h.incidents.Incident(in); known {
		return i.RaisedBy
	}
	return ""
}

// countLocked counts what happened to a wave on the socket's device.
func (h *Hub) countLocked(t *tally, s *socket, m mark, reporter alerts.PersonID) {
	own := s.who.Person == reporter // the reporter's own device does not show that anybody else was reached
	if !t.add(s.device, m, own) {
		return
	}
	if len(t.unreported) == 0 {
		t.since, h.changedTallies = time.Now(), append(h.changedTallies, t)
		select {
		case h.receiptsDue <- struct{}{}:
		default:
		}
	}
	if len(t.unreported) == cap(t.unreported) && len(t.unreported) > headStart {
		t.unreported = slices.Grow(t.unreported, len(h.fanOut.order)) // a wave for ten thousand adds one for each
	}
	t.unreported = append(t.unreported, deviceMark{s.device, m})
}

// mark is the set of states of one wave on one device.
type mark uint8

const (
	markSent mark = 1 << iota
	markReached
	markOpened
	markReleased
)

// tally counts the devices of this station for one wave.
type tally struct {
	key     waveKey
	marks   []mark // by device.number
	n       api.Counts
	endedAt time.Time

	unreported []deviceMark // if there are any, the tally is in Hub.changedTallies
	since      time.Time    // when the first of them was counted
	reported   api.Counts
}

// deviceMark is a state that a wave reached on a device.
type deviceMark struct {
	of *device
	m  mark
}

func (h *Hub) tallyLocked(in alerts.IncidentID, wave int) *tally {
	key := waveKey{in, wave}
	t := h.tallies[key]
	if t == nil {
		t = &tally{key: key}
		h.tallies[key] = t
	}
	return t
}

// add counts each state of a device once, and reports whether any is new. Opened implies reached. Devices of the
// reporter are not counted.
func (t *tally) add(of *device, m mark, own bool) bool {
	if lacking := of.number + 1 - len(t.marks); lacking > 0 {
		t.marks = append(t.marks, make([]mark, lacking)...)
	}
	had := t.marks[of.number]
	add := m
	if m == markOpened {
		add |= markReached
	}
	add &^= had
	if add == 0 {
		return false
	}
	t.marks[of.number] = had | add
	if own {
		return true
	}
	one := func(bit mark) int {
		if add&bit != 0 {
			return 1
		}
		return 0
	}
	t.n.Sent += one(markSent)
	t.n.Reached += one(markReached)
	t.n.Opened += one(markOpened)
	t.n.Released += one(markReleased)
	return true
}

// reportReceipts passes on to the station whom waves have reached, and the counts that changed.
func (h *Hub) reportReceipts() {
	h.mu.Lock()
	changed := make([]tally, len(h.changedTallies))
	for n, t := range h.changedTallies {
		changed[n] = *t
		t.unreported, t.reported = nil, t.n
	}
	h.changedTallies = reset(h.changedTallies)
	h.mu.Unlock()
	slices.SortFunc(changed, func(a, b tally) int { return a.key.compare(b.key) })
	for _, t := range changed {
		h.reportDeliveries(t)
		if t.n != t.reported {
			h.presence.ReportReceipts(t.key.incident, t.key.wave, t.n)
		}
	}
}

// tallyRetention is how long receipts are accepted after an alarm has ended.
const tallyRetention = 10 * time.Minute

// forgetClosedLocked drops data of incidents that closed a while ago.
func (h *Hub) forgetClosedLocked(now time.Time) {
	for key, t := range h.tallies {
		switch _, open := h.openIncidents[key.incident]; {
		case open:
			t.endedAt = time.Time{}
		case t.endedAt.IsZero():
			t.endedAt = now
		case now.Sub(t.endedAt) > tallyRetention:
			delete(h.tallies, key)
		}
	}
	h.sweepDevicesLocked()
	h.held.sweep(h.openIncidents)
	for id := range h.shown {
		if h.openIncidents[id] == nil {
			delete(h.shown, id)
		}
	}
	for id, e := range h.frames {
		if e.view.Status.Closed() {
			delete(h.frames, id)
		}
	}
}

// sweepDevicesLocked drops devices that are neither connected nor counted. It runs once a minute.
func (h *Hub) sweepDevicesLocked() {
	if h.ticks%60 != 0 {
		return
	}
	counted := make([]mark, len(h.devices)+len(h.freeNumbers))
	for _, t := range h.tallies {
		for n, m := range t.marks {
			counted[n] |= m
		}
	}
	for key, d := range h.devices {
		if counted[d.number] == 0 && len(d.sockets) == 0 {
			delete(h.devices, key)
			h.freeNumbers = append(h.freeNumbers, d.number)
		}
	}
}

// deviceLocked returns the device of a key, a new one if there is none.
func (h *Hub) deviceLocked(key deviceKey) *device {
	if d := h.devices[key]; d != nil {
		return d
	}
	d := &device{person: key.person, number: len(h.devices)}
	if last := len(h.freeNumbers) - 1; last >= 0 {
		d.number, h.freeNumbers = h.freeNumbers[last], h.freeNumbers[:last]
	}
	h.devices[key] = d
	return d
}
