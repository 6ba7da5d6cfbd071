package warning

import (
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// For a village, a warning ends with the version that ends it or takes the village out. Whoever was texted or has answered is told,
// and hears first what still holds.

// otherWayAfter is how long an end waits for its text before it is called, or for its call before it is texted.
const otherWayAfter = 2 * time.Minute

// justOut returns the villages whose being taken out is still news.
func (r roll) justOut(now time.Time) []entry {
	return slices.DeleteFunc(slices.Clone(r.out), func(e entry) bool { return now.Sub(r.left[e.id].At) > endShownFor })
}

// outOf returns those of justOut for which somebody is responsible.
func (r roll) outOf(who alerts.PersonID, now time.Time) []entry {
	return slices.DeleteFunc(r.justOut(now), func(e entry) bool { return !has(e.people, who) })
}

func (l *ladder) tellEnd(k int, e entry, end uint64) {
	people := e.people
	if end == theEnd {
		people = slices.Concat(people, l.plan.townships[e.Township])
	}
	for rank, p := range people {
		c := l.contacts[p.id]
		woken := (c.woken || rank == 0 && l.handed[e.id] > 0) && l.rang
		if c.end >= end || !c.texted && !woken {
			continue
		}
		text := due{tryKey: tryKey{p.id, byEnd}, who: p, village: k, end: end, urgency: nextOfVillage}
		call, calls := text, woken && !l.plain && p.reachable(api.ByCall)
		call.way = byEndCall
		if c.texted && p.reachable(api.BySMS) {
			call.after = otherWayAfter
		} else if calls {
			text.after = otherWayAfter
		}
		if p.reachable(api.BySMS) && !l.underWay(call.tryKey) {
			l.repeated(text)
		}
		if calls && !l.underWay(text.tryKey) {
			l.repeated(call)
		}
	}
}

// holding is an open warning, with those of its villages that concern somebody.
type holding struct {
	terms    alerts.WarningTerms
	villages []entry
}

// holds returns what somebody must not forget when he hears of a warning, the gravest first: after its end all that is open for his
// villages, else what goes before it. who may be the kiosk of a loudspeaker.
func holds(open []roll, of *book, who alerts.PersonID, ended bool) (out []holding) {
	for _, r := range open {
		if r.Terms.Drill && !of.Terms.Drill || !ended && GraverFirst(r.Terms, of.Terms) >= 0 {
			continue
		}
		his := slices.DeleteFunc(slices.Clone(r.entries), func(e entry) bool {
			speaks := slices.ContainsFunc(e.stations, func(s alerts.StationID) bool { return api.KioskPerson(s) == who })
			return !speaks && !has(e.people, who) && !has(r.plan.townships[e.Township], who)
		})
		if len(his) > 0 {
			out = append(out, holding{r.Terms, his})
		}
	}
	return out
}

// openRolls returns the open warnings, the gravest first.
func (r *Room) openRolls() (out []roll) {
	for _, b := range r.all() {
		if b.open(r.bell.Now()) {
			out = append(out, r.rollOf(b))
		}
	}
	return out
}
