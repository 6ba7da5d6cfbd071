package memnet

import (
	"net"
	"time"
)

// SetKeepAliveConfig sets after how long this end of an idle stream sends a keep-alive; at first, as trust.OS does. Only Idle counts.
func (e *end) SetKeepAliveConfig(c net.KeepAliveConfig) error {
	e.s.n.mu.Lock()
	defer e.s.n.mu.Unlock()
	e.s.billKeepAlives()
	e.keepAlive = c.Idle
	if due := time.Now().Add(-c.Idle); e.heard.Before(due) {
		e.heard = due // one is sent at once
	}
	return nil
}

// billKeepAlives charges for those that were due since the last call.
func (s *stream) billKeepAlives() {
	for _, e := range s.ends {
		count := time.Since(e.heard) / e.keepAlive
		e.heard = e.heard.Add(count * e.keepAlive)
		if !e.closed {
			bill(e.host, e.peer.host, int(count)*tcpHeader, int(count)*tcpHeader, e.reachesPeer())
		}
	}
}

// noticesCut reports whether this end gives up a stream that has been cut for StreamTimeout: a keep-alive has gone unanswered, or
// data has for that long.
func (e *end) noticesCut() bool {
	waiting := e.peer.in
	return time.Since(e.s.cutAt) >= e.keepAlive || len(waiting) > 0 && time.Since(waiting[0].sent) >= StreamTimeout
}
