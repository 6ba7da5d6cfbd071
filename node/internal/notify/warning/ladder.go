package warning

import (
	"cmp"
	"slices"
	"time"

	"hivemesh/node/api"
)

// Everybody is shown, pushed and texted a warning at once. Calls go to a village's first person, to him again, and then to the
// others. The township is tried when the village is silent. Once it has answered, those who have not are called once. Where a warning
// is only texted, a line calls whoever cannot be texted within TextWithin. Whoever has answered and lacks the words gets them first.

// TextWithin is how long somebody may have to wait for his text before a line calls him.
const TextWithin = 15 * time.Minute

const (
	// nextAfter is how long after an unanswered call the next person waits for the first one's second, which may find no line.
	nextAfter = 2 * time.Minute
	// overdueAfter is how long a second call waits for first calls to villages that have answered.
	overdueAfter = 5 * time.Minute
	// lostAfter is how long another station may take to say how a try went.
	lostAfter = 2 * time.Minute
	// putOffFor is the wait after a try that gave way.
	putOffFor = 5 * time.Second
)

// againAfter is the wait between two tries of one person, by way.
var againAfter = map[string]time.Duration{
	api.ByCall: time.Minute, api.BySMS: 5 * time.Minute, byPage: 10 * time.Minute, ByLoudspeaker: 5 * time.Minute,
	byEnd: 5 * time.Minute, byEndCall: time.Minute,
}

// urgency orders the tries that wait for a line.
type urgency int

const (
	forWords urgency = iota // his village has answered, and lacks them
	inPlaceOfAway
	firstOfVillage
	nextOfVillage
	overdue
	courtesy // the village has answered
	repeat
)

// due is a try that should be made now.
type due struct {
	tryKey
	who         *person // nil: a loudspeaker
	number      int
	urgency     urgency
	village     int           // its place in the warning
	forTownship bool          // he is told of silent villages
	ifNoText    bool          // a call that is made only if his text is late
	answered    bool          // he lacks only the words
	end         uint64        // the version that took his village out, or theEnd
	after       time.Duration // how long it waits for another way to tell him
	lackedWay   bool          // the try before found no way
	noWayHere   bool          // nor did that of the village's first person
}

// ladder finds the tries that are due.
type ladder struct {
	roll
	// age returns how long this station has known a try as it is now.
	age func(tryKey, try) time.Duration
	// lost reports whether a try that has begun will never end.
	lost func(tryKey, try) bool
	// plain says that no end may be called.
	plain bool

	out  []due
	seen map[tryKey]bool
}

// dueTries returns the most urgent first.
func (l *ladder) dueTries(now time.Time) []due {
	l.seen = map[tryKey]bool{}
	for k, e := range l.entries {
		switch {
		case l.open(now):
			l.climb(k, e)
		case l.Ended:
			l.tellEnd(k, e, theEnd)
		}
	}
	for k, e := range l.justOut(now) {
		l.tellEnd(k, e, setOf(l.left[e.id]).Version)
	}
	slices.SortStableFunc(l.out, func(a, b due) int { return cmp.Compare(a.urgency, b.urgency) })
	return l.out
}

func (l *ladder) climb(k int, e entry) {
	first, othersDue, noWayHere := true, true, false
	next, nextText := firstOfVillage, firstOfVillage
	for _, p := range e.people {
		answer, way := l.answerOf(p.id, e.id), l.wayFor(p.id)
		if answer == away {
			next = inPlaceOfAway
		}
		if l.lacksWords(p.id, e.id) {
			l.bringWords(due{who: p, village: k}, e)
		}
		if answer != "" {
			continue
		}
		d := due{tryKey: tryKey{p.id, way}, who: p, village: k, urgency: next, noWayHere: noWayHere}
		switch {
		case !p.reachable(way):
		case e.state == answered:
			l.once(due{tryKey: d.tryKey, who: p, village: k, urgency: courtesy})
		case othersDue:
			l.repeated(d)
		}
		l.textBesideCalls(due{who: p, village: k, urgency: nextText}, e)
		l.callInPlaceOfText(d, e)
		if p.reachable(api.BySMS) {
			nextText = nextOfVillage
		}
		if first && p.reachable(way) {
			first, next, othersDue = false, nextOfVillage, wayOf(l.Terms) != api.ByCall || l.hadHisTurn(p)
			noWayHere = l.history(p.id, way).last.result == noWay
		}
	}
	l.callTownship(k, e)
	l.announce(k, e)
}

// bringWords texts somebody who has answered, and calls him if there is a recording. Pages and pushes ask by themselves.
func (l *ladder) bringWords(d due, e entry) {
	way := wayOf(l.Terms)
	if d.answered = true; e.settled() {
		d.urgency = courtesy
	}
	if d.tryKey = (tryKey{d.who.id, api.BySMS}); way != byPage && d.who.reachable(d.way) {
		l.repeated(d)
	}
	if d.way, d.ifNoText = api.ByCall, way == api.BySMS; way != byPage && d.who.reachable(d.way) && l.Voice.Seconds > 0 {
		d.urgency = max(d.urgency, firstOfVillage)
		l.repeated(d)
	}
}

