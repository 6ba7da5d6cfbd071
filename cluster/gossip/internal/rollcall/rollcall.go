// Package rollcall decides which stations are up, by asking them. Each station asks the next one in the order of ids.
// If that one is silent, it finds the end of the gap and tells the others, who then ask the stations in the gap
// themselves. So the time to notice a death depends neither on the size of the county nor on how many died.
//
// It does no I/O and reads no clock: its user counts the seconds and sends the messages. A process that was paused
// therefore does not take its own silence for that of the others.
//
// The one rule: what others say is only a reason to ask. A station goes down by not answering this one, and comes up
// again by being heard here.
package rollcall

import (
	"cmp"
	"math/rand/v2"
	"slices"

	"hivemesh/alerts"
)

// Times in seconds. At worst a death shows everywhere after askEvery + announceAfter + patience, which is 50 s. That
// leaves time for two lost announcements within a minute.
const (
	askEvery       = 10  // the successor; this is all that an idle county sends
	askLinkedEvery = 120 // the same while a relay hears it; that ends less than askEvery after its death
	retryEvery     = 2   // a station that has not answered
	dialAfter      = 4   // a network may pass no packets at all
	redialEvery    = 12
	widenAfter     = 6  // the dial has had its chance
	announceAfter  = 14 // longer than a relay takes to be replaced
	patience       = 26 // without an answer, until a station is down
	shortPatience  = 2  // the same after memberlist has declared a directly reached station dead
	askDownEvery   = 20 // a station that is down, while memberlist lists it
	dialDownEvery  = 60
	maxRepeatPause = 60 // between announcements of the same gap
)

// widenBy is how many more stations are asked for each silent one: 1, 21, 421.
const widenBy = 20

// Kind is the kind of a message. The values are sent, and must stay as they are.
type Kind byte

// The kinds.
const (
	Ask     Kind = 0xf0 + iota // are you there?
	Here                       // the answer
	Gap                        // the stations after the sender and before End are silent
	Dialled                    // a stream between the two was opened
)

// Message is a message to or from another station.
type Message struct {
	Kind   Kind
	Peer   alerts.StationID
	End    alerts.StationID // of a Gap
	Stream bool             // send it over a stream; reaching Peer that way is received as Dialled
}

// station is what is known of another station. Times are values of Roll.now.
type station struct {
	id        alerts.StationID
	listed    bool // memberlist believes it alive
	down      bool
	noPackets bool // it was last reached only by dialling
	announced bool // as part of this station's gap
	heard     int  // when last; 0: never
	doubted   int  // since when an answer is awaited; 0: none is
	// While an answer is awaited: when to ask, to dial, and to give up.
	askAt, dialAt, downAt int
}

// Roll is one station's roll call. It is not safe for concurrent use.
type Roll struct {
	// Linked, if set, reports whether a relay says that it hears a station. It only puts the next question off.
	Linked func(alerts.StationID) bool

	self    alerts.StationID
	changed func(id alerts.StationID, up bool)
	ring    []*station // in the order of ids, beginning after self
	now     int

	announceAt, repeatPause int
}

// New returns an empty roll. Its methods call changed when a station goes down or comes up again.
func New(self alerts.StationID, changed func(id alerts.StationID, up bool)) *Roll {
	return &Roll{self: self, changed: changed, now: askEvery} // so that "never" is long ago
}

// compare orders ids around the ring, beginning after start.
func compare(start, a, b alerts.StationID) int {
	switch {
	case a > start && b <= start:
		return -1
	case a <= start && b > start:
		return 1
	}
	return cmp.Compare(a, b)
}

func (r *Roll) find(id alerts.StationID) (at int, found bool) {
	return slices.BinarySearchFunc(r.ring, id, func(s *station, id alerts.StationID) int { return compare(r.self, s.id, id) })
}

// Listed notes that memberlist believes a station alive, and reports whether it is up. memberlist may have that from a
// station that has not noticed a death yet. So a new station is up but is asked once, and one that was down stays down
// until it answers.
func (r *Roll) Listed(id alerts.StationID) (up bool) {
	at, found := r.find(id)
	if !found {
		s := &station{id: id}
		r.ring = slices.Insert(r.ring, at, s)
		s.doubt(r.now+1+rand.N(askEvery), redialEvery) // spread out: after a power failure all stations meet at once
	}
	s := r.ring[at]
	s.listed = true
	if s.down {
		s.askAt, s.dialAt, s.downAt = r.now, r.now+dialAfter, r.now+patience
	}
	return !s.down
}

// Unlisted notes that memberlist has declared a station dead, and reports whether it is still up. The verdict may come
// from a station that was cut off itself. On a path through a relay it may only mean that the relay is being replaced.
func (r *Roll) Unlisted(id alerts.StationID, relayed bool) (up bool) {
	at, found := r.find(id)
	if !found {
		return false
	}
	s := r.ring[at]
	s.listed = false
	s.doubt(r.now, dialAfter)
	s.askAt = r.now
	if !relayed {
		s.downAt = min(s.downAt, r.now+shortPatience)
	}
	return !s.down
}

// Remove takes a station off the roll.
func (r *Roll) Remove(id alerts.StationID) {
	if at, found := r.find(id); found {
		r.ring = slices.Delete(r.ring, at, at+1)
	}
}

