package live

import (
	"errors"
	"maps"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// fix is a position as a device reported it.
type fix struct {
	point    alerts.Point
	at       time.Time // when the person was there
	accuracy int       // metres; 0: not given
	byHand   bool
}

// positionKey identifies a version of a person's position.
type positionKey struct {
	at          int64
	step        alerts.Kind
	timeChanges int
}

// limitedWatch is what was last sent to a dispatcher with an area. All others share their frames.
type limitedWatch struct {
	positions map[alerts.PersonID]positionKey
	board     []byte
}

// updateWatchingLocked updates what the socket is sent after its roles changed: all positions and the unit board are
// for dispatchers.
func (h *Hub) updateWatchingLocked(s *socket) {
	sees := s.who.Dispatches()
	if sees {
		h.sendColleaguesToLocked(s, nil) // before the first frame of a desk, which it would undo
	}
	s.seesFull = alerts.WorksIncidents(s.who.Roles)
	switch limited := sees && s.who.Bounds != nil; {
	case limited && s.limited == nil:
		s.limited = &limitedWatch{}
		if s.watches { // the people of other areas must leave his map, and the rest are sent again
			s.limited.positions = map[alerts.PersonID]positionKey{}
			for p := range h.lastPos {
				s.limited.positions[p] = positionKey{}
			}
		}
	case !limited && s.limited != nil:
		s.limited, s.missedPositions, s.needsBoard = nil, sees, sees
	}
	if sees == s.watches {
		return
	}
	s.watches, s.missedPositions, s.needsBoard = sees, sees, sees
	if sees {
		h.watchers++
	} else {
		h.watchers--
	}
	h.reportWatchingLocked()
}

// reportWatchingLocked tells the station when the first dispatcher connects and the last one leaves. Only stations with a
// dispatcher are sent all positions.
func (h *Hub) reportWatchingLocked() {
	if looking := h.watchers > 0 || time.Now().Before(h.watchUntil); looking != h.watching {
		h.watching = looking
		h.presence.WatchPositions(looking)
	}
}

// watchFor is how long a request that needs presence keeps other stations reporting it: it is usually repeated.
const watchFor = time.Minute

// WatchBriefly makes other stations report presence, even if no dispatcher is connected here.
func (h *Hub) WatchBriefly() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.watchUntil = time.Now().Add(watchFor)
	h.reportWatchingLocked()
}

// setPosition sets a person's position, which may bring them within range of an alarm.
func (h *Hub) setPosition(s *socket, p *fix) (string, error) {
	if s.who.Kiosk {
		return "fixed", errors.New("a kiosk has the position of its station")
	}
	if s.who.Resident || s.who.ShutOut {
		return "fixed", errors.New("this phone gives its position with a report")
	}
	now := time.Now()
	if now.Sub(s.positionTakenAt) < positionEvery {
		s.delayedPosition.Store(p)
		return "", nil
	}
	s.positionTakenAt = now
	s.delayedPosition.Store(nil)
	h.mu.Lock()
	defer h.mu.Unlock()
	h.setPositionLocked(s, p)
	return "", nil
}

// positionEvery limits how often a socket's position is processed. Each one is matched with all open alarms; one that
// comes too soon waits for the next tick, where only the latest counts.
const positionEvery = Tick / 2

// setPositionLocked applies a position.
func (h *Hub) setPositionLocked(s *socket, p *fix) {
	if s.slot < 0 {
		return
	}
	if h.locateLocked(s, p) {
		s.device.moved.note(*p)
	}
	h.places.update(s)
	h.offerAlarmsLocked(s)
	h.sharePositionLocked(s)
}

// locateLocked puts the person at a fix and returns true or, if that does not say where he is, at his home.
func (h *Hub) locateLocked(s *socket, p *fix) bool {
	if !h.county.Territory().Locates(p.point, float64(p.accuracy)) {
		s.position, s.fix = nil, fix{}
		return false
	}
	s.position, s.fix = &p.point, *p
	return true
}

// applyDelayedLocked applies the latest position and duty that came too soon.
func (h *Hub) applyDelayedLocked(s *socket) {
	if p := s.delayedPosition.Swap(nil); p != nil {
		h.setPositionLocked(s, p)
	}
	if on := s.delayedDuty.Swap(nil); on != nil {
		h.setDutyLocked(s, *on)
	}
}

