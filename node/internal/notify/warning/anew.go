package warning

import (
	"maps"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// A person's tries begin anew when a desk calls his village again or puts it back, or when his number is corrected. Each is a fact
// about him that names his last try, so it needs no clock and no new version, and two desks across a cut cannot get in each other's way.

// setAside returns the notes that begin the tries of some people anew.
func (b *book) setAside(people map[alerts.PersonID]bool, why Result) (notes []alerts.WarningTry) {
	for _, who := range slices.Sorted(maps.Keys(people)) {
		for _, way := range []string{api.ByCall, api.BySMS, byPage, ByLoudspeaker} {
			key, last := tryKey{who, way}, b.history(who, way).last.number
			if last > b.upTo[markKey{key, why}] {
				notes = append(notes, alerts.WarningTry{Person: who, Way: way, Number: last, Result: string(why)})
			}
		}
	}
	return notes
}

// callAgain begins the tries anew for the villages of a desk that have not answered, or lack the words.
func (r *Room) callAgain(who alerts.Subject, b *book) error {
	one := r.rollOf(b)
	own := inAreaOf(who, one.entries)
	if len(own) == 0 {
		return notYours("这条预警没有发给您辖区的村")
	}
	return r.tryAnew(one, slices.DeleteFunc(own, entry.settled))
}

func (r *Room) tryAnew(one roll, villages []entry) error {
	people := map[alerts.PersonID]bool{}
	for _, e := range villages {
		called := e.people
		if e.needsTownship() {
			called = slices.Concat(called, one.plan.townships[e.Township])
		}
		for _, p := range called {
			people[p.id] = true
		}
		for _, s := range e.stations {
			people[api.KioskPerson(s)] = true
		}
	}
	return r.noteTries(one.book, one.Round, one.setAside(people, again))
}

// renumbered returns a post's notes on the people whose number has changed since an earlier plan, which may be nil.
func (c *caller) renumbered(b *book, before *plan) []alerts.WarningTry {
	if before == nil || before == c.planned || !c.bell.Self.Kind.Trusted() || !b.open(c.bell.Now()) || c.plain() {
		return nil
	}
	people := map[alerts.PersonID]bool{}
	for id, p := range c.planned.people {
		if was := before.people[id]; was != nil && was.number != "" && was.number != p.number {
			people[id] = true
		}
	}
	return b.setAside(people, renumbered)
}
