package notify

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/county/people"
	"hivemesh/node/internal/notify/warning"
	"hivemesh/node/sheet"
)

// caller is who a text or call is from, and what he has been asked.
type caller struct {
	number string           // in its plain spelling; empty if it was withheld
	people []alerts.Contact // all whom the number fits; none: a stranger

	warned   []warning.Question // the open warnings: those that he has not answered, if there are any
	informed bool               // he has had a warning, and owes it no answer
	// warningLast says that a bare answer is for warned: no alarm has asked him since.
	warningLast bool

	texted   ladderKey // the latest summons that a text can answer; zero: none
	summoned bool      // such a summons is open
	sealed   bool      // one of his summonses is to a sealed incident

	called     ladderKey // the summons that a ring most likely returns; zero: none
	calledWave int
	awaited    bool // that one is open, and he has not answered it
	justCalled bool // the station has called within returnedWithin
	calledOver bool // and every alarm that it has called about is over for him
}

// peopleAt returns whom a number fits, in the register or the contacts file. Each has the number that fits.
func (n *Notifier) peopleAt(from string) []alerts.Contact {
	number := sheet.PlainPhone(from)
	all := n.bell.People.ByNumber(number)
	for _, who := range slices.Sorted(maps.Keys(n.contacts)) {
		listed := n.numberOf(who)
		if people.MayBeSame(listed, number) && !slices.ContainsFunc(all, func(c alerts.Contact) bool { return c.ID == who }) {
			c, _ := n.bell.People.Contact(who)
			c.ID, c.Phone = who, listed
			all = append(all, c)
		}
	}
	own := ""
	if n.cfg.Settings.SIP != nil {
		own = sheet.PlainPhone(n.cfg.Settings.SIP.Number)
	}
	elsewhere := func(c alerts.Contact) bool { return people.InAreaOf(own, c.Phone) != people.InAreaOf(own, number) }
	if here := slices.DeleteFunc(slices.Clone(all), elsewhere); len(here) > 0 && strings.HasPrefix(own, "0") {
		return here
	}
	return all
}

func isLifeline(c alerts.Contact) bool { return c.Lifeline() != "" }

// callerAt finds who has a number, and what alarms and warnings have asked him.
func (n *Notifier) callerAt(from string) caller {
	s := caller{number: sheet.PlainPhone(from), people: n.peopleAt(from)}
	var asked []warning.Question
	for _, c := range s.people {
		if n.numberOf(c.ID) == c.Phone { // else the contacts file has had him asked at another number
			asked = append(asked, n.cfg.Warnings.Questions(c.ID)...)
		}
	}
	unanswered := slices.ContainsFunc(asked, func(q warning.Question) bool { return q.Awaited })
	s.informed = len(asked) > 0 && !unanswered
	s.warned = slices.DeleteFunc(asked, func(q warning.Question) bool { return !q.Open || q.Awaited != unanswered })

	n.mu.Lock()
	defer n.mu.Unlock()
	n.findSummonsesLocked(&s)
	open := n.openFor(s.number, nil)
	s.summoned = len(open) > 0
	s.warningLast = slices.ContainsFunc(s.warned, func(q warning.Question) bool {
		askedSince := func(l *ladder) bool { return l.step(api.BySMS).At.After(q.Heard) }
		return s.texted == ladderKey{} || q.Awaited && !slices.ContainsFunc(open, askedSince)
	})
	return s
}

// findSummonsesLocked adds what the ladders know of a sender. A ring means an open summons before one that is over, one that he
// has not answered before the others, and then the latest.
func (n *Notifier) findSummonsesLocked(s *caller) {
	var called []*ladder
	var textedAt time.Time
	for _, l := range n.sortedLaddersLocked() {
		if !s.has(n.numberOf(l.Person)) {
			continue
		}
		if i, known := n.bell.View.Shown(l.Incident); known {
			s.sealed = s.sealed || n.bell.County.Rules().Sealed(i.MergeTarget(n.bell.View.Shown))
		}
		if at := l.step(api.BySMS).At; l.Code > 0 && !at.Before(textedAt) {
			s.texted, textedAt = l.ladderKey, at
		}
		s.justCalled = s.justCalled || time.Since(l.CalledAt) < returnedWithin
		if !l.CalledAt.IsZero() && !isPlace(l.Person) {
			called = append(called, l)
		}
	}
	if len(called) == 0 {
		return
	}
	unanswered := func(l *ladder) bool {
		i, known := n.bell.View.Shown(l.Incident)
		return known && i.MergeTarget(n.bell.View.Shown).Answers[l.Person].Event.IsZero()
	}
	l := slices.MinFunc(called, func(a, b *ladder) int {
		return cmp.Or(trueFirst(a.OverAt.IsZero(), b.OverAt.IsZero()), trueFirst(unanswered(a), unanswered(b)), b.CalledAt.Compare(a.CalledAt))
	})
	s.called, s.calledWave = l.ladderKey, l.step(api.ByCall).wave
	s.awaited, s.calledOver = l.OverAt.IsZero() && unanswered(l), !l.OverAt.IsZero()
}

// has reports whether a plain number is the sender's.
func (s caller) has(number string) bool {
	return number != "" && (number == s.number || slices.ContainsFunc(s.people, func(c alerts.Contact) bool { return c.Phone == number }))
}

// names returns those with which the sender may sign his answer to a warning.
func (s caller) names() (out []string) {
	for _, q := range s.warned {
		out = append(out, q.Names...)
	}
	return out
}

// toWarning returns what a reply tells the sender's warnings. The words that a warning asks for are its code.
func (s caller) toWarning(r reply) choice {
	switch {
	case len(s.warned) == 0 || r.code > 0:
		return unsaid
	case r.here != unsaid && max(r.digit, r.goes) == unsaid:
		return r.here
	case !s.warningLast:
		return unsaid
	case r.agrees && max(r.digit, r.here, r.goes) != no && s.warned[0].Awaited: // 好的 does not take 不在 back
		return yes
	}
	return max(r.digit, r.here) // in doubt the village is not taken for awake
}

// answersSummons reports whether a reply is for an alarm. One that has just ended takes a late answer, unless the words may as
// well be about a warning, or be a call for help.
func (s caller) answersSummons(r reply) bool {
	switch {
	case s.texted == ladderKey{}:
		return false
	case r.digit != unsaid:
		return true
	}
	inDoubt := len(s.warned) > 0 || slices.ContainsFunc(s.people, isLifeline)
	return r.goes != unsaid && (s.summoned || !inDoubt)
}

// saysNothing reports whether a reply that answers nothing can be dropped: it only acknowledges the station's own message, or is a
// stranger's answer to a question of somebody else.
func (s caller) saysNothing(r reply) bool {
	if len(s.people) == 0 {
		return !r.more
	}
	return r.onlyPolite() && (s.informed || cmp.Or(s.texted, s.called) != ladderKey{})
}
