package presence

import (
	"cmp"
	"iter"
	"maps"
	"math"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/internal/county/people"
)

// CandidatePool is everybody who may be assigned or called by name: where people are, whether they can be reached,
// and how many open alarms they are bound to.
type CandidatePool struct {
	t              *Tracker
	at             *Whereabouts
	alarmsOf       map[alerts.PersonID]int
	connected, off map[alerts.PersonID]bool
	bells          countyBells
	resting        func(alerts.PersonID) string
	posts          []alerts.ListedStation // and centres
}

// NewCandidatePool returns the pool while these incidents are open.
func (t *Tracker) NewCandidatePool(open []*alerts.Incident) *CandidatePool {
	c := &CandidatePool{
		t: t, at: t.Whereabouts(), alarmsOf: map[alerts.PersonID]int{}, connected: map[alerts.PersonID]bool{},
		off: t.people.Directory().OffDuty(t.peer.Now()), resting: t.people.Resting(t.peer.Now()),
	}
	c.posts = slices.DeleteFunc(t.county.Listed(), func(s alerts.ListedStation) bool { return !s.Kind.Trusted() })
	c.bells = t.bellsNow(c.at.alive)
	for _, i := range open {
		if len(i.Waves) == 0 || len(i.Answers)+len(i.Assigned) == 0 {
			continue // a mediator may leave a dispute for a fire
		}
		for who := range i.BusyPeople() {
			c.alarmsOf[who]++
		}
	}
	for _, p := range t.Presences() {
		for _, who := range p.Units {
			c.connected[who] = true
		}
	}
	return c
}

// For returns the whole pool for one incident, with those who are busy elsewhere or already alerted marked.
func (c *CandidatePool) For(i *alerts.Incident) []alerts.Candidate {
	out, reached := make([]alerts.Candidate, 0, len(c.t.people.Listed())), c.reached(i)
	posts := c.responsiblePosts(i.Raised.Place)
	for home, who := range c.at.Everybody {
		p := c.candidate(i, home, who, reached)
		p.OfPost = slices.Contains(posts, home)
		out = append(out, p)
	}
	return out
}

// RunCard returns those of For who are on the incident's run card or have answered. It looks at those who share a position, and
// at the others by home, roles and skills.
func (c *CandidatePool) RunCard(rules *alerts.Rules, i *alerts.Incident) (out []alerts.Candidate) {
	reached, posts := c.reached(i), c.responsiblePosts(i.Raised.Place)
	onCard := func(p *alerts.Person, home place, at *alerts.Point, accuracy int) bool {
		who := alerts.Listener{Subject: alerts.Subject{Roles: p.Roles}, Skills: p.Skills, At: at, Accuracy: float64(accuracy)}
		return rules.OnRunCard(i, alerts.Candidate{Listener: who, OfPost: slices.Contains(posts, home.current)})
	}
	found := map[*alerts.Person]bool{}
	for id := range i.Answers {
		if p := c.at.groups.Person(id); p != nil {
			found[p] = true
		}
	}
	for id, here := range c.at.seen {
		if p := c.at.groups.Person(id); p != nil && onCard(p, place{}, &here.Point, here.Accuracy) {
			found[p] = true
		}
	}
	for _, h := range c.at.groups.Homes {
		home := c.at.homeOf(h.Station)
		for _, alike := range h.Alike {
			if onCard(alike.People[0], home, home.at, 0) {
				for _, p := range alike.People {
					found[p] = true
				}
			}
		}
	}
	for p := range found {
		home := c.at.homeOf(p.Home)
		one := c.candidate(i, home.current, c.at.listener(p, home), reached)
		one.OfPost = slices.Contains(posts, home.current)
		if i.Answers[p.ID].Coming() || !c.cutOffFrom(one) {
			out = append(out, one)
		}
	}
	return out
}

// cutOffFrom reports whether this is a village box that has no way to p now. It keeps its few calls for those who can hear them.
func (c *CandidatePool) cutOffFrom(p alerts.Candidate) bool {
	alive, hasBox := c.at.alive[p.Home]
	reachable := p.Bell || p.Online || p.Reached
	return hasBox && !alive && !reachable && !c.t.self.Kind.Trusted()
}

// responsiblePosts returns the posts and centres of a place's township or, if that has none, the nearest one.
func (c *CandidatePool) responsiblePosts(p alerts.Place) (posts []alerts.StationID) {
	township, least := c.at.territory.Township(p), math.Inf(1)
	var nearest []alerts.StationID
	for _, s := range c.posts {
		switch {
		case township != "" && s.Township == township:
			posts = append(posts, s.ID)
		case s.Place != nil && p.Point != nil && s.Place.Distance(*p.Point) < least:
			nearest, least = []alerts.StationID{s.ID}, s.Place.Distance(*p.Point)
		}
	}
	if len(posts) == 0 {
		return nearest
	}
	return posts
}