// sharePositionLocked starts, updates or ends sharing a person's position.
func (h *Hub) sharePositionLocked(s *socket) {
	if s.position == nil || !alerts.SharesPosition(s.who.Roles, s.duty, alerts.LatestAnswer(s.who.Person, h.openAlarmsLocked)) {
		if s.shared {
			s.shared = false
			h.presence.SharePosition(s.who.Person, nil)
		}
		return
	}
	latest := alerts.LatestAnswer(s.who.Person, maps.Values(h.openIncidents))
	s.shared, h.sharers[s.who.Person] = true, s.duty
	h.presence.SharePosition(s.who.Person, &api.Position{
		Person: s.who.Person, Point: *s.position, At: s.fix.at, Step: latest.Step,
		Accuracy: s.fix.accuracy, ByHand: s.fix.byHand, Still: max(0, s.fix.at.Sub(s.device.moved.at)),
	})
}

// openAlarmsLocked yields the incidents whose alarm is open. Taking on a small matter shares nobody's position.
func (h *Hub) openAlarmsLocked(yield func(*alerts.Incident) bool) {
	for _, i := range h.openIncidents {
		if i.AlarmOpen() && !yield(i) {
			return
		}
	}
}

// shareChangedLocked updates sharing for the people who answered changed incidents.
func (h *Hub) shareChangedLocked(changes []api.Change) {
	for _, c := range changes {
		for who := range c.Incident.Answers {
			for _, s := range h.people[who] {
				h.sharePositionLocked(s)
			}
		}
	}
}

// setDuty sets whether a person is on duty. It is limited like positions, since it is matched with all open alarms as
// well.
func (h *Hub) setDuty(s *socket, on bool) {
	now := time.Now()
	if now.Sub(s.dutyAt) < positionEvery {
		s.delayedDuty.Store(&on)
		return
	}
	s.dutyAt = now
	s.delayedDuty.Store(nil)
	h.mu.Lock()
	defer h.mu.Unlock()
	h.setDutyLocked(s, on)
}

// setDutyLocked applies a change of duty. Off duty, people are not called, and their position is not shared unless they
// are on the way to an incident.
func (h *Hub) setDutyLocked(s *socket, on bool) {
	if s.slot < 0 {
		return
	}
	s.duty = on && !s.who.ShutOut
	if on {
		h.offerAlarmsLocked(s)
	}
	h.sharePositionLocked(s)
}

// sendPositionsLocked sends the positions that changed to dispatchers. It runs once a second.
func (h *Hub) sendPositionsLocked() {
	if h.watchers == 0 {
		h.lastPos = nil
		return
	}
	if h.writers.busy() { // alarms and incidents are waiting to be written: skip positions first
		for _, s := range h.sockets {
			s.missedPositions = s.missedPositions || s.watches
		}
		return
	}
	all := h.presence.Positions()
	now, news, entire := h.positionNews(all, h.lastPos)
	h.lastPos = now
	delta, full := positionsItem(news), positionsItem(entire)
	for _, s := range h.sockets {
		switch {
		case !s.watches:
		case s.hasQueued("positions"):
			s.missedPositions = true // a slow client gets all positions once its queue is empty
		case s.limited != nil:
			h.sendOwnPositionsLocked(s, all)
		case s.missedPositions:
			s.missedPositions = false
			s.push(full)
		case len(news) > 0:
			s.push(delta)
		}
	}
}

// sendOwnPositionsLocked sends a dispatcher with an area what changed among the people whom he follows.
func (h *Hub) sendOwnPositionsLocked(s *socket, all []api.Position) {
	follows := h.views.OutlookOf(s.who.Subject).Follows(h.openIncidentsLocked())
	own := slices.DeleteFunc(slices.Clone(all), func(p api.Position) bool { return !follows(p.Person) })
	now, news, _ := h.positionNews(own, s.limited.positions)
	if len(news) > 0 || s.missedPositions {
		s.push(positionsItem(news))
	}
	s.limited.positions, s.missedPositions = now, false
}

// positionNews compares positions with those that were sent last.
func (h *Hub) positionNews(all []api.Position, last map[alerts.PersonID]positionKey) (now map[alerts.PersonID]positionKey, news, entire []api.PositionView) {
	now = map[alerts.PersonID]positionKey{}
	for _, p := range all {
		key := h.keyOf(p)
		now[p.Person] = key
		view := h.viewOf(p)
		entire = append(entire, view)
		if last[p.Person] != key {
			news = append(news, view)
		}
	}
	for _, p := range slices.Sorted(maps.Keys(last)) {
		if _, ok := now[p]; !ok {
			news = append(news, api.PositionView{Person: p, At: alerts.Stamp(h.now()), Gone: true})
		}
	}
	return now, news, entire
}

func (h *Hub) viewOf(p api.Position) api.PositionView {
	return api.PositionView{Person: p.Person, Place: &p.Point, At: alerts.Stamp(h.clock.At(p.At)), Step: p.Step, Accuracy: p.Accuracy, ByHand: p.ByHand}
}

func positionsItem(list []api.PositionView) item {
	return newItem("positions", api.PositionsFrame{Type: "positions", Positions: listOf(list)})
}
