package alerts

import (
	"slices"
	"time"
)

// Enough heads stop an alarm's ring from widening, but they do not stand for its run card. From the first wave on, stations
// call by name those who fill the card, also outside the ring.

// runCardRing is the ring of a category within which people are called for its run card, counted from 1.
const runCardRing = 3

// runCardReason is the reason of a wave that a station calls for the run card.
const runCardReason = "run card"

// OnRunCard reports whether p fills a row of i's run card and is in reach: within the category's third ring or, for the police,
// of the responsible post.
func (r *Rules) OnRunCard(i *Incident, p Candidate) bool {
	if !fills(p, r.runCardOf(i)) {
		return false
	}
	c, at := r.CategoryOf(i), i.Raised.Place
	switch {
	case len(c.Rings) == 0, !c.calls(p.Roles, i.wide()):
		return false
	case p.OfPost && hasAnyRole(p.Roles, policeRoles):
		return true
	}
	ring := c.Rings[min(runCardRing, len(c.Rings))-1]
	return p.mayBeWithin(ring, at)
}

// freeForRunCard returns those on the run card who could still come, those on duty and nearest first.
func (r *Rules) freeForRunCard(i *Incident, from []Candidate) (free []Choice) {
	for _, p := range from {
		asleep := p.Resting && !p.Online && !p.Reached
		spokenFor := p.Busy || i.declined(p.Person) || i.Answers[p.Person].Coming() || p.Person == i.RaisedBy
		if !asleep && !spokenFor && goesOut(p.Roles) && r.OnRunCard(i, p) {
			free = append(free, r.rate(i, p, p.outOfReach(), nil))
		}
	}
	slices.SortFunc(free, compareChoices)
	return free
}

// OutOfReach returns the unfilled rows of the run card for which nobody in reach is free.
func (r *Rules) OutOfReach(i *Incident, from []Candidate) []Need {
	free := r.freeForRunCard(i, from)
	return slices.DeleteFunc(r.unfilledNeeds(i, from), func(n Need) bool {
		return slices.ContainsFunc(free, func(c Choice) bool { return n.filledBy(c.Listener) })
	})
}

// DueRunCardCall returns the wave that calls by name as many people as the run card of a grade 1 or 2 alarm lacks. Somebody who
// was called or assigned holds his place for CallAfter; after that, or as soon as he declines, the next is called.
//
// The wave keeps within the limits of a station of kind by. age is how long that station has known an event. from must return
// all who are OnRunCard or have answered, and is called only if a wave may be due.
func (r *Rules) DueRunCardCall(i *Incident, by StationKind, age func(Hash) time.Duration, from func() []Candidate) (*WaveCalled, bool) {
	room := i.mayName(by)
	waits := len(i.Refused) > 0 || i.NextWave() > maxWave
	if room <= 0 || waits || !i.asksForPeople() || len(r.runCardOf(i)) == 0 {
		return nil, false
	}
	people, withheld := from(), i.withheld()
	gaps := r.unfilledNeeds(i, people)
	var unasked []Candidate
	for _, c := range r.freeForRunCard(i, people) {
		switch asked := i.askedBy(c.Person); {
		case !asked.IsZero():
			if age(asked) < CallAfter {
				gaps = gapsAfter(gaps, c.Candidate)
			}
		case !withheld || hasAnyRole(c.Roles, firstRoles):
			unasked = append(unasked, c.Candidate)
		}
	}
	to := fillGaps(gaps, unasked, room)
	if len(to) == 0 {
		return nil, false
	}
	return &WaveCalled{Number: i.NextWave(), Ring: i.calledRing(), Wide: i.Waves[len(i.Waves)-1].Wide, To: to, Reason: runCardReason}, true
}

// fillGaps picks, in their order, at most so many people for the gaps. The police come first, since calls are limited.
func fillGaps(gaps []Need, from []Candidate, most int) (to []PersonID) {
	for _, police := range []bool{true, false} {
		for _, p := range from {
			wanted := slices.ContainsFunc(gaps, func(n Need) bool { return n.ofPolice() == police && n.filledBy(p.Listener) })
			if wanted && len(to) < most && !slices.Contains(to, p.Person) {
				to, gaps = append(to, p.Person), gapsAfter(gaps, p)
			}
		}
	}
	return to
}

// gapsAfter returns what is left of the gaps if p comes.
func gapsAfter(gaps []Need, p Candidate) (left []Need) {
	for _, n := range gaps {
		if n.filledBy(p.Listener) {
			n.Count--
		}
		if n.Count > 0 {
			left = append(left, n)
		}
	}
	return left
}

// askedBy returns the assignment or the call by name that the person has not answered; zero: there is none.
func (i *Incident) askedBy(who PersonID) Hash {
	if a := i.unansweredAssignment(who); a != nil {
		return a.Event
	}
	if w := i.waveRef(i.CalledByName(who)); w != nil {
		return w.Event
	}
	return Hash{}
}

// mayName returns how many people a station of this kind may call by name in its next wave. A village box may be stolen, so it
// calls one at a time, for grade 1 only; before FormatRunCard every station did. For a post, a corrected category counts anew, and
// so does a place that an answer has moved.
func (i *Incident) mayName(by StationKind) int {
	left, moved := maxNamed, Line{}
	if i.Original != nil {
		moved = lastCorrection(i.Log)
	}
	for _, w := range i.Waves {
		past := w.Past || len(w.To) > 0 && moved.Event.Kind == KindConcluded && i.after(moved.Event.ID, w.Event)
		if w.By == "" && !(past && by.Trusted()) {
			left -= len(w.To)
		}
	}
	switch {
	case by.Trusted() && i.Grade <= Grade2:
		return left
	case i.Grade == Grade1:
		return min(1, left)
	}
	return 0
}

// namedAtOnce reports whether a station called somebody by name right after the ring that reached him. For his telephone the
// two waves are one summons.
func (i *Incident) namedAtOnce(ring, named int) bool {
	first, second := i.waveRef(ring), i.waveRef(named)
	return first != nil && second != nil && second.By == "" && second.At.Sub(first.At) < CallAfter/2
}
