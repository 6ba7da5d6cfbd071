package warning

import (
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const (
	// standInAfter is how long a station waits for each one before it; activeFor is added after their latest event.
	standInAfter = 20 * time.Second
	activeFor    = 20 * time.Second
	// noWayAfter is how long a try waits while no station makes any, before the desk is told that none can.
	noWayAfter = 90 * time.Second
)

// turn is one tick's work on one warning.
type turn struct {
	*caller
	roll    roll
	senders senders
	ways    Ways
	room    map[slot]int                      // before this turn
	taken   map[string]int                    // by way
	load    load                              // of the texts that are due
	textIn  map[alerts.PersonID]time.Duration // how long each of them waits for those before it
	quiet   map[sender]time.Duration
	resting func(alerts.PersonID) string
	open    []roll
	posts   bool // a post that may have a line is in reach
	// clerkAfter is how long this station, if it is a post, leaves the clerk's notes to the posts before it.
	clerkAfter time.Duration
}

// slot is what the room of a way depends on.
type slot struct {
	way                    string
	first, ended, answered bool
}

// goesFirst reports whether a try passes those that wait. A drill passes nothing.
func (t *turn) goesFirst(d due) bool { return d.urgency <= firstOfVillage && !t.roll.Terms.Drill }

// hasRoom reports whether a way of this station takes one more try. Ends go beyond the budget.
func (t *turn) hasRoom(way string, d due) bool {
	s, own, r := slot{way, t.goesFirst(d), d.end > 0, d.answered}, sender{t.bell.Self.Station, way}, t.roll
	if _, asked := t.room[s]; !asked {
		left := t.senders.budget(own)
		if way == ByLoudspeaker {
			left = 1
		} else if !s.ended {
			left -= r.spent[own]
		}
		t.room[s] = min(left, t.ways.RoomFor(Try{Way: way, Terms: r.Terms, Voice: r.Voice, First: s.first, Ended: s.ended, Answered: s.answered}))
	}
	return t.room[s] > t.taken[way]
}

// choose returns the tries that this station makes now, and what it records.
func (c *caller) choose(r roll, ways Ways) (tries []Try, notes []alerts.WarningTry) {
	t := c.newTurn(r, ways)
	hasWay := len(c.underWay) > 0 || slices.ContainsFunc([]string{ByLine, api.ByCall, api.BySMS, ByLoudspeaker}, func(way string) bool {
		return t.hasRoom(way, due{}) || t.hasRoom(way, due{end: theEnd})
	})
	if r.held || !hasWay && !c.bell.Self.Kind.Trusted() {
		return nil, nil
	}
	l := ladder{roll: r, age: t.ageOf, lost: t.lost, plain: c.plain()}
	for _, d := range l.dueTries(c.bell.Now()) {
		waited := c.age(timer{tryID: tryID{r.Warning, r.Round, d.tryKey, d.number}, result: isDue})
		if t.noteText(d); d.ifNoText && !t.textIsLate(d, waited) || waited < d.after {
			continue
		}
		if way := t.ownWay(d, waited-d.after); way != "" {
			t.taken[way]++
			try := t.newTry(d, way)
			tries, notes = append(tries, try), append(notes, try.note(begun))
		} else if result, is := t.clerksNote(d, waited); is {
			notes = append(notes, alerts.WarningTry{Person: d.person, Way: d.way, Number: d.number, Result: string(result), Answers: r.answers[d.person]})
		}
	}
	return tries, notes
}

func (c *caller) newTurn(r roll, ways Ways) *turn {
	self := c.bell.Self.Station
	t := &turn{caller: c, roll: r, senders: c.senders(), quiet: map[sender]time.Duration{}, open: c.openRolls(), resting: c.bell.People.Resting(c.bell.Now())}
	t.room, t.load, t.textIn = map[slot]int{}, newLoad(t.senders, r), map[alerts.PersonID]time.Duration{}
	t.ways, t.taken = ways, map[string]int{}
	for of, tries := range r.spent {
		age := c.age(timer{tryID: tryID{warning: r.Warning, round: r.Round, number: tries}, of: of})
		for _, way := range meansOf(of.way) {
			for _, key := range []sender{{of.station, way}, {way: way}} {
				if had, ok := t.quiet[key]; !ok || age < had {
					t.quiet[key] = age
				}
			}
		}
	}
	for _, s := range c.bell.County.Stations() {
		if !s.Alive || s.Self || !c.bell.Trusted(s.ID) {
			continue
		}
		t.posts = t.posts || s.Modem
		if s.ID < self {
			t.clerkAfter += standInAfter
		}
	}
	return t
}

// meansOf returns the ways by which a try that is recorded so can have been made. The first is that of its order.
func meansOf(way string) []string {
	switch way {
	case byEnd:
		return []string{api.BySMS}
	case byEndCall:
		return []string{api.ByCall, ByLine}
	}
	return []string{way}
}

func (t *turn) ageOf(key tryKey, of try) time.Duration {
	return t.age(timer{tryID: tryID{t.roll.Warning, t.roll.Round, key, of.number}, result: of.result})
}

func (t *turn) lost(key tryKey, of try) bool {
	if of.by.station == t.bell.Self.Station { // before a restart
		return !t.underWay[tryID{t.roll.Warning, t.roll.Round, key, of.number}]
	}
	return t.ageOf(key, of) >= lostAfter
}

func (t *turn) rests(d due) bool {
	return wayOf(t.roll.Terms) != api.ByCall && t.resting(d.person) != ""
}

// noteText counts a due text of a warning that is only texted.
func (t *turn) noteText(d due) {
	if d.way != api.BySMS || wayOf(t.roll.Terms) != api.BySMS || t.rests(d) {
		return
	}
	t.textIn[d.person] = t.load.add(t.senders.order(d.village, d.who, d.way)).from
}

// textIsLate reports whether a person will have had no text within TextWithin. One that has failed is not tried again soon.
func (t *turn) textIsLate(d due, waited time.Duration) bool {
	failed := t.roll.history(d.person, api.BySMS).last.result == Failed
	return failed || !d.who.reachable(api.BySMS) || waited+t.textIn[d.person] >= TextWithin
}

// ownWay returns the way by which this station makes a try now, or "".
func (t *turn) ownWay(d due, waited time.Duration) string {
	self, way := t.bell.Self.Station, meansOf(d.way)[0]
	switch {
	case way == ByLoudspeaker && d.person == api.KioskPerson(self) && t.hasRoom(way, d):
		return way
	case way == ByLoudspeaker, way == byPage, t.rests(d):
		return ""
	}
	order := t.senders.order(d.village, d.who, way)
	if way == api.ByCall && d.end == 0 && (d.answered || wayOf(t.roll.Terms) != api.ByCall) { // a modem plays no recording
		order = t.senders.shared(d.village, ByLine)
	} else if way == api.ByCall && t.posts && !t.bell.Self.Kind.Trusted() {
		order = slices.Insert(order, 0, anyLine)
	}
	// Who has failed comes last, as a gateway without credit must. Its fault may have passed, so it does not wait for a busy modem.
	failed := func(s sender) bool { return t.roll.failed(s, d.tryKey) }
	slices.SortStableFunc(order, func(a, b sender) int { return trueFirst(!failed(a), !failed(b)) })
	silence := waited
	for before, s := range order {
		if failed(s) {
			silence = waited
		}
		hasTurn := before == 0 || silence >= time.Duration(before)*standInAfter
		if s.station == self && t.hasRoom(s.way, d) && hasTurn {
			return s.way
		}
		if quiet, known := t.quiet[s]; known {
			silence = min(silence, quiet-activeFor-t.roll.orderLasts())
		}
	}
	return ""
}

// clerksNote returns what a post records of a try that no station makes. Every station pushes by itself.
func (t *turn) clerksNote(d due, waited time.Duration) (Result, bool) {
	way := t.roll.wayFor(d.person)
	switch {
	case !t.bell.Self.Kind.Trusted() || d.way != way || d.answered || waited < t.clerkAfter:
		return "", false
	case t.rests(d):
		return resting, !d.lackedWay
	case way == byPage:
		return Sent, true
	case d.noWayHere && d.number == 1:
		return noWay, true
	}
	for s, quiet := range t.quiet {
		if (keyOf("", s.way).way == way || s.way == ByLine) && t.bell.Trusted(s.station) { // a line may yet call in place of a text
			waited = min(waited, quiet)
		}
	}
	return noWay, !d.lackedWay && waited >= noWayAfter+t.clerkAfter+t.roll.orderLasts()
}

func (t *turn) newTry(d due, way string) Try {
	r := t.roll
	try := r.tryFor(d.person, t.open, d.end, t.bell.Now())
	try.Way, try.Number, try.First, try.ForTownship, try.Answered = way, d.number, t.goesFirst(d), d.forTownship, d.answered
	try.round, try.way, try.answers = r.Round, way, r.answers[d.person]
	if try.Ended {
		try.way, try.version = d.way, d.end%theEnd
	} else if len(r.back) > 0 {
		try.version = r.Version
	}
	if d.who != nil {
		try.Link = t.linkFor(d.who)
		if !try.Ended && !d.forTownship && len(r.plan.townships[r.entries[d.village].Township]) > 0 {
			try.Township = r.plan.townships[r.entries[d.village].Township][0].number
		}
	}
	return try
}
