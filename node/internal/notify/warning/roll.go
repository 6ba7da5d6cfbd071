package warning

import (
	"cmp"
	"maps"
	"slices"

	"hivemesh/alerts"
)

const (
	// maxTries is how often a person is tried before he is left to the desk.
	maxTries = 3
	// maxNumber ends a person's tries of one round, however many did not count.
	maxNumber = 200
)

// The states of a village, in the order of the roll.
const (
	silent   = "silent"
	nobody   = "nobody"
	calling  = "calling"
	answered = "answered"
)

var states = []string{silent, nobody, calling, answered}

// roll is a warning with the county's villages and people.
type roll struct {
	*book
	plan    *plan
	entries []entry // in the order of the warning's villages
	out     []entry // those that were taken out
}

// entry is one village on a roll.
type entry struct {
	*village
	id     string // by which the warning names it
	state  string
	answer said
	// lacksWords says that it has answered without having had the present words.
	lacksWords bool
}

func newRoll(b *book, p *plan) roll {
	r := roll{book: b, plan: p}
	first, hasWords := map[string]said{}, map[string]bool{} // also by people who have left since
	for key, s := range r.said {
		if s.answer != gotIt || s.ofTownship {
			continue
		}
		if had, ok := first[key.village]; !ok || cmp.Or(s.at.Compare(had.at), cmp.Compare(s.by, had.by)) < 0 {
			first[key.village] = s
		}
		hasWords[key.village] = hasWords[key.village] || !b.lacksWords(key.person, key.village)
	}
	warned := map[*village]bool{}
	for _, id := range r.Terms.Villages {
		e := entry{village: r.plan.village(id), id: id, answer: cmp.Or(first[id], r.byHand[id])}
		e.state = r.stateOf(e)
		e.lacksWords = e.state == answered && !hasWords[id] && b.handed[id] < b.wordedFor(id)
		r.entries, warned[e.village] = append(r.entries, e), true
	}
	for _, id := range slices.Sorted(maps.Keys(b.left)) {
		if v := p.village(id); !warned[v] { // else it is back, under a newer id
			r.out = append(r.out, entry{village: v, id: id})
		}
	}
	return r
}

func (r roll) stateOf(e entry) string {
	switch {
	case e.answer.answer != "":
		return answered
	case !slices.ContainsFunc(e.people, func(p *person) bool { return p.reachable(r.wayFor(p.id)) }):
		return nobody
	case slices.ContainsFunc(e.people, func(p *person) bool { return r.mayYetAnswer(p, e.id) }):
		return calling
	}
	return silent
}

// mayYetAnswer reports whether a person has tries to come, or one that has not ended.
func (r roll) mayYetAnswer(p *person, village string) bool {
	way := r.wayFor(p.id)
	h := r.history(p.id, way)
	return p.reachable(way) && r.answerOf(p.id, village) == "" && !h.usedUp() && !h.last.result.lacksWay()
}

func (b *book) answerOf(who alerts.PersonID, village string) string {
	return b.said[answerKey{who, village}].answer
}

// history is a person's tries by one way in this round.
type history struct {
	made int // those that count, since his latest answer: he may be asked about further villages
	last try // number 0: there is none
}

func (b *book) history(who alerts.PersonID, way string) (h history) {
	for _, t := range b.tries[tryKey{who, way}] {
		if t.result.counts() && t.answers >= b.answers[who] {
			h.made++
		}
		if h.last = t; tellsEnd(way) && t.result == Sent { // another of his villages may follow
			h.made = 0
		}
	}
	return h
}

func (h history) usedUp() bool {
	return h.made >= maxTries || h.last.result == WrongNumber || h.last.number >= maxNumber
}

// failed reports whether a sender has failed at one of a person's tries in this round.
func (b *book) failed(s sender, key tryKey) bool {
	return slices.ContainsFunc(b.tries[key], func(t try) bool {
		return t.result == Failed && (t.by == s || s == anyLine && t.by.way == ByLine)
	})
}

// wasTried reports whether a way has tried a person with the present words.
func (b *book) wasTried(who alerts.PersonID, way string) bool { return b.tried[tryKey{who, way}] }

// settled reports whether the village has answered, and has the words.
func (e entry) settled() bool { return e.state == answered && !e.lacksWords }

// needsTownship reports whether the village is past its own people.
func (e entry) needsTownship() bool { return e.state == silent || e.state == nobody }

// duty is what a warning asks of one person.
type duty struct {
	own        []entry // the villages for which he is responsible
	silent     []entry // those of his township that need it
	answer     string
	lacksWords bool
}

// dutyOf returns false for somebody whom the warning does not call.
func (r roll) dutyOf(who alerts.PersonID) (d duty, called bool) {
	if r.plan.people[who] == nil {
		return d, false
	}
	var answers []string
	for _, e := range r.entries {
		if has(e.people, who) {
			d.own, d.lacksWords = append(d.own, e), d.lacksWords || r.lacksWords(who, e.id)
		} else if e.needsTownship() && has(r.plan.townships[e.Township], who) {
			d.silent = append(d.silent, e)
		} else {
			continue
		}
		answers = append(answers, r.answerOf(who, e.id))
	}
	if len(answers) == 0 {
		return d, false
	}
	d.answer = slices.Min(answers) // none if a village lacks his, as one that has been added or has fallen silent since
	return d, true
}