// doubt starts asking a station at a time, and dialling it some seconds later, unless an answer is awaited already.
func (s *station) doubt(at, dial int) {
	if s.doubted == 0 || s.doubted > at {
		s.doubted, s.askAt, s.dialAt, s.downAt = at, at, at+dial, at+patience
	}
}

// silentFor reports whether a station is down, or has not answered for some seconds.
func (r *Roll) silentFor(s *station, seconds int) bool {
	return s.down || s.doubted != 0 && r.now-s.doubted >= seconds
}

// MissesListed reports whether a station that memberlist believes alive has left a question unanswered.
func (r *Roll) MissesListed() bool {
	return slices.ContainsFunc(r.ring, func(s *station) bool { return s.listed && r.silentFor(s, retryEvery) })
}

// Receive notes a message of any kind as a sign of life. Its user answers an Ask with Here.
func (r *Roll) Receive(m Message) {
	if at, found := r.find(m.Peer); found {
		s := r.ring[at]
		if m.Kind == Ask || m.Kind == Here || m.Kind == Dialled && s.doubted != 0 {
			s.noPackets = m.Kind == Dialled
		}
		s.heard, s.doubted, s.announced = r.now, 0, false
		if s.down {
			s.down = false
			r.changed(s.id, true)
		}
	}
	if m.Kind != Gap {
		return
	}
	for _, s := range r.ring {
		if compare(m.Peer, s.id, m.End) < 0 && r.now-s.heard >= widenAfter {
			s.doubt(r.now, redialEvery) // the sender has dialled already
		}
	}
}

// Tick lets one second pass.
func (r *Roll) Tick() { r.now++ }

// Due gives up on stations whose time is over, and returns the messages to send now.
func (r *Roll) Due() (out []Message) {
	r.watchSuccessors()
	for _, s := range r.ring {
		if !s.listed && r.now-s.heard >= askEvery {
			s.doubt(r.now, dialAfter) // memberlist no longer watches it
		}
		if s.doubted == 0 {
			continue
		}
		if !s.down && r.now >= s.downAt {
			s.down = true
			r.changed(s.id, false)
		}
		if s.listed || !s.down {
			out = r.ask(out, s)
		}
	}
	return r.announce(out)
}

// ask appends what is due for a station whose answer is awaited.
func (r *Roll) ask(out []Message, s *station) []Message {
	askPause, dialPause := retryEvery, redialEvery
	switch left := s.downAt - r.now; {
	case left <= 0:
		askPause, dialPause = askDownEvery, dialDownEvery
	case left <= shortPatience:
		askPause = 1
	}
	if r.now >= s.askAt {
		s.askAt = r.now + askPause
		out = append(out, Message{Kind: Ask, Peer: s.id})
	}
	if r.now >= s.dialAt {
		s.dialAt = r.now + dialPause
		out = append(out, Message{Kind: Dialled, Peer: s.id, Stream: true})
	}
	return out
}

// gap returns the successors that have been silent for some seconds, up to the first that has not, and the rest.
func (r *Roll) gap(seconds int) (gap, rest []*station) {
	n := 0
	for n < len(r.ring) && r.silentFor(r.ring[n], seconds) {
		n++
	}
	return r.ring[:n], r.ring[n:]
}

// watchSuccessors asks the first station after the gap, and more of them while the gap grows.
func (r *Roll) watchSuccessors() {
	gap, rest := r.gap(retryEvery)
	if len(rest) == 0 || !r.isDue(rest[0]) {
		return
	}
	growing, widen := 0, false
	for _, s := range gap {
		if !s.down {
			growing++
			widen = widen || r.silentFor(s, widenAfter)
		}
	}
	n := 1
	if widen {
		n = growing * widenBy
	}
	for _, s := range rest {
		if !s.down && n > 0 {
			n--
			if r.isDue(s) {
				s.doubt(r.now, dialAfter)
			}
		}
	}
}

// isDue reports whether a successor has not been heard for so long that it is asked.
func (r *Roll) isDue(s *station) bool {
	switch silent := r.now - s.heard; {
	case silent < askEvery:
		return false
	case r.Linked == nil || s.doubted != 0 || s.heard == 0:
		return true
	default:
		return silent >= askLinkedEvery || !r.Linked(s.id)
	}
}

// announce appends the announcement of this station's gap, if one is due: when the gap has grown, then after 2, 4, 8 …
// seconds for a minute, and from then on as long as memberlist lists a station in it.
func (r *Roll) announce(out []Message) []Message {
	gap, rest := r.gap(widenAfter)
	if len(rest) == 0 {
		return out
	}
	if slices.ContainsFunc(gap, func(s *station) bool { return !s.announced && r.silentFor(s, announceAfter) }) {
		r.announceAt, r.repeatPause = r.now, retryEvery
		for _, s := range gap {
			s.announced = true
		}
	}
	matters := func(s *station) bool { return s.announced && (s.listed || r.repeatPause < maxRepeatPause) }
	if r.now < r.announceAt || !slices.ContainsFunc(gap, matters) {
		return out
	}
	r.announceAt, r.repeatPause = r.now+r.repeatPause, min(2*r.repeatPause, maxRepeatPause)
	for _, s := range rest {
		if !r.silentFor(s, widenAfter) {
			out = append(out, Message{Kind: Gap, Peer: s.id, End: rest[0].id, Stream: s.noPackets})
		}
	}
	return out
}
