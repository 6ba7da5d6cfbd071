package searchgrid

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/wire"
)

// Two posts or centres collect the ground of an alarm. A station that has ground offers it to them, and they ask for what they
// lack. A station where somebody reads asks them in turn. Each half of a split county finds collectors of its own. Any message
// may be lost or repeated: only the one who asks keeps a cursor, and offers and questions are sent again.
const (
	topic = "covered"
	// collectors is two, so that the restart of one loses nothing.
	collectors = 2

	// In ticks:
	roundEvery  = 5  // between offers of new ground, and between questions
	repeatEvery = 30 // between offers of the same ground
	watchFor    = 45 // after the last reading, a station goes on asking
)

// The steps of the exchange.
const (
	stepOffer = iota + 1
	stepAsk
	stepAnswer
)

type message struct {
	Step     int               `cbor:"1,keyasint"`
	Incident alerts.IncidentID `cbor:"2,keyasint"`
	After    string            `cbor:"3,keyasint,omitempty"` // question and answer: the cursor of the one who asks
	Cursor   string            `cbor:"4,keyasint,omitempty"` // offer: the sender's head; answer: the next After
	Blocks   []byte            `cbor:"5,keyasint,omitempty"`
	More     bool              `cbor:"6,keyasint,omitempty"`
}

// exchange is how one ground stands with other stations.
type exchange struct {
	cursors map[alerts.StationID]string // has a key for each station that was asked
	offered uint64                      // the revision of the last offer

	nextRound, nextOffer, watchedUntil int // ticks
}

func newExchange() exchange { return exchange{cursors: map[alerts.StationID]string{}} }

// askLocked returns the question for a station.
func (e *exchange) askLocked(id alerts.IncidentID, of alerts.StationID) message {
	after := e.cursors[of]
	e.cursors[of] = after
	return message{Step: stepAsk, Incident: id, After: after}
}

// round sends the offers and questions that are due.
func (s *Store) round(in search, g *ground) {
	s.mu.Lock()
	defer s.mu.Unlock()
	offers := len(g.blocks) > 0 && (g.offered != g.revision || s.ticks >= g.nextOffer)
	asks := s.ticks <= g.watchedUntil
	if s.ticks < g.nextRound || !offers && !asks {
		return
	}
	g.nextRound = s.ticks + roundEvery
	if offers {
		g.offered, g.nextOffer = g.revision, s.ticks+repeatEvery
	}
	for _, to := range s.collectorsOf(in.own) {
		if offers {
			s.send(message{Step: stepOffer, Incident: in.own.ID, Cursor: head(g).String()}, to)
		}
		if asks {
			s.send(g.askLocked(in.own.ID, to), to)
		}
	}
}

// collectorsOf returns the collectors other than this station: the nearest live posts or centres, those of the incident's cell
// first, because only they know all answers.
func (s *Store) collectorsOf(i *alerts.Incident) (out []alerts.StationID) {
	var posts []gossip.Member
	for _, m := range s.cfg.Peer.Members() {
		// A box may not have seen a post's certificate yet; it has before it answers that post.
		if kind, certified := s.cfg.KindOf(m.Station); m.Alive && m.Format >= alerts.FormatTeam && m.Kind.Trusted() && (!certified || kind.Trusted()) {
			posts = append(posts, m)
		}
	}
	rank := func(m gossip.Member) float64 {
		far := math.Inf(1)
		if place := i.Raised.Place.Point; place != nil && m.Point != nil {
			far = place.Distance(*m.Point)
		}
		if far = min(far, maxDistance); m.Cell != i.Cell {
			return far + 2*maxDistance
		}
		return far
	}
	slices.SortFunc(posts, func(a, b gossip.Member) int {
		return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(a.Station, b.Station))
	})
	for _, m := range posts[:min(len(posts), collectors)] {
		if m.Station != s.cfg.Self {
			out = append(out, m.Station)
		}
	}
	return out
}

// send only queues. A message replaces one of the same step and incident that still waits.
func (s *Store) send(m message, to alerts.StationID) {
	if b, err := wire.Canonical.Marshal(m); err == nil {
		s.cfg.Peer.Cast(alerts.PriorityStatistic, fmt.Sprintf("%s/%s/%d", topic, m.Incident, m.Step), b, to)
	}
}

// receive drops what is malformed, and whatever concerns an alarm that is not open here.
func (s *Store) receive(_ string, from alerts.StationID, b []byte) {
	var m message
	if wire.Tolerant.Unmarshal(b, &m) != nil {
		return
	}
	in, open := s.search(m.Incident)
	switch {
	case !open:
	case m.Step == stepOffer && s.isPost(s.cfg.Self):
		s.takeOffer(m, from)
	case m.Step == stepAsk && s.mayHave(from, in):
		s.answer(m, from)
	case m.Step == stepAnswer:
		s.takeAnswer(in, m, from)
	}
}

func (s *Store) takeOffer(m message, from alerts.StationID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if g := s.groundLocked(m.Incident); g.cursors[from] != m.Cursor {
		s.send(g.askLocked(m.Incident, from), from)
	}
}

func (s *Store) answer(m message, to alerts.StationID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if g := s.grounds[m.Incident]; g != nil && m.After != head(g).String() {
		page := read(m.After, g)
		s.send(message{Step: stepAnswer, Incident: m.Incident, After: m.After, Cursor: page.Cursor, Blocks: page.Blocks, More: page.More}, to)
	}
}

// takeAnswer takes the answer to the latest question only, so that a repeated question starts no second chain of pages.
func (s *Store) takeAnswer(in search, m message, from alerts.StationID) {
	blocks, err := decode(m.Blocks, maxPage)
	s.mu.Lock()
	defer s.mu.Unlock()
	g := s.grounds[m.Incident]
	if err != nil || g == nil {
		return
	}
	if after, asked := g.cursors[from]; !asked || after != m.After {
		return
	}
	s.addLocked(in, blocks)
	if g.cursors[from] = m.Cursor; m.More {
		s.send(g.askLocked(m.Incident, from), from)
	}
}

func (s *Store) isPost(station alerts.StationID) bool {
	kind, _ := s.cfg.KindOf(station)
	return kind.Trusted()
}

// mayHave reports whether a station may be sent ground. A box may have been stolen, so its question is not enough: it must be
// the leader's home, or somebody who sees the team must have acted on the alarm there. No box gets the ground of a sealed case.
func (s *Store) mayHave(station alerts.StationID, in search) bool {
	if s.isPost(station) {
		return true
	}
	rules := s.cfg.Rules()
	if rules.CategoryOf(in.own).Sealed || rules.CategoryOf(in.alarm).Sealed {
		return false
	}
	seesTeam := func(id alerts.PersonID) bool {
		p, known := s.cfg.Person(id)
		return known && len(p.Roles) > 0 && rules.SeesTeam(alerts.Subject{Person: id, Roles: p.Roles, Bounds: p.Bounds}, in.alarm)
	}
	if leader, _ := s.cfg.Person(rules.LeaderOf(in.alarm)); leader.Home == station && seesTeam(leader.ID) {
		return true
	}
	actedThere := func(l *alerts.Line) bool {
		return l.Event.Station == station && l.Verdict.Accepted() && seesTeam(l.Event.Actor)
	}
	return in.alarm.HasLine(actedThere) || slices.ContainsFunc(in.alarm.MergedIncidents, func(m *alerts.Incident) bool { return m.HasLine(actedThere) })
}