// textBesideCalls adds one text to a person's calls, and repeats it where no station can call.
func (l *ladder) textBesideCalls(d due, e entry) {
	if l.wayFor(d.who.id) != api.ByCall || !d.who.reachable(api.BySMS) {
		return
	}
	d.tryKey = tryKey{d.who.id, api.BySMS}
	switch texts, call := l.history(d.person, api.BySMS), l.history(d.person, api.ByCall).last.result; {
	case e.state == answered:
		l.once(d)
	case texts.made == 0, texts.last.result == Failed, call == noWay, call == Failed:
		l.repeated(d)
	default:
		l.age(d.tryKey, texts.last) // the pause before a repeat runs from now
	}
}

// callInPlaceOfText adds a first call for somebody who is to be texted, and has not been.
func (l *ladder) callInPlaceOfText(d due, e entry) {
	text := l.history(d.who.id, api.BySMS).last
	texted := l.wasTried(d.who.id, api.BySMS) || text.number > 0 && text.result == begun
	if l.wayFor(d.who.id) == api.BySMS && e.state != answered && !texted && d.who.reachable(api.ByCall) {
		d.tryKey, d.ifNoText = tryKey{d.who.id, api.ByCall}, true
		l.repeated(d)
	}
}

// hadHisTurn reports whether a village's first person has been called enough for the others to be called too.
func (l *ladder) hadHisTurn(p *person) bool {
	h := l.history(p.id, api.ByCall)
	if h.made > 1 || h.usedUp() || h.last.result.lacksWay() {
		return true
	}
	tries := l.tries[tryKey{p.id, api.ByCall}]
	k := slices.IndexFunc(tries, func(t try) bool { return t.result.counts() })
	return k >= 0 && l.age(tryKey{p.id, api.ByCall}, tries[k]) >= nextAfter
}

func (l *ladder) callTownship(k int, e entry) {
	if !e.needsTownship() {
		return
	}
	how := overdue
	if e.state == nobody { // this is all that the village gets
		how = firstOfVillage
	}
	for _, p := range l.plan.townships[e.Township] {
		d := due{tryKey: tryKey{p.id, l.wayFor(p.id)}, who: p, village: k, urgency: how, forTownship: true}
		s := l.said[answerKey{p.id, e.id}]
		if s.answer == gotIt && (s.way == api.ByCall || s.way == ByVoice) && p.reachable(api.BySMS) { // no call names the villages
			l.once(due{tryKey: tryKey{p.id, api.BySMS}, who: p, village: k, forTownship: true, answered: true})
		}
		if s.answer != "" || has(e.people, p.id) {
			continue
		}
		if p.reachable(d.way) {
			l.repeated(d)
		}
		l.textBesideCalls(d, e)
		l.callInPlaceOfText(d, e)
	}
}

// announce has the village's loudspeakers say a red warning: once, and again while the village has not answered.
func (l *ladder) announce(k int, e entry) {
	if l.Terms.Level != "red" || l.Terms.Drill {
		return
	}
	for _, s := range e.stations {
		d := due{tryKey: tryKey{api.KioskPerson(s), ByLoudspeaker}, village: k, urgency: firstOfVillage}
		if e.state == answered {
			l.once(d)
		} else {
			l.repeated(d)
		}
		if d.answered = true; l.Voice.Seconds > 0 && l.contacts[d.person].words < l.worded { // the recording came after the phrases
			l.repeated(d)
		}
	}
}

func (l *ladder) once(d due) {
	if !l.wasTried(d.person, d.way) {
		l.repeated(d)
	}
}

// repeated adds a try unless the one before is under way, has only just ended, or was the last.
func (l *ladder) repeated(d due) {
	h := l.history(d.person, d.way)
	if l.seen[d.tryKey] || h.usedUp() {
		return
	}
	waited := l.age(d.tryKey, h.last)
	if l.underWay(d.tryKey) || waited < d.pauseAfter(h) {
		return
	}
	if h.made > 0 {
		d.urgency = repeat
		if waited >= overdueAfter || d.forTownship {
			d.urgency = overdue
		}
	}
	d.number, d.lackedWay = h.last.number+1, h.last.result.lacksWay()
	l.seen[d.tryKey], l.out = true, append(l.out, d)
}

func (l *ladder) underWay(key tryKey) bool {
	last := l.history(key.person, key.way).last
	return last.number > 0 && last.result == begun && !l.lost(key, last)
}

func (d due) pauseAfter(h history) time.Duration {
	switch {
	case h.last.result == PutOff:
		return putOffFor
	case !h.last.result.counts(), d.answered && d.way == ByLoudspeaker && h.last.result == Sent:
		return 0
	case h.made == 0: // he has answered since, or was told of another village's end
		return againAfter[api.ByCall]
	}
	return againAfter[d.way]
}
