package relay

import "time"

// The station that dialled a link sends the heartbeats, and the relay answers each at once. That takes three packets, since
// the answer carries the acknowledgement. An empty message is both.
const (
	// heartbeat is after how long an idle link gets one.
	heartbeat = 5 * time.Second
	// unansweredAfter is after how long an idle relay sends one unasked: the other end may be busy sending, or far away.
	unansweredAfter = heartbeat + heartbeat/10
	// routerEvery is how often a station sends something on one of its links. A router that has forgotten them refuses it, and
	// only so the station finds out.
	routerEvery = heartbeat / 2
)

// idleLimit returns after how long without a write the link needs a heartbeat from this end.
func (l *link) idleLimit() time.Duration {
	if l.dialled {
		return heartbeat
	}
	return unansweredAfter
}

// dialledLinks returns the links that pass this station's router.
func (m *Mesh) dialledLinks() (out []*link) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, l := range m.toRelays {
		if l.dialled {
			out = append(out, l)
		}
	}
	return out
}

// beatInTurn has the idlest link send its heartbeat early if all have been idle for routerEvery, so two links take turns.
// It returns when to call it again.
func (m *Mesh) beatInTurn() time.Duration {
	var idlest *link
	longest, shortest := time.Duration(0), routerEvery
	for _, l := range m.dialledLinks() {
		idle := l.pipe.idleFor()
		if shortest = min(shortest, idle); idle > longest {
			idlest, longest = l, idle
		}
	}
	if shortest < routerEvery {
		return routerEvery - shortest
	}
	if idlest != nil && longest < heartbeat-routerEvery/10 { // else its own time has come
		signal(idlest.beat)
	}
	return routerEvery
}

// beatAll tries every link at once, after one was lost: the router may have forgotten all.
func (m *Mesh) beatAll() {
	for _, l := range m.dialledLinks() {
		signal(l.beat)
	}
}
