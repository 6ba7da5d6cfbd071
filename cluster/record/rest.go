package record

import (
	"bufio"
	"errors"
	"os"
	"sync/atomic"
	"time"
)

// On mixed links every heartbeat is paid for. So a follower that waits for nothing lets its source rest: it sends one byte,
// the seconds for which the source may be silent, and 0 to end that. Sources of format 14 or below ignore the bytes.
const (
	// directRest leaves a heartbeat three seconds to arrive within Mixed.timeout.
	directRest = 7 * time.Second
	// relayedRest is longer: links have heartbeats of their own, and a stream ends with its link.
	relayedRest = 2 * time.Minute
	// wakeAfter is how long a follower waits for an entry before it ends the rest. Most events are recorded sooner.
	wakeAfter = heartbeatInterval
)

// readRests stores the rests that a follower allows, until its stream ends.
func readRests(r *bufio.Reader, rest *atomic.Int64) {
	for {
		seconds, err := r.ReadByte()
		if err != nil {
			return
		}
		rest.Store(int64(time.Duration(seconds) * time.Second))
	}
}

// silence is how long a follower waits for its source.
type silence struct {
	cell     *Cell
	stream   stream
	timeout  time.Duration
	rest     time.Duration // what the source was last allowed
	deadline time.Time     // for the next frame
	settled  time.Time     // when the follower last waited for nothing
}

// await reports whether a frame has begun to arrive. During a rest it returns false once a heartbeatInterval, so that the
// follower judges its source as often as otherwise. last is the latest frame.
func (s *silence) await(last frame) (bool, error) {
	if err := s.allow(s.wanted(last)); err != nil {
		return false, err
	}
	wait := s.deadline
	if s.rest > 0 && time.Until(wait) > heartbeatInterval {
		wait = time.Now().Add(heartbeatInterval)
	}
	s.stream.conn.SetReadDeadline(wait)
	_, err := s.stream.r.Peek(1)
	switch {
	case !errors.Is(err, os.ErrDeadlineExceeded):
		s.stream.conn.SetReadDeadline(time.Now().Add(s.timeout)) // for the rest of the frame
		return err == nil, err
	case wait.Before(s.deadline):
		return false, nil
	}
	s.cell.cfg.Port.Doubt("") // the fault may be in this station's own line
	return false, err
}

// heard starts the wait for the next frame.
func (s *silence) heard() { s.deadline = time.Now().Add(s.limit()) }

func (s *silence) limit() time.Duration {
	if s.rest == relayedRest {
		return s.rest + s.timeout
	}
	return s.timeout
}

// wanted returns the rest that the source should have now.
func (s *silence) wanted(last frame) time.Duration {
	c := s.cell
	if c.cfg.Links != Mixed || len(last.path()) == 0 {
		return 0
	}
	if len(c.peersAhead()) == 0 && len(c.cfg.Pending()) == 0 {
		s.settled = time.Now()
	}
	switch {
	case time.Since(s.settled) > wakeAfter:
		return 0
	case len(c.relaysOf(c.cfg.Self)) > 0:
		return relayedRest
	}
	return directRest
}

// allow tells the source of a changed rest.
func (s *silence) allow(rest time.Duration) error {
	if rest == s.rest {
		return nil
	}
	before := s.limit()
	s.rest = rest
	if s.limit() != before {
		s.heard()
	}
	s.stream.conn.SetWriteDeadline(time.Now().Add(s.timeout))
	_, err := s.stream.conn.Write([]byte{byte(rest / time.Second)})
	return err
}