// Shortlist returns those of For among whom the rules find whom to call by name, and whom to release. It looks at those who
// are connected, were reached, share a position or have answered, and at the others from the nearest home outwards.
func (c *CandidatePool) Shortlist(rules *alerts.Rules, i *alerts.Incident) []alerts.Candidate {
	reached, apart := c.reached(i), map[alerts.PersonID]bool{}
	maps.Copy(apart, reached)
	maps.Copy(apart, c.connected)
	for who := range c.at.seen {
		apart[who] = true
	}
	for who := range i.Answers {
		apart[who] = true
	}
	list := make([]alerts.Candidate, 0, len(apart))
	for id := range apart {
		if p := c.at.groups.Person(id); p != nil {
			home := c.at.homeOf(p.Home)
			list = append(list, c.candidate(i, home.current, c.at.listener(p, home), reached))
		}
	}
	return rules.Shortlist(i, list, func(promising func(alerts.Candidate) bool) iter.Seq[alerts.Candidate] {
		return func(yield func(alerts.Candidate) bool) {
			for home, alike := range c.promisingGroups(i.Raised.Place.Point, promising) {
				for _, p := range alike.People {
					if !apart[p.ID] && !yield(c.candidate(i, home.current, c.at.listener(p, home), reached)) {
						return
					}
				}
			}
		}
	})
}

// promisingGroups yields, nearest first, the groups whose members could be promising if they are at home and not connected.
func (c *CandidatePool) promisingGroups(to *alerts.Point, promising func(alerts.Candidate) bool) iter.Seq2[place, people.Alike] {
	kinds, anyBell := c.at.groups.Kinds, c.bells.anywhere()
	atBest := func(kind int, at *alerts.Point, lowest alerts.PersonID, bell bool) bool {
		who := alerts.Subject{Person: lowest, Roles: kinds[kind].Roles}
		return promising(alerts.Candidate{Listener: alerts.Listener{Subject: who, Skills: kinds[kind].Skills, At: at}, Bell: bell})
	}
	return func(yield func(place, people.Alike) bool) {
		tooFar := make([]bool, len(kinds)) // from here on, whatever their ids and bells
		for _, h := range c.nearestFirst(to) {
			for _, alike := range h.Alike {
				if tooFar[alike.Kind] = tooFar[alike.Kind] || !atBest(alike.Kind, h.at, "", anyBell); tooFar[alike.Kind] {
					continue
				}
				if home := c.at.homeOf(h.Station); atBest(alike.Kind, h.at, alike.Lowest, c.bells.anyAt(home.current)) && !yield(home, alike) {
					return
				}
			}
		}
	}
}

type homeAway struct {
	*people.Home
	at     *alerts.Point
	metres float64
}

// nearestFirst returns the homes by their distance from a point, which may be nil.
func (c *CandidatePool) nearestFirst(to *alerts.Point) []homeAway {
	homes := c.at.groups.Homes
	out := make([]homeAway, len(homes))
	for k := range homes {
		at := c.at.home(homes[k].Station)
		if out[k] = (homeAway{&homes[k], at, unknownDistance}); at != nil && to != nil {
			out[k].metres = at.Distance(*to)
		}
	}
	slices.SortFunc(out, func(a, b homeAway) int { return cmp.Compare(a.metres, b.metres) })
	return out
}

// reached returns those of whose devices one has received the alarm.
func (c *CandidatePool) reached(i *alerts.Incident) map[alerts.PersonID]bool {
	out := map[alerts.PersonID]bool{}
	for _, row := range c.t.deliveries.rows(i.ID) {
		if row.Notifier == "" && row.Rung.Rank() >= alerts.DeliverySent.Rank() {
			out[row.Person] = true
		}
	}
	return out
}

func (c *CandidatePool) candidate(i *alerts.Incident, home alerts.StationID, who alerts.Listener, reached map[alerts.PersonID]bool) alerts.Candidate {
	id := who.Person
	text, bell := c.bells.of(home, id, i.AlarmOpen() && i.Grade <= alerts.Grade2)
	rests, held := bell && c.resting(id) != "", c.alarmsOf[id]
	if len(i.Waves) > 0 && i.KeepsBusy(id) {
		held--
	}
	return alerts.Candidate{
		Listener: who, Busy: held > 0, Reached: reached[id], Online: c.connected[id], Off: c.off[id], Text: text, Bell: bell && !rests,
		Resting: rests, Seen: c.t.clock.At(c.at.seen[id].At),
	}
}

// Candidates returns all who could be assigned to an incident or called by name, with what speaks against each.
func (t *Tracker) Candidates(i *alerts.Incident) []alerts.Candidate {
	return t.NewCandidatePool(t.view.Open()).For(i)
}
