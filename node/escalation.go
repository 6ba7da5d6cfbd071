package node

import (
	"maps"
	"slices"
	"time"

	"hivemesh/alerts"
)

// escalator calls more people by name and raises the level of alarms that too few responders accept. As for waves,
// the leader decides at once and other stations later by rank, each on its own monotonic clock since it first saw the
// cause.
type escalator struct {
	scheduler *scheduler
	seen      map[escalationKey]sighting
	dueSince  map[escalationKey]sighting

	releaser *releaser
}

// escalationKey is an incident and what is due for it: a call by name or an escalation.
type escalationKey struct {
	incident alerts.IncidentID
	kind     alerts.Kind
}

// sighting is the latest event of a kind and when this station first saw it.
type sighting struct {
	event alerts.Hash
	since time.Time
}

func newEscalator(s *scheduler) *escalator {
	return &escalator{scheduler: s, seen: map[escalationKey]sighting{}, dueSince: map[escalationKey]sighting{}, releaser: newReleaser(s)}
}

func (p *escalator) step() {
	n, now := p.scheduler.n, time.Now()
	cells := n.peer.Cells()
	open := p.scheduler.reliever.open()
	var pool *candidatePool // built on demand, once for all incidents: in a disaster hundreds are open
	candidates := func(i *alerts.Incident) []alerts.Candidate {
		if pool == nil {
			pool = n.newCandidatePool(open)
		}
		return pool.candidates(i)
	}
	p.releaser.step(open, candidates)
	short := slices.DeleteFunc(slices.Clone(open), func(i *alerts.Incident) bool {
		return !i.Short() || !slices.Contains(cells, i.Cell) // of other cells this station only has the open-alarm digest, without responders
	})
	p.forget(openAlarms(short))
	for _, i := range short {
		asked := i.LatestCall()
		from := func() []alerts.Candidate { return candidates(i) }
		if w, ok := n.Rules().DueCall(i, p.latestSince(escalationKey{i.ID, alerts.KindWave}, i, asked, now), from); ok {
			p.decideWhenDue(i, asked, w, now)
		}
		latest := i.Waves[0].Event
		if k := len(i.Escalations); k > 0 {
			latest = i.Escalations[k-1].Ref.Event
		}
		if e, ok := n.Rules().DueEscalation(i, p.latestSince(escalationKey{i.ID, alerts.KindEscalated}, i, latest, now)); ok && n.identity.Kind.Trusted() && p.scheduler.reliever.recordedShort(i.ID) {
			p.decideWhenDue(i, latest, e, now)
		}
	}
}

// forget drops the times of incidents that have enough responders.
func (p *escalator) forget(short map[alerts.IncidentID]bool) {
	over := func(k escalationKey, _ sighting) bool { return !short[k.incident] }
	maps.DeleteFunc(p.seen, over)
	maps.DeleteFunc(p.dueSince, over)
}

// latestSince returns how long this station has known the latest event. For events found at the start, the recorded
// time counts.
func (p *escalator) latestSince(k escalationKey, i *alerts.Incident, event alerts.Hash, now time.Time) time.Duration {
	if s, ok := p.seen[k]; ok && s.event == event {
		return now.Sub(s.since)
	}
	s := sighting{event, now}
	if l := i.Line(event); l != nil {
		s.since = p.scheduler.seenSince(l.At, now)
	}
	p.seen[k] = s
	return now.Sub(s.since)
}

// decideWhenDue makes the event if it is still due after the fallback delay.
func (p *escalator) decideWhenDue(i *alerts.Incident, upon alerts.Hash, b alerts.Body, now time.Time) {
	k := escalationKey{i.ID, b.Kind()}
	if s, ok := p.dueSince[k]; !ok || s.event != upon {
		p.dueSince[k] = sighting{upon, now}
	}
	if now.Sub(p.dueSince[k].since) < p.scheduler.fallbackDelay(i) {
		return
	}
	p.scheduler.decide(i, b)
}

// candidatePool is everybody who may be assigned or called by name: where people are, whether they can be reached,
// and how many open alarms they are bound to.
type candidatePool struct {
	n        *Node
	all      []alerts.Candidate
	alarmsOf map[alerts.PersonID]int
}

func (n *Node) newCandidatePool(open []*alerts.Incident) *candidatePool {
	c := &candidatePool{n: n, alarmsOf: map[alerts.PersonID]int{}}
	for _, i := range open {
		if len(i.Waves) == 0 {
			continue // a mediator may leave a dispute for a fire
		}
		for who := range i.BusyPeople() {
			c.alarmsOf[who]++
		}
	}
	connected := map[alerts.PersonID]bool{}
	for _, p := range n.Presences() {
		for _, who := range p.Units {
			connected[who] = true
		}
	}
	off, at := n.Directory().OffDuty(n.peer.Now()), n.whereabouts()
	c.all = make([]alerts.Candidate, 0, len(n.registry.current.Load().all))
	for _, who := range n.everybody {
		c.all = append(c.all, alerts.Candidate{
			Listener: who, Online: connected[who.Person], Off: off[who.Person], Text: n.notifier.canText(who.Person), Seen: at.since[who.Person],
		})
	}
	return c
}

// candidates returns the pool for one incident, with those who are busy elsewhere or already alerted marked.
func (c *candidatePool) candidates(i *alerts.Incident) []alerts.Candidate {
	reached := map[alerts.PersonID]bool{}
	for _, row := range c.n.deliveries.rows(i.ID) {
		reached[row.Person] = reached[row.Person] || row.Rung.Rank() >= alerts.DeliverySent.Rank()
	}
	out := slices.Clone(c.all)
	for k := range out {
		p := &out[k]
		held := c.alarmsOf[p.Person]
		if len(i.Waves) > 0 && i.KeepsBusy(p.Person) {
			held--
		}
		p.Busy, p.Reached = held > 0, reached[p.Person]
	}
	return out
}

// Candidates implements web.Station.
func (n *Node) Candidates(i *alerts.Incident) []alerts.Candidate {
	return n.newCandidatePool(n.view.open()).candidates(i)
}
