package relay

import (
	"fmt"
	"hash/fnv"
	"maps"
	"slices"

	"hivemesh/alerts"
)

const (
	// maxHops is over how many links a relay passes something on: to the station, or to that one's relay first.
	maxHops = 2
	// maxLinks bounds a relay's links, and the stations that it may tell of: twice the biggest county.
	maxLinks = 4096
)

// add enters a link. It replaces one that the same side dialled before: the peer has given that up.
func (m *Mesh) add(l *link) error {
	m.mu.Lock()
	if len(m.links) >= maxLinks && m.links[l.peer] == nil {
		m.mu.Unlock()
		return fmt.Errorf("a relay takes at most %d stations", maxLinks)
	}
	for _, old := range m.links[l.peer] {
		if old.dialled == l.dialled {
			old.pipe.end(errReplaced)
		}
	}
	m.links[l.peer] = append(m.links[l.peer], l)
	if l.relays {
		m.toRelays = append(m.toRelays, l)
	}
	for s := range m.distance {
		m.tellLocked(l, s)
	}
	m.updateAndUnlock(l.peer)
	return nil
}

func (m *Mesh) remove(l *link) {
	m.mu.Lock()
	is := func(other *link) bool { return other == l }
	m.toRelays = slices.DeleteFunc(m.toRelays, is)
	if m.links[l.peer] = slices.DeleteFunc(m.links[l.peer], is); len(m.links[l.peer]) == 0 {
		delete(m.links, l.peer)
	}
	gone := append(slices.Collect(maps.Keys(l.routes)), l.peer)
	l.routes = nil
	m.updateAndUnlock(gone...)
}

// learn notes whom a relay says that it reaches.
func (m *Mesh) learn(l *link, routes map[alerts.StationID]uint8) {
	m.mu.Lock()
	for s, hops := range routes {
		if hops == 0 || hops > maxHops {
			delete(l.routes, s)
		} else if l.routes != nil && len(l.routes) < maxLinks { // nil: the link has ended
			l.routes[s] = hops
		}
	}
	m.updateAndUnlock(slices.Collect(maps.Keys(routes))...)
}

// updateAndUnlock computes the distance of stations anew, and announces the changes after unlocking mu.
func (m *Mesh) updateAndUnlock(stations ...alerts.StationID) {
	var found []alerts.StationID
	for _, s := range stations {
		_, now := m.bestLocked(s)
		before := m.distance[s]
		if now == before || s == m.self {
			continue
		}
		if m.distance[s] = now; now == 0 {
			delete(m.distance, s)
		}
		if before == 0 {
			found = append(found, s)
		}
		for _, links := range m.links {
			for _, l := range links {
				m.tellLocked(l, s)
			}
		}
	}
	if len(found) > 0 {
		close(m.found)
		m.found = make(chan struct{})
	}
	m.mu.Unlock()
	if len(found) > 0 {
		m.cfg.OnRoutes(found)
	}
}

func (m *Mesh) tellLocked(l *link, s alerts.StationID) {
	if m.relays && s != l.peer {
		l.untold[s] = struct{}{}
		signal(l.wake)
	}
}

// takeUntold returns the routes that a link's peer has to be told.
func (m *Mesh) takeUntold(l *link) (routes map[alerts.StationID]uint8) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if len(l.untold) == 0 {
		return nil
	}
	routes = make(map[alerts.StationID]uint8, len(l.untold))
	for s := range l.untold {
		if routes[s] = m.distance[s]; routes[s] > maxHops {
			routes[s] = 0
		}
	}
	l.untold = map[alerts.StationID]struct{}{}
	return routes
}

// Reaches reports whether a link leads to a station. That ends within deadAfter when the station dies, if its relays are honest.
func (m *Mesh) Reaches(s alerts.StationID) bool { return m.route(s, maxHops+1) != nil }

// route returns the link that leads to a station over at most so many links, this one included; nil: none does.
func (m *Mesh) route(to alerts.StationID, hops uint8) *link {
	m.mu.Lock()
	defer m.mu.Unlock()
	if l, distance := m.bestLocked(to); distance <= hops {
		return l
	}
	return nil
}

// bestLocked returns the first link of the shortest way to a station, and the way's length in links; nil and 0 if there
// is none. Equal ways are shared out by hash: one relay that fails without a word then takes only some of them along.
func (m *Mesh) bestLocked(to alerts.StationID) (best *link, distance uint8) {
	if own := m.links[to]; len(own) > 0 {
		return own[len(own)-1], 1
	}
	for _, l := range m.toRelays {
		hops, ok := l.routes[to]
		if ok && (best == nil || hops+1 < distance || hops+1 == distance && m.lot(to, l) <= m.lot(to, best)) {
			best, distance = l, hops+1
		}
	}
	return best, distance
}

func (m *Mesh) lot(to alerts.StationID, l *link) uint32 {
	h := fnv.New32a()
	h.Write([]byte(l.peer + m.self + to))
	return h.Sum32()
}

// Via returns the relays that lead to a station, the nearest to it only; for this station, those that it is linked to.
func (m *Mesh) Via(s alerts.StationID) (out []alerts.StationID) {
	m.mu.Lock()
	defer m.mu.Unlock()
	nearest := m.distance[s] - 1
	if nearest == 0 && m.relays {
		out, nearest = append(out, m.self), 1
	}
	for _, l := range m.toRelays {
		if hops, ok := l.routes[s]; ok && hops <= max(nearest, 1) || s == m.self {
			out = append(out, l.peer)
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}
