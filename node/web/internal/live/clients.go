package live

import (
	"time"

	"hivemesh/node/web/internal/session"
)

// Clients returns how many sockets said hello and are open.
func (h *Hub) Clients() int {
	h.mu.Lock()
	defer h.mu.Unlock()
	return len(h.sockets)
}

// CloseSession closes the websockets of a session.
func (h *Hub) CloseSession(key session.Key) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, s := range h.sockets {
		if s.who.Key == key {
			s.close(CloseEnded)
		}
	}
}

// ContinueSession moves the websockets of a person's earlier session to the new one, so that nobody misses an alarm by
// signing in again.
func (h *Hub) ContinueSession(old session.Key, w *session.Principal) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, s := range h.sockets {
		if s.who.Key == old {
			s.who = w
			h.updateWatchingLocked(s) // the next tick compares with w, and would not see that roles have changed
			h.withdrawHiddenLocked(s)
			h.offerAlarmsLocked(s)
		}
	}
}

// MoveClients closes every socket so that its client connects to another station. Whoever reaches no other comes back
// and is let in: alarms must reach him.
func (h *Hub) MoveClients() {
	h.mu.Lock()
	everybody := append([]*socket(nil), h.sockets...)
	h.mu.Unlock()
	for _, s := range everybody {
		s.close(closeDown)
	}
}

// Close closes every socket, and waits for all goroutines.
func (h *Hub) Close() {
	h.mu.Lock()
	first := !h.closing
	h.closing = true
	everybody := append([]*socket(nil), h.sockets...)
	for s := range h.awaitingHello {
		everybody = append(everybody, s)
	}
	h.mu.Unlock()
	if first {
		close(h.done)
	}
	for _, s := range everybody {
		s.close(closeDown)
	}
	force := time.AfterFunc(2*CloseGrace, func() {
		for _, s := range everybody {
			s.kill()
		}
	})
	h.wg.Wait()
	h.writers.close()
	force.Stop()
}
