package notify

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/incident/presence"
	"hivemesh/node/internal/notify/bell"
	"hivemesh/node/internal/notify/quota"
)

const (
	// notifyWithin is how old a summons may be for a ladder to be climbed.
	notifyWithin = 15 * time.Minute
	// namedWithin is how soon after a ring a wave that names people counts from that ring. The run card's follows by a moment,
	// in which those in the ring would take every line.
	namedWithin = 3 * time.Second
	// lookEvery is how often the people near an incident are looked at again if it has not changed: they move.
	lookEvery = 5 * time.Second
	// maxPerWave limits how many people of one wave are considered, and so how many go to the webhook.
	maxPerWave = 500
)

// alarm is an open incident that may summon people.
type alarm struct {
	*alerts.Incident
	seen     map[string]time.Time // when this station first saw each summons
	summoned []summoned           // those who matter most first
	homes    map[alerts.StationID]bool
	there    map[alerts.StationID]bool // see livesThere
	lookedAt time.Time

	source quota.Source       // that pays for it; none once it is confirmed
	told   map[recipient]bool // see toldOfAlikeLocked
	held   map[heldKey]string // why; "": not any more
}

// summoned is a person who has not answered, and whose number this station may hold.
type summoned struct {
	alerts.Summons
	who     alerts.Listener
	metres  float64
	wanted  bool // although others are coming
	first   bool // fills a gap of the run card
	overall int  // among all who are summoned, from 0
	nth     int  // in his wave, from 0
	owed    int  // the first wave that was meant for him, if he is called by name
}

func (s summoned) forRunCard() bool { return s.ByName && s.first }

// urgent reports whether the waves of an incident ring telephones. Any incident rings for an assignment or a call for support.
func urgent(i *alerts.Incident) bool { return i.AlarmOpen() && i.Grade <= alerts.Grade2 }

// alarmsLocked brings the alarms up to date and returns them: the confirmed ones first, each by how serious it is.
func (n *Notifier) alarmsLocked(now time.Time) (out []*alarm) {
	was := n.alarms
	n.alarms = map[alerts.IncidentID]*alarm{}
	at := sync.OnceValue(n.cfg.Presence.Whereabouts)
	for _, i := range n.bell.View.Open() {
		if !i.MaySummon() || !i.RingsPhones() || i.Migrated != nil {
			continue
		}
		a := cmp.Or(was[i.ID], &alarm{seen: map[string]time.Time{}, homes: map[alerts.StationID]bool{}, held: map[heldKey]string{}})
		changed := a.Incident != i
		a.Incident, n.alarms[i.ID], out = i, a, append(out, a)
		a.source = quota.Of(i)
		nearby, assignments := n.noteSummonses(a, now)
		switch {
		case !changed && now.Sub(a.lookedAt) < lookEvery:
		case nearby:
			n.look(a, n.near(i, at()), now)
		case assignments:
			n.look(a, n.assigned(i, at()), now)
		default:
			a.summoned = nil
		}
	}
	slices.SortStableFunc(out, func(a, b *alarm) int {
		return cmp.Or(trueFirst(len(a.Support) > 0, len(b.Support) > 0), trueFirst(!a.source.Limited(), !b.source.Limited()), cmp.Compare(a.Grade, b.Grade))
	})
	return out
}

// seenKey names a summons in alarm.seen. The waves of a resident's report count anew when it is confirmed: most people hear them
// only then.
func (a *alarm) seenKey(s alerts.Summons) string {
	if a.Raised.Unconfirmed && !a.Unconfirmed() && s.Event.IsZero() {
		return bell.Key(s) + " confirmed"
	}
	return bell.Key(s)
}

// age is how long ago this station first saw a summons.
func (a *alarm) age(s alerts.Summons, now time.Time) time.Duration {
	return now.Sub(cmp.Or(a.seen[a.seenKey(s)], now))
}

