package alerts

import (
	"iter"
	"slices"
)

// Shortlist returns a few candidates from which DueCall and Surplus choose what they would from everybody. All who have answered
// must be in apart. others yields the rest, and may leave out whoever is no better than a candidate who is not promising.
// promising looks at place, roles, skills, reachability and the order of ids, and at nothing that the incident knows of a person.
func (r *Rules) Shortlist(i *Incident, apart []Candidate, others func(promising func(Candidate) bool) iter.Seq[Candidate]) []Candidate {
	search := r.newCallSearch(i, apart)
	for _, p := range apart {
		search.consider(p)
	}
	ofApart := search.best.Person
	for p := range others(search.promising) {
		search.consider(p)
	}
	if search.best.Person == ofApart {
		return apart
	}
	return append(slices.Clip(apart), search.best.Candidate)
}

// callSearch looks for the person whom a station calls by name next: the best candidate who is free, has not answered, and was
// not called by name before or has been released by rule since. Reachability is not required, since a leader does not know it
// for most people.
type callSearch struct {
	rules *Rules
	in    *Incident
	lacks []Need
	hears func(Candidate) bool
	best  Choice
	found bool
}

// newCallSearch begins a search. All who are coming must be among known.
func (r *Rules) newCallSearch(i *Incident, known []Candidate) *callSearch {
	category, wide, withheld := r.CategoryOf(i), i.wide(), i.withheld()
	return &callSearch{rules: r, in: i, lacks: r.unfilledNeeds(i, known), hears: func(p Candidate) bool {
		return category.calls(p.Roles, wide) && (!withheld || hasAnyRole(p.Roles, firstRoles))
	}}
}

func (s *callSearch) consider(p Candidate) {
	i := s.in
	if !i.couldCome(p) {
		return
	}
	switch c := s.rules.rate(i, p, i.hinders(p, s.hears), s.lacks); {
	case c.Hindrance == HinderedBusy, c.Hindrance == HinderedDeclined, c.Hindrance == HinderedNotAllowed:
	case slices.ContainsFunc(i.Waves, func(w Wave) bool { return slices.Contains(w.To, c.Person) && !i.releasedSince(&w, c.Person) }):
	case s.beats(c):
		s.best, s.found = c, true
	}
}

// promising reports whether p would be the best so far, if the incident had nothing against him in person.
func (s *callSearch) promising(p Candidate) bool {
	return goesOut(p.Roles) && s.hears(p) && s.beats(s.rules.rate(s.in, p, p.outOfReach(), s.lacks))
}

func (s *callSearch) beats(c Choice) bool { return !s.found || compareChoices(c, s.best) < 0 }

// nextToCall returns the person whom a station calls by name next.
func (r *Rules) nextToCall(i *Incident, from []Candidate) (next PersonID, ok bool) {
	search := r.newCallSearch(i, from)
	for _, p := range from {
		search.consider(p)
	}
	return search.best.Person, search.found
}
