package live

import (
	"bytes"
	"cmp"
	"maps"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// peopleRefreshTicks is how often, in ticks, the list of people is reloaded: it may have 50,000 entries.
const peopleRefreshTicks = 10

// board is the state of the unit board that was sent last.
type board struct {
	people map[alerts.PersonID]alerts.Person // those who appear on it while free
	last   []byte
}

// LocalPresence is who is connected to this station and on duty.
func (h *Hub) LocalPresence() api.Presence {
	h.mu.Lock()
	defer h.mu.Unlock()
	type key struct {
		at    alerts.Point
		roles string
	}
	groups := map[key]*alerts.ListenerCount{}
	busy := alerts.AtWork(h.openIncidentsLocked())
	var c api.Presence
	for p, socks := range h.people {
		k := slices.IndexFunc(socks, func(s *socket) bool { return s.duty })
		if k < 0 {
			continue
		}
		s := socks[k]
		if _, works := busy[p]; !s.who.Kiosk && (works || alerts.ReportedByName(s.who.Roles)) {
			c.Units = append(c.Units, p)
		}
		at := s.lastPlace()
		if at == nil {
			continue // unknown position: cannot be counted by place
		}
		g := key{at: alerts.Square(*at)}
		for _, r := range s.who.Roles {
			g.roles += string(r) + " "
		}
		if groups[g] == nil {
			groups[g] = &alerts.ListenerCount{At: g.at, Roles: s.who.Roles}
		}
		groups[g].N++
	}
	slices.Sort(c.Units)
	for _, l := range groups {
		c.Listeners = append(c.Listeners, *l)
	}
	slices.SortFunc(c.Listeners, func(a, b alerts.ListenerCount) int {
		return cmp.Or(cmp.Compare(a.At.Lon, b.At.Lon), cmp.Compare(a.At.Lat, b.At.Lat), slices.Compare(a.Roles, b.Roles))
	})
	return c
}

// openIncidentsLocked are the incidents that people may be working on.
func (h *Hub) openIncidentsLocked() []*alerts.Incident {
	return slices.Collect(maps.Values(h.openIncidents))
}

// boardItem encodes a board, stores it in last, and reports whether it differs from the one before.
func boardItem(units []alerts.Unit, desks []api.ShownDesk, last *[]byte) (it item, changed bool) {
	it = newItem("board", api.BoardFrame{Type: "board", Units: units, Desks: desks})
	it.f.topic = "board"
	changed, *last = !bytes.Equal(it.f.body, *last), it.f.body
	return it, changed
}

// sendBoardLocked sends the unit board to dispatchers if it changed. It runs once a second.
func (h *Hub) sendBoardLocked() {
	if h.watchers == 0 {
		h.board = board{}
		return
	}
	if h.board.people == nil || h.ticks%peopleRefreshTicks == 0 {
		h.board.people = map[alerts.PersonID]alerts.Person{}
		for _, p := range h.county.People() {
			if alerts.OnBoard(p) {
				h.board.people[p.ID] = p
			}
		}
	}
	linked := map[alerts.PersonID]bool{}
	for _, p := range h.presence.Presences() {
		for _, u := range p.Units {
			linked[u] = true
		}
	}
	open := h.openIncidentsLocked()
	units, desks := alerts.Units(h.boardPeopleLocked(open), open, linked), h.views.Desks(h.views.Posts(), h.now())
	whole, wholeChanged := boardItem(units, desks, &h.board.last)
	for _, s := range h.sockets {
		if !s.watches {
			continue
		}
		it, changed := whole, wholeChanged
		if s.limited != nil {
			o := h.views.OutlookOf(s.who.Subject)
			it, changed = boardItem(o.Units(units, open), o.Desks(desks), &s.limited.board)
		}
		switch {
		case !changed && !s.needsBoard:
		case s.hasQueued("board"):
			s.needsBoard = true // a slow client gets the next board once its queue is empty
		default:
			s.needsBoard = false
			s.push(it)
		}
	}
}

// boardPeopleLocked returns those who appear on the board, in no order.
func (h *Hub) boardPeopleLocked(open []*alerts.Incident) []alerts.Person {
	out := slices.Collect(maps.Values(h.board.people))
	for id := range alerts.AtWork(open) {
		if _, listed := h.board.people[id]; listed {
			continue
		}
		if p, known := h.county.Person(id); known {
			out = append(out, p)
		}
	}
	return out
}

// Reachable counts, for each ring, the connected people on duty whom the alarm would call. People working on another
// alarm are not counted.
func (h *Hub) Reachable(a api.ForecastQuery) []int {
	out := make([]int, len(a.Rings))
	rules, bound := h.county.Rules(), alerts.BusyOnAlarms(h.incidents.Open())
	h.mu.Lock()
	defer h.mu.Unlock()
	for who, socks := range h.people {
		if bound[who] {
			continue
		}
		for k, ring := range a.Rings {
			for _, sock := range socks {
				if rules.WouldCall(a.Category, a.Place, alerts.Wave{Ring: ring, Wide: a.Wide}, sock.listener()) {
					out[k]++
					break
				}
			}
		}
	}
	return out
}