// noteSummonses notes new summonses, and reports whether any is young enough to ring: for whoever is nearby, or for people
// who were assigned.
func (n *Notifier) noteSummonses(a *alarm, now time.Time) (nearby, assignments bool) {
	young := func(s alerts.Summons, event alerts.Hash, at time.Time) bool {
		if a.Held[event] {
			return false // its age counts from when a dispatcher lets it go on
		}
		if _, seen := a.seen[a.seenKey(s)]; !seen {
			a.seen[a.seenKey(s)] = n.seenSince(at, now)
		}
		return a.age(s, now) < notifyWithin
	}
	var ringSeen time.Time
	for _, w := range a.Waves {
		s := alerts.Summons{Wave: w.Number}
		nearby = young(s, w.Event, w.At) && urgent(a.Incident) || nearby
		switch seen := a.seen[a.seenKey(s)]; {
		case len(w.To) == 0:
			ringSeen = seen
		case seen.After(ringSeen) && seen.Sub(ringSeen) < namedWithin:
			a.seen[a.seenKey(s)] = ringSeen
		}
	}
	for _, s := range a.Support {
		nearby = young(alerts.Summons{Event: s.Event}, s.Event, s.At) || nearby
	}
	for _, s := range a.Assigned {
		assignments = young(alerts.Summons{Event: s.Event}, s.Event, s.At) || assignments
	}
	return nearby, assignments
}

// person is a listener with his home, which the rules must not see: they would take him to be at that station.
type person struct {
	home alerts.StationID
	who  alerts.Listener
}

// mayHoldNumber reports whether this station has the numbers of a home's people.
func (n *Notifier) mayHoldNumber(home alerts.StationID) bool {
	return n.bell.Self.Kind.Trusted() || home == n.bell.Self.Station
}

// near returns the people whom an incident may summon.
func (n *Notifier) near(i *alerts.Incident, at *presence.Whereabouts) (out []person) {
	for home, who := range at.Within(n.bell.County.Rules().CatchmentOf(i)) {
		if n.mayHoldNumber(home) {
			out = append(out, person{home, who})
		}
	}
	return out
}

func (n *Notifier) assigned(i *alerts.Incident, at *presence.Whereabouts) []person {
	out := map[alerts.PersonID]person{}
	for _, s := range i.Assigned {
		if who := n.bell.Listener(s.Person); len(who.Roles) > 0 && n.mayHoldNumber(who.Home) {
			out[s.Person] = person{who.Home, at.Locate(who)}
		}
	}
	return slices.Collect(maps.Values(out))
}

// look finds whom an incident summons: those called for support or by name first, then those whom the run card needs, then the
// nearest.
func (n *Notifier) look(a *alarm, among []person, now time.Time) {
	rules, countyTime := n.bell.County.Rules(), n.bell.Now()
	wanted := rules.Wanted(a.Incident, n.bell.Listener)
	a.summoned, a.there, a.lookedAt = nil, map[alerts.StationID]bool{}, now
	for _, p := range among {
		s, ok := rules.SummonsFor(a.Incident, p.who, countyTime)
		if !ok || s.Event.IsZero() && !urgent(a.Incident) {
			continue
		}
		one := summoned{Summons: s, who: p.who, metres: math.MaxFloat64}
		one.who.Home, a.homes[p.home] = p.home, true
		if s.ByName {
			one.owed = rules.OwedWave(a.Incident, p.who)
		}
		one.wanted, one.first = wanted(p.who)
		one.wanted = one.wanted || s.ByName || s.ByDesk || s.Support
		if to := a.Raised.Place.Point; p.who.At != nil && to != nil {
			one.metres = p.who.At.Distance(*to)
		}
		a.summoned = append(a.summoned, one)
	}
	slices.SortFunc(a.summoned, func(x, y summoned) int {
		return cmp.Or(trueFirst(x.Support, y.Support), trueFirst(x.ByName, y.ByName), trueFirst(x.first, y.first),
			cmp.Compare(x.metres, y.metres), cmp.Compare(x.who.Person, y.who.Person))
	})
	count, kept := map[alerts.Summons]int{}, []summoned(nil)
	for _, s := range a.summoned {
		wave := alerts.Summons{Wave: s.Wave, Event: s.Event}
		if s.overall, s.nth = len(kept), count[wave]; s.nth < maxPerWave {
			count[wave], kept = s.nth+1, append(kept, s)
		}
	}
	a.summoned = kept
	n.spareFirst(a)
}

func trueFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return -1
	}
	return 1
}
